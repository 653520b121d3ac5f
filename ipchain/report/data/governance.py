"""Who votes with how many votes, by which rule, and every motion with its ballots.

Moments of motions are ledger time, which all offices share. The votes are those of the constitution at the start.

Not here: how much power the votes give (`power`).
"""

from collections.abc import Iterator
from fractions import Fraction
from typing import Annotated, Literal

from msgspec import Meta, Struct
from msgspec.structs import asdict

from ipchain.experiment.facts.run_facts import Motion, RunFacts
from ipchain.governance.constitution import Constitution, DecisionKind, electorate_of
from ipchain.governance.electorate import Electorate, Rule
from ipchain.governance.settings import Emergency, Endorse
from ipchain.metrics.motions import records_of
from ipchain.names import Micros
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.reasons import OF_VOTES

Share = tuple[int, int]
"""Numerator and denominator."""


class House(Struct, frozen=True, kw_only=True):
    """One chamber: its members, its total votes, and the votes needed if the quota is of all votes."""

    name: str
    votes: tuple[tuple[str, int], ...]
    total: Annotated[int, Meta(ge=1)]
    needed: int


class RuleShown(Struct, frozen=True, kw_only=True):
    """The rule of one kind of decision; `decision` empty: every kind that has no rule of its own."""

    decision: str
    quota: Share
    quota_of: Literal["all", "cast"]
    more_than: bool
    veto: tuple[str, ...]
    period_us: Micros
    present: Share = (0, 1)


class BallotShown(Struct, frozen=True, kw_only=True):
    """A ballot in the order of the ledger. `reason` says why one was refused; a refused one has no `choice` here."""

    voter: str
    choice: str
    height: int
    reason: str
    reason_said: LocalizedText | None


class MotionShown(Struct, frozen=True, kw_only=True):
    """A motion, its ballots, and what became of it. `outcome` empty: undecided when the run ended."""

    name: str
    kind: str
    proposer: str
    concerns: str
    height: int
    opened_at: Micros
    closes_at: Micros
    entitled: tuple[tuple[str, int], ...]
    ballots: tuple[BallotShown, ...]
    outcome: str
    decided_at: Micros | None
    early: bool
    ended: str
    in_force_from: int | None
    enacted: Annotated[bool, Meta(description="it came into force within the run")]
    obstacle: str
    obstacle_said: LocalizedText | None


class Refusal(Struct, frozen=True, kw_only=True):
    """A motion that was refused."""

    name: str
    office: str
    height: int
    reason: str
    reason_said: LocalizedText | None


class LostEntry(Struct, frozen=True, kw_only=True):
    """An entry that had taken effect, and is not on the ledger that the step `refounding` began."""

    refounding: str
    height: int
    office: str
    reference: str
    right: str


class VoterShown(Struct, frozen=True, kw_only=True):
    """One office over the motions of the load that ended. `sided` counts its yes and no ballots."""

    office: str
    bloc: str
    entitled: int
    voted: int
    sided: int
    lost: int


class Governance(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The constitution and what was decided under it."""

    model: str
    houses: tuple[House, ...]
    rules: tuple[RuleShown, ...]
    motions: tuple[MotionShown, ...]
    refused: tuple[Refusal, ...]
    endorse: Endorse = ()
    emergency: Emergency | None = None
    lost: tuple[LostEntry, ...] = ()
    voters: tuple[VoterShown, ...] = ()


def gather_governance(run: RunFacts) -> Governance:
    """The constitution at the start, and the motions of the run."""
    constitution, settings = run.scenario.governance.constitution, run.scenario.governance.settings
    blocs = run.scenario.voting.blocs if run.scenario.voting else {}
    bloc_of = {office: name for name, bloc in blocs.items() for office in bloc.offices}
    return Governance(
        voters=tuple(
            VoterShown(office=office, bloc=bloc_of.get(office, ""), **asdict(record))
            for office, record in records_of(run.motions_of_load).items()
        ),
        endorse=settings.endorse,
        emergency=settings.emergency,
        lost=tuple(
            LostEntry(refounding=step, height=one.height, office=one.signer, reference=one.reference, right=one.right)
            for step in run.held.refoundings
            for one in run.held.lost(step)
        ),
        model=run.scenario.governance.model,
        houses=tuple(_houses(_usual(constitution))),
        rules=tuple(_rules(constitution)),
        motions=tuple(_motion(run, one) for one in run.motions.values()),
        refused=tuple(
            Refusal(
                name=one.right, office=one.signer, height=one.height, reason=one.reason, reason_said=_said(one.reason)
            )
            for _, one in run.entries.values()
            if one.verb == "propose" and one.outcome == "refused"
        ),
    )


def _usual(constitution: Constitution) -> Electorate:
    """Who votes on a decision that has no rule of its own, else on the first kind."""
    ruled = {kind for kind, _ in constitution.rules}
    kinds: tuple[DecisionKind, ...] = ("change-rules", "upgrade", "admit-office", "suspend-office", "readmit-office")
    return electorate_of(constitution, next((kind for kind in kinds if kind not in ruled), kinds[0]))


def _houses(electorate: Electorate) -> Iterator[House]:
    for chamber in electorate.chambers:
        yield House(
            name=chamber.name,
            votes=chamber.weights,
            total=chamber.total,
            needed=electorate.needed(chamber, chamber.total),
        )


def _rules(constitution: Constitution) -> Iterator[RuleShown]:
    yield _rule("", constitution.default)
    for kind, rule in constitution.rules:
        yield _rule(kind, rule)


def _rule(decision: str, rule: Rule) -> RuleShown:
    return RuleShown(
        decision=decision,
        quota=_share(rule.quota),
        quota_of=rule.quota_of,
        more_than=rule.more_than,
        veto=rule.veto,
        period_us=rule.period_us,
        present=_share(rule.present),
    )


def _share(value: Fraction) -> Share:
    return value.numerator, value.denominator


def _motion(run: RunFacts, motion: Motion) -> MotionShown:
    opened, decided, enacted = motion.opened, motion.decided, motion.enacted
    obstacle = "" if enacted is None else enacted.obstacle
    return MotionShown(
        name=opened.motion,
        kind=opened.kind,
        proposer=opened.proposer,
        concerns=opened.concerns,
        height=opened.height,
        opened_at=opened.opened_at,
        closes_at=opened.closes_at,
        entitled=opened.entitled,
        ballots=tuple(
            BallotShown(
                voter=one.voter, choice=one.choice, height=one.height, reason=one.reason, reason_said=_said(one.reason)
            )
            for one in motion.ballots
        ),
        outcome="" if decided is None else decided.outcome,
        decided_at=None if decided is None else decided.decided_at,
        early=decided is not None and decided.early,
        ended="" if decided is None else decided.ended,
        in_force_from=motion.in_force_from,
        enacted=enacted is not None and not obstacle and not run.lies_ahead(motion.named_block),
        obstacle=obstacle,
        obstacle_said=_said(obstacle),
    )


def _said(code: str) -> LocalizedText | None:
    sentence = OF_VOTES.get(code)
    return None if sentence is None else sentence.stored()
