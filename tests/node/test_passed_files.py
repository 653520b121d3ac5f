"""Files that people pass on are read in every usual encoding."""

import pytest

from ipchain.cli.exit_codes import Exit
from ipchain.cli.offices.contents import _read_text_file
from ipchain.errors import UsageError
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.node.broker.expiry import read_expiry
from ipchain.node.keys import build_consortium, key_file, make_keys, read_consortium, write_consortium
from ipchain.node.keys.cards import CARD_FILE, read_card
from ipchain.node.keys.errors import KeyRefused
from ipchain.node.keys.passphrase import read_passphrase_file
from tests.support.node.deposit_desk import TEXT
from tests.support.node.node_network import NETWORK, scenario_of

UNICODE = {
    "utf-8 with mark": lambda text: text.encode("utf-8-sig"),
    "utf-16": lambda text: text.encode("utf-16"),
    "utf-16-be with mark": lambda text: f"\ufeff{text}".encode("utf-16-be"),
    "utf-16-le": lambda text: text.encode("utf-16-le"),
    "utf-16-be": lambda text: text.encode("utf-16-be"),
    "utf-32": lambda text: text.encode("utf-32"),
}
SAVED = UNICODE | {
    "windows": lambda text: text.replace("\n", "\r\n").encode("cp1252"),
    "old mac": lambda text: text.replace("\n", "\r").encode(),
}
QUOTED = {"quoted": lambda text: "".join(f"> {line}\n" for line in text.splitlines()).encode()}


def save_again(path, how):
    path.write_bytes(how(path.read_text(encoding="utf-8")))


@pytest.mark.slow
@pytest.mark.parametrize("how", SAVED | QUOTED)
def test_a_card_and_a_consortium_file_keep_their_fingerprints(tmp_path, how):
    card = make_keys(tmp_path / "keys", NETWORK, "EM", None)
    consortium = build_consortium(NETWORK, scenario_of(("EM",), more="description: Für Zürich\n"), {"EM": card.keys})
    write_consortium(tmp_path / "consortium.yaml", consortium)
    for path in (tmp_path / "keys" / CARD_FILE, tmp_path / "consortium.yaml"):
        save_again(path, (SAVED | QUOTED)[how])

    assert read_card(tmp_path / "keys" / CARD_FILE) == card
    assert read_consortium(tmp_path / "consortium.yaml").fingerprint == consortium.fingerprint


@pytest.mark.parametrize("how", SAVED)
def test_a_sealed_key_opens_after_it_and_its_passphrase_were_saved_again(tmp_path, how):
    label, path = key_file.KeyLabel("did:ipchain:pacific:EM", KeyRole.EVENT), tmp_path / "passphrase"
    sealed = key_file.seal_key(Secret(bytes(32)), label, Secret("sésame".encode()), key_file.MIN_COST)
    path.touch(0o600)

    def opened(passphrase):
        path.write_bytes(SAVED[how](passphrase))
        return key_file.open_key_file(
            SAVED[how](sealed.decode()), path, label, read_passphrase_file(path), test_keys=False
        )

    assert opened("sésame\n").expose() == bytes(32)
    with pytest.raises(KeyRefused):
        opened("sesame\n")


@pytest.mark.parametrize("how", ["utf-8 with mark", "utf-16", "utf-32"])
def test_a_passphrase_from_a_file_with_a_mark_can_also_be_typed(tmp_path, how):
    label, path = key_file.KeyLabel("did:ipchain:pacific:EM", KeyRole.EVENT), tmp_path / "passphrase"
    path.touch(0o600)
    path.write_bytes(SAVED[how]("sésame\r\n"))
    sealed = key_file.seal_key(Secret(bytes(32)), label, read_passphrase_file(path), key_file.MIN_COST)

    for passphrase in (read_passphrase_file(path), Secret("sésame".encode())):
        assert key_file.open_key_file(sealed, path, label, passphrase, test_keys=False).expose() == bytes(32)
    path.write_bytes(SAVED[how]("\n"))
    with pytest.raises(UsageError, match="empty"):
        key_file.seal_key(Secret(bytes(32)), label, read_passphrase_file(path), key_file.MIN_COST)


@pytest.mark.slow
@pytest.mark.asyncio
@pytest.mark.parametrize("secured", [True])
async def test_an_office_runs_with_keys_and_credentials_in_utf_16_and_takes_proofs_in_any_encoding(desk):
    folder, credentials = desk.network.folder, desk.network.broker.tls_for("EM").folder
    expiry = read_expiry(credentials)
    for path in (*(folder / "keys" / "EM").glob("*.json"), *credentials.glob("*.pem"), folder / "recipe.txt"):
        save_again(path, SAVED["utf-16"])
    assert read_expiry(credentials) == expiry
    async with desk.network.run_in_process("EM"):
        await desk.deposit()
        assert TEXT in await desk.at("EM", "contents read EM recipe")
        proof = (folder / "ann.json").read_text(encoding="utf-8")
        for how in SAVED.values():
            for text, code in ((proof, Exit.SUCCESS), (proof.replace("für", "fur"), Exit.FAILURE)):
                (folder / "copy.json").write_bytes(how(text))
                await desk.at("EM", "contents verify copy.json --office EM", code)


def test_the_text_of_a_deposit_is_measured_in_utf_8_and_its_encoding_never_guessed(tmp_path):
    path, longest = tmp_path / "text", "a" * 1_997 + "釉"
    for how in UNICODE.values():
        path.write_bytes(how(longest))
        assert _read_text_file(path, "") == longest
        path.write_bytes(how(f"{longest}a"))
        with pytest.raises(UsageError, match="2,000"):
            _read_text_file(path, "")
    path.write_bytes("釉料".encode("gb18030"))
    assert _read_text_file(path, "gb18030") == "釉料"
    for encoding, advice in (("", "--encoding"), ("chinese-ish", "gb18030"), ("hex", "gb18030")):
        with pytest.raises(UsageError, match=advice):
            _read_text_file(path, encoding)
