"""The frame of every page: the answer on top, one first screen, then sections that each state their finding.

Three guards apply to every page. The templates and the renderer of blocks turn markup into text, and make control
characters, direction marks and invisible characters visible. The content security policy allows only our style and
script, by hash, so the page cannot send anything.
"""

import hashlib
import re
from base64 import b64encode
from collections.abc import Iterable, Sequence
from contextlib import suppress
from functools import cache
from importlib.resources import files
from typing import Final, NamedTuple

from jinja2 import Environment, FileSystemBytecodeCache, PackageLoader, StrictUndefined
from jinja2.bccache import Bucket
from markupsafe import Markup
from msgspec import Struct

from ipchain.answers.layout import Explained
from ipchain.report.data.first_sheet import RowShown
from ipchain.report.data.localized import authors_text
from ipchain.report.document.blocks import Block, Finding, Marked, badge
from ipchain.report.document.html import Html
from ipchain.report.page import glossary
from ipchain.report.page.words import Localizer
from ipchain.sentences.catalogue import language_tag
from ipchain.sentences.visible_text import escape_controls
from ipchain.version import VERSION

STYLES: Final = ("page/assets/page.css", "charts/style.css")
SCRIPTS: Final = ("page/assets/page.js",)


class AskedShown(NamedTuple):
    """A question of a run. Its answer begins with `short`; `rests_on` replace the line that names its steps."""

    explained: Explained
    short: str
    rests_on: Sequence[RowShown]


class Top(Struct, frozen=True):
    """What a reader sees first. `question` is the author's, and `lines` have a label each.

    `asked` are the questions of a run, which follow `answer`; its lines `beside` stand with its story.
    `is_alarm`: the register is not whole. `banner` replaces the notice that the run is simulated.
    """

    tab: str
    question: str
    answer: Sequence[str]
    lines: Sequence[tuple[str, str]] = ()
    is_alarm: bool = False
    banner: str = ""
    asked: Sequence[AskedShown] = ()
    beside: Sequence[tuple[str, str]] = ()


class PageSection(Struct, frozen=True):
    """One section; it is left out if it has no blocks. Without `on_paper`, its body is printed only if it is open."""

    id: str
    title: str
    blocks: Iterable[Block]
    is_open: bool = False
    on_paper: bool = True


def framed(
    words: Localizer,
    authors_language: str,
    top: Top,
    *,
    first: Markup,
    sections: Iterable[PageSection],
    sheet_head: str,
    made_by: str,
    version: str = VERSION,
    styles: tuple[str, ...] = (),
    scripts: tuple[str, ...] = (),
    with_glossary: bool = True,
) -> bytes:
    """The page in UTF-8. `first` completes the first screen. `styles` and `scripts` are paths below `report/`."""
    filled = [(section, blocks) for section in sections if (blocks := list(section.blocks))]
    html = Html(words.language, authors_language, {section.id for section, _ in filled})

    def draw(section: PageSection, blocks: Sequence[Block]) -> tuple[PageSection, Markup, Markup]:
        finding = words.sentences(*(block.text for block in blocks if isinstance(block, Finding)))
        return section, html.draw(Finding(finding)), html.draw(*(one for one in blocks if not isinstance(one, Finding)))

    drawn = [draw(*one) for one in filled]
    if with_glossary:
        text = re.sub(r"<[^>]*>", " ", " ".join((first, *(body for *_, body in drawn))))
        blocks = [Finding(words.say("glossary.lead")), glossary.terms_in(text, words.language)]
        drawn.append(draw(PageSection("glossary", words.say("glossary.title"), blocks, on_paper=False), blocks))
    style = _style((*STYLES, *styles), top.banner or words.say("page.simulated"), sheet_head)
    script = _asset((*SCRIPTS, *scripts))
    return rendered(
        "page.html.j2",
        words,
        authors_language,
        language=language_tag(words.language),
        top=top,
        first=first,
        sections=drawn,
        made_by=made_by,
        version=version,
        style=Markup(style),  # noqa: S704 - our own assets, and escapes of CSS
        script=Markup(script),  # noqa: S704 - our own assets
        policy=_policy(style, script),
    ).encode()


def bare(
    template: str, styles: tuple[str, ...], scripts: tuple[str, ...], *, is_served: bool = False, **variables: object
) -> str:
    """A page without words. Its template gets `style`, `script` and `policy` besides `variables`.

    A page that `is_served` may ask its own server.
    """
    style, script = _asset(styles), _asset(scripts)
    policy = _policy(style, script, "'self'; connect-src 'self'") if is_served else _policy(style, script)
    own = {"style": Markup(style), "script": Markup(script), "policy": policy}  # noqa: S704 - our assets
    return _environment().get_template(template).render(**own, **variables)


def rendered(template: str, words: Localizer, authors_language: str, **variables: object) -> Markup:
    """One template as HTML. Besides `variables` it gets `words`, `say`, `draw`, `badge`, `own` and `marked`."""
    draw = Html(words.language, authors_language).draw
    text = _environment().get_template(template)
    return Markup(  # noqa: S704 - escaped by the template
        text.render(
            words=words,
            say=words.say,
            draw=draw,
            badge=badge,
            own=lambda text: draw(authors_text(text)),
            marked=lambda text: draw(Marked(text)),
            **variables,
        )
    )


class _CompiledTemplates(FileSystemBytecodeCache):
    """Keeps compiled templates between runs, in Jinja's temporary folder that only this user can enter.

    A file that cannot be read or written only costs the time to compile.
    """

    def load_bytecode(self, bucket: Bucket) -> None:
        with suppress(Exception):  # unpickling a damaged file can raise anything
            super().load_bytecode(bucket)

    def dump_bytecode(self, bucket: Bucket) -> None:
        with suppress(OSError):
            super().dump_bytecode(bucket)


@cache
def _environment() -> Environment:
    try:
        compiled = _CompiledTemplates(pattern=f"ipchain-{VERSION}-%s.cache")
    except (OSError, RuntimeError):  # no temporary folder, or one that others can write to
        compiled = None
    return Environment(
        loader=PackageLoader("ipchain.report.page"),
        autoescape=True,
        undefined=StrictUndefined,
        finalize=_shown,
        trim_blocks=True,
        lstrip_blocks=True,
        keep_trailing_newline=True,
        bytecode_cache=compiled,
    )


def _policy(style: str, script: str, forms: str = "'none'") -> str:
    """Nothing is loaded, and only this style and this script count (Content Security Policy Level 3, section 6)."""
    return (
        f"default-src 'none'; style-src '{_hash(style)}'; script-src '{_hash(script)}'; "
        f"base-uri 'none'; form-action {forms}"
    )


def _style(names: tuple[str, ...], notice: str, origin: str) -> str:
    """These styles, with the notice at the head of every printed sheet and the origin at its foot."""
    head, foot = (
        "".join(one if one.isascii() and one.isalnum() else f"\\{ord(one):06x}" for one in escape_controls(line))
        for line in (notice, origin)
    )
    return f'{_asset(names)}@page{{@top-left{{content:"{head}"}}@bottom-left{{content:"{foot}"}}}}\n'


@cache
def _asset(names: tuple[str, ...]) -> str:
    folder = files("ipchain.report")
    return "".join(folder.joinpath(*name.split("/")).read_text(encoding="utf-8") for name in names)


def _shown(value: object) -> object:
    """Escape invisible characters in text; pass `Markup` through."""
    if isinstance(value, str) and not isinstance(value, Markup):
        return escape_controls(value)
    return value


def _hash(text: str) -> str:
    return f"sha256-{b64encode(hashlib.sha256(text.encode()).digest()).decode()}"
