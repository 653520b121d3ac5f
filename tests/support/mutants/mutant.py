"""A planted mistake: one that people have made in real consensus software, as a small patch of ours.

A patch is a function of pytest's `monkeypatch`, which takes it out again. The few ways to write one are here, so that
each mutant is a line or a small function.

Not here: the mutants themselves (`raft_mutants`, `pbft_mutants`, ...), and how they are hunted (`judges`).
"""

import builtins
import dis
import inspect
import sys
import textwrap
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from types import CodeType

import pytest

Plant = Callable[[pytest.MonkeyPatch], None]

SETTLES = ("core-settles-is-final", "core-goes-on-is-final", "all-agree", "core-answers")
"""What breaks when the healthy part of a drawn schedule no longer comes to decisions, or not all to the same."""


@dataclass(frozen=True)
class Mutant:
    """`origin` says where the mistake is known from; `fires` are the guarantees that it must break.

    One of them is enough. `judge` is the harness that can show it (`judges`), `only` a size or setting it needs.
    """

    id: str
    says: str
    origin: str
    fires: tuple[str, ...]
    plant: Plant
    models: tuple[str, ...] = ()
    judge: str = "schedules"


def put(place: object, name: str, wrong: object) -> Plant:
    """Replace an attribute."""
    return lambda patches: patches.setattr(place, name, wrong)


def around(place: object, name: str, make: Callable) -> Plant:
    """Replace an attribute with `make(original)`."""
    return lambda patches: patches.setattr(place, name, make(getattr(place, name)))


def everywhere(package: str, name: str, make: Callable) -> Plant:
    """Replace a function with `make(original)` in every module of a package that has imported it."""

    def plant(patches):
        for module_name, module in tuple(sys.modules.items()):
            if module_name.startswith(f"{package}.") and hasattr(module, name):
                patches.setattr(module, name, make(getattr(module, name)))

    return plant


def edited(function: Callable, right: str, wrong: str) -> Plant:
    """Replace the first `right` in the source of a function, wherever the function is referred to."""

    def plant(patches):
        source = textwrap.dedent(inspect.getsource(function))
        assert right in source, f"{function.__qualname__} no longer has: {right}"
        module = compile(source.replace(right, wrong, 1), function.__qualname__, "exec")
        # Since Python 3.14 the annotations are a code object too, which comes first.
        *_, code = filter(inspect.iscode, module.co_consts)
        # Otherwise a rename could turn the mistake into a NameError, which any test would notice.
        unknown = _list_global_names(code) - function.__globals__.keys() - vars(builtins).keys()
        assert not unknown, f"{function.__qualname__} no longer knows: {', '.join(sorted(unknown))}"
        patches.setattr(function, "__code__", code)

    return plant


def _list_global_names(code: CodeType) -> set[str]:
    names = {instruction.argval for instruction in dis.get_instructions(code) if instruction.opname == "LOAD_GLOBAL"}
    return names.union(*map(_list_global_names, filter(inspect.iscode, code.co_consts)))


def own_edit(name: str, target: str, says: str, function: Callable, right: str, wrong: str) -> Mutant:
    """A change of our own in one function, for one target of `ipchain fuzz`."""
    return Mutant(name, says, "own", (), edited(function, right, wrong), (target,))


def together(*plants: Plant) -> Plant:
    """One mistake that takes several patches."""

    def plant(patches):
        for one in plants:
            one(patches)

    return plant


def does_nothing(*_, **__):
    """A replacement that does nothing."""
    return


def on_effects(core: type, tamper: Callable[[object, Sequence], Sequence]) -> Plant:
    """Pass all effects of this core through `tamper(core, effects)`."""

    def tampered(honest):
        return lambda self, *about: tamper(self, honest(self, *about))

    return together(*(around(core, way, tampered) for way in ("start", "request", "receive", "timeout")))


def record_late(core: type, kind: type, message: type | tuple[type, ...]) -> Plant:
    """Move records of this kind after the next such effect, so that a message is sent before it is durable."""

    def moved(_core, effects):
        order = list(effects)
        for place, effect in enumerate(order):
            if type(getattr(effect, "record", None)) is kind:
                after = next((at for at in range(place, len(order)) if isinstance(order[at], message)), None)
                if after is not None:
                    order.insert(after, order.pop(place))
        return order

    return on_effects(core, moved)
