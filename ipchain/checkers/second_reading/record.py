"""The one record of each right, from which all guarantees judge, and the case of one entry. Days are ordinals.

Every right has its owners, states, designations and challenges. Its `periods`, and its `contents` (classes, orders,
interests and the like), are known from its filing on, if a guarantee asks for them and until the right is left.
"""

from collections.abc import Iterable, Iterator, Mapping
from fractions import Fraction
from functools import cached_property
from itertools import count
from typing import Any, Final, NamedTuple
from unicodedata import normalize

from msgspec import Struct

from ipchain.checkers.entries import TAKES_EFFECT
from ipchain.checkers.second_reading.dates import Dates, Registration
from ipchain.checkers.second_reading.duties import Fee, Life
from ipchain.checkers.second_reading.legal_days import NEVER
from ipchain.checkers.second_reading.licences import Granted, overlap, running
from ipchain.checkers.second_reading.office_facts import OfficeFacts, closing_of, facts_of, get_fact_value
from ipchain.checkers.second_reading.shares import Owners, by_party
from ipchain.names import OfficeId
from ipchain.rights.actions import Action, RoyaltyTerms
from ipchain.rights.calendar import ClosingDays
from ipchain.rights.clauses import Clause
from ipchain.rights.legal_profile import Kind, LegalProfile
from ipchain.trace import EntryExecuted

WIPO: Final = OfficeId("IB")
OPPOSED: Final = frozenset(("opposed", "pre-grant-challenge", "challenged", "post-grant-challenge"))
PENDING: Final = frozenset(("filed", "examination", "published", "opposed", "pre-grant-challenge"))
LIVE: Final = PENDING | OPPOSED | {"registered", "in-force", "in-grace"}
RUN_OUT: Final = frozenset(("surrendered", "expired", "ceased"))
FALLEN: Final = frozenset(("cancelled", "invalidated", "surrendered"))
ENDED: Final = FALLEN | {"refused", "rejected", "withdrawn"}
"""The ends that an entry brings."""
OVER: Final = ENDED | {"expired", "ceased", "discontinued"}
STAGES: Final = {
    "published": "published", "registered": "protected", "in-force": "protected", "in-grace": "grace",
    "expired": "over", "ceased": "over",
}  # fmt: skip
"""The states that dates lead from or to."""
_STATE_OF: Final = {"published": "published", "protected": "registered", "grace": "in-grace"}

UNSEEN: Final = "unseen"
"""The gap of a right whose filing was not followed. The other gaps are the keys `left.*` of the language files."""


class Part(Struct):
    """A right in one register. `lost` has, for each lost class, the days on which its proceedings began and ended."""

    state: str
    filed: int
    priority: int = 0
    route: str = ""
    lives_until: int = 0
    """The last day on which it lives for certain, where the calendar does not know it."""
    protected_by_silence: int = 0
    lost: dict[int, tuple[int, int]] = {}
    frozen_by: str = ""
    is_revoked: bool = False
    ended_by: int = 0
    """The number of the entry by which its own office ended it."""
    dates: Dates | None = None
    awaits: frozenset[str] = frozenset()
    """The entries of its office that it still waits for: `advertise`, `grant`."""
    unclaimed: frozenset[int] = frozenset()
    """The classes that have not got its priority."""

    @property
    def asked(self) -> "Asked":
        """The designation from which it ranks."""
        return Asked(self.filed, self.route, priority=self.priority, unclaimed=self.unclaimed)

    @property
    def life(self) -> Life:
        """The days that its fees depend on."""
        dates = self.dates
        assert dates is not None
        is_waiting = self.state in PENDING and (dates.stage != "published" or dates.window_ends >= NEVER)
        return Life(dates.filed, dates.opened, NEVER if is_waiting else dates.protected, dates.longest)


class Asked(NamedTuple):
    """A designation without an answer. `inherits`: the office is to divide the part that it has of another right."""

    day: int
    route: str = ""
    inherits: bool = False
    priority: int = 0
    refusal_over: int = NEVER
    awaits: frozenset[str] = frozenset()
    unclaimed: frozenset[int] = frozenset()

    def part(self, state: str = "") -> Part:
        """The part that it opens."""
        return Part(state, self.day, self.priority, self.route, awaits=self.awaits, unclaimed=self.unclaimed)


class Interest(NamedTuple):
    """A pledge, a seizure or an insolvency that was not discharged."""

    office: OfficeId
    reference: str
    sort: str
    holder: str
    debtor: str
    goods: tuple[int, ...]


class Attack(Struct):
    """A challenge. `counts_from` is 0 unless it was upheld and the law says from when."""

    office: OfficeId
    reference: str
    ground: str
    by: str
    goods: tuple[int, ...]
    day: int
    result: str = "pending"
    decided: int = 0
    lost: tuple[int, ...] = ()
    counts_from: int | None = 0
    """None where this reading cannot tell."""
    surrendered: frozenset[int] | None = None
    """The classes of a surrender that waits for its decision."""


class DecisionSubject(NamedTuple):
    """What a decision is about. `may_be_partial`: it may leave the right some classes although it is upheld."""

    attacks: list[Attack]
    may_be_partial: bool
    is_still_opposed: bool

    @property
    def first(self) -> Attack:
        """The challenge that gives the ground."""
        return self.attacks[0]


class Deal(NamedTuple):
    """A sale or a pledge that was entered, or a sale that was refused as `not-owner`. `day` is that of its entry."""

    reference: str
    office: OfficeId
    grantor: str
    grantee: str
    signed: int
    day: int
    knew_of: str
    is_entered: bool
    is_sale: bool
    is_whole: bool


class Claim(NamedTuple):
    """A claim of priority or a transformation: the day from which these classes rank, or why it failed."""

    day: int
    classes: frozenset[int]
    lost: str = ""
    is_transformation: bool = False
    is_sound: bool | None = True
    """True if nothing but lateness can be against it; None if that is not known."""
    first: str = ""


class Royalty(Struct):
    """The royalty of a licence, with the terms that the law allows. `paid` is None once it is not known."""

    reference: str
    place: int
    """That of its licence among the right's licences."""
    terms: RoyaltyTerms
    creditors: Owners
    paid: int | None = 0


class Abroad(Struct):
    """What other ledgers have published of a right."""

    title_version: int = 0
    asked: dict[object, OfficeId] = {}
    """The designated offices, by the key of their item."""
    withdrawn: set[OfficeId] = set()
    """Designations that came too late. The protection that their office's silence gave ends with them."""
    unheard: set[OfficeId] = set()
    """The designations that have had no entry since their basic mark was published."""


class RightState(Struct):
    """One right. `entries` are the accepted ones with their signers; `retitled` of them came before its owners did.

    A gap says why its periods or contents are not known; it is empty if they are.
    """

    name: str
    owners: Owners = ()
    shown: dict[OfficeId, str] = {}
    """The state that the last entry in each register showed, whether or not it took effect."""
    periods_gap: str = UNSEEN
    contents_gap: str = UNSEEN
    kind: Kind = Kind.TRADE_MARK
    origin: OfficeId = WIPO
    filed: int = 0
    words: str = ""
    scope: frozenset[int] = frozenset()
    claim: Claim | None = None
    parent: str = ""
    parts: dict[OfficeId, Part] = {}
    asked: dict[OfficeId, Asked] = {}
    treaty: str = ""
    """The route of its international registration, which rests on the part at `basis` until `independent`."""
    basis: OfficeId | None = None
    sold_basis: Part | None = None
    independent: int = NEVER
    unrecorded: dict[OfficeId, bool | None] = {}
    is_owner_at_wipo: bool = False
    """True if WIPO has entered the last change of owner, which then counts for Madrid designations."""
    licences: list[Granted] = []
    royalties: list[Royalty] = []
    is_divided: bool = False
    gave_priority: bool = False
    interests: list[Interest] = []
    attacks: list[Attack] = []
    uses: list[tuple[OfficeId, str, tuple[int, ...], int]] = []
    deals: list[Deal] = []
    batches: dict[str, tuple[str, str]] = {}
    """The holder of each batch of goods, and the entry that says so."""
    hand_overs: set[str] = set()
    entries: list[tuple[str, OfficeId]] = []
    retitled: int = 0
    international: Registration | None = None
    fees: dict[tuple[OfficeId, str], Fee] = {}
    beside_secret: frozenset[tuple[OfficeId, str]] = frozenset()
    """The entries on a secret whose text is not the secret."""
    sold_at: frozenset[OfficeId] = frozenset()
    """The offices that a sale named."""
    fell_by_entry: frozenset[OfficeId] = frozenset()
    abroad: Abroad | None = None
    designated: frozenset[OfficeId] = frozenset()
    """The offices that a treaty's route led to. This and the next four count for all rights split off this one."""
    is_renewed: bool = False
    is_restored: bool = False
    has_duties: bool = False
    has_stated_days: bool = False

    @property
    def has_parts(self) -> bool:
        """True if its periods or its contents are known."""
        return not (self.periods_gap and self.contents_gap)

    def leave(self, why: str, *, periods: bool = True, contents: bool = True) -> None:
        """Know no more of its periods, its contents, or both."""
        if periods and self.periods_gap in {"", UNSEEN}:
            self.periods_gap = why
        if contents and self.contents_gap in {"", UNSEEN}:
            self.contents_gap = why

    def dates(self, office: OfficeId) -> Dates | None:
        """Its periods in one register, if they are known."""
        part = self.parts.get(office)
        return part.dates if part and not self.periods_gap else None

    def is_protected_by_silence(self, office: OfficeId) -> bool:
        """True if this office has let its time to refuse pass, and has not answered since."""
        asked, part = self.asked.get(office), self.parts.get(office)
        return asked is not None and part is not None and part.protected_by_silence == asked.refusal_over

    def share(self, party: str) -> Fraction:
        """What the party owns."""
        return by_party(self.owners).get(party, Fraction(0))

    @property
    def parties(self) -> set[str]:
        """The owners."""
        return {party for party, _, _ in self.owners}

    @property
    def priority_day(self) -> int:
        """The day of its first filing, if its claim holds; else of its own."""
        return self.claim.day if self.claim and not self.claim.lost else self.filed

    @property
    def basic_part(self) -> Part | None:
        """The part on which its international registration rests."""
        return self.parts.get(self.basis, self.sold_basis) if self.basis else None

    def lost_with_basis(self) -> dict[int, int]:
        """The classes that designations have lost with their basis, each with the day (Madrid Protocol Art. 6(3))."""
        lost = self.basic_part.lost.items() if self.basic_part else ()
        return {number: ended for number, (began, ended) in lost if began < self.independent}

    def classes(self, office: OfficeId) -> frozenset[int]:
        """The classes that the part at this office has kept."""
        part = self.parts[office]
        return self.scope.difference(part.lost, self.lost_with_basis() if part.route == self.treaty else ())

    def rank(self, office: OfficeId, number: int | None = None) -> int:
        """The day from which the part at this office ranks, for one class or for its earliest."""
        claim = self.claim
        if claim and not claim.lost and office == self.origin and (number is None or number in claim.classes):
            return claim.day
        part = self.parts[office]
        return self.rank_by(part.asked, number)

    def rank_by(self, asked: Asked, number: int | None) -> int:
        """The day from which a designation ranks. The priority of its basis covers only the classes of that claim."""
        is_beyond_claim = self.claim is not None and number is not None and number not in self.claim.classes
        if not asked.priority or number in asked.unclaimed:
            return asked.day
        return self.filed if is_beyond_claim else asked.priority


class Book:
    """The rights, the calendar, and the law of the offices. `abroad` has that of the offices that a link leads to."""

    def __init__(
        self,
        profiles: Mapping[OfficeId, LegalProfile],
        courts: Mapping[OfficeId, OfficeId],
        abroad: Mapping[OfficeId, LegalProfile],
    ) -> None:
        self.profiles, self.courts, self.abroad = profiles, courts, abroad
        self.adopted = ""
        """The newest law that the ledger has voted in."""
        self.ledger_day = 1
        self.today = 1
        """The day from which the present entry counts."""
        self.records: dict[str, RightState] = {}
        self._plain: dict[str, tuple[Owners, OfficeId, str]] = {}
        """The rights with nothing but owners and a state at one office. A load has millions of them."""
        self.marks: dict[str, dict[str, None]] = {}
        """The names of the rights with these words, also of those whose contents are not known."""
        self.numbers: set[tuple[OfficeId, str, str]] = set()
        self.has_links = False
        """True once another ledger may have brought rights that are not known here."""

    @cached_property
    def laws(self) -> dict[OfficeId, OfficeFacts]:
        """The facts of each office, under the ledger's first law."""
        return {office: facts_of(profile) for office, profile in {**self.abroad, **self.profiles}.items()}

    def has(self, clause: Clause) -> bool:
        """True if the ledger's law has this clause, or has had it."""
        first = next(iter(self.profiles.values()), None)
        return (first is not None and first.has(clause)) or clause.is_in(self.adopted)

    def record(self, name: str) -> RightState:
        """The record of a right. Without owners, there is no such right."""
        if (record := self.records.get(name)) is None:
            plain = self._plain.pop(name, None)
            record = self.records[name] = (
                RightState(name, plain[0], {plain[1]: plain[2]}) if plain else RightState(name)
            )
        return record

    def put_away(self, record: RightState, office: OfficeId) -> None:
        """Keep a record in little memory, if it has nothing but owners and its state at this office."""
        state = record.shown.get(office, "")
        if not record.has_parts and record == RightState(record.name, record.owners, {office: state}):
            self._plain[record.name] = (self.records.pop(record.name).owners, office, state)

    def known(self, name: str) -> RightState | None:
        """The record of a right whose contents are known."""
        record = self.records.get(name)
        return None if record is None or record.contents_gap else record

    def dated(self, name: str) -> RightState | None:
        """The record of a right whose periods are known."""
        record = self.records.get(name)
        return None if record is None or record.periods_gap else record

    def free_name(self, parent: str) -> str:
        """The first of `X/2`, `X/3`, ... that no right bears."""
        return next(name for number in count(2) if not self.record(name := f"{parent}/{number}").owners)

    def fee(self, record: RightState, office: OfficeId, name: str) -> Fee:
        """A duty of a right in one register, followed or not."""
        dates, path = record.dates(office), f"registers.{record.kind.value}.duties.{name}"
        fee = record.fees.setdefault((office, name), Fee(self.laws[office], path))
        fee.law = (dates and dates.facts) or self.laws[office]
        return fee

    def add(self, record: RightState) -> None:
        """Keep a new record, or note its new words."""
        self.records[record.name] = record
        self.note_mark(record.name, record.words)

    def note_mark(self, name: str, words: str) -> None:
        """Note that a right has had these words."""
        if key := comparable(words):
            self.marks.setdefault(key, {})[name] = None

    def lives(self, record: RightState, office: OfficeId, day: int) -> bool | None:
        """True if the right is pending or protected at this office on this day. None if that is not known."""
        part = record.parts.get(office)
        if part is None:
            return False
        if part.protected_by_silence > day:
            return None
        if part.state not in LIVE:
            return None if day < self.ledger_day else False
        if (dates := record.dates(office)) is not None:
            return dates.lives(day)
        return True if day <= part.lives_until and not part.route else None

    def state_on(self, record: RightState, office: OfficeId, day: int) -> str | None:
        """The state of a part on this day, where no entry shows it. None if that is not known."""
        part, dates, lives = record.parts.get(office), record.dates(office), self.lives(record, office, day)
        if part is None or lives is None:
            return None if part else ""
        if dates is None or part.state not in LIVE:
            return part.state
        stage, follows = dates.stage_on(day), dates.follows
        if lives:
            return part.state if stage in {"", STAGES.get(part.state)} else _STATE_OF[stage]
        if follows is not None and follows.fell(day) <= day and stage != "over":
            basis = record.basic_part if follows.is_at_wipo else None
            return "surrendered" if follows.renounced < NEVER else basis.state if basis else "cancelled"
        return "expired" if dates.protected < dates.lapses else "discontinued"

    def fallen(self, record: RightState, office: OfficeId) -> dict[int, int] | None:
        """The classes that a designation has lost with its basic mark, each with the day. None if that is not known.

        The class 0 stands for a mark without classes.
        """
        came, dates = record.asked.get(office) or record.parts.get(office), record.dates(office)
        if came is None or came.route != "madrid":
            return {}
        if dates is None or dates.follows is None or record.basis == WIPO or office in record.asked:
            return None
        fell = dates.fell(self.today) if dates.follows.renounced == NEVER else NEVER
        days = dict.fromkeys(record.scope or {0}, fell) | record.lost_with_basis()
        kept = days.keys() - record.parts[office].lost.keys()
        last = min(self.today, dates.ended - 1)
        lost = {number: days[number] for number in kept if record.parts[office].filed <= days[number] <= last}
        return {number: day for number, day in lost.items() if dates.lives(day - 1) and dates.stage_on(day) != "over"}

    def namesakes(self, record: RightState) -> Iterator[RightState | None]:
        """The other rights with the same words. None stands for one whose contents are not known."""
        words = comparable(record.words)
        if words and self.has_links:
            yield None
        for name in self.marks.get(words, ()):
            other = self.known(name)
            if name != record.name and (other is None or comparable(other.words) == words):
                yield other

    def like_marks(
        self, record: RightState, office: OfficeId
    ) -> Iterator[tuple[RightState, frozenset[int], bool] | None]:
        """The other marks with these words that stand or are designated at an office, with their classes there.

        The last value is True for one that is only designated. None stands for a mark of which too little is known.
        """
        for other in self.namesakes(record) if record.kind is Kind.TRADE_MARK else ():
            if other is None:
                yield None
            elif other.kind is Kind.TRADE_MARK:
                lives = {self.lives(other, office, day) for day in (self.today, self.ledger_day)}
                if lives == {True} and office not in other.asked:
                    yield other, other.classes(office), False
                elif lives == {False} and office in other.asked and not other.treaty:
                    yield other, other.scope, True
                elif lives != {False} or office in other.asked:
                    yield None


class EntryContext(Struct):
    """One entry on a right. `state` is that of its part before it, and `live` are the offices where the right lives."""

    book: Book
    event: EntryExecuted
    record: RightState
    office: OfficeId
    state: str
    day: int = 0
    live: frozenset[OfficeId] = frozenset()
    act: Action | None = None
    is_read: bool = False
    """True if the register came to judge its action."""
    is_backdated: bool = False
    """True if it was received before the ledger's day."""
    is_receipt_recent: bool | None = None
    """None where no limit applies to its day of receipt."""
    decided: DecisionSubject | None = None
    titles: list[Owners] = []
    """The owners that a packet or reply names: in a later version of the title, or as the title that moves."""
    opens_part: bool = False
    """True for a packet that does what an office's answer does."""
    variants: "list[EntryContext]" = []
    """Where its contents are known: one case for each set of offices at which the right may live, the largest first."""
    wrong_effect: str = ""
    """The key of a violation, if the event shows another effect than its contents give."""

    @property
    def is_taken(self) -> bool:
        """True if the entry took effect."""
        return self.event.outcome in TAKES_EFFECT

    @property
    def family(self) -> RightState:
        """The right that was filed, where this one is split off it."""
        name, is_split, _ = self.record.name.partition("/")
        return self.book.record(name) if is_split else self.record

    @property
    def law(self) -> LegalProfile:
        """The law of the entry's register."""
        return self.book.profiles[self.office]

    @property
    def part(self) -> Part:
        """The right in the entry's register."""
        return self.record.parts[self.office]

    @property
    def classes(self) -> frozenset[int]:
        """The classes that it has there."""
        return self.record.classes(self.office)

    @property
    def dates(self) -> Dates | None:
        """Its periods there, if the calendar knows them."""
        return self.record.dates(self.office)

    @property
    def closing(self) -> ClosingDays:
        """The days on which the entry's office is closed."""
        return closing_of(self.law)

    @property
    def by_court(self) -> bool:
        """True if the court of this register signed the entry."""
        return self.book.courts.get(self.event.signer) == self.office

    @property
    def licences(self) -> list[Granted]:
        """The licences that hold today."""
        return running(self.record.licences, self.day)

    @property
    def pending(self) -> list[Attack]:
        """The challenges that wait for a decision in the entry's register."""
        here = (one for one in self.record.attacks if one.office == self.office and one.result == "pending")
        return [one for one in here if is_open_to(one.ground, self.state, self.record.parts.get(self.office))]

    @property
    def interests(self) -> list[Interest]:
        """The interests that stand today."""
        return standing(self.record, self.live)

    def fact(self, path: str, office: OfficeId | None = None) -> Any:
        """A fact below the right's kind in an office's file; None if it is unknown."""
        return get_fact_value(
            self.book.profiles[office or self.office].fact(f"registers.{self.record.kind.value}.{path}")
        )


def is_open_to(ground: str, state: str, part: Part | None) -> bool:
    """A right that was given up or ran out can still be found invalid or unused, because that counts from earlier."""
    has_run_out = state in RUN_OUT and not (part and part.is_revoked)
    return state in LIVE or (has_run_out and ground in {"invalidity", "non-use"})


def awaited_at(office: OfficeId, awaits: Iterable[tuple[OfficeId, str]]) -> frozenset[str]:
    """The entries that a filing or an extension lets this office's part wait for."""
    return frozenset(verb for at, verb in awaits if at == office)


def standing(record: RightState, live: frozenset[OfficeId]) -> list[Interest]:
    """The interests in parts and classes that live. An insolvency concerns a right while the debtor owns some of it."""
    return [
        one
        for one in record.interests
        if one.office in live
        and overlap(one.goods, tuple(record.classes(one.office)))
        and (one.sort != "insolvency" or one.debtor in record.parties)
    ]


def comparable(words: str) -> str:
    """Case, spacing and Unicode form do not make another mark."""
    return " ".join(normalize("NFKC", words).casefold().split())
