"""The votes of one height: by round, by kind, the first one of every seat.

Counting a vote is the hottest path of the protocol: of the 2n votes a validator counts for one decision all but two
change nothing. So every ballot knows how much power must at least still come before anything can follow (`left`);
until then a vote is stored and subtracted, whatever it says, and nobody looks at the rest.

Whence: arXiv 1807.04938, Algorithm 1: the sets of messages its rules ask about.
Bounded: one vote of each member and kind in each of `ROUNDS_KEPT` rounds.

Not here: signatures and certificates (`counting`), what a quorum leads to (`algorithm`).
"""

from collections.abc import Sequence
from typing import Final

from ipchain.consensus.core import NOTHING, Effect, Message, Receive
from ipchain.consensus.tendermint.messages import NIL, CommitCertificate, Polka, Precommit, Prevote, Proposal, Vote
from ipchain.consensus.tendermint.validators import Validators
from ipchain.names import Digest, Height, Micros, OfficeId

ROUNDS_KEPT: Final = 8
"""So many rounds behind the present one, and as many ahead, can still be voted in here."""

SETTLED: Final = 1 << 60
"""More power than there is: no further vote of this ballot changes anything."""

STRUCK: Final = Digest(b"")
"""The choice of a vote whose signature was wrong: it counts as a vote, for nothing."""


class Ballot:
    """Votes of one kind in one round.

    `has_quorum`: members with a quorum of the power voted, for whatever. `is_nil`: they all voted nil.
    `certificate`: they all voted for one value, and signed it.
    """

    __slots__ = ("certificate", "has_quorum", "held", "is_nil", "left")

    def __init__(self, members: int) -> None:
        self.held: list[Vote | None] = [None] * members
        self.left = 0
        """The first vote is always looked at: it may end an idle time."""
        self.has_quorum = False
        self.is_nil = False
        self.certificate: Polka | CommitCertificate | None = None

    def weigh(self, validators: Validators) -> Digest | None:
        """Bring the three facts up to date, and `left`. Returns a value that has a quorum but no certificate yet."""
        powers: dict[Digest, int] = {}
        for vote, power in zip(self.held, validators.power, strict=True):
            if vote is not None:
                powers[vote.digest] = powers.get(vote.digest, 0) + power
        quorum, voted = validators.quorum, sum(powers.values())
        powers.pop(STRUCK, None)
        self.has_quorum = voted >= quorum
        most = max(powers, key=powers.__getitem__, default=NIL)
        self.is_nil = most == NIL and powers.get(NIL, 0) >= quorum
        if not self.has_quorum:
            self.left = quorum - voted
        elif self.certificate is not None or self.is_nil:
            self.left = SETTLED
        elif powers.get(most, 0) < quorum:
            self.left = quorum - powers.get(most, 0)
        else:
            return most
        return None


class Round:
    """What this validator knows of one round. The flags are the paper's "for the first time".

    `fault` says why the proposed value is not valid, empty when it is. `took_us`: how long ago it was made
    when it came, by this office's clock.
    """

    __slots__ = (
        "fault",
        "number",
        "polka_used",
        "precommit_timed",
        "precommits",
        "prevote_timed",
        "prevotes",
        "proposal",
        "took_us",
    )

    def __init__(self, number: int, members: int) -> None:
        self.number = number
        self.proposal: Proposal | None = None
        self.fault = ""
        self.took_us: Micros = 0
        self.prevotes = Ballot(members)
        self.precommits = Ballot(members)
        self.prevote_timed = False
        self.precommit_timed = False
        self.polka_used = False

    @property
    def is_untouched(self) -> bool:
        """True when nobody has said anything in it."""
        return self.proposal is None and not any(self.prevotes.held) and not any(self.precommits.held)


class Present:
    """The present round as the sieve sees it."""

    __slots__ = ("height", "power", "precommits", "prevotes", "round", "seat_of")

    def __init__(self, height: Height, round_: Round, validators: Validators) -> None:
        self.open(height, round_, validators)

    def open(self, height: Height, round_: Round, validators: Validators) -> None:
        """From now on this round's votes are counted quickly."""
        self.height = height
        self.round = round_.number
        self.prevotes = round_.prevotes
        self.precommits = round_.precommits
        self.seat_of = validators.seat_of
        self.power = validators.power

    def fast_path(self, fallback: Receive) -> Receive:
        """What counts a vote that changes nothing, drops one that is late, and gives every other message to `fallback`.

        The hot path: one call for a vote. `fallback` would have done the same with the vote, only later.
        """

        def receive(now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
            if type(message) is Prevote:
                ballot = self.prevotes
            elif type(message) is Precommit:
                ballot = self.precommits
            else:
                return fallback(now, sender, message)
            if message.height == self.height:
                if message.round == self.round:
                    seat = self.seat_of.get(sender)
                    if seat is not None and ballot.held[seat] is None:
                        left = ballot.left - self.power[seat]
                        if left > 0:
                            ballot.left = left
                            ballot.held[seat] = message
                            return NOTHING
            elif message.height < self.height:
                return NOTHING
            return fallback(now, sender, message)

        return receive
