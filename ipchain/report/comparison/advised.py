"""`summary.json` and `junit.xml` of a comparison whose trials answer a needs file.

A trial that fails is a finding of the advice. Only needs that no candidate meets are a failure.
"""

from msgspec.structs import replace

from ipchain.experiment.advice.advice import Advice, Question
from ipchain.experiment.advice.replays import name_of
from ipchain.report.advice import wording
from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.report.junit import Case, document, suite_element
from ipchain.sentences.localized import in_every_language
from ipchain.sentences.visible_text import escape_controls


def advised_summary(summary: ComparisonSummary, advice: Advice) -> ComparisonSummary:
    """With the verdict and the answer of the advice. Cells and checks still tell what each trial showed."""
    answer = summary.answer and replace(
        summary.answer,
        sentences=(in_every_language(wording.headline(advice).text),),
        differences=(),
        unknown=tuple(in_every_language(one.text) for one in wording.unknown(advice)),
    )
    return replace(
        summary,
        answer=answer,
        verdict="holds" if advice.fits else "does-not-hold",
        checks=tuple(replace(check, needed=False) for check in summary.checks),
    )


def advised_junit(summary: ComparisonSummary, advice: Advice, file: str, reproduce: str) -> bytes:
    """One suite, with a case for each of the two questions."""
    answer = wording.headline(advice).text()

    def case(name: str, question: Question) -> Case:
        return Case(
            id=name,
            file=file,
            line=0,
            verdict="holds" if question.choice else "does-not-hold",
            is_needed=True,
            observed=answer,
            why=(answer, f"reproduce: {reproduce}"),
            output=name_of(question.choice).text() if question.choice else "",
        )

    facts = {
        "answer": answer,
        "note": summary.note,
        "title": summary.title,
        "verdict": summary.verdict,
        "runs": str(summary.runs),
        "runs_sha256": summary.runs_sha256,
    }
    cases = (case("register", advice.register), case("decisions", advice.decisions))
    return document([suite_element(f"{advice.name} [seed={advice.seed}]", facts, cases, escape_controls(answer))])
