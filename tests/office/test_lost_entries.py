"""A lost entry reaches every validator within a few resend periods, whatever the blocks and the clocks say."""

from collections import Counter
from pathlib import Path

import pytest

import ipchain
from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import EntryExecuted, Sent
from ipchain.office import ordered_mempool
from ipchain.office.config import RETRANSMIT_AFTER_US as PERIOD_US
from ipchain.office.messages import Relay, RelayProbe, RelayWanted
from ipchain.office.office import Office
from ipchain.office.relay_probe import MAX_PAUSE_PERIODS, RelayProber
from ipchain.scenario.loader import parse
from ipchain.simulator.virtual.world import SimulatedWorld

pytestmark = pytest.mark.slow

INPUTS = Path(__file__).with_name("relay_inputs")
PROTOCOLS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
VALIDATORS = ("QM", "QN", "QO", "QP")
FILED_AT_US = 10 * SECOND
FEW_PERIODS_US = (MAX_PAUSE_PERIODS + 1) * PERIOD_US
"""The longest pause between two probes, and a period for the timer's granularity and the three messages."""

FAILED_LAPS_US = 2 * AuthoritySettings().turn_timeout_us
"""Under authority rotation, a signer with a wrong clock is skipped only once two laps have failed in its turn."""

STEADY_LOAD = "{rate: 1 / s, at_offices: [QN], arrivals: evenly-spaced, until: 24 s}"
LONG_INTERVAL = "block_interval: 60 s"


class Run:
    """A simulation in which `filer` files at 10 s. `drops` counts the messages to lose, by receiver and type."""

    def __init__(self, monkeypatch, protocol, *, filer="QQ", consensus="", load=STEADY_LOAD, faults=(), **more):
        self.filer = filer
        self.arrivals = []
        drops = Counter(more.get("drops"))
        receive = Office._receive_relay_message

        def receive_or_drop(office, now, sender, message):
            if filer in {sender, office._me} and drops[office._me, type(message)] > 0:
                drops[office._me, type(message)] -= 1
                return ()
            effects = receive(office, now, sender, message)
            filings = [entry for entry in getattr(message, "entries", ()) if entry.content.office == filer]
            if filings and not office._mempool.lacks(filings[0].digest):
                clock_error_us = world.hosts[office._me].local_time(FILED_AT_US) - FILED_AT_US
                self.arrivals.append((now - clock_error_us, office._me))
            return effects

        scenario, problems = parse(
            f"""
ipchain: 1
title: A lost entry
duration: {more.get("duration_s", 24)} s
offices: 5
parties: [Ann]
consensus: {{protocol: {protocol}, first_leader: QM, validators: [{", ".join(VALIDATORS)}], {consensus}}}
governance: {{members: all}}
network: {{delay: 20 ms}}
load: [{load}]
steps: [{{at: 10 s, register: {{right: nova, kind: trade-mark, at_office: {filer}, owner: Ann}}}}]
faults: [{", ".join(faults)}]
""",
            "lost",
        )
        assert scenario is not None, problems
        with monkeypatch.context() as patch:
            patch.setattr(Office, "_receive_relay_message", receive_or_drop)
            world = SimulatedWorld(scenario)
            world.run()
        assert not +drops, "every planned loss happened"
        self.trace = world.trace

    def list_lacking(self, since_us=FILED_AT_US, within_us=FEW_PERIODS_US):
        """List the validators that neither received nor executed the filing in this time."""
        receivers = {office for at_us, office in self.arrivals if since_us <= at_us <= since_us + within_us}
        receivers |= {office for at_us, office in self.list_executions() if at_us <= since_us + within_us}
        return sorted(set(VALIDATORS) - receivers - {self.filer})

    def list_executions(self):
        events = self.trace.only(EntryExecuted)
        return [(at_us, event.office) for at_us, event in events if event.signer == self.filer]

    @property
    def wait_us(self):
        (executed_at_us,) = (at_us for at_us, office in self.list_executions() if office == self.filer)
        return executed_at_us - FILED_AT_US

    def count_sent(self, kind):
        return sum(event.kind == kind and event.sender == self.filer for _, event in self.trace.only(Sent))


def cut_off(office):
    return f"{{at: 9.9 s, for: 200 ms, partition: {{isolate: {office}}}}}"


def lose_everywhere(message_type, count=1):
    return {(office, message_type): count for office in VALIDATORS}


@pytest.mark.parametrize("name", ["lost-entry-under-full-blocks", "lost-entry-under-a-slow-clock"])
def test_a_reported_input_holds(name):
    assert ipchain.run(INPUTS / f"{name}.ipchain.yaml").ok


LEDGERS = {
    "full by count": {"consensus": "block_size: 1"},
    "full by bytes": {
        "load": "{rate: 5 / s, size: 30000 B, at_offices: [QN], arrivals: evenly-spaced, from: 7 s, until: 24 s}"
    },
    "leader's clock behind": {"faults": ["{at: 3 s, clock_skew: {office: QM, offset: -40 s}}"]},
    "leader's clock ahead": {"faults": ["{at: 3 s, clock_skew: {office: QM, offset: 40 s}}"]},
    "own clock behind": {"faults": ["{at: 11 s, clock_skew: {office: FILER, offset: -40 s}}"]},
    "own clock ahead": {"faults": ["{at: 3 s, for: 8 s, clock_skew: {office: FILER, offset: 40 s}}"]},
    "idle": {"load": ""},
}


# Every office follows the hub, so `relay_to: members` is refused there.
RELAYING = [("all", protocol) for protocol in PROTOCOLS] + [("members", name) for name in PROTOCOLS if name != "hub"]


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(("relay_to", "protocol"), RELAYING)
@pytest.mark.parametrize("filer", ["QP", "QQ"], ids=["validator", "non-validator"])
@pytest.mark.parametrize("ledger", LEDGERS)
def test_a_lost_entry_is_committed_within_a_few_periods(monkeypatch, ledger, filer, relay_to, protocol):
    settings = LEDGERS[ledger]
    run = Run(
        monkeypatch,
        protocol,
        filer=filer,
        consensus=f"relay_to: {relay_to}, {settings.get('consensus', '')}",
        load=settings.get("load", STEADY_LOAD),
        faults=[cut_off(filer), *(fault.replace("FILER", filer) for fault in settings.get("faults", ()))],
    )
    assert run.list_lacking(within_us=PERIOD_US + SECOND) == []
    has_wrong_signer = "leader's clock" in ledger or ("own clock" in ledger and filer in VALIDATORS)
    has_failed_laps = protocol == "authority" and has_wrong_signer
    assert run.wait_us < FEW_PERIODS_US + (FAILED_LAPS_US if has_failed_laps else 0)


def test_without_probes_full_blocks_hide_the_loss(monkeypatch):
    monkeypatch.setattr(RelayProber, "probe", lambda *_: ())
    run = Run(monkeypatch, "raft", consensus="block_size: 1", faults=[cut_off("QQ")])
    assert run.list_lacking() == list(VALIDATORS)


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_a_lost_entry_misses_no_block_of_a_long_interval(monkeypatch, protocol):
    load = "{rate: 80 / h, at_offices: [QN], arrivals: evenly-spaced, from: 5 s, until: 55 s}"
    settings = {"consensus": LONG_INTERVAL, "load": load, "duration_s": 70}
    lossless_run = Run(monkeypatch, protocol, **settings)
    run = Run(monkeypatch, protocol, faults=[cut_off("QQ")], **settings)

    assert run.list_lacking(within_us=PERIOD_US + SECOND) == []
    assert run.wait_us < lossless_run.wait_us + PERIOD_US + SECOND


LOSSES = {
    "probes": lose_everywhere(Relay) | lose_everywhere(RelayProbe, 2),
    "answers": lose_everywhere(Relay) | {("QQ", RelayWanted): 8},
    "resent entries": lose_everywhere(Relay, 3),
    "only the leader's copy": {("QM", Relay): 1},
    "all copies but one": {(office, Relay): 1 for office in VALIDATORS[:3]},
}


@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("protocol", PROTOCOLS)
@pytest.mark.parametrize("loss", LOSSES)
def test_any_message_of_the_repair_may_be_lost(monkeypatch, loss, protocol):
    load = "{rate: 1 / s, at_offices: [QN], arrivals: evenly-spaced, until: 4 s}"
    run = Run(monkeypatch, protocol, consensus=LONG_INTERVAL, load=load, drops=LOSSES[loss])
    assert run.list_lacking(within_us=FEW_PERIODS_US + SECOND) == []


@pytest.mark.parametrize("protocol", PROTOCOLS)
@pytest.mark.parametrize("crashed", ["[QM]", "[QM, QN, QO, QP]"], ids=["leader", "all validators"])
def test_a_validator_that_had_the_entry_gets_it_again_after_a_restart(monkeypatch, crashed, protocol):
    load = "{rate: 1 / s, at_offices: [QN], arrivals: evenly-spaced, until: 4 s}"
    crash = f"{{at: 24 s, for: 1 s, crash: {crashed}}}"
    run = Run(monkeypatch, protocol, consensus=LONG_INTERVAL, load=load, faults=[crash], duration_s=35)

    assert run.list_lacking(within_us=SECOND) == []
    assert not [office for office in run.list_lacking(since_us=25 * SECOND) if office in crashed]


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_an_entry_that_full_mempools_dropped_is_sent_again(monkeypatch, protocol):
    monkeypatch.setattr(ordered_mempool, "CAPACITY", 3)
    overload = "{rate: 10 / s, at_offices: [QN], arrivals: evenly-spaced, from: 9 s, until: 12 s}"
    own_mempool_stays_empty = "{at: 8 s, for: 3 s, partition: {from: [QN], to: [QQ]}}"
    consensus = "block_size: 1, block_interval: 2 s"
    run = Run(monkeypatch, protocol, consensus=consensus, load=overload, faults=[own_mempool_stays_empty])

    assert run.list_lacking(within_us=SECOND) == list(VALIDATORS)
    assert run.list_lacking() == []


@pytest.mark.parametrize("protocol", [protocol for protocol in PROTOCOLS if protocol != "hub"])
def test_the_next_leader_gets_an_entry_that_only_the_last_one_had(monkeypatch, protocol):
    drops = {(office, Relay): 1 for office in VALIDATORS[1:]}
    crash = "{at: 10.1 s, crash: QM}"
    run = Run(monkeypatch, protocol, consensus="block_size: 1", faults=[crash], drops=drops, duration_s=40)

    assert run.list_lacking() == []
    assert run.wait_us < 30 * SECOND


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("protocol", ["pbft", "hotstuff", "tendermint", "authority"])
def test_a_leader_that_pretends_to_have_an_entry_does_not_keep_it_from_the_others(monkeypatch, protocol):
    """The victim of a censor is the first honest office."""
    run = Run(
        monkeypatch,
        protocol,
        filer="QN",
        consensus="block_size: 1, request_age_limit: 10 s" if protocol == "pbft" else "block_size: 1",
        load=STEADY_LOAD.replace("QN", "QO").replace("24 s", "40 s"),
        faults=["{at: 1 s, byzantine: {office: QM, behaviour: censor}}", cut_off("QN")],
        duration_s=40,
    )
    assert set(run.list_lacking(within_us=PERIOD_US + SECOND)) <= {"QM"}
    assert run.wait_us < 30 * SECOND


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("protocol", PROTOCOLS)
@pytest.mark.parametrize(
    ("consensus", "rate"), [(LONG_INTERVAL, "0.5 / s"), ("block_size: 1", "8 / s")], ids=["long interval", "overload"]
)
def test_on_lossless_links_a_waiting_entry_costs_one_probe_in_three_periods(monkeypatch, consensus, rate, protocol):
    load = f"{{rate: {rate}, at_offices: [QN], arrivals: evenly-spaced, until: 9 s}}"
    run = Run(monkeypatch, protocol, consensus=consensus, load=load, duration_s=50)

    assert run.count_sent("Relay") == 1
    assert 3 <= run.count_sent("RelayProbe") <= 2 + 40 * SECOND // (MAX_PAUSE_PERIODS * PERIOD_US)
    assert not [event for _, event in run.trace.only(Sent) if event.kind == "RelayWanted"]


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_a_ledger_that_commits_within_a_period_sees_no_probe(monkeypatch, protocol):
    run = Run(monkeypatch, protocol)
    assert run.wait_us < PERIOD_US
    assert not [event for _, event in run.trace.only(Sent) if event.kind in {"RelayProbe", "RelayWanted"}]
