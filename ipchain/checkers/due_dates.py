"""Checks every period of the law on its exact day: opposition, term, grace, renewal, priority and licence.

It computes the dates again from the entries and the offices' law, with its own calendar arithmetic. A period holds its
first day and not its end date; the last day of a priority period still counts (Paris Convention Art. 4C). An entry is
wrong if it takes effect outside its period, or is refused for a period that was kept.

Not judged: rights that were split off another, and entries after a change of law.
Not here: which states may follow each other (`lifecycle`).
"""

from calendar import monthrange
from collections.abc import Iterator, Mapping
from datetime import date
from typing import Final, NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from ipchain.checkers.title import POSITION_SHIFT, TAKES_EFFECT, asked_for
from ipchain.checkers.verdict import CheckCount
from ipchain.errors import EncodingError
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import transaction_of
from ipchain.names import Height, Micros, OfficeId
from ipchain.office.state import NON_RIGHT_VERBS
from ipchain.rights.actions import Action, Answer, Assign, Decide, Extend, License, Oppose, Register, Renew
from ipchain.rights.calendar import latest_day
from ipchain.rights.law import PRIORITY_MONTHS, KindLaw, law_in, laws_of
from ipchain.rights.legal_profile import Kind, LegalProfile, OppositionMode, Term, TermStart
from ipchain.trace import BlockCommitted, DecisionEnacted, EntryExecuted, Event

NEVER: Final = date.max.toordinal() + 1
"""Days are ordinals; this is the end of a period that has none."""

_STAGES: Final = {
    "published": "published", "registered": "protected", "in-force": "protected", "in-grace": "grace",
    "expired": "over", "ceased": "over",
}  # fmt: skip
"""The states that dates lead from or to."""

_PENDING: Final = frozenset(("published", "opposed", "examination", "pre-grant-challenge"))

_UNDATED: Final = frozenset(("number-used", "unknown-office", "office-suspended", "date-impossible", *KEY_FAULTS))
"""Refusals that come before the register reads the entry's date."""


def later(day: int, term: Term | None) -> int:
    """The day a term later; a day that the month lacks becomes its last."""
    if term is None or day >= NEVER:
        return NEVER
    start = date.fromordinal(day)
    year, month = divmod((start.year + term.years) * 12 + start.month + term.months - 1, 12)
    if year > date.max.year:
        return NEVER - 1
    moved = date(year, month + 1, min(start.day, monthrange(year, month + 1)[1]))
    return min(moved.toordinal() + term.days, NEVER - 1)


class Dates(Struct):
    """The periods of one right in one register. `stage` is a value of `_STAGES`, or empty if no date changes it."""

    law: KindLaw
    stage: str = ""
    window_ends: int = NEVER
    expires: int = NEVER
    longest: int = NEVER

    @property
    def grace_ends(self) -> int:
        """The last possible term has no grace."""
        has_grace = self.law.grace is not None and self.law.renewable and self.expires < self.longest
        return later(self.expires, self.law.grace) if has_grace else self.expires

    def begin_term(self, day: int) -> None:
        """Start the first term."""
        self.expires = later(day, self.law.term)
        self.longest = later(day, self.law.most) if self.law.renewable or self.law.most else self.expires

    def stage_on(self, day: int) -> str:
        """Where the calendar has taken the right by this day."""
        if not self.stage or (self.stage == "published" and day < self.window_ends):
            return self.stage
        return "protected" if day < self.expires else "grace" if day < self.grace_ends else "over"


class Granted(NamedTuple):
    """A licence on record."""

    office: OfficeId
    act: License
    until: int
    is_sublicence: bool


class Rule(NamedTuple):
    """A period that applies to an entry: the refusal for missing it, and whether it was kept.

    `may_refuse` allows the refusal although it was kept, for a cause that is not judged here.
    """

    reason: str
    is_kept: bool
    may_refuse: bool = False


class DueDates:
    """`start` is the legal date that bounds the dates of entries (`scenario.times.latest_start`), if any."""

    __slots__ = (
        "_asked", "_filed", "_latest", "_law_changes", "_laws", "_licences", "_parts", "_position", "_start", "_today",
        "tally",
    )  # fmt: skip
    name: Final = "due-dates"
    watches: Final[tuple[type[Event], ...]] = (EntryExecuted, BlockCommitted, DecisionEnacted)

    def __init__(self, profiles: Mapping[OfficeId, LegalProfile], start: date | None = None) -> None:
        self.tally = CheckCount()
        self._laws = laws_of(profiles)
        self._start = start
        self._latest = NEVER
        self._law_changes: Height | None = None
        self._position = -1
        self._today = 1
        self._filed: dict[str, int] = {}
        self._asked: dict[tuple[str, OfficeId], int] = {}
        """The day of each extension, from which its term runs."""
        self._parts: dict[tuple[str, OfficeId], Dates] = {}
        self._licences: dict[str, list[Granted]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Check each position of the ledger once; `life-cycle` compares the offices."""
        if type(event) is EntryExecuted:
            position = event.height << POSITION_SHIFT | event.index
            if position > self._position and (self._law_changes is None or event.height < self._law_changes):
                self._position = position
                self._executed(now, event)
        elif type(event) is BlockCommitted:
            if self._start is not None and event.height > self._position >> POSITION_SHIFT:
                self._latest = latest_day(self._start, event.ledger_time)
        elif type(event) is DecisionEnacted and event.kind == "upgrade" and law_in(event.concerns):
            self._law_changes = self._law_changes or event.height

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def _executed(self, now: Micros, event: EntryExecuted) -> None:
        if event.verb in NON_RIGHT_VERBS or event.outcome == "repeated" or event.reason in _UNDATED:
            return
        try:
            self._today = max(self._today, min(transaction_of(event.body).legal_date, self._latest))
        except EncodingError:
            return
        act = asked_for(event.body)
        if act is None or not (act.right in self._filed or isinstance(act, Register)):
            return
        self.tally.checks += 1
        self._check_stage(now, event, event.status_before)
        for rule in self._rules(act, event):
            if event.outcome in TAKES_EFFECT and not rule.is_kept:
                self._violation(now, event, "due-dates.taken", reason=rule.reason)
            elif event.reason == rule.reason and rule.is_kept and not rule.may_refuse:
                self._violation(now, event, "due-dates.refused", reason=rule.reason)
        if event.outcome in TAKES_EFFECT:
            self._follow(act, event)
            self._check_stage(now, event, event.status_after)

    def _check_stage(self, now: Micros, event: EntryExecuted, status: str) -> None:
        part = self._parts.get((event.right, event.signer))
        if part is not None and part.stage and part.stage_on(self._today) != _STAGES.get(status):
            self._violation(now, event, "due-dates.state", state=status)

    # ---- the periods that apply ------------------------------------------------------------------

    def _rules(self, act: Action, event: EntryExecuted) -> Iterator[Rule]:
        today, part = self._today, self._parts.get((act.right, event.signer))
        if isinstance(act, Register) and act.priority_of in self._filed:
            months = next((months for kind, months in PRIORITY_MONTHS.items() if kind.value == act.kind), 0)
            yield Rule("priority-too-late", today <= later(self._filed[act.priority_of], Term(months=months)))
        if isinstance(act, Assign | License):
            yield Rule("contract-later", act.signed_on <= today)
        if part is None:
            return
        if isinstance(act, Oppose):
            stands = part.stage_on(today) == "protected"
            is_open = stands if part.law.mode is OppositionMode.POST else event.status_before in _PENDING
            yield Rule("window-closed", is_open and today < part.window_ends)
        elif isinstance(act, Renew):
            yield Rule("too-early", later(today, part.law.term) >= part.expires)
            yield Rule("longest-term-reached", part.expires < part.longest)
        elif isinstance(act, License) and event.reason != "term-impossible":
            yield from self._licence_rules(act, event)

    def _licence_rules(self, act: License, event: EntryExecuted) -> Iterator[Rule]:
        running = self._running(act.right)
        granted = self._granted(act, event)
        if all(party != act.licensor for party, _, _ in event.owners):
            yield Rule("not-owner", any(held.act.licensee == act.licensor for held in running))
            yield Rule("beyond-parent-licence", granted is not None)
        if granted is None:
            return
        parts = [self._parts.get((act.right, office)) for office in act.territory]
        ends = min((part.longest for part in parts if part is not None), default=NEVER)
        yield Rule("term-beyond-right", granted.until <= ends or granted.until == NEVER, may_refuse=None in parts)
        if self._laws[event.signer].licence.exclusivity_blocks.value:
            rivals = [held for held in running if held.office == event.signer and (held.act.exclusive or act.exclusive)]
            collides = not granted.is_sublicence and any(_collide(held.act, act) for held in rivals)
            yield Rule("exclusive-conflict", not collides, may_refuse=bool(rivals))

    def _running(self, right: str) -> list[Granted]:
        return [held for held in self._licences.get(right, ()) if self._today < held.until]

    def _granted(self, act: License, event: EntryExecuted) -> Granted | None:
        """The licence as it would stand on record; None for a sub-licence that no running licence covers."""
        term = Term(act.term_years, act.term_months, act.term_days)
        is_valid = min(act.term_years, act.term_months, act.term_days) >= 0 and term != Term()
        asked = Granted(event.signer, act, later(self._today, term) if is_valid else NEVER, is_sublicence=False)
        if any(party == act.licensor for party, _, _ in event.owners):
            return asked
        for parent in self._running(act.right):
            until = parent.until if asked.until == NEVER else asked.until
            if until <= parent.until and _covers(parent.act, act):
                goods = act.part_of or parent.act.part_of
                return Granted(event.signer, replace(act, part_of=goods), until, is_sublicence=True)
        return None

    # ---- what an entry changes -------------------------------------------------------------------

    def _follow(self, act: Action, event: EntryExecuted) -> None:
        today, key = self._today, (act.right, event.signer)
        part = self._parts.get(key)
        if isinstance(act, Register):
            self._filed[act.right] = today
            self._open(event, today)
        elif isinstance(act, Extend):
            self._asked |= {(act.right, office): today for office in act.to}
        elif isinstance(act, Answer) and event.status_after in {*_STAGES, *_PENDING} and key in self._asked:
            self._open(event, self._asked[key])
        elif isinstance(act, License) and (granted := self._granted(act, event)):
            self._licences.setdefault(act.right, []).append(granted)
        elif part is None:
            return
        elif isinstance(act, Renew):
            part.expires = min(later(part.expires, part.law.term), part.longest)
        elif isinstance(act, Decide) and not act.upheld:
            part.stage = "protected"
            if event.status_before in _PENDING and part.law.term_from is TermStart.REGISTRATION:
                part.begin_term(today)
            if event.status_before in _PENDING and part.law.mode is OppositionMode.POST:
                part.window_ends = later(today, part.law.window)
        elif event.status_after != event.status_before:
            part.stage = ""

    def _open(self, event: EntryExecuted, filed: int) -> None:
        law = self._laws[event.signer].kinds[Kind(event.kind)]
        part = self._parts[event.right, event.signer] = Dates(law, _STAGES.get(law.cycle.opened.value, ""))
        if law.mode is OppositionMode.PRE or (law.mode is OppositionMode.POST and part.stage):
            part.window_ends = later(self._today, law.window)
        is_published = part.stage == "published" and part.window_ends < NEVER
        registered = part.window_ends if is_published else self._today
        part.begin_term(registered if law.term_from is TermStart.REGISTRATION else filed)

    def _violation(self, now: Micros, event: EntryExecuted, key: str, **facts: str) -> None:
        self.tally.break_(
            now,
            key,
            (event.office,),
            ((now, event),),
            day=date.fromordinal(self._today).isoformat(),
            register=event.signer,
            right=event.right,
            verb=event.verb,
            **facts,
        )


def _covers(parent: License, act: License) -> bool:
    """True if the holder of `parent` may grant this licence, apart from its term."""
    return (
        parent.licensee == act.licensor
        and parent.sublicence
        and set(act.territory) <= set(parent.territory)
        and (not parent.part_of or set(act.part_of) <= set(parent.part_of))
        and (parent.exclusive or not act.exclusive)
    )


def _collide(one: License, other: License) -> bool:
    """True if licences of different parties share territory and goods."""
    return (
        (one.licensor, one.licensee) != (other.licensor, other.licensee)
        and not set(one.territory).isdisjoint(other.territory)
        and not (one.part_of and other.part_of and set(one.part_of).isdisjoint(other.part_of))
    )
