"""How well the rule of each ledger fits the decisions of the others: one matrix for each kind of decision."""

from collections.abc import Iterator, Sequence

from ipchain.report.document.blocks import Block, Content, Finding, Heading, Paragraph, Table, add_notes
from ipchain.report.page.writer import SectionLocalizer
from ipchain.report.registry_summary import FitCounted, FitMeasured
from ipchain.scenario.describing.fit_forecast import MOST_COALITIONS_NAMED, fit_text


def blocks(fits: Sequence[FitMeasured], say: SectionLocalizer) -> Iterator[Block]:
    """Nothing where no ledger follows another."""
    if not fits:
        return
    yield Finding(say("finding", count=sum(one.followed for one in fits), total=sum(one.asked for one in fits)))
    names = list(dict.fromkeys(one.sender for one in fits))
    head = [say("head-decides"), *(say("head-follows", ledger=name) for name in names)]
    for kind in dict.fromkeys(one.decision for one in fits):
        cells = {(one.sender, one.receiver): _cell(one, say) for one in fits if one.decision == kind}
        rows = [[row, *(cells.get((row, column), add_notes("\N{EN DASH}")) for column in names)] for row in names]
        yield Heading(say("kind", kind=kind))
        yield Table(head, rows, f"fit-{kind}", say("kind", kind=kind))
    yield Paragraph(say("note"), "note")


def _cell(one: FitMeasured, say: SectionLocalizer) -> Content:
    start, end = _fit(one.at_start, say), _fit(one.at_end, say)
    fit = end if start == end else say("changed", start=start, end=end)
    shown = say("shown", count=one.followed, total=one.asked) if one.asked else ""
    if one.test is None:
        return add_notes(say("not-followed"), say("would-be", fit=fit), shown)
    lines = [shown or say("none-shown"), say(one.test)]
    if one.at_end is not None:
        lines.append(say("offices", needed=one.at_end.needed, members=one.at_end.members, fewest=one.at_end.fewest))
    for ledger, quota in ((one.sender, one.sender_quota), (one.receiver, one.receiver_quota)):
        if quota is not None:
            lines.append(say("remedy", ledger=ledger, quota=say.units(quota)))
    if one.at_end is not None and one.at_end.share < 1 and not (one.sender_quota or one.receiver_quota):
        lines.append(say("no-remedy"))
    return add_notes(fit, *lines)


def _fit(fit: FitCounted | None, say: SectionLocalizer) -> str:
    if fit is None:
        return say("not-counted")
    share = say.units(fit_text(fit.share))
    if int(fit.winning) > MOST_COALITIONS_NAMED:
        return share
    return say("counted", share=share, count=int(fit.followed), total=int(fit.winning))
