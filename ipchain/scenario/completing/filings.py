"""Find from the file, before the run, the offices that an assignment or licence concerns.

An office that refuses the right during the run still counts, and a division counts as its parent.
"""

from collections import defaultdict
from collections.abc import Collection, Mapping
from datetime import date
from functools import cached_property
from typing import Final, NamedTuple

from ipchain.foundation.names import OfficeId, PartyId
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.life_cycles.lifecycle import OPPOSED_STATES
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.office_law.legal_profile import Kind, Term
from ipchain.rights.office_law.treaty_states import EPO, EUROPEAN_PATENT_STATES
from ipchain.rights.prosecution.routes import (
    DEFAULT_ROUTE_BY_KIND,
    DIRECT,
    check_entitlement,
    choose_route_from,
    choose_route_to,
)
from ipchain.scenario.checking.step_dates import estimate_step_dates, find_earliest_step_times
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import Assign, Decide, Extend, License, Register, Step

_ROUTES_THROUGH_WIPO: Final = frozenset({"madrid", "hague"})
_BEFORE_ALL_STEPS: Final = -1


class _Filing(NamedTuple):
    """A right's filing at one office. `position` is that of its step, in the order in which the steps are due."""

    position: int
    office: OfficeId
    extension: Extend | None = None


class PlannedFilings:
    """Where the scenario holds, files and extends each right."""

    def __init__(self, scenario: Scenario) -> None:
        self._profiles = {office.code: office.legal for office in scenario.offices}
        earliest_us = find_earliest_step_times(scenario.steps)
        step_ids = sorted(earliest_us, key=earliest_us.__getitem__)  # stable: a step follows the one that it waits for
        self._positions = {step_id: position for position, step_id in enumerate(step_ids)}
        self._filings: defaultdict[str, list[_Filing]] = defaultdict(list)
        self._kinds: dict[str, Kind] = {}
        self._imported_grants: dict[str, tuple[date, bool]] = {}
        """By European patent, the day of its grant and whether it is opposed."""
        self._scenario = scenario

        named_rights = {step.right.partition("/")[0] for step in scenario.steps}
        for holdings in scenario.holdings:
            for holding in holdings.rights:
                if holding.right.partition("/")[0] in named_rights:
                    offices = (holdings.office, *holding.territory)
                    self._filings[holding.right] += (_Filing(_BEFORE_ALL_STEPS, office) for office in offices)
                    self._kinds[holding.right] = Kind(holding.kind)
                    if holdings.office == EPO and holding.registered_on:
                        granted_on = date.fromordinal(holding.registered_on)
                        is_opposed = any(state.value == holding.state for state in OPPOSED_STATES)
                        self._imported_grants[holding.right] = (granted_on, is_opposed)

        steps = {step.id: step for step in scenario.steps}
        self._steps = [steps[step_id] for step_id in step_ids]
        for position, step in enumerate(self._steps):
            act = step.act
            if isinstance(act, Register):
                self._filings[act.right].append(_Filing(position, act.at_office))
                self._kinds[act.right] = act.kind
            elif isinstance(act, Extend):
                self._filings[act.right] += (_Filing(position, office, act) for office in act.to)

    def split_territory(self, step: Step) -> Mapping[OfficeId, list[OfficeId]]:
        """Group a dealing's territory by office. Without one, it covers the offices where the right is filed by then.

        A state without a filing of its own belongs to its regional office.
        """
        assert isinstance(step.act, Assign | License), step
        filing_offices = list(dict.fromkeys(filing.office for filing in self._list_filings_before(step))) or [
            step.office
        ]
        is_european = EPO in filing_offices and not EUROPEAN_PATENT_STATES.isdisjoint(filing_offices)
        if is_european and EPO in self._profiles and self._is_epo_closed(step):
            filing_offices.remove(EPO)
        laws = [self._profiles[office] for office in filing_offices if office in self._profiles]
        regional_offices = {state: law.office for law in laws for state in law.member_states}

        territory_by_office = defaultdict(list)
        for code in step.act.territory or filing_offices:
            office = code if code in filing_offices else regional_offices.get(code, code)
            territory_by_office[office].append(code)
        return territory_by_office

    def list_registers_of_holder(self, step: Step) -> list[OfficeId]:
        """List the offices that record an assignment: WIPO for the designations, and each other office for itself."""
        filings = self._list_filings_before(step)
        designated_offices = {filing.office for filing in filings if self._is_designation(filing)}
        registers = (
            INTERNATIONAL_BUREAU if office in designated_offices else office for office in self.split_territory(step)
        )
        return list(dict.fromkeys(registers))

    def count_applications(self, extension: Extend, owners: Collection[str]) -> int:
        """Count the holder's requests: one for all designations, and one for each direct filing or national phase."""
        origin = build_office_law(self._profiles[extension.at_office])
        if not origin.has(clauses.ROUTES) and extension.route != DIRECT:
            return 1  # such an edition has no routes, and every extension is one designation

        kind = self._kinds.get(extension.right.partition("/")[0], Kind.TRADE_MARK)
        route = choose_route_from(origin, kind, extension.route)
        parties = [PartyId(owner) for owner in owners]
        if not route and check_entitlement(DEFAULT_ROUTE_BY_KIND.get(kind, ""), kind, parties, extension.homes, origin):
            route = DIRECT

        offices = (office for office in extension.to if office != INTERNATIONAL_BUREAU)
        routes = [choose_route_to(build_office_law(self._profiles[office]), kind, route) for office in offices]
        designation_count = sum(office_route in _ROUTES_THROUGH_WIPO for office_route in routes)
        return max(1, len(routes) - designation_count + bool(designation_count))

    def _is_epo_closed(self, dealing: Step) -> bool:
        """Return whether the file puts the dealing too late for the EPO (`shared_recordal.is_register_open`)."""
        law = build_office_law(self._profiles[EPO])
        limit = law.value(f"registers.KIND.records_until.{dealing.verb}", Kind.PATENT)
        # The ledgers of earlier editions have the request that the EPO refused.
        if not limit or not law.has(clauses.REVOCATION_REQUEST):
            return False

        right_id = dealing.right.partition("/")[0]
        earlier_steps = self._steps[: self._positions.get(dealing.id, 0)]
        steps = [step for step in earlier_steps if step.office == EPO and step.right.partition("/")[0] == right_id]
        granted_on, is_opposed = self._imported_grants.get(right_id, (None, False))
        granted_on = granted_on or next((self._days[step.id] for step in steps if step.verb == "grant"), None)
        window = law.value("registers.KIND.opposition.window", Kind.PATENT)
        if granted_on is None or limit == "grant" or not isinstance(window, Term):
            return granted_on is not None

        opposition_period = law.build_period(clauses.OPPOSITION, Kind.PATENT, granted_on, window)
        oppositions = {"imported"} if is_opposed else set()
        for step in steps:
            if isinstance(step.act, Decide):
                oppositions -= {step.act.challenge} if step.act.challenge else oppositions
            elif step.verb == "oppose" and not opposition_period.is_over(self._days[step.id]):
                oppositions.add(step.id)
        return not oppositions and opposition_period.is_over(self._days[dealing.id])

    @cached_property
    def _days(self) -> Mapping[str, date]:
        days = estimate_step_dates(self._scenario.steps, self._scenario.calendar, self._scenario.clock)
        return {step.id: step.received_on or days[step.id] for step in self._steps}

    def _list_filings_before(self, step: Step) -> list[_Filing]:
        right_ids = dict.fromkeys((step.right.partition("/")[0], step.right))
        position = self._positions.get(step.id, 0)
        return [filing for right_id in right_ids for filing in self._filings[right_id] if filing.position < position]

    def _is_designation(self, filing: _Filing) -> bool:
        """Return whether the right reaches this office through WIPO, and WIPO takes part."""
        extension = filing.extension
        if extension is None or extension.right not in self._kinds:
            return False
        if not self._profiles.keys() >= {INTERNATIONAL_BUREAU, extension.at_office, filing.office}:
            return False
        kind = self._kinds[extension.right]
        route = choose_route_from(build_office_law(self._profiles[extension.at_office]), kind, extension.route)
        return choose_route_to(build_office_law(self._profiles[filing.office]), kind, route) in _ROUTES_THROUGH_WIPO
