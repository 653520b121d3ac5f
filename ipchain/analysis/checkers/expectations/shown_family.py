"""What one office's copy of the ledger shows of a right and its divisions at the end of a run."""

from collections.abc import Collection

from msgspec import Struct

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import HoldingsShown, ItemsShown, LastDayShown, NamesShown, OwnersShown, RegisterShown

FamilyEvent = RegisterShown | HoldingsShown | ItemsShown | LastDayShown | NamesShown | OwnersShown


class ShownRight(Struct):
    """The events on one right or division. `owners` is None if the ledger keeps one title."""

    at_us: Micros
    register: RegisterShown
    items: ItemsShown | None = None
    owners: OwnersShown | None = None
    last_day: str | None = None
    new_names: dict[tuple[OfficeId, str], str] = {}
    """By register and party."""

    def has_part(self, office: OfficeId) -> bool:
        """Return whether this office's register has the right, live or ended."""
        return office in dict(self.register.statuses)


class ShownFamily:
    """Collects the events on a right and on all that was split off it."""

    __slots__ = ("_holdings", "_name", "rights")

    def __init__(self, name: str) -> None:
        self._name = name
        self._holdings: HoldingsShown | None = None
        self.rights: dict[str, ShownRight] = {}

    def observe(self, now: Micros, event: FamilyEvent) -> None:
        """Note an event on one of the rights. Its `RegisterShown` comes first."""
        if isinstance(event, RegisterShown):
            self.rights[event.right] = ShownRight(now, event)
            return
        right = self.rights.get(event.right)
        if right is None:
            return

        match event:
            case HoldingsShown() if event.right == self._name:
                self._holdings = event
            case ItemsShown():
                right.items = event
            case LastDayShown():
                right.last_day = event.day or "unknown"
            case NamesShown():
                right.new_names = {(register, party): name for register, party, name in event.names}
            case OwnersShown():
                right.owners = event

    @property
    def is_divided(self) -> bool:
        """Whether the right is divided. Only then does an office report which division is where."""
        return self._holdings is not None

    def list_with_part(self, office: OfficeId) -> list[ShownRight]:
        """List the rights that this office's register has, live or ended."""
        return [right for right in self.rights.values() if right.has_part(office)]

    def list_live(self, office: OfficeId | None, classes: Collection[int] = ()) -> list[ShownRight]:
        """List the rights that live at this office, or at any. Prefer those with some of these classes, if any has."""
        rows = self._holdings.holdings if self._holdings else ()
        rows_at_office = [(name, held) for register, name, held in rows if office in {None, register}]
        names = [name for name, held in rows_at_office if not set(held).isdisjoint(classes)]
        names = names or [name for name, _ in rows_at_office]
        return [self.rights[name] for name in dict.fromkeys(names)]

    def list_distinguishing_classes(self, right: ShownRight, office: OfficeId) -> tuple[int, ...]:
        """List the classes of this right at an office where other divisions have the rest. Empty anywhere else."""
        rows = self._holdings.holdings if self._holdings else ()
        classes_by_name = {name: classes for register, name, classes in rows if register == office}
        return classes_by_name.get(right.register.right, ()) if len(classes_by_name) > 1 else ()
