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
from ipchain.experiment.generated_scenarios import office_codes
from ipchain.experiment.validation.rows import Extent, Measurement, Row, Standing, equal, over_processors
from ipchain.experiment.validation.running import Running, usual
from ipchain.experiment.validation.seats import IsOpen, Lines
from ipchain.names import MILLISECOND, SECOND, Micros

Side = frozenset[int]
"""The places of the machines that are on the side of the first one."""

PROTOCOLS: Final = ("pbft", "hotstuff", "tendermint")
_LINE: Final = Lines(40 * MILLISECOND)
_ROUND_US: Final[Micros] = 5 * SECOND
_EVERY: Final = {"whole": 1, "quick": 251}


def sides(machines: int) -> list[Side]:
    """All two-way partitions of the machines; the last has all in one group."""
    return [
        frozenset({0, *(place for place in range(1, machines) if chosen >> place & 1)})
        for chosen in range(0, 2**machines, 2)
    ]


def has_two_ledgers(
    model: str, members: int, twins: int, rounds: Sequence[Side], round_us: Micros, leads_first: int = 0
) -> bool:
    """Whether honest offices fork after these partitions and an equally long connected period.

    The first offices have twins. `leads_first` is another office that may lead before them.
    """
    running = Running(usual(model, first_leader=office_codes(members)[leads_first]), members, _LINE, twins=twins)
    for number, side in enumerate(rounds):
        running.connect(number * round_us, within([running.places[place] for place in side]))
    running.connect(len(rounds) * round_us, lambda _sender, _receiver: True)
    for number, place in enumerate(running.places, 1):
        running.file(0, number, [place])
    running.run((len(rounds) + 1) * round_us)
    return running.has_two_ledgers(running.places[twins:members])


def within(together: Sequence[str]) -> IsOpen:
    """The links that do not cross the partition."""
    return lambda sender, receiver: (sender in together) == (receiver in together)


def rerun(extent: Extent) -> Iterator[Row | Standing]:
    """Count the schedules that fork the ledger; there must be none."""
    for model in PROTOCOLS:
        if model in MODELS:
            played, broken = 0, 0
            cases = tuple(product(range(4), sides(5)))
            work = partial(_after_one_parting, model=model, every=_EVERY[extent])
            for done, (_, (count, found)) in enumerate(over_processors(work, cases, extent), 1):
                played, broken = played + count, broken + found
                yield Standing(done, len(cases))
            yield equal(f"{model}, forks in {played:,} schedules", 0, broken)


def _after_one_parting(case: tuple[int, Side], model: str, every: int) -> tuple[int, int]:
    """Count all schedules, and the forking ones, that begin with this leader and partition."""
    leads_first, first = case
    schedules = [(first, *others) for others in product(sides(5), repeat=2)][::every]
    broken = (has_two_ledgers(model, 4, 1, rounds, _ROUND_US, leads_first) for rounds in schedules)
    return len(schedules), sum(broken)


TWINS: Final = Measurement(
    "V14",
    "One office of four runs twice, under every partition",
    "Bano et al., Twins: BFT Systems Made Robust, OPODIS 2021",
    "three rounds, each with one of 16 partitions of five machines, then all together; any of the four may lead first",
    rerun,
)
