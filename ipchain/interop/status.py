"""Status labels of offices, their common words, and how far two offices agree on them.

Two offices may use one label for two things; `nodes/standards/trademark-status.yaml` gives the source of every row.
There are two bases. `SOURCES` has only the rows that were read, so most labels are unknown. `MODEL` is what the
simulator would send: each state of the office's life cycle with the office's own row where there is one, else with the
word that IPAS, WIPO's software for offices, gives that state.

Not here: reading the file (`ipchain.scenario.data.standards`).
"""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from enum import Enum
from fractions import Fraction
from typing import Final

from msgspec import Struct

from ipchain.names import OfficeId
from ipchain.rights.legal_profile import Fact, Kind
from ipchain.rights.lifecycle import Event, LifeCycle, State
from ipchain.structs import replaceable


class Word(Enum):
    """The common status words of the Global Brand Database."""

    PENDING = "Pending"
    REGISTERED = "Registered"
    EXPIRED = "Expired"
    ENDED = "Ended"
    DELETE = "Delete"
    UNKNOWN = "Unknown"


class Basis(Enum):
    """What a word rests on: rows that were read, or those and the rule of the model for the rest."""

    SOURCES = "sources"
    MODEL = "model"


Rows = Mapping[str, Fact[Word]]
"""The word of each label, by the label's key."""


class Label(Struct, frozen=True):
    """One raw label. `meaning` is shared by labels that say the same; `state` is the state it names in our tables."""

    key: str
    text: Fact[str]
    meaning: Fact[str]
    state: Fact[State] | None


@replaceable
class StatusTable(Struct, frozen=True):
    """All that is known of the status labels of trade marks.

    `complete` are the offices to be compared with one another. `st66` are the codes of WIPO ST.66 by number. `offices`
    has the rows that were read, `ipas` those of the software, by its own status names. `states` is the rule of the
    model. `raw_states` says how many states an office publishes at all, `remarks` what else was read of its codes.
    """

    words: Mapping[Word, Fact[Word]]
    complete: Fact[tuple[OfficeId, ...]]
    st66: Mapping[str, Fact[str]]
    labels: Mapping[str, Label]
    offices: Mapping[OfficeId, Rows]
    raw_states: Mapping[OfficeId, Fact[int]]
    remarks: Mapping[OfficeId, Fact[str]]
    ipas: Rows
    states: Mapping[State, Fact[Word]]


class Codes(Struct, frozen=True):
    """The status codes of one office for one kind of right.

    `codes` are the states a right can stand in, in the order of the life cycle's table, then what the office's labels
    say beside them: a state of another life cycle, or the key of a label that names none. `words` has those whose
    common word is known. `used` is how many codes the office uses: those here, or as many as it is read to publish.
    """

    office: OfficeId
    codes: tuple[str, ...]
    words: Rows
    used: int

    def word(self, code: str) -> Word | None:
        """The common word of the code; None where it is unknown."""
        known = self.words.get(code)
        return None if known is None else known.value


def codes_of(table: StatusTable, office: OfficeId, kind: Kind, cycle: LifeCycle | None, basis: Basis) -> Codes:
    """The office's codes for rights of the kind that run through `cycle`; None: the office keeps no such rights.

    The labels are those of trade marks; for other kinds there are only the states, and no row was read.
    """
    rows = table.offices.get(office, {}) if kind is Kind.TRADE_MARK and cycle is not None else {}
    states = resting_states(cycle) if cycle is not None else ()
    words: dict[str, Fact[Word]] = {}
    if basis is Basis.MODEL:
        words.update((state.value, table.states[state]) for state in states if state in table.states)
    others: list[str] = []
    for key, row in rows.items():
        named = table.labels[key].state
        code = named.value.value if named is not None else key
        words[code] = row
        if named is None or named.value not in states:
            others.append(code)
    codes = (*(state.value for state in states), *sorted(others))
    published = table.raw_states.get(office) if kind is Kind.TRADE_MARK and basis is Basis.SOURCES else None
    return Codes(office, codes, words, published.value if published is not None else len(codes))


def resting_states(cycle: LifeCycle) -> tuple[State, ...]:
    """The states in which a right can stand, in the order of the table; not those that filing only passes through.

    A state that only a revocation or a missed duty leads to is left out, so that the measures are the same under every
    edition.
    """
    passed = {State.NONE}
    state = State.NONE
    for event in cycle.opening:
        row = cycle.row(state, event)
        assert row is not None, (cycle.name, state, event)
        passed.add(state)
        state = row.to
    left_out = {Event.CANCEL, Event.DUTY_MISSED}
    reached = {row.to for row in cycle.rows if row.event not in left_out and row.to is not row.state}
    return tuple(state for state in cycle.states() if state in reached - passed)


NO_COMMON_CODE: Final = "no-common-code"
ONE_WORD_ONLY: Final = "one-word-only"


class Coverage(Struct, frozen=True):
    """`mapped` of `used` codes; 0 <= mapped <= used."""

    mapped: int
    used: int

    @property
    def share(self) -> Fraction | None:
        """Mapped by used; None where the office uses no code."""
        return Fraction(self.mapped, self.used) if self.used else None


class Kappa(Struct, frozen=True):
    """Cohen's kappa, -1 <= value <= 1, over so many `items`; None with the reason `why` where it is not defined.

    `agreed` and `expected` are the observed and the chance share; None without items.
    """

    value: Fraction | None
    why: str
    items: int
    agreed: Fraction | None = None
    expected: Fraction | None = None


def coverage(sender: Codes, receiver: Codes) -> Coverage:
    """How many of the sender's codes both offices have a word for."""
    return Coverage(sum(code in sender.words and code in receiver.words for code in sender.codes), sender.used)


def kappa(one: Codes, other: Codes) -> Kappa:
    """How far two offices give the same words to the codes that both have a word for."""
    shared = [code for code in one.codes if code in one.words and code in other.words]
    return cohens_kappa([(one.words[code].value, other.words[code].value) for code in shared])


def cohens_kappa(ratings: Sequence[tuple[Word, Word]]) -> Kappa:
    """Kappa of two raters who both rated each item, as (word of one, word of the other).

    Kappa is (o - e) / (1 - e), where o is the share of equal words and e the share expected by chance (Cohen,
    Educational and Psychological Measurement 20, 1960). Without items, or with e = 1, it is None with the reason.
    """
    items = len(ratings)
    if not items:
        return Kappa(None, NO_COMMON_CODE, 0)
    firsts = Counter(first for first, _ in ratings)
    seconds = Counter(second for _, second in ratings)
    agreed = Fraction(sum(first is second for first, second in ratings), items)
    expected = Fraction(sum(count * seconds[word] for word, count in firsts.items()), items * items)
    if expected == 1:
        return Kappa(None, ONE_WORD_ONLY, items, agreed, expected)
    return Kappa((agreed - expected) / (1 - expected), "", items, agreed, expected)


IPAS: Final = "IPAS"
"""How the software is named beside the offices' codes."""


class Mapped(Struct, frozen=True):
    """One row: `label` as it is written, at an office (or IPAS), with its word and what that rests on."""

    label: str
    where: str
    word: Fact[Word]


class Conflict(Struct, frozen=True):
    """Rows of one meaning, which should all have the same word; in the order of the labels, then of the places."""

    meaning: str
    rows: tuple[Mapped, ...]

    @property
    def words(self) -> tuple[Word, ...]:
        """The different words, in the order of `Word`."""
        present = {row.word.value for row in self.rows}
        return tuple(word for word in Word if word in present)

    @property
    def is_contradictory(self) -> bool:
        """True if the rows have different words."""
        return len(self.words) > 1


def conflicts(table: StatusTable, among: Collection[OfficeId] | None = None) -> tuple[Conflict, ...]:
    """All groups of labels with one meaning but several common words, in the order of the labels.

    This finds one label with two words at two offices, two synonyms with two words at one office, and an office that
    differs from IPAS. It does not say which is right. `among` keeps only the rows of these offices and of IPAS.
    """
    return tuple(group for group in group_by_meaning(table, among) if group.is_contradictory)


def group_by_meaning(table: StatusTable, among: Collection[OfficeId] | None = None) -> tuple[Conflict, ...]:
    """Group the rows by the meaning of their labels. A meaning with fewer than two rows cannot be compared."""
    meanings = dict.fromkeys(label.meaning.value for label in table.labels.values())
    groups = (Conflict(meaning, tuple(_rows(table, meaning, among))) for meaning in meanings)
    return tuple(group for group in groups if len(group.rows) > 1)


def _rows(table: StatusTable, meaning: str, among: Collection[OfficeId] | None) -> Iterator[Mapped]:
    for label in table.labels.values():
        if label.meaning.value == meaning:
            for office in sorted(table.offices):
                row = table.offices[office].get(label.key)
                if row is not None and (among is None or office in among):
                    yield Mapped(label.text.value, office, row)
    software = table.ipas.get(meaning)
    if software is not None:
        yield Mapped(meaning, IPAS, software)
