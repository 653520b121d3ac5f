"""Parse a question about a scenario that is already loaded."""

from collections.abc import Mapping
from dataclasses import replace

from ipchain.problems import (
    ScenarioError,
    has_errors,
    in_order,
)
from ipchain.scenario.checking.questions import parse_questions
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.loading.edits import reread
from ipchain.scenario.model import Scenario
from ipchain.scenario.plugins.naming import mark_known_plugins
from ipchain.scenario.reading.binding import KeyGroup
from ipchain.scenario.reading.corrections import apply_corrections
from ipchain.scenario.reading.message_kinds import translate_message_kinds
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.party_lists import build_parties_node
from ipchain.scenario.reading.reader import read_typed_values
from ipchain.scenario.reading.translation import translate_keys
from ipchain.scenario.sections.questions import ASK, QUESTION, Question, list_question_blocks
from ipchain.scenario.yaml.tree import Entry, MapNode, ScalarNode, parse_tree
from ipchain.scenario.yaml.writing import YamlData, format_inline_yaml


def build_question(data: Mapping[str, object], scenario: Scenario) -> Question:
    """Parse a question as if it stood under `ask`, such as `{"status": {"right": "nova", "as_of": "2046-03-01"}}`.

    Keys whose value is None are left out. Raises ScenarioError with the problems that it would have in the file.
    """
    node, problems = parse_tree(format_inline_yaml(_to_yaml_data(data)), "question")
    report = ProblemReport([*problems])
    questions: tuple[Question, ...] = ()
    if node is not None and not has_errors(problems):
        shape = KeyGroup(QUESTION.name, (ASK,))
        node = translate_keys(node, ASK.shape)
        entry = Entry(ScalarNode(node.spot, ASK.name), mark_known_plugins(node, scenario.plugins))
        # The corrections need the parties, to put ids in place of their names.
        parties = Entry(ScalarNode(node.spot, "parties"), build_parties_node(scenario.parties, node.spot))
        tree = apply_corrections(MapNode(node.spot, (entry, parties)), report, shape)
        assert isinstance(tree, MapNode), tree
        tree = replace(tree, entries=tree.entries[:1])
        top = read_typed_values(translate_message_kinds(tree, scenario.plugins), shape, report)
        if top is not None and not has_errors(report.problems):
            cells = load_all_cells(scenario.whole, allow_large=True)
            questions = parse_questions(list_question_blocks(top), cells, reread, report)

    if has_errors(report.problems):
        raise ScenarioError(in_order(report.problems))
    return questions[0]


def _to_yaml_data(value: object) -> YamlData:
    """Convert every scalar to text, and drop the keys whose value is None."""
    if isinstance(value, Mapping):
        return {str(key): _to_yaml_data(child) for key, child in value.items() if child is not None}
    if isinstance(value, list | tuple):
        return [_to_yaml_data(child) for child in value]
    return str(value)
