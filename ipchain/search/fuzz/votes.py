"""Generate motions, ballots and membership changes for random schedules.

They include invalid ones on purpose: impossible motions, and ballots that are repeated, late or cast without a vote.
Every office must judge them alike, under every kind of constitution.
"""

from dataclasses import replace
from fractions import Fraction
from typing import Final

from ipchain.governance.constitution import (
    MODEL_NAMES,
    Constitution,
    LeadOffice,
    Model,
    OneOfficeOneVote,
    RotatingChair,
    TwoChamber,
    Weighted,
)
from ipchain.governance.electorate import Chamber, Rule, one_each, votes
from ipchain.governance.motions import (
    AdmitOffice,
    ChangeRules,
    ChangeWeight,
    Content,
    ExpelOffice,
    ReadmitOffice,
    SuspendOffice,
    Upgrade,
)
from ipchain.governance.tally import CHOICES, Choice
from ipchain.identity.purposes import KeyRole
from ipchain.names import MILLISECOND, Micros, OfficeId, RightId
from ipchain.random_streams import RandomStream
from ipchain.rights.legal_profile import Kind
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.governance import Governance, with_others
from ipchain.scenario.sections.steps import Certify, Propose, Register, RotateKey, Step, Verify, Vote

_QUOTAS: Final = (Fraction(1, 3), Fraction(1, 2), Fraction(2, 3), Fraction(3, 4), Fraction(1))
_MOST_MOTIONS: Final = 6


def proposal(name: str, office: OfficeId, content: Content, at_us: Micros, open_for_us: Micros = 0) -> Step:
    """A step that proposes this; the motion is called like the step."""
    return Step(name, "propose", Propose(office, content, open_for_us), at_us, None, "final", "", "", 0)


def ballots(name: str, motion: str, cast: tuple[tuple[OfficeId, Choice], ...], at_us: Micros) -> Step:
    """A step in which these offices vote on a motion."""
    return Step(name, "vote", Vote(motion, cast), at_us, None, "final", "", "", 0)


def with_motions(scenario: Scenario, chance: RandomStream, until_us: Micros, spared: OfficeId) -> Scenario:
    """The scenario with a drawn constitution, and drawn motions and ballots before `until_us`, none against `spared`.

    Votes last up to half of that time, so that many of them end, one way or another, before it is over.
    """
    offices = scenario.consensus.members
    longest_us = until_us // 2
    steps: list[Step] = []
    for number in range(chance.between(1, _MOST_MOTIONS)):
        name = f"motion-{number}"
        at_us = chance.below(until_us)
        open_for_us = chance.between(1, longest_us // MILLISECOND) * MILLISECOND
        content = _content(chance, tuple(office for office in offices if office != spared), longest_us)
        steps.append(proposal(name, chance.choose(offices), content, at_us, open_for_us))
        for turn in range(chance.between(1, 3)):
            voters = tuple(sorted(chance.sample(offices, chance.between(1, len(offices)))))
            cast = tuple((office, _choice(chance)) for office in voters)
            # Mostly within the time, sometimes after its end.
            cast_us = at_us + chance.below(open_for_us + open_for_us // 2 + longest_us // 10)
            steps.append(ballots(f"{name}-ballots-{turn}", name, cast, min(cast_us, until_us)))
    constitution = _constitution(chance, offices, longest_us)
    governance = Governance(MODEL_NAMES[type(constitution.model)], constitution)
    return replace(scenario, governance=governance, steps=(*scenario.steps, *steps))


def _choice(chance: RandomStream) -> Choice:
    """Yes for the most part, so that something is adopted now and then."""
    return "yes" if chance.happens(3, 5) else chance.choose(CHOICES)


def _content(chance: RandomStream, offices: tuple[OfficeId, ...], longest_us: Micros) -> Content:
    roll, office = chance.below(10), chance.choose(offices)
    if roll < 3:
        return SuspendOffice(office)
    if roll < 5:
        return ReadmitOffice(office)
    if roll < 7:
        return ChangeWeight(office, chance.below(6), chance.choose(("weights", "offices", "second")))
    if roll < 8:
        quota = chance.choose(_QUOTAS)
        return ChangeRules(
            chance.choose(("", "suspend-office", "upgrade")),
            quota.numerator,
            quota.denominator,
            chance.choose(("all", "cast")),
            more_than=chance.happens(1, 3),
            veto=(office,) if chance.happens(1, 3) else (),
            period_us=chance.between(longest_us // 20, longest_us),
        )
    return Upgrade("2") if roll < 9 else AdmitOffice(OfficeId("QY"))


def _constitution(chance: RandomStream, offices: tuple[OfficeId, ...], longest_us: Micros) -> Constitution:
    """Any model under any rule that its members can meet."""
    rule = Rule(
        chance.choose(_QUOTAS),
        chance.choose(("all", "cast")),
        chance.happens(1, 4),
        chance.sample(offices, chance.choose((0, 0, 0, 1, 2))),
        chance.between(longest_us // 20, longest_us),
    )
    if rule.quota == 1:
        rule = replace(rule, more_than=False)
    model = _model(chance, offices, longest_us)
    if isinstance(model, RotatingChair):
        rule = Rule(veto=rule.veto, period_us=rule.period_us)  # the chair decides, there is no quota
    return Constitution(offices, model, rule)


def _model(chance: RandomStream, offices: tuple[OfficeId, ...], longest_us: Micros) -> Model:
    weights = votes({office: chance.between(1, 9) for office in offices})
    match chance.below(5):
        case 0:
            return OneOfficeOneVote()
        case 1:
            return Weighted(weights)
        case 2:
            return TwoChamber(Chamber("offices", one_each(offices)), Chamber("second", weights, Fraction(1, 2)))
        case 3:
            return LeadOffice(chance.choose(offices), alone=chance.happens(1, 2))
        case _:
            return RotatingChair(chance.sample(offices, chance.between(1, len(offices))), longest_us // 4)


_MOST_CHANGES: Final = 6


def with_changing_members(
    scenario: Scenario, chance: RandomStream, fewest: int, until_us: Micros, spared: OfficeId
) -> Scenario:
    """Start with at least `fewest` members, and add random membership motions before `until_us`.

    The other offices start as observers. All members vote yes, so most motions pass once a quorum is reachable.
    `spared` is a member throughout.
    """
    offices = tuple(office.code for office in scenario.offices)
    others = tuple(office for office in offices if office != spared)
    count = chance.between(min(fewest, len(offices)), len(offices))
    members = tuple(sorted((spared, *chance.sample(others, count - 1))))
    return _with_changes(scenario, chance, members, others, until_us)


def with_non_validators(
    scenario: Scenario, chance: RandomStream, count: int, until_us: Micros, spared: OfficeId
) -> Scenario:
    """Let `count` offices never order the ledger, and add membership motions as `with_changing_members` does.

    Some of them start as observers. One files and issues a certificate, and may be suspended or change a key.
    `spared` is a member throughout.
    """
    offices = tuple(office.code for office in scenario.offices)
    seatless = chance.sample(offices, count)
    validators = tuple(office for office in offices if office not in seatless)
    observers = [office for office in seatless[1:] if office != spared and chance.happens(1, 3)]
    members = tuple(office for office in offices if office not in observers)
    named = tuple(office for office in (*validators[1:], *seatless * 3) if office != spared)
    scenario = _with_changes(scenario, chance, members, named, until_us)
    steps, office = list(scenario.steps), chance.choose(seatless)
    right = RightId("certified")
    steps += (
        Step(
            right, "register", Register(right, Kind.DESIGN, office, scenario.parties[0].id), 0, None, "final", "", "", 0
        ),
        Step("issue", "certify", Certify(right, office), None, right, "final", "", "", 0),
        Step("check", "verify", Verify("issue", chance.choose(offices)), None, "issue", "final", "", "", 0),
    )
    if office != spared and chance.happens(1, 3):
        at_us = chance.below(until_us)
        steps.append(proposal("suspension", spared, SuspendOffice(office), at_us))
        steps.append(ballots("suspension-ballots", "suspension", tuple((one, "yes") for one in offices), at_us))
    if chance.happens(1, 3):
        rotation = RotateKey(office, chance.choose((KeyRole.EVENT, KeyRole.CONSENSUS)))
        steps.append(Step("new-key", "rotate-key", rotation, chance.below(until_us), None, "final", "", "", 0))
    return replace(
        scenario,
        consensus=replace(scenario.consensus, members=validators),
        governance=with_others(scenario.governance, offices, validators),
        steps=tuple(steps),
    )


def _with_changes(
    scenario: Scenario,
    chance: RandomStream,
    members: tuple[OfficeId, ...],
    named: tuple[OfficeId, ...],
    until_us: Micros,
) -> Scenario:
    """Start with these members, and move to expel or admit some of the `named`."""
    offices = tuple(office.code for office in scenario.offices)
    open_for_us = until_us // 2
    steps: list[Step] = []
    for number in range(chance.between(1, _MOST_CHANGES)):
        name, office = f"members-{number}", chance.choose(named)
        content = ExpelOffice(office) if chance.happens(1, 2) else AdmitOffice(office)
        at_us = chance.below(until_us)
        steps.append(proposal(name, chance.choose(offices), content, at_us, open_for_us))
        everybody: tuple[tuple[OfficeId, Choice], ...] = tuple((one, "yes") for one in offices)
        steps.append(ballots(f"{name}-ballots", name, everybody, min(at_us + chance.below(until_us // 4), until_us)))
    constitution = Constitution(
        members,
        OneOfficeOneVote(),
        Rule(Fraction(1, 2), "all", more_than=True, veto=(), period_us=open_for_us),
        observers=tuple(office for office in offices if office not in members),
    )
    return replace(
        scenario,
        consensus=replace(scenario.consensus, members=members),
        governance=Governance("one-office-one-vote", constitution),
        steps=(*scenario.steps, *steps),
    )


def least_members(scenario: Scenario) -> int:
    """The smallest membership if all motions are adopted."""
    return len(set(scenario.consensus.members) - set(_expulsions(scenario).values()))


def without_expulsions(scenario: Scenario) -> Scenario:
    """The scenario without expulsion motions and their ballots."""
    moved = _expulsions(scenario)
    kept = tuple(
        step
        for step in scenario.steps
        if step.id not in moved and not (isinstance(step.act, Vote) and step.act.proposal in moved)
    )
    return replace(scenario, steps=kept)


def _expulsions(scenario: Scenario) -> dict[str, OfficeId]:
    """The office to expel, by the step that proposes it."""
    return {
        step.id: step.act.content.office
        for step in scenario.steps
        if isinstance(step.act, Propose) and isinstance(step.act.content, ExpelOffice)
    }
