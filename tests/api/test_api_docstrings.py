"""The docstrings of the public API, from which the manual's Python reference is generated."""

import ast
import doctest
import inspect
import pkgutil
import re
from functools import cache
from pathlib import Path

import pytest

import ipchain
from ipchain import extend

FURTHER_NAMES = {
    "analysis.checkers.verdict": "Finding",
    "analysis.diagram.model": "Diagram",
    "analysis.metrics.metric": "Measurement",
    "analysis.metrics.yearly": "YearlyUsage forecast",
    "api.errors": "DoesNotHold NoSuchName",
    "api.export": "ExportResult export table",
    "api.governance": "Governance",
    "api.ledger": "Ledger",
    "api.metrics": "Metric Metrics",
    "api.moment": "Moment OfficeThen Registers",
    "api.result": "Page",
    "api.right": "Right",
    "api.table": "Table",
    "consensus.core": "Core History Pending",
    "foundation.trace.journal": "Trace.only",
    "identity.keys": "Signer Verifier",
    "node.control_client": (
        "OfficeGone OfficeOutdated RequestRefused connect ControlClient.ask ControlClient.follow "
        "ControlClient.hand_in ControlClient.read ControlClient.read_filing"
    ),
    "node.freshness": "Freshness",
    "office.confidential_request": "confidential_request",
    "office.queries": "RightQuery",
    "report.answers.asking": "Offer Offers",
    "report.answers.model": "Answer Asked Cause StepLine",
    "report.answers.what_changed": "Changed WhatChanged",
    "report.certificate_files": "WrittenCertificate",
    "report.comparison.summary": "ComparisonAnswer",
    "report.provenance": "Provenance",
    "report.verification": "Verification",
    "rights.view": "RightView",
    "sentences.localized": "LocalizedText",
    "simulator.comparisons.comparison": "Standing",
    "simulator.facts.bottlenecks": "Bottleneck",
    "simulator.runner": "Progress",
    "testing.plugin": "ipchain_broker ipchain_run",
    "tools.advice.api": "Tolerance",
    "tools.search.fuzz.campaign": "Played find_violations",
}
"""What the exported names return or pass to plugins, and what the manual imports from other modules."""

FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)


def list_public_objects():
    values = [getattr(module, name) for module in (ipchain, extend) for name in module.__all__]
    for module, names in FURTHER_NAMES.items():
        values += [pkgutil.resolve_name(f"ipchain.{module}:{name}") for name in names.split()]

    actions = [value for value in vars(extend.actions).values() if inspect.isclass(value)]
    values += [action for action in actions if action.__module__ == extend.actions.__name__]
    for envelope in (extend.actions.Received, extend.actions.Processed):  # only offices build them
        values.remove(envelope)
    return [inspect.unwrap(value) for value in values if callable(value)]


@cache
def parse_module(module):
    return ast.parse(Path(module.__file__).read_bytes())


def find_definition(value):
    node = parse_module(inspect.getmodule(value))
    for name in value.__qualname__.split("."):
        node = next(child for child in node.body if getattr(child, "name", "") == name)
    return node


def list_entries(node, section):
    """List the names that have a description in this section of a Google-style docstring."""
    match = re.search(rf"^{section}:\n((?:    .*\n?)+)", ast.get_docstring(node) or "", re.MULTILINE)
    return re.findall(r"^    \**(\w+): \S", match[1], re.MULTILINE) if match else []


def list_parameters(function):
    return [node.arg for node in ast.walk(function.args) if isinstance(node, ast.arg) and node.arg != "self"]


def list_fields(definition):
    return [node.target.id for node in definition.body if isinstance(node, ast.AnnAssign)]


def find_field_docstrings(definition):
    """Map each field to the string below it. Types with a JSON Schema use these, which stay out of the schema."""
    docstrings = {}
    for node, next_node in zip(definition.body, definition.body[1:], strict=False):
        if isinstance(node, ast.AnnAssign) and isinstance(next_node, ast.Expr):
            docstrings[node.target.id] = next_node.value.value
    return docstrings


def compare_names(owner, actual, documented):
    yield from (f"{owner}: '{name}' is not documented" for name in actual if name not in documented)
    yield from (f"{owner}: '{name}' does not exist" for name in documented if name not in actual)


def check_attribute_summary(name, docstring):
    if ":" in docstring.partition("\n")[0]:
        yield f"{name}: Sphinx takes the text before the colon for a type"


def check_function(function, name):
    decorators = {ast.unparse(decorator) for decorator in function.decorator_list}
    if "overload" in decorators:
        return
    docstring = ast.get_docstring(function)
    if not docstring:
        yield f"{name}: no docstring"
    elif decorators & {"property", "cached_property"}:
        yield from check_attribute_summary(name, docstring)
    yield from compare_names(name, list_parameters(function), list_entries(function, "Args"))


def check_class(definition):
    if not ast.get_docstring(definition):
        yield f"{definition.name}: no docstring"

    field_docstrings = find_field_docstrings(definition)
    for field, docstring in field_docstrings.items():
        yield from check_attribute_summary(f"{definition.name}.{field}", docstring)

    arguments = list_entries(definition, "Args")
    attributes = [*list_entries(definition, "Attributes"), *field_docstrings]
    methods = [node for node in definition.body if isinstance(node, FUNCTIONS)]
    constructor = next((method for method in methods if method.name == "__init__"), None)
    if constructor:
        arguments += list_entries(constructor, "Args")
        yield from compare_names(definition.name, list_parameters(constructor), arguments)
        assigned = re.findall(r"self\.(\w+)", ast.unparse(constructor))
        attributes = [attribute for attribute in attributes if attribute not in assigned]
    else:
        attributes += arguments  # the fields are the parameters
    yield from compare_names(definition.name, list_fields(definition), attributes)

    for method in methods:
        if not method.name.startswith("_"):
            yield from check_function(method, f"{definition.name}.{method.name}")


def list_problems(definition):
    is_function = isinstance(definition, FUNCTIONS)
    return list(check_function(definition, definition.name) if is_function else check_class(definition))


def list_undocumented_event_fields(module):
    """An event's docstring is its description in `ipchain schema events`, so it names fields in running text."""
    undocumented = []
    for event in module.body:
        if isinstance(event, ast.ClassDef):
            names = re.findall(r"`(\w+)`", f"{ast.get_docstring(module)} {ast.get_docstring(event)}")
            names += find_field_docstrings(event)
            undocumented += [f"{event.name}.{field}" for field in list_fields(event) if field not in names]
    return undocumented


@pytest.mark.slow
def test_every_public_parameter_and_field_is_documented_and_no_other():
    definitions = [find_definition(value) for value in list_public_objects()]
    assert {"run", "Result", "Send", "Assign", "ipchain_run"} <= {definition.name for definition in definitions}
    assert [problem for definition in definitions for problem in list_problems(definition)] == []


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("value", "old", "new", "problem"),
    [
        ("ipchain:run", "    strict: Treat", "        Treat", "run: 'strict' is not documented"),
        ("ipchain:run", "    strict: bool = False,\n", "", "run: 'strict' does not exist"),
        ("ipchain:Result", "    **slots: The", "        The", "Result.ask: 'slots' is not documented"),
        ("ipchain:Result", "    making: The", "        The", "Result: 'making' is not documented"),
        ("ipchain:Result", '"The random seed.', '"Seed: a number.', "Result.seed: Sphinx takes the text before"),
        ("ipchain:Verdict", "    checks: How", "        How", "Verdict: 'checks' is not documented"),
        ("ipchain.extend:Send", "    to: OfficeId\n", "", "Send: 'to' does not exist"),
        ("ipchain.extend:Transmission", '"""The size of the message."""', "", "Transmission: 'size_bytes' is not"),
    ],
)
def test_a_planted_mistake_is_seen(value, old, new, problem):
    source = inspect.getsource(pkgutil.resolve_name(value))
    assert old in source
    (found,) = list_problems(ast.parse(source.replace(old, new)).body[0])
    assert found.startswith(problem)


def test_every_field_of_an_event_is_documented():
    assert list_undocumented_event_fields(parse_module(extend.events)) == []


def test_a_planted_field_of_an_event_is_seen():
    module = ast.parse('class Rang(Event):\n    """`bell` rang."""\n    bell: str\n    volume: int')
    assert list_undocumented_event_fields(module) == ["Rang.volume"]


@pytest.mark.slow
def test_the_examples_run_as_printed(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    names = {"ipchain": ipchain, "result": ipchain.run("cable-cut", seed=42)}
    runner = doctest.DocTestRunner(verbose=False)
    for value in list_public_objects():
        for example in doctest.DocTestFinder().find(value, globs=names):
            runner.run(example)
    assert runner.tries > 0
    assert runner.failures == 0
