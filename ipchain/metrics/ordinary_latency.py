"""Estimates from a scenario's settings how long a request can take while nothing is wrong.

A wait up to this length is ordinary: it is no downtime, and a request that has waited no longer at the end of a healthy
run is merely in flight. The estimate is generous, so that a healthy run never looks stuck.
"""

from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.names import SECOND, Micros
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import split_by_ledger
from ipchain.scenario.sections.network import Network, compute_delays

MIN_ORDINARY_LATENCY_US: Final = SECOND

LONG_WAIT_US: Final = 10 * SECOND
"""Answers mention a wait of this length, and an exchange between offices that takes longer counts as late."""

_MESSAGE_BYTES: Final = 1_000
"""A generous size for a signed message with one entry, without the padding that a load asks for."""

_JITTER_MARGIN: Final = 2
"""How many times the jitter is added to a delay."""

_PICOS_PER_US: Final = 1_000_000

_PER_BYTE_OPERATIONS: Final = frozenset(("send_byte", "receive_byte"))

_RELAYING_US: Final = 10 * SECOND
"""Allows for the relayers' polls and their staggered turns, in both directions."""


def estimate_ordinary_latency(scenario: Scenario) -> Micros:
    """Estimate the ordinary latency of a request; with several ledgers, that of a packet's round trip."""
    if scenario.ledgers:
        return _estimate_round_trip(scenario)

    consensus = scenario.consensus
    model = MODELS[consensus.model]
    interval_us = consensus.settings.block_interval_us

    # A request travels to the leader, waits for the decision in progress and for its own, and the result travels back.
    message_delays = 2 * max(1, model.delays_for(len(consensus.members))) + 2
    latency_us = interval_us + consensus.relay_window_us + message_delays * _estimate_message_delay(scenario)
    latency_us += _estimate_client_round_trip(scenario)
    if _is_lossy(scenario.network):  # a lost message is sent again well before the leader is suspected
        latency_us += model.message_table.leader_timeout_us(consensus.settings) // 2
    return max(MIN_ORDINARY_LATENCY_US, 2 * interval_us, latency_us)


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
    bits = 8 * (_estimate_message_size(scenario) + clients.reply_bytes)
    transmission_us = 0 if clients.bandwidth_bps is None else bits * SECOND // clients.bandwidth_bps
    return 2 * clients.delay_us + transmission_us


def _estimate_message_size(scenario: Scenario) -> int:
    """Estimate the bytes of a message with the largest entry."""
    request_bytes = 0 if scenario.clients is None else scenario.clients.request_bytes
    return _MESSAGE_BYTES + max((request_bytes, *(load.size_bytes for load in scenario.load)))


def _estimate_message_delay(scenario: Scenario) -> Micros:
    """Estimate one step of a protocol: a broadcast over the slowest route, its processing, and a disk write."""
    network = scenario.network
    office_count = len(scenario.offices)
    delay_us = _find_longest_delay(scenario)
    jitters = (network.jitter, *(link.jitter for link in network.links if link.jitter is not None))
    jitter_us = max(jitter.absolute_us or int(delay_us * jitter.share) for jitter in jitters)
    processing_us = office_count * (network.processing_us + _estimate_cpu_time(scenario))
    fixed_us = network.handling_us + network.disk_us
    return delay_us + _JITTER_MARGIN * jitter_us + _estimate_transmission(scenario) + processing_us + fixed_us


def _find_longest_delay(scenario: Scenario) -> Micros:
    """Find the delay of the slowest route between two offices."""
    network = scenario.network
    delays_us = compute_delays(scenario.offices, network)
    if network.topology == "mesh":
        return max(delays_us.values(), default=0)

    import networkx as nx  # noqa: PLC0415 - half a second to load, needed by few scenarios

    graph: nx.Graph[str] = nx.Graph()
    for link in network.links:
        graph.add_edge(link.first, link.second, weight=delays_us.get((link.first, link.second), 0))
    return max((int(max(routes.values())) for _, routes in nx.all_pairs_dijkstra_path_length(graph)), default=0)


def _estimate_transmission(scenario: Scenario) -> Micros:
    """Estimate the time to send one message over the narrowest link, and to every peer over the uplink."""
    network = scenario.network
    bits = 8 * _estimate_message_size(scenario)
    bandwidths = filter(None, (network.bandwidth_bps, *(link.bandwidth_bps for link in network.links)))
    link_us = max((bits * SECOND // bandwidth_bps for bandwidth_bps in bandwidths), default=0)
    if network.uplink_bps is None:
        return link_us
    return link_us + (len(scenario.offices) - 1) * bits * SECOND // network.uplink_bps


def _estimate_cpu_time(scenario: Scenario) -> Micros:
    """Estimate the processor time of the costliest message at the slowest office: each operation once."""
    costs = scenario.costs
    if costs is None:
        return 0
    size = _estimate_message_size(scenario)
    price_lists = (costs.of(office.code, kind) for office in scenario.offices for kind in ("", *costs.messages))
    totals = []
    for prices in price_lists:
        per_byte = sum(price for operation, price in prices.items() if operation in _PER_BYTE_OPERATIONS)
        per_message = sum(price for operation, price in prices.items() if operation not in _PER_BYTE_OPERATIONS)
        totals.append(per_message + per_byte * size)
    return max(totals) // _PICOS_PER_US


def _is_lossy(network: Network) -> bool:
    has_measured_loss = any(samples.loss for samples in network.samples.values())
    return bool(network.loss) or has_measured_loss or any(link.loss for link in network.links)
