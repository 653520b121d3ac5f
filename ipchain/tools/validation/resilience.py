"""V15: each protocol tolerates the number of faults that its paper proves, and not one more.

Crashes: at the bound entries are still decided; above it none is.
Byzantine faults: some offices run twice, with the same keys and different entries. The machines are partitioned in
every possible way and then reconnected. Honest offices must never fork. With one more twin some partition must fork
them, which shows that the search works.

Not here: partitions that change between rounds (V14).
"""

from collections.abc import Iterator
from typing import Final, Literal

from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.names import MILLISECOND, SECOND
from ipchain.tools.validation.rows import (
    Extent,
    PublishedMeasurement,
    ValidationRow,
    compare_equal,
    map_in_parallel,
)
from ipchain.tools.validation.running import Running, usual
from ipchain.tools.validation.seats import Lines
from ipchain.tools.validation.twins import does_schedule_fork, list_partitions

Outcome = Literal["goes on", "stalls"]
Ledgers = Literal["one ledger", "two ledgers"]

_CFT_PROTOCOLS: Final = ("raft", "authority")
_BFT_PROTOCOLS: Final = ("pbft", "hotstuff", "tendermint")

_CFT_CRASH_OUTCOMES: Final[dict[tuple[str, int, int], Outcome]] = {
    (model, members, crashed): "goes on" if 2 * crashed < members else "stalls"
    for model in _CFT_PROTOCOLS
    for members, crashed in ((3, 1), (3, 2), (5, 2), (5, 3))
}
_BFT_CRASH_OUTCOMES: Final[dict[tuple[str, int, int], Outcome]] = {
    (model, members, crashed): "goes on" if 3 * crashed < members else "stalls"
    for model in _BFT_PROTOCOLS
    for members, crashed in ((4, 1), (4, 2), (7, 2), (7, 3))
}

CRASH_OUTCOMES: Final[dict[tuple[str, int, int], Outcome]] = _CFT_CRASH_OUTCOMES | _BFT_CRASH_OUTCOMES
"""The expected outcome by protocol, cluster size and number of crashed offices, which include the leader."""

BYZANTINE_OUTCOMES: Final[dict[tuple[str, int, int], Ledgers]] = {
    ("raft", 3, 1): "two ledgers",
    **{
        (model, members, twins): "one ledger" if 3 * twins < members else "two ledgers"
        for model in _BFT_PROTOCOLS
        for members, twins in ((3, 1), (4, 1), (4, 2), (5, 1), (6, 1), (7, 2), (7, 3), (8, 2))
    },
    ("tendermint", 3, 1): "one ledger",
}
"""The expected outcome by protocol, cluster size and number of twins.

Tendermint's quorum is more than two thirds, so with three offices it needs all of them and cannot fork.
"""

_QUICK_CASES: Final = ((3, 1), (4, 1), (4, 2))
_LINKS: Final = Lines(40 * MILLISECOND)


def run_with_crashes(model: str, members: int, crashed: int) -> Outcome:
    """Crash the first offices, and return whether an entry submitted afterwards is still decided."""
    cluster = Running(usual(model), members, _LINKS)
    for address in cluster.places[:crashed]:
        cluster.crash(5 * SECOND, address)
    cluster.file(2 * SECOND, 1)
    cluster.file(6 * SECOND, 2)
    cluster.run(120 * SECOND)
    return "goes on" if any(2 in decision.entries for decision in cluster.decisions) else "stalls"


def run_with_twins(case: tuple[str, int, int]) -> Ledgers:
    """Return the worst outcome over all two-way partitions. `case` is the protocol, cluster size and twin count."""
    model, members, twins = case
    has_fork = any(
        does_schedule_fork(model, members, twins, [side], 20 * SECOND) for side in list_partitions(members + twins)
    )
    return "two ledgers" if has_fork else "one ledger"


def rerun(extent: Extent) -> Iterator[ValidationRow]:
    """Check the crash cases, and then the Byzantine cases."""
    for (model, members, crashed), expected in CRASH_OUTCOMES.items():
        if model in MODELS and (extent == "whole" or (members, crashed) in _QUICK_CASES):
            yield compare_equal(
                f"{model}, {crashed} of {members} crash", expected, run_with_crashes(model, members, crashed)
            )

    cases = [
        case for case in BYZANTINE_OUTCOMES if case[0] in MODELS and (extent == "whole" or case[1:] in _QUICK_CASES)
    ]
    for (model, members, twins), outcome in map_in_parallel(run_with_twins, cases, extent):
        yield compare_equal(
            f"{model}, {twins} of {members} Byzantine", BYZANTINE_OUTCOMES[model, members, twins], outcome
        )


RESILIENCE: Final = PublishedMeasurement(
    "V15",
    "How many failures a protocol tolerates",
    "the bounds proved in each protocol's paper; twins as in Bano et al., OPODIS 2021",
    "offices crash permanently, or run twice with the same keys under every two-way partition",
    rerun,
)
