"""Candidates for the search for causes: changes to a scenario that may alter the answer to a question.

Each change is written in the syntax of `but_for`. Only what the scenario contains is removed or altered, so no search
finds an omitted step, such as a renewal that nobody filed.
"""

from collections.abc import Iterator, Sequence
from typing import Final

from ipchain.foundation.names import Micros
from ipchain.report.answers.deciding_facts import list_notices
from ipchain.rights.prosecution.earlier_marks import normalise_mark
from ipchain.scenario.completing.guarantees import has_byzantine_faults
from ipchain.scenario.dependencies import list_referenced_steps
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import split_by_ledger
from ipchain.scenario.sections.identities import HOLDER_VERBS
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import VERBS_WITHOUT_ENTRY, Query, Step, Vote
from ipchain.scenario.switches import list_written_faults
from ipchain.simulator.facts.run_facts import RunFacts

_LEDGER_WIDE_VERBS: Final = frozenset({"vote", "withdraw", "refound", "upgrade"})
"""These steps can decide the answer on any right."""
_EQUAL_VOTES: Final = "one-office-one-vote"


def list_candidate_changes(run: RunFacts, question: Question, scenario: Scenario) -> Iterator[str]:
    """Yield the changes to try: faults, then steps, then settings. Some of them may give no valid scenario.

    `scenario` is the run's scenario after its random faults were drawn.
    """
    yield from (fault.id for fault in list_written_faults(scenario))

    related_steps = find_related_steps(run, question)
    related_ids = {step.id for step in related_steps}
    cutoff_us = find_cutoff_us(run, question)
    for step in scenario.written_steps:
        due_us = run.requests.step_results[step.id].due_us
        if due_us is None or due_us > cutoff_us:
            continue
        if step.id not in related_ids and step.verb not in _LEDGER_WIDE_VERBS:
            continue
        is_vote_on_proposal = isinstance(step.act, Vote) and step.act.proposal == question.proposal
        if step.verb not in VERBS_WITHOUT_ENTRY | {"extend"} and not is_vote_on_proposal:
            yield step.id
        if step.received_on is not None:
            yield f"{step.id}.received_on"
    yield from _list_notice_changes(run, question, related_steps)

    if subject := run.steps.get(question.step or question.of):
        if isinstance(subject.act, Query) and not subject.act.latest:
            yield f"{subject.id}.latest=yes"
        if question.at_office not in {"", subject.office} and not scenario.ledgers:
            yield f"{subject.id}.at_office={question.at_office}"

    yield from _list_setting_changes(question, scenario)


def _list_notice_changes(run: RunFacts, question: Question, steps: Sequence[Step]) -> Iterator[str]:
    """Yield changes that reverse whether a later acquirer knew of an earlier, rival dealing.

    Such notice only affects which dealing prevails, so it is tried only for questions on owners and legal effects.
    """
    if question.kind not in {"owner", "legal_effect"}:
        return
    right_ids = dict.fromkeys(step.right for step in steps)
    notices = (notice for right_id in right_ids for notice in list_notices(run, right_id, steps))
    yield from dict.fromkeys(
        f"{notice.later}.notice_of" if notice.had_notice else f"{notice.later}.notice_of={notice.earlier}"
        for notice in notices
        if not notice.is_assumed
    )


def find_related_steps(run: RunFacts, question: Question) -> list[Step]:
    """Find the steps that bear on a question.

    They are:

    - those that the question names or that belong to its deal, and the steps to which these refer;
    - for a portfolio, those on any right or identifier, since it may have lost a right or a match;
    - those on related rights (`_find_related_rights`);
    - those that refer to any of the above.
    """
    step_ids = {question.step, question.of, question.proposal}
    step_ids |= {step.id for step in run.steps.values() if step.deal and step.deal == question.deal}
    for step_id in step_ids & run.steps.keys():
        step_ids.update(list_referenced_steps(run.steps[step_id]))

    if question.kind == "portfolio":
        step_ids |= {step.id for step in run.steps.values() if step.right or step.verb in HOLDER_VERBS}

    right_ids = _find_related_rights(run, question, step_ids)
    step_ids |= {step.id for step in run.steps.values() if step.right.partition("/")[0] in right_ids}
    return [step for step in run.steps.values() if not step_ids.isdisjoint((step.id, *list_referenced_steps(step)))]


def _find_related_rights(run: RunFacts, question: Question, step_ids: set[str]) -> set[str]:
    """Find the rights that bear on a question.

    They are:

    - those of the question and of these steps, or all rights for a question on debts that names none;
    - rights of the same kind with the same words, which may be rivals;
    - the rights from which the first group claims priority, or was transformed.
    """
    all_filings = run.names.filings
    right_ids = {question.right, *(run.steps[step_id].right for step_id in step_ids if step_id in run.steps)}
    right_ids = {right_id.partition("/")[0] for right_id in right_ids} - {""}
    if question.kind == "owed" and not right_ids:
        right_ids = set(all_filings)

    filings = [filing for right_id, filing in all_filings.items() if right_id in right_ids]
    marks = {(normalise_mark(filing.words), filing.kind) for filing in filings if filing.words}
    for right_id, filing in all_filings.items():
        if (normalise_mark(filing.words), filing.kind) in marks:
            right_ids.add(right_id)
    for filing in filings:
        right_ids.update(basis for basis in (filing.priority_of, filing.transforms) if basis)
    return right_ids


def find_cutoff_us(run: RunFacts, question: Question) -> Micros:
    """Find the time after which nothing can change the answer."""
    cutoff_us = None
    if question.step:
        cutoff_us = run.requests.step_results[question.step].decided_us
    elif question.proposal and question.kind == "power":
        cutoff_us = run.requests.step_results[question.proposal].due_us
    elif question.proposal:
        ledger = run.find_ledger(run.steps[question.proposal])
        if motion := ledger.motions.by_id.get(question.proposal):
            cutoff_us = motion.decided_us
    return run.end_us if cutoff_us is None else cutoff_us


def _list_setting_changes(question: Question, scenario: Scenario) -> Iterator[str]:
    """Yield other settings to try: for the dating of requests, the consensus protocol and the voting rule."""
    has_jumps = scenario.clock.is_dated or any(step.verb == "jump" for step in scenario.steps)
    dates_matter = has_jumps or any(load.renewals for load in scenario.load)
    if dates_matter and (scenario.faults or any(step.received_on for step in scenario.steps)):
        is_dated_by_receipt = scenario.offices[0].legal.dated_by.model == "receipt"
        yield "dated_by=order" if is_dated_by_receipt else "dated_by=receipt"
    if any(map(has_byzantine_faults, split_by_ledger(scenario))):
        yield "consensus.protocol=pbft"

    if question.proposal and scenario.governance.constitution.default.participation_quorum:
        yield "governance.participation_quorum=0"
    if question.proposal and scenario.governance.model != _EQUAL_VOTES:
        yield f"governance.model={_EQUAL_VOTES}"
    elif question.proposal:
        yield from ("governance.quota=2/3", "governance.quota_of=all", "governance.quota_of=cast")
