"""Declare each need that a consortium can state for `ipchain advise`.

A declaration gives the need's key, the check for contradictions, what theory guarantees, and the trials that test it.
Theory can exclude a candidate. A run can refute a guarantee, but never establishes one.

A new need is one row of `NEEDS`, and the sentences `need-`, `without-` and `figure-<key>` in the section `advice`.

Not here: the scenario of a trial (`trials`), and the choice among candidates (`ipchain.experiment.advice`).
"""

from collections.abc import Callable, Iterable, Mapping
from fractions import Fraction
from typing import Final, Literal

from msgspec import Struct

from ipchain.consensus.catalogue import MODELS
from ipchain.scenario.needs.model import Candidate, Needs, NeedValue, Remedy, Trial
from ipchain.scenario.reading.binding import ExclusiveMinimum, Key, ListOf, Scalar
from ipchain.scenario.reading.figures import format_exact_share
from ipchain.sentences.amounts import Amount, Unit, format_count
from ipchain.sentences.sentence import Section, Sentence

advice_sentence: Final = Section("advice")

BYZANTINE_BEHAVIOURS: Final = ("equivocate", "twins", "censor", "silent")
MIN_ADOPTED_SHARE: Final = Fraction(1, 10)
"""The value of the need `adopted` in a file that does not state it."""

Contradiction = tuple[str, str] | None
"""The error message and the advice for a need that cannot be met; None if there is no contradiction."""


class Need(Struct, frozen=True, kw_only=True):
    """A requirement. An instance of this base class has no trials, and only changes how other needs are tested.

    `harder` says which values are more demanding. A need that `sharpens` another is reported together with it.
    """

    key: Key
    unit: Unit | Literal["offices", "switch"]
    harder: Literal["greater", "less"] = "greater"
    sharpens: str = ""
    contradiction: Callable[[Needs], Contradiction] = lambda _: None

    @property
    def name(self) -> str:
        """The need's key in a needs file."""
        return self.key.key

    def is_within(self, value: NeedValue, limit: NeedValue | None) -> bool:
        """Return whether `limit` is at least as demanding as `value`."""
        if isinstance(value, tuple) or not isinstance(limit, int | Fraction):
            return value == limit
        return value <= limit if self.harder == "greater" else value >= limit

    def said(self, value: Fraction | float | tuple[str, ...]) -> Sentence:
        """Describe in a few words what the need requires at this value."""
        if not value:
            return advice_sentence(f"without-{self.name}")
        if isinstance(value, tuple):
            return advice_sentence(f"need-{self.name}", value=value, count=len(value))
        if self.unit in {"count", "switch", "offices"}:
            return advice_sentence(f"need-{self.name}", value=value)
        return advice_sentence(f"need-{self.name}", value=Amount(Fraction(value).limit_denominator(), self.unit))


class NeedTrial(Need, frozen=True, kw_only=True):
    """A need that is tested by simulated trials.

    `is_promised` says whether theory guarantees it for a candidate. `allowed` names the need that limits the time to
    finality in its trials, and `remedies` are the tunings that may shorten that time.
    """

    trials: Callable[[Needs, Candidate], Iterable[Trial]]
    is_promised: Callable[[Needs, Candidate], bool] = lambda _needs, _candidate: True
    allowed: str = "wait_in_trouble"
    remedies: tuple[Remedy, ...] = ("short", "quick")


class WitnessNeed(NeedTrial, frozen=True, kw_only=True):
    """A need that a witness meets by checking the ledger at this interval. Its trials have no limit on waiting."""


class BudgetNeed(Need, frozen=True, kw_only=True):
    """A limit on the yearly cost of the smallest office. Its metric is its key followed by `_per_year`."""

    remedies: tuple[Remedy, ...] = ()


class PowerNeed(Need, frozen=True, kw_only=True):
    """A need on voting power, computed from the constitution. `bound` is its key in the check `power`."""

    unit: Unit
    bound: Literal["min_to_block", "min_share", "min_behind"]


class VotingNeed(Need, frozen=True, kw_only=True):
    """A need on the constitution that is tested by simulated votes. The metric `figure` must not exceed its value."""

    unit: Unit
    figure: str = ""
    harder: Literal["greater", "less"] = "less"


# ---- theory -------------------------------------------------------------------------------------


def _tolerates(needs: Needs, candidate: Candidate, crashed: int, byzantine: int = 0) -> bool:
    """Return whether each ledger keeps a quorum, and the Byzantine offices are within the model's bound."""
    model = MODELS[candidate.model]
    sizes = (len(needs.list_validators(part)) for part in candidate.parts)
    return all(crashed + byzantine <= model.spare(size) and byzantine <= model.liars(size) for size in sizes)


def _count_simultaneous_crashes(needs: Needs) -> int:
    """Count the offices that may be down while others are Byzantine."""
    return needs.count("down") if needs.count("at_once") else 0


def _survives_partition(needs: Needs, candidate: Candidate) -> bool:
    region = needs.offices("cut_off")
    if candidate.is_linked or needs.count("region_goes_on"):
        return candidate.is_linked  # on a single ledger, at most one side has a quorum
    if candidate.model == "hub":
        return needs.leader("hub") not in region
    return _tolerates(needs, candidate, len(set(region) & set(needs.list_validators())))


# ---- trials -------------------------------------------------------------------------------------


def _list_byzantine_trials(needs: Needs, candidate: Candidate) -> Iterable[Trial]:
    crashed = _count_simultaneous_crashes(needs)
    byzantine = needs.count("dishonest")
    return (
        Trial(candidate.model, part, "lie", down=crashed, liars=byzantine, lie=behaviour)
        for behaviour in BYZANTINE_BEHAVIOURS
        for part in candidate.parts
    )


def _list_partition_trials(needs: Needs, candidate: Candidate) -> Iterable[Trial]:
    return (Trial(candidate.model, candidate.whole, "cut-both" if needs.count("region_goes_on") else "cut"),)


def _list_join_trials(_needs: Needs, candidate: Candidate) -> Iterable[Trial]:
    can_change_members = MODELS[candidate.model].next_epoch is not None
    return (Trial(candidate.model, candidate.parts[0], "join", has_joiners=True),) if can_change_members else ()


# ---- contradictions -----------------------------------------------------------------------------


def _check_offices_remain(needs: Needs, faulty_count: int, office_count: int = 0) -> Contradiction:
    """Reject faults that affect all offices. By default the validators count, since crashes and attacks hit them."""
    office_count = office_count or len(needs.list_validators())
    if faulty_count < office_count:
        return None

    message = (
        f"this strikes {format_count(faulty_count, 'office')} of {office_count}, and leaves none to keep the register"
    )
    if office_count > 1:
        return message, f"let it strike at most {office_count - 1}"
    return message, "take it away, or add offices to 'filings'"


def _check_combined_faults(needs: Needs) -> Contradiction:
    if missing := [need for need in ("down", "dishonest") if not needs.count(need)]:
        return f"'at_once' combines 'down' and 'dishonest', and '{missing[0]}' is 0", f"write '{missing[0]}: 1' too"
    return _check_offices_remain(needs, needs.count("down") + needs.count("dishonest"))


def _check_has_region(needs: Needs) -> Contradiction:
    return None if needs.offices("cut_off") else ("no region is cut off", "name its offices: 'cut_off: [EE, LT]'")


def _check_wait_in_trouble(needs: Needs) -> Contradiction:
    if needs.count("wait_in_trouble") >= needs.count("wait"):
        return None
    return "the wait in trouble is shorter than 'wait', which is that of a calm day", "write at least as much as 'wait'"


def _check_fewest_to_block(needs: Needs) -> Contradiction:
    member_count = len(needs.members)
    if needs.count("fewest_to_block") <= member_count:
        return None
    return f"all {format_count(member_count, 'office')} together can always block", f"write at most {member_count}"


def _check_least_power(needs: Needs) -> Contradiction:
    share = needs.wanted["least_power"]
    equal_share = Fraction(1, len(needs.members))
    if not isinstance(share, Fraction) or share <= equal_share:
        return None
    message = f"{len(needs.members)} offices cannot each have {format_exact_share(share)} of the power"
    return message, f"write at most '{format_exact_share(equal_share)}'"


def _check_has_filings(needs: Needs) -> Contradiction:
    if any(needs.filings[office] for office in needs.members):
        return None
    return "this is a share of the filings, and no office has any", "take it away, or write their numbers"


def _check_adopted_share(needs: Needs) -> Contradiction:
    share = needs.wanted["adopted"]
    if isinstance(share, Fraction) and share < MIN_ADOPTED_SHARE:
        return (
            "advice recommends no rule that adopts so little",
            f"write at least '{format_exact_share(MIN_ADOPTED_SHARE)}'",
        )
    return None


# ---- the table ----------------------------------------------------------------------------------


def _make_wait_key(key: str, meaning: str) -> Key:
    return Key(
        key, Scalar("duration"), meaning, above=ExclusiveMinimum(0, "nothing is final in no time", "write '3 s'")
    )


def _make_max_share_key(key: str, meaning: str) -> Key:
    return Key(
        key,
        Scalar("share"),
        meaning,
        above=ExclusiveMinimum(0, "no run can show that this never happens", "write '1 %'"),
    )


def _make_budget_key(key: str, meaning: str) -> Key:
    return Key(key, Scalar("yearly-size"), meaning, above=ExclusiveMinimum(0, "no register is free", "write '2 GB'"))


_ROWS: Final = (
    NeedTrial(
        key=_make_wait_key("wait", "the longest wait until a filing is final, at ten times the mean load"),
        unit="time",
        harder="less",
        trials=lambda _, candidate: (Trial(candidate.model, part, "calm") for part in candidate.parts),
        allowed="wait",
        remedies=("quick",),
    ),
    NeedTrial(
        key=Key("down", Scalar("whole"), "so many offices, whichever they are, may stop at once"),
        unit="count",
        contradiction=lambda needs: _check_offices_remain(needs, needs.count("down")),
        trials=lambda needs, candidate: (
            Trial(candidate.model, part, "down", down=needs.count("down")) for part in candidate.parts
        ),
        is_promised=lambda needs, candidate: _tolerates(needs, candidate, needs.count("down")),
    ),
    NeedTrial(
        key=Key("dishonest", Scalar("whole"), "so many offices may lie, or be taken over"),
        unit="count",
        contradiction=lambda needs: _check_offices_remain(needs, needs.count("dishonest")),
        trials=_list_byzantine_trials,
        is_promised=lambda needs, candidate: _tolerates(
            needs, candidate, _count_simultaneous_crashes(needs), needs.count("dishonest")
        ),
    ),
    Need(
        key=Key("at_once", Scalar("yes-no"), "'down' and 'dishonest' may happen together"),
        unit="switch",
        sharpens="dishonest",
        contradiction=_check_combined_faults,
    ),
    NeedTrial(
        key=Key("cut_off", ListOf(Scalar("office"), least=0, unique=True), "the others go on without these offices"),
        unit="offices",
        contradiction=lambda needs: _check_offices_remain(needs, len(needs.offices("cut_off")), len(needs.members)),
        trials=_list_partition_trials,
        is_promised=_survives_partition,
    ),
    Need(
        key=Key("region_goes_on", Scalar("yes-no"), "the offices of 'cut_off' go on too"),
        unit="switch",
        sharpens="cut_off",
        contradiction=_check_has_region,
    ),
    NeedTrial(
        key=Key("joining", ListOf(Scalar("office")), "these offices can join"), unit="offices", trials=_list_join_trials
    ),
    Need(
        key=_make_wait_key("wait_in_trouble", "the longest wait while offices are down, lie, are cut off or join"),
        unit="time",
        harder="less",
        contradiction=_check_wait_in_trouble,
    ),
    WitnessNeed(
        key=Key(
            "rewrite_noticed",
            Scalar("duration"),
            "a rewrite of history by all members together is noticed within this time",
            above=ExclusiveMinimum(0, "a witness needs time between two looks", "write '6 h'"),
        ),
        unit="time",
        harder="less",
        trials=lambda _, candidate: (
            Trial(candidate.model, part, "witness" if candidate.has_witness else "rewrite") for part in candidate.parts
        ),
        is_promised=lambda _, candidate: candidate.has_witness,
        allowed="rewrite_noticed",
        remedies=(),
    ),
    BudgetNeed(
        key=_make_budget_key("storage", "what the smallest office may store in a year"), unit="bytes", harder="less"
    ),
    BudgetNeed(
        key=_make_budget_key("traffic", "what the smallest office may send and receive in a year"),
        unit="bytes",
        harder="less",
        remedies=("quiet",),
    ),
    PowerNeed(
        key=Key("fewest_to_block", Scalar("whole"), "fewer offices cannot block a decision"),
        unit="count",
        contradiction=_check_fewest_to_block,
        bound="min_to_block",
    ),
    PowerNeed(
        key=Key("least_power", Scalar("share"), "no office has less of the power (Shapley-Shubik)"),
        unit="share",
        contradiction=_check_least_power,
        bound="min_share",
    ),
    PowerNeed(
        key=Key("filings_behind", Scalar("share"), "offices with less of all filings cannot decide"),
        unit="share",
        contradiction=_check_has_filings,
        bound="min_behind",
    ),
    VotingNeed(
        key=Key("adopted", Scalar("share"), "so many of the motions that most members want are adopted"),
        unit="share",
        harder="greater",
        contradiction=_check_adopted_share,
    ),
    VotingNeed(
        key=_make_max_share_key("lapsed", "no greater share of the motions lapses"),
        unit="share",
        figure="deadlock_rate.mean",
    ),
    VotingNeed(
        key=_make_wait_key("time_to_decide", "half of the motions have ended after this time"),
        unit="time",
        figure="decision_time.median",
    ),
    VotingNeed(
        key=_make_max_share_key("losing", "no office loses with a greater share of its ballots"),
        unit="share",
        figure="losing_share.max",
    ),
)

NEEDS: Final[Mapping[str, Need]] = {need.name: need for need in _ROWS}
"""All needs, in the order of the report. A file writes `joining` at the top level, and the others under `needs`."""
