"""Mistakes about settings that change at a named block. Run this file for the first seed that shows each."""

import pytest

from ipchain.office.office import Office
from ipchain.office.state import ReplicatedState
from ipchain.simulator.virtual.refounding import Refoundings
from ipchain.tools.search.fuzz.campaign import play
from ipchain.tools.search.fuzz.settings import maybe_draw_settings_schedule
from tests.support.mutants.mutant import Mutant, edited

MOST_SEEDS = 2_000


def _slip(name, says, fires, function, right, wrong):
    return Mutant(name, says, "ours", (fires,), edited(function, right, wrong))


MUTANTS = (
    _slip("G01", "an office reads one schema more than it knows", "schema-understood",
          Office.is_outdated.fget, "self._schema <", "self._schema + 1 <"),
    _slip("G02", "a setting applies at once, whatever block its motion names", "endorsed-as-required",
          ReplicatedState._enact, "if decision.is_followed else change", "if change.endorsement_policy else change"),
    _slip("G03", "the emergency clause does not wait for its time", "refounded-by-clause",
          Refoundings._check_waiting_period, "now - since < after_us else", "now < since else"),
    _slip("G04", "an entry passes with one signature too few", "endorsed-as-required",
          ReplicatedState._lacks_endorsements, "height) < needed", "height) < needed - 1"),
)  # fmt: skip


def first_seed(seeds):
    """The first of these seeds in which `ipchain fuzz` changes a setting and a check breaks, and the checks."""
    schedules = filter(None, (maybe_draw_settings_schedule("hub", seed) for seed in seeds))
    return next(((one.seed, broken) for one in schedules if (broken := play(one).broken)), None)


if __name__ == "__main__":
    for mutant in MUTANTS:
        with pytest.MonkeyPatch.context() as patches:
            mutant.plant(patches)
            print(mutant.id, mutant.says, first_seed(range(MOST_SEEDS)), sep=" | ", flush=True)
