"""Renders a run as one self-contained HTML file. The same run gives the same bytes."""

from collections.abc import Iterator

from markupsafe import Markup

from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import Finding
from ipchain.report.page import diagram, picture, verdict
from ipchain.report.page.frame import PageSection, Top, framed, rendered
from ipchain.report.page.scenes import Told
from ipchain.report.page.sections import SECTIONS, SECTIONS_FOR, Reader
from ipchain.report.page.writer import SectionLocalizer
from ipchain.sentences.catalogue import Language

_OF_THE_LEDGER = frozenset({"story", "legal", "rights"})
"""The sections that describe one ledger, although after a split there are several."""


def page(run: RunData, language: Language, reader: Reader = "member") -> bytes:
    """The page in UTF-8. Every reader gets the same first screen; `SECTIONS_FOR` says what follows."""
    say, head = SectionLocalizer(language, "page"), run.head
    has_diagram = "space-time" in SECTIONS_FOR[reader] and run.messages is not None
    top = verdict.top(run, SectionLocalizer(language, "verdict", head))
    return framed(
        say,
        head.language,
        top,
        first=_first_screen(run, top, language),
        sections=_sections(run, language, reader),
        sheet_head=f"{head.scenario} · {head.seed} · {head.trace_sha256[:16]}",
        made_by=say.sentences(
            say("made-by", version=head.ipchain), "" if reader == "researcher" else say("other-readers")
        ),
        version=head.ipchain,
        styles=picture.STYLES,
        scripts=(
            *(() if run.picture is None else picture.SCRIPTS),
            *(("page/assets/space_time.js",) if has_diagram else ()),
        ),
        with_glossary=reader != "engineer",
    )


def _first_screen(run: RunData, top: Top, language: Language) -> Markup:
    authors = run.head.language
    drawn = (
        Markup() if run.picture is None else picture.drawn(Told(run.picture, run.head, run.story, run.answer), language)
    )
    say = SectionLocalizer(language, "verdict", run.head)
    told = verdict.story(top, run.first_sheet, say, authors)
    return drawn + told + rendered("verdict.html.j2", say, authors, it=verdict.troubles(run, say))


def _sections(run: RunData, language: Language, reader: Reader) -> Iterator[PageSection]:
    is_split = run.answer is not None and run.answer.register == "split"
    yield diagram.section(run.diagram, language)
    for name, start in SECTIONS_FOR[reader].items():
        say = SectionLocalizer(language, name, run.head)
        blocks = list(SECTIONS[name](run, say))
        if blocks and is_split and name in _OF_THE_LEDGER:
            blocks.insert(0, Finding(say("verdict.split")))
        yield PageSection(name, say(f"{name}.title"), blocks, is_open=start == "open", on_paper=start != "screen")
