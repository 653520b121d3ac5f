"""V16: one Byzantine replica of four mutates messages, under random partitions (Winter et al., ByzzFuzz, 2023).

Each test draws some rounds with a partition, and some in which the Byzantine replica mutates its messages to some
receivers. A small-scope mutation changes the view or sequence number by one, or swaps the request. Any-scope mutations
are arbitrary. The Byzantine replica signs them all.

The paper counts the failures that 200 tests of each kind found in a faulty PBFT. Ours must have none. With a planted
bug, small-scope mutations find it more often, as published.

Not tested: mutations of view changes and checkpoints.
"""

from collections.abc import Iterator
from functools import partial
from itertools import product
from typing import Final, Literal

from ipchain.consensus.core import Message
from ipchain.consensus.pbft.messages import Commit, Prepare, PrePrepare
from ipchain.consensus.pbft.statements import COMMIT, PRE_PREPARE, PREPARE, PURPOSE, vote_statement
from ipchain.foundation.names import MILLISECOND, SECOND, Digest, Micros, OfficeId
from ipchain.foundation.random_streams import RandomStream
from ipchain.identity.keys import Signer
from ipchain.ledger.block import Batch
from ipchain.tools.validation.rows import (
    Extent,
    PublishedMeasurement,
    ValidationRow,
    compare_equal,
    map_in_parallel,
)
from ipchain.tools.validation.running import Running, usual
from ipchain.tools.validation.seats import Lines, entry
from ipchain.tools.validation.twins import build_partition_filter, list_partitions

Scope = Literal["small", "any"]

TESTS: Final = {"whole": 200, "quick": 8}

_ROUND_US: Final[Micros] = 40 * MILLISECOND
_ROUNDS: Final = 8
_PHASES: Final = {PrePrepare: PRE_PREPARE, Prepare: PREPARE, Commit: COMMIT}


class MessageMutator:
    """A Byzantine replica's `Tamper`: in the given rounds, it mutates each message with probability one half."""

    def __init__(self, rng: RandomStream, signer: Signer, rounds: frozenset[int], scope: Scope) -> None:
        self._rng = rng
        self._signer = signer
        self._rounds = rounds
        self._scope = scope
        self._forged_batch = Batch(signer.office, 1, (entry(99),))

    def __call__(self, now: Micros, sender: OfficeId, _receiver: OfficeId, message: Message) -> Message:
        """Return the message that this receiver gets."""
        if sender != self._signer.office or now // _ROUND_US not in self._rounds:
            return message
        should_mutate = self._rng.below(2)
        if not should_mutate or not isinstance(message, PrePrepare | Prepare | Commit):
            return message

        field = ("view", "sequence", "digest")[self._rng.below(3)]
        view = self._mutate_number(message.view) if field == "view" else message.view
        sequence = self._mutate_number(message.sequence) if field == "sequence" else message.sequence
        digest = self._mutate_digest() if field == "digest" else message.digest
        signature = self._signer.sign(PURPOSE, vote_statement(_PHASES[type(message)], view, sequence, digest))
        if isinstance(message, PrePrepare):
            batch = self._forged_batch if field == "digest" else message.batch
            return PrePrepare(view, sequence, digest, signature, batch)
        return type(message)(view, sequence, digest, signature)

    def _mutate_number(self, number: int) -> int:
        if self._scope == "any":
            return self._rng.below(1_000_000)
        return max(0, number + (1, -1)[self._rng.below(2)])

    def _mutate_digest(self) -> Digest:
        if self._scope == "small":
            return self._forged_batch.digest
        return Digest(self._rng.below(2**48).to_bytes(32, "big"))


def has_fork(seed: int, partitioned_rounds: int, byzantine_rounds: int, scope: Scope) -> bool:
    """Run one test with these numbers of faulty rounds, and return whether the honest replicas forked."""
    rng = RandomStream(seed, f"lies:{partitioned_rounds}:{byzantine_rounds}:{scope}")
    cluster = Running(usual("pbft"), 4, Lines(_ROUND_US), seed=seed)
    rounds = frozenset(rng.sample(range(_ROUNDS), byzantine_rounds))
    cluster.lie(cluster.places[0], lambda signer: MessageMutator(rng, signer, rounds, scope))

    for round_number in sorted(rng.sample(range(_ROUNDS), partitioned_rounds)):
        side = list_partitions(4)[rng.below(8)]
        cluster.connect(round_number * _ROUND_US, build_partition_filter([cluster.places[index] for index in side]))
        cluster.connect((round_number + 1) * _ROUND_US - 1, lambda _sender, _receiver: True)

    for number in (1, 2, 3):
        cluster.file((number - 1) * 2 * _ROUND_US, number)
    cluster.run(15 * SECOND)
    return cluster.has_two_ledgers(cluster.places[1:])


def rerun(extent: Extent) -> Iterator[ValidationRow]:
    """Count the forks for each mutation scope and each number of faulty rounds. There must be none."""
    cases: tuple[tuple[Scope, int, int], ...] = tuple(product(("small", "any"), (1, 2), (0, 1, 2)))
    for case, fork_count in map_in_parallel(partial(_count_forks, tests=TESTS[extent]), cases, extent):
        scope, byzantine_rounds, partitioned_rounds = case
        label = f"{scope} mutations in {byzantine_rounds}, partitions in {partitioned_rounds} rounds: forks"
        yield compare_equal(label, 0, fork_count)


def _count_forks(case: tuple[Scope, int, int], tests: int) -> int:
    scope, byzantine_rounds, partitioned_rounds = case
    return sum(has_fork(seed, partitioned_rounds, byzantine_rounds, scope) for seed in range(tests))


MESSAGE_MUTATIONS: Final = PublishedMeasurement(
    "V16",
    "PBFT: small message mutations by one Byzantine node of four",
    "Winter et al., Randomized Testing of Byzantine Fault Tolerant Algorithms, OOPSLA 2023",
    "the Byzantine node changes a field in its messages to some others, and signs it; 200 tests of each kind",
    rerun,
)
