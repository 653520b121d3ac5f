"""The briefing: the findings as one HTML file without scripts, which prints on two sheets of A4 and an annex."""

import re
from collections.abc import Sequence
from datetime import date
from importlib.resources import files
from typing import Final

from markupsafe import Markup
from msgspec.structs import replace

from ipchain.foundation.folder_search import list_resources
from ipchain.report.page.frame import render_template
from ipchain.report.page.words import Localizer
from ipchain.scenario.files import find_shipped_folder
from ipchain.sentences.catalogue import Language, get_language_tag
from ipchain.tools.findings.file import FindingsFile, load_shipped_findings
from ipchain.tools.findings.harmonisation.search import HarmonisationTable
from ipchain.tools.findings.harmonisation.texts import localize_table
from ipchain.tools.findings.shown import LocalizedWorkstream, localize_findings, read_figure_css
from ipchain.version import VERSION

_FINDINGS_ON_FIRST_SHEET: Final = 2


def render_briefing(
    language: Language, findings: FindingsFile | None = None, table: HarmonisationTable | None = None
) -> bytes:
    """Render these findings, or else the shipped ones, as UTF-8 HTML.

    The first sheet has the conclusions, the first finding and the next one. A `table` is added as an annex.
    """
    findings = findings or load_shipped_findings()
    content = localize_findings(language, select_for_briefing(findings))
    style = (files("ipchain.tools.findings") / "briefing.css").read_text(encoding="utf-8") + read_figure_css()
    localizer = Localizer(language)
    return render_template(
        "briefing.html.j2",
        localizer,
        language,
        language=get_language_tag(language),
        content=content,
        sheets=_split_into_sheets(content.remaining_streams),
        finding_count=findings.total,
        annex=table and localize_table(table, language),
        version=VERSION,
        law_date=localizer.format_date(_find_law_date()),
        style=Markup(style),  # noqa: S704 - our own assets
    ).encode()


def select_for_briefing(findings: FindingsFile) -> FindingsFile:
    """Keep the findings of the briefing, in the order in which it prints them, so that it numbers them from 1."""
    selected = [finding for finding in findings.findings if finding.in_briefing]
    selected.sort(key=lambda finding: finding.id != findings.first)
    return replace(findings, findings=tuple(selected))


def _split_into_sheets(streams: Sequence[LocalizedWorkstream]) -> list[list[LocalizedWorkstream]]:
    """Return the streams of each sheet. A stream may continue on the second sheet, and an empty one is left out."""
    first_sheet = []
    second_sheet = []
    for stream in streams:
        early_findings = tuple(finding for finding in stream.findings if finding.number <= _FINDINGS_ON_FIRST_SHEET)
        late_findings = stream.findings[len(early_findings) :]
        if early_findings:
            first_sheet.append(replace(stream, findings=early_findings))
        if late_findings:
            second_sheet.append(replace(stream, findings=late_findings))
    return [first_sheet, second_sheet]


def _find_law_date() -> date:
    """Find the latest `as_of` in the office files. No legal value on file is newer."""
    office_files = list_resources(find_shipped_folder("nodes") / "offices", ".yaml")
    days = (
        day for file in office_files for day in re.findall(r"\bas_of: ([\d-]{10})", file.read_text(encoding="utf-8"))
    )
    return date.fromisoformat(max(days))
