"""Renders a run as one self-contained HTML file. The same run gives the same bytes."""

from collections.abc import Iterator

from markupsafe import Markup

from ipchain.report.data.run import RunData
from ipchain.report.page import picture, verdict
from ipchain.report.page.frame import Part, framed, rendered
from ipchain.report.page.sections import FOLDS, SECTIONS, Reader
from ipchain.report.page.words import Words
from ipchain.sentences.catalogue import Language

_OF_THE_LEDGER = frozenset({"story", "legal", "rights"})
"""The folds that tell of one ledger, although after a split there are several."""


def page(dossier: RunData, language: Language, reader: Reader = "member") -> bytes:
    """The page in UTF-8. Every reader gets the same first screen; `sections.FOLDS` says what follows."""
    words, head = Words(language), dossier.head
    parts = tuple(_parts(dossier, words, reader))
    made_by = words.say("page.made-by", version=head.ipchain)
    return framed(
        words,
        verdict.top(dossier, words),
        first=_first_screen(dossier, words),
        parts=parts,
        sheet_head=f"{head.scenario} · {head.seed} · {head.trace_sha256[:16]}",
        made_by=words.sentences(made_by, "" if reader == "researcher" else words.say("page.other-readers")),
        version=head.ipchain,
        styles=("page/assets/picture.css",),
        scripts=(
            *(() if dossier.picture is None else ("page/assets/picture.js",)),
            *("page/assets/space_time.js" for part in parts if part.id == "space-time"),
        ),
        with_glossary=reader != "engineer",
    )


def _first_screen(dossier: RunData, words: Words) -> Markup:
    views = {"picture.html.j2": picture.shows(dossier, words), "verdict.html.j2": verdict.shows(dossier, words)}
    return Markup().join(rendered(name, words, dossier.head.language, it=it) for name, it in views.items() if it)


def _parts(dossier: RunData, words: Words, reader: Reader) -> Iterator[Part]:
    folds, is_split = FOLDS[reader], dossier.answer is not None and dossier.answer.register == "split"
    there = {name: it for name in folds if (it := SECTIONS[name].shows(dossier, words)) is not None}
    titles = {name: SECTIONS[name].title for name in there}  # so that a section can point to another
    for name, it in there.items():
        body = rendered(SECTIONS[name].template, words, dossier.head.language, it=it, head=dossier.head, titles=titles)
        title, start = words.say(titles[name]), folds[name]
        finding = words.sentences(words.say("verdict.split") if is_split and name in _OF_THE_LEDGER else "", it.finding)
        yield Part(name, title, finding, body, is_open=start == "open", on_paper=start != "screen")
