"""Renders a run as one self-contained HTML file. The same run gives the same bytes."""

from collections.abc import Iterator

from markupsafe import Markup

from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import SectionFinding
from ipchain.report.page import diagram, failure_summary, network_view, picture, verdict
from ipchain.report.page.frame import PageHeader, PageSection, render_framed_page
from ipchain.report.page.scenes import PictureSource
from ipchain.report.page.sections import SECTIONS_FOR, Reader, build_section_blocks, choose_sections
from ipchain.report.page.writer import SectionLocalizer
from ipchain.sentences.catalogue import Language

_SINGLE_LEDGER_SECTIONS = frozenset({"story", "legal", "rights"})
"""The sections that assume a single ledger. After a fork, they begin with a warning."""


def render_run_page(run: RunData, language: Language, reader: Reader = "member") -> bytes:
    """Render the page in UTF-8. Every reader gets the same first screen; `SECTIONS_FOR` says what follows."""
    say = SectionLocalizer(language, "page")
    head = run.head
    header = verdict.build_header(run, SectionLocalizer(language, "verdict", head))
    other_readers = "" if reader == "researcher" else say("other-readers")

    scripts: list[str] = []
    if run.picture is not None:
        scripts.extend(picture.SCRIPTS)
    if "space-time" in SECTIONS_FOR[reader] and run.messages is not None:
        scripts.append("page/assets/space_time.js")

    return render_framed_page(
        say,
        head.language,
        header,
        first=_render_first_screen(run, header, language),
        sections=_build_sections(run, language, reader),
        sheet_head=f"{head.scenario} · {head.seed} · {head.trace_sha256[:16]}",
        made_by=say.sentences(say("made-by", version=head.ipchain), other_readers),
        version=head.ipchain,
        styles=(*picture.STYLES, *network_view.STYLES),
        scripts=tuple(scripts),
        with_glossary=reader != "engineer",
        concerns_voting="governance" in choose_sections(run, reader),
    )


def _render_first_screen(run: RunData, header: PageHeader, language: Language) -> Markup:
    """Render what follows the header: the network view, the picture, and the side lines."""
    picture_html = Markup()
    if run.picture is not None:
        picture_html = picture.render_picture(PictureSource(run.picture, run.head, run.story, run.answer), language)

    say = SectionLocalizer(language, "verdict", run.head)
    side_lines = verdict.render_story(header, None, say, run.head.language)
    return network_view.render_network_view(run, language) + picture_html + side_lines


def _build_sections(run: RunData, language: Language, reader: Reader) -> Iterator[PageSection]:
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
