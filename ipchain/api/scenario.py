"""The scenario object that `ipchain.load` returns.

    s = ipchain.load("cable-cut")
    s.set("network.loss", "1 %").set("seed", 7)

It is immutable: `set`, `sweep` and `with_seeds` return a copy. `set` takes the keys and values of `--set`.
"""

import logging
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from numbers import Number
from os import fspath
from pathlib import Path
from textwrap import dedent

from markupsafe import Markup

from ipchain.api.arguments import native, whole_number
from ipchain.api.handover import Handed, Handover, PluginSources
from ipchain.api.notebook_html import rendered
from ipchain.api.scenario_data import data_of, yaml_of
from ipchain.api.sweep import sweep_overrides
from ipchain.errors import UsageError
from ipchain.names import Micros
from ipchain.problems import IGNORED, Problem, ScenarioError
from ipchain.scenario import model
from ipchain.scenario.describing.explain import explain_scenario
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.files import IN_CODE, CodeAccess, ScenarioSource, ScenarioText, find, in_code, in_memory
from ipchain.scenario.loader import cell_of, cells_of, text_of
from ipchain.scenario.loader import load as load_value
from ipchain.scenario.loader import load_text as load_again
from ipchain.scenario.parts import models_of
from ipchain.scenario.reading.figures import format_duration
from ipchain.scenario.yaml.writing import one_line

Plain = str | int | float | bool
"""A value as Python writes it. Lengths of time, shares and the like are text with their unit: `"1 %"`, `"30 s"`."""

_NAMES = (
    *("cells", "compares", "description", "duration_us", "explain", "name", "offices", "overrides", "path"),
    *("resolved", "seed", "seeds", "set", "sweep", "tags", "title", "to_yaml", "value", "with_seeds"),
)


class Scenario:
    """One validated scenario, or comparison of several cells. `value` is everything of it as frozen values."""

    __slots__ = ("_allow_large", "_seeds", "_value")

    def __init__(self, value: model.Scenario, *, allow_large: bool = False, seeds: tuple[int, ...] = ()) -> None:
        """Wrap a loaded scenario. `seeds`, if given, replace those of the comparison."""
        self._value = value
        self._allow_large = allow_large
        self._seeds = seeds

    # ---- what it is --------------------------------------------------------------------------------

    @property
    def value(self) -> model.Scenario:
        """The scenario as frozen values; of a comparison, that of the baseline."""
        return self._value

    @property
    def name(self) -> str:
        """The short name: that of the file without its ending."""
        return self._value.name

    @property
    def path(self) -> str:
        """Where it was read from."""
        return self._value.path

    @property
    def title(self) -> str:
        """The title."""
        return self._value.title

    @property
    def description(self) -> str:
        """The description; may be empty."""
        return self._value.description

    @property
    def tags(self) -> tuple[str, ...]:
        """The tags."""
        return self._value.tags

    @property
    def offices(self) -> tuple[str, ...]:
        """The WIPO ST.3 codes of those who take part."""
        return tuple(office.code for office in self._value.offices)

    @property
    def duration_us(self) -> Micros:
        """The planned length of a run, in microseconds."""
        return self._value.duration_us

    @property
    def seed(self) -> int:
        """The random seed of a single run."""
        return self._value.seed

    @property
    def overrides(self) -> tuple[str, ...]:
        """What was set, as `path=value`, in order."""
        return self._value.overrides

    @property
    def allow_large(self) -> bool:
        """True when it may go beyond the usual caps on size."""
        return self._allow_large

    @property
    def compares(self) -> bool:
        """True when it is played with `ipchain.compare`, False when with `ipchain.run`."""
        return self._value.compare is not None

    @property
    def seeds(self) -> tuple[int, ...]:
        """The seeds it is played with: those of every cell of a comparison, else the one of the run."""
        if self._value.compare is None:
            return (self._value.seed,)
        return self._seeds or self._value.compare.seeds

    @property
    def cells(self) -> Mapping[str, "Scenario"]:
        """The scenario of each cell of a comparison, by the name of the cell; empty where nothing is compared."""
        comparing = self._value.compare
        if comparing is None:
            return {}
        values = cells_of(self._value, allow_large=self._allow_large)
        return {
            cell.name: Scenario(value, allow_large=self._allow_large)
            for cell, value in zip(comparing.cells, values, strict=True)
        }

    def explain(self) -> str:
        """The plain reading of it: who takes part, what happens when, what is checked."""
        return explain_scenario(self._value)

    def resolved(self) -> str:
        """The scenario as YAML with every default filled in, each line with where its value came from."""
        return dump_resolved_yaml(self._value)

    def to_yaml(self) -> str:
        """The original file. Later changes appear in `overrides` and `resolved()`."""
        return self._value.source.decode()

    # ---- another one -------------------------------------------------------------------------------

    def set(self, path: str, value: Plain | Sequence[Plain]) -> "Scenario":
        """The scenario with one key changed, as `--set path=value` does it.

        Raises ScenarioError with the problems of the changed scenario, UsageError for a path that is none.
        """
        if not path.strip() or "=" in path:
            raise UsageError(f"'{path}' is no path of keys: write set('network.loss', '1 %')")
        text = text_of(self._value, allow_large=self._allow_large)
        changed = _read(replace(text, overrides=(*text.overrides, f"{path}={_written(value)}")))
        if self._value.cell:
            changed = cell_of(text_of(changed, allow_large=self._allow_large), self._value.cell)
        if path.strip() != "seed" and changed.seed != self._value.seed:
            # A seed that was given in a call stays, as one given beside `--set` does.
            changed = replace(changed, seed=self._value.seed)
        return Scenario(changed, allow_large=self._allow_large, seeds=self._seeds)

    def sweep(
        self,
        values: Mapping[str, Iterable[object]] | None = None,
        *,
        seeds: Iterable[int] | None = None,
        metrics: Sequence[str] = (),
    ) -> "Scenario":
        """A comparison with a cell for each combination: `sweep({"offices": [4, 7], "network.loss": ["0 %", "1 %"]})`.

        The paths are those of `set`. Without any, there is one cell. `seeds` are 1 to 30 by default, and `metrics` are
        the figures that the comparison's answer is about. Raises UsageError and ScenarioError.
        """
        if self._value.cell:
            raise UsageError("this is one cell of a comparison; sweep the comparison")
        if not values and not self.compares:
            value = self._value
            values = (
                {"duration": [format_duration(value.duration_us)]}
                if value.ledgers
                else {"consensus.model": [value.consensus.name]}
            )
        overrides = list(sweep_overrides(self._value, values or {}, allow_large=self._allow_large))
        chosen = self._seeds if seeds is None else _seeds_of(seeds)
        if chosen:
            is_range = chosen == tuple(range(chosen[0], chosen[0] + len(chosen)))
            overrides.append(f"compare.seeds={f'{chosen[0]}-{chosen[-1]}' if is_range else list(chosen)}")
        if metrics:
            overrides.append(f"compare.metrics={one_line(data_of([metrics] if isinstance(metrics, str) else metrics))}")
        text = text_of(self._value, allow_large=self._allow_large)
        changed = _read(replace(text, overrides=(*text.overrides, *overrides)))
        return Scenario(replace(changed, seed=self._value.seed), allow_large=self._allow_large)

    def with_seeds(self, seeds: Iterable[int]) -> "Scenario":
        """The comparison with these seeds in every cell, in their order and without repeats.

        Raises UsageError for a scenario that compares nothing, and for what is no seed (a whole number from 0).
        """
        if not self.compares:
            raise UsageError(f"'{self.name}' compares nothing, so it has one seed: ipchain.run(s, seed=7)")
        return Scenario(self._value, allow_large=self._allow_large, seeds=_seeds_of(seeds, "with_seeds"))

    # ---- how it shows itself -----------------------------------------------------------------------

    def __repr__(self) -> str:
        said = f"{self.name}: {len(self.offices)} offices, {models_of(self._value)}"
        if not self.compares:
            return f"Scenario({said}, seed {self.seed})"
        assert self._value.compare is not None
        return f"Scenario({self.name}: {len(self._value.compare.cells)} cells, {len(self.seeds)} seeds)"

    def _repr_html_(self) -> Markup:
        return rendered("scenario.html.j2", scenario=self, told=self.explain())

    def __dir__(self) -> list[str]:
        return list(_NAMES)


def load(
    name_or_path: str | Path | Mapping[str, object],
    *,
    seed: int | None = None,
    overrides: Sequence[str] = (),
    allow_large: bool = False,
    allow_code: bool = False,
    models: PluginSources = (),
    checks: PluginSources = (),
    metrics: PluginSources = (),
    governance: PluginSources = (),
    loads: PluginSources = (),
    delays: PluginSources = (),
    liars: PluginSources = (),
    voters: PluginSources = (),
) -> Scenario:
    """The scenario of that path or shipped name, or one written as a dictionary or as lines of YAML.

    `seed` replaces the file's seed; `overrides` are `path=value`, as `--set` gives them; `allow_large` lifts the caps
    on size. Raises ScenarioError with every problem, UsageError where there is no such file, ComputerError where it
    cannot be read.

    `allow_code` lets the Python files run that the scenario names. `models`, `checks`, `metrics`, `governance`,
    `loads`, `delays`, `liars` and `voters` hand over classes and functions of your own (docs/plugins.md).
    """
    seed = None if seed is None else whole_number(seed, "a seed")
    overrides = [str(one) for one in ([overrides] if isinstance(overrides, str) else overrides)]
    handover = Handover(Handed(models, checks, metrics, governance, loads, delays, liars, voters))
    code = handover.access(CodeAccess(allows_all=allow_code is True))
    path, overrides = _found(name_or_path), [*handover.overrides, *overrides]
    value = load_value(path, seed=seed, overrides=overrides, allow_large=allow_large, code=code, on_advice=_log_ignored)
    return _with_overrides(Scenario(value, allow_large=allow_large), handover.replacements(value), code)


def load_text(
    text: str | bytes,
    name: str = "scenario",
    files: Mapping[str, str | bytes] | None = None,
    *,
    seed: int | None = None,
    overrides: Sequence[str] = (),
    allow_large: bool = False,
) -> Scenario:
    """The scenario that this text would be in the file `<name>.ipchain.yaml`, with the same trace hash.

    `files` are the files that it refers to, by name. No path is read and no plugin is allowed, so the text may be
    anybody's. The other arguments are those of `load`. Raises ScenarioError, and UsageError for an invalid name.
    """
    attached = {file: _as_bytes(content) for file, content in (files or {}).items()}
    found = in_memory(name, _as_bytes(text), attached)
    value = load_value(
        found,
        seed=None if seed is None else whole_number(seed, "a seed"),
        overrides=[overrides] if isinstance(overrides, str) else overrides,
        allow_large=allow_large,
        code=found.code,
        on_advice=_log_ignored,
    )
    return Scenario(value, allow_large=allow_large)


def _as_bytes(content: object) -> bytes:
    if isinstance(content, str):
        return content.encode(errors="surrogatepass")
    if isinstance(content, bytes | bytearray | memoryview):
        return bytes(content)
    raise UsageError(f"load_text takes contents, as text or bytes, and no {type(content).__name__}")


def _found(given: str | Path | Mapping[str, object]) -> ScenarioSource:
    if isinstance(given, Mapping):
        given = yaml_of(given)
    if isinstance(given, str) and ("\n" in given.strip() or given.lstrip().startswith("{ipchain:")):
        return in_code(dedent(given).encode(errors="surrogatepass"))
    return find(str(fspath(given)))


def _seeds_of(seeds: Iterable[int], taker: str = "'seeds'") -> tuple[int, ...]:
    if not isinstance(native(seeds), Iterable):
        raise UsageError(f"{taker} takes several seeds, such as range(1, 31); {seeds!r} is not")
    chosen = tuple(dict.fromkeys(whole_number(seed, "a seed", 0) for seed in seeds))
    if not chosen:
        raise UsageError("a seed is a whole number from 0; none was given")
    return chosen


def with_handed(scenario: Scenario, handed: Handed, *, allow_code: bool) -> Scenario:
    """A loaded scenario with these plugins too."""
    handover, code = Handover(handed), scenario.value.code
    code = handover.access(replace(code, allows_all=True, is_stored=False) if allow_code is True else code)
    declared = _with_overrides(scenario, handover.overrides, code)
    return _with_overrides(declared, handover.replacements(declared.value), code)


def _with_overrides(scenario: Scenario, overrides: Sequence[str], code: CodeAccess) -> Scenario:
    value = scenario.value
    if not overrides and (code == value.code or not value.plugins):
        return scenario
    text = text_of(value, allow_large=scenario.allow_large)
    changed = _read(replace(text, overrides=(*text.overrides, *overrides), code=code))
    if value.cell:
        changed = cell_of(text_of(changed, allow_large=scenario.allow_large), value.cell)
    seeds = scenario.seeds if scenario.compares else ()
    return Scenario(replace(changed, seed=value.seed), allow_large=scenario.allow_large, seeds=seeds)


def _read(text: ScenarioText) -> model.Scenario:
    """Parse the text again from memory.

    The disk is read only if an override names a new neighbouring file and the scenario file is unchanged.
    """
    try:
        return load_again(text, _log_ignored)
    except ScenarioError:
        if not text.code.reads_disk or (text.path != IN_CODE and not _is_unchanged(text)):
            raise
        found = in_code(text.source) if text.path == IN_CODE else text.path
        return load_value(
            found, overrides=text.overrides, allow_large=text.allow_large, code=text.code, on_advice=_log_ignored
        )


def _log_ignored(advice: Sequence[Problem]) -> None:
    """Log what has no effect. `warnings.warn` would stop a program that treats warnings as errors."""
    for problem in advice:
        if problem.code == IGNORED:
            logging.getLogger("ipchain").warning("%s", problem.text())


def _is_unchanged(text: ScenarioText) -> bool:
    try:
        return find(text.path).raw == text.source
    except UsageError:
        return False


def _written(value: object) -> str:
    """The value as a scenario file writes it on one line."""
    value = native(value)
    match value:
        case bool():
            return "yes" if value else "no"
        case str():
            return value
        case float() if value.is_integer():
            return str(int(value))
        case Number() | Path():
            return str(value)
        case Mapping():
            return f"{{{', '.join(f'{key}: {_written(one)}' for key, one in value.items())}}}"
        case Iterable():
            return f"[{', '.join(_written(one) for one in value)}]"
        case _:
            raise UsageError(f"{value!r} is no value of a scenario; write a number, a list, or text such as '30 s'")
