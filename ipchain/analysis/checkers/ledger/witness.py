"""The guarantee `witness-agrees`: whenever an outside witness polls the ledger, it finds the block that it last saw.

The witness stores that block's hash, so it detects a rewritten history. `ipchain.analysis.metrics.witness` simulates
the polls.
"""

from typing import Final

from ipchain.analysis.checkers.verdict import CheckTally, observation_sentence
from ipchain.analysis.metrics.witness import LedgerHistory
from ipchain.foundation.names import Micros
from ipchain.foundation.trace import Event
from ipchain.scenario.sections.witness import WITNESS_AGREES, Witness


class WitnessAgreementGuarantee:
    """Reports the first poll that misses the stored block.

    It also reads the ledgers of Byzantine offices, because the witness cannot tell who is honest.
    """

    name: Final = WITNESS_AGREES
    watches: Final = LedgerHistory.watches

    def __init__(self, witness: Witness | None) -> None:
        self.tally = CheckTally()
        self.tally.untested_reason = observation_sentence("witness.no-look" if witness else "witness.none")
        self._history = LedgerHistory(witness)
        self._seen_comparisons = 0
        self._seen_misses = 0

    def observe(self, now: Micros, event: Event) -> None:
        """Check the polls up to this event."""
        self._history.observe(now, event)
        self._check_new_polls(now)

    def close(self, end: Micros) -> None:
        """Check the polls after the run. A violation found there is dated at the run's end."""
        self._history.close(end)
        self._check_new_polls(end)

    def _check_new_polls(self, now: Micros) -> None:
        history = self._history
        self.tally.evaluation_count += history.comparison_count - self._seen_comparisons
        self._seen_comparisons = history.comparison_count

        first_new_miss = self._seen_misses
        self._seen_misses = len(history.alarm_by_block)
        if self._seen_misses > first_new_miss and self.tally.first_violation is None:
            polled_at, office, stored = list(history.alarm_by_block.values())[first_new_miss]
            facts = {
                "at": polled_at,
                "office": office,
                "height": stored.height,
                "seen": history.witnessed_at[stored.block],
            }
            evidence = (history.blocks[stored.block],)
            self.tally.record_violation(min(polled_at, now), "witness.missed", (office,), evidence, **facts)
