"""What was played: the author's description, the offices, the models and the length of the run."""

from collections.abc import Iterator

from ipchain.report.data.localized import authors_text
from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import Block, Facts, Finding, Paragraph
from ipchain.report.page.governance import MODELS
from ipchain.report.page.writer import SectionLocalizer


def blocks(run: RunData, say: SectionLocalizer) -> Iterator[Block]:
    """Every run has this section."""
    head = run.head
    time = say.length(head.ended_at_us)
    yield Finding(say("finding", count=len(head.offices), model=head.model, time=time, seed=str(head.seed)))
    yield Paragraph(head.description and authors_text(head.description))
    yield Facts(tuple(_facts(run, say)), "facts")


def transport_key(transport: str) -> str:
    """The key of the words for how a run was played."""
    return "page.simulated-short" if transport == "simulated" else f"page.live-{transport}"


def _facts(run: RunData, say: SectionLocalizer) -> Iterator[tuple[str, str]]:
    head, live, model = run.head, run.head.live, run.governance.model
    yield say("page.fact-scenario"), head.scenario
    yield say("page.fact-seed"), str(head.seed)
    yield say("page.fact-offices"), say.offices(office.code for office in head.offices)
    yield say("page.fact-model"), head.model
    yield say("page.fact-governance"), say(f"governance.name-{model}") if model in MODELS else model
    yield (
        say("page.fact-length"),
        say("page.length", time=say.time(head.ended_at_us), planned=say.time(head.duration_us)),
    )
    yield say("page.fact-date"), say.date(head.calendar)
    yield say("page.fact-transport"), say(transport_key(head.transport if live else "simulated"))
    if live is not None:
        late, allowed = say.length(live.late_us), say.length(live.late_allowed_us)
        yield (
            say("page.fact-speed"),
            say("page.speed-max") if live.speed == "max" else say("page.speed", speed=live.speed),
        )
        yield say("page.fact-late"), say("page.too-late" if live.was_late else "page.late", late=late, allowed=allowed)
    if head.overrides:
        yield say("page.fact-overrides"), " · ".join(head.overrides)
