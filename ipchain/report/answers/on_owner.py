"""Answers who owns a right, on the record and in law.

A family is a right and its divisions. A burden is an encumbrance: a pledge, a seizure or an insolvency.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ipchain.foundation.names import OfficeId, PartyId
from ipchain.foundation.trace import EffectShown
from ipchain.report.answers import (
    corrections,
    deadlines,
    deciding_facts,
    effects,
    holder_names,
    items,
    rights,
    scope,
    states,
    window,
)
from ipchain.report.answers.division_labels import DivisionAnswer, label_answers
from ipchain.report.answers.legal_names import (
    ground_clause,
    name_place,
    name_with_caveat,
)
from ipchain.report.answers.missing_law import explain_missing_facts
from ipchain.report.answers.model import QuestionReply
from ipchain.report.answers.office_answers import OfficeAnswer, state_first_answer
from ipchain.report.answers.owned_parts import select_rights_at
from ipchain.report.answers.owners import (
    describe_owners,
    describe_owners_of_record,
    format_shares,
    group_offices_by_owners,
)
from ipchain.report.answers.owners_in_law import (
    cite_rule_on_applicants,
    describe_disagreement,
    explain_foreign_decisions,
    find_applicant_since,
    find_owners_in_law,
    is_applicant_at_epo,
    list_assignments,
)
from ipchain.report.answers.register_parts import list_territorial_parts
from ipchain.report.answers.reply_parts import (
    REASONS_OF_LOST_TITLE,
    add_refused_extensions,
    explain_refusal,
    explain_refused_requests,
    filter_effects,
    find_steps_that_changed,
    format_question,
    get_owners,
    reply_without_right,
)
from ipchain.report.answers.tags import Tag
from ipchain.report.answers.unknown_owners import explain_unknown_owners
from ipchain.report.answers.unverified import owner_is_unverified
from ipchain.rights.legal_effects.dealing_law import MissingFacts, merge_missing_facts
from ipchain.rights.office_law.treaty_states import EPO
from ipchain.rights.records.right import Right
from ipchain.rights.view import Owners
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Assign, Pledge, Simple, Step
from ipchain.sentences.clauses import (
    answer_clause,
    format_date,
    join_clauses,
    join_with_and,
    question_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def answer_owner(run: RunFacts, question: Question) -> QuestionReply:
    """Answer who owns the right, on the record and in law.

    The value maps the right and each of its divisions to `record`, `in_law` (by office) and `burdens`. If the
    registers show different owners, `record` is that of the first, and `record_by_office` has them all.
    """
    question_text = format_question(run, question)
    if question.right not in run.law.state.rights:
        return reply_without_right(run, question, question_text)

    family = select_rights_at(run.law.list_with_divisions(question.right), question.at_office, run.end_date)
    if not question.at_office:
        family = [right for right in family if list_territorial_parts(run, right) or not right.parts] or family

    titles = {}
    answers: list[DivisionAnswer] = []
    caveats: list[Sentence] = []
    for right in family:
        titles[right.id], clause = _describe_title(run, right, question.at_office)
        # A division is labelled with its offices. Nobody owns it at those where it has ended.
        owned_offices = _list_owned_offices(run, right, "") if len(family) > 1 else []
        answers.append(DivisionAnswer(right, clause, owned_offices))
        unknown_offices = [office for office, owners in titles[right.id]["in_law"].items() if owners == "unknown"]
        caveats += explain_unknown_owners(run, right, unknown_offices)

    missing_facts = merge_missing_facts(*(_list_missing_for_owners(run, name, titles[name]) for name in titles))
    grounds = (*explain_missing_facts(run, missing_facts), *caveats, *_explain_ownership(run, question, family))
    step_ids = [step_id for right_id in titles for step_id in find_steps_that_changed(run, right_id, get_owners)]
    answer = join_clauses(label_answers(run, answers, family, question.at_office))
    reply = QuestionReply(question_text, titles, answer, grounds, tuple(dict.fromkeys(step_ids)), {}, missing_facts)
    return add_refused_extensions(run, question, reply)


def _list_missing_for_owners(run: RunFacts, right_id: str, title: Mapping[str, Any]) -> MissingFacts:
    """List the missing legal facts that leave the owners in law unknown. `title` is the value of `_describe_title`."""
    right_items = run.law.registered_items.get(right_id)
    rows = right_items.missing_for_owners if right_items else ()
    return tuple((office, path) for register, office, path in rows if title["in_law"].get(register) == "unknown")


def _explain_ownership(run: RunFacts, question: Question, family: Sequence[Right]) -> tuple[Sentence, ...]:
    """List the grounds for who owns the right and its divisions, the deciding one first."""
    right_ids = dict.fromkeys(right.id for right in family)
    assignments_by_id = {step.id: step for right in family for step in list_assignments(run, right)}
    assignments = list(assignments_by_id.values())

    assignment_grounds: list[Sentence] = []
    for step in reversed(assignments):
        if effects.has_reportable_effect(run, step.id):
            all_effects = filter_effects(run.law.effects[step.id], question.at_office)
            office_effects = [effect for effect in all_effects if not _is_explained_by_rival(run, effect)]
            assignment_grounds += _explain_assignment(run, office_effects)

    grounds: list[Sentence] = []
    if run.ledgers:
        grounds += [clause for right_id, clause in window.describe_ledger_disagreements(run) if right_id in right_ids]
    for right_id in right_ids:
        grounds += items.describe_challenges(run, right_id, ground="title")
        grounds += corrections.explain_corrections(run, right_id)
    decisions = [clause for right in family for clause in explain_foreign_decisions(run, right, question.at_office)]
    # The first grounds are the most prominent. Only that of the last assignment goes here; the others follow below.
    grounds += decisions[:1]
    grounds += assignment_grounds[:1]
    for right_id in right_ids:
        notices = deciding_facts.list_notices(run, right_id, assignments)
        title_notices = (notice for notice in notices if {notice.earlier, notice.later} <= assignments_by_id.keys())
        grounds += deciding_facts.describe_decisive_notices(run, title_notices, question.at_office)
    grounds += deadlines.describe_earlier_receipts(run, question.right)
    lost_to_rivals = [
        step for step in assignments if run.requests.step_results[step.id].reason in REASONS_OF_LOST_TITLE
    ]
    grounds += (rights.describe_refusal(run, step) for step in lost_to_rivals if _has_no_effect(run, step))
    grounds += assignment_grounds[1:]
    for step in assignments:
        if not run.scenario.has_one_title:
            grounds += explain_refused_requests(run, step, question.at_office)
        elif run.requests.get_step_outcome(step.id) == "refused":
            grounds += (rights.describe_refusal(run, step), *rights.describe_refusal_grounds(run, step, only_law=True))
        grounds += deciding_facts.describe_required_consents(run, step)
    for step in run.requests.list_steps_on(question.right):
        is_recordal = step.verb == "assign" and run.law.is_further_request(step.id)
        if (is_recordal and run.scenario.has_one_title) or (isinstance(step.act, Simple) and step.act.owner):
            grounds += explain_refusal(run, step)

    has_decided_assignment = any(run.requests.get_step_or_entry_outcome(step.id) for step in assignments)
    if not has_decided_assignment and not grounds:
        grounds.append(question_clause("never-sold", tags=Tag.SHOWN_IN_ROWS))
    if has_decided_assignment and question.right not in run.law.registered_items:
        edition = run.scenario.law.partition(" ")[0]
        grounds.append(question_clause("edition-without-owners", edition=edition))
    licences = [step for step in run.requests.list_steps_on(question.right) if step.verb == "license"]
    if licences and not any(corrections.is_contested_grant(run, licence) for licence in licences):
        grounds.append(states.describe_licensees(run, question.right))
    return tuple(grounds)


def _explain_assignment(run: RunFacts, office_effects: Sequence[EffectShown]) -> Iterator[Sentence]:
    """Explain what an assignment means for the title at each office.

    A regional office such as the EPO may leave the effect to its member states. The ground for such an office says
    instead since when it treats the assignee as the applicant.
    """
    other_effects: dict[PartyId, list[EffectShown]] = {}
    for effect in office_effects:
        assignment = effects.find_assignment_at(run, effect).act
        assert isinstance(assignment, Assign), assignment
        if since := find_applicant_since(run, effect):
            names = {"office": run.names.office(effect.office), "party": run.names.party(assignment.assignee)}
            clause = ground_clause("applicant-from", day=format_date(since), tags=Tag.SHOWN_IN_ROWS, **names)
            yield answer_clause("by-sources", clause=clause, sources=cite_rule_on_applicants(run, effect))
        else:
            other_effects.setdefault(assignment.assignee, []).append(effect)
    for rows in other_effects.values():
        yield from effects.explain_effect(run, rows, effects.find_assignment_at(run, rows[0]))


def _has_no_effect(run: RunFacts, step: Step) -> bool:
    """Return whether an assignment was refused, and does not count in law either."""
    return run.requests.get_step_outcome(step.id) == "refused" and not effects.has_reportable_effect(run, step.id)


def _is_explained_by_rival(run: RunFacts, effect: EffectShown) -> bool:
    """Return whether this assignment is outranked by a rival assignment whose own ground already says so."""
    rival = run.steps.get(dict(effect.facts).get("rival", ""))
    if effect.reason != "outranked" or rival is None or rival.verb != "assign":
        return False
    return any(
        (row.office, row.reason, dict(row.facts).get("rival")) == (effect.office, "ranks-first", effect.act)
        for row in run.law.effects.get(rival.id, ())
    )


class _Encumbrance(NamedTuple):
    """A pledge, seizure or insolvency in one register, with the reference of its entry."""

    sort: str
    holder: str
    office: OfficeId
    reference: str


def _list_owned_offices(run: RunFacts, right: Right, at_office: str) -> list[OfficeId]:
    """List the offices in question at which the right is live, or may be."""
    live_offices = [part.office for part in list_territorial_parts(run, right, at_office) if part.is_live]
    return list(dict.fromkeys((*live_offices, *scope.list_unknown_offices(run, right, at_office))))


def _describe_title(run: RunFacts, right: Right, at_office: str) -> tuple[dict[str, Any], Sentence]:
    """Describe the owners and the encumbrances of one right or division, as data and as text."""
    live_offices = _list_owned_offices(run, right, at_office)
    owners_in_law = find_owners_in_law(run, right, live_offices)
    offices_by_owners = group_offices_by_owners(right, live_offices)
    # Take the first group of owners. If the right is live nowhere, there is none, so read the title directly.
    owners_of_record = next(iter(offices_by_owners), right.get_title_at(at_office).list_owners())
    burdens = _list_burdens(run, right, live_offices)

    value: dict[str, Any] = {
        "record": format_shares(owners_of_record),
        "in_law": {office: _format_owners(owners) for office, owners in owners_in_law.items()},
        "burdens": [[burden.sort, burden.holder, burden.office] for burden in burdens],
    }
    if not live_offices:
        has_ended = right.find_part(OfficeId(at_office), run.end_date) is not None or not at_office
        owner_names = describe_owners(run, owners_of_record, right, at_office)
        if not at_office:
            owner_names = describe_owners_of_record(run, right)
        answers = [question_clause("owner-of-ended" if has_ended else "owner-abroad", owners=owner_names)]
    else:
        answers = _describe_owners_by_office(run, right, offices_by_owners, owners_in_law, at_office)
    if len(offices_by_owners) > 1:
        value["record_by_office"] = {
            office: format_shares(right.get_title_at(office).list_owners()) for office in live_offices
        }
    return value, join_clauses((*answers, describe_burdens(run, right, live_offices)))


def _describe_owners_by_office(
    run: RunFacts,
    right: Right,
    offices_by_owners: Mapping[Owners, Sequence[OfficeId]],
    owners_in_law: Mapping[OfficeId, Owners | str],
    at_office: str,
) -> list[Sentence]:
    """Word the owners for each group of offices with the same record. Name the offices if there are several groups."""
    groups: list[tuple[Sequence[OfficeId], Sentence]] = []
    for owners, offices in offices_by_owners.items():
        in_law = {office: owners_in_law[office] for office in offices}
        if EPO in in_law and is_applicant_at_epo(run, right, EPO, in_law[EPO]):
            del in_law[EPO]
            applicants = describe_owners(run, owners, right, EPO)
            groups.append(([EPO], question_clause("owner-applicant", owners=applicants, office=run.names.office(EPO))))
        if in_law:
            groups.append((list(in_law), _compare_record_with_law(run, right, owners, in_law, at_office)))
    if len(groups) == 1:
        return [clause for _, clause in groups]
    return [
        question_clause("at-offices", offices=run.names.offices(offices), what=clause, tags=Tag.AT_SOME_OFFICES)
        for offices, clause in groups
    ]


def _format_owners(owners: Owners | str) -> dict[str, str] | str:
    return owners if isinstance(owners, str) else format_shares(owners)


def _compare_record_with_law(
    run: RunFacts, right: Right, owners_of_record: Owners, owners_in_law: Mapping[OfficeId, Owners | str], office: str
) -> Sentence:
    """Name the owners of record. Also name the owners in law, if they differ or rest on unverified law."""
    if disagreement := describe_disagreement(run, right, owners_in_law):
        in_law = _describe_owners_in_law(run, right, owners_in_law, set())
        if copies := disagreement.arguments.get("copies"):
            return question_clause("owner-by-copy", copies=copies, in_law=in_law)
        return question_clause("owner-disputed", disagreement=disagreement, in_law=in_law)

    key_prefix = "owner" if run.scenario.has_one_title else "register"
    owner_names = describe_owners(run, owners_of_record, right, office)
    unverified_offices = {
        code
        for code, owners in owners_in_law.items()
        if not isinstance(owners, str) and _was_assigned(run, right) and owner_is_unverified(run, code, right.id)
    }
    shares_of_record = format_shares(owners_of_record)
    law_matches_record = all(_format_owners(owners) == shares_of_record for owners in owners_in_law.values())
    if law_matches_record and not unverified_offices:
        return question_clause(f"{key_prefix}-alike", owners=owner_names)
    in_law = _describe_owners_in_law(run, right, owners_in_law, unverified_offices)
    return question_clause(f"{key_prefix}-apart", owners=owner_names, in_law=in_law)


def _describe_owners_in_law(
    run: RunFacts, right: Right, owners_in_law: Mapping[OfficeId, Owners | str], unverified_offices: set[OfficeId]
) -> Sentence:
    """Name the owners in law: once if all offices agree, and otherwise by country."""
    is_forked = set(run.law.step_flaws.values()) == {"ledgers-differ"} and not run.ledgers
    answers: dict[OfficeId, OfficeAnswer] = {}
    for office, owners in owners_in_law.items():
        if owners == "contested" and is_forked:
            clause = question_clause("contested", is_forked=True)  # `statements` names the fork
        else:
            clause = question_clause(owners) if isinstance(owners, str) else describe_owners(run, owners, right, office)
        answers[office] = (clause, office in unverified_offices)

    if len(set(answers.values())) == 1:
        return state_first_answer(answers)

    places_by_owners: dict[Sentence, list[Sentence]] = {}
    for office, (clause, is_unverified) in answers.items():
        place = name_with_caveat(run, name_place, office, unverified=is_unverified)
        places_by_owners.setdefault(clause, []).append(place)
    clauses = tuple(
        ground_clause("what-at", what=clause, offices=join_with_and(places))
        for clause, places in places_by_owners.items()
    )
    return question_clause("what-at-all", clauses=clauses)


def _list_burdens(run: RunFacts, right: Right, offices: Sequence[OfficeId]) -> list[_Encumbrance]:
    right_items = run.law.registered_items.get(right.id)
    interests = right_items.interests if right_items else ()
    return [
        _Encumbrance(sort, holder, office, reference)
        for office, reference, sort, holder, _ in interests
        if office in offices
    ]


def _list_unrecorded_pledges(run: RunFacts, right: Right, offices: Sequence[OfficeId]) -> list[_Encumbrance]:
    """List the pledges that an office refused to record, but that bind third parties under its law all the same."""
    recorded = {(burden.holder, burden.office) for burden in _list_burdens(run, right, offices)}
    pledges = []
    for step in run.requests.list_steps_on(right.id):
        if not isinstance(step.act, Pledge) or run.requests.get_step_outcome(step.id) != "refused":
            continue
        for effect in run.law.effects.get(step.id, ()):
            is_binding = effect.right == right.id and effect.office in offices and effect.has_effect == "yes"
            if is_binding and (step.act.creditor, effect.office) not in recorded:
                pledges.append(_Encumbrance("pledge", step.act.creditor, effect.office, step.id))
    return pledges


def describe_burdens(run: RunFacts, right: Right, offices: Sequence[OfficeId]) -> Sentence | None:
    """Describe the pledges, seizures and insolvencies of a right at these offices. Return None if there are none."""
    clauses = [
        effects.qualify_interest(run, burden.reference, burden.office, _name_burden(run, right, burden))
        for burden in _list_burdens(run, right, offices)
    ]
    clauses += dict.fromkeys(
        question_clause("unrecorded-burden", burden=_name_burden(run, right, pledge))
        for pledge in _list_unrecorded_pledges(run, right, offices)
    )
    return question_clause("subject-to", burdens=join_with_and(clauses)) if clauses else None


def _name_burden(run: RunFacts, right: Right, burden: _Encumbrance) -> Sentence:
    party = holder_names.name_holder(run, burden.holder, right, burden.office)
    return question_clause(f"burden-{burden.sort}", party=party, office=run.names.office(burden.office))


def _was_assigned(run: RunFacts, right: Right) -> bool:
    """Return whether an assignment of the right was recorded or counts in law, and has not been set aside."""
    return any(
        effects.has_reportable_effect(run, step.id) and not effects.is_assignment_undone(run, step)
        for step in list_assignments(run, right)
    )
