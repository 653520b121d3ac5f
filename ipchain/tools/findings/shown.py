"""Prepares ipchain's published findings for display in one language, with values filled in and charts drawn.

The values are the stored ones: no scenario is run.
"""

from importlib.resources import files
from typing import Final, get_args

from msgspec import Struct
from msgspec.structs import replace

from ipchain.report.page.words import Localizer
from ipchain.sentences.catalogue import Language
from ipchain.sentences.translation import translate_text
from ipchain.tools.findings.figures import draw_figure
from ipchain.tools.findings.file import Finding, FindingsFile, Stream, load_shipped_findings

_CHOICE_KEYS: Final = {
    "seed": "finding.varied-seed",
    "leader": "finding.varied-leader",
    "protocol": "finding.varied-protocol",
    "timing": "finding.varied-timing",
}


class FindingTable(Struct, frozen=True, kw_only=True):
    """A figure of the kind `table`. Each row has its label, and then a cell for each column."""

    title: str
    columns: tuple[str, ...]
    rows: tuple[tuple[str, ...], ...]


class LocalizedFinding(Struct, frozen=True, kw_only=True):
    """One finding, ready to display. `figure` is an `svg` element, and all other texts are plain.

    `opens` names the scenario that the figure shows. A `table` has the content of the figure, and is shown instead.
    `varied` names the arbitrary choices that the claim survives.
    """

    id: str
    number: int
    claim: str
    figure: str
    gist: str
    evidence: str
    limit: str
    decide: str
    opens: str
    scenarios: tuple[str, ...]
    leads_to: str
    table: FindingTable | None
    varied: tuple[str, ...]


class LocalizedWorkstream(Struct, frozen=True, kw_only=True):
    """The findings that belong to one of the four work streams of WIPO's Task Force."""

    id: str
    name: str
    findings: tuple[LocalizedFinding, ...]


class LocalizedConclusion(Struct, frozen=True, kw_only=True):
    """A conclusion, with the numbers of the findings that it rests on."""

    text: str
    numbers: tuple[int, ...]


class LocalizedFindings(Struct, frozen=True, kw_only=True):
    """All findings, ready to display. `lead` is one line for a screen.

    `streams` has every finding; `first` is the id of the one to show before them. `not_shown` includes the `warning`.
    """

    title: str
    lead: str
    first: str
    first_title: str
    warning: str
    conclusions: tuple[LocalizedConclusion, ...]
    introduction: str
    streams: tuple[LocalizedWorkstream, ...]
    not_shown_title: str
    not_shown: tuple[str, ...]

    @property
    def first_finding(self) -> LocalizedFinding:
        """The finding that is shown before the streams."""
        return next(finding for stream in self.streams for finding in stream.findings if finding.id == self.first)

    @property
    def remaining_streams(self) -> tuple[LocalizedWorkstream, ...]:
        """The streams without the first finding."""
        return tuple(
            replace(stream, findings=tuple(finding for finding in stream.findings if finding.id != self.first))
            for stream in self.streams
        )


def localize_findings(language: Language, findings: FindingsFile | None = None) -> LocalizedFindings:
    """Localize these findings, or by default those shipped with ipchain. They are numbered in file order."""
    findings = findings or load_shipped_findings()
    say = Localizer(language).say

    streams = []
    for stream in get_args(Stream):
        stream_findings = tuple(
            _localize_finding(finding, findings.numbers[finding.id], language)
            for finding in findings.findings
            if finding.stream == stream
        )
        streams.append(LocalizedWorkstream(id=stream, name=say(f"scorecard.{stream}"), findings=stream_findings))

    conclusions = tuple(
        LocalizedConclusion(
            text=translate_text(conclusion.text, language),
            numbers=tuple(findings.numbers[finding_id] for finding_id in conclusion.rests_on),
        )
        for conclusion in findings.conclusions
    )
    return LocalizedFindings(
        title=say("finding.title"),
        lead=say("finding.lead", count=findings.total),
        first=findings.first,
        first_title=say("finding.main-question"),
        warning=translate_text(findings.warning, language),
        conclusions=conclusions,
        introduction=translate_text(findings.introduction, language),
        streams=tuple(streams),
        not_shown_title=say("finding.not-shown"),
        not_shown=tuple(translate_text(text, language) for text in (findings.warning, *findings.not_shown)),
    )


def read_figure_css() -> str:
    """Read the figures' CSS. The page defines its colours: --paper, --ink, --muted, --line, --blue, --amber, --red."""
    return (files("ipchain.tools.findings") / "figures.css").read_text(encoding="utf-8")


def _localize_finding(finding: Finding, number: int, language: Language) -> LocalizedFinding:
    return LocalizedFinding(
        id=finding.id,
        number=number,
        claim=finding.fill_placeholders(finding.claim, language),
        figure=str(draw_figure(finding, language)),
        gist=finding.fill_placeholders(finding.gist, language),
        evidence=finding.fill_placeholders(finding.evidence, language),
        limit=finding.fill_placeholders(finding.limit, language),
        decide=finding.fill_placeholders(finding.decide, language),
        opens=finding.scenarios[0],
        scenarios=finding.scenarios,
        leads_to=finding.leads_to,
        table=_localize_table(finding, language) if finding.figure.kind == "table" else None,
        varied=tuple(Localizer(language).say(_CHOICE_KEYS[choice]) for choice in finding.varied_choices),
    )


def _localize_table(finding: Finding, language: Language) -> FindingTable:
    def fill(*texts: str) -> tuple[str, ...]:
        return tuple(finding.fill_placeholders(text, language) for text in texts)

    figure = finding.figure
    return FindingTable(
        title=finding.fill_placeholders(figure.title, language),
        columns=fill(*figure.columns),
        rows=tuple(fill(row.label, *row.cells) for row in figure.rows),
    )
