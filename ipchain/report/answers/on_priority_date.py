"""Answers from which day a right ranks at an office, and whether that is before its rivals."""

from collections.abc import Iterator
from datetime import date

from ipchain.foundation.names import OfficeId
from ipchain.report.answers import (
    deadlines,
    deciding_facts,
    rights,
)
from ipchain.report.answers.grounds import describe_grounds, find_grounds_by_office
from ipchain.report.answers.legal_names import (
    ground_clause,
    name_act,
    name_law,
)
from ipchain.report.answers.missing_law import explain_missing_facts
from ipchain.report.answers.model import QuestionReply
from ipchain.report.answers.owners import (
    describe_owners,
)
from ipchain.report.answers.register_parts import group_parts_by_office, list_unsold_classes
from ipchain.report.answers.reply_parts import (
    add_refused_extensions,
    drop_empty,
    find_steps_that_changed,
    format_question,
    reply_without_right,
)
from ipchain.report.answers.statements import state_unknown
from ipchain.rights.legal_effects.missing_law import find_missing_for_unknown_office
from ipchain.rights.legal_effects.standing import UNDATED, find_known_rank_date
from ipchain.rights.office_law.clauses import PRIORITY
from ipchain.rights.prosecution.earlier_marks import normalise_mark
from ipchain.rights.prosecution.priority import find_missing_priority_fact, has_partial_priority
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Right
from ipchain.scenario.sections.questions import Question
from ipchain.sentences.clauses import (
    format_date,
    join_clauses,
    question_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def answer_priority_date(run: RunFacts, question: Question) -> QuestionReply:
    """Answer from which day the right ranks at one office.

    The value has that `day`, the fate of a priority `claim` (counts, lost, or empty without one), and whether the
    right ranks before, behind or level with each of its `rivals`, or that this is unknown.
    """
    office = _choose_ranking_office(run, question)
    question_text = format_question(run, question, office)
    if question.right not in run.law.state.rights:
        return reply_without_right(run, question, question_text)

    parts_by_office = group_parts_by_office(run, question.right, office)
    if not parts_by_office:
        return add_refused_extensions(run, question, QuestionReply(question_text, None, question_clause("no-rank")))
    right, part = parts_by_office[office][0]
    if not run.all_profiles[office].legal.knows(right.kind):
        ground = ground_clause("law-unknown", laws=name_law(run, office))
        missing_facts = find_missing_for_unknown_office(right, run.all_profiles[office].legal)
        return QuestionReply(question_text, "unknown", state_unknown(), (ground,), (), {}, missing_facts)

    # The rank is also unknown if the office's file lacks a fact on which the priority claim depends.
    if missing_fact := find_missing_priority_fact(right, part):
        missing_facts = ((missing_fact.office, missing_fact.path),)
        reasons = tuple(explain_missing_facts(run, missing_facts))
        return QuestionReply(question_text, "unknown", state_unknown(), reasons, missing_facts=missing_facts)

    if assignment_id := run.law.state.find_curing_assignment(right.id, office):
        ground = ground_clause("signed-before-claim", act=name_act(run, assignment_id))
        return QuestionReply(question_text, "unknown", state_unknown(), (ground,))

    if has_partial_priority(right, part, run.law.state.rights.values()):
        return QuestionReply(question_text, "unknown", state_unknown(), (ground_clause("partial-priority"),))

    rank_day = find_known_rank_date(right, part, run.law.state.rights.get)
    if rank_day is None:
        return QuestionReply(question_text, "unknown", question_clause(UNDATED))

    # A filing's claim counts at its own office. A designation has priority if it ranks before its own filing date.
    basis = right.basis if office == right.origin else None
    if basis and basis.failure_reason:
        claim = "lost"
    elif basis or rank_day < part.filed_on:
        claim = "counts"
    else:
        claim = ""

    if not claim:
        rank = question_clause("from-day", day=format_date(rank_day))
    elif basis is None or basis.route == "priority" or basis.failure_reason:
        rank = question_clause(f"from-day-{claim}", day=format_date(rank_day))
    else:
        kept_date = _name_kept_date(run, basis.right, office, rank_day)
        rank = question_clause("from-day-kept", day=format_date(rank_day), kept=kept_date)

    rivals = {rival_id: _compare_rank(rank_day, rival_day) for rival_id, rival_day in _find_rivals(run, right, part)}
    clauses = [rank]
    for rival_id, position in rivals.items():
        rival = run.law.state.rights[rival_id]
        rival_owners = describe_owners(run, rival.get_title_at(office).list_owners(), rival, office)
        clauses.append(question_clause(f"rank-{position}", owners=rival_owners))
    if not part.is_live and not run.law.find_scope_limit(right.id, office):
        clauses.append(question_clause("has-ended"))

    def get_rank_day(version: Right, day: date) -> date | None:
        part_on_day = version.find_part(office, day)
        return version.find_rank_date(part_on_day) if part_on_day else None

    value = {"day": rank_day.isoformat(), "claim": claim, "rivals": rivals}
    grounds = drop_empty(_explain_rank(run, right, claim, has_basis=basis is not None))
    step_ids = find_steps_that_changed(run, right.id, get_rank_day)
    return QuestionReply(question_text, value, join_clauses(clauses), grounds, step_ids)


def _name_kept_date(run: RunFacts, transformed_id: str, office: OfficeId, rank_day: date) -> Sentence:
    """Name the date that a right keeps when an international registration is transformed into a national application.

    It is the date of priority, of the international registration, or of a later designation (Madrid Protocol
    Art. 9quinquies).
    """
    designation_days: dict[OfficeId, date] = {}
    if transformed := run.law.state.rights.get(transformed_id):
        parts = transformed.list_parts_on(run.end_date)
        designation_days |= {part.office: part.filed_on for part in parts if part.route == "madrid"}
        pending = transformed.pending_designations
        designation_days |= {request.office: request.asked_on for request in pending if request.route == "madrid"}

    if office in designation_days and rank_day < designation_days[office]:
        return question_clause("kept-priority")
    is_first_designation = rank_day == min(designation_days.values(), default=None)
    return question_clause("kept-registration" if is_first_designation else "kept-designation")


def _choose_ranking_office(run: RunFacts, question: Question) -> OfficeId:
    """Choose the office that the question names, or else the office of filing. Empty if neither is known."""
    if question.at_office:
        return OfficeId(question.at_office)
    if filing := run.names.filings.get(question.right):
        return OfficeId(filing.at_office)
    if right := run.law.state.rights.get(question.right):
        return right.origin
    return OfficeId("")


def _compare_rank(rank_day: date, rival_day: date | None) -> str:
    if rival_day is None:
        return "unknown"
    if rank_day < rival_day:
        return "before"
    if rank_day > rival_day:
        return "behind"
    return "level"


def _explain_rank(run: RunFacts, right: Right, claim: str, *, has_basis: bool) -> Iterator[Sentence | None]:
    """Yield the grounds for a right's rank, with None for each that does not apply.

    `claim` is "counts", "lost" or empty. `has_basis` is true if the filing at this office names an earlier right.
    """
    steps = run.requests.list_steps_on(right.id) if has_basis else ()
    restorations = [
        clause for step in steps for clause in deciding_facts.describe_restoration(run, step, only_priority=True)
    ]
    yield from restorations
    claims = [priority for priority in run.law.priority_claims if has_basis and priority.right == right.id]
    yield from (rights.describe_priority_dates(run, priority) for priority in claims)
    yield from deadlines.describe_earlier_receipts(run, right.id)

    if has_basis:
        yield rights.explain_lost_priority(run, right)
    for step in steps:
        if step.verb in {"register", "restore"} and not restorations:
            for grounds in find_grounds_by_office(run, step).values():
                if grounds.clause != PRIORITY or not claims:  # the claim's dates have cited that rule
                    yield describe_grounds(run, grounds)

    if not claim:
        yield question_clause("ranks-by-filing")
    elif claim == "counts" and not has_basis:
        yield question_clause("ranks-by-origin")


def _find_rivals(run: RunFacts, right: Right, own_part: RegisterPart) -> Iterator[tuple[str, date | None]]:
    """Yield the id and rank date of each live mark of other owners with the same words and a class in common."""
    if not right.words:
        return
    office = own_part.office
    classes = set(list_unsold_classes(right, own_part, run.end_date))
    for candidate in run.law.rights_by_mark_text[normalise_mark(right.words)]:
        if candidate.kind != right.kind:
            continue
        if set(candidate.get_title_at(office).list_owners()) == set(right.get_title_at(office).list_owners()):
            continue
        part = candidate.find_part(office, run.end_date)
        if part and part.is_live and classes.intersection(list_unsold_classes(candidate, part, run.end_date)):
            # An undated filing was not after its stand-in, so it ranks ahead of all that came later.
            day = candidate.find_rank_date(part)
            is_earlier = day < right.find_rank_date(own_part)
            yield candidate.id, day if is_earlier else find_known_rank_date(candidate, part, run.law.state.rights.get)
