"""A program behind the bridge is blamed for what it did, and for nothing else."""

import sys

import pytest

from ipchain.foundation.plugins.child import Child, ChildFailed, compute_checksums, is_same_program
from ipchain.foundation.plugins.child_log import ChildLog
from tests.support.plugins.bridge_runs import CHILD, RUN, assert_children_end, plugin, story
from tests.support.plugins.own_code import command

CAUSE = "commit index 7 is beyond the log"
CHATTER = "debug: appended an entry\n"
FRAME = "    at java.lang.Error.fill(Raft.java:5)\n"
ECHO = "while read line; do echo $line; done"


@pytest.fixture
def start_child():
    children = []

    def start(*words):
        children.append(Child(words))
        return children[-1]

    yield start
    for child in children:
        child.end()


@pytest.mark.parametrize(
    "last_output",
    [
        f"{CAUSE}\n{FRAME * 50}",
        f"{CAUSE}\n{FRAME * 50_000}",
        f"{FRAME * 50}{CAUSE}\n",
        f"{CHATTER * 100}TypeError: {CAUSE}\n{FRAME * 50}",
        f"{CHATTER * 100}panic: {CAUSE}\n" + "panic({0x4b, 0xc0})\n\t/go/panic.go:884\n" * 50,
        f"{CHATTER * 100}thread 'main' panicked at raft.rs:5:1:\n{CAUSE}\n{FRAME * 50}",
    ],
    ids=["first", "before-a-huge-stack", "last", "node", "go", "rust"],
)
def test_the_excerpt_of_a_log_has_the_cause_and_the_end(last_output):
    log = ChildLog()
    log.append(CHATTER.encode() * 100)
    log.begin_request()
    log.append(last_output.encode())
    excerpt = log.format_excerpt()

    assert excerpt.count(CAUSE) == 1
    assert excerpt.endswith(last_output[-100:].rstrip())
    assert len(excerpt) < 2_000


@pytest.mark.slow
def test_the_message_has_a_cause_that_a_long_stack_follows(tmp_path):
    story(tmp_path, plugin(f"sys.exit({CAUSE!r}.upper() + {FRAME!r} * 50)"))
    code, output = command(RUN, tmp_path)

    assert code == 2
    assert CAUSE.upper() in output


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("exists", [False, True])
def test_a_log_among_the_arguments_is_no_part_of_the_program(tmp_path, exists):
    if exists:
        (tmp_path / "groups").write_text("")  # the program appends to this file as it starts
    story(tmp_path, f"{plugin()}\n    command = {(sys.executable, '-S', str(CHILD), '', 'groups')!r}")

    assert command(f"{RUN} --seeds 1-2 --jobs 1", tmp_path)[0] == 0
    assert len((tmp_path / "groups").read_text().split()) >= 2


@pytest.mark.slow
def test_the_refusal_of_a_changed_file_says_how_to_keep_an_output_file(tmp_path):
    (tmp_path / "groups").write_text("\n")  # the program appends to this file as it starts
    story(tmp_path, f"{plugin()}\n    command = {(sys.executable, '-S', str(CHILD), '', 'groups')!r}")
    code, output = command(f"{RUN} --seeds 1-2 --jobs 1", tmp_path)

    assert code == 2
    assert "'.log'" in output


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("arguments", "is_pinned"),
    [
        ("raft", True),
        ("--config raft.toml", True),
        ("--state=raft.toml", False),
        ("catalog.json", True),
        ("out/raft", True),
        ("--log=none raft", True),
        ("--log trace.py", True),
        ("child.log", False),
        ("child.log.1", False),
        ("raftlog", False),
        ("raftTrace.json", False),
        ("STDERR.txt", False),
        ("errors-1.txt", False),
        ("--log-file events.txt", False),
        ("-logfile events.txt", False),
        ("--output=events.txt", False),
    ],
)
def test_every_file_among_the_arguments_is_pinned_except_output(tmp_path, monkeypatch, arguments, is_pinned):
    monkeypatch.chdir(tmp_path)
    words = ("/bin/sh", *arguments.split())
    file = tmp_path / words[-1].rpartition("=")[2]
    file.parent.mkdir(exist_ok=True)
    file.write_text("first")
    checksums = compute_checksums(words)
    assert is_same_program(words, checksums)

    file.write_text("second")
    assert is_same_program(words, checksums) is not is_pinned

    file.unlink()
    assert is_same_program(words, checksums) is not is_pinned


@pytest.mark.parametrize(("name", "text"), [("raft.js", "start()"), ("raft.mts", ""), ("a.out", "#!/bin/sh")])
def test_code_among_the_arguments_may_not_change_or_appear(tmp_path, name, text):
    script = tmp_path / name
    script.write_text(text)
    words = ("/bin/sh", str(script))
    checksums = compute_checksums(words)

    assert is_same_program(words, checksums)
    assert not is_same_program(words, checksums[:1])
    assert not is_same_program(("/bin/cat", str(script)), checksums)

    script.write_text(f"{text}\nedited")

    assert not is_same_program(words, checksums)


@pytest.mark.slow
def test_a_program_has_ended_although_its_own_child_holds_the_pipe(tmp_path):
    story(tmp_path, plugin("import time; os._exit(3) if os.fork() else time.sleep(600)", patience_s=600))
    code, output = command(RUN, tmp_path)

    assert code == 2
    assert "ended with status 3" in output
    assert_children_end(tmp_path)


def test_a_launcher_may_end_and_leave_the_answers_to_its_child(start_child):
    child = start_child("/bin/sh", "-c", f"exec 3<&0; (sleep 0.25; {ECHO}) <&3 &")

    assert child.exchange(b"hello\n", 60) == b"hello\n"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("script", "ending"),
    [
        ("sleep 600 &", "ended with status 0"),
        ("sleep 600", "(flush each line, or raise 'patience_s')"),
        ("printf {}; sleep 600", "without a line end (end each answer with the line end '\\n')"),
        ("printf {; sleep 600", "(end each answer with the line end '\\n', and then flush)"),
    ],
)
def test_the_remedy_for_a_missing_answer_fits_its_cause(start_child, script, ending):
    with pytest.raises(ChildFailed) as failure:
        start_child("/bin/sh", "-c", script).exchange(b"hello\n", 1)

    assert str(failure.value).endswith(ending)


@pytest.mark.slow
@pytest.mark.parametrize(
    "fields",
    [
        dict.fromkeys(("effects", "role", "round", "leader", "accepts", "error")),
        {"effects": [{"do": "store", "data": None, "durable_state": {"term": None, "vote": None}}]},
    ],
    ids=["answer", "effect"],
)
def test_a_field_that_is_null_counts_as_left_out(tmp_path, fields):
    story(tmp_path, plugin(f"sys.argv[1] = ''; answer(**{fields!r})"))

    assert command(RUN, tmp_path)[0] == 0
