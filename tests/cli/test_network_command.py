"""`ipchain network` with real brokers: up, looked at, down, and every way in which it can be in the way of itself."""

import errno
import json
import os
import shutil
import signal
import time
from contextlib import suppress
from itertools import count

import pytest

from ipchain.identity.secret import Secret
from ipchain.node.broker import process
from ipchain.node.broker.address import Credentials
from ipchain.node.broker.errors import ConnectFailed
from ipchain.node.broker.probe import _ALERTS, ProbeConnection, probe
from ipchain.node.keys import build_consortium, make_keys, write_consortium
from ipchain.node.keys.key_file import MIN_COST
from ipchain.node.local_network.state import BROKER, read_state
from ipchain.node.storage.quarantine_marks import DATABASE_FILE
from ipchain.scenario.loader import load
from tests.support.cli.commands import HEALTHY, ONE_OFFICE, TWO_OFFICES, ipchain, write
from tests.support.node.forked_command import Forked
from tests.support.requirements import require
from tests.support.wording.sentences import mentions

CALLS = count()


@pytest.fixture
def cwd(tmp_path):
    """A folder whose network is taken down at the end, also when a test fails or has damaged it."""
    write(tmp_path, small=HEALTHY)
    yield tmp_path
    for state in tmp_path.rglob("network.json*"):
        for started in json.loads(state.read_text())["processes"].values():
            process.kill(process.Process(**started))


def broker_of(cwd):
    return read_state(cwd / "network").processes.get(BROKER)


def lets_in(cwd, credentials, office="EM"):
    state = read_state(cwd / "network")
    place = state.get_office_broker_address(office)
    try:
        probe(place.host, place.port, state.network, office, Credentials(credentials))
    except ConnectFailed as error:
        return error.reason
    return True


@pytest.mark.sampled(2)
@pytest.mark.parametrize("broker", ["nats", "mosquitto"])
@pytest.mark.usefixtures("forked_offices")
def test_a_network_comes_up_is_well_and_goes_down(cwd, broker):
    require(broker)
    write(cwd, small=ONE_OFFICE)
    up = ipchain("network", "up", "small.ipchain.yaml", "--program", broker, cwd=cwd)
    assert up.code == 0, up
    assert f"small is up: {broker}" in up.out
    started = broker_of(cwd)

    again = ipchain("network", "up", "--offices", cwd=cwd)
    assert again.code == 0, again
    assert broker_of(cwd) == started, "what runs is left alone"

    well = ipchain("network", "status", cwd=cwd)
    assert well.code == 0, well
    assert f"process {started.pid}" in well.out

    assert ipchain("network", "status", "-q", cwd=cwd).all == ""

    down = ipchain("network", "down", cwd=cwd)
    assert down.code == 0, down
    assert "ended: EM, broker" in down.out
    assert not process.is_running(started)
    assert "--folder" in down.out
    after = ipchain("network", "status", cwd=cwd)
    assert after.code == 1
    assert "it is down; 'ipchain network up' starts it" in after.out
    assert "nothing ran" in ipchain("network", "down", cwd=cwd).out


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.usefixtures("each_broker")
def test_a_network_comes_up_again_where_its_offices_look_for_it(cwd):
    ipchain("network", "up", "small.ipchain.yaml", cwd=cwd)
    before = read_state(cwd / "network")
    key = (cwd / "network/offices/EM/keys/event.key.json").read_bytes()
    ipchain("network", "down", cwd=cwd)

    assert ipchain("network", "up", "small.ipchain.yaml", cwd=cwd).code == 0

    after = read_state(cwd / "network")
    assert (after.regions, after.make) == (before.regions, before.make)
    assert (cwd / "network/offices/EM/keys/event.key.json").read_bytes() == key
    assert lets_in(cwd, cwd / "network/offices/EM/credentials") is True


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.usefixtures("each_broker", "forked_offices")
def test_a_broker_that_died_is_seen_and_started_again(cwd):
    write(cwd, small=ONE_OFFICE)
    ipchain("network", "up", "small.ipchain.yaml", cwd=cwd)
    process.kill(broker_of(cwd))

    ill = ipchain("network", "status", "-q", cwd=cwd)
    assert ill.code == 1
    assert "it is down" in ill.out
    assert "which has ended" in ill.out
    told = json.loads(ipchain("network", "status", "--json", cwd=cwd).out)
    assert told["processes"]["broker"]["lives"] is False
    assert told["brokers"][0]["round_us"] is None

    assert ipchain("network", "up", "--offices", cwd=cwd).code == 0
    assert ipchain("network", "status", cwd=cwd).code == 0


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("broker", ["mosquitto", "nats"])
def test_a_stolen_certificate_is_ended_and_the_office_gets_another(cwd, broker):
    require(broker)
    ipchain("network", "up", "small.ipchain.yaml", "--program", broker, cwd=cwd)
    own = cwd / "network/offices/EM/credentials"
    stolen = shutil.copytree(own, cwd / "stolen")
    assert lets_in(cwd, stolen) is True

    revoked = ipchain("network", "revoke", "EM", cwd=cwd)

    assert revoked.code == 0, revoked
    refusal = lets_in(cwd, stolen)
    assert refusal == _ALERTS["CERTIFICATE_REVOKED"] or "(return code 5)" in refusal
    assert lets_in(cwd, own) is True
    assert lets_in(cwd, cwd / "network/offices/RU/credentials", "RU") is True
    assert mentions(ipchain("network", "revoke", "JP", cwd=cwd).err, "JP", "member", "AU, EM, RU")


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.usefixtures("each_broker")
def test_a_damaged_state_says_how_to_go_on(cwd, monkeypatch):
    started, start = [], process.start
    monkeypatch.setattr(process, "start", lambda words, log: started.append(words) or start(words, log))
    ipchain("network", "up", "small.ipchain.yaml", cwd=cwd)
    assert f"{cwd}/network" in str(started), "what the advice looks for is in the list of processes"
    state = cwd / "network/network.json"
    shutil.copy(state, cwd / "network.json.whole")
    state.write_bytes(state.read_bytes()[:-20])

    for verb in ("status", "down", "up"):
        said = ipchain("network", verb, cwd=cwd)
        assert said.code == 4, said
        assert "network.json is damaged" in said.err
        assert f"ps ax | grep {cwd}/network" in said.err

    # What ran was found without the file. As it says: delete that, name the scenario again.
    broker = process.Process(**json.loads((cwd / "network.json.whole").read_text())["processes"][BROKER])
    assert not process.is_running(broker)
    state.unlink()
    assert ipchain("network", "up", "small.ipchain.yaml", cwd=cwd).code == 0


@pytest.mark.slow
@pytest.mark.usefixtures("each_broker")
def test_a_port_that_is_taken_is_named_and_nothing_is_left_running(cwd):
    ipchain("network", "up", "small.ipchain.yaml", cwd=cwd)
    port = read_state(cwd / "network").regions[0].port

    said = ipchain("network", "up", "small.ipchain.yaml", "--folder", "other", "--port", port, cwd=cwd)

    assert said.code == 4, said
    assert mentions(said.err, f"port {port}", "127.0.0.1", "taken")
    assert read_state(cwd / "other") is None


@pytest.mark.slow
def test_a_full_disk_leaves_no_broker_that_nobody_knows_of(cwd, monkeypatch):
    started = []
    start = process.start
    monkeypatch.setattr(process, "start", lambda *words: started.append(start(*words)) or started[-1])

    def full(*_):
        raise OSError(errno.ENOSPC, "No space left on device", "network.json")

    monkeypatch.setattr("ipchain.node.local_network.state.put_file", full)
    said = ipchain("network", "up", "small.ipchain.yaml", cwd=cwd)

    assert said.code == 4, said
    assert mentions(said.err, "network.json: No space left on device", "room")
    assert len(started) == 1
    assert not process.is_running(started[0])


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("words", "said"),
    [
        ((), "there is no network in network yet; create one: ipchain network up SCENARIO"),
        (("sickly",), "sickly"),
        (("small.ipchain.yaml", "--port", "70000"), "there is no port 70000"),
        (("small.ipchain.yaml", "--name", "two words"), 'no network can be called "two words"'),
        (("small.ipchain.yaml", "--consortium", "file"), "give it alone"),
        (("small.ipchain.yaml", "--address", "192.0.2.1"), "test keys, which work on this computer only"),
    ],
)
def test_what_cannot_be_is_explained_before_anything_starts(cwd, words, said):
    answer = ipchain("network", "up", *words, cwd=cwd)

    assert answer.code == 2, answer
    assert said in answer.err
    assert not list(cwd.rglob("network.json"))


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.usefixtures("each_broker")
def test_a_broker_does_not_move_while_it_runs(cwd):
    ipchain("network", "up", "small.ipchain.yaml", cwd=cwd)

    said = ipchain("network", "up", "--address", "localhost", cwd=cwd)
    assert said.code == 2, said
    assert "'ipchain network down'" in said.err

    ipchain("network", "down", cwd=cwd)
    moved = ipchain("network", "up", "--address", "localhost", "--listen", "127.0.0.1", cwd=cwd)
    assert moved.code == 0, moved
    assert "mqtts://localhost:" in moved.out
    assert lets_in(cwd, cwd / "network/offices/EM/credentials") is True, "its certificate has the new name"


@pytest.mark.slow
@pytest.mark.usefixtures("forked_offices")
def test_an_office_that_ends_at_once_is_quoted(cwd):
    write(cwd, small=ONE_OFFICE)
    ipchain("network", "up", "small.ipchain.yaml", cwd=cwd)
    (cwd / "network/offices/EM/keys/event.key.json").chmod(0o644)

    said = ipchain("network", "up", "--offices", cwd=cwd)

    assert said.code == 4, said
    assert mentions(said.err, "EM ended", "log")
    assert "chmod 600" in said.err


@pytest.mark.slow
def test_an_office_that_lost_its_disk_is_given_no_second_store(cwd, monkeypatch):
    monkeypatch.setattr("ipchain.node.local_network.offices._wait_until_all_connected", no_waiting)
    monkeypatch.setattr("ipchain.node.local_network.offices.process.start", one_that_ended)
    assert ipchain("network", "up", "small.ipchain.yaml", "--no-start", "--port", "8883", cwd=cwd).code == 0
    monkeypatch.setattr("ipchain.cli.offices.network.start_brokers", lambda _folder, state: state)
    monkeypatch.setattr("ipchain.cli.offices.network.measure_round_trip_us", lambda *_: 1)
    assert ipchain("network", "up", "--offices", cwd=cwd).code == 0
    store = cwd / "network/offices/RU/data"
    assert (store / DATABASE_FILE).exists()
    shutil.rmtree(store)
    (cwd / "network/network.json").unlink()

    said = ipchain("network", "up", "small.ipchain.yaml", "--offices", cwd=cwd)

    assert said.code == 4, said
    assert mentions(said.err, "RU", "store", "network/offices/RU/data", "old keys")
    assert "Running: AU, EM" in said.err
    assert not store.exists()
    shown = ipchain("network", "up", cwd=cwd).out
    assert "node RU" in shown
    assert "--new" not in shown


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("broker", "refusal"), [("mosquitto", "this certificate was revoked"), ("nats", "Not authorized")]
)
@pytest.mark.usefixtures("forked_offices")
def test_an_office_that_was_started_by_hand_is_left_alone_and_named(cwd, broker, refusal):
    require(broker)
    write(cwd, small=TWO_OFFICES)
    assert ipchain("network", "up", "small.ipchain.yaml", "--program", broker, cwd=cwd).code == 0
    home = cwd / "network/offices/EM"
    stolen = shutil.copytree(home / "credentials", cwd / "stolen")
    words = (
        "node", "EM", "--consortium", cwd / "network/consortium.yaml", "--folder", home, "--credentials", stolen,
        "--broker", str(read_state(cwd / "network").get_office_broker_address("EM")), "--test-keys", "--new",
    )  # fmt: skip
    with (cwd / "EM.log").open("wb") as log:
        em = Forked(*words, stdout=log, stderr=log)
    try:
        until((home / "data/window").exists)
        up = ipchain("network", "up", "--offices", cwd=cwd)
        assert up.code == 0, up
        assert set(read_state(cwd / "network").processes) == {BROKER, "AU"}

        au = read_state(cwd / "network").processes["AU"].pid
        os.kill(au, signal.SIGSTOP)
        frozen = ipchain("network", "status", cwd=cwd)
        os.kill(au, signal.SIGCONT)
        assert frozen.code == 1
        assert f"process {au}, does not answer" in frozen.out

        # Its certificate ends while it runs: the office says what the broker does not let its library know.
        assert ipchain("network", "revoke", "EM", cwd=cwd).code == 0
        until(lambda: refusal in (cwd / "EM.log").read_text())

        down = ipchain("network", "down", cwd=cwd)
        assert "ended: AU, broker" in down.out
        assert em.poll() is None, (cwd / "EM.log").read_text()
        until(lambda: "Not started from here, and still running: EM" in ipchain("network", "down", cwd=cwd).out)
    finally:
        em.kill()
        em.wait()


def until(holds):
    latest = time.monotonic() + 60
    while not holds():
        assert time.monotonic() < latest, "it never came"
        time.sleep(0.05)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("address", "listener"),
    [
        ("broker.example", "0.0.0.0"),
        ("192.0.2.7", "192.0.2.7"),
        ("localhost", "127.0.0.1"),
        ("127.0.0.2", "127.0.0.2"),
        ("::1", "::1"),
    ],
)
def test_a_broker_with_a_name_is_heard_at_every_address(cwd, address, listener):
    """On many computers their own name stands for loopback, where no other office gets."""
    require("mosquitto")
    members = {one: make_keys(cwd / one / "keys", "pacific", one, None).keys for one in ("AU", "EM", "RU")}
    write_consortium(cwd / "consortium.yaml", build_consortium("pacific", load(cwd / "small.ipchain.yaml"), members))
    words = ("--consortium", "consortium.yaml", "--address", address, "--port", "8883", "--no-start")
    assert ipchain("network", "up", *words, "--program", "mosquitto", cwd=cwd).code == 0
    assert f"listener 8883 {listener}" in (cwd / "network/broker/mosquitto.conf").read_text()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cause", "options", "message"),
    [
        ("broker-runs", "--consortium consortium.yaml --no-start", "network down"),
        ("no-port", "--consortium consortium.yaml --no-start", "--port"),
        ("no-port", "small.ipchain.yaml --no-start", "--port"),
        ("no-program", "--consortium consortium.yaml", "mosquitto or nats"),
        ("test-keys", "small.ipchain.yaml --address broker.example --no-start --port 8883", "test keys"),
        ("other-scenario", "small.ipchain.yaml --no-start", "another consortium"),
    ],
)
def test_a_refused_start_changes_no_file(cwd, cause, options, message):
    def read_files():
        paths = (path for path in (cwd / "network").rglob("*") if path.suffix != ".log" and "lock" not in path.name)
        return {path: path.read_bytes() for path in paths if path.is_file()}

    members = {office: make_keys(cwd / office, "pacific", office, None).keys for office in ("AU", "EM", "RU")}
    write_consortium(cwd / "consortium.yaml", build_consortium("pacific", load(cwd / "small.ipchain.yaml"), members))
    up = ("network", "up", "--consortium", "consortium.yaml")
    if cause == "broker-runs":
        assert ipchain(*up, cwd=cwd).code == 0
        make_keys(cwd / "MT", "pacific", "MT", None)
        assert ipchain("consortium", "add", "consortium.yaml", "MT/public-keys.yaml", cwd=cwd).code == 0
    if cause == "other-scenario":
        assert ipchain(*up, "--no-start", "--port", "8883", cwd=cwd).code == 0
    variables = {"IPCHAIN_BROKER_PROGRAM": "neither"} if cause == "no-program" else {}
    before = read_files()

    refusal = ipchain("network", "up", *options.split(), cwd=cwd, **variables)

    assert refusal.code == 2, refusal
    assert mentions(refusal.err, message)
    assert read_files() == before


@pytest.mark.slow
def test_only_an_office_that_was_just_added_is_told_to_create_a_store(cwd, monkeypatch):
    monkeypatch.setattr("ipchain.cli.offices.node.MODERATE_COST", MIN_COST)

    def list_new_offices():
        up = ipchain("network", "up", "--consortium", "consortium.yaml", "--port", "8883", "--no-start", cwd=cwd)
        assert up.code == 0, up
        return [line.split()[2] for line in up.out.splitlines() if line.endswith("--new")]

    members = {office: make_keys(cwd / office, "pacific", office, None).keys for office in ("AU", "EM", "RU")}
    write_consortium(cwd / "consortium.yaml", build_consortium("pacific", load(cwd / "small.ipchain.yaml"), members))
    assert list_new_offices() == ["AU", "EM", "RU"]

    (cwd / "passphrase").write_text("a passphrase of some length")
    (cwd / "passphrase").chmod(0o600)
    keygen = "node keygen MT --network pacific --keys MT --passphrase-file passphrase"
    for command in (keygen, "consortium add consortium.yaml MT/MT-public-keys.yaml"):
        said = ipchain(*command.split(), cwd=cwd)
        assert said.code == 0, said
    assert list_new_offices() == ["MT"]
    assert list_new_offices() == []


async def no_waiting(*_):
    pass


def one_that_ended(*_):
    return process.Process(1 << 30, "never")


@pytest.mark.slow
def test_offices_of_two_regions_hear_one_another_and_survive_the_loss_of_a_broker(cwd):
    require("mosquitto")
    up = ipchain("network", "up", "small.ipchain.yaml", "--region", "AU", "--program", "mosquitto", cwd=cwd)
    assert up.code == 0, up
    assert up.out.count("small is up") == 2

    with line(cwd, "EM") as em, line(cwd, "RU") as ru:
        with line(cwd, "AU") as au:
            publish_until_received(au, "AU", em)
            publish_until_received(em, "EM", au)
            em.publish("small/to/AU/EM", b"for AU alone")
            assert heard_beside_calls(au) == ("small/to/AU/EM", b"for AU alone")
            # A broker fetches from another only what the offices there say.
            au.publish("small/from/RU/all", b"forged")
            publish_until_received(au, "AU", em)

        process.kill(read_state(cwd / "network").processes["broker-2"])
        publish_until_received(ru, "RU", em)
        assert ipchain("network", "status", cwd=cwd).code == 1

        assert ipchain("network", "up", cwd=cwd).code == 0
        with line(cwd, "AU") as au:
            publish_until_received(em, "EM", au)
            publish_until_received(au, "AU", em)


def line(cwd, office):
    place = read_state(cwd / "network").get_office_broker_address(office)
    opened = ProbeConnection(place.host, place.port, Credentials(cwd / "network/offices" / office / "credentials"))
    opened.subscribe("small/from/+/all")
    opened.subscribe(f"small/to/{office}/+")
    return opened


def publish_until_received(sender, name, receiver):
    """Publish until a message arrives; bridges need a few seconds to connect."""
    call = f"call {next(CALLS)}".encode()
    receiver.set_timeout(0.2)
    latest = time.monotonic() + 60
    while time.monotonic() < latest:
        sender.publish(f"small/from/{name}/all", call)
        with suppress(TimeoutError):
            while (heard := receiver.receive())[1] != call:
                assert heard[1] != b"forged"
            return
    pytest.fail(f"{name} was not heard")


def heard_beside_calls(receiver):
    receiver.set_timeout(60)
    while (heard := receiver.receive())[1].startswith(b"call"):
        pass
    return heard


@pytest.mark.slow
def test_only_mosquitto_joins_regions(cwd):
    said = ipchain("network", "up", "small.ipchain.yaml", "--region", "AU", "--program", "nats", cwd=cwd)

    assert said.code == 2, said
    assert "only Mosquitto fetches from other brokers" in said.err


@pytest.mark.slow
@pytest.mark.parametrize(
    ("regions", "facts"),
    [(("JP",), ("JP", "member", "AU, EM, RU")), (("AU", "EM,AU"), ("office", "one broker"))],
)
def test_regions_have_to_fit_the_offices(cwd, regions, facts):
    words = [word for region in regions for word in ("--region", region)]
    answer = ipchain("network", "up", "small.ipchain.yaml", *words, cwd=cwd)

    assert answer.code == 2, answer
    assert mentions(answer.err, *facts)


@pytest.mark.slow
def test_a_consortium_takes_its_renewed_form_and_never_goes_back(cwd, monkeypatch):
    """A file from before a key was replaced would let its thief sign again."""
    monkeypatch.setattr("ipchain.cli.offices.key_changes.MODERATE_COST", MIN_COST)
    secret = Secret(b"correct horse battery staple")
    cards = [make_keys(cwd / office / "keys", "pacific", office, secret, MIN_COST) for office in ("AU", "EM", "RU")]
    members = {card.office: card.keys for card in cards}
    write_consortium(cwd / "first.yaml", build_consortium("pacific", load(cwd / "small.ipchain.yaml"), members))

    def up(consortium):
        return ipchain("network", "up", "--consortium", consortium, "--port", "8883", "--no-start", cwd=cwd)

    assert up("first.yaml").code == 0
    words = ("--consortium", "first.yaml", "--insecure-passphrase-env", "WORDS")
    rotated = ipchain("node", "rotate", "EM", "event", *words, cwd=cwd, WORDS="correct horse battery staple")
    assert rotated.code == 0, rotated
    renewed = ipchain(
        "consortium", "renew", "first.yaml", "EM-event-change.yaml", "--after", 9, "-o", "later.yaml", cwd=cwd
    )
    assert renewed.code == 0, renewed

    later = up("later.yaml")
    assert later.code == 0, later
    assert (cwd / "network/consortium.yaml").read_bytes() == (cwd / "later.yaml").read_bytes()
    back = up("first.yaml")
    assert back.code == 2, back
    assert mentions(back.err, "another consortium", "AU, EM, RU", "--folder")


@pytest.mark.slow
@pytest.mark.usefixtures("each_broker")
def test_the_authority_may_be_elsewhere_until_it_is_needed(cwd):
    ipchain("network", "up", "small.ipchain.yaml", cwd=cwd)
    ipchain("network", "down", cwd=cwd)
    (cwd / "network/authority").rename(cwd / "safe")

    assert ipchain("network", "up", cwd=cwd).code == 0
    said = ipchain("network", "revoke", "EM", cwd=cwd)
    assert said.code == 4, said
    assert mentions(said.err, "network/authority", os.strerror(errno.ENOENT))
    assert not (cwd / "network/authority").exists(), "no second authority takes its place"


@pytest.mark.slow
def test_nats_without_its_authority_does_not_let_a_revoked_certificate_back_in(cwd):
    ipchain("network", "up", "small.ipchain.yaml", "--program", "nats", cwd=cwd)
    own = cwd / "network/offices/EM/credentials"
    stolen = shutil.copytree(own, cwd / "stolen")
    ipchain("network", "down", cwd=cwd)
    assert ipchain("network", "revoke", "EM", cwd=cwd).code == 0
    (cwd / "network/authority").rename(cwd / "safe")

    assert ipchain("network", "up", cwd=cwd).code == 0
    assert lets_in(cwd, own) is True
    assert "(return code 5)" in lets_in(cwd, stolen)

    ipchain("network", "down", cwd=cwd)
    shutil.copytree(stolen, own, dirs_exist_ok=True)
    restored = ipchain("network", "up", cwd=cwd)
    assert (restored.code, "is revoked" in " ".join(restored.err.split())) == (4, True), restored


@pytest.mark.slow
def test_another_scenario_wants_another_folder(cwd):
    ipchain("network", "up", "small.ipchain.yaml", cwd=cwd)

    said = ipchain("network", "up", "healthy", cwd=cwd)

    assert said.code == 2, said
    assert mentions(said.err, "'small'", "--folder")


@pytest.mark.slow
@pytest.mark.parametrize("verb", [("status",), ("down",), ("revoke", "EM")])
def test_where_there_is_no_network_nothing_is_made(cwd, verb):
    said = ipchain("network", *verb, cwd=cwd)

    assert said.code == 2, said
    assert mentions(said.err, "no network", "'ipchain network up SCENARIO'")
    assert not (cwd / "network").exists()
