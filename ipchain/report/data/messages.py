"""The data of the space-time diagram: at most 25,000 events around the first failure or fault.

Events are stored in columns to keep the page small. A message counts once per receiver. A tenth of the events precede
the failure or fault, to show its causes; more if few events follow it. Executed entries are omitted.
"""

from bisect import bisect_left, bisect_right, insort
from collections.abc import Mapping, Sequence
from itertools import accumulate
from operator import itemgetter
from typing import Any, Final, cast

from msgspec import Struct

from ipchain.checkers.verdict import Finding
from ipchain.errors import invariant
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.metrics.metric import of_samples
from ipchain.names import Micros, OfficeId
from ipchain.report.data.series import Band, bands_of
from ipchain.simulation import service_queue
from ipchain.trace import (
    NEVER,
    BlockCommitted,
    Contradicted,
    Event,
    LeaderChosen,
    Lost,
    OfficeHalted,
    OfficePaused,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
    QuorumReached,
    Rejected,
    Requested,
    RoundEntered,
    Sent,
    SteppedDown,
    VoteCast,
)
from ipchain.trace.packed_messages import PackedMessages

MOST: Final = 25_000
"""Events of one page: about 0.5 MB of it."""

STATIC: Final = 400
"""Messages in the window that is drawn without scripts, at most."""

SLANT: Final = 60
"""The longest window, in multiples of the 90th percentile of message delay. In a longer one arrows look vertical."""

ARRIVED: Final = 0
LOST_AT_ONCE: Final = 1
"""Lost when sent: the link was cut, or the loss was random."""
LOST_UNDER_WAY: Final = 2
"""The line was cut while it was under way."""
LOST_AT_RECEIVER: Final = 3
"""It arrived at an office that was stopped."""

_AT: Final = itemgetter(0)


class Sendings(Struct, frozen=True):
    """Messages in order of sending, as columns of one length; offices and kinds by their number.

    `took_us` is how long it was under way until its fate, one of the four above; 0 where it was lost at once.
    """

    at_us: tuple[Micros, ...]
    senders: tuple[int, ...]
    receivers: tuple[int, ...]
    kinds: tuple[int, ...]
    took_us: tuple[Micros, ...]
    fates: tuple[int, ...]


class Marks(Struct, frozen=True):
    """What offices did, in order, as columns. `says` holds the few numbers or words of the event, by mark.

    block: height. vote: phase, round, sequence. quorum: height. leader, entered, stepped-down: round. started: height.
    rejected: sender, kind, reason. contradicted: whom. halted: why. request: verb, its name.
    """

    at_us: tuple[Micros, ...]
    offices: tuple[int, ...]
    marks: tuple[str, ...]
    says: tuple[tuple[str, ...], ...]


class Messages(Struct, frozen=True, kw_only=True):
    """Part of a run. `recorded` is False when the run did not keep its messages; then there are only marks.

    `start_us` is the first failure or fault, None where there was neither. `first` is the window to show first.
    Events between `since_us` and `until_us` are all here; `messages_of` and `marks_of` count those of the whole run.
    """

    ended_us: Micros
    recorded: bool
    offices: tuple[OfficeId, ...]
    kinds: tuple[str, ...]
    messages: Sendings
    marks: Marks
    messages_of: int
    marks_of: int
    since_us: Micros
    until_us: Micros
    start_us: Micros | None
    start_fault: str
    start_check: str
    first: tuple[Micros, Micros]
    bands: tuple[Band, ...]


def gather_messages(run: RunFacts) -> Messages:
    """The part of the trace around the first thing that failed."""
    offices = tuple(run.profiles)
    seat = {office: place for place, office in enumerate(offices)}
    traffic = cast("list[tuple[Micros, Sent | Lost | PackedMessages]]", run.trace.only(Sent, Lost, PackedMessages))
    marked = run.trace.only(*_MARKED)
    bands = bands_of(run)
    start, fault, check = _start(run, bands)
    middle = bisect_left(marked, start or 0, key=_AT)
    marks = [(now, *_mark(event)) for now, event in marked[max(0, middle - MOST - 1) : middle + MOST + 1]]
    marks = [mark for mark in marks if mark[2] in seat]  # a deposit can be proved on another ledger
    counts = run.trace.counts if traffic else {}
    near = _near(traffic, sum(counts.values()), start or 0)
    may_wait = run.result.live is not None or service_queue.is_needed(run.scenario) or run.scenario.skip_quiet
    sent = _Sent(seat, may_wait=may_wait, is_partial=near.start > 0)
    sent.kinds = {kind: number for number, kind in enumerate(counts)}
    for now, part in traffic[near]:
        if isinstance(part, PackedMessages):
            for record in part.unpack():
                sent.observe(*record)
        else:
            sent.observe(now, part)
    rows = sent.rows
    begin = bisect_left(rows, start or 0, key=_AT) + bisect_left(marks, start or 0, key=_AT) - MOST // 10
    begin = max(0, min(begin, len(rows) + len(marks) - MOST))
    (first_row, first_mark), (end_row, end_mark) = _taken(rows, marks, begin), _taken(rows, marks, begin + MOST)
    messages, shown = rows[first_row:end_row], marks[first_mark:end_mark]
    since = 0 if begin == 0 else min(map(_AT, (*messages[:1], *shown[:1])))
    is_to_the_end = begin + MOST >= len(rows) + len(marks)
    until = run.end_us if is_to_the_end else max(map(_AT, (*messages[-1:], *shown[-1:])))
    moments = [row[0] for row in messages] or [mark[0] for mark in shown]
    return Messages(
        ended_us=run.end_us,
        recorded=bool(rows) or not run.trace.counts,
        offices=offices,
        kinds=tuple(sent.kinds),
        messages=Sendings(*(tuple(map(itemgetter(column), messages)) for column in range(6))),
        marks=Marks(
            tuple(mark[0] for mark in shown),
            tuple(seat[mark[2]] for mark in shown),
            tuple(mark[1] for mark in shown),
            tuple(mark[3] for mark in shown),
        ),
        messages_of=sum(counts.values()),
        marks_of=len(marked),
        since_us=since,
        until_us=until,
        start_us=start,
        start_fault=fault,
        start_check=check,
        first=_first(moments, [row[4] for row in messages], since, until, start),
        bands=bands,
    )


def _taken(rows: Sequence[tuple[Any, ...]], marks: Sequence[tuple[Any, ...]], count: int) -> tuple[int, int]:
    """How many messages and marks are among the first `count` events. At equal times, messages come first."""
    of_marks = bisect_left(range(len(marks)), count, key=lambda at: at + bisect_right(rows, marks[at][0], key=_AT))
    return count - of_marks, of_marks


def _near(traffic: Sequence[tuple[Micros, Sent | Lost | PackedMessages]], copies: int, moment: Micros) -> slice:
    """More than `MOST` messages on each side of the moment, and all that are in flight together with them."""
    if copies <= MOST:
        return slice(0, len(traffic))
    extents = [_extent(event) for _, event in traffic]
    before = list(accumulate((count for count, _ in extents), initial=0))
    all_arrived = list(accumulate((arrival for _, arrival in extents), max))
    moments = [now for now, _ in traffic]
    middle = bisect_left(moments, moment)
    first = max(0, bisect_left(before, before[max(0, middle - 1)] - MOST) - 1)
    end = bisect_left(before, before[middle] + MOST + 1)
    if first:
        first = min(first, bisect_left(all_arrived, moments[first]))
    if end < len(traffic):
        end = max(end, bisect_left(moments, all_arrived[end] + 1))
    return slice(first, end)


def _extent(event: Sent | Lost | PackedMessages) -> tuple[int, Micros]:
    """How many copies were sent, and when the last one arrives."""
    if isinstance(event, PackedMessages):
        return event.copies, event.last_arrival_us
    return (len(event.arrivals), max(event.arrivals, default=NEVER)) if isinstance(event, Sent) else (0, NEVER)


def _start(run: RunFacts, bands: tuple[Band, ...]) -> tuple[Micros | None, str, str]:
    """The time, fault and check of the first failure or fault. On a tie the check wins."""
    broken = [
        (verdict.first_bad_at, verdict.id)
        for verdict in run.result.verdicts
        if verdict.finding is Finding.DOES_NOT_HOLD and verdict.first_bad_at is not None
    ]
    bad_at, check = min(broken, default=(None, ""))
    if not bands or (bad_at is not None and bad_at <= bands[0].since_us):
        return bad_at, "", check
    return bands[0].since_us, bands[0].fault, ""


def _first(
    moments: list[Micros], took: list[int], since: Micros, until: Micros, start: Micros | None
) -> tuple[Micros, Micros]:
    """A window of at most `STATIC` messages that starts shortly before the failure."""
    begin = since if start is None else start
    lead = STATIC // 10
    place = bisect_left(moments, begin)
    after = place + STATIC - lead
    last = max(moments[after], begin + 1) if after < len(moments) else until
    usual, _ = of_samples("p90", list(filter(None, took)))
    if usual is not None:
        last = min(last, begin + SLANT * int(usual))
    if last <= begin:
        # For a failure at the very end, show the messages before it.
        earliest = moments[max(0, place - STATIC)] if moments else since
        reach = last - earliest if usual is None else min(last - earliest, SLANT * int(usual))
        return max(0, last - max(1, reach)), max(1, last)
    earliest = moments[place - lead] if place > lead else since
    return max(earliest, begin - (last - begin) // 10), last


class _Sent:
    """The messages of a run with their outcomes, one row per receiver.

    A message to a stopped office is usually lost at its arrival time. With `may_wait` it can be lost later: a live run
    handles it slightly late, and a simulated office may have a queue (`simulation.service_queue`), and a skip of quiet
    time postpones it. If several messages wait, the last one is taken as lost.
    """

    def __init__(self, seat: Mapping[OfficeId, int], *, may_wait: bool = False, is_partial: bool = False) -> None:
        self.rows: list[tuple[Micros, int, int, int, Micros, int]] = []
        self.kinds: dict[str, int] = {}
        self._seat = seat
        self._may_wait = may_wait
        self._is_partial = is_partial
        self._under_way: dict[tuple[int, int, int], list[tuple[Micros, int]]] = {}
        """By line and kind: when each arrives, and its row; in that order."""

    def observe(self, now: Micros, event: Sent | Lost) -> None:
        """A message left, or one under way was lost."""
        kind = self.kinds.setdefault(event.kind, len(self.kinds))
        sender = self._seat[event.sender]
        if isinstance(event, Lost):
            self._lose(now, sender, self._seat[event.receiver], kind, event.why)
            return
        for office, arrival in zip(event.receivers, event.arrivals, strict=True):
            receiver = self._seat[office]
            if arrival != NEVER:
                insort(self._under_way.setdefault((sender, receiver, kind), []), (arrival, len(self.rows)))
                self.rows.append((now, sender, receiver, kind, arrival - now, ARRIVED))
            else:
                self.rows.append((now, sender, receiver, kind, 0, LOST_AT_ONCE))

    def _lose(self, now: Micros, sender: int, receiver: int, kind: int, why: str) -> None:
        """Find the lost message: the one due now, the next one (a partition), or one that was queued."""
        waiting = self._under_way.get((sender, receiver, kind), [])
        place = bisect_left(waiting, (now, 0))
        is_ahead = place < len(waiting) and (why == "partition" or waiting[place][0] == now)
        if self._may_wait and not is_ahead:
            place -= 1
        if self._is_partial and (place < 0 or not (is_ahead or self._may_wait)):
            return  # it was sent before the first message that was observed
        invariant(0 <= place < len(waiting), "report.lost-message-was-sent", at=now, sender=sender, receiver=receiver)
        _, row = waiting.pop(place)
        at = self.rows[row][0]
        fate = LOST_AT_RECEIVER if why == "stopped" else LOST_UNDER_WAY
        self.rows[row] = (at, sender, receiver, kind, now - at, fate)


_Mark = tuple[str, OfficeId, tuple[str, ...]]

_MARKED: Final = (
    BlockCommitted, VoteCast, QuorumReached, LeaderChosen, RoundEntered, SteppedDown, OfficeStarted, OfficeStopped,
    OfficePaused, OfficeResumed, OfficeHalted, Rejected, Contradicted, Requested,
)  # fmt: skip


def _mark(event: Event) -> _Mark:
    """The mark that an event of `_MARKED` leaves on the lane of an office."""
    match event:
        case BlockCommitted():
            return "block", event.office, (str(event.height),)
        case VoteCast():
            return "vote", event.office, (event.phase, str(event.round), str(event.sequence))
        case QuorumReached():
            return "quorum", event.office, (str(event.height),)
        case LeaderChosen():
            return "leader", event.office, (str(event.round),)
        case RoundEntered():
            return "entered", event.office, (str(event.round),)
        case SteppedDown():
            return "stepped-down", event.office, (str(event.round),)
        case OfficeStarted():
            return "started", event.office, (str(event.height),)
        case OfficeStopped():
            return "stopped", event.office, ()
        case OfficePaused():
            return "paused", event.office, ()
        case OfficeResumed():
            return "resumed", event.office, ()
        case OfficeHalted():
            return "halted", event.office, (event.why,)
        case Rejected():
            return "rejected", event.office, (event.sender, event.kind, event.reason)
        case Contradicted():
            return "contradicted", event.office, (event.against,)
        case Requested():
            return "request", event.office, (event.verb, event.request)
        case _:
            raise AssertionError(event)
