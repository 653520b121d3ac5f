"""What the live table says of each office, against the events and keys of real runs."""

from copy import deepcopy
from fractions import Fraction

import pytest

import ipchain
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import EntryExecuted, KeyChanged, LedgerShown, VotesCounted
from ipchain.identity.keys import is_signed_with_key
from ipchain.identity.purposes import KeyRole
from ipchain.ledger.transaction import PURPOSE
from ipchain.report.live.offices import LedgerStatus
from ipchain.scenario.driver.office_keys import format_simulated_network
from ipchain.scenario.loader import load
from ipchain.scenario.parts import split_by_ledger
from ipchain.simulator.runner import run
from ipchain.simulator.virtual.world import SimulatedWorld

SCENARIO = """\
ipchain: 1
title: A mark is sold while something goes wrong
duration: 20 s
offices: [EM, GB, JP, US]
consensus: {model}
parties:
  ann: {{name: Ann, home: EM}}
  bob: {{name: Bob, home: GB}}
faults: [{fault}]
steps:
  - {{id: filing, at: 2 s, register: {{right: mark, kind: trade-mark, at_office: EM, owner: ann}}}}
  - {{id: sale, at: 12 s, assign: {{right: mark, at_office: EM, from: ann, to: bob}}}}
  - {step}
"""
TWO_LEDGERS = """\
ipchain: 1
title: A filing crosses a link
duration: 12 s
offices: [EM, GB, RU]
parties: [Ann]
ledgers: {west: {offices: [EM, GB]}, east: {offices: [RU]}}
links: [{between: [west, east]}]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - extend: {right: nova, at_office: EM, to: [RU]}
"""
QUERY = "{id: look, at: 4 s, query: {right: mark, at_office: JP}}"
CRASH = "{at: 5 s, for: 4 s, crash: leader}"


class History:
    """An observer that can also tell the status at an earlier moment."""

    def begin(self, scenario, signatures):
        self.first = {part.ledger: LedgerStatus(part, signatures) for part in split_by_ledger(scenario)}
        self.events = []
        return LedgerStatus.watches

    def observe(self, ledger, now, event):
        self.events.append((ledger, now, event))

    def at(self, seconds=None, ledger=""):
        status = deepcopy(self.first[ledger])
        for name, now, event in self.events:
            if name == ledger and (seconds is None or now < seconds * SECOND):
                status.observe(event)
        return status


def write_scenario(folder, model, fault, step):
    path = folder / "sale.ipchain.yaml"
    path.write_text(SCENARIO.format(model=model, fault=fault, step=step))
    return load(path)


def watch(folder, model="raft", fault=CRASH, step=QUERY, **options):
    history = History()
    return run(write_scenario(folder, model, fault, step), observer=history, measured=False, **options), history


def heads(status):
    return {code: (office.height, office.head_hash) for code, office in status.offices.items()}


def final_heads(result):
    return {event.office: (event.height, event.head) for _, event in result.trace.only(LedgerShown)}


def waiting(status):
    return {code: office.pending_references for code, office in status.offices.items() if office.pending_references}


def has_signed(key, result, reference):
    entry = next(event for _, event in result.trace.only(EntryExecuted) if event.reference == reference)
    return is_signed_with_key(
        key, format_simulated_network(result.scenario), entry.signer, PURPOSE, entry.body, entry.signature
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("model", "word"),
    [
        ("raft", "term"),
        ("pbft", "view"),
        pytest.param("hotstuff", "view", marks=pytest.mark.slow),
        pytest.param("tendermint", "turn", marks=pytest.mark.slow),
        pytest.param("authority", "turn", marks=pytest.mark.slow),
        pytest.param("hub", "term", marks=pytest.mark.slow),
    ],
)
def test_heights_and_heads_end_as_the_offices_report_them(tmp_path, model, word):
    result, history = watch(tmp_path, model, transport="memory", speed="max")
    status = history.at()

    assert heads(status) == final_heads(result)
    assert all(office.height > 0 and office.round is not None for office in status.offices.values())
    assert status.round_label == word
    assert waiting(status) == {}


def test_an_office_that_stays_down_keeps_its_height_and_term(tmp_path):
    result, history = watch(tmp_path, fault="{at: 5 s, for: 15 s, crash: GB}")
    status = history.at()

    assert heads(status) == final_heads(result)
    assert status.offices["GB"] == history.at(5).offices["GB"]
    assert status.offices["GB"].height < status.offices["EM"].height


def test_the_term_rises_when_the_leader_crashes(tmp_path):
    _, history = watch(tmp_path)

    assert history.at().offices["JP"].round > history.at(5).offices["JP"].round


@pytest.mark.sampled(4)
@pytest.mark.parametrize("model", ["raft", "pbft", "hotstuff", "tendermint", "authority", "hub"])
def test_the_round_is_that_of_the_offices_own_core(tmp_path, model):
    scenario = write_scenario(tmp_path, model, CRASH, QUERY)
    world = SimulatedWorld(scenario)
    status = LedgerStatus(scenario, "ideal")
    world.listen(dict.fromkeys(status.watches, (lambda _now, event: status.observe(event),)))
    lags = []

    def sample(_now):
        lags.extend(world.status(code).round - office.round for code, office in status.offices.items())

    for seconds in (11, 19):
        world.at(seconds * SECOND, sample)
    world.run()

    # A replica of HotStuff reports a view only when it votes in it.
    assert set(lags) == ({0, 1} if model == "hotstuff" else {0})


def test_a_request_waits_at_its_office_until_that_has_executed_it(tmp_path):
    _, history = watch(tmp_path, fault="{at: 10 s, for: 5 s, crash: EM}")

    assert [waiting(history.at(seconds)) for seconds in (11, 14, 20)] == [{}, {"EM": {"sale"}}, {}]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    "options",
    [
        {"transport": "memory", "speed": "max", "signatures": "ed25519"},
        pytest.param({"transport": "mqtt", "speed": Fraction(2)}, marks=pytest.mark.slow),
    ],
    ids=lambda options: options["transport"],
)
def test_the_key_is_the_one_that_signs_before_and_after_a_rotation(tmp_path, options):
    result, history = watch(tmp_path, fault="", step="{id: new-key, at: 6 s, rotate-key: {at_office: EM}}", **options)
    old, new = (history.at(seconds).offices["EM"].keys[KeyRole.EVENT] for seconds in (5, None))

    assert has_signed(old, result, "filing")
    assert has_signed(new, result, "sale")
    assert not has_signed(old, result, "sale")
    assert heads(history.at()) == final_heads(result)


@pytest.mark.slow
@pytest.mark.parametrize(("signatures", "event"), [("ed25519", "lost"), ("ed25519", "revoked"), ("ideal", "lost")])
def test_an_office_has_no_key_until_it_is_replaced(tmp_path, signatures, event):
    fault = f"{{at: 5 s, for: 4 s, key: {{office: EM, event: {event}}}}}"
    result, history = watch(tmp_path, fault=fault, signatures=signatures)
    before, during, after = (history.at(seconds).offices["EM"].keys[KeyRole.EVENT] for seconds in (4, 8, 20))

    assert during == event
    if signatures == "ideal":
        assert (before, after) == ("ideal", "ideal")
    else:
        assert has_signed(after, result, "sale")


@pytest.mark.slow
def test_a_new_consensus_key_is_the_one_whose_votes_are_counted(tmp_path):
    rotation = "{id: new-key, at: 6 s, rotate-key: {at_office: EM, role: consensus}}"
    result, history = watch(tmp_path, "tendermint", fault="", step=rotation, signatures="ed25519")
    counted = {office: key for _, event in result.trace.only(VotesCounted) for office, key in event.keys if key}
    before, after = history.at(5), history.at()

    assert not before.has_changed_consensus_key
    assert after.has_changed_consensus_key
    assert after.offices["EM"].keys[KeyRole.CONSENSUS].hex() == counted["EM"]
    assert after.offices["EM"].keys[KeyRole.EVENT] == before.offices["EM"].keys[KeyRole.EVENT]


@pytest.mark.slow
def test_each_of_several_ledgers_is_followed_by_itself():
    history = History()
    result = run(ipchain.load(TWO_LEDGERS).value, transport="memory", speed="max", observer=history, measured=False)

    assert len(result.parts) > 1
    for ledger, part in result.parts.items():
        assert heads(history.at(ledger=ledger)) == final_heads(part)
        assert all(height > 0 for height, _ in final_heads(part).values())
        assert waiting(history.at(ledger=ledger)) == {}


def test_the_late_revocation_of_a_replaced_key_leaves_the_new_key_in_force():
    status = LedgerStatus(ipchain.load("tour").value, "ed25519")
    old_key, new_key = "aa" * 32, "bb" * 32
    status.observe(KeyChanged("EM", 0, "EM", "event", old_key, new_key, revoked=False))
    status.observe(KeyChanged("EM", 0, "EM", "event", old_key, "", revoked=True))
    assert status.offices["EM"].keys[KeyRole.EVENT] == bytes.fromhex(new_key)

    status.observe(KeyChanged("EM", 0, "EM", "event", new_key, "", revoked=True))
    assert status.offices["EM"].keys[KeyRole.EVENT] == "revoked"
