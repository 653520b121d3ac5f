"""The section on power: voting power, blocking coalitions, weak points and concentration."""

from collections.abc import Iterator, Sequence
from fractions import Fraction
from typing import Final

from ipchain.governance.constitution import KINDS
from ipchain.report.charts.power import OfficePower, power_bars
from ipchain.report.charts.share_bar import Portion, share_bar
from ipchain.report.data.power import Body, Enough, PowerShown, Ratio, Shared, Turn, WeakSpots
from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import Block, Bullets, Details, Finding, Heading, Paragraph, Table
from ipchain.report.page.writer import SectionLocalizer

MOST_LINES: Final = 12
"""Lines of a cut that are named; more are counted."""


def blocks(run: RunData, say: SectionLocalizer) -> Iterator[Block]:
    """Nothing for a run of a version that did not measure power."""
    power = run.power
    if power is None:
        return
    yield Finding(who_blocks(power, say))
    yield Heading(say("enough"))
    yield _enough(power.enough, say)
    yield Heading(say("power"))
    yield Paragraph(say("power-says"))
    for number, body in enumerate(power.bodies, 1):
        yield from _body(body, number, say)
    yield Heading(say("weak"))
    yield Bullets(tuple(_weak(power.weak, power.enough.members, say)))
    yield Paragraph(say("weak-says"), "note")
    yield Heading(say("hands"))
    for shared in power.shared:
        yield from _concentration(shared, say)


def who_blocks(power: PowerShown, say: SectionLocalizer) -> str:
    """The one sentence on who could have blocked a decision alone."""
    members = power.enough.voters
    if not power.knows_blockers:
        return say("power.too-large")
    if not power.blockers:
        return say("power.nobody-blocks", block=power.enough.block or 0, members=members)
    return say("power.blocks-alone", count=len(power.blockers), members=members, offices=say.offices(power.blockers))


def _enough(enough: Enough, say: SectionLocalizer) -> Table:
    def offices(count: int | None, members: int = enough.members) -> str:
        if count is None:
            return say("not-known")
        return say("of-members" if members == enough.voters else "of-validators", count=count, members=members)

    rows = (
        (say("to-block"), offices(enough.block, enough.voters), say("to-block-means")),
        (say("to-decide"), offices(enough.decide, enough.voters), say("to-decide-means")),
        (say("to-halt"), offices(enough.halt), say("to-halt-means", quorum=enough.quorum)),
        (say("to-rewrite"), offices(enough.rewrite), say("to-rewrite-means")),
        (say("to-propose"), offices(enough.propose), say("to-propose-means")),
    )
    return Table((say("what"), say("value"), say("meaning")), rows, "power-enough", say("enough"))


def _body(body: Body, number: int, say: SectionLocalizer) -> Iterator[Block]:
    """One body that decides: which decisions, who can block alone, and the members with votes and power."""
    kinds = say.list(say.word("decision", kind) for kind in body.decisions)
    title = say("all-decisions") if len(body.decisions) == len(KINDS) else kinds
    yield Heading(title, level=4)
    if not body.turns:
        yield Paragraph(say("too-large"))
        return
    turn = body.turns[0]
    if len(body.turns) == 1:
        yield Paragraph(_who_decides(turn, say))
    else:
        shares = say.list(f"{say.office(office)} {_ratio(share, say)}" for office, share in body.over_turns)
        yield Paragraph(say("chair-turns", count=len(body.turns)))
        yield Paragraph(say("over-turns", shares=shares))
    if turn.dummies:
        yield Paragraph(say("dummies", offices=say.offices(turn.dummies)))
    bars, rows = [], []
    for one in turn.members:
        name, drawn = say.office(one.office), (one.share, one.banzhaf, one.shapley_shubik)
        bars.append(OfficePower(name, *(Fraction(ratio.value) for ratio in drawn)))
        ratios = (_ratio(ratio, say) for ratio in (*drawn, one.prevent, one.initiate))
        rows.append((name, *map(say.number, one.votes), *ratios))
    yield power_bars(f"power-bars-{number}", say("bars"), bars, say)
    chambers = body.chambers if len(body.chambers) > 1 else (say("votes"),)
    head = (
        say("office"),
        *chambers,
        say("share"),
        say("banzhaf"),
        say("shapley-shubik"),
        say("prevent"),
        say("initiate"),
    )
    minimal = say("minimal", winning=_sizes(turn.minimal_winning, say), blocking=_sizes(turn.minimal_blocking, say))
    yield Details(
        say("indices"), (Table(head, rows, f"power-bars-{number}-indices", title), Paragraph(minimal, "note"))
    )


def _who_decides(turn: Turn, say: SectionLocalizer) -> str:
    if turn.dictator:
        return say("dictator", office=say.office(turn.dictator))
    if turn.alone:
        return say(
            "body-alone", offices=say.offices(turn.alone), decide=turn.fewest_to_decide, members=len(turn.members)
        )
    return say("body-nobody", decide=turn.fewest_to_decide, block=turn.fewest_to_block, members=len(turn.members))


def _ratio(share: Ratio, say: SectionLocalizer) -> str:
    rounded = say.share(share.value)
    return f"{share.exact} ({rounded})" if "/" in share.exact else rounded


def _sizes(sizes: Sequence[tuple[int, int]], say: SectionLocalizer) -> str:
    return say.list(say("of-size", count=count, size=size) for size, count in sizes) or say("not-known")


def _weak(weak: WeakSpots, members: int, say: SectionLocalizer) -> Iterator[str]:
    yield say("weak-alone", offices=say.offices(weak.alone)) if weak.alone else say("weak-nobody")
    if weak.articulation:
        yield say("weak-articulation", offices=say.offices(weak.articulation))
    if weak.offices is None:
        yield say("weak-offices-unknown")
    else:
        yield say("weak-offices", count=len(weak.offices), members=members)
    if weak.cut is None:
        yield say("weak-lines-unknown")
    else:
        count, lines = len(weak.cut), say.list("\N{EN DASH}".join(line) for line in weak.cut[:MOST_LINES])
        yield say(
            "weak-lines" if count <= MOST_LINES else "weak-lines-such-as", count=count, all=weak.lines, lines=lines
        )


def _concentration(shared: Shared, say: SectionLocalizer) -> Iterator[Block]:
    """How votes, blocks or the time as leader were shared among the offices."""
    written = say.length if shared.what == "leading" else say.number
    parts = [Portion(say.office(office), amount, written(amount)) for office, amount in shared.amounts]
    figure = share_bar(f"shared-{shared.what}", say(f"shared-{shared.what}"), parts, say)
    rows = (
        (say("nakamoto-half"), say.number(shared.nakamoto_half), say("nakamoto-means")),
        (say("nakamoto-third"), say.number(shared.nakamoto_third), say("third-means")),
        (say("gini"), say.number(shared.gini), say("gini-means")),
        (say("hhi"), say.number(shared.hhi), say("hhi-means")),
        (say("effective"), say.number(shared.effective_number), say("effective-means")),
        (say("entropy"), say("bits", count=say.number(shared.entropy_bits)), say("entropy-means")),
    )
    head = say("measure"), say("figure"), say("meaning")
    yield figure
    yield Details(say("measures"), (Table(head, rows, f"{figure.id}-measures", figure.title),))
