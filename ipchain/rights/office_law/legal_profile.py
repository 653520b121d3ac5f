"""One office's law as data. Every value has a source, a date and a confidence.

All values come from the office's file (`nodes/offices/*.yaml`). They model public sources and are not legal advice.

Not here: their effect on an act (`legal_effect`), and their use by the registers (`law`).
"""

import dataclasses
from collections.abc import Iterable, Mapping
from datetime import date
from enum import Enum
from functools import lru_cache
from typing import Any, Final, Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.foundation.structs import replaceable
from ipchain.rights.office_law.clauses import EDITION_2026, EDITION_2027, TRANSITIONAL_LAW, UNITARY_RIGHT, Clause


class Confidence(Enum):
    """How well a value is supported. An assumed value is a scenario's hypothesis, and no statement about the law."""

    VERIFIED = "verified"
    SECONDARY = "secondary"
    INFERRED = "inferred"
    UNVERIFIED = "unverified"
    ASSUMED = "assumed"


UNCITED: Final = "assumed"
"""The source of an assumed fact for which the user gave no citation."""


@dataclasses.dataclass(frozen=True, slots=True)
class Fact[Value]:
    """A legal value and its source. `note` states doubts and details; `article` cites statute and provision.

    `LegalProfile.fact` sets `borrowed_from` if the source is the law for that kind of right, not for the one requested.
    """

    value: Value
    source: str
    as_of: date
    confidence: Confidence
    note: str = ""
    article: str = ""
    borrowed_from: Kind | None = None

    @property
    def is_placeholder(self) -> bool:
        """Whether this only stands in for a fact of an office without a file (`unknown_law`)."""
        return not self.source


class Kind(Enum):
    """The kinds of right a register can keep, in the words of scenario files."""

    TRADE_MARK = "trade-mark"
    PATENT = "patent"
    DESIGN = "design"
    UTILITY_MODEL = "utility-model"
    GEOGRAPHICAL_INDICATION = "gi"
    PLANT_VARIETY = "variety"
    WORK = "work"
    SECRET = "secret"  # noqa: S105 - a kind of right, not a password

    __hash__ = object.__hash__  # `Enum` hashes in Python code, and every entry looks these up


_KINDS: Final = {kind.value: kind for kind in Kind}


class OppositionMode(Enum):
    """When others may oppose: before registration, after it, or never."""

    PRE = "pre"
    POST = "post"
    NONE = "none"


class TermStart(Enum):
    """The day from which the term of a right runs."""

    FILING = "filing"
    REGISTRATION = "registration"
    DEATH = "death"
    PUBLICATION = "publication"


class Effect(Enum):
    """The legal effect of a recordal.

    Constitutive: the dealing takes effect only when it is recorded. Third party: it binds third parties from its
    recordal. Race notice: it binds them from the contract if it is recorded within a time limit. Declaratory: the
    contract alone decides. None: the entry is only a note. National: the law of each state decides (EPC Art. 74).
    """

    CONSTITUTIVE = "constitutive"
    THIRD_PARTY = "third_party"
    RACE_NOTICE = "race_notice"
    DECLARATORY = "declaratory"
    NONE = "none"
    NATIONAL = "national"


class OptOut(Enum):
    """Why a licence recorded at the International Bureau has no effect here. WIPO's page on licences names two cases.

    By law: the country records no licences. By declaration: it does, but only at its own office.
    """

    BY_LAW = "by_law"
    BY_DECLARATION = "by_declaration"


@replaceable
class Term(Struct, frozen=True):
    """A legal length of time: calendar years, months and days, added in this order."""

    years: int = 0
    months: int = 0
    days: int = 0


class DatedBy(Struct, frozen=True):
    """The consortium's rule on the day from which an act counts: its receipt at the office, or its place in the ledger.

    A receipt may lie `at_most` before the ledger's day, and an older entry is refused. Without `at_most` the limit is
    `DEFAULT_RECEIPT_LIMIT`, and an entry that a network partition delayed for longer counts from the ledger's day.
    """

    model: Literal["receipt", "order"] = "receipt"
    at_most: Term | None = None


DEFAULT_RECEIPT_LIMIT: Final = Term(days=14)

NO_LIMIT: Final = "no limit"
NOT_OFFERED: Final = "not offered"
"""What an office's file can say in place of the length of a window."""


@replaceable
class Opposition(Struct, frozen=True):
    """When and how long a kind of right can be opposed at an office; `window` counts from publication."""

    mode: Fact[OppositionMode]
    window: Fact[Term] | None


@replaceable
class UnrecordableLicence(Struct, frozen=True):
    """A sort of licence that a register does not record, such as Japan's non-exclusive patent licences."""

    kind: Kind
    exclusive: bool


@replaceable
class LicenceRules(Struct, frozen=True):
    """How an office treats licences. With `exclusivity_blocks`, a recorded exclusive licence bars a conflicting one.

    Unless `recordable`, the register refuses every licence. If it is recordable with the effect `none`, the entry is
    accepted as a note without legal effect. `unrecordable` are the sorts that a register refuses while it accepts
    others. `effect_by_kind` overrides `effect` for some kinds of right.
    """

    recordable: Fact[bool]
    effect: Fact[Effect]
    exclusivity_blocks: Fact[bool]
    partial_territory: Fact[bool] | None = None
    sublicence: Fact[bool] | None = None
    unrecordable: tuple[Fact[UnrecordableLicence], ...] = ()
    partial_goods: Fact[bool] | None = None
    effect_by_kind: Mapping[Kind, Fact[Effect]] = {}


@replaceable
class TransferRules(Struct, frozen=True):
    """How an office treats a change of owner.

    `record_within` is the time limit under a race-notice rule: a timely recordal protects the contract from its date.
    `effect_by_kind` overrides `effect` for some kinds of right.
    """

    effect: Fact[Effect]
    partial_goods: Fact[bool] | None = None
    record_within: Fact[Term] | None = None
    effect_by_kind: Mapping[Kind, Fact[Effect]] = {}


@replaceable
class MadridRules(Struct, frozen=True):
    """How an office treats international registrations; None where unknown or not a member.

    `ib_licence_opt_out` says why a licence recorded at the International Bureau has no effect here, if it has none.
    """

    refusal_months: Fact[int] | None = None
    opposition_after_18: Fact[bool] | None = None
    ib_licence_effect: Fact[bool] | None = None
    ib_licence_opt_out: Fact[OptOut] | None = None


@replaceable
class Protection(Struct, frozen=True):
    """The term of a kind of right, from filing unless `term_from` says otherwise.

    `grace` is the grace period for renewal, and `most` the longest protection with all renewals.
    """

    term: Fact[Term]
    renewable: Fact[bool]
    grace: Fact[Term] | None = None
    most: Fact[Term] | None = None
    term_from: Fact[TermStart] | None = None


class Transition(Struct, frozen=True):
    """Transitional law: the facts that differ for rights of a kind filed, registered or published before a day.

    `facts` are by their path below the kind, such as `protection.term`. A publication decides only `opposition.window`.
    """

    kind: Kind
    event: TermStart
    before: date
    facts: Mapping[str, Fact[Any]]

    def covers(self, filed_on: date, registered_on: date) -> bool:
        """Return whether this transitional law applies to a right that was filed and registered on these days."""
        days = {TermStart.FILING: filed_on, TermStart.REGISTRATION: registered_on}
        return days.get(self.event, date.max) < self.before


def find_older_window(transitions: Iterable[Transition], published_on: date) -> Fact[Term] | None:
    """Find the opposition period of an earlier law for a publication on this day. `transitions` are newest first."""
    window = None
    for transition in transitions:
        if transition.event is TermStart.PUBLICATION and published_on < transition.before:
            window = transition.facts["opposition.window"]
    return window


RegisterMode = Literal["separate", "cross-checked", "one-title"]
"""By which title an office judges a dealing: see `own_register`."""


@replaceable
class LegalProfile(Struct, frozen=True):
    """One office's law. Mappings are by kind of right; a kind that the office does not register is absent.

    `earlier_marks` says whether the office refuses a mark of its own motion because of an earlier one.
    `edition` says which clauses apply; unless `since_2027` is set, it is one before 2027-01.
    `facts` are the values that those older editions lack, by their path in the office file.
    `closed` (closing days besides the weekend), `dated_by` and `registers` come from the scenario.
    `is_known` is False for an office without a file (`unknown_law`), even if facts are assumed for it: see `knows`.
    `articles_by_kind` cites a kind's own statute for a general fact before 2027-03, by `GROUP.KEY_by_kind.KIND`.
    """

    office: OfficeId
    kinds: tuple[Kind, ...]
    opposition: Mapping[Kind, Opposition]
    protection: Mapping[Kind, Protection]
    licence: LicenceRules
    transfer: TransferRules
    madrid: MadridRules = MadridRules()
    earlier_marks: Fact[bool] | None = None
    since_2027: bool = False
    facts: Mapping[str, Fact[Any]] = {}
    closed: frozenset[date] = frozenset()
    dated_by: DatedBy = DatedBy()
    is_known: bool = True
    edition: str = EDITION_2027
    transitions: tuple[Transition, ...] = ()
    articles_by_kind: Mapping[str, str] = {}
    registers: RegisterMode = "one-title"

    def with_settings_of(self, other: LegalProfile) -> LegalProfile:
        """Return this law with what the scenario has set in another profile of the office."""
        return replace(self, closed=other.closed, dated_by=other.dated_by, registers=other.registers)

    def has(self, clause: Clause) -> bool:
        """Return whether the clause is part of this law."""
        return clause.is_in_version(max(self.edition, EDITION_2027) if self.since_2027 else EDITION_2026)

    def knows(self, kind: Kind) -> bool:
        """Return whether the life cycle of this kind of right is known: from a file, or from assumed facts."""
        return self.is_known or kind in self.protection

    def knows_route(self, kind: Kind, route: str) -> bool:
        """Return whether a treaty route can apply. An office without a file must be assumed to be a member, or not."""
        return self.is_known or (self.knows(kind) and f"{route}.member" in self.facts)

    @property
    def member_states(self) -> frozenset[OfficeId]:
        """The states that the rights of a regional office reach. Empty for any other office."""
        fact = self.facts.get("territory.states")
        return fact.value if fact is not None and self.has(UNITARY_RIGHT) else frozenset()

    def under(self, edition: str) -> LegalProfile:
        """Return the same values under the clauses of another edition."""
        is_new = edition >= EDITION_2027
        return replace(self, edition=edition, since_2027=is_new, facts=self.facts if is_new else {})

    def list_transitions(self, kind: Kind) -> tuple[Transition, ...]:
        """List a kind's transitional law, newest first. If two cover a right and state a fact, the older holds."""
        return tuple(
            transition for transition in self.transitions if transition.kind is kind and self.has(TRANSITIONAL_LAW)
        )

    def for_right(self, kind: Kind, filed_on: date, registered_on: date) -> LegalProfile:
        """Apply the transitional facts for a right that was filed and registered on these days.

        Call this on the current law only: the result has no transitions left.
        """
        older_facts: dict[str, Fact[Any]] = {}
        for transition in self.list_transitions(kind):
            if transition.covers(filed_on, registered_on):
                older_facts.update(transition.facts)
        if not older_facts:
            return self

        older_terms = {}
        for field in Protection.__struct_fields__:
            path = f"protection.{field}"
            if path in older_facts:
                older_terms[field] = older_facts[path]
        protection = {**self.protection, kind: replace(self.protection[kind], **older_terms)}
        facts = {**self.facts, **{f"registers.{kind.value}.{path}": fact for path, fact in older_facts.items()}}
        return replace(self, protection=protection, facts=facts, transitions=())

    def for_publication(self, kind: Kind, published_on: date) -> LegalProfile:
        """Apply the opposition period that the law had for a publication on this day."""
        window = find_older_window(self.list_transitions(kind), published_on)
        if window is None or self.opposition[kind].window is None:
            return self
        return replace(self, opposition={**self.opposition, kind: replace(self.opposition[kind], window=window)})

    def fact(self, path: str, kind: Kind | None = None) -> Fact[Any] | None:
        """Return the fact at any path of the office file, or None if it is unknown.

        `kind` takes the place of `KIND` in the path. Under `licence` and `transfer` it selects `KEY_by_kind.KIND`;
        without that, the general fact answers, which cites the law of the office's first kind of right. An assumed
        general fact is one for all kinds.
        """
        path = resolve_fact_path(path, kind)
        if path in self.facts:
            return self.facts[path]
        match path.split("."):
            case ["licence", "unrecordable", name]:
                return next((sort for sort in self.licence.unrecordable if sort.value.kind.value == name), None)
            case ["licence" | "transfer" as group, "effect_by_kind", name]:
                return _as_fact(getattr(self, group).effect_by_kind.get(_KINDS.get(name)))
            case ["licence" | "transfer" as group, key]:
                kind_fact = None if kind is None else self.fact(f"{path}_by_kind.KIND", kind)
                if kind_fact is not None:
                    return kind_fact
                fact = _as_fact(getattr(getattr(self, group), key, None))
                if fact is None or kind is None or fact.confidence is Confidence.ASSUMED:
                    return fact
                if article := self.articles_by_kind.get(f"{path}_by_kind.{kind.value}"):
                    return dataclasses.replace(fact, article=article)
                if kind in self.kinds[:1]:
                    return fact
                # Articles are not frozen with an edition, so they must not decide whether a fact is borrowed.
                if fact.confidence is Confidence.UNVERIFIED:
                    return dataclasses.replace(fact, article="")
                return dataclasses.replace(fact, borrowed_from=next(iter(self.kinds), None))
            case ["registers", name, "opposition" | "protection" as group, key]:
                return _as_fact(getattr(getattr(self, group).get(_KINDS.get(name)), key, None))
            case ["registers", "trade-mark", "examination", "earlier_marks"]:
                return self.earlier_marks
            case ["madrid", key]:
                return _as_fact(getattr(self.madrid, key, None))
        return None


def collect_regions(profiles: Iterable[LegalProfile]) -> dict[OfficeId, frozenset[OfficeId]]:
    """Map each regional office among these to its member states."""
    return {profile.office: profile.member_states for profile in profiles if profile.member_states}


def _as_fact(field: object) -> Fact[Any] | None:
    return field if isinstance(field, Fact) else None


@lru_cache(maxsize=4096)  # every look-up of a fact resolves its path
def resolve_fact_path(path: str, kind: Kind | None) -> str:
    """Return the path of a fact with `KIND` replaced by this kind of right."""
    return path if kind is None else path.replace("KIND", kind.value)
