"""Load the scenario of a stored run: under the law that it was stored with, or under the newest for a new run."""

import re
from dataclasses import replace

from ipchain.rights.office_law.clauses import EDITIONS, FIRST_EDITION
from ipchain.scenario.files import (
    CodeAccess,
    ScenarioText,
)
from ipchain.scenario.loader import load_text
from ipchain.scenario.loading.cells import load_all_cells, load_cell
from ipchain.scenario.loading.trees import to_scenario_text
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.editions import find_editions
from ipchain.scenario.reading.migration import list_first_release_overrides
from ipchain.scenario.yaml.tree import ScalarNode, parse_tree

_LAW_LINE = re.compile(rb"^law: (.*)\n", re.MULTILINE)
"""The line in which a resolved scenario names its law, unless that varies from cell to cell."""


def load_stored(text: ScenarioText, resolved: bytes | None = None) -> Scenario:
    """Load a stored scenario under the law that it was stored with, running no plugin. Raises ScenarioError.

    `resolved` is the stored text with all defaults filled in. Pass None if `text` is already in that form.
    """
    text = replace(text, code=CodeAccess(is_stored=True, older_editions="keep"))
    if _is_of_first_release(resolved or text.source):
        return load_text(replace(text, overrides=(*text.overrides, f"law={FIRST_EDITION}")))

    scenario = load_text(text)
    law_line = _LAW_LINE.search(resolved or text.source)
    if law_line is None:
        return scenario
    law_node, _ = parse_tree(law_line[1], "law")
    has_stored_law = isinstance(law_node, ScalarNode) and law_node.text == scenario.law
    if resolved is None or has_stored_law:
        return scenario
    stored_law = law_line[1].decode(errors="replace")
    if isinstance(law_node, ScalarNode) and law_node.text in EDITIONS:  # drop the comment, which results would show
        stored_law = law_node.text
    stored_scenario = load_text(replace(text, overrides=(*text.overrides, f"law={stored_law}")))
    # The stored law differs because the installed office files have changed since. That is no assumption.
    return replace(stored_scenario, assumed_facts=scenario.assumed_facts)


def _is_of_first_release(resolved: bytes) -> bool:
    """Return whether a resolved scenario names no law, as those of the first release."""
    return not _LAW_LINE.search(resolved) and not find_editions(resolved)


def load_under_newest_law(scenario: Scenario) -> Scenario:
    """Load a stored scenario or cell again for a new run. The facts that it has changed stay. Raises ScenarioError."""
    if scenario.code.older_editions != "keep":
        return scenario
    text = to_scenario_text(scenario, allow_large=True)
    text = replace(text, code=replace(text.code, older_editions="drop"))

    def load_with(*overrides: str) -> Scenario:
        changed = replace(text, overrides=overrides)
        return replace(load_cell(changed, scenario.cell) if scenario.cell else load_text(changed), seed=scenario.seed)

    # Results show their overrides, so one that only names an edition must go.
    overrides = [override for override in text.overrides if override.removeprefix("law=") not in EDITIONS]
    new = load_with(*overrides)
    has_uncovered_facts = scenario.law in EDITIONS and new.law not in EDITIONS and len(overrides) < len(text.overrides)
    return load_with(*overrides, "law='{}'") if has_uncovered_facts else new


def load_as_recorded(text: ScenarioText) -> Scenario:
    """Load the resolved scenario of a run or recording, so that it behaves as it did then. Raises ScenarioError."""
    scenario = load_stored(text)
    if not _is_of_first_release(text.source):
        return scenario

    overrides: set[str] = set()
    for cell in load_all_cells(scenario, allow_large=True):
        overrides.update(list_first_release_overrides(dict(cell.cell).get("consensus"), cell.consensus.protocol))
    return load_stored(replace(text, overrides=tuple(sorted(overrides))))
