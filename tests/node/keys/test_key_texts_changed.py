"""Files that people hand on arrive in any state: whatever is in them, the answer is a sentence with a place."""

import pytest

from ipchain.foundation.random_streams import RandomStream
from ipchain.identity.key_changes import RotateKey, SignedKeyChange, sign_key_change
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.node.keys import make_keys, read_card
from ipchain.node.keys.changes import format_change_file, read_change
from ipchain.node.keys.key_file import derive_public_key
from ipchain.problems import ScenarioError
from tests.support.node.key_fixtures import NETWORK

VALUES = (
    "[]", "{}", "", "~", "-1", "1e9", "9" * 40, "'x'", "[1, 2]", "{a: b}", "did:x", "0" * 64, "true", "&a b", "\u2028",
)  # fmt: skip
SIGNS = "abc:[]{}0-#'\" "


def damaged(text, dice):
    """One to three things that happen to a text on its way."""
    lines = text.split("\n")
    for _ in range(1 + dice.below(3)):
        at = dice.below(len(lines))
        line = lines[at]
        letter = dice.below(len(line) or 1)
        lines[at : at + 1] = dice.choose(
            (
                [],
                [line, line],
                [f"{line.partition(':')[0]}: {dice.choose(VALUES)}"],
                [f"  {line}"],
                [line[2:]],
                [line[:letter] + dice.choose(SIGNS) + line[letter + 1 :]],
            )
        )
        lines = lines or [""]
    return "\n".join(lines)


@pytest.fixture(scope="module")
def texts(tmp_path_factory):
    folder = tmp_path_factory.mktemp("texts")
    make_keys(folder / "EM", NETWORK, "EM", None)
    old, new = Secret(b"o" * 32), Secret(b"n" * 32)
    change = RotateKey("EM", KeyRole.EVENT, derive_public_key(old), derive_public_key(new))
    signed = SignedKeyChange(change, *(sign_key_change(change, NETWORK, "EM", one) for one in (old, new)))
    card = (folder / "EM" / "public-keys.yaml").read_text(encoding="utf-8")
    return {read_card: card, read_change: format_change_file(NETWORK, signed)}


@pytest.mark.slow
@pytest.mark.parametrize("reader", [read_card, read_change])
def test_a_damaged_file_is_read_or_refused_and_nothing_else(texts, reader, tmp_path):
    dice = RandomStream(1, reader.__name__)
    path = tmp_path / "damaged.yaml"
    read, problems = 0, []
    for _ in range(150):
        path.write_text(damaged(texts[reader], dice), encoding="utf-8")
        try:
            reader(path)
            read += 1
        except ScenarioError as refused:
            problems.append(refused.problems)

    assert read > 0
    assert len(problems) > 50
    assert all(one.line > 0 and one.message for found in problems for one in found)
