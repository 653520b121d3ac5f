"""`ipchain network`: runs the broker of real offices, and issues their TLS certificates.

Not here: the folder's contents (`node.local_network.folder`), running one office (`node_run`).
"""

import shlex
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Annotated, Final

import msgspec
from cyclopts import App, Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.gateway import require_extra
from ipchain.cli.json_output import print_json
from ipchain.cli.options import PLAIN, Output, flag
from ipchain.errors import ComputerError, UsageError
from ipchain.identity.did import NETWORK_NAME
from ipchain.names import OfficeId
from ipchain.node.broker.address import AUTHORITY, CERTIFICATE
from ipchain.node.broker.errors import BrokerProblem, ConnectFailed
from ipchain.node.broker.expiry import Expiry, expiry_of
from ipchain.node.broker.plan import OPERATOR, credentials_of
from ipchain.node.broker.probe import NOT_LISTENING, SLOW_US
from ipchain.node.broker.program import Make
from ipchain.node.control_messages import NodeStatus
from ipchain.node.keys import ConsortiumFile, read_consortium
from ipchain.node.local_network.brokers import bring_up, prepare, round_us, runs, take_down, take_down_unlisted
from ipchain.node.local_network.brokers import revoke as end_certificate
from ipchain.node.local_network.folder import CONSORTIUM, Site, has_test_keys, set_up, with_test_keys
from ipchain.node.local_network.gateways import TOKEN, address_of, gateway_of, start_gateways
from ipchain.node.local_network.health import TIMEOUT_S, Statuses, check_health, statuses_of
from ipchain.node.local_network.offices import command_of, data_of, start_offices, started_elsewhere
from ipchain.node.local_network.renewal import reload_broker, renew_certificates, served_expiry
from ipchain.node.local_network.state import NetworkState, Region, folder_option, locked, require_state
from ipchain.node.presence import is_present
from ipchain.scenario.loader import load
from ipchain.scenario.parts import refuse_for_real_offices
from ipchain.sentences.visible_text import escape_controls

HERE: Final = Path("network")

_RELOADED: Final = {
    True: "uses its new certificate",
    None: "will use its new certificate after SIGHUP or its next start",
    False: "does not answer with its new certificate; restart it, then run 'ipchain network status'",
}

Folder = Annotated[Path, flag("--folder", help="The network's folder.")]

network = App(
    name="network",
    help="Run the broker of real offices, and manage their certificates.",
    help_epilogue="Exit codes: 0 done or healthy, 1 not healthy, 2 wrong usage, 4 disk, permission or port problem.",
)


@network.command
def up(
    scenario: Annotated[
        str | None,
        Parameter(help="The scenario with the offices and the protocol; omit it to restart the folder's network."),
    ] = None,
    /,
    *,
    folder: Folder = HERE,
    name: Annotated[str | None, flag("--name", help="The network's name; the scenario's when left out.")] = None,
    consortium: Annotated[
        Path | None, flag("--consortium", help="Instead of a scenario: the file made of the offices' own keys.")
    ] = None,
    address: Annotated[
        str | None,
        flag("--address", help="The host name or address that offices connect to; loopback by default."),
    ] = None,
    listen: Annotated[
        str | None, flag("--listen", help="Where the broker listens, if not there; 0.0.0.0 for every address.")
    ] = None,
    port: Annotated[int | None, flag("--port", help="The broker's port; a free one when left out.", whole=True)] = None,
    make: Annotated[
        Make | None, flag("--program", help="Which broker; Mosquitto where it is installed, else the NATS server.")
    ] = None,
    region: Annotated[
        list[str] | None,
        flag("--region", help="Offices with a broker of their own, such as AU,JP; repeat for more regions."),
    ] = None,
    offices: Annotated[bool, flag("--offices", help="Start the offices too, all on this computer.")] = False,
    gateways: Annotated[
        bool, flag("--gateways", help="Start the offices, and in front of each an HTTP gateway on loopback.")
    ] = False,
    no_start: Annotated[
        bool, flag("--no-start", help="Write all files but do not start the broker, for use with systemd.")
    ] = False,
) -> Exit:
    """Create certificates and keys, and start the broker. It runs until 'ipchain network down'."""
    if port is not None and not 0 < port < 1 << 16:
        raise UsageError(f"there is no port {port}; name one from 1 to 65535, or leave --port out")
    if gateways:
        require_extra()
    offices = offices or gateways
    if offices and no_start:
        option = "--gateways" if gateways else "--offices"
        raise UsageError(f"offices do not start without their broker; leave {option} or --no-start out")
    apart = tuple(tuple(office.strip() for office in group.split(",")) for group in region or ())
    with _writing(folder), locked(folder):
        site = Site(address, listen, port, make, apart)
        state = set_up(folder, _consortium(folder, scenario, name, consortium), site)
        if no_start:
            for arguments in prepare(folder, state):
                print(escape_controls(f"{state.network} is ready. Its broker is started by: {shlex.join(arguments)}"))
            _tell_offices(folder, state)
            return Exit.HELD
        state = bring_up(folder, state)
        rounds = {one: round_us(folder, state, one) for one in state.regions}
        if offices:
            state = start_offices(folder, state)
        if gateways:
            state = start_gateways(folder, state)
    for one, took_us in rounds.items():
        place = state.place(one)
        print(escape_controls(f"{state.network} is up: {state.make} at {place}, round trip {_milliseconds(took_us)}"))
    if max(rounds.values()) > SLOW_US:
        print("That is slow: the broker holds small packets back. Mosquitto wants 'set_tcp_nodelay true'.")
    if offices:
        print(escape_controls(f"All offices are connected: {', '.join(state.offices)}"))
    else:
        _tell_offices(folder, state)
    for office, at in _gateways(folder, state).items():
        print(escape_controls(f"Gateway of {office}: {at or 'ended'}, token in {folder / 'offices' / office / TOKEN}"))
    print(escape_controls(f"Check it:  ipchain network status{folder_option(folder)}"))
    print(escape_controls(f"Stop it:   ipchain network down{folder_option(folder)}"))
    return Exit.HELD


@network.command
def status(*, folder: Folder = HERE, output: Output = PLAIN) -> Exit:
    """Check brokers, certificates and offices. Exit code 1 if one of them has a problem."""
    state = require_state(folder)
    answers = {region: _answer(folder, state, region) for region in state.regions}
    brokers_answer = all(took_us is not None for took_us, _ in answers.values())
    statuses, problems = check_health(lambda: statuses_of(folder, state), TIMEOUT_S if brokers_answer else 0)
    # What answers although our process has exited was started another way.
    answering = {*problems, *(region.name for region, (took_us, _) in answers.items() if took_us is not None)}
    running = {name: runs(state, name) for name in state.processes if runs(state, name) or name not in answering}
    problems |= {office: _why_silent(folder, office) for office, status in statuses.items() if status is None}
    warnings = list(_certificate_warnings(folder, state, statuses))
    gateways = _gateways(folder, state)
    is_healthy = brokers_answer and not any(problems.values()) and all(gateways.values())
    if output.json:
        report = {
            "network": state.network,
            "brokers": [
                {
                    "program": state.make,
                    "address": str(state.place(region)),
                    "offices": region.offices,
                    "round_us": took_us,
                    "reason": reason,
                }
                for region, (took_us, reason) in answers.items()
            ],
            "processes": {name: {"pid": state.processes[name].pid, "lives": running[name]} for name in running},
            "offices": {
                office: (status := statuses.get(office))
                and {**msgspec.structs.asdict(status), "ailment": problems[office]}
                for office in state.offices
            },
            "problems": {office: problem for office, problem in problems.items() if problem},
            "warnings": warnings,
            "gateways": gateways,
        }
        print_json(msgspec.json.encode(report))
    elif warnings or not (is_healthy and output.quiet):
        for region, (took_us, reason) in answers.items():
            answer = reason if took_us is None else f"answers, round trip {_milliseconds(took_us)}"
            print(escape_controls(f"{state.network}: {state.make} at {state.place(region)}: {answer}"))
            for name in (region.name, *region.offices):
                office = OfficeId(name)
                health = _health(statuses.get(office), problems.get(office))
                print(escape_controls(f"  {name:<8} {_process(state, running, name)}{health}"))
        for office, address in gateways.items():
            ended = f"has ended; 'ipchain network up --gateways{folder_option(folder)}' starts it"
            print(escape_controls(f"  gateway of {office}: {address or ended}"))
        for warning in warnings:
            print(escape_controls(f"warning: {warning}"))
    return Exit.HELD if is_healthy else Exit.NOT_HELD


@network.command
def renew(*, folder: Folder = HERE) -> Exit:
    """Renew the TLS certificates of the broker and of all offices. Nothing has to stop."""
    state = require_state(folder)
    with _writing(folder), locked(folder):
        print(f"Renewed all certificates; they are valid until {renew_certificates(folder, state).at:%Y-%m-%d}.")
        serves = {region.name: reload_broker(folder, state, region) for region in state.regions}
    for name, is_served in serves.items():
        print(escape_controls(f"{name} {_RELOADED[is_served]}."))
    if not has_test_keys(folder, state):
        source = folder / "offices/OFFICE/credentials"
        print(escape_controls(f"Copy {CERTIFICATE} and {AUTHORITY} from {source} into each office's 'credentials'."))
        print("They are not secret, and the office needs no restart.")
    return Exit.NOT_HELD if False in serves.values() else Exit.HELD


@network.command
def down(*, folder: Folder = HERE) -> Exit:
    """Stop every process that was started from this folder. Keys, certificates and data stay."""
    try:
        state = require_state(folder)
    except BrokerProblem:
        with locked(folder):
            print(f"Found by their command lines and ended: {take_down_unlisted(folder)} processes.")
        raise
    with _writing(folder), locked(folder):
        ended = take_down(folder, require_state(folder))
        others = started_elsewhere(folder, require_state(folder))
    print(escape_controls(f"{state.network} is down; ended: {', '.join(ended) or 'nothing, as nothing ran'}"))
    if others:
        print(escape_controls(f"Not started from here, and still running: {', '.join(others)}"))
    print(escape_controls(f"Its folder stays: '{_up_again(folder, state)}' goes on with it."))
    print("For another scenario, use another --folder or delete this one.")
    return Exit.HELD


@network.command
def revoke(
    office: Annotated[str, Parameter(help="The office whose certificate was stolen or lost.")],
    /,
    *,
    folder: Folder = HERE,
) -> Exit:
    """Revoke an office's TLS certificate and issue a new one."""
    require_state(folder)
    with _writing(folder), locked(folder):
        state = end_certificate(folder, require_state(folder), OfficeId(office))
    print(escape_controls(f"the old certificate of {office} is revoked"))
    print(
        escape_controls(
            f"the new one is in {credentials_of(folder, OfficeId(office)).folder}; send it over a secure channel"
        )
    )
    if any(runs(state, region.name) for region in state.regions):
        print("The broker was restarted; the other offices reconnect by themselves.")
    else:
        print("Restart the broker: until then it accepts the old certificate.")
    return Exit.HELD


def _consortium(folder: Path, scenario: str | None, name: str | None, file: Path | None) -> ConsortiumFile | None:
    """The consortium of a scenario or a file; None for the one in the folder."""
    if file is not None:
        if scenario is not None or name is not None:
            raise UsageError("--consortium already names the scenario and the network; give it alone")
        return read_consortium(file)
    if scenario is None:
        return None
    played = load(scenario)
    refuse_for_real_offices(played)
    called = name or played.name
    if NETWORK_NAME.fullmatch(called) is None:
        raise UsageError(f'no network can be called "{called}"; give it a --name of small letters, digits and hyphens')
    return with_test_keys(folder, called, played)


@contextmanager
def _writing(folder: Path) -> Iterator[None]:
    """Report a full disk or missing permission with its remedy."""
    try:
        yield
    except OSError as error:
        place = error.filename or folder
        raise ComputerError(
            f"cannot write {place}: {error.strerror or error}; make room or set its permissions right, "
            "and give the same command again: it goes on where it stopped"
        ) from error


def _tell_offices(folder: Path, state: NetworkState) -> None:
    idle = [office for office in state.offices if not runs(state, office)]
    if not idle:
        return
    if has_test_keys(folder, state):
        print("Run each office in a terminal of its own, or all of them here with --offices:")
    else:
        print(
            escape_controls(f"Every office needs {folder / CONSORTIUM} and its own {folder / 'offices/*/credentials'}.")
        )
        print("Put both beside the office's keys, and start it in that folder:")
    for office in idle:
        print(escape_controls(f"  ipchain {shlex.join(command_of(folder, state, office))}"))


def _up_again(folder: Path, state: NetworkState) -> str:
    """The command that starts all that was started from this folder."""
    offices = " --offices" if state.processes.keys() & set(state.offices) else ""
    started = " --gateways" if _gateways(folder, state) else offices
    return f"ipchain network up{started}{folder_option(folder)}"


def _gateways(folder: Path, state: NetworkState) -> dict[OfficeId, str | None]:
    """The address of each gateway that was started from this folder; None if it has ended."""
    started = (office for office in state.offices if gateway_of(office) in state.processes)
    return {office: address_of(folder, office) if runs(state, gateway_of(office)) else None for office in started}


def _answer(folder: Path, state: NetworkState, region: Region) -> tuple[int | None, str]:
    """How long the broker takes for a round, or why it does not answer."""
    try:
        return round_us(folder, state, region), ""
    except ConnectFailed as error:
        if error.reason == NOT_LISTENING:
            return None, f"it is down; '{_up_again(folder, state)}' starts it, or its service"
        return None, error.reason


def _why_silent(folder: Path, office: OfficeId) -> str:
    if is_present(data_of(folder, office)):
        return "does not answer: it is starting, or it hangs"
    return "does not report: it has stopped, or cannot reach the broker"


def _certificate_warnings(folder: Path, state: NetworkState, statuses: Statuses) -> Iterator[str]:
    issued = expiry_of(credentials_of(folder, OPERATOR).folder)
    command = f"run 'ipchain network renew{folder_option(folder)}'"
    if issued.is_near:
        yield f"the network's TLS certificate {issued}; {command}"
        return
    for region in state.regions:
        if (served := served_expiry(folder, state, region)) and served.is_near:
            yield f"the certificate that {region.name} uses {served}; {command}, or restart it if you did"
    for office in state.offices:
        source, status = credentials_of(folder, office).folder, statuses.get(office)
        if (source / CERTIFICATE).exists() and (issued := expiry_of(source)).is_near:
            yield f"the certificate of {office} {issued}; {command}"
        elif (
            status and status.certificate_expires_s and (used := Expiry.at_second(status.certificate_expires_s)).is_near
        ):
            yield f"the certificate that {office} uses {used}; copy the renewed one from {source}"


def _process(state: NetworkState, running: Mapping[str, bool], name: str) -> str:
    if name not in running:
        return "not started from here"
    return f"process {state.processes[name].pid}{'' if running[name] else ', which has ended'}"


def _health(status: NodeStatus | None, problem: str | None) -> str:
    if status is None:
        return f", {problem}" if problem else ""
    return f", {status.role or 'waiting'}, height {status.height}, {problem or 'healthy'}"


def _milliseconds(us: int) -> str:
    return f"{us / 1000:.1f} ms"
