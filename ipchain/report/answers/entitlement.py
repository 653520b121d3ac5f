"""The notes on a holder whose entitlement to an international registration is not known.

Only a party with a link to a member of the Madrid or Hague system may hold such a registration
(`rights.prosecution.routes.check_entitlement`). A scenario states that link as the party's `home`. In two cases the
register accepts the act, and a note says what remains open:

- The party has no `home`, so there is no ground to refuse.
- A Madrid applicant's `home` is not at the office of origin, where it may nevertheless have an establishment.
"""

from collections.abc import Iterator
from datetime import date
from typing import Final

from ipchain.foundation.names import OfficeId, PartyId
from ipchain.report.answers.tags import Tag
from ipchain.rights.actions import IMPORT
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.office_law.treaty_states import BENELUX_STATES, TERRITORIES
from ipchain.rights.records.right import Right
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.data.offices import ALL_INVENTED_CODES
from ipchain.sentences.clauses import answer_clause, join_with_and
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_ROUTES_WITH_ENTITLEMENT: Final = frozenset({"madrid", "hague"})


def describe_unknown_entitlement(run: RunFacts) -> Iterator[Sentence]:
    """Name the parties without a listed home that came to hold a Madrid or Hague designation during the run."""
    holders: set[PartyId] = set()
    for ledger in run.ledgers.values() or (run,):
        for changes in ledger.law.state.changes.values():
            for change in changes:
                if change.entry.verb != IMPORT:
                    holders |= _find_holders(change.after, change.day) - _find_holders(change.before, change.day)

    for party in run.scenario.parties:
        if party.id in holders and party.home in TERRITORIES:
            yield answer_clause("entitlement-not-listed", party=run.names.party(party.id), tags=Tag.ENTITLEMENT)
    holders -= {party.id for party in run.scenario.parties if party.home is not None}
    if holders:
        parties = join_with_and(map(run.names.party, sorted(holders)))
        yield answer_clause("entitlement-unknown", parties=parties, count=len(holders), tags=Tag.ENTITLEMENT)


def describe_unconnected_origins(run: RunFacts) -> Iterator[Sentence]:
    """Name the Madrid applicants whose home is not at their office of origin (Madrid Protocol Art. 2(1), (2))."""
    homes = {party.id: party.home for party in run.scenario.parties}
    for applicant, origin in dict.fromkeys(_list_madrid_applicants(run)):
        home = homes.get(applicant)
        if home is not None and not _may_be_connected(home, origin):
            names = {"party": run.names.party(applicant), "office": run.names.office(origin)}
            yield answer_clause("origin-unconnected", tags=Tag.ENTITLEMENT, **names)


def _list_madrid_applicants(run: RunFacts) -> Iterator[tuple[PartyId, OfficeId]]:
    """Yield each owner at the time of a Madrid application, with its office of origin. Later holders need none."""
    for ledger in run.ledgers.values() or (run,):
        for changes in ledger.law.state.changes.values():
            for change in changes:
                if change.entry.verb != "extend" or change.before is None or change.before.international:
                    continue
                international = change.after.international
                if international is not None and international.route == "madrid":
                    origin = international.basic_mark_office
                    yield from ((token.owner, origin) for token in change.after.get_title_at(origin).tokens)


def _may_be_connected(home: OfficeId, origin: OfficeId) -> bool:
    """Return whether the territories of two offices overlap, or one of them has no real territory."""
    if not {home, origin}.isdisjoint((INTERNATIONAL_BUREAU, *ALL_INVENTED_CODES)):
        return True
    return home == origin or not _find_states(home).isdisjoint(_find_states(origin))


def _find_states(office: OfficeId) -> frozenset[str]:
    """Find the states for which an office registers marks. Older editions do not list those of the EU."""
    if office == "EM":
        return load_profiles_under(NEWEST_EDITION, [office])[office].member_states
    return BENELUX_STATES if office == "BX" else frozenset({office})


def _find_holders(right: Right | None, day: date) -> set[PartyId]:
    """Return the owners of a right that has a Madrid or Hague designation; of any other right, nobody."""
    if right is None:
        return set()
    routes = {part.route for part in right.list_live_parts(day)} | {
        designation.route for designation in right.pending_designations
    }
    if routes.isdisjoint(_ROUTES_WITH_ENTITLEMENT):
        return set()
    return {token.owner for token in right.get_title_at(INTERNATIONAL_BUREAU).tokens}
