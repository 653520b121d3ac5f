"""Structs that are signed, hashed or traced have unique tags, are frozen, and hold no float."""

import importlib
import pkgutil
import typing
from collections import defaultdict
from functools import cache

import msgspec
import pytest

import ipchain

RANGES = {
    "ipchain.identity": [(250, 259), (425, 425)],
    "ipchain.ledger": [(1, 9), (440, 441)],
    "ipchain.interop": [(1, 9), (270, 289), (468, 471)],
    "ipchain.office": [(10, 19), (110, 111), (247, 248), (424, 424), (442, 447), (530, 530)],
    "ipchain.consensus.raft": [(20, 39), (120, 121)],
    "ipchain.consensus.pbft": [(40, 69), (140, 169)],
    "ipchain.consensus.hotstuff": [(170, 189)],
    "ipchain.consensus.hub": [(191, 199)],
    "ipchain.consensus.tendermint": [(86, 99)],
    "ipchain.rights": [(70, 85), (330, 369), (400, 423), (426, 439)],
    "ipchain.consensus.authority": [(112, 119), (122, 122)],
    "ipchain.consensus.evidence": [(260, 264)],
    "ipchain.consensus.plugin_core": [(290, 290)],
    "ipchain.office.adversary": [(265, 269)],
    "ipchain.governance": [(100, 109), (190, 190), (448, 453)],
    "ipchain.node": [(200, 229), (320, 329), (472, 499)],
    "ipchain.node.recording": [(230, 238)],
    "ipchain.node.wire": [(239, 246), (249, 249)],
}

NOT_IMPORTED = ("ipchain.__main__", "ipchain.shipped", "ipchain.api.plots.")
"""The plots need Matplotlib, which `make test` does not install."""


@cache
def structs():
    """Every struct with a tag in the whole package, with the module that defines it."""
    seen = {}
    for found in pkgutil.walk_packages(ipchain.__path__, "ipchain."):
        if found.name.startswith(NOT_IMPORTED):
            continue
        for kind in vars(importlib.import_module(found.name)).values():
            if isinstance(kind, type) and issubclass(kind, msgspec.Struct) and kind.__module__.startswith("ipchain."):
                seen[kind.__module__, kind.__qualname__] = kind
    return list(seen.values())


def on_the_wire():
    return [kind for kind in structs() if isinstance(kind.__struct_config__.tag, int)]


def clashes(kinds):
    by_tag = defaultdict(set)
    for kind in kinds:
        by_tag[kind.__struct_config__.tag].add(f"{kind.__module__}.{kind.__qualname__}")
    return {tag: sorted(names) for tag, names in by_tag.items() if len(names) > 1}


@pytest.mark.slow
def test_no_two_structs_share_a_tag():
    assert len(on_the_wire()) > 40
    assert clashes(on_the_wire()) == {}


@pytest.mark.slow
def test_a_planted_second_use_of_a_tag_is_seen():
    class Double(msgspec.Struct, array_like=True, tag=1):
        pass

    assert list(clashes([*on_the_wire(), Double])) == [1]


def test_every_tag_lies_in_the_range_of_its_floor():
    for kind in on_the_wire():
        tag = kind.__struct_config__.tag
        place = max((place for place in RANGES if kind.__module__.startswith(place)), key=len)  # the innermost package
        assert any(low <= tag <= high for low, high in RANGES[place]), (kind, tag)


def test_whatever_is_signed_hashed_or_traced_is_frozen_and_holds_no_float():
    from ipchain.foundation.trace import Event

    kinds = [*on_the_wire(), *(kind for kind in structs() if issubclass(kind, Event))]
    assert len(kinds) > 60
    for kind in kinds:
        assert kind.__struct_config__.frozen, kind
        for name, hint in typing.get_type_hints(kind).items():
            assert not _mentions_float(hint), f"{kind.__name__}.{name}"


def test_a_planted_float_is_seen():
    assert _mentions_float(tuple[tuple[str, float | None], ...])
    assert not _mentions_float(tuple[tuple[str, int | None], ...])


def _mentions_float(hint):
    return hint is float or any(_mentions_float(part) for part in typing.get_args(hint))
