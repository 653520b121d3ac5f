"""A shortcut of Raft's audit has the result of the full audit, and no longer has it without one of its conditions."""

import ast
import inspect
import sys
import textwrap
from collections import defaultdict
from dataclasses import replace
from functools import cache
from itertools import count, product
from pathlib import Path
from types import SimpleNamespace

import pytest
from msgspec import structs

sys.path.insert(0, str(Path(__file__).parents[1] / "consensus" / "raft"))

from raft_network import AA, AB, AC, entry, seat
from wrong_steps import changed, copied, wrong_effects

from ipchain.audit.audited_core import AuditedCore
from ipchain.audit.auditor import Circumstances
from ipchain.audit.raft import RaftAuditor
from ipchain.consensus.core import Broadcast, CancelTimer, Persist, Send, SetTimer
from ipchain.consensus.raft import messages as raft
from ipchain.consensus.raft.core import RaftCore
from ipchain.consensus.raft.election_timer import ELECTION
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.consensus.raft.state import HEARTBEAT, QUORUM
from ipchain.experiment.fuzz.campaign import play
from ipchain.experiment.fuzz.schedule import drawn
from ipchain.names import SECOND

SETTINGS = RaftSettings(first_leader=AA)

LASTING = (
    *("now", "clock_went_back", "timers", "_known", "_leader", "_pre_votes", "_campaigns"),
    *("_since", "_heard_at", "_read_indexes"),
)
"""What an input without records or decisions may change in the auditor."""

FOLLOWING = (
    ("receive", AA, raft.AppendEntries(1, 0, 0, (entry(1), entry(1)), 1)),
    ("receive", AA, raft.AppendEntries(1, 1, 1, (), 2)),  # told of more than it may commit
    ("receive", AA, raft.AppendEntries(1, 2, 1, (), 2)),
    ("receive", AC, raft.AppendEntries(2, 2, 1, (), 1)),  # has committed more than it is told
    ("receive", AA, raft.AppendEntries(3, 3, 3, (), 2)),  # has committed more than is verified
)
LEADING = (
    ("receive", AB, raft.RequestVoteReply(1, granted=True)),
    ("receive", AB, raft.AppendAccepted(1, 1)),
    ("receive", AB, raft.HeartbeatReply(1, 2, 0, 1)),
    ("confirm", "read"),
    ("timeout", HEARTBEAT),
    ("timeout", QUORUM),
    ("timeout", QUORUM),  # steps down
)
STORED = Persist(raft.HardState(0, None))


def snapshot(audited):
    return SimpleNamespace(_auditor=copied(audited._auditor), _status=audited._status)


def outcome(audited, status, way, cause, effects, *, has_shortcuts):
    """Whether a copy of the audit lets this step pass, and what it remembers."""
    core = SimpleNamespace(status=status, **{way: lambda *_: effects})
    fork = AuditedCore(core, copied(audited._auditor))
    fork._status = audited._status
    if not has_shortcuts:
        fork._shortcuts = {}
    return getattr(fork, way)(*cause) is effects, [getattr(fork._auditor, name) for name in LASTING]


def varied(status, way, cause, effects):
    """The step, and those that differ from it in one respect."""
    now, *about = cause
    yield from ((other, way, cause, effects) for other in (status, structs.replace(status, round=status.round + 1)))
    yield from ((status, way, (then, *about), effects) for then in (0, now + 60 * SECOND))
    if way == "receive":
        yield from ((status, way, (*cause[:-1], other), effects) for other in changed(cause[-1], 1))
    yield from ((status, way, cause, other) for other in (*wrong_effects(list(effects)), [*effects, STORED]))
    others = (STORED, CancelTimer(ELECTION), SetTimer(QUORUM, 1), Send(AB, raft.StandNow(status.round)))
    for place, other in product(range(len(effects)), others):
        yield status, way, cause, [*effects[:place], other, *effects[place + 1 :]]


def usual_steps(auditor, status):
    """What an idle follower or leader does, whether or not this office is one."""
    now, term, again = auditor.now + 1, status.round, SetTimer(HEARTBEAT, SETTINGS.heartbeat_us)
    yield status, "request", (now,), []
    yield status, "timeout", (now, ELECTION), [SetTimer(ELECTION, 1)]
    yield status, "timeout", (now, HEARTBEAT), [again]
    yield (
        status,
        "receive",
        (now, AC, raft.Heartbeat(term + 1, 1, 0, 0)),
        [Send(AC, raft.HeartbeatReply(term + 1, 1, 0, 0))],
    )
    for index in range(3):
        beat = raft.Heartbeat(term, auditor._known.beat + 1, index, 0)
        reply = raft.HeartbeatReply(term, 1, 0, index)
        yield status, "receive", (now, AC, beat), [Send(AC, reply)]
        yield status, "receive", (now, AB, reply), []
        yield status, "timeout", (now, HEARTBEAT), [Broadcast(beat), again]
        yield status, "timeout", (now, HEARTBEAT), [Send(AB, beat), Send(AC, structs.replace(beat, commit=0)), again]


def audits(me, offices, inputs):
    """The audit of a real core after its start and after each input."""
    context = seat(me, offices)
    auditor = RaftAuditor(context, Circumstances(frozenset(), clocks_are_right=True), SETTINGS)
    audited = AuditedCore(RaftCore(context, SETTINGS), auditor)
    for now, (way, *about) in zip(count(SECOND), (("start",), *inputs)):
        getattr(audited, way)(now, *about)
        assert not audited._is_over
        yield snapshot(audited)


@cache
def cases():
    """By shortcut: audits with a step, and the outcome of the full audit."""
    offices = (AA, AB, AC)
    leading = list(audits(AA, offices, LEADING))
    busy, uncommitted, unelected = (snapshot(leading[2]) for _ in range(3))
    busy._auditor.context = replace(busy._auditor.context, pending=SimpleNamespace(oldest_since=lambda: 0))
    uncommitted._auditor.height = 0
    unelected._auditor._known.first = 0
    for one in (busy, *leading):
        one._auditor._known.idle_us = 1
    found = defaultdict(list)
    for audited in (*audits(AB, offices, FOLLOWING), *leading, *audits(AA, (AA,), ()), busy, uncommitted, unelected):
        for usual in usual_steps(audited._auditor, audited._status):
            passes, _ = outcome(audited, *usual, has_shortcuts=False)
            for step in varied(*usual) if passes else (usual,):
                _, way, cause, _ = step
                kind = type(cause[-1]) if way == "receive" else cause[-1] if way == "timeout" else None
                found[kind].append((audited, step, outcome(audited, *step, has_shortcuts=False)))
    return found


def differs(kind):
    return any(outcome(audited, *step, has_shortcuts=True) != full for audited, step, full in cases()[kind])


def conditions(test):
    """The operands of `and`, with a chain of comparisons as one operand for each link."""
    for operand in test.values:
        if isinstance(operand, ast.Compare):
            sides = (operand.left, *operand.comparators)
            yield from (ast.Compare(sides[at], [op], [sides[at + 1]]) for at, op in enumerate(operand.ops))
        else:
            yield operand


def without_each_condition(function):
    """Each condition of an `if`, and the function's code without it."""
    tree = ast.parse(textwrap.dedent(inspect.getsource(function)))

    def code():
        return next(filter(inspect.iscode, compile(ast.unparse(tree), function.__name__, "exec").co_consts))

    for branch in [node for node in ast.walk(tree) if isinstance(node, ast.If)]:
        test = branch.test
        whole = test.operand if isinstance(test, ast.UnaryOp) else test
        if isinstance(whole, ast.BoolOp):
            whole.values = list(conditions(whole))
            for place, one in enumerate(whole.values):
                whole.values[place] = ast.BoolOp(ast.Or(), [one, ast.Constant(True)])  # it may bind a name
                yield ast.unparse(one), code()
                whole.values[place] = one
        else:
            branch.test = ast.Constant(not isinstance(branch.body[0], ast.Return))
            yield ast.unparse(test), code()
            branch.test = test


SHORTCUTS = {kind: one.__func__ for kind, one in next(audits(AA, (AA,), ()))._auditor.shortcuts().items()}
CALLERS = ((raft.HeartbeatReply, AuditedCore.receive), (ELECTION, AuditedCore.timeout), (None, AuditedCore.request))


@pytest.mark.parametrize("kind", SHORTCUTS)
def test_a_shortcut_has_the_result_of_the_full_audit(kind):
    assert not differs(kind)


@pytest.mark.parametrize(("kind", "function"), [*SHORTCUTS.items(), *CALLERS])
def test_every_condition_of_a_shortcut_is_needed(kind, function, monkeypatch):
    def is_noticed(code):
        with monkeypatch.context() as patches:
            patches.setattr(function, "__code__", code)
            try:
                audited, step, full = cases()[kind][0]
                return differs(kind) or outcome(audited, *step, has_shortcuts=False) != full
            except (AttributeError, IndexError, TypeError):
                return True

    cases()
    assert not is_noticed(function.__code__)
    assert [condition for condition, code in without_each_condition(function) if not is_noticed(code)] == []


def test_shortcuts_have_the_result_of_the_full_audit_in_drawn_schedules(monkeypatch):
    inputs, compared, is_comparing = count(), set(), []

    def comparing(way):
        honest = getattr(AuditedCore, way)

        def handle(self, *cause):
            if is_comparing or next(inputs) % 100:
                return honest(self, *cause)
            before = snapshot(self)
            effects = honest(self, *cause)
            kind = type(cause[-1]) if way == "receive" else cause[-1]
            if kind in SHORTCUTS:
                is_comparing.append(True)
                compared.add(kind)
                for step in varied(self.status, way, cause, effects[:3]):
                    assert outcome(before, *step, has_shortcuts=True) == outcome(before, *step, has_shortcuts=False)
                is_comparing.clear()
            return effects

        return handle

    for way in ("receive", "timeout"):
        monkeypatch.setattr(AuditedCore, way, comparing(way))

    assert [play(drawn("raft", seed)).broken for seed in range(4)] == [()] * 4
    assert compared == SHORTCUTS.keys() - {None}
