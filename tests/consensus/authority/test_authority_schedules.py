"""No schedule makes two ledgers differ, and a rule that is a little weaker is found out."""

import pytest

from ipchain.consensus.authority.lap_change import LapChange
from ipchain.foundation.trace import OfficeHalted
from tests.support.consensus.authority_schedule import ledgers_agree, play

pytestmark = pytest.mark.slow

SCHEDULES = 100
WITHIN = 500


def test_hostile_schedules_never_make_two_ledgers_differ():
    played = [play(seed) for seed in range(SCHEDULES)]

    assert all(map(ledgers_agree, played))
    assert not any(cluster.seen(OfficeHalted) for cluster in played)
    assert sum(max(cluster.heights()) >= 5 for cluster in played) >= SCHEDULES // 3


def test_an_office_that_opens_a_lap_on_its_own_chain_alone_is_found_out(monkeypatch):
    """Planted: it asks that more than half gave the lap before up, and not what they hold."""

    def may_open(self, turn):
        heard = [said for said in self._said.values() if said.turn >= turn - 1]
        return not self.was_given_up(turn) or len(heard) >= self._replica.committee.majority

    monkeypatch.setattr(LapChange, "may_open", may_open)
    assert not all(ledgers_agree(play(seed, 3)) for seed in range(WITHIN))
