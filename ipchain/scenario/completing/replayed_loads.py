"""Give each load that has `replay` the acts of its table, and begin the calendar in time for them."""

from collections.abc import Sequence
from dataclasses import replace

from ipchain.problems import ScenarioError
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.figures import format_duration
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.network import Fetch
from ipchain.scenario.sections.steps import Load


def with_acts(loads: Sequence[Load], top: ParsedMapping, fetch: Fetch, report: ProblemReport) -> tuple[Load, ...]:
    """The loads in their order. Reports a table that cannot be read, or that takes longer than its load."""
    return tuple(_replayed(load, top, fetch, report) if load.replay else load for load in loads)


def from_first_act(scenario: Scenario, top: ParsedMapping, report: ProblemReport) -> Scenario:
    """Without `calendar`, the run begins on the day of the first act. Reports a `calendar` after that day."""
    first = min((load.acts[0].day for load in scenario.load if load.acts), default=None)
    if first is None:
        return scenario
    if "calendar" not in top.key_positions:
        return replace(scenario, calendar=first)
    if first < scenario.calendar:
        said = f"the first act to replay is of {first}, and the calendar cannot go back"
        report.add("E503", top.position_of("calendar"), said, f"write 'calendar: {first}', or take the key away")
    return scenario


def _replayed(load: Load, top: ParsedMapping, fetch: Fetch, report: ProblemReport) -> Load:
    from ipchain.scenario.data.dated_acts import read_acts  # noqa: PLC0415 - the readers slow every start

    leaves = (block.leaf("replay") for block in top.blocks("load"))
    leaf = next(one for one in leaves if one is not None and one.value == load.replay)
    raw = fetch(leaf)
    try:
        load = load if raw is None else replace(load, acts=read_acts(raw, leaf.text, load.at_offices))
    except ScenarioError as error:
        report.problems.extend(error.problems)
    if load.acts and load.from_us + load.replay_us > load.until_us:
        said = f"at this rate the {len(load.acts):,} acts take {format_duration(load.replay_us)}, longer than the load lasts"
        report.add("E503", leaf.spot, said, "write a higher 'rate', or a later end")
    return load
