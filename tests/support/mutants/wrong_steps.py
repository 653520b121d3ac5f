"""Wrong versions of what a core did, and copies of an auditor to show them to."""

import copy
from collections import defaultdict, deque

from msgspec import Struct, structs

from ipchain.consensus.audit.auditor import Auditor
from ipchain.consensus.audit.raft import TermState
from ipchain.consensus.audit.tendermint import HeightMessages
from ipchain.consensus.core import Broadcast, Commit, Persist, Send, SetTimer
from ipchain.consensus.tendermint.proposer_rotation import ProposerRotation


def copied(value):
    """A copy of the auditor's own containers; messages and the core's context are shared."""
    if isinstance(value, Auditor | TermState | HeightMessages | ProposerRotation):
        other = copy.copy(value)
        slots = [name for kind in type(value).__mro__ for name in vars(kind).get("__slots__", ())]
        for name in (*slots, *getattr(value, "__dict__", ())):
            setattr(other, name, copied(getattr(value, name)))
        return other
    if isinstance(value, defaultdict):
        return defaultdict(value.default_factory, {key: copied(one) for key, one in value.items()})
    return value.copy() if isinstance(value, dict | set | list | deque) else value


def changed(value, depth=4):
    """The values that differ from this one in one field."""
    if isinstance(value, bool):
        yield not value
    elif isinstance(value, int):
        yield from (value - 1, value + 1, 0)
    elif isinstance(value, bytes):
        yield value[::-1]
    elif isinstance(value, str):
        yield "QN" if value == "QM" else "QM"
    elif isinstance(value, tuple) and value and depth:
        yield value[:-1]
        yield from ((*value[:-1], other) for other in changed(value[-1], depth - 1))
    elif isinstance(value, Struct) and depth:
        for name in value.__struct_fields__:
            yield from (structs.replace(value, **{name: other}) for other in changed(getattr(value, name), depth - 1))


def wrong_effects(effects):
    for place, effect in enumerate(effects):
        before, after = effects[:place], effects[place + 1 :]
        yield before
        yield [one for one in effects if kind_of(one) != kind_of(effect)]
        yield [*before, effect, effect, *after]
        if isinstance(effect, SetTimer):
            yield [*before, SetTimer(effect.timer, 100 * effect.after_us), *after]
        elif isinstance(effect, Persist | Send | Broadcast | Commit) and kind_of(effect) not in map(kind_of, before):
            yield from ([*before, other, *after] for other in changed(effect, 5))


def kind_of(effect):
    inner = next((getattr(effect, name) for name in ("record", "message", "event") if hasattr(effect, name)), effect)
    return getattr(effect, "timer", type(inner))
