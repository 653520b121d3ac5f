"""Choose the name under which results print a check or a metric (`ipchain.vocabulary`).

What the author named is never translated. If the author has taken a name, the built-in is printed under its id, which
is then also the only way to type it.
"""

from collections.abc import Iterable
from typing import TYPE_CHECKING

from ipchain.plugins.plugin import Plugin
from ipchain.vocabulary import to_metric_name, to_name

if TYPE_CHECKING:  # the model imports the sections, which import this module
    from ipchain.scenario.model import Scenario


def find_invariant_term(guarantee: str, scenario: "Scenario") -> str:
    """Return the name of an invariant, as `always` takes it in this scenario."""
    name = to_name("invariant", guarantee)
    is_taken = any(plugin.kind == "check" and plugin.name in {guarantee, name} for plugin in scenario.plugins)
    return guarantee if is_taken else name


def find_check_term(check_id: str, scenario: "Scenario", *, built_in: bool) -> str:
    """Return the name of a built-in check, or the id of an expectation."""
    if not built_in:
        return check_id
    name = find_invariant_term(check_id, scenario)
    namesakes = (expectation.check for expectation in scenario.whole.expect if expectation.id == name)
    is_taken = any(getattr(check, "guarantee", "") != check_id for check in namesakes)
    return check_id if is_taken else name


def find_metric_term(metric: str, plugins: Iterable[Plugin]) -> str:
    """Return the name of a metric, which a statistic may follow: `commit_latency.p95` for `time_to_final.p95`."""
    name = to_metric_name(metric)
    spellings = {metric.partition(".")[0], name.partition(".")[0]}
    is_taken = any(plugin.kind == "metric" and plugin.name in spellings for plugin in plugins)
    return metric if is_taken else name


def restore_check_term(check_id: str, *, built_in: bool) -> str:
    """Return the name of a check that was stored without one."""
    return to_name("invariant", check_id) if built_in else check_id


def restore_metric_term(metric: str, source: str) -> str:
    """Return the name of a metric whose scenario is not at hand. A plugin's `source` is like `metrics.py:fairness`."""
    return metric if ":" in source else to_metric_name(metric)
