"""Estimate the time that the links between ledgers need in a scenario with dates.

An ordinary packet needs no window at its expiry, because the receiver compares ledger times whenever it arrives. Only
hash locks and heartbeats make somebody act at a later moment.

Not here: the deadlines of hash locks (`deadlines`), and the windows (`windows`).
"""

from typing import Final, NamedTuple

from ipchain.foundation.names import DAY, HOUR, MINUTE, SECOND, Micros
from ipchain.scenario.commit_times import estimate_commit_timing
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import split_by_ledger
from ipchain.scenario.reading.figures import format_duration
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.faults import RelayFault
from ipchain.scenario.sections.ledgers import HEARTBEATS_PER_TIMEOUT, LedgerLink

POLL_INTERVAL_US: Final[Micros] = SECOND
RELAYER_STAGGER_US: Final[Micros] = 3 * SECOND
RETRY_AFTER_US: Final[Micros] = 5 * SECOND
"""The least values of `RelayerWaits`."""

MAX_HEARTBEATS: Final = 400
"""The most heartbeats of one link between the first and the last date. Each costs a window."""


class RelayerWaits(NamedTuple):
    """How long relayers wait for a ledger to enter a proof."""

    stagger_us: Micros
    """How long each relayer waits for the one before it."""
    retry_us: Micros
    """A proof that has not been entered by then is submitted to another office. The timeout doubles twice."""


def compute_relayer_waits(receiver: Scenario) -> RelayerWaits:
    """Compute the waits for this ledger. They allow for a commit, and for the poll that shows it."""
    timing = estimate_commit_timing(receiver)
    entered_us = timing.commit_us + receiver.consensus.relay_window_us + POLL_INTERVAL_US
    return RelayerWaits(max(RELAYER_STAGGER_US, entered_us), max(RETRY_AFTER_US, entered_us + 2 * timing.transit_us))


def estimate_relaying_time(scenario: Scenario) -> Micros:
    """Estimate an upper bound on the time that relayers add to a packet and its reply, with one retry each.

    It is 0 without links.
    """
    if not scenario.links:
        return 0
    relayer_count = max(link.relayers for link in scenario.links)
    relay_faults = (fault.what for fault in scenario.faults if isinstance(fault.what, RelayFault))
    delay_us = sum(fault.delay_us for fault in relay_faults if fault.how == "slow")
    ledger_waits = map(compute_relayer_waits, split_by_ledger(scenario))
    wait_us = max((relayer_count - 1) * waits.stagger_us + waits.retry_us for waits in ledger_waits)
    return 2 * (POLL_INTERVAL_US + wait_us + delay_us)


def list_heartbeats(link: LedgerLink, until_us: Micros) -> range:
    """List the ledger times at which the link sends a heartbeat. Empty without `heard_within`."""
    if not link.heard_within_us:
        return range(0)
    return range(0, until_us, link.heard_within_us // HEARTBEATS_PER_TIMEOUT)


def check_heartbeat_counts(top: ParsedMapping, scenario: Scenario, until_us: Micros, report: ProblemReport) -> bool:
    """Return whether each heartbeat up to this ledger time can have a window. If not, report that (E604)."""
    are_affordable = True
    for link, block in zip(scenario.links, top.blocks("links"), strict=False):
        heartbeat_count = len(list_heartbeats(link, until_us))
        if heartbeat_count <= MAX_HEARTBEATS:
            continue

        are_affordable = False
        minimum = format_duration(_round_up(HEARTBEATS_PER_TIMEOUT * (until_us // MAX_HEARTBEATS + 1)))
        message = f"this link would send {heartbeat_count:,} heartbeats up to the last date, more than {MAX_HEARTBEATS}"
        report.add("E604", block.fields["heard_within"].position, message, f"write at least '{minimum}', or remove it")
    return are_affordable


def _round_up(duration_us: Micros) -> Micros:
    """Round a duration up to whole days, hours or minutes."""
    unit_us = next((unit_us for unit_us in (DAY, HOUR) if duration_us >= unit_us), MINUTE)
    return -(-duration_us // unit_us) * unit_us
