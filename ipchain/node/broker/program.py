"""Finds a broker program: Mosquitto if it is installed, otherwise the NATS server from pip.

Besides PATH it searches the sbin folders, where system packages put `mosquitto`, and the virtual environment.
"""

import shutil
import sysconfig
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path
from typing import Final

from ipchain.node.broker.errors import BrokerMissing


class Make(StrEnum):
    """The brokers we know how to configure, the better one first. The value is the name of the program."""

    MOSQUITTO = "mosquitto"
    NATS = "nats-server"


@dataclass(frozen=True, slots=True)
class Program:
    """An installed broker program."""

    make: Make
    path: Path


_SBIN: Final = "/usr/sbin:/usr/local/sbin:/opt/homebrew/sbin"


def find_program(wanted: Make | None = None) -> Program:
    """The wanted broker, or the best one there is. Raises BrokerMissing."""
    for make in (wanted,) if wanted else tuple(Make):
        path = shutil.which(make) or shutil.which(make, path=f"{sysconfig.get_path('scripts')}:{_SBIN}")
        if path:
            return Program(make, Path(path))
    raise BrokerMissing(wanted or "broker")
