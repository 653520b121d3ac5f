"""Reads an office's periods for the checkers, apart from the registers, so that a misreading there is not shared."""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Any, NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from ipchain.rights import clauses
from ipchain.rights.calendar import ClosingDays
from ipchain.rights.legal_profile import Fact, Kind, LegalProfile, OppositionMode, Term, TermStart


class Periods(Struct, frozen=True):
    """One office's periods for one kind of right. `closing` is None before the edition 2027-01.

    `term_from` is None where the law is unknown: no term begins.
    """

    mode: OppositionMode
    window: Term | None
    term: Term
    term_from: TermStart | None
    ends: str
    renewable: bool
    renewal_opens: Term | None
    grace: Term | None
    most: Term | None
    closing: ClosingDays | None
    is_examined: bool
    at_least: Term | None = None

    @property
    def counts_last_day(self) -> bool:
        """True if periods include their last day."""
        return self.closing is not None

    def __deepcopy__(self, _: object) -> "Periods":
        return self


class OfficeFacts(NamedTuple):
    """One office's law, with the periods of each kind of right that it keeps."""

    profile: LegalProfile
    kinds: Mapping[Kind, Periods]
    closing: ClosingDays | None
    older: Mapping[str, Any] = MappingProxyType({})
    """The values of transitional law that take the place of today's, by their path."""

    def for_right(self, kind: Kind, filed: int, registered: int) -> "OfficeFacts":
        """The law for a right of these days. Of two transitional rules on one fact, the older holds."""
        days, older = {TermStart.FILING: filed, TermStart.REGISTRATION: registered}, dict[str, Any]()
        for one in sorted(self.profile.transitions_of(kind), key=lambda one: one.before, reverse=True):
            if days[one.event] < one.before.toordinal():
                older |= {path: fact.value for path, fact in one.facts.items()}
        if not older:
            return self
        terms = {path.partition(".")[2]: value for path, value in older.items() if path.startswith("protection.")}
        terms["renewal_opens"] = self.kinds[kind].renewal_opens or self.kinds[kind].term
        paths = {f"registers.{kind.value}.{path}": value for path, value in older.items()}
        return self._replace(kinds={kind: replace(self.kinds[kind], **terms)}, older=paths)

    def value(self, path: str) -> Any:
        """The value of a fact; None if it is unknown."""
        return self.older[path] if path in self.older else get_fact_value(self.profile.fact(path))

    def __deepcopy__(self, _: object) -> "OfficeFacts":
        return self


def facts_of(profile: LegalProfile) -> OfficeFacts:
    """Read a profile."""
    closing = closing_of(profile) if profile.has(clauses.LAST_DAY_COUNTS) else None
    if not profile.is_known:
        none = Periods(
            OppositionMode.POST, None, Term(), None, "", renewable=True,
            renewal_opens=None, grace=None, most=None, closing=closing, is_examined=True,
        )  # fmt: skip
        return OfficeFacts(profile, dict.fromkeys(profile.kinds, none), closing)
    kinds = {
        kind: Periods(
            mode=opposition.mode.value,
            window=get_fact_value(opposition.window),
            term=protection.term.value,
            term_from=get_fact_value(protection.term_from) or TermStart.FILING,
            ends=get_fact_value(profile.fact("registers.KIND.protection.ends", kind)) or "anniversary",
            renewable=protection.renewable.value,
            renewal_opens=get_fact_value(profile.fact("registers.KIND.protection.renewal_opens", kind)),
            grace=get_fact_value(protection.grace),
            most=get_fact_value(protection.most),
            closing=closing,
            is_examined=kind in {Kind.PATENT, Kind.UTILITY_MODEL},
            at_least=get_fact_value(profile.fact("registers.KIND.protection.at_least", kind)),
        )
        for kind in profile.kinds
        if (opposition := profile.opposition.get(kind)) and (protection := profile.protection.get(kind))
    }
    return OfficeFacts(profile, kinds, closing)


def closing_of(profile: LegalProfile) -> ClosingDays:
    """The days on which an office is closed."""
    return ClosingDays(get_fact_value(profile.fact("calendar.weekend")) or frozenset(), profile.closed)


def get_fact_value(fact: Fact[Any] | None) -> Any:
    """The value of a fact; None if it is unknown."""
    return None if fact is None else fact.value
