"""Writes the configuration of Mosquitto (2.0.11 or a later 2.x) from the templates in `nodes/broker`."""

import getpass
from pathlib import Path
from string import Template
from typing import Final

from ipchain.node.broker.address import write_private
from ipchain.node.broker.plan import BridgedBroker, BrokerPlan, format_config_path
from ipchain.node.broker.program import BrokerProgram
from ipchain.scenario.files import find_shipped_folder

READY_LOG_TEXT: Final = " running"
"""What Mosquitto logs once it is listening."""

_CONFIGURATION: Final = "mosquitto.conf"
_ACL_FILE: Final = "mosquitto.acl"
_NEIGHBOUR: Final = "mosquitto-neighbour.conf"
_ACCESS_SECTION: Final = "# ---- access control ----"
_ANONYMOUS: Final = "listener $port $address\nallow_anonymous true\n"


def configure(program: BrokerProgram, plan: BrokerPlan, folder: Path, port: int) -> tuple[str | Path, ...]:
    """Write Mosquitto's configuration and ACL into the folder, and return the command that starts it."""
    template = _read_template(_CONFIGURATION)
    if not plan.secured:
        template = template.partition(_ACCESS_SECTION)[0] + _ANONYMOUS
    folder_path = format_config_path(folder)
    configuration = Template(template).substitute(
        user=getpass.getuser(), port=port, address=plan.address, folder=folder_path
    )
    acl = Template(_read_template(_ACL_FILE)).substitute(network=plan.network)
    for neighbour in plan.neighbours:
        configuration += _format_bridge(plan.network, neighbour, folder_path)
        acl += _format_bridge_acl(plan.network, neighbour)
    write_private(folder / _CONFIGURATION, configuration.encode())
    write_private(folder / _ACL_FILE, acl.encode())
    return program.path, "-c", folder / _CONFIGURATION


def _format_bridge(network: str, neighbour: BridgedBroker, folder: str) -> str:
    """Format the bridge that subscribes to the messages of a neighbour's offices."""
    connection = Template(_read_template(_NEIGHBOUR)).substitute(
        name=neighbour.name, host=neighbour.host, port=neighbour.port, folder=folder
    )
    topics = ((f"{network}/from/{office}/all", f"{network}/to/+/{office}") for office in neighbour.offices)
    return connection + "".join(f"topic {topic} in 0\n" for pair in topics for topic in pair)


def _format_bridge_acl(network: str, neighbour: BridgedBroker) -> str:
    """Format the ACL lines that let a neighbour read the direct messages for its offices."""
    lines = (f"topic read {network}/to/{office}/#\n" for office in neighbour.offices)
    return f"\nuser {neighbour.name}\n{''.join(lines)}"


def _read_template(name: str) -> str:
    return (find_shipped_folder("nodes") / "broker" / name).read_text(encoding="utf-8")
