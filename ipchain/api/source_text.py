"""Write a class or function from a notebook or script as a Python file that stands alone.

The file has the definition, the user's other definitions that it needs, their imports, and the present values of plain
variables. It is what other processes run and what a run folder keeps, so no pickle is needed.
"""

import ast
import builtins
import inspect
import linecache
import symtable
import sys
import sysconfig
from collections.abc import Iterator, Mapping
from contextlib import suppress
from fractions import Fraction
from functools import partial
from math import isfinite
from types import FunctionType, ModuleType
from typing import Any, Final

from ipchain.version import PACKAGE

_LIBRARIES: Final = (str(PACKAGE), *(sysconfig.get_path(name) for name in ("stdlib", "purelib", "platlib")))

Definition = ast.FunctionDef | ast.ClassDef | ast.Lambda


class NotWritable(Exception):
    """Says which part has no source or no plain value."""


def source_text(name: str, definition: object) -> str:
    """A file in which `name` is this definition. Raises NotWritable."""
    writer = _Writer()
    try:
        writer.bind(name, definition)
        while writer.later:
            writer.bind(*writer.later.pop(0))
    except RecursionError:
        raise NotWritable("a variable contains itself") from None
    return "\n".join(sorted(writer.imports)) + "\n\n\n" + "\n\n\n".join(writer.statements) + "\n"


class _Writer:
    """Collects statements so that each comes after those that it needs at once. Function bodies need theirs `later`."""

    def __init__(self) -> None:
        self.imports: set[str] = set()
        self.statements: list[str] = []
        self.later: list[tuple[str, object]] = []
        self._bound: dict[str, object] = {}

    def bind(self, name: str, value: Any) -> None:
        if name in self._bound:
            if self._bound[name] is not value:
                raise NotWritable(f"'{name}' means two things; in a notebook, run the cells again in order")
            return
        self._bound[name] = value
        if isinstance(value, ModuleType):
            self.imports.add(f"import {value.__name__}" + ("" if name == value.__name__ else f" as {name}"))
        elif (home := _home(value)) is not None:
            self.imports.add(f"from {home} import {value.__name__}" + ("" if name == value.__name__ else f" as {name}"))
        elif isinstance(value, FunctionType | type) and value.__name__ in {name, "<lambda>"}:
            self._define(name, value)
        else:
            self.statements.append(f"{name} = {self._expression(name, value)}")

    def _define(self, name: str, value: FunctionType | type) -> None:
        node, lines = _source_of(value)
        if isinstance(node, ast.Lambda):
            text = f"{name} = {ast.unparse(node)}"
        else:
            text = ast.unparse(node) if node.col_offset else "".join(lines[_first(node) - 1 : node.end_lineno]).rstrip()
        names = _visible_to(value)
        for used, is_deferred in _free_names(symtable.symtable(text, name, "exec"), is_deferred=False):
            if used == name or (used.startswith("__") and used.endswith("__")):
                continue
            if used not in names:
                if not is_deferred and not hasattr(builtins, used):
                    raise NotWritable(f"'{used}', which {name} uses, is a local variable")
            elif is_deferred:
                self.later.append((used, names[used]))
            else:
                self.bind(used, names[used])
        self.statements.append(text)
        for key, one in vars(value).items() if isinstance(value, FunctionType) else ():
            if not key.startswith("__"):
                self.statements.append(f"{name}.{key} = {self._expression(name, one)}")

    def _expression(self, name: str, value: Any) -> str:
        each, kind = partial(self._expression, name), type(value)
        if value is None or kind in {bool, int, str, bytes, range} or (kind is float and isfinite(value)):
            return repr(value)
        if kind is Fraction:
            return f"{each(Fraction)}({value.numerator}, {value.denominator})"
        if kind is tuple:
            return f"({''.join(f'{each(one)}, ' for one in value).rstrip()})"
        if kind is list:
            return f"[{', '.join(map(each, value))}]"
        if kind in {set, frozenset}:
            return f"{kind.__name__}([{', '.join(sorted(map(each, value)))}])"
        if kind is dict:
            return f"{{{', '.join(f'{each(key)}: {each(one)}' for key, one in value.items())}}}"
        if kind is partial:
            keywords = (f"{key}={each(one)}" for key, one in value.keywords.items())
            return f"{each(partial)}({', '.join((each(value.func), *map(each, value.args), *keywords))})"
        if isinstance(value, FunctionType | type) or _home(value):
            own: str = value.__name__ if value.__name__.isidentifier() else f"_function_{len(self._bound)}"
            self.bind(own, value)
            return own
        raise NotWritable(f"'{name}' holds a {kind.__name__}, which is no plain value")


def _home(value: object) -> str | None:
    """The installed module that offers this class or function under its name; None for the user's own."""
    name, module = getattr(value, "__name__", None), sys.modules.get(getattr(value, "__module__", None) or "")
    if not isinstance(name, str) or module is None or module.__name__ == "__main__":
        return None
    is_installed = module.__name__ in sys.stdlib_module_names or str(getattr(module, "__file__", "")).startswith(
        _LIBRARIES
    )
    return module.__name__ if is_installed and getattr(module, name, None) is value else None


def _functions_of(value: FunctionType | type) -> list[FunctionType]:
    """The function, or the methods that the class itself has in its source."""
    parts = [getattr(one, "fget", getattr(one, "__func__", one)) for one in vars(value).values()]
    found = (inspect.unwrap(one) for one in (parts if isinstance(value, type) else [value]) if callable(one))
    return [
        one
        for one in found
        if isinstance(one, FunctionType)
        and (not isinstance(value, type) or one.__code__.co_qualname.startswith(f"{value.__qualname__}."))
    ]


def _visible_to(value: FunctionType | type) -> Mapping[str, object]:
    """The names that a definition can use: those of its module, its bases and attributes, and its closures."""
    functions = _functions_of(value)
    module = sys.modules.get(value.__module__)
    names: dict[str, object] = dict(functions[0].__globals__ if functions else vars(module) if module else {})
    if isinstance(value, type):
        listed = (one for held in vars(value).values() if isinstance(held, tuple | list) for one in held)
        classes = (one for one in (*listed, *value.__bases__) if isinstance(one, type) and one is not object)
        names |= {one.__name__: one for one in classes}
    for function in functions:
        for name, cell in zip(function.__code__.co_freevars, function.__closure__ or (), strict=True):
            with suppress(ValueError):  # not assigned yet
                names[name] = cell.cell_contents
    return names


def _source_of(value: FunctionType | type) -> tuple[Definition, list[str]]:
    """The statement that defines it, and the lines of its file or cell. A class without methods is its newest."""
    functions, module = _functions_of(value), sys.modules.get(value.__module__)
    code = functions[0].__code__ if functions else None
    file = code.co_filename if code else getattr(module, "__file__", None) or ""
    cells = () if code else reversed(getattr(module, "_ih", ()))  # the history of IPython
    for lines in (*(cell.splitlines(keepends=True) for cell in cells), linecache.getlines(file)):
        with suppress(SyntaxError):
            found = [
                node
                for node in ast.walk(ast.parse("".join(lines)))
                if isinstance(node, Definition)
                and getattr(node, "name", "<lambda>") == value.__name__
                and (code is None or _first(node) <= code.co_firstlineno <= (node.end_lineno or 0))
            ]
            if len(found) == 1 or (found and code is None and not any(node.col_offset for node in found)):
                return found[-1], lines
    raise NotWritable(f"Python has not kept the source of {value.__name__}, or it cannot be told from another")


def _first(node: Definition) -> int:
    return min(one.lineno for one in (node, *getattr(node, "decorator_list", ())))


def _free_names(scope: symtable.SymbolTable, *, is_deferred: bool) -> Iterator[tuple[str, bool]]:
    """The names that come from outside, each with whether only a function body needs it."""
    for symbol in sorted(scope.get_symbols(), key=symtable.Symbol.get_name):
        if symbol.is_referenced() and symbol.is_global():
            yield symbol.get_name(), is_deferred
    for inner in scope.get_children():
        is_body = isinstance(inner, symtable.Function) and ".0" not in inner.get_identifiers()
        yield from _free_names(inner, is_deferred=is_deferred or is_body)
