"""The tables of one run: requests, events, a series by office and second, offices, votes, decisions, expectations.

They are projections of the summary and of `RunFacts`.
"""

from collections.abc import Callable, Mapping
from typing import Final

import msgspec

from ipchain.experiment.facts.run_facts import Ballot, Motion, RunFacts
from ipchain.names import Micros, OfficeId
from ipchain.report.data.stored import stored_facts
from ipchain.report.figure_columns import new_ones_last
from ipchain.report.office_tables import offices_table, series_table
from ipchain.report.register_tables import REGISTER_TABLES
from ipchain.report.run_folder import SavedRun
from ipchain.report.summary import Summary
from ipchain.report.tables import Column, Table, Value, of_ledgers
from ipchain.scenario.sections.steps import ENTERS_NOTHING
from ipchain.trace import (
    Requested,
)

_VOTE = (
    Column("proposal", "text", "the motion: the id of the step that proposed it"),
    Column("office", "text", "who voted"),
    Column("ballot", "text", "yes, no or abstain; empty: refused"),
    Column("weight", "whole", "votes of the office over all chambers"),
    Column("outcome", "text", "taken, or refused"),
    Column("reason", "text", "code of the refusal"),
    Column("height", "whole", "place on the ledger"),
    Column("at_us", "whole", "when the first honest office had executed it"),
)
_DECISION = (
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


def votes_table(run: RunFacts) -> Table:
    """One row for each ballot, taken or refused, in the order of the ledger."""
    weights = {name: dict(motion.opened.entitled) for name, motion in run.motions.items()}

    def row(one: Ballot) -> tuple[Value, ...]:
        weight, outcome = weights.get(one.motion, {}).get(one.voter, 0), "taken" if one.choice else "refused"
        return one.motion, one.voter, one.choice, weight, outcome, one.reason, one.height, one.at_us

    return Table("votes", "ballot", _VOTE, tuple(map(row, run.ballots)))


def decisions_table(run: RunFacts) -> Table:
    """One row for each motion that was opened, in ledger order."""
    return Table("decisions", "decision", _DECISION, tuple(map(_decision, run.motions.values())))


def _decision(motion: Motion) -> tuple[Value, ...]:
    opened, decided, choices = motion.opened, motion.decided, motion.choices
    result = (decided.outcome, decided.decided_at, decided.early, decided.ended) if decided else ("", None, None, "")
    cast = (
        sum(votes for office, votes in opened.entitled if choices.get(office) == choice)
        for choice in ("yes", "no", "abstain")
    )
    about = (opened.motion, opened.kind, opened.proposer, opened.concerns, opened.opened_at, opened.closes_at)
    return *about, *result, *cast, sum(votes for _, votes in opened.entitled), motion.in_force_from


NEEDS_EVENTS: Final = ("requests", "events", "series", "offices", "votes", "decisions")
"""Tables that a run which kept no events cannot give."""

_REQUEST = (
    Column("request", "text", "the step's id, or load/office/number"),
    Column("step", "yes-no", "a step of the story, not background load"),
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
_PACKET = (
    Column("link", "text", "the link that it crosses"),
    Column("sender", "text", "the ledger that sent it"),
    Column("receiver", "text", "the ledger that it is for"),
    Column("number", "whole", "place on the sender's list, from 0"),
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
_EVENT = (
    Column("seq", "whole", "place in the run, from 0"),
    Column("at_us", "whole", "moment of the run"),
    Column("event", "text", "what happened; see 'ipchain schema events'"),
    Column("office", "text", "at which office"),
    Column("peer", "text", "which other office it is about"),
    Column("round", "whole", "term or view"),
    Column("height", "whole", "place on the ledger"),
    Column("ref", "text", "request, step, fault or motion"),
    Column("whole", "text", "the event as JSON"),
)
_CHECK = (
    Column("id", "text", "name of the check"),
    Column("kind", "text", "always, outcome, limit, ..."),
    Column("severity", "text", "must, or should"),
    Column("verdict", "text", "holds, does-not-hold or not-tested"),
    Column("required", "text", "what must be, as a sentence"),
    Column("observed", "text", "what was, as a sentence"),
    Column("checks", "whole", "how often the statement was evaluated"),
    Column("first_bad_us", "whole", "moment of the first break"),
    Column("offices", "text", "the offices the finding is about; empty: all"),
    Column("built_in", "yes-no", "a built-in guarantee"),
    Column("line", "whole", "line of the check in the scenario file; 0: built in"),
)


def run_tables(told: SavedRun) -> tuple[Table, ...]:
    """Every table this run can give, in the order of the documents; without events, `runs` and `expectations`."""
    return tables_of(told.summary, stored_facts(told))


def tables_of(summary: Summary, run: RunFacts | None) -> tuple[Table, ...]:
    """The same of a run in memory."""
    of_events = (requests_table, events_table, series_table, offices_table, votes_table, decisions_table)
    tables = [on_every_ledger(table, run) for table in of_events if run]
    if run and run.parts:
        tables.append(packets_table(run))
    registers = (table(run.registers.extracts, run.registers.names) for table in REGISTER_TABLES if run)
    return runs_table(summary), *tables, expectations_table(summary), *registers


def on_every_ledger(table: Callable[[RunFacts], Table], run: RunFacts) -> Table:
    """The table of a run. Of several ledgers it has the rows of each, and the events also those between them."""
    between = {"": run} if table is events_table else {}
    return of_ledgers({name: table(one) for name, one in (between | run.parts).items()}) if run.parts else table(run)


def packets_table(run: RunFacts) -> Table:
    """One row for each packet between ledgers, in the order of sending."""
    links = {link.id: link for link in run.scenario.links}
    rows = tuple(
        (
            *(sent.link, one.sender, links[sent.link].peer_of(one.sender), sent.number, sent.kind, sent.reference),
            *(sent.right, sent.from_office, sent.to_office, one.sent_at, one.taken_at, one.settled_at),
            *(one.reason or one.settled_as, " ".join(one.signers)),
        )
        for one in run.journeys
        for sent in (one.sent,)
    )
    return Table("packets", "packet", _PACKET, rows)


def runs_table(summary: Summary) -> Table:
    """One row: the run, its verdict and every figure."""
    origin = summary.made_from
    figures = {
        f"{one.name}.{stat}": (float(value), f"{stat} in {one.unit}: {one.definition}")
        for one in summary.metrics
        for stat, value in one.stats.items()
    }
    figures = {name: figures[name] for name in new_ones_last(figures)}
    columns = (
        Column("scenario", "text", "name of the scenario"),
        *(Column(axis, "text", "variant of this axis") for axis in origin.cell),
        Column("seed", "whole", "the one source of chance"),
        Column("verdict", "text", "over everything that must hold"),
        Column("ended", "text", "completed, or why the run is only partly there"),
        Column("ended_at_us", "whole", "simulated moment of its end"),
        Column("trace_sha256", "text", "over all events of the run, in order"),
        *(Column(name, "number", meaning) for name, (_, meaning) in figures.items()),
    )
    row: tuple[Value, ...] = (
        origin.scenario,
        *origin.cell.values(),
        origin.seed,
        summary.verdict,
        summary.ended,
        summary.ended_at_us,
        summary.trace_sha256,
        *(value for value, _ in figures.values()),
    )
    return Table("runs", "run", columns, (row,))


def requests_table(run: RunFacts) -> Table:
    """One row for each request of a step or of background load, in the order in which they were submitted."""
    submitted: dict[tuple[OfficeId, str], tuple[Micros, Requested]] = {}
    for now, event in run.events(Requested):
        submitted.setdefault((event.office, event.request), (now, event))
    entering = [key for key, (_, event) in submitted.items() if event.verb not in ENTERS_NOTHING]
    timings = dict(zip(entering, run.timings, strict=True))
    rows: list[tuple[Value, ...]] = []
    for key, (now, event) in submitted.items():
        result: tuple[Value, ...] = (None, None, "", "")
        if (timing := timings.get(key)) is not None:
            _, entry = run.at_home.get(key, (None, None))
            result = (timing.decided, timing.everywhere, *((entry.outcome, entry.reason) if entry else ("", "")))
        elif (step := run.results.get(event.request)) is not None:
            result = (step.decided_us, None, step.outcome, step.reason)
        faults = " ".join(one.fault.id for one in run.faults if one.is_on(event.due))
        rows.append((event.request, event.step, event.verb, event.right, event.office, event.due, now, *result, faults))
    return Table("requests", "request", _REQUEST, tuple(rows))


def events_table(run: RunFacts) -> Table:
    """One row for each event, in order: the fields that many have in common, and the whole of it."""
    encode = msgspec.json.Encoder().encode
    rows: list[tuple[Value, ...]] = []
    for seq, (now, event) in enumerate(run.trace):
        fields: Mapping[str, object] = msgspec.structs.asdict(event)
        rows.append(
            (
                seq,
                now,
                type(event).__name__,
                _text(fields, "office", "sender", "signer"),
                _text(fields, "peer", "receiver", "against", "leader", "proposer", "voter"),
                _whole(fields, "round"),
                _whole(fields, "height"),
                _text(fields, "request", "step", "reference", "fault", "motion"),
                encode(event).decode(),
            )
        )
    return Table("events", "event", _EVENT, tuple(rows))


def expectations_table(summary: Summary) -> Table:
    """One row for each check of the run."""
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
        )
        for check in summary.checks
    )
    return Table("expectations", "check x run", _CHECK, rows)


def _text(fields: Mapping[str, object], *names: str) -> str:
    return next((str(fields[name]) for name in names if isinstance(fields.get(name), str)), "")


def _whole(fields: Mapping[str, object], name: str) -> int | None:
    value = fields.get(name)
    return value if isinstance(value, int) else None
