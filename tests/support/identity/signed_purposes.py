"""Finds every purpose that the package signs for, in its syntax trees."""

import ast
from pathlib import Path

import ipchain

PACKAGE = Path(ipchain.__file__).parent


def purposes_in_the_tree(trees=None):
    """Constants whose names end with PURPOSE or that the table of named keys has, and literals given to `sign`."""
    if trees is None:
        texts = (path.read_text(encoding="utf-8") for path in PACKAGE.rglob("*.py"))
        # Most modules sign nothing, and parsing all of them takes seconds.
        trees = [ast.parse(text) for text in texts if any(word in text for word in ("PURPOSE", ".sign(", ".verify("))]
    return {purpose for tree in trees for node in ast.walk(tree) for purpose in _named(node)}


def _named(node):
    if isinstance(node, ast.Assign | ast.AnnAssign) and isinstance(node.value, ast.Constant):
        targets = node.targets if isinstance(node, ast.Assign) else [node.target]
        if any(isinstance(one, ast.Name) and one.id.endswith("PURPOSE") for one in targets):
            yield node.value.value
    if isinstance(node, ast.Call) and isinstance(node.func, ast.Attribute) and node.func.attr in {"sign", "verify"}:
        yield from (one.value for one in node.args if isinstance(one, ast.Constant) and isinstance(one.value, str))
