"""What each office pays: its storage, traffic and processor time in the run, and in a year at the same pace."""

from collections.abc import Callable, Iterator

from ipchain.names import HOUR, Micros
from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import Block, Content, Finding, Paragraph, add_notes
from ipchain.report.page.writer import SectionLocalizer


def blocks(run: RunData, say: SectionLocalizer) -> Iterator[Block]:
    """One row for each office; nothing for a run that kept no sizes."""
    paid = run.measured.paid
    if not paid:
        return

    def time(length_us: Micros) -> str:
        return say.length(length_us) if length_us < HOUR else say.units(f"{say.number(round(length_us / HOUR, 1))} h")

    def cell(used: tuple[int, int] | None, write: Callable[[int], str]) -> Content:
        return say("no-costs") if used is None else add_notes(write(used[1]), say("in-run", amount=write(used[0])))

    storage, traffic = max(one.storage[1] for one in paid), max(one.traffic[1] for one in paid)
    yield Finding(say("finding", storage=say.size(storage), traffic=say.size(traffic)))
    yield say.table(
        "paid",
        say("caption"),
        paid,
        head_office=lambda one: say.office(one.office),
        head_storage=lambda one: cell(one.storage, say.size),
        head_traffic=lambda one: cell(one.traffic, say.size),
        head_processor=lambda one: cell(one.processor_time, time),
    )
    yield Paragraph(say("note"), "note")
