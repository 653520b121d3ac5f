"""Errors of the Python API."""

from collections.abc import Iterable

from ipchain.errors import IpchainError, UsageError
from ipchain.problems import truncate
from ipchain.suggestions import did_you_mean, format_short_list


class NoSuchName(UsageError, KeyError):
    """An unknown name. The message suggests known ones."""

    def __init__(self, what: str, name: str, known: Iterable[str]) -> None:
        names = tuple(known)
        near = did_you_mean(str(name), names) or (f"there is {format_short_list(names)}" if names else "there is none")
        super().__init__(f"there is no {what} '{truncate(str(name))}'; {near}")
        self.name = name
        self.known = names

    def __str__(self) -> str:
        # KeyError would put the message in quotes.
        return str(self.args[0])


class DoesNotHold(IpchainError, AssertionError):
    """A required check failed or was not tested. The message quotes the report."""
