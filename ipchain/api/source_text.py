"""Write a class or function from a notebook or script as a standalone Python file.

The file has the definition, the user's other definitions that it needs, their imports, and the current values of plain
variables. Other processes run this file and a run folder stores it, so no pickle is needed.

A pickle would run code when it is read, could not be reviewed, and would depend on the Python version.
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
from itertools import chain
from math import isfinite
from types import CodeType, FunctionType, ModuleType
from typing import Any, Final

from ipchain.version import PACKAGE

_LIBRARY_PATHS: Final = (str(PACKAGE), *(sysconfig.get_path(name) for name in ("stdlib", "purelib", "platlib")))

Definition = ast.FunctionDef | ast.ClassDef | ast.Lambda


class SourceUnavailableError(Exception):
    """Part of a definition has no source code, or is a value that cannot be written as code. The message says which."""


def build_standalone_source(name: str, definition: object) -> str:
    """Build the text of a file that binds `name` to this definition. Raises SourceUnavailableError."""
    writer = _SourceWriter()
    try:
        writer.bind(name, definition)
        while writer.deferred_bindings:
            writer.bind(*writer.deferred_bindings.pop(0))
    except RecursionError:
        raise SourceUnavailableError("a variable contains itself") from None
    return "\n".join(sorted(writer.imports)) + "\n\n\n" + "\n\n\n".join(writer.statements) + "\n"


class _SourceWriter:
    """Collects statements in dependency order. Names that only function bodies use are deferred until the end."""

    def __init__(self) -> None:
        self.imports: set[str] = set()
        self.statements: list[str] = []
        self.deferred_bindings: list[tuple[str, object]] = []
        self._bound_values: dict[str, object] = {}

    def bind(self, name: str, value: Any) -> None:
        """Add the import, definition or assignment that gives `name` this value."""
        if name in self._bound_values:
            if self._bound_values[name] is not value:
                raise SourceUnavailableError(f"'{name}' means two things; in a notebook, run the cells again in order")
            return
        self._bound_values[name] = value

        if isinstance(value, ModuleType):
            self.imports.add(f"import {_format_alias(value.__name__, name)}")
        elif module_name := _find_library_module(value):
            self.imports.add(f"from {module_name} import {_format_alias(value.__name__, name)}")
        elif isinstance(value, FunctionType | type) and value.__name__ in {name, "<lambda>"}:
            self._define(name, value)
        else:
            self.statements.append(f"{name} = {self._format_value(name, value)}")

    def _define(self, name: str, definition: FunctionType | type) -> None:
        node, lines = _find_source(definition)
        if isinstance(node, ast.Lambda):
            text = f"{name} = {ast.unparse(node)}"
        elif node.col_offset:  # an indented definition cannot be copied verbatim
            text = ast.unparse(node)
        else:
            text = "".join(lines[_find_first_line(node) - 1 : node.end_lineno]).rstrip()

        namespace = _collect_namespace(definition)
        for free_name, is_deferred in _find_free_names(symtable.symtable(text, name, "exec"), is_deferred=False):
            if free_name == name or (free_name.startswith("__") and free_name.endswith("__")):
                continue
            if free_name not in namespace:
                if not is_deferred and not hasattr(builtins, free_name):
                    raise SourceUnavailableError(f"'{free_name}', which {name} uses, is a local variable")
            elif is_deferred:
                self.deferred_bindings.append((free_name, namespace[free_name]))
            else:
                self.bind(free_name, namespace[free_name])
        self.statements.append(text)

        if isinstance(definition, FunctionType):
            for attribute, value in vars(definition).items():
                if not attribute.startswith("__"):
                    self.statements.append(f"{name}.{attribute} = {self._format_value(name, value)}")

    def _format_value(self, name: str, value: Any) -> str:
        """Format the value as an expression, and bind the names that it needs. `name` is only for the error message."""
        to_code = partial(self._format_value, name)
        kind = type(value)
        if value is None or kind in {bool, int, str, bytes, range} or (kind is float and isfinite(value)):
            return repr(value)
        if kind is Fraction:
            return f"{to_code(Fraction)}({value.numerator}, {value.denominator})"
        if kind is tuple:
            elements = "".join(f"{to_code(element)}, " for element in value)
            return f"({elements.rstrip()})"
        if kind is list:
            return f"[{', '.join(map(to_code, value))}]"
        if kind in {set, frozenset}:
            return f"{kind.__name__}([{', '.join(sorted(map(to_code, value)))}])"
        if kind is dict:
            items = ", ".join(f"{to_code(key)}: {to_code(element)}" for key, element in value.items())
            return f"{{{items}}}"
        if kind is partial:
            callee = to_code(partial)
            positional = [to_code(argument) for argument in (value.func, *value.args)]
            keywords = [f"{key}={to_code(argument)}" for key, argument in value.keywords.items()]
            return f"{callee}({', '.join(positional + keywords)})"
        if isinstance(value, FunctionType | type) or _find_library_module(value):
            bound_name: str = (
                value.__name__ if value.__name__.isidentifier() else f"_function_{len(self._bound_values)}"
            )
            self.bind(bound_name, value)
            return bound_name
        raise SourceUnavailableError(f"'{name}' holds an object of type {kind.__name__}, which is no plain value")


def _format_alias(original_name: str, name: str) -> str:
    return original_name if name == original_name else f"{original_name} as {name}"


def _find_library_module(value: object) -> str | None:
    """Find the installed module from which this class or function can be imported. Return None for the user's own."""
    name = getattr(value, "__name__", None)
    module = sys.modules.get(getattr(value, "__module__", None) or "")
    if not isinstance(name, str) or module is None or module.__name__ == "__main__":
        return None

    file = str(getattr(module, "__file__", ""))
    is_installed = module.__name__ in sys.stdlib_module_names or file.startswith(_LIBRARY_PATHS)
    if is_installed and getattr(module, name, None) is value:
        return module.__name__
    return None


def _list_functions(definition: FunctionType | type) -> list[FunctionType]:
    """List the function itself, or the methods that are written in the class's own body, without their decorators."""
    if not isinstance(definition, type):
        function = inspect.unwrap(definition)
        return [function] if isinstance(function, FunctionType) else []

    methods = []
    for attribute in list(vars(definition).values()):
        # A property has its function in `fget`; a class method or static method, in `__func__`.
        member = getattr(attribute, "fget", getattr(attribute, "__func__", attribute))
        if not callable(member):
            continue
        method = inspect.unwrap(member)
        if isinstance(method, FunctionType) and method.__code__.co_qualname.startswith(f"{definition.__qualname__}."):
            methods.append(method)
    return methods


def _collect_namespace(definition: FunctionType | type) -> Mapping[str, object]:
    """Collect the names that a definition can use: those of its module, its bases and attributes, and its closures."""
    functions = _list_functions(definition)
    module = sys.modules.get(definition.__module__)
    namespace: dict[str, object] = {}
    if functions:
        namespace.update(functions[0].__globals__)
    elif module:
        namespace.update(vars(module))

    if isinstance(definition, type):
        sequences = [attribute for attribute in vars(definition).values() if isinstance(attribute, tuple | list)]
        for candidate in chain(*sequences, definition.__bases__):
            if isinstance(candidate, type) and candidate is not object:
                namespace[candidate.__name__] = candidate

    for function in functions:
        for name, cell in zip(function.__code__.co_freevars, function.__closure__ or (), strict=True):
            with suppress(ValueError):  # not assigned yet
                namespace[name] = cell.cell_contents
    return namespace


def _find_source(definition: FunctionType | type) -> tuple[Definition, list[str]]:
    """Find the defining statement, and the lines of its file or notebook cell.

    A class without methods has no code object to locate it, so the newest definition of its name is taken.
    """
    functions = _list_functions(definition)
    if functions:
        code = functions[0].__code__
        sources = [linecache.getlines(code.co_filename)]
    else:
        code = None
        module = sys.modules.get(definition.__module__)
        cells = getattr(module, "_ih", ())  # IPython's input history
        sources = [cell.splitlines(keepends=True) for cell in reversed(cells)]
        sources.append(linecache.getlines(getattr(module, "__file__", None) or ""))

    for lines in sources:
        with suppress(SyntaxError):
            nodes = _find_definitions(lines, definition.__name__, code)
            are_all_top_level = not any(node.col_offset for node in nodes)
            if len(nodes) == 1 or (nodes and code is None and are_all_top_level):
                return nodes[-1], lines
    raise SourceUnavailableError(
        f"Python has not kept the source of {definition.__name__}, or it cannot be told from another"
    )


def _find_definitions(lines: list[str], name: str, code: CodeType | None) -> list[Definition]:
    """Find the definitions of this name; given `code`, only those that contain its first line."""
    nodes = []
    for node in ast.walk(ast.parse("".join(lines))):
        if not isinstance(node, Definition) or getattr(node, "name", "<lambda>") != name:
            continue
        if code is None or _find_first_line(node) <= code.co_firstlineno <= (node.end_lineno or 0):
            nodes.append(node)
    return nodes


def _find_first_line(node: Definition) -> int:
    """Find the line on which the definition begins, including its decorators."""
    return min(part.lineno for part in (node, *getattr(node, "decorator_list", ())))


def _find_free_names(scope: symtable.SymbolTable, *, is_deferred: bool) -> Iterator[tuple[str, bool]]:
    """Yield each global name that the scope reads, and whether it is read only when a function is called."""
    for symbol in sorted(scope.get_symbols(), key=symtable.Symbol.get_name):
        if symbol.is_referenced() and symbol.is_global():
            yield symbol.get_name(), is_deferred
    for child in scope.get_children():
        # A comprehension is a function with the parameter `.0`, but it runs at once.
        is_function_body = isinstance(child, symtable.Function) and ".0" not in child.get_identifiers()
        yield from _find_free_names(child, is_deferred=is_deferred or is_function_body)
