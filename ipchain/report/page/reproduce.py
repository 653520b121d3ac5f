"""The report's section on how to reproduce the run, how to verify that the result is the same, and how to cite it."""

from collections.abc import Iterator

from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import (
    Block,
    BlockGroup,
    Code,
    DescriptionList,
    Heading,
    Paragraph,
    SectionFinding,
    ShellCommand,
)
from ipchain.report.page.writer import SectionLocalizer
from ipchain.report.provenance import describe_command_folder


def build_blocks(run: RunData, say: SectionLocalizer) -> Iterator[Block]:
    """Yield the section's blocks. A live run is never the same twice, so no hash of its trace is shown."""
    provenance = run.reproduce
    head = run.head
    hashes = [(say("scenario"), provenance.scenario_sha256), (say("resolved"), provenance.resolved_sha256)]
    origin = {"version": head.ipchain, "scenario": head.scenario, "seed": str(head.seed)}
    if head.live is None:
        hashes.insert(0, (say("trace"), provenance.trace_sha256))
        citation = say("citation", **origin, trace=provenance.trace_sha256)
    else:
        citation = say("citation-live", **origin)
    files = (
        (Code("scenario.yaml"), say("file-scenario")),
        (Code("scenario.resolved.yaml"), say("file-resolved")),
        (Code("summary.json"), say("file-summary")),
        (Code("data/dossier.json"), say("file-dossier")),
        (Code("data/events.jsonl"), say("file-events")),
        (Code("ledger/"), say("file-ledger")),
        (Code("provenance.json"), say("file-provenance")),
    )

    yield SectionFinding(say("lead-live" if head.live else "lead"))
    yield from build_command_blocks(provenance.command, provenance.file, say)
    yield Heading(say("hashes"))
    yield DescriptionList([(name, Code(digest, "hash")) for name, digest in hashes], "rows")
    yield Heading(say("cite"))
    yield BlockGroup("blockquote", (Paragraph(citation),), "citation")
    yield Heading(say("files"))
    yield DescriptionList(files, "rows")


def build_command_blocks(command: str, file: str, say: SectionLocalizer) -> Iterator[Block]:
    """Yield the command that repeats the run, under its heading, and where to run it."""
    yield Heading(say("reproduce.command"), "reproduce-command")
    yield ShellCommand(command, "reproduce-command")
    if note := describe_command_folder(file, say.language):
        yield Paragraph(note, "note")
