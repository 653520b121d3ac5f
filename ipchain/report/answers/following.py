"""Describes governance and identity across several ledgers.

One ledger can present a decision to another, which follows it if the votes pass its own test. A ledger that serves as
the registry revokes keys for all ledgers, and gives the spellings of a holder's name one identifier.

A "constitution" is a ledger's members and voting rules. A "quota" is the share of votes that a motion needs. A decision
travels as a packet, whose `PacketJourney` has the times of its sending and receipt. The "fit" of two constitutions
is the share of the sender's winning coalitions that also pass the receiver's test.
"""

from collections.abc import Iterator
from functools import partial

from ipchain.analysis.checkers.entries import EFFECTIVE_OUTCOMES
from ipchain.analysis.metrics.following import ConstitutionTracker, find_following_tests
from ipchain.analysis.metrics.identities import IdentityMetrics, RevocationProgress
from ipchain.analysis.metrics.packets import PacketJourney
from ipchain.foundation.trace import BallotTaken, HolderNamed, MotionOpened, OnLedger
from ipchain.governance.errors import GameTooLarge
from ipchain.governance.fit import compute_fit, compute_required_quorum, count_offices_needed, find_remedies
from ipchain.governance.motions import KIND_OF
from ipchain.report.answers.effects import is_assignment_undone
from ipchain.report.answers.model import Tone, TopicStatement
from ipchain.report.answers.tags import Tag
from ipchain.scenario.completing.captions import describe_motion
from ipchain.scenario.describing.fit_forecast import format_fit
from ipchain.scenario.reading.figures import format_exact_share
from ipchain.scenario.sections.following import DEFAULT_TEST
from ipchain.scenario.sections.steps import Propose, Recognise, Step
from ipchain.sentences.clauses import (
    answer_clause,
    describe_reason_code,
    join_clauses,
    join_with_and,
    make_literal_clause,
    round_duration,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def describe_followed_decision(run: RunFacts, step: Step) -> TopicStatement:
    """Say whether the receiving ledger followed the decision, and what would have helped if it had too few votes."""
    assert isinstance(step.act, Recognise), step
    proposal = run.steps[step.act.source]
    assert isinstance(proposal.act, Propose), proposal
    purpose = run.names.build_localized_text(partial(describe_motion, proposal.act.content))
    arguments = {"receiver": step.ledger, "sender": proposal.ledger, "purpose": purpose}
    result = run.requests.step_results[step.id]
    journey = next((candidate for candidate in run.requests.packet_journeys if candidate.step_id == step.id), None)

    remedy = None
    if not result.outcome:
        summary = answer_clause("follows-waiting", **arguments)
    elif journey is None or result.reason not in {"", "votes-not-enough-here"}:
        summary = answer_clause("follows-refused", reason=describe_reason_code(result.reason), **arguments)
    else:
        counts = _count_votes(run, journey, step.ledger)
        if not result.reason:
            summary = answer_clause("follows-yes", **arguments, **counts)
        elif "voted" in counts:  # the turnout missed the receiver's quorum
            summary = answer_clause("follows-no-quorum", **arguments, **counts)
        else:
            summary = answer_clause("follows-too-few", office=run.names.office(step.office), **arguments, **counts)
            remedy = _describe_remedy(run, journey, step)
    return TopicStatement(
        "crossing", summary, remedy, f"OnLedger and StepDecided of {step.id}", step.id, result.decided_us
    )


def _find_constitutions_before(run: RunFacts, until_us: int | None) -> ConstitutionTracker:
    """Find each ledger's constitution just before this time. None gives those at the start of the run."""
    earlier_events = ((at_us, event) for at_us, event in run.events.select(OnLedger) if at_us < (until_us or 0))
    return ConstitutionTracker(run.scenario, earlier_events)


def _count_votes(run: RunFacts, journey: PacketJourney, receiver: str) -> dict[str, int]:
    """Count the `yes` votes, the sender's `members`, and the votes `needed` by the receiver.

    If the turnout misses the receiver's quorum, give it as `voted` in place of `yes`; `needed` is then the quorum.
    """
    motion = journey.sent.right  # the packet of a decision has the motion's id in this field
    events = [(at_us, event.seen) for at_us, event in run.events.select(OnLedger) if at_us <= journey.sent_at]
    ballots = [event.choice for _, event in events if type(event) is BallotTaken and event.motion == motion]
    turnout = len(ballots) - ballots.count("abstain")
    opened_us = next((at_us for at_us, event in events if type(event) is MotionOpened and event.motion == motion), 0)
    member_count = len(_find_constitutions_before(run, opened_us).by_ledger[journey.sender].members)

    constitutions = _find_constitutions_before(run, journey.received_at)
    kind = KIND_OF[type(constitutions.motion_contents[motion])]
    test = find_following_tests(run.scenario, journey.sender, receiver).get(kind, DEFAULT_TEST)
    rule = constitutions.by_ledger[receiver].rule_for(kind)

    if test == "own-quota":
        quorum = compute_required_quorum(rule, member_count)
        if turnout < quorum:
            return {"voted": turnout, "members": member_count, "needed": quorum}
    needed = count_offices_needed(test, rule, member_count, turnout)
    return {"yes": ballots.count("yes"), "members": member_count, "needed": needed}


def _describe_remedy(run: RunFacts, journey: PacketJourney, step: Step) -> Sentence | None:
    """Say how well the two constitutions fitted at the refusal, and which change of a quota would make them fit.

    Add how many later decisions were followed. Return None if the fit or the change cannot be computed.
    """
    constitutions = _find_constitutions_before(run, journey.received_at)
    kind = KIND_OF[type(constitutions.motion_contents[journey.sent.right])]
    sender = constitutions.by_ledger[journey.sender]
    receiver = constitutions.by_ledger[step.ledger]
    test = find_following_tests(run.scenario, journey.sender, step.ledger)[kind]
    try:
        fit = format_fit(compute_fit(sender, receiver, kind, test).share)
        quotas = find_remedies(sender, receiver, kind, test)
    except GameTooLarge:
        return None
    if quotas is None:
        return None

    if quota := quotas.raised_sender_quota or quotas.lowered_receiver_quota:
        ledger = journey.sender if quotas.raised_sender_quota else step.ledger
        remedy = answer_clause(
            "follows-remedy", fit=fit, quota=format_exact_share(quota), ledger=ledger, tags=Tag.TECHNICAL
        )
    else:
        remedy = answer_clause("follows-no-remedy", fit=fit, tags=Tag.TECHNICAL)

    followed_later = sum(
        later.sent.kind == "decision" and later.has_effect and later.sent_at > journey.sent_at
        for later in run.requests.packet_journeys
        if later.sent.link == journey.sent.link and later.sender == journey.sender
    )
    return join_clauses((remedy, answer_clause("follows-later", count=followed_later) if followed_later else None))


def describe_registry(run: RunFacts, *, holders_first: bool = False) -> TopicStatement | None:
    """Describe the slowest key revocation, and how holders' names were resolved. None if the registry did neither."""
    identities = IdentityMetrics(run.scenario, run.trace.compact)
    # A revocation that is still incomplete counts as the slowest.
    slowest = max(
        identities.revocations.values(),
        key=lambda revocation: (revocation.duration_us is None, revocation.duration_us),
        default=None,
    )

    clauses = []
    if slowest:
        clauses.append(_describe_revocation(run, slowest))
    if holders_clause := _describe_holders(run, identities):
        clauses.append(holders_clause)
    if not clauses:
        return None
    if holders_first:
        clauses.reverse()

    detail = clauses[1] if len(clauses) > 1 else None
    source = "OnLedger: KeyChanged, MembersBelieved, HolderNamed"
    return TopicStatement("key", clauses[0], detail, source, at_us=slowest.revoked_at if slowest else None)


def _describe_revocation(run: RunFacts, revocation: RevocationProgress) -> Sentence:
    """Say how long a revoked key stayed valid, and how many entries made with it by a thief still stand."""
    office = run.names.office(revocation.office)
    if revocation.duration_us is None:
        ledgers = join_with_and(make_literal_clause(f'"{ledger}"') for ledger in revocation.accepting_ledgers)
        waited_us = round_duration(run.clock.measure(revocation.revoked_at, run.end_us))
        clause = answer_clause("revoked-not-yet", office=office, ledgers=ledgers, waited=waited_us)
    else:
        clause = answer_clause(
            "revoked-everywhere",
            office=office,
            count=len({*revocation.entry_cutoffs, *revocation.proof_cutoffs}),
            took=round_duration(revocation.duration_us),
        )

    standing_entries = sum(not is_assignment_undone(run, step) for step in _find_steps_by_thief(run, revocation))
    return answer_clause("revoked-but", clause=clause, count=standing_entries) if standing_entries else clause


def _find_steps_by_thief(run: RunFacts, revocation: RevocationProgress) -> Iterator[Step]:
    """Yield the thief's steps that took effect after the revocation, but before it reached their ledger."""
    for step in run.scenario.steps:
        uses_revoked_key = step.by_thief and getattr(step.act, "at_office", None) == revocation.office
        if not uses_revoked_key or run.requests.get_step_outcome(step.id) not in EFFECTIVE_OUTCOMES:
            continue
        decided_us = run.requests.step_results[step.id].decided_us or 0
        valid_until_us = revocation.entry_cutoffs.get(step.ledger) or run.end_us
        if revocation.revoked_at <= decided_us <= valid_until_us:
            yield step


def _find_corrections(run: RunFacts) -> Iterator[HolderNamed]:
    for _, event in run.events.select(OnLedger):
        if type(event.seen) is HolderNamed and event.seen.version and event.ledger == run.scenario.registry:
            yield event.seen


def describe_registry_steps(run: RunFacts) -> Iterator[tuple[str, tuple[Sentence, Tone]]]:
    """Yield (step id, (line, tone)) for the steps whose usual result line is replaced.

    The enrolment or correction of a holder shows the holder's identifier, and a recognised decision shows `followed`.
    """
    registry_events = (event.seen for _, event in run.events.select(OnLedger) if event.ledger == run.scenario.registry)
    holder_by_step = {event.reference: event.holder for event in registry_events if type(event) is HolderNamed}
    for step in run.scenario.steps:
        if step.id in holder_by_step:
            yield step.id, (answer_clause("line-holder", number=str(holder_by_step[step.id])), "done")
        elif (
            isinstance(step.act, Recognise)
            and step.act.decision_of
            and run.requests.get_step_outcome(step.id) == "committed"
        ):
            yield step.id, (answer_clause("line-followed"), "done")


def _describe_holders(run: RunFacts, identities: IdentityMetrics) -> Sentence | None:
    """Say whether the registry linked every spelling to its true holder. None if no name was enrolled."""
    records = identities.holder_identifiers.get(run.scenario.registry, {}).values()
    if not records:
        return None
    arguments = {"count": len(records), "holders": len({record.party for record in records})}

    # Pairs of spellings: `joined` by the registry, `true` if they name one holder, and `correct` if both.
    pairs = identities.linkage_pairs
    false_matches = pairs.joined_count - pairs.correct_count
    missed_matches = pairs.true_count - pairs.correct_count
    if false_matches or missed_matches:
        return answer_clause("holders-wrong", wrong=false_matches, missed=missed_matches, **arguments)

    correction_count = len({correction.reference for correction in _find_corrections(run)})
    if correction_count:
        return answer_clause("holders-corrected", corrections=correction_count, tags=Tag.TECHNICAL, **arguments)
    return answer_clause("holders-right", tags=Tag.TECHNICAL, **arguments)
