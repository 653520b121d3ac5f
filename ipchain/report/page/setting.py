"""The report's section on the setup: the author's description, the offices, the protocol and what it tolerates."""

from collections.abc import Iterator

from ipchain.report.data.localized import wrap_author_text
from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import Block, DescriptionList, Paragraph, SectionFinding
from ipchain.report.page.governance import BUILT_IN_GOVERNANCE_MODELS
from ipchain.report.page.writer import SectionLocalizer


def build_blocks(run: RunData, say: SectionLocalizer) -> Iterator[Block]:
    """Yield the section's blocks. Every run has this section."""
    head = run.head
    time = say.length(head.clock.measure(0, head.ended_at_us))
    yield SectionFinding(say("finding", count=len(head.offices), model=head.protocol, time=time, seed=str(head.seed)))
    yield Paragraph(head.description and wrap_author_text(head.description))
    yield DescriptionList(tuple(_list_facts(run, say)), "facts")
    yield Paragraph(say.sentences(_describe_halting(run, say), *map(say.localize, head.cautions)))


def choose_transport_key(transport: str) -> str:
    """Return the sentence key that describes a transport: simulated, or one of the live ones."""
    return "page.simulated-short" if transport == "simulated" else f"page.live-{transport}"


def _describe_halting(run: RunData, say: SectionLocalizer) -> str:
    """Say how many offices must fail to stop the ledger. Empty if the stored run lacks that number."""
    if run.power is None:
        return ""
    thresholds = run.power.enough
    indispensable = run.power.weak.alone
    if 0 < len(indispensable) < thresholds.members:
        return say("power.weak-alone", offices=say.offices(indispensable))
    if thresholds.others:
        key = "verdict.halts-validators"
    elif run.measured.assumptions.tolerates_byzantine_faults:
        key = "verdict.halts-lying"
    else:
        key = "verdict.halts"
    return say(key, count=thresholds.halt, members=thresholds.members)


def _list_facts(run: RunData, say: SectionLocalizer) -> Iterator[tuple[str, str]]:
    """Yield the label and value of each fact about the setup."""
    head = run.head
    yield say("page.fact-scenario"), head.scenario
    yield say("page.fact-seed"), str(head.seed)
    yield say("page.fact-offices"), say.offices(office.code for office in head.offices)
    yield say("page.fact-model"), say.word("consensus-name", head.protocol)

    governance_model = run.governance.model
    governance_name = (
        say(f"governance.name-{governance_model}")
        if governance_model in BUILT_IN_GOVERNANCE_MODELS
        else governance_model
    )
    yield say("page.fact-governance"), governance_name

    if head.clock.is_dated:
        length = say("page.dated-length", first=say.time(0), last=say.time(head.ended_at_us))
    elif head.live is not None and head.live.settled_at_us:
        length = say("page.settled-length", time=say.time(head.ended_at_us))
    else:
        length = say("page.length", time=say.time(head.ended_at_us), planned=say.time(head.duration_us))
    yield say("page.fact-length"), length
    yield say("page.fact-date"), say.format_date(head.calendar)

    live = head.live
    yield say("page.fact-transport"), say(choose_transport_key(head.transport if live else "simulated"))
    if live is not None:
        speed = say("page.speed-max") if live.speed == "max" else say("page.speed", speed=live.speed)
        yield say("page.fact-speed"), speed
        late = say.length(live.late_us)
        allowed = say.length(live.late_allowed_us)
        yield say("page.fact-late"), say("page.too-late" if live.was_late else "page.late", late=late, allowed=allowed)
    if head.overrides:
        yield say("page.fact-overrides"), " · ".join(head.overrides)
