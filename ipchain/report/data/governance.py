"""Collects the governance data of a run's report: voting weights, decision rules, and every motion with its ballots.

The times of motions are in ledger time, which all offices share. The weights are those of the initial constitution.
The module `power` computes the voting power that these weights give.
"""

from collections.abc import Iterator
from datetime import date, timedelta
from fractions import Fraction
from typing import Annotated, Literal

from msgspec import Meta, Struct, field
from msgspec.structs import asdict

from ipchain.analysis.metrics.motions import build_voting_records
from ipchain.foundation.names import DAY, Micros
from ipchain.foundation.trace import ConstitutionChanged
from ipchain.governance.constitution import Constitution, DecisionKind, build_electorate
from ipchain.governance.electorate import Electorate, Rule
from ipchain.governance.settings import Emergency, EndorsementPolicy
from ipchain.report.answers.vote_counts import count_votes
from ipchain.report.answers.vote_model import VoteCount
from ipchain.report.timeline.decisions import describe_changes, find_last_day
from ipchain.scenario.sections.steps import Propose
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.reasons import VOTE_REASONS
from ipchain.simulator.facts.records import Motion
from ipchain.simulator.facts.run_facts import RunFacts

Share = tuple[int, int]
"""Numerator and denominator."""


class ChamberData(Struct, frozen=True, kw_only=True):
    """One chamber: each member's votes, their total, and the votes `needed` if the quota is a share of all votes."""

    name: str
    votes: tuple[tuple[str, int], ...]
    total: Annotated[int, Meta(ge=1)]
    needed: int


class RuleData(Struct, frozen=True, kw_only=True):
    """The voting rule for one kind of decision. An empty `decision` marks the default rule.

    A motion needs the share `quota` of all votes or of those cast; with `more_than`, it must exceed that share.
    """

    decision: str
    quota: Share
    quota_of: Literal["all", "cast"]
    more_than: bool
    veto: tuple[str, ...]
    period_us: Micros
    quorum: Share = field(name="present", default=(0, 1))
    min_period_us: Micros = 0


class BallotData(Struct, frozen=True, kw_only=True):
    """One ballot. A refused ballot has no `choice`, but a `reason` code and its description."""

    voter: str
    choice: str
    height: int
    reason: str
    reason_text: LocalizedText | None = field(name="reason_said")


class MotionData(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """A motion, its ballots in ledger order, and its outcome, which is empty if the run ended before the decision.

    - `opened_at`, `closes_at`, `decided_at`: in ledger time, which all offices share, not in simulated time.
    - `opened_on`, `closes_on`, `decided_on`: the same as legal dates. They are given only if the scenario moves the
      calendar forward in jumps, because the dates then do not follow from ledger time.
    - `entitled`: each voter's weight.
    - `leavers`: the voters that left during the vote, and do not count.
    - `ended`: what ended the vote: `ballots` or `time`.
    - `early`: whether ballots ended the vote before its deadline.
    - `in_force_from`: the block height from which an adopted motion applies.
    - `in_force_on`: the date for which the motion had to wait, if it names one.
    - `obstacle`: the code of the reason why an adopted motion could not be enacted.
    """

    name: str
    kind: str
    proposer: str
    concerns: str
    height: int
    opened_at: Micros
    closes_at: Micros
    entitled: tuple[tuple[str, int], ...]
    ballots: tuple[BallotData, ...]
    outcome: str
    decided_at: Micros | None
    early: bool
    ended: str
    in_force_from: int | None
    enacted: Annotated[bool, Meta(description="it came into force within the run")]
    obstacle: str
    obstacle_text: LocalizedText | None = field(name="obstacle_said")
    opened_on: date | None = None
    closes_on: date | None = None
    decided_on: date | None = None
    in_force_on: date | None = None
    leavers: tuple[str, ...] = ()
    changes_text: LocalizedText | None = field(name="changes_said", default=None)
    count: Annotated[VoteCount | None, Meta(description="absent for a generated motion")] = None


class NoticeData(Struct, frozen=True, kw_only=True):
    """A notice of withdrawal, whose period ends at the ledger time `due_at`, on `last_day` if there are dates.

    `in_force_from` is the first block without the office. It is None until then, and after an obstacle.
    """

    name: str
    office: str
    height: int
    due_at: Micros
    last_day: date | None
    in_force_from: int | None
    obstacle_text: LocalizedText | None = field(name="obstacle_said")


class RefusedMotion(Struct, frozen=True, kw_only=True):
    """A motion or notice that was refused."""

    name: str
    office: str
    height: int
    reason: str
    reason_text: LocalizedText | None = field(name="reason_said")


class LostEntry(Struct, frozen=True, kw_only=True):
    """An entry that had taken effect, but was lost when offices began a new ledger under the emergency clause.

    `refounding` is the id of the step that began the new ledger.
    """

    refounding: str
    height: int
    office: str
    reference: str
    right: str


class VoterData(Struct, frozen=True, kw_only=True):
    """The voting record of one office, over the generated motions that have an outcome.

    - `bloc`: the office's voting bloc; empty if it has none.
    - `entitled`: the motions on which it could vote.
    - `voted`: those on which it cast a ballot.
    - `sided`: those on which it voted yes or no.
    - `lost`: those on which it voted no and the motion was adopted, or yes and it was not.
    """

    office: str
    bloc: str
    entitled: int
    voted: int
    sided: int
    lost: int


class GovernanceData(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The constitution and what was decided under it."""

    model: str
    chambers: tuple[ChamberData, ...] = field(name="houses")
    rules: tuple[RuleData, ...]
    motions: tuple[MotionData, ...]
    refused: tuple[RefusedMotion, ...]
    endorse: EndorsementPolicy = ()
    emergency: Emergency | None = None
    lost_entries: tuple[LostEntry, ...] = field(name="lost", default=())
    voters: tuple[VoterData, ...] = ()
    notice_us: Micros = 0
    notices: tuple[NoticeData, ...] = ()


def gather_governance(run: RunFacts) -> GovernanceData:
    """Collect the initial constitution and the motions of the run."""
    governance = run.scenario.governance
    changes = {change.motion: change for _, change in run.events.select(ConstitutionChanged)}
    return GovernanceData(
        notice_us=governance.constitution.default.notice_us,
        notices=tuple(_list_notices(run)),
        voters=tuple(_list_voters(run)),
        endorse=governance.settings.endorse,
        emergency=governance.settings.emergency,
        lost_entries=tuple(_list_lost_entries(run)),
        model=governance.model,
        chambers=tuple(_list_chambers(_find_default_electorate(governance.constitution))),
        rules=tuple(_list_rules(governance.constitution)),
        motions=tuple(_convert_motion(run, motion, changes.get(name)) for name, motion in run.motions.by_id.items()),
        refused=tuple(_list_refused_motions(run)),
    )


def _list_notices(run: RunFacts) -> Iterator[NoticeData]:
    for name, notice in run.motions.notices.items():
        _, enactment = run.motions.enacted_decisions.get(name, (0, None))
        yield NoticeData(
            name=name,
            office=notice.concerns,
            height=notice.height,
            due_at=notice.due_at,
            last_day=find_last_day(notice.due_at, run.scenario),
            in_force_from=enactment.height if enactment and not enactment.obstacle else None,
            obstacle_text=_describe_reason(enactment.obstacle) if enactment else None,
        )


def _list_voters(run: RunFacts) -> Iterator[VoterData]:
    blocs = run.scenario.voting.blocs if run.scenario.voting else {}
    bloc_by_office = {office: name for name, bloc in blocs.items() for office in bloc.offices}
    for office, record in build_voting_records(run.motions.generated).items():
        yield VoterData(office=office, bloc=bloc_by_office.get(office, ""), **asdict(record))


def _list_lost_entries(run: RunFacts) -> Iterator[LostEntry]:
    for step in run.history.refounding_history.refoundings:
        for entry in run.history.refounding_history.list_lost_entries(step):
            yield LostEntry(
                refounding=step, height=entry.height, office=entry.signer, reference=entry.reference, right=entry.right
            )


def _list_refused_motions(run: RunFacts) -> Iterator[RefusedMotion]:
    for _, entry in run.requests.entries.values():
        if entry.verb in {"propose", "withdraw"} and entry.outcome == "refused":
            yield RefusedMotion(
                name=entry.right,
                office=entry.signer,
                height=entry.height,
                reason=entry.reason,
                reason_text=_describe_reason(entry.reason),
            )


def _find_default_electorate(constitution: Constitution) -> Electorate:
    """Find who votes on a decision that has no rule of its own. If all listed kinds have one, use the first kind."""
    kinds_with_rule = {kind for kind, _ in constitution.rules}
    kinds: tuple[DecisionKind, ...] = ("change-rules", "upgrade", "admit-office", "suspend-office", "readmit-office")
    ordinary_kind = next((kind for kind in kinds if kind not in kinds_with_rule), kinds[0])
    return build_electorate(constitution, ordinary_kind)


def _list_chambers(electorate: Electorate) -> Iterator[ChamberData]:
    for chamber in electorate.chambers:
        yield ChamberData(
            name=chamber.name,
            votes=chamber.weights,
            total=chamber.total,
            needed=electorate.count_needed_votes(chamber, chamber.total),
        )


def _list_rules(constitution: Constitution) -> Iterator[RuleData]:
    yield _convert_rule("", constitution.default)
    for kind, rule in constitution.rules:
        yield _convert_rule(kind, rule)


def _convert_rule(decision: str, rule: Rule) -> RuleData:
    return RuleData(
        decision=decision,
        quota=_to_share(rule.quota),
        quota_of=rule.quota_of,
        more_than=rule.more_than,
        veto=rule.veto,
        period_us=rule.period_us,
        quorum=_to_share(rule.participation_quorum),
        min_period_us=rule.min_period_us,
    )


def _to_share(value: Fraction) -> Share:
    return value.numerator, value.denominator


def _convert_motion(run: RunFacts, motion: Motion, change: ConstitutionChanged | None) -> MotionData:
    opening = motion.opened
    decision = motion.decided
    enactment = motion.enacted
    obstacle = "" if enactment is None else enactment.obstacle
    opened_on, closes_on, decided_on = _find_days(run, motion)
    changes = describe_changes(change, run.scenario, run.names) if change else None
    proposal = run.steps[opening.motion].act if motion.is_scheduled else None
    return MotionData(
        name=opening.motion,
        kind=opening.kind,
        proposer=opening.proposer,
        concerns=opening.concerns,
        height=opening.height,
        opened_at=opening.opened_at,
        closes_at=opening.closes_at,
        entitled=opening.entitled,
        ballots=tuple(
            BallotData(
                voter=ballot.voter,
                choice=ballot.choice,
                height=ballot.height,
                reason=ballot.reason,
                reason_text=_describe_reason(ballot.reason),
            )
            for ballot in motion.ballots
        ),
        outcome="" if decision is None else decision.outcome,
        decided_at=None if decision is None else decision.decided_at,
        early=decision is not None and decision.early,
        ended="" if decision is None else decision.ended,
        in_force_from=motion.in_force_from,
        enacted=enactment is not None and not obstacle and not run.history.is_future_height(motion.requested_height),
        obstacle=obstacle,
        obstacle_text=_describe_reason(obstacle),
        opened_on=opened_on,
        closes_on=closes_on,
        decided_on=decided_on,
        in_force_on=proposal.in_force_from if isinstance(proposal, Propose) else None,
        leavers=motion.leavers,
        changes_text=changes.localize() if changes else None,
        count=count_votes(run, run.steps[opening.motion]) if opening.motion in run.steps else None,
    )


def _find_days(run: RunFacts, motion: Motion) -> tuple[date | None, date | None, date | None]:
    """Find the legal dates of a motion's opening, deadline and decision.

    All three are None unless jumps of the calendar count towards voting periods, and a step proposed the motion.
    The last is also None while the motion is undecided.
    """
    opening = motion.opened
    voting_days = run.voting_days
    if not voting_days.jumps or opening.motion not in run.steps:
        return None, None, None
    opened_on = run.requests.find_day_of_entry(opening.motion)
    if opened_on is None:
        return None, None, None
    last_moment = opening.closes_at - 1  # a period that ends at midnight ends on its last day
    if motion.decided is None or motion.decided_us is None:
        return opened_on, opened_on + timedelta(days=last_moment // DAY - opening.opened_at // DAY), None

    decided_at = min(motion.decided.decided_at, last_moment)
    decided_on = voting_days.find_day(decided_at, motion.decided_us, run.calendar.date_at(motion.decided_us))
    return opened_on, decided_on + timedelta(days=last_moment // DAY - decided_at // DAY), decided_on


def _describe_reason(code: str) -> LocalizedText | None:
    """Describe a governance reason code in every language. Return None for an empty or unknown code."""
    sentence = VOTE_REASONS.get(code)
    return None if sentence is None else sentence.localize()
