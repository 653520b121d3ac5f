"""Renders the advice on a needs file as an HTML page, as files, and for the terminal.

It shows the recommendation, the candidates for keeping the register and for taking decisions, what would change the
recommendation, the costs, and why candidates were excluded.
"""

from collections.abc import Iterable, Iterator
from typing import Final

from msgspec import UNSET
from msgspec.structs import replace

from ipchain.foundation.names import HOUR
from ipchain.report.document import blocks
from ipchain.report.document.blocks import (
    AmountBar,
    AuthorText,
    Block,
    BulletList,
    ComparisonGrid,
    Content,
    GridRow,
    HangingLine,
    Heading,
    Link,
    Paragraph,
    SectionFinding,
    SentenceLines,
    Strong,
    StyledText,
    Table,
)
from ipchain.report.document.markdown import render_markdown
from ipchain.report.document.terminal import BLANK, count_columns
from ipchain.report.folder import PAGE
from ipchain.report.page.frame import PageHeader, PageSection
from ipchain.report.page.sheet import SheetPage, export_sheet_figures, render_sheet_page
from ipchain.report.page.words import Localizer
from ipchain.report.result_folder import ADVICE_JSON
from ipchain.sentences.catalogue import Language, language_or_english
from ipchain.sentences.sentence import Count, Sentence, format_argument
from ipchain.sentences.translation import translate_text
from ipchain.sentences.visible_text import encode_json_file
from ipchain.tools.advice.model import Advice, Question, Result, Row
from ipchain.tools.advice.needs.rules import OWN_RULE
from ipchain.tools.advice.needs.table import NEEDS, VotingNeed, WitnessNeed, advice_sentence
from ipchain.tools.advice.needs.trials import MOTION_COUNT
from ipchain.tools.advice.replays import CHOICE_FILE, describe_candidate, format_replay_path
from ipchain.tools.advice.report import wording

_MAX_IDENTICAL_ROWS: Final = 5


def render_advice_page(advice: Advice, language: Language | None = None) -> bytes:
    """Render the HTML page in UTF-8, by default in the language of the needs file."""
    language = language or language_or_english(advice.language)
    return render_sheet_page(_SheetBuilder(advice, language).build(), language, advice.language)


def render_advice_files(advice: Advice, language: Language) -> Iterator[tuple[str, bytes]]:
    """Yield (path, content) for the page, its figures and data, a summary, and the scenarios that it links to."""
    sheet = _SheetBuilder(advice, language).build()
    yield PAGE, render_sheet_page(sheet, language, advice.language)
    yield from ((f"data/{name}", figure) for name, figure in export_sheet_figures(sheet, language))
    yield ADVICE_JSON, encode_json_file(advice)
    yield "summary.md", render_markdown(_render_summary(sheet, language)).encode()
    yield from ((path, text.encode()) for path, text in advice.replays.items())


def _render_summary(sheet: SheetPage, language: Language) -> Iterator[Block]:
    yield Heading(AuthorText(translate_text(sheet.header.question, language)), level=2)
    yield SentenceLines([*map(Strong, sheet.header.answer), *(text for _, text in sheet.header.lines)])
    for title, lines in sheet.notes:
        yield Heading(title)
        yield BulletList(lines)
    yield Paragraph(advice_sentence("simulated").text(language))


class _SheetBuilder:
    def __init__(self, advice: Advice, language: Language) -> None:
        self._advice = advice
        self._language = language

    def build(self) -> SheetPage:
        advice = self._advice
        text = self._format
        answer = text(wording.describe_recommendation(advice))
        return SheetPage(
            header=PageHeader(
                tab=answer,
                question=advice.title or text(advice_sentence("question")),
                answer=[answer],
                lines=[(text(label), text(fact)) for label, fact in wording.list_key_facts(advice)],
                is_alarm=not advice.fits,
            ),
            tables=[
                self._build_grid("register", advice.register, self._list_register_notes()),
                self._build_grid("decisions", advice.decisions, self._list_decision_notes()),
            ],
            notes=[
                (
                    text(advice_sentence("title-changes")),
                    [text(change) for change in wording.describe_sensitivity(advice)],
                ),
                (text(advice_sentence("title-unknown")), [text(caveat) for caveat in wording.list_caveats(advice)]),
            ],
            collapsed_sections=[
                PageSection("costs", text(advice_sentence("title-costs")), list(self._build_costs()), is_open=True),
                PageSection("exclusions", text(advice_sentence("title-exclusions")), list(self._build_exclusions())),
                PageSection("timeouts", text(advice_sentence("title-timeouts")), list(self._build_timeouts())),
            ],
            footer=text(wording.describe_run_count(advice)),
            print_header=advice.name,
        )

    def _format(self, *sentences: Sentence) -> str:
        """Join the sentences into one text, capitalising each."""
        capitalised = (format_argument(sentence, "capital", self._language) for sentence in sentences)
        return Localizer(self._language).sentences(*capitalised)

    def _build_grid(self, name: str, question: Question, notes: Iterator[Sentence]) -> ComparisonGrid:
        head = [
            self._format(wording.describe_tested_need(self._advice, result.need)) for result in question.rows[0].results
        ]
        rows = [self._build_row(row, is_chosen=row.name == question.choice) for row in question.rows]
        return ComparisonGrid(name, self._format(advice_sentence(f"title-{name}")), head, rows, self._format(*notes))

    def _build_row(self, row: Row, *, is_chosen: bool) -> GridRow:
        remarks = []
        if is_chosen:
            remarks.append(advice_sentence("chosen"))
        if row.remedies:
            remarks.append(advice_sentence("adjusted"))
        remark = advice_sentence("list", items=tuple(remarks)).text(self._language) if remarks else ""
        results = [self._build_cell(row, result) for result in row.results]
        return GridRow(self._format(describe_candidate(row.name)), results, remark, is_chosen)

    def _build_cell(self, row: Row, result: Result) -> blocks.GridCell:
        bar = None
        # An office that joins may be the one whose cost was judged.
        yearly_costs = (costs[result.need] for costs in row.year.values() if result.need in costs)
        if yearly_cost := next((cost for cost in yearly_costs if cost.total == result.value), None):
            bar = AmountBar(yearly_cost.filings, yearly_cost.idle, result.bound)
        elif NEEDS[result.need].unit == "share":
            bar = AmountBar(result.value or 0, limit=result.bound)

        is_ok = None
        if result.need in self._advice.needs and (
            result.value is not None or isinstance(NEEDS[result.need], WitnessNeed)
        ):
            is_ok = not result.reason

        text = wording.describe_need_result(result).text(self._language)
        link = format_replay_path(row.name, result.need) if result.replay else ""
        return blocks.GridCell(text, is_ok, link, bar)

    def _list_register_notes(self) -> Iterator[Sentence]:
        advice = self._advice
        rows = advice.register.rows
        if any(NEEDS[result.need].unit != "bytes" for result in rows[0].results):
            yield advice_sentence("note-times")
        allowed_us = advice.needs.get("wait_in_trouble")
        if isinstance(allowed_us, int):
            yield advice_sentence("note-allowed", allowed=allowed_us)
        if min(advice.filings.values()) < advice.filings[advice.smallest]:
            yield advice_sentence("note-bars-joining", smallest=advice.smallest)
        else:
            yield advice_sentence("note-bars", smallest=advice.smallest)
        yield self._describe_leader()
        if any(row.remedies for row in rows):
            yield advice_sentence("note-adjusted")
        yield from wording.describe_chosen_settings(advice)
        if names := wording.list_omitted_candidates(advice):
            yield advice_sentence("note-left-out", names=names)

    def _describe_leader(self) -> Sentence:
        advice = self._advice
        central = advice.central or advice.largest
        if advice.has_searched_rules and advice.smallest in (advice.validators or advice.filings):
            return advice_sentence("note-smallest-leads", smallest=advice.smallest, central=central)
        return advice_sentence("note-largest-leads", largest=advice.largest, central=central)

    def _list_decision_notes(self) -> Iterator[Sentence]:
        if self._advice.decisions.rows[0].results[0].joined is UNSET:
            yield advice_sentence("note-exact")
        else:
            yield advice_sentence("note-exact-joining", offices=self._advice.offices("joining"))
        if self._advice.has_searched_rules:
            yield advice_sentence("note-adopted")

        needs = (NEEDS[name] for name in self._advice.needs)
        if any(isinstance(need, VotingNeed) and need.metric for need in needs):
            yield advice_sentence("note-voted", count=MOTION_COUNT)

        first_row = self._advice.decisions.rows[0]
        if first_row.name == OWN_RULE:
            rule = tuple(f"{key} {value}" for key, value in first_row.rule.items())
            yield advice_sentence("note-own-rule", keys=rule)

        chosen = self._advice.decisions.chosen_row
        if chosen and chosen.settings:
            votes = tuple(f"{office} {weight}" for office, weight in chosen.settings.items())
            yield advice_sentence("note-votes", votes=votes)

    def _build_costs(self) -> Iterator[Block]:
        """Yield the section on each office's yearly costs under the chosen candidate; nothing if none fits."""
        advice = self._advice
        language = self._language
        chosen = advice.register.chosen_row
        if chosen is None:
            return

        rows: dict[str, list[str]] = {}
        for office, costs in chosen.year.items():
            storage = costs["storage"]
            traffic = costs["traffic"]
            processor_time = costs["processor_time"]
            amounts = (
                wording.round_amount(storage.total, "bytes"),
                wording.round_amount(traffic.total, "bytes"),
                wording.round_amount(traffic.idle / (traffic.total or 1), "share"),
                advice_sentence("hours", count=wording.round_amount(processor_time.total / HOUR, "count")),
            )
            is_joining = office in advice.offices("joining")
            name = advice_sentence("joins", office=office).text(language) if is_joining else office
            cells = (advice_sentence("amount", value=amount).text(language) for amount in amounts)
            rows[office] = [name, str(Count(advice.filings[office])), *cells]

        _, _, storage_text, traffic_text, *_ = rows[advice.smallest]
        finding = advice_sentence("costs", office=advice.smallest, storage=storage_text, traffic=traffic_text)
        yield SectionFinding(self._format(finding))

        columns = ("office", "filings", "storage", "traffic", "idle", "processor")
        head = [self._format(advice_sentence(f"column-{column}")) for column in columns]
        body = list(self._merge_identical_rows(rows.values()))
        yield Table(head, body, "costs", self._format(advice_sentence("title-costs")))
        yield Paragraph(self._format(advice_sentence("note-costs"), self._describe_leader()), "note")
        if CHOICE_FILE in advice.replays:
            yield Paragraph(Link(self._format(advice_sentence("choice-file", file=CHOICE_FILE)), CHOICE_FILE), "note")

    def _merge_identical_rows(self, rows: Iterable[list[str]]) -> Iterator[list[str]]:
        """Collapse the rows of offices with identical values into one, if there are many of them."""
        names_by_cells: dict[tuple[str, ...], list[str]] = {}
        for name, *values in rows:
            names_by_cells.setdefault(tuple(values), []).append(name)

        for cells, names in names_by_cells.items():
            if len(names) > _MAX_IDENTICAL_ROWS:
                label = advice_sentence("and-others", office=names[0], count=len(names) - 1).text(self._language)
                yield [label, *cells]
            else:
                yield from ([name, *cells] for name in names)

    def _build_timeouts(self) -> Iterator[Block]:
        """Yield the section on the timeouts of each candidate."""
        if lines := [self._format(line) for line in wording.describe_timeouts(self._advice)]:
            yield SectionFinding(self._format(advice_sentence("timeouts-searched")))
            yield BulletList(lines)

    def _build_exclusions(self) -> Iterator[Block]:
        """Yield the section that lists each failed need with the scenario that reproduces the failure."""
        advice = self._advice
        text = self._format
        rows: list[list[Content]] = [
            [
                text(describe_candidate(row.name)),
                text(wording.describe_tested_need(self._advice, result.need)),
                wording.describe_need_result(result).text(self._language),
                Link(result.replay, format_replay_path(row.name, result.need)),
            ]
            for row in (*advice.register.rows, *advice.decisions.rows)
            for result in row.results
            if result.replay
        ]
        if rows:
            yield SectionFinding(text(advice_sentence("exclusions", count=len(rows))))
            head = [text(advice_sentence(f"column-{column}")) for column in ("candidate", "need", "finding", "replay")]
            yield Table(head, rows, "exclusions", text(advice_sentence("title-exclusions")), ("", "", "one"))


def render_advice_lines(advice: Advice, language: Language) -> Iterator[Block]:
    """Yield the terminal output that follows the headline."""
    for fact_label, fact in wording.list_key_facts(advice):
        yield HangingLine("  ", advice_sentence("labelled", label=fact_label, text=fact).text(language))
    yield from (HangingLine("  ", setting.text(language)) for setting in wording.describe_chosen_settings(advice))

    for title, question in (("title-register", advice.register), ("title-decisions", advice.decisions)):
        yield BLANK
        yield HangingLine("  ", StyledText(advice_sentence(title).text(language), "strong"))
        for row in question.rows:
            if row.name == question.choice:
                verdict = "chosen"
            elif row.fits:
                verdict = "fits"
            else:
                verdict = "out"
            verdict_text = advice_sentence(verdict).text(language)
            label = f"    {verdict_text}{' ' * max(1, 8 - count_columns(verdict_text))}"
            candidate = _describe_candidate(advice, row).text(language)
            yield HangingLine(StyledText(label, "good" if row.fits else "bad"), candidate)

    for title, lines in (
        ("title-timeouts", list(wording.describe_timeouts(advice))),
        ("title-changes", list(wording.describe_sensitivity(advice))),
        ("title-unknown", list(wording.list_caveats(advice))),
    ):
        if not lines:
            continue
        yield BLANK
        yield HangingLine("  ", StyledText(advice_sentence(title).text(language), "strong"))
        yield from (HangingLine("  - ", line.text(language)) for line in lines)

    yield BLANK
    footer = f"{wording.describe_run_count(advice).text(language)} {advice_sentence('simulated').text(language)}"
    yield HangingLine("  ", StyledText(footer, "faint"))


def _describe_candidate(advice: Advice, row: Row) -> Sentence:
    """Name a candidate with the needs that it misses or, if it fits, with the share of motions that it adopts."""
    missed = tuple(
        advice_sentence(
            "missed",
            need=wording.describe_tested_need(advice, result.need),
            finding=wording.describe_need_result(result),
        )
        for result in row.results
        if result.reason
    )
    name = describe_candidate(row.name)
    if missed:
        line = advice_sentence("labelled", label=name, text=advice_sentence("clauses", items=missed))
    else:
        line = advice_sentence("row", name=name)

    adopted = next((result for result in row.results if result.need == "adopted"), None)
    if adopted and row.fits:
        return advice_sentence("adopts", row=line, share=wording.describe_need_result(replace(adopted, joined=UNSET)))
    return line
