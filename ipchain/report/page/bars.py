"""The bars in the picture of a run: one row per office, showing how its view of the subject changes over time.

The subject is what the run's question is about, such as the owner of a right or the current leader. A track is the list
of changes in one office's view of it. A condition is a fault's effect on the office itself, such as being down.

Offices whose bars look alike may share a row. In a small network they do so only if the whole network, or a whole
ledger, agrees. In a large network, every group of alike bars shares a row.
"""

from collections.abc import Sequence
from datetime import date
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.report.charts.office_map import MAX_OFFICES_ON_SMALL_MAP, MAX_OFFICES_WITH_LABELS
from ipchain.report.charts.svg import estimate_text_width
from ipchain.report.charts.time_line import TimelineAxis
from ipchain.report.data.subjects import ExtraBar
from ipchain.report.data.tracks import DatedTime, Track, TrackChange, TrackSubject, find_change_at, find_last_owners
from ipchain.report.page.bar_axis import DESKTOP_WIDTH, SAME_MOMENT_US, build_axis, find_deadline, list_ticks
from ipchain.report.page.scenes import OfficeAppearance, SceneDescriber
from ipchain.sentences.visible_text import escape_controls

_MAX_EXACT_CHANGES: Final = 50
"""A bar with more changes is drawn on a grid of two per cent, which merges close ones."""

# In per cent of the axis: even the shortest segment stays visible, and one at the very end stays inside the bar.
_MIN_SEGMENT_WIDTH: Final = 0.6
_MAX_SEGMENT_X: Final = 99.4


class BarSegment(Struct, frozen=True):
    """A segment of a bar in which the office looks the same. `x` and `width` are in per cent of the axis.

    `until` is None if the segment lasts to the end. `text` is the label that fits, and may be empty. The page's script
    chooses again for the real width, and may take one of `shorter_labels`.
    """

    since: DatedTime
    until: DatedTime | None
    x: float
    width: float
    appearance: OfficeAppearance
    text: str
    shorter_labels: tuple[str, ...]


class OfficeBar(Struct, frozen=True):
    """One row of the picture.

    Attributes:
        name: The label at the start of the row.
        segments: The coloured periods, from left to right.
        description: The segments in words, for screen readers.
        answer: The text at the end of the row.
        is_unverified: The answer rests on unverified law.
        answers_question: This is the one row that is highlighted as the answer to the run's question.
        is_named: The question is about this row. Several rows may be named.
    """

    name: str
    segments: tuple[BarSegment, ...]
    description: str
    answer: str = ""
    is_unverified: bool = False
    answers_question: bool = False
    is_named: bool = False


class OfficeBars(Struct, frozen=True):
    """All rows with their axis.

    Attributes:
        axis: Maps moments to positions.
        rows: The rows, from top to bottom.
        title: The heading above the bars; may be empty.
        column: The heading above the rows' answers; may be empty.
        deadline: The position and the label of the deadline's mark, if there is one.
        ticks: Each tick's position, its label, and whether a phone has room for it.
        left_out: The number of offices that got no row because there were too many rows.
    """

    axis: TimelineAxis
    rows: tuple[OfficeBar, ...]
    title: str
    column: str
    deadline: tuple[float, str] | None
    ticks: tuple[tuple[float, str, bool], ...]
    left_out: int


def build_bars(describer: SceneDescriber) -> OfficeBars:
    """Build all rows: first the extra bars of keys, motions and titles, then those of the offices."""
    say = describer.say
    overlay = describer.overlay
    tracks = _align_changes(describer.subject)
    deadline = find_deadline(describer)
    axis = build_axis(describer, tracks.values(), deadline)

    extra_rows = [_build_extra_bar(extra_bar, describer, axis) for extra_bar in overlay.extra_bars]
    office_bars = {
        office: _build_office_bar(office, tracks.get(office, ()), describer, axis) for office in describer.offices
    }
    non_empty_bars = {office: bar for office, bar in office_bars.items() if bar.segments or bar.answer}
    groups = _group_offices(non_empty_bars, describer)
    office_rows = [
        replace(office_bars[group[0]], name=_name_group(group, describer)) for group in groups[:MAX_OFFICES_WITH_LABELS]
    ]
    rows = _mark_question_rows([*extra_rows, *office_rows], groups, describer)

    deadline_mark = None
    if deadline is not None and overlay.deadline is not None:
        day, description = overlay.deadline
        deadline_mark = (axis.x(deadline), say("limit", what=say.localize(description), day=describer.format_day(day)))

    return OfficeBars(
        axis=axis,
        rows=rows,
        title="" if overlay.title is None else say.localize(overlay.title),
        column=_name_answer_column(describer) if any(row.answer for row in rows) else "",
        deadline=deadline_mark,
        ticks=list_ticks(axis, describer, (row.name for row in rows)),
        left_out=sum(map(len, groups[MAX_OFFICES_WITH_LABELS:])),
    )


def _mark_question_rows(
    rows: Sequence[OfficeBar], groups: Sequence[Sequence[str]], describer: SceneDescriber
) -> tuple[OfficeBar, ...]:
    """Set `is_named` and `answers_question` on the rows.

    The row that answers the question is the first that the question names. If it names none, it is the first row with
    an answer text, or else the first office's row.
    """
    first_office_index = len(describer.overlay.extra_bars)
    named_indexes = [
        index
        for index, group in enumerate(groups[:MAX_OFFICES_WITH_LABELS], first_office_index)
        if describer.overlay.office in group or len(groups) == 1
    ]
    if not named_indexes and describer.subject.kind == "ballot":
        named_indexes = [0]

    if named_indexes:
        answer_index = named_indexes[0]
    else:
        answer_index = next((index for index, row in enumerate(rows) if row.answer), first_office_index)

    return tuple(
        replace(row, answers_question=index == answer_index, is_named=index in named_indexes)
        for index, row in enumerate(rows)
    )


def _name_answer_column(describer: SceneDescriber) -> str:
    say = describer.say
    if describer.subject.kind == "ledger":
        return say("at-the-end")
    return say.localize(describer.overlay.column) if describer.overlay.column else ""


def _align_changes(subject: TrackSubject) -> dict[str, Track]:
    """Give a change that reaches several offices almost at once the time at which the first office showed it.

    Bars that differ only by the delay of replication then look alike. Changes of leader keep their exact times.
    """
    if subject.kind == "leader":
        return subject.tracks

    office_changes = [(office, change) for office, track in subject.tracks.items() for change in track]
    office_changes.sort(key=lambda pair: pair[1].when)

    first_times: dict[tuple[object, ...], DatedTime] = {}
    aligned_tracks: dict[str, list[TrackChange]] = {office: [] for office in subject.tracks}
    for office, change in office_changes:
        day, time_us = change.when
        # A scenario can move the legal date forward in an instant, and a replica may get an entry just after that.
        # So for a change of owner, only the simulated time is compared, and not the date.
        key = (None if subject.kind == "owner" else day, change.code, change.title)
        track = aligned_tracks[office]

        first_time = first_times.setdefault(key, change.when)
        _, first_us = first_time
        is_too_late = time_us - first_us > SAME_MOMENT_US
        would_break_order = bool(track) and track[-1].when >= first_time
        if is_too_late or would_break_order:
            first_times[key] = change.when
        track.append(replace(change, when=first_times[key]))
    return {office: tuple(track) for office, track in aligned_tracks.items()}


# ---- one bar


def _build_extra_bar(extra_bar: ExtraBar, describer: SceneDescriber, axis: TimelineAxis) -> OfficeBar:
    say = describer.say
    appearances = [(when, OfficeAppearance(style, "", say.localize(label))) for when, style, label in extra_bar.changes]
    return _build_bar(say.localize(extra_bar.name), appearances, describer, axis)


def _build_office_bar(office: str, track: Track, describer: SceneDescriber, axis: TimelineAxis) -> OfficeBar:
    """Build an office's bar from the changes of the subject and of its own condition. The caller names the bar."""
    conditions = describer.picture.conditions.get(office, ())
    times = sorted({change.when for change in (*track, *conditions)})
    appearances = [
        (when, describer.get_appearance(office, find_change_at(track, when), describer.find_condition(office, when)))
        for when in times
    ]

    answer = describer.overlay.answers.get(office)
    if answer is not None and answer.priority_date is not None and appearances:
        appearances = _add_priority_period(appearances, track, answer.priority_date, describer)
    appearances.sort(key=lambda pair: pair[0])

    return replace(
        _build_bar("", appearances, describer, axis),
        answer=_describe_answer(office, track, describer),
        is_unverified=answer is not None and answer.is_unverified,
    )


def _add_priority_period(
    appearances: Sequence[tuple[DatedTime, OfficeAppearance]],
    track: Track,
    priority_date: date,
    describer: SceneDescriber,
) -> list[tuple[DatedTime, OfficeAppearance]]:
    """Extend the bar back to the right's priority date, filling the blank time before its filing at this office."""
    say = describer.say
    day = describer.format_day(priority_date)
    priority_appearance = OfficeAppearance("reach", "", say("ranks-from", day=day), day)
    filing_time = track[0].when if track else appearances[0][0]

    extended = [((priority_date, 0), priority_appearance)]
    for when, appearance in appearances:
        is_blank_before_filing = not appearance.label and when < filing_time
        extended.append((when, priority_appearance if is_blank_before_filing else appearance))
    return extended


def _describe_answer(office: str, track: Track, describer: SceneDescriber) -> str:
    """Return the text at the end of an office's bar. After a fork, it says how many entries the office lacks."""
    say = describer.say
    if describer.subject.kind == "ledger" and office in describer.picture.missing_entries:
        missing_entries = describer.picture.missing_entries[office]
        return say("lacks", count=missing_entries) if missing_entries else say("has-all")

    phrases = []
    owners = _name_last_owners(office, track, describer) if describer.overlay.names_owner else ""
    if owners:
        phrases.append(owners)
    answer = describer.overlay.answers.get(office)
    if answer is not None:
        phrases.append(say.localize(answer.text))
    return say("language.semicolon").join(phrases)


def _name_last_owners(office: str, track: Track, describer: SceneDescriber) -> str:
    """Name the last owners in an office's replica, as of the day in question. Empty if it shows none."""
    if recorded_names := describer.overlay.owner_names.get(office):
        return recorded_names.in_language(describer.say.language)
    last_day, _ = describer.overlay.deadline or (date.max, None)
    change = find_last_owners(track, last_day)
    return describer.format_title(change.title) if change else ""


def _build_bar(
    name: str, appearances: Sequence[tuple[DatedTime, OfficeAppearance]], describer: SceneDescriber, axis: TimelineAxis
) -> OfficeBar:
    """Build a bar with one segment for each period in which the appearance stays the same."""
    starts = _find_segment_starts(appearances, axis)
    ends: list[tuple[float, DatedTime | None]] = [(x, when) for x, when, _ in starts[1:]]
    ends.append((100, None))

    segments = []
    for (x, since, appearance), (end_x, until) in zip(starts, ends, strict=False):
        if appearance.style == "none":
            continue
        width = round(max(_MIN_SEGMENT_WIDTH, end_x - x), 2)
        labels = _list_labels(appearance)
        text = _choose_label(labels, width)
        segments.append(BarSegment(since, until, min(x, _MAX_SEGMENT_X), width, appearance, text, labels[1:]))

    say = describer.say
    phrases = (
        say("from", when=describer.format_moment(segment.since), what=segment.appearance.label) for segment in segments
    )
    description = say("language.semicolon").join(phrases) or say("nothing")
    return OfficeBar(name, tuple(segments), description)


def _find_segment_starts(
    appearances: Sequence[tuple[DatedTime, OfficeAppearance]], axis: TimelineAxis
) -> list[tuple[float, DatedTime, OfficeAppearance]]:
    """Return the position, time and new appearance of each change. Of changes at one position, the last is kept."""
    grid = 2 if len(appearances) > _MAX_EXACT_CHANGES else 0.01
    changes_by_x: dict[float, tuple[DatedTime, OfficeAppearance]] = {}
    for when, appearance in appearances:
        x = round(round(axis.x(when) / grid) * grid, 2)
        changes_by_x[x] = (when, appearance)

    starts = []
    previous = None
    for x, (when, appearance) in changes_by_x.items():
        if appearance != previous:
            starts.append((x, when, appearance))
        previous = appearance
    return starts


def _list_labels(appearance: OfficeAppearance) -> tuple[str, ...]:
    """List the different labels of an appearance, the full one first."""
    shorter_labels = filter(None, (appearance.short_label, *appearance.abbreviations))
    return tuple(map(escape_controls, dict.fromkeys((appearance.label, *shorter_labels))))


def _choose_label(labels: Sequence[str], width: float) -> str:
    """Return the first label that fits a segment of this width. Empty if none does."""
    available_pixels = width * DESKTOP_WIDTH / 100 - 6
    return next((label for label in labels if estimate_text_width(label, 12) <= available_pixels), "")


# ---- offices that share a row


def _group_offices(bars: dict[str, OfficeBar], describer: SceneDescriber) -> list[list[str]]:
    """Return the offices of each row, in the order of the rows.

    In a large network, alike bars share a row. The row of the office that the question names comes first, then the
    rows with faulty offices. In a small network, only a whole network or a whole ledger that agrees shares a row.
    """
    kind = describer.subject.kind
    alike_groups = _group_alike_bars(bars)
    max_separate_rows = MAX_OFFICES_ON_SMALL_MAP if kind in {"leader", "owner"} else MAX_OFFICES_WITH_LABELS
    if len(bars) > max_separate_rows:
        question_office = describer.overlay.office
        faulty_offices = describer.picture.conditions.keys()

        def rank_group(group: list[str]) -> tuple[int, int]:
            question_rank = 0 if question_office in group else 1
            fault_rank = 1 if faulty_offices.isdisjoint(group) else 0
            return question_rank, fault_rank

        return sorted(alike_groups, key=rank_group)

    shared_rows = []
    for members in (describer.offices, *describer.picture.ledgers.values()):
        all_agree = any(set(members) <= set(group) for group in alike_groups)
        if len(members) > 1 and all_agree:
            shared_rows.append(list(members))

    offices = list(bars)
    if kind == "ledger":  # keep offices with alike bars next to each other
        offices = [office for group in alike_groups for office in group]
    elif kind == "effect":  # first the offices where the act has effect
        offices.sort(key=lambda office: not any(segment.appearance.style == "on" for segment in bars[office].segments))

    rows = []
    for office in offices:
        row = next((shared_row for shared_row in shared_rows if office in shared_row), [office])
        if row not in rows:
            rows.append(row)
    return rows


def _group_alike_bars(bars: dict[str, OfficeBar]) -> list[list[str]]:
    """Group the offices whose bars look alike. A bar is compared with the first bar of each group."""
    groups: dict[OfficeBar, list[str]] = {}
    for office, bar in bars.items():
        representative = next((candidate for candidate in groups if _are_alike(bar, candidate)), bar)
        groups.setdefault(representative, []).append(office)
    return list(groups.values())


def _are_alike(first: OfficeBar, second: OfficeBar) -> bool:
    """Return whether two bars have the same answer, and the same segments to within one per cent."""
    if first.answer != second.answer or first.is_unverified != second.is_unverified:
        return False
    if len(first.segments) != len(second.segments):
        return False
    pairs = zip(first.segments, second.segments, strict=True)
    return all(a.appearance == b.appearance and abs(a.x - b.x) < 1 and abs(a.width - b.width) < 1 for a, b in pairs)


def _name_group(offices: Sequence[str], describer: SceneDescriber) -> str:
    """Name a row after its offices, after their ledger, or after one office and the number of the others."""
    say = describer.say
    if len(offices) == len(describer.offices) or len(offices) <= 2:
        names = describer.format_office_names(offices)
        return names[:1].upper() + names[1:]

    ledger = next((name for name, members in describer.picture.ledgers.items() if set(members) == set(offices)), None)
    if ledger:
        return say("on-ledger", name=ledger)

    named_office = describer.overlay.office if describer.overlay.office in offices else offices[0]
    return say("with-others", office=say.get_office_name(named_office), count=len(offices) - 1)
