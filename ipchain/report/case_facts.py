"""Builds the "Facts" section of a legal report: the steps of a scenario by date, as a lawyer would set out a case.

Each fact has its day and caption, and any result other than plain acceptance, such as a refusal with its reason.
"""

from collections.abc import Iterator, Mapping
from datetime import date
from typing import Annotated

from msgspec import Meta, Struct

from ipchain.report.answers.assumed import find_unmarked_clause
from ipchain.report.answers.model import Tone
from ipchain.report.answers.recordal_requests import find_earlier_request_day
from ipchain.report.answers.short_grounds import case_clause
from ipchain.report.answers.statements import list_joined_clauses
from ipchain.report.answers.suspects import find_related_steps
from ipchain.report.answers.table_rows import format_short_date
from ipchain.report.answers.tags import Tag, get_tags
from ipchain.report.captions import caption_finished_step
from ipchain.report.timeline.outcomes import describe_outcome
from ipchain.scenario.completing.questions import has_written_question, list_questions
from ipchain.scenario.sections.steps import Assign, License, Pledge, Step
from ipchain.sentences.clauses import join_with_and
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Section, Sentence, iter_clauses
from ipchain.simulator.facts.run_facts import RunFacts


class FactResult(Struct, frozen=True):
    """What became of a step. `label` is its outcome, if the text gives the reason for that."""

    text: LocalizedText
    label: LocalizedText | None = None


class CaseFact(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """One step as a fact."""

    step: str
    day: Annotated[date | None, Meta(description="of the request; null: it was never submitted")]
    caption: LocalizedText
    results: Annotated[tuple[FactResult, ...], Meta(description="empty if it was simply committed or accepted")] = ()
    legal_notes: Annotated[tuple[LocalizedText, ...], Meta(description="its legal effect, and rules of refusals")] = ()
    is_on_subject: Annotated[bool, Meta(description="it bears on a question, or there is none")] = True


class CaseFacts(Struct, frozen=True):
    """The facts in the order of time. `subject` names the rights that the questions are about, if any."""

    facts: tuple[CaseFact, ...]
    subject: LocalizedText | None = None


def gather_case_facts(run: RunFacts, step_outcomes: Mapping[str, tuple[Sentence, Tone]]) -> CaseFacts:
    """Turn the steps into facts, in the order in which the offices received them.

    Two kinds of step are left out: a `jump`, which only moves the calendar on, and those that the tables of ballots
    already show. `step_outcomes` has, by step id, the sentence that says what became of the step.
    """
    steps = [step for step in run.steps.values() if step.verb != "jump" and not _is_shown_with_ballots(run, step)]
    if not steps:
        return CaseFacts(())

    subject_steps = _find_subject_steps(run)
    subject_ids = {step.id for step in subject_steps or steps}
    # A right that was split off another has an id such as `nova/2`. It is named after the original, `nova`.
    right_ids = dict.fromkeys(step.right.partition("/")[0] for step in subject_steps if step.right)
    right_names = {name.localize(): name for name in map(run.names.right, right_ids)}  # several may read alike
    subject = join_with_and(right_names.values()).localize() if right_names else None

    facts = []
    for step in sorted(steps, key=lambda step: _find_request_time(run, step)):
        line, _ = step_outcomes[step.id]
        if run.requests.step_results[step.id].reason == "consent-missing":
            line = _drop_clauses(line, Tag.MISSING_CONSENT)  # the refusal names the consent
        outcome, notes = describe_outcome(run, step, line)
        due_us = run.requests.step_results[step.id].due_us
        submitted_on = None if due_us is None else run.calendar.date_at(due_us)
        day = find_earlier_request_day(run, step) or submitted_on
        caption = caption_finished_step(run, step)
        results = (
            *_describe_terms(run, step, caption),
            *_describe_other_days(run, step, day, caption),
            *_list_results(outcome, line),
        )
        fact = CaseFact(
            step=step.id,
            day=day,
            caption=caption,
            results=results,
            legal_notes=tuple(note.localize() for note in notes),
            is_on_subject=step.id in subject_ids,
        )
        facts.append(fact)
    return CaseFacts(tuple(facts), subject)


def _find_subject_steps(run: RunFacts) -> list[Step]:
    """Find the steps that bear on the author's questions. Empty if the questions do not single out any steps."""
    if not has_written_question(run.scenario):
        return []
    questions = list_questions(run.scenario)
    if any(question.proposal for question in questions):  # any amendment or withdrawal may bear on a motion
        return []
    steps_by_question = [find_related_steps(run, question) for question in questions]
    if not all(steps_by_question):
        return []
    return [step for related_steps in steps_by_question for step in related_steps]


def _is_shown_with_ballots(run: RunFacts, step: Step) -> bool:
    """Return whether the tables of ballots show this step. They lack a motion that was refused or is pending."""
    return step.verb == "vote" or (step.verb == "propose" and step.id in run.find_ledger(step).motions.by_id)


def _find_request_time(run: RunFacts, step: Step) -> int:
    """Find the time by which a step is sorted: when the office received it, or else when it was to be submitted."""
    result = run.requests.step_results[step.id]
    if result.due_us is None:
        return run.end_us + 1  # never submitted, so it sorts after every other step
    return result.due_us if result.received_us is None else result.received_us


def _drop_clauses(sentence: Sentence, tag: Tag) -> Sentence:
    """Remove the clauses with this tag from the lists in a sentence, at any depth."""
    arguments = dict(sentence.arguments)
    for name in arguments.keys() & {"clause", "what"}:
        if isinstance(inner := arguments[name], Sentence):
            arguments[name] = _drop_clauses(inner, tag)
    if isinstance(clauses := arguments.get("clauses"), tuple):
        arguments["clauses"] = tuple(_drop_clauses(clause, tag) for clause in clauses if tag not in get_tags(clause))
    return Section(sentence.section)(sentence.key, **arguments)


def _describe_terms(run: RunFacts, step: Step, caption: LocalizedText) -> Iterator[FactResult]:
    """Name the consents and the notice that a generated caption leaves out, although they can decide the case."""
    act = step.act
    if caption.own or step.repeats or not isinstance(act, Assign | License | Pledge):
        return
    if consenting_parties := getattr(act, "consent", ()):
        parties = join_with_and(map(run.names.party, consenting_parties))
        yield FactResult(case_clause("with-consent", parties=parties).localize())
    if act.notice_of in run.steps:
        yield FactResult(case_clause("with-notice-of", act=run.names.act(run.steps[act.notice_of])).localize())


def _describe_other_days(run: RunFacts, step: Step, day: date | None, caption: LocalizedText) -> Iterator[FactResult]:
    """Give the day of the contract and the day of the decision, each only if it is not `day`, that of the request.

    The day of the contract is left out if the author wrote the caption, or if the step repeats an earlier one.
    """
    signed_on = step.act.signed if isinstance(step.act, Assign | License | Pledge) else None
    if signed_on and signed_on != day and not caption.own and not step.repeats:
        yield FactResult(case_clause("contract-of", day=format_short_date(signed_on)).localize())
    decided_on = run.requests.step_results[step.id].decided_on
    if day and decided_on and decided_on > day:
        yield FactResult(case_clause("decided-on", day=format_short_date(decided_on)).localize())


def _list_results(outcome: Sentence, line: Sentence) -> Iterator[FactResult]:
    """List what a step's outcome says beyond plain acceptance: refusals, a new state of the right, and rival claims.

    `line` is the full sentence on the step, with its legal effect. Only the rival claims are taken from it.
    """
    clauses = list_joined_clauses(find_unmarked_clause(outcome) or outcome)
    # If some designated offices refused an extension, it matters which accepted it.
    is_refused_in_part = any(Tag.REFUSED in get_tags(clause) and "office" in clause.arguments for clause in clauses)
    for clause in clauses:
        tags = get_tags(clause)
        arguments = clause.arguments
        if Tag.REFUSED in tags:
            if "office" in arguments:
                label = case_clause("refused-by", office=arguments["office"])
            else:
                label = case_clause("outcome", outcome=arguments["outcome"])
            yield FactResult(case_clause("reason", reason=arguments["code"]).localize(), label.localize())
        elif Tag.NEW_STATE in tags:
            if arguments["state"] != "in-force":
                yield FactResult(case_clause("now", state=arguments["state"]).localize())
        elif is_refused_in_part or not tags & (Tag.COMMITTED | Tag.ACCEPTED):
            yield FactResult(clause.localize())
    yield from (FactResult(clause.localize()) for clause in iter_clauses(line) if Tag.RIVAL_CLAIM in get_tags(clause))
