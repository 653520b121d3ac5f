"""The data of the picture on a run's page: a map of the offices, and a timeline bar for each.

The bars show the subject of the run's question, such as who owns a mark according to each office. The reader steps
through scenes, each of which is one moment of the run. `moments` chooses these, `subjects` chooses the subject, and
`tracks` builds the bars. A `split` is a fork of the ledger.
"""

from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import accumulate, combinations
from typing import Annotated, Final

from msgspec import Meta, Struct, field

from ipchain.analysis.metrics.forks import LedgerFork
from ipchain.foundation.names import Micros
from ipchain.foundation.trace import BlockCommitted
from ipchain.report.answers.model import Answer
from ipchain.report.data.moments import SceneCandidate, SceneKind, list_moments, select_moments
from ipchain.report.data.story import Story
from ipchain.report.data.subjects import QuestionOverlay, SubjectChooser
from ipchain.report.data.tracks import (
    MAX_PROMPT_DELAY_US,
    DatedTime,
    LinkFaultData,
    Track,
    TrackBuilder,
    TrackSubject,
    find_change_at,
)
from ipchain.report.timeline.conditions import Pair, list_links
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import RelayFault
from ipchain.scenario.sections.questions import Question
from ipchain.simulator.facts.run_facts import RunFacts

MAX_FULL_MESH_OFFICES: Final = 5
"""The map draws every link within a ledger of up to this many offices, and a larger ledger as a star."""


class OfficeLocation(Struct, frozen=True):
    """The location of an office in millionths of a degree, north and east positive."""

    office: str
    latitude_udeg: int
    longitude_udeg: int


class Scene(Struct, frozen=True, kw_only=True):
    """The state of the network at one moment of the run. `leader` is empty if there is none."""

    when: DatedTime
    kind: SceneKind
    index: Annotated[int, Meta(description="of the story's step, fault or key")]
    subject: Annotated[int, Meta(description="index of what the offices show")] = 0
    leader: str
    waiting: Annotated[dict[str, int], Meta(description="undecided steps by office")]
    behind: Annotated[dict[str, int], Meta(description="entries by office")]


class Picture(Struct, frozen=True, kw_only=True):
    """The map, the bars and the scenes of one run. The map and the bars show the first of `subjects`.

    - `conditions`: for each office that was ever faulty, what was wrong with it over time.
    - `left_out`: the number of scenes that did not fit.
    - `is_calendar`: whether the run spans several legal days. The time axis is then the calendar.
    - `overlay`: the answers to the question, and the extra bars.
    """

    locations: tuple[OfficeLocation, ...] = field(name="places")
    links: Annotated[tuple[Pair, ...] | None, Meta(description="null: a line between every two offices")]
    link_faults: tuple[LinkFaultData, ...] = field(name="lines")
    conditions: dict[str, Track]
    subjects: tuple[TrackSubject, ...]
    scenes: tuple[Scene, ...]
    left_out: int
    opening: Annotated[int, Meta(description="the scene that is shown first")]
    is_calendar: bool
    missing_entries: Annotated[dict[str, int], Meta(description="by office, after a fork")] = field(name="lacks")
    overlay: QuestionOverlay | None = field(name="asking", default=None)
    ledgers: Annotated[dict[str, tuple[str, ...]], Meta(description="the offices of each, if there are several")] = {}


def gather_picture(run: RunFacts, story: Story, answer: Answer | None, question_index: int = 0) -> Picture:
    """Build the picture for one of the questions under the scenario's `ask` key."""
    scenario = run.scenario
    question = list_questions(scenario)[question_index]
    if question.as_of is not None and question.as_of > run.end_date:
        run = run.as_of(question.as_of)

    tracks = TrackBuilder(run)
    ledgers = [TrackBuilder(part) for part in run.ledgers.values()] or [tracks]
    split = _find_split(ledgers, answer)
    chooser = SubjectChooser(tracks, ledgers, question, split)
    subject, overlay = chooser.choose()

    question_steps = {step.id for step in chooser.steps}
    if not question_steps:
        question_steps = {"" if answer is None else answer.step}
    all_moments = list_moments(story, tracks, subject, split, question_steps)
    moments = select_moments(all_moments)
    entry_counts = [_EntryCounts(ledger.run) for ledger in ledgers]
    scenes = tuple(_build_scene(moment, story, run, entry_counts) for moment in moments)

    link_faults: list[LinkFaultData] = []
    conditions: dict[str, Track] = {}
    for ledger in ledgers:
        link_faults += ledger.list_link_faults()
        conditions |= ledger.build_condition_tracks()
    link_faults += _list_relayer_faults(run)

    return Picture(
        locations=tuple(
            OfficeLocation(office.code, office.latitude_udeg, office.longitude_udeg) for office in scenario.offices
        ),
        links=_list_map_links(scenario),
        link_faults=tuple(link_faults),
        conditions=conditions,
        subjects=(subject,),
        scenes=scenes,
        left_out=len(all_moments) - len(moments),
        opening=_choose_opening_scene(scenes, moments, question, subject, conditions),
        is_calendar=tracks.is_calendar,
        missing_entries=_count_entries_of_other_sides(split),
        overlay=overlay,
        ledgers={ledger.name: tuple(ledger.offices) for ledger in scenario.ledgers},
    )


def _find_split(ledgers: Sequence[TrackBuilder], answer: Answer | None) -> LedgerFork | None:
    """Find the first fork between honest offices that lasts to the end of the run, if the answer reports a split."""
    if answer is None or answer.register != "split":
        return None
    for ledger in ledgers:
        split = ledger.run.history.fork
        if split is not None and len(split.branches) > 1:
            return split
    return None


def _count_entries_of_other_sides(split: LedgerFork | None) -> dict[str, int]:
    """Count, for each office, the entries that only the other sides of the split hold."""
    if split is None:
        return {}
    all_entries = frozenset[str]().union(*(side.entries for side in split.branches))
    return {office: len(all_entries - side.entries) for side in split.branches for office in side.offices}


# ---- the map -------------------------------------------------------------------------------------


def _list_map_links(scenario: Scenario) -> tuple[Pair, ...] | None:
    """List the links to draw, within each ledger and between ledgers. None stands for one ledger's full mesh."""
    if not scenario.ledgers:
        return list_links(scenario)

    links = {_find_link_ends(scenario, link.between) for link in scenario.links}
    for ledger in scenario.ledgers:
        is_small = len(ledger.offices) <= MAX_FULL_MESH_OFFICES
        for pair in combinations(sorted(ledger.offices), 2):
            if is_small or ledger.offices[0] in pair:
                links.add(pair)
    return tuple(sorted(links))


def _find_link_ends(scenario: Scenario, ledger_names: Sequence[str]) -> Pair:
    """Find the offices between which a link of two ledgers is drawn: the first office of each."""
    offices = [ledger.offices[0] for ledger in scenario.ledgers if ledger.name in ledger_names]
    return min(offices), max(offices)


def _list_relayer_faults(run: RunFacts) -> Iterator[LinkFaultData]:
    """Yield the faults of the relayers between ledgers. A link is cut only if all its relayers are silent."""
    links = {link.id: link for link in run.scenario.links}
    for span in run.faults.spans:
        fault = span.fault.what
        if isinstance(fault, RelayFault):
            is_cut = fault.how == "silent" and fault.relayers is None
            ends = _find_link_ends(run.scenario, links[fault.link].between)
            yield LinkFaultData(span.from_us, span.ended_us, is_cut, (ends,))


# ---- the scenes ----------------------------------------------------------------------------------


class _EntryCounts:
    """The number of entries that each office of one ledger had committed at any time of the run."""

    def __init__(self, run: RunFacts) -> None:
        self._commits: dict[str, list[tuple[Micros, BlockCommitted]]] = {office: [] for office in run.profiles}
        for at_us, event in run.trace.only(BlockCommitted):
            assert type(event) is BlockCommitted, event
            self._commits[event.office].append((at_us, event))

        block_sizes = {
            block.height: len(run.history.skips.list_executed_entries(block))
            for commits in self._commits.values()
            for _, block in commits
        }
        heights = range(max(block_sizes, default=0) + 1)
        self._totals_by_height = list(accumulate(block_sizes.get(height, 0) for height in heights))

    def count_missing(self, at_us: Micros) -> dict[str, int]:
        """Count how many entries each lagging office lacks, compared with the most advanced office.

        An office lags if it lacks an entry that another office had committed `MAX_PROMPT_DELAY_US` earlier.
        """
        counts = {office: self._count_committed(office, at_us) for office in self._commits}
        highest_count = max(counts.values())
        earlier_count = max(self._count_committed(office, at_us - MAX_PROMPT_DELAY_US) for office in counts)
        expected_count = min(earlier_count, highest_count)
        return {office: highest_count - count for office, count in counts.items() if count < expected_count}

    def _count_committed(self, office: str, at_us: Micros) -> int:
        commits = self._commits[office]
        position = bisect_right(commits, at_us, key=lambda commit: commit[0])
        if not position:
            return 0
        _, latest_block = commits[position - 1]
        return self._totals_by_height[latest_block.height]


def _build_scene(moment: SceneCandidate, story: Story, run: RunFacts, entry_counts: Sequence[_EntryCounts]) -> Scene:
    _, at_us = moment.when
    missing_entries: dict[str, int] = {}
    for ledger_counts in entry_counts:
        missing_entries |= ledger_counts.count_missing(at_us)
    return Scene(
        when=moment.when,
        kind=moment.kind,
        index=moment.index,
        leader=_find_leader(run, at_us),
        waiting=_count_waiting_steps(story, at_us),
        behind=missing_entries,
    )


def _find_leader(run: RunFacts, at_us: Micros) -> str:
    """Find the office that leads at this time. Empty if none does, or if the run has several ledgers.

    After a turn that ended regularly, its leader is shown until the next turn begins.
    """
    if run.ledgers:
        return ""
    tenures = run.faults.leadership.tenures
    position = bisect_right(tenures, at_us, key=lambda tenure: tenure.since)
    if not position:
        return ""
    tenure = tenures[position - 1]
    if tenure.until is None or at_us < tenure.until or tenure.ended_by_rotation:
        return tenure.office
    return ""


def _count_waiting_steps(story: Story, at_us: Micros) -> dict[str, int]:
    """Count each office's steps that are due and undecided, apart from those that will be decided promptly."""
    counts = Counter[str]()
    for step in story.steps:
        if not step.office or step.due_us is None or step.due_us > at_us:
            continue
        if step.decided_us is None or step.decided_us > max(at_us, step.due_us + MAX_PROMPT_DELAY_US):
            counts[step.office] += 1
    return dict(counts)


def _choose_opening_scene(
    scenes: Sequence[Scene],
    moments: Sequence[SceneCandidate],
    question: Question,
    subject: TrackSubject,
    conditions: dict[str, Track],
) -> int:
    """Return the index of the scene to show first. `moments` has one item for each scene.

    The first case that applies wins:
    1. The ledger forked: the end of the run.
    2. The question names a day: the last scene up to that day.
    3. The question is about a step's outcome or confidentiality, and no ballots are shown: the step's first scene.
    4. The bars show an effect or ballots: the first scene from their last change on.
    5. Otherwise: the most disrupted scene, or the end of the run if no scene stands out.
    """
    last_index = len(scenes) - 1
    if subject.kind == "ledger":
        return last_index
    if question.as_of is not None:
        return max(0, bisect_right(scenes, question.as_of, key=lambda scene: scene.when[0]) - 1)

    is_in_question = [moment.is_about_question for moment in moments]
    if question.kind in {"outcome", "confidential"} and subject.kind != "ballot" and any(is_in_question):
        return is_in_question.index(True)
    if subject.kind in {"effect", "ballot"}:
        last_change = max((change.when for change in subject.list_changes()), default=scenes[0].when)
        return next((index for index, scene in enumerate(scenes) if scene.when >= last_change), last_index)

    # The disruption is doubled, so that the point for the step in question only breaks ties.
    scores = [
        2 * _score_disruption(scene, subject, conditions) + tie_break
        for scene, tie_break in zip(scenes, is_in_question, strict=True)
    ]
    return scores.index(max(scores)) if any(scores) else last_index


def _score_disruption(scene: Scene, subject: TrackSubject, conditions: dict[str, Track]) -> int:
    """Score a scene by its faulty offices, disagreement on the owner, waiting steps and lagging offices."""
    current_conditions = (find_change_at(track, scene.when) for track in conditions.values())
    has_faulty_office = any(condition is not None and condition.code for condition in current_conditions)
    current_states = (find_change_at(track, scene.when) for track in subject.tracks.values())
    distinct_owners = {state.owners for state in current_states if state is not None and state.owners}

    score = 0
    if has_faulty_office:
        score += 2
    if len(distinct_owners) > 1 and not subject.final_titles:  # after a partial sale, the owners rightly differ
        score += 2
    if scene.waiting:
        score += 1
    if has_faulty_office and scene.behind:
        score += 1
    return score
