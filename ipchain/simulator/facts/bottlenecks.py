"""Lists the bottlenecks of a run: the links, processors, disks and blocks that were saturated.

`ipchain.scenario.driver.saturation` defines saturation, and measures it during the run. `full_blocks` finds the periods
in which the blocks had no room left.
"""

from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import Annotated, Final, Literal

from msgspec import Meta, Struct

from ipchain.analysis.metrics.metric import Window, sum_window_lengths
from ipchain.foundation.trace import Saturated
from ipchain.foundation.trace.events import Resource
from ipchain.office.mempool import BATCH_BYTES
from ipchain.sentences.amounts import format_truncated_number
from ipchain.sentences.clauses import answer_clause
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Count, Sentence
from ipchain.simulator.facts.full_blocks import FullBlocks, find_full_blocks
from ipchain.simulator.facts.run_facts import RunFacts

_BANDWIDTH_UNITS: Final = ((10**9, "Gbit/s"), (10**6, "Mbit/s"), (1_000, "kbit/s"), (1, "bit/s"))

BottleneckResource = Literal[Resource, "blocks"]


class Bottleneck(Struct, frozen=True, kw_only=True):
    """A resource that was at least 90 % busy, or blocks that were full, for 2 s or longer in one period or several."""

    resource: BottleneckResource
    """`link`, `uplink`, `processor`, `disk`, `blocks`, or `client-requests` or `client-replies` for a client link."""
    office: Annotated[str, Meta(description="ST.3 code of its office; of a link, the sender; empty for blocks")]
    """The code of its office; for a link, that of the sender. Empty for blocks."""
    peer: Annotated[str | None, Meta(description="the receiver of a link; else null")]
    """The receiver of a link; otherwise `None`."""
    ledger: Annotated[str, Meta(description="empty for one ledger")]
    """The name of the ledger; empty unless the run has several."""
    bandwidth_bps: Annotated[int | None, Meta(description="null unless it is a link")]
    """The capacity of a link in bits per second; otherwise `None`."""
    name: LocalizedText
    """The resource in words."""
    saturated_us: Annotated[int, Meta(description="total length of the periods")]
    """The total length of the saturated periods, in microseconds."""
    since_us: Annotated[int, Meta(description="start of the first period")]
    """The start of the first period."""
    until_us: Annotated[int, Meta(description="end of the last period")]
    """The end of the last period."""
    periods: int
    """The number of periods."""
    utilisation: Annotated[float, Meta(description="share of the periods in which it was busy")]
    """The share of these periods in which it was busy, from 0 to 1."""
    remedy: Annotated[LocalizedText | None, Meta(description="for blocks, the settings to change; else null")] = None
    """For blocks, the settings to change; otherwise `None`."""


def list_bottlenecks(run: RunFacts) -> tuple[Bottleneck, ...]:
    """List the saturated resources of all ledgers, the one that was saturated longest first."""
    ledgers = run.ledgers.values() or (run,)
    bottlenecks = [bottleneck for ledger in ledgers for bottleneck in _find_ledger_bottlenecks(ledger)]
    return tuple(sorted(bottlenecks, key=lambda bottleneck: -bottleneck.saturated_us))


def _find_ledger_bottlenecks(ledger: RunFacts) -> Iterator[Bottleneck]:
    events = [event for _, event in ledger.trace.only(Saturated) if type(event) is Saturated]
    yield from (_build_bottleneck(ledger, event) for event in events)

    full_blocks = find_full_blocks(ledger)
    if full_blocks is None:
        return
    # Blocks also fill up behind a saturated resource that delays them. They are then a symptom, not the limit.
    is_saturated_elsewhere = any(_covers_most(event, full_blocks.periods) for event in events)
    if full_blocks.pace == "interval" or not is_saturated_elsewhere:
        yield _build_block_bottleneck(ledger, full_blocks)


def _covers_most(event: Saturated, periods: Sequence[Window]) -> bool:
    """Return whether the resource was saturated for more than half of these periods."""
    overlap_us = sum(
        max(0, min(until_us, saturated_until_us) - max(since_us, saturated_since_us))
        for since_us, until_us in periods
        for saturated_since_us, saturated_until_us in event.periods
    )
    return 2 * overlap_us > sum_window_lengths(periods)


def _build_block_bottleneck(ledger: RunFacts, full_blocks: FullBlocks) -> Bottleneck:
    if full_blocks.is_limited_by_bytes:
        name = answer_clause("resource-block-bytes", size=Count(BATCH_BYTES // 1024))
        more_room = answer_clause("blocks-shrink-entries")
    else:
        name = answer_clause("resource-blocks", count=ledger.scenario.consensus.settings.block_size)
        more_room = answer_clause("blocks-raise-size")

    more_blocks = answer_clause(f"blocks-pace-{full_blocks.pace}")
    periods = full_blocks.periods
    return Bottleneck(
        resource="blocks",
        office="",
        peer=None,
        ledger=ledger.scenario.ledger,
        bandwidth_bps=None,
        name=_add_ledger_name(ledger, name).localize(),
        saturated_us=sum_window_lengths(periods),
        since_us=periods[0][0],
        until_us=periods[-1][1],
        periods=len(periods),
        utilisation=1.0,
        remedy=answer_clause("blocks-remedy", more_room=more_room, more_blocks=more_blocks).localize(),
    )


def _build_bottleneck(ledger: RunFacts, event: Saturated) -> Bottleneck:
    saturated_us = sum_window_lengths(event.periods)
    return Bottleneck(
        resource=event.resource,
        office=event.office,
        peer=event.peer,
        ledger=ledger.scenario.ledger,
        bandwidth_bps=event.bandwidth_bps,
        name=_name_resource(ledger, event).localize(),
        saturated_us=saturated_us,
        since_us=event.periods[0][0],
        until_us=event.periods[-1][1],
        periods=len(event.periods),
        utilisation=event.busy_us / saturated_us,
    )


def _name_resource(ledger: RunFacts, event: Saturated) -> Sentence:
    office = ledger.names.office(event.office)
    bandwidth = _format_bandwidth(event.bandwidth_bps) if event.bandwidth_bps else ""
    peer = ledger.names.office(event.peer) if event.peer else ""
    name = answer_clause(f"resource-{event.resource}", office=office, peer=peer, bandwidth=bandwidth)
    return _add_ledger_name(ledger, name)


def _add_ledger_name(ledger: RunFacts, name: Sentence) -> Sentence:
    if ledger.scenario.ledger:
        return answer_clause("resource-on-ledger", resource=name, ledger=ledger.scenario.ledger)
    return name


def _format_bandwidth(bandwidth_bps: int) -> str:
    unit_bps, symbol = next(unit for unit in _BANDWIDTH_UNITS if bandwidth_bps >= unit[0])
    return f"{format_truncated_number(Fraction(bandwidth_bps, unit_bps))} {symbol}"
