"""The data of the picture: where the offices are, the scenes that a reader can step through, and what each shows.

A scene is one moment: a step, the start or end of a fault, a new leader, a date on which the law changes something.
A step that is decided at once is shown when it has reached the offices; one that waits gets two scenes.
"""

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import accumulate, combinations, pairwise
from typing import Annotated, Final, Literal

from msgspec import Meta, Struct
from msgspec.structs import replace

from ipchain.answers.model import Answer
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.names import Micros
from ipchain.report.data.series import spread_out
from ipchain.report.data.story import Story
from ipchain.report.data.subjects import Asking, Subjects
from ipchain.report.data.tracks import AT_ONCE, Lines, Subject, Track, Tracks, When, change_at
from ipchain.report.timeline.conditions import Pair, list_links
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import RelayFault
from ipchain.scenario.sections.questions import Question
from ipchain.trace import BlockCommitted, EntryExecuted

MOST_SCENES: Final = 40

ALL_LINES: Final = 5
"""Up to so many offices of a ledger, the map has every line between them."""

SceneKind = Literal["step", "asked", "decided", "fault", "fault-ends", "key", "leader", "date", "split", "end"]
_ASKED_ABOUT: Final = 3
"""The rank of the answer's step: above faults and refusals, below a split and the end."""


class Place(Struct, frozen=True):
    """An office in millionths of a degree, north and east positive."""

    office: str
    latitude_udeg: int
    longitude_udeg: int


class Scene(Struct, frozen=True, kw_only=True):
    """One moment of the run."""

    when: When
    kind: SceneKind
    index: Annotated[int, Meta(description="of the story's step, fault or key")]
    subject: Annotated[int, Meta(description="index of what the offices show")] = 0
    leader: str
    waiting: Annotated[dict[str, int], Meta(description="undecided steps by office")]
    behind: Annotated[dict[str, int], Meta(description="entries by office")]


class Picture(Struct, frozen=True, kw_only=True):
    """The bars and the map show the first subject. A story of several legal days is drawn on the calendar."""

    places: tuple[Place, ...]
    links: Annotated[tuple[Pair, ...] | None, Meta(description="null: a line between every two offices")]
    lines: tuple[Lines, ...]
    conditions: dict[str, Track]
    subjects: tuple[Subject, ...]
    scenes: tuple[Scene, ...]
    left_out: int
    opening: Annotated[int, Meta(description="the scene that is shown first")]
    is_calendar: bool
    lacks: Annotated[dict[str, int], Meta(description="after a split: entries that only other ledgers hold")]
    asking: Annotated[Asking | None, Meta(description="null in a run that an earlier release stored")] = None
    ledgers: Annotated[dict[str, tuple[str, ...]], Meta(description="the offices of each, if there are several")] = {}


class _Moment(Struct, frozen=True):
    """A possible scene, shown at `shown_us`. If there are too many, those of higher `rank` are kept."""

    when: When
    kind: SceneKind
    index: int = 0
    rank: int = 0
    shown_us: Micros = 0


def gather_picture(run: RunFacts, story: Story, answer: Answer | None, question: int = 0) -> Picture:
    """Choose the scenes of a run, and collect what they show for the question at this place of `ask`."""
    scenario, asked = run.scenario, questions_of(run.scenario)[question]
    run = run.as_of(asked.as_of) if asked.as_of is not None and asked.as_of > run.day else run
    tracks = Tracks(run)
    ledgers = [Tracks(part) for part in run.parts.values()] or [tracks]
    is_split = answer is not None and answer.register == "split"
    splits = (one.run.split for one in ledgers if is_split)
    split = next((one for one in splits if one is not None and len(one.sides) > 1), None)
    subjects = Subjects(tracks, ledgers, asked, split)
    subject, asking = subjects.shown()
    steps = {step.id for step in subjects.steps} or {"" if answer is None else answer.step}
    moments = _in_order(
        [
            *_of_faults(story, tracks),
            *_of_steps(story, tracks, steps),
            *(_of_leaders(tracks) if subject.kind == "leader" and not run.parts else ()),
            *(_of_dates(subject, tracks) if tracks.is_calendar else ()),
            *(() if split is None else (_of_split(split.at_us, subject, tracks),)),
            _Moment((run.day, run.end_us), "end", rank=4),
        ],
        tracks,
    )
    kept, held = _thinned(moments), [_Held(one.run) for one in ledgers]
    scenes = tuple(_scene(moment, story, run, held) for moment in kept)
    is_asked = [moment.rank == _ASKED_ABOUT for moment in kept]
    lines = [one.lines() for one in ledgers]
    conditions = {office: track for ledger in ledgers for office, track in ledger.conditions().items()}
    sides = () if split is None else split.sides
    entries = frozenset[str]().union(*(side.entries for side in sides))
    return Picture(
        places=tuple(Place(one.code, one.latitude_udeg, one.longitude_udeg) for one in scenario.offices),
        links=_links(scenario),
        lines=(*(one for some in lines for one in some), *_of_relayers(run)),
        conditions=conditions,
        subjects=(subject,),
        scenes=scenes,
        left_out=len(moments) - len(kept),
        opening=_opening(scenes, is_asked, asked, subject, conditions),
        is_calendar=tracks.is_calendar,
        lacks={one: len(entries - side.entries) for side in sides for one in side.offices},
        asking=asking,
        ledgers={one.name: tuple(one.offices) for one in scenario.ledgers},
    )


def _links(scenario: Scenario) -> tuple[Pair, ...] | None:
    """With several ledgers: the lines within each, and one for each link."""
    if scenario.ledgers:
        pairs = ((one, pair) for one in scenario.ledgers for pair in combinations(sorted(one.offices), 2))
        within = (pair for one, pair in pairs if len(one.offices) <= ALL_LINES or one.offices[0] in pair)
        return tuple(sorted({*within, *(_ends(scenario, link.between) for link in scenario.links)}))
    return list_links(scenario)


def _ends(scenario: Scenario, ledgers: Sequence[str]) -> Pair:
    """A link is drawn between the first offices of its ledgers."""
    ends = [one.offices[0] for one in scenario.ledgers if one.name in ledgers]
    return min(ends), max(ends)


def _of_relayers(run: RunFacts) -> Iterator[Lines]:
    links = {link.id: link for link in run.scenario.links}
    for span in run.faults:
        if isinstance(what := span.fault.what, RelayFault):
            is_cut = what.how == "silent" and what.relayers is None
            yield Lines(span.from_us, span.ended_us, is_cut, (_ends(run.scenario, links[what.link].between),))


def _of_steps(story: Story, tracks: Tracks, asked: set[str]) -> Iterator[_Moment]:
    executed: dict[str, list[Micros]] = {}
    for at, event in tracks.run.events(EntryExecuted) if story.steps else ():
        if event.reference in tracks.decided:
            executed.setdefault(event.reference, []).append(at)
    for index, step in enumerate(story.steps):
        if step.due_us is None or step.verb == "jump":
            continue
        rank = (
            _ASKED_ABOUT
            if step.id in asked
            else int(step.outcome in {"refused", "rejected", "invalid", "evidence", ""})
        )
        decided = step.decided_us
        waits = decided is None or decided - step.due_us > AT_ONCE
        if waits:
            yield _Moment((tracks.calendar.on(step.due_us), step.due_us), "asked", index, rank)
        if decided is not None:
            reached = max((at for at in executed.get(step.id, ()) if at <= decided + AT_ONCE), default=0)
            yield _Moment(tracks.decided[step.id], "decided" if waits else "step", index, rank, reached)


def _of_faults(story: Story, tracks: Tracks) -> Iterator[_Moment]:
    for index, fault in enumerate(story.faults):
        if fault.began_us is not None:
            yield _Moment(tracks.when(fault.began_us), "fault", index, 2)
        if fault.ended_us is not None:
            yield _Moment(tracks.when(fault.ended_us), "fault-ends", index, 1)
    for index, key in enumerate(story.keys):
        yield _Moment(tracks.when(key.at_us), "key", index, 1)


def _of_leaders(tracks: Tracks) -> Iterator[_Moment]:
    """Changes of leader out of turn. If they are many, they are no story."""
    pairs = pairwise(tracks.run.leadership.reigns)
    new = [reign for last, reign in pairs if not reign.follows and reign.office != last.office]
    for reign in new if len(new) <= MOST_SCENES // 4 else ():
        yield _Moment(tracks.when(reign.since), "leader")


def _of_dates(subject: Subject, tracks: Tracks) -> Iterator[_Moment]:
    """The dates inside a jump on which the subject changes."""
    changes = {change.when for track in subject.tracks.values() for change in track}
    for when in sorted(changes):
        if when != tracks.when(when[1]) and when not in tracks.decided.values():
            yield _Moment(when, "date")


def _of_split(at_us: Micros, subject: Subject, tracks: Tracks) -> _Moment:
    times = (change.when[1] for track in subject.tracks.values() for change in track)
    reached = max((at for at in times if at <= at_us + AT_ONCE), default=0)
    return _Moment(tracks.when(at_us), "split", rank=4, shown_us=reached)


def _in_order(moments: list[_Moment], tracks: Tracks) -> list[_Moment]:
    """Sort the moments, and move each to when it is shown, but not past the next fault or into another day."""
    edges = sorted(one.when[1] for one in moments if one.kind in {"fault", "fault-ends", "end"})
    latest, ordered = tracks.when(0), []
    for moment in sorted(moments, key=lambda one: one.when):
        day, at = moment.when
        place = bisect_right(edges, at)
        shown = min(moment.shown_us, edges[place] - 1) if place < len(edges) else at
        latest = max(latest, moment.when, (day, shown))
        ordered.append(replace(moment, when=latest))
    return ordered


def _thinned(moments: list[_Moment]) -> list[_Moment]:
    kept: list[int] = []
    for rank in sorted({moment.rank for moment in moments}, reverse=True):
        places = [place for place, moment in enumerate(moments) if moment.rank == rank]
        room = MOST_SCENES - len(kept)
        kept += [places[one] for one in spread_out(len(places), room)] if room > 1 else places[:room]
    return [moments[place] for place in sorted(kept)]


class _Held:
    """How many entries the offices held at a moment."""

    def __init__(self, run: RunFacts) -> None:
        self._blocks: dict[str, list[tuple[Micros, BlockCommitted]]] = {office: [] for office in run.profiles}
        for at, event in run.trace.only(BlockCommitted):
            assert type(event) is BlockCommitted, event
            self._blocks[event.office].append((at, event))
        sizes = {block.height: len(block.entries) for blocks in self._blocks.values() for _, block in blocks}
        self._totals = list(accumulate(sizes.get(height, 0) for height in range(max(sizes, default=0) + 1)))

    def _at(self, office: str, moment: Micros) -> int:
        place = bisect_right(self._blocks[office], moment, key=lambda record: record[0])
        return self._totals[self._blocks[office][place - 1][1].height] if place else 0

    def behind(self, moment: Micros) -> dict[str, int]:
        """The missing entries of each office that is behind."""
        held = {office: self._at(office, moment) for office in self._blocks}
        overdue = max(self._at(office, moment - AT_ONCE) for office in held)
        most = max(held.values())
        return {office: most - count for office, count in held.items() if count < min(overdue, most)}


def _scene(moment: _Moment, story: Story, run: RunFacts, held: Sequence[_Held]) -> Scene:
    at, reigns = moment.when[1], () if run.parts else run.leadership.reigns
    place = bisect_right(reigns, at, key=lambda reign: reign.since)
    reign = reigns[place - 1] if place else None
    waiting = Counter(
        step.office
        for step in story.steps
        if step.office and step.due_us is not None and step.due_us <= at
        if step.decided_us is None or max(at, step.due_us + AT_ONCE) < step.decided_us
    )
    leads = reign is not None and (reign.until is None or at < reign.until or reign.is_over)
    return Scene(
        when=moment.when,
        kind=moment.kind,
        index=moment.index,
        leader=reign.office if reign is not None and leads else "",
        waiting=dict(waiting),
        behind={office: count for one in held for office, count in one.behind(at).items()},
    )


def _opening(
    scenes: Sequence[Scene],
    is_asked: Sequence[bool],
    question: Question,
    subject: Subject,
    conditions: dict[str, Track],
) -> int:
    """The end of a split; the day, step, act or motion that is asked about; else where the offices differ most.

    On a tie the answer's step wins. Without trouble and without such a step, it is the end.
    """
    if subject.kind == "ledger":
        return len(scenes) - 1
    if question.as_of is not None:
        return max(0, bisect_right(scenes, question.as_of, key=lambda scene: scene.when[0]) - 1)
    if question.kind in {"outcome", "confidential"} and subject.kind != "ballot" and any(is_asked):
        return is_asked.index(True)
    if subject.kind in {"effect", "ballot"}:
        last = max((change.when for track in subject.tracks.values() for change in track), default=scenes[0].when)
        return next((place for place, scene in enumerate(scenes) if scene.when >= last), len(scenes) - 1)

    def trouble(scene: Scene) -> int:
        wrong = (change_at(track, scene.when) for track in conditions.values())
        shown = (change_at(track, scene.when) for track in subject.tracks.values())
        owners = {change.owners for change in shown if change is not None and change.owners}
        troubled = any(change is not None and change.code for change in wrong)
        return 2 * troubled + 2 * (len(owners) > 1) + bool(scene.waiting) + (troubled and bool(scene.behind))

    scores = [2 * trouble(scene) + asked for scene, asked in zip(scenes, is_asked, strict=True)]
    return scores.index(max(scores)) if any(scores) else len(scenes) - 1
