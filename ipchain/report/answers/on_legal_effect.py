"""Answers where an act binds third parties or gives protection, and from when.

An effect is an `EffectShown`, which says whether one act binds third parties under the law of one office, and why.
A step whose `due_us` is None was never submitted.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date

from ipchain.analysis.metrics.step_effects import list_offices_answering_later
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EffectShown
from ipchain.report.answers import (
    corrections,
    deadlines,
    deciding_facts,
    effects,
    later_assignees,
    moves,
    scope,
)
from ipchain.report.answers.forked_owners import is_read_from_one_copy
from ipchain.report.answers.legal_names import (
    describe_place,
    name_acts,
)
from ipchain.report.answers.missing_law import explain_missing_facts
from ipchain.report.answers.model import QuestionReply
from ipchain.report.answers.office_answers import name_office
from ipchain.report.answers.reply_parts import (
    REASONS_OF_LOST_TITLE,
    explain_refusal,
    explain_refused_requests,
    filter_effects,
)
from ipchain.report.answers.statements import state_unknown
from ipchain.report.answers.unverified import effect_is_unverified
from ipchain.report.answers.used_law import REASONS_FOR_LACK_OF_RECORDAL
from ipchain.rights.legal_effects.dealing_law import MissingFacts, merge_missing_facts
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Assign, License, Recognise, Step
from ipchain.sentences.clauses import (
    answer_clause,
    format_date,
    join_clauses,
    join_with_and,
    question_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_REASONS_BEFORE_REFUSAL = frozenset(
    {"outranked", "rank-unknown", "grantor-not-owner", "grantor-without-title", "grantor-title-unknown"}
    | {"exclusivity-without-consent", "binds-as-non-exclusive", "claim-settled"}
)
"""The reasons that decide the effect of a refused dealing, whatever the register's ground for refusing it."""


def answer_legal_effect(run: RunFacts, question: Question) -> QuestionReply:
    """Answer where an act binds third parties or, for an extension, gives protection.

    The value maps each office to in-effect, no-effect, ended, contested or unknown. `validity` refines the first two.
    """
    step = run.steps[question.of]
    at_office = question.at_office
    effect_by_office = {effect.office: effect for effect in run.law.effects.get(step.id, ())}
    office_effects = filter_effects(effect_by_office.values(), at_office)
    if not office_effects:
        return _reply_without_effect(run, step, at_office)

    unknown_effects = _find_unknown_effects(run, step, at_office)
    value = {effect.office: effects.classify_effect(effect) for effect in office_effects} | unknown_effects
    if at_office:
        (office_effect,) = office_effects
        answer = _describe_effect_at_office(run, office_effect)
    else:
        answer = _describe_effects_by_office(run, office_effects, value, unknown_effects)
    rulings = later_assignees.judge_later_assignees(run, step, office_effects)
    exceptions = later_assignees.explain_later_assignees(run, step, rulings)
    return QuestionReply(
        question=_format_effect_question(run, step, at_office),
        value=value,
        answer=later_assignees.add_exceptions(run, answer, rulings),
        grounds=_explain_legal_effect(run, step, at_office, office_effects, exceptions),
        step_ids=_list_steps_behind_effect(run, step, office_effects),
        validity={effect.office: effect.validity for effect in office_effects if effect.validity},
        missing_facts=merge_missing_facts(*(effect.missing_facts for effect in office_effects)),
        not_bound=later_assignees.list_free_assignees(run, office_effects, rulings),
    )


def _reply_without_effect(run: RunFacts, step: Step, at_office: str) -> QuestionReply:
    """Reply for an act of which no office in question reports an effect."""
    question_text = _format_effect_question(run, step, at_office)
    is_pledge_at_wipo = step.verb == "pledge" and step.office == INTERNATIONAL_BUREAU
    if is_pledge_at_wipo and run.requests.get_step_or_entry_outcome(step.id) == "committed":
        ground = question_clause("pledge-at-wipo")
        return QuestionReply(question_text, "unknown", state_unknown(), (ground,), (step.id,))
    if unknown_effects := _find_unknown_effects(run, step, at_office):
        caveats = tuple(_explain_unanswered_designations(run, step, at_office))
        return QuestionReply(question_text, unknown_effects, state_unknown(), caveats, (step.id,))

    answer = _describe_absent_effect(run, step, at_office)
    if not run.law.state.is_known:
        return QuestionReply(question_text, "unknown", answer, (answer_clause("law-not-known"),))
    return QuestionReply(question_text, None, answer, tuple(_explain_refusals_of_act(run, step, at_office)))


def _explain_legal_effect(
    run: RunFacts, step: Step, at_office: str, office_effects: Sequence[EffectShown], exceptions: Iterable[Sentence]
) -> tuple[Sentence, ...]:
    """List the grounds for an act's effect, the deciding one first. `exceptions` concern later assignees."""
    refusals = list(_explain_refusals_of_act(run, step, at_office))
    rules = [*_explain_rules(run, step, office_effects), *_explain_unanswered_designations(run, step, at_office)]
    if at_office and not refusals:
        rules += effects.explain_recordal_elsewhere(run, office_effects[0])
    rules += (*effects.explain_recordal_by_other_step(run, step, office_effects), *exceptions)

    grounds = refusals + rules if _does_refusal_decide(run, step, office_effects) else rules + refusals
    notices = deciding_facts.list_notices(run, step.right, (step,))
    return (
        *grounds[:1],
        *deciding_facts.describe_decisive_notices(run, notices, at_office),
        *grounds[1:],
        *deciding_facts.describe_required_consents(run, step),
        *explain_missing_facts(run, _list_unexplained_facts(office_effects)),
        *deadlines.describe_dealing_in_application(run, office_effects),
    )


def _does_refusal_decide(run: RunFacts, step: Step, office_effects: Sequence[EffectShown]) -> bool:
    """Return whether the contract was refused, and no office's law decides its effect regardless of that."""
    if any(effect.has_effect == "yes" or effect.reason in _REASONS_BEFORE_REFUSAL for effect in office_effects):
        return False
    return run.requests.get_step_outcome(step.id) == "refused" and run.law.get_contract_outcome(step.id) == "refused"


def _explain_refusals_of_act(run: RunFacts, step: Step, at_office: str) -> Iterator[Sentence]:
    """Yield who refused the act, and which of its recognitions on other ledgers have not succeeded."""
    recognitions = _list_recognitions(run, step)
    if run.scenario.has_one_title:
        for related_step in (step, *recognitions):
            yield from explain_refusal(run, related_step)
    else:
        yield from explain_refused_requests(run, step, at_office)

    # A refused recognition is explained above, unless the licence never left its own ledger.
    explained = {"committed"} if run.requests.get_step_outcome(step.id) == "refused" else {"committed", "refused"}
    for recognition in recognitions:
        if run.ledgers and run.requests.get_step_outcome(recognition.id) not in explained:
            yield moves.describe_cross_ledger_step(run, recognition).main_clause


def _explain_rules(run: RunFacts, step: Step, office_effects: Sequence[EffectShown]) -> Iterator[Sentence]:
    """Yield the rules behind these effects, but for a missing consent or a conflict that a refusal has named."""
    codes = {run.requests.step_results[related.id].reason for related in (step, *_list_recognitions(run, step))}
    unexplained_effects = [effect for effect in office_effects if not _is_explained_by_refusal(effect, codes)]
    yield from effects.explain_effect(run, unexplained_effects)
    yield from _describe_licensed_states(run, step, office_effects)
    yield from corrections.explain_corrected_assignment(run, step)
    if "exclusive-conflict" not in codes or len(office_effects) > 1:
        yield from _describe_conflicts(run, office_effects)


def _list_recognitions(run: RunFacts, step: Step) -> list[Step]:
    """List the steps that have asked another ledger to enter the same act."""
    steps = run.requests.list_steps_referring_to(step.id)
    recognitions = (later for later in steps if isinstance(later.act, Recognise) and later.act.entry_of == step.id)
    return [recognition for recognition in recognitions if not _is_yet_to_come(run, recognition)]


def _list_steps_behind_effect(run: RunFacts, step: Step, office_effects: Sequence[EffectShown]) -> tuple[str, ...]:
    """List the ids of the decided steps that requested, recognised or recorded the act."""
    recordals = (*_list_other_requests(run, step), *_list_recordals(run, step, office_effects))
    steps = (step, *_list_recognitions(run, step), *recordals)
    return tuple(related.id for related in steps if run.requests.get_step_or_entry_outcome(related.id))


def _find_unknown_effects(run: RunFacts, step: Step, at_office: str) -> dict[OfficeId, str]:
    """Map to `unknown` each office that had not yet answered a designation, or whose ledger lacks the act."""
    unanswered_offices = _list_unanswered_designations(run, step, at_office)
    return dict.fromkeys((*unanswered_offices, *scope.list_uninformed_offices(run, step, at_office)), "unknown")


def _explain_unanswered_designations(run: RunFacts, step: Step, at_office: str) -> Iterator[Sentence]:
    if offices := _list_unanswered_designations(run, step, at_office):
        yield question_clause("sold-unanswered", offices=run.names.offices(dict.fromkeys(offices)))


def _is_explained_by_refusal(effect: EffectShown, refusal_codes: set[str]) -> bool:
    """Return whether the effect's own ground would repeat the refusal, or suggest that a recordal could cure it."""
    if effect.reason == "consent-not-given":
        return "consent-missing" in refusal_codes
    if effect.reason == "barred-for-kind":
        return not refusal_codes.isdisjoint({"not-transferable", "not-licensable"})
    lacks_title = not effect.entered_on and not refusal_codes.isdisjoint(REASONS_OF_LOST_TITLE)
    has_no_validity = effect.has_effect == "no" and effect.validity != "between-parties"
    return lacks_title and has_no_validity and effect.reason in REASONS_FOR_LACK_OF_RECORDAL


def _list_unexplained_facts(office_effects: Sequence[EffectShown]) -> MissingFacts:
    """List the missing facts behind these effects. Skip an effect whose reason already names its missing fact."""
    explained = {
        "class-not-stated",
        "national-law-decides",
        "rule-not-stated",
        "succession-recorded",
        "survival-not-stated",
    }
    return merge_missing_facts(*(effect.missing_facts for effect in office_effects if effect.reason not in explained))


def _format_effect_question(run: RunFacts, step: Step, at_office: str) -> Sentence:
    arguments = {
        "act": run.names.act(corrections.apply_corrected_assignee(run, step)),
        "day": format_date(run.end_date),
    }
    key = "protects" if step.verb == "extend" else "binds"
    arguments["effective"] = question_clause("protective" if step.verb == "extend" else "effective")  # for `statements`
    if at_office:
        office_name = run.names.office(at_office)
        for effect in run.law.effects.get(step.id, ()):
            if effect.office == at_office:
                office_name = effects.limit_to_licensed_states(run, run.names.office(at_office), effect)
        return question_clause(f"{key}-at", office=office_name, is_territorial=True, **arguments)
    return question_clause(f"{key}-where", **arguments)


def _list_unanswered_designations(run: RunFacts, step: Step, at_office: str) -> list[OfficeId]:
    """List the offices that were designated before an assignment of the whole right, and accepted on a later day.

    Leave out those that report an effect.
    """
    right = run.law.state.rights.get(step.right)
    assigned_on = run.requests.step_results[step.id].decided_on
    if right is None or assigned_on is None:
        return []
    if not isinstance(step.act, Assign) or step.act.territory or run.requests.get_step_outcome(step.id) != "committed":
        return []

    offices = list_offices_answering_later(right, assigned_on, run.end_date)
    reporting_offices = {effect.office for effect in run.law.effects.get(step.id, ())}
    return [office for office in offices if at_office in {"", office} and office not in reporting_offices]


def _is_yet_to_come(run: RunFacts, step: Step) -> bool:
    """Return whether the question is about a past day, and the step was submitted only after that day."""
    return (
        run.requests.step_results[step.id].due_us is None
        and run.uncut_run.requests.step_results[step.id].due_us is not None
    )


def _describe_absent_effect(run: RunFacts, step: Step, at_office: str) -> Sentence:
    """Word the answer for an act of which no office in question reports an effect."""
    if run.requests.step_results[step.id].due_us is None:
        return question_clause("no-such-act")
    is_known = (
        run.law.state.is_known
        and run.requests.get_step_or_entry_outcome(step.id)
        and step.right in run.law.state.rights
        and not is_read_from_one_copy(run, step.right)
    )
    if not is_known:
        return state_unknown()
    return question_clause("not-concerned", yes_or_no="no") if at_office else question_clause("nowhere")


def _describe_effect_at_office(run: RunFacts, effect: EffectShown) -> Sentence:
    since = effect.since or dict(effect.facts).get("on", "")
    day = date.fromisoformat(since) if since else run.end_date
    verdict = effects.name_headline_verdict(run, effect)
    yes_or_no = "yes" if verdict in {"in-effect", "without-recordal"} else "no"
    answer = question_clause(
        f"effect-{verdict}",
        day=format_date(day),
        yes_or_no=None if verdict in {"as-non-exclusive", "contested", "unknown"} else yes_or_no,
        is_unknown=verdict == "unknown",
        **_name_acquirers(run, verdict, [effect]),
    )
    if effect.reason == "succession-recorded":
        answer = question_clause("effect-at-the-latest", day=format_date(day), yes_or_no="yes")
    return answer_clause("unverified", what=answer) if effect_is_unverified(effect) else answer


def _describe_effects_by_office(
    run: RunFacts,
    office_effects: Sequence[EffectShown],
    standing_by_office: Mapping[OfficeId, str],
    unanswered_offices: Iterable[OfficeId],
) -> Sentence:
    """List the offices, grouped by which effect the act has there."""
    limited_verdicts = (
        "outranked",
        "not-exclusive",
        "as-non-exclusive",
        "with-notice",
        "lost-for-lack-of-notice",
        "between-parties",
    )
    negative_verdicts = ("not-passed", "not-created", "no-effect", "never-protected", "ended")
    verdicts = ("in-effect", "without-recordal", *limited_verdicts, *negative_verdicts, "contested", "unknown")
    names_by_verdict: dict[str, list[Sentence]] = {verdict: [] for verdict in verdicts}
    named_effects: dict[str, list[tuple[EffectShown, Sentence]]] = {verdict: [] for verdict in verdicts}
    for effect in office_effects:
        verdict = effects.name_headline_verdict(run, effect)
        is_unverified = effect_is_unverified(effect)
        office_name = name_office(run, effect.office, is_unknown=verdict == "unknown", is_unverified=is_unverified)
        office_name = effects.limit_to_licensed_states(run, office_name, effect)
        names_by_verdict[verdict].append(office_name)
        named_effects[verdict].append((effect, office_name))
    names_by_verdict["unknown"] += map(run.names.office, unanswered_offices)

    answer = join_clauses(
        question_clause(
            f"where-{verdict}",
            offices=join_with_and(office_names),
            effect=verdict,
            places=_name_places_with_days(run, named_effects[verdict]),  # for `statements`
            **_name_acquirers(run, verdict, office_effects),
        )
        for verdict, office_names in names_by_verdict.items()
        if office_names
    )
    has_effect_nowhere = set(standing_by_office.values()) <= {"no-effect", "ended"}
    binds_some_third_parties = any(names_by_verdict[key] for key in ("outranked", "as-non-exclusive", "with-notice"))
    if has_effect_nowhere and not binds_some_third_parties and len(standing_by_office) > 1:
        return question_clause("nowhere-for", what=answer)
    return answer


def _name_places_with_days(run: RunFacts, named_effects: Sequence[tuple[EffectShown, Sentence]]) -> Sentence:
    """Say where and from when an act has effect: `in France from 15 July 2031 and in Lithuania from ...`.

    Each effect comes with the name of its office. The day is left out if it is everywhere the one in the question.
    """
    has_earlier_day = any(effect.since not in {"", run.end_date.isoformat()} for effect, _ in named_effects)
    names_by_start: dict[tuple[str, str], list[Sentence]] = {}
    for effect, name in named_effects:
        key = "place-from-at-the-latest" if effect.reason == "succession-recorded" else "place-from"
        start = (effect.since, key) if effect.since and has_earlier_day else ("", "place")
        names_by_start.setdefault(start, []).append(name)

    return join_with_and(
        question_clause(key, offices=join_with_and(names), day=day and format_date(date.fromisoformat(day)))
        for (day, key), names in sorted(names_by_start.items())
    )


def _name_acquirers(run: RunFacts, verdict: str, office_effects: Sequence[EffectShown]) -> dict[str, Sentence]:
    """Return the placeholder values that the sentence for this verdict needs.

    Only `lost-for-lack-of-notice` needs one: the later acquirers who prevail because they had no notice.
    """
    if verdict != "lost-for-lack-of-notice":
        return {}
    lost_effects = [effect for effect in office_effects if effects.name_headline_verdict(run, effect) == verdict]
    return {"acquirer": later_assignees.name_prevailing_acquirers(run, lost_effects)}


def _describe_licensed_states(run: RunFacts, step: Step, office_effects: Sequence[EffectShown]) -> Iterator[Sentence]:
    """Name the states of a licence that covers only some of those of a regional office."""
    for effect in office_effects:
        if effect.states and isinstance(step.act, License) and effect.office not in step.act.territory:
            places = join_with_and(describe_place(run, state) for state in effect.states)
            yield question_clause("licensed-states", office=run.names.office(effect.office), states=places)


def _describe_conflicts(run: RunFacts, office_effects: Sequence[EffectShown]) -> Iterator[Sentence]:
    """Name the earlier licences of record with which a licence conflicts, or did until one of the two ended."""
    current_rivals, former_rivals = effects.split_conflicts(run, office_effects)
    if current_rivals:
        yield question_clause("conflicting", steps=name_acts(run, current_rivals))
    if former_rivals:
        yield question_clause("conflicted", steps=name_acts(run, former_rivals))


def _list_other_requests(run: RunFacts, step: Step) -> list[Step]:
    """List the other written steps about the same contract."""
    contract_step_id = run.law.get_contract_step_id(step.id)
    others = (other for other in run.requests.list_steps_on(step.right) if other.id != step.id and not other.repeats)
    return [other for other in others if run.law.get_contract_step_id(other.id) == contract_step_id]


def _list_recordals(run: RunFacts, step: Step, office_effects: Sequence[EffectShown]) -> list[Step]:
    """List the `record` steps on an assigned right at the offices that have recorded the assignment themselves."""
    if step.verb != "assign":
        return []
    recording_offices = {effect.office for effect in office_effects if effect.office == effect.recorded_at}
    recordals = (
        candidate
        for candidate in run.requests.list_steps_on(step.right)
        if candidate.verb == "record" and not candidate.repeats
    )
    return [
        recordal
        for recordal in recordals
        if recordal.office in recording_offices and not getattr(recordal.act, "new_name", "")
    ]
