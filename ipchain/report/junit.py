"""`junit.xml`: the verdicts in the form build servers read.

A suite is a scenario with its seed, a case is a check. A `must` that does not hold is a failure, a `must` that
was not tested an error, because a skip would be a silent green. A `should` that does not hold or was not tested,
and a built-in guarantee with nothing to check, is skipped with its sentence. Seed, trace hash and reproduce
command also stand in the text of a failure, because some viewers drop properties.

The answer of the run stands in the suite's properties and output, and begins the text of every failure. A check that
holds because the register failed as expected has it as its own output.

An alert (`report.alerts`) is one more case: an error if the exit code is not 0 because of it, else skipped.

The copy in a run folder has no times: equal runs leave equal bytes. A copy asked for with `--junit` has them.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import Final
from xml.etree.ElementTree import Element, SubElement, fromstring, indent, tostring

from msgspec import Struct

from ipchain.report.alerts import Alert, find_run_alerts
from ipchain.report.markdown import answer_lines, expected, headword
from ipchain.report.provenance import reproduce_run
from ipchain.report.summary import CheckWord, Judged, Summary, shows_a_break
from ipchain.scenario.sections.expectations import is_needed
from ipchain.sentences.visible_text import escape_controls

_OUTCOMES: Final = {
    (True, "does-not-hold"): ("failure", "does not hold"),
    (True, "not-tested"): ("error", "not tested"),
    (False, "does-not-hold"): ("skipped", "does not hold, should"),
    (False, "not-tested"): ("skipped", "not tested"),
}
"""The tag and the word for a check that does not hold or was not tested, by whether it is needed."""

_COUNTED: Final = {
    "tests": "testcase",
    "failures": "testcase/failure",
    "errors": "testcase/error",
    "skipped": "testcase/skipped",
}


class Case(Struct, frozen=True, kw_only=True):
    """One check, of a run or of a cell. `why` is shown unless it holds, `output` if it does.

    The message of an alert is `observed` alone, without the word of the verdict.
    """

    id: str
    file: str
    line: int
    verdict: CheckWord
    is_needed: bool
    observed: str
    why: Sequence[str]
    output: str = ""
    is_alert: bool = False


class Suite(Struct, frozen=True):
    """One run: its summary, its scenario file, and optionally its wall time."""

    summary: Summary
    file: str
    took_us: int | None = None


def junit(suites: Iterable[Suite]) -> bytes:
    """The bytes of a JUnit file over these runs, in order."""
    return document([_suite(one) for one in suites])


def command_junit(errors: Iterable[Alert]) -> bytes:
    """Return a JUnit file with the errors of the command itself, which belong to no run."""
    return document([suite_element("ipchain run", {}, [alert_case(error, "") for error in errors], "")])


def alert_case(alert: Alert, file: str, *details: str) -> Case:
    """Return the case that shows an alert, with these lines below its message."""
    return Case(
        id=alert.id,
        file=file,
        line=0,
        verdict="not-tested" if alert.is_error else "does-not-hold",
        is_needed=alert.is_error,
        observed=alert.message,
        why=(alert.message, *details),
        is_alert=True,
    )


def merged_junit(documents: Iterable[bytes]) -> bytes:
    """Several JUnit files as one. Build servers merge suites of equal name, so such suites are named by their paths."""
    suites = [suite for one in documents for suite in fromstring(one)]  # noqa: S314 - our own output
    uses = Counter(suite.get("name") for suite in suites)
    for suite in suites:
        name, cases = suite.get("name", ""), suite.findall("testcase")
        if uses[name] > 1 and cases:
            name = f"{cases[0].get('file')} {name[name.rindex('[') :]}"
            suite.set("name", name)
            for case in cases:
                case.set("classname", name)
    return document(suites)


def document(suites: Sequence[Element]) -> bytes:
    """The bytes of a JUnit file with these suites."""
    root = Element("testsuites", name="ipchain")
    root.extend(suites)
    for count in _COUNTED:
        root.set(count, str(sum(int(suite.get(count, "0")) for suite in suites)))
    indent(root)
    return f'<?xml version="1.0" encoding="utf-8"?>\n{tostring(root, encoding="unicode")}\n'.encode()


def suite_element(
    name: str, facts: Mapping[str, str], cases: Iterable[Case], output: str, took_us: int | None = None
) -> Element:
    """A suite with its properties, cases and counts. Only `output` must be visible text already."""
    suite = Element("testsuite", name=escape_controls(name))
    if took_us is not None:
        suite.set("time", f"{took_us / 1_000_000:.3f}")
    properties = SubElement(suite, "properties")
    for key, value in facts.items():
        SubElement(properties, "property", name=key, value=escape_controls(value))
    suite.extend([_case_element(name, case) for case in cases])
    SubElement(suite, "system-out").text = output
    suite.attrib |= {count: str(len(suite.findall(path))) for count, path in _COUNTED.items()}
    return suite


def _case_element(suite: str, case: Case) -> Element:
    element = Element(
        "testcase", classname=escape_controls(suite), name=escape_controls(case.id), file=escape_controls(case.file)
    )
    if case.line:
        element.set("line", str(case.line))
    if case.verdict != "holds":
        tag, word = _OUTCOMES[case.is_needed, case.verdict]
        message = case.observed if case.is_alert else f"{word}: {case.observed}"
        outcome = SubElement(element, tag, message=escape_controls(message))
        if case.is_needed:
            outcome.set("type", case.verdict)
        outcome.text = "\n".join(escape_controls(line) for line in case.why if line)
    elif case.output:
        SubElement(element, "system-out").text = case.output
    return element


def _suite(suite: Suite) -> Element:
    summary = suite.summary
    origin = summary.made_from
    facts = {
        "note": summary.note,
        "title": summary.title,
        **_answer(summary),
        "seed": str(origin.seed),
        "verdict": summary.verdict,
        "ended": summary.ended,
        "model": summary.model,
        "overrides": " ".join(origin.overrides),
        "simulated_seconds": f"{summary.ended_at_us / 1_000_000:.6f}",
        "trace_sha256": summary.trace_sha256,
    }
    cases = [_case(check, suite) for check in summary.checks]
    for alert in find_run_alerts(summary):
        details = (facts.get("answer", ""), f"reproduce: {reproduce_run(summary, suite.file)}")
        cases.append(alert_case(alert, suite.file, *details))
    return suite_element(f"{origin.scenario} [seed={origin.seed}]", facts, cases, _output(summary), suite.took_us)


def _answer(summary: Summary) -> dict[str, str]:
    answer = summary.answer
    if answer is None:
        return {}
    return {"answer": answer.text(), "law": answer.law.en, "expected": answer.expected.en, "register": answer.register}


def _output(summary: Summary) -> str:
    return "\n".join((*answer_lines(summary), f"{headword(summary)}  {expected(summary)}"))


def _case(check: Judged, suite: Suite) -> Case:
    return Case(
        id=check.id,
        file=suite.file,
        line=check.line,
        verdict=check.verdict,
        is_needed=is_needed(check.severity, strict=suite.summary.strict) and not check.is_idle,
        observed=check.observed,
        why=tuple(_why(check, suite)),
        output=_output(suite.summary) if shows_a_break(check.kind, check.verdict) else "",
    )


def _why(check: Judged, suite: Suite) -> Iterable[str]:
    summary = suite.summary
    if summary.answer is not None:
        yield summary.answer.text()
    yield f"required: {check.required}"
    yield f"observed: {check.observed}"
    if check.line:
        yield f"{suite.file}:{check.line}"
    trace = f", trace {summary.trace_sha256}" if summary.trace_sha256 else ""
    yield f"seed {summary.made_from.seed}{trace}"
    yield f"reproduce: {reproduce_run(summary, suite.file)}"
