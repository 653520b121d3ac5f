"""The simulated disk groups its records as a real node does, and nothing is visible before they are durable."""

import pytest

import ipchain
from ipchain.consensus.core import Broadcast, Observe, Persist, Send, SetTimer
from ipchain.foundation.names import MILLISECOND
from ipchain.foundation.trace import Trace
from ipchain.office.messages import SubmissionRecord
from ipchain.office.queries import ContentsQuery
from ipchain.scenario.driver.request_delivery import RequestDelivery
from ipchain.scenario.sections.faults import Crash, Pause, TargetRole
from ipchain.simulator.virtual import office_host
from ipchain.simulator.virtual.crash_point import Callback
from ipchain.simulator.virtual.group_commit import GroupCommit
from ipchain.simulator.virtual.office_host import OfficeHost
from ipchain.simulator.virtual.world import SimulatedWorld
from tests.support.simulator.worlds import events, fault, world


class ScriptedHost:
    """A real host with a disk of 10 ms, whose inputs are given as their effects. Times are in milliseconds."""

    def __init__(self):
        self.world = world(members=1, disk_us=10 * MILLISECOND)
        ((self.office_id, self.host),) = self.world.hosts.items()
        self.host.open(0, office_host.Office)
        self.outputs = []

    def at(self, time_ms, action):
        self.world.at(time_ms * MILLISECOND, action)

    def handle(self, time_ms, *effects):
        self.at(time_ms, lambda now: self.host.enqueue(now, lambda _then: effects))

    def output(self, name):
        return Callback(lambda now: self.outputs.append((name, now // MILLISECOND)))

    def run(self):
        self.world.scheduler.run(OfficeHost.carry_out)
        return "".join(self.host.disk.durable_records), self.outputs

    @property
    def lost_counts(self):
        return [event.unsynced for _, event in events(self.world, "OfficeStopped")]


@pytest.fixture
def script():
    """Record `a` is synced from 0 to 10 ms, and `b` and `c` from 10 to 20 ms."""
    script = ScriptedHost()
    script.handle(0, script.output("before a"), Persist("a"), script.output("after a"))
    script.handle(2, script.output("reads a"))
    script.handle(4, Persist("b"), script.output("after b"))
    script.handle(6, Persist("c"), script.output("after c"))
    return script


FIRST_GROUP = [("before a", 0), ("after a", 10), ("reads a", 10)]


def test_records_that_arise_during_a_sync_share_the_next_one(script):
    assert script.run() == ("abc", [*FIRST_GROUP, ("after b", 20), ("after c", 20)])


def test_the_records_of_one_moment_share_a_sync():
    script = ScriptedHost()
    script.handle(0, Persist("a"), script.output("after a"), Persist("b"))
    script.handle(0, Persist("c"), script.output("after c"))

    assert script.run() == ("abc", [("after a", 10), ("after c", 10)])


def test_a_timer_does_not_wait_for_the_disk():
    script = ScriptedHost()
    script.handle(0, Persist("a"), SetTimer("test", 5 * MILLISECOND))
    script.at(1, lambda _now: script.outputs.append(script.host.timers.running.pop("test", None) is not None))

    assert script.run() == ("a", [True])


@pytest.mark.parametrize(
    ("crash_ms", "durable", "lost_count", "outputs"), [(8, "", 3, FIRST_GROUP[:1]), (15, "a", 2, FIRST_GROUP)]
)
def test_a_crash_loses_the_unsynced_groups_and_their_outputs(script, crash_ms, durable, lost_count, outputs):
    script.at(crash_ms, script.host.crash)

    assert script.run() == (durable, outputs)
    assert script.lost_counts == [lost_count]


def test_a_sync_that_ends_during_a_pause_counts_when_the_office_resumes(script):
    script.at(8, script.host.pause)
    script.at(50, script.host.resume)

    assert script.run() == (
        "abc",
        [("before a", 0), ("after a", 50), ("reads a", 50), ("after b", 60), ("after c", 60)],
    )


def test_a_full_disk_stops_the_office_at_the_next_group(script):
    script.at(1, lambda now: script.world.fill_disk(now, script.office_id))

    assert script.run() == ("a", FIRST_GROUP)
    assert script.lost_counts == [2]


def test_a_crash_point_comes_after_the_earlier_groups_and_before_later_inputs(script, monkeypatch):
    monkeypatch.setattr(script.host, "_on_crash_point", lambda now, _office: script.outputs.append(now))
    script.at(3, lambda _now: script.world.fault_injector.set_crash_point(script.office_id, "before-persist"))

    assert script.run() == ("a", [*FIRST_GROUP, 10 * MILLISECOND])


def test_a_query_is_answered_when_the_records_before_it_are_durable_or_with_none_after_a_crash(script):
    answers = []

    def ask(now):
        assert script.world.is_free(script.office_id)
        query = ContentsQuery(script.office_id, "unknown", "")
        script.world.ask(now, script.office_id, query, lambda then, reply: answers.append((then, reply is not None)))

    script.at(1, ask)
    script.at(5, ask)
    script.at(15, script.host.crash)
    script.run()

    assert answers == [(10 * MILLISECOND, True), (15 * MILLISECOND, False)]


# ---- whole runs ---------------------------------------------------------------------------------


class EarlyOutputs:
    """Finds each message, event or acknowledgement that appears before an earlier record of its office is durable."""

    def __init__(self, monkeypatch):
        self.found = set()
        self.held_count = 0
        self._newest_records = {}
        self._dependencies = {}
        self._watch(monkeypatch, OfficeHost, "carry_out", self._note_effects)
        self._watch(monkeypatch, OfficeHost, "_send", lambda _host, _now, _to, message: self._check(message, "message"))
        self._watch(monkeypatch, OfficeHost, "_broadcast", lambda _host, _now, message: self._check(message, "message"))
        self._watch(monkeypatch, Trace, "record", lambda _trace, _now, event: self._check(event, "event"))
        self._watch(monkeypatch, RequestDelivery, "_report_acceptance", self._check_acknowledgement)

    @staticmethod
    def _watch(monkeypatch, owner, name, observe):
        method = getattr(owner, name)

        def watched(*arguments):
            observe(*arguments)
            return method(*arguments)

        monkeypatch.setattr(owner, name, watched)

    def _note_effects(self, host, _now, effects, stage="new"):
        start = (host, host.start_number)
        for effect in effects if stage == "new" else ():
            if type(effect) is Persist:
                self._newest_records[start] = effect.record
            elif type(effect) in {Send, Broadcast, Observe}:
                output = effect.event if type(effect) is Observe else effect.message
                record = self._newest_records.get(start)
                self._dependencies.setdefault(id(output), []).append((output, start, record))
                self.held_count += not self._is_durable(host, record)

    def _check(self, output, kind):
        # The same object may be sent again, or by another office. Outputs keep their order, so one use is enough.
        uses = self._dependencies.get(id(output))
        if uses and not any(self._is_durable(host, record) for _, (host, _), record in uses):
            self.found.add(kind)

    def _check_acknowledgement(self, delivery, _now, reference):
        records = delivery._world.hosts[delivery._office].records
        if all(
            type(record) is not SubmissionRecord or record.entry.content.reference != reference for record in records
        ):
            self.found.add("acknowledgement")

    @staticmethod
    def _is_durable(host, record):
        return record is None or any(durable is record for durable in reversed(host.disk.durable_records))


def run_with_faults(model):
    leader = TargetRole("leader")
    faults = (fault("pause", Pause(leader), 5, 0.5, "pause"), fault("crash", Crash(leader), 7, 1))
    world(model, 4, seconds=30, rate=6, disk_us=60 * MILLISECOND, faults=faults).run()


@pytest.mark.slow
@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_nothing_is_visible_before_the_records_before_it_are_durable(model, monkeypatch):
    early_outputs = EarlyOutputs(monkeypatch)
    run_with_faults(model)

    assert early_outputs.found == set()
    assert early_outputs.held_count > 100


def plant_unheld_outputs(monkeypatch, *types):
    monkeypatch.setattr(office_host, "_OUTPUT_TYPES", office_host._OUTPUT_TYPES - set(types))


def plant_one_list_for_both_groups(monkeypatch):
    """The outputs of the next group leave with those of the running sync."""
    add_record = GroupCommit.add_record

    def add_to_running_sync(group_commit, record):
        outputs = add_record(group_commit, record)
        return outputs if group_commit.syncing_outputs is None else group_commit.syncing_outputs

    monkeypatch.setattr(GroupCommit, "add_record", add_to_running_sync)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("plant", "kinds"),
    [
        (lambda monkeypatch: plant_unheld_outputs(monkeypatch, Send), {"message"}),
        (lambda monkeypatch: plant_unheld_outputs(monkeypatch, Observe), {"event"}),
        (lambda monkeypatch: plant_unheld_outputs(monkeypatch, Callback), {"acknowledgement"}),
        (plant_one_list_for_both_groups, {"message", "event", "acknowledgement"}),
    ],
)
def test_a_planted_early_output_is_found(plant, kinds, monkeypatch):
    early_outputs = EarlyOutputs(monkeypatch)
    plant(monkeypatch)
    run_with_faults("raft")

    assert early_outputs.found == kinds


@pytest.mark.slow
def test_a_request_that_a_crash_leaves_durable_but_unanswered_counts_as_accepted():
    filing = {"kind": "trade-mark", "owner": "Ann"}
    file = {
        "ipchain": 1,
        "title": "The office crashes between its write and its answer",
        "offices": ["EM", "GB", "JP"],
        "duration": "15 s",
        "consensus": {"first_leader": "EM"},
        "parties": ["Ann"],
        "steps": [
            {"id": "first", "at": "2 s", "register": {"right": "nova", "at_office": "JP", **filing}},
            {
                "id": "next",
                "after": "first",
                "reaches": "accepted",
                "register": {"right": "luna", "at_office": "EM", **filing},
            },
        ],
        "faults": [{"at": "1990 ms", "for": "2 s", "crash": {"office": "JP", "when": "after-persist"}}],
    }
    simulation = SimulatedWorld(ipchain.load(file).value)
    simulation.run()

    ((stopped_at, _),) = events(simulation, "OfficeStopped")
    requested_at = {event.request: now for now, event in events(simulation, "Requested")}
    assert requested_at["first"] < stopped_at < requested_at["next"]
