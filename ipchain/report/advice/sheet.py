"""Advice as a page and on the terminal: the answer, both questions, what would change it, costs and exclusions."""

from collections.abc import Iterable, Iterator
from typing import Final

from ipchain.experiment.advice.advice import Advice, Question, Result, Row
from ipchain.experiment.advice.replays import CHOICE, name_of, path_of
from ipchain.names import HOUR
from ipchain.report.advice import wording
from ipchain.report.document import blocks
from ipchain.report.document.blocks import (
    AuthorText,
    Bar,
    Block,
    Bullets,
    Content,
    Finding,
    Grid,
    GridRow,
    Heading,
    Lines,
    Link,
    Paragraph,
    Strong,
    Table,
)
from ipchain.report.document.markdown import as_markdown
from ipchain.report.document.terminal import BLANK, labelled
from ipchain.report.folder import PAGE
from ipchain.report.page.frame import PageSection, Top
from ipchain.report.page.sheet import Sheet, sheet_figures, sheet_page
from ipchain.report.page.words import Localizer
from ipchain.scenario.needs.rules import OWN
from ipchain.scenario.needs.table import NEEDS, Noticed, Voted, advice_sentence
from ipchain.scenario.needs.trials import MOTIONS
from ipchain.sentences.catalogue import Language, or_english
from ipchain.sentences.sentence import Count, Sentence, format_fact
from ipchain.sentences.translation import translated
from ipchain.sentences.visible_text import as_json

ADVICE: Final = "data/advice.json"
_MOST_ALIKE: Final = 5


def advice_page(advice: Advice, language: Language | None = None) -> bytes:
    """The page in UTF-8, by default in the language of the needs file."""
    language = language or or_english(advice.language)
    return sheet_page(_Writer(advice, language).sheet(), language, advice.language)


def advice_files(advice: Advice, language: Language) -> Iterator[tuple[str, bytes]]:
    """The page with its figures and data, a short summary, and the scenarios that the page links to."""
    sheet = _Writer(advice, language).sheet()
    yield PAGE, sheet_page(sheet, language, advice.language)
    yield from ((f"data/{name}", figure) for name, figure in sheet_figures(sheet, language))
    yield ADVICE, as_json(advice)
    yield "summary.md", as_markdown(_summary(sheet, language)).encode()
    yield from ((path, text.encode()) for path, text in advice.replays.items())


def _summary(sheet: Sheet, language: Language) -> Iterator[Block]:
    yield Heading(AuthorText(translated(sheet.top.question, language)), level=2)
    yield Lines([*map(Strong, sheet.top.answer), *(text for _, text in sheet.top.lines)])
    for title, lines in sheet.notes:
        yield Heading(title)
        yield Bullets(lines)
    yield Paragraph(advice_sentence("simulated").text(language))


class _Writer:
    def __init__(self, advice: Advice, language: Language) -> None:
        self._advice = advice
        self._language = language

    def sheet(self) -> Sheet:
        advice, text = self._advice, self._text
        answer = text(wording.headline(advice))
        return Sheet(
            top=Top(
                tab=answer,
                question=advice.title or text(advice_sentence("question")),
                answer=[answer],
                lines=[(text(label), text(fact)) for label, fact in wording.facts(advice)],
                is_alarm=not advice.fits,
            ),
            tables=[
                self._grid("register", advice.register, self._register_note()),
                self._grid("decisions", advice.decisions, self._decisions_note()),
            ],
            notes=[
                (text(advice_sentence("title-changes")), [text(one) for one in wording.changes(advice)]),
                (text(advice_sentence("title-unknown")), [text(one) for one in wording.unknown(advice)]),
            ],
            folds=[
                PageSection("costs", text(advice_sentence("title-costs")), list(self._costs()), is_open=True),
                PageSection("exclusions", text(advice_sentence("title-exclusions")), list(self._exclusions())),
            ],
            foot=text(wording.runs_made(advice)),
            sheet_head=advice.name,
        )

    def _text(self, *sentences: Sentence) -> str:
        """The sentences in a row, each with a capital first letter."""
        return Localizer(self._language).sentences(*(format_fact(one, "capital", self._language) for one in sentences))

    def _grid(self, name: str, question: Question, notes: Iterator[Sentence]) -> Grid:
        head = [self._text(wording.tried(self._advice, result.need)) for result in question.rows[0].results]
        rows = [self._row(row, is_chosen=row.name == question.choice) for row in question.rows]
        return Grid(name, self._text(advice_sentence(f"title-{name}")), head, rows, self._text(*notes))

    def _row(self, row: Row, *, is_chosen: bool) -> GridRow:
        remarks = (advice_sentence("chosen"),) * is_chosen + (advice_sentence("adjusted"),) * bool(row.remedies)
        remark = advice_sentence("list", items=remarks).text(self._language) if remarks else ""
        results = [self._result(row, result) for result in row.results]
        return GridRow(self._text(name_of(row.name)), results, remark, is_chosen)

    def _result(self, row: Row, result: Result) -> blocks.GridCell:
        bar = None
        if paid := row.year.get(self._advice.smallest, {}).get(result.need):
            bar = Bar(paid.filings, paid.idle, result.bound)
        elif NEEDS[result.need].unit == "share":
            bar = Bar(result.value or 0, limit=result.bound)
        is_judged = result.need in self._advice.needs and (
            result.value is not None or isinstance(NEEDS[result.need], Noticed)
        )
        text = wording.shown(result).text(self._language)
        link = path_of(row.name, result.need) if result.replay else ""
        return blocks.GridCell(text, not result.reason if is_judged else None, link, bar)

    def _register_note(self) -> Iterator[Sentence]:
        advice, rows = self._advice, self._advice.register.rows
        if any(NEEDS[result.need].unit != "bytes" for result in rows[0].results):
            yield advice_sentence("note-times")
        if isinstance(allowed_us := advice.needs.get("wait_in_trouble"), int):
            yield advice_sentence("note-allowed", allowed=allowed_us)
        yield advice_sentence("note-bars", smallest=advice.smallest)
        yield self._leader()
        if any(row.remedies for row in rows):
            yield advice_sentence("note-adjusted")
        yield from wording.settings(advice)
        if names := wording.left_out(advice):
            yield advice_sentence("note-left-out", names=names)

    def _leader(self) -> Sentence:
        advice = self._advice
        if advice.is_searched and advice.smallest in (advice.validators or advice.filings):
            return advice_sentence(
                "note-smallest-leads", smallest=advice.smallest, central=advice.central or advice.largest
            )
        return advice_sentence("note-largest-leads", largest=advice.largest, central=advice.central or advice.largest)

    def _decisions_note(self) -> Iterator[Sentence]:
        yield advice_sentence("note-exact")
        if self._advice.is_searched:
            yield advice_sentence("note-adopted")
        if any(isinstance(need := NEEDS[name], Voted) and need.figure for name in self._advice.needs):
            yield advice_sentence("note-voted", count=MOTIONS)
        if (own := self._advice.decisions.rows[0]).name == OWN:
            yield advice_sentence("note-own-rule", keys=tuple(f"{key} {value}" for key, value in own.rule.items()))
        if (best := self._advice.decisions.chosen) and best.settings:
            yield advice_sentence(
                "note-votes", votes=tuple(f"{office} {votes}" for office, votes in best.settings.items())
            )

    def _costs(self) -> Iterator[Block]:
        advice, language = self._advice, self._language
        if (best := advice.register.chosen) is None:
            return
        rows: dict[str, list[str]] = {}
        for office, paid in best.year.items():
            storage, traffic, processor = paid["storage"], paid["traffic"], paid["processor_time"]
            amounts = (
                wording.rounded(storage.total, "bytes"),
                wording.rounded(traffic.total, "bytes"),
                wording.rounded(traffic.idle / (traffic.total or 1), "share"),
                advice_sentence("hours", count=wording.rounded(processor.total / HOUR, "count")),
            )
            name = (
                advice_sentence("joins", office=office).text(language)
                if office in advice.offices("joining")
                else office
            )
            figures = (advice_sentence("amount", value=one).text(language) for one in amounts)
            rows[office] = [name, str(Count(advice.filings[office])), *figures]
        _, _, storage_text, traffic_text, *_ = rows[advice.smallest]
        yield Finding(
            self._text(advice_sentence("costs", office=advice.smallest, storage=storage_text, traffic=traffic_text))
        )
        columns = ("office", "filings", "storage", "traffic", "idle", "processor")
        head = [self._text(advice_sentence(f"column-{one}")) for one in columns]
        yield Table(head, list(self._merged(rows.values())), "costs", self._text(advice_sentence("title-costs")))
        yield Paragraph(self._text(advice_sentence("note-costs"), self._leader()), "note")
        if CHOICE in advice.replays:
            yield Paragraph(Link(self._text(advice_sentence("choice-file", file=CHOICE)), CHOICE), "note")

    def _merged(self, rows: Iterable[list[str]]) -> Iterator[list[str]]:
        """Many offices with the same figures share a row."""
        alike: dict[tuple[str, ...], list[str]] = {}
        for name, *figures in rows:
            alike.setdefault(tuple(figures), []).append(name)
        for same, names in alike.items():
            merged = advice_sentence("and-others", office=names[0], count=len(names) - 1).text(self._language)
            yield from ([name, *same] for name in ([merged] if len(names) > _MOST_ALIKE else names))

    def _exclusions(self) -> Iterator[Block]:
        advice, text = self._advice, self._text
        rows: list[list[Content]] = [
            [
                text(name_of(row.name)),
                text(wording.tried(self._advice, result.need)),
                wording.shown(result).text(self._language),
                Link(result.replay, path_of(row.name, result.need)),
            ]
            for row in (*advice.register.rows, *advice.decisions.rows)
            for result in row.results
            if result.replay
        ]
        if rows:
            yield Finding(text(advice_sentence("exclusions", count=len(rows))))
            head = [text(advice_sentence(f"column-{one}")) for one in ("candidate", "need", "finding", "replay")]
            yield Table(head, rows, "exclusions", text(advice_sentence("title-exclusions")), ("", "", "one"))


def advice_lines(advice: Advice, language: Language) -> Iterator[Block]:
    """What the terminal shows below the first line."""
    for label, fact in wording.facts(advice):
        yield Paragraph(f"  {advice_sentence('labelled', label=label, text=fact).text(language)}")
    yield from (Paragraph(f"  {one.text(language)}") for one in wording.settings(advice))
    for title, question in (("title-register", advice.register), ("title-decisions", advice.decisions)):
        yield BLANK
        yield Paragraph(f"  {advice_sentence(title).text(language)}", "strong")
        for row in question.rows:
            missed = tuple(
                advice_sentence("missed", need=wording.tried(advice, one.need), finding=wording.shown(one))
                for one in row.results
                if one.reason
            )
            name = name_of(row.name)
            line = (
                advice_sentence("labelled", label=name, text=advice_sentence("clauses", items=missed))
                if missed
                else advice_sentence("row", name=name)
            )
            if adopted := next((one for one in row.results if one.need == "adopted" and row.fits), None):
                line = advice_sentence("adopts", row=line, share=wording.shown(adopted))
            word = "chosen" if row.name == question.choice else "fits" if row.fits else "out"
            yield labelled(
                f"    {advice_sentence(word).text(language):<8}", "good" if row.fits else "bad", line.text(language)
            )
    for title, lines in (("title-changes", wording.changes(advice)), ("title-unknown", wording.unknown(advice))):
        yield BLANK
        yield Paragraph(f"  {advice_sentence(title).text(language)}", "strong")
        yield from (Paragraph(f"    {line.text(language)}") for line in lines)
    yield BLANK
    yield Paragraph(
        f"  {wording.runs_made(advice).text(language)} {advice_sentence('simulated').text(language)}", "faint"
    )
