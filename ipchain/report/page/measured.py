"""How this was measured: every metric with its figures, unit, samples and definition; what was assumed; the limits."""

from collections.abc import Iterator
from fractions import Fraction
from typing import Final

from ipchain.report.data.measured import Metric
from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import Block, Bullets, Code, Content, Facts, Finding, Heading, Paragraph, add_notes
from ipchain.report.page.words import quoted
from ipchain.report.page.writer import SectionLocalizer
from ipchain.scenario.sections.metric_words import METRICS, PAID

STATS: Final = ("mean", "median", "p90", "p95", "p99", "min", "max", "total")
"""The statistics that have a name."""

_UNITS: Final = {"us": "time", "entries/s": "per-second"}
"""The units whose key is not their code."""


def blocks(run: RunData, say: SectionLocalizer) -> Iterator[Block]:
    """Every metric of the closed list, also those that saw nothing."""
    yield Finding(say("lead"))
    yield Heading(say("facts"))
    yield Paragraph(run.head.promise)
    yield Facts(tuple(_facts(run, say)), "rows")
    yield Heading(say("metrics"))
    yield say.table(
        "metrics",
        say("caption"),
        run.measured.metrics,
        head_metric=lambda metric: _name(metric, say),
        head_figures=lambda metric: _figures(metric, say),
        head_samples=lambda metric: say.number(metric.samples),
        head_definition=lambda metric: metric.definition,
    )
    yield Heading(say("limits"))
    yield Bullets((say("limit-one-run"), say("limit-time"), say("limit-network"), say("limit-law"), say("limit-holds")))


def _facts(run: RunData, say: SectionLocalizer) -> Iterator[tuple[str, str]]:
    how, head = run.measured, run.head
    assumed = how.assumed
    yield say("fact-seed"), say("one-seed", seed=str(head.seed))
    warm_up = say.length(how.warm_up_us) if how.warm_up_us else say("no-warm-up")
    yield say("fact-warm-up"), warm_up
    yield say("fact-samples"), say("samples", requests=how.requests, messages=how.messages)
    trust = say("trust-lie" if assumed.trust == "may lie" else "trust-stop")
    quorum = say("quorum", quorum=assumed.quorum, members=assumed.members, tolerated=assumed.tolerated)
    yield say("fact-model"), say.sentences(f"{head.model}{say('stop')}", trust, quorum)
    yield say("fact-network"), say.sentences(*_network(run, say))
    signed = say("signed-ideal" if head.signatures == "ideal" else "signed-really")
    yield say("fact-signatures"), say("signed-at-a-cost") if assumed.busy_ppm else signed
    if assumed.costs:
        busy = say.list(
            say("busy", office=say.office(office), share=say.share(Fraction(ppm, 1_000_000)))
            for office, ppm in assumed.busy_ppm
        )
        spent = say("costs-spent", offices=busy) if busy else say("costs-not-spent")
        yield say("fact-costs"), say.sentences(say("costs", costs=assumed.costs), spent)
    if assumed.clients:
        yield say("fact-clients"), say("clients", line=assumed.clients)
    reviewed = say.list(
        say("reviews", office=say.office(office), length=say.length(length)) for office, length in assumed.reviewed
    )
    yield say("fact-review"), reviewed or say("no-review")
    yield say("fact-paper"), quoted(assumed.paper)


def _network(run: RunData, say: SectionLocalizer) -> Iterator[str]:
    assumed = run.measured.assumed
    if assumed.delay_us is None:
        yield say("delay-geographic")
    else:
        yield say("delay-fixed", length=say.length(assumed.delay_us))
    loss, duplicate = Fraction(assumed.loss_ppm, 1_000_000), Fraction(assumed.duplicate_ppm, 1_000_000)
    yield say("loss", loss=say.share(loss), duplicate=say.share(duplicate))
    if assumed.bandwidth_bps is None:
        yield say("bandwidth-free")
    else:
        yield say("bandwidth", rate=assumed.bandwidth_bps)
    if assumed.uplink_bps is not None:
        yield say("uplink", rate=assumed.uplink_bps)
    yield say("disk", length=say.length(assumed.disk_us))
    if assumed.handling_us:
        yield say("handling", length=say.length(assumed.handling_us))
    if assumed.processing_us:
        yield say("processing", length=say.length(assumed.processing_us))


def _name(metric: Metric, say: SectionLocalizer) -> Content:
    """The name, and below it the unit and the code. A plugin's metric has only its codes."""
    key = f"unit-{_UNITS.get(metric.unit, metric.unit)}"
    unit = say(key) if say.has(key) else metric.unit
    name = say(metric.name) if metric.name in METRICS else metric.name
    return add_notes(name, (unit, " · ", Code(metric.name)))


def _figures(metric: Metric, say: SectionLocalizer) -> Content:
    def name(stat: str) -> str:
        return say("median") if stat == "p50" else say(stat) if stat in STATS else stat

    def figure(value: float) -> str:
        if metric.unit == "us":
            return say.length(int(value))
        if metric.name in PAID:
            return say.size(value)
        return say.share(value) if metric.unit == "share" else say.number(value)

    rows = [(name(stat), figure(value)) for stat, value in metric.stats]
    return Facts(rows, "figures") if rows else say("no-samples")
