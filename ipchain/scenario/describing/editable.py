"""Write a resolved scenario for a user to edit, so that the edits are checked like those of any other file."""

from dataclasses import replace

from ipchain.problems import ScenarioError
from ipchain.scenario.describing.writer import dump_runnable_yaml
from ipchain.scenario.loader import load_text
from ipchain.scenario.loading.trees import to_scenario_text
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.editions import EDITABLE_HEADER, RESOLVED_HEADER


def dump_editable_yaml(scenario: Scenario) -> str:
    """Write the resolved YAML as a user's file, or else as generated data if it would not load as one.

    It would not if an override has left a value without effect, or `chaos` has drawn what a user may not write.
    """
    generated = dump_runnable_yaml(scenario)
    editable = generated.replace(RESOLVED_HEADER, EDITABLE_HEADER, 1)
    text = to_scenario_text(scenario.whole, allow_large=True)
    code = replace(text.code, is_stored=False, older_editions="refuse")
    try:
        load_text(replace(text, source=editable.encode(), overrides=(), code=code))
    except ScenarioError:
        return generated
    return editable
