"""Broker errors. Each message has a remedy, and each ends a command with exit code 4.

A connection that breaks later is no error: the office reconnects.
"""

from ipchain.errors import ComputerError


class BrokerProblem(ComputerError):
    """A problem with the broker, its files or its certificates."""


class BrokerMissing(BrokerProblem):
    """The broker program is not installed."""

    def __init__(self, wanted: str, remedy: str = "install it") -> None:
        super().__init__(f"there is no {wanted} on this computer; {remedy}")
        self.remedy = remedy


class BrokerRefused(BrokerProblem):
    """The broker exited at its start, or never listened."""


class PortTaken(BrokerRefused):
    """Another program is listening on the broker's port."""

    def __init__(self, address: str, port: int) -> None:
        super().__init__(
            f"port {port} of {address} is taken by another program; "
            "name another one with --port, or leave --port out and one is chosen"
        )
        self.port = port


class ConnectFailed(BrokerProblem):
    """The office cannot connect to the broker."""

    def __init__(self, host: str, port: int, office: str, reason: str) -> None:
        super().__init__(f"{office} cannot connect to the broker at {host}:{port}: {reason}")
        self.reason = reason


class BrokerUnreachable(ConnectFailed):
    """A failure that may clear without a change at this office, so the office waits."""
