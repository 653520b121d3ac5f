"""V14: all partitions of four offices and one twin over three rounds (Bano et al., Twins, OPODIS 2021).

Five machines have 16 partitions into at most two groups. Three rounds of one leader timeout and four possible first
leaders give 16,384 schedules. Afterwards all links open. Each machine has its own entry, so twins propose different
ones. Honest offices must never fork.

The paper also chooses each round's leader. Here the protocols do, which gives fewer schedules, all of them realistic.

Not here: that too many twins cause a fork (V15).
"""

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import product
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.names import MILLISECOND, SECOND, Micros
from ipchain.simulator.generated_scenarios import generate_office_codes
from ipchain.tools.validation.rows import (
    Extent,
    Progress,
    PublishedMeasurement,
    ValidationRow,
    compare_equal,
    map_in_parallel,
)
from ipchain.tools.validation.running import Running, usual
from ipchain.tools.validation.seats import IsOpen, Lines

Side = frozenset[int]
"""A two-way partition, given as the indices of the machines on the side of machine 0."""

PROTOCOLS: Final = ("pbft", "hotstuff", "tendermint")
_LINKS: Final = Lines(40 * MILLISECOND)
_ROUND_US: Final[Micros] = 5 * SECOND
_SCHEDULE_STRIDE: Final = {"whole": 1, "quick": 251}


def list_partitions(machines: int) -> list[Side]:
    """List all two-way partitions of the machines. The last one has all machines in one group."""
    return [
        frozenset({0, *(index for index in range(1, machines) if bitmask >> index & 1)})
        for bitmask in range(0, 2**machines, 2)
    ]


def does_schedule_fork(
    model: str, members: int, twins: int, rounds: Sequence[Side], round_us: Micros, leads_first: int = 0
) -> bool:
    """Return whether honest offices fork under one partition per round, followed by one fully connected round.

    The first `twins` offices have twins. `leads_first` is the index of the first leader.
    """
    cluster = Running(
        usual(model, first_leader=generate_office_codes(members)[leads_first]), members, _LINKS, twins=twins
    )
    for number, side in enumerate(rounds):
        cluster.connect(number * round_us, build_partition_filter([cluster.places[index] for index in side]))
    cluster.connect(len(rounds) * round_us, lambda _sender, _receiver: True)
    for number, address in enumerate(cluster.places, 1):
        cluster.file(0, number, [address])
    cluster.run((len(rounds) + 1) * round_us)
    return cluster.has_two_ledgers(cluster.places[twins:members])


def build_partition_filter(side: Sequence[str]) -> IsOpen:
    """Build the filter that keeps only those links up that do not cross the partition."""
    return lambda sender, receiver: (sender in side) == (receiver in side)


def rerun(extent: Extent) -> Iterator[ValidationRow | Progress]:
    """Count the schedules that fork the ledger; there must be none."""
    for model in PROTOCOLS:
        if model not in MODELS:
            continue

        cases = tuple(product(range(4), list_partitions(5)))
        work = partial(_count_forks, model=model, stride=_SCHEDULE_STRIDE[extent])
        total_schedules = 0
        total_forks = 0
        for done, (_, counts) in enumerate(map_in_parallel(work, cases, extent), 1):
            schedules, forks = counts
            total_schedules += schedules
            total_forks += forks
            yield Progress(done, len(cases))
        yield compare_equal(f"{model}, forks in {total_schedules:,} schedules", 0, total_forks)


def _count_forks(case: tuple[int, Side], model: str, stride: int) -> tuple[int, int]:
    """Run every `stride`-th schedule with this first leader and first partition. Count those run and those forking."""
    first_leader, first_side = case
    schedules = [(first_side, *later_sides) for later_sides in product(list_partitions(5), repeat=2)][::stride]
    forks = sum(does_schedule_fork(model, 4, 1, rounds, _ROUND_US, first_leader) for rounds in schedules)
    return len(schedules), forks


TWINS: Final = PublishedMeasurement(
    "V14",
    "One office of four runs twice, under every partition",
    "Bano et al., Twins: BFT Systems Made Robust, OPODIS 2021",
    "three rounds, each with one of 16 partitions of five machines, then all together; any of the four may lead first",
    rerun,
)
