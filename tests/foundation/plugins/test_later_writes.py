"""A program behind the bridge may go on while it writes, restore snapshots, and have its lines kept."""

import base64
import json
import subprocess
import sys
from typing import NamedTuple

import pytest

import ipchain
from ipchain.foundation.plugins.child_transcript import TRANSCRIPT_VARIABLE
from ipchain.foundation.plugins.mistakes import PluginError
from ipchain.foundation.trace import FaultHit
from tests.support.paths import ROOT
from tests.support.plugins.bridge_runs import CHILD, RUN
from tests.support.plugins.own_code import command

WRITER = (sys.executable, "-S", str(ROOT / "tests/support/plugins/bridge_writer.py"))
MS = 1000

SCENARIO = """\
ipchain: 1
title: Writes
offices: [EM, JP, US]
consensus: own.py:Own
duration: {duration}
load: [{{register: {{kind: design}}, at_offices: [EM], rate: 3 / s, until: 6 s}}]
faults: [{faults}]
expect: [{{always: messages-keep-rules}}]
"""
STALL = "{id: stall, at: 1 s, until: 4 s, disk: {office: JP, what: stalled, delay: 1 min}}"
ERROR = "{id: error, at: 1 s, until: 2500 ms, disk: {office: JP, what: write-error}}"
OUTAGE = "{at: 2 s, until: 6500 ms, crash: JP}"


class Write(NamedTuple):
    began_at: int
    ended_at: int | None
    is_ok: bool | None
    data: str


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv(TRANSCRIPT_VARIABLE, "lines")
    return tmp_path


def write_scenario(folder, *faults, program=(*WRITER, ""), writes_later=True, duration="8 s", more=""):
    code = f"from ipchain.extend import Bridge\nclass Own(Bridge):\n    command = {program!r}\n"
    (folder / "own.py").write_text(f"{code}    writes_later = {writes_later}\n")
    path = folder / "small.ipchain.yaml"
    path.write_text(SCENARIO.format(faults=", ".join(faults), duration=duration) + more)
    return path


def run(folder, *faults, **options):
    return ipchain.run(write_scenario(folder, *faults, **options), allow_code=True)


def read_exchanges(folder, office="JP"):
    """Return each input of the office with its answer."""
    inputs, answers = ((folder / f"lines/1.{side}.jsonl").read_text().splitlines() for side in ("in", "out"))
    exchanges = [(json.loads(line), json.loads(answer)) for line, answer in zip(inputs, answers, strict=True)]
    nodes = {line["node"] for line, _ in exchanges if line.get("me") == office}
    return [(line, answer) for line, answer in exchanges if line.get("node") in nodes]


def list_writes(folder):
    """List JP's writes, and check that each `written` names the oldest one that no crash has lost."""
    writes, pending = [], []
    for line, answer in read_exchanges(folder):
        if line["do"] == "start":
            pending.clear()
        if line["do"] == "written":
            name, index = pending.pop(0)
            assert name == line["name"]
            writes[index] = writes[index]._replace(ended_at=line["now"], is_ok=line["ok"])
        for effect in answer["effects"]:
            if effect["do"] == "write":
                pending.append((effect["name"], len(writes)))
                writes.append(Write(line["now"], None, None, effect["data"]))
    return writes


def list_starts(folder):
    return [(line, answer) for line, answer in read_exchanges(folder) if line["do"] == "start"]


def get_hits(result):
    return {event.fault: event.times for _, event in result._facts.events.select(FaultHit)}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("faults", "find_end"),
    [
        ([STALL], lambda _began_at: 4000 * MS),
        ([STALL.replace("1 min", "700 ms")], lambda began_at: min(began_at + 700 * MS, 4000 * MS)),
        (
            [STALL.replace("1 min", "300 ms"), STALL.replace("1 min", "400 ms").replace("id: stall", "id: second")],
            lambda began_at: min(began_at + 700 * MS, 4000 * MS),
        ),
        ([STALL, "{at: 3900 ms, until: 4100 ms, pause: JP}"], lambda _began_at: 4100 * MS),
    ],
    ids=["released-at-its-end", "delay", "overlap", "pause"],
)
def test_a_stall_delays_each_write_and_loses_none(folder, faults, find_end):
    result = run(folder, *faults)
    writes = list_writes(folder)
    stalled = [write for write in writes if 1000 * MS <= write.began_at < 4000 * MS]

    result.assert_holds()
    assert get_hits(result)["stall"] == len(stalled) > 1
    assert [write.ended_at for write in stalled] == [find_end(write.began_at) for write in stalled]
    assert {write.ended_at - write.began_at for write in writes if write not in stalled} == {0}


@pytest.mark.slow
def test_a_second_stall_prolongs_the_writes_in_progress(folder):
    run(folder, STALL.replace("1 min", "1500 ms"), STALL.replace("stall, at: 1 s", "second, at: 2 s"), duration="6 s")

    assert {write.ended_at for write in list_writes(folder) if 1000 * MS < write.began_at < 2000 * MS} == {4000 * MS}


@pytest.mark.slow
def test_a_stall_ends_although_the_clock_stands_still(folder):
    run(folder, STALL, "{at: 3 s, until: 7 s, skew: {office: JP, frozen: yes}}")

    assert {write.ended_at for write in list_writes(folder) if 1000 * MS < write.began_at < 3000 * MS} == {3000 * MS}


@pytest.mark.slow
def test_a_crash_loses_the_writes_in_progress_and_the_stall_outlasts_it(folder):
    run(folder, STALL, "{at: 2500 ms, for: 100 ms, crash: JP}").assert_holds()
    earlier = [write for write in list_writes(folder) if write.began_at < 2500 * MS]
    later = [write for write in list_writes(folder) if write not in earlier]

    assert {write.is_ok for write in earlier} == {True, None}
    assert list_starts(folder)[1][0]["records"] == [write.data for write in earlier if write.is_ok]
    assert later[0].began_at < later[0].ended_at == 4000 * MS


@pytest.mark.slow
def test_a_crash_before_the_sync_loses_a_written_record_and_its_acknowledgement(folder):
    run(folder, STALL, "{at: 4010 ms, for: 100 ms, crash: JP}", more="network: {disk: 50 ms}").assert_holds()
    restart, _ = list_starts(folder)[1]
    writes = [write for write in list_writes(folder) if write.began_at < 4010 * MS]

    assert (writes[-1].ended_at, writes[-1].is_ok) == (4000 * MS, True)
    assert restart["records"] == [write.data for write in writes if write.ended_at < 4000 * MS]


@pytest.mark.slow
def test_a_failed_write_is_not_stored_and_a_retry_at_once_outlives_the_fault(folder):
    error = ERROR.replace("at: 1 s, until: 2500 ms", "at: 3990 ms, until: 4020 ms")
    result = run(folder, STALL, error, "{at: 7 s, for: 100 ms, crash: JP}")
    writes = list_writes(folder)
    failed = [write for write in writes if not write.is_ok]

    result.assert_holds()
    assert get_hits(result)["error"] == len(failed) > 0
    assert all(3990 * MS <= write.ended_at <= 4020 * MS for write in failed)
    assert list_starts(folder)[1][0]["records"] == [write.data for write in writes if write.is_ok]


@pytest.mark.slow
@pytest.mark.parametrize("fault", [STALL, ERROR.replace("2500", "1500")], ids=["stalled", "write-error"])
def test_neither_fault_excuses_an_early_acknowledgement(folder, fault):
    with pytest.raises(AssertionError, match="log-is-durable"):
        run(folder, fault, program=(*WRITER, "acknowledges-early")).assert_holds()


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(
    ("delay", "end", "bug", "verdict"),
    [
        ("2 min", "", "", "not-tested"),
        ("50 ms", "", "", "holds"),
        ("50 ms", "", "ignores-late-writes", "does-not-hold"),
        ("2 min", "until: 4 s, ", "", "holds"),
        ("2 min", "until: 4 s, ", "ignores-late-writes", "does-not-hold"),
    ],
)
def test_only_a_long_stall_excuses_a_standstill_and_only_while_it_lasts(folder, delay, end, bug, verdict):
    stall = f"{{at: 1 s, {end}disk: {{office: all, what: stalled, delay: {delay}}}}}"
    path = write_scenario(folder, stall, program=(*WRITER, bug), duration="70 s")
    path.write_text(path.read_text().replace("messages-keep-rules", "liveness"))

    assert ipchain.run(path, allow_code=True).verdict == verdict


@pytest.mark.slow
@pytest.mark.parametrize(("count", "verdict"), [(2, "does-not-hold"), (3, "not-tested")])
def test_short_stalls_excuse_a_standstill_once_they_add_up_to_a_long_one(folder, count, verdict):
    stalls = ["{at: 1 s, disk: {office: all, what: stalled, delay: 100 ms}}"] * count
    network = "network: {profile: ideal, delay: 10 ms}"
    path = write_scenario(folder, *stalls, program=(*WRITER, "ignores-late-writes"), duration="70 s", more=network)
    path.write_text(path.read_text().replace("messages-keep-rules", "liveness"))

    assert ipchain.run(path, allow_code=True).verdict == verdict


def test_a_fault_that_hits_no_write_leaves_the_run_untested(folder):
    idle = "at: 7700 ms, for: 100 ms"
    write_scenario(folder, STALL.replace("at: 1 s, until: 4 s", idle), ERROR.replace("at: 1 s, until: 2500 ms", idle))
    code, output = command(RUN, folder)

    assert code == 3
    assert "an effect of stall" in output
    assert output.count("no effect") >= 2
    assert "The disk of JPO stalls: each write takes 1 min" in output


def test_the_faults_are_written_and_read_again(folder):
    scenario = ipchain.load(write_scenario(folder, STALL, ERROR), allow_code=True)
    (folder / "again.ipchain.yaml").write_text(scenario.resolved())
    again = ipchain.load("again.ipchain.yaml", allow_code=True)

    assert [fault.what.delay_us for fault in again.value.faults] == [60_000 * MS, 0]
    assert [fault.what for fault in again.value.faults] == [fault.what for fault in scenario.value.faults]


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("fault", "writes_later", "line", "cause"),
    [
        (STALL, False, "check", "'stalled' needs a protocol that goes on while its disk writes"),
        (ERROR, False, "check", "'writes_later = True'"),
        (STALL.replace(", delay: 1 min", ""), True, "check", "a stalled disk needs 'delay'"),
        (STALL.replace("1 min", "0 s"), True, "check", "the delay must be above 0"),
        (STALL.replace("stalled", "slow"), True, "check", "'delay' has no effect: only 'stalled' uses it"),
        (STALL, True, "run --transport memory", "'stall' (disk) is not supported in this live run"),
        (OUTAGE, False, "run", "uses 'write', which needs the line 'writes_later = True'"),
    ],
    ids=["stalled", "write-error", "no-delay", "zero", "stray-delay", "live", "undeclared"],
)
def test_a_refusal_names_its_cause(folder, fault, writes_later, line, cause):
    write_scenario(folder, fault, writes_later=writes_later)
    code, output = command(f"{line} small.ipchain.yaml --allow-code", folder)

    assert code == 2
    assert cause in output


@pytest.mark.slow
def test_the_writes_in_progress_are_limited(folder):
    flood = "answer(effects=[{'do': 'write', 'name': '', 'data': None}] * 20_001)"

    with pytest.raises(PluginError, match="more than 20,000 writes in progress"):
        run(folder, program=(sys.executable, "-S", str(CHILD), flood))


@pytest.mark.slow
def test_a_snapshot_is_restored_from_the_leader_and_again_from_the_disk(folder):
    result = run(folder, OUTAGE, "{at: 7500 ms, for: 100 ms, crash: JP}", duration="9 s")
    exchanges = read_exchanges(folder)
    installed = next(answer for line, answer in exchanges if line.get("name", "").startswith("snapshot"))
    _, reloaded = list_starts(folder)[2]
    kinds = [json.loads(base64.b64decode(write.data))[0] for write in list_writes(folder)]

    result.assert_holds()
    assert kinds.count("entries") < len(installed["effects"])  # the rest reached JP only in the snapshot
    assert [effect["height"] for effect in installed["effects"]][:4] == [1, 2, 3, 4]
    assert reloaded["effects"][: len(installed["effects"])] == installed["effects"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("bug", "cause"),
    [("reverses-snapshot", "decides height 1 again, and differently"), ("restores-last-batch", "; the next is ")],
)
def test_a_wrong_snapshot_ends_the_run_and_its_lines_repeat_the_answers(folder, bug, cause):
    with pytest.raises(PluginError, match=cause):
        run(folder, OUTAGE, program=(*WRITER, bug))
    inputs = (folder / "lines/1.in.jsonl").read_bytes()
    replay = subprocess.run((*WRITER, bug), input=inputs, capture_output=True, check=True)

    assert replay.stdout == (folder / "lines/1.out.jsonl").read_bytes()
    assert json.loads(inputs.splitlines()[-1])["name"].startswith("snapshot")


@pytest.mark.slow
def test_the_lines_of_a_program_that_exits_make_it_exit_again(folder):
    program = (sys.executable, "-S", str(CHILD), "sys.exit(7)")
    with pytest.raises(PluginError, match="ended with status 7"):
        run(folder, program=program)
    inputs = (folder / "lines/1.in.jsonl").read_bytes()

    assert subprocess.run(program, input=inputs, capture_output=True, check=False).returncode == 7


@pytest.mark.slow
def test_kept_lines_change_no_trace_and_overwrite_nothing(folder, monkeypatch):
    digests = {run(folder, STALL).digest for _ in range(2)}
    monkeypatch.delenv(TRANSCRIPT_VARIABLE)

    assert digests == {run(folder, STALL).digest}
    assert sorted(path.name for path in folder.glob("lines/*.in.jsonl")) == ["1.in.jsonl", "2.in.jsonl"]


def test_a_folder_that_cannot_be_written_is_named(folder):
    (folder / "lines").touch()

    with pytest.raises(PluginError, match=f"^{TRANSCRIPT_VARIABLE}: cannot write to the folder"):
        run(folder)
