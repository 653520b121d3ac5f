"""The random draws behind generated voters: whether an office votes on a motion, and which result it prefers.

Each office and each bloc has a random stream of its own for each motion, and always draws the same numbers from it. So
all cells of a comparison see the same motions, and an office that votes at one turnout votes at every higher one.
The draws depend only on the scenario, so a metric can repeat them for the offices that cast no ballot.
"""

from fractions import Fraction
from typing import NamedTuple

from ipchain.foundation.names import OfficeId
from ipchain.foundation.random_streams import RandomStream
from ipchain.scenario.sections.voters import RANDOM_VOTER_MODEL, Voting


class BlocPosition(NamedTuple):
    """A bloc's `line` on one motion, `yes` or `no`. The defaults stand for an office without a bloc."""

    name: str = ""
    line: str = ""
    cohesion: Fraction = Fraction(0)


class Stance(NamedTuple):
    """An office's stance on one motion. It has a `preference`, `yes` or `no`, even if it is absent or abstains."""

    takes_part: bool
    abstains: bool
    preference: str


def draw_stance(
    stream: RandomStream, bloc: BlocPosition, *, turnout: Fraction, abstain: Fraction, support: Fraction
) -> Stance:
    """Draw an office's stance from its probabilities."""
    # All four are always drawn, so that changing one probability leaves the other draws as they are.
    takes_part = _draw_bool(turnout, stream)
    abstains = _draw_bool(abstain, stream)
    follows_bloc = _draw_bool(bloc.cohesion, stream)
    own_preference = _draw_choice(support, stream)
    return Stance(takes_part, abstains, bloc.line if bloc.line and follows_bloc else own_preference)


def _draw_choice(support: Fraction, stream: RandomStream) -> str:
    return "yes" if _draw_bool(support, stream) else "no"


def _draw_bool(probability: Fraction, stream: RandomStream) -> bool:
    """Return True with this probability. It always takes exactly one draw, even for 0 or 1."""
    return stream.one32() * probability.denominator < probability.numerator << 32


class VoterDraws:
    """The draws of the voters of one run."""

    def __init__(self, voting: Voting, seed: int) -> None:
        self._voting = voting
        self._seed = seed
        self._bloc_by_office = {office: name for name, bloc in voting.blocs.items() for office in bloc.offices}

    def open_stream(self, motion: str, office: OfficeId) -> RandomStream:
        """Open the stream of this office and motion at its start."""
        return RandomStream(self._seed, f"voter:{motion}:{office}")

    def draw_bloc_position(self, motion: str, office: OfficeId) -> BlocPosition:
        """Draw the position of this office's bloc, which is the same for all its members."""
        name = self._bloc_by_office.get(office)
        if name is None:
            return BlocPosition()
        bloc = self._voting.blocs[name]
        line = _draw_choice(bloc.support, RandomStream(self._seed, f"bloc:{motion}:{name}"))
        return BlocPosition(name, line, bloc.cohesion)

    def draw_preferences(self, motion: str) -> dict[OfficeId, str]:
        """Draw the preference of every office, except those whose ballots come from a plugin."""
        preferences = {}
        for office, voter in self._voting.voters.items():
            if voter.model == RANDOM_VOTER_MODEL:
                stream = self.open_stream(motion, office)
                bloc = self.draw_bloc_position(motion, office)
                stance = draw_stance(stream, bloc, turnout=voter.turnout, abstain=voter.abstain, support=voter.support)
                preferences[office] = stance.preference
        return preferences
