"""Tells clients whether their ledger's law has a clause yet, since the members may adopt it during the run."""

from ipchain.foundation.names import Micros
from ipchain.foundation.trace import DecisionEnacted, Event, Listeners
from ipchain.rights.clauses import Clause
from ipchain.rights.law import parse_law_version
from ipchain.scenario.model import Scenario


class ClauseAdoption:
    """Follows the motions for an edition that has the clause."""

    def __init__(self, clause: Clause, scenario: Scenario) -> None:
        self.is_in_force = clause.is_in_version(scenario.law)
        self._motions = {
            step.id for step in scenario.whole.steps if clause.is_in_version(parse_law_version(step.proposed_version))
        }

    @property
    def listeners(self) -> Listeners:
        """The events to observe; none unless the members vote on such an edition."""
        return {DecisionEnacted: (self._note_decision,)} if self._motions else {}

    def _note_decision(self, _now: Micros, event: Event) -> None:
        assert isinstance(event, DecisionEnacted)
        if event.motion in self._motions and not event.obstacle:
            self.is_in_force = True
