"""A stacked bar of shares, such as time as leader or blocks proposed."""

from collections.abc import Sequence
from typing import Final

from markupsafe import Markup
from msgspec import Struct

from ipchain.report.charts.ecdf import series_class
from ipchain.report.charts.plot import WIDTH, box_sample, legend
from ipchain.report.charts.svg import drawing, group, line, rect, text, width_of
from ipchain.report.document.blocks import Figure, Table
from ipchain.report.page.words import Localizer

LEAST: Final = 0.005
"""Parts smaller than this share of the whole are drawn, and named in the table only."""

_HEIGHT = 40


class Portion(Struct, frozen=True):
    """One portion of the bar: its name, its amount (0 or more, in any unit), and the amount as text."""

    name: str
    amount: int
    says: str


def share_bar(id_: str, title: str, parts: Sequence[Portion], words: Localizer) -> Figure:
    """One bar, with the largest part first. The total must be positive."""
    order = sorted(parts, key=lambda part: -part.amount)
    whole = max(1, sum(part.amount for part in parts))
    half = _fewest(order, whole)
    greatest = [part.name for part in order if part.amount == order[0].amount]
    share = words.share(order[0].amount / whole)
    if len(greatest) == 1:
        finding = words.say("charts.shares_finding", name=greatest[0], share=share, count=half)
    elif len(greatest) == len(order):
        finding = words.say("charts.shares_even", share=share, count=half)
    else:
        finding = words.say("charts.shares_several", names=words.list(greatest), share=share, count=half)
    table = Table(
        (words.say("charts.whose"), words.say("charts.amount"), words.say("charts.share")),
        tuple((part.name, part.says, words.share(part.amount / whole)) for part in order),
    )
    return Figure(id_, title, finding, drawing(id_, title, finding, *_bar(order, whole)), table)


def _fewest(order: Sequence[Portion], whole: int) -> int:
    """The smallest number of parts that exceed half of the total."""
    total = 0
    for count, part in enumerate(order, start=1):
        total += part.amount
        if 2 * total > whole:
            return count
    return len(order)


def _bar(order: Sequence[Portion], whole: int) -> tuple[tuple[int, float], Markup]:
    pieces: list[Markup] = []
    x = 0.0
    named = []
    for number, part in enumerate(order):
        if not part.amount:
            continue
        wide = WIDTH * part.amount / whole
        pieces.append(rect(x, 4, wide, _HEIGHT, f"fill {series_class(number)}"))
        # A gap in the background colour separates neighbours with similar colours.
        pieces.append(line(x + wide, 4, x + wide, 4 + _HEIGHT, "gap"))
        if width_of(part.name) + 12 <= wide:
            pieces.append(text(x + wide / 2, 4 + _HEIGHT / 2, part.name, "inside", "middle"))
        if part.amount >= LEAST * whole:
            named.append((box_sample(f"fill {series_class(number)}"), part.name))
        x += wide
    keys, height = legend(named, _HEIGHT + 12)
    return (WIDTH, _HEIGHT + 12 + height), group([*pieces, keys])
