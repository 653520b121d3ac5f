"""Reserves a port while the broker on it is started, killed and restarted.

On Linux, a socket that is bound but not listening keeps the system from assigning its port to others, while a server
that names the port can still listen (socket(7), SO_REUSEADDR). Other systems would refuse that server, so there the
port is chosen but not reserved.
"""

import errno
import socket
import sys
from typing import Self

from ipchain.node.broker.errors import BrokerProblem, PortTaken


class ReservedPort:
    """The port `number` of an address of this computer; 0 asks the system for one. Raises PortTaken."""

    def __init__(self, address: str, number: int = 0) -> None:
        family = socket.AF_INET6 if ":" in address else socket.AF_INET
        self._socket = socket.socket(family, socket.SOCK_STREAM)
        self._socket.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        try:
            self._socket.bind((address, number))
        except OSError as error:
            self._socket.close()
            if error.errno == errno.EADDRINUSE:
                raise PortTaken(address, number) from error
            raise BrokerProblem(
                f"this computer cannot listen on port {number} of {address}: {error.strerror or error}; "
                "name one of its own addresses with --listen (0.0.0.0 for all of them), and a port above 1023"
            ) from error
        self.number: int = self._socket.getsockname()[1]
        if sys.platform != "linux":
            self._socket.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        """Release the reservation."""
        self._socket.close()
