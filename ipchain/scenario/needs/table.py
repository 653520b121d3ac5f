"""Declares each need once: its key, what contradicts it, what theory promises, and what tries it.

A new need is one row of `NEEDS`, and the sentences `need-`, `without-` and `figure-<key>` in the section `advice`.
Theory excludes; a run can take a promise away, and never gives one.

Not here: the scenario of a trial (`trials`), and the choice (`ipchain.experiment.advice`).
"""

from collections.abc import Callable, Iterable, Mapping
from fractions import Fraction
from typing import Final, Literal

from msgspec import Struct

from ipchain.consensus.catalogue import MODELS
from ipchain.scenario.needs.model import Candidate, Needs, Remedy, Trial, Wanted
from ipchain.scenario.reading.binding import ExclusiveMinimum, Key, ListOf, Scalar
from ipchain.scenario.reading.figures import share_text
from ipchain.sentences.amounts import Amount, Unit, format_count
from ipchain.sentences.sentence import Section, Sentence

advice_sentence: Final = Section("advice")

LIES: Final = ("equivocate", "twins", "censor", "silent")
LEAST_ADOPTED: Final = Fraction(1, 10)
"""The need `adopted` of a file that does not state it."""

Contradiction = tuple[str, str] | None
"""What cannot be, and the remedy."""


class Need(Struct, frozen=True, kw_only=True):
    """A need that only changes how others are tried. `harder` says which values ask for more.

    If it `sharpens` another need, the two are named together.
    """

    key: Key
    unit: Unit | Literal["offices", "switch"]
    harder: Literal["greater", "less"] = "greater"
    sharpens: str = ""
    contradiction: Callable[[Needs], Contradiction] = lambda _: None

    @property
    def name(self) -> str:
        """Its key in a file."""
        return self.key.key

    def is_within(self, value: Wanted, other: Wanted | None) -> bool:
        """True if the other value asks for as much, or more."""
        if isinstance(value, tuple) or not isinstance(other, int | Fraction):
            return value == other
        return value <= other if self.harder == "greater" else value >= other

    def said(self, value: Fraction | float | tuple[str, ...]) -> Sentence:
        """What it asks for, in a few words."""
        if not value:
            return advice_sentence(f"without-{self.name}")
        if isinstance(value, tuple):
            return advice_sentence(f"need-{self.name}", value=value, count=len(value))
        if self.unit in {"count", "switch", "offices"}:
            return advice_sentence(f"need-{self.name}", value=value)
        return advice_sentence(f"need-{self.name}", value=Amount(Fraction(value).limit_denominator(), self.unit))


class Tried(Need, frozen=True, kw_only=True):
    """A need with trials. `allowed` is the need that bounds their waits, and `remedies` may shorten these."""

    trials: Callable[[Needs, Candidate], Iterable[Trial]]
    is_promised: Callable[[Needs, Candidate], bool] = lambda _needs, _candidate: True
    allowed: str = "wait_in_trouble"
    remedies: tuple[Remedy, ...] = ("short", "quick")


class Noticed(Tried, frozen=True, kw_only=True):
    """A need that a witness meets by looking this often. Its trials have no wait to bound."""


class Budget(Need, frozen=True, kw_only=True):
    """What the smallest office may pay in a year. Its metric is its key with `_per_year`."""

    remedies: tuple[Remedy, ...] = ()


class Counted(Need, frozen=True, kw_only=True):
    """A need of the constitution. `bound` is the key of the check `power` that states it."""

    unit: Unit
    bound: Literal["min_to_block", "min_share", "min_behind"]


class Voted(Need, frozen=True, kw_only=True):
    """A need of the constitution that voters try. In a run, `figure` is at most the value."""

    unit: Unit
    figure: str = ""
    harder: Literal["greater", "less"] = "less"


# ---- theory -------------------------------------------------------------------------------------


def _withstands(needs: Needs, candidate: Candidate, down: int, liars: int = 0) -> bool:
    """On each ledger the others are a quorum, and the liars are within the model's bound."""
    model, sizes = MODELS[candidate.model], (len(needs.ordering(part)) for part in candidate.parts)
    return all(down + liars <= model.spare(size) and liars <= model.liars(size) for size in sizes)


def _down_with_lies(needs: Needs) -> int:
    return needs.count("down") if needs.count("at_once") else 0


def _survives_cut(needs: Needs, candidate: Candidate) -> bool:
    region = needs.offices("cut_off")
    if candidate.is_linked or needs.count("region_goes_on"):
        return candidate.is_linked  # of one ledger, at most one side has a quorum
    if candidate.model == "hub":
        return needs.leader("hub") not in region
    return _withstands(needs, candidate, len(set(region) & set(needs.ordering())))


# ---- trials -------------------------------------------------------------------------------------


def _lies(needs: Needs, candidate: Candidate) -> Iterable[Trial]:
    down, liars = _down_with_lies(needs), needs.count("dishonest")
    return (
        Trial(candidate.model, part, "lie", down=down, liars=liars, lie=lie) for lie in LIES for part in candidate.parts
    )


def _cuts(needs: Needs, candidate: Candidate) -> Iterable[Trial]:
    return (Trial(candidate.model, candidate.whole, "cut-both" if needs.count("region_goes_on") else "cut"),)


def _joins(_needs: Needs, candidate: Candidate) -> Iterable[Trial]:
    has_members = MODELS[candidate.model].next_epoch is not None
    return (Trial(candidate.model, candidate.parts[0], "join", has_joiners=True),) if has_members else ()


# ---- contradictions -----------------------------------------------------------------------------


def _nobody_left(needs: Needs, struck: int, members: int = 0) -> Contradiction:
    """Stops and lies strike the validators."""
    if struck < (members := members or len(needs.ordering())):
        return None
    said = f"this strikes {format_count(struck, 'office')} of {members}, and leaves none to keep the register"
    return said, f"let it strike at most {members - 1}" if members > 1 else "take it away, or add offices to 'filings'"


def _both_faults(needs: Needs) -> Contradiction:
    if missing := [need for need in ("down", "dishonest") if not needs.count(need)]:
        return f"'at_once' combines 'down' and 'dishonest', and '{missing[0]}' is 0", f"write '{missing[0]}: 1' too"
    return _nobody_left(needs, needs.count("down") + needs.count("dishonest"))


def _no_region(needs: Needs) -> Contradiction:
    return None if needs.offices("cut_off") else ("no region is cut off", "name its offices: 'cut_off: [EE, LT]'")


def _faster_in_trouble(needs: Needs) -> Contradiction:
    if needs.count("wait_in_trouble") >= needs.count("wait"):
        return None
    return "the wait in trouble is shorter than 'wait', which is that of a calm day", "write at least as much as 'wait'"


def _too_many_block(needs: Needs) -> Contradiction:
    if needs.count("fewest_to_block") <= (members := len(needs.members)):
        return None
    return f"all {format_count(members, 'office')} together can always block", f"write at most {members}"


def _too_much_power(needs: Needs) -> Contradiction:
    share, equal = needs.wanted["least_power"], Fraction(1, len(needs.members))
    if not isinstance(share, Fraction) or share <= equal:
        return None
    said = f"{len(needs.members)} offices cannot each have {share_text(share)} of the power"
    return said, f"write at most '{share_text(equal)}'"


def _no_filings(needs: Needs) -> Contradiction:
    if any(needs.filings[office] for office in needs.members):
        return None
    return "this is a share of the filings, and no office has any", "take it away, or write their numbers"


def _too_few_adopted(needs: Needs) -> Contradiction:
    if isinstance(share := needs.wanted["adopted"], Fraction) and share < LEAST_ADOPTED:
        return "advice recommends no rule that adopts so little", f"write at least '{share_text(LEAST_ADOPTED)}'"
    return None


# ---- the table ----------------------------------------------------------------------------------


def _wait(key: str, meaning: str) -> Key:
    return Key(
        key, Scalar("duration"), meaning, above=ExclusiveMinimum(0, "nothing is final in no time", "write '3 s'")
    )


def _at_most(key: str, meaning: str) -> Key:
    return Key(
        key,
        Scalar("share"),
        meaning,
        above=ExclusiveMinimum(0, "no run can show that this never happens", "write '1 %'"),
    )


def _budget(key: str, meaning: str) -> Key:
    return Key(key, Scalar("yearly-size"), meaning, above=ExclusiveMinimum(0, "no register is free", "write '2 GB'"))


_ROWS: Final = (
    Tried(
        key=_wait("wait", "the longest wait until a filing is final, at ten times the mean load"),
        unit="time",
        harder="less",
        trials=lambda _, one: (Trial(one.model, part, "calm") for part in one.parts),
        allowed="wait",
        remedies=("quick",),
    ),
    Tried(
        key=Key("down", Scalar("whole"), "so many offices, whichever they are, may stop at once"),
        unit="count",
        contradiction=lambda needs: _nobody_left(needs, needs.count("down")),
        trials=lambda needs, one: (Trial(one.model, part, "down", down=needs.count("down")) for part in one.parts),
        is_promised=lambda needs, one: _withstands(needs, one, needs.count("down")),
    ),
    Tried(
        key=Key("dishonest", Scalar("whole"), "so many offices may lie, or be taken over"),
        unit="count",
        contradiction=lambda needs: _nobody_left(needs, needs.count("dishonest")),
        trials=_lies,
        is_promised=lambda needs, one: _withstands(needs, one, _down_with_lies(needs), needs.count("dishonest")),
    ),
    Need(
        key=Key("at_once", Scalar("yes-no"), "'down' and 'dishonest' may happen together"),
        unit="switch",
        sharpens="dishonest",
        contradiction=_both_faults,
    ),
    Tried(
        key=Key("cut_off", ListOf(Scalar("office"), least=0, unique=True), "the others go on without these offices"),
        unit="offices",
        contradiction=lambda needs: _nobody_left(needs, len(needs.offices("cut_off")), len(needs.members)),
        trials=_cuts,
        is_promised=_survives_cut,
    ),
    Need(
        key=Key("region_goes_on", Scalar("yes-no"), "the offices of 'cut_off' go on too"),
        unit="switch",
        sharpens="cut_off",
        contradiction=_no_region,
    ),
    Tried(key=Key("joining", ListOf(Scalar("office")), "these offices can join"), unit="offices", trials=_joins),
    Need(
        key=_wait("wait_in_trouble", "the longest wait while offices are down, lie, are cut off or join"),
        unit="time",
        harder="less",
        contradiction=_faster_in_trouble,
    ),
    Noticed(
        key=Key(
            "rewrite_noticed",
            Scalar("duration"),
            "a rewrite of history by all members together is noticed within this time",
            above=ExclusiveMinimum(0, "a witness needs time between two looks", "write '6 h'"),
        ),
        unit="time",
        harder="less",
        trials=lambda _, one: (
            Trial(one.model, part, "witness" if one.has_witness else "rewrite") for part in one.parts
        ),
        is_promised=lambda _, one: one.has_witness,
        allowed="rewrite_noticed",
        remedies=(),
    ),
    Budget(key=_budget("storage", "what the smallest office may store in a year"), unit="bytes", harder="less"),
    Budget(
        key=_budget("traffic", "what the smallest office may send and receive in a year"),
        unit="bytes",
        harder="less",
        remedies=("quiet",),
    ),
    Counted(
        key=Key("fewest_to_block", Scalar("whole"), "fewer offices cannot block a decision"),
        unit="count",
        contradiction=_too_many_block,
        bound="min_to_block",
    ),
    Counted(
        key=Key("least_power", Scalar("share"), "no office has less of the power (Shapley-Shubik)"),
        unit="share",
        contradiction=_too_much_power,
        bound="min_share",
    ),
    Counted(
        key=Key("filings_behind", Scalar("share"), "offices with less of all filings cannot decide"),
        unit="share",
        contradiction=_no_filings,
        bound="min_behind",
    ),
    Voted(
        key=Key("adopted", Scalar("share"), "so many of the motions that most members want are adopted"),
        unit="share",
        harder="greater",
        contradiction=_too_few_adopted,
    ),
    Voted(key=_at_most("lapsed", "no greater share of the motions lapses"), unit="share", figure="deadlock_rate.mean"),
    Voted(
        key=_wait("time_to_decide", "half of the motions have ended after this time"),
        unit="time",
        figure="decision_time.median",
    ),
    Voted(
        key=_at_most("losing", "no office loses with a greater share of its ballots"),
        unit="share",
        figure="losing_share.max",
    ),
)

NEEDS: Final[Mapping[str, Need]] = {need.name: need for need in _ROWS}
"""In the order of the sheet. A file writes `joining` beside `filings`, and the others under `needs`."""
