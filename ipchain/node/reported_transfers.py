"""What an office of a live run knows of its transfers. The run emulates the links, and reports their state."""

from msgspec import Struct

from ipchain.foundation.names import Micros


class TransferState(Struct, frozen=True, array_like=True):
    """The answers of a `timer_holding.Transfers` at one moment."""

    has_backlog: bool = False
    is_transferring: bool = False
    transfer_count: int = 0


class ReportedTransfers:
    """A `timer_holding.Transfers` that answers from the latest report."""

    def __init__(self) -> None:
        self.state = TransferState()

    @property
    def transfer_count(self) -> int:
        """How many large protocol messages the office has sent or received."""
        return self.state.transfer_count

    def has_backlog(self, now: Micros) -> bool:
        """Return whether consensus messages wait in the queues for most peers."""
        return self.state.has_backlog

    def is_transferring(self, now: Micros) -> bool:
        """Return whether a large protocol message is arriving or leaving."""
        return self.state.is_transferring
