"""An amount is not known if it rests on a status that is not, and a pending application names the step it waits for."""

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.report.answers.compose import build_answer
from ipchain.report.answers.replies import reply_to
from ipchain.report.register_tables import build_duties_table
from ipchain.scenario.loader import parse
from ipchain.scenario.loading.questions import build_question
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.wording.sentences import pattern

pytestmark = pytest.mark.slow

LICENCE = """
ipchain: 1
title: A royalty
offices: [EM, GB, JP]
parties: [Ann, Bob]
expect: [{owed: {by: Bob, to: Ann, exactly: AMOUNT EUR}}]
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}}
  - {at: 2026-01-13, extend: {right: nova, at_office: EM, to: [GB], route: direct}}
  - at: 2028-01-01
    license:
      {right: nova, at_office: EM, from: Ann, to: Bob, territory: WHERE, royalty: {amount: 1000 EUR, every: 1 year}}
"""
AT_EM = "  - {at: 2029-01-01, surrender: {right: nova, at_office: EM}}\n"
END = "  - {at: 2030-01-01, end-licence: {right: nova, at_office: EM, licensee: Bob}}\n"
AT_GB = "  - {at: 2031-01-01, surrender: {right: nova, at_office: GB}}\n"
"""The UK's file does not say whether a licensee must consent."""
QUERY = "  - {at: 2033-01-02, query: {right: nova, at_office: GB}}\n"


def run_story(text):
    scenario, problems = parse(text, "story")
    assert scenario is not None, [problem.message for problem in problems]
    return run(scenario, measured=False)


def ask(result, question):
    return reply_to(RunFacts(result), build_question(question, result.scenario))


@pytest.mark.parametrize(
    ("territory", "steps", "on_record", "owed"),
    [
        ("[EM, GB]", AT_EM + AT_GB, 3000, None),
        ("[EM, GB]", AT_GB, 5000, 5000),
        ("[EM, GB]", AT_EM + END + AT_GB, 2000, 2000),
        ("[EM]", AT_EM + AT_GB, 1000, 1000),
    ],
    ids=["last-surrender-in-doubt", "in-force-elsewhere", "licence-ended-before", "outside-the-territory"],
)
def test_a_royalty_is_unknown_only_if_an_unknown_status_decides_it(territory, steps, on_record, owed):
    result = run_story(LICENCE.replace("WHERE", territory).replace("AMOUNT", str(on_record)) + steps + QUERY)

    reply = ask(result, {"owed": "Bob"})
    assert reply.value["owes"] == [["Ann", owed, "EUR"]]
    assert [office for office, _ in reply.missing_facts] == ([] if owed else ["GB"])

    (verdict,) = (verdict for verdict in result.verdicts if verdict.id == result.scenario.expect[0].id)
    assert verdict.finding is (Finding.HOLDS if owed else Finding.NOT_TESTED)

    remarks = " ".join(remark.en for remark in build_answer(RunFacts(result)).remarks)
    assert bool(pattern("law.royalty-owed").search(remarks)) == bool(owed)

    registers = RunFacts(result).law.registers
    table = build_duties_table(registers.extracts, registers.party_names)
    assert [row[[column.name for column in table.columns].index("owed")] for row in table.rows] == [owed]


@pytest.mark.parametrize(
    ("kind", "office", "verb"),
    [
        ("design", "JP", "grant"),
        ("patent", "US", "grant"),
        ("trade-mark", "EM", "grant"),
        ("trade-mark", "EM", "advertise"),
    ],
)
def test_an_application_waits_for_its_later_step(kind, office, verb):
    result = run_story(f"""
ipchain: 1
title: A late decision
offices: [EM, JP, US]
parties: [Ann]
steps:
  - {{at: 2026-01-13, register: {{right: nova, kind: {kind}, at_office: {office}, owner: Ann}}}}
  - {{at: 2030-01-13, {verb}: {{right: nova, at_office: {office}}}}}
""")
    reply = ask(result, {"status": {"right": "nova", "as_of": "2029-06-01"}})

    assert reply.value[office]["is"] == "not-yet"
    assert "later step" in " ".join(ground.localize().en for ground in reply.grounds)


@pytest.mark.slow
@pytest.mark.parametrize(("consent", "is_known"), [("", False), (", consent: [Bob]", True)])
def test_a_partial_surrender_that_may_need_a_consent_leaves_status_and_royalty_unknown(consent, is_known):
    story = f"""\
ipchain: 1
title: A licensed class is surrendered
offices: [GB, EM, JP]
parties: [Ann, Bob]
steps:
  - {{at: 2027-01-05, register: {{right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [9, 25]}}}}
  - at: 2028-01-05
    license: {{right: nova, at_office: GB, from: Ann, to: Bob, territory: [GB], part_of: [25],
              royalty: {{amount: 1000 EUR, every: 1 year}}}}
  - {{at: 2030-06-05, surrender: {{right: nova, at_office: GB, part_of: [25]{consent}}}}}
  - {{at: 2033-06-05, query: {{right: nova, at_office: GB}}}}
"""
    result = ipchain.run(ipchain.load_text(story))
    ((_, amount, _),) = result.ask("owed", "Bob").value["owes"]

    assert (amount is not None) == is_known
    assert result.ask("status", "nova").value["GB"]["is"] == ("yes" if is_known else "unknown")
