"""Load a protocol plugin named in place of a built-in model, as in `ipchain fuzz my_protocol.py:PrimaryBackup`."""

import os
import re

from ipchain.consensus.catalogue import MODELS
from ipchain.plugins.plugin import installed
from ipchain.scenario.files import in_code
from ipchain.scenario.loader import load
from ipchain.scenario.model import Scenario


def names_plugin(target: str) -> bool:
    """Return whether the target is a code reference or an installed protocol, not a built-in model or a scenario."""
    if target in MODELS or (not target.endswith(".py") and os.path.isfile(target)):  # noqa: PTH113 - it never raises
        return False
    is_reference = re.search(r"\.py(:|$)|^(installed|ipchain\.[a-z_.]+):", target) is not None
    return is_reference or target in installed("protocol")


def scenario_under(reference: str) -> Scenario:
    """Load an empty scenario that uses this protocol, read from the working folder. Raises ScenarioError."""
    return load(in_code(b"ipchain: 1\ntitle: A plugin\noffices: 7\n"), overrides=(f"consensus.model={reference}",))
