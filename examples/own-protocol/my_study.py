"""A check, a metric, a governance rule, a load and a delay model."""

from math import isqrt

from ipchain.extend import SECOND, events


class PrimaryFirst:
    """No office commits a block before its proposer."""

    watches = (events.BlockCommitted, events.OfficeStarted)

    def __init__(self):
        self.heights = {}

    def observe(self, now, event):
        self.heights[event.office] = event.height
        if isinstance(event, events.BlockCommitted):
            held = self.heights[event.proposer]
            assert held >= event.height, f"{event.office} commits block {event.height}; {event.proposer} has {held}"


def all_served(trace):
    """Every office gets an entry onto the ledger."""
    offices = {event.office for _, event in trace if isinstance(event, events.OfficeStarted)}
    served = {event.signer for _, event in trace if isinstance(event, events.EntryExecuted)}
    assert offices <= served, f"nothing of {sorted(offices - served)}"


class BlockSize:
    """Entries in a block, at its proposer."""

    unit = "entries"
    watches = (events.BlockCommitted,)

    def observe(self, now, event):
        return len(event.entries) if event.office == event.proposer and event.entries else None


def square_root(weights):
    """Votes grow with the square root of an office's weight."""
    return {office: isqrt(weight) for office, weight in weights.items()}


def bursts(load, size=5):
    """Filings come several at once, at a random moment of each period."""
    period_us = int(size * SECOND / load.rate)
    for begins in range(load.from_us, load.until_us, period_us):
        yield from [begins + load.random.below(period_us)] * size


def spikes(link, random):
    """One message in twenty takes five times as long."""
    return link.delay_us * (5 if random.happens(1, 20) else 1)
