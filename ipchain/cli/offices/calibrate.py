"""`ipchain calibrate`: measure how long signing, disk writes and the broker take here, as settings for a simulation.

`--against` also compares the latencies of a live and a simulated run of the same scenario.
"""

import tempfile
from collections.abc import Iterator
from dataclasses import asdict
from fractions import Fraction
from pathlib import Path
from typing import TYPE_CHECKING, Annotated, Final, Literal

import msgspec

from ipchain.cli.diagnostics import print_warnings
from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import DEFAULT_OUTPUT, Force, OutputOptions, flag
from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.user_files import Output, check_outputs, recognise, write_files
from ipchain.node.measured_costs import ROUNDS, MeasuredCosts, measure_costs
from ipchain.scenario.loader import load
from ipchain.scenario.sections.costs import format_prices
from ipchain.scenario.yaml.writing import quote_if_needed
from ipchain.sentences.visible_text import escape_controls
from ipchain.simulator.transports import Speed

if TYPE_CHECKING:
    from ipchain.simulator.calibration import LatencyComparison, LatencyPair

_COST_LABELS: Final = {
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
_is_costs_file: Final = recognise(r"\A# What the work of an office costs on one computer")
_is_markdown_report: Final = recognise(r"\A# What offices cost here")


def calibrate(
    *,
    against: Annotated[
        tuple[str, ...],
        flag("--against", help="Also run this scenario live and simulated, and compare the delays. Repeatable."),
    ] = (),
    transport: Annotated[
        Literal["memory", "mqtt"], flag("--transport", help="The transport of the live run; mqtt runs in real time.")
    ] = "memory",
    overrides: Annotated[tuple[str, ...], flag("--set", help="Override a key of the scenarios. Repeatable.")] = (),
    disk: Annotated[Path, flag("--disk", help="A folder on the disk to measure.")] = Path(),
    out: Annotated[Path | None, flag("--out", help="Also write the results as Markdown.")] = None,
    costs_file: Annotated[
        Path | None, flag("--costs", help="Also write the processor's costs as a file for 'costs' in a scenario.")
    ] = None,
    force: Force = False,
    output: OutputOptions = DEFAULT_OUTPUT,
) -> Exit:
    """Measure what signing, the disk and the broker cost here, for simulations."""
    from ipchain.simulator.calibration import compare_ledgers  # noqa: PLC0415 - not for --help

    if not disk.is_dir():
        raise UsageError(f"--disk {disk} is no folder; name one on the disk whose speed you want to know")

    scenarios = [load(name, overrides=overrides, on_advice=print_warnings) for name in against]
    costs_output = Output(costs_file, "another file with --costs", _is_costs_file) if costs_file else None
    report_output = Output(out, "another file with --out", _is_markdown_report) if out else None
    check_outputs(filter(None, (costs_output, report_output)), force=force)

    with _create_scratch_folder(disk) as folder:
        costs = measure_costs(Path(folder))
    if costs_output is not None:
        write_files({costs_output: "\n".join(_format_costs_file(costs)).encode()}, force=force)
    if not output.json:
        print("\n".join(_describe_costs(costs, costs_file)))

    speed: Speed = Fraction(1) if transport == "mqtt" else "max"
    comparisons: list[LatencyComparison] = []
    for scenario in scenarios:
        comparisons += compare_ledgers(scenario, costs, transport, speed)
    if output.json:
        print_json(msgspec.json.encode({"costs": asdict(costs), "compared": comparisons}, enc_hook=float))
    elif comparisons:
        print("\n".join(("", *_format_latency_table(comparisons, transport))))
    if report_output is not None:
        write_files(
            {report_output: "\n".join(_format_markdown_report(costs, comparisons, transport)).encode()}, force=force
        )
    return Exit.SUCCESS


def _create_scratch_folder(disk: Path) -> tempfile.TemporaryDirectory[str]:
    try:
        return tempfile.TemporaryDirectory(prefix=".ipchain-calibrate-", dir=disk)
    except OSError as error:
        raise ComputerError(f"cannot write in {disk}: {error.strerror}; name another folder with --disk") from error


def _describe_costs(costs: MeasuredCosts, costs_file: Path | None) -> Iterator[str]:
    yield f"On this computer, median of {ROUNDS}; messages through {costs.broker}:"
    for name, label in _COST_LABELS.items():
        yield f"  {label:<30} {_format_duration(getattr(costs, name)):>10}"
    yield ""
    yield "A simulation of processes on this computer has these lines in its scenario:"
    yield "  network:"
    yield f"    disk: {costs.disk_us} us"
    if costs_file is None:
        yield f"    handling: {costs.compute_handling_us('mqtt')} us"
        yield "With '--costs FILE', it also writes the CPU costs, so that throughput can saturate."
        return
    # The costs file already covers the time to seal and open a frame, so only the broker's hop remains.
    yield f"    handling: {round(costs.hop_ns / 1000)} us"
    yield "  costs:"
    yield f"    file: {quote_if_needed(escape_controls(costs_file.name))}"
    yield "The file belongs into the scenario's folder."


def _format_costs_file(costs: MeasuredCosts) -> Iterator[str]:
    yield f"# What the work of an office costs on one computer: medians of {ROUNDS}, from 'ipchain calibrate'."
    yield from (f"{key}: {text}" for key, text in format_prices(costs.prices).items())
    yield "multicast: yes  # the broker makes the copies"
    yield ""


def _format_duration(ns: int) -> str:
    return f"{ns / 1000:.1f} us" if ns < 1_000_000 else f"{ns / 1_000_000:.2f} ms"


def _format_latency_table(comparisons: list[LatencyComparison], transport: str) -> Iterator[str]:
    yield "Commit latency:"
    yield f"  {'scenario':<26} {'':<7} {'simulated':>12} {'live':>12} {'off by':>8}"
    for comparison in comparisons:
        for pair in comparison.pairs:
            name = escape_controls(comparison.scenario) if pair is comparison.pairs[0] else ""
            yield f"  {name:<26} {pair.stat:<7} {_format_latency_cells(pair)}{_format_deviation_flag(pair)}"
        if transport == "mqtt":
            yield f"  {'':<26} simulated with 'disk: {comparison.disk_us} us', as offices took in the live run"
        if comparison.was_late:
            yield "  This computer could not keep up with the live run: the difference is meaningless."


def _format_latency_cells(pair: LatencyPair) -> str:
    simulated = _format_duration(pair.simulated_us * 1000)
    live = _format_duration(pair.live_us * 1000)
    deviation = f"{float(pair.relative_error):+.1%}"
    return f"{simulated:>12} {live:>12} {deviation:>8}"


def _format_deviation_flag(pair: LatencyPair) -> str:
    return "  too far" if pair.is_within_tolerance is False else ""


def _format_markdown_report(
    costs: MeasuredCosts, comparisons: list[LatencyComparison], transport: str
) -> Iterator[str]:
    yield "# What offices cost here, and how near the simulation comes"
    yield ""
    yield "Simulated, no legal effect."
    yield ""
    yield f"| Median of {ROUNDS} | Takes |"
    yield "| --- | --- |"
    for name, label in _COST_LABELS.items():
        yield f"| {label} | {_format_duration(getattr(costs, name))} |"
    if comparisons:
        yield ""
        yield f"Commit latency, simulated with these costs and live over `{transport}`:"
        yield ""
        yield "| Scenario | Statistic | Simulated | Live | Off by | Requests |"
        yield "| --- | --- | --- | --- | --- | --- |"
    for comparison in comparisons:
        late_note = " (computer overloaded)" if comparison.was_late else ""
        requests = " and ".join(map(str, comparison.samples))
        for pair in comparison.pairs:
            simulated = _format_duration(pair.simulated_us * 1000)
            live = _format_duration(pair.live_us * 1000)
            deviation = f"{float(pair.relative_error):+.1%}{_format_deviation_flag(pair)}{late_note}"
            yield f"| {comparison.scenario} | {pair.stat} | {simulated} | {live} | {deviation} | {requests} |"
    yield ""
