"""V16: one Byzantine replica of four mutates messages, under random partitions (Winter et al., ByzzFuzz, 2023).

A test draws rounds with a partition and rounds in which the liar changes its messages to some receivers. A small
mutation changes the view or sequence by one, or swaps the request. Other mutations are arbitrary. The liar signs them
all.

The paper counts the failures that 200 tests of each kind found in a faulty PBFT. Ours must have none. With a planted
bug, small mutations find it more often, as published.

Not here: mutations of view changes and checkpoints.
"""

from collections.abc import Iterator
from functools import partial
from itertools import product
from typing import Final, Literal

from ipchain.consensus.core import Message
from ipchain.consensus.pbft.messages import CommitVote, Prepare, PrePrepare
from ipchain.consensus.pbft.statements import COMMIT, PRE_PREPARE, PREPARE, PURPOSE, vote_statement
from ipchain.experiment.validation.rows import Extent, Measurement, Row, equal, over_processors
from ipchain.experiment.validation.running import Running, usual
from ipchain.experiment.validation.seats import Lines, entry
from ipchain.experiment.validation.twins import sides, within
from ipchain.identity.keys import Signer
from ipchain.ledger.block import Batch
from ipchain.names import MILLISECOND, SECOND, Digest, Micros, OfficeId
from ipchain.random_streams import RandomStream

Scope = Literal["small", "any"]

TESTS: Final = {"whole": 200, "quick": 8}

_ROUND_US: Final[Micros] = 40 * MILLISECOND
_ROUNDS: Final = 8
_KINDS: Final = {PrePrepare: PRE_PREPARE, Prepare: PREPARE, CommitVote: COMMIT}


class Liar:
    """Mutates the messages to some offices in some rounds."""

    def __init__(self, chance: RandomStream, signer: Signer, rounds: frozenset[int], scope: Scope) -> None:
        self._chance = chance
        self._signer = signer
        self._rounds = rounds
        self._scope = scope
        self._other = Batch(signer.office, 1, (entry(99),))

    def __call__(self, now: Micros, place: OfficeId, _receiver: OfficeId, message: Message) -> Message:
        """What this receiver gets."""
        lies = place == self._signer.office and now // _ROUND_US in self._rounds and self._chance.below(2)
        if not lies or not isinstance(message, PrePrepare | Prepare | CommitVote):
            return message
        field = ("view", "sequence", "digest")[self._chance.below(3)]
        view = self._changed(message.view) if field == "view" else message.view
        sequence = self._changed(message.sequence) if field == "sequence" else message.sequence
        digest = self._request() if field == "digest" else message.digest
        signature = self._signer.sign(PURPOSE, vote_statement(_KINDS[type(message)], view, sequence, digest))
        if isinstance(message, PrePrepare):
            batch = self._other if field == "digest" else message.batch
            return PrePrepare(view, sequence, digest, signature, batch)
        return type(message)(view, sequence, digest, signature)

    def _changed(self, number: int) -> int:
        if self._scope == "any":
            return self._chance.below(1_000_000)
        return max(0, number + (1, -1)[self._chance.below(2)])

    def _request(self) -> Digest:
        if self._scope == "small":
            return self._other.digest
        return Digest(self._chance.below(2**48).to_bytes(32, "big"))


def forks(seed: int, parted: int, lied: int, scope: Scope) -> bool:
    """Whether honest replicas have different blocks at one height after a test with so many rounds of each kind."""
    chance = RandomStream(seed, f"lies:{parted}:{lied}:{scope}")
    running = Running(usual("pbft"), 4, Lines(_ROUND_US), seed=seed)
    rounds = frozenset(chance.sample(range(_ROUNDS), lied))
    running.lie(running.places[0], lambda signer: Liar(chance, signer, rounds, scope))
    for number in sorted(chance.sample(range(_ROUNDS), parted)):
        side = sides(4)[chance.below(8)]
        running.connect(number * _ROUND_US, within([running.places[place] for place in side]))
        running.connect((number + 1) * _ROUND_US - 1, lambda _one, _other: True)
    for number in (1, 2, 3):
        running.file((number - 1) * 2 * _ROUND_US, number)
    running.run(15 * SECOND)
    return running.has_two_ledgers(running.places[1:])


def rerun(extent: Extent) -> Iterator[Row]:
    """Every number of rounds of each kind, with small lies and with any."""
    cases: tuple[tuple[Scope, int, int], ...] = tuple(product(("small", "any"), (1, 2), (0, 1, 2)))
    for (scope, lied, parted), found in over_processors(partial(_parted, tests=TESTS[extent]), cases, extent):
        yield equal(f"{scope} lies in {lied}, partitions in {parted} rounds: forks", 0, found)


def _parted(case: tuple[Scope, int, int], tests: int) -> int:
    scope, lied, parted = case
    return sum(forks(seed, parted, lied, scope) for seed in range(tests))


SMALL_LIES: Final = Measurement(
    "V16",
    "PBFT: one of four lies a little",
    "Winter et al., Randomized Testing of Byzantine Fault Tolerant Algorithms, OOPSLA 2023",
    "the liar changes a field of what it tells some others, and signs it; 200 tests of each kind",
    rerun,
)
