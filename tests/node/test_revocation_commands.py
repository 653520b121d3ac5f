"""Revocation at running offices and through the consortium file, in a network with observers."""

import asyncio
from types import SimpleNamespace

import pytest

from ipchain.cli.offices.key_changes import KeyChangeWatcher, _submit, _wait_for_outcome
from ipchain.errors import UsageError
from ipchain.identity.key_changes import KeyRevocation
from ipchain.identity.key_history import REASONS
from ipchain.interop.consortium_keys import parse_keys_file
from ipchain.node.control_messages import RequestAccepted
from tests.support.node.key_commands import files, rotate, typed
from tests.support.node.node_network import PATIENCE_S, open_network, until
from tests.support.wording.sentences import mentions

OFFICES = ("AU", "EM", "RU", "JP", "KR")
CONSORTIUM = ("--consortium", "consortium.yaml")
CHANGE = "EM-event-change.yaml"


def open_with_observers(folder):
    return open_network(folder, OFFICES, "{protocol: raft, validators: [AU, EM, RU]}")


def succeed(network, *words):
    result = typed(network, *words)
    assert result.returncode == 0, result.stderr
    return result.stdout


def collect_signatures(network, *signers):
    if not (network.folder / CHANGE).exists():
        succeed(network, "node", "revoke", "EM", "event", *CONSORTIUM)
    for office in signers:
        succeed(network, "node", "agree", office, CHANGE, "--keys", f"keys/{office}", "--test-keys", *CONSORTIUM)


def renew(network, *words, after=0):
    return typed(network, "consortium", "renew", "consortium.yaml", CHANGE, "--after", str(after), *words)


@pytest.mark.slow
def test_an_office_does_not_start_with_a_revocation_that_its_ledger_refuses(tmp_path):
    with open_with_observers(tmp_path) as network:
        collect_signatures(network, "JP", "KR")
        assert renew(network, "--members", "JP,XX").returncode == 2
        assert renew(network, "--members", "EM, JP, KR").returncode == 0
        assert network.start("AU").wait(PATIENCE_S) == 4
        assert mentions(network.log("AU"), "event key of EM", "--members AU,EM,RU")


@pytest.mark.slow
def test_a_theft_contests_the_entries_before_and_after_a_rotation(tmp_path):
    with open_network(tmp_path, ("AU", "EM")) as network:
        for office in network.offices:
            network.start(office)
        files(network, 1)
        assert rotate(network).returncode == 0
        files(network, 2)
        recovery = ("--recovery", "keys/EM")
        revoke = ("node", "revoke", "EM", "event", *CONSORTIUM, *recovery, "--test-keys", "--contested-after", "0")

        succeed(network, *revoke)  # names the first key, because the file lacks the rotation
        output = succeed(network, "node", "enter", CHANGE, "--at-window", network.data("EM"))
        assert output.splitlines()[0].count(",") == 1, "it lists two entries"
        assert mentions(output, "newer key", "still counts")
        files(network, 3)
        assert rotate(network, "EM", "EM", *recovery).returncode == 0
        files(network, 4)

        async def list_contested():
            async with network.client("EM") as office:

                async def is_committed():
                    return (await office.read_filing("request-4")).height

                await until(is_committed)
                history = parse_keys_file(await office.keys_file()).build_history()
                entries = [await office.read_filing(f"request-{number}") for number in (1, 2, 3, 4)]
            return [history.is_contestable_at("EM", entry.height) for entry in entries]

        assert asyncio.run(list_contested()) == [True, True, True, False]


def script_client(*receipts):
    """A client whose office gives these receipts: real offices cannot be made to lose a race on demand."""
    references = []

    async def hand_in(_day, reference, _act):
        references.append(reference)
        return receipts[len(references) - 1]

    return SimpleNamespace(hand_in=hand_in, references=references)


ACT = KeyRevocation("EM", "event", b"key", None, b"", ())
REFUSED_BEFORE = RequestAccepted(1, 0, is_in=True, was_in=True, refusal="key-revoked-before")


def test_a_change_that_was_refused_before_is_judged_again_under_a_new_reference():
    accepted = RequestAccepted(1, 0, is_in=True, is_pending=True)
    client = script_client(REFUSED_BEFORE, REFUSED_BEFORE, accepted)
    assert asyncio.run(_submit(client, KeyChangeWatcher(), ACT)) == accepted
    assert len(set(client.references)) == 3


def test_the_command_stops_waiting_for_a_change_that_the_office_has_dropped():
    with pytest.raises(UsageError, match=REASONS["key-revoked-before"]):
        asyncio.run(_wait_for_outcome(script_client(REFUSED_BEFORE), KeyChangeWatcher(), ACT))
