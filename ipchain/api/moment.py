"""The state of an office at a time of the run: `r.at("2 min 31 s").office("AU").state`.

The blocks that the office had committed by then are executed again. Each state root is checked against its block; a
difference is a bug in ipchain.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from math import isfinite
from typing import Final, Literal

from markupsafe import Markup

from ipchain.api.arguments import native, whole_number
from ipchain.api.errors import NoSuchName
from ipchain.api.right import owners_told
from ipchain.api.table import Table
from ipchain.ecosystem.setup import build_genesis_state
from ipchain.errors import UsageError, invariant
from ipchain.experiment.runner import Result
from ipchain.ledger.block import Block
from ipchain.metrics.leadership import Leadership
from ipchain.metrics.legal_calendar import legal_calendar
from ipchain.names import Micros, OfficeId, RightId
from ipchain.office.history import DecidedBlocks
from ipchain.office.messages import BlockRecord
from ipchain.office.state import SharedExecutions, State
from ipchain.problems import InvalidValue
from ipchain.report import tables
from ipchain.report.tables import Column
from ipchain.rights.view import RightView
from ipchain.scenario.yaml.values import duration
from ipchain.sentences.amounts import format_count
from ipchain.sentences.moments import format_run_time
from ipchain.trace import BlockCommitted, Event, OfficeHalted, OfficePaused, OfficeResumed, OfficeStarted, OfficeStopped

Running = Literal["up", "stopped", "paused", "halted"]

_RIGHTS: Final = (
    Column("right", "text", "name of the right"),
    Column("kind", "text", "patent, trade mark or design"),
    Column("register", "text", "the office whose register it is"),
    Column("status", "text", "its status in that register"),
    Column("owners", "text", "owners of record, with their shares"),
    Column("licensees", "text", "who has a licence in force"),
    Column("height", "whole", "place of the newest entry about it"),
    Column("classes", "text", "the classes that live in that register"),
    Column("owners_in_law", "text", "owners under that register's law; empty if unknown"),
    Column("interests", "text", "its pledges, seizures and insolvencies, in order of rank"),
    Column("challenges", "text", "its challenges, each with its result"),
)
_MOTIONS: Final = (
    Column("motion", "text", "the id of the step that proposed it"),
    Column("proposer", "text", "the office that proposed it"),
    Column("status", "text", "open, adopted, rejected or lapsed"),
    Column("yes", "text", "who voted for it"),
    Column("no", "text", "who voted against it"),
    Column("abstain", "text", "who abstained"),
    Column("opened_us", "whole", "ledger time at which it was open"),
    Column("closes_us", "whole", "ledger time from which ballots are late"),
)


class Registers:
    """The state of one office's ledger: rights, motions and suspended offices."""

    __slots__ = ("_on", "_root", "_state")

    def __init__(self, state: State, on: date) -> None:
        self._state = state
        self._on = on

    @property
    def root(self) -> str:
        """The state root of the newest block."""
        return self._state.root.hex()

    @property
    def legal_date(self) -> date:
        """The date for which statuses are given."""
        return max(self._on, self._state.registers.today)

    @property
    def rights(self) -> Table:
        """One row for each right in each register, in the order of entry."""
        rows = tuple(
            (
                view.right,
                view.kind.value,
                register,
                status,
                owners_told(view.owners),
                ", ".join(view.licensees),
                view.newest_entry.height,
                ", ".join(map(str, dict(view.classes).get(register, ()))),
                owners_told(dict(view.owners_in_law).get(register) or ()),
                ", ".join(f"{one.sort} of {one.holder}" for one, _ in view.interests if one.office == register),
                ", ".join(
                    f"{one.ground} by {one.by}: {one.result}" for one in view.challenges if one.office == register
                ),
            )
            for view in map(self._view, self._state.registers.rights())
            for register, status in view.statuses
        )
        return Table(tables.Table("rights", "right x register", _RIGHTS, rows))

    @property
    def motions(self) -> Table:
        """One row for each motion, in the order in which they were proposed."""
        rows = tuple(
            (
                poll.motion.name,
                poll.proposer,
                poll.status,
                _who(poll.choices, "yes"),
                _who(poll.choices, "no"),
                _who(poll.choices, "abstain"),
                poll.opened_at,
                poll.closes_at,
            )
            for poll in self._state.council.polls
        )
        return Table(tables.Table("motions", "motion", _MOTIONS, rows))

    @property
    def suspended(self) -> tuple[str, ...]:
        """The offices that may not write."""
        return self._state.council.suspended

    def right(self, name: str) -> RightView:
        """Everything this copy says of one right. Raises NoSuchName for a right it does not know."""
        known = self._state.registers.rights()
        if name not in known:
            raise NoSuchName("right on this copy", name, known)
        return self._view(RightId(name))

    def _view(self, name: RightId) -> RightView:
        view = self._state.registers.view(name, self._on)
        assert view is not None
        return view

    def __dir__(self) -> list[str]:
        return ["legal_date", "motions", "right", "rights", "root", "suspended"]

    def __repr__(self) -> str:
        rights = len(self._state.registers.rights())
        return f"Registers({format_count(rights, 'right')} on {self.legal_date}, root {self.root[:12]})"

    def _repr_html_(self) -> Markup:
        return self.rights._repr_html_()


@dataclass(frozen=True, slots=True)
class OfficeThen:
    """One office at one time.

    `running` is its process state; a stopped office shows what it had committed. `height` and `head` describe its
    ledger, and `state` its registers. `leads` is True for the leader.
    """

    office: str
    at_us: Micros
    running: Running
    height: int
    head: str
    leads: bool
    state: Registers

    def __repr__(self) -> str:
        led = ", leads" if self.leads else ""
        return f"OfficeThen({self.office} at {format_run_time(self.at_us)}: {self.running}{led}, height {self.height})"


def seats_of(result: Result) -> dict[str, tuple[Result, OfficeId]]:
    """Each office with the result of its ledger: by its code, or as `west/EM` if it sits on several."""
    seats = [(part, one.code) for part in result.parts.values() or (result,) for one in part.scenario.offices]
    counts = Counter(code for _, code in seats)
    return {code if counts[code] == 1 else f"{part.scenario.ledger}/{code}": (part, code) for part, code in seats}


def seat_of(result: Result, name: str) -> tuple[Result, OfficeId]:
    """One of `seats_of`. Raises NoSuchName."""
    seats = seats_of(result)
    if name not in seats:
        raise NoSuchName("office in this run", name, [one for one in seats if one.endswith(f"/{name}")] or seats)
    return seats[name]


class Moment:
    """A run at one of its moments."""

    __slots__ = ("_memory", "_result", "at_us")

    def __init__(self, result: Result, moment: str | int, memory: SharedExecutions) -> None:
        """`moment` is text with a unit, or whole microseconds. All moments of a run with one ledger share `memory`.

        Raises UsageError for a moment that the run does not have.
        """
        self._result = result
        self._memory = {} if result.parts else {result.scenario.ledger: memory}
        self.at_us: Final = _moment(moment, result.ended_at_us)

    @property
    def offices(self) -> Mapping[str, OfficeThen]:
        """Every office at this moment."""
        return {name: self.office(name) for name in seats_of(self._result)}

    def office(self, code: str) -> OfficeThen:
        """One office at this moment. Raises NoSuchName for a code that takes no part."""
        result, office = seat_of(self._result, code)
        records = [(now, event) for now, event in result.trace.compact if now <= self.at_us]
        running, height = _copy_of(office, records)
        blocks = result.ledgers[office][:height]
        on = legal_calendar(result.scenario.calendar, records).on(self.at_us)
        return OfficeThen(
            office=office,
            at_us=self.at_us,
            running=running,
            height=len(blocks),
            head=blocks[-1].header.digest.hex() if blocks else "",
            leads=_leads(office, records),
            state=Registers(self._replayed(result, office, blocks), on),
        )

    def _replayed(self, result: Result, office: OfficeId, blocks: Sequence[BlockRecord]) -> State:
        ledger = result.scenario.ledger
        memory = self._memory.setdefault(ledger, SharedExecutions())
        state = build_genesis_state(result.scenario.whole, result.signatures, ledger, office, memory)
        decisions = DecidedBlocks()
        for block in blocks:
            state.apply(block.header.height, block.batch, decisions)
            invariant(
                state.root == block.header.state_root,
                "study.replay-gives-the-same-root",
                height=block.header.height,
                recorded=block.header.state_root.hex(),
                replayed=state.root.hex(),
            )
            decisions.add(Block(block.header, block.batch), block.proof)
        return state

    def __dir__(self) -> list[str]:
        return ["at_us", "office", "offices"]

    def __repr__(self) -> str:
        return f"Moment({format_run_time(self.at_us)} of {format_run_time(self._result.ended_at_us)})"


def _moment(moment: str | int, end: Micros) -> Micros:
    if isinstance(moment, str):
        found = duration(moment)
        if isinstance(found, InvalidValue):
            raise UsageError(f"{found.message}; {found.note}")
    else:
        number = native(moment)  # a mean or a quantile of times is a float
        found = int(number) if isinstance(number, float) and isfinite(number) else whole_number(moment, "a time in us")
    if not 0 <= found <= end:
        raise UsageError(f"the run goes from 0 to {format_run_time(end)} ({end} us); {moment!r} lies outside")
    return found


def _copy_of(office: OfficeId, records: Sequence[tuple[Micros, Event]]) -> tuple[Running, int]:
    """Whether the office runs after these events, and how many blocks of its disk it had committed."""
    life: Running = "stopped"
    paused = False
    height = 0
    for _, event in records:
        if not isinstance(event, _OF_COPY) or event.office != office:
            continue
        match event:
            case BlockCommitted():
                height = event.height
            case OfficeStarted():
                life, height = "up", max(height, event.height)
            case OfficeStopped():
                life = "stopped"
            case OfficeHalted():
                life = "halted"
            case OfficePaused() | OfficeResumed():
                # A paused process can crash and then be resumed, so pauses are tracked separately.
                paused = isinstance(event, OfficePaused)
    return ("paused" if paused and life == "up" else life), height


_OF_COPY: Final = (BlockCommitted, OfficeStarted, OfficeStopped, OfficePaused, OfficeResumed, OfficeHalted)


def _leads(office: OfficeId, records: Sequence[tuple[Micros, Event]]) -> bool:
    leadership = Leadership()
    for now, event in records:
        if isinstance(event, leadership.watches):
            leadership.observe(now, event)
    last = leadership.reigns[-1] if leadership.reigns else None
    return last is not None and last.until is None and last.office == office


def _who(choices: Mapping[OfficeId, str], choice: str) -> str:
    return " ".join(office for office, chosen in choices.items() if chosen == choice)
