"""Find what a live run ignores. That mode is never a key of the file, so loading cannot report it."""

from collections.abc import Iterable

from ipchain.problems import Problem, in_order
from ipchain.scenario.loading.trees import read_cell_files
from ipchain.scenario.model import Scenario
from ipchain.scenario.modes.table import Mode, Use, find_problems, get_cell
from ipchain.scenario.modes.uses import find_process_uses, find_setting_uses


def find_live_warnings(scenario: Scenario, *, has_processes: bool) -> tuple[Problem, ...]:
    """Find the settings that a live run of this scenario or comparison ignores, unless loading has reported them."""
    warnings: list[Problem] = []
    for top in read_cell_files(scenario):
        other_modes: list[Mode] = ["comparison"] if scenario.compare else []
        if "ledgers" in top.key_positions:
            other_modes.append("several ledgers")

        uses = [use for use in find_setting_uses(top) if _is_supported(use, other_modes)]
        if has_processes:
            uses += find_process_uses(top)
        warnings += find_problems(uses, "live")
    return in_order(warnings)


def _is_supported(use: Use, modes: Iterable[Mode]) -> bool:
    return all(get_cell(use.feature, mode) is None for mode in modes)
