"""Errors of the Python API."""

from collections.abc import Callable, Iterable

from ipchain.errors import IpchainError, UsageError
from ipchain.foundation.suggestions import format_short_list, suggest_name
from ipchain.problems import truncate


class NoSuchName(UsageError, KeyError):
    """An unknown name, such as that of a metric, office or column. The message suggests known names."""

    def __init__(
        self, what: str, name: str, known: Iterable[str], rename: Callable[[str], str] = str, *, hint: str = ""
    ) -> None:
        """Build the message.

        Args:
            what: The kind of thing that was looked up.
            name: The unknown name.
            known: The names that exist.
            rename: Gives the spelling that people read, if `known` has ids.
            hint: What is wrong with the name, in place of a suggestion.
        """
        names = tuple(known)
        names_by_spelling = {spelling: rename(word) for word in names for spelling in (word, rename(word))}
        hint = hint or suggest_name(str(name), names_by_spelling)
        if not hint:
            hint = f"there is {format_short_list(map(rename, names))}" if names else "there is none"
        super().__init__(f"there is no {what} '{truncate(str(name))}'; {hint}")
        self.name = name
        self.known = names

    def __str__(self) -> str:
        # KeyError would put the message in quotes.
        return str(self.args[0])


class DoesNotHold(IpchainError, AssertionError):
    """A required check failed or was not tested. `Result.assert_holds` raises it, and names the check first."""
