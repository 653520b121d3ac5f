"""An audit raises no alarm in situations that the drawn schedules rarely or never reach."""

from dataclasses import replace

import pytest

import ipchain
from ipchain.consensus.audit.audited_core import AUDITORS, add_auditors
from ipchain.consensus.catalogue import MODELS, core_factory
from ipchain.consensus.raft.election_timer import ELECTION
from ipchain.consensus.raft.messages import AppendEntries, EntriesRequest, HardState
from ipchain.extend import Broadcast, Persist, Value
from ipchain.foundation.names import HOUR, SECOND
from ipchain.foundation.trace import SteppedDown
from ipchain.foundation.trace.events import AuditBegan, RuleBroken
from tests.support.consensus import pbft_network
from tests.support.consensus.stepped_cluster import Cluster
from tests.support.consensus.timed_cluster import MS, TimedCluster
from tests.support.plugins.own_code import small_in


def audited(settings, make_core=None):
    return add_auditors(make_core or core_factory(settings), settings, frozenset(), clocks_are_right=False)


def build_settings(model):
    return replace(MODELS[model].settings(), block_interval_us=0, first_leader="AA")


def start_audited(settings, **options):
    cluster = TimedCluster(4, settings, **options)
    cluster.make_core = audited(settings)
    return cluster.start()


def assert_no_alarm(cluster):
    assert {event.office for event in cluster.seen(AuditBegan)} == set(cluster.offices)
    assert cluster.seen(RuleBroken) == []


def test_a_protocol_without_an_auditor_keeps_its_own_cores():
    settings = build_settings("hub")
    make_core = core_factory(settings)

    assert audited(settings, make_core) is make_core


def test_a_read_has_no_effect_if_the_audited_protocol_confirms_none():
    core = start_audited(build_settings("tendermint")).places["AA"].core

    assert core.confirm(0, "read") == ()


def test_a_wait_is_not_too_short_because_the_clock_was_set_back():
    cluster = Cluster(4, audited(build_settings("raft")))
    cluster.now = HOUR
    cluster.start().fire("AB", ELECTION)  # draws the rest of the wait
    follower = cluster.places["AB"]

    cluster.carry_out("AB", follower.core.timeout(0, ELECTION))

    assert follower.role == "pre-candidate"
    assert_no_alarm(cluster)


@pytest.mark.parametrize("model", ["hotstuff", "authority"])
def test_an_audit_follows_a_change_of_members_also_after_a_restart(model):
    cluster = start_audited(build_settings(model))
    cluster.change_members("AA", "AB")
    cluster.run(SECOND)
    cluster.crash("AB")
    cluster.start("AB")
    entry = cluster.file()

    assert cluster.run(20 * SECOND, until=lambda: cluster.all_done(entry))
    _, proof = cluster.places["AB"].ledger.decisions[-1]
    assert set(MODELS[model].certificate.signers(proof)) == {"AA", "AB"}
    assert_no_alarm(cluster)


def test_the_age_of_an_entry_is_a_reason_to_leave_a_primary_that_serves_others():
    cluster = start_audited(replace(pbft_network.QUICK, request_age_limit_us=600 * MS))
    cluster.submit(1, to=cluster.offices[1:])
    for number in range(2, 8):
        cluster.submit(number).run(150 * MS)

    assert [event.why for event in cluster.seen(SteppedDown)] == ["joined"]
    assert cluster.run(SECOND, until=lambda: cluster.all_done(1))
    assert_no_alarm(cluster)


def test_a_raft_leader_may_send_a_learner_the_entries_that_it_once_acknowledged():
    cluster = start_audited(build_settings("raft"))
    cluster.run(100 * MS)
    assert cluster.heights()[0] == 1

    (answer,) = cluster.give("AA", "AB", EntriesRequest(1, 0))

    assert (type(answer.message), answer.message.previous_index) == (AppendEntries, 0)
    cluster.run(SECOND)
    assert_no_alarm(cluster)


class Hello(Value):
    pass


@pytest.mark.slow
@pytest.mark.parametrize("model", AUDITORS)
def test_the_own_messages_and_records_of_a_variant_break_no_rule_of_its_protocol(model):
    base = type(TimedCluster(4, build_settings(model)).start("AA").places["AA"].core)
    greeted = set()

    class Greeting(base):
        messages = records = (Hello,)

        def start(self, now):
            return [*super().start(now), Persist(Hello()), Broadcast(Hello())]

        def receive(self, now, sender, message):
            if type(message) is not Hello:
                return super().receive(now, sender, message)
            greeted.add(sender)
            return ()

    scenario = "ipchain: 1\ntitle: T\noffices: [EM, JP, KR, US]\nduration: 1 s\nexpect: [always: messages-keep-rules]"
    trace = ipchain.run(scenario, models={"own": Greeting}).trace
    audit = [(type(event), event.office) for _, event in trace if type(event) in {AuditBegan, RuleBroken}]

    assert greeted == {"EM", "JP", "KR", "US"}
    assert sorted(audit, key=str) == [(AuditBegan, office) for office in sorted(greeted)]


SILENT = """\
class Own:
    def __init__(self, context, settings): assert not context.recovered
    def start(self, now): pass
    def request(self, now): pass
    def receive(self, now, sender, message): pass
    def timeout(self, now, timer): pass
"""


def test_the_audit_of_a_plugin_skips_a_stored_record_of_another_protocol(tmp_path):
    scenario = ipchain.load(small_in(tmp_path, "consensus: own.py:Own", SILENT), allow_code=True)
    cluster = Cluster(1, audited(scenario.value.consensus.settings))
    cluster.places["AA"].records.append(HardState(5, None))

    assert cluster.start().events == []
