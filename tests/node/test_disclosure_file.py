"""A reader of a confidential text proves it: by a file and the offices' public keys, or by asking an office."""

import asyncio
import json
from datetime import UTC, datetime

import pytest
from msgspec.structs import replace as changed

from ipchain.cli.app import main
from ipchain.cli.offices.contents import _UNREADABLE_REASONS, _VERIFICATION_RESULTS
from ipchain.errors import UsageError
from ipchain.foundation.encoding import encode
from ipchain.identity.confidential import Opening
from ipchain.ledger.transaction import Transaction, sign
from ipchain.node.disclosure_file import encode_disclosure_file, parse_disclosure_file, verify_disclosure
from ipchain.node.keys import open_cipher, open_signer
from ipchain.office.confidential_request import confidential_request, seal_confidential_request
from ipchain.office.disclosure import Disclosure
from ipchain.office.queries import RightQuery
from ipchain.office.state import encode_request
from ipchain.rights.records.confidential_action import find_confidential_contents
from tests.support.node.key_fixtures import consortium_in
from tests.support.node.node_network import mark, open_network, until
from tests.support.wording.sentences import mentions

TEXT = "Royalty: 4 % of net sales"
DAY = datetime.now(UTC).date()


@pytest.fixture(scope="module")
def made(tmp_path_factory):
    """A consortium's keys, and what a reader of EM's entry can show."""
    folder = tmp_path_factory.mktemp("keys")
    consortium = consortium_in(folder)
    cipher, hand = (
        opened(folder / "EM", consortium, "EM", None, test_keys=True) for opened in (open_cipher, open_signer)
    )
    kind, payload = encode_request(
        seal_confidential_request(confidential_request(mark(1), ("EM", "RU"), TEXT), "step", cipher)
    )
    entry = sign(Transaction("EM", 1, DAY.toordinal(), "step", kind, payload), hand)
    reader = open_cipher(folder / "RU", consortium, "RU", None, test_keys=True)
    letter = find_confidential_contents(entry)
    return consortium.key_history, Disclosure(entry, reader.open(letter.binding, letter.contents))


@pytest.mark.slow
def test_a_text_proves_itself_by_the_file_and_the_public_keys_alone(made):
    history, shown = made

    assert shown.opening.text == TEXT
    assert parse_disclosure_file(encode_disclosure_file(shown), "x") == shown
    assert verify_disclosure(parse_disclosure_file(encode_disclosure_file(shown), "x"), history) == "as-entered"


@pytest.mark.slow
def test_whatever_is_changed_is_found(made, tmp_path):
    history, shown = made
    other = changed(shown, opening=Opening("Royalty: 2 % of net sales", shown.opening.salt))
    forged = changed(shown, entry=changed(shown.entry, signature=bytes(64)))

    assert verify_disclosure(other, history) == "another-text"
    assert verify_disclosure(forged, history) == "not-signed"
    assert verify_disclosure(shown, consortium_in(tmp_path).key_history) == "not-signed"
    assert (
        verify_disclosure(changed(shown, entry=changed(shown.entry, body=made_plain(shown))), history) == "no-contents"
    )


def made_plain(shown):
    content = shown.entry.content
    return encode(changed(content, payload=encode(mark(1))))


@pytest.mark.parametrize("raw", [b"", b"{}", b"[1]", b'{"schema": "ipchain.disclosure/1"}', b"\xff"])
def test_another_file_is_refused_in_words(raw):
    with pytest.raises(UsageError, match="is no file that"):
        parse_disclosure_file(raw, "x")


@pytest.mark.slow
def test_offices_read_and_check_a_text_at_their_windows(tmp_path, capsys, monkeypatch):
    """Three commands against two running offices."""
    monkeypatch.chdir(tmp_path)

    def said(*words):
        code = main([str(word) for word in words])
        printed = capsys.readouterr()
        return code, printed.out + printed.err

    with open_network(tmp_path, ("EM", "GB")) as network:
        for office in network.offices:
            (tmp_path / office).mkdir()
            network.start(office)
            (tmp_path / office / "data").symlink_to(network.data(office))

        async def file():
            async with network.client("EM") as em, network.client("GB") as gb:
                request = confidential_request(mark(1), ("GB",), TEXT)
                assert (await em.hand_in(DAY, "terms", request)).is_in
                for one in (em, gb):
                    await until(lambda one=one: has(one))

        async def has(one):
            return not (await one.ask(RightQuery("mark-1", DAY))).reason

        asyncio.run(file())
        read = ("contents", "read", "GB", "terms", "--entered-by", "EM", "--folder", "GB")

        code, output = said(*read, "--out", "proof.json")
        heading, _, text = output.partition("\n")
        assert (code, text) == (0, f"{TEXT}\n")
        assert mentions(heading, "EM", str(DAY), "'terms'", "GB")
        assert (tmp_path / "proof.json").stat().st_mode & 0o777 == 0o600
        assert said(*read, "--out", "proof.json")[0] == 0, "its own earlier proof is replaced"
        (tmp_path / "mine.txt").write_text("mine")
        assert said(*read, "--out", tmp_path / "mine.txt")[0] == 2
        code, told = said("contents", "read", "EM", "terms", "--folder", "EM")
        assert (code, _UNREADABLE_REASONS["not-named"].format(office="EM") in told) == (1, True)

        by_office = ("--office", "EM", "--folder", "EM")
        by_keys = ("--consortium", "consortium.yaml")
        for how in (by_office, by_keys):
            assert said("contents", "verify", "proof.json", *how)[0] == 0
        proof = json.loads((tmp_path / "proof.json").read_text(encoding="utf-8"))
        (tmp_path / "other.json").write_text(json.dumps(proof | {"text": "Royalty: 2 %"}), encoding="utf-8")
        for how in (by_office, by_keys):
            code, told = said("contents", "verify", "other.json", *how)
            _, verdict = _VERIFICATION_RESULTS["another-text"]
            assert (code, verdict.format(office="EM") in told) == (1, True)

    assert said("contents", "verify", "proof.json")[0] == 2
    assert said("contents", "verify", "proof.json", *by_office)[0] == 4, "it does not run any more"
