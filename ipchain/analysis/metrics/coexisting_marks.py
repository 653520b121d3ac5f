"""Finds pairs of conflicting trade marks that are both live in one register at the end of a run."""

from collections.abc import Iterator, Sequence
from datetime import date

from msgspec import Struct

from ipchain.analysis.metrics.legal_calendar import build_legal_calendar
from ipchain.analysis.metrics.replayed_registers import prepare_replay
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import EntryExecuted, Event
from ipchain.ledger.transaction import SignedTransaction
from ipchain.rights.actions import IMPORT, Correct, Import, Register
from ipchain.rights.prosecution.earlier_marks import MarkIndex, normalise_mark
from ipchain.rights.records.entry_reader import parse_entry
from ipchain.rights.records.right import Right
from ipchain.rights.register import Registers
from ipchain.scenario.checking.step_dates import find_latest_start_date
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import build_neighbours


class CoexistingMarks(Struct, frozen=True):
    """A live mark and an earlier one of another owner, with the same words and these common classes."""

    office: str
    later: str
    earlier: str
    words: str
    classes: tuple[int, ...]


Coexisting = tuple[CoexistingMarks, ...]


def find_coexisting_marks(scenario: Scenario, records: Sequence[tuple[Micros, Event]]) -> Coexisting:
    """Return one row for each later mark and office."""
    profiles = {office.code: office.legal for office in scenario.offices}
    run = prepare_replay(
        records, profiles, find_latest_start_date(scenario), scenario.courts, build_neighbours(scenario)
    )

    # Only a mark filed or corrected in the run counts: two imported marks already coexisted before it.
    words = list(filter(None, map(_read_words, run.entries)))
    if not words:
        return ()
    new_words = set(words)
    has_duplicates = len(new_words) != len(words)
    if not has_duplicates and new_words.isdisjoint(_list_imported_words(run.entries)):
        return ()

    for _ in run:  # execute all entries
        pass
    last_day = build_legal_calendar(scenario.calendar, records).date_at(records[-1][0])
    today = max(run.registers.today, last_day)
    return tuple(pair for office in profiles for pair in _find_pairs(office, run.registers, today, new_words))


def _list_imported_words(entries: Sequence[EntryExecuted]) -> Iterator[str]:
    for entry in entries:
        action = parse_entry(SignedTransaction(entry.body, entry.signature)).action if entry.verb == IMPORT else None
        if isinstance(action, Import):
            yield from (normalise_mark(holding.words) for holding in action.holdings)


def _read_words(entry: EntryExecuted) -> str:
    """Return the normalised words of the mark that the entry files or corrects; empty for any other entry."""
    match parse_entry(SignedTransaction(entry.body, entry.signature)).action:
        case Register(words=words) | Correct(field="words", value=words):
            return normalise_mark(words)
        case _:
            return ""


def _find_pairs(office: OfficeId, registers: Registers, today: date, words: set[str]) -> Iterator[CoexistingMarks]:
    """Yield each mark with one of these words that conflicts with an earlier mark in the office's register."""
    index = MarkIndex({office}, registers.right)
    registered = (
        right for right in map(registers.right, registers.list_right_ids()) if right and right.find_part(office, today)
    )
    candidates = (right for right in registered if normalise_mark(right.words) in words)
    for right in sorted(candidates, key=lambda right: index.find_rank_date(right, office, today) or date.max):
        if earlier := index.find_earlier_mark(right, office, today):
            later_classes = _list_classes(right, office, today)
            earlier_classes = _list_classes(earlier, office, today)
            common_classes = tuple(number for number in later_classes if number in earlier_classes)
            yield CoexistingMarks(office, right.id, earlier.id, right.words, common_classes)
        index.add(right)


def _list_classes(right: Right, office: OfficeId, today: date) -> Sequence[int]:
    """List the right's Nice classes in this register, or all its classes if it has no part there."""
    part = right.find_part(office, today)
    return right.list_remaining_classes(part) if part else right.nice_classes
