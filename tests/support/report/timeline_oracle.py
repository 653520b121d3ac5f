"""Compares a printed timeline with the trace of its run. It shares no code with the timeline."""

import io
import re
from itertools import combinations

import networkx as nx

from ipchain.foundation.trace import (
    BlockCommitted,
    DecisionEnacted,
    FaultBegan,
    FaultEnded,
    LeaderChosen,
    OfficeHalted,
    OfficePaused,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
    Refounded,
    StepDecided,
    SteppedDown,
)
from ipchain.foundation.trace.events import ClocksCompared
from ipchain.report.document.terminal import TerminalRenderer
from ipchain.report.summary import collect_run_inputs, summarise
from ipchain.report.terminal.timeline import format_timeline
from ipchain.report.timeline.condense import condense_timeline
from ipchain.report.timeline.layout import MAX_OFFICE_COLUMNS
from ipchain.scenario.partitions import list_cut_links
from ipchain.scenario.sections.faults import Broker, Partition

ROW = re.compile(r"  +(\d+(?::\d\d)+)  (.*)")
SECOND = 1_000_000


def timeline_of(result):
    return summarise(result, collect_run_inputs(result, b""), None).timeline


def print_timeline(timeline):
    stream = io.StringIO()
    TerminalRenderer(stream, colour=False).print_blocks(format_timeline(timeline, "en", verbose=1))
    return stream.getvalue()


def find_disagreements(result, max_rows=20):
    """List what the printed timeline says against the trace, both in full and shortened."""
    timeline = timeline_of(result)
    return [*_check(result, timeline), *_check(result, condense_timeline(timeline, max_rows))]


def _check(result, timeline):
    text = print_timeline(timeline)
    printed = [match for line in text.splitlines() if (match := ROW.match(line))]
    ledgers = list(result.parts.values()) or [result]
    has_states = not re.search("TIME +EVENT", text)
    if not has_states and len(ledgers) == 1:
        yield "the states of a single ledger are not printed"
    if [row.at_us for row in timeline.rows] != sorted(row.at_us for row in timeline.rows):
        yield "the rows are not in the order of time"

    for row, line in zip(timeline.rows, printed, strict=True):
        seconds = sum(int(part) * 60**place for place, part in enumerate(reversed(line[1].split(":"))))
        if seconds != row.at_us // SECOND:
            yield f"wrong time: {line[0]}"
        expected = [sign for ledger in ledgers for sign in list_signs_at(ledger, row.at_us)]
        is_printed = has_states and len(expected) <= MAX_OFFICE_COLUMNS
        signs = line[2].replace("|", " ").split()[: len(expected)] if is_printed else row.states.split()
        if signs != expected:
            yield f"at {row.at_us} the trace has {' '.join(expected)}: {line[0]}"
        is_counted = has_states and not is_printed
        if is_counted and _count_offices(line[2], len(ledgers)) != [len(part.scenario.offices) for part in ledgers]:
            yield f"the columns do not add up to the number of offices: {line[0]}"
        if row.kind == "agreement" and not any(_agrees_soon(ledger, row) for ledger in ledgers):
            yield f"the copies do not agree: {line[0]}"

    faults = {event.fault for _, event in result.trace.only(FaultBegan)}
    yield from _check_count("fault", faults, timeline, text)
    if not timeline.omitted:
        steps = {event.step for _, event in result.trace.only(StepDecided)} & {
            step.id for step in result.scenario.steps
        }
        if missing := steps - {row.subject for row in timeline.rows if row.kind == "step"}:
            yield f"no row for the steps {sorted(missing)}"


def _count_offices(printed_row, ledger_count):
    """Add up, for each ledger, the leaders that a row names and the offices that it counts."""
    totals = []
    for columns in printed_row.split(" | ", ledger_count - 1):
        leaders, counts = re.match(r"(\S+)((?: +\d+(?=  | \d| ?$))+)", columns).groups()
        totals.append(len(re.findall("[A-Z]{2}", leaders)) + sum(map(int, counts.split())))
    return totals


def _check_count(kind, expected, timeline, text):
    shown = [row.subject for row in timeline.rows if row.kind == kind]
    counted = re.search(rf"Not shown:.*?([\d,]+) {kind}s?\b", text)
    total = len(shown) + (int(counted[1].replace(",", "")) if counted else 0)
    if total != len(expected) or not expected.issuperset(shown):
        yield f"{len(expected)} {kind}s began, and {total} are shown or counted"


def _events_until(ledger, moment, *kinds):
    return [event for at, event in ledger.trace.only(*kinds) if at <= moment]


def list_signs_at(ledger, moment):
    scenario = ledger.scenario
    offices = [office.code for office in scenario.offices]
    ended = {event.fault for event in _events_until(ledger, moment, FaultEnded)}
    active = [event for event in _events_until(ledger, moment, FaultBegan) if event.fault not in ended]
    lives = _events_until(ledger, moment, OfficeStarted, OfficeStopped, OfficeHalted)
    last_event = {event.office: type(event) for event in lives}
    last_pause_event = {
        event.office: type(event) for event in _events_until(ledger, moment, OfficePaused, OfficeResumed)
    }
    down = {office for office, kind in last_event.items() if kind is not OfficeStarted}
    down |= {office for office, kind in last_pause_event.items() if kind is OfficePaused}
    cut_off = _cut_off(scenario, offices, active, down)
    for comparison in list(_events_until(ledger, moment, ClocksCompared))[-1:]:
        cut_off.update(comparison.excluded)
    outside = _outside(ledger, moment)
    leaders = _leaders(ledger, moment)

    for office in offices:
        if last_event.get(office) in (OfficeStopped, OfficeHalted):
            sign = "."
        elif last_pause_event.get(office) is OfficePaused:
            sign = "z"
        elif any(fault.kind == "byzantine" and office in fault.targets for fault in active):
            sign = "!"
        elif office in cut_off:
            sign = "x"
        elif office in outside:
            sign = "-"
        else:
            sign = ""
        yield sign + "*" * (office in leaders) or "o"


def _cut_off(scenario, offices, active, down):
    graph = nx.Graph()
    graph.add_nodes_from(offices)
    is_mesh = scenario.network.topology == "mesh"
    graph.add_edges_from(
        combinations(offices, 2) if is_mesh else ((link.first, link.second) for link in scenario.network.links)
    )
    faults = {fault.id: fault.what for fault in scenario.faults}
    for began in active:
        details = faults[began.fault]
        if isinstance(details, Partition) and not details.every_us:
            graph.remove_edges_from(list_cut_links(details, began.targets, offices))
        elif isinstance(details, Broker) and details.state == "down":
            graph.clear_edges()
    groups = nx.connected_components(graph if is_mesh else graph.subgraph(set(offices) - down))
    small_groups = (group for group in groups if 2 * len(group | nx.node_boundary(graph, group)) <= len(offices))
    return set().union(*small_groups)


def _outside(ledger, moment):
    outside = set(ledger.scenario.governance.constitution.observers)
    decisions = {event.motion: event for event in _events_until(ledger, moment, DecisionEnacted) if not event.obstacle}
    for decision in decisions.values():
        if decision.kind == "admit-office":
            outside.discard(decision.concerns)
        elif decision.kind == "expel-office":
            outside.add(decision.concerns)
    return outside


def _leaders(ledger, moment):
    """Of each branch of the ledger: the last office chosen for its highest round, unless it has given up or stopped."""
    kinds = (LeaderChosen, SteppedDown, OfficeStopped, OfficeHalted, OfficePaused, OfficeResumed, Refounded)
    branch_of, chosen, has_left, paused = {}, {}, set(), set()
    for event in _events_until(ledger, moment, *kinds):
        branch = branch_of.get(event.office, "")
        if isinstance(event, Refounded):
            branch_of[event.office] = event.step
        elif isinstance(event, LeaderChosen):
            if branch not in chosen or event.round >= chosen[branch].round:
                chosen[branch] = event
                has_left.discard(branch)
        elif isinstance(event, OfficePaused):
            paused.add(event.office)
        elif isinstance(event, OfficeResumed):
            paused.discard(event.office)
        else:
            paused.discard(event.office)
            if branch in chosen and chosen[branch].office == event.office:
                has_left.add(branch)
    return {event.office for branch, event in chosen.items() if branch not in has_left} - paused


def _agrees_soon(ledger, row):
    """True if, at the row's time or in the 5 s that it may cover, two or more copies end in the block that it names."""
    height = int(re.search(r"at block ([\d,]+)", row.text.en)[1].replace(",", ""))
    everybody = re.search(r"all (\d+) copies", row.text.en)
    needed = int(everybody[1]) if everybody else 2
    heads = {}
    for at, event in ledger.trace.only(BlockCommitted, OfficeStarted):
        if at > row.at_us + 5 * SECOND:
            break
        if at > row.at_us and _count_equal(heads, height) >= needed:
            return True
        heads[event.office] = (event.height, event.block if isinstance(event, BlockCommitted) else event.head)
    return _count_equal(heads, height) >= needed


def _count_equal(heads, height):
    at_height = [head for head in heads.values() if head[0] == height]
    return max(map(at_height.count, at_height), default=0)
