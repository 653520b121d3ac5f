"""Adapts `summary.json` and `junit.xml` for a comparison whose runs are the trials of advice on a needs file.

A failed trial is a finding of the advice, not an error. The comparison fails only if no candidate meets the needs.
"""

from msgspec.structs import replace

from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.report.junit import JUnitCase, build_suite_element, serialize_suites
from ipchain.sentences.localized import in_every_language
from ipchain.sentences.visible_text import escape_controls
from ipchain.tools.advice.advice import Advice, Question
from ipchain.tools.advice.replays import describe_candidate
from ipchain.tools.advice.report import wording


def apply_advice_to_summary(summary: ComparisonSummary, advice: Advice) -> ComparisonSummary:
    """Replace the summary's verdict and answer with those of the advice. Cells and checks keep each trial's result."""
    answer = summary.answer
    if answer is not None:
        answer = replace(
            answer,
            sentences=(in_every_language(wording.describe_recommendation(advice).text),),
            differences=(),
            tentative=(),
            table=None,
            caveat=None,
            unknown=tuple(in_every_language(sentence.text) for sentence in wording.list_caveats(advice)),
        )
    return replace(
        summary,
        answer=answer,
        verdict="holds" if advice.fits else "does-not-hold",
        checks=tuple(replace(check, needed=False) for check in summary.checks),
    )


def format_advice_junit(summary: ComparisonSummary, advice: Advice, file: str, reproduce: str) -> bytes:
    """Format one JUnit suite, with a test case for each of the advice's two questions: register and decisions."""
    answer = wording.describe_recommendation(advice).text()

    def build_case(name: str, question: Question) -> JUnitCase:
        return JUnitCase(
            id=name,
            file=file,
            line=0,
            verdict="holds" if question.choice else "does-not-hold",
            is_required=True,
            observed=answer,
            why=(answer, f"reproduce: {reproduce}"),
            output=describe_candidate(question.choice).text() if question.choice else "",
        )

    properties = {
        "answer": answer,
        "note": summary.note,
        "title": summary.title,
        "verdict": summary.verdict,
        "runs": str(summary.runs),
        "runs_sha256": summary.runs_sha256,
    }
    cases = (build_case("register", advice.register), build_case("decisions", advice.decisions))
    return serialize_suites(
        [build_suite_element(f"{advice.name} [seed={advice.seed}]", properties, cases, escape_controls(answer))]
    )
