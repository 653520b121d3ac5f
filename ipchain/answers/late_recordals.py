"""Points out a recordal that counts from its day of receipt, but reached the ledger on a later day.

An answer for a day in between ignores that entry, and would otherwise seem to contradict the answer for a later day.
"""

from collections.abc import Iterator, Mapping
from datetime import date

from msgspec.structs import replace

from ipchain.answers.legal_names import ground_clause
from ipchain.answers.model import QuestionReply
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Step
from ipchain.sentences.clauses import format_date, legal_clause
from ipchain.sentences.sentence import Sentence
from ipchain.trace import EffectShown


def add_late_recordals(run: RunFacts, question: Question, reply: QuestionReply) -> QuestionReply:
    """Add a ground for each late recordal that bears on an owner or a legal effect. `run` is the whole run."""
    rows = list(_list_effects(run, question))
    if not rows:
        return reply

    day = question.as_of or run.end_date
    recordals = _index_recordals(run, run.steps[rows[0].act].right)
    ignored: list[Sentence] = []
    backdated: list[Sentence] = []
    for row in rows:
        received_on = date.fromisoformat(row.entered_on)
        request = _find_request(run, row, recordals)
        if request is None:
            continue
        confirmed_on = _find_day_of_entry(run, request)
        if confirmed_on <= received_on or day < received_on:
            continue

        facts = {
            "office": run.names.office(request.office),
            "act": run.names.act(run.steps[row.act]),
            "received": format_date(received_on),
            "day": format_date(confirmed_on),
        }
        if day < confirmed_on:
            ignored.append(ground_clause("recordal-ignored", **facts))
        elif row.since == row.entered_on and row.validity != "without-recordal":
            backdated.append(legal_clause("recordal-backdated", **facts))

    # Only an answer on the effect at one office prints the day of receipt.
    if question.kind == "legal_effect" and question.at_office:
        grounds = (*reply.grounds[:1], *ignored, *backdated, *reply.grounds[1:])
    else:
        grounds = (*reply.grounds[:1], *ignored, *reply.grounds[1:], *backdated)
    return replace(reply, grounds=grounds)


def _list_effects(run: RunFacts, question: Question) -> Iterator[EffectShown]:
    """Yield the effects of the entered dealings in question, at the offices of their own ledger."""
    steps: list[Step] = []
    if question.kind == "legal_effect" and run.steps[question.of].verb != "extend":
        steps = [run.steps[question.of]]
    elif question.kind == "owner":
        steps = [step for step in run.list_steps_on(question.right) if step.verb == "assign"]

    for step in steps:
        for row in run.legal_effects.get(step.id, ()):
            is_in_question = question.at_office in {"", row.office, *row.states}
            is_on_own_ledger = row.act == step.id and row.office in run.find_ledger(step).profiles
            if is_in_question and is_on_own_ledger and row.entered_on:
                yield row


def _index_recordals(run: RunFacts, right_id: str) -> dict[tuple[str, date], Step]:
    """Index the first entered request to record a change of ownership, by office and day of receipt."""
    recordals: dict[tuple[str, date], Step] = {}
    for step in run.list_steps_on(right_id):
        is_for_ownership = step.verb == "record" and not getattr(step.act, "new_name", "")
        if is_for_ownership and (received_on := _find_day_of_receipt(run, step)):
            recordals.setdefault((step.office, received_on), step)
    return recordals


def _find_request(run: RunFacts, row: EffectShown, recordals: Mapping[tuple[str, date], Step]) -> Step | None:
    """Find the step whose entry counts for this effect. None unless that entry is dated by its receipt."""
    dealing = run.steps[row.act]
    entered_on = date.fromisoformat(row.entered_on)
    if dealing.office != row.recorded_at:
        return recordals.get((row.recorded_at, entered_on))
    return dealing if _find_day_of_receipt(run, dealing) == entered_on else None


def _find_day_of_receipt(run: RunFacts, step: Step) -> date | None:
    """Find the day on which the step's office received it. None unless it was entered."""
    request = run.requests.get(step.id)
    if request is None or request.entry is None or request.entry.outcome != "final":
        return None
    return step.received_on or run.calendar.date_at(request.due_us)


def _find_day_of_entry(run: RunFacts, step: Step) -> date:
    """Find the day on which an office first executed the step's entry."""
    entry = run.requests[step.id].entry
    assert entry is not None, step
    first_day = run.calendar.date_at(run.entries[entry.entry][0])
    # A jump has the same timestamp as the step before it, which only `decided_on` tells apart.
    return min(first_day, run.step_results[step.id].decided_on or first_day)
