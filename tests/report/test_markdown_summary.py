from fractions import Fraction

from ipchain.report.markdown import (
    EARLY_END_MESSAGES,
    describe_check_counts,
    describe_differences,
    format_run_markdown,
    format_runs_markdown,
)
from ipchain.report.summary import FaultStruck, StepTaken
from ipchain.sentences.amounts import format_metric_value
from ipchain.sentences.models import describe_model_caution
from ipchain.sentences.moments import format_terminal_metric
from ipchain.sentences.reasons import REGISTER_REASONS
from tests.support.report.results import EVERY_KIND, NASTY, check, summary
from tests.support.wording.sentences import wording


def test_the_verdict_comes_first_and_the_way_to_repeat_last():
    lines = format_run_markdown(summary(), "story.ipchain.yaml").splitlines()
    assert lines[2] == "**FAILED** · 1 of 5 expectations hold."
    assert lines[3] == "Simulated, no legal effect."
    assert "$ ipchain run story.ipchain.yaml --seed 7" in lines


def test_every_check_has_a_row_with_what_was_required_and_observed():
    rows = [line for line in format_run_markdown(summary(), "x").splitlines() if line.startswith("| ")]
    for one in EVERY_KIND:
        assert any(one.id in row and "is required" in row for row in rows), one.id
    assert any("NOT TESTED (should)" in row for row in rows)


def test_partial_results_say_so():
    assert EARLY_END_MESSAGES["interrupted"] in format_run_markdown(summary(ended="interrupted"), "x")
    assert "exceeded its time budget" in format_run_markdown(summary(ended="budget"), "x")


def test_raft_runs_say_whom_they_trust():
    assert describe_model_caution("raft") in format_run_markdown(summary(), "x")


def test_texts_of_a_user_make_no_links_cells_or_tags():
    text = format_run_markdown(summary((check("x", "does-not-hold", observed=NASTY),), title=NASTY), "x")
    assert "<b>" not in text
    assert "\x1b" not in text
    assert "\n::error" not in text
    row = next(line for line in text.splitlines() if line.startswith("| FAILED"))
    assert row.replace("\\|", "").count("|") == 6


def test_several_runs_are_a_table_and_only_failing_ones_unfold():
    kept = summary((check("kept"),), "holds")
    text = format_runs_markdown([(kept, "a"), (summary(), "b")])
    assert "1 of 2 runs hold." in text
    assert text.count("<details>") == 1
    assert format_runs_markdown([(kept, "ipchain run a --seed 7")]) == format_run_markdown(kept, "a")


def test_without_expectations_the_guarantees_are_counted():
    made = summary(tuple(one for one in EVERY_KIND if one.built_in), "holds")
    assert describe_check_counts(made) == "1 of 1 built-in invariants hold"


def test_a_run_that_holds_although_a_wish_failed_says_that_it_was_a_wish():
    one = (check("kept"), check("wished", "does-not-hold", "should"))
    assert describe_check_counts(summary(one, "holds")) == wording(
        "terminal.one-optional", counts=wording("terminal.expectations-hold", count=1, total=2)
    )
    two = (*one, check("wished-untried", "not-tested", "should"))
    assert describe_check_counts(summary(two, "holds")) == wording(
        "terminal.several-optional", counts=wording("terminal.expectations-hold", count=1, total=3)
    )
    assert describe_check_counts(summary(one, "does-not-hold")) == "1 of 2 expectations hold"


def test_what_was_done_and_why_it_was_refused_is_told_also_when_nobody_asked():
    steps = (
        StepTaken(id="sale", label="Aurora sells", outcome="refused", reason="not-owner", decided_us=242_540_000),
        StepTaken(id="late", label="Aurora sells again", outcome="", reason="", decided_us=None),
    )
    lines = format_run_markdown(summary(steps=steps), "x").splitlines()
    assert f"| sale | Aurora sells | refused: not-owner. {REGISTER_REASONS['not-owner']} | 4:02 |" in lines
    assert "| late | Aurora sells again | no result |  |" in lines
    assert "## What happened" not in format_run_markdown(summary(), "x")


def test_the_writers_description_stands_on_one_line_and_obeys_nobody():
    lines = format_run_markdown(summary(description="Why this\nis asked. " + NASTY), "x").splitlines()
    (told,) = (line for line in lines if line.startswith("Why this is asked."))
    assert "<b>" not in told
    assert "\x1b" not in told


def test_a_strict_verdict_is_repeated_strictly():
    assert "$ ipchain run x --seed 7 --strict" in format_run_markdown(summary(strict=True), "x").splitlines()


def test_faults_are_told_with_the_moments_of_the_run():
    faults = (
        FaultStruck(id="cut", label="A cable is cut", began_us=120_000_000, ended_us=240_000_000, offices=("AU",)),
        FaultStruck(id="crash", label="An office stops", began_us=300_000_000, ended_us=None, offices=("EM", "RU")),
        FaultStruck(id="late", label="Nothing", began_us=None, ended_us=None, offices=()),
    )
    lines = format_run_markdown(summary(faults=faults), "x").splitlines()
    assert "| cut | A cable is cut | AU | 2:00 | 4:00 |" in lines
    assert "| crash | An office stops | EM, RU | 5:00 | the end |" in lines
    assert "| late | Nothing |  | never |  |" in lines
    assert "Planned faults" not in format_run_markdown(summary(faults=()), "x")


def test_a_stored_command_says_where_to_run_it_unless_its_scenario_is_shipped():
    assert wording("summaries.command-folder", file="a.yaml") in format_run_markdown(summary(), "a.yaml")
    assert wording("summaries.command-folder", file="tour") not in format_run_markdown(summary(), "tour")


def test_the_table_of_metrics_shows_a_time_with_the_digits_that_a_check_shows():
    assert format_terminal_metric(9_531_700, "us") == format_metric_value(Fraction(9_531_700), "time") == "9.531 s"


def test_several_differences_are_joined_as_in_a_sentence():
    assert describe_differences(("scenario_sha256", "seeds")) == "the scenario file and the seeds"
