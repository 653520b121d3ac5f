"""The note on a holder whose entitlement to an international registration is not known.

Only a party with a link to a member of the treaty may hold one (`rights.routes.check_entitlement`). Without a home
the register has no ground to refuse, so it accepts the act, and the answer says what that leaves open.
"""

from collections.abc import Iterator
from datetime import date
from typing import Final

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.names import PartyId
from ipchain.rights.actions import IMPORT
from ipchain.rights.right import Right
from ipchain.sentences.clauses import answer_clause, join_with_and
from ipchain.sentences.sentence import Sentence

_ROUTES_WITH_ENTITLEMENT: Final = frozenset({"madrid", "hague"})


def describe_unknown_entitlement(run: RunFacts) -> Iterator[Sentence]:
    """Name the parties without a home that came to hold a Madrid or Hague designation during the run."""
    holders: set[PartyId] = set()
    for ledger in run.ledgers.values() or (run,):
        for changes in ledger.legal_state.changes.values():
            for change in changes:
                if change.entry.verb != IMPORT:
                    holders |= _find_holders(change.after, change.day) - _find_holders(change.before, change.day)

    holders -= {party.id for party in run.scenario.parties if party.home is not None}
    if holders:
        parties = join_with_and(map(run.names.party, sorted(holders)))
        yield answer_clause("entitlement-unknown", parties=parties, count=len(holders))


def _find_holders(right: Right | None, day: date) -> set[PartyId]:
    """Return the owners of a right that has a Madrid or Hague designation; of any other right, nobody."""
    if right is None:
        return set()
    routes = {part.route for part in right.list_live_parts(day)} | {
        designation.route for designation in right.pending_designations
    }
    if routes.isdisjoint(_ROUTES_WITH_ENTITLEMENT):
        return set()
    return {token.owner for token in right.title.tokens}
