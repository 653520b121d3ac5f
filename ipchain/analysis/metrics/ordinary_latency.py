"""Estimates from a scenario's settings how long a request can take while nothing is wrong.

A wait up to this length is ordinary: it is no downtime, and a request that has waited no longer at the end of a healthy
run is merely in flight. The estimate is generous, so that a healthy run never looks stuck.

A fixed threshold would hide a dead network if it were long, and call slow links stuck if it were short.
"""

from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.names import SECOND, Micros
from ipchain.scenario.message_delays import (
    compute_route_delays,
    estimate_cpu_time,
    estimate_message_size,
    estimate_transmission,
    find_widest_jitter,
)
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import split_by_ledger
from ipchain.scenario.sections.faults import Latency
from ipchain.scenario.sections.network import Network

MIN_ORDINARY_LATENCY_US: Final = SECOND

LONG_WAIT_US: Final = 10 * SECOND
"""Answers mention a wait of this length, and an exchange between offices that takes longer counts as late."""

_JITTER_MARGIN: Final = 2
"""How many times the jitter is added to a delay."""

_RELAYING_US: Final = 10 * SECOND
"""Allows for the relayers' polls and their staggered turns, in both directions."""


def estimate_ordinary_latency(scenario: Scenario) -> Micros:
    """Estimate the ordinary latency of a request; with several ledgers, that of a packet's round trip."""
    if scenario.ledgers:
        return _estimate_round_trip(scenario)

    consensus = scenario.consensus
    model = MODELS[consensus.protocol]
    interval_us = consensus.settings.block_interval_us

    transit_us = _count_message_delays(scenario) * _estimate_message_delay(scenario)
    latency_us = interval_us + consensus.relay_window_us + transit_us
    latency_us += _estimate_client_round_trip(scenario)
    if is_lossy(scenario.network):  # a lost message is sent again well before the leader is suspected
        latency_us += model.message_table.leader_timeout_us(consensus.settings) // 2
    return max(MIN_ORDINARY_LATENCY_US, 2 * interval_us, latency_us)


def estimate_added_latency(scenario: Scenario, fault: Latency) -> Micros:
    """Estimate how much longer a request takes at an office whose messages this fault delays."""
    route_us = max(compute_route_delays(scenario).values(), default=0)
    stretch_us = max(0, int(route_us * fault.times) - route_us)
    return _count_message_delays(scenario) * (fault.plus_us + stretch_us)


def _count_message_delays(scenario: Scenario) -> int:
    """Count the way to the leader, the decision in progress, the request's own decision, and the way back."""
    consensus = scenario.consensus
    return 2 * max(1, MODELS[consensus.protocol].delays_for(len(consensus.validators))) + 2


def estimate_short_wait(scenario: Scenario) -> Micros:
    """Estimate how long a wait can be in flight if no finished wait shows that the network is as slow."""
    if scenario.ledgers:
        return _estimate_round_trip(scenario)
    return max(LONG_WAIT_US, 2 * scenario.consensus.settings.block_interval_us)


def _estimate_round_trip(scenario: Scenario) -> Micros:
    """Allow for a commit on each side, for a review, and for the relayers."""
    commit_us = max(map(estimate_ordinary_latency, split_by_ledger(scenario)))
    review_us = max(office.review_us for office in scenario.offices)
    return 2 * commit_us + review_us + _RELAYING_US


def _estimate_client_round_trip(scenario: Scenario) -> Micros:
    """Estimate the time that a request and its reply spend on the link between a client and its office."""
    clients = scenario.clients
    if clients is None:
        return 0
    bits = 8 * (estimate_message_size(scenario) + clients.reply_bytes)
    transmission_us = 0 if clients.bandwidth_bps is None else bits * SECOND // clients.bandwidth_bps
    return 2 * clients.delay_us + transmission_us


def _estimate_message_delay(scenario: Scenario) -> Micros:
    """Estimate one step of a protocol: a broadcast over the slowest route, its processing, and a disk write."""
    network = scenario.network
    office_count = len(scenario.offices)
    delay_us = max(compute_route_delays(scenario).values(), default=0)
    jitter_us = find_widest_jitter(scenario, delay_us)
    transmission_us = estimate_transmission(scenario, estimate_message_size(scenario))
    processing_us = office_count * (network.processing_us + estimate_cpu_time(scenario))
    fixed_us = network.handling_us + network.slowest_disk_us
    return delay_us + _JITTER_MARGIN * jitter_us + transmission_us + processing_us + fixed_us


def is_lossy(network: Network) -> bool:
    """Return whether the network loses messages without any fault."""
    has_measured_loss = any(samples.loss for samples in network.samples.values())
    return bool(network.loss) or has_measured_loss or any(link.loss for link in network.links)
