"""`ipchain network`: the broker between offices that are processes, and everything an office needs to reach it.

Not here: what is in the folder (`runtime.network.folder`), the offices themselves (`ipchain node`).
"""

import shlex
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Annotated, Final

import msgspec
from cyclopts import App, Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import PLAIN, Output, flag
from ipchain.errors import ComputerError, UsageError
from ipchain.identity.did import NETWORK_NAME
from ipchain.names import OfficeId
from ipchain.node.broker import process
from ipchain.node.broker.errors import BrokerProblem, NoEntry, NoMembers
from ipchain.node.broker.probe import SLOW_US
from ipchain.node.broker.program import Make
from ipchain.node.broker.server import credentials_of
from ipchain.node.control_messages import NodeStatus as OfficeStanding
from ipchain.node.keys import ConsortiumFile, read_consortium
from ipchain.node.local_network.brokers import bring_up, prepare, round_us, runs, take_down, take_down_unlisted
from ipchain.node.local_network.brokers import revoke as end_certificate
from ipchain.node.local_network.folder import CONSORTIUM, Site, has_test_keys, settle, with_test_keys
from ipchain.node.local_network.health import PATIENCE_S, examined
from ipchain.node.local_network.offices import command_of, how_they_stand, start_offices, started_elsewhere
from ipchain.node.local_network.state import Region, Standing, standing_in, taking_turns
from ipchain.report.visible_text import visible_text
from ipchain.scenario.loader import load

HERE: Final = Path("network")

Folder = Annotated[Path, flag("--folder", help="The network's folder.")]

network = App(
    name="network",
    help="Start and end the broker between offices that are processes.",
    help_epilogue="Exit codes: 0 done or up, 1 not up, 2 wrong usage or scenario, 4 this computer stopped us.",
)


@network.command
def up(
    scenario: Annotated[
        str | None, Parameter(help="What the offices play; leave it out to bring up again what is in the folder.")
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
        flag(
            "--address", help="Under which name or address offices find the broker; this computer alone when left out."
        ),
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
    no_start: Annotated[
        bool, flag("--no-start", help="Make everything, but leave it to others to start the broker.")
    ] = False,
) -> Exit:
    """Make certificates and keys, start the broker, and say how to reach it. It stays until 'ipchain network down'."""
    if port is not None and not 0 < port < 1 << 16:
        raise UsageError(f"there is no port {port}; name one from 1 to 65535, or leave --port out")
    if offices and no_start:
        raise UsageError("offices do not start without their broker; leave --offices or --no-start out")
    apart = tuple(tuple(office.strip() for office in group.split(",")) for group in region or ())
    with _writing(folder), taking_turns(folder):
        site = Site(address, listen, port, make, apart)
        standing = settle(folder, _consortium(folder, scenario, name, consortium), site)
        if no_start:
            for words in prepare(folder, standing):
                print(visible_text(f"{standing.network} is ready. Its broker is started by: {shlex.join(words)}"))
            _tell_offices(folder, standing)
            return Exit.HELD
        standing = bring_up(folder, standing)
        rounds = {one: round_us(folder, standing, one) for one in standing.regions}
        if offices:
            standing = start_offices(folder, standing)
    for one, took_us in rounds.items():
        place = standing.place(one)
        print(visible_text(f"{standing.network} is up: {standing.make} at {place}, {_milliseconds(took_us)} a round"))
    if max(rounds.values()) > SLOW_US:
        print("That is slow: the broker holds small packets back. Mosquitto wants 'set_tcp_nodelay true'.")
    if offices:
        print(visible_text(f"All offices run and hear one another: {', '.join(standing.offices)}"))
    else:
        _tell_offices(folder, standing)
    print(visible_text(f"Is it well?  ipchain network status{_of(folder)}"))
    print(visible_text(f"End it:      ipchain network down{_of(folder)}"))
    return Exit.HELD


@network.command
def status(*, folder: Folder = HERE, output: Output = PLAIN) -> Exit:
    """Say what runs. Exit code 1 when a broker does not answer, or an office is gone or not well."""
    standing = standing_in(folder)
    lives = {name: process.lives(started) for name, started in standing.processes.items()}
    # Where ours has ended, an office that answers was started by somebody else.
    answering = [office for office, stand in how_they_stand(folder, standing).items() if stand is not None]
    lives = {name: is_up for name, is_up in lives.items() if is_up or name not in answering}
    answers = {region: _answer(folder, standing, region) for region in standing.regions}
    # Where something is gone, waiting for the rest would change nothing.
    is_whole = all(lives.values()) and all(took_us is not None for took_us, _ in answers.values())
    stands, ails = examined(lambda: how_they_stand(folder, standing), PATIENCE_S if is_whole else 0)
    mute = [office for office, stand in stands.items() if stand is None and lives.get(office)]
    is_well = is_whole and not any(ails.values()) and not mute
    if output.json:
        told = {
            "network": standing.network,
            "brokers": [
                {
                    "program": standing.make,
                    "address": str(standing.place(region)),
                    "offices": region.offices,
                    "round_us": took_us,
                    "reason": reason,
                }
                for region, (took_us, reason) in answers.items()
            ],
            "processes": {name: {"pid": standing.processes[name].pid, "lives": lives[name]} for name in lives},
            "offices": {
                office: told and {**msgspec.structs.asdict(told), "ailment": ails[office]}
                for office, told in stands.items()
            },
        }
        print(msgspec.json.encode(told).decode())
    elif not (is_well and output.quiet):
        for region, (took_us, reason) in answers.items():
            answer = reason if took_us is None else f"answers, {_milliseconds(took_us)} a round"
            print(visible_text(f"{standing.network}: {standing.make} at {standing.place(region)}: {answer}"))
            for name in (region.name, *region.offices):
                office = OfficeId(name)
                stand = ", does not answer" if office in mute else _stands(stands.get(office), ails.get(office))
                print(visible_text(f"  {name:<8} {_process(standing, lives, name)}{stand}"))
    return Exit.HELD if is_well else Exit.NOT_HELD


@network.command
def down(*, folder: Folder = HERE) -> Exit:
    """End everything that was started from this folder. Keys, certificates and data stay."""
    try:
        standing = standing_in(folder)
    except BrokerProblem:
        with taking_turns(folder):
            print(f"Found by their command lines and ended: {take_down_unlisted(folder)} processes.")
        raise
    with _writing(folder), taking_turns(folder):
        ended = take_down(folder, standing_in(folder))
        others = started_elsewhere(folder, standing_in(folder))
    print(visible_text(f"{standing.network} is down; ended: {', '.join(ended) or 'nothing, as nothing ran'}"))
    if others:
        print(visible_text(f"Not started from here, and still running: {', '.join(others)}"))
    print(visible_text(f"Its folder stays: 'ipchain network up{_of(folder)}' goes on with it."))
    print("Another scenario wants another --folder, or this one deleted.")
    return Exit.HELD


@network.command
def revoke(
    office: Annotated[str, Parameter(help="The office whose certificate was stolen or lost.")],
    /,
    *,
    folder: Folder = HERE,
) -> Exit:
    """Let nobody in any more with the office's present certificate, and make it a new one."""
    standing_in(folder)
    with _writing(folder), taking_turns(folder):
        standing = end_certificate(folder, standing_in(folder), OfficeId(office))
    print(visible_text(f"the old certificate of {office} opens nothing any more"))
    print(
        visible_text(
            f"its new one is in {credentials_of(folder, OfficeId(office)).folder}; take it there by a safe way"
        )
    )
    if any(runs(standing, region.name) for region in standing.regions):
        print("The broker was started again; the other offices come back by themselves.")
    else:
        print("Start the broker again: only then is whoever came in with the old one out.")
    return Exit.HELD


def _consortium(folder: Path, scenario: str | None, name: str | None, file: Path | None) -> ConsortiumFile | None:
    """Who takes part, from a scenario or a file; None for whoever is in the folder."""
    if file is not None:
        if scenario is not None or name is not None:
            raise UsageError("--consortium says already what is played and what the network is called; give it alone")
        return read_consortium(file)
    if scenario is None:
        return None
    played = load(scenario)
    called = name or played.name
    if NETWORK_NAME.fullmatch(called) is None:
        raise UsageError(f'no network can be called "{called}"; give it a --name of small letters, digits and hyphens')
    return with_test_keys(folder, called, played)


@contextmanager
def _writing(folder: Path) -> Iterator[None]:
    """A disk that is full or closed to us is named together with what helps."""
    try:
        yield
    except OSError as error:
        place = error.filename or folder
        raise ComputerError(
            f"cannot write {place}: {error.strerror or error}; make room or set its permissions right, "
            "and give the same command again: it goes on where it stopped"
        ) from error


def _tell_offices(folder: Path, standing: Standing) -> None:
    idle = [office for office in standing.offices if not runs(standing, office)]
    if not idle:
        return
    if has_test_keys(folder, standing):
        print("Run each office in a terminal of its own, or all of them here with --offices:")
    else:
        print(visible_text(f"Every office needs {folder / CONSORTIUM} and its own {folder / 'offices/*/credentials'}."))
        print("With these in its folder, beside its keys, each runs there by:")
    for office in idle:
        print(visible_text(f"  ipchain {shlex.join(command_of(folder, standing, office))}"))


def _answer(folder: Path, standing: Standing, region: Region) -> tuple[int | None, str]:
    """How long the broker takes for a round, or why it does not answer."""
    try:
        return round_us(folder, standing, region), ""
    except NoMembers:
        return None, f"nobody listens there: it is down; 'ipchain network up{_of(folder)}' starts it, or its service"
    except NoEntry as error:
        return None, error.reason


def _process(standing: Standing, lives: Mapping[str, bool], name: str) -> str:
    if name not in lives:
        return "not started from here"
    return f"process {standing.processes[name].pid}{'' if lives[name] else ', which has ended'}"


def _stands(office: OfficeStanding | None, ails: str | None) -> str:
    if office is None:
        return ""
    return f", {office.role or 'waiting'}, height {office.height}, {ails or 'hears the broker'}"


def _milliseconds(us: int) -> str:
    return f"{us / 1000:.1f} ms"


def _of(folder: Path) -> str:
    return "" if folder == HERE else f" --folder {shlex.quote(str(folder))}"
