"""`summary.md`: the answer and the verdict for an e-mail, a pull request or the summary of a build."""

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from ipchain.answers.layout import Texts, layout_of
from ipchain.answers.model import Answer, StepLine, as_text
from ipchain.report.document.blocks import (
    AuthorText,
    Block,
    Bullets,
    Code,
    Command,
    Content,
    Details,
    Heading,
    Lines,
    Paragraph,
    Strong,
    Table,
    Verbatim,
)
from ipchain.report.document.markdown import as_markdown
from ipchain.report.measures import MeasureLine, name_topic
from ipchain.report.provenance import reproduce_run
from ipchain.report.summary import SIMULATED, FaultStruck, Judged, Measured, PlayedLive, StepTaken, Summary, VerdictWord
from ipchain.report.timeline.layout import format_for_markdown
from ipchain.sentences.amounts import format_count
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.clauses import answer_clause
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.moments import figure, format_run_time
from ipchain.sentences.reasons import OF_REGISTERS
from ipchain.sentences.sentence import Section
from ipchain.sentences.translation import translated
from ipchain.sentences.visible_text import escape_controls

english: Final = Section("terminal")

VERDICTS: Final[dict[VerdictWord, str]] = {
    "holds": "HOLDS",
    "does-not-hold": "DOES NOT HOLD",
    "not-tested": "NOT TESTED",
    "nothing-to-judge": "NOTHING TO JUDGE",
}

ENDED: Final = {
    "interrupted": english("run-interrupted").text(),
    "budget": english("run-budget").text(),
    "halted": english("run-halted").text(),
    "late": english("run-late").text(),
}

DIFFERENCES: Final = {
    "scenario": "the name of the scenario",
    "seed": "the seed",
    "scenario_sha256": "the scenario file",
    "resolved_sha256": "the defaults, or the data of offices and networks",
    "overrides": "the overrides of the command line",
    "transport": "the transport",
    "signatures": "the kind of signatures",
    "ipchain": "the version of ipchain",
    "code": "the code of ipchain",
    "ended": "how the run ended",
    "trace": "the trace, although everything else is the same: a bug in ipchain",
    "live": "its timing: a live run is never the same twice",
    "inputs": "a file that the scenario names, such as its delay table",
    "unreadable": "everything: this version cannot read that folder",
}
"""What may differ from an earlier run of the same name and seed, in words."""


def sheet(summary: Summary, file: str, language: Language = ENGLISH) -> str:
    """One run as Markdown. `file` is the scenario file's name, and `language` that of the answer."""
    return as_markdown(_run(summary, file, language))


def sheets(runs: Sequence[tuple[Summary, str]], language: Language = ENGLISH) -> str:
    """Several runs as one document: a table first, then the details of every run that failed."""
    if len(runs) == 1:
        return sheet(*runs[0], language)
    return as_markdown(_overview(runs, language)) + "\n"


def differences(what: Iterable[str]) -> str:
    """`differs.what` in words."""
    return ", ".join(DIFFERENCES.get(name, name) for name in what)


def how_played(live: PlayedLive | None) -> str:
    """`simulated`, or `live` with its speed."""
    if live is None:
        return "simulated"
    return "live" if live.speed == "1" else f"live at speed {live.speed}"


def lateness(live: PlayedLive) -> str:
    """A sentence on whether a live run kept to its schedule."""
    late, allowed = figure(live.late_us, "us"), figure(live.late_allowed_us, "us")
    if live.was_late:
        slower = "" if live.speed in ("1", "max") else " " + english("slower")
        return english("too-late", late=late, allowed=allowed, advice=slower)
    return english("late", late=late, allowed=allowed)


def headword(summary: Summary) -> str:
    """The verdict in capitals. SPLIT, BROKEN or STALLED replaces any that would not read as a failure."""
    if summary.has_failed and summary.verdict != "does-not-hold":
        return "BROKEN" if summary.answer is None else summary.answer.register.upper()
    return VERDICTS[summary.verdict]


def expected(summary: Summary, language: Language = ENGLISH) -> str:
    """Whether the file expected what happened, with the count of expectations that hold."""
    return (
        how_many_hold(summary)
        if summary.answer is None
        else escape_controls(summary.answer.expected.in_language(language))
    )


def first_lines(answer: Answer, language: Language = ENGLISH) -> Iterator[tuple[bool, str]]:
    """A failure, then each question with its answer, each marked True; after each, what explains it."""
    layout = layout_of(answer)
    if layout.opening:
        yield True, as_text(layout.opening, language)
    if layout.law is not None:
        yield False, _labelled(answer_clause("label-law").stored(), (layout.law,), language)
    for one in layout.questions:
        yield True, as_text((one.question, *one.answer), language)
        yield from ((False, _labelled(label, texts, language)) for label, texts in one.lines())
    yield from ((False, omission.in_language(language)) for omission in answer.left_out)


def _labelled(label: LocalizedText, texts: Texts, language: Language) -> str:
    return answer_clause(
        "labelled", label=label.in_language(language).capitalize(), text=as_text(texts, language)
    ).text(language)


def answer_lines(summary: Summary, language: Language = ENGLISH) -> Iterator[str]:
    """The first lines, refusals and remarks, as plain text that is safe to print."""
    answer = summary.answer
    if answer is None:
        return
    yield from (escape_controls(line) for _, line in first_lines(answer, language))
    for step in answer.steps:
        if step.tone == "refused":
            yield escape_controls(answer_clause("labelled", label=step.step, text=step.became).text(language))
    for remark in layout_of(answer).remarks:
        yield escape_controls(remark.in_language(language))


def failed_registers(runs: Sequence[Summary], language: Language = ENGLISH) -> str:
    """A sentence on how many of these runs ended with a register that failed; empty if none did."""
    states: Counter[str] = Counter(
        "broken" if run.answer is None else run.answer.register for run in runs if run.has_failed
    )
    return failures_among(states, len(runs), language)


def failures_among(states: Mapping[str, int], total: int, language: Language = ENGLISH) -> str:
    """`Of 3 runs, the register split in 2.` from the counts by `Answer.register`; empty without a failure."""
    found = [
        answer_clause(f"runs-{state}", count=states[state])
        for state in ("split", "broken", "stalled")
        if state in states
    ]
    return answer_clause("runs-failed", failures=tuple(found), total=total).text(language) if found else ""


def how_many_hold(summary: Summary) -> str:
    """`8 of 9 expectations hold`, or the count of guarantees that do; and what broke where the verdict hides it."""
    broken = "; " + english("broke", checks=", ".join(map(escape_controls, summary.broken))) if summary.broken else ""
    failed = [check.id for check in summary.checks if check.built_in and check.verdict == "does-not-hold"]
    if failed and not broken:
        broken = "; " + english("built-in-broke", checks=", ".join(failed))
    return _count(summary) + broken


def _count(summary: Summary) -> str:
    counts = summary.expectations
    total = counts.holds + counts.does_not_hold + counts.not_tested
    if total:
        said = english("expectations-hold", count=counts.holds, total=total)
        others = total - counts.holds
        # Only optional checks can fail in a run that holds. Say so, or the count looks wrong.
        if not others or summary.verdict != "holds":
            return said
        return english("one-optional", counts=said) if others == 1 else english("several-optional", counts=said)
    holding = sum(check.verdict == "holds" for check in summary.checks)
    put_to_test = sum(not check.is_idle for check in summary.checks)
    return english("guarantees-hold", count=holding, total=put_to_test)


def _run(summary: Summary, file: str, language: Language) -> Iterator[Block]:
    origin, answer = summary.made_from, summary.answer
    yield Heading(translated(summary.title, language), level=1)
    if answer is not None:
        yield from (Paragraph(Strong(line)) for is_answer, line in first_lines(answer, language) if is_answer)
        if summary.timeline is not None:
            yield from format_for_markdown(summary.timeline, language)
        yield from _format_grounds(answer, language)
        yield Bullets([_format_measure(line, language) for line in summary.measures])
    yield Lines([(Strong(headword(summary)), f" · {expected(summary, language)}."), *map(Verbatim, _remarks(summary))])
    played = (
        f"{format_count(len(summary.offices), 'office')} ({', '.join(summary.offices)}), {summary.model}, "
        f"seed {origin.seed}, {format_run_time(summary.ended_at_us)} of {format_run_time(summary.duration_us)} {how_played(summary.live)}."
    )
    yield Lines([Verbatim(text) for text in (played, summary.promise, *summary.cautions)])
    yield Paragraph(AuthorText(translated(summary.description, language)))
    lines = {line.step: line for line in answer.steps} if answer else {}
    steps = [_step(step, lines.get(step.id), language) for step in summary.steps]
    yield from _titled("What happened", ("Step", "What was done", "Result", "At"), steps)
    faults = [_fault(fault, language) for fault in summary.faults]
    yield from _titled("Planned faults", ("Fault", "What it was", "Offices", "From", "Until"), faults)
    for title, is_built_in in (("Expectations", False), ("Built-in guarantees", True)):
        checks = [_check(check) for check in summary.checks if check.built_in == is_built_in]
        yield from _titled(title, ("Verdict", "Check", "Required", "Observed", "Line"), checks)
    metrics = [_metric(metric) for metric in summary.metrics if metric.stats]
    yield from _titled("Figures", ("Metric", "Figures", "Samples", "Definition"), metrics)
    yield Heading("How to reproduce this run", level=2)
    yield Command(reproduce_run(summary, file))
    trace = [("trace ", Code(summary.trace_sha256))] if summary.trace_sha256 else []
    yield Bullets([f"ipchain {origin.ipchain}", *trace, ("scenario file ", Code(origin.scenario_sha256))])


def _format_grounds(answer: Answer, language: Language) -> Iterator[Block]:
    """Format the grounds and causes of each answer, then the remarks. One of several questions is repeated."""
    layout = layout_of(answer)
    if layout.law is not None:
        yield Paragraph(_labelled(answer_clause("label-law").stored(), (layout.law,), language))
    for question in layout.questions:
        wording = Paragraph(question.question.in_language(language))
        if len(layout.questions) > 1 and question.lines():
            yield wording
        yield from (Paragraph(_labelled(label, texts, language)) for label, texts in question.lines())
        if further := [ground.in_language(language) for ground in question.further]:
            yield Details(Verbatim(question.fold().in_language(language)), (wording, Bullets(further)))
    yield from (Paragraph(remark.in_language(language)) for remark in (*answer.left_out, *layout.remarks))


def _format_measure(line: MeasureLine, language: Language) -> str:
    return answer_clause("labelled", label=name_topic(line.topic), text=line.text).text(language)


def _remarks(summary: Summary) -> Iterator[str]:
    yield from summary.notices
    yield summary.note
    if summary.ended in ENDED:
        yield ENDED[summary.ended]
    if summary.live is not None:
        yield lateness(summary.live)
    if summary.strict:
        yield english("strict")
    if summary.differs is not None:
        yield english("differs", folder=summary.differs.folder, what=differences(summary.differs.what))


def _titled(title: str, head: Sequence[str], rows: Sequence[Sequence[Content]]) -> tuple[Block, ...]:
    """A table under its heading; nothing without rows."""
    return (Heading(title, level=2), Table(head, rows)) if rows else ()


def _step(step: StepTaken, line: StepLine | None, language: Language) -> Sequence[str]:
    """The step with its outcome, and what the answer remarks on it."""
    result = step.outcome or "no result"
    if step.reason:
        result = f"{result}: {step.reason}. {OF_REGISTERS.get(step.reason, '')}".rstrip()
    if line is not None and line.tone in ("doubt", "refused") and line.became.en != result.partition(".")[0]:
        result = f"{result} ({line.became.in_language(language)})"
    return (
        step.id,
        translated(step.say, language),
        result,
        "" if step.decided_us is None else format_run_time(step.decided_us),
    )


def _fault(fault: FaultStruck, language: Language) -> Sequence[str]:
    began = format_run_time(fault.began_us) if fault.began_us is not None else "never"
    ended = (
        format_run_time(fault.ended_us) if fault.ended_us is not None else "" if fault.began_us is None else "the end"
    )
    return fault.id, translated(fault.say, language), ", ".join(fault.offices), began, ended


def _check(check: Judged) -> Sequence[str]:
    word = VERDICTS[check.verdict] + (" (should)" if check.severity == "should" else "")
    return word, check.id, check.required, check.observed, str(check.line or "")


def _metric(metric: Measured) -> Sequence[Content]:
    figures = ", ".join(f"{name} {figure(value, metric.unit)}" for name, value in metric.stats.items())
    return Verbatim(metric.name), figures, str(metric.samples), metric.definition


def _overview(runs: Sequence[tuple[Summary, str]], language: Language) -> Iterator[Block]:
    summaries = [summary for summary, _ in runs]
    holding, failed = sum(one.verdict == "holds" for one in summaries), failed_registers(summaries, language)
    note = summaries[0].note if summaries else SIMULATED
    yield Heading("Scenarios", level=1)
    yield Lines((failed and Strong(failed), f"{holding} of {len(runs)} runs hold.", Verbatim(note)))
    rows = [
        (
            one.made_from.scenario,
            str(one.made_from.seed),
            "" if one.answer is None else one.answer.text(language),
            headword(one),
            expected(one, language),
        )
        for one in summaries
    ]
    yield Table(("Scenario", "Seed", "What happened", "Verdict", "Expectations"), rows)
    for one, file in runs:
        if one.verdict not in ("holds", "nothing-to-judge") or one.has_failed:
            yield Details(f"{one.made_from.scenario}, seed {one.made_from.seed}", tuple(_run(one, file, language)))
