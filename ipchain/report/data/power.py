"""Voting power, blocking coalitions, and the concentration of leadership in a run.

Power is computed per kind of decision from the initial constitution. Motions adopted during the run may change it.
"""

from collections.abc import Callable, Iterator
from contextlib import suppress
from fractions import Fraction
from typing import Annotated, Final

from msgspec import Meta, Struct

from ipchain.consensus.hub.core import hub_of
from ipchain.consensus.hub.settings import HubSettings
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.governance.coalitions import minimal_blocking, minimal_winning
from ipchain.governance.constitution import KINDS, Constitution, DecisionKind, electorates_over_turns
from ipchain.governance.electorate import Electorate
from ipchain.governance.errors import GameTooLarge
from ipchain.governance.game import Game, blocking_game, game_of
from ipchain.governance.power import fewest_to_decide, mean_shapley_shubik, power_of, voice_gap
from ipchain.identity.roster import Member, Membership
from ipchain.metrics.concentration import Held, blocks_proposed, held, time_led_us
from ipchain.metrics.weak_points import fewest_by_protocol, lines_of, weak_points
from ipchain.names import OfficeId
from ipchain.scenario.sections.consensus import Consensus
from ipchain.trace import BlockCommitted

_SHORT: Final = 12
"""A fraction with more digits is shown as a decimal."""


class Ratio(Struct, frozen=True):
    """A share of 1, rounded to a float, and as the exact fraction where that is short: `5/21`, else empty."""

    value: float
    exact: str


class MemberShown(Struct, frozen=True, kw_only=True):
    """One member: its votes in each chamber, its share of all votes, and its power. Nothing is above 1."""

    office: str
    votes: tuple[int, ...]
    share: Ratio
    banzhaf: Ratio
    shapley_shubik: Ratio
    prevent: Ratio
    initiate: Ratio


class Turn(Struct, frozen=True, kw_only=True):
    """One body that decides, if all members vote: under a rotating chair one for each turn, else the only one."""

    members: tuple[MemberShown, ...]
    act: Annotated[Ratio, Meta(description="share of coalitions that win")]
    alone: Annotated[tuple[str, ...], Meta(description="who can block alone")]
    dummies: Annotated[tuple[str, ...], Meta(description="who has a seat and no power")]
    dictator: str
    fewest_to_decide: int
    fewest_to_block: int
    minimal_winning: Annotated[
        tuple[tuple[int, int], ...], Meta(description="size, how many of that size; empty: not known")
    ]
    minimal_blocking: tuple[tuple[int, int], ...]
    voice_gap: Annotated[Ratio, Meta(description="largest distance of share of votes and Banzhaf index")]


class Body(Struct, frozen=True, kw_only=True):
    """Kinds of decision that are taken in the same way. `turns` is empty where the body is too large to count."""

    decisions: tuple[str, ...]
    chambers: tuple[str, ...]
    turns: tuple[Turn, ...]
    over_turns: Annotated[tuple[tuple[str, Ratio], ...], Meta(description="Shapley-Shubik over all turns, if several")]


class Shared(Struct, frozen=True, kw_only=True):
    """How something was shared among the offices; figures for reading, rounded to a float."""

    what: Annotated[str, Meta(description="votes, blocks, leading")]
    amounts: tuple[tuple[str, int], ...]
    nakamoto_half: int
    nakamoto_third: int
    largest: float
    gini: float
    hhi: float
    effective_number: float
    entropy_bits: float
    evenness: float | None


class Enough(Struct, frozen=True, kw_only=True):
    """The fewest offices needed for each action; None if not known. To `decide`, the others may stay away."""

    members: int
    quorum: int
    decide: int | None
    block: int | None
    propose: int | None
    halt: int
    rewrite: int
    others: Annotated[int, Meta(description="members that vote, but are not among the `members` that order")] = 0

    @property
    def voters(self) -> int:
        """The offices that vote on motions."""
        return self.members + self.others


class WeakSpots(Struct, frozen=True, kw_only=True):
    """Where the network can be stopped; see `ipchain.metrics.weak_points`. None: too many to look at."""

    lines: int
    articulation: tuple[str, ...]
    bridges: tuple[tuple[str, str], ...]
    alone: tuple[str, ...]
    offices: tuple[str, ...] | None
    cut: tuple[tuple[str, str], ...] | None


class PowerShown(Struct, frozen=True, kw_only=True):
    """Everything about power in this run."""

    bodies: tuple[Body, ...]
    enough: Enough
    shared: tuple[Shared, ...]
    weak: WeakSpots
    alone: Annotated[
        tuple[str, ...] | None, Meta(description="who can block alone, also of a body too large to count")
    ] = None

    @property
    def blockers(self) -> tuple[str, ...]:
        """Offices that can block some kind of decision alone, in the order of their codes."""
        counted = {office for body in self.bodies for turn in body.turns for office in turn.alone}
        return tuple(sorted(counted.union(self.alone or ())))

    @property
    def knows_blockers(self) -> bool:
        """False for a run of an earlier release whose body was too large to count."""
        return self.alone is not None or all(body.turns for body in self.bodies)


def gather_power(run: RunFacts) -> PowerShown:
    """Collect the voting power under the constitution, and the concentration in the run."""
    scenario = run.scenario
    constitution = scenario.governance.constitution
    bodies = tuple(_bodies(constitution))
    members = scenario.consensus.members
    protocol = fewest_by_protocol(scenario.consensus.model, scenario.powers)
    blocks = held(blocks_proposed(members, run.trace.only(BlockCommitted)))
    led = held(time_led_us(members, run.leadership, run.end_us))
    votes = held([(office.office, office.votes[0]) for turn in bodies[0].turns[:1] for office in turn.members])
    shared = (("votes", votes), ("blocks", blocks), ("leading", led))
    weak = weak_points(members, lines_of(members, scenario.network), protocol.quorum, _hub(scenario.consensus))
    electorates = {one for kind in KINDS for one in electorates_over_turns(constitution, kind)}
    games = [blocking_game(one) for one in electorates]
    decide = None
    with suppress(GameTooLarge):
        decide = min(map(fewest_to_decide, electorates))
    return PowerShown(
        bodies=bodies,
        enough=Enough(
            members=protocol.members,
            quorum=protocol.quorum,
            decide=decide,
            block=min(game.fewest_to_block for game in games),
            propose=None if blocks is None else blocks.nakamoto_half,
            halt=protocol.halt,
            rewrite=protocol.rewrite,
            others=len(scenario.governance.constitution.other_members),
        ),
        shared=tuple(_shared(what, found) for what, found in shared if found is not None),
        weak=WeakSpots(
            lines=len(lines_of(members, scenario.network)),
            articulation=weak.articulation,
            bridges=weak.bridges,
            alone=weak.alone,
            offices=weak.offices,
            cut=weak.lines,
        ),
        alone=tuple(sorted({office for game in games for office in game.veto_players})),
    )


def _hub(consensus: Consensus) -> OfficeId | None:
    """The office that orders everything; None where they agree with one another."""
    if not isinstance(consensus.settings, HubSettings):
        return None
    return hub_of(Membership(tuple(Member(office) for office in sorted(consensus.members))), consensus.settings)


def _bodies(constitution: Constitution) -> Iterator[Body]:
    """Kinds of decision with the same electorates, in the order of the kinds."""
    together: dict[tuple[Electorate, ...], list[DecisionKind]] = {}
    for kind in KINDS:
        together.setdefault(electorates_over_turns(constitution, kind), []).append(kind)
    for electorates, kinds in together.items():
        turns = _turns(electorates)
        several = len(electorates) > 1 and bool(turns)
        over = mean_shapley_shubik(tuple(power_of(game_of(one)) for one in electorates)) if several else ()
        yield Body(
            decisions=tuple(kinds),
            chambers=tuple(chamber.name for chamber in electorates[0].chambers),
            turns=turns,
            over_turns=tuple((office, _ratio(share)) for office, share in over),
        )


def _turns(electorates: tuple[Electorate, ...]) -> tuple[Turn, ...]:
    try:
        return tuple(_turn(electorate) for electorate in electorates)
    except GameTooLarge:
        return ()


def _turn(electorate: Electorate) -> Turn:
    game = game_of(electorate)
    power = power_of(game)
    chambers = [dict(chamber.weights) for chamber in electorate.chambers]
    all_votes = {office: sum(chamber.get(office, 0) for chamber in chambers) for office in electorate.members}
    total = sum(all_votes.values())
    return Turn(
        members=tuple(
            MemberShown(
                office=member.office,
                votes=tuple(chamber.get(member.office, 0) for chamber in chambers),
                share=_ratio(Fraction(all_votes[member.office], total)),
                banzhaf=_ratio(member.banzhaf),
                shapley_shubik=_ratio(member.shapley_shubik),
                prevent=_ratio(member.prevent),
                initiate=_ratio(member.initiate),
            )
            for member in power.members
        ),
        act=_ratio(power.act),
        alone=power.veto_players,
        dummies=power.dummies,
        dictator=power.dictator or "",
        fewest_to_decide=power.fewest_to_decide,
        fewest_to_block=power.fewest_to_block,
        minimal_winning=_sizes(minimal_winning, game),
        minimal_blocking=_sizes(minimal_blocking, game),
        voice_gap=_ratio(voice_gap(power, tuple(all_votes.items()))),
    )


def _sizes(minimal: Callable[[Game], tuple[int, ...]], game: Game) -> tuple[tuple[int, int], ...]:
    try:
        return tuple((size, count) for size, count in enumerate(minimal(game)) if count)
    except GameTooLarge:
        return ()


def _ratio(value: Fraction) -> Ratio:
    exact = str(value)
    return Ratio(float(value), exact if len(exact) <= _SHORT else "")


def _shared(what: str, found: Held) -> Shared:
    return Shared(
        what=what,
        amounts=found.amounts,
        nakamoto_half=found.nakamoto_half,
        nakamoto_third=found.nakamoto_third,
        largest=float(found.largest),
        gini=float(found.gini),
        hhi=float(found.hhi),
        effective_number=float(found.effective_number),
        entropy_bits=round(found.entropy_bits, 9),
        evenness=None if found.evenness is None else round(found.evenness, 9),
    )
