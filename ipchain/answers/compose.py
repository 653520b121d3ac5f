"""Puts together what a run says: a failure of the register first, then each question with its answer.

Below them stand a line for each step, and the remarks that no reader should miss whatever was asked.
"""

from collections.abc import Iterator
from typing import Final

from msgspec.structs import replace

from ipchain.answers import deadlines, deposits, duties, failures, faults, items, members, moves, rights, window
from ipchain.answers.causes import Causes, causes_of
from ipchain.answers.entitlement import describe_unknown_entitlement
from ipchain.answers.expected import expected_of
from ipchain.answers.following import registry_lines
from ipchain.answers.imports import import_clauses
from ipchain.answers.model import Answer, Draft, RegisterState, Reply, Statement, StepLine, Topic
from ipchain.answers.open_periods import period_remarks
from ipchain.answers.replies import asked, reply_to
from ipchain.answers.rewrites import of_rewrite, witness_remarks
from ipchain.answers.settings import setting_remarks, with_its_cause
from ipchain.answers.steps import line_of, refused_load, rules_of, when_decided
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.facts.stalls import has_stalled, undecided
from ipchain.scenario.checking.left_out import left_out
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.sections.expectations import AGREE_AFTER_FAULTS, LINK_GUARANTEES
from ipchain.scenario.sections.questions import Question, QuestionKind
from ipchain.sentences.clauses import answer_clause, as_sentence, dated, round_duration
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Count, Sentence

_STATES: Final[dict[str, RegisterState]] = {"split": "split", "break": "broken", "stall": "stalled"}

_TOPICS: Final[dict[QuestionKind, Topic]] = {
    "ranks_from": "priority",
    "settles": "status",
    "legal_effect": "effect",
    "confidential": "secret",
    "decision": "motion",
    "power": "motion",
    "metric": "figure",
    "noticed": "fault",
}
"""The words that `summary.json` has for them. The other questions on steps and rights are "right"."""


def answer_of(run: RunFacts, causes: Causes | None = None, draft: Draft | None = None) -> Answer:
    """The answer of a run in every language. Without `causes`, the changes under `but_for` are played now."""
    draft = draft or draft_of(run)
    questions = questions_of(run.scenario)
    stored = tuple(map(asked, questions, draft.replies, causes or causes_of(run)))
    failure, steps = draft.failure, draft.replies[0].steps
    grounds = (ground for reply in draft.replies for ground in reply.because)
    entered = {step: entry.reason for step, one in run.requests.items() if one.is_step and (entry := one.entry)}
    decided = {step: one.reason or entered.get(step, "") for step, one in run.results.items() if one.outcome}
    step = (
        failure.step if failure else questions[0].step or questions[0].of or questions[0].proposal or ("", *steps)[-1]
    )
    return Answer(
        sentences=(
            *(as_sentence(clause) for clause in ((failure.first, failure.more) if failure else ()) if clause),
            *(sentence for one in stored for sentence in (one.question, one.answer)),
            *([as_sentence(draft.caveat)] if draft.caveat else []),
        ),
        questions=stored,
        register=draft.register,
        law=as_sentence(next(grounds, answer_clause("no-ground"))),
        remarks=tuple(map(as_sentence, draft.remarks)),
        expected=expected_of(run, draft.register).stored(),
        steps=tuple(
            StepLine(
                step=name,
                when=when_decided(run, name),
                became=line.stored(),
                tone=tone,
                rules=tuple(map(as_sentence, rules_of(run, run.steps[name]))),
            )
            for name, (line, tone) in draft.steps.items()
        ),
        topic=failure.topic if failure else _topic_of(run, questions[0]),
        step=step,
        at_us=failure.at_us if failure else run.results[step].decided_us if step else None,
        source=failure.source if failure else f"StepDecided {', '.join(steps)}" if steps else "the whole trace",
        left_out=tuple(map(as_sentence, left_out(run.scenario, decided, dict(deadlines.days_late(run))))),
    )


def draft_of(run: RunFacts) -> Draft:
    """What a run says. Every legal claim names its day, or stands under a question that does."""
    register, failure = _failure_of_ledgers(run) if run.parts else _failure_of(run)
    said = " ".join(filter(None, (failure.first, failure.more))) if failure else ""
    replies = tuple(_without(reply_to(run, question), said) for question in questions_of(run.scenario))
    said = " ".join((said, *(one for reply in replies for one in reply.because[:1])))
    lines = {step.id: line_of(run, step) for step in run.scenario.steps} | dict(
        registry_lines(run) if run.parts else ()
    )
    return Draft(
        failure=failure,
        replies=replies,
        caveat=_caveat(run, failure),
        register=register,
        remarks=tuple(dated(clause, run.day) for clause in _remarks(run) if clause not in said),
        steps={step: (dated(line, run.day, "line-as-of"), tone) for step, (line, tone) in lines.items()},
    )


def warnings_of(run: RunFacts) -> tuple[LocalizedText, ...]:
    """What stands before any answer: a failure of the register, and that the run was cut short."""
    register, failure = _failure_of_ledgers(run) if run.parts else _failure_of(run)
    told = failure.first if failure and register != "whole" else None
    return tuple(map(as_sentence, filter(None, (told, None if run.result.complete else _caveat(run, failure)))))


def _without(reply: Reply, said: str) -> Reply:
    return replace(reply, because=tuple(one for one in reply.because if one not in said))


def _topic_of(run: RunFacts, question: Question) -> Topic:
    if question.kind == "always":
        return "fault" if run.faults and not run.liars else "requests"
    return "deal" if question.deal else _TOPICS.get(question.kind, "right")


def _failure_of(run: RunFacts) -> tuple[RegisterState, Statement | None]:
    """What went wrong with the register of one ledger, if anything did."""
    split = run.split
    if not split and (rewrite := of_rewrite(run)):
        return "broken", rewrite
    failure = failures.of_split(run, split) if split else failures.of_break(run) or failures.of_stall(run)
    register = _STATES.get(failure.topic, "whole") if failure else "whole"
    # Offices that go on deciding, and only fail to catch up in time, are better explained by an overload.
    is_only_late = not split and all(name == AGREE_AFTER_FAULTS for name, _ in failures.breaks(run))
    overload = failures.of_overload(run) if is_only_late else None
    if overload and failure and has_stalled(run):
        return register, replace(failure, more=overload.first)
    return register, overload or (failure and with_its_cause(run, failure))


def _failure_of_ledgers(run: RunFacts) -> tuple[RegisterState, Statement | None]:
    """What went wrong between the ledgers, else on one of them."""
    if any(name in LINK_GUARANTEES for name, _ in failures.breaks(run)) and (broken := failures.of_break(run)):
        return "broken", moves.of_two_titles(run, broken)
    found = {ledger: _failure_of(part) for ledger, part in run.parts.items()}
    # An overloaded ledger is still whole, and comes after one that is not.
    for ledger, (register, told) in sorted(found.items(), key=lambda one: one[1][0] == "whole"):
        if told is not None:
            return register, replace(told, first=_on(ledger, told.first), source=f"ledgers/{ledger}: {told.source}")
    return "whole", None


def _on(ledger: str, clause: Sentence) -> Sentence:
    return answer_clause("link-on-ledger", ledger=ledger, clause=clause)


def _caveat(run: RunFacts, failure: Statement | None) -> Sentence | None:
    """Why the answers may not be the whole story."""
    if run.result.ended != "completed":
        return answer_clause("cut-short", at=round_duration(run.end_us), planned=run.scenario.duration_us)
    if failure is not None or run.parts:
        return None
    return failures.left_waiting(run, waiting) if (waiting := undecided(run)) else faults.missed(run)


def _remarks(run: RunFacts) -> Iterator[Sentence]:
    yield from setting_remarks(run)
    if sizes := run.scenario.signature_sizes:
        yield answer_clause("signature-sizes", signature=Count(sizes.signature), frame=Count(sizes.frame_signature))
    yield from items.item_remarks(run)
    yield from duties.describe_most_urgent(run)
    yield from deposits.erasures(run)
    yield from deposits.without_filing(run)
    yield from () if run.parts else members.fewer_liars(run)
    yield from period_remarks(run)
    yield from deadlines.unverified_weekends(run)
    yield from deadlines.open_to_absolute_grounds(run)
    yield from deadlines.earlier_receipts(run)
    yield from deadlines.awaiting_grant(run)
    yield from deadlines.terms_run_out(run)
    yield from describe_unknown_entitlement(run)
    yield from rights.identical_marks(run)
    if run.split is not None and run.split.sides[1:]:
        yield failures.law_of_split(run, run.split)
    if not run.parts:
        told = (members.of_theft(run), members.of_membership(run), faults.of_lost_vote(run))
        yield from (one.first for one in told if one)
        yield from (*refused_load(run), *import_clauses(run), *witness_remarks(run))
        return
    yield from window.crossings(run)
    yield from (clause for _, clause in window.disagreements(run))
    yield from moves.titles_in_transit(run)
    yield from moves.dealings_in_transit(run)
    yield from moves.remarks_on_links(run)
    for name, part in run.parts.items():
        yield from (
            _on(name, clause) for clause in (*refused_load(part), *import_clauses(part), *witness_remarks(part))
        )
