"""The findings as lines for the terminal."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

import msgspec

from ipchain.report.document.blocks import Paragraph
from ipchain.report.document.terminal import BLANK, count_columns, pad_right
from ipchain.report.page.words import Localizer
from ipchain.scenario.yaml.writing import format_inline_yaml
from ipchain.sentences.catalogue import Language
from ipchain.tools.findings.file import HARMONISATION_NUMBER, Finding
from ipchain.tools.findings.runs import list_commands
from ipchain.tools.findings.shown import FindingTable, LocalizedFinding, LocalizedFindings

INDENT: Final = "    "


def describe_findings(
    localized: LocalizedFindings,
    selected: Mapping[int, Finding],
    language: Language,
    *,
    is_full_list: bool,
    with_values: bool,
) -> Iterator[Paragraph]:
    """Yield the findings that are selected by number. The full list also has headings, the annex and the limits."""
    words = Localizer(language)
    sections: list[tuple[str, Sequence[LocalizedFinding]]] = [
        (localized.first_title, [localized.first_finding]),
        *((stream.name, stream.findings) for stream in localized.remaining_streams),
    ]
    for heading, findings in sections:
        if is_full_list:
            yield Paragraph(heading, "faint")
        for finding in findings:
            if finding.number not in selected:
                continue
            yield from _describe_finding(finding, words)
            if with_values:
                yield from _describe_values(selected[finding.number])
            else:
                yield _add_label(words, "finding.scenarios", ", ".join(finding.scenarios))
            yield BLANK

    if is_full_list:
        yield Paragraph(words.say("harmonisation.annex"), "faint")
        yield Paragraph(f"{HARMONISATION_NUMBER:2}. {words.say('harmonisation.question')}", "strong")
        yield from (Paragraph(INDENT + words.say("harmonisation.command", number=HARMONISATION_NUMBER)), BLANK)
        yield Paragraph(localized.not_shown_title, "strong")
        yield from (Paragraph(INDENT + line) for line in localized.not_shown)
        yield BLANK


def align_columns(rows: Sequence[Sequence[str]]) -> Iterator[str]:
    """Left-align the columns by their width on a terminal, where a Chinese character takes two places."""
    widths = [max(map(count_columns, column)) for column in zip(*rows, strict=True)]
    for row in rows:
        cells = (pad_right(text, width) for text, width in zip(row, widths, strict=True))
        yield INDENT + "  ".join(cells).rstrip()


def _describe_finding(finding: LocalizedFinding, words: Localizer) -> Iterator[Paragraph]:
    yield Paragraph(f"{finding.number:2}. {finding.claim}", "strong")
    if finding.table:
        yield from _describe_table(finding.table)
    yield Paragraph(INDENT + finding.evidence)
    yield _add_label(words, "finding.limit", finding.limit)
    yield _add_label(words, "finding.varied", words.say("finding.comma").join(finding.varied))
    pointer = words.say("harmonisation.pointer", number=HARMONISATION_NUMBER) if finding.leads_to else ""
    yield _add_label(words, "finding.decide", words.sentences(finding.decide, pointer))


def _describe_table(table: FindingTable) -> Iterator[Paragraph]:
    heading, *lines = align_columns([("", *table.columns), *table.rows])
    yield from (Paragraph(INDENT + table.title, "faint"), Paragraph(heading, "faint"))
    yield from (*map(Paragraph, lines), BLANK)


def _add_label(words: Localizer, key: str, text: str) -> Paragraph:
    return Paragraph(f"{INDENT}{words.say(key)}{words.say('language.space')}{text}")


def _describe_values(finding: Finding) -> Iterator[Paragraph]:
    """Yield the commands, and below them the values that their runs produce, each with its definition in the file."""
    for runs in finding.runs:
        yield from (Paragraph(f"{INDENT}$ {command}") for command in list_commands(runs))
        for name, value in runs.values.items():
            fields = msgspec.json.decode(msgspec.json.encode(value)).items()
            definition = {key: "true" if setting is True else setting for key, setting in fields if key != "is"}
            yield Paragraph(f"{INDENT * 2}{name} = {value.stated}   {format_inline_yaml(definition)}", "faint")
    for name, ratio in finding.ratios.items():
        yield Paragraph(f"{INDENT}{name} = {ratio.stated}   {ratio.of} / {ratio.to}", "faint")
