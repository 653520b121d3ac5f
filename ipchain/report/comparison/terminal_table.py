"""Lays out the table of a comparison's answer for the terminal. Long headings and answers are wrapped."""

import re
from collections.abc import Iterator, Sequence
from itertools import zip_longest
from textwrap import wrap
from typing import Final

from ipchain.report.comparison.summary import AnswerTable
from ipchain.report.document.blocks import Paragraph, StyledText
from ipchain.report.document.terminal import Tone, count_columns
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.visible_text import escape_controls

_MAX_OPTION_WIDTH: Final = 52
_MAX_ANSWER_WIDTH: Final = 32
_MIN_HEADING_WIDTH: Final = 18
"""A heading is not wrapped more narrowly than this, however short the values below it are."""
_SPACE_BEFORE_UNIT: Final = re.compile(r"(?<=\d) (?=(?:%|m?s|min)(?!\w))")


def format_answer_table(table: AnswerTable, language: Language = ENGLISH) -> Iterator[Paragraph]:
    """Yield the lines of the table. Numbers are right-aligned, and failures are red."""
    rows = []
    for row in table.rows:
        option = _wrap(row.option.in_language(language), _MAX_OPTION_WIDTH)
        answers = [_wrap(field.text.in_language(language), _MAX_ANSWER_WIDTH) for field in row.fields]
        rows.append([option, *answers])
    value_widths = [max(map(_measure_width, column)) for column in zip(*rows, strict=True)]
    headings = [
        _wrap(heading.in_language(language), max(width, _MIN_HEADING_WIDTH))
        for heading, width in zip((table.title, *table.headings), value_widths, strict=True)
    ]
    widths = [max(width, _measure_width(heading)) for heading, width in zip(headings, value_widths, strict=True)]

    field_columns = zip(*(row.fields for row in table.rows), strict=True)
    is_numeric = [False, *(any(field.bar is not None for field in column) for column in field_columns)]

    def format_lines(texts: Sequence[list[str]], tones: Sequence[Tone]) -> Iterator[Paragraph]:
        for pieces in zip_longest(*texts, fillvalue=""):
            padded_pieces = (
                _pad(piece, widths[column], is_right_aligned=is_numeric[column]) for column, piece in enumerate(pieces)
            )
            yield Paragraph(tuple(map(StyledText, padded_pieces, tones)))

    # The last lines of all headings are level.
    heading_height = max(map(len, headings))
    lowered_headings = [[""] * (heading_height - len(heading)) + heading for heading in headings]
    yield from format_lines(lowered_headings, ["faint"] * len(headings))
    for row, texts in zip(table.rows, rows, strict=True):
        field_tones: list[Tone] = ["bad" if field.ok is False else "" for field in row.fields]
        yield from format_lines(texts, ["", *field_tones])


def _wrap(text: str, width: int) -> list[str]:
    """Wrap a text between words. An amount stays with its unit, but is printed with a plain space for grep."""
    unbreakable_amounts = _SPACE_BEFORE_UNIT.sub("\N{NO-BREAK SPACE}", escape_controls(text))
    lines = wrap(unbreakable_amounts, width, break_long_words=False, break_on_hyphens=False)
    return [line.replace("\N{NO-BREAK SPACE}", " ") for line in lines]


def _measure_width(lines: Sequence[str]) -> int:
    return max(map(count_columns, lines), default=0)


def _pad(text: str, width: int, *, is_right_aligned: bool) -> str:
    padding = " " * (width - count_columns(text))
    return f"  {padding}{text}" if is_right_aligned else f"  {text}{padding}"
