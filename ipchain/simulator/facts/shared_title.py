"""Finds the refusals that only the shared title causes, by judging a run's entries again under `registers: separate`.

The entries keep their order and their days, so the comparison isolates the title by which an office judges.
"""

from collections.abc import Collection, Sequence

from msgspec.structs import replace

from ipchain.analysis.checkers.verdict import TimedEvent
from ipchain.analysis.metrics.replayed_registers import prepare_replay
from ipchain.analysis.metrics.requests import EFFECTIVE_OUTCOMES
from ipchain.rights.clauses import OWN_TITLES
from ipchain.scenario.checking.step_dates import find_latest_start_date
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import build_neighbours


def can_have_separate_registers(scenario: Scenario) -> bool:
    """Return whether the scenario accepts `registers: separate`: it has no links, and a law with that setting."""
    return not scenario.whole.links and OWN_TITLES.is_in_version(scenario.law)


def find_entries_accepted_separately(
    scenario: Scenario, records: Sequence[TimedEvent], rights: Collection[str]
) -> set[str]:
    """Find the digests of the entries that separate registers accept. The result is complete only for these rights."""
    profiles = {office.code: replace(office.legal, registers="separate") for office in scenario.offices}
    replay = prepare_replay(
        records, profiles, find_latest_start_date(scenario), scenario.courts, build_neighbours(scenario)
    )
    if scenario.load:
        replay.keep_only(rights)

    # The replay executes an entry after yielding it, so its receipt is visible only in the next iteration.
    receipts = [replay.receipt for _ in replay]
    receipts.append(replay.receipt)
    return {receipt.entry.hex() for receipt in receipts if receipt and receipt.outcome in EFFECTIVE_OUTCOMES}
