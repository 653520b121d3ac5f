"""`ipchain calibrate`: measure this computer's costs as settings for a simulation.

`--against` also compares a live and a simulated run of one scenario.
"""

import tempfile
from collections.abc import Iterator
from dataclasses import asdict
from fractions import Fraction
from pathlib import Path
from typing import Annotated, Final, Literal

import msgspec

from ipchain.cli.diagnostics import print_ignored
from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import PLAIN, Force, Output, flag
from ipchain.cli.scenarios import write_files
from ipchain.errors import ComputerError, UsageError
from ipchain.experiment.calibration import Fidelity, Pair, compare_ledgers
from ipchain.experiment.transports import Speed
from ipchain.node.measured_costs import ROUNDS, Costs, measure_costs
from ipchain.scenario.loader import load
from ipchain.scenario.sections.costs import prices_text
from ipchain.scenario.yaml.writing import quoted
from ipchain.sentences.visible_text import escape_controls

_TOLD: Final = {
    "sign_ns": "sign 300 bytes",
    "verify_ns": "check a signature",
    "hash_ns": "hash 300 bytes",
    "encode_ns": "encode a vote",
    "seal_ns": "make a signed frame of it",
    "open_ns": "check and open the frame",
    "execute_ns": "execute a filing",
    "sync_ns": "make a record durable",
    "hop_ns": "a message through the broker",
}


def calibrate(
    *,
    against: Annotated[
        tuple[str, ...],
        flag("--against", help="Also play this scenario live and simulated, and compare the delays. Repeatable."),
    ] = (),
    transport: Annotated[
        Literal["memory", "mqtt"], flag("--transport", help="How the live run is played: mqtt takes its real time.")
    ] = "memory",
    overrides: Annotated[tuple[str, ...], flag("--set", help="Override a key of the scenarios. Repeatable.")] = (),
    disk: Annotated[Path, flag("--disk", help="A folder on the disk to measure.")] = Path(),
    out: Annotated[Path | None, flag("--out", help="Also write what was found as Markdown.")] = None,
    costs_file: Annotated[
        Path | None, flag("--costs", help="Also write the processor's costs as a file for 'costs' in a scenario.")
    ] = None,
    force: Force = False,
    output: Output = PLAIN,
) -> Exit:
    """Measure what signing, the disk and the broker cost here, for simulations."""
    if not disk.is_dir():
        raise UsageError(f"--disk {disk} is no folder; name one on the disk whose speed you want to know")
    scenarios = [load(name, overrides=overrides, on_advice=print_ignored) for name in against]
    with _scratch(disk) as folder:
        costs = measure_costs(Path(folder))
    if costs_file is not None:
        write_files({costs_file: "\n".join(_file(costs)).encode()}, force=force)
    if not output.json:
        print("\n".join(_costs(costs, costs_file)))
    speed: Speed = Fraction(1) if transport == "mqtt" else "max"
    compared = [one for scenario in scenarios for one in compare_ledgers(scenario, costs, transport, speed)]
    if output.json:
        print_json(msgspec.json.encode({"costs": asdict(costs), "compared": compared}, enc_hook=float))
    elif compared:
        print("\n".join(("", *_side_by_side(compared, transport))))
    if out is not None:
        write_files({out: "\n".join(_page(costs, compared, transport)).encode()}, force=force)
    return Exit.HELD


def _scratch(disk: Path) -> "tempfile.TemporaryDirectory[str]":
    try:
        return tempfile.TemporaryDirectory(prefix=".ipchain-calibrate-", dir=disk)
    except OSError as error:
        raise ComputerError(f"cannot write in {disk}: {error.strerror}; name another folder with --disk") from error


def _costs(costs: Costs, file: Path | None) -> Iterator[str]:
    yield f"On this computer, median of {ROUNDS}; messages through {costs.broker}:"
    for name, words in _TOLD.items():
        yield f"  {words:<30} {_length(getattr(costs, name)):>10}"
    yield ""
    yield "A simulation of processes on this computer has these lines in its scenario:"
    yield "  network:"
    yield f"    disk: {costs.disk_us} us"
    if file is None:
        yield f"    handling: {costs.handling_us('mqtt')} us"
        yield "With '--costs FILE', it also writes what occupies a processor, so that throughput can saturate."
        return
    # The file has the time for the frame, which leaves the broker's.
    yield f"    handling: {round(costs.hop_ns / 1000)} us"
    yield "  costs:"
    yield f"    file: {quoted(escape_controls(file.name))}"
    yield "The file belongs into the scenario's folder."


def _file(costs: Costs) -> Iterator[str]:
    yield f"# What the work of an office costs on one computer: medians of {ROUNDS}, from 'ipchain calibrate'."
    yield from (f"{key}: {text}" for key, text in prices_text(costs.prices).items())
    yield "multicast: yes  # the broker makes the copies"
    yield ""


def _length(ns: int) -> str:
    return f"{ns / 1000:.1f} us" if ns < 1_000_000 else f"{ns / 1_000_000:.2f} ms"


def _side_by_side(compared: list[Fidelity], transport: str) -> Iterator[str]:
    yield "Time until a request is final:"
    yield f"  {'scenario':<26} {'':<7} {'simulated':>12} {'live':>12} {'off by':>8}"
    for one in compared:
        for pair in one.pairs:
            name = escape_controls(one.scenario) if pair is one.pairs[0] else ""
            yield f"  {name:<26} {pair.stat:<7} {_cells(pair)}{_word(pair)}"
        if transport == "mqtt":
            yield f"  {'':<26} simulated with 'disk: {one.disk_us} us', as offices took in the live run"
        if one.was_late:
            yield "  This computer was too late for the live run: the difference is meaningless."


def _cells(pair: Pair) -> str:
    off = f"{float(pair.off):+.1%}"
    return f"{_length(pair.simulated_us * 1000):>12} {_length(pair.live_us * 1000):>12} {off:>8}"


def _word(pair: Pair) -> str:
    return "  too far" if pair.is_near is False else ""


def _page(costs: Costs, compared: list[Fidelity], transport: str) -> Iterator[str]:
    yield "# What offices cost here, and how near the simulation comes"
    yield ""
    yield "Simulated, no legal effect."
    yield ""
    yield f"| Median of {ROUNDS} | Takes |"
    yield "| --- | --- |"
    for name, words in _TOLD.items():
        yield f"| {words} | {_length(getattr(costs, name))} |"
    if compared:
        yield ""
        yield f"Time until a request is final, simulated with these costs and live over `{transport}`:"
        yield ""
        yield "| Scenario | Statistic | Simulated | Live | Off by | Requests |"
        yield "| --- | --- | --- | --- | --- | --- |"
    for one in compared:
        for pair in one.pairs:
            simulated, live = _length(pair.simulated_us * 1000), _length(pair.live_us * 1000)
            off = f"{float(pair.off):+.1%}{_word(pair)}{' (computer too late)' if one.was_late else ''}"
            requests = " and ".join(map(str, one.samples))
            yield f"| {one.scenario} | {pair.stat} | {simulated} | {live} | {off} | {requests} |"
    yield ""
