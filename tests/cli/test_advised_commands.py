"""Every command and option that a message names is one that the real command line takes.

`test_advice_as_printed.py` runs those that an operator is advised.
"""

import ast
import re
import shlex
import tomllib
from functools import cache
from importlib import import_module
from pathlib import Path

import pytest
from cyclopts import App

import ipchain
from ipchain.cli.app import VERBS, _parse_command
from ipchain.errors import UsageError

pytestmark = pytest.mark.slow

PACKAGE = Path(ipchain.__file__).parent
HOLE = "\0"
"""Where a message has a value of the moment."""

_OPTION = re.compile(r"(?<![\w(-])--[a-z][a-z-]*[a-z]\b")
_WORD = r'"[^"]*"|[A-Za-z0-9\0=/<>_-]+(?:\.[A-Za-z0-9\0=/<>_-]+)*'
_COMMAND = re.compile(rf"(?:^|(?<=['“`])|(?<=: )|(?<=[ $] ))ipchain ([a-z]+(?: (?:{_WORD}))*)", re.MULTILINE)
_MAY_ADVISE = re.compile(rb"ipchain(?![.\w])|--[a-z]")
_FIELD = re.compile(r"\{[^{}]*\}")
_PROSE = {"is", "does", "has", "knows"}
"""Words after which "ipchain" is the subject of a sentence."""

_OF_OTHERS = {"--nthreads", "--ipchain-lock", "--ipchain-update-lock", "--ipchain-where", "--rootdir"}
_OF_EVERY_VERB = {"--help", "--version", "--allow-code"}


def texts_in(tree):
    """The strings of a piece of source, without docstrings."""
    skipped = set()
    for node in ast.walk(tree):
        if isinstance(node, ast.Expr):
            skipped.add(id(node.value))
        elif isinstance(node, ast.JoinedStr):
            skipped |= set(map(id, node.values))
            yield "".join(one.value if isinstance(one, ast.Constant) else HOLE for one in node.values)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str) and id(node) not in skipped:
            yield _FIELD.sub(HOLE, node.value)


def values_in(table):
    for value in table.values() if isinstance(table, dict) else table:
        yield from [_FIELD.sub(HOLE, value)] if isinstance(value, str) else ()
        yield from values_in(value) if isinstance(value, dict | list) else ()


@cache
def messages():
    found = []
    for path in sorted(PACKAGE.rglob("*.py")):
        if _MAY_ADVISE.search(source := path.read_bytes()):
            found += [(path, text) for text in texts_in(ast.parse(source)) if " " in text]
    for path in sorted(PACKAGE.rglob("*.toml")):
        found += [(path, text) for text in values_in(tomllib.loads(path.read_text(encoding="utf-8")))]
    return found


@cache
def commands():
    """The options and the module of each command, by its words."""
    found = {}

    def add(words, app):
        if app.default_command:
            options = {name for one in app.assemble_argument_collection() for name in one.names}
            found[words] = options | _OF_EVERY_VERB, app.default_command.__module__
        for name in app:
            if not name.startswith("-"):
                add((*words, name), app[name])

    for verb in VERBS:
        module, _, name = verb.import_path.partition(":")
        target = getattr(import_module(module), name)
        add((verb.name,), target if isinstance(target, App) else App(default_command=target))
    return found


def command_in(words):
    return next((one for one in (tuple(words[:2]), tuple(words[:1])) if one in commands()), None)


@cache
def fault_of(advised):
    """Why the command line would not take these words. A command without arguments is only named, and needs none."""
    words = [word for word in shlex.split(advised) if word != "--allow-code"]
    words = [re.sub(rf"(?<=[a-zA-Z]){HOLE}+$", "", word) for word in words]  # options that are added where needed
    name = command_in(words)
    if name is None:
        return "" if words[0] in _PROSE or words[1:] == [HOLE, "--help"] else "no such command"
    rest = words[len(name) :]
    if unknown := {word for word in rest if word.startswith("--")} - commands()[name][0]:
        return f"no option {unknown}"
    if "--help" in rest or all(word.startswith("-") for word in rest):
        return ""
    errors = []
    for value in ("1", "2026-01-01", "offices", "event", "yes"):
        try:
            _parse_command(tuple(re.sub(rf"{HOLE}+|^(N|BLOCK)$", value, word) for word in words))
        except UsageError as error:
            errors.append(str(error))
        else:
            return ""
    return errors[0]


def test_every_advised_command_is_parsed_by_the_command_line():
    advised = {(path.name, found) for path, text in messages() for found in _COMMAND.findall(text)}

    assert len(advised) > 100
    assert sorted((*one, fault) for one in advised if (fault := fault_of(one[1]))) == []


@pytest.mark.parametrize(
    "planted", [f"node {HOLE}", "contents erase EM one --reference x", "network restart", "repair", "run FILE --fast"]
)
def test_wrong_advice_is_noticed(planted):
    assert fault_of(*_COMMAND.findall(f"it failed; try 'ipchain {planted}'"))


def test_an_option_that_is_advised_alone_belongs_to_a_command_of_its_message_or_module():
    """A module without commands speaks for many, so any may have the option."""
    every, wrong = set().union(*(options for options, _ in commands().values())), set()
    for path, text in messages():
        if "--" not in text or "var(--" in text:
            continue
        module = ".".join(path.relative_to(PACKAGE.parent).with_suffix("").parts)
        own = set().union(*(options for options, home in commands().values() if home == module))
        beside = (command_in(found.split()) for found in _COMMAND.findall(text))
        allowed = (own or every).union(*(commands()[name][0] for name in beside if name))
        named = set(_OPTION.findall(_COMMAND.sub("", text)))
        wrong |= {(path.name, one) for one in named - allowed - _OF_OTHERS}

    assert sorted(wrong) == []
