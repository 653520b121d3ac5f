"""The fields that the digests of batches and blocks cover."""

import pytest
from msgspec.structs import replace

from ipchain.foundation.encoding import decode, encode
from ipchain.ledger.block import GENESIS, Batch, Block, compute_batch_digest
from ipchain.ledger.merkle import compute_merkle_root
from ipchain.ledger.transaction import SignedTransaction
from tests.support.ledger.sample_blocks import batch, chain_of, entry


def test_a_batch_is_named_by_proposer_moment_and_the_root_of_its_entries():
    one = batch(1, 2, 3)

    assert one.entries_root == compute_merkle_root([entry(number).body for number in (1, 2, 3)])
    assert one.digest == compute_batch_digest("EM", 1_000, one.entries_root)


@pytest.mark.parametrize(
    "other",
    [batch(1, 2), batch(2, 1, 3), batch(1, 2, 3, proposer="RU"), batch(1, 2, 3, at=1_001), batch(1, 2, 3, 3), batch()],
)
def test_every_change_of_a_batch_gives_another_name(other):
    assert other.digest != batch(1, 2, 3).digest


def test_signatures_are_not_in_the_name_of_a_batch():
    """Two valid signatures of one entry must not make two decisions of one."""
    one = batch(1)
    other = Batch("EM", 1_000, (SignedTransaction(one.entries[0].body, bytes(64)),))

    assert one.digest == other.digest


def test_every_field_of_a_header_is_in_the_name_of_the_block():
    header = chain_of(batch(1)).get_block(1).header
    changes = {"height": 2, "entry_count": 9, "time": 5, "previous": bytes(32), "batch": bytes(32)}
    changes |= {"entries_root": bytes(32), "state_root": bytes(32)}

    assert changes.keys() == set(header.__struct_fields__)
    assert len({header.digest, *(replace(header, **{field: value}).digest for field, value in changes.items())}) == 8


def test_a_block_comes_back_from_its_bytes_with_the_same_names():
    block = chain_of(batch(1, 2)).get_block(1)
    read = decode(encode(block), Block)

    assert read == block
    assert read.header.digest == block.header.digest
    assert read.batch.digest == block.batch.digest


def test_the_ledger_begins_at_a_name_no_block_has():
    assert len(GENESIS) == 32
    assert chain_of(batch()).get_block(1).header.previous == GENESIS
