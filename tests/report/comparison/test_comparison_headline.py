"""The top of a comparison is short, comes before its table, says nothing twice, and agrees with its checks."""

import re
from functools import cache
from html import unescape

import pytest
import yaml

from ipchain.report.comparison.page import build_comparison_sheet, render_comparison_page
from ipchain.scenario.files import find_scenario
from tests.support.answers.forking_comparison import LIED_TO
from tests.support.paths import ROOT
from tests.support.report.comparison_story import COMPARED, print_comparison, shown
from tests.support.wording.sentences import pattern, wording

pytestmark = pytest.mark.slow

QUIET = "ipchain: 1\noffices: 4\nduration: 3 s\nload: {rate: 2 / s, until: 1 s}\n"
WORDY = QUIET.replace("offices: 4", "offices: 7") + (
    "sweep: {consensus: [raft, pbft]}\ncompare:\n  seeds: 1-2\n  metrics: [messages_per_entry]\n  labels:\n"
    "    consensus: {raft: a protocol that trusts each of the offices that take part in it,"
    " pbft: a protocol that goes on working although one of the offices is dishonest}\n"
)
STORIES = {
    "failed": COMPARED,
    "forked": LIED_TO + "ask: {always: agreement}\n",
    "wordy-difference": WORDY,
    "wordy-reply": WORDY + "ask: {metric: messages_per_entry}\n",
    "two-failures": QUIET + "sweep: {consensus: [raft, pbft], offices: [4, 5]}\ncompare: {seeds: 1}\nexpect:\n"
    "  - {id: a, limit: {metric: messages_per_entry, below: 1}, where: {offices: 4}}\n"
    "  - {id: b, limit: {metric: commit_latency, below: 1 ms}, where: {offices: 4}}\n",
    "sweep": QUIET + "sweep: {consensus: [raft, pbft], offices: [4, 7]}\n"
    "compare: {seeds: 1-2, metrics: [commit_latency]}\nask: {metric: commit_latency}\n",
}
SHIPPED = ("what-breaks-it", "a-third-stays-away", "global-assignment", "first-office", "title-in-transit")

every_comparison = pytest.mark.parametrize(
    "name", [*STORIES, *(pytest.param(name, marks=pytest.mark.broad) for name in SHIPPED)]
)
both_languages = pytest.mark.parametrize("language", ["en", "zh"])


def gather(name):
    if name in STORIES:
        return shown(STORIES[name])
    (path,) = (ROOT / "scenarios").rglob(f"{name}.ipchain.yaml")
    return shown(path.read_text("utf-8"), (1,))


@cache
def read_page(name, language):
    return unescape(render_comparison_page(gather(name), language).decode())


def list_answers(name, language):
    paragraphs = re.findall(r'<p class="answer">(.*?)</p>', read_page(name, language))
    return [re.sub("<[^>]*>", "", paragraph) for paragraph in paragraphs]


def count_words(text):
    chinese_characters = re.findall(r"[\u4e00-\u9fff]", text)
    return len(chinese_characters) / 2 + len(re.findall(r"[A-Za-z0-9][!-~\xa0]*", text))


@every_comparison
@both_languages
def test_the_headline_has_at_most_thirty_words(name, language):
    assert 0 < max(map(count_words, list_answers(name, language))) <= 30


@every_comparison
@both_languages
def test_the_table_comes_before_the_remarks(name, language):
    before_table = read_page(name, language).partition("<table")[0]

    assert 'class="answer"' in before_table
    assert 'class="remarks"' not in before_table


@every_comparison
@both_languages
def test_no_clause_is_repeated(name, language):
    text = "\n".join((*list_answers(name, language), build_comparison_sheet(gather(name), language).remarks))
    clauses = [clause.strip().lower() for clause in re.split(r"[.,;:]\s|[\n\u3002\uff0c\uff1b\uff1a]", text + " ")]
    long_clauses = [clause for clause in clauses if count_words(clause) > 5]

    assert len(long_clauses) == len(set(long_clauses))


@every_comparison
@both_languages
def test_the_top_counts_the_failures_that_the_checks_list(name, language):
    summary = gather(name).summary
    sheet = build_comparison_sheet(gather(name), language)
    finding = next(section for section in sheet.collapsed_sections if section.id == "checks").blocks[0].text
    failed = [check for check in summary.checks if any(cell.verdict == "does-not-hold" for cell in check.cells)]

    assert bool(pattern("comparison.required-failed", language).search(finding)) == (summary.verdict == "does-not-hold")
    if failed and summary.verdict == "holds":
        counts = wording("comparison.only-optional", language, count=len(failed))
        if summary.answer.register != "whole":
            counts = wording("comparison.allowed", language)
        assert wording("comparison.optional-failed", language, count=len(failed)) in finding
        assert counts in sheet.header.verdict.counts.lower()
        assert counts in print_comparison(gather(name), language=language)[-1]


def test_a_question_on_the_violated_guarantee_is_left_to_the_headline_and_the_table():
    (headline,) = list_answers("forked", "en")
    (question,) = gather("forked").summary.questions

    assert pattern("compared.split").search(headline)
    assert question.question.en in read_page("forked", "en")


@pytest.mark.parametrize("name", ["wordy-difference", "wordy-reply"])
def test_a_long_answer_on_a_metric_gives_way_to_its_range(name):
    means = [f"{cell.mean.value:.3g}" for cell in gather(name).summary.metrics[0].cells]
    (headline,) = list_answers(name, "en")

    assert re.findall(r"\d+(?:\.\d+)?", headline)[:2] == sorted(means, key=float)


@both_languages
def test_a_range_names_its_high_end_if_that_fits(language):
    label = "a protocol that goes on working although one of the offices is dishonest"
    page_data = shown(
        STORIES["wordy-reply"].replace(label, "qqwary").replace("part in it", "part in it" + " at all" * 5)
    )
    (headline,) = build_comparison_sheet(page_data, language).header.answer

    assert "qqwary" in headline
    assert "trusts" not in headline


def gather_part(name, **axes):
    """Run only these variants of a shipped comparison."""
    tree = yaml.load(find_scenario(name).raw, yaml.CBaseLoader)
    labels = tree["compare"]["labels"]
    tree["compare"] = {
        "axes": axes,
        "labels": {axis: {variant: labels[axis][variant] for variant in axes[axis]} for axis in axes},
    }
    del tree["expect"]
    return shown(yaml.safe_dump(tree, sort_keys=False), (1,))


@pytest.mark.parametrize(
    "axes",
    [
        pytest.param({"steps": ["day-1", "day-11-jp", "day-13"], "trial": ["today", "forwarded"]}, id="six options"),
        pytest.param({}, id="all options", marks=pytest.mark.broad),
    ],
)
def test_an_answer_for_counted_options_names_the_variants_that_decide_it(axes):
    page_data = gather_part("global-assignment", **axes) if axes else gather("global-assignment")
    sentence = page_data.summary.answer.sentences[1].en

    for label in ("resale on day 1", "resale on day 13"):
        assert pattern("compared.including", where=wording("compared.with", variants=label)).search(sentence)


@both_languages
@pytest.mark.parametrize(("seeds", "are_too_few"), [((1, 2), True), (tuple(range(1, 8)), False)])
def test_the_page_gives_no_p_value_if_the_seeds_are_too_few(language, seeds, are_too_few):
    page = render_comparison_page(shown(WORDY, seeds), language).decode()
    (difference,) = shown(WORDY, seeds).summary.metrics[0].differences

    assert (f">{wording('comparison.p-untested', language)}<" in page) == are_too_few
    assert (f">{difference.adjusted_p:.3f}<" in page) != are_too_few
