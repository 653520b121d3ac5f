"""A mistake in a user's code is theirs: exit code 2, their line, and no traceback."""

import pytest

from tests.support.plugins.own_code import command, small_in

pytestmark = pytest.mark.slow

PROTOCOL = """\
from ipchain.extend import *
class Ping(Value):
    number: int
class Own:
    messages = (Ping,)
    def __init__(self, context, settings): self.context = context
    def request(self, now): pass
    def receive(self, now, sender, message): pass
    def timeout(self, now, timer): yield SetTimer("again", 0)
    def start(self, now):
        %s
"""
CHECK, METRIC = "expect: [{always: own.py:own}]", "plugins: {own: {metric: own.py:own}}"
LOAD = "  - {register: {kind: trade-mark}, rate: 1 / s, model: own.py:own}"


def refusal(folder, lines, code, more=""):
    small_in(folder, lines, code)
    exit_code, said = command(f"run small.ipchain.yaml --allow-code {more}", folder)
    assert exit_code == 2, said
    assert "Traceback" not in said
    assert "bug in ipchain" not in said
    return said


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("yield {}['key']", "KeyError: 'key'"),
        ("raise SystemExit(0)", "SystemExit"),
        ("yield self.context.history.decision(7)", "own.py:11"),
        ("yield Ping(1)", "is no effect"),
        ("yield type('Mine', (SetTimer,), {})('tick', 5)", "is no effect"),
        ("yield Observe(Ping(1))", "is no effect"),
        ("yield Broadcast('hello')", "str is not listed in 'messages'"),
        ("yield Broadcast(Ping('one'))", "does not fit the types"),
        ("yield Send('XX', Ping(1))", "not another office"),
        ("yield Persist(Ping(1))", "not listed in 'records'"),
        ("yield Commit(2, None, None)", "the next is 1"),
        ("yield Commit(1, None, None)", "with a Batch"),
        ("yield SetTimer('tick', 0.5)", "whole microseconds"),
    ],
)
def test_a_protocol_is_told_its_line(line, words, tmp_path):
    said = refusal(tmp_path, "consensus: own.py:Own", PROTOCOL % line)
    assert all(part in said for part in ("own.py:11", words, line)), said


def test_a_timer_that_lets_no_time_pass_is_stopped(tmp_path, monkeypatch):
    monkeypatch.setattr("ipchain.consensus.plugin_core._MOST_AT_ONCE", 100)
    assert "own.py:9: no time passes" in refusal(tmp_path, "consensus: own.py:Own", PROTOCOL % "yield SetTimer('a', 0)")


def test_endless_effects_are_stopped(tmp_path, monkeypatch):
    monkeypatch.setattr("ipchain.consensus.plugin_core._MOST_AT_ONCE", 100)
    said = refusal(tmp_path, "consensus: own.py:Own", PROTOCOL % "while True: yield CancelTimer('a')")
    assert "own.py:11: one input has more than 100 effects" in said


@pytest.mark.parametrize(
    ("lines", "code", "words"),
    [
        (CHECK, "def own(trace)\n", "own.py:1: SyntaxError"),
        (CHECK, "\nimport not_installed\n", "own.py:2: ModuleNotFoundError"),
        (CHECK, "def other(trace): pass\n", "has no 'own'; it defines other"),
        (CHECK, "own = 3\n", "name a class or a function"),
        (CHECK, "def own(): pass\n", "own.py:1: own is called with (events)"),
        (CHECK, "def own(trace):\n    return 1 / 0\n", "own.py:2: ZeroDivisionError"),
        (CHECK, "def own(trace): return 0\n", "returns None, True, False or a sentence"),
        (CHECK, "async def own(trace): return False\n", "async"),
        (CHECK, "class own: pass\n", "'watches' lists kinds of event"),
        (METRIC, "def own(trace): return float('nan')\n", "finite numbers"),
        (METRIC, "def own(trace): return 1\nown.unit = 'feet'\n", "unit"),
        (METRIC + "\nconsensus: own", "def own(trace): return 1\n", "a protocol belongs here"),
        (
            "plugins: {own: {metric: own.py:own, with: {sise: 3}}}",
            "def own(trace, size=1): pass\n",
            "no parameter 'sise'",
        ),
        ("consensus: own.py:Own", PROTOCOL.replace("def request", "def requst") % "pass", "request(self, now)"),
        ("consensus: own.py:Own", PROTOCOL.replace("(Ping,)", "Ping") % "pass", "'messages' is a tuple of classes"),
        ("consensus: own.py:Own", PROTOCOL.replace("(Ping,)", "(Ping, Ping)") % "pass", "classes of different names"),
        ("consensus: own.py:Own", PROTOCOL % "self.status = 'leader'", "'status' is a property that gives CoreStatus"),
        ("consensus: own.py:Own", PROTOCOL % "return SetTimer('a', 1)", "a list of them, not a SetTimer"),
        ("governance: own.py:own", "def own(weights):\n    return {'EM': 0.5}\n", "whole numbers"),
        ("governance: own.py:own", "def own(weights):\n    return weights['XX']\n", "own.py:2: KeyError"),
        ("network: {shape: own.py:own}", "def own(link, random): return -1\n", "own.py:1: a delay is"),
        (LOAD, "def own(load):\n    yield 5\n    yield 4\n", "own.py:3: arrivals come in order"),
        (LOAD, "def own(load):\n    while True: yield 5\n", "ten times"),
        ("expect: [{always: own.py:own, outside_faults: yes}]", "def own(trace): pass\n", "as a whole"),
    ],
)
def test_every_kind_of_plugin_is_told_what_is_wrong(lines, code, words, tmp_path, monkeypatch):
    monkeypatch.setattr("ipchain.scenario.driver.load._SPARE_REQUESTS", 10)
    assert words in refusal(tmp_path, lines, code)


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("more", ["--transport memory --speed max", "--seeds 1-2 --jobs 2", "--transport mqtt"])
def test_the_line_comes_back_from_live_runs_and_workers(more, tmp_path):
    assert "own.py:11: KeyError" in refusal(tmp_path, "consensus: own.py:Own", PROTOCOL % "yield {}[1]", more)


def test_the_fuzzer_keeps_such_a_mistake_as_a_finding(tmp_path):
    small_in(tmp_path, "consensus: own.py:Own", PROTOCOL % "yield {}[1]")
    code, said = command("fuzz small.ipchain.yaml --allow-code --seeds 0", tmp_path)
    assert (code, "fault-in-plugin: a mistake in the plugin 'Own' at own.py:11" in said) == (1, True)
    code, said = command("shrink found/small-0.ipchain.yaml --allow-code --jobs 1", tmp_path)
    assert (code, "fault-in-plugin" in said) == (0, True)


def test_chance_of_its_own_is_not_called_our_bug(tmp_path):
    code = "import itertools\ncalls = itertools.count(1)\ndef own(link, random): return next(calls)\n"
    small_in(tmp_path, "network: {shape: own.py:own}", code)
    assert command("run small.ipchain.yaml --allow-code", tmp_path)[0] == 0
    assert "two different traces" in refusal(tmp_path, "network: {shape: own.py:own}", code)
