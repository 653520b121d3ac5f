"""Secret keys on a disk: sealed, bound to whose and what they are, and not opened where others could have been."""

import json
import os
import subprocess
import sys
from pathlib import Path

import msgspec
import pytest

from ipchain.errors import UsageError
from ipchain.identity.did import format_did
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.node.keys import KeyRefused, make_keys, read_card
from ipchain.node.keys.key_file import (
    MIN_COST,
    MODERATE_COST,
    Argon2Cost,
    KeyLabel,
    derive_public_key,
    encode_test_key,
    open_key_file,
    seal_key,
)
from ipchain.node.keys.key_store import KEY_FILES, open_key
from tests.support.node.key_fixtures import NETWORK, PASSPHRASE

SEED = Secret(b"canary-canary-canary-canary-1234")
LABEL = KeyLabel(format_did(NETWORK, "EM"), KeyRole.EVENT)
WHERE = Path("event.key.json")
FILE = seal_key(SEED, LABEL, PASSPHRASE, MIN_COST)
EVENT = KEY_FILES[KeyRole.EVENT]


def refused(raw=FILE, label=LABEL, passphrase=PASSPHRASE, **options):
    with pytest.raises(KeyRefused) as error:
        open_key_file(raw, WHERE, label, passphrase, **{"test_keys": False} | options)
    assert str(error.value).startswith("event.key.json: ")
    assert "canary" not in str(error.value)
    return error.value.reason


def changed(**fields):
    return json.dumps(json.loads(FILE) | fields).encode()


# ---- sealed ---------------------------------------------------------------------------------------


def test_a_sealed_key_opens_with_its_passphrase():
    assert open_key_file(FILE, WHERE, LABEL, PASSPHRASE, test_keys=False) == SEED


def test_two_files_of_one_key_have_nothing_secret_in_common():
    first, second = (json.loads(seal_key(SEED, LABEL, PASSPHRASE, MIN_COST)) for _ in range(2))

    assert {name for name in first if first[name] != second[name]} == {"salt", "nonce", "ciphertext"}


def test_no_form_of_the_seed_or_passphrase_stands_in_a_sealed_file():
    text = FILE.decode()

    for secret in (SEED.expose(), PASSPHRASE.expose()):
        assert not [form for form in (secret.decode(), secret.hex(), repr(list(secret))) if form in text]


@pytest.mark.parametrize("wrong", [b"", b"correct horse battery stapl", b"Correct horse battery staple", b"x" * 1_000])
def test_a_wrong_passphrase_opens_nothing(wrong):
    assert refused(passphrase=Secret(wrong)) == "passphrase"


def test_without_a_passphrase_a_sealed_key_stays_sealed():
    assert refused(passphrase=None, test_keys=True) == "passphrase"


# ---- what is not in the ciphertext is bound to it ---------------------------------------------------


@pytest.mark.parametrize(
    ("fields", "reason"),
    [
        ({"version": 2}, "malformed"),
        ({"kdf": "argon2i13"}, "malformed"),
        ({"aead": "none"}, "malformed"),
        ({"ops": 2}, "passphrase"),
        ({"mem": 16_384}, "passphrase"),
        ({"salt": "00" * 16}, "passphrase"),
        ({"nonce": "00" * 24}, "passphrase"),
        ({"ciphertext": "00" * 48}, "passphrase"),
        ({"public_key": "00" * 32}, "passphrase"),
        ({"did": format_did(NETWORK, "AU")}, "owner"),
        ({"did": format_did("atlantic", "EM")}, "owner"),
        ({"did": "\x1b[2J"}, "owner"),
        ({"purpose": "consensus"}, "role"),
        ({"purpose": "everything"}, "role"),
        ({"note": "hello"}, "malformed"),
        ({"test": True}, "malformed"),
        ({"salt": "00" * 15}, "malformed"),
        ({"nonce": "0G" * 24}, "malformed"),
        ({"ciphertext": ""}, "malformed"),
        ({"ops": "3"}, "malformed"),
        ({"ops": 3.5}, "malformed"),
    ],
    ids=repr,
)
def test_a_changed_field_is_noticed(fields, reason):
    assert refused(changed(**fields)) == reason


@pytest.mark.parametrize(
    ("fields", "label"),
    [
        ({"purpose": "consensus"}, KeyLabel(LABEL.did, KeyRole.CONSENSUS)),
        ({"did": format_did(NETWORK, "AU")}, KeyLabel(format_did(NETWORK, "AU"), KeyRole.EVENT)),
    ],
    ids=["role", "owner"],
)
def test_a_key_with_a_new_label_does_not_open_under_it(fields, label):
    """The label is authenticated, so an event key cannot be relabelled as a consensus key."""
    assert refused(changed(**fields), label) == "passphrase"


@pytest.mark.parametrize("missing", json.loads(FILE))
def test_a_missing_field_is_noticed(missing):
    fields = {name: value for name, value in json.loads(FILE).items() if name != missing}

    assert refused(json.dumps(fields).encode()) == "malformed"


@pytest.mark.parametrize("raw", [b"", b"{", b"[]", b"\xff\xfe", FILE + b"x", FILE + b" " * 4_096, b"[" * 4_000])
def test_what_is_no_key_file_is_called_so(raw):
    assert refused(raw) == "malformed"


@pytest.mark.parametrize(
    "cost",
    [
        Argon2Cost(11, 8_192),
        Argon2Cost(0, 8_192),
        Argon2Cost(2**40, 8_192),
        Argon2Cost(3, 2**30 + 1),
        Argon2Cost(3, 2**62),
        Argon2Cost(-1, -1),
    ],
)
def test_a_file_cannot_ask_for_hours_or_for_all_memory(cost, monkeypatch):
    monkeypatch.setattr("ipchain.node.keys.key_file.argon2id.kdf", lambda *_: pytest.fail("it was tried"))

    assert refused(changed(ops=cost.ops, mem=cost.memory_bytes)) == "cost"


# ---- test keys ------------------------------------------------------------------------------------


def test_a_test_key_opens_only_where_test_keys_are_expected():
    raw = encode_test_key(SEED, LABEL)

    assert open_key_file(raw, WHERE, LABEL, None, test_keys=True) == SEED
    assert refused(raw) == "test-key"


def test_an_open_key_that_is_not_marked_as_a_test_key_is_refused():
    raw = encode_test_key(SEED, LABEL).replace(b'"test": true', b'"test": false')

    assert refused(raw, test_keys=True) == "malformed"


def test_a_test_key_with_another_public_half_is_refused():
    raw = encode_test_key(SEED, LABEL).replace(derive_public_key(SEED).hex().encode(), b"00" * 32)

    assert refused(raw, test_keys=True) == "inconsistent"


# ---- the folder -----------------------------------------------------------------------------------


@pytest.fixture
def folder(tmp_path):
    make_keys(tmp_path / "EM", NETWORK, "EM", PASSPHRASE, MIN_COST)
    return tmp_path / "EM"


def refused_in(folder):
    with pytest.raises(KeyRefused) as error:
        open_key(folder, NETWORK, "EM", KeyRole.EVENT, PASSPHRASE)
    return error.value.reason, str(error.value)


def test_made_keys_are_their_owners_alone_and_open(folder):
    assert folder.stat().st_mode & 0o777 == 0o700
    assert {path.name: path.stat().st_mode & 0o777 for path in folder.iterdir()} == dict.fromkeys(
        (*KEY_FILES.values(), "public-keys.yaml"), 0o600
    )
    card = read_card(folder / "public-keys.yaml")
    for role in KeyRole:
        assert derive_public_key(open_key(folder, NETWORK, "EM", role, PASSPHRASE)) == card.keys.get_key(role)


@pytest.mark.parametrize("mode", [0o644, 0o640, 0o604, 0o620, 0o602, 0o610])
def test_a_key_that_others_can_get_at_is_refused_with_the_remedy(folder, mode):
    (folder / EVENT).chmod(mode)

    reason, said = refused_in(folder)
    assert reason == "exposed"
    assert f"chmod 600 {folder / EVENT}" in said


@pytest.mark.parametrize("mode", [0o755, 0o750, 0o711])
def test_a_folder_that_others_can_enter_is_refused_with_the_remedy(folder, mode):
    folder.chmod(mode)

    reason, said = refused_in(folder)
    assert reason == "exposed"
    assert f"chmod 700 {folder}" in said


def test_a_key_behind_a_link_is_refused(folder, tmp_path):
    (folder / EVENT).rename(tmp_path / "elsewhere")
    (folder / EVENT).symlink_to(tmp_path / "elsewhere")

    assert refused_in(folder)[0] == "exposed"


def test_a_folder_behind_a_link_is_refused(folder, tmp_path):
    (tmp_path / "link").symlink_to(folder)

    assert refused_in(tmp_path / "link")[0] == "exposed"


def test_a_key_that_is_a_pipe_is_refused_and_not_waited_for(folder):
    (folder / EVENT).unlink()
    os.mkfifo(folder / EVENT, 0o600)

    assert refused_in(folder)[0] == "exposed"


def test_keys_of_another_user_are_refused(folder, monkeypatch):
    monkeypatch.setattr("ipchain.node.storage.disk.os.geteuid", lambda: folder.stat().st_uid + 1)

    reason, said = refused_in(folder)
    assert reason == "exposed"
    assert "chown" in said


def test_a_missing_key_is_called_absent_with_the_command_that_replaces_it(folder):
    (folder / EVENT).unlink()

    reason, said = refused_in(folder)
    assert reason == "absent"
    assert "ipchain node rotate EM event" in said


def test_keys_are_never_written_over(folder):
    before = {path: path.read_bytes() for path in folder.iterdir()}

    with pytest.raises(UsageError, match="never written over"):
        make_keys(folder, NETWORK, "EM", PASSPHRASE, MIN_COST)
    assert {path: path.read_bytes() for path in folder.iterdir()} == before


def test_keys_are_all_made_or_none(tmp_path, monkeypatch):
    """Half an identity would be in the way of the next attempt."""
    from ipchain.node.storage.disk import FolderOnDisk

    create = FolderOnDisk.create

    def full(folder, name, content):
        if name == KEY_FILES[KeyRole.RECOVERY]:
            raise OSError(28, "No space left on device")
        create(folder, name, content)

    monkeypatch.setattr(FolderOnDisk, "create", full)
    with pytest.raises(Exception, match="No space left on device"):
        make_keys(tmp_path / "EM", NETWORK, "EM", None)

    assert list((tmp_path / "EM").iterdir()) == []


def test_the_file_has_the_fields_that_the_documents_name():
    assert msgspec.json.decode(FILE).keys() == {
        "version", "kdf", "ops", "mem", "salt", "aead", "nonce", "ciphertext", "public_key", "did", "purpose",
    }  # fmt: skip
    assert (MODERATE_COST.ops, MODERATE_COST.memory_bytes) == (3, 1 << 28)


@pytest.mark.slow
def test_a_process_that_holds_keys_leaves_no_core_dump():
    program = (
        "import resource; from ipchain.node.keys.passphrase import forbid_core_dumps; forbid_core_dumps();"
        "print(resource.getrlimit(resource.RLIMIT_CORE)[0])"
    )
    said = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, timeout=120, check=True)

    assert said.stdout == "0\n"
