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
from ipchain.experiment.validation.rows import Extent, Measurement, Row, equal, over_processors
from ipchain.experiment.validation.running import Running, usual
from ipchain.experiment.validation.seats import Lines
from ipchain.experiment.validation.twins import has_two_ledgers, sides
from ipchain.names import MILLISECOND, SECOND

Outcome = Literal["goes on", "stalls"]
Ledgers = Literal["one ledger", "two ledgers"]

CRASHES: Final[dict[tuple[str, int, int], Outcome]] = {
    **{
        (model, members, crashed): "goes on" if 2 * crashed < members else "stalls"
        for model in ("raft", "authority")
        for members, crashed in ((3, 1), (3, 2), (5, 2), (5, 3))
    },
    **{
        (model, members, crashed): "goes on" if 3 * crashed < members else "stalls"
        for model in ("pbft", "hotstuff", "tendermint")
        for members, crashed in ((4, 1), (4, 2), (7, 2), (7, 3))
    },
}
"""By protocol, offices, and how many of them crash, the leader among them."""

LIES: Final[dict[tuple[str, int, int], Ledgers]] = {
    ("raft", 3, 1): "two ledgers",
    **{
        (model, members, twins): "one ledger" if 3 * twins < members else "two ledgers"
        for model in ("pbft", "hotstuff", "tendermint")
        for members, twins in ((3, 1), (4, 1), (4, 2), (5, 1), (6, 1), (7, 2), (7, 3), (8, 2))
    },
    ("tendermint", 3, 1): "one ledger",
}
"""By protocol, offices, and how many of them run twice. Among three, Tendermint asks all for more than two thirds."""

_QUICK: Final = ((3, 1), (4, 1), (4, 2))
_LINE: Final = Lines(40 * MILLISECOND)


def after_crashes(model: str, members: int, crashed: int) -> Outcome:
    """The outcome for an entry submitted after the crashes."""
    running = Running(usual(model), members, _LINE)
    for place in running.places[:crashed]:
        running.crash(5 * SECOND, place)
    running.file(2 * SECOND, 1)
    running.file(6 * SECOND, 2)
    running.run(120 * SECOND)
    return "goes on" if any(2 in decision.entries for decision in running.decisions) else "stalls"


def under_lies(case: tuple[str, int, int]) -> Ledgers:
    """The worst outcome over all two-way partitions, by protocol, offices and twins."""
    model, members, twins = case
    parted = any(has_two_ledgers(model, members, twins, [side], 20 * SECOND) for side in sides(members + twins))
    return "two ledgers" if parted else "one ledger"


def rerun(extent: Extent) -> Iterator[Row]:
    """Crashes first, then lies."""
    for (model, members, crashed), expected in CRASHES.items():
        if model in MODELS and (extent == "whole" or (members, crashed) in _QUICK):
            yield equal(f"{model}, {crashed} of {members} crash", expected, after_crashes(model, members, crashed))
    cases = [case for case in LIES if case[0] in MODELS and (extent == "whole" or case[1:] in _QUICK)]
    for (model, members, twins), ours in over_processors(under_lies, cases, extent):
        yield equal(f"{model}, {twins} of {members} lie", LIES[model, members, twins], ours)


RESILIENCE: Final = Measurement(
    "V15",
    "How many failures a protocol tolerates",
    "the bounds proved in each protocol's paper; twins as in Bano et al., OPODIS 2021",
    "offices crash permanently, or run twice with the same keys under every two-way partition",
    rerun,
)
