"""Finds the entries whose effect cannot be taken at face value: forged, revoked, or derived from such an entry.

An office cannot see all of this on its ledger. Only the scenario knows what was signed with a stolen key.
"""

from collections.abc import Iterable, Mapping
from itertools import product
from typing import Final

from ipchain.analysis.metrics.further_requests import is_resubmitted_copy
from ipchain.analysis.metrics.requests import EFFECTIVE_OUTCOMES
from ipchain.analysis.metrics.title_changes import map_owners_by_title
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import DecisionEnacted, EntryExecuted, Event, KeyChanged
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law.clauses import FORGED_SALE
from ipchain.rights.office_law.legal_profile import collect_regions
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import Assign, License, Pledge, Recognise, Simple, Step

_EVERYWHERE: Final = INTERNATIONAL_BUREAU
"""In a territory, WIPO stands for any designation, so it also serves for a dealing that states none."""


class FlawedEntries:
    """Collects the flawed entries of one ledger."""

    __slots__ = ("_decisions_settle_title", "_entries", "_flaw_by_entry", "_has_one_title", "_regions", "_steps")
    watches: Final[tuple[type[Event], ...]] = (EntryExecuted, KeyChanged, DecisionEnacted)

    def __init__(self, scenario: Scenario) -> None:
        self._regions = collect_regions(office.legal for office in scenario.offices)
        self._has_one_title = scenario.has_one_title
        self._decisions_settle_title = FORGED_SALE.is_in_version(scenario.law)
        self._steps = {step.id: step for step in scenario.steps}
        self._entries: dict[str, EntryExecuted] = {}
        self._flaw_by_entry: dict[str, str] = {}

    def observe(self, _now: Micros, event: Event) -> None:
        """Note the entry of a step, or that an entry was contested or revoked."""
        if type(event) is EntryExecuted and event.reference in self._steps and event.outcome != "repeated":
            is_refused_copy = event.outcome == "refused" and is_resubmitted_copy(event, self._steps[event.reference])
            if not is_refused_copy:
                self._entries.setdefault(event.entry, event)
        elif type(event) is KeyChanged:
            self._flaw_by_entry = dict.fromkeys(event.contested, "key-stolen") | self._flaw_by_entry
        elif type(event) is DecisionEnacted and event.kind == "revoke-entry" and not event.obstacle:
            self._flaw_by_entry[event.concerns] = "entry-revoked"

    def find_flaws_by_step(self, known: Mapping[str, str] | None = None) -> dict[str, str]:
        """Return the code (`legal_effect.FLAWS`) of each flawed step. `known` are flaws this ledger cannot see."""
        flaws = dict(known or {})
        doubtful_titles: dict[tuple[str, str], set[OfficeId]] = {}  # the territory, by right and party
        owners_by_title: dict[tuple[str, str], object] = {}
        for entry in self._entries.values():
            step = self._steps[entry.reference]
            recorded_flaw = self._flaw_by_entry.get(entry.entry) or flaws.get(step.id)
            flaw = "signed-by-thief" if step.by_thief else recorded_flaw

            # A sound decision that changes the owners settles their title.
            title = (entry.right, "" if self._has_one_title else entry.register)
            decides_ownership = entry.verb == "decide" and entry.owners != owners_by_title.get(title)
            if self._decisions_settle_title and decides_ownership and not flaw:
                for party, _, _ in entry.owners:
                    doubtful_titles.pop((entry.right, party), None)
            owners_by_title |= map_owners_by_title(entry, has_one_title=self._has_one_title)

            grantor, grantee = find_grantor_and_grantee(step)
            territory = self._find_territory(step)
            doubtful_territory = doubtful_titles.get((step.right, grantor), set())
            if not flaw and not _overlaps(doubtful_territory, territory, step.office):
                continue
            flaws[step.id] = flaw or "title-contested"
            if entry.outcome in EFFECTIVE_OUTCOMES and grantee:
                # If the assignment is void, the assignor is still the owner.
                parties = (grantor, grantee) if isinstance(step.act, Assign) else (grantee,)
                for right_and_party in product((step.right, *entry.rights), parties):
                    doubtful_titles.setdefault(right_and_party, set()).update(territory)
        return flaws

    def _find_territory(self, step: Step) -> set[OfficeId]:
        """Find the offices and member states that a dealing concerns. With one title, it concerns them all."""
        act = step.act
        if self._has_one_title or not isinstance(act, Assign | License) or not act.territory:
            return {_EVERYWHERE}
        return set(act.territory).union(*(self._regions.get(office, ()) for office in act.territory))


def _overlaps(doubtful_territory: set[OfficeId], territory: set[OfficeId], register: OfficeId) -> bool:
    """Return whether a doubt about a title reaches a dealing for this territory, or the register that judges it."""
    if not doubtful_territory:
        return False
    if _EVERYWHERE in doubtful_territory | territory:
        return True
    return register in doubtful_territory or not doubtful_territory.isdisjoint(territory)


def collect_flaws(
    scenario: Scenario, records: Iterable[tuple[Micros, Event]], known: Mapping[str, str] | None = None
) -> dict[str, str]:
    """Find the flaw of each step from the events of one ledger. `known` are flaws that this ledger cannot see."""
    flawed_entries = FlawedEntries(scenario)
    for now, event in records:
        flawed_entries.observe(now, event)
    return flawed_entries.find_flaws_by_step(known)


def merge_flaws(steps: Iterable[Step], flaws_of_ledgers: Iterable[Mapping[str, str]]) -> dict[str, str]:
    """Collect the flaws of all ledgers. A recognition inherits the flaw of the step that it recognises."""
    flaws = {step: flaw for ledger_flaws in flaws_of_ledgers for step, flaw in ledger_flaws.items()}
    sources = {step.id: step.act.source for step in steps if isinstance(step.act, Recognise)}
    inherited_flaws = {step: flaws[source] for step, source in sources.items() if source in flaws}
    return flaws | inherited_flaws


def map_flaws_to_entries(
    flaws: Mapping[str, str], senders: Mapping[tuple[str, str], str], ledger: str
) -> dict[str, str]:
    """Key the steps' flaws by the references on one ledger. An entry that received a packet has its sender's flaw."""
    received = {reference: step for (receiver, reference), step in senders.items() if receiver == ledger}
    return {**flaws, **{reference: flaws[step] for reference, step in received.items() if step in flaws}}


def find_grantor_and_grantee(step: Step) -> tuple[str, str]:
    """Return the grantor and the grantee of an assignment, a licence or a pledge; both empty for any other step.

    The correction of an owner has only a grantee.
    """
    match step.act:
        case Assign(assignor=grantor, assignee=grantee) | License(licensor=grantor, licensee=grantee):
            return grantor, grantee
        case Pledge(owner=grantor, creditor=grantee):
            return grantor, grantee
        case Simple(owner=str(owner)):
            return "", owner
        case _:
            return "", ""
