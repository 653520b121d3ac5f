"""The top of a run's report page: the answers with their grounds, and a warning if a check failed.

A run's checks can hold although a Byzantine office broke a guarantee that the consensus model does not promise. The
page then shows an alarm. A run folder without a stored answer gets the verdict in its place.

What went wrong first is described by `failure_summary`.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Final

from markupsafe import Markup
from msgspec.structs import replace

from ipchain.answers.layout import QuestionLayout, lay_out_answer
from ipchain.answers.model import Answer, list_reported_answers
from ipchain.report.data.first_sheet import FirstSheet
from ipchain.report.data.must_hold import CheckData, ChecksData
from ipchain.report.data.run import RunData
from ipchain.report.page.failure_summary import list_broken_guarantees
from ipchain.report.page.frame import HeaderQuestion, PageHeader, render_template
from ipchain.report.page.legal_caveats import describe_skipped_examination, states_law
from ipchain.report.page.words import Localizer
from ipchain.report.page.writer import SectionLocalizer
from ipchain.report.summary import ASSUMED_LAW_NOTE, TERRITORIAL_NOTE, CheckVerdictName
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.translation import translate_text

_MAX_CITED_STEPS: Final = 5
"""An answer that rests on at most this many steps cites them by their numbers."""


def build_header(run: RunData, say: SectionLocalizer) -> PageHeader:
    """Build the header of a run's page, with the caveats on the law if the page states any."""
    header = _build_result_header(run, say)
    if states_law(run):
        header = add_law_warning(header, say)
    if examination_note := describe_skipped_examination(run, say):
        header = replace(header, side_lines=[*header.side_lines, (say("note"), examination_note)])
    return header


def add_law_warning(header: PageHeader, say: SectionLocalizer) -> PageHeader:
    """Add below the answers that no lawyer has checked the law."""
    return replace(header, lines=[*header.lines, (say("verdict.note"), say("legal-notes.unchecked"))])


def _build_result_header(run: RunData, say: SectionLocalizer) -> PageHeader:
    """Build the header from the run's answer, or from its verdict if it has no stored answer."""
    head = run.head
    banner = choose_banner(run.note, say, is_live=bool(head.live))
    notes = (*_list_notices(run, say), *translate_territorial_note(run.note, say))
    if run.answer is not None:
        header = build_answer_header(run.answer, run.first_sheet, head.title, head.scenario, say, notes, banner)
        return add_check_warning(header, run.must_hold, say)

    results = run.must_hold
    has_broken_guarantee = bool(list_broken_guarantees(results))
    verdict = say("holds-but" if has_broken_guarantee and results.verdict == "holds" else results.verdict)
    return PageHeader(
        tab=say("page.tab", verdict=verdict, title=translate_text(head.title, say.language)),
        question=head.title,
        answer=(verdict,),
        lines=[(say("note"), note) for note in notes],
        is_alarm=has_broken_guarantee or results.verdict == "does-not-hold",
        banner=banner,
        side_lines=[(say("expected"), summarise_checks(results, say))],
    )


def build_answer_header(
    answer: Answer,
    sheet: FirstSheet | None,
    title: str,
    scenario: str,
    say: SectionLocalizer,
    notes: Iterable[str],
    banner: str = "",
) -> PageHeader:
    """Build a page's header from the answer of a run, on one ledger or on several."""
    layout = lay_out_answer(answer)
    law = (layout.legal_ground,) if layout.legal_ground else ()
    side_texts: dict[str, Sequence[LocalizedText]]
    if layout.questions:
        side_texts = {"verdict.law": law, "verdict.remarks": layout.remarks}
    else:
        side_texts = {"verdict.law": (*law, *layout.remarks)}

    note_lines = _format_lines({"verdict.note": layout.omissions}, say)
    note_lines += [(say("verdict.note"), note) for note in notes]
    return PageHeader(
        tab=f"{answer.tab(say.language)} · {scenario}",
        question=title,
        answer=tuple(map(say.said, layout.failure_texts)),
        lines=note_lines,
        is_alarm=answer.register != "whole",
        banner=banner,
        asked=[_build_question(question, index, answer, sheet, say) for index, question in enumerate(layout.questions)],
        side_lines=_format_lines(side_texts, say),
        minor_notes=tuple(map(say.said, layout.minor_notes)),
    )


def add_check_warning(header: PageHeader, results: ChecksData, say: SectionLocalizer) -> PageHeader:
    """Add a line on the checks, unless they hold and the ledger did not fail. Their own section has the details."""
    if results.verdict == "holds" and not header.is_alarm:
        return header
    return replace(header, side_lines=[*header.side_lines, (say("verdict.expected"), summarise_checks(results, say))])


def _format_lines(texts_by_key: Mapping[str, Sequence[LocalizedText]], say: SectionLocalizer) -> list[tuple[str, str]]:
    """Return a label and the joined texts for each sentence key that has any texts."""
    return [(say(key), say.sentences(*map(say.said, texts))) for key, texts in texts_by_key.items() if texts]


def _build_question(
    question: QuestionLayout, index: int, answer: Answer, sheet: FirstSheet | None, say: SectionLocalizer
) -> HeaderQuestion:
    """Add to a question the short form of its answer, and the numbered steps on which the answer rests."""
    if sheet is None:
        return HeaderQuestion(question, "", ())

    full_answer = say.said(question.answer[0])
    short_answer = full_answer if answer.statements else say.said(sheet.shorts[index])
    opening = full_answer
    if full_answer.startswith(short_answer):
        opening = full_answer[: len(short_answer) + 1].rstrip()  # with the punctuation mark that follows it

    numbered_rows = {row.id: row for row in (*sheet.rows, *sheet.others) if row.number}
    step_ids = list_reported_answers(answer)[index].steps
    can_cite_steps = len(step_ids) <= _MAX_CITED_STEPS and all(step_id in numbered_rows for step_id in step_ids)
    cited_rows = [numbered_rows[step_id] for step_id in step_ids] if can_cite_steps and question.main_grounds else ()
    return HeaderQuestion(question, opening, cited_rows)


def render_story(header: PageHeader, sheet: FirstSheet | None, say: SectionLocalizer, authors_language: str) -> Markup:
    """Render the run's steps and faults as a list, followed by the header's side lines."""
    return render_template(
        "story.html.j2", say, authors_language, sheet=sheet, lines=header.side_lines, minor_notes=header.minor_notes
    )


def summarise_checks(results: ChecksData, say: SectionLocalizer) -> str:
    """Say whether the expectations are met, and whether a built-in invariant was violated."""
    return say.sentences(_summarise_expectations(results, say), _summarise_guarantees(results, say))


def _summarise_expectations(results: ChecksData, say: SectionLocalizer) -> str:
    expectations = results.expectations
    if not expectations:
        return say("verdict.no-expectations")
    holding_count = _count_verdicts(expectations, "holds")
    if holding_count == len(expectations):
        return say("verdict.all-hold")

    sentences = [say("verdict.some-hold", count=holding_count, total=len(expectations))]
    if failed_count := _count_verdicts(expectations, "does-not-hold"):
        sentences.append(say("verdict.some-fail", count=failed_count))
    if untested_count := _count_verdicts(expectations, "not-tested"):
        sentences.append(say("verdict.some-untested", count=untested_count))
    if unmet_optional_count := sum(check.verdict != "holds" and not check.needed for check in expectations):
        sentences.append(say("verdict.wishes", count=unmet_optional_count))
    return say.sentences(*sentences)


def _summarise_guarantees(results: ChecksData, say: SectionLocalizer) -> str:
    """Say how many invariants were violated or not tested, of those that had something to check. Empty if none had."""
    checks = [check for check in results.guarantees if not check.idle]
    sentences = []
    if violated_count := _count_verdicts(checks, "does-not-hold"):
        sentences.append(say("verdict.guarantees-fail", count=violated_count))
    elif _count_verdicts(checks, "holds"):
        sentences.append(say("verdict.guarantees-hold"))
    if untested_count := _count_verdicts(checks, "not-tested"):
        sentences.append(say("verdict.guarantees-untested", count=untested_count))
    return say.sentences(*sentences)


def _count_verdicts(checks: Sequence[CheckData], verdict: CheckVerdictName) -> int:
    return sum(check.verdict == verdict for check in checks)


def choose_banner(note: str, words: Localizer, *, is_live: bool = False) -> str:
    """Choose the banner of a page by its summary's note. Empty means the usual one, that the run is simulated."""
    if ASSUMED_LAW_NOTE not in note:
        return words.say("page.live") if is_live else ""
    if is_live:
        return words.sentences(words.say("page.live"), words.say("assumed.note"))
    return words.say("assumed.banner")


def translate_territorial_note(note: str, words: Localizer) -> tuple[str, ...]:
    """Translate the caveat on titles that move between ledgers. Empty if the summary's note does not contain it."""
    return (words.say("ledgers.territorial"),) if TERRITORIAL_NOTE in note else ()


def _list_notices(run: RunData, say: SectionLocalizer) -> Iterator[str]:
    """Yield the run's own notices, then say if it ended early or was judged in strict mode."""
    head = run.head
    yield from map(say.said, head.notices)
    if head.ended != "completed":
        yield say(head.ended, time=say.time(head.ended_at_us), planned=say.time(head.duration_us))
    if run.must_hold.strict:
        yield say("strict")
