"""Read `error_pages.toml`, which has the page that `ipchain explain` prints for each error and warning code."""

from collections.abc import Mapping
from functools import cache
from importlib.resources import files

import msgspec


class ErrorPage(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """What a code means, with a bad and a good example.

    `told` is True if the examples are prose descriptions. The fields are the keys of `error_pages.toml`.
    """

    title: str
    meaning: str
    bad: str
    good: str
    told: bool = False


@cache
def load_error_pages() -> Mapping[str, ErrorPage]:
    """Load all pages, by code."""
    source = files("ipchain.scenario.describing").joinpath("error_pages.toml").read_bytes()
    return msgspec.toml.decode(source, type=dict[str, ErrorPage])
