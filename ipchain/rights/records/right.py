"""An intellectual-property right as the ledger stores it, and its status in law on a given date.

A `Right` has one title (who owns it), one scope (its Nice classes), and one `RegisterPart` in each office's register.
It is immutable: each accepted entry produces a new one. Changes that come with time alone, such as an expiry, are
computed on reading, which is why many methods take a date `on`. A part's `stays` are its states, oldest first, each
with the day on which it began.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Final, NamedTuple

from msgspec import Struct
from msgspec.structs import astuple, replace

from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Digest, OfficeId, PartyId, RightId
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU, EndOfEffect
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import LAST_DAY
from ipchain.rights.office_law.legal_profile import Kind, LegalProfile
from ipchain.rights.office_law.treaty_states import VALIDATION
from ipchain.rights.records.contract_terms import Recordal
from ipchain.rights.records.growing_lists import ListEncodingCache
from ipchain.rights.records.items import Challenge, Interest, RightItems
from ipchain.rights.records.licences import (
    Licence,
    clip_sublicences,
    find_end_with_head_licence,
    goods_overlap,
    narrow_territory,
)
from ipchain.rights.records.parts import RegisterPart, StatusChange, advance_part, enter_state, rewind_part
from ipchain.rights.records.title import ShareToken, Title
from ipchain.rights.view import EntryAt, TitlePlace

PlainValue = str | int | bytes | bool | tuple["PlainValue", ...]

_CONTESTED_STATES = frozenset({State.OPPOSED, State.CHALLENGED})

NO_ITEMS: Final = RightItems()

_NO_RIGHT = RightId("")


class Designation(Struct, frozen=True, array_like=True):
    """A request to extend the right to an office, which that office has not answered yet.

    `inherits` is true if the office holds the right from which this one was split off, and has to divide its own part.
    `route` is empty for a direct extension. `priority_date` is the inherited priority date, if any.
    `awaits` are the entries (`advertise`, `grant`) that the office will make separately once it has opened its part.
    """

    office: OfficeId
    asked_on: date
    inherits: bool = False
    route: str = ""
    priority_date: date | None = None
    awaits: tuple[str, ...] = ()


class EarlierRightClaim(Struct, frozen=True, array_like=True):
    """A filing's claim to an earlier right, by priority or transformation.

    The `classes` rank from `priority_date`. If the claim failed, that date is None and `failure_reason` holds the
    reason code.
    """

    route: str
    right: RightId
    priority_date: date | None = None
    classes: tuple[int, ...] = ()
    failure_reason: str = ""


class InternationalRegistration(Struct, frozen=True, array_like=True):
    """The international registration on which the designations of one route (Madrid or Hague) rest.

    `basic_mark_office` is empty if there is no basic mark. The designations end with the basic mark if that ends, or is
    attacked, before `independent_from`. The other dates are as in `RegisterPart`.
    If another right holds the basic mark, as after an assignment for some offices only, `basic_right_id` names that
    right. `cessation` and `lost_classes` are then copies of its `Right.find_cessation` and
    `Right.list_classes_lost_with_basic_mark`. Since the edition 2027-03, losing every class is a `cessation` too.
    """

    route: str
    renewing_office: OfficeId
    basic_mark_office: OfficeId
    independent_from: date
    term_from: date
    expires_on: date
    grace_until: date | None
    basic_right_id: RightId = _NO_RIGHT
    cessation: StatusChange | None = None
    lost_classes: tuple[int, ...] = ()


class GoodsBatch(Struct, frozen=True, array_like=True):
    """A batch of certified goods, its holder, and the entry that records the handover."""

    name: str
    holder: PartyId
    at: EntryAt


class Correction(Struct, frozen=True, array_like=True):
    """The correction of an entry: `entry` is the corrected one, `at` the correcting one. Both stay on record."""

    at: EntryAt
    entry: Digest
    field: str
    value: str
    grounds: str


class NameChange(Struct, frozen=True, array_like=True):
    """The new name of an owner, as `office` entered it. The `other_registers` had the right then, and keep theirs."""

    office: OfficeId
    reference: str
    party: PartyId
    name: str
    day: date
    other_registers: tuple[OfficeId, ...]


class ClassEnd(Struct, frozen=True, array_like=True):
    """The first day on which a part was without a Nice class. The class 0 stands for a right without classes.

    `royalty_stops_on` is later than `day` after a retroactive decision.
    """

    nice_class: int
    day: date
    royalty_stops_on: date


class FormerPart(Struct, frozen=True, array_like=True):
    """What licences need to know of a part whose office was designated again on `refiled_on` (`former_parts`).

    Its licences are those of `licence_entries`, and all that were `signed_before` that day, even if recorded later.
    `ends` is empty if the part is in another division of the right.
    """

    office: OfficeId
    refiled_on: date
    licence_entries: tuple[Digest, ...]
    signed_before: date = date.min
    ends: tuple[ClassEnd, ...] = ()
    has_expired: bool = False

    def find_end(self, goods: tuple[int, ...], *, is_retroactive: bool = True) -> EndOfEffect:
        """Find when the part lost the last of these goods, or of all if none are named."""
        ends = (end for end in self.ends if not goods or end.nice_class in goods)
        days = (end.day if is_retroactive else end.royalty_stops_on for end in ends)
        return EndOfEffect("ended-with-right", max(days, default=self.refiled_on), self.has_expired)


class EmptiedPart(Struct, frozen=True, array_like=True):
    """A part that lost its last Nice class on `day`, although no single entry in its register took all that it had.

    `has_fallen` is true if that class went with the basic mark.
    """

    office: OfficeId
    filed_on: date
    day: date
    has_fallen: bool


class CrossLedgerState(Struct, frozen=True, array_like=True):
    """What a ledger knows about a right that also exists on other ledgers.

    `filing_entry` identifies the right on every ledger. `title_move_count` counts how often the title has left a
    ledger. `awaited_offices` are the offices of other ledgers that have not answered an extension, and `remote_offices`
    those that have a part. `recognised_licences` are the licences of other ledgers that are recognised here, each as
    its entry there and the register here.
    `is_record_shared` is true if the ledgers publish the right's record to each other. Then `awaited_offices` is empty,
    and `remote_offices` has only those whose parts are not shared.
    """

    filing_entry: Digest
    title_place: TitlePlace = "here"
    title_move_count: int = 0
    awaited_offices: tuple[OfficeId, ...] = ()
    remote_offices: tuple[OfficeId, ...] = ()
    recognised_licences: tuple[tuple[Digest, OfficeId], ...] = ()
    is_record_shared: bool = False


class PartEnding(NamedTuple):
    """The legal cause of a part's end, and its first day without legal effect (None if unknown)."""

    cause: clauses.Clause
    day: date | None


class Right(Struct, frozen=True, gc=False):
    """A trade mark, patent, design or other right, with its parts in all registers of this ledger.

    `nice_classes`: its Nice classes.
    `parts`: at most one per office, in order of entry.
    `history`: the entries that took effect, oldest first. That of a divided right starts with its parent's.
    `pending_designations`: the unanswered designations. None of them is for an office that has a live part.
    `divided_from`: the right from which it was split off; empty if it was filed.
    `unrecorded_at`: the offices, sorted by code, that have yet to record a change of owner that another has recorded.
    `tacit`: the parts that designated offices get if they do not refuse in time, each from the day of its first state.
    `recordals`: which offices have recorded which contracts, since the edition 2027-05.
    `former_parts`: the parts that new filings have replaced, oldest first (since the edition 2027-05).
    `other_titles`: if each register has its own title, those that differ from `title`, which is the first office's.
    `cancelled_classes`: the Nice classes that were cancelled at WIPO, with their days. It and `emptied_parts` follow
    from the other fields (`class_losses`), so the state root omits them.
    """

    id: RightId
    kind: Kind
    origin: OfficeId
    filed_on: date
    words: str
    nice_classes: tuple[int, ...]
    ipc: tuple[str, ...]
    documents: tuple[str, ...]
    priority_of: RightId
    title: Title
    parts: tuple[RegisterPart, ...]
    history: tuple[EntryAt, ...]
    pending_designations: tuple[Designation, ...] = ()
    licences: tuple[Licence, ...] = ()
    corrections: tuple[Correction, ...] = ()
    divided_from: RightId = _NO_RIGHT
    unrecorded_at: tuple[OfficeId, ...] = ()
    cross_ledger: CrossLedgerState | None = None
    basis: EarlierRightClaim | None = None
    international: InternationalRegistration | None = None
    tacit: tuple[RegisterPart, ...] = ()
    goods: tuple[GoodsBatch, ...] = ()
    items: RightItems = NO_ITEMS
    name_changes: tuple[NameChange, ...] = ()
    recordals: tuple[Recordal, ...] = ()
    former_parts: tuple[FormerPart, ...] = ()
    other_titles: tuple[tuple[OfficeId, Title], ...] = ()
    cancelled_classes: tuple[tuple[int, date], ...] = ()
    emptied_parts: tuple[EmptiedPart, ...] = ()

    @property
    def filing_id(self) -> RightId:
        """The right as it was filed, before any division."""
        return RightId(self.id.partition("/")[0])

    @property
    def first_filing_id(self) -> RightId:
        """The filing whose priority the right has, or else its own."""
        return self.priority_of or self.filing_id

    @property
    def has_changed_hands(self) -> bool:
        """Whether some register shows a change of owner since the filing or import."""
        titles = (self.title, *(title for _, title in self.other_titles))
        return any(token.version > 1 for title in titles for token in title.tokens)

    def get_title_at(self, office: str) -> Title:
        """Return the title of record in this office's register."""
        for register, title in self.other_titles:
            if register == office:
                return title
        return self.title

    def seen_from(self, office: str) -> Right:
        """Return the right with this office's title of record as its only one."""
        return replace(self, title=self.get_title_at(office), other_titles=()) if self.other_titles else self

    def list_registers(self) -> list[OfficeId]:
        """List the offices that have the right or were asked to, and WIPO if it keeps an international registration."""
        offices = [part.office for part in self.parts]
        offices += (designation.office for designation in self.pending_designations)
        if self.international is not None and self.international.renewing_office == INTERNATIONAL_BUREAU:
            offices.append(INTERNATIONAL_BUREAU)
        return list(dict.fromkeys(offices))

    def with_titles(self, titles: Mapping[OfficeId, Title]) -> Right:
        """Return the right with these titles of record. There must be one for each of its registers."""
        registers = self.list_registers()
        title = titles[self.origin if self.origin in registers else registers[0]]
        other_titles = tuple((office, titles[office]) for office in sorted(registers) if titles[office] != title)
        return replace(self, title=title, other_titles=other_titles)

    @property
    def title_place(self) -> TitlePlace:
        """Where the title is. If it is not here, `title` has the owners that this ledger last learned of."""
        return "here" if self.cross_ledger is None else self.cross_ledger.title_place

    @property
    def is_shared(self) -> bool:
        """Whether the ledgers publish the right's record to each other."""
        return self.cross_ledger is not None and self.cross_ledger.is_record_shared

    @property
    def remote_offices(self) -> tuple[OfficeId, ...]:
        """The offices of other ledgers that are known to have a part."""
        return () if self.cross_ledger is None else self.cross_ledger.remote_offices

    def find_part(self, office: OfficeId, on: date) -> RegisterPart | None:
        """Return the part in this office's register as of the date, or None if there is none."""
        parts = self._list_parts_with_tacit(on) if self.tacit else self.parts
        for part in parts:
            if part.office == office:
                return self._advance(part, on)
        return None

    def find_stored_part(self, office: OfficeId, on: date) -> RegisterPart | None:
        """Return the part as its own office left it, or as it arose by tacit acceptance until the date."""
        return next((part for part in self._list_parts_with_tacit(on) if part.office == office), None)

    def list_parts_on(self, on: date) -> tuple[RegisterPart, ...]:
        """Return all parts as of the date."""
        parts = self._list_parts_with_tacit(on)
        return tuple(self._advance(part, on) for part in parts)

    def list_live_parts(self, on: date) -> tuple[RegisterPart, ...]:
        """Return the parts that are pending or protected on the date."""
        return tuple(part for part in self.list_parts_on(on) if part.is_live)

    def is_tacitly_protected(self, office: OfficeId, on: date) -> bool:
        """Return whether the office has let its refusal period pass without answering its designation."""
        return any(part.office == office and part.status_history[0].since <= on for part in self.tacit)

    def find_renunciation(self) -> StatusChange | None:
        """Find a surrender at WIPO, by which the holder gives up the international registration itself."""
        for part in self.parts:
            if part.office == INTERNATIONAL_BUREAU and part.route and part.state is State.SURRENDERED:
                return part.status_history[-1]
        return None

    def find_cessation(self, on: date) -> StatusChange | None:
        """Return how and when the international registration ended by renunciation or with its basic mark.

        It depends on the basic mark for five years, and beyond them if what ends that mark began within them (Madrid
        Protocol Art. 6(3)). Return None if it has not ended in either way by this date.
        """
        end = self.find_renunciation()
        if end is None and self.international is not None:
            end = self._find_end_with_basic_mark(self.international, on)
        if end is None or end.since > on:
            return None
        return end

    def _find_end_with_basic_mark(self, international: InternationalRegistration, on: date) -> StatusChange | None:
        stored_part = next((part for part in self.parts if part.office == international.basic_mark_office), None)
        if stored_part is None:  # another right has the basic mark, or there is none
            return international.cessation

        basic_part = advance_part(stored_part, on)
        was_declined = len(basic_part.status_history) == 1
        if basic_part.is_live or was_declined:
            return None

        end = basic_part.status_history[-1]
        if international.basic_mark_office == INTERNATIONAL_BUREAU:
            # An expiry at WIPO does not end the designations: they have terms of their own.
            return None if end.state is State.EXPIRED else end
        if self._find_emptied_part(basic_part) and self.has_lost_class_after_dependency(basic_part):
            return None  # the designations keep that class, and lose the others singly
        is_dependent = self._find_start_of_cause(basic_part, on) < international.independent_from
        return StatusChange(State.CANCELLED, end.since) if is_dependent else None

    def has_lost_class_after_dependency(self, part: RegisterPart) -> bool:
        """Return whether this part is the basic mark, and lost a class in proceedings begun after the five years."""
        international = self.international
        if international is None or part.office != international.basic_mark_office:
            return False
        if part.office == INTERNATIONAL_BUREAU:
            return False
        return any(international.independent_from <= began_on < LAST_DAY for _, began_on in part.struck_classes)

    def _find_start_of_cause(self, basic_part: RegisterPart, on: date) -> date:
        """Find when the cause of a basic mark's end arose: a challenge, a missed renewal or the end itself."""
        *_, previous, end = basic_part.status_history
        classes = self.list_remaining_classes(basic_part)

        challenge_dates = []
        for challenge in self.items.challenges:
            if challenge.office != basic_part.office or challenge.ground == "title":
                continue
            if end.state is State.SURRENDERED:
                # The owner surrendered while the challenge was pending.
                is_cause = challenge.surrendered is not None and (challenge.decided_on or on) >= end.since
            else:
                is_cause = (
                    challenge.is_upheld
                    and not basic_part.is_surrendered_or_expired
                    and goods_overlap(challenge.lost, classes)
                )
            if is_cause:
                challenge_dates.append(challenge.asked_on)

        opposed_since = previous.since if previous.state in _CONTESTED_STATES else end.since
        challenged_since = min(challenge_dates, default=opposed_since)
        unrenewed_since = previous.since if previous.state is State.IN_GRACE else end.since
        return min(challenged_since, unrenewed_since, end.since)

    def find_rank_date(self, part: RegisterPart, nice_class: int | None = None) -> date:
        """Return the day from which a part ranks for a Nice class, or for its earliest class if none is given."""
        basis = self.basis
        if basis and basis.priority_date and part.office == self.origin:
            is_claimed = nice_class is None or nice_class in basis.classes
            if is_claimed:
                return basis.priority_date
        return self.find_inherited_rank_date(part.priority_date, nice_class) or part.filed_on

    def find_inherited_rank_date(self, priority_date: date | None, nice_class: int | None) -> date | None:
        """Return the date that a designation with this priority date inherits for a class, or None without priority.

        A class that the priority claim does not cover ranks only from the right's own filing date.
        """
        is_added_class = nice_class is not None and self.basis is not None and nice_class not in self.basis.classes
        return self.filed_on if priority_date and is_added_class else priority_date

    def _list_parts_with_tacit(self, on: date) -> tuple[RegisterPart, ...]:
        """List the stored parts, and those of offices whose refusal period has passed by this date."""
        tacit_parts = {part.office: part for part in self.tacit if part.status_history[0].since <= on}
        if not tacit_parts:
            return self.parts
        stored_parts = {part.office: part for part in self.parts}
        return tuple((stored_parts | tacit_parts).values())

    def _advance(self, part: RegisterPart, on: date) -> RegisterPart:
        """Return a stored part as of the date. It is cancelled if it was live when it lost its last class."""
        emptied_part = self._find_emptied_part(part) if self.emptied_parts else None
        if emptied_part is not None and emptied_part.day <= on:
            last_part = self._follow_international(rewind_part(part, emptied_part.day), emptied_part.day)
            if last_part.is_live:
                return enter_state(last_part, State.CANCELLED, emptied_part.day)
        return self._follow_international(part, on) if part.route else advance_part(part, on)

    def has_lost_last_class(self, part: RegisterPart, on: date) -> bool:
        """Return whether the part is among `emptied_parts` by this date, even if it had ended before."""
        emptied_part = self._find_emptied_part(part)
        return emptied_part is not None and emptied_part.day <= on

    def _find_emptied_part(self, part: RegisterPart) -> EmptiedPart | None:
        key = (part.office, part.filed_on)
        return next((emptied for emptied in self.emptied_parts if (emptied.office, emptied.filed_on) == key), None)

    def _follow_international(self, part: RegisterPart, on: date) -> RegisterPart:
        """Return a designated part as of the date, with the term and any end of its international registration."""
        international = self.international
        if international is None or part.route != international.route:
            return advance_part(part, on)

        is_objected = part.tacit_grant_on and part.provisionally_refused_on and part.phase is Phase.PENDING
        if is_objected and set(self.list_remaining_classes(part)) <= set(part.objected_classes):
            part = replace(part, tacit_grant_on=None)  # no class is left that the end of the period could protect
        part = rewind_part(part)
        if part.has_international_term and part.ends_on is not None and part.ends_on <= international.expires_on:
            part = replace(part, expires_on=part.ends_on, grace_until=None)
        elif part.has_international_term:
            part = replace(part, expires_on=international.expires_on, grace_until=international.grace_until)

        cessation = self.find_cessation(on)
        if cessation is not None:
            part_at_cessation = advance_part(part, cessation.since)
            if part_at_cessation.is_live:
                return enter_state(part_at_cessation, cessation.state, cessation.since)
        return advance_part(part, on)

    def list_remaining_classes(self, part: RegisterPart) -> tuple[int, ...]:
        """Return the Nice classes that a part still has. A designation also loses them at WIPO and with its basis."""
        classes = self.list_classes_by_route(part.route)
        if not part.struck_classes:
            return classes
        struck_classes = dict(part.struck_classes)
        return tuple(nice_class for nice_class in classes if nice_class not in struck_classes)

    def list_classes_by_route(self, route: str) -> tuple[int, ...]:
        """Return the Nice classes that reach an office by this route: by a treaty, those that its registration has."""
        if self.international is None or route != self.international.route:
            return self.nice_classes
        lost_classes = {*self.list_classes_lost_with_basic_mark(), *dict(self.cancelled_classes)}
        return tuple(nice_class for nice_class in self.nice_classes if nice_class not in lost_classes)

    def list_shown_classes(self, part: RegisterPart) -> tuple[int, ...]:
        """Return the classes for which a part's state holds. A tacit grant leaves out those that were objected to."""
        undecided_classes = part.objected_classes if part.is_granted_tacitly else ()
        return tuple(number for number in self.list_remaining_classes(part) if number not in undecided_classes)

    def collect_objected_classes(self, part: RegisterPart) -> set[int]:
        """Collect the classes of a part that are refused provisionally or under opposition."""
        objections = [
            challenge.goods
            for challenge in self.items.challenges
            if (challenge.office, challenge.ground, challenge.result) == (part.office, "opposition", "pending")
        ]
        if part.provisionally_refused_on:
            objections.append(part.objected_classes)
        return {number for classes in objections for number in classes or self.nice_classes}

    def list_classes_lost_with_basic_mark(self) -> tuple[int, ...]:
        """Return the Nice classes that the international registration has lost with its basic mark."""
        international = self.international
        if international is None:
            return ()
        if international.lost_classes:  # copied from the right that holds the basic mark
            return international.lost_classes

        independent_from = (
            date.max if international.basic_mark_office == INTERNATIONAL_BUREAU else international.independent_from
        )
        losses = (
            loss
            for part in self.parts
            if part.office == international.basic_mark_office
            for loss in part.struck_classes
        )
        return tuple(nice_class for nice_class, began_on in losses if began_on < independent_from)

    def has_fallen_with_last_class(self, part: RegisterPart) -> bool:
        """Return whether a designation was cancelled because its last classes fell with the basic mark."""
        is_cancelled = part.state is State.CANCELLED and not part.is_revoked and not part.has_lapsed
        emptied_part = self._find_emptied_part(part)
        if emptied_part is not None:
            return is_cancelled and emptied_part.has_fallen
        return is_cancelled and bool(part.route and self.nice_classes) and not self.list_remaining_classes(part)

    def find_end_at(self, office: OfficeId, on: date, goods: tuple[int, ...] = ()) -> EndOfEffect | None:
        """Find when the part at this office ended, or lost the last of these goods.

        Return None if there is no part, or if it is still live for some of the goods.
        """
        part = self.find_part(office, on)
        if part is None:
            return None
        end = (
            None
            if part.is_live
            else EndOfEffect("ended-with-right", self.find_end_date(part), part.state is State.EXPIRED)
        )
        if goods_overlap(goods, self.list_remaining_classes(part)):
            return end

        goods_lost_on = self.find_loss_of_goods(part, goods, on)
        if end and end.day <= goods_lost_on:
            return end
        return EndOfEffect("ended-with-goods", goods_lost_on)

    def find_loss_of_goods(self, part: RegisterPart, goods: tuple[int, ...], on: date) -> date:
        """Find the day on which a part lost the last of these goods. It must have none of them on the date."""
        loss_dates = (
            self._find_loss_date(part, nice_class, on) for nice_class in goods if nice_class in self.nice_classes
        )
        return max(loss_dates, default=on)

    def find_ending(self, part: RegisterPart) -> PartEnding:
        """Return why and when a part ended. The part must not be live."""
        cause = self._find_cause_of_end(part)
        if cause is clauses.LAPSE and part.lapse is not None and part.lapse.effective_from is None:
            return PartEnding(cause, None)
        return PartEnding(cause, self.narrow_to_part(part).find_end_date(part))

    def narrow_to_part(self, part: RegisterPart) -> Right:
        """Return the right with only those challenges whose decision can determine when this part lost its effect."""
        # For a right without classes, decisions on the basic mark count only if the part ended with that mark.
        follows_basic_mark = self.nice_classes or self._find_cause_of_end(part) is clauses.DEPENDENCY
        basic_office = self.international.basic_mark_office if self.international and follows_basic_mark else ""

        relevant_challenges = []
        for challenge in self.items.challenges:
            if challenge.office == part.office:
                is_relevant = _is_challenge_to(challenge, part)
            else:
                is_relevant = challenge.office == basic_office
            if is_relevant:
                relevant_challenges.append(challenge)
        return self.with_items(challenges=tuple(relevant_challenges))

    def narrow_to_register(self, office: OfficeId, on: date) -> Right:
        """Apply `narrow_to_part` to this office's part, if any. Every end that users are told is found this way."""
        part = self.find_part(office, on) if self.items.challenges else None
        return self.narrow_to_part(part) if part else self

    def narrow_to_office(self, office: OfficeId, on: date, law: LegalProfile) -> Right:
        """Apply `narrow_to_part` to this office's part, if the right has no classes. Rulings on royalties use this.

        Before the edition 2027-02, a decision of any office could determine when such a right ended.
        """
        if self.nice_classes or not self.items.challenges:
            return self
        part = self.find_part(office, on)
        return self.narrow_to_part(part) if part and law.has(clauses.OWN_END) else self

    def without_retroactivity(self) -> Right:
        """Return the right as if each decision counted from its own day, as it does for royalties."""
        challenges = tuple(replace(challenge, counts_from=None) for challenge in self.items.challenges)
        parts = tuple(replace(part, is_void=False) for part in self.parts)
        return replace(self, parts=parts).with_items(challenges=challenges)

    def _find_cause_of_end(self, part: RegisterPart) -> clauses.Clause:
        """Find the clause under which a part ended. The states of a patent do not tell a surrender from a refusal."""
        end = part.status_history[-1]
        if self.international and part.route == self.international.route:
            cessation = self.find_cessation(end.since)
            if cessation is not None and cessation.since == end.since:
                return clauses.SURRENDER if self.find_renunciation() else clauses.DEPENDENCY
        if part.is_revoked:
            return clauses.REVOCATION
        if part.has_lapsed:
            return clauses.LAPSE
        if self.has_fallen_with_last_class(part):
            return clauses.DEPENDENCY

        term_over_on = part.grace_until or part.expires_on
        was_term_over = term_over_on is not None and term_over_on <= end.since
        if end.state is State.EXPIRED or (end.state is State.CEASED and was_term_over):
            return clauses.TERM
        if end.state in {State.SURRENDERED, State.WITHDRAWN}:
            return clauses.SURRENDER
        return clauses.ENDED_BY_ENTRY

    def find_end_date(self, part: RegisterPart) -> date:
        """Return the first day on which an ended part certainly has no legal effect. The register may show a later one.

        A right that is not renewed ends with its term (MarkenG s. 47(8)), and a decision may be retroactive.
        """
        if part.is_void:  # EPC Art. 68
            return part.filed_on
        *earlier_stays, end = part.status_history
        end_date = end.since
        was_in_grace = earlier_stays and earlier_stays[-1].state is State.IN_GRACE
        if was_in_grace and end.state in {State.EXPIRED, State.CEASED}:
            end_date = min(part.expires_on or end_date, end_date)
        if part.lapse is not None and part.has_lapsed:
            end_date = min(end_date, part.lapse.effective_from or end_date)

        was_protected = any(PHASE[stay.state] is Phase.PROTECTED for stay in earlier_stays)
        if not was_protected:
            return end_date
        return max(self._find_loss_date(part, nice_class, end_date) for nice_class in self.nice_classes or (0,))

    def _find_loss_date(self, part: RegisterPart, nice_class: int, at_latest: date) -> date:
        """Find the first day on which a part is without a class. The class 0 stands for a right without classes."""
        upheld_challenges = []
        loss_dates = []
        for challenge in self.items.challenges:
            if not challenge.is_upheld or challenge.ground == "title":
                continue
            if self.nice_classes and nice_class not in challenge.lost:
                continue
            upheld_challenges.append(challenge)
            if challenge.office == part.office and challenge.asked_on >= part.filed_on:
                loss_dates.append(challenge.counts_from or challenge.decided_on or at_latest)
        if loss_dates:
            return min(at_latest, *loss_dates)

        if nice_class in self.list_remaining_classes(part):
            return at_latest
        struck_dates = dict(self.cancelled_classes) | dict(part.struck_classes)
        if nice_class in struck_dates:
            return min(at_latest, struck_dates[nice_class])

        # The class went with the basic mark. There it is struck as of the start of proceedings, but lost on decision.
        decision_dates = [challenge.decided_on for challenge in upheld_challenges if challenge.decided_on]
        start_dates = [
            day
            for any_part in self.parts
            for struck_class, day in any_part.struck_classes
            if struck_class == nice_class
        ]
        return min(at_latest, max(decision_dates or start_dates, default=at_latest))

    def find_licence_end(self, licence: Licence, office: OfficeId, on: date) -> EndOfEffect | None:
        """Find a licence's earliest end at this office: by its own term, with a head licence, or with the right.

        Return None if it has not ended by this date.
        """
        ends = []
        if licence.until is not None and licence.until <= on:
            ends.append(EndOfEffect("licence-ended", licence.until))

        if licence.parent_number:
            licences_by_number = {recorded.number: recorded for recorded in self.licences}
            head_end = find_end_with_head_licence(licence, office, licences_by_number)
            if head_end is not None and head_end <= on:
                ends.append(EndOfEffect("ended-with-parent", head_end))

        if former_part := self.find_former_part(office, licence.entry, licence.begins_on, on):
            ends.append(former_part.find_end(licence.goods))
        elif end_of_right := self.find_end_at(office, on, licence.goods):
            ends.append(end_of_right)
        return min(ends, key=lambda end: end.day, default=None)

    def find_former_part(self, office: OfficeId, entry: Digest, signed_on: date, on: date) -> FormerPart | None:
        """Find the replaced part at this office for which a licence was granted. None if it is for the present one."""
        for former_part in self.former_parts:
            if former_part.office != office or on < former_part.refiled_on:
                continue
            if signed_on < former_part.signed_before or entry in former_part.licence_entries:
                # A designation that never reached another ledger leaves the old part, which can still be restored.
                part = self.find_part(office, on)
                has_old_part = part is not None and part.filed_on < former_part.refiled_on
                return None if has_old_part and not self.find_designation(office) else former_part
        return None

    def is_licensed_in_other_division(self, entry: Digest, office: OfficeId) -> bool:
        """Return whether the part that this entry licensed is in another division, and this one was filed anew."""
        return any(
            former_part.office == office and not former_part.ends and entry in former_part.licence_entries
            for former_part in self.former_parts
        )

    def clip_licences(self, licences: Sequence[Licence], on: date) -> tuple[Licence, ...]:
        """Cut these licences back to what ended head licences and replaced parts have left, possibly no territory."""
        clipped_licences = clip_sublicences(licences)
        if not self.former_parts:
            return clipped_licences
        return tuple(self._drop_former_parts(licence, on) for licence in clipped_licences)

    def _drop_former_parts(self, licence: Licence, on: date) -> Licence:
        offices = (
            office
            for office in licence.territory
            if not self.find_former_part(office, licence.entry, licence.begins_on, on)
        )
        return narrow_territory(licence, tuple(offices))

    def list_running_licences(self, on: date) -> tuple[Licence, ...]:
        """List the licences whose term includes this day, each with the territory that it has not lost for good."""
        licences = self.clip_licences(self.licences, on)
        return tuple(licence for licence in licences if licence.territory and licence.is_running_on(on))

    def list_licensed_offices(self, licence: Licence, on: date) -> list[OfficeId]:
        """List the offices of a licence's territory that have a part of this right, on any ledger."""
        return [office for office in licence.territory if office in self.remote_offices or self.find_part(office, on)]

    def has_assigned_goods(self, goods: tuple[int, ...], office: OfficeId, on: date) -> bool:
        """Return whether all these Nice classes were split off at this office. They live on in another right."""
        if not goods or not self.nice_classes:
            return False
        part = self.find_part(office, on)
        struck_classes = part.struck_classes if part else ()
        assigned_classes = {nice_class for nice_class, day in struck_classes if day == LAST_DAY}
        return assigned_classes.issuperset(set(goods).intersection(self.nice_classes))

    def is_in_force(self, licence: Licence, on: date) -> bool:
        """Return whether a licence has begun, and still runs at some office of its territory."""
        offices = self.list_licensed_offices(licence, on)
        return licence.begins_on <= on and any(self.find_licence_end(licence, office, on) is None for office in offices)

    def list_active_interests(self, on: date) -> tuple[Interest, ...]:
        """List the undischarged pledges, seizures and insolvencies that affect a live part and class on the date."""
        if not self.items.interests:
            return ()

        live_classes = {part.office: self.list_remaining_classes(part) for part in self.list_live_parts(on)}
        interests = []
        for interest in self.items.interests:
            if interest.ended_on is not None or interest.office not in live_classes:
                continue
            if not goods_overlap(interest.goods, live_classes[interest.office]):
                continue
            if interest.sort == "insolvency" and not self.title.share_of(interest.debtor):
                continue
            interests.append(interest)
        return tuple(interests)

    def find_goods_batch(self, name: str) -> GoodsBatch | None:
        """Return the latest handover of the batch of goods with this name, if any."""
        return next((batch for batch in reversed(self.goods) if batch.name == name), None)

    def with_items(self, **new_lists: object) -> Right:
        """Return the right with these fields of `items` replaced."""
        return replace(self, items=replace(self.items, **new_lists))

    def find_designation(self, office: OfficeId) -> Designation | None:
        """Return this office's unanswered designation, if any."""
        for designation in self.pending_designations:
            if designation.office == office:
                return designation
        return None

    def find_route_to(self, office: OfficeId) -> str:
        """Return the route of the office's unanswered designation, or else of its part. Empty for a direct filing."""
        if designation := self.find_designation(office):
            return designation.route
        return next((part.route for part in self.parts if part.office == office), "")

    def find_validated_part(self, state: str) -> RegisterPart | None:
        """Find the stored part in which this state has validated the European patent, even if it has ended."""
        return next((part for part in self.parts if part.office == state and part.route == VALIDATION), None)

    @property
    def is_validated(self) -> bool:
        """Whether it is a European patent with a part in some state."""
        return any(part.route == VALIDATION for part in self.parts)

    def is_madrid_at(self, office: OfficeId) -> bool:
        """Return whether the right came to this office by the Madrid route."""
        return self.find_route_to(office) == "madrid"

    def is_national_at(self, office: OfficeId) -> bool:
        """Return whether the right at this office is no Madrid or Hague designation."""
        return self.find_route_to(office) not in {"madrid", "hague"}

    def with_part(self, part: RegisterPart) -> Right:
        """Return the right with this part added, or in place of the office's earlier or tacit part."""
        parts = [part if old_part.office == part.office else old_part for old_part in self.parts]
        if part not in parts:
            parts.append(part)

        if any(tacit_part.office == part.office for tacit_part in self.tacit):
            awaiting = tuple(
                designation for designation in self.pending_designations if designation.office != part.office
            )
            tacit = tuple(tacit_part for tacit_part in self.tacit if tacit_part.office != part.office)
            return replace(self, parts=tuple(parts), pending_designations=awaiting, tacit=tacit)
        return replace(self, parts=tuple(parts))

    def before(self, day: date) -> Right:
        """Return the right without the changes that time alone made to its stored parts after this day."""
        return replace(self, parts=tuple(rewind_part(part, day) for part in self.parts))

    def with_history_entry(self, at: EntryAt) -> Right:
        """Return the right with this entry appended to its history."""
        return replace(self, history=(*self.history, at))


def _is_challenge_to(challenge: Challenge, part: RegisterPart) -> bool:
    """Return whether a challenge at the part's office concerns this part, and not an earlier one there.

    The earlier part may have been challenged on the very day on which this one began.
    """
    is_decided_later = (challenge.decided_on or date.max) > part.status_history[0].since
    has_caused_loss = part.is_revoked or any(nice_class in challenge.lost for nice_class, _ in part.struck_classes)
    return challenge.asked_on >= part.filed_on and (is_decided_later or has_caused_loss)


def mark_as_shared(right: Right) -> Right:
    """Mark the right as one whose record is published to other ledgers from now on."""
    abroad = right.cross_ledger or CrossLedgerState(right.history[0].entry)
    if abroad.is_record_shared:
        return right
    return replace(right, cross_ledger=replace(abroad, is_record_shared=True))


def list_licensees(right: Right, on: date) -> tuple[PartyId, ...]:
    """List the parties with a licence in force, in order of recordal."""
    return tuple(dict.fromkeys(licence.licensee for licence in right.licences if right.is_in_force(licence, on)))


# ---- the values that the state root covers ------------------------------------------------------


def to_plain_values(right: Right, lists: ListEncodingCache | None = None) -> PlainValue:
    """Flatten all that later rulings on the right depend on into plain values, in a fixed order, for the state root.

    `lists` caches the encoding of long lists.
    """
    lists = lists or ListEncodingCache()
    designations = tuple(map(_flatten_designation, right.pending_designations)) if right.pending_designations else ()
    licences = lists.to_encodable((right.id, "licences"), right.licences, _flatten_licence) if right.licences else ()
    corrections = (
        lists.to_encodable((right.id, "corrections"), right.corrections, _flatten_correction)
        if right.corrections
        else ()
    )
    values: tuple[PlainValue, ...] = (
        right.id,
        right.kind.value,
        right.origin,
        right.filed_on.toordinal(),
        right.words,
        right.nice_classes,
        right.priority_of,
        right.divided_from,
        tuple(map(_flatten_token, right.title.tokens)),
        tuple(map(_flatten_part, right.parts)),
        designations,
        licences,
        corrections,
        len(right.history),
    )

    # These are left out while they are empty, so that ledgers which do not use them keep their digests.
    if right.unrecorded_at:
        values += (right.unrecorded_at,)
    if right.cross_ledger is not None:
        abroad = astuple(right.cross_ledger)
        values += (abroad if right.is_shared else abroad[:-1],)  # the last field is `is_whole`
    if right.basis or right.international or right.goods:
        values += _flatten_routes_and_goods(right, lists)
    if right.items is not NO_ITEMS and right.items != NO_ITEMS:
        values += (_encode_items(right, lists),)
    if right.name_changes:
        values += (encode(lists.to_encodable((right.id, "name_changes"), right.name_changes)),)
    if right.recordals:
        values += (encode(lists.to_encodable((right.id, "recordals"), right.recordals)),)
    if right.former_parts:
        values += (encode(right.former_parts),)
    if right.other_titles:
        values += tuple((office, *map(_flatten_token, title.tokens)) for office, title in right.other_titles)
    return values


def _flatten_routes_and_goods(right: Right, lists: ListEncodingCache) -> tuple[PlainValue, ...]:
    goods = lists.to_encodable((right.id, "goods"), right.goods)
    return encode((right.basis, right.international, goods)), tuple(map(_flatten_part, right.tacit))


def _encode_items(right: Right, lists: ListEncodingCache) -> bytes:
    item_lists = enumerate(astuple(right.items))
    return encode([lists.to_encodable((right.id, index), items) if items else items for index, items in item_lists])


def _flatten_token(token: ShareToken) -> PlainValue:
    return (token.number, token.version, token.owner, *token.fraction.as_integer_ratio())


def _flatten_designation(designation: Designation) -> PlainValue:
    has_route_or_priority = designation.route or designation.priority_date
    route = (designation.route, _to_ordinal(designation.priority_date)) if has_route_or_priority else ()
    return (designation.office, designation.asked_on.toordinal(), designation.inherits, *route, *designation.awaits)


def _flatten_correction(correction: Correction) -> PlainValue:
    return (correction.entry, correction.field, correction.value)


def _flatten_part(part: RegisterPart) -> PlainValue:
    values: tuple[PlainValue, ...] = (
        part.office,
        part.cycle.name,
        part.state.value,
        part.number,
        part.filed_on.toordinal(),
        _to_ordinal(part.opposable_until),
        _to_ordinal(part.expires_on),
        _to_ordinal(part.grace_until),
        _to_ordinal(part.ends_on),
        part.frozen_by,
    )

    if part.route or part.priority_date:
        values += (part.route, _to_ordinal(part.priority_date), part.has_international_term)
    if part.struck_classes:
        values += (encode(part.struck_classes),)
    if part.lapse:
        values += (encode(part.lapse),)
    if part.is_revoked:
        values += (True,)
    if part.awaits:
        values = (*values, *part.awaits)
    if part.international_filing or part.entered_stays:
        values += (encode((part.international_filing, part.entered_stays)),)
    if part.opposable_from:
        values += (part.opposable_from.toordinal(),)
    if part.freezing_orders:
        values += (encode(part.freezing_orders),)
    if part.published_on:
        values += (part.published_on.isoformat(),)
    if part.provisionally_refused_on:
        values += ("provisional", part.provisionally_refused_on.toordinal())
    if part.is_void:
        values += ("void",)
    if part.tacit_grant_on or part.objected_classes:
        values += (encode((part.tacit_grant_on, part.objected_classes)),)
    return values


def _flatten_licence(licence: Licence) -> PlainValue:
    return (
        licence.number,
        licence.office,
        licence.licensor,
        licence.licensee,
        licence.territory,
        bool(licence.exclusive),
        licence.begins_on.toordinal(),
        _to_ordinal(licence.until),
        licence.may_sublicense,
        licence.parent_number,
        licence.conflicting_numbers,
        licence.goods,
        *licence.contract_territory,
        *((licence.sublicences_survive_at,) if licence.sublicences_survive_at else ()),
        *((licence.entered_on.toordinal(),) if licence.entered_on else ()),
    )


def _to_ordinal(day: date | None) -> int:
    """Return the day's ordinal, or 0 for None. No date has the ordinal 0."""
    return 0 if day is None else day.toordinal()
