"""A council of four members on a minimal ledger."""

from fractions import Fraction

from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import SECOND, OfficeId
from ipchain.governance.constitution import Constitution
from ipchain.governance.council import Council
from ipchain.governance.electorate import Rule
from ipchain.governance.motions import Ballot

FOUR = A, B, C, D = tuple(map(OfficeId, ("QM", "QN", "QP", "QX")))
EQUAL = Constitution(FOUR, default=Rule(Fraction(1, 2), more_than=True, period_us=10 * SECOND))


class Ledger:
    """Blocks for one council: each a second after the last, with the acts given."""

    def __init__(self, constitution=EQUAL, memory=None):
        self.council = Council(constitution, memory)
        self.height = self.at = 0

    def block(self, *acts, after=1):
        """Happenings of a block of (office, act); refusals by reason."""
        self.height += 1
        self.at += after * SECOND
        told = []
        for index, (office, act) in enumerate(acts):
            entry = digest_of((self.height, index, office, repr(act)))
            ruling, happened = self.council.execute_entry(self.height, index, self.at, entry, office, act)
            told += [ruling.reason] if ruling.reason else happened
        return [*told, *self.council.end_block(self.height, self.at)]

    def adopt(self, motion, *offices):
        offices = offices or (A, B, C)
        return self.block((A, motion), *((office, Ballot(motion.name, "yes")) for office in offices))


def kinds(happened):
    return [one if isinstance(one, str) else type(one).__name__ for one in happened]
