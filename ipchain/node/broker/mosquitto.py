"""Writes the configuration of Mosquitto (2.0.11 or later) from the templates in `nodes/broker`."""

import getpass
from pathlib import Path
from string import Template
from typing import Final

from ipchain.node.broker.address import write_private
from ipchain.node.broker.plan import Neighbour, Plan, in_one_line
from ipchain.node.broker.program import Program
from ipchain.scenario.files import shipped

READY: Final = " running"
"""Logged when it listens."""

_CONFIGURATION: Final = "mosquitto.conf"
_TOPICS: Final = "mosquitto.acl"
_NEIGHBOUR: Final = "mosquitto-neighbour.conf"
_ACCESS_SECTION: Final = "# ---- access control ----"
_ANONYMOUS: Final = "listener $port $address\nallow_anonymous true\n"


def configure(program: Program, plan: Plan, folder: Path, port: int) -> tuple[str | Path, ...]:
    """Write its files into the folder and return the command that starts it."""
    template = _template(_CONFIGURATION)
    if not plan.secured:
        template = template.partition(_ACCESS_SECTION)[0] + _ANONYMOUS
    here = in_one_line(folder)
    filled = Template(template).substitute(user=getpass.getuser(), port=port, address=plan.address, folder=here)
    topics = Template(_template(_TOPICS)).substitute(network=plan.network)
    for neighbour in plan.neighbours:
        filled += _bridge(plan.network, neighbour, here)
        topics += _bridge_acl(plan.network, neighbour)
    write_private(folder / _CONFIGURATION, filled.encode())
    write_private(folder / _TOPICS, topics.encode())
    return program.path, "-c", folder / _CONFIGURATION


def _bridge(network: str, neighbour: Neighbour, folder: str) -> str:
    """The bridge that subscribes to the messages of a neighbour's offices."""
    connection = Template(_template(_NEIGHBOUR)).substitute(
        name=neighbour.name, host=neighbour.host, port=neighbour.port, folder=folder
    )
    topics = ((f"{network}/from/{office}/all", f"{network}/to/+/{office}") for office in neighbour.offices)
    return connection + "".join(f"topic {topic} in 0\n" for pair in topics for topic in pair)


def _bridge_acl(network: str, neighbour: Neighbour) -> str:
    """ACL lines that let a neighbour read the direct messages for its offices."""
    lines = (f"topic read {network}/to/{office}/#\n" for office in neighbour.offices)
    return f"\nuser {neighbour.name}\n{''.join(lines)}"


def _template(name: str) -> str:
    return (shipped("nodes") / "broker" / name).read_text(encoding="utf-8")
