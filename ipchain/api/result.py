"""The result of a run: verdict, tables and page. Tables are computed on first use.

r = ipchain.run("cable-cut", seed=42)
r.answer, r.verdict, r.expectations, r.metrics["time_to_final"].p95, r.right("aurora-mark").history
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Final, Literal, overload

import msgspec
from markupsafe import Markup, escape
from msgspec.structs import replace

from ipchain.answers.asking import Offers, answer_to, kind_of, offers_of, question_from
from ipchain.answers.causes import Causes, causes_of
from ipchain.answers.model import Answer, Asked, Rerun
from ipchain.answers.what_changed import WhatChanged
from ipchain.answers.what_changed import what_changed as changed_answers
from ipchain.api.arguments import need_matplotlib, one_of
from ipchain.api.errors import DoesNotHold
from ipchain.api.governance import Governance
from ipchain.api.ledger import Ledger
from ipchain.api.metrics import Metrics
from ipchain.api.moment import Moment, seat_of, seats_of
from ipchain.api.notebook_html import rendered
from ipchain.api.right import Right, right_of
from ipchain.api.scenario import Scenario
from ipchain.api.table import Table
from ipchain.checkers.verdict import Finding, Verdict
from ipchain.diagram.model import Diagram
from ipchain.errors import ComputerError, UsageError
from ipchain.experiment import runner
from ipchain.experiment.explanation import explanation
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.runner import Ended, Signatures
from ipchain.metrics.metric import Measurement
from ipchain.names import Micros, OfficeId
from ipchain.office.messages import BlockRecord
from ipchain.office.state import SharedExecutions
from ipchain.report import office_tables, run_tables, tables
from ipchain.report.data.ledgers import collect_ledgers_data
from ipchain.report.data.run import RunData, collect_run_data
from ipchain.report.data.stored import StoredFacts
from ipchain.report.data.story import Story, gather_story
from ipchain.report.folder import point_latest, ready
from ipchain.report.markdown import ENDED, VERDICTS, answer_lines, expected, headword, how_many_hold
from ipchain.report.page.ledgers import ledgers_page
from ipchain.report.page.render import page
from ipchain.report.page.scorecard import STREAMS, name_of, value_of
from ipchain.report.page.sections import Reader
from ipchain.report.page.story import MOST_CAPTIONS, outcome_of
from ipchain.report.page.words import Localizer
from ipchain.report.page.writer import SectionLocalizer
from ipchain.report.provenance import Invocation, Provenance, provenance, reproduce_run
from ipchain.report.run_files import file_run
from ipchain.report.summary import WORDS, CheckWord, Judged, Summary, made_from, summarise
from ipchain.report.tables import Column, Value
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.sentences.catalogue import Language, language_of, or_english
from ipchain.sentences.visible_text import escape_controls
from ipchain.trace import Trace

if TYPE_CHECKING:
    from matplotlib.figure import Figure


class Page:
    """A self-contained HTML page that makes no network requests."""

    __slots__ = ("_content", "_language")

    def __init__(self, content: bytes, language: Language) -> None:
        self._content = content
        self._language = language

    @property
    def html(self) -> str:
        """The whole page."""
        return self._content.decode()

    @property
    def lang(self) -> Language:
        """The language it is written in."""
        return self._language

    def save(self, path: str | Path) -> Path:
        """Write the page and return its path. Raises ComputerError."""
        where = Path(path)
        try:
            where.write_bytes(self._content)
        except OSError as error:
            raise ComputerError(f"cannot write {where}: {error.strerror or type(error).__name__}") from error
        return where

    def __dir__(self) -> list[str]:
        return ["html", "lang", "save"]

    def __repr__(self) -> str:
        return f"Page({self._language}, {len(self._content) / 1000:.0f} kB)"

    def _repr_html_(self) -> Markup:
        # The sandbox blocks the page's script, which reading does not need. The page must arrive byte for byte, because
        # its content security policy allows the style by hash.
        return rendered("page.html.j2", html=escape(self.html))


_COLUMNS: Final = (
    Column("stream", "text", "regulation, governance, technical-standards or use-cases"),
    Column("indicator", "text", "its short name"),
    Column("says", "text", "what it asks"),
    Column("value", "text", "what the run shows"),
    Column("target", "text", "what is aimed at; a target of this project"),
    Column("result", "text", "met, partly, not-met or not-measured"),
    Column("evidence", "text", "the section of the page that shows more"),
)


def scorecard_table(dossier: RunData) -> Table:
    """One row for each indicator, by stream, in the order of the page."""
    return Table(_scorecard(dossier))


def _scorecard(data: RunData) -> tables.Table:
    return tables.Table("scorecard", "indicator x run", _COLUMNS, tuple(_rows(data)))


def _rows(data: RunData) -> Iterator[tuple[Value, ...]]:
    say = SectionLocalizer("en", "scorecard")
    for one in sorted(data.scorecard, key=lambda one: STREAMS.index(one.stream)):
        # Non-breaking spaces would hinder searches in a table.
        value = value_of(one, say).replace("\N{NO-BREAK SPACE}", " ")
        name = f"{one.id}:{one.of}" if one.of else one.id
        yield one.stream, name, name_of(one, say), value, say(f"{one.id}-target"), one.word, one.evidence


def assert_that(summary: Summary, reproduce: str) -> None:
    """Raise DoesNotHold with what does not hold or was not tested, unless the run holds as a whole."""
    if summary.verdict != "holds":
        raise DoesNotHold("\n".join(_failing(summary, reproduce)))


def result_shown(story: Story | None, summary: Summary) -> Markup:
    """The verdict, the checks and, of one ledger, a small timeline."""
    told = [check for check in summary.checks if not check.built_in or check.needs_attention]
    end = max(1, summary.ended_at_us)
    steps = [(step.due_us, step) for step in (story.steps if story else ())[:MOST_CAPTIONS] if step.due_us is not None]
    faults = [(fault.began_us, fault) for fault in (story.faults if story else ()) if fault.began_us is not None]
    return rendered(
        "result.html.j2",
        summary=summary,
        answer=list(answer_lines(summary)),
        verdict=headword(summary),
        counts=expected(summary),
        ended=ENDED.get(summary.ended, ""),
        checks=[(VERDICTS[check.verdict], check) for check in told],
        silent=len(summary.checks) - len(told),
        steps=[(100 * due / end, outcome_of(step.outcome)[1]) for due, step in steps],
        faults=[(100 * at / end, 100 * ((fault.ended_us or end) - at) / end, fault.say.en) for at, fault in faults],
        end=Localizer("en").time(end),
        simulated=summary.note,
    )


def _failing(summary: Summary, reproduce: str) -> Iterator[str]:
    origin = summary.made_from
    yield from answer_lines(summary)
    said = f"{VERDICTS[summary.verdict]}: {how_many_hold(summary)}."
    yield escape_controls(f"{origin.scenario}, seed {origin.seed}: {said}")
    if summary.ended in ENDED:
        yield ENDED[summary.ended]
    for check in summary.checks:
        if check.needs_attention:
            yield from _check(check)
    yield escape_controls(f"Reproduce: {reproduce}")


def _check(check: Judged) -> Iterator[str]:
    wish = " (should)" if check.severity == "should" else ""
    line = f" (line {check.line})" if check.line else ""
    yield escape_controls(f"  {VERDICTS[check.verdict]}{wish}  {check.id}: {check.observed}{line}")
    yield escape_controls(f"    required: {check.required}")


def _call(kind: str, value: str, slots: dict[str, str], but_for: tuple[str, ...]) -> str:
    named = {**slots, **({"but_for": [*but_for]} if but_for else {})}
    words = (*map(repr, filter(None, (kind, value))), *(f"{key}={one!r}" for key, one in named.items()))
    return f"r.ask({', '.join(words)})"


_NAMES: Final = (
    "answer",
    "ask",
    *("assert_holds", "at", "decisions", "ended", "ended_at_us", "events", "expectations", "governance"),
    *(
        "ledger",
        "metrics",
        "offices",
        "ok",
        "parts",
        "path",
        "plot",
        "provenance",
        "report",
        "requests",
        "right",
        "save",
        "scenario",
    ),
    *("scenario_hash", "scorecard", "seed", "series", "trace", "trace_hash", "verdict", "verdicts", "votes"),
)


class Result:
    """The result of a run. It is immutable except for `path`, which `save` sets."""

    def __init__(self, played: runner.Result, making: Invocation, *, allow_large: bool = False) -> None:
        self._played = played
        self._making = making
        self._allow_large = allow_large
        self._path: Path | None = None
        self._executions = SharedExecutions()

    @property
    def answer(self) -> Answer:
        """What happened, as one or two sentences: `print(r.answer)`, `r.answer.text("zh")`, `r.answer.register`."""
        assert self._summary.answer is not None
        return self._summary.answer

    @overload
    def ask(self, kind: str = "", /) -> Offers: ...

    @overload
    def ask(
        self,
        kind: str,
        value: str | None = None,
        /,
        *,
        but_for: str | Sequence[str] = (),
        why: bool = False,
        **slots: str | date | None,
    ) -> Asked: ...

    def ask(
        self,
        kind: str = "",
        value: str | None = None,
        /,
        *,
        but_for: str | Sequence[str] = (),
        why: bool = False,
        **slots: str | date | None,
    ) -> Asked | Offers:
        """Put a question to the run: `r.ask("status", "nova", at_office="JP", as_of="2046-03-01")`.

        The answer has `value`, `answer`, `because`, `steps` and `but_for`. Each change in `but_for` is played, and
        `why` searches for others. `r.ask()` lists the questions that this run can answer, and `r.ask("owner")` those
        of one kind. Raises UsageError.
        """
        if self._played.scenario.part_of is not None:
            raise UsageError("this is one of several ledgers; ask the whole run")
        if value is None and not (slots or but_for or why):
            return offers_of(self._facts, _call, kind and kind_of(str(kind)))
        changes = but_for if isinstance(but_for, list | tuple) else [str(but_for)]
        question = question_from(self._played.scenario, kind_of(str(kind)), value, slots, changes)
        return answer_to(self._facts, question, searches=why)

    # ---- did it hold -----------------------------------------------------------------------------

    @property
    def verdict(self) -> CheckWord:
        """`holds`, `does-not-hold` or `not-tested`: over everything that must hold."""
        return WORDS[self._played.finding]

    @property
    def finding(self) -> Finding:
        """The verdict as a value."""
        return self._played.finding

    @property
    def ok(self) -> bool:
        """True only when everything that must hold was tested and holds."""
        return self._played.ok

    @property
    def verdicts(self) -> tuple[Verdict, ...]:
        """The verdict on every single check, with its evidence."""
        return self._played.verdicts

    @property
    def ended(self) -> Ended:
        """`completed`, or why the run is only partly there."""
        return self._played.ended

    @property
    def ended_at_us(self) -> Micros:
        """The simulated moment of the end."""
        return self._played.ended_at_us

    def assert_holds(self) -> None:
        """Raise DoesNotHold with the sentences of the report, unless the run holds. Its note is the diagram."""
        try:
            assert_that(self._summary, self.reproduce)
        except DoesNotHold as error:
            if self._diagram is not None:
                error.add_note(self._diagram.text())
            raise

    # ---- which run it is ---------------------------------------------------------------------------

    @property
    def scenario(self) -> Scenario:
        """The scenario as it was played, with its seed."""
        return Scenario(self._played.scenario, allow_large=self._allow_large)

    @property
    def seed(self) -> int:
        """The random seed."""
        return self._played.seed

    @property
    def trace_hash(self) -> str:
        """SHA-256 over all events in order, in hexadecimal: same run, same hash, on every machine."""
        return self._played.digest

    @property
    def digest(self) -> str:
        """The same as `trace_hash`."""
        return self._played.digest

    @property
    def scenario_hash(self) -> str:
        """SHA-256 of the scenario file as given, in hexadecimal."""
        return self._summary.made_from.scenario_sha256

    @property
    def provenance(self) -> Provenance:
        """Where, when and with what it was made. The hashes of files are in the folder of a saved run."""
        scenario = self._played.scenario
        written = provenance(
            self._making,
            scenario_path=scenario.path,
            seed=self.seed,
            trace_sha256=self.trace_hash,
            files_sha256={},
        )
        return msgspec.json.decode(written, type=Provenance)

    @property
    def reproduce(self) -> str:
        """The command that makes this run again. Plugins that Python handed over are only in its saved folder."""
        scenario = self._played.scenario
        where = str(self._path) if self._path and scenario.code.handed else scenario.path
        again = reproduce_run(self._summary, where)
        return f"{again} --allow-large" if self._allow_large else again

    @property
    def signatures(self) -> Signatures:
        """Whether signatures were ideal or real."""
        return self._played.signatures

    # ---- what it shows -----------------------------------------------------------------------------

    @property
    def trace(self) -> Trace:
        """Every event, in order."""
        return self._played.trace

    @property
    def measurements(self) -> tuple[Measurement, ...]:
        """Every metric as exact fractions; `metrics` has the same for reading."""
        return self._played.measurements

    @property
    def ledgers(self) -> Mapping[OfficeId, tuple[BlockRecord, ...]]:
        """Every office's own copy of the ledger. One that sits on several has a copy of each, as in `west/EM`."""
        return {OfficeId(name): part.ledgers[office] for name, (part, office) in seats_of(self._played).items()}

    @cached_property
    def parts(self) -> Mapping[str, "Result"]:
        """The result of each of several ledgers, by name; empty for one ledger."""
        parts = self._played.parts
        return {name: Result(part, self._making, allow_large=self._allow_large) for name, part in parts.items()}

    @property
    def _one(self) -> runner.Result:
        """The run, for what only a single ledger has. Raises UsageError for several."""
        if self._played.parts:
            names = " or ".join(f"parts[{name!r}]" for name in self._played.parts)
            raise UsageError(f"this run has several ledgers; ask one of them: {names}")
        return self._played

    @cached_property
    def metrics(self) -> Metrics:
        """The figures of the run: `metrics["time_to_final"].p95`."""
        return Metrics(self._played.measurements)

    @cached_property
    def expectations(self) -> Table:
        """One row for each check: what was required, what was observed."""
        return Table(run_tables.expectations_table(self._summary))

    @cached_property
    def requests(self) -> Table:
        """One row for each request, of steps and of the background load."""
        return Table(run_tables.on_every_ledger(run_tables.requests_table, self._facts))

    @cached_property
    def events(self) -> Table:
        """One row for each event of the trace."""
        return Table(run_tables.events_table(self._facts))

    @cached_property
    def offices(self) -> Table:
        """One row for each office: its votes and power, what it did, what was done to it."""
        return Table(run_tables.on_every_ledger(office_tables.offices_table, self._facts))

    @cached_property
    def series(self) -> Table:
        """One row for each office and second: lag, backlog, submitted, final, messages, leader."""
        return Table(run_tables.on_every_ledger(office_tables.series_table, self._facts))

    @cached_property
    def votes(self) -> Table:
        """One row for each ballot."""
        return Table(run_tables.on_every_ledger(run_tables.votes_table, self._facts))

    @cached_property
    def decisions(self) -> Table:
        """One row for each motion and what became of it."""
        return Table(run_tables.on_every_ledger(run_tables.decisions_table, self._facts))

    @cached_property
    def scorecard(self) -> Table:
        """One row for each indicator of the four streams; no total and no ranking."""
        if parts := self._facts.parts:
            origin = self._summary.made_from
            data = {
                name: collect_run_data(part.result, summarise(part.result, origin, None, part), run=part)
                for name, part in parts.items()
            }
            return Table(tables.of_ledgers({name: _scorecard(one) for name, one in data.items()}))
        return scorecard_table(self._run_data)

    @cached_property
    def governance(self) -> Governance:
        """Who has how much power, and who can block alone."""
        shown = self._run_data.power
        assert shown is not None
        return Governance(self._played.scenario.governance.model, shown)

    def right(self, name: str) -> Right:
        """The history and final state of one right of the scenario. Raises NoSuchName."""
        return right_of(self._played, self._story, name)

    def ledger(self, office: str) -> Ledger:
        """One office's own copy of the ledger at the end. Raises NoSuchName."""
        part, code = seat_of(self._played, office)
        return Ledger(code, part.ledgers[code], part.trace.compact)

    def at(self, moment: str | int) -> Moment:
        """The run at one of its moments: text with a unit (`"2 min 31 s"`), or whole microseconds.

        Raises UsageError for a moment that the run does not have.
        """
        return Moment(self._played, moment, self._executions)

    # ---- what people read of it --------------------------------------------------------------------

    def report(self, lang: str = "", *, reader: Reader = "member") -> Page:
        """The page of the run, in `en` or `zh`; without a language, in the scenario's. Raises UsageError.

        `reader` is `member`, `researcher` or `engineer`.
        Nothing is written: `r.report().save("cable-cut.html")` does that.
        """
        if self._played.parts:
            language = language_of(lang) if lang else or_english(self._played.scenario.language)
            data = collect_ledgers_data(self._facts, self._summary, language, self._diagram)
            return Page(ledgers_page(data, language, reader, None), language)
        language = language_of(lang) if lang else self._run_data.language
        return Page(page(replace(self._run_data, diagram=self._diagram), language, reader), language)

    def plot(self, kind: Literal["timeline", "distribution"] = "timeline", *, by: str | None = None) -> "Figure":
        """Plot each request's time to final: over the run, with its faults, or as a distribution.

        `by` is a column of `requests`, such as `verb`, or "" for one series. Raises UsageError, and ComputerError
        without Matplotlib.
        """
        need_matplotlib()
        from ipchain.api.plots.of_run import plot_run  # noqa: PLC0415 - an optional dependency

        requests, end = self.requests, self.ended_at_us
        faults = [(one.from_us, one.until_us) for one in self._facts.faults]
        return plot_run(requests, faults, end, one_of(kind, "kind", ("timeline", "distribution")), by)

    @property
    def path(self) -> Path | None:
        """The folder of the run, once it is saved."""
        return self._path

    def save(self, runs: str | Path = "runs", *, lang: str = "") -> Path:
        """Write the run's folder below `runs` atomically, and return it.

        An identical run is replaced; a different one of the same name is kept. `lang` is the language of the page.
        Raises ComputerError.
        """
        if self._played.scenario.part_of is not None:
            raise UsageError("this is one of several ledgers; save the whole run, whose folder has them all")
        below = Path(runs)
        ready(below)
        language = language_of(lang) if lang else None
        filed = file_run(self._played, below, self._making, keep_trace=True, language=language, causes=self._causes)
        point_latest(below, filed.folder.name)
        self._path = filed.folder
        return filed.folder

    # ---- made once ---------------------------------------------------------------------------------

    @cached_property
    def _summary(self) -> Summary:
        return summarise(
            self._played,
            made_from(self._played, dump_resolved_yaml(self._played.scenario).encode()),
            None,
            self._facts,
            self._causes,
        )

    @cached_property
    def _causes(self) -> Causes:
        return causes_of(self._facts)

    @cached_property
    def _facts(self) -> RunFacts:
        return RunFacts(self._played)

    @cached_property
    def _diagram(self) -> Diagram | None:
        return explanation(self._played)

    @cached_property
    def _story(self) -> Story:
        return gather_story(self._facts, self._summary)

    @cached_property
    def _run_data(self) -> RunData:
        return collect_run_data(self._one, self._summary, run=self._facts)

    # ---- how it shows itself -----------------------------------------------------------------------

    def __repr__(self) -> str:
        failed = "" if self.answer.register == "whole" else f", register {self.answer.register}"
        return f"Result({self._played.scenario.name}, seed {self.seed}: {self.finding.value}, {self.ended}{failed})"

    def _repr_html_(self) -> Markup:
        return result_shown(None if self._played.parts else self._run_data.story, self._summary)

    def __dir__(self) -> list[str]:
        return sorted(_NAMES)


def explain(result: Result, check: str = "") -> Diagram | None:
    """The messages that led to the run's first violation, or to that of this check; None if no messages explain it.

    Print the diagram, or read its `rows`. Raises UsageError for an unknown check.
    """
    if check:
        one_of(check, "check", tuple(verdict.id for verdict in result.verdicts))
    return explanation(result._played, check) if check else result._diagram  # noqa: SLF001 - beside its class


def what_changed(before: Result | str | Path, after: Result | str | Path) -> WhatChanged:
    """The answers that differ, the most important first. Print it, or read `changed`, `new`, `gone` and `same`.

    Each run is a result or the folder of a stored run. One that was stored without its events is played again;
    `reruns` says so if another build made it and the new run differs. Raises UsageError.
    """
    facts_before, rerun_before = _read_facts(before)
    facts_after, rerun_after = _read_facts(after)
    reruns = tuple(filter(None, (rerun_before, rerun_after)))
    return replace(changed_answers(facts_before, facts_after), reruns=reruns)


def _read_facts(run: Result | str | Path) -> tuple[RunFacts, Rerun | None]:
    if not isinstance(run, str | Path):
        return facts_of(run), None
    stored = StoredFacts(Path(run))
    return stored.facts(), stored.rerun


def facts_of(run: object) -> RunFacts:
    """The reading of a result or a stored run, without its summary. Raises UsageError."""
    if isinstance(run, str | Path):
        return StoredFacts(Path(run)).facts()
    if not isinstance(run, Result):
        raise UsageError(f"name the result of ipchain.run, or the folder of a run; a {type(run).__name__} is neither")
    facts = run._facts  # noqa: SLF001 - beside its class
    if facts.scenario.part_of is not None:
        raise UsageError("this is one of several ledgers; compare the whole runs")
    return facts


def reading_of(result: Result) -> tuple[Summary, RunFacts]:
    """What the other writers of this package ask of a result."""
    return result._summary, result._facts  # noqa: SLF001 - beside its class, which shows users only their names
