"""The base of the enumerations that every entry uses."""

from enum import Enum
from operator import attrgetter
from typing import TYPE_CHECKING


class QuickEnum(Enum):
    """An `Enum` whose hash and `value` need no Python code. Those of `Enum` take four times as long."""

    __hash__ = object.__hash__

    if not TYPE_CHECKING:  # the type checker knows the type of each `value`
        value = property(attrgetter("_value_"))
