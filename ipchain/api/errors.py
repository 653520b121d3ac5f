"""Errors of the Python API."""

from collections.abc import Iterable

from ipchain.errors import IpchainError, UsageError
from ipchain.problems import truncate
from ipchain.suggestions import did_you_mean, format_short_list


class NoSuchName(UsageError, KeyError):
    """An unknown name, such as that of a metric, office or column. The message suggests known names."""

    def __init__(self, what: str, name: str, known: Iterable[str]) -> None:
        """Build the message.

        Args:
            what: The kind of thing that was looked up.
            name: The unknown name.
            known: The names that exist.
        """
        names = tuple(known)
        hint = did_you_mean(str(name), names)
        if not hint:
            hint = f"there is {format_short_list(names)}" if names else "there is none"
        super().__init__(f"there is no {what} '{truncate(str(name))}'; {hint}")
        self.name = name
        self.known = names

    def __str__(self) -> str:
        # KeyError would put the message in quotes.
        return str(self.args[0])


class DoesNotHold(IpchainError, AssertionError):
    """A required check failed or was not tested. `Result.assert_holds` raises it, and names the check first."""
