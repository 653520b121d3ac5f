"""Check that a plugin has the interface of its kind, type its parameters, and describe it. All this runs its code."""

import hashlib
import inspect
import re
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any, Final

import msgspec

from ipchain.consensus.bridge import Bridge
from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.plugin_core import record_decoders, wire_types
from ipchain.consensus.quorum import byzantine_quorum, majority
from ipchain.plugins.child import ChildFailed, checksums, resolved
from ipchain.plugins.mistakes import call_plugin, check_call, make_plugin_error
from ipchain.plugins.plugin import BUILT_IN, INSTALLED, Description, Plugin, installed
from ipchain.problems import InvalidValue
from ipchain.scenario.yaml import values
from ipchain.trace.events import KINDS

_MOST_MEMBERS: Final = 256
"""Quorums are stored for up to so many members."""

_QUORUMS: Final[Mapping[str, Callable[[int], int]]] = {
    "one": lambda _members: 1,
    "majority": majority,
    "two-thirds": byzantine_quorum,
    "all": lambda members: members,
}

_CORE: Final = {
    "start": ("now",),
    "request": ("now",),
    "receive": ("now", "sender", "message"),
    "timeout": ("now", "timer"),
}
_ARGUMENTS: Final = {"governance": ("weights",), "load": ("load",), "delay": ("link", "random"), "voter": ("motion",)}


def arguments_of(plugin: Plugin) -> tuple[tuple[str, object], ...]:
    """The values of the written parameters. `timeout: 2 s` sets `timeout_us`. Raises PluginError."""
    definition = plugin.definition()
    if not callable(definition):
        what = f"it is of the type {type(definition).__name__}; name a class or a function"
        raise make_plugin_error(plugin.name, what, None)
    if inspect.iscoroutinefunction(definition):
        raise make_plugin_error(plugin.name, "a plugin is called, not awaited; take 'async' away", definition)
    known = inspect.signature(definition).parameters if plugin.written else {}
    arguments = []
    for key, text in plugin.written:
        plain = key.replace("-", "_")
        name = next((one for one in (plain, f"{plain}_us") if one in known), None)
        if name is None:
            raise make_plugin_error(
                plugin.name, f"it has no parameter '{key}', only {', '.join(known) or 'none'}", definition
            )
        value = values.duration(text) if name.endswith("_us") else _value(text, known[name].default)
        if isinstance(value, InvalidValue):
            raise make_plugin_error(plugin.name, f"its parameter '{key}': {value.message}; {value.note}", None)
        arguments.append((name, value))
    return tuple(arguments)


def _value(text: str, default: object) -> object:
    """A yes or no, a number, an exact share, or else the text. A default that is text keeps it text."""
    if isinstance(default, str):
        return text
    if re.fullmatch(r"-?\d{1,18}(\.\d{1,18})?", text, re.ASCII):
        return float(text) if "." in text else int(text)
    read = (one for one in (values.parse_bool(text), values.share(text)) if not isinstance(one, InvalidValue))
    return next(
        read,
        InvalidValue("E301", f"'{text}' is no number", "write digits") if isinstance(default, int | float) else text,
    )


def description_of(plugin: Plugin) -> Description:
    """Raises PluginError if the plugin lacks something that its kind needs."""
    definition = plugin.definition()
    inner = getattr(definition, "func", definition)
    first_line = (inner.__doc__ or "").strip().partition("\n")[0].rstrip(".")
    facts: dict[str, object] = {"meaning": first_line[: values.LONGEST_TEXT], "version": _version(plugin, inner)}
    if plugin.kind == "protocol":
        facts |= _of_protocol(plugin, inner)
    elif plugin.kind in {"check", "metric"}:
        facts |= _of_observer(plugin, inner)
    elif plugin.kind == "liar":
        _check_method(plugin.name, inner, "send", "now", "to", "message")
        if hasattr(inner, "receive"):
            _check_method(plugin.name, inner, "receive", "now", "sender", "message")
        check_call(plugin.name, plugin.code(), "context")
    elif plugin.kind == "governance" and "turn" in _parameters(definition):
        facts["takes_turns"] = True
    else:
        check_call(plugin.name, plugin.code(), *_ARGUMENTS[plugin.kind])
    try:
        return msgspec.convert(facts, Description)
    except msgspec.ValidationError as error:
        raise make_plugin_error(plugin.name, str(error).replace("$.", ""), None) from None


def _parameters(definition: Any) -> Collection[str]:
    try:
        return inspect.signature(definition).parameters
    except ValueError:
        return ()  # written in C


def _of_protocol(plugin: Plugin, definition: Any) -> dict[str, object]:
    name = plugin.name
    check_call(name, plugin.code(), "context", "settings")
    wire_types(plugin)
    record_decoders(plugin)
    if built_in := _variant_of(definition):
        return {"variant_of": built_in}
    for method, parameters in _CORE.items() if inspect.isclass(definition) else ():
        _check_method(name, definition, method, *parameters)
    trust = getattr(definition, "trust", "may stop, never lie")
    rule = getattr(definition, "quorum", "two-thirds" if trust == "may lie" else "majority")
    quorum = _QUORUMS.get(rule) if isinstance(rule, str) else rule
    if not callable(quorum):
        raise make_plugin_error(
            name, f"'quorum' is one of {', '.join(_QUORUMS)}, or a function of the members' number", None
        )

    def usual(members: int) -> int:
        spare = 0 if rule == "one" else max(0, members - quorum(members))
        return min(spare, (members - 1) // 3) if trust == "may lie" else spare

    stated = getattr(definition, "tolerated", usual)
    sizes = range(1, _MOST_MEMBERS + 1)
    tolerated = [call_plugin(name, stated, members) if callable(stated) else stated for members in sizes]
    return {
        "trust": trust,
        "programs": _programs(plugin, definition) if is_bridge(definition) else (),
        "smallest": next((size for size in (1, 2, 3) if tolerated[size - 1]), 4) if trust == "may lie" else 1,
        "confirms": hasattr(definition, "confirm"),
        "quorums": [call_plugin(name, quorum, members) for members in sizes],
        "tolerated": tolerated,
        **{
            key: getattr(definition, key)
            for key in ("smallest", "changes_members", "reports_quorums", "leader_timeout_us")
            if hasattr(definition, key)
        },
    }


def is_bridge(definition: Any) -> bool:
    """True for a protocol in another process."""
    inner = getattr(definition, "func", definition)
    return inspect.isclass(inner) and issubclass(inner, Bridge)


def _programs(plugin: Plugin, bridge: type[Bridge]) -> tuple[str, ...]:
    try:
        return checksums(resolved(getattr(plugin.code(), "keywords", {}).get("command", bridge.command)))
    except ChildFailed as failure:
        raise make_plugin_error(plugin.name, f"its program {failure}", None) from None
    except (OSError, ValueError) as error:
        raise make_plugin_error(plugin.name, f"its 'command' cannot be read: {error}", None) from None


def _variant_of(definition: Any) -> str:
    """The built-in protocol that it derives from, or whose settings its parameter is annotated with; else empty."""
    for one in definition.__mro__ if inspect.isclass(definition) else (definition,):
        if BUILT_IN.get(f"{getattr(one, '__module__', '')}:{getattr(one, '__qualname__', '')}") == "protocol":
            return str(one.__module__.split(".")[2])
        builds = vars(one).get("__init__") if inspect.isclass(one) else one
        annotated = {getattr(kind, "__name__", str(kind)) for kind in getattr(builds, "__annotations__", {}).values()}
        for model in MODELS.values():
            if model.settings.__name__ in annotated:
                return model.name
    return ""


def _of_observer(plugin: Plugin, definition: Any) -> dict[str, object]:
    """A class observes the run as it goes. A function gets all events afterwards."""
    name, is_class = plugin.name, inspect.isclass(definition)
    check_call(name, plugin.code(), *(() if is_class else ("events",)))
    watches = getattr(definition, "watches", None if is_class else KINDS)
    if not isinstance(watches, tuple | list) or not watches or not all(kind in KINDS for kind in watches):
        raise make_plugin_error(name, "'watches' lists kinds of event, such as (BlockCommitted,)", None)
    if is_class:
        _check_method(name, definition, "observe", "now", "event")
    unit = getattr(definition, "unit", "time" if getattr(definition, "__name__", "").endswith("_us") else "count")
    has_messages = plugin.kind == "check" and any(kind.__name__ in {"Sent", "Lost"} for kind in watches)
    return {"is_whole_run": not is_class or has_messages, "unit": unit}


def _check_method(name: str, definition: type, method: str, *parameters: str) -> None:
    if not callable(getattr(definition, method, None)):
        raise make_plugin_error(name, f"it needs the method {method}(self, {', '.join(parameters)})", None)
    if inspect.isfunction(inspect.getattr_static(definition, method)):
        check_call(name, getattr(definition, method), "self", *parameters)


def _version(plugin: Plugin, definition: Any) -> str:
    """Package, version and the digest of the defining file, which changes in an editable install."""
    if not plugin.reference.startswith(INSTALLED):
        return ""
    package = installed(plugin.kind)[plugin.reference.removeprefix(INSTALLED)].dist
    words = [package.name, package.version] if package else []
    with suppress(OSError, TypeError):
        words.append(hashlib.sha256(Path(inspect.getfile(definition)).read_bytes()).hexdigest()[:12])
    return " ".join(words)
