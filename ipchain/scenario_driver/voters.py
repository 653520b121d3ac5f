"""Proposes a load of motions, and hands in the ballots of the voters.

Each office and each bloc has a random stream of its own for each motion, and always draws the same numbers from it. So
all cells of a comparison see the same motions, and an office that votes at one turnout votes at every higher one.
An office that is down or cut off votes when it learns of a motion, if that is still open.
"""

from collections.abc import Callable, Iterator
from fractions import Fraction
from functools import partial
from typing import Final

from msgspec import Struct

from ipchain.governance.motions import Ballot, Motion, Upgrade
from ipchain.governance.tally import CHOICES
from ipchain.names import Micros, OfficeId
from ipchain.plugins.mistakes import call_plugin, make_plugin_error
from ipchain.random_streams import RandomStream
from ipchain.scenario.sections.voters import DRAWN, PREFIX, Voting
from ipchain.scenario_driver.distributions import UNIT, exponential_at
from ipchain.scenario_driver.host import DriverHost
from ipchain.scenario_driver.load import LOAD_MODELS, LoadContext, Submit
from ipchain.structs import replaceable
from ipchain.trace import Event, Listeners, MotionOpened, Requested


@replaceable
class VoterContext(Struct, frozen=True):
    """What a voter knows: one motion at one office, and that office's settings.

    `number` counts the motions from 1. `line` is the choice of the office's bloc; empty without one.
    """

    office: OfficeId
    number: int
    proposer: OfficeId
    open_for_us: Micros
    turnout: Fraction
    delay_us: Micros
    support: Fraction
    abstain: Fraction
    bloc: str
    line: str
    cohesion: Fraction
    random: RandomStream


@replaceable
class Vote(Struct, frozen=True):
    """`yes`, `no` or `abstain`, handed in so long after the office has learnt of the motion."""

    choice: str
    delay_us: Micros = 0


VoterModel = Callable[[VoterContext], Vote | str | None]
"""Gives a vote, or only its choice, or None to stay away."""


def drawn_vote(motion: VoterContext) -> Vote | None:
    """Turnout, delay and choice by the office's chances."""
    chances = (motion.turnout, motion.abstain, motion.cohesion, motion.support)
    votes, abstains, follows, agrees = [_happens(chance, motion.random) for chance in chances]
    own = "yes" if agrees else "no"
    choice = "abstain" if abstains else motion.line if motion.line and follows else own
    return Vote(choice, motion.delay_us * exponential_at(motion.random.one16()) // UNIT) if votes else None


def _happens(chance: Fraction, stream: RandomStream) -> bool:
    """One draw, whatever the chance."""
    return stream.one32() * chance.denominator < chance.numerator << 32


class Voters:
    """The proposers and voters of one run."""

    def __init__(self, world: DriverHost, voting: Voting, submit: Submit) -> None:
        self._world = world
        self._voting = voting
        self._submit = submit
        self._blocs = {office: name for name, bloc in voting.blocs.items() for office in bloc.offices}
        plugins = {voter.model: world.scenario.plugin(voter.model) for voter in voting.voters.values()}
        self._models: dict[str, VoterModel] = {name: one.code() for name, one in plugins.items() if one}
        self._models[DRAWN] = drawn_vote
        self._asked: set[tuple[str, OfficeId]] = set()
        self.listeners: Final[Listeners] = {MotionOpened: (self._opened,)}

    def plan(self) -> None:
        """Plan the first motion; each plans the next."""
        load, stream = self._voting.motions, RandomStream(self._world.scenario.seed, "motions")
        context = LoadContext("motions", load.at_offices[0], "", load.rate, load.from_us, load.until_us, stream)
        self._plan(1, (due for due in LOAD_MODELS[load.model](context) if isinstance(due, int)))

    def _plan(self, number: int, arrivals: Iterator[Micros]) -> None:
        load, due = self._voting.motions, next(arrivals)

        def propose(now: Micros) -> None:
            name, office = f"{PREFIX}{number}", load.at_offices[(number - 1) % len(load.at_offices)]
            self._world.record(now, Requested(name, False, office, "propose", name, due))
            self._submit(now, office, name, Motion(name, Upgrade(f"motion {number}")))
            self._plan(number + 1, arrivals)

        if due < load.until_us:
            self._world.at(due, propose)

    def _opened(self, now: Micros, event: Event) -> None:
        assert isinstance(event, MotionOpened)
        asked = (event.motion, event.office)
        if not event.motion.startswith(PREFIX) or event.office not in dict(event.entitled) or asked in self._asked:
            return
        self._asked.add(asked)
        vote = self._vote_on(event)
        if vote is not None and max(now, event.opened_at) + vote.delay_us < event.closes_at:
            due = now + vote.delay_us
            self._world.at(due, partial(self._cast, event.office, Ballot(event.motion, vote.choice), due))

    def _cast(self, office: OfficeId, ballot: Ballot, due: Micros, now: Micros) -> None:
        reference = f"{ballot.motion}/{office}"
        self._world.record(now, Requested(reference, False, office, "vote", ballot.motion, due))
        self._submit(now, office, reference, ballot)

    def _vote_on(self, opened: MotionOpened) -> Vote | None:
        """Ask the office's voter. Raises PluginError."""
        office, seed = opened.office, self._world.scenario.seed
        voter, name = self._voting.voters[office], self._blocs.get(office, "")
        line, cohesion = "", Fraction(0)
        if bloc := self._voting.blocs.get(name):
            agrees = _happens(bloc.support, RandomStream(seed, f"bloc:{opened.motion}:{name}"))
            line, cohesion = "yes" if agrees else "no", bloc.cohesion
        context = VoterContext(
            office=office,
            number=int(opened.motion.removeprefix(PREFIX)),
            proposer=opened.proposer,
            open_for_us=opened.closes_at - opened.opened_at,
            turnout=voter.turnout,
            delay_us=voter.delay_us,
            support=voter.support,
            abstain=voter.abstain,
            bloc=name,
            line=line,
            cohesion=cohesion,
            random=RandomStream(seed, f"voter:{opened.motion}:{office}"),
        )
        model = self._models[voter.model]
        given = call_plugin(voter.model, model, context)
        vote = Vote(given) if isinstance(given, str) else given
        if vote is None or (
            isinstance(vote, Vote) and vote.choice in CHOICES and type(vote.delay_us) is int and vote.delay_us >= 0
        ):
            return vote
        what = f"it gave {given!r:.60}; give 'yes', 'no', 'abstain', None, or a Vote with a delay in whole microseconds"
        raise make_plugin_error(voter.model, what, model)
