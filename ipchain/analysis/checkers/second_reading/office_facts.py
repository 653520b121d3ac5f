"""Reads the periods of an office's law from its legal profile, for the checkers.

The registers read the same profile with their own code, so a misreading there is not shared with the checkers.
"""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Any, NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from ipchain.rights.office_law.calendar import ClosingDays
from ipchain.rights.office_law.legal_profile import Fact, Kind, LegalProfile, OppositionMode, Term, TermStart


class PeriodRules(Struct, frozen=True):
    """One office's rules on periods for one kind of right.

    The fields on protection are named after the profile's keys, by which transitional law overrides them. `term_from`
    is the event that starts the term; None where the law is unknown, so that no term begins. `ends` gives the last day
    of a term, such as `anniversary` or `month-end`. `renewal_opens` is how long before expiry a renewal is accepted.
    `most` is the maximum duration of protection, and `at_least` the minimum duration after registration.
    """

    opposition_mode: OppositionMode
    opposition_period: Term | None
    term: Term
    term_from: TermStart | None
    ends: str
    renewable: bool
    renewal_opens: Term | None
    grace: Term | None
    most: Term | None
    closing_days: ClosingDays
    is_examined: bool
    at_least: Term | None = None
    renewal_falls_on: str | None = None
    older_windows: tuple[tuple[int, Term], ...] = ()
    """The opposition periods of earlier laws, oldest first, each with the first day of publication that it misses."""

    def __deepcopy__(self, _memo: object) -> PeriodRules:
        return self


class OfficeFacts(NamedTuple):
    """One office's law, with the period rules for each kind of right that it registers."""

    profile: LegalProfile
    rules_by_kind: Mapping[Kind, PeriodRules]
    closing_days: ClosingDays
    transitional_values: Mapping[str, Any] = MappingProxyType({})
    """The values of transitional law that override the current ones, by their path in the profile."""

    def apply_transitional_law(self, kind: Kind, filed: int, registered: int) -> OfficeFacts:
        """Return the law for a right filed and registered on these days.

        If two transitional rules set the same fact, the older rule applies.
        """
        event_days = {TermStart.FILING: filed, TermStart.REGISTRATION: registered}
        newest_first = sorted(self.profile.list_transitions(kind), key=lambda rule: rule.before, reverse=True)
        overrides: dict[str, Any] = {}
        for rule in newest_first:
            if rule.event in event_days and event_days[rule.event] < rule.before.toordinal():
                overrides |= {path: fact.value for path, fact in rule.facts.items()}
        if not overrides:
            return self

        periods = self.rules_by_kind[kind]
        changes = {path.partition(".")[2]: value for path, value in overrides.items() if path.startswith("protection.")}
        changes["renewal_opens"] = periods.renewal_opens or periods.term
        values_by_path = {f"registers.{kind.value}.{path}": value for path, value in overrides.items()}
        return self._replace(rules_by_kind={kind: replace(periods, **changes)}, transitional_values=values_by_path)

    def value(self, path: str) -> Any:
        """Return the value of a legal fact, or None if it is unknown."""
        return (
            self.transitional_values[path]
            if path in self.transitional_values
            else get_fact_value(self.profile.fact(path))
        )

    def __deepcopy__(self, _memo: object) -> OfficeFacts:
        return self


def read_office_facts(profile: LegalProfile) -> OfficeFacts:
    """Read the period rules for each kind of right from an office's legal profile."""
    closing = read_closing_days(profile)
    kinds = {}
    if not profile.is_known:
        unknown_periods = PeriodRules(
            OppositionMode.POST, None, Term(), None, "", renewable=True,
            renewal_opens=None, grace=None, most=None, closing_days=closing, is_examined=True,
        )  # fmt: skip
        kinds = dict.fromkeys(profile.kinds, unknown_periods)

    for kind in profile.kinds:
        opposition = profile.opposition.get(kind)
        protection = profile.protection.get(kind)
        if not opposition or not protection:
            continue
        reforms = [rule for rule in profile.list_transitions(kind) if rule.event is TermStart.PUBLICATION]
        older_windows = {rule.before.toordinal(): rule.facts["opposition.window"].value for rule in reforms}
        kinds[kind] = PeriodRules(
            opposition_mode=opposition.mode.value,
            opposition_period=get_fact_value(opposition.window),
            term=protection.term.value,
            term_from=get_fact_value(protection.term_from) or TermStart.FILING,
            ends=get_fact_value(profile.fact("registers.KIND.protection.ends", kind)) or "anniversary",
            renewable=protection.renewable.value,
            renewal_opens=get_fact_value(profile.fact("registers.KIND.protection.renewal_opens", kind)),
            grace=get_fact_value(protection.grace),
            most=get_fact_value(protection.most),
            closing_days=closing,
            is_examined=kind in {Kind.PATENT, Kind.UTILITY_MODEL},
            at_least=get_fact_value(profile.fact("registers.KIND.protection.at_least", kind)),
            renewal_falls_on=get_fact_value(profile.fact("registers.KIND.duties.renewal-fee.falls_on", kind)),
            older_windows=tuple(sorted(older_windows.items())) if opposition.window else (),
        )
    return OfficeFacts(profile, kinds, closing)


def has_life_cycle(profile: LegalProfile, kind: Kind) -> bool:
    """Return whether periods and terms run for this kind: the office has a file, or they are assumed for it."""
    return profile.is_known or (kind in profile.opposition and kind in profile.protection)


def has_treaty_law(profile: LegalProfile, kind: Kind, route: str) -> bool:
    """Return whether a treaty can bind the office. Without a file, its membership must be assumed too."""
    return profile.is_known or (has_life_cycle(profile, kind) and profile.fact(f"{route}.member") is not None)


def read_closing_days(profile: LegalProfile) -> ClosingDays:
    """Return the weekend and the other days on which an office is closed."""
    return ClosingDays(get_fact_value(profile.fact("calendar.weekend")) or frozenset(), profile.closed)


def get_fact_value(fact: Fact[Any] | None) -> Any:
    """Return the value of a legal fact, or None if it is unknown."""
    return None if fact is None else fact.value
