"""Offices' status labels for trade marks, the common status of each, and how far two offices agree on them.

Two offices may use one label for different things. `nodes/standards/trademark-status.yaml` gives the source of every
row, that is, of every mapping from a label to a word. Agreement is measured on two bases. `SOURCES` uses only the
sourced rows, so most labels are unknown. `MODEL` is what the simulator would send: each state of the office's life
cycle, with the office's own row if there is one, or else the word that IPAS, WIPO's software for offices, gives it.

Not here: reading the file (`ipchain.scenario.data.standards`).
"""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from enum import Enum
from fractions import Fraction
from functools import lru_cache
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import OfficeId
from ipchain.foundation.structs import replaceable
from ipchain.rights.life_cycles.lifecycle import Event, LifeCycle, State
from ipchain.rights.office_law.legal_profile import Fact, Kind


class CommonStatus(Enum):
    """The common status values of the Global Brand Database."""

    PENDING = "Pending"
    REGISTERED = "Registered"
    EXPIRED = "Expired"
    ENDED = "Ended"
    DELETE = "Delete"
    UNKNOWN = "Unknown"


class MappingBasis(Enum):
    """What the mapping from codes to common statuses rests on: sourced rows only, or also the model's default rule."""

    SOURCES = "sources"
    MODEL = "model"


StatusByLabel = Mapping[str, Fact[CommonStatus]]
"""The word of each label, by the label's key."""


class StatusLabel(Struct, frozen=True):
    """A label as an office writes it. Synonyms share a `meaning`; `state` is the life-cycle state that it names."""

    key: str
    text: Fact[str]
    meaning: Fact[str]
    state: Fact[State] | None


@replaceable
class StatusTable(Struct, frozen=True):
    """Everything known about the status labels of trade marks.

    `words` are the common statuses, `complete` the offices to be compared with one another, and `st66` the status codes
    of WIPO ST.66, by number.
    `offices` has the sourced rows of each office, and `ipas` those of IPAS, by its own status names. `raw_states` is
    how many states an office publishes in total, and `remarks` what else the sources say about its codes.
    `states` is the model's default rule, which gives each life-cycle state a common status.
    """

    words: Mapping[CommonStatus, Fact[CommonStatus]]
    complete: Fact[tuple[OfficeId, ...]]
    st66: Mapping[str, Fact[str]]
    labels: Mapping[str, StatusLabel]
    offices: Mapping[OfficeId, StatusByLabel]
    raw_states: Mapping[OfficeId, Fact[int]]
    remarks: Mapping[OfficeId, Fact[str]]
    ipas: StatusByLabel
    states: Mapping[State, Fact[CommonStatus]]


class StatusCodes(Struct, frozen=True):
    """The status codes of one office for one kind of right.

    `codes` begins with the states that a right can rest in, in the order of the life-cycle table. The office's other
    labels follow, each as the state of another life cycle that it names, or else as its key.
    `common_statuses` has the codes whose common status is known. `used_count` is how many codes the office uses: those
    listed, or the number that a source gives.
    """

    office: OfficeId
    codes: tuple[str, ...]
    common_statuses: StatusByLabel
    used_count: int

    def get_common_status(self, code: str) -> CommonStatus | None:
        """Return the common status of the code, or None if it is unknown."""
        fact = self.common_statuses.get(code)
        return None if fact is None else fact.value


def build_status_codes(
    table: StatusTable, office: OfficeId, kind: Kind, cycle: LifeCycle | None, basis: MappingBasis
) -> StatusCodes:
    """Build the office's codes for a kind of right. `cycle` is None if the office does not register that kind.

    Labels are known only for trade marks. Other kinds have just the states of their life cycle, and no sourced rows.
    """
    rows = table.offices.get(office, {}) if kind is Kind.TRADE_MARK and cycle is not None else {}
    states = list_resting_states(cycle) if cycle is not None else ()
    words: dict[str, Fact[CommonStatus]] = {}
    if basis is MappingBasis.MODEL:
        words.update((state.value, table.states[state]) for state in states if state in table.states)

    extra_codes: list[str] = []
    for label_key, row in rows.items():
        state_fact = table.labels[label_key].state
        code = state_fact.value.value if state_fact is not None else label_key
        words[code] = row
        if state_fact is None or state_fact.value not in states:
            extra_codes.append(code)
    codes = (*(state.value for state in states), *sorted(extra_codes))

    used_count = len(codes)
    if kind is Kind.TRADE_MARK and basis is MappingBasis.SOURCES and office in table.raw_states:
        used_count = table.raw_states[office].value
    return StatusCodes(office, codes, words, used_count)


@lru_cache(maxsize=64)
def list_resting_states(cycle: LifeCycle) -> tuple[State, ...]:
    """List the states that a right can rest in, in table order, without those that a filing only passes through.

    States that only a revocation or a missed duty leads to are left out too, so that the metrics are the same under
    every edition of the law.
    """
    transient_states = {State.NONE}
    state = State.NONE
    for event in cycle.opening_events:
        row = cycle.find_row(state, event)
        assert row is not None, (cycle.name, state, event)
        transient_states.add(state)
        state = row.next_state
    ignored_events = {Event.CANCEL, Event.DUTY_MISSED}
    reachable_states = {
        row.next_state for row in cycle.rows if row.event not in ignored_events and row.next_state is not row.state
    }
    return tuple(state for state in cycle.list_states() if state in reachable_states - transient_states)


NO_COMMON_CODE: Final = "no-common-code"
ONE_STATUS_ONLY: Final = "one-word-only"


class MappingCoverage(Struct, frozen=True):
    """How many of the codes that an office uses can be translated; 0 <= mapped_count <= used_count."""

    mapped_count: int
    used_count: int

    @property
    def share(self) -> Fraction | None:
        """The share of the used codes that are mapped; None if the office uses no code."""
        return Fraction(self.mapped_count, self.used_count) if self.used_count else None


class Kappa(Struct, frozen=True):
    """Cohen's kappa over `item_count` rated items. `value` is from -1 to 1, or None with an `undefined_reason` code.

    `observed_agreement` and `chance_agreement` are None without items.
    """

    value: Fraction | None
    undefined_reason: str
    item_count: int
    observed_agreement: Fraction | None = None
    chance_agreement: Fraction | None = None


def compute_mapping_coverage(sender: StatusCodes, receiver: StatusCodes) -> MappingCoverage:
    """Count the sender's codes for which both offices have a common status."""
    return MappingCoverage(
        sum(code in sender.common_statuses and code in receiver.common_statuses for code in sender.codes),
        sender.used_count,
    )


def compute_status_kappa(first: StatusCodes, second: StatusCodes) -> Kappa:
    """Measure how far two offices give the same common status to the codes for which both have one."""
    shared_codes = [code for code in first.codes if code in first.common_statuses and code in second.common_statuses]
    return compute_cohens_kappa(
        [(first.common_statuses[code].value, second.common_statuses[code].value) for code in shared_codes]
    )


def compute_cohens_kappa(ratings: Sequence[tuple[CommonStatus, CommonStatus]]) -> Kappa:
    """Compute Cohen's kappa from the two raters' statuses for each item.

    Kappa is (o - e) / (1 - e), where o is the share of equal words and e the share expected by chance (Cohen,
    Educational and Psychological Measurement 20, 1960). It is undefined without items, or if e = 1.
    """
    item_count = len(ratings)
    if not item_count:
        return Kappa(None, NO_COMMON_CODE, 0)
    first_counts = Counter(first for first, _ in ratings)
    second_counts = Counter(second for _, second in ratings)
    observed = Fraction(sum(first is second for first, second in ratings), item_count)
    expected = Fraction(
        sum(count * second_counts[word] for word, count in first_counts.items()), item_count * item_count
    )
    if expected == 1:
        return Kappa(None, ONE_STATUS_ONLY, item_count, observed, expected)
    return Kappa((observed - expected) / (1 - expected), "", item_count, observed, expected)


IPAS: Final = "IPAS"
"""The name of WIPO's software where it is listed beside the codes of offices."""


class LabelMapping(Struct, frozen=True):
    """One row: a `label` as written at an office or in IPAS (`used_by`), and its common status with the source."""

    label: str
    used_by: str
    common_status: Fact[CommonStatus]


class SynonymGroup(Struct, frozen=True):
    """Rows with one meaning, which should all have the same common status. Ordered by label, then by office."""

    meaning: str
    rows: tuple[LabelMapping, ...]

    @property
    def common_statuses(self) -> tuple[CommonStatus, ...]:
        """The distinct common statuses of the rows, in the order of `CommonStatus`."""
        present = {row.common_status.value for row in self.rows}
        return tuple(word for word in CommonStatus if word in present)

    @property
    def is_contradictory(self) -> bool:
        """True if the rows have different common statuses."""
        return len(self.common_statuses) > 1


def find_label_conflicts(table: StatusTable, among: Collection[OfficeId] | None = None) -> tuple[SynonymGroup, ...]:
    """Find the groups of labels that have one meaning but several common statuses, in the order of the labels.

    This finds a label with different words at two offices, synonyms with different words at one office, and an office
    that differs from IPAS. It does not say which is right. `among` keeps only the rows of these offices and of IPAS.
    """
    return tuple(group for group in group_by_meaning(table, among) if group.is_contradictory)


def group_by_meaning(table: StatusTable, among: Collection[OfficeId] | None = None) -> tuple[SynonymGroup, ...]:
    """Group the rows by the meaning of their labels. A meaning with fewer than two rows cannot be compared."""
    meanings = dict.fromkeys(label.meaning.value for label in table.labels.values())
    groups = (SynonymGroup(meaning, tuple(_list_mappings(table, meaning, among))) for meaning in meanings)
    return tuple(group for group in groups if len(group.rows) > 1)


def _list_mappings(table: StatusTable, meaning: str, among: Collection[OfficeId] | None) -> Iterator[LabelMapping]:
    for label in table.labels.values():
        if label.meaning.value != meaning:
            continue
        for office in sorted(table.offices):
            row = table.offices[office].get(label.key)
            if row is not None and (among is None or office in among):
                yield LabelMapping(label.text.value, office, row)

    ipas_row = table.ipas.get(meaning)
    if ipas_row is not None:
        yield LabelMapping(meaning, IPAS, ipas_row)
