"""The hash chain over the records of a store, which detects and locates damage on the disk.

Every record has a position (its `place`: 1, 2, 3, ...), a kind, a digest of its bytes and a *chain value*: the hash of
the previous chain value, position, kind and digest. The first chain value is derived from the identity of the store, so
a file of another office, network or key never verifies. Digest and chain value are stored twice, so `check_chain`
usually finds the exact hash of a damaged record.
The hash is BLAKE2b-128. It detects disk errors, not an attacker who rewrites every copy; data for peers is signed.
Not here: SQL (`node.storage.tables`), and what a finding means (`diagnosis`).
"""

from collections.abc import Iterable, Iterator
from hashlib import blake2b
from typing import Final, Literal, NamedTuple

from msgspec import Struct

from ipchain.foundation.encoding import encode
from ipchain.foundation.names import OfficeId

RecordKind = Literal["safety", "log"]
"""`safety`: a record, such as a vote, that only this node holds. `log`: data that peers hold too."""

KIND_CODES: Final[dict[RecordKind, int]] = {"log": 0, "safety": 1}

DIGEST_BYTES: Final = 16


class StoreIdentity(Struct, frozen=True):
    """Identifies the owner of a store. A node that is readmitted gets a new consensus key, and with it a new store.

    `former_keys` are the office's earlier consensus keys. A store of one of them continues if it has recorded
    `consensus_key`: the key was then set on the ledger, and the office has kept its votes.
    """

    network: str
    office: OfficeId
    consensus_key: bytes
    former_keys: tuple[bytes, ...] = ()

    @property
    def former_geneses(self) -> tuple[bytes, ...]:
        """The `genesis` of a store under each of the `former_keys`."""
        return tuple(StoreIdentity(self.network, self.office, key).genesis for key in self.former_keys)

    @property
    def genesis(self) -> bytes:
        """The chain value before the first record, 16 bytes."""
        owner = encode((self.network, self.office, self.consensus_key))
        return blake2b(owner, digest_size=DIGEST_BYTES, person=b"ipchain/store/1").digest()


class RecordLink(NamedTuple):
    """The position, kind and digest of a record, with the chain values `before` it and after it (`chain`)."""

    position: int
    kind: int
    digest: bytes
    before: bytes
    chain: bytes


class RecordRow(NamedTuple):
    """A row of the record table as read. A value of the wrong type is empty or -1. `before` is a chain value."""

    position: int
    kind: int
    body: bytes
    digest: bytes
    before: bytes


class HashCopyRow(NamedTuple):
    """A row of the table that holds the second copy of a record's hashes, as read."""

    position: int
    kind: int
    digest: bytes
    chain: bytes


class RowPair(NamedTuple):
    """The rows of both tables at one position; None if a row is missing.

    `written` is the record itself, and `kept` the second copy of its hashes.
    """

    position: int
    written: RecordRow | None
    kept: HashCopyRow | None


class DamagedRecord(NamedTuple):
    """A record whose bytes are not, or not provably, what was written.

    `digest` is the exact hash of what was written. It is None if no copy of it is proven; then nothing can repair it.
    """

    position: int
    kind: int | None
    digest: bytes | None
    before: bytes
    chain: bytes

    @property
    def may_be_safety_record(self) -> bool:
        """Whether the record was, or may have been, a safety record."""
        return self.kind != 0


class HashRepair(NamedTuple):
    """A record whose bytes are intact, while a copy of its hashes is damaged. `correct_link` has the right hashes."""

    correct_link: RecordLink
    body: bytes


CHECKPOINT_INTERVAL: Final = 256
"""The interval of chain values kept in memory, so that a read need not start at the first record."""


class ChainCheck(Struct):
    """The result of `check_chain`."""

    head: bytes
    """The chain value of the last record, for the next record to build on."""
    last_position: int
    bodies: list[bytes | None] | None = []
    """The verified bytes of each record in order, with None for a faulty one. None if the bodies were not requested."""
    faults: list[DamagedRecord] = []
    hash_repairs: list[HashRepair] = []
    checkpoints: dict[int, bytes] = {}
    """Checkpoints: the chain value at the start of the check and at every `CHECKPOINT_INTERVAL`-th place."""
    chain_at_witness: bytes | None = None
    """The chain value at the place that the witness names; None if the check did not reach it."""

    @property
    def valid_prefix(self) -> tuple[bytes, ...]:
        """The records before the first fault. Requires `with_bodies`."""
        assert self.bodies is not None
        valid_bodies: list[bytes] = []
        for body in self.bodies:
            if body is None:
                break
            valid_bodies.append(body)
        return tuple(valid_bodies)

    @property
    def valid_prefix_length(self) -> int:
        """The number of records before the first fault."""
        return self.faults[0].position - 1 if self.faults else self.last_position

    def append_body(self, body: bytes | None) -> None:
        """Append the bytes of the next record, or None for a faulty one."""
        if self.bodies is not None:
            self.bodies.append(body)

    def truncate_from(self, first_place: int) -> None:
        """Forget everything from this faulty position on, because the store is truncated there."""
        new_head = next(fault.before for fault in self.faults if fault.position == first_place)
        if self.bodies is not None:
            del self.bodies[first_place - 1 :]
        self.faults = [fault for fault in self.faults if fault.position < first_place]
        self.hash_repairs = [repair for repair in self.hash_repairs if repair.correct_link.position < first_place]
        self.checkpoints = {place: chain for place, chain in self.checkpoints.items() if place < first_place}
        self.last_position = first_place - 1
        self.head = new_head

    @property
    def damaged_tail_start(self) -> int | None:
        """The position at which the final run of faulty records begins; None if the last record is valid."""
        tail_start = None
        expected_place = self.last_position
        for fault in reversed(self.faults):
            if fault.position != expected_place:
                break
            tail_start = fault.position
            expected_place = fault.position - 1
        return tail_start


def digest_of_body(body: bytes) -> bytes:
    """Return the BLAKE2b-128 hash of a record's bytes."""
    return blake2b(body, digest_size=DIGEST_BYTES, person=b"ipchain/record/1").digest()


def compute_chain_value(previous_chain: bytes, place: int, kind: int, digest: bytes) -> bytes:
    """Compute the chain value of a record from the previous one. Requires place >= 1 and a kind of 0 or 1."""
    return blake2b(
        b"%b%b%c%b" % (previous_chain, place.to_bytes(8, "big"), kind, digest),
        digest_size=DIGEST_BYTES,
        person=b"ipchain/chain/1",
    ).digest()


def seal_record(previous_chain: bytes, place: int, kind: int, body: bytes) -> RecordLink:
    """Hash a record and link it to the previous chain value."""
    digest = digest_of_body(body)
    return RecordLink(place, kind, digest, previous_chain, compute_chain_value(previous_chain, place, kind, digest))


def check_chain(
    entries: Iterable[RowPair],
    start: bytes,
    *,
    after: int = 0,
    witness: tuple[int, bytes] | None = None,
    with_bodies: bool = True,
) -> ChainCheck:
    """Verify the records from position `after` + 1 on; `start` is the chain value at `after`.

    `witness` is a place and its expected chain value. Without `with_bodies` the records are not kept in memory.
    """
    result = ChainCheck(head=start, last_position=after, bodies=[] if with_bodies else None, checkpoints={after: start})
    witness_place, witness_chain = witness or (-1, b"")
    if witness_place == after:
        result.chain_at_witness = start

    for entry, next_entry in _pair_with_next(entries):
        chain = _verify_record(entry, result.head)
        if chain is None:
            witnessed_chain = witness_chain if entry.position == witness_place else None
            stored_chains = _list_stored_chain_values(entry, next_entry, witnessed_chain)
            chain = _classify_damage(entry, stored_chains, result)
        else:
            assert entry.written is not None
            result.append_body(entry.written.body)

        result.head = chain
        result.last_position = entry.position
        if entry.position % CHECKPOINT_INTERVAL == 0:
            result.checkpoints[entry.position] = chain
        if entry.position == witness_place:
            result.chain_at_witness = chain
    return result


def _pair_with_next(entries: Iterable[RowPair]) -> Iterator[tuple[RowPair, RowPair | None]]:
    previous: RowPair | None = None
    for entry in entries:
        if previous is not None:
            yield previous, entry
        previous = entry
    if previous is not None:
        yield previous, None


def _verify_record(entry: RowPair, previous_chain: bytes) -> bytes | None:
    """Return the record's chain value if both copies agree with its bytes and with the chain so far; else None."""
    row = entry.written
    second_copy = entry.kept
    if row is None or second_copy is None:
        return None
    if row.before != previous_chain or row.kind != second_copy.kind or row.kind not in {0, 1}:
        return None
    if not digest_of_body(row.body) == row.digest == second_copy.digest:
        return None
    chain = compute_chain_value(previous_chain, entry.position, row.kind, row.digest)
    return chain if chain == second_copy.chain else None


def _list_stored_chain_values(entry: RowPair, next_entry: RowPair | None, witnessed_chain: bytes | None) -> list[bytes]:
    """List the stored copies of the record's chain value. The one that later records depend on comes first."""
    chains = []
    if next_entry is not None and next_entry.written is not None:
        chains.append(next_entry.written.before)
    if entry.kept is not None:
        chains.append(entry.kept.chain)
    if witnessed_chain is not None:
        chains.append(witnessed_chain)
    return [chain for chain in chains if len(chain) == DIGEST_BYTES]


def _classify_damage(entry: RowPair, stored_chains: list[bytes], result: ChainCheck) -> bytes:
    """Add an inconsistent record to `result`, as a hash repair or a fault. Return the chain value to continue with."""
    previous_chain = result.head
    proven_link = _find_proven_link(entry, previous_chain, stored_chains)
    if proven_link is None:
        chain = stored_chains[0] if stored_chains else previous_chain
        result.faults.append(DamagedRecord(entry.position, None, None, previous_chain, chain))
        result.append_body(None)
        return chain

    if entry.written is not None and digest_of_body(entry.written.body) == proven_link.digest:
        result.hash_repairs.append(HashRepair(proven_link, entry.written.body))
        result.append_body(entry.written.body)
    else:
        fault = DamagedRecord(entry.position, proven_link.kind, proven_link.digest, previous_chain, proven_link.chain)
        result.faults.append(fault)
        result.append_body(None)
    return proven_link.chain


def _find_proven_link(entry: RowPair, previous_chain: bytes, stored_chains: list[bytes]) -> RecordLink | None:
    """Find the kind and digest that lead from the previous chain value to a stored one; None if no copy has them."""
    digests: list[bytes] = []
    if entry.written is not None:
        digests += [entry.written.digest, digest_of_body(entry.written.body)]
    if entry.kept is not None:
        digests.append(entry.kept.digest)

    for digest in digests:
        for kind in (1, 0):
            chain = compute_chain_value(previous_chain, entry.position, kind, digest)
            if chain in stored_chains:
                return RecordLink(entry.position, kind, digest, previous_chain, chain)
    return None
