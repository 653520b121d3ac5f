"""The bars of the picture and their axis. Offices that agree share a bar: all, those of a ledger, or any among many."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from itertools import groupby
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import SECOND
from ipchain.report.charts.office_map import FEW, NAMED
from ipchain.report.charts.svg import width_of
from ipchain.report.charts.time_line import Axis
from ipchain.report.data.tracks import Change, Subject, Track, When, change_at
from ipchain.report.page.scenes import Look, Scenes
from ipchain.sentences.visible_text import escape_controls

_ONE_MOMENT: Final = 2 * SECOND
"""Offices that show the same within this time show it at one moment."""

_DECIDING: Final = {"leader": slice(0), "effect": slice(-1, None)}
"""By kind of subject: the changes of an office that get room on the axis, unless all do."""

_MOST_STRETCHES: Final = 50
_DESK, _PHONE = 440, 320
"""The width of the bars in pixels, for which words are chosen. The script chooses again by the real width."""


class Stretch(Struct, frozen=True):
    """A part of a bar, in per cent. `until` is None at the end; `text` is the word that has room."""

    since: When
    until: When | None
    x: float
    width: float
    look: Look
    text: str


class Bar(Struct, frozen=True):
    """One row. `says` is its answer, `told` the bar in words. One row `is_asked`, and `is_strong` if it is named."""

    name: str
    stretches: tuple[Stretch, ...]
    told: str
    says: str = ""
    is_unverified: bool = False
    is_asked: bool = False
    is_strong: bool = False


class Bars(Struct, frozen=True):
    """A tick has its position, its label, and whether a phone has room for it."""

    axis: Axis
    rows: tuple[Bar, ...]
    title: str
    column: str
    limit: tuple[float, str] | None
    ticks: tuple[tuple[float, str, bool], ...]
    left_out: int


def bars_of(scenes: Scenes) -> Bars:
    """The further bars first, then those of the offices."""
    say, asking = scenes.say, scenes.asking
    tracks = _at_one_moment(scenes.subject)
    limit = _limit(scenes)
    axis = Axis(_moments(scenes, tracks.values(), limit), is_calendar=scenes.picture.is_calendar)
    strips = [
        _bar(
            say.said(one.name),
            [(when, Look(style, "", say.said(said))) for when, style, said in one.changes],
            scenes,
            axis,
        )
        for one in asking.strips
    ]
    own = {office: _of_office(office, tracks.get(office, ()), scenes, axis) for office in scenes.offices}
    groups = _groups({office: bar for office, bar in own.items() if bar.stretches or bar.says}, scenes)
    rows = [*strips, *(replace(own[codes[0]], name=_name(codes, scenes)) for codes in groups[:NAMED])]
    named = [
        place for place, some in enumerate(groups[:NAMED], len(strips)) if asking.office in some or len(groups) == 1
    ]
    named = named or ([0] if scenes.subject.kind == "ballot" else [])
    asked = [*named, *(place for place, row in enumerate(rows) if row.says), len(strips)][0]
    column = say("at-the-end") if scenes.subject.kind == "ledger" else asking.column and say.said(asking.column)
    return Bars(
        axis=axis,
        rows=tuple(replace(row, is_asked=place == asked, is_strong=place in named) for place, row in enumerate(rows)),
        title="" if asking.title is None else say.said(asking.title),
        column=column if column and any(row.says for row in rows) else "",
        limit=None
        if limit is None or asking.limit is None
        else (axis.x(limit), say("limit", what=say.said(asking.limit[1]), day=scenes.day(asking.limit[0]))),
        ticks=_ticks(axis, scenes),
        left_out=sum(map(len, groups[NAMED:])),
    )


def _at_one_moment(subject: Subject) -> dict[str, Track]:
    """Each change at the time when the first office showed it. A copy may get an entry just after a jump."""
    tracks = subject.tracks
    if subject.kind == "leader":
        return tracks
    first: dict[tuple[object, ...], When] = {}
    moved: dict[str, list[Change]] = {office: [] for office in tracks}
    every = [(office, one) for office, track in tracks.items() for one in track]
    for office, one in sorted(every, key=lambda it: it[1].when):
        key, track = (subject.kind == "owner" or one.when[0], one.code, one.owners), moved[office]
        if key not in first or one.when[1] - first[key][1] > _ONE_MOMENT or (track and track[-1].when >= first[key]):
            first[key] = one.when
        track.append(Change(first[key], one.code, one.owners))
    return {office: tuple(track) for office, track in moved.items()}


def _limit(scenes: Scenes) -> When | None:
    """The end of the day that decides, if the story reaches it."""
    limit, end = scenes.asking.limit, scenes.picture.scenes[-1].when
    return (limit[0] + timedelta(1), 0) if limit and scenes.first_day <= limit[0] < end[0] else None


def _moments(scenes: Scenes, tracks: Iterable[Track], limit: When | None) -> list[When]:
    """What gets room on the axis: the changes that the bars show, and the scenes but those of other rights."""
    picture, steps, subject = scenes.picture, scenes.story.steps, scenes.subject
    right = next((step.right for step in steps if step.id == subject.name and subject.kind == "effect"), subject.name)
    changes = sorted(
        {
            *(change.when for track in tracks for change in track[_DECIDING.get(subject.kind, slice(None))]),
            *(when for strip in scenes.asking.strips for when, _, _ in strip.changes),
        }
    )
    moments = [*changes, *filter(None, (limit,))]
    for scene in picture.scenes[:-1]:
        is_of_step = scene.kind in {"step", "asked", "decided"}
        is_other = is_of_step and subject.kind in {"owner", "status", "effect"} and steps[scene.index].right != right
        if not is_other and _is_apart(scene.when, moments):
            moments.append(scene.when)
    troubles = {change.when for track in picture.conditions.values() for change in track}
    for when in sorted(troubles) if len(troubles) <= NAMED else ():
        moments += [when] * _is_apart(when, moments)
    start = (scenes.first_day, 0)
    is_begun = picture.is_calendar and any(day == start[0] for day, _ in moments)
    end = picture.scenes[-1].when
    return [*(() if is_begun else (start,)), *(one for one in moments if one < end), end]


def _is_apart(when: When, moments: Iterable[When]) -> bool:
    return not any(day == when[0] and abs(when[1] - at) <= _ONE_MOMENT for day, at in moments)


def _of_office(office: str, track: Track, scenes: Scenes, axis: Axis) -> Bar:
    say, answer = scenes.say, scenes.asking.answers.get(office)
    changes = sorted({one.when for one in (*track, *scenes.picture.conditions.get(office, ()))})
    looks = [(when, scenes.look_of(office, change_at(track, when), scenes.condition(office, when))) for when in changes]
    if answer is not None and answer.ranks_from is not None and looks:
        day = scenes.day(answer.ranks_from)
        reach = Look("reach", "", say("ranks-from", day=day), day)
        filed = next((one.when for one in track), looks[0][0])
        looks = [
            ((answer.ranks_from, 0), reach),
            *((when, it if it.word or when >= filed else reach) for when, it in looks),
        ]
    bar = _bar("", sorted(looks, key=lambda one: one[0]), scenes, axis)
    says = [say.said(answer.said)] if answer is not None else []
    if scenes.subject.kind == "ledger" and office in scenes.picture.lacks:
        count = scenes.picture.lacks[office]
        says = [say("lacks", count=count) if count else say("has-all")]
    elif scenes.asking.names_owner and (owners := _owners(track, scenes)):
        says.insert(0, owners)
    return replace(bar, says=say("language.semicolon").join(says), is_unverified=bool(answer and answer.is_unverified))


def _owners(track: Track, scenes: Scenes) -> str:
    """The last owners in an office's copy, by the day that is asked about."""
    last = date.max if scenes.asking.limit is None else scenes.asking.limit[0]
    owners = [one.owners for one in track if one.owners and one.when[0] <= last]
    return scenes.say.owners(owners[-1]) if owners else ""


def _bar(name: str, looks: Sequence[tuple[When, Look]], scenes: Scenes, axis: Axis) -> Bar:
    """One stretch for each time in which the look stays. Of very many, those within two per cent are joined."""
    step = 2 if len(looks) > _MOST_STRETCHES else 0.01
    at_x = {round(round(axis.x(when) / step) * step, 2): (when, look) for when, look in looks}
    starts = [(x, *one) for _, group in groupby(at_x.items(), key=lambda it: it[1][1]) for x, one in (next(group),)]
    stretches = []
    for (x, since, look), (end, until, _) in zip(starts, [*starts[1:], (100, None, None)], strict=False):
        if look.style != "none":
            width = round(max(0.6, end - x), 2)
            words = map(escape_controls, (look.word, look.short))
            text = next((word for word in words if width_of(word, 12) <= width * _DESK / 100 - 6), "")
            stretches.append(Stretch(since, until, min(x, 99.4), width, look, text))
    say = scenes.say
    told = (say("from", when=scenes.when(one.since), what=one.look.word) for one in stretches)
    return Bar(name, tuple(stretches), say("language.semicolon").join(told) or say("nothing"))


def _groups(bars: dict[str, Bar], scenes: Scenes) -> list[list[str]]:
    """The offices of each row. Among many, the asked office and those with a fault come first."""
    picture, asked = scenes.picture, scenes.asking.office
    alike: dict[Bar, list[str]] = {}
    for office, bar in bars.items():
        alike.setdefault(next((other for other in alike if _are_alike(bar, other)), bar), []).append(office)
    if len(bars) > (FEW if scenes.subject.kind in {"leader", "owner"} else NAMED):
        return sorted(alike.values(), key=lambda some: (asked not in some, picture.conditions.keys().isdisjoint(some)))
    wholes = [list(one) for one in (scenes.offices, *picture.ledgers.values())]
    shared = [whole for whole in wholes if len(whole) > 1 and any(set(whole) <= set(some) for some in alike.values())]
    order = [office for some in alike.values() for office in some] if scenes.subject.kind == "ledger" else list(bars)
    if scenes.subject.kind == "effect":
        order.sort(key=lambda office: not any(one.look.style == "on" for one in bars[office].stretches))
    rows = (next((whole for whole in shared if office in whole), [office]) for office in order)
    return [list(row) for row in dict.fromkeys(map(tuple, rows))]


def _are_alike(one: Bar, other: Bar) -> bool:
    """True for the same answer and the same looks at places that no eye tells apart."""
    if (one.says, one.is_unverified, len(one.stretches)) != (other.says, other.is_unverified, len(other.stretches)):
        return False
    pairs = zip(one.stretches, other.stretches, strict=True)
    return all(a.look == b.look and abs(a.x - b.x) < 1 and abs(a.width - b.width) < 1 for a, b in pairs)


def _name(codes: Sequence[str], scenes: Scenes) -> str:
    say = scenes.say
    if len(codes) == len(scenes.offices) or len(codes) <= 2:
        name = scenes.names(codes)
        return name[:1].upper() + name[1:]
    ledger = next((name for name, offices in scenes.picture.ledgers.items() if set(offices) == set(codes)), None)
    first = scenes.asking.office if scenes.asking.office in codes else codes[0]
    return (
        say("on-ledger", name=ledger) if ledger else say("with-others", office=say.office(first), count=len(codes) - 1)
    )


def _ticks(axis: Axis, scenes: Scenes) -> tuple[tuple[float, str, bool], ...]:
    if scenes.picture.is_calendar:
        ticks = [(x, scenes.day(day)) for x, day in axis.days()]
    else:
        ticks = [(x, scenes.say.time(time)) for x, time in axis.times()]
    wide = list(_with_room(ticks, _DESK))
    narrow = set(_with_room(wide, _PHONE))
    return tuple((x, label, (x, label) in narrow) for x, label in sorted(wide))


def _with_room(ticks: Iterable[tuple[float, str]], pixels: int) -> Iterator[tuple[float, str]]:
    """Earlier ticks take their room first. A label at an end lies inside."""
    taken: dict[str, tuple[float, float]] = {}
    for x, label in ticks:
        width = 100 * width_of(label, 12) / pixels
        left = x - width * {"start": 0, "middle": 0.5, "end": 1}[anchor(x)]
        if label not in taken and all(left + width + 2 < first or last + 2 < left for first, last in taken.values()):
            taken[label] = (left, left + width)
            yield x, label


def anchor(x: float) -> str:
    """How the label of a tick is aligned."""
    return "start" if x < 7 else "end" if x > 90 else "middle"
