"""No module imports itself through others.

Imports inside functions and for type checkers count.
"""

import ast

import networkx as nx
import pytest

from tests.support.repository.files import MODULES, name_of


def statements(node):
    """All below this node but expressions, which hold no import."""
    for child in ast.iter_child_nodes(node):
        if not isinstance(child, ast.expr):
            yield child
            yield from statements(child)


def cycles(sources):
    graph = nx.DiGraph()
    for module, source in sources.items():
        for node in statements(ast.parse(source)):
            if isinstance(node, ast.Import):
                graph.add_edges_from((module, alias.name) for alias in node.names)
            elif isinstance(node, ast.ImportFrom):
                names = (f"{node.module}.{alias.name}" for alias in node.names)
                graph.add_edges_from((module, name if name in sources else node.module) for name in names)
    return [sorted(group) for group in nx.strongly_connected_components(graph) if len(group) > 1]


@pytest.mark.slow
def test_the_package_has_no_import_cycle():
    assert cycles({name_of(path): path.read_text(encoding="utf-8") for path in MODULES}) == []


def test_a_planted_cycle_is_found_through_every_kind_of_import():
    sources = {
        "p.a": "from p import b",
        "p.b": "def late():\n    import p.c",
        "p.c": "if TYPE_CHECKING:\n    from p.a import A",
        "p.d": "from p.a import A",
    }

    assert cycles(sources) == [["p.a", "p.b", "p.c"]]
