"""One line of text for the outcome of each step of a scenario, and a summary of refused background requests.

Each line comes with a `Tone`, which classifies the outcome: done, doubt, refused or open. Its clauses also carry
values that they do not print, from which `timeline.outcomes` builds a row.

An entry can be lost in a fork (the offices' copies of the ledger diverge), in a rollback, or in a refounding (some
offices restart a stalled ledger among themselves).
"""

from collections import Counter
from collections.abc import Iterator
from datetime import date
from typing import Final

from ipchain.analysis.metrics.requests import EFFECTIVE_OUTCOMES
from ipchain.foundation.trace import Requested
from ipchain.report.answers import ballots, effects, queries, rewrites, rights
from ipchain.report.answers.corrections import describe_correction_step
from ipchain.report.answers.grounds import describe_rule, find_cited_refusal_grounds
from ipchain.report.answers.holder_names import describe_name_change_step
from ipchain.report.answers.model import Tone
from ipchain.report.answers.recordal_requests import describe_unsent, is_unsent
from ipchain.report.answers.side_effects import describe_omitted_divisions, describe_side_effects
from ipchain.report.answers.tags import Tag
from ipchain.report.answers.unverified import effect_is_unverified, refusal_is_unverified
from ipchain.report.answers.window import describe_single_ledger_outcome
from ipchain.rights.acts import get_act_kind
from ipchain.rights.life_cycles.lifecycle import State
from ipchain.scenario.sections.load_shape import parse_load_id
from ipchain.scenario.sections.steps import Step
from ipchain.sentences.clauses import (
    answer_clause,
    describe_reason_code,
    format_date,
    join_clauses,
    legal_clause,
    make_literal_clause,
    round_moment,
)
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.moments import format_run_time
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_MAX_NAMED_OFFICES: Final = 3


def describe_step(run: RunFacts, step: Step) -> tuple[Sentence, Tone]:
    """Describe a step's outcome and its legal consequences. After a fork, say which ledgers have its entry instead."""
    if is_unsent(run, step):
        first_office = run.names.office(run.steps[step.repeats].office)
        return describe_unsent(run.scenario, first_office, run.requests.get_step_outcome(step.repeats)), "open"

    fork = run.find_ledger(step).history.fork
    if step.id in run.history.dropped_by_refounding and fork is None:
        outcome, _ = _describe_outcome(run, step)
        loss = answer_clause("line-lost", step=run.history.dropped_by_refounding[step.id], outcome_code="lost")
        return join_clauses((outcome, loss)), "doubt"

    rolled_back_us = rewrites.find_rollback_time(run, step)
    if rolled_back_us is not None and step.id not in run.history.dropped_by_refounding:
        outcome, _ = _describe_outcome(run, step)
        loss = answer_clause("line-taken-back", at=round_moment(rolled_back_us, run.clock), outcome_code="lost")
        return join_clauses((outcome, loss)), "doubt"

    if rewrites.find_missing_certified_block(run, step):
        return answer_clause("line-evidence", office=run.names.office(step.office), outcome_code="evidence"), "doubt"
    if fork is not None and len(fork.branches) >= 2:
        return _describe_after_fork(run, step)

    query_line = queries.describe_query_response(run, step)
    if query_line is None:
        return _describe_with_legal_effects(run, step)
    if step.verb == "query":
        reply, tone = query_line
        return answer_clause("line-answered", reply=reply, detail_argument="reply"), tone
    return query_line


def _describe_after_fork(run: RunFacts, step: Step) -> tuple[Sentence, Tone]:
    """Describe the outcome of a step on a forked ledger, and say which offices lack its entry."""
    outcome, tone = _describe_outcome(run, step)
    request = run.requests.by_id.get(step.id)
    if request is None or request.entry is None:
        return outcome, tone
    entry_digest = request.entry.entry
    ledger = run.find_ledger(step)
    fork = ledger.history.fork
    assert fork is not None

    disagreement = _describe_conflicting_rulings(ledger, entry_digest)
    if disagreement:
        outcome = disagreement
        tone = _cast_doubt(tone)

    offices_without_entry = [
        office for branch in fork.branches if entry_digest not in branch.entries for office in branch.offices
    ]
    if offices_without_entry:
        missing_from = answer_clause("line-some-ledgers", offices=run.names.offices(offices_without_entry))
        return join_clauses((outcome, missing_from)), _cast_doubt(tone)
    if not disagreement and request.entry.height >= fork.height:
        return join_clauses((outcome, answer_clause("line-every-ledger"))), tone
    return join_clauses((outcome,)), tone


def _cast_doubt(tone: Tone) -> Tone:
    """Downgrade a success to a doubt, and leave any other tone as it is."""
    return "doubt" if tone == "done" else tone


def _describe_conflicting_rulings(run: RunFacts, entry_digest: str) -> Sentence | None:
    """Say who accepted an entry and who refused it. Return None unless honest offices did both."""
    executions = {execution.office: execution for execution in run.requests.executions_by_entry.get(entry_digest, ())}
    accepting_offices = [office for office, execution in executions.items() if execution.outcome in EFFECTIVE_OUTCOMES]
    refusals = {office: execution.reason for office, execution in executions.items() if execution.outcome == "refused"}
    if not accepting_offices or not refusals:
        return None

    distinct_reasons = dict.fromkeys(refusals.values())
    return answer_clause(
        "line-judged-apart",
        code=", ".join(distinct_reasons),
        entered=run.names.offices(accepting_offices),
        refused=run.names.offices(refusals),
        outcome_code="differs",
    )


def _describe_with_legal_effects(run: RunFacts, step: Step) -> tuple[Sentence, Tone]:
    """Describe the outcome, followed by the legal consequences that the outcome alone does not show."""
    outcome, tone = _describe_outcome(run, step)
    if not step.repeats and run.law.is_further_request(step.id) and step.id not in run.law.step_flaws:
        return outcome, tone  # only a further request for recordal: the contract's first step reports the effects

    caveats = []
    if step.id in run.law.crossed_steps:
        caveats.append(describe_single_ledger_outcome(run, run.law.crossed_steps[step.id]))
    caveats.extend(effects.describe_unexpected_effects(run, step))
    if _is_contested(run, step):
        flaw = run.law.step_flaws[step.id]
        caveats.append(legal_clause("line-contested", why=legal_clause(flaw), reason_code=flaw))
    caveats.extend(describe_side_effects(run, step))

    if caveats:
        tone = _cast_doubt(tone)
    notes = (
        *describe_correction_step(run, step),
        *describe_name_change_step(run, step),
        *describe_omitted_divisions(run, step),
    )
    without_recordal = effects.describe_validity_without_recordal(run, step)
    return join_clauses((outcome, *notes, *_describe_recognitions(run, step), *caveats, without_recordal)), tone


def _describe_recognitions(run: RunFacts, step: Step) -> Iterator[Sentence]:
    """Say since when a licence is effective at each office of another ledger that has recognised it."""
    recognising_offices = {
        later_step.office
        for later_step in run.requests.list_steps_referring_to(step.id)
        if later_step.verb == "recognise" and run.requests.get_step_or_entry_outcome(later_step.id) == "committed"
    }
    for effect in run.law.effects.get(step.id, ()) if recognising_offices else ():
        if effect.office in recognising_offices and effect.since:
            office = run.names.office_with_caveat(effect.office, unverified=effect_is_unverified(effect))
            yield legal_clause("line-recognised", office=office, day=format_date(date.fromisoformat(effect.since)))


def _is_contested(run: RunFacts, step: Step) -> bool:
    """Return whether the step took effect despite a flaw that no other clause of its line reports."""
    if step.id in run.law.effects or step.id in run.law.crossed_steps:
        return False
    return step.id in run.law.step_flaws and run.requests.get_step_outcome(step.id) in EFFECTIVE_OUTCOMES


def format_decision_time(run: RunFacts, step_id: str) -> LocalizedText:
    """Format when a step was decided. The text is empty if it never was.

    Give the legal date if the legal calendar jumps and the run has no dates of its own. Otherwise give the run time.
    """
    result = run.requests.step_results[step_id]
    if result.decided_us is None:
        text = ""
    elif len(run.calendar.anchors) > 1 and not run.clock.is_dated:
        text = str(result.decided_on)
    else:
        text = format_run_time(result.decided_us, run.clock)
    return make_literal_clause(text).localize()


def _describe_outcome(run: RunFacts, step: Step) -> tuple[Sentence, Tone]:
    """Describe the step's result. For a vote, add the ballots that were not counted."""
    line, tone = _describe_result(run, step)
    ballot_outcomes = ballots.find_ballot_outcomes(run, step)
    return ballots.add_uncounted_ballots(line, run.requests.get_step_outcome(step.id), ballot_outcomes, run.names), tone


def _describe_result(run: RunFacts, step: Step) -> tuple[Sentence, Tone]:
    """Describe the result that the step reported, without its legal effects."""
    result = run.requests.step_results[step.id]
    if not result.outcome:
        is_waiting = result.due_us is not None
        return answer_clause("line-open" if is_waiting else "line-never-due", is_waiting=is_waiting), "open"
    if step.verb == "extend" and result.by_office:
        return _describe_extension(run, step)
    if result.outcome in ("refused", "invalid", "outdated"):
        return _describe_refusal(run, step), "refused"
    if result.outcome in ("rejected", "lapsed"):
        return answer_clause("line-ended", outcome=result.outcome, tags=Tag.FINISHED), "doubt"
    if result.outcome not in ("committed", "pending"):
        return answer_clause("line-ended", outcome=result.outcome, tags=Tag.FINISHED), "done"
    if result.outcome == "pending" and step.verb in ("merge", "split"):
        return answer_clause("line-second-office"), "done"

    request = run.requests.by_id.get(step.id)
    entry = request.entry if request else None
    act_kind = get_act_kind(step.verb)
    if entry and act_kind.changes_status and entry.status_after != entry.status_before:
        is_refused = act_kind.can_rule_against and rights.has_ended(entry.status_after)
        line = answer_clause("line-status", state=entry.status_after, tags=Tag.NEW_STATE)
        if act_kind.is_surrender and entry.status_after == State.DISCONTINUED.value:
            line = join_clauses((line, answer_clause("line-withdrawn")))
        return line, "refused" if is_refused else "done"
    return answer_clause("line-entered", tags=Tag.COMMITTED), "done"


def _describe_refusal(run: RunFacts, step: Step) -> Sentence:
    """Give the reason for a refusal and the rules behind it, and say if the deal is kept as a rival claim."""
    result = run.requests.step_results[step.id]
    refusal = answer_clause(
        "line-refused",
        outcome=result.outcome,
        code=result.reason or result.outcome,
        tags=Tag.REFUSED,
        detail_argument="code",
    )
    refusals = rights.find_refusing_offices(run, step)
    if any(refusal_is_unverified(run, step, office, code) for office, code in refusals.items()):
        refusal = answer_clause("unverified", what=refusal)

    details = []
    right_items = run.law.registered_items.get(step.right)
    if right_items is not None and any(reference == step.id for _, reference, *_ in right_items.rival_deals):
        details.append(legal_clause("line-claim", tags=Tag.RIVAL_CLAIM))
    details.extend(list_refusal_rules(run, step))
    return join_clauses((refusal, *details)) if details else refusal


def _describe_extension(run: RunFacts, step: Step) -> tuple[Sentence, Tone]:
    """Say which offices accepted an extension, and why the others refused."""
    refusals = []
    for office, code in rights.find_refusing_offices(run, step).items():
        office_name = run.names.office_with_caveat(office, unverified=refusal_is_unverified(run, step, office, code))
        refusals.append(answer_clause("line-refused-by", office=office_name, code=code, tags=Tag.REFUSED))

    responses = run.requests.step_results[step.id].by_office
    accepting_offices = [office for office, response in responses if response == "accepted"]
    counts = {"count": len(accepting_offices), "total": len(responses)}
    if not accepting_offices:
        acceptances = None
    elif len(accepting_offices) <= _MAX_NAMED_OFFICES:
        acceptances = answer_clause("line-accepted-by", offices=run.names.offices(accepting_offices), tags=Tag.ACCEPTED)
    else:
        acceptances = answer_clause(
            "line-accepted" if refusals else "line-accepted-by-all", tags=Tag.ACCEPTED, **counts
        )
    return join_clauses((acceptances, *refusals, *list_refusal_rules(run, step))), "refused" if refusals else "done"


def list_refusal_rules(run: RunFacts, step: Step) -> list[Sentence]:
    """List the rule under which each office refused the step. Rules with the same wording appear once."""
    if run.requests.step_results[step.id].outcome not in {"refused", "partly"}:
        return []

    rules_by_text = {}
    for office, code in rights.find_refusing_offices(run, step).items():
        grounds = find_cited_refusal_grounds(run, step, office, code)
        if grounds is not None:
            rule = describe_rule(grounds, code)
            rules_by_text[rule.localize()] = rule
    return list(rules_by_text.values())


def describe_refused_load(run: RunFacts, *, only_late_renewals: bool = False) -> Iterator[Sentence]:
    """Describe the refused requests of the background load: one clause per reason, the most frequent first."""
    load_ids = {load.id for load in run.scenario.load}
    verbs_by_request = {
        event.request: event.verb
        for _, event in run.events.select(Requested)
        if parse_load_id(event.request) in load_ids
    }
    has_only_filings = set(verbs_by_request.values()) == {"register"}
    key = "load-refused" if has_only_filings else "load-acts-refused"

    requests = [request for request in run.requests.by_id.values() if request.id in verbs_by_request]
    refused_entries = [request.entry for request in requests if request.entry and request.entry.outcome == "refused"]
    for code, count in Counter(entry.reason for entry in refused_entries).most_common():
        entries = [entry for entry in refused_entries if entry.reason == code]
        arguments = {"count": count, "offices": run.names.offices(entry.signer for entry in entries)}
        if code == "life-cycle" and all((entry.verb, entry.status_before) == ("renew", "expired") for entry in entries):
            yield answer_clause("load-renewals-late", total=[*verbs_by_request.values()].count("renew"), **arguments)
        elif not only_late_renewals:
            yield answer_clause(key, total=len(requests), reason=describe_reason_code(code), **arguments)
