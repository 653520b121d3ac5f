"""Statements on governance: motions, changes of membership, and stolen or new keys."""

from collections import Counter
from collections.abc import Iterator, Mapping
from fractions import Fraction
from functools import partial

from ipchain.answers.effects import is_undone
from ipchain.answers.faults import went_on
from ipchain.answers.model import Statement
from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.governance.amendment import amended, refounded
from ipchain.governance.constitution import electorate_of
from ipchain.governance.electorate import Electorate
from ipchain.governance.motions import KIND_OF
from ipchain.identity.purposes import KeyRole
from ipchain.metrics.motions import records_of
from ipchain.names import Height, OfficeId
from ipchain.scenario.completing.captions import purpose_of
from ipchain.scenario.sections.faults import KeyFault
from ipchain.scenario.sections.steps import Propose, RotateKey, Step
from ipchain.sentences.clauses import answer_clause, join_clauses, join_with_and, reason, round_duration
from ipchain.sentences.sentence import Sentence
from ipchain.trace import DecisionEnacted, KeyChanged, MotionOpened, Refounded


def of_load(run: RunFacts) -> Statement | None:
    """What became of a load of motions, how long that took, and who lost most often."""
    motions = run.motions_of_load
    if not motions:
        return None
    counts = Counter(motion.outcome or "open" for motion in motions)
    first = answer_clause(
        "motions-ended", total=len(motions), **{word: counts[word] for word in ("adopted", "rejected", "lapsed")}
    )
    waits = sorted((run.end_us if one.known is None else one.known) - one.due for one in motions)
    median = answer_clause("motions-median", time=round_duration(waits[(len(waits) - 1) // 2]))
    records = records_of(motions)
    shares = {office: Fraction(one.lost, one.sided) for office, one in records.items() if one.lost}
    losing = None
    if shares:
        office = max(shares, key=shares.__getitem__)
        record = records[office]
        losing = answer_clause("motions-losing", office=run.names.office(office), lost=record.lost, total=record.sided)
    more = [answer_clause("motions-open", count=counts["open"]) if counts["open"] else median, losing]
    return Statement("motion", first, join_clauses(more), "BallotTaken and MotionDecided of the motions")


def of_membership(run: RunFacts, motion: str = "") -> Statement | None:
    """Who joined and left. None unless there were several changes, with this motion among them if one is given."""
    changes = [(at, one) for at, one in _enacted(run) if one.kind in ("admit-office", "expel-office")]
    if len(changes) < 2 or motion not in ("", *(one.motion for _, one in changes)):
        return None
    gone: set[str] = set()
    clauses = []
    for _, change in changes:
        key = "expelled" if change.kind == "expel-office" else "returned" if change.concerns in gone else "joined"
        gone.add(change.concerns)
        clauses.append(answer_clause(f"member-{key}", office=run.names.office(change.concerns)))
    at, last = changes[-1]
    source = f"DecisionEnacted of {', '.join(one.motion for _, one in changes)}"
    return Statement(
        "motion", answer_clause("members", changes=join_with_and(clauses)), went_on(run, at), source, last.motion, at
    )


def fewer_liars(run: RunFacts) -> Iterator[Sentence]:
    """That the members who are left tolerate fewer dishonest offices than those at the start."""
    consensus = run.scenario.consensus
    first = set(consensus.members or run.profiles)
    members, model = set(first), MODELS[consensus.model]
    for _, change in _enacted(run):
        if change.kind == "admit-office":
            members.add(OfficeId(change.concerns))
        elif change.kind == "expel-office":
            members.discard(OfficeId(change.concerns))
    members.difference_update(run.scenario.governance.constitution.non_validators)
    if len(members) < len(first) and model.trust == "may lie" and set(run.scenario.powers) <= {0, 1}:
        before, after = model.tolerated(len(first)), model.tolerated(len(members))
        if after < before:
            yield answer_clause("fewer-liars", members=len(members), count=after, first=len(first), before=before)


def of_motion(run: RunFacts, step: Step) -> Statement | None:
    """The votes for a motion, the votes that it needed, and its result. None if the step opened no motion."""
    act, motion = step.act, run.motions.get(step.id)
    if motion is None or not isinstance(act, Propose):
        return None
    ballots, outcome = motion.choices, motion.decided.outcome if motion.decided else "open"
    electorate = electorate_for(run, act, motion.opened)
    first = answer_clause(
        f"motion-{outcome}",
        purpose=run.names.written(partial(purpose_of, act.content)),
        count=sum(choice == "yes" for choice in ballots.values()),
        offices=len(motion.opened.entitled),
        votes=join_clauses(_votes(electorate, ballots)),
    )
    vetoes = [office for office in electorate.rule.veto if ballots.get(office) == "no"]
    others = [one.decided.outcome for one in run.motions.values() if one.decided and one is not motion]
    more = None
    if vetoes and outcome == "rejected":
        more = answer_clause("motion-veto", offices=run.names.offices(vetoes))
    elif motion.enacted and motion.enacted.obstacle:
        more = answer_clause("motion-obstacle", reason=reason(motion.enacted.obstacle))
    elif motion.enacted and 0 < motion.named_block < motion.enacted.height:
        more = answer_clause("motion-block-passed", block=motion.named_block, height=motion.enacted.height)
    elif motion.enacted and run.ledger_of(step).lies_ahead(motion.named_block):
        more = answer_clause("motion-block-ahead", block=motion.named_block)
    elif others and outcome == "rejected" and (membership := of_membership(run)):
        more = membership.first
    elif others:
        more = answer_clause("motion-others", count=len(others), adopted=others.count("adopted"))
    return Statement("motion", first, more, f"BallotTaken and MotionDecided of {step.id}", step.id, motion.decided_us)


def _enacted(run: RunFacts) -> list[tuple[int, DecisionEnacted]]:
    """The decisions that came into force, in order."""
    enacted = ((one.enacted_us or 0, one.enacted) for one in run.motions.values() if one.enacted)
    return sorted((pair for pair in enacted if not pair[1].obstacle), key=lambda pair: pair[1].height)


def electorate_for(run: RunFacts, act: Propose, opened: MotionOpened) -> Electorate:
    """Who votes by which rule, under the constitution in force when the motion was opened."""
    constitution = run.scenario.governance.constitution
    changes: dict[str, tuple[Height, DecisionEnacted | Refounded]] = {
        one.motion: (one.height, one) for _, one in _enacted(run)
    }
    followed = (one for at, one in run.events(Refounded) if one.office == opened.proposer and at <= opened.opened_at)
    changes |= {one.step: (one.last_block + 1, one) for one in followed}
    for name, (height, change) in sorted(changes.items(), key=lambda item: item[1][0]):
        decided = run.steps[name].act if name in run.steps else None
        if height <= opened.height and isinstance(change, Refounded):
            constitution = refounded(constitution, change.members)
        elif height <= opened.height and isinstance(decided, Propose):
            constitution = amended(constitution, decided.content)
    return electorate_of(constitution, KIND_OF[type(act.content)], opened.opened_at)


def _votes(electorate: Electorate, ballots: Mapping[OfficeId, str]) -> Iterator[Sentence]:
    if len(ballots) < electorate.quorum:
        yield answer_clause("no-quorum", present=len(ballots), needed=electorate.quorum)
        return
    for chamber in electorate.chambers:
        yes, no = (
            sum(votes for office, votes in chamber.weights if ballots.get(office) == choice) for choice in ("yes", "no")
        )
        is_of_all = electorate.rule.quota_of == "all"
        base = chamber.total if is_of_all else yes + no
        needed = electorate.needed(chamber, base)
        if len(electorate.chambers) == 1 and is_of_all and all(votes == 1 for _, votes in chamber.weights):
            yield answer_clause("votes-by-head", needed=needed)
            continue
        votes = answer_clause("votes" if is_of_all else "votes-cast", yes=yes, base=base, needed=needed)
        yield votes if len(electorate.chambers) == 1 else answer_clause("votes-in", votes=votes, chamber=chamber.name)


def of_theft(run: RunFacts) -> Statement | None:
    """What a thief entered with an office's key, and when the key was revoked."""
    thefts = [one for one in run.faults if isinstance(one.fault.what, KeyFault) and one.fault.what.event == "stolen"]
    tried = [step for step in run.scenario.steps if step.by_thief and run.outcome(step.id)]
    if not thefts or not tried:
        return None
    entered = [step for step in tried if run.outcome(step.id) != "refused"]
    step = (entered or tried)[0]
    office = step.office
    entered, tried = ([one for one in some if one.office == office] for some in (entered, tried))
    since = next((one.from_us for one in thefts if office in one.offices), thefts[0].from_us)
    ends = (
        at
        for at, event in run.events(KeyChanged)
        if event.owner == office and event.role == KeyRole.EVENT.value and at >= since
    )
    ended = next(ends, None)
    lasted = (
        answer_clause("key-never-ended")
        if ended is None
        else answer_clause("key-ended", after=round_duration(ended - since))
    )
    if entered:
        first = answer_clause(
            "thief-entered",
            office=run.names.office(office),
            acts=join_with_and(map(run.names.act, entered)),
            lasted=lasted,
        )
    else:
        first = answer_clause("thief-failed", office=run.names.office(office), lasted=lasted)
    refused = len(tried) - len(entered)
    undone = sum(is_undone(run, one) for one in entered)
    more = join_clauses(
        (
            answer_clause("thief-undone", count=undone) if undone else None,
            answer_clause("thief-stands-too" if undone else "thief-stands", count=len(entered) - undone)
            if entered[undone:]
            else None,
            answer_clause("thief-refused", count=refused) if refused else None,
        )
    )
    source = f"StepDecided {step.id}; FaultBegan and KeyChanged of {office}"
    return Statement("key", first, more, source, step.id, run.results[step.id].decided_us)


def of_new_key(run: RunFacts, step: Step) -> Statement | None:
    """A planned change of key that was entered."""
    request = run.requests.get(step.id)
    if not isinstance(step.act, RotateKey) or request is None or request.entry is None:
        return None
    role, office, height = step.act.role.value, step.act.at_office, request.entry.height
    for at, event in run.events(KeyChanged):
        if run.outcome(step.id) == "final" and (event.owner, event.role) == (office, role) and event.height >= height:
            first = answer_clause(
                "new-key", office=run.names.office(office), which=role, entered=height, counts=event.height + 1
            )
            return Statement(
                "key", first, went_on(run, at), f"StepDecided {step.id}; KeyChanged of {office}", step.id, at
            )
    return None
