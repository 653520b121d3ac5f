"""Builds the export tables of one run: requests, events, time series, offices, votes, decisions and expectations.

They are projections of the summary and of `RunFacts`, which indexes the run's events. Each `_..._COLUMNS` documents a
table for its readers; a column of the kind `whole` holds integers.
"""

from collections import deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Final

import msgspec

from ipchain.analysis.metrics.requests import RequestTimeline
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import Requested
from ipchain.report.figure_columns import move_new_metrics_last, sort_metric_columns
from ipchain.report.office_tables import build_offices_table, build_series_table
from ipchain.report.register_tables import REGISTER_TABLE_BUILDERS
from ipchain.report.request_counts import LOWER_BOUNDS_COLUMN, REQUEST_COLUMNS, list_request_values
from ipchain.report.summary import Summary, mentions_assumed_law
from ipchain.report.tables import Column, Table, Value, mark_assumed_law, merge_ledger_tables
from ipchain.rights.records.receipt import name_outcome
from ipchain.scenario.sections.steps import VERBS_WITHOUT_ENTRY
from ipchain.simulator.facts.records import Ballot, FaultSpan, Motion
from ipchain.simulator.facts.run_facts import RunFacts

_VOTE_COLUMNS = (
    Column("proposal", "text", "the motion: the id of the step that proposed it"),
    Column("office", "text", "who voted"),
    Column("ballot", "text", "yes, no or abstain; empty: refused"),
    Column("weight", "whole", "votes of the office over all chambers"),
    Column("outcome", "text", "taken, or refused"),
    Column("reason", "text", "code of the refusal"),
    Column("height", "whole", "block height"),
    Column("at_us", "whole", "when the first honest office had executed it"),
)
_DECISION_COLUMNS = (
    Column("proposal", "text", "the motion: the id of the step that proposed it"),
    Column("kind", "text", "what is decided"),
    Column("proposer", "text", "the office that proposed it"),
    Column("concerns", "text", "the office, rule, version or entry it is about"),
    Column("opened_us", "whole", "ledger time at which it was open"),
    Column("closes_us", "whole", "ledger time from which ballots are late"),
    Column("outcome", "text", "adopted, rejected or lapsed; empty: open at the end"),
    Column("decided_us", "whole", "ledger time of the decision"),
    Column("early", "yes-no", "certain before its time was over"),
    Column("ended", "text", "by ballots, or by time"),
    Column("yes", "whole", "votes for it"),
    Column("no", "whole", "votes against it"),
    Column("abstain", "whole", "votes that abstained"),
    Column("entitled", "whole", "votes that could have been cast"),
    Column("in_force_from", "whole", "height from which it is in force"),
)


def build_votes_table(run: RunFacts) -> Table:
    """Build a table with one row for each ballot, accepted or refused, in ledger order."""
    weights_by_motion = {name: dict(motion.opened.entitled) for name, motion in run.motions.by_id.items()}

    def build_row(ballot: Ballot) -> tuple[Value, ...]:
        weight = weights_by_motion.get(ballot.motion, {}).get(ballot.voter, 0)
        outcome = "taken" if ballot.choice else "refused"
        return ballot.motion, ballot.voter, ballot.choice, weight, outcome, ballot.reason, ballot.height, ballot.at_us

    return Table("votes", "ballot", _VOTE_COLUMNS, tuple(map(build_row, run.motions.ballots)))


def build_decisions_table(run: RunFacts) -> Table:
    """Build a table with one row for each motion that was opened, in ledger order."""
    return Table(
        "decisions", "decision", _DECISION_COLUMNS, tuple(map(_build_decision_row, run.motions.by_id.values()))
    )


def _build_decision_row(motion: Motion) -> tuple[Value, ...]:
    opened = motion.opened
    decided = motion.decided
    choices = motion.choices

    proposal = (opened.motion, opened.kind, opened.proposer, opened.concerns, opened.opened_at, opened.closes_at)
    result = (decided.outcome, decided.decided_at, decided.early, decided.ended) if decided else ("", None, None, "")
    vote_counts = (
        sum(votes for office, votes in opened.entitled if choices.get(office) == choice)
        for choice in ("yes", "no", "abstain")
    )
    entitled_votes = sum(votes for _, votes in opened.entitled)
    return *proposal, *result, *vote_counts, entitled_votes, motion.in_force_from


TABLES_NEEDING_EVENTS: Final = ("requests", "events", "series", "offices", "votes", "decisions")
"""The tables that cannot be built for a run whose events were not kept."""

_REQUEST_COLUMNS = (
    Column("request", "text", "the step's id, or load/office/number"),
    Column("step", "yes-no", "a step of the scenario, not background load"),
    Column("verb", "text", "register, assign, propose, ..."),
    Column("right", "text", "the right or motion it is about"),
    Column("at_office", "text", "the office it was due at"),
    Column("due_us", "whole", "when it should have been submitted; times count from here"),
    Column("submitted_us", "whole", "when it was"),
    Column("final_us", "whole", "when its own office had executed it; missing: open at the end"),
    Column("final_everywhere_us", "whole", "when every office had; missing: some never did"),
    Column("outcome", "text", "final, refused, pending, ...; empty: open at the end"),
    Column("reason", "text", "code of the refusal"),
    Column("faults", "text", "faults in force when it was due"),
)
_PACKET_COLUMNS = (
    Column("link", "text", "the link that it crosses"),
    Column("sender", "text", "the ledger that sent it"),
    Column("receiver", "text", "the ledger that it is for"),
    Column("number", "whole", "index in the sender's list, from 0"),
    Column("kind", "text", "extension, licence, title, ..."),
    Column("request", "text", "the request whose entry sent it"),
    Column("right", "text", "the right, motion or office it is about"),
    Column("from_office", "text", "the office that sent it"),
    Column("to_office", "text", "the office that judges it; empty: none"),
    Column("sent_us", "whole", "when it was listed"),
    Column("taken_us", "whole", "when the receiver judged it; missing: never"),
    Column("settled_us", "whole", "when the sender entered the answer; missing: never"),
    Column("reason", "text", "code of the refusal"),
    Column("signers", "text", "who signed its proof"),
)
_EVENT_COLUMNS = (
    Column("seq", "whole", "index in the run, from 0"),
    Column("at_us", "whole", "moment of the run"),
    Column("event", "text", "what happened; see 'ipchain schema events'"),
    Column("office", "text", "at which office"),
    Column("peer", "text", "which other office it is about"),
    Column("round", "whole", "term or view"),
    Column("height", "whole", "block height"),
    Column("ref", "text", "request, step, fault or motion"),
    Column("whole", "text", "the event as JSON"),
)
_CHECK_COLUMNS = (
    Column("id", "text", "name of the check"),
    Column("kind", "text", "always, outcome, limit, ..."),
    Column("severity", "text", "must, or should"),
    Column("verdict", "text", "holds, does-not-hold or not-tested"),
    Column("required", "text", "what must be, as a sentence"),
    Column("observed", "text", "what was, as a sentence"),
    Column("checks", "whole", "how often the statement was evaluated"),
    Column("first_bad_us", "whole", "time of the first violation"),
    Column("offices", "text", "the offices the finding is about; empty: all"),
    Column("built_in", "yes-no", "a built-in invariant"),
    Column("line", "whole", "line of the check in the scenario file; 0: built in"),
    Column("gave_up", "yes-no", "a built-in invariant that was not tested, although there was something to check"),
)


def build_run_tables(summary: Summary, run: RunFacts | None) -> tuple[Table, ...]:
    """Build all tables of a run, in the documented order. `run` is None if the events were not kept."""
    tables = _build_unmarked_tables(summary, run)
    return tuple(map(mark_assumed_law, tables)) if mentions_assumed_law(summary.note) else tables


def _build_unmarked_tables(summary: Summary, run: RunFacts | None) -> tuple[Table, ...]:
    if not run:
        return build_runs_table(summary), build_expectations_table(summary)

    builders = (
        build_requests_table,
        build_events_table,
        build_series_table,
        build_offices_table,
        build_votes_table,
        build_decisions_table,
    )
    event_tables = [build_table_across_ledgers(build_table, run) for build_table in builders]
    if run.ledgers:
        event_tables.append(build_packets_table(run))
    register_tables = (
        build_table(run.law.registers.extracts, run.law.registers.party_names)
        for build_table in REGISTER_TABLE_BUILDERS
    )
    return build_runs_table(summary), *event_tables, build_expectations_table(summary), *register_tables


def build_table_across_ledgers(build_table: Callable[[RunFacts], Table], run: RunFacts) -> Table:
    """Build a table with the rows of all ledgers of the run. The events table also has the events between ledgers."""
    if not run.ledgers:
        return build_table(run)
    between_ledgers = {"": run} if build_table is build_events_table else {}
    facts_by_ledger = between_ledgers | run.ledgers
    return merge_ledger_tables({name: build_table(facts) for name, facts in facts_by_ledger.items()})


def build_packets_table(run: RunFacts) -> Table:
    """Build a table with one row for each packet between ledgers, in the order of sending."""
    links = {link.id: link for link in run.scenario.links}
    rows: list[tuple[Value, ...]] = []
    for journey in run.requests.packet_journeys:
        packet = journey.sent
        rows.append(
            (
                packet.link,
                journey.sender,
                links[packet.link].get_peer(journey.sender),
                packet.number,
                packet.kind,
                packet.reference,
                packet.right,
                packet.from_office,
                packet.to_office,
                journey.sent_at,
                journey.received_at,
                journey.settled_at,
                journey.reason or journey.settled_as,
                " ".join(journey.signers),
            )
        )
    return Table("packets", "packet", _PACKET_COLUMNS, tuple(rows))


def build_runs_table(summary: Summary) -> Table:
    """Build a table with a single row: the run, its verdict and all metrics."""
    run_inputs = summary.made_from
    metrics = {
        f"{metric.name}.{stat}": (float(value), f"{stat} in {metric.unit}: {metric.definition}")
        for metric in summary.metrics
        for stat, value in metric.stats.items()
    }
    metrics = {name: metrics[name] for name in sort_metric_columns(metrics)}

    columns = (
        Column("scenario", "text", "name of the scenario"),
        *(Column(axis, "text", "variant of this axis") for axis in run_inputs.cell),
        Column("seed", "whole", "the random seed"),
        Column("verdict", "text", "over everything that must hold"),
        Column("ended", "text", "completed, or why the run is only partly there"),
        Column("ended_at_us", "whole", "simulated moment of its end"),
        Column("trace_sha256", "text", "over all events of the run, in order"),
        *(Column(name, "number", meaning) for name, (_, meaning) in metrics.items()),
        *REQUEST_COLUMNS,
        LOWER_BOUNDS_COLUMN,
    )
    row: tuple[Value, ...] = (
        run_inputs.scenario,
        *run_inputs.cell.values(),
        run_inputs.seed,
        summary.verdict,
        summary.ended,
        summary.ended_at_us,
        summary.trace_sha256,
        *(value for value, _ in metrics.values()),
        *list_request_values(summary.requests),
        " ".join(f"{metric.name}.{stat}" for metric in summary.metrics for stat in metric.lower_bounds),
    )
    return move_new_metrics_last(Table("runs", "run", columns, (row,)))


def build_requests_table(run: RunFacts) -> Table:
    """Build a table with one row for each request of a step or of background load, in the order of submission."""
    submitted: dict[tuple[OfficeId, str], tuple[Micros, Requested]] = {}
    for now, event in run.events.select(Requested):
        submitted.setdefault((event.office, event.request), (now, event))
    ledger_requests = [key for key, (_, event) in submitted.items() if event.verb not in VERBS_WITHOUT_ENTRY]
    timings = dict(zip(ledger_requests, run.requests.timings, strict=True))
    faults_by_moment = _format_active_faults(run.faults.spans, (event.due for _, event in submitted.values()))

    rows: list[tuple[Value, ...]] = []
    for key, (now, event) in submitted.items():
        result = _find_request_result(run, event, timings.get(key))
        faults = faults_by_moment[event.due]
        rows.append((event.request, event.step, event.verb, event.right, event.office, event.due, now, *result, faults))
    return Table("requests", "request", _REQUEST_COLUMNS, tuple(rows))


def _find_request_result(run: RunFacts, event: Requested, timing: RequestTimeline | None) -> tuple[Value, ...]:
    """Return the columns `final_us` to `reason`. A request that needs no ledger entry has no `timing`."""
    step = run.requests.step_results.get(event.request)
    if timing is None:
        return (None, None, "", "") if step is None else (step.decided_us, None, step.outcome, step.reason)

    times = (timing.decided_at, timing.last_executed_at)
    if execution := run.requests.executions_at_signer.get((event.office, event.request)):
        _, entry = execution
        return *times, name_outcome(entry.outcome, entry.reason), entry.reason
    if timing.decided_at is not None and step is not None:  # decided without an entry
        return *times, timing.outcome, step.reason
    return *times, "", ""


def _format_active_faults(spans: Sequence[FaultSpan], moments: Iterable[Micros]) -> dict[Micros, str]:
    """Join the IDs of the faults that are active at each moment. `spans` must be sorted by their start."""
    later_spans = deque(spans)
    active_spans: list[FaultSpan] = []
    faults_by_moment = {}
    for moment in sorted(moments):
        while later_spans and later_spans[0].from_us <= moment:
            active_spans.append(later_spans.popleft())
        active_spans = [span for span in active_spans if span.is_active_at(moment)]
        faults_by_moment[moment] = " ".join([span.fault.id for span in active_spans])
    return faults_by_moment


def build_events_table(run: RunFacts) -> Table:
    """Build a table with one row for each event, in order: the common fields, and the complete event as JSON."""
    encode = msgspec.json.Encoder().encode
    rows: list[tuple[Value, ...]] = []
    for seq, (now, event) in enumerate(run.trace):
        fields: Mapping[str, object] = msgspec.structs.asdict(event)
        rows.append(
            (
                seq,
                now,
                type(event).__name__,
                _find_text_field(fields, "office", "sender", "signer"),
                _find_text_field(fields, "peer", "receiver", "against", "leader", "proposer", "voter"),
                _get_int_field(fields, "round"),
                _get_int_field(fields, "height"),
                _find_text_field(fields, "request", "step", "reference", "fault", "motion"),
                encode(event).decode(),
            )
        )
    return Table("events", "event", _EVENT_COLUMNS, tuple(rows))


def build_expectations_table(summary: Summary) -> Table:
    """Build a table with one row for each check of the run."""
    rows = tuple(
        (
            check.id,
            check.kind,
            check.severity,
            check.verdict,
            check.required,
            check.observed,
            check.checks,
            check.first_bad_us,
            " ".join(check.offices),
            check.built_in,
            check.line,
            check.gave_up,
        )
        for check in summary.checks
    )
    return Table("expectations", "check x run", _CHECK_COLUMNS, rows)


def _find_text_field(fields: Mapping[str, object], *names: str) -> str:
    """Return the first of these fields that holds a string, or "" if none does."""
    return next((str(fields[name]) for name in names if isinstance(fields.get(name), str)), "")


def _get_int_field(fields: Mapping[str, object], name: str) -> int | None:
    value = fields.get(name)
    return value if isinstance(value, int) else None
