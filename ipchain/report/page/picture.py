"""The picture of a run as HTML: bars over a calendar or a clock, the slider, one sentence, and the map.

Every scene is worked out here. The script only moves these values into the drawing; without it, the bars tell the whole
story and the map shows the opening scene.
"""

import json
from collections.abc import Iterator, Mapping, Sequence
from itertools import combinations
from typing import Final

from markupsafe import Markup
from msgspec import Struct

from ipchain.report.charts import office_map
from ipchain.report.charts.office_map import CODED, FEW, NAMED, WIDTH
from ipchain.report.charts.svg import XY, fitted, width_of
from ipchain.report.data.picture import ALL_LINES, Scene
from ipchain.report.data.tracks import When, change_at
from ipchain.report.page.bars import Bars, anchor, bars_of
from ipchain.report.page.frame import rendered
from ipchain.report.page.scenes import Caption, Scenes, Told
from ipchain.report.timeline.conditions import Pair
from ipchain.sentences.catalogue import Language, language_tag
from ipchain.sentences.visible_text import escape_controls

STYLES: Final = ("page/assets/picture.css", "page/assets/story.css")
SCRIPTS: Final = ("page/assets/picture.js", "page/assets/story.js")
"""Those of a report's first sheet."""

_MOST_FAULTY: Final = 12
_LONGEST_LABEL: Final = 170
_DESK, _PHONE = (0.88, 0.88), (0.47, 0.64)
"""By how much the map shrinks across and down. Its letters and discs keep their size."""


class Office(Struct, frozen=True):
    """An office on the map, at a place in per cent. A phone has its own label."""

    code: str
    name: str
    point: XY
    label: office_map.Label | None
    narrow: office_map.Label | None


class Still(Struct, frozen=True):
    """One scene: its place on the axis, for each office its style, sign and word, and for each line its class."""

    time: str
    caption: Caption
    x: float
    offices: tuple[tuple[str, str, str], ...]
    lines: tuple[str, ...]


class Drawing(Struct, frozen=True):
    """What the template draws. One office without a fault has no `layout`."""

    bars: Bars
    layout: office_map.Layout | None
    size: str
    offices: tuple[Office, ...]
    lines: tuple[tuple[str, XY | None], ...]
    stills: tuple[Still, ...]
    opening: int

    @property
    def data(self) -> str:
        """What the script needs: the axis, each look once, and for each scene its place, row, looks and lines."""
        axis = self.bars.axis
        every = (look for still in self.stills for look in (*still.offices, *still.lines))
        looks = {look: place for place, look in enumerate(dict.fromkeys(every))}
        stills = [
            [one.x, escape_controls(one.caption.row), [looks[it] for it in (*one.offices, *one.lines)]]
            for one in self.stills
        ]
        moments = [[*as_numbers(when), x] for when, x in zip(axis.moments, axis.xs, strict=False)]
        return json.dumps([moments, [*looks], stills], ensure_ascii=False, separators=(",", ":"))


def as_numbers(when: When) -> tuple[int, int]:
    """A moment for the script: the number of its day, and milliseconds."""
    return when[0].toordinal(), when[1] // 1000


def drawn(told: Told, language: Language, *, with_land: bool = True) -> Markup:
    """The picture. Without land, the page that shows it must have `land.html.j2`."""
    scenes = Scenes(told, language)
    it = drawing(scenes)
    strides = (it.layout.stride,) if it.layout and with_land else ()
    lands = {stride: office_map.land(stride) for stride in strides}
    tools = {"anchor": anchor, "as_numbers": as_numbers, "language": language_tag(language)}
    return rendered("picture.html.j2", scenes.say, told.head.language, it=it, lands=lands, **tools)


def drawing(scenes: Scenes) -> Drawing:
    """The values of the picture."""
    picture, bars, count = scenes.picture, bars_of(scenes), len(scenes.offices)
    layout = office_map.layout(picture.places) if count > 1 or picture.conditions else None
    points = {} if layout is None else layout.points
    drawn_lines = [_lines(scene, scenes, points) for scene in picture.scenes]
    pairs = sorted({pair for lines in drawn_lines for pair in lines})
    stills = tuple(
        Still(
            scenes.say.date(scene.when[0]) if picture.is_calendar else scenes.when(scene.when),
            scenes.caption(scene),
            bars.axis.x(scene.when),
            tuple(_on_the_map(office, scene, scenes) for office in points),
            tuple(lines.get(pair, "absent") for pair in pairs),
        )
        for scene, lines in zip(picture.scenes, drawn_lines, strict=True)
    )
    arcs = [office_map.arc(points[one], points[other], points.values() if count <= FEW else ()) for one, other in pairs]
    on_lines = [point for _, along in arcs for point in along] if count <= FEW else []
    is_cut = [count <= FEW and any(lines.get(pair) == "cut" for lines in drawn_lines) for pair in pairs]
    return Drawing(
        bars=bars,
        layout=layout,
        size="few" if count <= FEW else "named" if count <= NAMED else "coded" if count <= CODED else "many",
        offices=() if layout is None else tuple(_offices(layout, stills, on_lines, scenes)),
        lines=tuple(
            (path, _per_cent(along[len(along) // 2], layout) if cut and layout else None)
            for (path, along), cut in zip(arcs, is_cut, strict=True)
        ),
        stills=stills,
        opening=picture.opening,
    )


def _per_cent(point: XY, layout: office_map.Layout) -> XY:
    return round(100 * point[0] / WIDTH, 1), round(100 * point[1] / layout.height, 1)


def _on_the_map(office: str, scene: Scene, scenes: Scenes) -> tuple[str, str, str]:
    """The word is short, and among many offices only a condition: the bars have the whole."""
    say, look = scenes.say, scenes.look(office, scene.when)
    if len(scenes.offices) > NAMED:
        return look.style, "", ""
    condition, word = scenes.condition(office, scene.when), "" if look.style == "faint" else look.short
    if len(scenes.offices) > FEW:
        word = condition and say(condition)
    elif scenes.subject.kind in {"ledger", "owner"} and condition != "troubled":
        word = look.word
    elif office in scene.waiting and scenes.subject.kind != "leader":
        word = say.list(filter(None, (word * bool(condition), say("requests-wait"))))
    elif not word and office in scene.behind:
        word = say("behind", count=scene.behind[office])
    return look.style, escape_controls(look.sign), fitted(escape_controls(word), _LONGEST_LABEL, 12)


def _offices(
    layout: office_map.Layout, stills: Sequence[Still], on_lines: Sequence[XY], scenes: Scenes
) -> Iterator[Office]:
    names = {code: fitted(escape_controls(scenes.say.office(code)), _LONGEST_LABEL, 13) for code in layout.points}
    narrow = {code: width_of(name, 13) for code, name in names.items()}
    wide = {
        code: max(narrow[code], *(width_of(still.offices[place][2], 12) for still in stills))
        for place, code in enumerate(names)
    }

    def labels(widths: Mapping[str, float], height: int, shrunk: XY) -> dict[str, office_map.Label]:
        points = {code: (x * shrunk[0], y * shrunk[1]) for code, (x, y) in layout.points.items()}
        lines = [(x * shrunk[0], y * shrunk[1]) for x, y in on_lines]
        return office_map.labels(points, widths, height, (WIDTH * shrunk[0], layout.height * shrunk[1]), lines)

    on_desk = labels(wide, 30, _DESK) if len(names) <= NAMED else {}
    on_phone = labels(narrow, 16, _PHONE) if len(names) <= FEW else {}
    for code, point in layout.points.items():
        yield Office(code, names[code], _per_cent(point, layout), on_desk.get(code), on_phone.get(code))


def _lines(scene: Scene, scenes: Scenes, points: Mapping[str, XY]) -> dict[Pair, str]:
    """The lines of a scene with their classes. Among many offices: those of the act or the leader, and faulty ones."""
    picture, offices = scenes.picture, sorted(points)
    ledgers = [set(one) for one in picture.ledgers.values()] or [set(offices)]
    if picture.links is not None:
        lines = {one: "up" if any(some.issuperset(one) for some in ledgers) else "between" for one in picture.links}
    elif len(offices) <= ALL_LINES:
        lines = dict.fromkeys(combinations(offices, 2), "up")
    else:
        middle, others = _star(scene, scenes) if len(offices) <= CODED else ("", [])
        lines = {(min(office, middle), max(office, middle)): "up" for office in others if office != middle}
    if scenes.subject.kind == "ledger":
        sides = {office: change_at(track, scene.when) for office, track in scenes.subject.tracks.items()}
        codes = {office: change.code for office, change in sides.items() if change and change.code != "whole"}
        lines = {pair: one for pair, one in lines.items() if len({codes[it] for it in pair if it in codes}) < 2}
    for fault in sorted((one for one in picture.lines if one.is_on(scene.when[1])), key=lambda one: one.is_cut):
        hit = set(fault.pairs) if picture.links is None else set(fault.pairs).intersection(picture.links)
        shortest = sorted(hit, key=lambda pair: (_length(pair, points), pair))[:_MOST_FAULTY] if points else []
        lines.update(dict.fromkeys(hit.intersection((*shortest, *lines)), "cut" if fault.is_cut else "weak"))
    return {pair: one for pair, one in lines.items() if pair[0] in points and pair[1] in points}


def _star(scene: Scene, scenes: Scenes) -> tuple[str, list[str]]:
    """The office of an act with those where it has effect; or the leader with all, if the bars show who leads."""
    subject = scenes.subject
    step = next((one for one in scenes.story.steps if one.id == subject.name and subject.kind == "effect"), None)
    if step is not None and (step.decided_us or 0) <= scene.when[1]:
        return step.office, [office for office in scenes.offices if scenes.look(office, scene.when).style == "on"]
    return scene.leader, scenes.offices if scene.leader and subject.kind == "leader" else []


def _length(pair: Pair, points: Mapping[str, XY]) -> float:
    (x1, y1), (x2, y2) = points[pair[0]], points[pair[1]]
    return abs(x1 - x2) + abs(y1 - y2)
