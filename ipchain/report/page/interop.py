"""Interoperability: layers, what was stopped, copies, deadlines, losses, and how the offices' labels fit."""

from collections.abc import Callable, Iterator
from fractions import Fraction
from typing import Final

from ipchain.interop.layers import Layer
from ipchain.report.data.interop import MOST_OFFICES, InteropShown, KappaShown, PairShown, RouteShown
from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import Block, Details, Finding, Heading, Paragraph, Table
from ipchain.report.page.words import quoted
from ipchain.report.page.writer import SectionLocalizer

_DEFINED: Final = ("layer", "score", "coverage", "kappa", "loss", "divergence", "staleness", "deadline", "identity")
_UNITS: Final = {"kappa": "unit-kappa", "staleness": "unit-time"}
"""The units of the defined numbers that are no shares."""


def blocks(run: RunData, say: SectionLocalizer) -> Iterator[Block]:
    """Nothing for a run of a version that did not measure interoperability."""
    interop = run.interop
    if interop is None:
        return
    yield Finding(_finding(interop, say))
    yield Paragraph(say("says"))
    yield from _layers(interop, say)
    if interop.stops:
        yield from _stops(interop, say)
    yield from _copies(interop, say)
    yield from _deadlines(interop, say)
    if interop.routes:
        yield from _records(interop, say)
    if interop.pairs:
        yield from _matrices(interop, say)
    yield from _labels(interop, say)
    definitions = say.table(
        "interop-definitions",
        say("definitions"),
        _DEFINED,
        number=lambda name: say(f"def-{name}"),
        formula=lambda name: say(f"def-{name}-means"),
        unit=lambda name: say(_UNITS.get(name, "unit-share")),
    )
    yield from _titled(definitions, say("definitions-say"), is_closed=True)


def _finding(interop: InteropShown, say: SectionLocalizer) -> str:
    if not interop.handed:
        return say("nothing")
    if interop.weakest is None:
        return say("some-layer-unseen", through=interop.through, all=interop.handed)
    if interop.weakest.value == 1:
        return say("all-through", all=interop.handed)
    share = say.share(interop.weakest.value)
    return say("finding", through=interop.through, all=interop.handed, layer=say(interop.link), share=share)


def _titled(table: Table, finding: str, note: str = "", *, is_closed: bool = False) -> tuple[Block, ...]:
    """The table under its caption and its finding. A table without rows is left out."""
    body: list[Block] = [Paragraph(finding), *([table] if table.rows else []), Paragraph(note, "note")]
    return (
        (Details(table.caption, body, "inner", id=table.id),)
        if is_closed
        else (Heading(table.caption, table.id), *body)
    )


def _layers(interop: InteropShown, say: SectionLocalizer) -> tuple[Block, ...]:
    table = say.table(
        "interop-layers",
        say("layers"),
        interop.layers,
        layer=lambda one: say(one.layer),
        asks=lambda one: say(f"{one.layer}-means"),
        reached=lambda one: say.number(one.reached),
        passed=lambda one: say.number(one.passed),
        rate=lambda one: _share(one.passed, one.reached, say),
        unjudged=lambda one: say.number(one.unjudged),
    )
    score = say("no-score")
    if interop.strict is not None and interop.weakest is not None:
        strict, weakest = say.share(interop.strict.value), say.share(interop.weakest.value)
        score = say("score", strict=strict, weakest=weakest, layer=say(interop.link))
    sent, lost, refused = interop.messages, interop.messages_lost, interop.messages_refused
    messages = say("messages", sent=sent, lost=lost, refused=refused, share=_share(sent - lost - refused, sent, say))
    return _titled(table, score, messages if sent else say("no-messages"))


def _stops(interop: InteropShown, say: SectionLocalizer) -> tuple[Block, ...]:
    table = say.table(
        "interop-stops",
        say("stops"),
        sorted(interop.stops, key=lambda one: list(Layer).index(Layer(one.layer))),
        layer=lambda one: say(one.layer),
        why=lambda one: say(one.code) if one.said is None else say.said(one.said),
        count=lambda one: say.number(one.count),
    )
    return _titled(table, say("stops-say"))


def _copies(interop: InteropShown, say: SectionLocalizer) -> tuple[Block, ...]:
    rights, diverged, bound = interop.rights, interop.diverged, say.length(interop.bound_us)
    if not rights:
        finding = say("no-rights")
    elif diverged:
        share, offices = _share(diverged, rights, say), say.offices(interop.behind)
        finding = say("diverged", count=diverged, all=rights, bound=bound, share=share, offices=offices)
    else:
        finding = say("agreed", all=rights, bound=bound)
    rows = [(say.office(one.office), say.length(one.p95_us)) for one in interop.readers]
    if interop.stale_p95_us is not None:
        rows.append((say("all-offices"), say.length(interop.stale_p95_us)))
    return _titled(Table((say("reader"), say("age")), rows, "interop-copies", say("copies")), finding, say("age-note"))


def _deadlines(interop: InteropShown, say: SectionLocalizer) -> tuple[Block, ...]:
    table = say.table(
        "interop-deadlines",
        say("deadlines"),
        interop.deadlines,
        claim=lambda one: say(one.sort),
        claims=lambda one: say.number(one.claims),
        in_time_due=lambda one: say.number(one.without),
        in_time_final=lambda one: say.number(one.met),
        rate=lambda one: _share(one.met, one.without, say),
    )
    met, due = interop.deadline
    finding = say("survived", met=met, all=due, share=_share(met, due, say)) if due else say("no-claims")
    return _titled(table, finding, say("deadline-note"))


def _records(interop: InteropShown, say: SectionLocalizer) -> tuple[Block, ...]:
    table = say.table(
        "interop-records",
        say("records"),
        interop.all_routes,
        way=lambda one: say("route", sender=one.sender, receiver=one.receiver) if one.sender else say("other-routes"),
        fields=lambda one: say.number(one.equal + one.lost + one.unsaid),
        loss=lambda one: _losses(say, one)["loss"],
        certain=lambda one: _losses(say, one)["certain"],
        lost_fields=lambda one: say.list(map(say.said, one.gone)) or say("nothing-lost"),
    )
    finding = say("records-lose", count=interop.records, **_losses(say, *interop.all_routes))
    return _titled(table, finding, say("loss-note"), is_closed=len(table.rows) > MOST_OFFICES)


def _losses(say: SectionLocalizer, *routes: RouteShown | PairShown) -> dict[str, str]:
    """The shares of the fields that may be lost on these routes, and that certainly are."""
    lost, unsaid = sum(one.lost for one in routes), sum(one.unsaid for one in routes)
    fields = lost + unsaid + sum(one.equal for one in routes)
    return {"loss": _share(lost + unsaid, fields, say), "certain": _share(lost, fields, say)}


def _matrices(interop: InteropShown, say: SectionLocalizer) -> Iterator[Block]:
    offices, pairs = interop.offices[:MOST_OFFICES], {(one.sender, one.receiver): one for one in interop.pairs}

    def matrix(name: str, title: str, finding: str, note: str, cell: Callable[[PairShown], str]) -> tuple[Block, ...]:
        rows = [(one, *(say("same") if one == to else cell(pairs[one, to]) for to in offices)) for one in offices]
        if left_out := len(interop.offices) - len(offices):
            note = f"{note} {say('left-out', count=left_out)}"
        return _titled(Table((say("from-to"), *offices), rows, f"interop-{name}", title), finding, note, is_closed=True)

    def kappa(of: KappaShown) -> str:
        return (
            say("not-known")
            if of.value is None
            else say("kappa-of", value=f"{float(of.value.value):.2f}", items=of.items)
        )

    def mapped(one: PairShown) -> str:
        return say(
            "two-of", read=one.read_mapped, read_used=one.read_used, model=one.model_mapped, model_used=one.model_used
        )

    def lost(one: PairShown) -> str:
        return say("loss-span", **_losses(say, one))

    known = say("kappa-known", count=sum(one.read_kappa.value is not None for one in interop.pairs), all=len(pairs))
    yield from matrix("kappa-read", say("kappa-read"), known, say("kappa-read-note"), lambda one: kappa(one.read_kappa))
    title, finding = say("kappa-model"), say("kappa-model-say")
    yield from matrix("kappa-model", title, finding, say("kappa-model-note"), lambda one: kappa(one.model_kappa))
    yield from matrix("coverage", say("coverage"), say("coverage-say"), say("coverage-note"), mapped)
    yield from matrix("loss", say("specimen-loss"), say("specimen-loss-say"), say("loss-note"), lost)


def _labels(interop: InteropShown, say: SectionLocalizer) -> tuple[Block, ...]:
    table = say.table(
        "interop-labels",
        say("labels"),
        interop.labels,
        meaning=lambda one: say(f"meaning-{one.meaning}"),
        label=lambda one: quoted(one.label),
        office=lambda one: one.where,
        mapped_to=lambda one: say(f"word-{one.word.lower()}"),
        in_this_run=lambda one: say("yes" if one.here else "no"),
        rests_on=lambda one: say("source", source=quoted(one.source), day=one.as_of, confidence=say(one.confidence)),
    )
    finding = say("labels-say", count=len(interop.labels), here=sum(one.here for one in interop.labels))
    return _titled(table, finding, say("labels-note"), is_closed=True)


def _share(part: int, whole: int, say: SectionLocalizer) -> str:
    return say.share(Fraction(part, whole)) if whole else say("not-measured")
