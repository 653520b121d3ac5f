"""Classes and functions that Python hands over, as files and overrides of a scenario.

Each becomes the file `handed/NAME.py` and an entry under `plugins`. Only these files may run because of it. A protocol,
governance rule, load or delay model that the scenario does not name takes the place of the scenario's own,
or joins the variants if the scenario compares that key. Several are compared with the scenario's own.
"""

import keyword
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from itertools import count
from typing import Any, Final, NamedTuple

from ipchain.api.source_text import NotWritable, source_text
from ipchain.api.sweep import sweep_overrides
from ipchain.errors import UsageError
from ipchain.plugins.plugin import Kind, hand_over
from ipchain.scenario import model
from ipchain.scenario.files import CodeAccess
from ipchain.scenario.loader import cells_of
from ipchain.scenario.parts import ledgers_of
from ipchain.scenario.reading.scalars import identifier
from ipchain.scenario.sections.faults import Byzantine
from ipchain.scenario.sections.voters import DRAWN

Code = Callable[..., Any]
PluginSources = Mapping[str, Code] | Iterable[Code] | Code
"""Classes or functions by the names that a scenario may use. Without names they have their own."""


class Handed(NamedTuple):
    """The keywords that hand over plugins."""

    models: PluginSources = ()
    checks: PluginSources = ()
    metrics: PluginSources = ()
    governance: PluginSources = ()
    loads: PluginSources = ()
    delays: PluginSources = ()
    liars: PluginSources = ()
    voters: PluginSources = ()


NOTHING_HANDED: Final = Handed()

_KINDS: Final[Mapping[str, Kind]] = {
    "models": "protocol", "checks": "check", "metrics": "metric", "governance": "governance", "loads": "load",
    "delays": "delay", "liars": "liar", "voters": "voter",
}  # fmt: skip

_UNWRITTEN: Final = count(1)
_ONLY_HERE: Final = "it runs only in the process that handed it over"


def is_unwritten(raw: bytes) -> bool:
    """True for the file of a plugin that could not be written down. A run with it cannot be repeated elsewhere."""
    return f"raise RuntimeError('{_ONLY_HERE}".encode() in raw.replace(b'"', b"'")


class Handover:
    """What one call hands over. Raises UsageError for what is no class or function, or has no usable name."""

    def __init__(self, handed: Handed) -> None:
        self._kinds: dict[str, Kind] = {}
        self._files: dict[str, bytes] = {}
        self.overrides: tuple[str, ...] = ()
        """The entries under `plugins`."""
        for word, several in handed._asdict().items():
            for name, code in _named(word, () if several is None else several):
                if name in self._kinds:
                    raise UsageError(f"two plugins are called '{name}'; give names: {word}={{'a': ..., 'b': ...}}")
                self._add(_KINDS[word], name, code)

    def _add(self, kind: Kind, name: str, code: Code) -> None:
        file, attribute = f"handed/{name}.py", getattr(code, "__name__", "")
        if not (attribute.isidentifier() and attribute.isascii()) or keyword.iskeyword(attribute):
            attribute = "plugin"
        try:
            text = source_text(attribute, code)
        except NotWritable as why:
            # The number keeps two of them apart, also in caches of runs.
            said = f"{_ONLY_HERE}, because {why}"
            text = f"# Number {next(_UNWRITTEN)}, at {id(code):x}.\nraise RuntimeError({said!r})\n"
        raw = f"# The {kind} '{name}', as Python handed it over.\n{text}".encode()
        hand_over(((file, raw),), attribute, code)
        self._kinds[name], self._files[file] = kind, raw
        self.overrides += (f"plugins.{name}.{kind}={file}:{attribute}",)

    def access(self, access: CodeAccess) -> CodeAccess:
        """The permission with these files added."""
        return replace(access, handed=tuple(sorted((dict(access.handed) | self._files).items())))

    def replacements(self, scenario: model.Scenario) -> tuple[str, ...]:
        """The overrides that put to use what the scenario does not name. Raises UsageError if that is ambiguous."""
        cells = cells_of(scenario, allow_large=True) if self._kinds else ()
        used = {name for cell in cells for part in ledgers_of(cell) for name in _names_in(part)}
        varied = {axis.key: axis.variants for axis in scenario.compare.axes} if scenario.compare else {}
        overrides: list[str] = []
        for word, kind in _KINDS.items():
            names = [name for name, one in self._kinds.items() if one == kind and name not in used]
            if not names or kind in {"check", "metric"}:
                continue
            if kind == "liar":
                raise UsageError(
                    f"'{scenario.name}' does not name the liar '{names[0]}'; write 'behaviour: {names[0]}' in a fault"
                )
            key = {"protocol": "consensus", "delay": "network", "voter": "voters"}.get(kind, kind)
            path = "shape" if kind == "delay" else "model"
            if key in varied and kind != "load":
                added = {name.replace("_", "-"): name for name in names}
                overrides += [f"variants.{key}.{variant}.{path}={name}" for variant, name in added.items()]
                overrides.append(f"compare.axes.{key}=[{', '.join(dict.fromkeys((*varied[key], *added)))}]")
            elif len(names) > 1 and kind != "load":
                own = dict(zip(("protocol", "governance", "delay"), _names_in(scenario), strict=False)).get(kind, DRAWN)
                overrides += sweep_overrides(scenario, {f"{key}.{path}": [own, *names]}, allow_large=True)
            elif len(names) > 1 or used & {name for name, one in self._kinds.items() if one == kind}:
                raise UsageError(
                    f"'{scenario.name}' does not name '{names[0]}' of {word}; hand over only one, or name each"
                )
            elif kind != "load":
                overrides.append(f"{key}.{path}={names[0]}")
            elif scenario.load and key not in varied:
                overrides += [f"load.{number}.model={names[0]}" for number in range(len(scenario.load))]
            else:
                raise UsageError(
                    f"'{scenario.name}' does not name the load '{names[0]}'; write 'model: {names[0]}' in 'load'"
                )
        return tuple(overrides)


def _names_in(scenario: model.Scenario) -> Iterator[str]:
    yield from (scenario.consensus.name, scenario.governance.model, scenario.network.shape)
    yield from (load.model for load in scenario.load)
    yield from (voter.model for voter in scenario.voting.voters.values()) if scenario.voting else ()
    yield from (name for one in scenario.faults if isinstance(one.what, Byzantine) for name in one.what.behaviours)


def _named(word: str, several: object) -> Iterator[tuple[str, Code]]:
    if isinstance(several, Mapping):
        pairs = list(several.items())
    else:
        listed = several if isinstance(several, Iterable) and not isinstance(several, str) else [several]
        pairs = [(getattr(getattr(one, "func", one), "__name__", ""), one) for one in listed]
    for name, code in pairs:
        if not callable(code):
            kind = type(code).__name__
            hint = (
                ""
                if type(code).__module__ == "builtins"
                else f"; write {kind}, or partial({kind}, ...), without calling it"
            )
            raise UsageError(f"{word} takes classes or functions, not an object of the type {kind}{hint}")
        if not isinstance(name, str) or not isinstance(identifier(name), str):
            raise UsageError(f"{name!r} is no name of letters, digits, '-' and '_'; write {word}={{'my-name': ...}}")
        yield name, code
