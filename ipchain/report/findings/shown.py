"""The findings in one language, with their values filled in and their figures drawn. Nothing is played."""

from importlib.resources import files
from typing import get_args

from msgspec import Struct

from ipchain.report.findings.figures import figure_of
from ipchain.report.findings.file import Finding, Findings, Stream, shipped_findings
from ipchain.report.page.words import Localizer
from ipchain.sentences.catalogue import Language


class FindingShown(Struct, frozen=True, kw_only=True):
    """All is plain text but `figure`, which is an `svg` element. `opens` is the scenario that the figure shows."""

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


class StreamShown(Struct, frozen=True, kw_only=True):
    """One of the four streams of WIPO's Task Force."""

    id: str
    name: str
    findings: tuple[FindingShown, ...]


class Shown(Struct, frozen=True, kw_only=True):
    """`lead` is one line for a screen; `introduction` is the paragraph of the briefing."""

    title: str
    lead: str
    introduction: str
    streams: tuple[StreamShown, ...]
    not_shown_title: str
    not_shown: tuple[str, ...]


def shown(language: Language, findings: Findings | None = None) -> Shown:
    """The shipped findings, or these. Their numbers are their places in the file."""
    findings, say = findings or shipped_findings(), Localizer(language).say
    streams = (
        StreamShown(
            id=stream,
            name=say(f"scorecard.{stream}"),
            findings=tuple(
                _finding(one, number, language)
                for number, one in enumerate(findings.findings, 1)
                if one.stream == stream
            ),
        )
        for stream in get_args(Stream)
    )
    return Shown(
        title=say("finding.title"),
        lead=say("finding.lead", count=len(findings.findings)),
        introduction=findings.introduction.in_language(language),
        streams=tuple(streams),
        not_shown_title=say("finding.not-shown"),
        not_shown=tuple(one.in_language(language) for one in findings.not_shown),
    )


def figure_style() -> str:
    """The CSS of the figures. The page defines its colours: --paper, --ink, --muted, --line, --blue, --amber, --red."""
    return (files("ipchain.report.findings") / "figures.css").read_text(encoding="utf-8")


def _finding(finding: Finding, number: int, language: Language) -> FindingShown:
    return FindingShown(
        id=finding.id,
        number=number,
        claim=finding.filled(finding.claim, language),
        figure=str(figure_of(finding, language)),
        gist=finding.filled(finding.gist, language),
        evidence=finding.filled(finding.evidence, language),
        limit=finding.filled(finding.limit, language),
        decide=finding.filled(finding.decide, language),
        opens=finding.scenarios[0],
        scenarios=finding.scenarios,
    )
