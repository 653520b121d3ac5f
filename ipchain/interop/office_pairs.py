"""Measure mapping coverage, Cohen's kappa and round-trip loss for every ordered pair of offices, for one kind of right.

The loss is measured on specimen records of the sending office: one in each state of its life cycle, with every field
filled. So it depends on the two legal profiles, the common model and the status table, but not on any run.

Not here: the loss for the actual rights of a run (`ipchain.analysis.metrics.interoperability`).
"""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import permutations, product

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.interop.record import FieldKey, build_specimen
from ipchain.interop.record_form import STATUS, CommonModel, build_office_form
from ipchain.interop.round_trip import ExchangeSide, RoundTrip, build_exchange_side, measure_round_trip, sum_round_trips
from ipchain.interop.status import (
    Kappa,
    MappingBasis,
    MappingCoverage,
    StatusCodes,
    StatusTable,
    build_status_codes,
    compute_mapping_coverage,
    compute_status_kappa,
    list_resting_states,
)
from ipchain.rights.life_cycles.lifecycle import LifeCycle, State
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.office_law.legal_profile import Kind, LegalProfile


class CodeAgreement(Struct, frozen=True):
    """How well two offices' status codes agree, on one `MappingBasis`."""

    coverage: MappingCoverage
    kappa: Kappa


class OfficePair(Struct, frozen=True):
    """The metrics from `sender` to `receiver`: status agreement on each `MappingBasis`, and round-trip loss."""

    sender: OfficeId
    receiver: OfficeId
    sourced_agreement: CodeAgreement
    model_agreement: CodeAgreement
    round_trip: RoundTrip


class EqualPairs(Struct, frozen=True):
    """The status agreement that `count` ordered pairs of offices share, on each `MappingBasis`."""

    sourced_agreement: CodeAgreement
    model_agreement: CodeAgreement
    count: int


class ExchangePartner(Struct, frozen=True):
    """An office as a party to an exchange of records. `sourced_codes` rest on `MappingBasis.SOURCES`."""

    office: OfficeId
    life_cycle: LifeCycle | None
    sourced_codes: StatusCodes
    side: ExchangeSide

    def list_states(self) -> tuple[State, ...]:
        """Return the states that a right can rest in at this office, in the order of its life-cycle table."""
        return list_resting_states(self.life_cycle) if self.life_cycle is not None else ()


def build_partner(profile: LegalProfile, kind: Kind, model: CommonModel, table: StatusTable) -> ExchangePartner:
    """Build the office's `ExchangePartner` for rights of this kind."""
    form = build_office_form(profile, kind, model)
    cycle = build_office_law(profile).kinds[kind].life_cycle if form.is_kind_registered else None
    model_codes = build_status_codes(table, profile.office, kind, cycle, MappingBasis.MODEL)
    source_codes = build_status_codes(table, profile.office, kind, cycle, MappingBasis.SOURCES)
    return ExchangePartner(profile.office, cycle, source_codes, build_exchange_side(form, model_codes, table))


def measure_pair(sender: ExchangePartner, receiver: ExchangePartner, model: CommonModel) -> OfficePair:
    """Compute the metrics of one ordered pair."""
    return OfficePair(
        sender.office,
        receiver.office,
        _measure_agreement(sender.sourced_codes, receiver.sourced_codes),
        _measure_agreement(sender.side.codes, receiver.side.codes),
        sum_round_trips(_measure_specimens(sender, receiver, model)),
    )


def _measure_specimens(sender: ExchangePartner, receiver: ExchangePartner, model: CommonModel) -> Iterator[RoundTrip]:
    """Measure the round trip of one record per state. Only the status differs, so the rest is converted once."""
    states = sender.list_states()
    if not states:
        return
    first = build_specimen(sender.side.form, states[0])
    status_key = FieldKey(STATUS)

    def measure(values: Mapping[FieldKey, str]) -> RoundTrip:
        return measure_round_trip(replace(first, values=values), sender.side, model, receiver.side)

    yield measure(first.values)
    yield measure({key: value for key, value in first.values.items() if key != status_key}).multiply(len(states) - 1)
    yield from (measure({status_key: state.value}) for state in states[1:])


def _measure_agreement(sender: StatusCodes, receiver: StatusCodes) -> CodeAgreement:
    return CodeAgreement(compute_mapping_coverage(sender, receiver), compute_status_kappa(sender, receiver))


def measure_all_pairs(
    profiles: Sequence[LegalProfile], model: CommonModel, table: StatusTable, kind: Kind = Kind.TRADE_MARK
) -> tuple[OfficePair, ...]:
    """Measure all n (n - 1) ordered pairs of different offices, by sender and then receiver in the order given."""
    partners = [build_partner(profile, kind, model, table) for profile in profiles]

    # Invented offices share one law, so most pairs of a large consortium have equal metrics. Compute those once.
    laws = list(map(anonymise_partner, partners))
    law_ids = [laws.index(law) for law in laws]
    cache: dict[tuple[int, int], OfficePair] = {}
    pairs = []
    for (sender_law, sender), (receiver_law, receiver) in permutations(zip(law_ids, partners, strict=True), 2):
        cache_key = (sender_law, receiver_law)
        if cache_key not in cache:
            cache[cache_key] = measure_pair(sender, receiver, model)
        pairs.append(replace(cache[cache_key], sender=sender.office, receiver=receiver.office))
    return tuple(pairs)


def group_pairs_by_law(
    profiles: Sequence[LegalProfile], model: CommonModel, table: StatusTable, kind: Kind = Kind.TRADE_MARK
) -> tuple[EqualPairs, ...]:
    """Measure the agreements of `measure_all_pairs` once for each pair of laws, without the slow round trips."""
    laws = [anonymise_partner(build_partner(profile, kind, model, table)) for profile in profiles]
    office_counts = Counter(map(laws.index, laws))

    groups = []
    for sender_law, receiver_law in product(office_counts, repeat=2):
        receiver_count = office_counts[receiver_law] - (sender_law == receiver_law)  # no office pairs with itself
        if receiver_count:
            sender = laws[sender_law]
            receiver = laws[receiver_law]
            sourced_agreement = _measure_agreement(sender.sourced_codes, receiver.sourced_codes)
            model_agreement = _measure_agreement(sender.side.codes, receiver.side.codes)
            groups.append(EqualPairs(sourced_agreement, model_agreement, office_counts[sender_law] * receiver_count))
    return tuple(groups)


def anonymise_partner(original: ExchangePartner) -> ExchangePartner:
    """Return the partner without its office code, so that two partners with the same law are equal."""
    no_office = OfficeId("")
    form = replace(original.side.form, office=no_office)
    codes = replace(original.side.codes, office=no_office)
    side = replace(original.side, form=form, codes=codes)
    return ExchangePartner(no_office, original.life_cycle, replace(original.sourced_codes, office=no_office), side)
