"""No module imports itself through others.

Imports inside functions and for type checkers count.
"""

import ast
import re

import networkx as nx
import pytest

from tests.support.repository.files import MODULES, name_of

IMPORT = re.compile(
    r"^ *(?:lazy )?(from [\w.]+ import (?:\((?s:.*?)^ *\)|.+)|import [\w.]+(?: as \w+)?(?=$|  #))", re.MULTILINE
)
"""An import as ruff formats it. Parsing whole modules would take seconds."""


def cycles(sources):
    graph = nx.DiGraph()
    for module, source in sources.items():
        for node in ast.parse("\n".join(IMPORT.findall(source))).body:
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
        "p.a": "from p import (  # two (of them)\n    b,\n    e,\n)",
        "p.b": "def late():\n    import p.c",
        "p.c": "if TYPE_CHECKING:\n    from p.a import A",
        "p.d": "from p.a import A",
    }

    assert cycles(sources) == [["p.a", "p.b", "p.c"]]
