"""Explains an answer that depends on whether a recordal counts from the day of its request or from that of its entry.

Suppose that an office receives an assignment on 1 June and enters it on 20 June, and a rival is recorded in between.
To find out whether the day matters, the question is answered again with the other day. If the answer changes, a ground
names what chose the day: the office's law, a rule of the ledger, or an assumption.

An act is "pending" if the question asks about a past day, and the ledger entered the act only after that day.
"""

from collections.abc import Callable, Iterator, Sequence
from datetime import date
from itertools import chain
from typing import Any, Final

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.report.answers.deadlines import name_dating_rule
from ipchain.report.answers.grounds import cite_sources
from ipchain.report.answers.legal_names import ground_clause, name_law
from ipchain.report.answers.model import QuestionReply
from ipchain.report.answers.recordal_requests import add_processing_time
from ipchain.rights.actions import Assign, License, Pledge, Record
from ipchain.rights.legal_effects.dealing_law import Rule
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.reasons import CLAUSE_BY_REASON
from ipchain.rights.records.recordal_days import RecordalFrom, find_missing_day_rule
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.scenario.sections.questions import Question
from ipchain.sentences.clauses import answer_clause, format_date, legal_clause
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_MAX_NAMED_ACTS: Final = 3

_REFUSALS_FOR_A_RIVAL: Final = frozenset({"not-owner", "exclusive-conflict"})
"""The reason codes of the refusals that a rival's earlier entry can cause."""


def add_late_recordals(
    run: RunFacts, question: Question, reply: QuestionReply, answer_question: Callable[[RunFacts], QuestionReply]
) -> QuestionReply:
    """Add grounds on the days of request and entry to a reply on an owner or a legal effect.

    `answer_question` computes the reply from a run. It is called again to test whether the other day would change it.
    """
    acts = _list_dealings(run, question)
    if not acts:
        return reply

    reply = _insert_after_first_ground(reply, tuple(_explain_order_of_entries(run, question, acts)))
    reply = _insert_after_first_ground(reply, tuple(_explain_pending_dealings(run, question, acts)))

    late_acts: dict[tuple[OfficeId, RecordalFrom], list[RecordedAct]] = {}
    for act in acts:
        if _has_two_days(act):
            late_acts.setdefault((act.register, act.all_days.counts_from), []).append(act)
    for (register, counts_from), group in late_acts.items():
        other_day: RecordalFrom = "entry" if counts_from == "request" else "request"
        other_reply = answer_question(run.with_recordal_from(register, other_day))
        if _get_result(other_reply) != _get_result(reply):
            reply = _explain_choice_of_day(run, _select_acts_to_name(run, question, group), reply, other_reply)
    return reply


def _list_dealings(run: RunFacts, question: Question) -> list[RecordedAct]:
    """List the dealings and recordals that steps made in the right in question, with the pending ones last.

    This covers the right's family: the original right, and all that partial assignments split off from it.
    """
    right_id = ""
    if question.kind == "owner":
        right_id = question.right
    elif question.kind == "legal_effect" and run.steps[question.of].verb != "extend":
        right_id = run.steps[question.of].right
    if right_id not in run.law.state.rights:
        return []

    family = {right.id for right in run.law.list_with_divisions(right_id.partition("/")[0])}
    acts: dict[str, RecordedAct] = {}
    for ledger in run.ledgers.values() or (run,):
        for act in ledger.law.ledger_state.list_dealings_in_family(right_id):
            if CLAUSE_BY_REASON.get(act.refusal) is clauses.CONTRACT_ONCE:
                continue  # neither a recordal nor a claim, so it counts from no day
            is_dealing = isinstance(act.action, Assign | License | Pledge | Record) and act.action.right in family
            if is_dealing and act.reference in run.steps and act.register in ledger.profiles:
                acts.setdefault(act.reference, act)
    return list(acts.values())


def _has_two_days(act: RecordedAct) -> bool:
    """Return whether the request has been made, and its entry is of a later day."""
    if act.pending_on:
        return act.all_days.received_on <= act.pending_on
    return act.days is not None


def _get_result(reply: QuestionReply) -> object:
    """Return the parts of a reply that count as its result, which excludes the grounds."""
    return reply.value, reply.validity, reply.answer


def _insert_after_first_ground(reply: QuestionReply, grounds: Sequence[Sentence]) -> QuestionReply:
    return replace(reply, grounds=(*reply.grounds[:1], *grounds, *reply.grounds[1:]))


def _select_acts_to_name(run: RunFacts, question: Question, acts: Sequence[RecordedAct]) -> Sequence[RecordedAct]:
    """Select the acts that the question is about, or else those of its rivals."""
    if question.kind == "owner":
        subjects = [act for act in acts if isinstance(act.action, Assign | Record)]
    else:
        request_ids = {request.id for request in run.law.list_contract_requests(question.of)}
        subjects = [act for act in acts if act.reference in request_ids]
    return (subjects or acts)[:_MAX_NAMED_ACTS]


def _explain_choice_of_day(
    run: RunFacts, acts: Sequence[RecordedAct], reply: QuestionReply, other_reply: QuestionReply
) -> QuestionReply:
    """Say why these recordals count from their day. The other day would have given `other_reply`.

    The acts share a register and count from the same event, request or entry. There are three cases:

    1. The office's law chooses that event, and is cited.
    2. The office took time to process the request and its file lacks the rule, so the day is reported as unknown.
    3. The ledger's setting `dated_by` chose. If it dates acts by their receipt, the day is marked as an assumption.
    """
    profile = run.all_profiles[acts[0].register].legal
    right = run.law.state.rights[acts[0].action.right]
    kind = right.kind
    rule = acts[0].all_days.find_rule(profile, right, acts[0].action)
    counts_from = acts[0].all_days.counts_from
    descriptions = [add_processing_time(run, run.steps[act.reference], _describe_days(run, act)) for act in acts]

    if rule.value == counts_from:
        sources = cite_sources(Grounds(clauses.RANK, rule.office, kind, ((rule.path, rule.fact),)))
        cited = [answer_clause("by-sources", clause=clause, sources=sources) for clause in descriptions]
        return _insert_after_first_ground(reply, cited)

    if acts[0].was_processed and find_missing_day_rule(profile, kind):
        doubts = [_describe_unknown_day(run, act) for act in acts]
        return _insert_after_first_ground(_note_missing_rule(run, reply, rule), doubts)

    is_assumed = profile.dated_by.model == "receipt"
    if counts_from == "entry":
        descriptions = [name_dating_rule(profile.dated_by, clause) for clause in descriptions]
    if is_assumed:
        arguments = {"laws": name_law(run, rule.office), "days_assumed_at": rule.office, "assumed_start": counts_from}
        descriptions = [ground_clause("recordal-day-assumed", clause=clause, **arguments) for clause in descriptions]
        reply = _note_missing_rule(run, reply, rule)
    if counts_from == "request":
        return _insert_after_first_ground(reply, descriptions)

    # The ledger's rule decided, so it comes first. Drop each cited ground that the other day would not have given.
    grounds = (ground for ground in reply.grounds if "sources" not in ground.arguments or ground in other_reply.grounds)
    return replace(reply, grounds=(*descriptions, *grounds))


def _note_missing_rule(run: RunFacts, reply: QuestionReply, rule: Rule) -> QuestionReply:
    """List the rule among the open questions of law, unless the run's edition is older than the fact."""
    if not run.all_profiles[rule.office].legal.has(clauses.RECORDAL_DAY):
        return reply
    return replace(reply, missing_facts=tuple(dict.fromkeys((*reply.missing_facts, *rule.missing_facts))))


def _describe_days(run: RunFacts, act: RecordedAct) -> Sentence:
    """Give the days of the request and of the entry, and say which counts."""
    counts_from = act.all_days.counts_from
    return legal_clause(f"recordal-from-{counts_from}", counts_from=counts_from, **_collect_days(run, act))


def _describe_unknown_day(run: RunFacts, act: RecordedAct) -> Sentence:
    """Give the days of the request and of the entry, and say that it is not known which counts."""
    return legal_clause("recordal-from-unknown", laws=name_law(run, act.register), **_collect_days(run, act))


def _collect_days(run: RunFacts, act: RecordedAct) -> dict[str, Any]:
    return {
        "office": run.names.office(act.register),
        "act": _name_dealing(run, act),
        "received": format_date(act.all_days.received_on),
        "day": format_date(_find_day_of_entry(run, act)),
    }


def _name_dealing(run: RunFacts, act: RecordedAct) -> Sentence:
    """Name the dealing of an act. For a written `record` step, name the last assignment before that step."""
    step = run.steps[act.reference]
    if step.verb == "record" and not step.repeats:
        steps = list(run.requests.list_steps_on(step.right))
        step = next((earlier for earlier in reversed(steps[: steps.index(step)]) if earlier.verb == "assign"), step)
    return run.names.written_act(step)


def _find_day_of_entry(run: RunFacts, act: RecordedAct) -> date:
    """Find the day on which the act was entered. Before the edition 2027-04, the ledger's own day could lag behind."""
    if run.all_profiles[act.register].legal.has(clauses.RECORDAL_DAY) or act.all_days.counts_from == "entry":
        return act.all_days.ordered_on
    return run.uncut_run.requests.find_day_of_entry(act.reference) or act.all_days.ordered_on


def _explain_pending_dealings(run: RunFacts, question: Question, acts: Sequence[RecordedAct]) -> Iterator[Sentence]:
    """Say which dealings the answer includes although the ledger does not show them yet."""
    pending_acts = [act for act in acts if act.pending_on and not isinstance(act.action, Record)]
    pending_acts = [
        act for act in pending_acts if run.steps[act.reference].repeats or not run.law.is_further_request(act.reference)
    ]
    if question.kind == "legal_effect":
        rivals = {dict(row.facts).get("rival") for row in run.law.effects.get(question.of, ())}
        requests = (run.law.list_contract_requests(step_id) for step_id in filter(None, (question.of, *rivals)))
        request_ids = {request.id for request in chain.from_iterable(requests)}
        pending_acts = [act for act in pending_acts if act.reference in request_ids]
    if question.at_office and not run.scenario.has_one_title:
        # Each register has its own title, so only this office's recordals and WIPO's count.
        pending_acts = [act for act in pending_acts if act.register in {question.at_office, INTERNATIONAL_BUREAU}]

    assignments_first = sorted(pending_acts, key=lambda act: not isinstance(act.action, Assign))
    for act in assignments_first[:_MAX_NAMED_ACTS]:
        days = {"signed": format_date(act.contract_on), "day": format_date(_find_day_of_entry(run, act))}
        clause = legal_clause("entered-later", act=_name_dealing(run, act), **days)
        yield add_processing_time(run, run.steps[act.reference], clause)


def _explain_order_of_entries(run: RunFacts, question: Question, acts: Sequence[RecordedAct]) -> Iterator[Sentence]:
    """Name each dealing that was refused because a rival that was requested on a later day reached the ledger first."""
    request_ids = {request.id for request in run.law.list_contract_requests(question.of)}
    for position, act in enumerate(acts):
        if act.days is None or act.pending_on or act.refusal not in _REFUSALS_FOR_A_RIVAL:
            continue
        is_separate = run.scenario.registers == "separate"
        visible_acts = (earlier for earlier in acts[:position] if not is_separate or earlier.register == act.register)
        rival = next((rival for rival in visible_acts if _has_overtaken(rival, act)), None)
        if rival is None:
            continue
        is_on_title = question.kind == "owner" and isinstance(act.action, Assign)
        if is_on_title or not request_ids.isdisjoint((act.reference, rival.reference)):
            yield ground_clause(
                "decided-by-order-of-entries",
                office=run.names.office(act.register),
                act=_name_dealing(run, act),
                received=format_date(act.days.received_on),
                rival=_name_dealing(run, rival),
                day=format_date(rival.all_days.received_on),
            )


def _has_overtaken(rival: RecordedAct, refused: RecordedAct) -> bool:
    """Return whether an earlier entry can have caused this refusal, although it was requested later."""
    cause = Assign if refused.refusal == "not-owner" else License
    if rival.refusal or not isinstance(rival.action, cause) or rival.action.right != refused.action.right:
        return False
    return _get_grantor(rival) == _get_grantor(refused) and rival.all_days.received_on > refused.all_days.received_on


def _get_grantor(act: RecordedAct) -> str:
    match act.action:
        case Assign(assignor=grantor) | License(licensor=grantor) | Pledge(by=grantor):
            return grantor
        case _:
            return ""
