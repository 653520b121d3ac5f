"""Round-trip loss: a record goes from one office through the common model to another and back.

Each direction is a separate conversion. An office's status code is converted to its common status word. A word is
converted to the first of the receiver's codes that has this word both at that office and by the model's default rule,
or else to the first that has it at all. A field that the receiver cannot hold is dropped. If no source says whether it
can, or which word a code has, the value becomes `UNSAID`.

The loss is 1 - equal / fields, so unknown values count as lost; `least` counts only certain losses. The true loss lies
between the two.

Not here: legal effect; a licence that survives as a field may still have none.
"""

from collections.abc import Iterable, Mapping
from enum import Enum
from fractions import Fraction
from typing import Final

from msgspec import Struct

from ipchain.interop.record import EXCLUSIVE, NO, YES, FieldKey, Record
from ipchain.interop.record_form import STATUS, CommonModel, FieldSupport, OfficeForm
from ipchain.interop.status import StatusCodes, StatusTable, StatusWord


class UnknownValue(Enum):
    """An unknown value."""

    UNSAID = "unsaid"


UNKNOWN_VALUE: Final = UnknownValue.UNSAID

Values = Mapping[FieldKey, str | UnknownValue]
"""A record during conversion; some values may be unknown."""


class ExchangeSide(Struct, frozen=True):
    """One side of an exchange: an office's form and its status codes for one kind of right."""

    form: OfficeForm
    codes: StatusCodes
    word_codes: Mapping[StatusWord, str]
    """The code that this office uses for each common status word, where it has one."""


def build_exchange_side(form: OfficeForm, codes: StatusCodes, table: StatusTable) -> ExchangeSide:
    """Build the office's side, choosing one code for each common status word."""
    code_by_word: dict[StatusWord, str] = {}
    # Codes that have their default word take precedence, so they get the first pass.
    for wants_default in (True, False):
        for code in codes.codes:
            word = codes.word(code)
            if word is not None and _is_default_word(code, word, table) is wants_default:
                code_by_word.setdefault(word, code)
    return ExchangeSide(form, codes, code_by_word)


class RoundTrip(Struct, frozen=True):
    """The result of a round trip: how many fields came back `equal`, were `lost`, or became unknown (`unsaid`).

    `gone` names the lost fields, each once and in order.
    """

    equal: int
    lost: int
    unsaid: int
    gone: tuple[str, ...] = ()

    @property
    def fields(self) -> int:
        """The number of fields that were sent."""
        return self.equal + self.lost + self.unsaid

    @property
    def loss(self) -> Fraction | None:
        """1 - equal / fields, from 0 to 1; None if no field was sent."""
        return 1 - Fraction(self.equal, self.fields) if self.fields else None

    def times(self, count: int) -> "RoundTrip":
        """Return the sum of `count` round trips like this one."""
        return RoundTrip(self.equal * count, self.lost * count, self.unsaid * count, self.gone)

    @property
    def least(self) -> Fraction | None:
        """The certain part of the loss, lost / fields; None if no field was sent."""
        return Fraction(self.lost, self.fields) if self.fields else None


def measure_round_trip(
    record: Record, home: ExchangeSide, model: CommonModel, via: ExchangeSide | None = None
) -> RoundTrip:
    """Convert a record of `home` to the common model and back. With `via`, pass it through that office's form too."""
    original = restrict_to_form(record.values, home)
    common = to_common(original, home, model)
    if via is not None:
        common = to_common(from_common(common, via), via, model)
    returned = from_common(common, home)

    equal = {key for key, value in original.items() if value is not UNKNOWN_VALUE and returned.get(key) == value}
    unknown = {key for key in original if key not in equal and returned.get(key, "") is UNKNOWN_VALUE}
    lost = [key for key in original if key not in equal and key not in unknown]
    return RoundTrip(len(equal), len(lost), len(unknown), tuple(dict.fromkeys(key.field for key in lost)))


def sum_round_trips(trips: Iterable[RoundTrip]) -> RoundTrip:
    """Add up several round trips."""
    equal = lost = unknown = 0
    lost_fields: dict[str, None] = {}
    for trip in trips:
        equal += trip.equal
        lost += trip.lost
        unknown += trip.unsaid
        lost_fields.update(dict.fromkeys(trip.gone))
    return RoundTrip(equal, lost, unknown, tuple(lost_fields))


def restrict_to_form(values: Values, side: ExchangeSide) -> Values:
    """Keep the values that the office's form holds. Where that is unknown, the value becomes `UNSAID`."""
    unrecordable_licences = _list_unrecordable_licences(values, side)
    form_values: dict[FieldKey, str | UnknownValue] = {}
    for key, value in values.items():
        place = side.form.places.get(key.field)
        if place is None or place.held is FieldSupport.NO or key.licence in unrecordable_licences:
            continue
        form_values[key] = value if place.held is FieldSupport.YES else UNKNOWN_VALUE
    return form_values


def to_common(office_values: Values, side: ExchangeSide, model: CommonModel) -> Values:
    """Convert an office's values to the common model: keep the fields that it has, and translate the status."""
    common_values = {key: value for key, value in office_values.items() if key.field in model}
    status = common_values.get(FieldKey(STATUS))
    if isinstance(status, str):
        word = side.codes.word(status)
        common_values[FieldKey(STATUS)] = UNKNOWN_VALUE if word is None else word.value
    return common_values


def from_common(common: Values, side: ExchangeSide) -> Values:
    """Convert common values to an office's form: keep the fields that it holds, and translate or drop the status."""
    office_values = dict(restrict_to_form(common, side))
    status = office_values.get(FieldKey(STATUS))
    if isinstance(status, str):
        code = side.word_codes.get(StatusWord(status))
        if code is None:
            del office_values[FieldKey(STATUS)]
        else:
            office_values[FieldKey(STATUS)] = code
    return office_values


def _list_unrecordable_licences(values: Values, side: ExchangeSide) -> frozenset[int]:
    """Return the numbers of the licences that this register does not record, because of their exclusivity."""
    refuses_exclusive = side.form.refuses_exclusive
    if refuses_exclusive is None:
        return frozenset()
    refused_value = YES if refuses_exclusive else NO
    return frozenset(key.licence for key, value in values.items() if key.field == EXCLUSIVE and value == refused_value)


def _is_default_word(code: str, word: StatusWord, table: StatusTable) -> bool:
    """Return whether the model's default rule gives this word to the state that the code names."""
    return any(state.value == code and rule.value is word for state, rule in table.states.items())
