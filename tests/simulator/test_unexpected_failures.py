"""What a scenario did not expect decides its verdict, and the line that the message gives would expect it."""

import json
import re

import pytest

import ipchain
from ipchain.scenario.loader import load
from ipchain.scenario.sections.guarantee_words import UNEXPECTED_FAILURES
from ipchain.simulator.runner import run_without_metrics
from tests.support.cli import commands

pytestmark = pytest.mark.slow

FORK = """\
ipchain: 1
offices: {EM: {}, GB: {}, QX: {name: Examplia, near: SG}}
parties: [Ann, Bob]
consensus: {protocol: raft, first_leader: QX}
load: {rate: 1/s, until: 20 s}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
    expect: committed
faults:
  - {at: 5 s, for: 10 s, byzantine: {office: QX, behaviour: equivocate}}
"""
SALE = """\
ipchain: 1
offices: [EM, GB, JP, US]
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: JP, owner: Ann}
  - {at: 10 s, assign: {right: nova, at_office: JP, from: Ann, to: Bob}}
"""
LICENCE = "  - license: {right: nova, at_office: JP, from: Bob, to: Cy, territory: [JP]}\n"
NO_QUORUM = "consensus: pbft\nduration: 2 min\nfaults:\n  - {at: 5 s, crash: [EM, GB]}\n"
OFFICE_DOWN = "faults:\n  - {at: 5 s, crash: JP}\n"
STALL = SALE + NO_QUORUM
LOAD_STALL = "ipchain: 1\noffices: [EM, GB, JP, US]\nload: {rate: 1/s, until: 8 s}\n" + NO_QUORUM
WITHDRAWAL = """\
ipchain: 1
offices: [EM, GB, JP]
consensus: hub
governance: {notice_period: 3 months}
steps:
  - {at: 2026-03-02, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann}}
  - {at: 2026-04-02, withdraw: {office: JP}}
  - {at: 2026-09-02, query: {right: nova, at_office: GB}}
faults:
  - {at: 2026-05-01, crash: leader}
"""
DESIGNATION = """\
ipchain: 1
offices: [EM, MT, EE, LT]
parties: [Ann, Bob]
faults: [{at: 0 s, crash: LT}]
steps:
  - {register: {right: nova, kind: trade-mark, at_office: EE, owner: Ann, words: NOVA, nice_classes: [9]}}
  - {extend: {right: nova, at_office: EE, to: [LT], route: direct}}
  - {jump: 1 month}
  - {assign: {right: nova, at_office: EE, from: Ann, to: Bob}}
"""
TWO_LEDGERS = """\
ipchain: 1
offices: 6
duration: 50 s
ledgers:
  north: {offices: [QM, QN, QO], consensus: {protocol: raft, first_leader: QM}}
  south: {offices: [QP, QQ, QR], consensus: {protocol: raft, first_leader: QP}}
load: {rate: 2/s, until: 8 s}
faults:
  - {at: 2 s, for: 5 s, byzantine: {office: QM, behaviour: equivocate}}
"""
SOUTH_FORKS = "  - {at: 2 s, for: 5 s, byzantine: {office: QP, behaviour: equivocate}}\n"
SOUTH_STALLS = "  - {at: 2 s, crash: [QP, QQ]}\n"
NORTH_EXPECTED = "{violates: agreement, ledger: north}"
FILING = """\
ipchain: 1
offices: [EM, GB, JP]
parties: [Ann, Bob]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
"""
EXTENSION = "  - {at: 10 s, extend: {right: nova, at_office: EM, to: [JP]}}\n"
LATE_SALE = "  - {at: 40 s, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}\n"
LINKED = """\
ledgers: {west: {offices: [EM, GB]}, east: {offices: [JP]}}
links: [{id: bridge, between: [west, east]}]
"""
RELAYERS_STOP = "faults: [{at: 30 s, relay: {link: bridge, what: silent}}]\n"
DEAD_CABLE = "network: {links: [{between: [EM, JP], loss: 100 %}, {between: [GB, JP], loss: 100 %}]}\n"
EXTENSION_LOAD = "load: {ledger: west, rate: 1/s, until: 8 s, mix: {register: 2, extend: 1}, to: [JP]}\n"
UNANSWERED_MOVE = f"""\
  - {{id: out, move: {{right: nova, at_office: EM, to_office: JP}}}}
{LINKED}faults: [{{after: out, reaches: taken, relay: {{link: bridge, what: silent}}}}]
"""
OPEN_VOTE = """\
  - {id: motion, propose: {at_office: EM, decision: suspend-office, office: GB}}
  - vote: {proposal: motion, ballots: {EM: yes}}
duration: 1 min
"""
FORWARDED = FILING + EXTENSION + LATE_SALE + "recordal: forwarded\n"

VIOLATION = {"unexpected-violation"}
STALLED = {"unexpected-stall"}
UNFINISHED = {"unfinished-steps"}

CASES = {
    "fork": (FORK, [], VIOLATION),
    "fork without invariants": (FORK + "built_in: off\n", [], VIOLATION),
    "stall": (STALL, [], STALLED),
    "stall with a step behind it": (SALE + LICENCE + NO_QUORUM, [], STALLED),
    "stall of a load": (LOAD_STALL, [], STALLED),
    "withdrawal that never takes effect": (WITHDRAWAL, [], STALLED),
    "step never submitted": (SALE + LICENCE + OFFICE_DOWN, ["agreement"], UNFINISHED),
    "last step undecided": (SALE + OFFICE_DOWN, [], UNFINISHED),
    "steps behind a designation": (DESIGNATION, [], UNFINISHED),
    "run too short": (SALE + LICENCE + "duration: 10010 ms\n", [], UNFINISHED),
    "fork beside an optional invariant": (FORK, ["{always: one-owner, severity: should}"], VIOLATION),
    "fork beside an expected stall": (FORK, ["{always: liveness, severity: should}"], VIOLATION),
    "stall after an expected fork": (
        FORK + "  - {at: 16 s, crash: [QX, GB]}\nduration: 90 s\n",
        ["violates: agreement"],
        STALLED,
    ),
    "stall beside an optional deadline": (STALL, ["{always: liveness, within: 5 s, severity: should}"], STALLED),
    "stall after a step that waits for its own office": (
        SALE
        + "  - {at: 50 s, register: {right: luna, kind: trade-mark, at_office: US, owner: Cy}}\n"
        + OFFICE_DOWN
        + "  - {at: 40 s, crash: [EM, GB]}\nduration: 2 min\n",
        ["outcome: {step: step-2, is: not-committed}"],
        STALLED,
    ),
    "quorum lost shortly before the end": (
        LOAD_STALL.replace(", until: 8 s", "").replace("2 min", "30 s"),
        [],
        STALLED,
    ),
    "designation of an office that is down": (FILING + EXTENSION + OFFICE_DOWN, [], UNFINISHED),
    "designation under review": (
        FILING.replace("[EM, GB, JP]", "{EM: {}, GB: {}, JP: {review: 5 min}}") + EXTENSION + "duration: 1 min\n",
        [],
        UNFINISHED,
    ),
    "designation over a dead cable": (FILING + EXTENSION + LINKED + DEAD_CABLE, [], UNFINISHED),
    "designation of a ledger that is down": (FILING + EXTENSION + LINKED + OFFICE_DOWN, [], UNFINISHED),
    "recordal forwarded to an office that is down": (FORWARDED + "faults: [{at: 30 s, crash: JP}]\n", [], UNFINISHED),
    "sale that never crosses": (FILING + EXTENSION + LATE_SALE + LINKED + RELAYERS_STOP, [], STALLED),
    "load that never crosses": (FILING + LINKED + DEAD_CABLE + EXTENSION_LOAD, [], STALLED),
    "title whose answer never returns": (FILING + UNANSWERED_MOVE, [], UNFINISHED),
    "vote that is still open": (FILING + OPEN_VOTE, [], UNFINISHED),
    "vote that is still open on one of two ledgers": (FILING + OPEN_VOTE + LINKED, [], UNFINISHED),
    "fork of another ledger": (TWO_LEDGERS + SOUTH_FORKS, [NORTH_EXPECTED], VIOLATION),
    "stall of another ledger": (TWO_LEDGERS + SOUTH_STALLS, [NORTH_EXPECTED], STALLED),
}
BROAD_CASES = {
    "fork beside an optional invariant",
    "stall of a load",
    "designation of a ledger that is down",
    "sale that never crosses",
}


def write_scenario(folder, text, expectations=()):
    path = folder / "story.ipchain.yaml"
    path.write_text(text + "expect:\n" * bool(expectations) + "".join(f"  - {item}\n" for item in expectations))
    return path


def list_unexpected(result):
    return [verdict for verdict in result.verdicts if verdict.id in UNEXPECTED_FAILURES]


def read_suggestions(text):
    return re.split(r" - ", text.partition("'expect':")[2])[1:]


@pytest.mark.parametrize(
    "case", [pytest.param(case, marks=pytest.mark.broad) if case in BROAD_CASES else case for case in CASES]
)
def test_an_unexpected_failure_does_not_pass_until_its_line_is_pasted(tmp_path, case):
    text, expectations, check_ids = CASES[case]
    result = ipchain.run(write_scenario(tmp_path, text, expectations))

    assert (result.ok, result.verdict) == (False, "does-not-hold" if check_ids == VIOLATION else "not-tested")
    (check,) = list_unexpected(result)
    assert {check.id} == check_ids
    (line,) = read_suggestions(check.values.hint.en)
    assert ipchain.run(write_scenario(tmp_path, text, [*expectations, line])).ok


def test_an_outage_that_ends_passes(tmp_path):
    assert ipchain.run(write_scenario(tmp_path, STALL.replace("at: 5 s,", "at: 5 s, for: 50 s,"))).ok


def test_a_link_that_recovers_passes(tmp_path):
    outage = RELAYERS_STOP.replace("at: 30 s,", "at: 30 s, for: 90 s,")
    assert ipchain.run(write_scenario(tmp_path, FILING + EXTENSION + LATE_SALE + LINKED + outage)).ok


@pytest.mark.parametrize(
    ("faults", "verdict"),
    [(OFFICE_DOWN, "holds"), ("", "does-not-hold"), (OFFICE_DOWN.replace("JP", "EM"), "does-not-hold")],
    ids=["unanswered", "answered", "never entered"],
)
def test_an_extension_is_pending_only_between_its_entry_and_its_answer(tmp_path, faults, verdict):
    path = write_scenario(tmp_path, FILING + EXTENSION + faults, ["outcome: {step: step-2, is: pending}"])
    assert ipchain.run(path, strict=True).verdict == verdict


def test_a_title_that_the_other_ledger_has_taken_is_committed(tmp_path):
    path = write_scenario(tmp_path, FILING + UNANSWERED_MOVE, ["outcome: {step: out, is: not-committed}"])
    assert ipchain.run(path).verdict == "does-not-hold"


def test_an_unfinished_import_does_not_pass_until_its_line_is_pasted(tmp_path):
    (tmp_path / "jp.csv").write_text("number,mark,owner,filing date,status\n2020000001,A,Acme,2020-01-10,filed\n")
    text = FILING + "holdings: {JP: {files: jp.csv, at: 10 s}}\n"
    assert ipchain.run(write_scenario(tmp_path, text)).ok

    (check,) = list_unexpected(ipchain.run(write_scenario(tmp_path, text + OFFICE_DOWN)))
    assert check.id == "unfinished-steps"
    assert ipchain.run(write_scenario(tmp_path, text + OFFICE_DOWN, read_suggestions(check.values.hint.en))).ok


def test_an_import_that_never_began_does_not_pass_until_its_line_is_pasted(tmp_path):
    (tmp_path / "de.csv").write_text("number,mark,owner,filing date,status\n2020000001,A,Acme,2020-01-10,filed\n")
    text = (
        "ipchain: 1\ntitle: Import\noffices: [DE, FR, JP]\nparties: [Ann]\nfaults: [{at: 0 s, crash: JP}]\n"
        "holdings: {DE: {files: de.csv, after: filing}}\nsteps:\n  - {id: filing, at: 1 s, expect: not-committed,\n"
        "     register: {right: pump, kind: patent, at_office: JP, owner: Ann}}\n"
    )

    (check,) = list_unexpected(ipchain.run(write_scenario(tmp_path, text)))
    assert (check.id, check.values.observed.en) == ("unfinished-steps", "1 record not imported")
    assert ipchain.run(write_scenario(tmp_path, text, read_suggestions(check.values.hint.en))).ok


def test_only_the_ledger_that_failed_has_the_verdict(tmp_path):
    write_scenario(tmp_path, TWO_LEDGERS + SOUTH_STALLS, [NORTH_EXPECTED])
    output = commands.ipchain("run", "story.ipchain.yaml", "--json", cwd=tmp_path)

    assert output.code == 3
    assert [ledger["verdict"] for ledger in json.loads(output.out)["ledgers"]] == ["holds", "not-tested"]


def test_a_campaign_judges_only_what_the_protocol_promises(tmp_path):
    assert run_without_metrics(load(write_scenario(tmp_path, FORK)), signatures="ideal").ok


def test_a_live_run_is_judged_alike(tmp_path):
    result = ipchain.run(write_scenario(tmp_path, FORK + "duration: 21 s\n"), transport="memory", speed="max")

    assert (result.verdict, [check.id for check in list_unexpected(result)]) == ("does-not-hold", [*VIOLATION])


BY_PROTOCOL = LOAD_STALL.replace("consensus: pbft\n", "").replace("[EM, GB, JP, US]", "[EM, GB, JP, US, KR]") + (
    "sweep: {consensus.protocol: [raft, pbft]}\ncompare: {seeds: 1-2}\n"
)


def test_a_comparison_fails_the_option_that_stalls_until_its_line_is_pasted(tmp_path):
    write_scenario(tmp_path, BY_PROTOCOL)
    output = commands.ipchain("run", "story.ipchain.yaml", "--jobs", "1", "--json", cwd=tmp_path)
    summary = json.loads(output.out)
    assert (output.code, [cell["verdict"] for cell in summary["cells"]]) == (3, ["holds", "not-tested"])

    (check,) = (check for check in summary["checks"] if check["id"] in UNEXPECTED_FAILURES)
    write_scenario(tmp_path, BY_PROTOCOL, read_suggestions(check["cells"][0]["example"]))
    assert commands.ipchain("run", "story.ipchain.yaml", "--jobs", "1", cwd=tmp_path).code == 0


@pytest.mark.parametrize(
    ("text", "expectations"),
    [
        (BY_PROTOCOL, ["{limit: {metric: downtime, below: 30 s}, runs: at least 1}"]),
        (LOAD_STALL + "sweep: {faults.0.at: [2 s, 5 s]}\ncompare: {seeds: 1-2}\n", []),
    ],
    ids=["limit in some runs", "faults"],
)
def test_a_comparison_that_measures_stalls_passes(tmp_path, text, expectations):
    write_scenario(tmp_path, text, expectations)
    output = commands.ipchain("run", "story.ipchain.yaml", "--jobs", "1", "--json", cwd=tmp_path)

    assert output.code == 0
    assert any(cell["stalled"] for cell in json.loads(output.out)["cells"])
