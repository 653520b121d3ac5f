"""Arranges the rights of a portfolio as a table, which the terminal, the page and Markdown share."""

from collections.abc import Sequence
from itertools import groupby
from typing import Final

from ipchain.report.answers.model import PortfolioRow
from ipchain.report.document.blocks import AuthorText, Content, Table
from ipchain.sentences.catalogue import Language
from ipchain.sentences.sentence import Count, Section

_say: Final = Section("portfolio")
_HEADINGS: Final = ("head-group", "head-right", "head-words", "head-offices", "head-classes")


def build_portfolio_table(rows: Sequence[PortfolioRow], language: Language, max_per_group: int = 200) -> Table:
    """Build the table. A last row of a longer group counts the rest."""
    cell_rows: list[Sequence[Content]] = []
    for group, members in groupby(rows, key=lambda row: row.group):
        label = _say(group).text(language)
        group_rows = list(members)
        cell_rows += ((label, *_format_cells(row, language)) for row in group_rows[:max_per_group])
        if rest := group_rows[max_per_group:]:
            cell_rows.append((label, _say("more", count=Count(len(rest))).text(language), "", "", "", ""))

    owner_heading = "head-on-ledger" if any(row.is_unrecorded for row in rows) else "head-owner"
    return Table([_say(key).text(language) for key in (*_HEADINGS, owner_heading)], cell_rows)


def _format_cells(row: PortfolioRow, language: Language) -> Sequence[Content]:
    country = f" ({row.country})" if row.country else ""
    share = "" if row.share == "1" else f", {row.share}"
    classes = ", ".join(map(str, row.classes))
    remark = _say("unrecorded").text(language) if row.is_unrecorded else ""
    owner = (AuthorText(row.name), country + share + remark)
    return row.right, AuthorText(row.words), ", ".join(row.offices), classes, owner
