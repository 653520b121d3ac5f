"""The page of a run with several ledgers: the answer, one picture with a lane for each ledger, and four folds."""

from collections.abc import Iterator
from fractions import Fraction
from typing import Final
from urllib.parse import quote

from markupsafe import Markup

from ipchain.report.charts.lanes import Captions, lay_out
from ipchain.report.data.ledgers import FOLDER, LedgersData
from ipchain.report.folder import PAGE
from ipchain.report.link_summary import LinkMeasured
from ipchain.report.page import must_hold
from ipchain.report.page.following import following_parts
from ipchain.report.page.frame import Part, Top, framed, own_in, rendered
from ipchain.report.page.sections import Reader
from ipchain.report.page.verdict import VERDICT_WORDS, territorial
from ipchain.report.page.words import Words
from ipchain.sentences.catalogue import Language

_LAYERS: Final = {
    "technical": "interop.technical",
    "semantic": "interop.semantic",
    "organisational": "interop.organisational",
    "legal": "interop.legal",
}
_PARTS: Final = {
    "carrying": "ledgers.carrying",
    "ordering there": "ledgers.ordering-there",
    "way back": "ledgers.way-back",
    "ordering here": "ledgers.ordering-here",
}
_TONES: Final = {"done": "good", "doubt": "wait", "refused": "stop", "open": "wait"}


def ledgers_page(data: LedgersData, language: Language, reader: Reader = "member", beside: str | None = PAGE) -> bytes:
    """The page in UTF-8. `beside` is the file name of each ledger's own page; None where there are no such files."""
    words, summary = Words(language), data.summary
    answer, origin = summary.answer, summary.made_from
    assert answer is not None
    law = words.sentences(*map(words.said, (answer.law, *answer.remarks)), *territorial(summary.note, words))
    top = Top(
        tab=f"{answer.tab(language)} · {origin.scenario}",
        question=own_in(summary.title, data.authors_language, words),
        answer=tuple(map(words.said, answer.sentences)),
        lines=((words.say("verdict.law"), law), (words.say("verdict.expected"), words.said(answer.expected))),
        is_alarm=answer.register != "whole",
    )
    captions = Captions(
        said=words.said,
        answer=words.say("ledgers.answer"),
        faults=words.say("ledgers.faults"),
        title_of=lambda right: words.say("ledgers.title-of", right=right),
        listed=words.list,
    )
    picture = {"drawing": lay_out(data, captions), "is_whole": data.is_drawn_whole}
    return framed(
        words,
        top,
        first=rendered("ledgers-picture.html.j2", words, data.authors_language, it=picture),
        parts=tuple(_parts(data, words, reader, beside)),
        sheet_head=f"{origin.scenario} · {origin.seed} · {summary.trace_sha256[:16]}",
        made_by=words.say("page.made-by", version=origin.ipchain),
        version=origin.ipchain,
        styles=("page/assets/ledgers.css",),
        with_glossary=reader != "engineer",
    )


def _parts(data: LedgersData, words: Words, reader: Reader, beside: str | None) -> Iterator[Part]:
    summary = data.summary
    assert summary.answer is not None

    def body(template: str, it: object) -> Markup:
        return rendered(template, words, data.authors_language, it=it)

    lines = summary.answer.steps
    steps = [
        {
            "number": number,
            "when": words.said(line.when),
            "say": row.say,
            "where": _where(row.ledgers, words),
            "tone": _TONES[line.tone],
            "became": row.became,
        }
        for number, (line, row) in enumerate(zip(lines, data.steps, strict=True), 1)
    ]
    if steps:
        refused = sum(line.tone == "refused" for line in lines)
        finding = words.say("ledgers.steps-finding", count=len(steps), refused=refused)
        title = words.say("ledgers.steps")
        yield Part("steps", title, finding, body("ledgers-steps.html.j2", steps), is_open=reader == "member")
    yield from following_parts(data, words)
    if summary.links:
        sent, recognised = sum(one.sent for one in summary.links), sum(one.recognised for one in summary.links)
        finding = words.say("ledgers.links-finding", count=recognised, total=sent)
        rows = [_direction(one, words) for one in summary.links]
        title = words.say("ledgers.links")
        yield Part("links", title, finding, body("ledgers-links.html.j2", rows), is_open=reader == "researcher")
    ledgers = [
        {
            "lane": lane,
            "verdict": one.verdict,
            "word": words.say(next(key for word, key in VERDICT_WORDS.items() if word == one.verdict)),
            "page": beside and f"{FOLDER}/{quote(lane.name)}/{beside}",
        }
        for lane, one in zip(data.lanes, summary.ledgers, strict=True)
    ]
    finding = words.list(f"{one.name} ({one.model})" for one in summary.ledgers)
    yield Part("ledgers", words.say("ledgers.each"), finding, body("ledgers-each.html.j2", ledgers))
    checks = must_hold.view_of(data.must_hold, words)
    is_open = reader == "engineer" or summary.verdict != "holds"
    yield Part("must-hold", words.say("must-hold.title"), checks.finding, body("must-hold.html.j2", checks), is_open)
    again = {"command": data.command, "trace": summary.trace_sha256}
    finding = words.say("ledgers.again-finding", seed=str(summary.made_from.seed))
    yield Part("reproduce", words.say("reproduce.title"), finding, body("ledgers-again.html.j2", again), on_paper=False)


def _where(ledgers: tuple[str, ...], words: Words) -> str:
    sender, *receivers = ledgers
    return words.say("ledgers.from-to", sender=sender, receiver=words.list(receivers)) if receivers else sender


def _direction(one: LinkMeasured, words: Words) -> dict[str, object]:
    """The cells of one direction: a text, and smaller lines below it."""
    unmeasured = (words.say("ledgers.not-measured"),)
    layers = [
        words.say("ledgers.layer", layer=words.say(_LAYERS[at.layer]), count=at.passed, total=at.reached)
        for at in one.layers
        if at.reached
    ]
    weakest = words.say("ledgers.none-weak") if one.recognised == one.sent else words.say("ledgers.no-score")
    if one.weakest_layer is not None:
        weakest = words.say(_LAYERS[one.weakest_layer])
    parts = [
        words.say("ledgers.part", part=words.say(_PARTS[part]), time=words.length(time_us))
        for part, time_us in one.crossing_us.items()
    ]
    return {
        "name": _where((one.sender, one.receiver), words),
        "cells": (
            (
                words.say("ledgers.of", count=one.recognised, total=one.answered),
                words.share(Fraction(one.recognised, one.answered)),
            )
            if one.answered
            else unmeasured,
            (weakest, *layers) if layers else unmeasured,
            (words.length(sum(one.crossing_us.values())), *parts) if parts else unmeasured,
            (
                words.say(
                    "ledgers.to-lie-notaries" if one.proof == "notaries" else "ledgers.to-lie", count=one.fewest_to_lie
                ),
                *((words.say("ledgers.by-lock"),) if one.proof == "hash-lock" else ()),
                words.say("ledgers.to-stop", count=one.fewest_to_stop),
            ),
            (words.say("ledgers.licences", count=one.legal_gap),) if one.answered else unmeasured,
        ),
    }
