"""The record that the legal guarantees keep of each right, and the context in which they judge one ledger entry.

The record is built from the trace, independently of the registers that it checks. Owners, states, designations and
challenges are tracked for every right. Two further levels of detail are tracked from the filing on, if a guarantee
needs them and until `RightState.leave` gives them up:

- the *periods*: terms, grace periods, opposition windows and fees;
- the *contents*: Nice classes, freezing orders, interests and the like.

A *part* is a right as it stands in one office's register. A *basis* is the basic application or registration on which
an international registration depends. Days are date ordinals.
"""

from collections.abc import Iterable, Iterator, Mapping
from fractions import Fraction
from functools import cached_property
from typing import Any, Final, NamedTuple
from unicodedata import normalize

from msgspec import Struct

from ipchain.checkers.entries import EFFECTIVE_OUTCOMES
from ipchain.checkers.second_reading.dates import InternationalRegistration, PartDates
from ipchain.checkers.second_reading.duties import Fee, PartTimeline
from ipchain.checkers.second_reading.legal_days import NEVER
from ipchain.checkers.second_reading.licences import GrantedLicence, classes_overlap, list_licences_in_force
from ipchain.checkers.second_reading.office_facts import (
    OfficeFacts,
    get_fact_value,
    read_closing_days,
    read_office_facts,
)
from ipchain.checkers.second_reading.shares import Owners, sum_shares_by_party
from ipchain.names import OfficeId
from ipchain.rights.actions import Action, RoyaltyTerms
from ipchain.rights.calendar import ClosingDays
from ipchain.rights.clauses import Clause
from ipchain.rights.legal_profile import Kind, LegalProfile
from ipchain.trace import EntryExecuted

WIPO: Final = OfficeId("IB")
CONTESTED_STATES: Final = frozenset(("opposed", "pre-grant-challenge", "challenged", "post-grant-challenge"))
"""The states in which an opposition or another challenge is pending."""
PENDING_STATES: Final = frozenset(("filed", "examination", "published", "opposed", "pre-grant-challenge"))
LIVE_STATES: Final = PENDING_STATES | CONTESTED_STATES | {"registered", "in-force", "in-grace"}
"""The states in which a right is pending or protected."""
RUN_OUT_STATES: Final = frozenset(("surrendered", "expired", "ceased"))
"""The ends after which a right can still be challenged for invalidity or non-use."""
FALLEN_STATES: Final = frozenset(("cancelled", "invalidated", "surrendered"))
"""The states in which a designation can end together with its basis."""
ENDED_BY_ENTRY_STATES: Final = FALLEN_STATES | {"refused", "rejected", "withdrawn"}
"""The ends that an entry brings about, as opposed to the passage of time."""
TERMINAL_STATES: Final = ENDED_BY_ENTRY_STATES | {"expired", "ceased", "discontinued"}
STAGE_BY_STATE: Final = {
    "published": "published", "registered": "protected", "in-force": "protected", "in-grace": "grace",
    "expired": "over", "ceased": "over",
}  # fmt: skip
"""The stage of `PartDates` for each state that the passage of time leads from or to."""
_STATE_BY_STAGE: Final = {"published": "published", "protected": "registered", "grace": "in-grace"}

UNSEEN: Final = "unseen"
"""The gap (reason for not tracking) of a right whose filing was not tracked. Other gaps are sentence keys, `left.*`."""

Reasons = Iterator[tuple[str, bool | None]]
"""Reasons for refusal: each with True if the entry must be refused for it, None if it may be, and False if not."""


class Part(Struct):
    """A right as it stands in one register.

    `lost` maps each lost Nice class to the days on which the proceedings against it began and ended.
    `protected_by_silence` is the day of a tacit acceptance, or 0.
    """

    state: str
    filed: int
    priority: int = 0
    route: str = ""
    lives_until: int = 0
    """The last day on which the part is certainly live. Used where its periods are unknown."""
    protected_by_silence: int = 0
    lost: dict[int, tuple[int, int]] = {}
    frozen_by: str = ""
    is_revoked: bool = False
    ended_by: int = 0
    """The number, counted from 1, of the entry by which its own office ended the part."""
    dates: PartDates | None = None
    awaits: frozenset[str] = frozenset()
    """The verbs of the entries that the part still awaits from its office: `advertise`, `grant`."""
    unclaimed: frozenset[int] = frozenset()
    """The classes that its priority does not cover."""

    @property
    def asked(self) -> "Asked":
        """The designation from which the part takes its rank."""
        return Asked(self.filed, self.route, priority=self.priority, unclaimed=self.unclaimed)

    @property
    def life(self) -> PartTimeline:
        """The days on which the part's fees depend."""
        dates = self.dates
        assert dates is not None
        is_waiting = self.state in PENDING_STATES and (dates.stage != "published" or dates.window_ends >= NEVER)
        return PartTimeline(dates.filed, dates.opened, NEVER if is_waiting else dates.protected, dates.longest)


class Asked(NamedTuple):
    """A designation that the designated office has not answered yet.

    `refusal_over` is the first day on which the office can no longer refuse it. With `inherits`, the right was split
    off another, and the office is to divide its part of that parent.
    """

    day: int
    route: str = ""
    inherits: bool = False
    priority: int = 0
    refusal_over: int = NEVER
    awaits: frozenset[str] = frozenset()
    unclaimed: frozenset[int] = frozenset()

    def part(self, state: str = "") -> Part:
        """Build the part that this designation opens."""
        return Part(state, self.day, self.priority, self.route, awaits=self.awaits, unclaimed=self.unclaimed)


class Interest(NamedTuple):
    """An undischarged pledge, seizure or insolvency. `sort` says which; empty `goods` means all classes."""

    office: OfficeId
    reference: str
    sort: str
    holder: str
    debtor: str
    goods: tuple[int, ...]


class TrackedChallenge(Struct):
    """An opposition or other challenge, filed by the party `by` on `day`.

    `lost` has the classes that its decision removed. `counts_from` is the day from which that decision takes effect; it
    is 0 unless the challenge was upheld and the law gives that day.
    """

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
    """None if the day cannot be determined."""
    surrendered: frozenset[int] | None = None
    """The classes of a surrender that is stayed until this challenge is decided."""


class DecisionSubject(NamedTuple):
    """The challenges that a decision disposes of.

    `may_be_partial`: the right may keep some classes even if they are upheld. `is_still_opposed`: another opposition
    remains pending.
    """

    attacks: list[TrackedChallenge]
    may_be_partial: bool
    is_still_opposed: bool

    @property
    def first(self) -> TrackedChallenge:
        """The challenge whose ground the decision rests on."""
        return self.attacks[0]


class Deal(NamedTuple):
    """An assignment or pledge that was entered, or an assignment that was refused as `not-owner`.

    `signed` is the day of the contract and `day` that of the entry. `knew_of` is the reference of a rival deal that the
    grantee knew of.
    """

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


class PriorityClaim(NamedTuple):
    """A claim of priority or a transformation, by which `classes` rank from `day`.

    `lost` is the reason why the claim failed, and is empty if it holds. `first` names the first filing.
    """

    day: int
    classes: frozenset[int]
    lost: str = ""
    is_transformation: bool = False
    is_sound: bool | None = True
    """True if lateness is the only possible objection to the claim. None if that is unknown."""
    first: str = ""


class Royalty(Struct):
    """The royalty of a licence, with its terms cut to what the law allows. `paid` is None once it is unknown."""

    reference: str
    place: int
    """The index of its licence in `RightState.licences`."""
    terms: RoyaltyTerms
    creditors: Owners
    paid: int | None = 0


class ForeignRecord(Struct):
    """What other ledgers have published about a right."""

    title_version: int = 0
    asked: dict[object, OfficeId] = {}
    """The designated offices, by the key of their item."""
    withdrawn: set[OfficeId] = set()
    """Designations that came too late. Any protection by tacit acceptance ends with them."""
    unheard: set[OfficeId] = set()
    """The designated offices that have had no entry since the basic mark was published to this ledger."""


class RightState(Struct):
    """Everything that is tracked about one right.

    - `periods_gap`, `contents_gap`: why the periods or the contents are not tracked; empty if they are.
    - `scope`: its Nice classes.
    - `asked`: its unanswered designations.
    - `unrecorded`: the offices that have yet to record a change of owner; None where that is unknown.
    - `uses`: each recorded use, as (office, reference, classes, day).
    - `entries`: the accepted entries, each with its signer.
    - `retitled`: the length of `entries` at the last change of owner.
    """

    name: str
    owners: Owners = ()
    shown: dict[OfficeId, str] = {}
    """The state after the last entry in each register, whether or not that entry took effect."""
    periods_gap: str = UNSEEN
    contents_gap: str = UNSEEN
    kind: Kind = Kind.TRADE_MARK
    origin: OfficeId = WIPO
    filed: int = 0
    words: str = ""
    scope: frozenset[int] = frozenset()
    claim: PriorityClaim | None = None
    parent: str = ""
    parts: dict[OfficeId, Part] = {}
    asked: dict[OfficeId, Asked] = {}
    treaty: str = ""
    """The route of its international registration, which depends on the part at `basis` until the day `independent`."""
    basis: OfficeId | None = None
    sold_basis: Part | None = None
    independent: int = NEVER
    unrecorded: dict[OfficeId, bool | None] = {}
    is_owner_at_wipo: bool = False
    """True if WIPO has entered the last change of owner, which then counts for Madrid designations."""
    licences: list[GrantedLicence] = []
    royalties: list[Royalty] = []
    is_divided: bool = False
    gave_priority: bool = False
    interests: list[Interest] = []
    attacks: list[TrackedChallenge] = []
    uses: list[tuple[OfficeId, str, tuple[int, ...], int]] = []
    deals: list[Deal] = []
    batches: dict[str, tuple[str, str]] = {}
    """The holder of each batch of goods, and the entry that handed it over."""
    hand_overs: set[str] = set()
    entries: list[tuple[str, OfficeId]] = []
    retitled: int = 0
    international: InternationalRegistration | None = None
    fees: dict[tuple[OfficeId, str], Fee] = {}
    beside_secret: frozenset[tuple[OfficeId, str]] = frozenset()
    """The entries on a trade secret whose confidential text is not the secret itself."""
    sold_at: frozenset[OfficeId] = frozenset()
    """The offices that the territory of an assignment has named."""
    fell_by_entry: frozenset[OfficeId] = frozenset()
    abroad: ForeignRecord | None = None
    designated: frozenset[OfficeId] = frozenset()
    """The offices designated under a treaty. This field and the next four also cover the rights split off this one."""
    is_renewed: bool = False
    is_restored: bool = False
    has_duties: bool = False
    has_stated_days: bool = False

    @property
    def has_parts(self) -> bool:
        """Whether its periods or its contents are tracked."""
        return not (self.periods_gap and self.contents_gap)

    def leave(self, gap: str, *, periods: bool = True, contents: bool = True) -> None:
        """Stop tracking the right's periods, its contents, or both. The first reason given is kept."""
        if periods and self.periods_gap in {"", UNSEEN}:
            self.periods_gap = gap
        if contents and self.contents_gap in {"", UNSEEN}:
            self.contents_gap = gap

    def dates(self, office: OfficeId) -> PartDates | None:
        """Return the right's periods in one register, or None if they are unknown."""
        part = self.parts.get(office)
        return part.dates if part and not self.periods_gap else None

    def is_protected_by_silence(self, office: OfficeId) -> bool:
        """Return whether this office has let its refusal period pass, and has not answered since."""
        designation = self.asked.get(office)
        part = self.parts.get(office)
        if designation is None or part is None:
            return False
        return part.protected_by_silence == designation.refusal_over

    def share(self, party: str) -> Fraction:
        """Return the party's share of the title."""
        return sum_shares_by_party(self.owners).get(party, Fraction(0))

    @property
    def parties(self) -> set[str]:
        """The owners, without their shares."""
        return {party for party, _, _ in self.owners}

    @property
    def priority_day(self) -> int:
        """The day of the first filing if the claim of priority holds, else the right's own filing day."""
        return self.claim.day if self.claim and not self.claim.lost else self.filed

    @property
    def basic_part(self) -> Part | None:
        """The part on which the international registration depends."""
        return self.parts.get(self.basis, self.sold_basis) if self.basis else None

    def lost_with_basis(self) -> dict[int, int]:
        """Map each class that the designations lost with their basis to the day of loss (Madrid Protocol Art. 6(3))."""
        losses = self.basic_part.lost.items() if self.basic_part else ()
        return {nice_class: ended for nice_class, (began, ended) in losses if began < self.independent}

    def classes(self, office: OfficeId) -> frozenset[int]:
        """Return the classes that remain in the part at this office."""
        part = self.parts[office]
        lost_with_basis = self.lost_with_basis() if part.route == self.treaty else ()
        return self.scope.difference(part.lost, lost_with_basis)

    def rank(self, office: OfficeId, nice_class: int | None = None) -> int:
        """Return the day from which the part at this office ranks: for one class, or else for its earliest."""
        claim = self.claim
        if claim and not claim.lost and office == self.origin:
            is_claimed = nice_class is None or nice_class in claim.classes
            if is_claimed:
                return claim.day
        return self.find_designation_rank(self.parts[office].asked, nice_class)

    def find_designation_rank(self, designation: Asked, nice_class: int | None) -> int:
        """Return the day from which a designation ranks. The basis's priority covers only the classes of its claim."""
        if not designation.priority or nice_class in designation.unclaimed:
            return designation.day
        is_beyond_claim = self.claim is not None and nice_class is not None and nice_class not in self.claim.classes
        return self.filed if is_beyond_claim else designation.priority


class RecordBook:
    """The records of all rights on one ledger, with the ledger's date and the law of each office.

    `courts` maps each court to the office over whose register it has jurisdiction. `abroad` has the law of the offices
    on linked ledgers.
    """

    def __init__(
        self,
        profiles: Mapping[OfficeId, LegalProfile],
        courts: Mapping[OfficeId, OfficeId],
        abroad: Mapping[OfficeId, LegalProfile],
    ) -> None:
        self.profiles = profiles
        self.courts = courts
        self.abroad = abroad
        self.adopted = ""
        """The newest edition of the law that the members have voted in."""
        self.ledger_day = 1
        self.today = 1
        """The day from which the current entry takes effect. It may be earlier than `ledger_day`."""
        self.records: dict[str, RightState] = {}
        self._compact_records: dict[str, tuple[Owners, OfficeId, str]] = {}
        """The rights that have only owners and a state at one office. A load test creates millions of them."""
        self.marks: dict[str, dict[str, None]] = {}
        """For the normalised words of a mark, the names of the rights that have had them, tracked or not."""
        self.numbers: set[tuple[OfficeId, str, str]] = set()
        self.has_links = False
        """True once another ledger may have brought rights that are unknown here."""

    @cached_property
    def laws(self) -> dict[OfficeId, OfficeFacts]:
        """The legal facts of each office, under the edition of the law with which the ledger began."""
        return {office: read_office_facts(profile) for office, profile in {**self.abroad, **self.profiles}.items()}

    def has(self, clause: Clause) -> bool:
        """Return whether the ledger's law has this clause, or once had it."""
        initial_law = next(iter(self.profiles.values()), None)
        return (initial_law is not None and initial_law.has(clause)) or clause.is_in(self.adopted)

    def record(self, name: str) -> RightState:
        """Return the record of a right, creating it if necessary. A record without owners means no such right."""
        record = self.records.get(name)
        if record is not None:
            return record

        if compact_record := self._compact_records.pop(name, None):
            owners, office, state = compact_record
            record = RightState(name, owners, {office: state})
        else:
            record = RightState(name)
        self.records[name] = record
        return record

    def compact_record(self, record: RightState, office: OfficeId) -> None:
        """Store a record compactly if it has only owners and its state at this office."""
        state = record.shown.get(office, "")
        if not record.has_parts and record == RightState(record.name, record.owners, {office: state}):
            self._compact_records[record.name] = (self.records.pop(record.name).owners, office, state)

    def known(self, name: str) -> RightState | None:
        """Return the record of a right if its contents are tracked, else None."""
        record = self.records.get(name)
        return None if record is None or record.contents_gap else record

    def find_with_periods(self, name: str) -> RightState | None:
        """Return the record of a right if its periods are tracked, else None."""
        record = self.records.get(name)
        return None if record is None or record.periods_gap else record

    def free_name(self, parent: str) -> str:
        """Find the name for a right that is split off `X`: the first of `X/2`, `X/3`, ... that is unused."""
        suffix = 2
        while self.record(f"{parent}/{suffix}").owners:
            suffix += 1
        return f"{parent}/{suffix}"

    def fee(self, record: RightState, office: OfficeId, name: str) -> Fee:
        """Return a duty of the right in one register, creating an untracked one if necessary."""
        dates = record.dates(office)
        path = f"registers.{record.kind.value}.duties.{name}"
        fee = record.fees.setdefault((office, name), Fee(self.laws[office], path))
        fee.law = (dates and dates.facts) or self.laws[office]
        return fee

    def add(self, record: RightState) -> None:
        """Store a record and index it by its words. Call it again when the words change."""
        self.records[record.name] = record
        self.note_mark(record.name, record.words)

    def note_mark(self, name: str, words: str) -> None:
        """Index a right by words that it has had."""
        if key := normalise_words(words):
            self.marks.setdefault(key, {})[name] = None

    def lives(self, record: RightState, office: OfficeId, day: int) -> bool | None:
        """Return whether the right is pending or protected at this office on this day, or None if that is unknown."""
        part = record.parts.get(office)
        if part is None:
            return False
        if part.protected_by_silence > day:
            return None
        if part.state not in LIVE_STATES:
            return None if day < self.ledger_day else False
        if (dates := record.dates(office)) is not None:
            return dates.lives(day)
        return True if day <= part.lives_until and not part.route else None

    def state_on(self, record: RightState, office: OfficeId, day: int) -> str | None:
        """Infer the state of a part on a day when no entry shows it. Empty without a part, None if it is unknown."""
        part = record.parts.get(office)
        if part is None:
            return ""
        is_live = self.lives(record, office, day)
        if is_live is None:
            return None
        dates = record.dates(office)
        if dates is None or part.state not in LIVE_STATES:
            return part.state

        stage = dates.find_stage(day)
        if is_live:
            return part.state if stage in {"", STAGE_BY_STATE.get(part.state)} else _STATE_BY_STAGE[stage]

        international = dates.follows
        if international is not None and international.find_fall_day(day) <= day and stage != "over":
            if international.renounced < NEVER:
                return "surrendered"
            basis = record.basic_part if international.is_at_wipo else None
            return basis.state if basis else "cancelled"
        return "expired" if dates.protected < dates.lapses else "discontinued"

    def find_fallen_classes(self, record: RightState, office: OfficeId) -> dict[int, int] | None:
        """Map each class that a Madrid designation lost with its basic mark to the day of loss. None if unknown.

        Class 0 stands for a mark without classes.
        """
        designation = record.asked.get(office) or record.parts.get(office)
        if designation is None or designation.route != "madrid":
            return {}
        dates = record.dates(office)
        if dates is None or dates.follows is None:
            return None
        if record.basis == WIPO or office in record.asked:
            return None

        part = record.parts[office]
        fell_on = dates.find_fall_day(self.today) if dates.follows.renounced == NEVER else NEVER
        loss_days = dict.fromkeys(record.scope or {0}, fell_on) | record.lost_with_basis()
        last_day = min(self.today, dates.ended - 1)

        fallen_classes = {}
        for nice_class in loss_days.keys() - part.lost.keys():
            day = loss_days[nice_class]
            if part.filed <= day <= last_day and dates.lives(day - 1) and dates.find_stage(day) != "over":
                fallen_classes[nice_class] = day
        return fallen_classes

    def namesakes(self, record: RightState) -> Iterator[RightState | None]:
        """Yield the other rights with the same words. None stands for a right whose contents are unknown."""
        words = normalise_words(record.words)
        if words and self.has_links:
            yield None
        for name in self.marks.get(words, ()):
            namesake = self.known(name)
            if name != record.name and (namesake is None or normalise_words(namesake.words) == words):
                yield namesake

    def like_marks(
        self, record: RightState, office: OfficeId
    ) -> Iterator[tuple[RightState, frozenset[int], bool] | None]:
        """Yield the other trade marks with the same words that are live or designated at an office.

        Each comes as (record, its classes there, whether it is only designated). None stands for a mark about which
        too little is known.
        """
        if record.kind is not Kind.TRADE_MARK:
            return
        for namesake in self.namesakes(record):
            if namesake is None:
                yield None
            elif namesake.kind is Kind.TRADE_MARK:
                liveness = {self.lives(namesake, office, day) for day in (self.today, self.ledger_day)}
                is_designated = office in namesake.asked
                if liveness == {True} and not is_designated:
                    yield namesake, namesake.classes(office), False
                elif liveness == {False} and is_designated and not namesake.treaty:
                    yield namesake, namesake.scope, True
                elif liveness != {False} or is_designated:
                    yield None


class EntryContext(Struct):
    """One ledger entry on a right, with everything needed to judge it. Functions call it `case`.

    `office` is the register concerned, `state` is the part's state before the entry, and `day` is the day from which
    the entry takes effect. `live` has the offices at which the right is pending or protected.
    """

    book: RecordBook
    event: EntryExecuted
    record: RightState
    office: OfficeId
    state: str
    day: int = 0
    live: frozenset[OfficeId] = frozenset()
    act: Action | None = None
    is_read: bool = False
    """True if the entry passed the formal checks, so that the register went on to judge its action."""
    is_backdated: bool = False
    """True if the entry was received before the ledger's day."""
    is_receipt_recent: bool | None = None
    """Whether its day of receipt is within the limit on backdating. None where no limit applies."""
    decided: DecisionSubject | None = None
    titles: list[Owners] = []
    """The owners that a packet or reply names, in a later version of the title or as the title that it moves."""
    opens_part: bool = False
    """True for a packet that has the effect of an office's answer to a designation."""
    variants: "list[EntryContext]" = []
    """With tracked contents: a context for each set of offices at which the right may be live, largest first."""
    wrong_effect: str = ""
    """The key of a violation, if the event shows a different effect from the one that the tracked contents imply."""

    @property
    def is_taken(self) -> bool:
        """Whether the entry took effect."""
        return self.event.outcome in EFFECTIVE_OUTCOMES

    @property
    def family(self) -> RightState:
        """The record of the right as originally filed: `X` for both `X` and the split-off `X/2`."""
        name, is_split, _ = self.record.name.partition("/")
        return self.book.record(name) if is_split else self.record

    @property
    def law(self) -> LegalProfile:
        """The law of the entry's register."""
        return self.book.profiles[self.office]

    @property
    def part(self) -> Part:
        """The right's part in the entry's register."""
        return self.record.parts[self.office]

    @property
    def classes(self) -> frozenset[int]:
        """The classes that remain in that part."""
        return self.record.classes(self.office)

    @property
    def dates(self) -> PartDates | None:
        """The periods of that part, or None if they are unknown."""
        return self.record.dates(self.office)

    @property
    def closing(self) -> ClosingDays:
        """The days on which the entry's office is closed."""
        return read_closing_days(self.law)

    @property
    def is_signed_by_court(self) -> bool:
        """Whether the court with jurisdiction over this register signed the entry."""
        return self.book.courts.get(self.event.signer) == self.office

    @property
    def licences(self) -> list[GrantedLicence]:
        """The licences in force on the entry's day."""
        return list_licences_in_force(self.record.licences, self.day)

    @property
    def pending(self) -> list[TrackedChallenge]:
        """The challenges that await a decision in the entry's register."""
        part = self.record.parts.get(self.office)
        return [
            challenge
            for challenge in self.record.attacks
            if challenge.office == self.office
            and challenge.result == "pending"
            and is_open_to_challenge(challenge.ground, self.state, part)
        ]

    @property
    def interests(self) -> list[Interest]:
        """The pledges, seizures and insolvencies that still stand."""
        return list_standing_interests(self.record, self.live)

    def fact(self, path: str, office: OfficeId | None = None) -> Any:
        """Return a legal fact for this kind of right at an office, by default the entry's. None if it is unknown."""
        profile = self.book.profiles[office or self.office]
        return get_fact_value(profile.fact(f"registers.{self.record.kind.value}.{path}"))


def is_open_to_challenge(ground: str, state: str, part: Part | None) -> bool:
    """Return whether a part in this state can be challenged on this ground.

    A surrendered or expired right can still be declared invalid or revoked for non-use, because that is retroactive.
    """
    has_run_out = state in RUN_OUT_STATES and not (part and part.is_revoked)
    return state in LIVE_STATES or (has_run_out and ground in {"invalidity", "non-use"})


def find_awaited_verbs(office: OfficeId, awaits: Iterable[tuple[OfficeId, str]]) -> frozenset[str]:
    """Return the verbs of the entries that a filing or extension makes this office's part wait for."""
    return frozenset(verb for awaited_office, verb in awaits if awaited_office == office)


def list_standing_interests(record: RightState, live_offices: frozenset[OfficeId]) -> list[Interest]:
    """List the interests in live parts and classes. An insolvency counts only while the debtor is an owner."""
    return [
        interest
        for interest in record.interests
        if interest.office in live_offices
        and classes_overlap(interest.goods, tuple(record.classes(interest.office)))
        and (interest.sort != "insolvency" or interest.debtor in record.parties)
    ]


def normalise_words(words: str) -> str:
    """Normalise the words of a mark. Case, spacing and Unicode form do not distinguish marks."""
    return " ".join(normalize("NFKC", words).casefold().split())
