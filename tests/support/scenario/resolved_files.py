"""Load a scenario's resolved file again, and compare the two."""

import re
from dataclasses import replace

from ipchain.identity.confidential import count_buckets, make_placeholder_text
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import load_text
from ipchain.scenario.loading.trees import to_scenario_text


def strip_origin(scenario):
    """Return the scenario without its source, path and line numbers."""
    sections = {
        key: tuple(replace(one, line=0) for one in getattr(scenario, key))
        for key in ("steps", "load", "faults", "chaos", "expect", "links")
    }
    sections["steps"] = tuple(_withhold_text(one) for one in sections["steps"])
    return replace(scenario, name="", path="", source=b"", overrides=(), **sections)


def _withhold_text(step):
    """A confidential text is not written out; what stands for it has its length."""
    if step.confidential is None:
        return step
    return replace(
        step, confidential=replace(step.confidential, text=make_placeholder_text(count_buckets(step.confidential.text)))
    )


def list_settings(text):
    return [re.sub(r" +# .*", "", line) for line in text.splitlines() if not line.startswith("#")]


def reload_resolved(scenario):
    text = to_scenario_text(scenario, allow_large=True)
    return load_text(replace(text, source=dump_resolved_yaml(scenario).encode(), overrides=()))
