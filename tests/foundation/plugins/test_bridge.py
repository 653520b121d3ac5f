"""A protocol in another process: it repeats, it needs permission, and a bad child ends the run and ends with it."""

import hashlib
import re
import shlex
import sys

import pytest

import ipchain
from ipchain.foundation.plugins.plugin import scan_entry_points
from tests.support.paths import ROOT
from tests.support.plugins.bridge_runs import CHILD, RUN, assert_children_end, plugin, story
from tests.support.plugins.own_code import command, small_in

pytestmark = pytest.mark.slow

HANG = "import time; os.fork(); time.sleep(600)"


def test_it_restarts_reads_repeats_and_records_its_program(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    more = """\
parties: {ann: {name: Ann, home: JP}}
steps:
  - {id: first, register: {right: one, kind: design, at_office: JP, owner: ann}}
  - {id: read, at: 3 s, query: {right: one, at_office: EM, latest: yes}}
faults: [{at: 2 s, for: 500 ms, crash: EM}]
expect: [{eventually: {entry: first}}, {outcome: {step: read, is: answered}}]
"""
    first, second = (ipchain.run(story(tmp_path, more=more), allow_code=True) for _ in range(2))

    first.assert_holds()
    assert first.digest == second.digest
    assert hashlib.sha256(CHILD.read_bytes()).hexdigest() in (first.save("runs") / "beside/plugins.json").read_text()
    assert_children_end(tmp_path)


def test_two_of_three_offices_go_on_after_one_of_them_restarts(tmp_path):
    text = (ROOT / "examples/pysyncobj/restart-waits.ipchain.yaml").read_text()
    text = text.replace("pysyncobj_core.py:PySyncObj", "own.py:Own").replace("EM", "KR")
    story(tmp_path).write_text(text + "load: [{register: {kind: design}, at_offices: [JP], rate: 5 / s, until: 1 s}]")

    assert command(RUN, tmp_path)[0] == 0


@pytest.mark.sampled_in_ci(7, "unknown leader", "sends to itself")
@pytest.mark.parametrize(
    ("misdeed", "cause"),
    [
        (HANG, "gave no answer in 1 s"),
        ("while True: print('last words', file=sys.stderr)", "gave no answer in 1 s"),
        ("sys.exit(7)", "ended with status 7"),
        ("os.close(1); sys.stdin.read()", "closed its output"),
        (r"os.write(1, b'\x1b[2J\xff\n')", r"wrote b'\x1b[2J\xff\n', which is no answer"),
        (r"while True: os.write(1, b'y\n' * 100)", "wrote several lines"),
        ("while True: os.write(1, b'y' * 2**20)", "a line of more than 64 MiB"),
        ("answer(n=0)", "has another 'n'"),
        ("answer(colour=1)", "unknown field `colour`"),
        ("answer(round=2**70)", "$.round"),
        ("answer(error='panic')", "failed: 'panic'"),
        pytest.param("answer(leader='XX')", "'XX', which is no member", id="unknown leader"),
        pytest.param(
            "answer(effects=[{'do': 'send', 'to': 'JP', 'data': ''}])", "not another member", id="sends to itself"
        ),
        ("answer(effects=[{'do': 'timer', 'name': 'a', 'after': -1}])", "$.effects[0].after"),
        ("answer(effects=[{'do': 'timer', 'name': 'a'}] * 100_001)", "length <= 100000"),
        ("answer(effects=[{'do': 'decide', 'height': 1, 'data': ''}])", "not the data of a 'propose'"),
        *(
            (
                f"answer(effects=[one | {{'height': {at}}} if 'height' in one else one for one in node.handle(line)])",
                why,
            )
            for at, why in ((1, "height 1 again, and differently"), (2, "height 2; the next is 1"))
        ),
    ],
)
def test_a_bad_child_ends_the_run_with_office_time_and_log(tmp_path, misdeed, cause):
    story(tmp_path, plugin(misdeed, 1 if "in 1 s" in cause else 60))
    code, said = command(RUN, tmp_path)

    assert code == 2
    assert cause in said
    assert re.search(r"'receive'.*JP.*\d\.\d+ s.*last words", said, re.DOTALL)
    assert_children_end(tmp_path)


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(("misdeed", "findings"), [("sys.exit(7)", 2), (HANG, 1), ("answer(n=0)", 1)])
def test_a_search_keeps_a_death_as_a_finding_and_ends_at_a_hang(tmp_path, misdeed, findings):
    story(tmp_path, plugin(misdeed, 1 if misdeed == HANG else 60))
    ended, said = command("fuzz small.ipchain.yaml --allow-code --seeds 1-2 --jobs 2", tmp_path)

    assert (ended, len(re.findall(r"(?m)^seed \d: ", said))) == (1, findings)
    assert len(list(tmp_path.glob("found/*.yaml"))) == findings
    assert_children_end(tmp_path)


def test_a_timer_that_lets_no_time_pass_ends_the_run(tmp_path, monkeypatch):
    monkeypatch.setattr("ipchain.consensus.bridge._MOST_INPUTS_AT_ONCE", 100)
    spins = "node.handle = lambda _: [{'do': 'timer', 'name': 'a', 'after': 0}]; answer(effects=node.handle(line))"
    story(tmp_path, plugin(spins))
    code, said = command(RUN, tmp_path)

    assert code == 2
    assert re.search("JP.*100 inputs.*last words", said)


@pytest.mark.parametrize(
    ("words", "cause"), [((), "is not named"), (("./absent",), "is missing"), (("./own.py",), "cannot be started")]
)
def test_a_command_that_cannot_run_is_explained(tmp_path, words, cause):
    story(tmp_path, f"{plugin()}\n    command = {words}")
    (tmp_path / "own.py").chmod(0o700)
    code, said = command(RUN, tmp_path)

    assert (code, cause in said) == (2, True)


def test_explore_refuses_it(tmp_path):
    story(tmp_path)
    code, said = command("explore own.py:Own --allow-code", tmp_path)

    assert (code, "in another process" in said) == (2, True)


INSTALLED = """
from ipchain.extend import Bridge

class Any(Bridge):
    def __init__(self, context, settings, command=""):
        super().__init__(context, settings)
        self.command = command

def factory(context, settings, command=""):
    return Any(context, settings, command)
"""


def test_parameters_of_an_installed_plugin_start_no_program_without_the_flag(tmp_path, monkeypatch, request):
    (info := tmp_path / "bridges-1.dist-info").mkdir()
    (info / "METADATA").write_text("Name: bridges\nVersion: 1\n")
    (info / "entry_points.txt").write_text("[ipchain.protocol]\nany = bridges:Any\nfactory = bridges:factory\n")
    (tmp_path / "bridges.py").write_text(INSTALLED)
    monkeypatch.syspath_prepend(tmp_path)
    scan_entry_points.cache_clear()
    request.addfinalizer(scan_entry_points.cache_clear)
    words = shlex.join((sys.executable, str(CHILD), ""))
    for name in ("factory", "any"):
        named = f'{{protocol: "installed:{name}", with: {{command: "{words}"}}}}'
        small_in(tmp_path, f"consensus: own\nplugins: {{own: {named}}}")
        code, said = command("run small.ipchain.yaml", tmp_path)
        assert code == 2
        assert not (tmp_path / "groups").exists()

    assert "E120" in said
    assert str(CHILD) in said
    assert command(RUN, tmp_path)[0] == 0
    assert command("run runs/latest", tmp_path)[0] == 2
