"""A report says each thing once, and no guessed question stands under its title."""

import json

import pytest

import ipchain
from ipchain.report.answers.layout import lay_out_answer
from ipchain.tools.workbench.calls import Workbench
from tests.support.cli.commands import ipchain as run_command
from tests.support.wording.sentences import as_sentence, capitalize, pattern, wording

pytestmark = pytest.mark.slow

EARLY_RENEWAL = """\
ipchain: 1
title: May an EU mark be renewed nine years early?
calendar: 2026-01-14
offices: [EM]
parties: {lumen: {name: Lumen, home: DE}}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, nice_classes: [9]}
  - jump: 365 days
  - {id: early, renew: {right: nova, at_office: EM}}
"""
REFUSED = "expect:\n  - outcome: {step: early, is: refused}\n"
RENEWAL = wording("answer.act-renew", right="the trade mark")
RENEWAL_REFUSED = wording("ask.fails-did-enter", act=RENEWAL)
REFUSAL = capitalize(wording("ask.full-no-because", fails=RENEWAL_REFUSED, why=""))
IN_FORCE = wording("ask.full-in-force", subject="the trade mark", where="", day="14 January 2036")

ADMISSION = """\
ipchain: 1
title: Is KIPO admitted?
ask: {decision: admission, but_for: [ballots]}
offices: [EM, JP, US, KR]
consensus: {protocol: raft, validators: [EM, JP, US], first_leader: US}
governance: {voting_period: 1 min}
steps:
  - {id: admission, propose: {at_office: EM, decision: admit-office, office: KR}}
  - {id: ballots, vote: {proposal: admission, ballots: {EM: yes, JP: yes}}}
duration: 2 min
"""


@pytest.fixture
def report(tmp_path):
    """Run a scenario's text or a shipped one. Return the terminal's text on one line, and the run's folder."""

    def run(scenario, *options):
        if "\n" in scenario:
            (tmp_path / "mine.ipchain.yaml").write_text(scenario, encoding="utf-8")
            scenario = "mine.ipchain.yaml"
        output = run_command("run", scenario, *options, cwd=tmp_path).out
        return " ".join(output.split()), next(tmp_path.glob("runs/*/summary.md")).parent

    return run


def read_file(folder, name):
    return (folder / name).read_text(encoding="utf-8")


def test_without_ask_every_format_leads_with_the_subject_of_the_expectation(report):
    terminal, folder = report(EARLY_RENEWAL + REFUSED)
    assert REFUSAL not in terminal, "the terminal answers only a question"
    terminal, folder = report(EARLY_RENEWAL + REFUSED, "-v")
    header = read_file(folder, "report.html").partition("</header>")[0]
    for text in (terminal, read_file(folder, "summary.md"), header):
        assert REFUSAL in text
        assert "Yes" not in text
        assert "in force on" not in text

    (guess,) = json.loads(read_file(folder, "summary.json"))["answer"]["questions"]
    assert (guess["kind"], guess["slots"]) == ("outcome", {"step": "early"})


def test_without_ask_and_expectations_the_answer_is_a_dated_statement():
    (statement,) = lay_out_answer(ipchain.run(ipchain.load_text(EARLY_RENEWAL, "early")).answer).questions
    assert statement.question.en == ""
    as_of = wording("ask.occasion-as-of", day="14 January 2027")
    assert statement.answer[0].en == as_sentence(wording("ask.on-occasion", occasion=as_of, clause=IN_FORCE))
    as_of = wording("ask.occasion-as-of", "zh", day="2027年1月14日")
    mark = wording("answer.only-right", "zh", kind="商标")
    assert statement.answer[0].zh.startswith(wording("ask.on-occasion", "zh", occasion=as_of, clause=mark))


def test_two_acts_of_the_same_name_are_told_apart_by_their_days():
    timely = "  - jump: 3110 days\n  - {id: timely, renew: {right: nova, at_office: EM}}\n"
    text = EARLY_RENEWAL + timely + REFUSED + "  - outcome: {step: timely, is: committed}\n"
    first, second = ipchain.run(ipchain.load_text(text, "twice")).answer.statements
    first_day, second_day = (wording("ask.occasion-on", day=day) for day in ("14 January 2027", "21 July 2035"))
    assert pattern("ask.on-occasion", occasion=first_day, clause=RENEWAL_REFUSED).match(first.answer.en)
    accepted = wording("ask.holds-did-enter", office="EUIPO", act=RENEWAL)
    assert second.answer.en == as_sentence(wording("ask.on-occasion", occasion=second_day, clause=accepted))


def test_the_workbench_shows_statements_for_a_file_without_ask():
    view = Workbench().play("early", EARLY_RENEWAL + REFUSED, {}).answer
    assert view.is_question_guessed
    assert view.statements == ()
    assert view.questions[0].short.en.startswith(REFUSAL)

    view = Workbench().play("early", EARLY_RENEWAL + REFUSED + "  - at_end: {right: nova, owner: lumen}\n", {}).answer
    assert view.statements[0].en.startswith(REFUSAL)
    assert view.questions[0].short.en == capitalize(IN_FORCE)


def test_a_written_question_keeps_its_yes_with_the_grounds_below_it(report):
    terminal, folder = report(EARLY_RENEWAL + "ask: {status: nova}\n")
    because = wording("ask.label-because")
    assert terminal.index(wording("case-note.until", day="14 Jan 2036")) < terminal.index(capitalize(RENEWAL))
    markdown = read_file(folder, "summary.md")
    assert markdown.index(capitalize(because)) < markdown.index("| Time")


def test_measures_that_do_not_concern_the_run_need_verbose(report):
    terminal, folder = report(EARLY_RENEWAL)
    markdown = read_file(folder, "summary.md")
    assert "Consensus" in markdown
    assert "Governance" not in markdown
    assert "no cross-office" not in markdown
    verbose, _ = report(EARLY_RENEWAL, "-v")
    for heading in ("CONSENSUS", "GOVERNANCE"):
        assert heading not in terminal
        assert heading in verbose


def test_a_vote_precedes_its_effect_and_is_no_cause_worth_stating(report):
    terminal, folder = report(ADMISSION)
    markdown = read_file(folder, "summary.md")
    assert markdown.index(": adopted.") < markdown.index(wording("timeline.admit-office", office="KIPO"))
    assert "BALLOT" in terminal
    assert wording("case-note.reruns") not in terminal
    (cause,) = json.loads(read_file(folder, "summary.json"))["answer"]["questions"][0]["but_for"]
    assert cause["finding"] == "decides"


def test_several_jurisdictions_make_a_list_that_no_footnote_repeats(report):
    terminal, folder = report("licence-record-matrix")
    offices = "in Japan, Australia, Brazil and the Republic of Korea"
    item = as_sentence(wording("ask.full-where-between-parties", offices=offices, subject=wording("ask.it")))
    assert terminal.count("Japan, Brazil, Republic of Korea") == 1
    assert f"- **{item}**" in read_file(folder, "summary.md")
    assert f"<li>{item}</li>" in read_file(folder, "report.html")

    parts = json.loads(read_file(folder, "summary.json"))["answer"]["questions"][0]["parts"]
    assert len(parts) == 5
    assert not any("；" in part["zh"] for part in parts)  # noqa: RUF001


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("name", "fact"), [("stolen-key", "forged with"), ("holders-key", "takes effect")])
def test_a_ground_is_not_repeated_as_a_note_or_footnote(report, name, fact):
    terminal, _ = report(name)
    assert terminal.count(fact) == 1


def test_a_refusal_is_stated_once_among_several_statements(report):
    terminal, folder = report("cn-pledged")
    statements = json.loads(read_file(folder, "summary.json"))["answer"]["statements"]
    answer = " ".join(text["en"] for statement in statements for text in (statement["answer"], *statement["because"]))
    refusal = wording("law-refusals.consent-missing", parties="Vesta")
    assert answer.count(refusal) == terminal.count(refusal) == 2, "of the licence and of the assignment"
    accepted = wording("ask.holds-did-enter", office="CNIPA", act="the assignment")
    assert pattern("ask.on-occasion", occasion=wording("ask.occasion-again"), clause=accepted).search(answer)
    assert not pattern("law.consent-lacking").search(terminal)
    assert wording("case-note.with-consent", parties="Vesta") in terminal


def test_a_statement_is_not_repeated_as_a_note():
    layout = lay_out_answer(ipchain.run("us-royalty-after-expiry").answer)
    texts = (*(text for statement in layout.questions for text in statement.answer), *layout.remarks)
    assert sum("owes 4,000 USD" in text.en for text in texts) == 1
