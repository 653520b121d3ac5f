"""The length of a run, and checks that steps, faults and deadlines fit into it.

For a step that waits for another, only the earliest possible time is known before the run.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date, timedelta
from typing import Final

from msgspec import structs

from ipchain.consensus.catalogue import MODELS
from ipchain.governance.electorate import Rule
from ipchain.names import DAY, MINUTE, Micros
from ipchain.rights.calendar import LAST_DAY, add_term
from ipchain.rights.legal_profile import Term
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.figures import format_duration
from ipchain.scenario.reading.parsed import Leaf, ParsedList, ParsedMapping, ProblemReport
from ipchain.scenario.reading.scalars import Moment
from ipchain.scenario.sections.steps import Jump, Step
from ipchain.scenario.sections.steps.ids import with_ids


def latest_start(scenario: Scenario) -> date | None:
    """An upper bound on the legal date that block time 0 stands for; None if block times do not bound dates.

    An office that executes a block cannot know how many jumps came before it, so the bound includes all of them. Only
    Byzantine models have it, because only their members check a block's time against their own clocks.
    """
    if MODELS[scenario.consensus.model].trust != "may lie":
        return None
    jumps = [step.act for step in scenario.whole.steps if isinstance(step.act, Jump)]
    ahead = max([0, *((one.to - scenario.calendar).days for one in jumps if one.to)]) + days_replayed(scenario)
    ahead += sum(_most_days(one.by) for one in jumps if not one.to)
    return scenario.calendar + timedelta(days=min(ahead, (LAST_DAY - scenario.calendar).days))


def days_replayed(scenario: Scenario) -> int:
    """How far the acts that loads replay move the calendar, at most."""
    return max(((load.acts[-1].day - scenario.calendar).days for load in scenario.whole.load if load.acts), default=0)


def _most_days(term: Term) -> int:
    return 366 * term.years + 31 * term.months + term.days


AFTER_THE_LAST: Final[Micros] = 2 * MINUTE
"""Without `duration`, a run continues this long after its last known event."""


def duration_of(top: ParsedMapping) -> Micros:
    """The written length of a run, or the last known moment and two minutes."""
    written = top.get("duration", int)
    if written is not None:
        return written
    holdings = top.block("holdings") or ParsedMapping(top.spot)
    moments = [0, *(one.get("at", int) or 0 for one in holdings.fields.values() if isinstance(one, ParsedMapping))]
    if motions := top.block("motions"):
        moments.append(motions.get("until", int) or 0)
    for section in ("steps", "faults", "load"):
        for item in top.items(section):
            if isinstance(item, ParsedMapping):
                begin = item.get("at", int) or item.get("from", int) or 0
                lasts = item.get("for", int) or _open_for(top, item)
                moments += [
                    begin + lasts,
                    item.get("until", int) or 0,
                    *(leaf.value for leaf in _between(item) if isinstance(leaf.value, int)),
                ]
    return max(moments) + AFTER_THE_LAST


def _between(item: ParsedMapping) -> list[Leaf]:
    """The two moments between which chaos is drawn; none for anything else."""
    inner = item.block("chaos")
    row = inner.fields.get("between") if inner is not None else None
    return [leaf for leaf in row.items if isinstance(leaf, Leaf)] if isinstance(row, ParsedList) else []


def _open_for(top: ParsedMapping, step: ParsedMapping) -> Micros:
    """How long votes can be cast on the motion of a step at most, so that its end is seen; 0 for other steps."""
    details = step.block("propose")
    if details is None:
        return 0
    governance = top.block("governance")
    decisions = governance.block("decisions") if governance else None
    rules = [block for block in (decisions.fields.values() if decisions else ()) if isinstance(block, ParsedMapping)]
    general = (governance.get("open_for", int) if governance else None) or Rule().period_us
    return details.get("open_for", int) or max([general, *(rule.get("open_for", int) or 0 for rule in rules)])


def earliest_moments(steps: tuple[Step, ...]) -> Mapping[str, Micros]:
    """The earliest moment each step can be due; steps that wait for each other in a circle are left out."""
    by_id = {step.id: step for step in steps}
    known: dict[str, Micros] = {}
    seen: set[str] = set()
    for step in steps:
        trail = []
        at: Step | None = step
        while at is not None and at.id not in seen:
            seen.add(at.id)
            trail.append(at)
            at = by_id.get(at.after) if at.after is not None else None
        if at is not None and at.id not in known:
            continue
        moment = known[at.id] if at is not None else 0
        for one in reversed(trail):
            moment = one.at_us if one.at_us is not None else moment
            known[one.id] = moment
    return known


def legal_days(steps: tuple[Step, ...], start: date) -> Mapping[str, date]:
    """The legal date on which each step is due if the steps take no time, in that order."""
    by_id, moments = {step.id: step.act for step in steps}, earliest_moments(steps)
    days: dict[str, date] = {}
    today, passed = start, 0
    for name in sorted(moments, key=moments.__getitem__):
        today, passed = add_term(today, Term(days=moments[name] // DAY - passed)), moments[name] // DAY
        days[name] = today
        if isinstance(act := by_id[name], Jump):
            today = max(today, act.to) if act.to else add_term(today, act.by)
    return days


def with_dated_jumps(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> Scenario:
    """The scenario, where each jump to a day says how far that is. Reports a day that is over by then (E503)."""
    days, blocks = legal_days(scenario.steps, scenario.calendar), dict(with_ids(top.blocks("steps"), "step"))

    def measured(step: Step) -> Step:
        if not isinstance(step.act, Jump) or not (to := step.act.to) or not (today := days.get(step.id)):
            return step
        if to < today:
            said = f"the legal date is {today} by then, and it only moves forward"
            report.add(
                "E503", blocks[step.id].fields["jump"].spot, said, "write a later date, or an earlier 'calendar'"
            )
            return step
        whole = Term(*divmod((to.year - today.year) * 12 + to.month - today.month - (to.day < today.day), 12))
        return structs.replace(step, act=Jump(Term(whole.years, whole.months, (to - add_term(today, whole)).days), to))

    return replace(scenario, steps=tuple(map(measured, scenario.steps)))


def check_times(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Report what ends too late (E501), cannot be over in time (E502) or ends too early (E503), and circles (E505)."""
    if "duration" in top.key_positions and "duration" not in top.fields:
        return
    if scenario.duration_us == 0:
        report.add("E302", top.fields["duration"].spot, "a run lasts longer than nothing", "write '5 min'")
        return
    _inside(top, scenario.duration_us, report)
    _circles(top, scenario, report)
    _within(top, scenario, report)
    _skipping(top, scenario, report)


def _skipping(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Only a built-in protocol is known to do nothing but its heartbeats while it is idle."""
    models = [one.consensus.model for one in scenario.ledgers] or [scenario.consensus.model]
    if scenario.skip_quiet and (unknown := [name for name in models if MODELS[name].heartbeat_us is None]):
        said = f"quiet time can be skipped only under the built-in models; what '{unknown[0]}' does then is unknown"
        report.add("E209", top.position_of("skip_quiet"), said, "take 'skip_quiet' away")


def _inside(top: ParsedMapping, duration_us: Micros, report: ProblemReport) -> None:
    end = f"the run ends at {format_duration(duration_us)}"
    for section in ("steps", "faults", "load"):
        for item in top.items(section):
            if not isinstance(item, ParsedMapping):
                continue
            begin = item.get("at", int) or item.get("from", int) or 0
            for key in ("at", "from", "until"):
                moment = item.get(key, int)
                if moment is not None and moment > duration_us:
                    report.add("E501", item.fields[key].spot, "this happens after the end", end)
            if section == "faults" and item.get("at", int) == duration_us:
                report.add("E501", item.fields["at"].spot, "this fault begins when the run is over", end)
            for leaf in _between(item):
                if isinstance(leaf.value, int) and leaf.value > duration_us:
                    report.add("E501", leaf.spot, "this happens after the end", end)
            until = item.get("until", int)
            if section == "load" and until is not None and until <= begin:
                report.add("E503", item.fields["until"].spot, "the load ends before it begins", "write a later moment")
            lasts = item.get("for", int)
            if lasts is not None and begin <= duration_us < begin + lasts:
                note = f"{end}; write at most '{format_duration(duration_us - begin)}'" if begin < duration_us else end
                report.add(
                    "E501", item.fields["for"].spot, f"this fault ends at {format_duration(begin + lasts)}", note
                )


def _circles(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    sound = earliest_moments(scenario.steps)
    by_line = {item.spot.line: item for item in top.items("steps") if isinstance(item, ParsedMapping)}
    for step in scenario.steps:
        if step.id not in sound and step.after in {other.id for other in scenario.steps}:
            block = by_line[step.line]
            written = block.leaf("after")
            spot = written.spot if written else block.spot
            said = f"the step '{step.id}' waits for '{step.after}', which waits for it"
            report.add("E505", spot, said, "give one of them a moment: 'at: ...'")
            return


def _within(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """`within` counts from the step or from `after`; its end lies inside the run."""
    earliest = earliest_moments(scenario.steps)
    faults = {fault.id: fault for fault in scenario.faults}
    for item in top.items("expect"):
        within = item.get("within", int) if isinstance(item, ParsedMapping) else None
        if within is None or not isinstance(item, ParsedMapping):
            continue
        begin: Micros | None = None
        moment, outcome, entry = item.get("after", Moment), item.block("outcome"), item.block("eventually")
        step = outcome.get("step", str) if outcome else entry.get("entry", str) if entry else None
        if moment is not None and (fault := faults.get(moment.name)) and fault.from_us is not None:
            begin = fault.from_us + (fault.for_us if moment.edge == "ends" else 0)
        elif moment is not None:
            begin = earliest.get(moment.name)
        elif step is not None:
            begin = earliest.get(step)
        if begin is not None and begin <= scenario.duration_us < begin + within:
            said = f"'within' reaches to {format_duration(begin + within)}, past the end"
            report.add(
                "E502", item.fields["within"].spot, said, f"the run ends at {format_duration(scenario.duration_us)}"
            )
