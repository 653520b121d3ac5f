"""Errors at the start of a node, each with its remedy and exit code."""

import shutil
from types import SimpleNamespace

import pytest

from ipchain.cli.app import main
from ipchain.cli.offices.node_run import FAILPOINT_VARIABLE
from ipchain.node.failpoints import FAILPOINT_NAMES, Failpoint
from ipchain.node.first_store import create_first_store
from ipchain.node.instances import InstanceNumbers
from ipchain.node.storage.quarantine_marks import DATABASE_FILE
from ipchain.office.recovery.record_chain import StoreIdentity
from tests.support.node.node_network import NETWORK, NodeNetwork, open_network, scenario_of
from tests.support.wording.sentences import mentions


@pytest.fixture(scope="module")
def network(tmp_path_factory):
    with open_network(tmp_path_factory.mktemp("network"), ("EM",)) as made:
        yield made


@pytest.fixture(autouse=True)
def core_files_stay_as_they_are(monkeypatch):
    """Keep the node's limit on core files out of the test process."""
    monkeypatch.setattr("ipchain.cli.offices.node_run.resource.setrlimit", lambda *_: None)


def words_for(network, data, **changed):
    said = {
        "--consortium": network.folder / "consortium.yaml",
        "--broker": network.broker.address,
        "--data": data,
        "--keys": network.folder / "keys" / "EM",
    }
    said |= {f"--{name}": value for name, value in changed.items()}
    return ["node", "EM", *(str(word) for pair in said.items() for word in pair), "--test-keys"]


def network_of(folder, name):
    """Keys and a consortium, and no broker."""
    (folder / name).mkdir()
    broker = SimpleNamespace(address="mqtt://127.0.0.1:1")
    return NodeNetwork(folder / name, broker, scenario_of(("EM",)))


def refusal(capfd, words):
    code = main(words)
    return code, capfd.readouterr().err


def test_an_office_without_a_store_is_not_given_one_in_silence(network, tmp_path, capfd):
    code, said = refusal(capfd, words_for(network, tmp_path / "data"))

    assert code == 4
    assert "no store in the folder" in said
    assert "--new" in said


def test_an_office_says_that_it_starts_before_it_opens_its_keys(network, tmp_path, capfd):
    code, said = refusal(capfd, words_for(network, tmp_path / "data", keys=tmp_path / "nothing"))

    assert code == 4
    assert '"reason": "starting"' in said


def test_a_folder_that_others_can_read_is_refused_with_the_command_that_mends_it(network, tmp_path, capfd):
    folder = tmp_path / "data"
    folder.mkdir(mode=0o755)
    folder.chmod(0o755)
    code, said = refusal(capfd, [*words_for(network, folder), "--new"])

    assert code == 4
    assert "chmod 700" in said


@pytest.mark.slow
def test_a_broker_that_asks_for_certificates_is_not_spoken_to_without(network, tmp_path, capfd):
    code, said = refusal(
        capfd, [*words_for(network, tmp_path / "data", broker="mqtts://127.0.0.1:8883", folder=tmp_path), "--new"]
    )

    assert code == 4
    assert "authority.pem, certificate.pem and key.pem" in said


@pytest.mark.slow
def test_an_office_that_lost_its_store_is_given_no_second_one_until_it_has_another_key(tmp_path, capfd):
    """The first start ends before connecting, because it has no certificate."""
    words = [*words_for(network_of(tmp_path, "first"), tmp_path / "data", broker="mqtts://127.0.0.1:8883"), "--new"]
    words += ["--credentials", str(tmp_path)]
    assert refusal(capfd, words)[0] == 4
    assert (tmp_path / "data" / DATABASE_FILE).exists()
    shutil.rmtree(tmp_path / "data")

    code, said = refusal(capfd, words)
    assert code == 2
    assert mentions(said, "EM", "store", "this key", str(tmp_path / "data"))
    assert not (tmp_path / "data").exists()

    renewed = network_of(tmp_path, "second")
    keys = renewed.folder / "keys/EM"
    for mark in (tmp_path / "first/keys/EM").glob("had-a-store.*"):
        shutil.copy(mark, keys)
    create_first_store(keys, tmp_path / "data", StoreIdentity(NETWORK, "EM", renewed.consortium.find_store_key("EM")))


def test_test_keys_are_for_this_computer_alone(network, tmp_path, capfd):
    code, said = refusal(capfd, words_for(network, tmp_path, broker="mqtts://broker.example"))

    assert code == 2
    assert "all run on this computer" in said


def test_a_place_to_fail_that_there_is_not_is_told_with_those_there_are(network, tmp_path, capfd, monkeypatch):
    monkeypatch.setenv(FAILPOINT_VARIABLE, "before-lunch")
    code, said = refusal(capfd, words_for(network, tmp_path))

    assert code == 2
    assert "before-keep-HardState" in said


def test_there_are_places_before_and_after_every_record_and_message():
    assert len(FAILPOINT_NAMES) > 60
    assert {"after-keep-PreparedRecord", "before-say-Commit", "after-answer"} <= set(FAILPOINT_NAMES)


def test_a_place_is_passed_as_often_as_told(monkeypatch):
    died = []
    monkeypatch.setattr("ipchain.node.failpoints.die", lambda: died.append(True))
    failpoint = Failpoint("before-answer:2")
    for _ in range(2):
        failpoint.reach("before-answer")
        failpoint.reach("after-answer")
    assert not died
    failpoint.reach("before-answer")
    assert died


def test_every_life_has_a_higher_number_also_when_the_clock_was_set_back(tmp_path, monkeypatch):
    first = InstanceNumbers(tmp_path).current
    monkeypatch.setattr("ipchain.node.instances.time.time_ns", lambda: 0)
    second = InstanceNumbers(tmp_path).current

    assert second > first
    (tmp_path / "life").write_text("rubbish")
    assert InstanceNumbers(tmp_path).current > second
    for name in ("life", "instances"):
        (tmp_path / name).write_text("rubbish")
    assert 0 < InstanceNumbers(tmp_path).current < first
