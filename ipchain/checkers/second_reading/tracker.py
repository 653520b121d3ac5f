"""The one tracker of rights: it decodes each position of the ledger once, shows it to the guarantees, and follows it.

Where it is not known whether a right still lives at some office, an entry has a variant for each possibility.
"""

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from copy import deepcopy
from datetime import date
from itertools import combinations
from typing import ClassVar, Final

from msgspec.structs import replace

from ipchain.checkers.entries import POSITION_SHIFT, action_in
from ipchain.checkers.first_shown import FirstShown
from ipchain.checkers.second_reading import (
    arrivals,
    designations,
    effects,
    licences,
    payments,
    periods,
    proceedings,
    refusals,
    restoration,
)
from ipchain.checkers.second_reading.duties import as_renewal
from ipchain.checkers.second_reading.legal_days import NEVER, add_term, stated_receipt
from ipchain.checkers.second_reading.record import FALLEN, LIVE, UNSEEN, Book, EntryContext
from ipchain.checkers.second_reading.shares import after_sale, same_owners
from ipchain.checkers.verdict import CheckCount, observation_sentence
from ipchain.errors import EncodingError
from ipchain.interop.packets import VERBS as BORDER_VERBS
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import transaction_of
from ipchain.names import Height, Micros, OfficeId
from ipchain.office.new_day import NEW_DAY
from ipchain.office.state import NON_RIGHT_VERBS
from ipchain.rights import actions as acts
from ipchain.rights import clauses
from ipchain.rights.calendar import latest_day
from ipchain.rights.law import law_in
from ipchain.rights.legal_profile import Kind, LegalProfile, Term
from ipchain.trace import BlockCommitted, DecisionEnacted, EntryExecuted, Event

UNKNOWN_ACT: Final = "unknown-act"

_UNDATED: Final = frozenset(("number-used", "unknown-office", "office-suspended", "not-endorsed", *KEY_FAULTS))
"""Refusals that come before the register reads the entry's date."""
_KINDS: Final = frozenset(kind.value for kind in Kind)
_MOST_UNKNOWN: Final = 4
"""A right is left if it is not known at more offices than this whether it lives."""


class Reader:
    """A guarantee that judges from a tracker. `left` has the rights that it could not follow, each with its gap."""

    needs_periods: ClassVar = False
    compares_offices: ClassVar = False

    def __init__(self, tracker: "Tracker", *watches: type[Event]) -> None:
        self.tally = CheckCount()
        self.left: dict[str, str] = {}
        self.watches: tuple[type[Event], ...] = (EntryExecuted, *watches)
        self._first_missed = ""
        self.counts_copies = self.compares_offices
        self.tracker = tracker
        tracker.add(self)

    def observe(self, now: Micros, event: Event) -> None:
        """Handle one event."""
        self.tracker.observe(now, event)

    def before(self, now: Micros, case: EntryContext) -> None:
        """Judge an entry by the record that it found."""

    def after(self, now: Micros, case: EntryContext) -> None:
        """Judge an entry by the record that it left."""

    def compare(self, now: Micros, event: EntryExecuted, first: tuple[Micros, EntryExecuted]) -> None:
        """Judge what a further office shows at a position."""

    def enacted(self, event: DecisionEnacted) -> None:
        """Follow a decision of the members."""

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def miss(self, right: str, gap: str) -> None:
        """The guarantee is not tested for this right. Only an unknown act is no stated limit of the second reading."""
        if self.left.get(right) in {gap, UNKNOWN_ACT} or (right in self.left and gap != UNKNOWN_ACT):
            return
        self.left[right], tally = gap, self.tally
        if not tally.missed or (tally.is_excused and gap == UNKNOWN_ACT):
            self._first_missed, tally.is_excused = (
                observation_sentence("left", right=right, why=observation_sentence(f"left.{gap}")),
                gap != UNKNOWN_ACT,
            )
        more = len(self.left) - 1
        tally.missed = (
            observation_sentence("left.and-more", first=self._first_missed, count=more) if more else self._first_missed
        )


def share_tracker(readers: Iterable[Reader]) -> None:
    """Let new guarantees of one ledger judge from one tracker. The one that watches most shows it the events."""
    active = sorted((one for one in readers if one.watches), key=lambda one: -len(one.watches))
    for one in active[1:]:
        one.tracker, one.watches, one.counts_copies = active[0].tracker, (), active[0].counts_copies
        one.tracker.add(one)


class Tracker:
    """`start` is the legal date that bounds the dates of entries (`scenario.times.latest_start`), if any.

    It follows the contents of the `named` rights, and of what is split off them.
    """

    def __init__(
        self,
        profiles: Mapping[OfficeId, LegalProfile] | None = None,
        start: date | None = None,
        abroad: Mapping[OfficeId, LegalProfile] | None = None,
        courts: Mapping[OfficeId, OfficeId] | None = None,
        named: Iterable[str] = (),
    ) -> None:
        self.book = Book(profiles or {}, courts or {}, abroad or {})
        self.named = frozenset(named)
        self.law_changes: Height | None = None
        self._start, self._latest, self._height = start, NEVER, -1
        self._readers: list[Reader] = []
        self._comparing: list[Reader] = []
        self._needs_periods = False
        self._shown: FirstShown[EntryExecuted] = FirstShown()
        self._arrivals = arrivals.Arrivals()

    def add(self, reader: Reader) -> None:
        """Show the entries to this guarantee."""
        self._readers.append(reader)
        self._comparing += [reader] * reader.compares_offices
        self._needs_periods |= reader.needs_periods

    def has_other_law(self, height: Height) -> bool:
        """True if the law was changed at this height or before."""
        return self.law_changes is not None and height >= self.law_changes

    def observe(self, now: Micros, event: Event) -> None:
        """Handle one event."""
        if type(event) is EntryExecuted:
            position = event.height << POSITION_SHIFT | event.index
            if (first := self._shown[position]) is None:
                self._shown.add(position, now, event)
                self._executed(now, event)
            else:
                for reader in self._comparing:
                    reader.compare(now, event, first)
        elif type(event) is BlockCommitted:
            if self._start is not None and event.height > self._height:
                self._latest = latest_day(self._start, event.ledger_time)
        elif type(event) is DecisionEnacted:
            for reader in self._readers:
                reader.enacted(event)
            if event.kind == "upgrade" and (law := law_in(event.concerns)):
                self.law_changes = self.law_changes or event.height
                self.book.adopted = self.book.adopted if event.obstacle else max(self.book.adopted, law)

    def _executed(self, now: Micros, event: EntryExecuted) -> None:
        book, self._height = self.book, max(self._height, event.height)
        is_on_right = event.verb not in NON_RIGHT_VERBS
        case = EntryContext(book, event, book.record(event.right), event.register, event.status_before)
        if is_on_right or event.verb == NEW_DAY:
            self._date(case)
        if is_on_right:
            self._read(case)
        for reader in self._readers:
            reader.before(now, case)
        if is_on_right:
            self._follow(case)
        for reader in self._readers:
            reader.after(now, case)
        book.put_away(case.record, case.office)

    # ---- before the guarantees judge it ----------------------------------------------------------

    def _date(self, case: EntryContext) -> None:
        """Decode the entry, and move the calendar to it if the register came to read its date."""
        book, event, case.day = self.book, case.event, self.book.today
        try:
            content = transaction_of(event.body)
        except EncodingError:
            return
        with suppress(EncodingError):
            case.act = action_in(content)
        signed, stated = content.legal_date, None if case.act is None else stated_receipt(content.payload)
        is_impossible = event.reason == "date-impossible" and (stated is None or not 1 <= signed < NEVER)
        if not (is_impossible or event.outcome == "repeated" or event.reason in _UNDATED):
            case.day = book.ledger_day = max(book.ledger_day, min(signed, self._latest))
            case.is_read = case.act is not None
        case.is_backdated = case.act is not None and (stated or signed) < book.ledger_day
        if case.is_read and (law := book.profiles.get(event.signer)):
            self._date_by_receipt(case, law, min(signed, book.ledger_day), stated)
        book.today = case.day

    def _date_by_receipt(self, case: EntryContext, law: LegalProfile, signed: int, stated: int | None) -> None:
        """An entry counts from its day of receipt where the consortium allows it, unless that is too long ago."""
        received, limit = signed if stated is None else stated, law.dated_by.at_most
        by_order = law.dated_by.model == "order" or not law.has(clauses.RECEIPT)
        if by_order or isinstance(case.act, acts.Answer | acts.Import) or not 1 <= received <= signed:
            return
        if received == case.day or add_term(received, limit or Term(days=14)) >= case.day:
            case.day, case.is_receipt_recent = received, True
        else:
            case.is_receipt_recent = stated is None and limit is None

    def _read(self, case: EntryContext) -> None:
        """Bring the right's record up to this entry."""
        book, event, record, act = self.book, case.event, case.record, case.act
        if self.has_other_law(event.height) and record.has_parts:
            record.leave("law-changed")
        if event.verb in BORDER_VERBS:
            book.has_links = True
            if not record.contents_gap or record.name in self.named:
                record.leave("link", periods=False)
            arrivals.note(case, self._arrivals.follow(event) or arrivals.Arrival())
        if record.abroad and case.office in record.abroad.withdrawn and not case.state:
            record.abroad.withdrawn.remove(case.office)
            record.shown.pop(case.office, None)
        if not case.is_read:
            return
        if record.has_parts:
            designations.accept_tacitly(record, book)
            if isinstance(act, acts.Extend):
                case.act = act = designations.as_meant(act, case)
        if isinstance(act, acts.Oppose | acts.Challenge | acts.Decide):
            proceedings.read(case)
        if act is not None and self.named and refusals.has_rule(act) and not self.has_other_law(event.height):
            case.variants = list(self._filings(act, case) if isinstance(act, acts.Register) else _variants(act, case))

    def can_follow(self, name: str) -> bool:
        """True if the contents of this right are known, or will be from its filing on."""
        record = self.book.records.get(name)
        gap = UNSEEN if record is None else record.contents_gap
        return not gap or (gap == UNSEEN and name in self.named and "/" not in name)

    def _filings(self, act: acts.Register, case: EntryContext) -> Iterator[EntryContext]:
        basis = act.transforms or act.priority_of
        if self.can_follow(act.right) and act.kind in _KINDS and (not basis or self.can_follow(basis)):
            if earlier := self.book.known(basis):
                designations.accept_tacitly(earlier, self.book)
            yield replace(case, record=effects.filed(act, case), office=case.event.signer, state="")

    # ---- what it changes -------------------------------------------------------------------------

    def _follow(self, case: EntryContext) -> None:
        event, act = case.event, case.act
        if isinstance(act, acts.Import):
            self._import(act, case)
        elif case.is_taken and event.verb not in BORDER_VERBS:
            if isinstance(act, acts.Register):
                self._file(act, case)
            self._leave_if_unknown(case)
            if act is not None:
                _apply(act, case)
        elif case.variants and event.reason == "not-owner" and isinstance(act, acts.Assign):
            effects.note_deal(act, case.variants[0])
        record = case.record
        record.owners, record.shown[case.office] = event.owners or record.owners, event.status_after
        if record.abroad:
            record.abroad.unheard.discard(case.office)
        if case.state != event.status_after and event.status_after in FALLEN:
            record.fell_by_entry |= {case.office}

    def _import(self, act: acts.Import, case: EntryContext) -> None:
        """A further office of a right's territory brings no title of its own."""
        book, particulars = self.book, {one.right: one for one in act.particulars}
        for holding in act.holdings if case.is_taken else ():
            record, more = book.record(holding.right), particulars.get(holding.right) or acts.Particulars(holding.right)
            record.owners = record.owners or tuple((one, 1, len(holding.owners)) for one in holding.owners)
            record.shown[case.office] = holding.state
            if record.name in self.named and self.has_other_law(case.event.height):
                record.leave("law-changed")
            elif record.name in self.named and more.basic_mark:
                record.leave("imported-designation", periods=False)
            if record.name in self.named and record.contents_gap in {"", UNSEEN}:
                effects.imported(holding, more, case)
            elif self.named:
                book.note_mark(holding.right, holding.words)
            if record is not case.record:
                book.put_away(record, case.office)

    def _file(self, act: acts.Register, case: EntryContext) -> None:
        """Open the record of a filing, as deep as the guarantees need it."""
        book, gap, has_other_law = self.book, case.record.contents_gap, self.has_other_law(case.event.height)
        if case.variants or (self._needs_periods and act.kind in _KINDS and not has_other_law):
            case.record = case.variants[0].record if case.variants else effects.filed(act, case)
            case.record.periods_gap, case.record.contents_gap = "", "" if case.variants else gap
            book.records[act.right] = case.record
        if self.named:
            book.note_mark(act.right, case.record.words if case.variants else act.words)
        if not case.variants and act.right in self.named:
            case.record.leave("law-changed" if has_other_law else "basis", periods=has_other_law)

    def _leave_if_unknown(self, case: EntryContext) -> None:
        """Leave a right if it is not known what this accepted entry does to it."""
        record, act = case.record, case.act
        if not record.has_parts or (act is not None and case.event.verb in acts.DEPOSIT_VERBS and not case.variants):
            return
        may_divide = isinstance(act, acts.Assign) and bool(act.part_of or act.territory)
        if act is None or not refusals.has_rule(act):
            record.leave(UNKNOWN_ACT)
        elif not record.contents_gap and (not case.variants or (may_divide and len(case.variants) > 1)):
            record.leave(gap_of(act, case) or "life-unknown", periods=False)


def gap_of(act: acts.Action, case: EntryContext) -> str:
    """Why an entry has no variants. Empty if it can only be refused: its right, kind or office does not exist."""
    book = case.book
    if isinstance(act, acts.Register):
        return "basis" if act.kind in _KINDS else ""
    if case.record.contents_gap:
        return ""
    if isinstance(act, acts.Extend) and not book.profiles.keys() >= set(act.to):
        return "" if book.abroad.keys().isdisjoint(act.to) else "link"
    return "life-unknown"


def _variants(act: acts.Action, case: EntryContext) -> Iterator[EntryContext]:
    """Nothing, if too little is known to judge the entry."""
    book, record, event, day = case.book, case.record, case.event, case.day
    office, state = event.signer, case.state
    if record.contents_gap or (isinstance(act, acts.Extend) and not book.profiles.keys() >= set(act.to)):
        return
    # A dealing says whether a court has ordered it; whatever else a court signs is an order.
    if office in book.courts and getattr(act, "ordered", True):
        office = book.courts[office]
    if office != event.register:
        # A refused order shows the state in the court's own register.
        if (own := book.state_on(record, office, day)) is None:
            return
        state = own
    lives_at = {one: book.lives(record, one, day) for one in (*record.parts, *record.asked)} | {office: state in LIVE}
    unknown = sorted(one for one, lives in lives_at.items() if lives is None)
    if (
        (state and office not in record.parts)
        or len(unknown) > _MOST_UNKNOWN
        or not record.parts.keys() >= set(unknown)
    ):
        return
    certain = frozenset(one for one, lives in lives_at.items() if lives)
    for size in range(len(unknown), -1, -1):
        for further in combinations(unknown, size):
            yield replace(case, office=office, state=state, live=certain.union(further))


def _apply(act: acts.Action, case: EntryContext) -> None:
    """Apply an accepted entry to all that is known of its right."""
    record, event, family = case.record, case.event, case.family
    family.has_duties |= act.duty != "royalty" if isinstance(act, acts.Pay) else bool(getattr(act, "duties", ()))
    family.is_renewed |= isinstance(as_renewal(act), acts.Renew) and bool(family.designated)
    family.is_restored |= isinstance(act, acts.Restore) and case.state not in LIVE
    family.has_stated_days |= bool(getattr(act, "awaits", ()))
    if part := record.parts.get(case.office):
        is_granted = isinstance(act, acts.Decide) and not act.upheld and case.decided is None
        part.awaits -= {"grant" if is_granted else event.verb}
    if not record.contents_gap:
        record.entries.append((event.entry, event.signer))
    if not record.periods_gap:
        periods.follow(act, case)
    proceedings.follow(case)
    if isinstance(act, acts.Extend):
        designations.designate(act, case)
    elif isinstance(act, acts.Answer):
        _answer(act, case)
    elif isinstance(act, acts.License | acts.EndLicence) and record.has_parts:
        _license(act, case)
    elif isinstance(act, acts.Restore) and record.has_parts:
        restoration.follow(case)
    elif case.variants and not record.contents_gap:
        _change_contents(act, case)
    else:
        _divide_by_event(act, case)
    if isinstance(act, acts.Assign):
        record.sold_at |= set(act.territory)
    # What the calendar has ended may be revived by a renewal that was received in time.
    is_news = event.status_after in LIVE or case.state in LIVE or isinstance(act, acts.Answer)
    if (part := record.parts.get(case.office)) and event.status_after and is_news:
        if case.state in LIVE and event.status_after not in LIVE and not case.by_court:
            part.ended_by = len(record.entries)
        part.state, part.lives_until = event.status_after, max(part.lives_until, case.day)
    if not record.periods_gap:
        periods.follow_fees(act, case)


def _answer(act: acts.Answer, case: EntryContext) -> None:
    is_known = not case.record.contents_gap and case.office in case.record.asked
    clashing = refusals.clashes(case) if is_known else None
    if (asked := designations.answer(act, case)) and is_known:
        case.wrong_effect = effects.answered(act, case, asked, clashing)


def _license(act: acts.License | acts.EndLicence, case: EntryContext) -> None:
    record = case.record
    if isinstance(act, acts.EndLicence):
        licences.end(record.licences, act.licensee, case.office, case.day)
        return
    # Naming all goods means the right as it stands.
    act = replace(act, part_of=() if record.scope == set(act.part_of) else tuple(sorted(set(act.part_of))))
    if made := licences.granted(record.licences, act, case.office, case.day, by_owner=act.licensor in record.parties):
        record.licences.append(made)
        if not record.contents_gap:
            payments.note_licence(act, case)


def _change_contents(act: acts.Action, case: EntryContext) -> None:
    """Where it is not known whether the right lives, it is not known whether that office must record a sale."""
    record, unknown = case.record, case.variants[0].live - case.variants[-1].live
    was_unrecorded = dict(record.unrecorded)
    case.wrong_effect = effects.follow(act, case.variants[0])
    record.unrecorded |= {one: was_unrecorded.get(one) for one in unknown & record.unrecorded.keys()}


def _divide_by_event(act: acts.Action, case: EntryContext) -> None:
    """Without its contents, a right is divided if some of it has got new owners and its title stays."""
    record, decided, owners = case.record, case.decided, None
    if isinstance(act, acts.Assign) and (act.part_of or act.territory):
        owners = after_sale(record.owners, act)
    elif isinstance(act, acts.Decide) and act.upheld and decided and decided.first.ground == "title":
        owners = ((decided.first.by, 1, 1),)
    if owners is None or same_owners(case.event.owners, owners):
        return
    child = case.book.record(case.book.free_name(record.name))
    child.owners, child.parent, record.is_divided = owners, record.name, True
    child.attacks, child.uses = deepcopy(record.attacks), list(record.uses)
    child.leave("basis", contents=record.contents_gap != UNSEEN)
    for office in getattr(act, "territory", ()):
        if record.parts.pop(office, None) and office == record.basis:
            record.leave("basis")
