"""Finds the conflicting marks that both stand in one register at the end of a run."""

from collections.abc import Iterator, Sequence
from datetime import date

from msgspec import Struct

from ipchain.ledger.transaction import SignedTransaction
from ipchain.metrics.legal_calendar import legal_calendar
from ipchain.metrics.replayed_registers import replay
from ipchain.names import Micros, OfficeId
from ipchain.rights.actions import IMPORT, Correct, Import, Register
from ipchain.rights.earlier_marks import MarkIndex, normalise_mark
from ipchain.rights.entry_reader import read
from ipchain.rights.register import Registers
from ipchain.scenario.checking.times import latest_start
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import neighbours_of
from ipchain.trace import EntryExecuted, Event


class CoexistingMarks(Struct, frozen=True):
    """A live mark and an earlier one of another owner, with the same words and these common classes."""

    office: str
    later: str
    earlier: str
    words: str
    classes: tuple[int, ...]


Coexisting = tuple[CoexistingMarks, ...]


def coexisting_marks(scenario: Scenario, records: Sequence[tuple[Micros, Event]]) -> Coexisting:
    """Return one row for each later mark and office."""
    profiles = {office.code: office.legal for office in scenario.offices}
    run = replay(records, profiles, latest_start(scenario), scenario.courts, neighbours_of(scenario))
    words = list(filter(None, map(_words_of, run.entries)))
    # Two existing marks stood side by side before the run; only a new one is news.
    if len(set(words)) == len(words) and (not words or set(words).isdisjoint(_imported_words(run.entries))):
        return ()
    for _ in run:
        pass
    today = max(run.registers.today, legal_calendar(scenario.calendar, records).on(records[-1][0]))
    return tuple(pair for office in profiles for pair in _at(office, run.registers, today, set(words)))


def _imported_words(entries: Sequence[EntryExecuted]) -> Iterator[str]:
    for entry in entries:
        action = read(SignedTransaction(entry.body, entry.signature)).action if entry.verb == IMPORT else None
        if isinstance(action, Import):
            yield from (normalise_mark(holding.words) for holding in action.holdings)


def _words_of(entry: EntryExecuted) -> str:
    match read(SignedTransaction(entry.body, entry.signature)).action:
        case Register(words=words) | Correct(field="words", value=words):
            return normalise_mark(words)
        case _:
            return ""


def _at(office: OfficeId, registers: Registers, today: date, words: set[str]) -> Iterator[CoexistingMarks]:
    index = MarkIndex({office}, registers.right)
    held = (right for right in map(registers.right, registers.rights()) if right and right.part(office, today))
    new = (right for right in held if normalise_mark(right.words) in words)
    for right in sorted(new, key=lambda right: index.rank(right, office, today) or date.max):
        if earlier := index.earlier(right, office, today):
            mine, theirs = (
                one.classes_in(part) if (part := one.part(office, today)) else one.scope for one in (right, earlier)
            )
            classes = tuple(number for number in mine if number in theirs)
            yield CoexistingMarks(office, right.id, earlier.id, right.words, classes)
        index.add(right)
