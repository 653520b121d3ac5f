"""Measure mapping coverage, Cohen's kappa and round-trip loss for every ordered pair of offices, for one kind of right.

The loss is measured on specimen records of the sending office: one in each state of its life cycle, with every field
filled. So it depends on the two legal profiles, the common model and the status table, but not on any run.

Not here: the loss for the actual rights of a run (`ipchain.metrics.interoperability`).
"""

from collections.abc import Sequence
from itertools import permutations

from msgspec import Struct
from msgspec.structs import replace

from ipchain.interop.record import OfficeRecord, build_specimen
from ipchain.interop.record_form import CommonModel, build_office_form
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
from ipchain.names import OfficeId
from ipchain.rights.law import build_office_law
from ipchain.rights.legal_profile import Kind, LegalProfile
from ipchain.rights.lifecycle import LifeCycle, State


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
    trips = (measure_round_trip(record, sender.side, model, receiver.side) for record in build_specimens(sender))
    return OfficePair(
        sender.office,
        receiver.office,
        CodeAgreement(
            compute_mapping_coverage(sender.sourced_codes, receiver.sourced_codes),
            compute_status_kappa(sender.sourced_codes, receiver.sourced_codes),
        ),
        CodeAgreement(
            compute_mapping_coverage(sender.side.codes, receiver.side.codes),
            compute_status_kappa(sender.side.codes, receiver.side.codes),
        ),
        sum_round_trips(trips),
    )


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


def anonymise_partner(original: ExchangePartner) -> ExchangePartner:
    """Return the partner without its office code, so that two partners with the same law are equal."""
    no_office = OfficeId("")
    form = replace(original.side.form, office=no_office)
    codes = replace(original.side.codes, office=no_office)
    side = replace(original.side, form=form, codes=codes)
    return ExchangePartner(no_office, original.life_cycle, replace(original.sourced_codes, office=no_office), side)


def build_specimens(sender: ExchangePartner) -> list[OfficeRecord]:
    """Build one record of the office for each state of its life cycle."""
    return [build_specimen(sender.side.form, state) for state in sender.list_states()]
