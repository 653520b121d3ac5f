"""Histories: faults in an order that a storm almost never has. Each takes the place of a storm.

Every message takes exactly one delay here. So the messages that answer each other travel in steps, and a short cut
between two steps loses exactly one of them (the heard-of model, Charron-Bost and Schiper 2009).

Not here: the consortium and its healing (`schedule.drawn_history`).
"""

from collections.abc import Callable, Sequence
from dataclasses import replace
from fractions import Fraction
from typing import Final, cast, get_args

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.consensus.tendermint.timeouts import propose_wait_us, vote_wait_us
from ipchain.experiment.generated_scenarios import filings
from ipchain.governance.constitution import Constitution, OneOfficeOneVote
from ipchain.governance.electorate import Rule
from ipchain.governance.motions import AdmitOffice, ExpelOffice
from ipchain.names import SECOND, Micros, OfficeId, RightId
from ipchain.random_streams import RandomStream
from ipchain.rights.legal_profile import Kind
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import (
    Clog,
    Crash,
    DiskFault,
    DiskTrouble,
    Fault,
    FaultDetails,
    FaultKind,
    Partition,
    Slow,
    TargetRole,
)
from ipchain.scenario.sections.governance import Governance
from ipchain.scenario.sections.steps import NewStore, Register, Step
from ipchain.search.fuzz.fault_kinds import FaultTargets, fault
from ipchain.search.fuzz.tuning import ModelName, may_be_away
from ipchain.search.fuzz.votes import ballots, proposal

History = Callable[[Scenario, RandomStream, FaultTargets], Scenario]
"""Adds faults and steps, and sets the duration. The first office stays a member and keeps its disk."""


def histories_of(model: str) -> tuple[History, ...]:
    """Those that fit a model, each as often as it is to be drawn."""
    # Tendermint leaves no round before it has heard a quorum in it, so waiting makes none fail.
    rounds = (with_late_rounds, with_late_rounds, with_rival_locks) if model == "tendermint" else (with_cut_rounds,) * 3
    is_built_in = model in get_args(ModelName)
    return (
        *(rounds if MODELS[model].trust == "may lie" else ()),
        *[with_interrupted_changes] * (is_built_in and MODELS[model].next_epoch is not None),
        *[with_lost_disk] * is_built_in,
    )


# ---- rounds that fail -----------------------------------------------------------------------------

_MOST_WAITS: Final = 8
"""Timeouts double up to this factor."""

_LATE_PERIODS: Final = 30


def with_cut_rounds(scenario: Scenario, chance: RandomStream, targets: FaultTargets) -> Scenario:
    """Twice, every office gets a filing, and round after round fails at that height."""
    faults: list[Fault] = []
    steps: list[Step] = []
    at_us, quorum = 2 * targets.pace.timeout_us, MODELS[scenario.consensus.model].quorum(len(targets.offices))
    for _ in range(2):
        steps += filings_at(scenario, targets.offices, at_us + 1, len(steps))
        at_us = _cut_rounds(faults, chance, targets, quorum, at_us) + _MOST_WAITS * targets.pace.timeout_us
    return replace(scenario, faults=tuple(faults), steps=tuple(steps), duration_us=at_us)


def _cut_rounds(faults: list[Fault], chance: RandomStream, targets: FaultTargets, quorum: int, at_us: Micros) -> Micros:
    """Messages wait until the round has timed out, and then travel for a few steps. One office hears the last step.

    The next round begins without its word, so locks of several rounds differ. The last round gets one step further,
    among a bare quorum, and its office may decide. The others then go on without it. Returns the end.
    """
    offices, timeout_us, delay_us = targets.offices, targets.pace.timeout_us, targets.pace.delay_us
    order, depth = chance.sample(offices, len(offices)), chance.choose((2, 3, 3, 3, 4))
    hearers = [order[turn % len(order)] for turn in range(chance.choose((2, 3, 3, 3, 4, 5)))]

    def under_way_us(step: int) -> Micros:
        """The messages that waited are step 1, and arrive at `at_us`."""
        return at_us + (step - 1) * delay_us - delay_us // 2

    def lose(step: int, unheard: Sequence[OfficeId], deaf: Sequence[OfficeId] = ()) -> None:
        cut = Partition(unheard=tuple(sorted(unheard)), deaf=tuple(sorted(deaf)))
        _add(faults, "partition", cut, under_way_us(step), delay_us // 4)

    for turn, hearer in enumerate(hearers):
        waits_us = min(2 << turn, _MOST_WAITS) * timeout_us + chance.between(timeout_us // 4, timeout_us)
        _add(faults, "clog", Clog(offices), at_us, waits_us)
        at_us += waits_us
        is_last = turn == len(hearers) - 1
        if turn:
            lose(1, (hearers[turn - 1],))
        if is_last and order[quorum:]:
            lose(depth, offices, order[quorum:])
        lose(depth + is_last, offices, [office for office in offices if office != hearer])
        at_us = under_way_us(depth + is_last)
    lasts_us = _MOST_WAITS * timeout_us
    _add(faults, "partition", Partition(unheard=(hearers[-1],)), at_us, lasts_us)
    return at_us + lasts_us


def with_late_rounds(scenario: Scenario, chance: RandomStream, targets: FaultTargets) -> Scenario:
    """One office gets proposals too late, so a lock needs the votes of all others. Another is heard by few or none.

    The roles change after about a round.
    """
    offices, timeout_us = targets.offices, targets.pace.timeout_us
    faults: list[Fault] = []
    at_us = 0
    for _ in range(_LATE_PERIODS):
        late, unheard, *others = chance.sample(offices, len(offices))
        lasts_us = chance.between(2 * timeout_us, 5 * timeout_us)
        if chance.happens(3, 4):
            _add(faults, "slow", Slow((late,), None, chance.between(timeout_us // 2, 2 * timeout_us)), at_us, lasts_us)
        deaf = tuple(sorted(chance.sample((late, *others), len(others) + chance.below(2))))
        _add(faults, "partition", Partition(unheard=(unheard,), deaf=deaf), at_us, lasts_us)
        at_us += lasts_us
    load = filings(Fraction(1 + SECOND // (4 * timeout_us)), offices, 0, at_us)
    return replace(scenario, faults=tuple(faults), load=(load,), duration_us=at_us)


def with_rival_locks(scenario: Scenario, chance: RandomStream, targets: FaultTargets) -> Scenario:
    """In the first rounds of the ledger two offices lock in turn, each alone. Tendermint's timeouts give the times.

    In each round the rival misses the proposal, and every other office but the one that locks misses a prevote. If the
    two propose in rounds 2 and 3, they hold different values, and each is shown a polka older than its lock.
    """
    offices, timeout_us, delay_us = targets.offices, targets.pace.timeout_us, targets.pace.delay_us
    settings = cast("TendermintSettings", scenario.consensus.settings)
    settings = replace(settings, propose_timeout_us=timeout_us, vote_timeout_us=timeout_us // 2)
    rivals = offices[2:4] if chance.happens(3, 4) else chance.sample(offices, 2)
    faults: list[Fault] = []
    at_us = 2 * timeout_us
    steps = filings_at(scenario, offices, at_us, 0)
    for round_ in range(chance.choose((3, 3, 3, 4, 7))):
        proposer, locker, rival = offices[round_ % len(offices)], rivals[round_ % 2], rivals[1 - round_ % 2]
        nil = rival if rival != proposer else next(one for one in offices if one not in rivals)
        voters = [one for one in offices if one not in {nil, proposer}]
        # The precommits wait, so that all begin the next round at the same time.
        held_us = at_us + propose_wait_us(round_, settings) + delay_us * 3 // 2
        wait_us = vote_wait_us(round_, settings)
        _add(faults, "clog", Clog(offices), held_us, 2 * wait_us)
        ends_us = held_us + 3 * wait_us
        for office in (one for one in offices if one != locker):
            missed = proposer if office == nil else next(one for one in voters if one != office)
            cut = Partition(unheard=(missed,), deaf=(office,))
            _add(faults, "partition", cut, at_us - delay_us // 4, ends_us - at_us)
        at_us = ends_us
    consensus = replace(scenario.consensus, settings=settings)
    return replace(scenario, consensus=consensus, faults=tuple(faults), steps=steps, duration_us=at_us)


def filings_at(scenario: Scenario, offices: Sequence[OfficeId], at_us: Micros, first: int) -> tuple[Step, ...]:
    """One at each office, numbered from `first`."""
    names = {office: f"round-{number}" for number, office in enumerate(offices, first)}
    acts = (Register(RightId(name), Kind.DESIGN, office, scenario.parties[0].id) for office, name in names.items())
    return tuple(Step(act.right, "register", act, at_us, None, "final", "", "", 0) for act in acts)


# ---- changes of members ---------------------------------------------------------------------------

_LEADER: Final = TargetRole("leader")

_INTERRUPTIONS: Final[tuple[tuple[FaultKind, FaultDetails], ...]] = (
    ("partition", Partition(isolate=_LEADER)),
    ("partition", Partition(unheard=_LEADER)),
    ("crash", Crash(_LEADER)),
    ("crash", Crash(TargetRole("random"))),
    ("crash", Crash(TargetRole("all"))),
)


def with_interrupted_changes(scenario: Scenario, chance: RandomStream, targets: FaultTargets) -> Scenario:
    """Offices are expelled and admitted again. Some steps after each ballot the leader is cut off, or offices restart.

    The next leader then replaces a change that is not final, or an office finds one on its disk.
    """
    offices, timeout_us, delay_us = targets.offices, targets.pace.timeout_us, targets.pace.delay_us
    faults: list[Fault] = []
    steps: list[Step] = []
    at_us = 4 * timeout_us
    for office in chance.sample(offices[1:], 2):
        for content in (ExpelOffice(office), AdmitOffice(office)):
            name = f"members-{len(steps) // 2}"
            steps.append(proposal(name, offices[0], content, at_us))
            at_us += 2 * timeout_us
            steps.append(ballots(f"{name}-ballots", name, tuple((one, "yes") for one in offices), at_us))
            at_us += chance.between(3, 8) * delay_us + delay_us // 2
            lasts_us = chance.between(timeout_us, 5 * timeout_us)
            _add(faults, *chance.choose(_INTERRUPTIONS), at_us, lasts_us)
            at_us += lasts_us + 3 * timeout_us
    rule = Rule(Fraction(1, 2), "all", more_than=True, veto=(), period_us=at_us)
    return replace(
        scenario,
        governance=Governance("one-office-one-vote", Constitution(offices, OneOfficeOneVote(), rule)),
        load=(filings(Fraction(2), offices, 0, at_us),),
        faults=tuple(faults),
        steps=tuple(steps),
        duration_us=at_us,
    )


# ---- a lost disk ----------------------------------------------------------------------------------

LOST_DISK: Final = "lost-disk"
"""The id of the fault."""

_LOSSES: Final[tuple[DiskTrouble, ...]] = ("rolled-back", "rolled-back", "lose-last-writes", "lying", "lost")


def with_lost_disk(scenario: Scenario, chance: RandomStream, targets: FaultTargets) -> Scenario:
    """One office loses what it has acknowledged. Nothing else fails, so the others remember how far it was.

    It must catch up: without a vote, or with a new store if its own is gone or the others need its vote.
    """
    offices, timeout_us, consensus = targets.offices, targets.pace.timeout_us, scenario.consensus
    office, how = chance.choose(offices[1:]), chance.choose(_LOSSES)
    begins_us, lasts_us = (chance.between(3 * timeout_us, 6 * timeout_us) for _ in range(2))
    calm_us = begins_us + lasts_us + 4 * timeout_us
    is_needed = may_be_away(consensus.settings, cast("ModelName", consensus.model), len(offices)) < 1
    renewal = Step("new-store", "new-store", NewStore(office), calm_us, None, "final", "", "", 0)
    renews = how == "lost" or is_needed or chance.happens(1, 4)
    others = tuple(one for one in offices if one != office)
    return replace(
        scenario,
        load=(filings(Fraction(1 + SECOND // timeout_us), others, 0, calm_us),),
        faults=(fault(LOST_DISK, "disk", DiskFault((office,), how), begins_us, lasts_us),),
        steps=(renewal,) * renews,
        duration_us=calm_us + 2 * SECOND * renews,
    )


def _add(faults: list[Fault], kind: FaultKind, what: FaultDetails, from_us: Micros, for_us: Micros) -> None:
    faults.append(fault(f"{kind}-{len(faults)}", kind, what, from_us, for_us))
