"""Choose the name under which results print a check (`ipchain.foundation.vocabulary`).

What the author named is never translated. If the author has taken a name, the built-in is printed under its id, which
is then also the only way to type it. The same holds for metrics (`sections.metric_words`).
"""

from ipchain.foundation.vocabulary import to_name
from ipchain.scenario.model import Scenario


def find_invariant_term(guarantee: str, scenario: Scenario) -> str:
    """Return the name of an invariant, as `always` takes it in this scenario."""
    name = to_name("invariant", guarantee)
    is_taken = any(plugin.kind == "check" and plugin.name in {guarantee, name} for plugin in scenario.plugins)
    return guarantee if is_taken else name


def find_check_term(check_id: str, scenario: Scenario, *, built_in: bool) -> str:
    """Return the name of a built-in check, or the id of an expectation."""
    if not built_in:
        return check_id
    name = find_invariant_term(check_id, scenario)
    namesakes = (expectation.check for expectation in scenario.whole.expect if expectation.id == name)
    is_taken = any(getattr(check, "guarantee", "") != check_id for check in namesakes)
    return check_id if is_taken else name


def restore_check_term(check_id: str, *, built_in: bool) -> str:
    """Return the name of a check that was stored without one."""
    return to_name("invariant", check_id) if built_in else check_id
