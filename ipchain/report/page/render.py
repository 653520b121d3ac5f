"""Renders a run as one self-contained HTML file. The same run gives the same bytes.

Styles and scripts are inlined in the order of `STYLES` and `SCRIPTS`. `frame` does the escaping.
"""

from collections.abc import Iterator
from typing import Final

from jinja2 import Environment
from markupsafe import Markup

from ipchain.report.data.run import RunData
from ipchain.report.page import glossary
from ipchain.report.page.frame import Part, asset, environment, own_in, policy, said_in, style_with
from ipchain.report.page.governance import NAMES as MODELS
from ipchain.report.page.names import DisplayNames
from ipchain.report.page.sections import SECTIONS, Reader
from ipchain.report.page.verdict import VERDICT_WORDS
from ipchain.report.page.words import Words
from ipchain.sentences.catalogue import Language, language_tag

STYLES: Final = ("page/assets/page.css", "charts/style.css")
SCRIPTS: Final = ("page/assets/page.js", "page/assets/space_time.js")


TRANSPORTS: Final = {
    "simulated": "page.simulated-short",
    "memory": "page.live-memory",
    "mqtt": "page.live-mqtt",
    "mqtts": "page.live-mqtts",
}
"""By transport, how a run was played."""


def page(dossier: RunData, language: Language, reader: Reader = "member") -> bytes:
    """The page in UTF-8. `reader` only decides which sections start open."""
    words = Words(language)
    templates, head = environment(), dossier.head
    parts = tuple(_parts(templates, dossier, words, reader))
    style = style_with(STYLES, f"{head.scenario} · {head.seed} · {head.trace_sha256[:16]}")
    script = asset(SCRIPTS)
    live = {"banner": words.say("page.live"), "eyebrow": words.say("page.report-live")} if head.live else {}
    whole = templates.get_template("page.html.j2").render(
        **_context(dossier, words),
        language=language_tag(language),
        verdict_word=words.say(VERDICT_WORDS[dossier.must_hold.verdict]),
        facts=tuple(_facts(dossier, words)),
        parts=parts,
        style=Markup(style),  # noqa: S704 - our own assets, and escapes of CSS
        script=Markup(script),  # noqa: S704 - our own assets
        policy=policy(style, script),
        **live,
    )
    return whole.encode()


def _parts(templates: Environment, dossier: RunData, words: Words, reader: Reader) -> Iterator[Part]:
    there = [(section, it) for section in SECTIONS if (it := section.shows(dossier, words)) is not None]
    # So that a section can point to another one, where there is one.
    context = {**_context(dossier, words), "sections": {section.id: section.title for section, _ in there}}
    seen: list[str] = []
    for section, it in there:
        body = Markup(templates.get_template(section.template).render(it=it, **context))  # noqa: S704 - escaped by its template
        seen.append(body.striptags())
        title = words.say(section.title)
        yield Part(section.id, title, body, section.folds, reader in section.open_for)
    terms = glossary.terms(" ".join(seen), words.language)
    body = Markup(templates.get_template("glossary.html.j2").render(it=terms, **context))  # noqa: S704 - the same
    yield Part("glossary", words.say("glossary.title"), body, folds=True, is_open=reader == "member")


def _context(dossier: RunData, words: Words) -> dict[str, object]:
    """The variables of every template."""
    return {
        "head": dossier.head,
        "words": words,
        "say": words.say,
        "said": lambda sentence: said_in(sentence, dossier.head.language, words),
        "own": lambda text: own_in(text, dossier.head.language, words),
    }


def _facts(dossier: RunData, words: Words) -> Iterator[tuple[str, str]]:
    """The head of the page: which run this is."""
    head, called = dossier.head, DisplayNames(dossier.head, words)
    model = MODELS.get(dossier.governance.model)
    yield words.say("page.fact-scenario"), head.scenario
    yield words.say("page.fact-seed"), str(head.seed)
    yield words.say("page.fact-offices"), called.offices(office.code for office in head.offices)
    yield words.say("page.fact-model"), head.model
    yield words.say("page.fact-governance"), dossier.governance.model if model is None else words.say(model)
    times = {"time": words.time(head.ended_at_us), "planned": words.time(head.duration_us)}
    yield words.say("page.fact-length"), words.say("page.length", **times)
    yield words.say("page.fact-date"), words.date(head.calendar)
    if head.live is None:
        yield words.say("page.fact-transport"), words.say("page.simulated-short")
    else:
        yield words.say("page.fact-transport"), words.say(TRANSPORTS[head.transport])
        yield words.say("page.fact-speed"), _speed(head.live.speed, words)
        late = {"late": words.length(head.live.late_us), "allowed": words.length(head.live.late_allowed_us)}
        yield words.say("page.fact-late"), words.say("page.too-late" if head.live.was_late else "page.late", **late)
    if head.overrides:
        yield words.say("page.fact-overrides"), " · ".join(head.overrides)


def _speed(speed: str, words: Words) -> str:
    return words.say("page.speed-max") if speed == "max" else words.say("page.speed", speed=speed)
