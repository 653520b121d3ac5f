"""Draws blocks as HTML. All text is escaped, and its control characters and direction marks are made visible."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from itertools import zip_longest
from typing import Final, assert_never

from markupsafe import Markup, escape
from msgspec import Struct
from msgspec.structs import replace

from ipchain.report.charts.grid import SIGNS, bar
from ipchain.report.charts.svg import width_of
from ipchain.report.document import blocks
from ipchain.report.document.blocks import Content, Details, Heading, Paragraph, Table
from ipchain.sentences.catalogue import Language, template
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.visible_text import escape_controls

_SOURCE: Final = re.compile(r"(?<=《)(?=[^《》<>]*[A-Za-z]{2})[^《》<>]*(?=》(?![^<]*>))")
"""The untranslated title of a source in a Chinese sentence, outside any tag."""


class Html(Struct, frozen=True):
    """The renderer for one page: its language, that of the scenario's author, and the ids of its sections."""

    language: Language
    authors_language: str
    sections: Collection[str] = ()

    def draw(self, *content: Content) -> Markup:
        """The content as HTML."""
        return Markup(self._lines(content))  # noqa: S704 - `_draw` escapes all text

    def _lines(self, content: Iterable[Content]) -> str:
        return "\n".join(filter(None, map(self._draw, content)))

    def _draw(self, it: Content) -> str:
        match it:
            case str():
                return _escaped(it)
            case tuple():
                return "".join(map(self._draw, it))
            case None:
                return ""
            case blocks.Span(text, style):
                return _element("span", self._draw(text), style)
            case LocalizedText(own=True) if it.in_language(self.language) == it.en:
                return self._draw(blocks.AuthorText(it.en))
            case LocalizedText():
                text = _escaped(it.in_language(self.language))
                return text if it.is_in(self.language) else _element("span", text, lang="en")
            case blocks.AuthorText(text):
                language = "" if self.authors_language == self.language else self.authors_language
                return _element("bdi", _escaped(" ".join(text.split())), "own", lang=language)
            case blocks.Marked(text) | blocks.Finding(text):
                word = re.escape(self._say("legal.unverified"))
                bracket = rf" ?[(\uff08]([^()\uff08\uff09<>]*{word})[)\uff09]"
                marked = re.sub(bracket, r' <span class="doubt">\1</span>', _escaped(text))
                return _SOURCE.sub(lambda title: _element("cite", title[0], lang="en" * title[0].isascii()), marked)
            case blocks.Verbatim(text):
                return _escaped(text)
            case blocks.Strong(text):
                return _element("strong", _escaped(text))
            case blocks.Code(text, style):
                return _element("code", _escaped(text), style)
            case blocks.Data(text):
                return _element("data", _escaped(text), value=text)
            case blocks.Link(text, target, name):
                return _element("a", _escaped(text), href=target, download=name)
            case blocks.SectionLink(name):
                return self._draw(blocks.Link(self._say(f"{name}.title"), f"#{name}")) if name in self.sections else ""
            case Heading(text, name, level):
                return _element(f"h{level}", self._draw(text), id=name)
            case Paragraph(text, style):
                return _element("p", self._draw(text), style) if text else ""
            case blocks.Hanging(label, text):
                return _element("p", self._draw((label, text)))
            case blocks.Lines(items):
                return _element("p", self._lines(items))
            case blocks.Bullets(items):
                return _element("ul", "\n".join(_element("li", self._draw(item)) for item in items))
            case blocks.Facts(rows, style):
                return _element("dl", "\n".join(self._fact(*row) for row in rows), style)
            case Table():
                return self._table(it)
            case blocks.Grid():
                return self._grid(it)
            case blocks.Figure():
                return self._figure(it)
            case blocks.Command():
                return self._command(it)
            case Details():
                summary = _element("summary", self._draw(it.summary), id=it.summary_id)
                return _element("details", f"{summary}\n{self._lines(it.blocks)}", it.style, id=it.id, open=it.is_open)
            case blocks.Group(kind, content, style):
                return _element(kind, self._lines(content), style)
            case _:
                assert_never(it)

    def _say(self, key: str) -> str:
        return template(self.language, *key.split("."))

    def _fact(self, name: Content, *values: Content) -> str:
        described = "".join(_element("dd", self._draw(value)) for value in values)
        return _element("div", _element("dt", self._draw(name)) + described)

    def _table(self, table: Table) -> str:
        caption = f"{table.id}-caption"
        # A stacked table hides its head on a phone, so each cell carries the heading as a label.
        labels = [heading if table.stacks else "" for heading in table.head]
        styles = [*table.styles, *[""] * (len(table.head) - len(table.styles))]

        def row(cells: Sequence[Content], attributes: Mapping[str, str] | None = None) -> str:
            drawn = [_element("th", self._draw(cells[0]), styles[0], scope="row")]
            for cell, label, style in zip(cells[1:], labels[1:], styles[1:], strict=True):
                drawn.append(
                    _element("td", self._draw(cell), "blank" if cell == "\N{EN DASH}" else style, data_label=label)
                )
            return _element("tr", "".join(drawn), **(attributes or {}))

        head = "".join(
            _element("th", _escaped(heading), "" if table.stacks else style, scope="col")
            for heading, style in zip(table.head, styles, strict=True)
        )
        parts = (
            _element("caption", self._draw(table.caption), "hidden-words" if table.stacks else "", id=caption),
            _element("thead", _element("tr", head)),
            _element("tbody", "\n".join(row(*one) for one in zip_longest(table.rows, table.attributes))),
            _element("tfoot", row(table.foot)) if table.foot else "",
        )
        return _scrolling("div", _element("table", "\n".join(parts), "blocks" if table.stacks else ""), caption)

    def _grid(self, grid: blocks.Grid) -> str:
        columns = [_results(grid, column) for column in range(len(grid.head))]
        rows = []
        for row, *results in zip(grid.rows, *columns, strict=True):
            name = self._draw((row.name, " ", blocks.Span(row.remark, "note")) if row.remark else row.name)
            rows.append(_element("tr", _element("th", name, scope="row") + "".join(results), "chosen" * row.is_chosen))
        title = _element("th", _escaped(grid.title), scope="col", id=f"{grid.id}-title")
        head = title + "".join(_element("th", _escaped(heading), scope="col") for heading in grid.head)
        parts = _element("thead", _element("tr", head)) + _element("tbody", "\n".join(rows))
        table = _scrolling("div", _element("table", parts, "grid", id=grid.id), f"{grid.id}-title")
        return table + self._draw(Paragraph(grid.note, "note"))

    def _figure(self, figure: blocks.Figure) -> str:
        finding = _element("p", _escaped(figure.finding), id=f"{figure.id}-finding")
        numbers = (replace(figure.table, id=figure.id, caption=figure.title),)
        parts = (
            _element("figcaption", self._draw(Heading(figure.title, f"{figure.id}-title")) + f"\n{finding}"),
            _element("div", _escaped(figure.svg), "chart"),
            self._draw(Paragraph(figure.note, "note")),
            self._draw(Details(self._say("page.numbers"), numbers, "numbers")) if figure.table.rows else "",
        )
        return _element("figure", "\n".join(parts), "figure", id=figure.id)

    def _command(self, command: blocks.Command) -> str:
        text = _scrolling("pre", self._draw(blocks.Code(command.text)), command.heading_id)
        copy, copied = self._say("reproduce.copy"), self._say("reproduce.copied")
        button = _element("button", _escaped(copy), type="button", data_copy=True, data_copied=copied, hidden=True)
        return _element("div", f"{text}\n{button}", "command")


def _results(grid: blocks.Grid, column: int) -> Iterator[str]:
    """The cells of one column. Each text is given the room of the widest, so that the bars begin on one line."""
    results, longest = [row.results[column] for row in grid.rows], grid.longest(column)
    widest = max((f"{SIGNS[one.ok]}{one.text}" for one in results if one.bar), key=width_of, default="")
    for one in results:
        text = _element("a", _escaped(one.text), href=one.link) if one.link else _escaped(one.text)
        if one.ok is not None:
            text = _element("b", SIGNS[one.ok]) + text
        if one.bar:
            drawn = _element("svg", bar(one.bar, lambda amount: f"{100 * amount / longest:.1f}%"), aria_hidden="true")
            text = _element("span", _element("span", text, data_widest=widest) + drawn, "measure")
        style = "yes" if one.ok else "no" if one.ok is not None else "" if one.bar else "neither"
        amount = str(one.bar.value + one.bar.pale) if one.bar else ""
        yield _element("td", text, style, data_label=grid.head[column], data_value=amount)


def _scrolling(tag: str, html: str, named_by: str) -> str:
    """An element that may be wider than the screen, and that the keyboard can scroll."""
    return _element(tag, html, "scroll", role="region", tabindex="0", aria_labelledby=named_by)


def _element(tag: str, html: str, style: str = "", /, **attributes: str | bool) -> str:
    """An element around HTML. Attributes that are empty or False are left out; `_` in a name stands for `-`."""
    start = f'{tag} class="{_escaped(style)}"' if style else tag
    for name, value in attributes.items():
        if value:
            start += f" {name.replace('_', '-')}" + (f'="{_escaped(value)}"' if isinstance(value, str) else "")
    return f"<{start}>{html}</{tag}>"


def _escaped(text: str) -> str:
    return str(text if isinstance(text, Markup) else escape(escape_controls(text)))
