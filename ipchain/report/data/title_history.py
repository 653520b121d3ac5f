"""Finds who owned a right after each ledger entry, according to each office, for the picture on a run's page.

A partial sale splits a right `X` into divisions, such as `X/2`; together they are its family. An entry's receipt in the
trace names the owners of one division only, so the owners of a family come from a replay of the ledger.
A part is the portion of a right that is in one office's register.
"""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EntryExecuted
from ipchain.report.answers.owned_parts import OwnedPart, list_all_owners, list_owned_parts
from ipchain.rights.records.holdings import list_holdings
from ipchain.rights.records.right import Right
from ipchain.rights.view import Owners
from ipchain.simulator.facts.run_facts import RunFacts


class RecordedTitle(NamedTuple):
    """The owners that an office shows.

    `parts` is empty unless ownership differs by class or office. In that case `owners` lists the owners of all parts.
    """

    owners: Owners = ()
    parts: tuple[OwnedPart, ...] = ()


def find_title(family: Sequence[Right], office: OfficeId, day: date) -> RecordedTitle:
    """Find the owners that an office shows for the first of these rights and its divisions."""
    parts = list_owned_parts(family, office, day)
    return RecordedTitle(list_all_owners(parts), parts if len(parts) > 1 else ())


class TitleHistory:
    """A right and its divisions after each entry of one ledger that changed them."""

    def __init__(self, ledger: RunFacts, right: str) -> None:
        self._has_one_title = ledger.scenario.has_one_title
        self._families: dict[str, tuple[date, list[Right]]] = {}
        """By entry: its legal date, and the family as the entry left it."""
        family: dict[str, Right] = {}
        for change in ledger.law.ledger_state.list_family_changes(right):
            family[change.after.id] = change.after
            self._families[change.entry.entry] = (change.day, list(family.values()))

        # A receipt names the owners of one division in one register. That suffices for an undivided right with the
        # same owners in all registers. Receipts are also the only source if the replay lacks the right.
        is_single_title = self._has_one_title and len(family) == 1 and "/" not in right
        self._uses_receipts = is_single_title or not family

    def is_change(self, event: EntryExecuted) -> bool:
        """Return whether the title after this entry is taken from the replay."""
        return not self._uses_receipts and event.entry in self._families

    def find_title_after(self, event: EntryExecuted, last_change: EntryExecuted | None) -> RecordedTitle:
        """Find the title that an office showed after executing an entry.

        `last_change` is the office's latest execution for which `is_change` holds. An empty result means that the
        office keeps the title that it showed before.
        """
        if self.is_change(event):
            day, family = self._families[event.entry]
            return find_title(family, event.office, day)
        if self._uses_receipts:
            return RecordedTitle(event.owners)

        # The replay lacks the entries of another branch, and those that were rolled back. For such an entry, use the
        # receipt if the receipt covers everything that the office shows.
        if self._has_one_title and (last_change is None or self._has_only(event.right, last_change)):
            return RecordedTitle(event.owners)
        return RecordedTitle()

    def _has_only(self, right: str, change: EntryExecuted) -> bool:
        """Return whether, after `change`, the family was undivided or the executing office held only `right`."""
        day, family = self._families[change.entry]
        own_rights = {holding.right.id for holding in list_holdings(family, day) if holding.office == change.office}
        return len(family) == 1 or own_rights == {right}

    def list_titles_by_time(self, change: EntryExecuted, until: date) -> Iterator[tuple[date, RecordedTitle]]:
        """Yield each day after this change on which a part ended without an entry, with the title from then on."""
        changed_on, family = self._families[change.entry]
        parts = (part for right in family for part in right.list_parts_on(until))
        end_days = {part.status_history[-1].since for part in parts if not part.is_live}
        for day in sorted(end_days):
            if day > changed_on:
                yield day, find_title(family, change.office, day)
