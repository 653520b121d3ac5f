"""Tracks the offices that may not vote, because they lost data."""

from typing import Final

from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import Event, OfficeStarted, StoreOpened
from ipchain.office.recovery.diagnosis import RECOVERY, RecoveryAction

RECOVERY_ACTIONS: Final = {rule.state.value: rule.action for rule in RECOVERY}
"""The recovery action of an office for each state of its disk that `StoreOpened` can report."""


class QuarantineTracker:
    """The offices that reported lost data when they started (see `ipchain.office.recovery.diagnosis`).

    Such an office may restart with fewer blocks and accepts no requests. An office that reports no loss must still have
    all its blocks.
    """

    __slots__ = ("_quarantined", "_starting_with_loss")
    watches: Final[tuple[type[Event], ...]] = (OfficeStarted, StoreOpened)

    def __init__(self) -> None:
        self._quarantined: set[OfficeId] = set()
        self._starting_with_loss: set[OfficeId] = set()

    def observe(self, event: OfficeStarted | StoreOpened) -> None:
        """Record the state of the store that an office reports at its start."""
        office = event.office
        if type(event) is StoreOpened and not event.may_vote:
            self._quarantined.add(office)
            if RECOVERY_ACTIONS.get(event.row) not in {RecoveryAction.HALT, RecoveryAction.REFUSE}:
                self._starting_with_loss.add(office)  # the next `OfficeStarted` belongs to this start
        elif type(event) is StoreOpened:
            self._starting_with_loss.discard(office)
            self._quarantined.discard(office)
        elif office in self._starting_with_loss:
            self._starting_with_loss.discard(office)
        else:
            self._quarantined.discard(office)

    def __contains__(self, office: OfficeId) -> bool:
        return office in self._quarantined

    @property
    def offices(self) -> tuple[OfficeId, ...]:
        """The quarantined offices, sorted by code."""
        return tuple(sorted(self._quarantined))
