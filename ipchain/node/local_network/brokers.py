"""Starts and stops the brokers of a network's folder. They outlive the command that starts them.

A network has one broker, or one per region. Regional brokers are bridged: an office connects only to its own, and a
lost broker cuts off only its region.
"""

from contextlib import ExitStack
from pathlib import Path

import msgspec

from ipchain.errors import UsageError
from ipchain.foundation.names import OfficeId
from ipchain.node.broker import process
from ipchain.node.broker.address import write_private
from ipchain.node.broker.certificates import CertificateAuthority
from ipchain.node.broker.held_port import ReservedPort
from ipchain.node.broker.plan import OPERATOR, credentials_of, locate_bar_mark
from ipchain.node.broker.probe import ProbeConnection, probe
from ipchain.node.broker.program import Make, find_program
from ipchain.node.broker.server import configure_broker, guarded, start_broker
from ipchain.node.local_network.state import BROKER, NetworkState, Region, format_folder_option, write_state


def start_brokers(folder: Path, state: NetworkState) -> NetworkState:
    """Start every broker that is not running. Raises BrokerProblem; brokers started before the error keep running."""
    idle = [region for region in state.regions if not is_process_running(state, region.name)]
    if not idle:
        write_state(folder, state)
        return state
    program = find_program(state.make)
    with ExitStack() as reservations:
        # Reserve all ports first, because each broker's configuration names the others.
        ports = {
            region.name: reservations.enter_context(ReservedPort(state.listen, region.port)).number for region in idle
        }
        state = _assign_ports(state, ports)
        state = msgspec.structs.replace(state, make=program.make)
        for region in state.regions:
            if region.name not in ports:
                continue
            home = (folder / region.name).absolute()  # so that `ps` shows the folder
            broker = start_broker(program, state.build_broker_plan(region), home, region.port, home / "broker.log")
            # Until the state file lists it, no other command could stop it.
            with guarded(broker):
                state = msgspec.structs.replace(state, processes={**state.processes, region.name: broker})
                write_state(folder, state)
    return state


def lists_offices(state: NetworkState) -> bool:
    """Whether the brokers' configuration names each office, so that they must restart for a further one."""
    return state.make is Make.NATS or len(state.regions) > 1


def stop_brokers(state: NetworkState) -> bool:
    """Stop the brokers that were started from this folder, and return whether any ran."""
    running = [region.name for region in state.regions if is_process_running(state, region.name)]
    for name in running:
        process.end(state.processes[name])
    return bool(running)


def check_brokers(folder: Path, state: NetworkState, *, starts_later: bool) -> None:
    """Refuse brokers that cannot be started, now or later, before any file is written for them."""
    are_running = [is_process_running(state, region.name) for region in state.regions]
    if starts_later and any(are_running):
        down = f"ipchain network down{format_folder_option(folder)}"
        raise UsageError(f"the broker was started from here already; end it first with '{down}'")
    if starts_later and not all(region.port for region in state.regions):
        raise UsageError("a broker that is started later needs a port now; name one with --port, usually 8883")
    if not all(are_running):
        find_program(state.make)


def configure_brokers(folder: Path, state: NetworkState) -> tuple[tuple[str, ...], ...]:
    """Configure the brokers without starting them, and return their start commands."""
    program = find_program(state.make)
    commands = []
    for region in state.regions:
        home = (folder / region.name).absolute()
        commands.append(tuple(map(str, configure_broker(program, state.build_broker_plan(region), home, region.port))))
    write_state(folder, msgspec.structs.replace(state, make=program.make))
    return tuple(commands)


def measure_round_trip_us(folder: Path, state: NetworkState, region: Region) -> int:
    """Measure how long a broker takes to forward two messages. Raises ConnectFailed if it does not."""
    host = state.build_broker_plan(region).local_address
    return probe(host, region.port, state.network, OPERATOR, credentials_of(folder, OPERATOR))


def connect_as_operator(folder: Path, state: NetworkState, region: Region) -> ProbeConnection:
    """Connect to a broker with the administrator's certificate. Raises OSError."""
    return ProbeConnection(state.build_broker_plan(region).local_address, region.port, credentials_of(folder, OPERATOR))


def stop_network(folder: Path, state: NetworkState) -> tuple[str, ...]:
    """Stop every process started from this folder, brokers last. Returns the names of those that still ran."""
    ended = []
    for name in sorted(state.processes, key=lambda name: (name.startswith(BROKER), name)):
        if process.is_running(state.processes[name]):
            process.end(state.processes[name])
            ended.append(name)
    write_state(folder, msgspec.structs.replace(state, processes={}))
    return tuple(ended)


def stop_unlisted_processes(folder: Path) -> int:
    """Stop offices, then brokers, of a folder whose state file is damaged. Returns how many."""
    offices, brokers = [], []
    for candidate, arguments in process.find_processes_for_folder(folder):
        module_start = arguments.index("-m") if "-m" in arguments else 0  # after the interpreter's options
        if arguments[module_start:][:3] in {("-m", "ipchain", "node"), ("-m", "ipchain", "gateway")}:
            offices.append(candidate)
        elif Path(arguments[0]).name in tuple(Make):
            brokers.append(candidate)
    for candidate in (*offices, *brokers):
        process.end(candidate)
    return len(offices) + len(brokers)


def revoke(folder: Path, state: NetworkState, office: OfficeId, *, reissue: bool = True) -> NetworkState:
    """Revoke the office's certificate, and with `reissue` issue a new one.

    Running brokers restart, which ends the connections that use the old one.
    """
    if office not in state.offices:
        raise UsageError(f"{office} is not a member of this network; it has {', '.join(state.offices)}")
    authority = CertificateAuthority(folder / "authority")
    for region in state.regions:
        authority.check_valid_for_broker(folder / region.name)
    authority.revoke(office)
    for region in state.regions:
        authority.copy_revocation_list(folder / region.name)
    bar_mark = locate_bar_mark(folder, office)
    if reissue:
        authority.issue_for_office(credentials_of(folder, office).folder, office)
        bar_mark.unlink(missing_ok=True)
    else:
        bar_mark.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        write_private(bar_mark, b"")
    return start_brokers(folder, state) if stop_brokers(state) else state


def is_process_running(state: NetworkState, name: str) -> bool:
    """Whether the process started under this name still runs."""
    named_process = state.processes.get(name)
    return named_process is not None and process.is_running(named_process)


def _assign_ports(state: NetworkState, ports: dict[str, int]) -> NetworkState:
    regions = (msgspec.structs.replace(region, port=ports.get(region.name, region.port)) for region in state.regions)
    return msgspec.structs.replace(state, regions=tuple(regions))
