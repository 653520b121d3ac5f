"""Verdicts of a check over many runs, including seeds that were not played."""

from fractions import Fraction

import pytest
from msgspec import structs

from ipchain.scenario.sections.expectations import ALL_RUNS, Runs
from ipchain.simulator.comparisons.finished_runs import Finding, FinishedRun
from ipchain.simulator.comparisons.tally import Asked, find_worst_verdict, judge_cell, judge_run, tally_checks

WORDS = {"+": "holds", "-": "does-not-hold", "?": "not-tested"}


def runs(cell, told, built_in=""):
    """One run for each sign: + held, - broke, ? not tested; a dot is a seed that was never played."""
    made = []
    for seed, sign in enumerate(told, 1):
        if sign == ".":
            continue
        findings = [finding("it", WORDS[sign])]
        if built_in:
            findings.append(finding("guarantee", WORDS[built_in[seed - 1]], built_in=True))
        made.append(
            FinishedRun(
                cell=cell, seed=seed, ended="completed", ended_at_us=1, trace_sha256="", findings=tuple(findings),
                figures={}, warm_up_us=0, settled=None,
            )
        )  # fmt: skip
    return made


def finding(name, word, *, built_in=False, severity="must"):
    checks = 0 if built_in and word == "not-tested" else 5
    return Finding(
        id=name, word=word, observed=f"saw {word}", checks=checks, first_bad_us=None, offices=(), built_in=built_in,
        severity=severity,
    )  # fmt: skip


def check(told, asked=ALL_RUNS, cells=("a",), **more):
    signs = told if isinstance(told, tuple) else (told,)
    made = [run for cell, row in zip(cells, signs, strict=True) for run in runs(cell, row)]
    wanted = Asked("it", more.get("needed", True), asked)
    (found,) = tally_checks({cell: [wanted] for cell in cells}, range(1, len(signs[0]) + 1), made)
    return found


@pytest.mark.parametrize(
    ("told", "word"),
    [
        ("+++", "holds"),
        ("++-", "does-not-hold"),
        ("++?", "not-tested"),
        ("++.", "not-tested"),
        ("-..", "does-not-hold"),
        ("?-?", "does-not-hold"),
        ("...", "not-tested"),
    ],
)
def test_what_must_hold_in_every_run(told, word):
    assert check(told).verdict == word


@pytest.mark.parametrize(
    ("told", "asked", "word"),
    [
        ("+---", Runs(1), "holds"),
        ("----", Runs(1), "does-not-hold"),
        ("---.", Runs(1), "not-tested"),
        ("---?", Runs(1), "not-tested"),
        ("+..." , Runs(1), "holds"),
        ("++--", Runs(share=Fraction(1, 2)), "holds"),
        ("+---", Runs(share=Fraction(1, 2)), "does-not-hold"),
        ("+--.", Runs(share=Fraction(1, 2)), "not-tested"),
        ("+++-", Runs(share=Fraction(3, 4)), "holds"),
        ("+++-", Runs(share=Fraction(76, 100)), "does-not-hold"),
        ("++++", Runs(5), "does-not-hold"),
    ],
)  # fmt: skip
def test_what_must_hold_in_so_many_runs(told, asked, word):
    assert check(told, asked).verdict == word


def test_so_many_runs_are_counted_over_all_cells_together():
    """Raft must fail in at least one of its 60 runs, in any cell."""
    found = check(("---", "+--"), Runs(1), ("a", "b"))
    assert (found.verdict, [part.verdict for part in found.cells]) == ("holds", ["holds", "holds"])
    assert [len(part.passed_seeds) for part in found.cells] == [0, 1]


def test_every_run_is_asked_cell_by_cell():
    found = check(("+++", "+-+"), cells=("a", "b"))
    assert (found.verdict, [part.verdict for part in found.cells]) == ("does-not-hold", ["holds", "does-not-hold"])
    part = found.find_cell_result("b")
    assert (part.passed_seeds, part.failed_seeds, part.tested_count) == ((1, 3), (2,), 3)
    assert part.example == (2, finding("it", "does-not-hold"))
    assert found.find_cell_result("c") is None


def guarantee(told, signs):
    made = runs("a", told, signs)
    return tally_checks({"a": [Asked("it", is_required=True)]}, range(1, len(told) + 1), made)


def test_a_guarantee_that_found_nothing_to_check_is_not_held_against_a_run():
    checks = guarantee("+++", "?+?")
    found = checks[1]
    assert (found.id, found.built_in, found.verdict) == ("guarantee", True, "holds")
    assert found.find_cell_result("a").idle_seeds == (1, 3)


def test_a_guarantee_that_was_idle_everywhere_is_not_tested_and_decides_nothing():
    checks = guarantee("+++", "???")
    assert (checks[1].verdict, checks[1].find_cell_result("a").is_idle) == ("not-tested", True)
    assert judge_cell(checks, "a") == "holds"


def test_a_broken_guarantee_decides():
    assert judge_cell(guarantee("+++", "+-+"), "a") == "does-not-hold"


def test_a_guarantee_decides_only_where_it_is_promised():
    """Cell a has more liars than its model tolerates; cell b does not."""
    (weak,), (strong,) = runs("a", "+"), runs("b", "+")
    weak, strong = (
        structs.replace(run, findings=(*run.findings, finding("ledger", word, built_in=True, severity=severity)))
        for run, word, severity in ((weak, "does-not-hold", "should"), (strong, "holds", "must"))
    )
    asked = {"a": [Asked("it", is_required=True)], "b": [Asked("it", is_required=True)]}
    checks = tally_checks(asked, [1], [weak, strong])
    told = [(one.id, one.is_required, one.verdict, [part.cell for part in one.cells]) for one in checks[1:]]
    assert told == [("ledger", True, "holds", ["b"]), ("ledger", False, "does-not-hold", ["a"])]
    assert [judge_cell(checks, cell) for cell in "ab"] == ["holds", "holds"]
    assert judge_run(weak, asked["a"]) == "holds"

    strict = tally_checks(asked, [1], [weak, strong], strict=True)
    assert [judge_cell(strict, cell) for cell in "ab"] == ["does-not-hold", "holds"]
    assert judge_run(weak, asked["a"], strict=True) == "does-not-hold"


def test_a_wish_decides_nothing():
    (found,) = tally_checks({"a": [Asked("it", is_required=False)]}, [1, 2], runs("a", "+-"))
    assert found.verdict == "does-not-hold"
    assert judge_cell([found], "a") == "not-tested"


def test_a_cell_without_checks_has_nothing_to_judge():
    assert judge_cell([], "a") == "nothing-to-judge"
    assert find_worst_verdict([]) == "nothing-to-judge"
    assert find_worst_verdict(["holds", "nothing-to-judge"]) == "holds"


@pytest.mark.parametrize(
    ("sign", "asked", "word"),
    [
        ("+", Asked("it", is_required=True), "holds"),
        ("-", Asked("it", is_required=True), "does-not-hold"),
        ("-", Asked("it", is_required=False), "not-tested"),
        ("-", Asked("it", is_required=True, required_runs=Runs(1)), "not-tested"),
    ],
)
def test_a_single_run_is_judged_by_what_every_run_must_show(sign, asked, word):
    (one,) = runs("a", sign)
    assert judge_run(one, [asked]) == word


def test_checks_stand_in_the_stated_order():
    made = [*runs("a", "+"), *runs("b", "+")]
    cells = {
        "a": [Asked("it", is_required=True)],
        "b": [Asked("first", is_required=True), Asked("it", is_required=True)],
    }
    assert [one.id for one in tally_checks(cells, [1], made, ["first", "it"])] == ["first", "it"]
