"""Keys and consortium file by the command line, as an administrator makes them."""

import os
from types import SimpleNamespace

import pytest

from ipchain.node.keys.key_file import MIN_COST
from tests.support.cli.commands import ipchain
from tests.support.wording.sentences import mentions

SECRET = "correct horse battery staple"


@pytest.fixture(autouse=True)
def at_the_least_cost(monkeypatch):
    monkeypatch.setattr("ipchain.cli.offices.node.MODERATE_COST", MIN_COST)


@pytest.fixture
def passphrase(tmp_path):
    file = tmp_path / "passphrase"
    file.touch(mode=0o600)
    file.write_text(f"{SECRET}\n", encoding="utf-8")
    return file


def keygen(cwd, *words, office="EM", **changes):
    return ipchain("node", "keygen", office, "--network", "pacific", *words, cwd=cwd, **changes)


@pytest.mark.slow
def test_three_offices_make_their_keys_and_one_file(tmp_path, passphrase):
    for office in ("AU", "EM", "RU"):
        said = keygen(tmp_path, "--passphrase-file", passphrase, office=office)
        assert said.code == 0, said
        assert "recovery.key.json" in said.out
        assert SECRET not in said.all
    cards = [f"{office}/keys/public-keys.yaml" for office in ("AU", "EM", "RU")]

    made = ipchain("consortium", "make", "cable-cut", *cards, cwd=tmp_path)
    assert made.code == 0, made
    shown = ipchain("consortium", "show", "consortium.yaml", "--card", cards[1], cwd=tmp_path)
    assert shown.code == 0
    assert mentions(shown.out.splitlines()[-1], "keys", "EM")
    assert "revoked" not in shown.out
    (fingerprint,) = [line for line in made.out.splitlines() if line.startswith("fingerprint")]
    assert fingerprint in shown.out

    assert ipchain("consortium", "make", "cable-cut", *cards, cwd=tmp_path).code == 0
    twice = ipchain("consortium", "make", "cable-cut", *cards, cards[0], "--force", cwd=tmp_path)
    assert "two cards" in twice.err

    assert keygen(tmp_path, "--passphrase-file", passphrase, "--keys", "new").code == 0
    other = ipchain("consortium", "show", "consortium.yaml", "--card", "new/public-keys.yaml", cwd=tmp_path)
    assert other.code == 1
    assert mentions(other.out.splitlines()[-1], "new/public-keys.yaml", "not")


def test_a_passphrase_comes_from_a_descriptor(tmp_path):
    reading, writing = os.pipe()
    os.write(writing, f"{SECRET}\n".encode())
    os.close(writing)
    try:
        assert keygen(tmp_path, "--passphrase-fd", reading).code == 0
    finally:
        os.close(reading)


def test_a_passphrase_comes_from_the_environment_only_by_a_name_that_warns(tmp_path):
    assert keygen(tmp_path, "--insecure-passphrase-env", "WORDS", WORDS=SECRET).code == 0
    assert "no environment variable OTHER" in keygen(tmp_path, "--insecure-passphrase-env", "OTHER").err


def test_a_passphrase_is_never_a_word_of_the_command(tmp_path):
    said = keygen(tmp_path, "--passphrase", SECRET)

    assert said.code == 2
    assert not (tmp_path / "EM").exists()


@pytest.mark.parametrize(
    ("answers", "code", "said"),
    [((SECRET, SECRET), 0, ""), ((SECRET, "another"), 2, "differ"), (("", ""), 2, "at least one character")],
)
def test_a_person_is_asked_twice(tmp_path, monkeypatch, answers, code, said):
    left = iter(answers)
    monkeypatch.setattr("sys.stdin", SimpleNamespace(isatty=lambda: True))
    monkeypatch.setattr("getpass.getpass", lambda _: next(left))

    told = keygen(tmp_path)
    assert (told.code, said in told.err) == (code, True)
    assert SECRET not in told.all


@pytest.mark.parametrize("mode", [0o644, 0o640, 0o604])
def test_a_passphrase_that_others_can_read_is_refused_with_the_remedy(tmp_path, passphrase, mode):
    passphrase.chmod(mode)

    said = keygen(tmp_path, "--passphrase-file", passphrase)
    assert said.code == 4
    assert f"chmod 600 {passphrase}" in said.err


@pytest.mark.slow
def test_wrong_usage_is_explained(tmp_path, passphrase):
    given = ("--passphrase-file", passphrase)

    assert "no office code 'EU'" in keygen(tmp_path, *given, office="EU").err
    assert "E" * 61 not in keygen(tmp_path, *given, office="E" * 300).err
    assert "no such file" in keygen(tmp_path, "--passphrase-file", tmp_path / "none").err
    assert "comes from one place" in keygen(tmp_path, *given, "--insecure-passphrase-env", "HOME").err
    assert "no name for a network" in ipchain("node", "keygen", "EM", "--network", "A/b", *given, cwd=tmp_path).err
    assert "cannot be read" in ipchain("consortium", "show", "none.yaml", cwd=tmp_path).err


def test_without_a_terminal_nobody_waits_for_a_passphrase(tmp_path):
    said = keygen(tmp_path)

    assert said.code == 2
    assert "--passphrase-file" in said.err
