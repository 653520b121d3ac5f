"""Says whether the file expected what happened. A failure of the register is never just "as expected"."""

from ipchain.answers.failures import breaks
from ipchain.answers.model import RegisterState
from ipchain.checkers.verdict import Finding
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.scenario.sections.expectations import is_needed
from ipchain.sentences.clauses import answer_clause, join_clauses, join_with_and, make_literal_clause
from ipchain.sentences.sentence import Sentence


def expected_of(run: RunFacts, register: RegisterState) -> Sentence:
    """A few words on the verdict, and the count behind them."""
    written = [one for one in run.result.verdicts if not (one.built_in or run.scenario.switched_off)]
    judged = written or [one for one in run.result.verdicts if one.checks or one.finding is not Finding.NOT_TESTED]
    holding = sum(one.finding is Finding.HOLDS for one in judged)
    counts = [answer_clause("count-expectations" if written else "count-guarantees", count=holding, total=len(judged))]
    others = [one for one in written if one.finding is not Finding.HOLDS]
    if others and not any(is_needed(one.severity, strict=run.result.strict) for one in others):
        counts.append(answer_clause("count-optional", count=len(others)))
    if broken := [
        make_literal_clause(one.id)
        for one in run.result.verdicts
        if one.built_in and one.finding is Finding.DOES_NOT_HOLD
    ]:
        counts.append(answer_clause("count-built-in", checks=join_with_and(broken), count=len(broken)))
    untested = [one for one in run.result.verdicts if one.built_in and one.checks and one.finding is Finding.NOT_TESTED]
    if untested and not others and run.result.ended == "completed":
        counts.append(
            answer_clause("count-untested", checks=join_with_and(make_literal_clause(one.id) for one in untested))
        )
    if held := run.result.held_before:
        counts.append(
            answer_clause(
                "count-held-before",
                checks=join_with_and(map(make_literal_clause, held)),
                count=len(held),
                law=run.result.held_under,
            )
        )
    if off := run.scenario.switched_off:
        return answer_clause(
            "expected-rest",
            switches=join_with_and(map(make_literal_clause, off)),
            count=len(off),
            counts=join_clauses(counts),
        )
    if not run.result.verdicts:
        return answer_clause("expected-nothing")
    return answer_clause(
        f"expected-{_word(run, register, has_expectations=bool(written))}", counts=join_clauses(counts)
    )


def _word(run: RunFacts, register: RegisterState, *, has_expectations: bool) -> str:
    if run.result.finding is Finding.DOES_NOT_HOLD:
        return "not"
    if register != "whole":
        return "failure" if any(verdict.kind == "violates" for _, verdict in breaks(run)) else "unasked"
    if run.result.finding is Finding.NOT_TESTED or run.result.ended != "completed":
        return "untested"
    return "yes" if has_expectations else "unwritten"
