"""One file that makes all offices agree on who sits there, with which keys, and what is played."""

import re
from dataclasses import replace

import pytest

from ipchain.errors import UsageError
from ipchain.node.keys import KeyRefused, build_consortium, make_keys, open_signer, read_card
from ipchain.node.keys import read_consortium as read
from ipchain.node.keys import write_consortium as write
from ipchain.node.keys.consortium import format_consortium, parse_consortium
from ipchain.problems import ScenarioError
from ipchain.scenario.driver.office_setup import build_office_configs
from ipchain.scenario.loader import load
from tests.support.node.key_fixtures import NETWORK, cards_of, consortium_in
from tests.support.node.node_network import scenario_of


@pytest.fixture(scope="module")
def room(tmp_path_factory):
    folder = tmp_path_factory.mktemp("consortium")
    consortium = consortium_in(folder)
    write(folder / "consortium.yaml", consortium)
    return folder, consortium


def problems(tmp_path, text):
    (tmp_path / "changed.yaml").write_text(text, encoding="utf-8")
    with pytest.raises(ScenarioError) as error:
        read(tmp_path / "changed.yaml")
    return [(one.line, one.message) for one in error.value.problems if one.severity == "error"]


@pytest.mark.slow
def test_what_is_written_reads_as_the_same_consortium(room):
    folder, consortium = room
    again = read(folder / "consortium.yaml")

    assert (again.network, again.epoch, again.members) == (NETWORK, 1, consortium.members)
    assert again.scenario.offices == consortium.scenario.offices
    assert again.scenario.source == consortium.scenario.source
    assert again.fingerprint == consortium.fingerprint


def test_offices_are_furnished_from_the_file_alone(room):
    folder, consortium = room
    hands = {
        office: open_signer(folder / office, consortium, office, None, test_keys=True) for office in ("AU", "EM", "RU")
    }
    made = build_office_configs(consortium.scenario, hands, consortium.build_verifier(), None)

    assert made["EM"].verifier.verify("AU", "transaction", b"said", made["AU"].signer.sign("transaction", b"said"))


def test_the_wire_checks_with_the_keys_of_the_file(room):
    folder, consortium = room
    hand = open_signer(folder / "EM", consortium, "EM", None, test_keys=True)
    wire = consortium.build_wire_consortium()

    assert wire.offices == ("AU", "EM", "RU")
    assert wire.current_members.verifier.verify("EM", "frame", b"said", hand.sign("frame", b"said"))
    assert not wire.current_members.verifier.verify("AU", "frame", b"said", hand.sign("frame", b"said"))


def test_an_office_whose_keys_are_not_in_the_file_does_not_start(room, tmp_path):
    _, consortium = room
    make_keys(tmp_path / "EM", NETWORK, "EM", None)

    with pytest.raises(KeyRefused, match=r"another consensus key for EM.*are of two networks"):
        open_signer(tmp_path / "EM", consortium, "EM", None, test_keys=True)


def test_an_office_without_a_seat_does_not_start(room):
    folder, consortium = room

    with pytest.raises(UsageError, match="US is not a member"):
        open_signer(folder / "EM", consortium, "US", None)


def test_test_keys_are_refused_unless_asked_for(room):
    folder, consortium = room

    with pytest.raises(KeyRefused, match="which nothing protects"):
        open_signer(folder / "EM", consortium, "EM", None)


# ---- wrong files ----------------------------------------------------------------------------------

MISTAKES = {
    "an unknown key": (r"^epoch: 1", "epoch: 1\nepochs: 2", "has no key 'epochs'"),
    "no epoch": (r"^epoch: 1\n", "", "has no 'epoch'"),
    "epoch 0": (r"^epoch: 1", "epoch: 0", "this is epoch 1"),
    "another format": (r"^ipchain-consortium: 1", "ipchain-consortium: 2", "'2' is no format"),
    "a network name for no topic": (r"^network: pacific", "network: pacific/em", "is no name for a network"),
    "another network": (r"^network: pacific", "network: atlantic", "not the name of AU in the network 'atlantic'"),
    "an office too many": (r"^members:", "members:\n  US: {}", "'members' has no key 'US'"),
    "an office too few": (r"^  AU:\n(    .*\n)+", "", "'members' has no 'AU'"),
    "a key too short": (r"event: [0-9a-f]{2}", "event: ", "is not a public key"),
    "a key in capitals": (r"event: [0-9a-f]", "event: A", "is not a public key"),
    "a key that is no point": (r"event: [0-9a-f]{64}", f"event: {'00' * 32}", "not a valid Ed25519 key"),
    "a scenario with a mistake": (r"^  duration: .*", "  duration: 5", "has no unit"),
    "an anchor": (r"^epoch: 1", "epoch: &one 1", "anchors are not used here"),
}  # fmt: skip


@pytest.mark.sampled(13)
@pytest.mark.parametrize(("pattern", "instead", "said"), MISTAKES.values(), ids=MISTAKES)
def test_a_mistake_is_told_with_its_place(room, tmp_path, pattern, instead, said):
    folder, _ = room
    text = (folder / "consortium.yaml").read_text(encoding="utf-8")
    changed = re.sub(pattern, instead, text, count=1, flags=re.MULTILINE)
    assert changed != text

    found = problems(tmp_path, changed)
    assert [message for _, message in found if said in message], found
    assert all(line > 0 for line, _ in found)


def test_one_key_for_two_offices_is_a_mistake(room, tmp_path):
    folder, consortium = room
    text = (folder / "consortium.yaml").read_text(encoding="utf-8")
    twice = text.replace(consortium.members["RU"].event.hex(), consortium.members["AU"].consensus.hex())

    assert [message for _, message in problems(tmp_path, twice)] == ["this key is already used in 'AU' as 'consensus'"]


@pytest.mark.slow
def test_any_change_of_meaning_changes_the_fingerprint(room, tmp_path):
    folder, consortium = room
    text = (folder / "consortium.yaml").read_text(encoding="utf-8")
    changes = {"name: cable-cut": "name: cable", "  seed: ": "  seed: 1"}
    prints = {consortium.fingerprint, replace(consortium, network="atlantic").fingerprint}
    for old, new in changes.items():
        (tmp_path / "other.yaml").write_text(text.replace(old, new, 1), encoding="utf-8")
        prints.add(read(tmp_path / "other.yaml").fingerprint)

    assert len(prints) == 4


# ---- making ---------------------------------------------------------------------------------------


@pytest.mark.slow
def test_offices_and_cards_must_match(tmp_path):
    scenario = load("cable-cut")
    members = {card.office: card.keys for card in cards_of(tmp_path, scenario)}

    with pytest.raises(UsageError, match=r"AU.* public keys .*missing"):
        build_consortium(NETWORK, scenario, {office: keys for office, keys in members.items() if office != "AU"})
    with pytest.raises(UsageError, match=r"US .*member.* 'cable-cut'"):
        build_consortium(NETWORK, scenario, members | {"US": members["AU"]})
    with pytest.raises(UsageError, match="no name for a network"):
        build_consortium("simulated/cable-cut", scenario, members)
    with pytest.raises(UsageError, match="is a comparison"):
        build_consortium(NETWORK, load("raft-and-pbft"), members)


def test_a_card_with_one_changed_digit_is_refused(tmp_path):
    card = make_keys(tmp_path / "EM", NETWORK, "EM", None)
    path = tmp_path / "EM" / "public-keys.yaml"
    text = path.read_text(encoding="utf-8")
    other = make_keys(tmp_path / "AU", NETWORK, "AU", None)

    assert read_card(path) == card
    path.write_text(text.replace(card.keys.event.hex(), other.keys.event.hex()), encoding="utf-8")
    with pytest.raises(ScenarioError, match="key did not sign this card"):
        read_card(path)
    path.write_text(text.replace("pacific", "atlantic"), encoding="utf-8")
    with pytest.raises(ScenarioError, match="key did not sign this card"):
        read_card(path)


@pytest.mark.slow
def test_real_offices_refuse_the_key_registers_and_keep_one_title_with_separate_requests(tmp_path):
    implied = scenario_of(("EM", "JP"), more="recordal: each-office\n")
    keys = {card.office: card.keys for card in cards_of(tmp_path, implied)}
    text = format_consortium(build_consortium(NETWORK, implied, keys))

    assert implied.registers == "cross-checked"
    assert parse_consortium(text.encode(), "written").scenario.has_one_title
    assert parse_consortium(text.replace("  registers: one-title\n", "").encode(), "edited").scenario.has_one_title
    with pytest.raises(ScenarioError, match="registers: separate"):
        parse_consortium(text.replace("registers: one-title", "registers: separate").encode(), "edited")
    with pytest.raises(UsageError, match="registers: separate"):
        build_consortium(NETWORK, scenario_of(("EM", "JP"), more="registers: separate\n"), keys)
