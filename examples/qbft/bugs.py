"""Five bugs in QBFT. `ipchain fuzz bugs.py:NAME --byzantine --allow-code` finds each."""

from msgspec.structs import replace
from qbft import Qbft, Seal


class TwoFPlusOne(Qbft):
    """A quorum is 2f + 1, which is too few unless there are 3f + 1 validators."""

    def quorum_of(self, validators):
        return 2 * self.faulty + 1


class Majority(Qbft):
    """A quorum is a majority, so two quorums may share only a liar."""

    def quorum_of(self, validators):
        return validators // 2 + 1


class ForgottenLock(Qbft):
    """A validator drops its lock when it changes the round."""

    def change_round(self, round_):
        self.prepared = None
        yield from super().change_round(round_)


class UnverifiedSeals(Qbft):
    """The signatures of seals are not verified."""

    def is_signed(self, message):
        return isinstance(message, Seal) or super().is_signed(message)


class IgnoredLock(Qbft):
    """Validators trust the proposer to propose the locked batch."""

    def is_justified(self, proposal):
        locked = self.locked_batch(proposal.changes)
        return super().is_justified(replace(proposal, batch=locked or proposal.batch))
