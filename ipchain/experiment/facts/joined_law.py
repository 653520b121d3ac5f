"""What the law makes of a run with several ledgers. Each office speaks from its own ledger, and the title from its."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from itertools import chain

from msgspec.structs import replace

from ipchain.experiment.facts.run_law import Change, RunLaw
from ipchain.names import Micros
from ipchain.rights.accounts import Account
from ipchain.rights.right import Right
from ipchain.trace import EffectShown, ItemsShown, LifeShown

_BY_REGISTER = ("classes", "owners_in_law", "challenges", "interests", "uses", "rival_deals")


class JoinedLaw:
    """It answers as a `RunLaw` does. `moments` says when each entry was executed."""

    def __init__(self, ledgers: Sequence[RunLaw], moments: Mapping[str, Micros]) -> None:
        self._ledgers = ledgers
        self.is_known = all(one.is_known for one in ledgers)
        self.receipts = {
            name: sorted(
                chain.from_iterable(one.receipts.get(name, ()) for one in ledgers),
                key=lambda pair: moments.get(pair[0].entry, 0),
            )
            for name in dict.fromkeys(name for one in ledgers for name in one.receipts)
        }
        self.deposits = {key: held for one in ledgers for key, held in one.deposits.items()}
        self.day: date = max(one.day for one in ledgers)
        names = dict.fromkeys(name for one in ledgers for name in one.rights)
        self.rights = {name: self._joined(name) for name in names}
        self.changes: dict[str, list[Change]] = {
            name: sorted(
                chain.from_iterable(one.changes.get(name, ()) for one in ledgers),
                key=lambda change: moments.get(change.entry.entry, 0),
            )
            for name in names
        }

    def _having(self, right: str) -> list[RunLaw]:
        """The ledgers that have a right, that with the title first."""
        having = (one for one in self._ledgers if right in one.rights)
        return sorted(having, key=lambda one: ("here", "moving", "elsewhere").index(one.rights[right].title_place))

    def _joined(self, name: str) -> Right:
        first, *others = self._having(name)
        right = first.rights[name]
        for ledger in others:
            for part in ledger.rights[name].parts:
                if part.office in ledger.offices and not (
                    part.office in first.offices and right.part(part.office, self.day)
                ):
                    right = right.with_part(part)
        return right

    def effects(self) -> Iterator[EffectShown]:
        """The effect of each dealing in a named right, at each office that it concerns."""
        return chain.from_iterable(one.effects() for one in self._ledgers)

    def lives(self, right: str) -> list[LifeShown]:
        """The states of a right in each register that has it."""
        found = {life.office: life for one in reversed(self._having(right)) for life in one.lives(right)}
        return [found[office] for office in sorted(found)]

    def items(self, right: str) -> ItemsShown | None:
        """What a right has besides its record; None under a law before 2027-01."""
        shown = [(one.offices, items) for one in self._having(right) if (items := one.items(right)) is not None]
        if not shown:
            return None
        own = {
            field: tuple(
                dict.fromkeys(row for offices, one in shown for row in getattr(one, field) if row[0] in offices)
            )
            for field in _BY_REGISTER
        }
        missing = tuple(dict.fromkeys(row for _, one in shown for row in one.missing_facts))
        return replace(shown[0][1], missing_facts=missing, **own)

    def accounts(self, right: str) -> list[Account]:
        """What is due on a right in each register."""
        found = {
            (one.office, one.duty, one.reference): one
            for law in self._having(right)[::-1]
            for one in law.accounts(right)
        }
        return list(found.values())

    def licensees(self, right: str) -> tuple[str, ...]:
        """The parties with a licence in force on any ledger."""
        return tuple(dict.fromkeys(party for one in self._having(right) for party in one.licensees(right)))
