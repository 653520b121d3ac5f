"""Parse the name of a metric that is given outside the file of its scenario, as if `compare.metrics` listed it."""

from typing import Final

from ipchain.problems import Problem, has_errors
from ipchain.scenario.checking.metric_parts import check_one_line_name
from ipchain.scenario.model import Scenario
from ipchain.scenario.plugins.naming import mark_known_plugins
from ipchain.scenario.reading.binding import Key, KeyGroup, Scalar
from ipchain.scenario.reading.corrections import apply_corrections
from ipchain.scenario.reading.message_kinds import translate_message_kinds
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.reader import read_typed_values
from ipchain.scenario.sections.comparison import Compared, parse_compared
from ipchain.scenario.yaml.tree import parse_tree
from ipchain.scenario.yaml.writing import format_inline_yaml

_SHAPE: Final = KeyGroup("metric", (Key("metric", Scalar("metric-name"), "the metric"),))


def look_up_metric(text: str, scenario: Scenario) -> Compared | Problem:
    """Parse the name, and check it against the scenario. Return the first error if it is invalid."""
    tree, problems = parse_tree(format_inline_yaml({"metric": text}), "metric")
    report = ProblemReport([*problems])
    top = None
    if tree is not None and not has_errors(problems):
        tree = apply_corrections(mark_known_plugins(tree, scenario.plugins), report, _SHAPE)
        top = read_typed_values(translate_message_kinds(tree, scenario.plugins), _SHAPE, report)

    leaf = top.get_scalar("metric") if top else None
    compared = parse_compared(leaf, report)
    if leaf and compared:
        check_one_line_name(leaf, [scenario.whole], report)
    if compared and not has_errors(report.problems):
        return compared
    return next(problem for problem in report.problems if problem.severity == "error")
