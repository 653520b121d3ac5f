"""Finds the crossed entries: those that a ledger judged otherwise because news from another had not arrived.

Each entry is judged again on one ledger that has all offices, and of each item what its keeper had at that moment.
No entry is undone there either. Before the edition 2027-01 the trace has no items, so that ledger keeps only what it
would have entered itself.

Not judged: the background load, and refusals that only a link can give, such as `title-elsewhere`.
"""

from collections.abc import Callable, Iterable
from datetime import date
from functools import partial
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.interop.exchange import NOT_JUDGED
from ipchain.ledger.transaction import SignedTransaction
from ipchain.metrics.legal_calendar import legal_calendar
from ipchain.metrics.news import Spread
from ipchain.metrics.replayed_registers import BARRED
from ipchain.names import Digest, Height, Micros, OfficeId, RightId
from ipchain.rights import crossing, requests
from ipchain.rights.actions import VERBS, License
from ipchain.rights.calendar import latest_day
from ipchain.rights.entry_reader import read
from ipchain.rights.reasons import LINK_REASONS
from ipchain.rights.record_items import decode_items, deposits_in
from ipchain.rights.register import Registers
from ipchain.rights.right import Designation, Right
from ipchain.rights.ruling import Entered, Imported, Refused, RuleContext, Ruling
from ipchain.rights.shared_record import SharedRecord
from ipchain.rights.view import EntryAt, Owners
from ipchain.scenario.checking.times import latest_start
from ipchain.scenario.data.law_editions import adopted_profiles
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import Move, Recognise, Step
from ipchain.trace import (
    CalendarJumped,
    DecisionEnacted,
    EntryExecuted,
    Event,
    ItemsKept,
    OnLedger,
    PacketSent,
    PacketTaken,
    ProofCarried,
    StepDecided,
)

_NOT_OF_LAW: Final = frozenset({*LINK_REASONS, *NOT_JUDGED, *BARRED, "number-taken"}) - {"order-of-court"}

_NOT_REPLAYED: Final = frozenset({"unknown-right", "entry-unknown", "unknown-deposit"})
"""The one ledger lacks what the load or an import brought, and an entry that it would have refused."""

WATCHED: Final = (OnLedger, CalendarJumped, StepDecided, ProofCarried)
"""The events that it reads."""

_Judge = Callable[[], Ruling | Imported]


class Outcome(Struct, frozen=True):
    """`final`, `pending` or `refused`, with the code of a refusal or of a claim that failed.

    A sale that is entered has the `owners` that it leaves: it may sell the whole right, or split a part off.
    """

    word: str
    reason: str = ""
    owners: Owners = ()


class Crossing(Struct, frozen=True):
    """The request `reference` was judged at `office` at a time when it lacked the request `news` of another ledger.

    `arrived_at` is when that news came; None if it never did.
    """

    reference: str
    right: str
    ledger: str
    office: OfficeId
    at: Micros
    outcome: Outcome
    on_one_ledger: Outcome
    news: str
    news_ledger: str
    arrived_at: Micros | None = None


class _Entered(Struct, frozen=True):
    """A request that changed a right on `ledger`, and the right before it."""

    ledger: str
    reference: str
    name: RightId
    before: Right | None


class NewsWindow:
    """The crossed entries of a run, when each entry was judged, and how the news spread."""

    def __init__(self, scenario: Scenario, records: Iterable[tuple[Micros, Event]]) -> None:
        records = [record for record in records if isinstance(record[1], WATCHED)]
        self.spread: Final = Spread(scenario)
        self.judged: Final[list[tuple[Micros, OfficeId]]] = []
        self._scenario, self._start = scenario, latest_start(scenario)
        self._profiles = {office.code: office.legal for office in scenario.offices}
        self._one = Registers(dict(self._profiles), {}, courts=scenario.courts)
        self._calendar = legal_calendar(
            scenario.calendar, [(at, one) for at, one in records if type(one) is CalendarJumped]
        )
        self._shown = {step.id: step.act.entry_of for step in scenario.steps if isinstance(step.act, Recognise)}
        self._unsent = {step.id: step for step in scenario.steps if isinstance(step.act, Move)}
        self._days: dict[str, date] = {}
        self._carried_at: dict[tuple[str, str], Micros] = {}
        self._records: dict[str, SharedRecord] = {}
        self._entered: dict[str, list[_Entered]] = {}
        self._licences: dict[str, tuple[License, Right, Digest]] = {}
        """By reference: a licence that was entered, the right as it was then, and its entry."""
        self._sent: dict[str, PacketSent] = {}
        self._twice: set[str] = set()
        """The names under which two ledgers have filed different rights."""
        self._found: list[tuple[Crossing, RightId]] = []
        for now, event in records:
            self.spread.observe(now, event)
            if type(event) is OnLedger and getattr(event.seen, "right", "") not in self._twice:
                self._observe(now, event.ledger, event.seen)
            elif type(event) is ProofCarried:
                self._carried_at[event.ledger, event.reference] = now
            elif type(event) is StepDecided and (step := self._unsent.pop(event.step, None)):
                self._not_sent(now, step, event.reason)
        self.crossed: Final = tuple(
            replace(one, arrived_at=self._arrival(one.news_ledger, name, one.news, one.ledger))
            for one, name in self._found
        )

    def _observe(self, now: Micros, ledger: str, seen: Event) -> None:
        # A proof bears the date on which it was handed in, although the calendar may have jumped since.
        carried_at = self._carried_at.get((ledger, getattr(seen, "reference", "")))
        if carried_at is not None or type(seen) is PacketTaken:
            self._days[ledger] = self._day_before(carried_at or now, ledger)
        if type(seen) is EntryExecuted and seen.verb in VERBS and seen.outcome != "repeated":
            self._entry(now, ledger, seen)
        elif type(seen) is PacketSent:
            self._sent[seen.packet] = seen
            self._unsent.pop(seen.reference.partition("/to/")[0], None)
        elif type(seen) is PacketTaken:
            if seen.packet in self._sent and self._one.right(RightId(seen.right)) and seen.reason not in _NOT_OF_LAW:
                self._request(now, ledger, self._sent[seen.packet], seen)
        elif type(seen) is ItemsKept:
            self._keep(seen)
        elif type(seen) is DecisionEnacted and not seen.obstacle:
            offices = next(one.offices for one in self._scenario.ledgers if one.name == ledger)
            if adopted := adopted_profiles(seen.concerns, offices):
                self._profiles |= adopted
                self._one.change_law(dict(self._profiles))

    def _day_before(self, moment: Micros, ledger: str) -> date:
        """The ledger's date after an entry that was signed just before this moment."""
        return max(self._days.get(ledger, date.min), self._calendar.on(max(0, moment - 1)))

    def _keep(self, seen: ItemsKept) -> None:
        """The one ledger has what the keeper wrote, whatever it would have written itself."""
        name, held, items = RightId(seen.right), self._one.right(RightId(seen.right)), decode_items(seen.items)
        for deposit in deposits_in(name, items):
            self._one.deposits.put(deposit)
            if not deposit.right:
                return
        record = self._records.setdefault(name, SharedRecord(""))
        right = record.merge(name, [one for one in items if record.is_later(one)], held)
        self._one.put(replace(right, abroad=None, history=right.history or (_place(seen.height, "", ""),)))

    # ---- entries and requests --------------------------------------------------------------------

    def _entry(self, now: Micros, ledger: str, seen: EntryExecuted) -> None:
        if seen.reason in BARRED:
            return
        parsed = read(SignedTransaction(seen.body, seen.signature))
        latest = date.max.toordinal() if self._start is None else latest_day(self._start, now)
        today = max(self._days.get(ledger, date.min), date.fromordinal(max(1, min(parsed.legal_date, latest))))
        self._days[ledger] = today
        before = self._one.right(parsed.right)
        if seen.verb == "register" and seen.outcome == "final" and before is not None:
            self._twice.add(seen.right)
            return
        judge = partial(self._one.rehearse, parsed, _place(seen.height, seen.entry, seen.signer), today)
        names = (parsed.right, *(getattr(parsed.action, field, "") for field in ("transforms", "priority_of")))
        is_sale = (seen.verb, seen.outcome) == ("assign", "final")
        outcome = Outcome(seen.outcome, seen.reason, seen.owners if is_sale else ())
        asked = (now, ledger, seen.reference, seen.signer)
        self._compare(*asked, outcome, judge, [RightId(one) for one in names if one])
        if isinstance(parsed.action, License) and seen.outcome == "final" and before is not None:
            self._licences[seen.reference] = parsed.action, before, parsed.entry

    def _request(self, now: Micros, ledger: str, sent: PacketSent, taken: PacketTaken) -> None:
        name, reference = RightId(taken.right), sent.reference.partition("/to/")[0]
        if taken.kind not in {"extension", "licence", "title"} or taken.to_office not in self._profiles:
            return
        self._one.begin_day(self._days[ledger])
        judge = partial(self._judge_request, name, reference, sent, _place(taken.height, taken.entry, taken.to_office))
        outcome = Outcome("refused" if taken.reason else "final", taken.reason)
        self._compare(now, ledger, reference, taken.to_office, outcome, judge, [name])

    def _not_sent(self, now: Micros, step: Step, reason: str) -> None:
        """A move that its own ledger refused."""
        move = step.act
        assert isinstance(move, Move), step

        def judge() -> Ruling:
            right, case = self._one.right(move.right), self._one.case(move.at_office, _place(Height(0), "", ""))
            refusal = requests.refusal_to_leave(right, move.to_office, case) if right else "unknown-right"
            return Refused(refusal) if refusal or right is None else Entered(right)

        self._one.begin_day(self._day_before(now, step.ledger))
        self._compare(now, step.ledger, step.id, move.at_office, Outcome("refused", reason), judge, [move.right])

    def _judge_request(self, name: RightId, reference: str, sent: PacketSent, at: EntryAt) -> Ruling:
        """As the answer, the licence or the sale that it is on one ledger."""
        right, case = self._one.right(name), self._one.case(sent.to_office, at)
        assert right is not None, name
        if sent.kind == "licence":
            first = self._licences.get(self._shown.get(reference, ""))
            ruling = Refused("entry-unknown") if first is None else _recognised(*first, right, case)
        elif sent.kind == "title":
            ruling = requests.arrive(right, case, self._one).ruling
        else:
            if not right.designation(sent.to_office):  # an older edition enters none
                right = replace(right, awaiting=(*right.awaiting, Designation(sent.to_office, case.today)))
            ruling = requests.take("extension", right, None, None, case, self._one).ruling
        return Refused(ruling.reason) if ruling.reason else ruling

    def _compare(
        self,
        now: Micros,
        ledger: str,
        reference: str,
        office: OfficeId,
        outcome: Outcome,
        judge: _Judge,
        names: list[RightId],
    ) -> None:
        """Judge a request on the one ledger. `names` are its right, and the others that it reads."""
        ruling, before = judge(), self._one.right(names[0])
        due = _outcome_of(ruling, outcome)
        self.judged.append((now, office))
        is_unknown = (outcome.reason, due.reason) == ("unknown-right", "no-part-here")
        is_of_law = _NOT_OF_LAW.isdisjoint((outcome.reason, due.reason)) and due.reason not in _NOT_REPLAYED
        if due != outcome and is_of_law and not is_unknown and (news := self._cause(ledger, judge, due, names)):
            found = Crossing(reference, names[0], ledger, office, now, outcome, due, news.reference, news.ledger)
            self._found.append((found, news.name))
        if outcome.word != "refused" or (before is not None and before.designation(office)):
            self._entered.setdefault(names[0].partition("/")[0], []).append(
                _Entered(ledger, reference, names[0], before)
            )
        if outcome.word != "refused" and not isinstance(ruling, Refused) and ruling.deposit:
            self._one.deposits.put(ruling.deposit)
        if outcome.word != "refused" and isinstance(ruling, Entered):
            for right in filter(None, (ruling.right, ruling.divided)):
                self._one.put(replace(right, abroad=None))

    def _cause(self, ledger: str, judge: _Judge, due: Outcome, names: list[RightId]) -> _Entered | None:
        """Of the requests that this ledger has not heard of, the last without which the outcome is another."""
        unheard = [
            one
            for name in names
            for one in self._entered.get(name.partition("/")[0], ())
            if one.ledger != ledger and self._arrival(one.ledger, one.name, one.reference, ledger) is None
        ]
        for one in reversed(unheard):
            if one.before is not None and (held := self._one.right(one.name)) is not None:
                self._one.put(one.before)
                without = _outcome_of(judge(), due)
                self._one.put(held)
                if without != due:
                    return one
        return unheard[0] if unheard else None

    def _arrival(self, sender: str, name: str, reference: str, ledger: str) -> Micros | None:
        """What a request wrote before its right was shared travels with the first items of the right."""
        changes = self.spread.changes
        change = changes.get((sender, name, reference)) or next(
            (one for one in changes.values() if (one.ledger, one.right) == (sender, name)), None
        )
        return None if change is None else self.spread.arrival(change, ledger)


def _recognised(first: License, then: Right, entry: Digest, right: Right, case: RuleContext) -> Ruling:
    """A licence in this register, judged by the owners at its first entry."""
    entered = next((one for one in right.licences if one.entry == entry), None)
    if entered is None:
        return Refused("entry-unknown")
    return requests.recognise(first, crossing.terms_of(entered), then.title, right, case).ruling


def _outcome_of(ruling: Ruling | Imported, other: Outcome) -> Outcome:
    """With its owners, if the outcome to compare it with has some."""
    if isinstance(ruling, Refused):
        return Outcome("refused", ruling.reason)
    if isinstance(ruling, Imported):
        return Outcome("final")
    return Outcome(ruling.outcome, ruling.reason, ruling.right.title.owners() if other.owners else ())


def _place(height: Height, entry: str, office: str) -> EntryAt:
    return EntryAt(height, 0, Digest(bytes.fromhex(entry)), OfficeId(office))
