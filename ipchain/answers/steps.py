"""One line for what became of each step."""

from collections import Counter
from collections.abc import Iterator

from ipchain.answers import effects, queries, rewrites, rights, states
from ipchain.answers.grounds import grounds_at, rule_of
from ipchain.answers.model import Tone
from ipchain.answers.unverified import refusal_is_unverified
from ipchain.answers.window import on_one_ledger
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.metrics.requests import TAKES_EFFECT
from ipchain.rights.acts import kind_of
from ipchain.scenario.sections.load_shape import load_of
from ipchain.scenario.sections.steps import Step
from ipchain.sentences.clauses import (
    answer_clause,
    join_clauses,
    legal_clause,
    make_literal_clause,
    reason,
    round_duration,
)
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.moments import format_run_time
from ipchain.sentences.sentence import Sentence
from ipchain.trace import Requested


def line_of(run: RunFacts, step: Step) -> tuple[Sentence, Tone]:
    """What became of a step, and what the law makes of it. After a split, which ledgers have it instead."""
    split, request = run.ledger_of(step).split, run.requests.get(step.id)
    if step.id in run.lost and split is None:
        return join_clauses((_became(run, step)[0], answer_clause("line-lost", step=run.lost[step.id]))), "doubt"
    if (gone := rewrites.taken_back_at(run, step)) is not None and step.id not in run.lost:
        return join_clauses((_became(run, step)[0], answer_clause("line-taken-back", at=round_duration(gone)))), "doubt"
    if rewrites.certified_against(run, step):
        return answer_clause("line-evidence", office=run.names.office(step.office)), "doubt"
    if split is None or len(split.sides) < 2:
        line = queries.line_of(run, step)
        if line and step.verb == "query":
            return answer_clause("line-answered", reply=line[0]), line[1]
        return line or _with_law(run, step, *_became(run, step))
    became, tone = _became(run, step)
    if request is None or request.entry is None:
        return became, tone
    if apart := _judged_apart(run.ledger_of(step), request.entry.entry):
        became, tone = apart, "doubt" if tone == "done" else tone
    without = [one for side in split.sides if request.entry.entry not in side.entries for one in side.offices]
    if without:
        lacking = answer_clause("line-some-ledgers", offices=run.names.offices(without))
        return join_clauses((became, lacking)), "doubt" if tone == "done" else tone
    is_alike = not apart and request.entry.height >= split.height
    return join_clauses((became, answer_clause("line-every-ledger") if is_alike else None)), tone


def _judged_apart(run: RunFacts, entry: str) -> Sentence | None:
    """Who entered an entry and who refused it, if honest offices did both."""
    own = {one.office: one for one in run.executions_by_entry.get(entry, ())}
    entered = [office for office, one in own.items() if one.outcome in TAKES_EFFECT]
    refused = {office: one.reason for office, one in own.items() if one.outcome == "refused"}
    if not entered or not refused:
        return None
    offices = {"entered": run.names.offices(entered), "refused": run.names.offices(refused)}
    return answer_clause("line-judged-apart", code=", ".join(dict.fromkeys(refused.values())), **offices)


def _with_law(run: RunFacts, step: Step, became: Sentence, tone: Tone) -> tuple[Sentence, Tone]:
    """The line with the legal consequences that its outcome does not show."""
    doubts = [
        *([on_one_ledger(run, run.crossed[step.id])] if step.id in run.crossed else []),
        *effects.on_step_line(run, step),
    ]
    if (
        step.id not in run.effects
        and step.id in run.flaws.keys() - run.crossed
        and run.outcome(step.id) in TAKES_EFFECT
    ):
        doubts.append(legal_clause("line-contested", why=legal_clause(run.flaws[step.id])))
    doubts += states.on_step_line(run, step)
    return join_clauses((became, *doubts)), "doubt" if doubts and tone == "done" else tone


def when_decided(run: RunFacts, step: str) -> LocalizedText:
    """When a step was decided: the legal date if the calendar jumps, else the time of the run."""
    result = run.results[step]
    if result.decided_us is None:
        return make_literal_clause("").stored()
    return make_literal_clause(
        str(result.decided_on) if run.calendar.marks[1:] else format_run_time(result.decided_us)
    ).stored()


def _became(run: RunFacts, step: Step) -> tuple[Sentence, Tone]:
    result = run.results[step.id]
    if not result.outcome:
        return answer_clause("line-never-due" if result.due_us is None else "line-open"), "open"
    if step.verb == "extend" and result.by_office:
        return _extension(run, step)
    if result.outcome in ("refused", "invalid", "outdated"):
        said = answer_clause("line-refused", outcome=result.outcome, code=result.reason or result.outcome)
        if any(refusal_is_unverified(run, step, *refuser) for refuser in rights.refusers(run, step).items()):
            said = answer_clause("unverified", what=said)
        shown = run.items.get(step.right)
        is_claim = shown is not None and any(row[1] == step.id for row in shown.rival_deals)
        rules = rules_of(run, step)
        return join_clauses(
            (said, legal_clause("line-claim") if is_claim else None, *rules)
        ) if is_claim or rules else said, "refused"
    if result.outcome not in ("final", "pending"):
        return answer_clause("line-ended", outcome=result.outcome), "doubt" if result.outcome in (
            "rejected",
            "lapsed",
        ) else "done"
    if result.outcome == "pending" and step.verb in ("merge", "split"):
        return answer_clause("line-second-office"), "done"
    request = run.requests.get(step.id)
    entry = request.entry if request else None
    if entry and kind_of(step.verb).changes_status and entry.status_after != entry.status_before:
        is_refused = step.verb in {"decide", "refuse"} and rights.has_ended(entry.status_after)
        return answer_clause("line-status", state=entry.status_after), "refused" if is_refused else "done"
    return answer_clause("line-entered"), "done"


def _extension(run: RunFacts, step: Step) -> tuple[Sentence, Tone]:
    answers = run.results[step.id].by_office
    accepted = sum(word == "accepted" for _, word in answers)
    refused = [
        answer_clause(
            "line-refused-by",
            office=run.names.marked(one, unverified=refusal_is_unverified(run, step, one, code)),
            code=code,
        )
        for one, code in rights.refusers(run, step).items()
    ]
    said = answer_clause("line-accepted", count=accepted, total=len(answers))
    return join_clauses((said, *refused, *rules_of(run, step))), "refused" if refused else "done"


def rules_of(run: RunFacts, step: Step) -> list[Sentence]:
    """The rule of each office that refused the step. Offices that have the same words for it share them."""
    refusers = rights.refusers(run, step) if run.results[step.id].outcome in {"refused", "partly"} else {}
    found = ((grounds_at(run, step, office, code), code) for office, code in refusers.items())
    told = (rule_of(grounds, code) for grounds, code in found if grounds is not None)
    return list({one.stored(): one for one in told}.values())


def refused_load(run: RunFacts) -> Iterator[Sentence]:
    """The background requests that were refused: a clause for each reason."""
    loads = {load.id for load in run.scenario.load}
    verbs = {one.request: one.verb for _, one in run.events(Requested) if load_of(one.request) in loads}
    load = [one for one in run.requests.values() if one.id in verbs]
    key = "load-refused" if set(verbs.values()) == {"register"} else "load-acts-refused"
    refused = [one.entry for one in load if one.entry and one.entry.outcome == "refused"]
    for code, count in Counter(entry.reason for entry in refused).most_common():
        offices = run.names.offices(entry.signer for entry in refused if entry.reason == code)
        yield answer_clause(key, count=count, total=len(load), offices=offices, reason=reason(code))
