"""Describes the governance events of a run: motions, changes of membership, and stolen or rotated keys.

`run.motions.notices` holds the notices of withdrawal. The ledger enacts a withdrawal as a decision of the kind
`expel-office`, but without a vote.
"""

from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import suppress
from functools import partial, reduce

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import DecisionEnacted, KeyChanged, MotionOpened
from ipchain.governance.constitution import build_electorate, list_electorates_by_turn
from ipchain.governance.electorate import Electorate
from ipchain.governance.errors import GovernanceError
from ipchain.governance.motions import KIND_OF
from ipchain.identity.purposes import KeyRole
from ipchain.office.trace_events import sum_votes_by_office
from ipchain.report.answers.effects import is_assignment_undone
from ipchain.report.answers.faults import describe_progress_since
from ipchain.report.answers.model import TopicStatement
from ipchain.report.answers.tags import Tag
from ipchain.report.answers.vote_clocks import describe_wrong_clock
from ipchain.scenario.completing.captions import describe_motion as describe_purpose
from ipchain.scenario.sections.faults import KeyFault
from ipchain.scenario.sections.steps import Propose, RotateKey, Step
from ipchain.sentences.clauses import (
    answer_clause,
    describe_reason_code,
    format_date,
    join_clauses,
    join_with_and,
    round_duration,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.records import Motion
from ipchain.simulator.facts.run_facts import RunFacts


def describe_motion_load(run: RunFacts) -> Sentence | None:
    """Count the generated motions by their outcome. Return None if the scenario generates no motions."""
    motions = run.motions.generated
    if not motions:
        return None
    counts = Counter(motion.outcome or "open" for motion in motions)
    ended = answer_clause(
        "motions-ended",
        total=len(motions),
        adopted=counts["adopted"],
        rejected=counts["rejected"],
        lapsed=counts["lapsed"],
    )
    return join_clauses((ended, answer_clause("motions-open", count=counts["open"]))) if counts["open"] else ended


def describe_membership_changes(run: RunFacts, motion: str = "") -> TopicStatement | None:
    """Say which offices joined and which left.

    Return None if there was at most one change and no withdrawal. If `motion` is given, also return None unless that
    motion or notice caused one of the changes.
    """
    changes = [
        (enacted_us, decision)
        for enacted_us, decision in _list_enacted_decisions(run)
        if decision.kind in ("admit-office", "expel-office")
    ]
    motion_ids = [decision.motion for _, decision in changes]
    is_notable = len(changes) > 1 or not run.motions.notices.keys().isdisjoint(motion_ids)
    if not is_notable or (motion and motion not in motion_ids):
        return None

    offices_mentioned: set[str] = set()
    clauses = []
    for _, decision in changes:
        if decision.motion in run.motions.notices:
            key = "member-withdrew"
        elif decision.kind == "expel-office":
            key = "member-expelled"
        elif decision.concerns not in run.all_profiles:
            key = "member-only-recorded"
        elif decision.concerns in offices_mentioned:
            key = "member-returned"
        else:
            key = "member-joined"
        offices_mentioned.add(decision.concerns)
        clauses.append(answer_clause(key, office=run.names.office(decision.concerns)))

    last_change_us, last_decision = changes[-1]
    summary = join_with_and(clauses)
    if run.motions.notices.keys().isdisjoint(motion_ids):
        summary = answer_clause("members", changes=summary)
    source = f"DecisionEnacted of {', '.join(motion_ids)}"
    return TopicStatement(
        "motion", summary, describe_progress_since(run, last_change_us), source, last_decision.motion, last_change_us
    )


def list_former_members(run: RunFacts) -> list[str]:
    """List the offices that were expelled or withdrew, and were not admitted again."""
    changes = (decision for _, decision in _list_enacted_decisions(run))
    last_changes = {
        change.concerns: change.kind for change in changes if change.kind in {"admit-office", "expel-office"}
    }
    return [office for office, kind in last_changes.items() if kind == "expel-office"]


def describe_reduced_tolerance(run: RunFacts) -> Iterator[Sentence]:
    """Warn if the validators at the end tolerate fewer Byzantine offices than the initial ones did."""
    initial = run.history.validator_history.initial
    final = run.history.validator_history.current
    if final.max_byzantine < initial.max_byzantine:
        yield answer_clause(
            "fewer-liars",
            members=len(final.powers),
            count=final.max_byzantine,
            first=len(initial.powers),
            before=initial.max_byzantine,
            tags=Tag.FAULT_TOLERANCE,
        )


def describe_motion(run: RunFacts, step: Step) -> TopicStatement | None:
    """Give the result of a motion, with the votes that it got and needed. None if the step opened no motion."""
    act = step.act
    motion = run.motions.by_id.get(step.id)
    if motion is None or not isinstance(act, Propose):
        return None

    ballots = motion.choices
    outcome = motion.decided.outcome if motion.decided else "open"
    electorate = find_final_electorate(run, act, motion)
    reasons = list(_describe_tally(electorate, ballots))
    vetoes = [office for office in electorate.rule.veto if ballots.get(office) == "no"]
    if vetoes and outcome == "rejected":
        reasons.insert(0, answer_clause("motion-veto", offices=run.names.offices(vetoes)))
    summary = answer_clause(
        f"motion-{outcome}",
        purpose=run.names.build_localized_text(partial(describe_purpose, act.content)),
        count=sum(choice == "yes" for choice in ballots.values()),
        offices=sum(office not in motion.leavers for office, _ in motion.opened.entitled),
        votes=join_clauses(reasons),
    )

    detail = None
    if motion.enacted and motion.enacted.obstacle:
        detail = answer_clause("motion-obstacle", reason=describe_reason_code(motion.enacted.obstacle))
    elif motion.enacted and 0 < motion.requested_height < motion.enacted.height:
        detail = answer_clause("motion-block-passed", block=motion.requested_height, height=motion.enacted.height)
    elif motion.enacted and run.find_ledger(step).history.is_future_height(motion.requested_height):
        detail = answer_clause("motion-block-ahead", block=motion.requested_height)
    elif motion.is_scheduled and act.in_force_from:
        key = "motion-in-force-on" if motion.enacted else "motion-not-yet-in-force"
        detail = answer_clause(key, day=format_date(act.in_force_from))

    recount = answer_clause("motion-recounted", offices=run.names.offices(motion.leavers)) if motion.leavers else None
    for remark in filter(None, (recount, describe_wrong_clock(run, motion))):
        detail = remark if detail is None else join_clauses((detail, remark))

    source = f"BallotTaken and MotionDecided of {step.id}"
    return TopicStatement("motion", summary, detail, source, step.id, motion.decided_us)


def _list_enacted_decisions(run: RunFacts) -> list[tuple[int, DecisionEnacted]]:
    """List the ledger's own decisions that came into force, each with its time, in the order of the ledger."""
    return [
        (enacted_us, decision)
        for name, (enacted_us, decision) in run.motions.enacted_decisions.items()
        if not decision.obstacle and (name in run.motions.by_id or name in run.motions.notices)
    ]


def find_final_electorate(run: RunFacts, act: Propose, motion: Motion) -> Electorate:
    """Find the electorate by which a motion is counted: that of its opening, without the offices that left since."""
    electorate = find_electorate(run, act, motion.opened)
    with suppress(GovernanceError):  # the motion lapsed, because a chamber had no votes left
        electorate = reduce(Electorate.remove_member, motion.leavers, electorate)
    return electorate


def find_electorate(run: RunFacts, act: Propose, opened: MotionOpened) -> Electorate:
    """Find who votes on a motion and by which rule, under the constitution in force when it was opened."""
    constitution = run.motions.find_constitution(opened)

    # Where voting rights rotate, a change of members shifts the rotation. So choose the turn whose voters are those
    # that the trace recorded for this motion.
    kind = KIND_OF[type(act.content)]
    unshifted = build_electorate(constitution, kind, opened.opened_at)
    electorates = (unshifted, *list_electorates_by_turn(constitution, kind))
    return next((turn for turn in electorates if sum_votes_by_office(turn) == opened.entitled), unshifted)


def _describe_tally(electorate: Electorate, ballots: Mapping[OfficeId, str]) -> Iterator[Sentence]:
    """Say that the quorum was missed, or else give the votes that each chamber cast and needed."""
    if len(ballots) < electorate.quorum:
        yield answer_clause("no-quorum", present=len(ballots), needed=electorate.quorum)
        return

    has_one_chamber = len(electorate.chambers) == 1
    is_quota_of_all = electorate.rule.quota_of == "all"
    for chamber in electorate.chambers:
        yes_votes = sum(weight for office, weight in chamber.weights if ballots.get(office) == "yes")
        no_votes = sum(weight for office, weight in chamber.weights if ballots.get(office) == "no")
        base = chamber.total if is_quota_of_all else yes_votes + no_votes
        needed = electorate.count_needed_votes(chamber, base)
        if has_one_chamber and is_quota_of_all and all(weight == 1 for _, weight in chamber.weights):
            yield answer_clause("votes-by-head", needed=needed)
            continue

        tally = answer_clause("votes" if is_quota_of_all else "votes-cast", yes=yes_votes, base=base, needed=needed)
        if has_one_chamber and len({weight for _, weight in chamber.weights}) > 1:
            tally = answer_clause("votes-weighted", votes=tally)
        yield tally if has_one_chamber else answer_clause("votes-in", votes=tally, chamber=chamber.name)


def describe_key_theft(run: RunFacts) -> TopicStatement | None:
    """Say what a thief recorded with an office's key, and when the key was revoked. None if no thief tried anything.

    Of several stolen keys, the first that was used with success is described, or else the first that was tried.
    """
    thefts = [
        span for span in run.faults.spans if isinstance(span.fault.what, KeyFault) and span.fault.what.event == "stolen"
    ]
    all_attempts = [step for step in run.scenario.steps if step.by_thief and run.requests.get_step_outcome(step.id)]
    if not thefts or not all_attempts:
        return None

    first_step = next(
        (step for step in all_attempts if run.requests.get_step_outcome(step.id) != "refused"), all_attempts[0]
    )
    office = first_step.office
    attempts = [step for step in all_attempts if step.office == office]
    recorded_steps = [step for step in attempts if run.requests.get_step_outcome(step.id) != "refused"]
    stolen_us = next((theft.from_us for theft in thefts if office in theft.affected_offices), thefts[0].from_us)

    key_end = _describe_key_end(run, office, stolen_us)
    if recorded_steps:
        acts = join_with_and(map(run.names.act, recorded_steps))
        summary = answer_clause(
            "thief-entered",
            office=run.names.office(office),
            acts=acts,
            lasted=key_end,
            tags=Tag.WARNING,
            summarises="signed-by-thief",
        )
    else:
        summary = answer_clause("thief-failed", office=run.names.office(office), lasted=key_end)

    undone_count = sum(is_assignment_undone(run, step) for step in recorded_steps)
    standing_count = len(recorded_steps) - undone_count
    refused_count = len(attempts) - len(recorded_steps)
    details = []
    if undone_count:
        details.append(answer_clause("thief-undone", count=undone_count))
    if standing_count:
        details.append(answer_clause("thief-stands-too" if undone_count else "thief-stands", count=standing_count))
    if refused_count:
        details.append(answer_clause("thief-refused", count=refused_count))

    source = f"StepDecided {first_step.id}; FaultBegan and KeyChanged of {office}"
    decided_us = run.requests.step_results[first_step.id].decided_us
    return TopicStatement("key", summary, join_clauses(details), source, first_step.id, decided_us)


def _describe_key_end(run: RunFacts, office: str, stolen_us: Micros) -> Sentence:
    """Say how long the office's event key stayed valid after the theft."""
    for at_us, event in run.events.select(KeyChanged):
        if event.owner == office and event.role == KeyRole.EVENT.value and at_us >= stolen_us:
            return answer_clause("key-ended", after=round_duration(run.clock.measure(stolen_us, at_us)))
    return answer_clause("key-never-ended")


def describe_key_rotation(run: RunFacts, step: Step) -> TopicStatement | None:
    """Describe a planned key rotation. Return None if the step is none, or if it did not take effect."""
    request = run.requests.by_id.get(step.id)
    if not isinstance(step.act, RotateKey) or request is None or request.entry is None:
        return None
    if run.requests.get_step_outcome(step.id) != "committed":
        return None

    role = step.act.role.value
    office = step.act.at_office
    entry_height = request.entry.height
    for at_us, event in run.events.select(KeyChanged):
        if event.owner == office and event.role == role and event.height >= entry_height:
            summary = answer_clause("new-key", office=run.names.office(office), which=role)
            source = f"StepDecided {step.id}; KeyChanged of {office}"
            return TopicStatement("key", summary, describe_progress_since(run, at_us), source, step.id, at_us)
    return None
