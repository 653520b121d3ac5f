"""A report says one thing: its sections agree with each other, with the answers and with the exported tables."""

import re
from functools import cache, lru_cache
from types import SimpleNamespace

import pytest

import ipchain
from tests.support.cli.commands import ipchain as run_command
from tests.support.report.page_reader import Tab, everything_open, opened_browser
from tests.support.wording.sentences import wording

pytestmark = pytest.mark.slow

FORK = """\
ipchain: 1
title: Byzantine offices attack PBFT
offices: 4
consensus: pbft
duration: 20 s
load: {{rate: 1/s, until: 8 s}}
parties: [Ann, Bob, Carl]
faults: [{{at: {start}, for: 12 s, byzantine: {{offices: 2, behaviour: split-brain}}}}]
steps:
  - register: {{right: nova, kind: trade-mark, at_office: {office}, owner: Ann}}
  - {{id: sale, at: 5 s, {dealing}}}
{rest}
"""


def write_fork(office, start="0 s", dealing=None, rest="ask: {owner: nova}"):
    dealing = dealing or f"assign: {{right: nova, at_office: {office}, from: Ann, to: Bob}}"
    return FORK.format(office=office, start=start, dealing=dealing, rest=rest)


SCENARIOS = {
    "one-copy": write_fork("QO"),
    "other-copy": write_fork("QP"),
    "two-buyers": write_fork(
        "QO", "3 s", rest="  - {at: 5 s, assign: {right: nova, at_office: QP, from: Ann, to: Carl}}"
    ),
    "licence": write_fork(
        "QO",
        "3 s",
        dealing="license: {right: nova, at_office: QO, from: Ann, to: Bob}",
        rest="expect:\n  - {id: licensed, at_end: {right: nova, licensees: [Bob], at_offices: [QO]}}",
    ),
    "withdrawal": write_fork("QO", "3 s", dealing="surrender: {right: nova, at_office: QO, by: Ann}"),
    "portfolio": """\
ipchain: 1
title: A sale that one office has not recorded
offices: [EM, GB]
parties: [Ann, Bob]
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - extend: {right: nova, at_office: EM, to: [GB], route: direct}
  - assign: {right: nova, at_office: EM, from: Ann, to: Bob}
ask: {portfolio: Bob}
""",
}
OWNERS_BY_COPY = {
    "one-copy": ("Bob at Office QO", "no entry at Office QP"),
    "other-copy": ("Bob at Office QP", "no entry at Office QO"),
    "two-buyers": ("Bob at Office QO", "Ann at Office QP"),
}


def squeeze(text):
    return " ".join(text.split())


@pytest.fixture(scope="module")
def run_once(tmp_path_factory):
    @cache
    def run(name):
        folder = tmp_path_factory.mktemp(name)
        if name in SCENARIOS:
            (folder / f"{name}.ipchain.yaml").write_text(SCENARIOS[name], encoding="utf-8")
        output = run_command("run", f"{name}.ipchain.yaml" if name in SCENARIOS else name, "--jobs", "1", cwd=folder)
        stored = (folder / "runs/latest").resolve()
        assert (stored / "report.html").exists(), output
        return SimpleNamespace(terminal=output.out, folder=stored)

    return run


@pytest.fixture(scope="module")
def open_report(run_once):
    """Return a function that shows a run's report, unfolded. The tests only read, so an open report stays."""

    @lru_cache(maxsize=1)
    def open_page(name):
        tab.open(run_once(name).folder / "report.html")
        everything_open(tab.page)
        return tab.page

    with opened_browser() as browser:
        tab = Tab(browser)
        yield open_page


def read(page, selector):
    return squeeze(" ".join(page.locator(selector).all_inner_texts()))


# ---- forks


@pytest.mark.sampled_in_ci(3, "other-copy")
@pytest.mark.parametrize("name", OWNERS_BY_COPY)
def test_after_a_fork_every_section_names_the_owner_in_each_copy(open_report, run_once, name):
    page = open_report(name)
    texts = [read(page, selector) for selector in ("header", "#rights .finding", "#rights .facts")]
    texts.append((run_once(name).folder / "summary.md").read_text(encoding="utf-8"))
    for text in texts:
        assert all(owner in text for owner in OWNERS_BY_COPY[name]), text


@pytest.mark.parametrize(
    "question", [("portfolio", "Ann"), ("portfolio", "Bob"), ("holder_name", "nova")], ids="-".join
)
def test_after_a_fork_other_questions_name_the_owner_in_each_copy(run_once, question):
    folder = run_once("two-buyers").folder
    answer = squeeze(run_command("ask", str(folder), *question, cwd=folder.parent).out)
    assert all(owner in answer for owner in OWNERS_BY_COPY["two-buyers"]), answer
    assert not re.search("owned nova|no live right|recorded as", answer)


def test_an_export_leaves_out_a_right_whose_owner_depends_on_the_copy(run_once, tmp_path):
    output = run_command("export", str(run_once("two-buyers").folder), "--out", "tables", cwd=tmp_path)
    assert "not written: nova; the ledger forked" in squeeze(output.out + output.err)
    assert "nova" not in (tmp_path / "tables/rights.csv").read_text(encoding="utf-8")


def test_after_a_fork_python_names_the_owner_in_each_copy():
    result = ipchain.run(ipchain.load(SCENARIOS["two-buyers"]))
    right = result.right("nova")
    assert right.owners == "Ann at QP; Bob at QO"
    assert right.owners_by_office == {"QP": "Ann", "QO": "Bob"}
    assert result.ask("legal_effect", "sale").value == {"QO": "contested"}


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("name", "buyers"), [("lying-office", ("Umbra", "Vesta")), ("two-buyers", ("Bob", "Carl"))])
def test_the_effect_of_both_sales_on_a_forked_ledger_is_not_known(open_report, name, buyers):
    page = open_report(name)
    sales = page.locator("#legal details.inner > summary").all_inner_texts()
    assert len(sales) == len(buyers)
    assert all(any(buyer in sale for sale in sales) for buyer in buyers)
    for text in (*sales, read(page, "#legal .finding")):
        assert "not known" in text.lower()
        assert "%" not in text


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("name", "fact"),
    [
        (
            "licence",
            wording("rights.fact-licensees")
            + " "
            + wording("rights.copies-differ", copies="Bob at Office QO, none at Office QP"),
        ),
        ("withdrawal", wording("rights.fact-status", status=wording("rights.differs-by-copy"))),
    ],
)
def test_a_fact_on_which_the_copies_differ_says_so(open_report, name, fact):
    page = open_report(name)
    assert fact in read(page, "#rights .facts")


@pytest.mark.parametrize("start", ["0 s", "3 s"], ids=["filed after the fork", "filed before"])
@pytest.mark.parametrize(
    ("dealing", "expectation"),
    [
        (
            "assign: {right: nova, at_office: QO, from: Ann, to: Bob}",
            "at_end: {right: nova, owner_in_law: Bob, at_offices: [QO]}",
        ),
        (
            "pledge: {right: nova, at_office: QO, from: Ann, to: Bob}",
            "at_end: {right: nova, pledgees: [Bob], at_offices: [QO]}",
        ),
        ("assign: {right: nova, at_office: QO, from: Ann, to: Bob}", "legal_effect: {of: sale, in: [QO]}"),
    ],
    ids=["owner in law", "pledgee", "legal effect"],
)
def test_no_grant_on_a_forked_ledger_meets_an_expectation(dealing, expectation, start):
    text = write_fork("QO", start, dealing, f"expect:\n  - {{id: granted, {expectation}}}")
    (row,) = (row for row in ipchain.run(ipchain.load(text)).expectations if row["id"] == "granted")
    # As for any contested act, `legal_effect` must expect it under `unknown_in`.
    assert row["verdict"] == ("not-tested" if expectation.startswith("at_end") else "does-not-hold")


# ---- days and countries


def test_the_question_from_when_is_answered_with_days_and_countries(open_report):
    days = {
        "Germany": "6 May 2031",
        "the United Kingdom": "6 May 2031",
        "France": "15 July 2031",
        "Lithuania": "4 November 2031",
    }
    page = open_report("european-patent-sale")
    headline = read(page, ".headline")
    for country, day in days.items():
        assert f"in {country} from {day}" in headline


def test_the_picture_has_the_day_for_germany(open_report):
    page = open_report("european-patent-sale")
    assert "since 6 May 2031" in read(page, ".bar-row:has-text('DPMA') .says")


def test_the_picture_names_lithuania(open_report):
    page = open_report("european-patent-sale")
    assert "Lithuania" in read(page, ".bar-row:has-text('4 Nov 2031') .who")


def test_an_axis_of_several_years_begins_with_its_year(open_report):
    page = open_report("european-patent-sale")
    assert page.locator(".bars").get_by_text("10 Feb 2026", exact=True).first.is_visible()


def test_a_portfolio_says_where_the_owner_was_never_recorded(open_report, run_once):
    with open_report("portfolio") as page:
        rows = [squeeze(row) for row in page.locator(".portfolio tr").all_inner_texts()]
        headline = read(page, ".headline")
    assert [row.partition(" nova ")[2] for row in rows[1:]] == ["EM Bob", "GB Bob (not recorded there)"]
    assert "not recorded at UKIPO" in headline
    assert "owner of record" not in squeeze(f"{rows[0]} {run_once('portfolio').terminal}").lower()


def test_a_query_names_no_owner_of_record_whom_the_office_has_not_recorded():
    queries = "".join(
        f"  - {{id: at-{code.lower()}, at: 30 s, query: {{right: nova, at_office: {code}}}}}\n" for code in ("EM", "GB")
    )
    result = ipchain.run(ipchain.load(SCENARIOS["portfolio"].replace("ask: {portfolio: Bob}\n", queries)))
    assert wording("law.asked-owner", owners="Bob") in str(result.ask("outcome", "at-em"))
    assert wording("law.asked-owner-on-ledger", owners="Bob") in str(result.ask("outcome", "at-gb"))
