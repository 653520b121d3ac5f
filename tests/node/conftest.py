"""Fixtures that several tests of running offices use."""

import pytest

from ipchain.ledger.block import Batch
from ipchain.office.mempool import Mempool
from tests.support.node.deposit_desk import TEXT, Desk
from tests.support.node.forked_command import fork_or_spawn
from tests.support.node.node_network import open_network


@pytest.fixture
def censored(monkeypatch):
    """The references that every leader leaves out of its batches."""
    references = {"first"}
    next_batch = Mempool.next_batch

    def propose(mempool, now, limit):
        batch = next_batch(mempool, now, limit)
        entries = batch and tuple(entry for entry in batch.entries if entry.content.reference not in references)
        return Batch(batch.proposer, batch.proposed_at, entries) if entries else None

    monkeypatch.setattr(Mempool, "next_batch", propose)
    return references


@pytest.fixture
def desk(request, secured, tmp_path, capsys, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "recipe.txt").write_text(TEXT, encoding="utf-8")
    with open_network(tmp_path, getattr(request, "param", ("EM",)), secured=secured) as network:
        yield Desk(network, capsys)


@pytest.fixture
def forked_starts(monkeypatch):
    """Fork the offices, gateways and commands of a campaign: their imports would be most of the test."""
    monkeypatch.setattr("subprocess.Popen", fork_or_spawn)
