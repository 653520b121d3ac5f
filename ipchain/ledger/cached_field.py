"""A cached property for frozen structs.

Up to Python 3.11, `functools.cached_property` takes a lock, which costs as much as computing a digest.
"""

from collections.abc import Callable
from typing import Any, Generic, Self, TypeVar, overload

Value = TypeVar("Value")
Struct = TypeVar("Struct")


class cached_field(Generic[Value]):  # noqa: N801 - reads as the property that it makes
    """A property of a struct with `dict=True`. It must depend on nothing but the struct's fields."""

    def __init__(self, compute: Callable[[Any], Value]) -> None:
        self._compute = compute
        self._name = compute.__name__
        self.__doc__ = compute.__doc__

    @overload
    def __get__(self, struct: None, owner: type) -> Self: ...

    @overload
    def __get__(self, struct: object, owner: type) -> Value: ...

    def __get__(self, struct: object | None, owner: type) -> Self | Value:
        if struct is None:
            return self
        # This descriptor has no setter, so later lookups find the instance attribute first.
        value = struct.__dict__[self._name] = self._compute(struct)
        return value


def with_cached(struct: Struct, **values: object) -> Struct:
    """Fill cached fields with values that the caller already has, and return the struct."""
    struct.__dict__.update(values)
    return struct


def drop_cached(struct: object) -> None:
    """Free the cached fields. Each is computed again if it is read."""
    # Even an empty dictionary takes 64 bytes, and a frozen struct refuses `del struct.__dict__`.
    for cls in type(struct).__mro__:
        if "__dict__" in vars(cls):
            vars(cls)["__dict__"].__delete__(struct)
            return
