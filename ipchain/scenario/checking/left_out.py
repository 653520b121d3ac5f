"""What the model of the law leaves out, and whether a scenario touches it.

One table pairs each simplification with a condition on the steps. Its key names a sentence of the section `left-out`.
`ipchain check` asks with all steps, and a run with those that were decided. Building a rule deletes its row.
Where expectations name rights, only the steps on these rights and their relatives count.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import date
from difflib import SequenceMatcher
from itertools import pairwise
from typing import Final

from msgspec import Struct

from ipchain.governance.motions import Upgrade
from ipchain.governance.settings import settings_in
from ipchain.rights import clauses
from ipchain.rights.acts import kind_of
from ipchain.rights.calendar import add_term
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.rights.items import ANNUAL_FEE, DECLARATION
from ipchain.rights.law import law_in
from ipchain.rights.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_profile import Kind
from ipchain.rights.licences import goods_overlap
from ipchain.scenario.checking.times import legal_days
from ipchain.scenario.data.law_editions import edition_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import law_of_2027, offices_abroad, publishes
from ipchain.scenario.sections.expectations import AtEnd, Outcome
from ipchain.scenario.sections.law_expectations import LegalEffect, Owed
from ipchain.scenario.sections.link_motions import drafted
from ipchain.scenario.sections.steps import Assign, Challenge, Extend, Jump, License, Pledge, Propose, Register, Step
from ipchain.sentences.clauses import answer_clause, join_with_and
from ipchain.sentences.sentence import Section, Sentence

_say: Final = Section("left-out")

_YEAR: Final = 365
_UNFILED: Final = frozenset({Kind.WORK, Kind.SECRET})
_RARE_KINDS: Final = frozenset({*_UNFILED, Kind.PLANT_VARIETY, Kind.GEOGRAPHICAL_INDICATION})
_INVENTIONS: Final = frozenset({Kind.PATENT, Kind.UTILITY_MODEL})
LATE: Final = frozenset({"priority-too-late", "window-closed", "route-closed", "challenge-too-late", "life-cycle"})
"""The reasons that a step gets if it comes after its last day."""
_LONGEST_CLOSING: Final = 14
"""No public holidays are taken to last more days."""
_EU: Final = frozenset((
    "AT", "BG", "BX", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR",
    "HU", "IE", "IT", "LT", "LV", "MT", "PL", "PT", "RO", "SE", "SI", "SK",
))  # fmt: skip
"""The offices that register national marks for the member states."""
_EXTEND_OPPOSITION: Final = frozenset({"AU", "CA", "GB", "SG", "US"})
"""The offices that give an opponent more time on request."""
_OLDER_LAW_BEFORE: Final = date(2020, 1, 1)
_KEEP_THE_RECORD: Final = frozenset({"register", "extend", "move", "license", "record", "use", "certify", "query"})


class _Story:
    """The steps that count, in the order of the file. `reasons` are their reason codes; None before a run."""

    def __init__(self, scenario: Scenario, reasons: Mapping[str, str] | None, late: Mapping[str, int]) -> None:
        self.scenario, self._reasons, self._late = scenario, reasons, late
        self.checks = [one.check for one in scenario.expect]
        self.steps = [step for step in scenario.steps if reasons is None or step.id in reasons]
        self.place = {step.id: place for place, step in enumerate(self.steps)}
        self.on: dict[str, list[Step]] = {}
        """The steps on each right."""
        for step in self.steps:
            self.on.setdefault(step.right, []).append(step)
        self.filings = {step.id: step.act for step in self.steps if isinstance(step.act, Register)}
        held = (right for holdings in scenario.holdings for right in holdings.rights if holdings.named)
        self.kinds: dict[str, Kind] = {one.right: Kind(one.kind) for one in held}
        self.kinds |= {one.right: one.kind for one in self.filings.values()}
        self.dates = legal_days(scenario.steps, scenario.calendar)
        self.day = {
            step.id: (self.dates.get(step.id, scenario.calendar) - scenario.calendar).days for step in self.steps
        }
        """By step: about how many days have passed before it."""
        jumps = ((step.id, step.act.by) for step in self.steps if isinstance(step.act, Jump) and step.id in self.dates)
        ends = ((add_term(self.dates[name], by) - scenario.calendar).days for name, by in jumps)
        self.days = max((0, *self.day.values(), *ends))

    def asked(self) -> set[str]:
        """The rights that expectations name, and those with a claim between them or the same words."""
        by_id = {step.id: step.right for step in self.scenario.steps}
        named = (getattr(one, "right", None) or by_id.get(getattr(one, "step", ""), "") for one in self.checks)
        rights = {right.partition("/")[0] for right in named if right}
        words = {normalise_mark(one.words) for one in self.filings.values() if one.right in rights and one.words}
        for one in self.filings.values():
            kin = {str(right) for right in (one.right, one.priority_of, one.transforms) if right}
            rights |= kin if kin & rights or normalise_mark(one.words) in words else set()
        return rights

    def ends_asked(self, right: str) -> list[AtEnd]:
        """The expectations on whether a right lives, or until when."""
        return [
            one for one in self.checks if isinstance(one, AtEnd) and one.right == right and (one.status or one.last_day)
        ]

    def failed(self, steps: Iterable[Step], reasons: Collection[str], late_by: int | None = None) -> Iterator[Step]:
        """The steps that got one of these reasons, at most so many days late. Before a run, those expected to."""
        expected = {one.step: one.because for one in self.checks if isinstance(one, Outcome)}
        for step in steps:
            reason = (expected if self._reasons is None else self._reasons).get(step.id)
            is_of_state = reason == "life-cycle" and self._reasons is not None and step.id not in self._late
            if reason in reasons and (late_by is None or (self._late.get(step.id, 0) <= late_by and not is_of_state)):
                yield step

    def of(self, *verbs: str, kinds: Collection[Kind] = ()) -> list[Step]:
        """The steps with these verbs, about rights of these kinds if any are given."""
        steps = (step for step in self.steps if step.verb in verbs)
        return [step for step in steps if not kinds or self.kinds.get(step.right) in kinds]

    def after(self, firsts: Iterable[Step], is_second: Callable[[Step], bool]) -> Iterator[Step]:
        """The steps of the second sort that follow one of the first on the same right."""
        ids, rights = {step.id for step in firsts}, set[str]()
        for step in self.steps:
            if step.right in rights and is_second(step):
                yield step
            if step.id in ids:
                rights.add(step.right)

    def days_after(self, step: Step) -> int:
        """About how many days pass from this step to the end."""
        return self.days - self.day[step.id]

    def may_be(self, step: Step, reasons: Collection[str]) -> bool:
        """True if the step ended with one of these reasons, or has not been played."""
        return self._reasons is None or self._reasons[step.id] in reasons


class Omission(Struct, frozen=True):
    """One simplification. `touched_by` gives the steps that it concerns. Only laws without `built_by` have it."""

    key: str
    touched_by: Callable[[_Story], Iterable[Step]]
    built_by: clauses.Clause | None = None


def left_out(
    scenario: Scenario, reasons: Mapping[str, str] | None = None, late: Mapping[str, int] | None = None
) -> Iterator[Sentence]:
    """A clause for each simplification that could change the answer.

    `reasons` has the code of each step that a run decided, and `late` its days after the last day, if it had one.
    """
    story = _Story(scenario, reasons, late or {})
    asked = story.asked()
    for row in OMISSIONS:
        touched = () if row.built_by and row.built_by.is_in(scenario.law) else row.touched_by(story)
        steps = dict.fromkeys(one.id for one in touched if not asked or one.right.partition("/")[0] in {"", *asked})
        if steps:
            what = _say(row.key)
            if row.built_by:
                what = _say("in-old-law", what=what, law=edition_of(scenario.law), new=row.built_by.since)
            yield _say("touched", what=what, steps=join_with_and(answer_clause("quoted", name=step) for step in steps))


def _duties(story: _Story) -> Iterator[Step]:
    """The filings with duties that may have fallen due and are not played, if the answer is about their upkeep."""
    laws = {office.code: office.legal for office in story.scenario.offices}
    upkept = {step.right for step in story.of("restore")}
    for step in story.of("register", kinds=set(Kind) - _UNFILED):
        filing, ends = story.filings[step.id], story.ends_asked(step.right)
        to = [code for one in story.on[step.right] if isinstance(one.act, Extend) for code in one.act.to]
        is_owed = any(
            isinstance(one, Owed) and one.to in laws and one.right in {None, step.right} for one in story.checks
        )
        is_over = all(one.status in {"expired", "ceased", "cancelled", "refused", "surrendered"} for one in ends)
        if filing.fees == "played" or (filing.duties and not to):
            continue
        if story.checks and is_over and not is_owed and step.right not in upkept:
            continue
        duty, years = (DECLARATION, 3) if filing.kind is Kind.TRADE_MARK else (ANNUAL_FEE, 1)
        facts = (
            laws[code].fact(f"registers.KIND.duties.{duty}.due", filing.kind)
            for code in (filing.at_office, *to)
            if code in laws
        )
        has_duty = any(fact.value if fact else filing.kind in _INVENTIONS for fact in facts)
        if has_duty and story.days_after(step) >= years * _YEAR:
            yield step


def _offices_of(step: Step) -> tuple[str, ...]:
    """Where a filing or an extension asks for protection."""
    return step.act.to if isinstance(step.act, Extend) else (step.office,)


def _filed_again(story: _Story, kinds: Collection[Kind]) -> Iterator[tuple[Step, Step]]:
    """The pairs of an earlier and a later filing or extension of one subject by one owner."""
    subjects = {str(one.right): (one.owner, normalise_mark(one.words) or one.right) for one in story.filings.values()}
    seen: dict[object, list[Step]] = {}
    for step in story.of("register", "extend", kinds=kinds):
        earlier = seen.setdefault(subjects.get(step.right, step.right), [])
        yield from ((first, step) for first in earlier[-8:])
        earlier.append(step)


def _conversions(story: _Story) -> Iterator[Step]:
    """The filings in a member state after an act of the EUIPO that ends the same mark there."""
    ending = [step for step in story.steps if step.office == "EM" and kind_of(step.verb).can_end]
    lost = {step.right: story.place[step.id] for step in reversed(ending) if getattr(step.act, "upheld", True)}
    for first, step in _filed_again(story, {Kind.TRADE_MARK}) if lost else ():
        is_later = first.right in lost and lost[first.right] < story.place[step.id]
        if is_later and _EU.intersection(_offices_of(step)) and not getattr(step.act, "transforms", None):
            yield step


def _intent_to_use(story: _Story) -> Iterator[Step]:
    """The sales of a mark filed in the US that has no use on record, and may not be registered yet."""
    for filing in (step for step in story.of("register", kinds={Kind.TRADE_MARK}) if step.office == "US"):
        later = story.on[filing.right]
        awaits_grant = any(step.verb == "grant" and step.office == "US" for step in later)
        for step in later:
            if step.verb in {"use", "grant"} and step.office == "US":
                break
            is_pending = awaits_grant or story.day[step.id] - story.day[filing.id] <= _YEAR
            if isinstance(step.act, Assign) and is_pending and not step.act.inherited:
                yield step


def _earlier_own_marks(story: _Story) -> Iterator[Step]:
    """The designations and EU marks that could take the place, and the rank, of their owner's national mark."""
    for first, step in _filed_again(story, {Kind.TRADE_MARK}):
        replaces = step.verb == "extend" and first.office in _offices_of(step)
        is_senior = first.office in _EU and "EM" in _offices_of(step)
        is_claim = getattr(step.act, "priority_of", None) or story.day[first.id] == story.day[step.id]
        if first.verb == "register" and first.right != step.right and (replaces or is_senior) and not is_claim:
            yield step


def _divisions(story: _Story) -> Iterator[Step]:
    """The later filings of one invention at one office that no priority gives the earlier day."""
    for first, step in _filed_again(story, _INVENTIONS):
        is_again = first.verb == step.verb == "register" and first.office == step.office
        if is_again and story.day[first.id] < story.day[step.id]:
            yield from story.failed((step,), LATE) if story.filings[step.id].priority_of else (step,)


def _longer_terms(story: _Story) -> Iterator[Step]:
    """The patents and varieties whose longest term is asked for, or ended not long before."""
    for step in story.of("register", kinds={Kind.PATENT, Kind.PLANT_VARIETY}):
        for check in story.ends_asked(step.right):
            named = check.last_day if isinstance(check.last_day, date) else None
            days = (named - story.scenario.calendar).days - story.day[step.id] if named else story.days_after(step)
            if 20 * _YEAR <= days <= 31 * _YEAR and (named or check.status in {"expired", "ceased"}):
                yield step


def _appeals(story: _Story) -> Iterator[Step]:
    """The decisions that were refused because an earlier one is final."""
    again = story.after(story.of("decide", "refuse"), lambda step: step.verb in {"decide", "grant", "restore"})
    return story.failed(again, {"life-cycle", "nothing-to-decide", "challenge-unknown", "nothing-to-restore"})


def _intervening(story: _Story) -> Iterator[Step]:
    """The restorations of a right whose subject another party has filed."""
    owners: dict[str, set[str]] = {}
    for one in story.filings.values():
        owners.setdefault(normalise_mark(one.words), set()).add(one.owner)
    rivalled = {one.right for one in story.filings.values() if one.words and len(owners[normalise_mark(one.words)]) > 1}
    return (step for step in story.of("restore") if step.right in rivalled and story.may_be(step, {""}))


def _under_older_law(story: _Story) -> Iterator[Step]:
    """The challenges, restorations and dealings of long ago on whose result the answer depends."""
    checked = {one.step for one in story.checks if isinstance(one, Outcome | LegalEffect)}
    steps = story.of("oppose", "challenge", "restore", "assign", "license", "pledge")
    return (step for step in steps if step.id in checked and story.dates.get(step.id, date.max) < _OLDER_LAW_BEFORE)


def _sales_by_creditors(story: _Story) -> Iterator[Step]:
    creditors = {(step.right, step.act.creditor) for step in story.steps if isinstance(step.act, Pledge)}
    return (step for step in story.of("assign") if (step.right, getattr(step.act, "assignor", "")) in creditors)


def _by_general_rule(story: _Story) -> Iterator[Step]:
    """The dealings in rare kinds of right that take their effect from the office's rule for all kinds."""
    laws = {office.code: office.legal for office in story.scenario.whole.offices if office.legal.is_known}
    for step in story.of("assign", "license", kinds=_RARE_KINDS):
        if (law := laws.get(step.office)) is not None and story.may_be(step, {""}):
            rules = law.licence if step.verb == "license" else law.transfer
            if story.kinds[step.right] not in rules.effect_by_kind:
                yield step


def _with_period(story: _Story) -> Iterator[Step]:
    """The steps that must come in time, if time has passed before them."""
    for step in story.steps:
        filing = story.filings.get(step.id)
        is_national_phase = step.verb == "extend" and story.kinds.get(step.right) in _INVENTIONS
        has_basis = filing is not None and bool(filing.priority_of or filing.transforms)
        if story.day[step.id] and (has_basis or is_national_phase or kind_of(step.verb).has_period):
            yield step


def _holidays(story: _Story) -> Iterator[Step]:
    if clauses.LAST_DAY_COUNTS.is_in(story.scenario.law):
        listing = {office.code for office in story.scenario.offices if office.legal.closed}
        late = story.failed(_with_period(story), LATE, _LONGEST_CLOSING)
        yield from (step for step in late if getattr(step.act, "at_office", "") not in listing)


def _rival_marks(story: _Story, are_rivals: Callable[[str, str], bool]) -> Iterator[Step]:
    """The marks that are next in the alphabet to one of another owner with a common class."""
    marks = [(story.filings[step.id], step) for step in story.of("register", kinds={Kind.TRADE_MARK})]
    for (one, first), (other, second) in pairwise(sorted(marks, key=lambda mark: normalise_mark(mark[0].words))):
        is_shared = one.owner != other.owner and goods_overlap(one.nice_classes, other.nice_classes)
        if is_shared and one.words and are_rivals(normalise_mark(one.words), normalise_mark(other.words)):
            yield from (first, second)


def _are_similar(words: str, others: str) -> bool:
    return words != others and SequenceMatcher(None, words, others).ratio() >= 3 / 4


def _partial_refusals(story: _Story) -> Iterator[Step]:
    return (step for step in _rival_marks(story, str.__eq__) if len(story.filings[step.id].nice_classes) > 1)


def _across_ledgers(story: _Story) -> Iterator[Step]:
    is_silent = bool(story.scenario.ledgers) and not publishes(story.scenario)
    crossing = [step for step in story.steps if is_silent and offices_abroad(step, story.scenario)]
    yield from (step for step in crossing if step.verb == "extend" and story.days_after(step))
    yield from story.after(crossing, lambda step: bool(step.right) and step.verb not in _KEEP_THE_RECORD)


def _inventions_at(story: _Story, office: str) -> list[Step]:
    """The steps that file an invention at this office, or take one there."""
    steps = story.of("register", "extend", kinds=_INVENTIONS)
    return [s for s in steps if office in (s.act.to if isinstance(s.act, Extend) else (story.filings[s.id].at_office,))]


def _european_patents(story: _Story) -> Iterator[Step]:
    """What follows the filing at the EPO, or the entry into its regional phase: acts there, and validations."""
    european = _inventions_at(story, "EP")
    return story.after(european, lambda step: step.verb == "extend" or getattr(step.act, "at_office", "") == "EP")


def _priority_from_unknown_law(story: _Story) -> Iterator[Step]:
    """The filings that claim the priority of one at an office without a file."""
    unknown = {office.code for office in story.scenario.offices if not office.legal.is_known}
    there = {one.right for one in story.filings.values() if one.at_office in unknown}
    there |= {one.right for held in story.scenario.holdings if held.office in unknown for one in held.rights}
    for step in story.of("register"):
        if story.filings[step.id].priority_of in there and story.filings[step.id].at_office not in unknown:
            yield step


def _international_register(story: _Story) -> Iterator[Step]:
    """The dealings at WIPO in a right that was extended, but neither filed at WIPO nor extended to it."""
    extended = story.of("extend")
    held: set[str] = {one.right for one in story.filings.values() if one.at_office == INTERNATIONAL_BUREAU}
    held |= {step.right for step in extended if isinstance(step.act, Extend) and INTERNATIONAL_BUREAU in step.act.to}
    for step in story.after(extended, lambda step: step.verb in {"assign", "record", "license", "surrender"}):
        is_at_wipo = getattr(step.act, "at_office", "") == INTERNATIONAL_BUREAU
        if is_at_wipo and step.right not in held and story.may_be(step, {"no-part-here"}):
            yield step


def _dealings_under_attack(story: _Story) -> Iterator[Step]:
    """The claims to a title whose owner of record has licensed or pledged the right."""
    granted = story.of("license", "pledge")
    return story.after(granted, lambda step: isinstance(step.act, Challenge) and step.act.ground == "title")


def _upgrades(story: _Story) -> Iterator[Step]:
    for step in story.steps:
        content = step.act.content if isinstance(step.act, Propose) else None
        if isinstance(content, Upgrade) and not law_in(content.version) and not any(drafted(content)):
            is_played = settings_in(content.version) and law_of_2027(story.scenario)
            yield from () if is_played else (step,)


def _rival_deals(story: _Story, *, of_some_goods: bool = False) -> Iterator[Step]:
    """The deals of a party that has sold before."""
    sold: set[tuple[str, str]] = set()
    for step in story.steps:
        if isinstance(act := step.act, Assign | License):
            grantor = (step.right, act.assignor if isinstance(act, Assign) else act.licensor)
            if grantor in sold and story.may_be(step, {"not-owner", "goods-outside-right"}):
                yield step
            if isinstance(act, Assign) and (act.part_of or not of_some_goods):
                sold.add(grantor)


def _dependency(story: _Story) -> Iterator[Step]:
    extended = story.of("extend", kinds={Kind.TRADE_MARK})
    origins = {(step.right, getattr(step.act, "at_office", "")) for step in extended}
    ending = story.after(extended, lambda step: kind_of(step.verb).can_end)
    return (step for step in ending if (step.right, getattr(step.act, "at_office", "")) in origins)


def _consent(story: _Story) -> Iterator[Step]:
    shares = (step for step in story.steps if isinstance(step.act, Assign) and step.act.share != 1)
    return story.after(shares, lambda step: kind_of(step.verb).needs_consent)


def _checked_effects(story: _Story) -> Iterator[Step]:
    checked = {one.check.step for one in story.scenario.expect if isinstance(one.check, LegalEffect)}
    ended = {step.right for step in story.steps if kind_of(step.verb).can_end}
    for step in story.steps:
        if step.id in checked and (step.by_thief or step.right in ended or story.days_after(step) >= _YEAR):
            yield step


OMISSIONS: Final = (
    Omission("duties", _duties),
    Omission("general-effect", _by_general_rule),
    Omission("holidays", _holidays),
    Omission("similar-marks", lambda story: _rival_marks(story, _are_similar)),
    Omission("rival-goods", lambda story: _rival_deals(story, of_some_goods=True)),
    Omission("international-phase", lambda story: _inventions_at(story, INTERNATIONAL_BUREAU)),
    Omission("international-register", _international_register),
    Omission("european-patents", _european_patents),
    Omission("paris-membership", _priority_from_unknown_law),
    Omission("conversion", _conversions),
    Omission("intent-to-use", _intent_to_use),
    Omission("seniority", _earlier_own_marks),
    Omission("divisions", _divisions),
    Omission("longer-terms", _longer_terms),
    Omission("appeals", _appeals),
    Omission("intervening-rights", _intervening),
    Omission("older-law", _under_older_law),
    Omission("enforcement", lambda story: story.failed(_sales_by_creditors(story), {"not-owner"})),
    Omission("establishment", lambda story: story.failed(story.steps, {"not-entitled"})),
    Omission("further-processing", lambda story: story.failed(story.of("extend"), {"route-closed"}, _YEAR)),
    Omission(
        "longer-opposition",
        lambda story: story.failed(
            (s for s in story.of("oppose") if s.office in _EXTEND_OPPOSITION), {"window-closed"}, 180
        ),
    ),
    Omission("lost-title", _dealings_under_attack, clauses.FORGED_SALE),
    Omission(
        "release",
        lambda story: (s for s in story.steps if s.confidential and story.days_after(s)),
        built_by=clauses.DEPOSITS,
    ),
    Omission("settings", _upgrades),
    Omission("ledgers", _across_ledgers),
    Omission("periods", _with_period, built_by=clauses.LAST_DAY_COUNTS),
    Omission(
        "priority",
        lambda story: (s for s in story.of("register") if story.filings[s.id].priority_of),
        built_by=clauses.ROUTES,
    ),
    Omission("dependency", _dependency, built_by=clauses.DEPENDENCY),
    Omission(
        "routes", lambda story: (s for s in story.of("extend") if story.days_after(s) >= _YEAR), built_by=clauses.ROUTES
    ),
    Omission("partial-refusal", _partial_refusals, built_by=clauses.PARTIAL_REFUSAL),
    Omission(
        "opponents",
        lambda story: story.after(story.of("oppose"), lambda s: s.verb == "oppose"),
        built_by=clauses.CHALLENGES,
    ),
    Omission("consent", _consent, built_by=clauses.CONSENT),
    Omission("rank", _rival_deals, built_by=clauses.RANK),
    Omission("checked-effects", _checked_effects, built_by=clauses.RANK),
)
