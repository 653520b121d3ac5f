"""The index maps all 28 use cases, and what it and their answers say of a central database is true."""

import re

import pytest
import yaml
from msgspec.structs import replace

from tests.campaigns.use_cases import NUMBERS, answer_to, central_of, failure_of, judged, judged_first, rows, under_hub
from tests.support.wording.sentences import pattern

# isort: split
# `use_cases` has put the folders of these on the path.
from ipchain.problems import ScenarioError
from ipchain.report.answers import queries
from ipchain.report.answers.compose import build_draft
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import examine, load, load_text, parse
from ipchain.scenario.loading.questions import build_question
from ipchain.scenario.loading.trees import to_scenario_text
from ipchain.sentences.clauses import answer_clause, format_date, legal_clause
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.answers.first_line_model import judge, value
from tests.support.answers.legal_model import clauses_in
from tests.support.answers.raw_run import Run
from tests.support.wording.sentences import with_grounds

WITHOUT_HUB = {"use-cases/office-joins", "governance/who-may-join"}
"""New members need a model that has members."""
WITH_DATABASE = {"use-cases/priority-outage": ("ask.but_for=[central=AU]",)}
"""Finding 12 counts this story once, as `priority-race`, so its dated twin names no central database itself."""
ON_ONE_LEDGER = [row for row in rows() if not row.name.startswith("several-ledgers/") and row.name not in WITHOUT_HUB]


def played(name, *overrides):
    return run(load(name, overrides=overrides), measured=False, keep_messages=False)


def central_cause(answer):
    return next(one for asked in answer.questions for one in asked.but_for if one.change.startswith("central="))


def all_of(answer):
    lines = (line.became for line in answer.steps)
    return " ".join((with_grounds(answer), *(one.en for one in (*answer.remarks, *lines))))


def test_every_use_case_has_a_scenario_and_every_stream_a_use_case():
    assert {row.number for row in rows()} == NUMBERS
    assert {row.stream for row in rows()} == {"regulation", "governance", "standards", "use cases"}


@pytest.mark.slow
@pytest.mark.parametrize(
    "row",
    [
        pytest.param(row, id=row.name, marks=() if row.name == "use-cases/asia-cut-off" else pytest.mark.broad)
        for row in ON_ONE_LEDGER
    ],
)
def test_an_answer_is_true_and_tells_what_a_run_under_hub_gives(row):
    result = played(row.name, *WITH_DATABASE.get(row.name, ()))
    answer, hub = answer_to(result, central_of(result)), under_hub(row.name, central_of(result))
    cause, central = central_cause(answer), answer_to(hub)
    (own, other), *_ = (
        pair for pair in zip(answer.questions, central.questions, strict=True) if cause in pair[0].but_for
    )

    assert result.ok
    assert judged(result, answer)[0] == judged(hub, central)[0] == []
    reading = Run(result)
    assert judge(reading, failure_of(result))[1:] == ([], [])
    for reply in build_draft(RunFacts(result)).replies:
        assert judge(reading, (reply.question, reply.answer)).false == judge(reading, reply.grounds).false == []
    assert cause.value == other.value
    assert own.kind == "metric" or (cause.finding == "same") == (own.value == other.value)
    assert ("◆" in row.answer) == (cause.finding == "decides")


def as_central_database(name, **changes):
    """The story on one hub, without the steps and faults that only several ledgers have."""
    text = to_scenario_text(load(name))
    tree = yaml.load(text.source, yaml.BaseLoader)
    tree = {key: tree[key] for key in tree.keys() - {"ledgers", "links", "variants", "compare", "expect", "ask"}}
    for key in tree.keys() & {"steps", "faults"}:
        kept = (one for one in tree[key] if not one.keys() & {"recognise", "move", "enrol", "merge", "split", "relay"})
        tree[key] = [{word: one[word] for word in one if word != "ledger"} for one in kept]
    raw = yaml.safe_dump({**tree, "consensus": "hub", **changes}, sort_keys=False).encode()
    return run(load_text(replace(text, source=raw)), measured=False)


MALTA_AT_ONCE = {
    "holdings": {"MT": {"files": "office-joins.csv", "unreadable": "skip", "at": "20 s"}},
    "steps": [{"jump": "1 day"}],
}
ONE_DECIDES = {
    "consensus": {"model": "raft", "members": ["QM", "QN", "QP", "QX"]},
    "governance": {"model": "lead-office", "lead": "QM", "voting_period": "30 s"},
    "steps": [  # only the first try: a lead office has no quota to amend
        {"id": "first-try", "at": "10 s", "propose": {"at_office": "QM", "decision": "admit-office", "office": "QR"}},
        {"vote": {"proposal": "first-try", "ballots": {"QM": "yes", "QN": "yes", "QP": "yes", "QX": "no"}}},
    ],
}
DESCRIBED = {
    "use-cases/office-joins": (MALTA_AT_ONCE, pattern("answer.import-done", entered=19, total=20)),
    "governance/who-may-join": (ONE_DECIDES, re.compile("admit Rivana was adopted")),
    "several-ledgers/one-identity": ({}, re.compile("refused: key-revoked")),
    "several-ledgers/title-in-transit": ({}, pattern("ask.full-owner-alike", owners="Aurora Foods")),
    "several-ledgers/two-exclusive-licences": ({}, pattern("law.line-conflicts")),
    "several-ledgers/two-registers": ({}, re.compile("refused: frozen")),
}
"""What the description says of a central database, where `but_for` cannot play one."""


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("name", sorted({row.name for row in rows()} - {row.name for row in ON_ONE_LEDGER}))
def test_what_a_description_says_of_a_central_database_is_what_a_run_gives(name):
    scenario, (changes, said) = load(name), DESCRIBED[name]
    answer = answer_to(as_central_database(name, **changes))

    under_hub, problems = examine(name, overrides=("consensus.protocol=hub",))
    assert under_hub is None or scenario.ledgers or "W662" in {problem.code for problem in problems}
    assert "central" in scenario.description
    assert re.search(said.pattern, all_of(answer), re.IGNORECASE)
    assert name != "governance/who-may-join" or answer.steps[1].became.en.split(";")[0] == "adopted"


@pytest.mark.slow
def test_the_day_of_receipt_decides_the_double_sale_and_is_told():
    told = pattern("answer.received-earlier", office="USPTO", stated="2 June 2026", day="3 June 2026")
    slow, right = (answer_to(played("double-sale", f"steps.first-sale.received_on=2026-06-0{day}")) for day in (2, 3))

    assert pattern("ask.full-legal-owner", owner_count=1, owners="Borealis Trading").search(slow.text())
    assert "Borealis Trading" not in right.text()
    assert [bool(told.search(all_of(answer))) for answer in (slow, right)] == [True, False]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(
    "name", ["part-of-a-mark", "customs-asks", "who-may-join", "cross-office-transfer", "two-registers"]
)
def test_every_changed_fact_of_a_first_line_is_noticed(name):
    first, noticed = judged_first(played(name))
    assert (first.unjudged, first.false) == ([], [])
    assert set(noticed.values()) == {True}


@pytest.mark.slow
def test_a_clause_without_a_rule_is_not_judged():
    assert judge(Run(played("time-stamp")), (answer_clause("kept-place"),)).unjudged == ["kept-place"]


@pytest.mark.slow
def test_a_split_names_the_act_that_is_lacking_and_who_judged_an_entry_otherwise():
    result = played("lying-office")
    (lacks,) = (one for one in clauses_in(failure_of(result)) if one.key == "split-lacks-acts")
    lines = {one.step: one.became.en for one in answer_to(result).steps}

    assert value(lacks.arguments["acts"]) == {"first-sale"}
    assert pattern("answer.line-judged-apart").search(lines["second-sale"])
    assert not pattern("answer.line-every-ledger").search(lines["second-sale"])


@pytest.mark.slow
def test_a_story_that_no_hub_can_play_says_so():
    """Where the command line makes it so, the change goes, and nothing is said of a central database."""
    scenario = load("customs-asks", overrides=("steps.at-once.query.latest=yes",))
    with pytest.raises(ScenarioError, match="'central=DE' cannot be run"):
        build_question({"outcome": "at-once", "but_for": ["central=DE"]}, scenario)
    assert "central=DE" in load("customs-asks").ask[0].but_for
    assert "central=DE" not in scenario.ask[0].but_for


@pytest.mark.slow
def test_the_central_office_must_take_part_and_survives_the_resolved_file():
    text = dump_resolved_yaml(load("asia-cut-off"))
    assert parse(text.replace("central=JP", "central=US"), "other.ipchain.yaml")[0] is None
    assert "central=JP" in parse(text, "again.ipchain.yaml")[0].ask[0].but_for


@pytest.mark.slow
def test_a_planted_wrong_day_of_a_retroactive_end_is_found(monkeypatch):
    result = played("goods-at-customs")
    assert judged(result)[0] == []

    def wrong(facts, issue, right=queries._describe_retroactive_end):
        said = right(facts, issue)
        return legal_clause(said.key, **{**said.arguments, "day": format_date(facts.end_date)})

    monkeypatch.setattr(queries, "_describe_retroactive_end", wrong)
    assert any("asked-retroactive" in one for one in judged(result)[0])


@pytest.mark.slow
def test_a_refused_designation_keeps_its_reason_when_the_office_is_designated_again():
    lines = {one.step: one.became.en for one in answer_to(played("madrid-designated-again")).steps}
    assert lines["first"].partition("; rule:")[0].endswith("earlier-mark")
