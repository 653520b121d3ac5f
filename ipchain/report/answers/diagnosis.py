"""Decides whether the ledger ("the register") failed in a run, and which failure to report if there are several.

It can have forked ("split"), violated another invariant ("broken") or stalled. Otherwise it is "whole". These words are
stored in `summary.json`. The sentences for each kind of failure are in `ipchain.report.answers.failures`.
"""

from typing import NamedTuple

from msgspec.structs import replace

from ipchain.report.answers import failures
from ipchain.report.answers.model import RegisterState, TopicStatement, classify_violation
from ipchain.report.answers.rewrites import describe_rewrite
from ipchain.report.answers.settings import add_cause_to_failure
from ipchain.scenario.sections.guarantee_words import LINK_GUARANTEES
from ipchain.sentences.clauses import answer_clause
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.facts.stalls import has_stalled


class RegisterDiagnosis(NamedTuple):
    """The state of the register, and the failure to report, if any. A register that is only overloaded is "whole"."""

    state: RegisterState
    failure: TopicStatement | None


def diagnose_register(run: RunFacts) -> RegisterDiagnosis:
    """Find the state of the register, whether the run has one ledger or several."""
    return _diagnose_linked_ledgers(run) if run.ledgers else _diagnose_ledger(run)


def prefix_with_ledger(ledger: str, clause: Sentence) -> Sentence:
    """Name the ledger that the clause is about."""
    return answer_clause("link-on-ledger", ledger=ledger, clause=clause)


def _diagnose_ledger(run: RunFacts) -> RegisterDiagnosis:
    """Look for a fork, then for lost final entries, a violated guarantee and a stall."""
    fork = run.history.fork
    state: RegisterState
    failure: TopicStatement | None
    if fork:
        state = "split"
        failure = failures.describe_split(run, fork)
    elif rewrite := describe_rewrite(run):
        return RegisterDiagnosis("broken", rewrite)
    elif any(classify_violation(guarantee) == "broken" for guarantee, _ in failures.find_violated_guarantees(run)):
        state = "broken"
        failure = failures.describe_violation(run)
    else:
        failure = failures.describe_violation(run) or failures.describe_stall(run)
        state = "stalled" if failure else "whole"

    # If the offices keep deciding and only fail to catch up in time, an overload is the better explanation.
    overload = failures.describe_overload(run) if state in {"stalled", "whole"} else None
    if overload and failure and has_stalled(run):
        return RegisterDiagnosis(state, replace(failure, extra_clause=overload.main_clause))
    if overload:
        return RegisterDiagnosis(state, overload)
    if failure:
        return RegisterDiagnosis(state, add_cause_to_failure(run, failure))
    return RegisterDiagnosis(state, None)


def _diagnose_linked_ledgers(run: RunFacts) -> RegisterDiagnosis:
    """Look for a violated guarantee of the links between the ledgers, then for a failure of one ledger."""
    has_link_failed = any(guarantee in LINK_GUARANTEES for guarantee, _ in failures.find_violated_guarantees(run))
    violation = failures.describe_violation(run) if has_link_failed else None
    if violation:
        from ipchain.report.answers.moves import describe_duplicate_title  # noqa: PLC0415 - not for a clean pass

        return RegisterDiagnosis("broken", describe_duplicate_title(run, violation))

    diagnoses = {ledger: _diagnose_ledger(ledger_run) for ledger, ledger_run in run.ledgers.items()}
    # A failed ledger is reported in preference to one that is only overloaded.
    failed_first = sorted(diagnoses, key=lambda name: diagnoses[name].state == "whole")
    for ledger in failed_first:
        state, failure = diagnoses[ledger]
        if failure is not None:
            first_clause = prefix_with_ledger(ledger, failure.main_clause)
            return RegisterDiagnosis(
                state,
                replace(failure, main_clause=first_clause, source_events=f"ledgers/{ledger}: {failure.source_events}"),
            )
    return RegisterDiagnosis("whole", None)
