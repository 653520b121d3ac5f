"""Find the tests whose assertions quote the sentence catalogue, by reading their source.

A quotation is a string that shares four consecutive words, or five Chinese characters, with the fixed text of a
template. Shorter ones cannot be told from terms and values. Messages outside the catalogue are not found.
"""

import ast
import re
from collections import defaultdict
from functools import cache
from typing import NamedTuple

from ipchain.sentences.catalogue import LANGUAGES
from ipchain.sentences.sentence import PLACEHOLDER
from tests.support.wording.sentences import load_catalogue

MIN_WORDS = 4
MIN_CHINESE_CHARACTERS = 5

SLOW_MARK = re.compile(r"\bmark\.(slow|broad)\b")
_FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)
_CITATION = re.compile(r"(?:[A-Z]\w+,? )+Art\. \S+")


class Quotation(NamedTuple):
    test: str
    """The part of pytest's id after the file, without parameters: `test_name` or `TestClass::test_name`."""
    line: int
    text: str
    key: str
    """A sentence that has these words."""


def find_quotations(source, *, only_slow=False):
    """List the quotations in a test file's source; with `only_slow`, those of tests that it marks slow or broad."""
    module = ast.parse(source)
    constants = _collect_bindings(module.body)
    quotations = set()
    for name, function, is_slow in _iter_tests(module):
        if only_slow and not is_slow:
            continue
        for string in _iter_expected_strings(function, constants):
            if key := _find_quoted_key(string.value):
                quotations.add(Quotation(name, string.lineno, string.value, key))
    return sorted(quotations)


def _iter_tests(scope, prefix="", *, is_slow=False):
    """Yield the name and syntax tree of each test in a module or class, and whether all its cases are slow."""
    is_slow = is_slow or _has_slow_mark(_collect_bindings(scope.body)["pytestmark"])
    for node in scope.body:
        if isinstance(node, ast.ClassDef):
            yield from _iter_tests(
                node, f"{prefix}{node.name}::", is_slow=is_slow or _has_slow_mark(node.decorator_list)
            )
        elif isinstance(node, _FUNCTIONS) and node.name.startswith("test_"):
            yield prefix + node.name, node, is_slow or _has_slow_mark(node.decorator_list)


def _has_slow_mark(expressions):
    marks = (mark for expression in expressions for mark in getattr(expression, "elts", [expression]))
    return any(isinstance(mark, ast.Attribute) and mark.attr in {"slow", "broad"} for mark in marks)


def _collect_bindings(nodes):
    """Map each name to the expressions that give it a value: in an assignment, a loop or `parametrize`."""
    bindings = defaultdict(list)
    for node in nodes:
        match node:
            case ast.Assign(targets=[target], value=value) | ast.For(target=target, iter=value):
                names = [name.id for name in getattr(target, "elts", [target]) if isinstance(name, ast.Name)]
            case ast.Call(func=ast.Attribute(attr="parametrize"), args=[target, value]):
                names = re.findall(r"\w+", ast.unparse(target))
            case _:
                continue
        for name in names:
            bindings[name].append(value)
    return bindings


def _iter_expected_strings(function, constants):
    """Yield the strings of each `assert` and `match=`, and the literals that the names there stand for."""
    nodes = list(ast.walk(function))
    bindings = constants | _collect_bindings(nodes)
    pending = [node.test for node in nodes if isinstance(node, ast.Assert)]
    pending += [node.value for node in nodes if isinstance(node, ast.keyword) and node.arg == "match"]
    while pending:
        match node := pending.pop():
            case ast.Constant(value=str()):
                yield node
            case ast.UnaryOp(op=ast.Not()) | ast.Compare(ops=[ast.NotIn()]):
                pass  # A ban on a phrase holds for all sentences, and survives their rewording.
            case ast.keyword(arg="id"):
                pass  # The name of a case.
            case ast.Name(id=name):
                pending += filter(_is_expectation, bindings.pop(name, ()))
            case _:
                pending += ast.iter_child_nodes(node)


def _is_expectation(value):
    """Tell an expected text from a test's input: the arguments of a call, or a scenario of several lines."""
    match value:
        case ast.Call(func=function):
            return isinstance(function, ast.Attribute) and function.attr in {"compile", "format", "items"}
        case ast.Constant(value=str(text)):
            return "\n" not in text.strip()
    return isinstance(value, ast.JoinedStr | ast.Tuple | ast.List | ast.Set | ast.Dict | ast.Name)


def _find_quoted_key(text):
    keys = _index_catalogue()
    return next((keys[phrase] for phrase in _split_phrases(_CITATION.sub("", text)) if phrase in keys), None)


@cache
def _index_catalogue():
    """Map each phrase to a key. The glossary and the closed lists of words hold terms and names, which are values."""
    keys = {}
    for language in LANGUAGES:
        for key, template in load_catalogue(language).items():
            if key.startswith(("terms.", "word-")):
                continue
            for fixed_text in PLACEHOLDER.split(template)[::3]:
                keys.update(dict.fromkeys(_split_phrases(fixed_text), key))
    return keys


def _split_phrases(text):
    words = re.findall(r"[a-z][a-z'_-]*(?:\.[a-z_-]+)*", text.lower())
    for start in range(len(words) - MIN_WORDS + 1):
        yield " ".join(words[start : start + MIN_WORDS])
    yield from re.findall(rf"(?=([\u4e00-\u9fff]{{{MIN_CHINESE_CHARACTERS}}}))", text)
