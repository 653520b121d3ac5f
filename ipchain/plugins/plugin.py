"""A plugin as a value: its name, where its code is, and what is known of it without running that code.

Not here: how a scenario names one (`ipchain.scenario.plugins`), and what each kind is asked (`ipchain.extend`).
"""

import hashlib
from collections.abc import Callable, Mapping
from contextlib import AbstractContextManager, nullcontext
from dataclasses import dataclass, field
from functools import cache, partial
from importlib import import_module
from types import MappingProxyType
from typing import TYPE_CHECKING, Annotated, Any, Final, Literal, TypeVar, get_args

from msgspec import Meta, Struct

from ipchain.plugins import Files
from ipchain.plugins.mistakes import CodeNotAllowed, PluginError, call_plugin

if TYPE_CHECKING:
    from importlib.metadata import EntryPoint

Kind = Literal["protocol", "check", "metric", "governance", "load", "delay", "liar", "voter"]
KINDS: Final[tuple[Kind, ...]] = get_args(Kind)

INSTALLED: Final = "installed:"
"""The prefix of a reference to an entry point."""

BUILT_IN: Final[Mapping[str, Kind]] = {
    "ipchain.consensus.raft.core:RaftCore": "protocol",
    "ipchain.consensus.pbft.core:PbftCore": "protocol",
    "ipchain.consensus.hotstuff.core:HotStuffCore": "protocol",
    "ipchain.consensus.tendermint.core:TendermintCore": "protocol",
    "ipchain.consensus.authority.core:AuthorityCore": "protocol",
    "ipchain.consensus.hub.core:core_for": "protocol",
    "ipchain.extend:poisson": "load",
    "ipchain.extend:drawn_vote": "voter",
    "ipchain.extend:normal_delay": "delay",
    "ipchain.extend:uniform_delay": "delay",
    "ipchain.extend:exponential_delay": "delay",
    "ipchain.extend:one_office_one_vote": "governance",
    "ipchain.extend:weighted": "governance",
    "ipchain.extend:two_chamber": "governance",
    "ipchain.extend:lead_office": "governance",
    "ipchain.extend:rotating_chair": "governance",
}
"""The references to ipchain's own code. They need no permission, so the list is closed."""

Entry = TypeVar("Entry")

StoredChamber = tuple[str, tuple[tuple[str, int], ...], tuple[int, Annotated[int, Meta(ge=1)]] | None, bool]
"""Name, votes by office, quota as numerator and denominator, and whether more than that is needed."""


class Description(Struct, frozen=True, omit_defaults=True):
    """What reports need to know of a plugin. It is stored with a run, which can then be opened without its code.

    `meaning` is the first line of its docstring. `is_whole_run` marks a check or metric that sees the run only when it
    is over. `quorums` and `tolerated` are those of a protocol among 1, 2, 3, ... members. `version` identifies the code
    of an installed plugin. `variant_of` is the built-in protocol that a protocol derives from. `chambers` are
    the answers of a governance rule so far in each turn, by the weights that it was given. `programs` are the SHA-256
    and name of each file in the command of a protocol in another process.
    """

    meaning: str = ""
    version: str = ""
    is_whole_run: bool = False
    unit: Literal["time", "entries", "count", "share", "per second", "bytes"] = "count"
    trust: Literal["may stop, never lie", "may lie"] = "may stop, never lie"
    smallest: int = 1
    quorums: Annotated[tuple[Annotated[int, Meta(ge=1)], ...], Meta(min_length=1)] = (1,)
    tolerated: Annotated[tuple[Annotated[int, Meta(ge=0)], ...], Meta(min_length=1)] = (0,)
    variant_of: Literal["", "raft", "pbft", "hotstuff", "tendermint", "authority", "hub"] = ""
    confirms: bool = False
    changes_members: bool = False
    reports_quorums: bool = False
    leader_timeout_us: Annotated[int, Meta(ge=1_000)] = 1_000_000
    takes_turns: bool = False
    chambers: dict[str, Annotated[tuple[tuple[StoredChamber, ...], ...], Meta(min_length=1)]] = {}
    programs: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Plugin:
    """One plugin of a scenario. `reference` is `file.py:Name`, `installed:name` or one of `BUILT_IN`.

    `written` are the parameters as the scenario has them, and `arguments` their values by the name in the code.
    """

    kind: Kind
    name: str
    reference: str
    files: Files = field(default=(), repr=False)
    is_allowed: bool = False
    written: tuple[tuple[str, str], ...] = ()
    arguments: tuple[tuple[str, object], ...] = ()
    description: Description = field(default_factory=Description, repr=False, compare=False)

    @property
    def to_allow(self) -> Files:
        """What needs `--allow-code`: its files, or its reference if parameters could change an installed command."""
        return self.files or (((self.reference, b""),) if self.written and self.description.programs else ())

    def definition(self, beside: "Plugin | None" = None) -> Any:
        """The class or function. This is the only way to a plugin's code. Raises CodeNotAllowed and PluginError.

        It shares the modules of the files that `beside` has too.
        """
        file, _, attribute = self.reference.rpartition(":")
        if not self.is_allowed:
            said = f"'{self.name}' is code ({self.reference}), which runs only if you allow it"
            raise CodeNotAllowed(f"{said}; read it, then run the folder or scenario with --allow-code")
        if self.reference.startswith(INSTALLED):
            return call_plugin(self.name, installed(self.kind)[attribute].load)
        if self.reference in BUILT_IN:
            return getattr(import_module(file), attribute)
        digest = digest_of(self.files)
        handed = _HANDED.get(digest)
        if handed is not None and handed[0] == attribute:
            return handed[1]
        from ipchain.plugins.modules import module_of  # noqa: PLC0415 - few runs need it

        other = (beside.files, digest_of(beside.files)) if beside and beside.files and beside.is_allowed else None
        names = vars(call_plugin(self.name, module_of, self.files, digest, other))
        if attribute not in names:
            own = [key for key, one in names.items() if getattr(one, "__module__", "") == names["__name__"]]
            raise PluginError(f"{file} has no '{attribute}'; it defines {', '.join(own) or 'nothing'}")
        return names[attribute]

    def code(self, beside: "Plugin | None" = None) -> Any:
        """The definition with the scenario's parameters bound."""
        definition = self.definition(beside)
        return partial(definition, **dict(self.arguments)) if self.arguments else definition


_HANDED: Final[dict[str, tuple[str, object]]] = {}
_NAMED: Final[dict[tuple[Kind, str], Plugin]] = {}
_OF_CURRENT_SCENARIO: Final[set[tuple[Kind, str]]] = set()
"""The plugins of the scenario that was last loaded or run. Only they hide a built-in entry of the same name."""


def digest_of(files: Files) -> str:
    """SHA-256 over names and contents, in hexadecimal."""
    lines = (f"{name}\0{hashlib.sha256(raw).hexdigest()}\n" for name, raw in files)
    return hashlib.sha256("".join(lines).encode()).hexdigest()


def hand_over(files: Files, attribute: str, definition: object) -> None:
    """In this process, use the caller's own object for these files. Other processes run the files."""
    _HANDED[digest_of(files)] = (attribute, definition)


@cache
def installed(kind: Kind) -> "Mapping[str, EntryPoint]":
    """The entry points of the group `ipchain.KIND`, by name. Looking them up runs no code."""
    from importlib.metadata import entry_points  # noqa: PLC0415 - slow, and needed only for an unknown name

    return {one.name: one for one in entry_points(group=f"ipchain.{kind}")}


def register(plugins: tuple[Plugin, ...]) -> None:
    """Let every `catalogue` describe these plugins, in place of earlier ones of the same name."""
    by_name = {(plugin.kind, plugin.name): plugin for plugin in plugins}
    _NAMED.update(by_name)
    _OF_CURRENT_SCENARIO.clear()
    _OF_CURRENT_SCENARIO.update(by_name)


def prepare(plugins: tuple[Plugin, ...]) -> None:
    """Before a run: register and load its plugins. Raises CodeNotAllowed and PluginError."""
    register(plugins)
    for one in plugins:
        one.definition()


def ending_children(plugins: tuple[Plugin, ...]) -> AbstractContextManager[None]:
    """Around a run: the programs that its plugins start end with it."""
    if not any(one.description.programs for one in plugins):
        return nullcontext()
    from ipchain.plugins.child import own_children  # noqa: PLC0415 - few runs need it

    return own_children()


def is_registered(kind: Kind, name: str) -> bool:
    """True if a scenario of this process has had such a plugin."""
    return (kind, name) in _NAMED


def catalogue(kind: Kind, built_in: Mapping[str, Entry], entry_of: Callable[[Plugin], Entry]) -> Mapping[str, Entry]:
    """A table that lists the built-in entries. Indexing also finds the registered plugins of this kind.

    Use it for descriptions only. Code is always taken from the scenario, because two scenarios may use one name.
    """

    class Catalogue(dict[str, Any]):
        def __getitem__(self, name: str) -> Entry:
            if name in built_in and (kind, name) not in _OF_CURRENT_SCENARIO:
                return built_in[name]
            return entry_of(_NAMED[kind, name])

    return MappingProxyType(Catalogue(built_in))
