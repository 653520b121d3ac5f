"""The answer on decisions that one ledger shows another, and on a registry. It reads the trace of the ecosystem."""

from collections.abc import Iterator
from functools import partial

from ipchain.answers.effects import is_undone
from ipchain.answers.model import Statement, Tone
from ipchain.checkers.entries import TAKES_EFFECT
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.governance.errors import GameTooLarge
from ipchain.governance.fit import fit_of, offices_needed, quorum_asked, smallest_change
from ipchain.governance.motions import KIND_OF
from ipchain.metrics.following import Constitutions, tests_of
from ipchain.metrics.identities import Identities, Revocation
from ipchain.metrics.packets import Journey
from ipchain.scenario.completing.captions import purpose_of
from ipchain.scenario.describing.fit_forecast import fit_text
from ipchain.scenario.reading.figures import share_text
from ipchain.scenario.sections.following import DEFAULT_TEST
from ipchain.scenario.sections.steps import Propose, Recognise, Step
from ipchain.sentences.clauses import (
    answer_clause,
    join_clauses,
    join_with_and,
    make_literal_clause,
    reason,
    round_duration,
)
from ipchain.sentences.sentence import Sentence
from ipchain.trace import BallotTaken, HolderNamed, MotionOpened, OnLedger


def of_decision(run: RunFacts, step: Step) -> Statement:
    """Whether the receiver followed. After a refusal for too few votes, `more` says what would have helped."""
    assert isinstance(step.act, Recognise), step
    source = run.steps[step.act.source]
    assert isinstance(source.act, Propose), source
    content = source.act.content
    purpose = run.names.written(partial(purpose_of, content))
    what = {"receiver": step.ledger, "sender": source.ledger, "purpose": purpose}
    decided = run.results[step.id]
    journey = next((one for one in run.journeys if one.step == step.id), None)
    more = None
    if not decided.outcome:
        first = answer_clause("follows-waiting", **what)
    elif journey is None or decided.reason not in {"", "votes-not-enough-here"}:
        first = answer_clause("follows-refused", reason=reason(decided.reason), **what)
    else:
        counts = _counts(run, journey, step.ledger)
        key = "follows-yes" if not decided.reason else "follows-no-quorum" if "voted" in counts else "follows-too-few"
        first = answer_clause(key, **what, **counts)
        more = _remedy(run, journey, step) if key == "follows-too-few" else None
    return Statement("crossing", first, more, f"OnLedger and StepDecided of {step.id}", step.id, decided.decided_us)


def _before(run: RunFacts, moment: int | None) -> Constitutions:
    return Constitutions(run.scenario, (one for one in run.events(OnLedger) if one[0] < (moment or 0)))


def _counts(run: RunFacts, journey: Journey, receiver: str) -> dict[str, int]:
    """The offices that said yes; or those that `voted` at all, if they miss the receiver's quorum."""
    motion = journey.sent.right
    events = [(at, event.seen) for at, event in run.events(OnLedger) if at <= journey.sent_at]
    ballots = [seen.choice for _, seen in events if type(seen) is BallotTaken and seen.motion == motion]
    opened_at = next((at for at, seen in events if type(seen) is MotionOpened and seen.motion == motion), 0)
    members, then = len(_before(run, opened_at).of[journey.sender].members), _before(run, journey.taken_at)
    kind = KIND_OF[type(then.contents[motion])]
    test = tests_of(run.scenario, journey.sender, receiver).get(kind, DEFAULT_TEST)
    rule, voted = then.of[receiver].rule_for(kind), len(ballots) - ballots.count("abstain")
    if test == "own-quota" and voted < (quorum := quorum_asked(rule, members)):
        return {"voted": voted, "members": members, "needed": quorum}
    return {"yes": ballots.count("yes"), "members": members, "needed": offices_needed(test, rule, members, voted)}


def _remedy(run: RunFacts, journey: Journey, step: Step) -> Sentence | None:
    """The fit at the time of the refusal, the smallest change, and the next decision that was followed."""
    then = _before(run, journey.taken_at)
    kind = KIND_OF[type(then.contents[journey.sent.right])]
    pair = (
        then.of[journey.sender],
        then.of[step.ledger],
        kind,
        tests_of(run.scenario, journey.sender, step.ledger)[kind],
    )
    try:
        fit, remedies = fit_text(fit_of(*pair).share), smallest_change(*pair)
    except GameTooLarge:
        return None
    if remedies is None:
        return None
    quota, ledger = (remedies.raised, journey.sender) if remedies.raised else (remedies.lowered, step.ledger)
    remedy = (
        answer_clause("follows-remedy", fit=fit, quota=share_text(quota), ledger=ledger)
        if quota
        else answer_clause("follows-no-remedy", fit=fit)
    )
    later = sum(
        one.sent.kind == "decision" and one.has_effect and one.sent_at > journey.sent_at
        for one in run.journeys
        if (one.sent.link, one.sender) == (journey.sent.link, journey.sender)
    )
    return join_clauses((remedy, answer_clause("follows-later", count=later) if later else None))


def of_registry(run: RunFacts, *, holders_first: bool = False) -> Statement | None:
    """The slowest revocation, and how the spellings were resolved. None if the registry did neither."""
    fold = Identities(run.scenario, run.trace.compact)
    slowest = max(fold.revocations.values(), key=lambda one: (one.took_us is None, one.took_us), default=None)
    clauses = [slowest and _of_revocation(run, slowest), _of_holders(run, fold)]
    told = [one for one in (clauses[::-1] if holders_first else clauses) if one]
    if not told:
        return None
    more = told[1] if len(told) > 1 else None
    return Statement(
        "key",
        told[0],
        more,
        "OnLedger: KeyChanged, MembersBelieved, HolderNamed",
        at_us=slowest.at if slowest else None,
    )


def _of_revocation(run: RunFacts, one: Revocation) -> Sentence:
    office = run.names.office(one.office)
    if one.took_us is None:
        ledgers = join_with_and(make_literal_clause(f'"{name}"') for name in one.counts_on)
        first = answer_clause(
            "revoked-not-yet", office=office, ledgers=ledgers, waited=round_duration(run.end_us - one.at)
        )
    else:
        first = answer_clause(
            "revoked-everywhere",
            office=office,
            count=len({*one.for_entries, *one.for_proofs}),
            took=round_duration(one.took_us, up=True),
        )
    stands = sum(not is_undone(run, step) for step in _entered_by_thief(run, one))
    return answer_clause("revoked-but", clause=first, count=stands) if stands else first


def _entered_by_thief(run: RunFacts, one: Revocation) -> Iterator[Step]:
    for step in run.scenario.steps:
        is_theirs = step.by_thief and getattr(step.act, "at_office", None) == one.office
        stands = is_theirs and run.outcome(step.id) in TAKES_EFFECT
        if stands and one.at <= (run.results[step.id].decided_us or 0) <= (
            one.for_entries.get(step.ledger) or run.end_us
        ):
            yield step


def _corrected(run: RunFacts) -> Iterator[HolderNamed]:
    for _, event in run.events(OnLedger):
        if type(event.seen) is HolderNamed and event.seen.version and event.ledger == run.scenario.registry:
            yield event.seen


def registry_lines(run: RunFacts) -> Iterator[tuple[str, tuple[Sentence, Tone]]]:
    """Say `followed` of a decision, and the identifier that an enrolment or a correction gave."""
    seen = (event.seen for _, event in run.events(OnLedger) if event.ledger == run.scenario.registry)
    holders = {one.reference: one.holder for one in seen if type(one) is HolderNamed}
    for step in run.scenario.steps:
        if step.id in holders:
            yield step.id, (answer_clause("line-holder", number=str(holders[step.id])), "done")
        elif isinstance(step.act, Recognise) and step.act.decision_of and run.outcome(step.id) == "final":
            yield step.id, (answer_clause("line-followed"), "done")


def _of_holders(run: RunFacts, fold: Identities) -> Sentence | None:
    named, pairs = fold.named.get(run.scenario.registry, {}).values(), fold.pairs
    if not named:
        return None
    facts = {"count": len(named), "holders": len({one.party for one in named})}
    if pairs.joined == pairs.true == pairs.right:
        corrections = len({one.reference for one in _corrected(run)})
        return (
            answer_clause("holders-corrected", corrections=corrections, **facts)
            if corrections
            else answer_clause("holders-right", **facts)
        )
    return answer_clause("holders-wrong", wrong=pairs.joined - pairs.right, missed=pairs.true - pairs.right, **facts)
