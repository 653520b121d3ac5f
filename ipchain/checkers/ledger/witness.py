"""`witness-agrees`: at each look, the outside witness finds the block whose fingerprint it has kept.

Not here: the looks (`ipchain.metrics.witness`).
"""

from typing import Final

from ipchain.checkers.verdict import CheckCount, observation_sentence
from ipchain.metrics.witness import History
from ipchain.names import Micros
from ipchain.scenario.sections.witness import WITNESS_AGREES, Witness
from ipchain.trace import Event


class WitnessAgrees:
    """It sees the ledgers of dishonest offices too: the witness cannot tell who is honest."""

    name: Final = WITNESS_AGREES
    watches: Final = History.watches

    def __init__(self, witness: Witness | None) -> None:
        self.tally = CheckCount()
        self.tally.untested = observation_sentence("witness.no-look" if witness else "witness.none")
        self._history = History(witness)
        self._judged = 0, 0

    def observe(self, now: Micros, event: Event) -> None:
        """Judge the looks up to this event."""
        self._history.observe(now, event)
        self._judge(now)

    def close(self, end: Micros) -> None:
        """Judge the looks after the run. The moment of such a breach is the run's end."""
        self._history.close(end)
        self._judge(end)

    def _judge(self, now: Micros) -> None:
        history, (comparisons, missed) = self._history, self._judged
        self._judged = history.comparisons, len(history.missed)
        self.tally.checks += history.comparisons - comparisons
        if len(history.missed) > missed and self.tally.breach is None:
            at, office, kept = [*history.missed.values()][missed]
            facts = {"at": at, "office": office, "height": kept.height, "seen": history.seen[kept.block]}
            self.tally.break_(min(at, now), "witness.missed", (office,), (history.blocks[kept.block],), **facts)
