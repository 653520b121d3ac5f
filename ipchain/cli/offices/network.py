"""`ipchain network`: start, check and stop the broker of real offices, and issue their TLS certificates.

`node.local_network.folder` lays out the network's folder. `cli.offices.node_run` runs a single office.
"""

import shlex
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Annotated, Final

import msgspec
from cyclopts import App, Parameter

from ipchain.cli.diagnostics import print_warnings
from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.offices.law import Corrections, count_corrections, describe_corrections
from ipchain.cli.options import DEFAULT_OUTPUT, OutputOptions, RequireToken, flag
from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.names import OfficeId
from ipchain.identity.did import NETWORK_NAME
from ipchain.node.broker.address import AUTHORITY_FILE, CERTIFICATE_FILE
from ipchain.node.broker.errors import BrokerProblem, ConnectFailed
from ipchain.node.broker.expiry import CertificateExpiry, read_expiry
from ipchain.node.broker.plan import OPERATOR, credentials_of, is_barred
from ipchain.node.broker.probe import NOT_LISTENING, SLOW_US
from ipchain.node.broker.program import Make
from ipchain.node.control_messages import NodeStatus
from ipchain.node.keys import ConsortiumFile, read_consortium
from ipchain.node.local_network.brokers import (
    check_brokers,
    configure_brokers,
    is_process_running,
    lists_offices,
    measure_round_trip_us,
    start_brokers,
    stop_brokers,
    stop_network,
    stop_unlisted_processes,
)
from ipchain.node.local_network.brokers import revoke as revoke_certificate
from ipchain.node.local_network.folder import (
    CONSORTIUM_FILE,
    BrokerPlacement,
    build_test_consortium,
    has_test_keys,
    list_local_offices,
    plan_network,
    plan_test_network,
    set_up_network,
)
from ipchain.node.local_network.gateways import (
    TOKEN_FILE,
    format_gateway_name,
    read_gateway_address,
    require_gateway_extra,
    start_gateways,
)
from ipchain.node.local_network.health import TIMEOUT_S, Statuses, check_health, collect_statuses, find_observers
from ipchain.node.local_network.offices import (
    build_node_arguments,
    list_started_elsewhere,
    locate_office_data,
    start_offices,
)
from ipchain.node.local_network.renewal import fetch_served_expiry, reload_broker, renew_certificates
from ipchain.node.local_network.state import (
    NetworkState,
    Region,
    format_folder_option,
    list_certified_offices,
    lock_network_folder,
    read_state,
    require_state,
)
from ipchain.node.presence import is_present
from ipchain.scenario.loader import load, load_in_continuous_time
from ipchain.scenario.unsupported import refuse_for_real_offices
from ipchain.sentences.visible_text import escape_controls

DEFAULT_FOLDER: Final = Path("network")

_RELOAD_MESSAGES: Final = {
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
    folder: Folder = DEFAULT_FOLDER,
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
    require_token: RequireToken = True,
    no_start: Annotated[
        bool, flag("--no-start", help="Write all files but do not start the broker, for use with systemd.")
    ] = False,
) -> Exit:
    """Create certificates and keys, and start the broker. It runs until 'ipchain network down'."""
    if port is not None and not 0 < port < 1 << 16:
        raise UsageError(f"there is no port {port}; name one from 1 to 65535, or leave --port out")
    if gateways:
        require_gateway_extra()
    elif not require_token:
        raise UsageError("--no-require-token applies only to gateways; add --gateways, or leave it out")
    offices = offices or gateways
    if offices and no_start:
        option = "--gateways" if gateways else "--offices"
        raise UsageError(f"offices do not start without their broker; leave {option} or --no-start out")

    region_offices = tuple(tuple(office.strip() for office in group.split(",")) for group in region or ())
    with _explain_write_errors(folder), lock_network_folder(folder):
        site = BrokerPlacement(address, listen, port, make, region_offices)
        before = read_state(folder)
        members = _load_consortium(folder, scenario, name, consortium, site, starts_later=no_start)
        state = plan_network(folder, members, site)
        check_brokers(folder, state, starts_later=no_start)
        set_up_network(folder, members, state)
        needs_restart = before is not None and before.offices != state.offices and lists_offices(state)
        added_offices = set(state.offices).difference(before.offices if before else ())
        if no_start:
            for arguments in configure_brokers(folder, state):
                print(escape_controls(f"{state.network} is ready. Its broker is started by: {shlex.join(arguments)}"))
            if needs_restart:
                print("Restart every broker: until then it does not serve the new office.")
            _print_office_commands(folder, state, added_offices)
            return Exit.SUCCESS
        if needs_restart and stop_brokers(state):
            print("Restarting every broker for the new office; the others reconnect by themselves.")
        state = start_brokers(folder, state)
        round_trips_us = {
            broker_region: measure_round_trip_us(folder, state, broker_region) for broker_region in state.regions
        }
        if offices:
            state = start_offices(folder, state)
        if gateways:
            state = start_gateways(folder, state, require_token=require_token)

    for broker_region, round_trip_us in round_trips_us.items():
        broker = f"{state.make} at {state.get_region_broker_address(broker_region)}"
        print(escape_controls(f"{state.network} is up: {broker}, round trip {_format_milliseconds(round_trip_us)}"))
    if max(round_trips_us.values()) > SLOW_US:
        print("That is slow: the broker holds small packets back. Mosquitto wants 'set_tcp_nodelay true'.")
    if offices:
        print(escape_controls(f"All offices are connected: {', '.join(list_local_offices(folder, state))}"))
    if not (offices and has_test_keys(folder, state)):
        _print_office_commands(folder, state, added_offices)
    for office, gateway_address in _find_gateways(folder, state).items():
        token_file = folder / "offices" / office / TOKEN_FILE
        print(escape_controls(f"Gateway of {office}: {gateway_address or 'ended'}, token in {token_file}"))
    print(escape_controls(f"Check it:  ipchain network status{format_folder_option(folder)}"))
    print(escape_controls(f"Stop it:   ipchain network down{format_folder_option(folder)}"))
    return Exit.SUCCESS


@network.command
def status(*, folder: Folder = DEFAULT_FOLDER, output: OutputOptions = DEFAULT_OUTPUT) -> Exit:
    """Check brokers, certificates and offices. Exit code 1 if a broker or a member has a problem."""
    state = require_state(folder)
    probes = {region: _probe_broker(folder, state, region) for region in state.regions}
    reachable_brokers = [region.name for region, (round_trip_us, _) in probes.items() if round_trip_us is not None]
    all_brokers_answer = len(reachable_brokers) == len(probes)
    statuses, problems = check_health(lambda: collect_statuses(folder, state), TIMEOUT_S if all_brokers_answer else 0)

    # A broker or office that answers although our process for it has exited was started another way. Leave it out.
    responding = {*problems, *reachable_brokers}
    running = {
        name: is_process_running(state, name)
        for name in state.processes
        if is_process_running(state, name) or name not in responding
    }
    for office, office_status in statuses.items():
        if office_status is None:
            problems[office] = _describe_silent_office(folder, office)
    warnings = list(_find_certificate_warnings(folder, state, statuses))
    gateways = _find_gateways(folder, state)
    observers = find_observers(state.offices, statuses)
    failing_offices = {office for office, problem in problems.items() if problem}
    failing_offices |= {office for office, address in gateways.items() if not address}
    is_healthy = all_brokers_answer and failing_offices <= observers
    edition, corrections = _find_law(statuses)

    if output.json:
        report = {
            "network": state.network,
            "brokers": [
                {
                    "program": state.make,
                    "address": str(state.get_region_broker_address(region)),
                    "offices": region.offices,
                    "round_us": round_trip_us,
                    "reason": reason,
                }
                for region, (round_trip_us, reason) in probes.items()
            ],
            "processes": {name: {"pid": state.processes[name].pid, "lives": running[name]} for name in running},
            "offices": {office: _build_office_report(office, statuses, problems) for office in state.offices},
            "problems": {office: problem for office, problem in problems.items() if problem},
            "warnings": warnings,
            "gateways": gateways,
            "observers": sorted(observers),
            "law": {"edition": edition, "corrections": corrections._asdict()} if edition else None,
        }
        print_json(msgspec.json.encode(report))
    elif warnings or not (is_healthy and output.quiet):
        for region, (round_trip_us, reason) in probes.items():
            result = reason if round_trip_us is None else f"answers, round trip {_format_milliseconds(round_trip_us)}"
            print(
                escape_controls(f"{state.network}: {state.make} at {state.get_region_broker_address(region)}: {result}")
            )
            for name in (region.name, *region.offices):
                office = OfficeId(name)
                health = _describe_health(statuses.get(office), problems.get(office))
                membership = "not a member, " if office in observers else ""
                print(escape_controls(f"  {name:<8} {membership}{_describe_process(state, running, name)}{health}"))
        for office, address in gateways.items():
            restart_hint = f"has ended; 'ipchain network up --gateways{format_folder_option(folder)}' starts it"
            print(escape_controls(f"  gateway of {office}: {address or restart_hint}"))
        if any(corrections):
            print(f"Law in force: {edition}. {describe_corrections(corrections)}; see 'ipchain node law OFFICE'")
        for warning in warnings:
            print(escape_controls(f"warning: {warning}"))
    return Exit.SUCCESS if is_healthy else Exit.FAILURE


@network.command
def renew(*, folder: Folder = DEFAULT_FOLDER) -> Exit:
    """Renew the TLS certificates of the broker and of all offices. Nothing has to stop."""
    state = require_state(folder)
    with _explain_write_errors(folder), lock_network_folder(folder):
        expiry = renew_certificates(folder, state)
        print(f"Renewed all certificates; they are valid until {expiry.at:%Y-%m-%d}.")
        reload_results = {region.name: reload_broker(folder, state, region) for region in state.regions}
    for name, is_reloaded in reload_results.items():
        print(escape_controls(f"{name} {_RELOAD_MESSAGES[is_reloaded]}."))
    if not has_test_keys(folder, state):
        source = folder / "offices/OFFICE/credentials"
        print(
            escape_controls(
                f"Copy {CERTIFICATE_FILE} and {AUTHORITY_FILE} from {source} into each office's 'credentials'."
            )
        )
        print("They are not secret, and the office needs no restart.")
    return Exit.FAILURE if False in reload_results.values() else Exit.SUCCESS


@network.command
def down(*, folder: Folder = DEFAULT_FOLDER) -> Exit:
    """Stop every process that was started from this folder. Keys, certificates and data stay."""
    try:
        state = require_state(folder)
    except BrokerProblem:
        with lock_network_folder(folder):
            print(f"Found by their command lines and ended: {stop_unlisted_processes(folder)} processes.")
        raise

    with _explain_write_errors(folder), lock_network_folder(folder):
        stopped = stop_network(folder, require_state(folder))
        still_running = list_started_elsewhere(folder, require_state(folder))
    print(escape_controls(f"{state.network} is down; ended: {', '.join(stopped) or 'nothing, as nothing ran'}"))
    if still_running:
        print(escape_controls(f"Not started from here, and still running: {', '.join(still_running)}"))
    print(escape_controls(f"Its folder stays: '{_format_up_command(folder, state)}' goes on with it."))
    print("For another scenario, use another --folder or delete this one.")
    return Exit.SUCCESS


@network.command
def revoke(
    office: Annotated[str, Parameter(help="The office whose certificate was stolen or lost, or that has left.")],
    /,
    *,
    no_reissue: Annotated[
        bool, flag("--no-reissue", help="Issue no new certificate, which ends the office's access to the broker.")
    ] = False,
    folder: Folder = DEFAULT_FOLDER,
) -> Exit:
    """Revoke an office's TLS certificate and issue a new one."""
    require_state(folder)
    with _explain_write_errors(folder), lock_network_folder(folder):
        state = revoke_certificate(folder, require_state(folder), OfficeId(office), reissue=not no_reissue)

    print(escape_controls(f"the old certificate of {office} is revoked"))
    if no_reissue:
        command = f"ipchain network revoke {office}{format_folder_option(folder)}"
        print(escape_controls(f"it has no new one; '{command}' would issue one"))
    else:
        credentials_folder = credentials_of(folder, OfficeId(office)).folder
        print(escape_controls(f"the new one is in {credentials_folder}; send it over a secure channel"))
    if any(is_process_running(state, region.name) for region in state.regions):
        print("The broker was restarted; the other offices reconnect by themselves.")
    else:
        print("Restart the broker: until then it accepts the old certificate.")
    return Exit.SUCCESS


def _load_consortium(
    folder: Path,
    scenario: str | None,
    name: str | None,
    file: Path | None,
    site: BrokerPlacement,
    *,
    starts_later: bool,
) -> ConsortiumFile | None:
    """Read the consortium file, or build one with test keys from the scenario. None means: use the folder's own."""
    if file is not None:
        if scenario is not None or name is not None:
            raise UsageError("--consortium already names the scenario and the network; give it alone")
        return read_consortium(file)
    if scenario is None:
        return None

    loaded_scenario = load_in_continuous_time(load(scenario, on_advice=print_warnings))
    refuse_for_real_offices(loaded_scenario)
    network_name = name or loaded_scenario.name
    if NETWORK_NAME.fullmatch(network_name) is None:
        raise UsageError(
            f'no network can be called "{network_name}"; give it a --name of small letters, digits and hyphens'
        )
    state = plan_test_network(folder, network_name, loaded_scenario, site)
    if not (folder / CONSORTIUM_FILE).exists():  # only then are keys made
        check_brokers(folder, state, starts_later=starts_later)
    return build_test_consortium(folder, network_name, loaded_scenario)


@contextmanager
def _explain_write_errors(folder: Path) -> Iterator[None]:
    """Report a full disk or missing permission with its remedy."""
    try:
        yield
    except OSError as error:
        path = error.filename or folder
        raise ComputerError(
            f"cannot write {path}: {error.strerror or error}; make room or set its permissions right, "
            "and give the same command again: it goes on where it stopped"
        ) from error


def _print_office_commands(folder: Path, state: NetworkState, added_offices: set[OfficeId]) -> None:
    """Print how to start the offices that are not running."""

    def print_commands(offices: Sequence[OfficeId]) -> None:
        for office in offices:
            arguments = build_node_arguments(folder, state, office, is_added=office in added_offices)
            print(escape_controls(f"  ipchain {shlex.join(arguments)}"))

    stopped_offices = [
        office for office in list_certified_offices(folder, state) if not is_process_running(state, office)
    ]
    local_offices = [office for office in stopped_offices if office in list_local_offices(folder, state)]
    if local_offices:
        print("Run each office in a terminal of its own, or all of them here with --offices:")
        print_commands(local_offices)
    if other_offices := [office for office in stopped_offices if office not in local_offices]:
        required_files = f"{folder / CONSORTIUM_FILE} and its own {folder / 'offices/*/credentials'}"
        print(escape_controls(f"Every office needs {required_files}."))
        print("Put both beside the office's keys, and start it in that folder:")
        print_commands(other_offices)


def _format_up_command(folder: Path, state: NetworkState) -> str:
    """Format the command that restarts everything that was started from this folder."""
    if _find_gateways(folder, state):
        option = " --gateways"
    elif any(office in state.processes for office in state.offices):
        option = " --offices"
    else:
        option = ""
    return f"ipchain network up{option}{format_folder_option(folder)}"


def _find_gateways(folder: Path, state: NetworkState) -> dict[OfficeId, str | None]:
    """Return the address of each gateway that was started from this folder; None for one that has exited."""
    offices = (office for office in state.offices if format_gateway_name(office) in state.processes)
    return {
        office: read_gateway_address(folder, office) if is_process_running(state, format_gateway_name(office)) else None
        for office in offices
    }


def _probe_broker(folder: Path, state: NetworkState, region: Region) -> tuple[int | None, str]:
    """Return the broker's round-trip time in microseconds, or None and the reason why it does not answer."""
    try:
        return measure_round_trip_us(folder, state, region), ""
    except ConnectFailed as error:
        if error.reason == NOT_LISTENING:
            return None, f"it is down; '{_format_up_command(folder, state)}' starts it, or its service"
        return None, error.reason


def _describe_silent_office(folder: Path, office: OfficeId) -> str:
    if is_barred(folder, office):
        return "has no access to the broker: its certificate is revoked"
    if is_present(locate_office_data(folder, office)):
        return "does not answer: it is starting, or it hangs"
    return "does not report: it is not running, or cannot reach the broker"


def _find_certificate_warnings(folder: Path, state: NetworkState, statuses: Statuses) -> Iterator[str]:
    """Yield a warning for each certificate that expires soon, whether it is on disk or still in use."""
    network_expiry = read_expiry(credentials_of(folder, OPERATOR).folder)
    remedy = f"run 'ipchain network renew{format_folder_option(folder)}'"
    if network_expiry.is_near:
        yield f"the network's TLS certificate {network_expiry}; {remedy}"
        return

    for region in state.regions:
        broker_expiry = fetch_served_expiry(folder, state, region)
        if broker_expiry and broker_expiry.is_near:
            yield f"the certificate that {region.name} uses {broker_expiry}; {remedy}, or restart it if you did"

    for office in list_certified_offices(folder, state):
        credentials_folder = credentials_of(folder, office).folder
        if (credentials_folder / CERTIFICATE_FILE).exists():
            issued_expiry = read_expiry(credentials_folder)
            if issued_expiry.is_near:
                yield f"the certificate of {office} {issued_expiry}; {remedy}"
                continue

        status = statuses.get(office)
        if status and status.certificate_expires_s:
            used_expiry = CertificateExpiry.from_timestamp(status.certificate_expires_s)
            if used_expiry.is_near:
                copy_advice = f"copy the renewed one from {credentials_folder}"
                yield f"the certificate that {office} uses {used_expiry}; {copy_advice}"


def _find_law(statuses: Statuses) -> tuple[str, Corrections]:
    """Find the edition of the longest ledger, and what it lacks. The edition is empty if no office reports one."""
    reports = [status for status in statuses.values() if status is not None and status.edition]
    if not reports:
        return "", Corrections()
    newest = max(reports, key=lambda status: status.height)
    return newest.edition, count_corrections(newest.edition, newest.registers)


def _build_office_report(
    office: OfficeId, statuses: Statuses, problems: Mapping[OfficeId, str]
) -> dict[str, object] | None:
    """Return the office's status and problem for the JSON output, or None if it did not report."""
    status = statuses.get(office)
    if status is None:
        return None
    return {**msgspec.structs.asdict(status), "ailment": problems[office]}


def _describe_process(state: NetworkState, running: Mapping[str, bool], name: str) -> str:
    if name not in running:
        return "not started from here"
    return f"process {state.processes[name].pid}{'' if running[name] else ', which has ended'}"


def _describe_health(status: NodeStatus | None, problem: str | None) -> str:
    if status is None:
        return f", {problem}" if problem else ""
    version = f"version {status.version or 'unknown'}"
    entry_counts = {"held": status.held, "parked": status.parked, "skipped": status.skipped}
    deferred = "".join(f", {state} entries {count:,}" for state, count in entry_counts.items() if count)
    evidence = "".join(f", evidence of {proven.offence} by {proven.office}" for proven in status.equivocations)
    new_stores = "".join(f", new store at {office}" for office in status.new_stores if office != status.office)
    notes = f"{deferred}{evidence}{new_stores}"
    return f", {version}, {status.role or 'waiting'}, height {status.height}{notes}, {problem or 'healthy'}"


def _format_milliseconds(duration_us: int) -> str:
    return f"{duration_us / 1000:.1f} ms"
