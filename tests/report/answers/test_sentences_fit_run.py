"""Sentences that once contradicted the run that they describe. Each is read in English and in Chinese."""

# ruff: noqa: E501 - whole steps on one line

import html
import re
from types import SimpleNamespace

import pytest

from tests.support.cli.commands import ipchain, write
from tests.support.wording.sentences import mentions, pattern, wording

pytestmark = pytest.mark.slow

SPLIT_BRAIN = """\
offices: 4
consensus: {protocol: pbft, first_leader: QM}
duration: 40 s
parties: [Lumen, Umbra, Vesta]
steps:
  - {at: 1 s, register: {right: nova, kind: trade-mark, at_office: QO, owner: Lumen, words: NOVA, nice_classes: [9]}}
  - {at: 8 s, assign: {right: nova, at_office: QO, from: Lumen, to: Umbra}}
  - {at: 8 s, assign: {right: nova, at_office: QP, from: Lumen, to: Vesta}}
faults:
  - {at: 5 s, for: 15 s, byzantine: {offices: [QM, QN], behaviour: split-brain}}
"""
COUNTRY_SOLD_TWICE = """\
offices: [GB, JP]
parties: [Ann, Bob, Cy]
steps:
  - {at: 2027-01-12, register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, words: NOVA, nice_classes: [9]}}
  - {at: 2027-02-09, extend: {right: nova, at_office: GB, to: [JP], route: direct}}
  - {at: 2028-03-01, assign: {right: nova, at_office: JP, from: Ann, to: Bob, territory: [JP]}}
  - {id: again, at: 2028-06-01, assign: {right: nova, at_office: JP, from: Ann, to: Cy, territory: [JP]}}
  - {id: lic, at: 2028-06-02, license: {right: nova, at_office: JP, from: Ann, to: Cy, territory: [JP]}}
ask: {outcome: again}
"""
LICENCE_PROLONGED = """\
offices: [EM, GB]
parties: [Alder, Vesta]
recordal: each-office
steps:
  - {at: 2027-03-16, register: {right: nova, kind: trade-mark, at_office: EM, owner: Alder, words: NOVA, nice_classes: [3]}}
  - {at: 2027-04-13, extend: {right: nova, at_office: EM, to: [GB], route: direct}}
  - {at: 2029-01-09, license: {right: nova, at_office: EM, from: Alder, to: Vesta, territory: [EM, GB],
      exclusive: yes, signed: 2029-01-01, term: 3 years, royalty: {amount: 1000 EUR, every: 1 year}}}
  - {at: 2030-01-15, pay: {right: nova, at_office: EM, for: royalty, by: Vesta, amount: 1000 EUR}}
  - {at: 2031-01-14, pay: {right: nova, at_office: EM, for: royalty, by: Vesta, amount: 1000 EUR}}
  - {id: lic, at: 2031-12-02, license: {right: nova, at_office: EM, from: Alder, to: Vesta, territory: [EM, GB],
      exclusive: yes, signed: 2031-12-01, term: 3 years, royalty: {amount: 1500 EUR, every: 1 year}}}
  - {at: 2032-01-13, pay: {right: nova, at_office: EM, for: royalty, by: Vesta, amount: 1000 EUR}}
  - {at: 2033-03-01, query: {right: nova, at_office: EM}}
ask: [{owner: nova}, {licensees: nova}, {owed: Vesta}]
"""
MADRID_SALE = """\
offices: [IB, FR, CN, AU]
parties: {Alder: {home: FR}, Birch: {home: IT}}
steps:
  - {at: 2027-02-01, register: {right: nova, kind: trade-mark, at_office: FR, owner: Alder, words: NOVA, nice_classes: [18, 25]}}
  - {at: 2027-07-20, extend: {right: nova, at_office: FR, to: [CN, AU], route: madrid, claims_priority: yes}}
  - {at: 2028-02-08, refuse: {right: nova, at_office: CN}}
  - {id: sale, at: 2030-03-05, assign: {right: nova, at_office: IB, from: Alder, to: Birch, territory: [AU]}}
ask: [{owner: nova}, {priority_date: {right: nova, at_office: AU}}]
"""
FROZEN = """\
offices: [DE, EM]
parties: [Ann, Bob]
registers: separate
steps:
  - {at: 2026-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann, words: NOVA, nice_classes: [9]}}
  - {at: 2026-02-10, extend: {right: nova, at_office: EM, to: [DE], route: direct}}
  - {at: 2028-03-01, freeze: {right: nova, at_office: DE}}
  - {at: 2028-04-03, id: sale, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
ask: [{owner: nova}, {legal_effect: sale}]
"""
NEW_NAME = """\
offices: [EM, US]
parties: [Alder]
steps:
  - {at: 2026-02-02, register: {right: nova, kind: trade-mark, at_office: EM, owner: Alder, words: NOVA, nice_classes: [9, 25]}}
  - {at: 2029-03-06, record: {right: nova, at_office: EM, new_name: Aspen Holdings}}
"""
ONE_PATENT = """\
offices: [{office}]
parties: [Alder, Birch]
steps:
  - {{at: 2026-02-02, register: {{right: pump, kind: patent, at_office: {office}, owner: Alder}}}}
"""


def build_patent_story(office, *steps, ask="{status: pump}"):
    """Write a story of a patent. Each step is a day, a verb, and further keys."""
    lines = (f"  - {{at: {day}, {verb}: {{right: pump, at_office: {office}{keys}}}}}\n" for day, verb, keys in steps)
    return f"{ONE_PATENT.format(office=office)}{''.join(lines)}ask: {ask}\n"


def join_lines(text):
    return " ".join(text.split())


@pytest.fixture
def run(tmp_path, monkeypatch):
    """Run a scenario. `terminal` and `page` are in English, and `summary` is the JSON with both languages."""
    monkeypatch.setenv("COLUMNS", "400")

    def run_story(text, *options):
        write(tmp_path, it=f"ipchain: 1\ntitle: A story\n{text}")
        done = ipchain("run", "it.ipchain.yaml", "--jobs", "1", *options, cwd=tmp_path)
        folder = tmp_path / "runs" / "latest"
        page = re.sub(r"(?s)<(script|style)\b.*?</\1>|<[^>]+>", " ", (folder / "report.html").read_text("utf-8"))
        summary = (folder / "summary.json").read_text("utf-8")
        return SimpleNamespace(terminal=join_lines(done.out), page=join_lines(html.unescape(page)), summary=summary)

    return run_story


def check_sentence(output, key, **facts):
    """The summary has the sentence with these facts, and has it in Chinese too. Return the English pattern."""
    english = pattern(key, **facts)
    assert english.search(output.summary)
    assert pattern(key, "zh").search(output.summary)
    return english


def test_after_a_fork_a_right_of_the_other_copy_is_not_called_lost(run):
    filing = "register: {right: luna, kind: trade-mark, at_office: QP, owner: Vesta}"
    story = SPLIT_BRAIN.replace("assign: {right: nova, at_office: QP, from: Lumen, to: Vesta}", filing)
    copies = f"{wording('answer.no-owner')} at Office QO and Vesta at Office QP"
    assert copies in run(f"{story}ask: {{owner: luna}}").terminal


def test_after_a_fork_the_answer_on_licensees_says_that_it_follows_one_copy(run):
    output = run(f"{SPLIT_BRAIN}ask: {{licensees: nova}}")
    assert check_sentence(output, "ask.from-one-copy").search(output.terminal)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("office", "code"), [("GB", "territory-outside-right"), ("JP", "no-part-here")])
def test_a_country_that_was_sold_is_said_to_belong_to_its_buyer(run, office, code):
    output = run(COUNTRY_SOLD_TWICE.replace("JP, from: Ann, to: Cy", f"{office}, from: Ann, to: Cy"))
    reason = check_sentence(output, f"law-refusals.{code}-assigned", right="NOVA", buyers="Bob", places="Japan")
    assert len(reason.findall(output.terminal)) == 3  # the sale, the licence, and the answer
    assert wording(f"law-refusals.{code}", right="NOVA") not in output.page


def test_a_sale_that_names_wipo_as_a_territory_is_refused_for_that(run):
    story = COUNTRY_SOLD_TWICE.replace("[GB, JP]", "[GB, IB, JP]")
    output = run(story.replace("Bob, territory: [JP]", "Bob, territory: [IB, JP]"))
    assert check_sentence(output, "law-refusals.territory-outside-right-wipo", right="NOVA").search(output.terminal)


def test_a_mark_that_never_reached_an_office_is_not_said_to_be_sold_there(run):
    assert wording("law-refusals.no-part-here", right="NOVA") in run(SPLIT_BRAIN).terminal


def test_each_sentence_on_one_of_two_licences_names_it(run):
    output = run(LICENCE_PROLONGED)
    names = {"party": "Vesta", "right": "NOVA"}
    signing_days = {
        wording("law.royalty-settled", **names): "1 January 2029",
        wording("law.royalty-stopped", day="1 January 2032", **names): "1 January 2029",
        "since 1 January 2032": "1 January 2029",
        "1 December 2033": "1 December 2031",
    }
    for clause, day in signing_days.items():
        dated = check_sentence(output, "answer.licence-dated", what=clause, day=day)
        assert len(dated.findall(output.terminal)) == output.terminal.count(clause) > 0


def test_nobody_owns_a_divided_mark_where_it_has_ended(run):
    output = run(MADRID_SALE)
    owner = wording("ask.full-owner-alike", owners="Alder", owner_count=1, right="NOVA", where="")
    assert f"In France, {owner}" in output.page
    assert "France and China" not in output.page
    assert re.search("在法国.Alder", output.summary)


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("registers", ["registers: cross-checked", "registers: separate", ""])
def test_the_owner_is_not_known_where_a_frozen_sale_may_have_passed_the_title(run, registers):
    output = run(FROZEN.replace("registers: separate", registers))
    assert re.search(f"Germany {wording('case-note.unknown')} Ann .{{0,120}}freezing", output.terminal)
    assert check_sentence(output, "ask.full-legal-owner-unknown").search(output.page)
    reason = wording("law-refusals.frozen", right="NOVA")
    check_sentence(output, "law-grounds.barred-may-pass-title", place="Germany", reason=reason)


def test_a_frozen_sale_that_is_repeated_after_the_order_leaves_no_doubt(run):
    later_steps = """\
  - {at: 2028-05-02, unfreeze: {right: nova, at_office: DE}}
  - {at: 2028-06-01, assign: {right: nova, at_office: DE, from: Ann, to: Bob}}
ask: {owner: nova}
"""
    output = run(FROZEN.replace("registers: separate", "").partition("ask:")[0] + later_steps)
    assert "Germany Bob Bob" in output.terminal


GRANT = ("2028-06-01", "grant", "")


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("verb", "earlier_steps", "key", "end"),
    [
        ("surrender", (), "never-in-force-by", "withdrawn"),
        ("refuse", (), "never-in-force-by", "refused"),
        ("surrender", (GRANT,), "ended-by", "surrendered"),
    ],
)
def test_an_ended_patent_says_what_ended_it(run, verb, earlier_steps, key, end):
    output = run(build_patent_story("US", *earlier_steps, ("2028-09-05", verb, "")))
    assert check_sentence(output, f"ask.full-{key}", end=end, day="5 September 2028").search(output.page)
    assert mentions(output.terminal, "United States", f"was {end}")
    is_withdrawal = end == "withdrawn"
    assert (wording("answer.line-withdrawn") in output.terminal) is is_withdrawal
    assert (wording("rights.did-withdraw-application") in output.page) is is_withdrawal


def test_the_timeline_uses_a_new_name_from_its_recordal(run):
    page = run(NEW_NAME).page
    assert "In force, Alder at EUIPO" in page
    assert "At the end: in force, Aspen Holdings (formerly Alder) at EUIPO" in page
    assert re.search("有效.Aspen Holdings", run(NEW_NAME, "--lang", "zh").page)


def test_the_epo_has_an_applicant_and_no_owner_in_law(run):
    sale = ("2026-03-03", "assign", ", from: Alder, to: Birch, signed: 2026-01-26")
    output = run(build_patent_story("EP", sale, ask="{owner: pump}"))
    assert check_sentence(output, "case-note.only-applicant").search(output.terminal)
    assert check_sentence(output, "ask.full-owner-applicant", office="EPO", owners="Birch").search(output.page)
    assert "and in law" not in output.summary


def test_a_patent_in_force_says_that_its_fees_count_as_paid(run):
    story = build_patent_story("GB", GRANT, ("2030-01-15", "renew", ""))
    output = run(story)
    assert "term" in wording("law-refusals.not-renewable", right="the patent")
    assert check_sentence(output, "law-refusals.not-renewable", right="the patent").search(output.terminal)
    caveat = check_sentence(output, "short.fees-count-as-paid-rest")
    assert caveat.search(output.terminal)
    assert caveat.search(output.page)

    simulated = run(story.replace("owner: Alder", "owner: Alder, fees: played"))
    assert "until 1 Feb 2046" in simulated.terminal
    assert not caveat.search(simulated.page)


def test_the_timeline_is_not_known_once_the_status_is_not(run):
    steps = (("2029-06-05", "grant", ""), ("2030-01-15", "pay", ", for: annual-fee, fees: played"))
    story = build_patent_story("CN", *steps, ask="{status: {right: pump, as_of: 2030-12-02}}")
    story += """law: '{"CN": {"registers.patent.duties.annual-fee.opens": []}}'\n"""
    page = run(story).page
    assert "3 August 2030 Not known at CNIPA" in page  # the grace period is over
    assert "At the end: not known at CNIPA" in page
    assert "At the end: in force" not in page
    assert re.search("结束时[^。]{0,40}(未知|不明)", run(story, "--lang", "zh").page)
