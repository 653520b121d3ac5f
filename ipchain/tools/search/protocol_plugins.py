"""Load a protocol plugin named in place of a built-in model, as in `ipchain fuzz my_protocol.py:PrimaryBackup`."""

import os
import re

from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.plugins.plugin import list_entry_points
from ipchain.scenario.files import make_source_from_code
from ipchain.scenario.loader import load
from ipchain.scenario.model import Scenario


def names_plugin(target: str) -> bool:
    """Return whether the target is a code reference or an installed protocol, not a built-in model or a scenario."""
    if target in MODELS or (not target.endswith(".py") and os.path.isfile(target)):  # noqa: PTH113 - it never raises
        return False
    is_reference = re.search(r"\.py(:|$)|^(installed|ipchain\.[a-z_.]+):", target) is not None
    return is_reference or target in list_entry_points("protocol")


def load_protocol_scenario(reference: str) -> Scenario:
    """Load an empty scenario that uses this protocol, read from the working folder. Raises ScenarioError."""
    return load(
        make_source_from_code(b"ipchain: 1\ntitle: A plugin\noffices: 7\n"),
        overrides=(f"consensus.protocol={reference}",),
    )
