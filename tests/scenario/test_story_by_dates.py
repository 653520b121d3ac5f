"""Stories that name their days."""

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import StepDecided
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import parse

pytestmark = pytest.mark.slow

HEAD = "ipchain: 1\ntitle: x\ncalendar: 2026-01-13\noffices: [EM, DE, FR, CH]\nparties: {a: {name: A, home: DE}}\n"


def filing(right: str, due: str = "") -> str:
    return f"{{id: {right}, {due} register: {{right: {right}, kind: design, at_office: EM, owner: a, words: {right}}}}}"


def story(*steps: str, more: str = "consensus: hub\n") -> str:
    return HEAD + more + "steps:\n" + "".join(f"  - {step}\n" for step in steps)


def play(text: str, tmp_path, **days: str):
    """Plays the story, and asserts the day from which each of these rights ranks."""
    expect = "".join(f"  - priority_date: {{right: {right}, day: {day}}}\n" for right, day in days.items())
    path = tmp_path / "story.ipchain.yaml"
    path.write_text(f"{text}expect:\n{expect}")
    result = ipchain.run(path)
    result.assert_holds()
    assert result.report().html
    return result


@pytest.mark.sampled_in_ci(14)
@pytest.mark.parametrize("model", ["hub", "pbft"])
@pytest.mark.parametrize(
    "steps",
    [
        [filing("m", "at: 9 s,"), "{at: 5 s, jump: 2027-03-01}"],
        [filing("k"), filing("l", "at: 1 s,"), "{after: k, jump: 2027-03-01}", filing("m", "at: 30 s,")],
        ["{after: later, jump: 2027-03-01}", filing("m"), "{id: later, at: 1 s, jump: 1 year}"],
        ["jump: 2026-01-13", "jump: 2027-03-01", "jump: 2027-03-01", filing("m")],
        ["jump: 2027-01-01", "jump: 2 months", filing("m")],
    ],
)
def test_a_jump_arrives_on_its_day_however_the_steps_are_timed(steps, model, tmp_path):
    text = story(*steps, more=f"consensus: {model}\n")
    scenario, problems = parse(text, "x")
    assert problems == ()
    assert [step.act for step in parse(dump_resolved_yaml(scenario), "x")[0].steps] == [
        step.act for step in scenario.steps
    ]
    play(text, tmp_path, m="2027-03-01")


def test_the_days_of_the_run_are_no_part_of_a_jump_to_a_day(tmp_path):
    text = story("{at: 2 days, jump: 2027-03-01}", filing("m")).replace(", DE, FR, CH", "")
    play(text, tmp_path, m="2027-03-01")


def test_a_step_with_a_date_and_a_time_gives_the_time_to_its_jump(tmp_path):
    play(
        story(filing("m", "on: 2027-03-01, at: 9 s,"), filing("k", "at: 1 s,")),
        tmp_path,
        m="2027-03-01",
        k="2026-01-13",
    )


def test_a_jump_that_a_later_one_has_overtaken_is_refused(tmp_path):
    cut = "consensus: hub\nfaults: [{at: 0 s, for: 20 s, crash: EM}]\n"
    steps = filing("k"), "{id: slow, jump: 2026-06-01}", filing("m"), "{at: 5 s, jump: 2027-03-01}"
    result = play(story(*steps, more=cut), tmp_path, m="2027-03-01")
    assert [(one.step, one.reason) for _, one in result.trace.only(StepDecided) if one.reason] == [
        ("slow", "day-passed")
    ]


def last_day(tmp_path, written: str, *steps: str):
    path = tmp_path / "last.ipchain.yaml"
    mark = "register: {right: m, kind: trade-mark, at_office: EM, owner: a, words: M, nice_classes: [9]}"
    text = story(mark, *steps).replace("FR, CH", "KE")
    path.write_text(f"{text}expect:\n  - {{id: day, at_end: {{right: m, last_day: {written}}}}}\n")
    scenario, problems = parse(path.read_text(), "x")
    assert problems == ()
    assert parse(dump_resolved_yaml(scenario), "x")[0].expect[0].check == scenario.expect[0].check
    return next(one for one in ipchain.run(path).verdicts if one.id == "day")


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("steps", "day"),
    [
        ((), "2036-01-13"),
        (("jump: 2036-03-03",), "2036-01-13"),
        (("jump: 2036-03-03", "renew: {right: m, at_office: EM}"), "2046-01-13"),
        (("jump: 2040-01-01",), "2036-01-13"),
        (("jump: 2030-06-04", "surrender: {right: m, at_office: EM}"), "2030-06-03"),
    ],
)
def test_an_expectation_names_the_last_day_of_a_term_or_of_an_end(steps, day, tmp_path):
    assert last_day(tmp_path, day, *steps).finding is Finding.HOLDS


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("written", ["2036-01-12", "2036-01-14", "unknown", "2036-01-13, at_offices: [DE]"])
def test_another_last_day_does_not_hold(written, tmp_path):
    assert last_day(tmp_path, written).finding is Finding.DOES_NOT_HOLD


def test_a_last_day_that_the_law_leaves_open_is_unknown_and_tests_no_date(tmp_path):
    there = "extend: {right: m, at_office: EM, to: [KE], route: direct}"
    assert last_day(tmp_path, "unknown, at_offices: [KE]", there).finding is Finding.HOLDS
    assert last_day(tmp_path, "2036-01-13", there).finding is Finding.NOT_TESTED
