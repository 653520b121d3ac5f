"""One right as the ledger keeps it: one title and one scope for the whole, one part per register.

A right is a frozen value; acts make the next one. `plain` gives everything that decides its future as plain
values, for the digest of the state.
"""

from collections.abc import Mapping
from datetime import date
from typing import Final, NamedTuple

from msgspec import Struct
from msgspec.structs import astuple, replace

from ipchain.encoding import encode
from ipchain.names import Digest, OfficeId, PartyId, RightId
from ipchain.rights import clauses
from ipchain.rights.calendar import day_before
from ipchain.rights.growing_lists import GrowingLists
from ipchain.rights.items import Challenge, Interest, Items
from ipchain.rights.law import OfficeLaw
from ipchain.rights.legal_effect import INTERNATIONAL_BUREAU, End
from ipchain.rights.legal_profile import Kind, LegalProfile
from ipchain.rights.licences import Licence, ancestors, goods_overlap, with_ends
from ipchain.rights.lifecycle import PHASE, Phase, State
from ipchain.rights.parts import RegisterPart, Stay, as_of, entering, rewound
from ipchain.rights.title import Title, Token
from ipchain.rights.view import EntryAt, LicenceView, RightView, TitlePlace

Plain = str | int | bytes | bool | tuple["Plain", ...]


_CONTESTED = frozenset({State.OPPOSED, State.CHALLENGED})

NO_ITEMS: Final = Items()

_FILED = RightId("")
"""The `divided_from` of a right that was filed directly."""


class Designation(Struct, frozen=True, array_like=True):
    """An office that was asked to take the right, on that date, and has not answered.

    `inherits`: the office holds the right from which this one was split off, and is to divide its own part.
    `route` is empty for a direct extension. `ranks_from` is the priority date that it inherits, if any.
    Its part `awaits` these entries of the office.
    """

    office: OfficeId
    asked_on: date
    inherits: bool = False
    route: str = ""
    ranks_from: date | None = None
    awaits: tuple[str, ...] = ()


class Basis(Struct, frozen=True, array_like=True):
    """The earlier right that a filing names, and the day from which these classes rank through it.

    A claim that failed has no day, and the reason code in `lost`.
    """

    route: str
    right: RightId
    ranks_from: date | None = None
    classes: tuple[int, ...] = ()
    lost: str = ""


class International(Struct, frozen=True, array_like=True):
    """The international registration on which the designations of one route rest. It is renewed at `keeper`.

    They end with the part at `basis`, if there is one, if that ends, or is attacked, before `independent_from`.
    The other dates are as in `RegisterPart`.
    After a sale by offices, `basis_in` is the other right that has that part; `fall` and `lost` are then
    copies of what `Right.fall` and `Right.lost_with_basis` say there.
    """

    route: str
    keeper: OfficeId
    basis: OfficeId
    independent_from: date
    term_from: date
    expires_on: date
    grace_until: date | None
    basis_in: RightId = _FILED
    fall: Stay | None = None
    lost: tuple[int, ...] = ()


class Goods(Struct, frozen=True, array_like=True):
    """A batch of certified goods, who holds it, and the entry that says so."""

    name: str
    holder: PartyId
    at: EntryAt


class Correction(Struct, frozen=True, array_like=True):
    """What an entry put right: `entry` is the corrected one, `at` the correcting one. Both stay on record."""

    at: EntryAt
    entry: Digest
    field: str
    value: str
    grounds: str


class Abroad(Struct, frozen=True, array_like=True):
    """What a ledger knows of a right that other ledgers have too.

    `filing` is the entry that filed it, and identifies it on every ledger. `moves` counts how often its title left a
    ledger. `asked` are offices of other ledgers that have not answered an extension, `offices` those that have a part.
    `recognised` are the licences of other ledgers that stand here: their entry there, and the register here.
    `is_whole`: the ledgers publish its items. Then nothing is `asked`, and `offices` have unshared parts.
    """

    filing: Digest
    title: TitlePlace = "here"
    moves: int = 0
    asked: tuple[OfficeId, ...] = ()
    offices: tuple[OfficeId, ...] = ()
    recognised: tuple[tuple[Digest, OfficeId], ...] = ()
    is_whole: bool = False


class Ending(NamedTuple):
    """The clause by which a part has ended, and its first day without effect in law; None if that is unknown."""

    cause: clauses.Clause
    day: date | None


class Right(Struct, frozen=True, gc=False):
    """One right.

    `scope` are its Nice classes. `parts` are in order of entry, one per office at most; `awaiting` never names
    an office that has a live part. `divided_from` is the right it was split off from, empty for a filed one.
    `unrecorded_at` are the offices, in order of their codes, whose registers lack a change of owner that another has.
    `history` are the effective entries, oldest first; a divided right starts with its parent's.
    `tacit` are the parts that offices in `awaiting` get if they stay silent, each from the day of its first state.
    """

    id: RightId
    kind: Kind
    origin: OfficeId
    filed_on: date
    words: str
    scope: tuple[int, ...]
    ipc: tuple[str, ...]
    documents: tuple[str, ...]
    priority_of: RightId
    title: Title
    parts: tuple[RegisterPart, ...]
    history: tuple[EntryAt, ...]
    awaiting: tuple[Designation, ...] = ()
    licences: tuple[Licence, ...] = ()
    corrections: tuple[Correction, ...] = ()
    divided_from: RightId = _FILED
    unrecorded_at: tuple[OfficeId, ...] = ()
    abroad: Abroad | None = None
    basis: Basis | None = None
    international: International | None = None
    tacit: tuple[RegisterPart, ...] = ()
    goods: tuple[Goods, ...] = ()
    items: Items = NO_ITEMS

    @property
    def title_place(self) -> TitlePlace:
        """Where the title is. Unless it is here, `title` has the owners that this ledger was shown last."""
        return "here" if self.abroad is None else self.abroad.title

    @property
    def is_shared(self) -> bool:
        """True if its record is published between ledgers."""
        return self.abroad is not None and self.abroad.is_whole

    @property
    def offices_abroad(self) -> tuple[OfficeId, ...]:
        """The offices of other ledgers that are known to have a part."""
        return () if self.abroad is None else self.abroad.offices

    def part(self, office: OfficeId, on: date) -> RegisterPart | None:
        """The part in this office's register as of the date; None when it has none."""
        for part in self._held(on) if self.tacit else self.parts:
            if part.office == office:
                return self._following(part, on) if part.route else as_of(part, on)
        return None

    def parts_on(self, on: date) -> tuple[RegisterPart, ...]:
        """All parts as of the date."""
        return tuple(self._following(part, on) if part.route else as_of(part, on) for part in self._held(on))

    def live_parts(self, on: date) -> tuple[RegisterPart, ...]:
        """The parts that are pending or protected on the date."""
        return tuple(part for part in self.parts_on(on) if part.is_live)

    def is_tacitly_protected(self, office: OfficeId, on: date) -> bool:
        """True if this office has not answered its designation, and its time to refuse is over."""
        return any(part.office == office and part.stays[0].since <= on for part in self.tacit)

    def renunciation(self) -> Stay | None:
        """The surrender at WIPO, if any. There the holder gives up the international registration itself."""
        for part in self.parts:
            if part.office == INTERNATIONAL_BUREAU and part.route and part.state is State.SURRENDERED:
                return part.stays[-1]
        return None

    def fall(self, on: date) -> Stay | None:
        """How and when the international registration ended with its basis; None if it has not by this date.

        The basic mark takes it along for five years, and later if what ends it began within them (Madrid Protocol
        Art. 6(3)).
        """
        international = self.international
        end = self.renunciation() or (self._fall_with_basis(international, on) if international else None)
        return end if end and end.since <= on else None

    def _fall_with_basis(self, international: International, on: date) -> Stay | None:
        stored = next((part for part in self.parts if part.office == international.basis), None)
        if stored is None:  # another right has the basic mark, or there is none
            return international.fall
        basis = as_of(stored, on)
        end, was_declined = basis.stays[-1], len(basis.stays) == 1
        if basis.is_live or was_declined:
            return None
        if international.basis == INTERNATIONAL_BUREAU:
            return None if end.state is State.EXPIRED else end  # the designations have terms of their own then
        is_dependent = self._beginning_of_end(basis, on) < international.independent_from
        return Stay(State.CANCELLED, end.since) if is_dependent else None

    def _beginning_of_end(self, basis: RegisterPart, on: date) -> date:
        """The day on which that began which has ended a basic mark: an attack, the end of its term, or its end."""
        *_, before, end = basis.stays
        challenges = [one for one in self.items.challenges if one.office == basis.office and one.ground != "title"]
        classes = self.classes_in(basis)
        upheld = [one for one in challenges if one.is_upheld and goods_overlap(one.lost, classes)]
        evaded = [one for one in challenges if one.surrendered is not None and (one.decided_on or on) >= end.since]
        attacks = evaded if end.state is State.SURRENDERED else [] if basis.has_run_out else upheld
        opposed_since = before.since if before.state in _CONTESTED else end.since
        unrenewed_since = before.since if before.state is State.IN_GRACE else end.since
        return min(min((one.asked_on for one in attacks), default=opposed_since), unrenewed_since, end.since)

    def ranks_from(self, part: RegisterPart, number: int | None = None) -> date:
        """The day from which a part ranks for a Nice class, or for its earliest class."""
        basis = self.basis
        if basis and basis.ranks_from and part.office == self.origin and (number is None or number in basis.classes):
            return basis.ranks_from
        return self.inherited_rank(part.ranks_from, number) or part.filed_on

    def inherited_rank(self, priority_date: date | None, number: int | None) -> date | None:
        """What a designation with this priority inherits for a class. One that the filing has added ranks from it."""
        is_added = number is not None and self.basis is not None and number not in self.basis.classes
        return self.filed_on if priority_date and is_added else priority_date

    def _held(self, on: date) -> tuple[RegisterPart, ...]:
        """The stored parts, and those that silence has brought about."""
        accepted = {part.office: part for part in self.tacit if part.stays[0].since <= on}
        return tuple({**{part.office: part for part in self.parts}, **accepted}.values()) if accepted else self.parts

    def _following(self, part: RegisterPart, on: date) -> RegisterPart:
        """A designation as of the date, with the term and the fate of its international registration."""
        international = self.international
        if international is None or part.route != international.route:
            return as_of(part, on)
        part = rewound(part)
        if part.shares_term and part.ends_on is not None and part.ends_on <= international.expires_on:
            part = replace(part, expires_on=part.ends_on, grace_until=None)
        elif part.shares_term:
            part = replace(part, expires_on=international.expires_on, grace_until=international.grace_until)
        fall = self.fall(on)
        if fall is not None and (then := as_of(part, fall.since)).is_live:
            return entering(then, fall.state, fall.since)
        return as_of(part, on)

    def classes_in(self, part: RegisterPart) -> tuple[int, ...]:
        """The classes that a part has kept. A designation loses a class with its basis, as in `fall`."""
        lost = {number for number, _ in part.struck}
        if self.international is not None and part.route == self.international.route:
            lost.update(self.lost_with_basis())
        return tuple(number for number in self.scope if number not in lost) if lost else self.scope

    def lost_with_basis(self) -> tuple[int, ...]:
        """The classes that the international registration has lost with its basis."""
        international = self.international
        if international is None:
            return ()
        struck = (one for basis in self.parts if basis.office == international.basis for one in basis.struck)
        until = date.max if international.basis == INTERNATIONAL_BUREAU else international.independent_from
        return international.lost or tuple(number for number, began in struck if began < until)

    def end_at(self, office: OfficeId, on: date, goods: tuple[int, ...] = ()) -> End | None:
        """When the part at this office ended, or lost the last of these goods; None if it lives, or there is none."""
        part = self.part(office, on)
        if part is None:
            return None
        end = None if part.is_live else End("ended-with-right", self.ended_on(part), part.state is State.EXPIRED)
        if goods_overlap(goods, self.classes_in(part)):
            return end
        lost_on = max((self._lost_on(part, number, on) for number in goods if number in self.scope), default=on)
        return end if end and end.day <= lost_on else End("ended-with-goods", lost_on)

    def end(self, part: RegisterPart) -> Ending:
        """Why and when an ended part has ended."""
        cause = self._cause(part)
        is_unknown = cause is clauses.LAPSE and part.lapse is not None and part.lapse.counts_from is None
        return Ending(cause, None if is_unknown else self.for_part(part).ended_on(part))

    def for_part(self, part: RegisterPart) -> "Right":
        """The right with only those challenges whose decision can date a loss of this part."""
        # A right without classes loses none with its basis, so only a fall lets that office's decision count.
        follows_basis = self.scope or self._cause(part) is clauses.DEPENDENCY
        basis = self.international.basis if self.international and follows_basis else ""
        counting = (
            one
            for one in self.items.challenges
            if (_concerns(one, part) if one.office == part.office else one.office == basis)
        )
        return self.with_items(challenges=tuple(counting))

    def for_office(self, office: OfficeId, on: date, law: LegalProfile) -> "Right":
        """As `for_part`. Before 2027-02, a decision of any office could date the end of a right without classes."""
        part = self.part(office, on) if self.items.challenges and not self.scope else None
        return self.for_part(part) if part and law.has(clauses.OWN_END) else self

    def _cause(self, part: RegisterPart) -> clauses.Clause:
        """The states of a patent do not tell a surrender from a refusal."""
        end, international = part.stays[-1], self.international
        fall = self.fall(end.since) if international and part.route == international.route else None
        over = part.grace_until or part.expires_on
        if fall is not None and fall.since == end.since:
            return clauses.SURRENDER if self.renunciation() else clauses.DEPENDENCY
        if part.is_revoked:
            return clauses.REVOCATION
        if part.has_lapsed:
            return clauses.LAPSE
        if end.state is State.EXPIRED or (end.state is State.CEASED and over is not None and over <= end.since):
            return clauses.TERM
        if end.state in {State.SURRENDERED, State.WITHDRAWN}:
            return clauses.SURRENDER
        return clauses.ENDED_BY_ENTRY

    def ended_on(self, part: RegisterPart) -> date:
        """The first day on which an ended part surely has no effect in law. Its register may show the end only later.

        A right that is not renewed ends with its term (MarkenG s. 47(8)), and a decision may count from an earlier day.
        """
        *before, end = part.stays
        is_unrenewed = before and before[-1].state is State.IN_GRACE and end.state in {State.EXPIRED, State.CEASED}
        last = min(part.expires_on or end.since, end.since) if is_unrenewed else end.since
        if part.lapse is not None and part.has_lapsed:
            last = min(last, part.lapse.counts_from or last)
        if not any(PHASE[stay.state] is Phase.PROTECTED for stay in before):
            return last
        return max(self._lost_on(part, number, last) for number in self.scope or (0,))

    def last_day(self, part: RegisterPart) -> date | None:
        """The last day on which a part had effect in law, or by its present term will have. None: unknown."""
        over = part.expires_on if part.is_live else self.end(part).day
        return over and day_before(over)

    def _lost_on(self, part: RegisterPart, number: int, at_latest: date) -> date:
        """The day from which a part is without a class. The class 0 stands for a right without classes."""
        upheld = [
            one
            for one in self.items.challenges
            if one.is_upheld and one.ground != "title" and (number in one.lost or not self.scope)
        ]
        own = [one for one in upheld if one.office == part.office and one.asked_on >= part.filed_on]
        if own:
            return min(at_latest, *(one.counts_from or one.decided_on or at_latest for one in own))
        if number in self.classes_in(part):
            return at_latest
        if number in (struck := dict(part.struck)):
            return min(at_latest, struck[number])
        # It went with the basic mark: there a class is struck when the proceedings begin, and lost with the decision.
        decided = [one.decided_on for one in upheld if one.decided_on]
        began = [day for held in self.parts for lost, day in held.struck if lost == number]
        return min(at_latest, max(decided or began, default=at_latest))

    def end_of(self, licence: Licence, office: OfficeId, on: date) -> End | None:
        """When a licence ended at this office: by its own term, with a licence above it, or with its goods."""
        by_number = {one.number: one for one in self.licences} if licence.parent else {}
        above = (by_number[number].until for number in ancestors(licence, by_number) if number in by_number)
        days = [("licence-ended", licence.until), *(("ended-with-parent", until) for until in above)]
        ends = [End(reason, day) for reason, day in days if day is not None and day <= on]
        return min(filter(None, (*ends, self.end_at(office, on, licence.goods))), key=lambda end: end.day, default=None)

    def is_in_force(self, licence: Licence, on: date) -> bool:
        """True if a licence has begun, and has not ended somewhere in its territory."""
        offices = (one for one in licence.territory if one in self.offices_abroad or self.part(one, on))
        return licence.begins <= on and any(self.end_of(licence, office, on) is None for office in offices)

    def standing_interests(self, on: date) -> tuple[Interest, ...]:
        """The interests that were not discharged, in parts and classes that live on the date."""
        if not self.items.interests:
            return ()
        live = {part.office: self.classes_in(part) for part in self.live_parts(on)}
        interests = (one for one in self.items.interests if one.ended_on is None and one.office in live)
        return tuple(
            one
            for one in interests
            if goods_overlap(one.goods, live[one.office])
            and (one.sort != "insolvency" or self.title.share_of(one.debtor))
        )

    def batch(self, name: str) -> Goods | None:
        """The last handing over of these goods."""
        return next((one for one in reversed(self.goods) if one.name == name), None)

    def with_items(self, **changed: object) -> "Right":
        """The right with other items of the named sorts."""
        return replace(self, items=replace(self.items, **changed))

    def designation(self, office: OfficeId) -> Designation | None:
        """Return this office's unanswered designation, if any."""
        for asked in self.awaiting:
            if asked.office == office:
                return asked
        return None

    def is_madrid_at(self, office: OfficeId) -> bool:
        """True if the right has come to this office, or is on its way there, as a Madrid designation."""
        came = self.designation(office) or next((part for part in self.parts if part.office == office), None)
        return came is not None and came.route == "madrid"

    def with_part(self, part: RegisterPart) -> "Right":
        """The right with this part put in the place of the office's earlier one, or added."""
        kept = [part if held.office == part.office else held for held in self.parts]
        if part not in kept:
            kept.append(part)
        if any(silent.office == part.office for silent in self.tacit):
            awaiting = tuple(asked for asked in self.awaiting if asked.office != part.office)
            tacit = tuple(silent for silent in self.tacit if silent.office != part.office)
            return replace(self, parts=tuple(kept), awaiting=awaiting, tacit=tacit)
        return replace(self, parts=tuple(kept))

    def before(self, day: date) -> "Right":
        """The right without what the calendar did to its stored parts after this day."""
        return replace(self, parts=tuple(rewound(part, day) for part in self.parts))

    def entered(self, at: EntryAt) -> "Right":
        """The right with one more effective entry on its record."""
        return replace(self, history=(*self.history, at))


def _concerns(challenge: Challenge, part: RegisterPart) -> bool:
    """False for a challenge to an earlier part of the same office, also one of the day on which this one began."""
    is_later = (challenge.decided_on or date.max) > part.stays[0].since
    has_lost = part.is_revoked or any(number in challenge.lost for number, _ in part.struck)
    return challenge.asked_on >= part.filed_on and (is_later or has_lost)


def shared(right: Right) -> Right:
    """The right, whose record is published from now on."""
    abroad = right.abroad or Abroad(right.history[0].entry)
    return right if abroad.is_whole else replace(right, abroad=replace(abroad, is_whole=True))


def plain(right: Right, lists: GrowingLists | None = None) -> Plain:
    """Everything that decides the right's future, as plain values in a fixed order. `lists` saves time on long ones."""
    lists = lists or GrowingLists()
    return (
        right.id,
        right.kind.value,
        right.origin,
        right.filed_on.toordinal(),
        right.words,
        right.scope,
        right.priority_of,
        right.divided_from,
        tuple(map(_plain_token, right.title.tokens)),
        tuple(map(_plain_part, right.parts)),
        tuple(map(_plain_designation, right.awaiting)) if right.awaiting else (),
        lists.plain((right.id, "licences"), right.licences, _plain_licence) if right.licences else (),
        lists.plain((right.id, "corrections"), right.corrections, _plain_correction) if right.corrections else (),
        len(right.history),
        # Left out while there is none: ledgers without such a sale keep their digests.
        *((right.unrecorded_at,) if right.unrecorded_at else ()),
        *(() if right.abroad is None else (astuple(right.abroad)[: None if right.is_shared else -1],)),
        *(_plain_bases(right, lists) if right.basis or right.international or right.goods else ()),
        *(() if right.items is NO_ITEMS or right.items == NO_ITEMS else (_plain_items(right, lists),)),
    )


def _plain_bases(right: Right, lists: GrowingLists) -> tuple[Plain, ...]:
    goods = lists.plain((right.id, "goods"), right.goods)
    return encode((right.basis, right.international, goods)), tuple(map(_plain_part, right.tacit))


def _plain_items(right: Right, lists: GrowingLists) -> bytes:
    return encode([one and lists.plain((right.id, sort), one) for sort, one in enumerate(astuple(right.items))])


def _plain_token(token: Token) -> Plain:
    return (token.number, token.version, token.owner, *token.fraction.as_integer_ratio())


def _plain_designation(asked: Designation) -> Plain:
    routed = (asked.route, _plain_date(asked.ranks_from)) if asked.route else ()
    return (asked.office, asked.asked_on.toordinal(), asked.inherits, *routed, *asked.awaits)


def _plain_correction(noted: Correction) -> Plain:
    return (noted.entry, noted.field, noted.value)


def _plain_part(part: RegisterPart) -> Plain:
    has_later_fields = part.international_filing or part.entered_stays
    return (
        part.office,
        part.cycle.name,
        part.state.value,
        part.number,
        part.filed_on.toordinal(),
        _plain_date(part.opposable_until),
        _plain_date(part.expires_on),
        _plain_date(part.grace_until),
        _plain_date(part.ends_on),
        part.frozen_by,
        *((part.route, _plain_date(part.ranks_from), part.shares_term) if part.route else ()),
        *((encode(part.struck),) if part.struck else ()),
        *((encode(part.lapse),) if part.lapse else ()),
        *((True,) if part.is_revoked else ()),
        *part.awaits,
        *((encode((part.international_filing, part.entered_stays)),) if has_later_fields else ()),
    )


def _plain_licence(licence: Licence) -> Plain:
    return (
        licence.number,
        licence.office,
        licence.licensor,
        licence.licensee,
        licence.territory,
        licence.exclusive,
        licence.begins.toordinal(),
        _plain_date(licence.until),
        licence.may_sublicense,
        licence.parent,
        licence.conflicts,
        licence.goods,
    )


def _plain_date(day: date | None) -> int:
    """The day's ordinal; 0 for none, as no day has it."""
    return 0 if day is None else day.toordinal()


def view_of(right: Right, on: date, laws: Mapping[OfficeId, OfficeLaw]) -> RightView:
    """Return the right as users see it on a legal date."""
    parts = right.parts_on(on)
    licences = tuple(_licence_view(licence, right, on, laws[licence.office]) for licence in with_ends(right.licences))
    return RightView(
        right=right.id,
        kind=right.kind,
        origin=right.origin,
        words=right.words,
        nice_classes=right.scope,
        owners=right.title.owners(),
        licensees=tuple(dict.fromkeys(licence.licensee for licence in licences if licence.in_force)),
        licences=licences,
        statuses=tuple((part.office, part.state.value) for part in parts),
        awaiting=tuple(asked.office for asked in right.awaiting if not right.is_tacitly_protected(asked.office, on)),
        frozen_at=tuple(part.office for part in parts if part.frozen_by),
        newest_entry=right.history[-1],
        history=right.history,
        title=right.title_place,
        challenges=tuple(
            replace(one, result="lapsed")
            if one.result == "pending"
            and not any(part.office == one.office and part.is_open_to(one.ground) for part in parts)
            else one
            for one in right.items.challenges
        ),
        uses=right.items.uses,
        missing_facts=right.items.missing_facts,
        deposits=tuple(one for one in right.items.deposits if one.right == right.id),
    )


def licensees_of(right: Right, on: date) -> tuple[PartyId, ...]:
    """The parties with a licence in force, in order of recording."""
    return tuple(dict.fromkeys(one.licensee for one in right.licences if right.is_in_force(one, on)))


def _licence_view(licence: Licence, right: Right, on: date, law: OfficeLaw) -> LicenceView:
    # Before 2027-01 a right kept its licences for goods that were split off, and old traces say so.
    in_force = right.is_in_force(licence if law.has(clauses.PARTIAL_REFUSAL) else replace(licence, goods=()), on)
    return LicenceView(
        number=licence.number,
        office=licence.office,
        licensor=licence.licensor,
        licensee=licence.licensee,
        territory=licence.territory,
        exclusive=licence.exclusive,
        begins=licence.begins,
        until=licence.until,
        in_force=in_force,
        effect=law.value("licence.effect", right.kind),
        conflicts=licence.conflicts,
    )
