"""Renders a run as one self-contained HTML file. The same run gives the same bytes."""

from collections.abc import Iterator

from markupsafe import Markup

from ipchain.report.answers.model import list_reported_answers
from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import SectionFinding
from ipchain.report.page import diagram, failure_summary, network_view, overview, picture
from ipchain.report.page.frame import PageSection, list_non_empty_sections, render_framed_page
from ipchain.report.page.legal_caveats import describe_skipped_examination, states_law
from ipchain.report.page.overview import RunOverview
from ipchain.report.page.scenes import PictureSource
from ipchain.report.page.sections import Reader, build_section_blocks, choose_sections
from ipchain.report.page.writer import SectionLocalizer
from ipchain.scenario.sections.questions import LEGAL_QUESTION_KINDS
from ipchain.sentences.catalogue import Language

_SINGLE_LEDGER_SECTIONS = frozenset({"story", "legal", "rights"})
"""The sections that assume a single ledger. After a fork, they begin with a warning."""


def render_run_page(run: RunData, language: Language, reader: Reader | None = None) -> bytes:
    """Render the page in UTF-8. `reader` is the audience that the sections are chosen for; None means anyone."""
    head = run.head
    say = SectionLocalizer(language, "page", head)
    run_overview = _build_overview(run, say)
    sections = list_non_empty_sections(_build_sections(run, language, reader))
    section_ids = {section.id for section in sections}

    network = network_view.render_network_view(run, language)
    grounds = overview.render_grounds(run_overview, say)
    body = grounds + network if _puts_law_first(run, reader) else network + grounds

    scripts: list[str] = []
    if run.picture is not None:
        scripts.extend(picture.SCRIPTS)
    if "space-time" in section_ids:
        scripts.append("page/assets/space_time.js")

    other_readers = "" if reader == "researcher" else say("other-readers")
    return render_framed_page(
        say,
        head.language,
        overview.build_header(run_overview, say),
        first=overview.render_measures(run_overview, section_ids, say) + body,
        sections=sections,
        sheet_head=f"{head.scenario} · {head.seed} · {head.trace_sha256[:16]}",
        made_by=say.sentences(say("made-by", version=head.ipchain), other_readers),
        version=head.ipchain,
        styles=(*picture.STYLES, *overview.STYLES, *network_view.STYLES),
        scripts=tuple(scripts),
        with_glossary=reader != "engineer",
        concerns_voting="governance" in choose_sections(run, reader),
    )


def _build_overview(run: RunData, say: SectionLocalizer) -> RunOverview:
    head = run.head
    picture_html = Markup()
    if run.picture is not None:
        picture_html = picture.render_picture(PictureSource(run.picture, head, run.story, run.answer), say.language)

    examination_note = describe_skipped_examination(run, say)
    return RunOverview(
        title=head.title,
        scenario=head.scenario,
        setup=say("overview.setup", protocol=say.word("consensus-name", head.protocol), count=len(head.offices)),
        seed=head.seed,
        authors_language=head.language,
        note=run.note,
        is_live=head.live is not None,
        results=run.must_hold,
        answer=run.answer,
        sheet=run.first_sheet,
        tiles=run.tiles,
        states_law=states_law(run),
        picture=picture_html,
        notices=(*map(say.localize, head.notices), *overview.describe_early_end(head, say)),
        scenario_warnings=head.warnings,
        law_notes=(examination_note,) if examination_note else (),
    )


def _puts_law_first(run: RunData, reader: Reader | None) -> bool:
    """Return whether the legal picture precedes the network: for a member, or if only the law is in question."""
    if reader == "member":
        return True
    if run.story.faults or run.story.background:
        return False
    questions = list_reported_answers(run.answer) if run.answer else ()
    if not questions:
        return states_law(run)
    return any(question.kind in LEGAL_QUESTION_KINDS for question in questions)


def _build_sections(run: RunData, language: Language, reader: Reader | None) -> Iterator[PageSection]:
    is_split = run.answer is not None and run.answer.register == "split"
    yield failure_summary.build_section(run, language)
    yield diagram.build_section(
        run.diagram, language, may_open=reader == "engineer" or run.must_hold.verdict != "holds"
    )
    for name, initial_state in choose_sections(run, reader).items():
        say = SectionLocalizer(language, name, run.head)
        blocks = build_section_blocks(name, run, say, reader)
        if blocks and is_split and name in _SINGLE_LEDGER_SECTIONS:
            blocks.insert(0, SectionFinding(say("verdict.split")))
        yield PageSection(
            name, say(f"{name}.title"), blocks, is_open=initial_state == "open", on_paper=initial_state != "screen"
        )
