"""What the law makes of a finished run, on its last day.

The registers are made again from the longest copy of the ledger. So an office that is stopped or behind has its
register too, and a run under an old edition of the law is read by the same function as a new one.

Not here: what each office's own copy shows at the end (`RegisterShown`), and the rules (`ipchain.rights`).
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from itertools import count, takewhile

from msgspec import Struct

from ipchain.checkers.verdict import TimedEvent
from ipchain.ledger.transaction import SignedTransaction
from ipchain.metrics.replayed_registers import replay
from ipchain.names import Height, OfficeId, RightId
from ipchain.rights.accounts import Account
from ipchain.rights.certificates import why_outdated
from ipchain.rights.entry_reader import read
from ipchain.rights.receipt import Receipt
from ipchain.rights.right import Right, licensees_of
from ipchain.scenario.checking.times import latest_start
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import neighbours_of
from ipchain.scenario_driver.end_state import effect_shown, items_shown, life_shown
from ipchain.trace import EffectShown, EntryExecuted, ItemsShown, LifeShown


class Change(Struct, frozen=True):
    """An entry that changed a right, on this day of the ledger. `before` is None for the right's first entry."""

    entry: EntryExecuted
    day: date
    before: Right | None
    after: Right


class RunLaw:
    """The rights that a scenario names, and their divisions.

    If the entries cannot be judged again as the run judged them, `is_known` is False and there are no rights.
    """

    def __init__(self, scenario: Scenario, records: Sequence[TimedEvent], day: date, flaws: Mapping[str, str]) -> None:
        self.offices = tuple(office.code for office in scenario.offices)
        self._held = {name for one in scenario.whole.holdings for name in one.named}
        self._named = {step.right for step in scenario.whole.steps if step.right} | self._held
        self._flaws = flaws
        self.changes: dict[str, list[Change]] = defaultdict(list)
        self.receipts: dict[str, list[tuple[EntryExecuted, Receipt]]] = defaultdict(list)
        """The entries with the receipts that have their grounds: by named right, or by reference if on no right."""
        profiles = {office.code: office.legal for office in scenario.offices}
        is_needed = self._named or any(step.is_deposit for step in scenario.steps)
        run = replay(
            records if is_needed else (), profiles, latest_start(scenario), scenario.courts, neighbours_of(scenario)
        )
        if self._named and scenario.load:
            run.keep_only(self._named)
        self._registers = run.registers
        last: EntryExecuted | None = None
        for entry in run:
            self._note(last, run.receipt)
            last = entry
        self._note(last, run.receipt)
        self.is_known = self._named.isdisjoint(run.judged_otherwise)
        self.day = max(day, self._registers.today)
        own = {key: one for key, one in run.registers.deposits.items() if key in run.registers.confidential_entries}
        self.deposits = own if self.is_known and "" not in run.judged_otherwise else {}
        self.rights = {name: changes[-1].after for name, changes in self.changes.items() if self.is_known}

    def _note(self, entry: EntryExecuted | None, receipt: Receipt | None) -> None:
        """Keep what this entry, which was just executed, made of the named rights."""
        if entry is not None and receipt is not None and (not entry.right or entry.right in self._named):
            self.receipts[entry.right or entry.reference].append((entry, receipt))
        if entry is None or not (entry.verb == "import" or entry.right in self._named):
            return
        for name in sorted(self._held) if entry.verb == "import" else (entry.right, *self._divisions(entry.right)):
            after = self._registers.right(RightId(name))
            before = self.changes[name][-1].after if name in self.changes else None
            if after is not None and (before is None or len(before.history) != len(after.history)):
                self._named.add(name)
                self.changes[name].append(Change(entry, self._registers.today, before, after))

    def _divisions(self, right: str) -> Iterator[str]:
        return takewhile(self._registers.right, (RightId(f"{right}/{number}") for number in count(2)))

    def effects(self) -> Iterator[EffectShown]:
        """The effect of each dealing in a named right, at each office that it concerns."""
        for office in self.offices if self.rights else ():
            views = self._registers.effects(office, self.day, self._flaws)
            yield from (effect_shown(view) for view in views if view.right in self.rights)

    def lives(self, right: str) -> list[LifeShown]:
        """The states of a right in each register that has it."""
        lives = (self._registers.life(RightId(right), office, self.day) for office in sorted(self.offices))
        return [life_shown(life) for life in lives if life is not None] if right in self.rights else []

    def items(self, right: str) -> ItemsShown | None:
        """What a right has besides its record; None under a law before 2027-01."""
        view = self._registers.view(RightId(right), self.day) if right in self.rights else None
        return items_shown(self.offices[0], view) if view is not None and view.classes else None

    def accounts(self, right: str) -> list[Account]:
        """What is due on a right in each register of this ledger."""
        held = self.rights.get(right)
        offices = self.offices if held is not None and held.items.duties else ()
        accounts = (one for office in offices for one in self._registers.accounts(RightId(right), office, self.day))
        return [one for one in accounts if one.right == right]

    def licensees(self, right: str) -> tuple[str, ...]:
        """The parties with a licence in force."""
        return licensees_of(self.rights[right], self.day)

    def history(self, right: str, height: Height) -> Sequence[Change]:
        """The changes of a right that a copy of this height has."""
        return [one for one in self.changes.get(right, ()) if one.entry.height <= height] if self.is_known else ()

    def outdated(self, certified: Change, issuer: OfficeId, height: Height, day: date) -> tuple[str, date] | None:
        """Why, and since when, a certificate of this change is no longer true in a copy of this height."""
        signed, history = (
            SignedTransaction(certified.entry.body, certified.entry.signature),
            self.history(certified.after.id, height),
        )

        def why(last: Change, on: date) -> str:
            retitled = [
                len(one.after.history)
                for one in history
                if one.before and (one.before.title, one.before.scope) != (one.after.title, one.after.scope)
            ]
            known = max((place for place in retitled if place <= len(last.after.history)), default=0)
            action = read(signed).action
            return why_outdated(
                last.after, issuer, signed.digest, action, entered_on=certified.day, retitled=known, on=on
            )

        reason = why(history[-1], day) if history else ""
        if reason == "right-ended":
            ends = {part.office: part.stays[-1].since for part in history[-1].after.parts_on(day) if not part.is_live}
            is_own = issuer in ends and (ends[issuer] > certified.day or len(ends) < len(history[-1].after.parts))
            return reason, ends[issuer] if is_own else max(ends.values())
        return (reason, next((one.day for one in history if why(one, one.day)), day)) if reason else None
