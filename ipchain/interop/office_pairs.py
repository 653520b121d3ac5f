"""Measure mapping coverage, Cohen's kappa and round-trip loss for every ordered pair of offices, for one kind of right.

The loss is measured on specimen records of the sending office: one in each state of its life cycle, with every field
filled. So it depends on the two legal profiles, the common model and the status table, but not on any run.

Not here: the loss for the actual rights of a run (`ipchain.metrics.interoperability`).
"""

from collections.abc import Sequence
from itertools import permutations

from msgspec import Struct
from msgspec.structs import replace

from ipchain.interop.record import Record, specimen
from ipchain.interop.record_form import CommonModel, form_of
from ipchain.interop.round_trip import Side, Trip, side_of, there_and_back, together
from ipchain.interop.status import Basis, Codes, Coverage, Kappa, StatusTable, codes_of, coverage, kappa, resting_states
from ipchain.names import OfficeId
from ipchain.rights.law import office_law
from ipchain.rights.legal_profile import Kind, LegalProfile
from ipchain.rights.lifecycle import LifeCycle, State


class Agreed(Struct, frozen=True):
    """How well two offices' status codes agree, on one `Basis`."""

    coverage: Coverage
    kappa: Kappa


class Pair(Struct, frozen=True):
    """The metrics from `sender` to `receiver`: agreement of status codes on each `Basis`, and round-trip loss."""

    sender: OfficeId
    receiver: OfficeId
    sources: Agreed
    model: Agreed
    trip: Trip


class Partner(Struct, frozen=True):
    """An office as a party to an exchange of records. `sources` are its status codes on `Basis.SOURCES`."""

    office: OfficeId
    cycle: LifeCycle | None
    sources: Codes
    side: Side

    def states(self) -> tuple[State, ...]:
        """Return the states that a right can rest in at this office, in the order of its life-cycle table."""
        return resting_states(self.cycle) if self.cycle is not None else ()


def partner(profile: LegalProfile, kind: Kind, model: CommonModel, table: StatusTable) -> Partner:
    """Build the office's `Partner` for rights of this kind."""
    form = form_of(profile, kind, model)
    cycle = office_law(profile).kinds[kind].cycle if form.kept else None
    model_codes = codes_of(table, profile.office, kind, cycle, Basis.MODEL)
    source_codes = codes_of(table, profile.office, kind, cycle, Basis.SOURCES)
    return Partner(profile.office, cycle, source_codes, side_of(form, model_codes, table))


def pair(sender: Partner, receiver: Partner, model: CommonModel) -> Pair:
    """Compute the metrics of one ordered pair."""
    trips = (there_and_back(record, sender.side, model, receiver.side) for record in specimens(sender))
    return Pair(
        sender.office,
        receiver.office,
        Agreed(coverage(sender.sources, receiver.sources), kappa(sender.sources, receiver.sources)),
        Agreed(coverage(sender.side.codes, receiver.side.codes), kappa(sender.side.codes, receiver.side.codes)),
        together(trips),
    )


def all_pairs(
    profiles: Sequence[LegalProfile], model: CommonModel, table: StatusTable, kind: Kind = Kind.TRADE_MARK
) -> tuple[Pair, ...]:
    """Measure all n (n - 1) ordered pairs of different offices, by sender and then receiver in the order given."""
    partners = [partner(profile, kind, model, table) for profile in profiles]

    # Invented offices share one law, so most pairs of a large consortium have equal metrics. Compute those once.
    laws = list(map(nameless, partners))
    law_ids = [laws.index(law) for law in laws]
    cache: dict[tuple[int, int], Pair] = {}
    pairs = []
    for (sender_law, sender), (receiver_law, receiver) in permutations(zip(law_ids, partners, strict=True), 2):
        cache_key = (sender_law, receiver_law)
        if cache_key not in cache:
            cache[cache_key] = pair(sender, receiver, model)
        pairs.append(replace(cache[cache_key], sender=sender.office, receiver=receiver.office))
    return tuple(pairs)


def nameless(original: Partner) -> Partner:
    """Return the partner without its office code, so that two partners with the same law are equal."""
    no_office = OfficeId("")
    form = replace(original.side.form, office=no_office)
    codes = replace(original.side.codes, office=no_office)
    side = replace(original.side, form=form, codes=codes)
    return Partner(no_office, original.cycle, replace(original.sources, office=no_office), side)


def specimens(sender: Partner) -> list[Record]:
    """Build one record of the office for each state of its life cycle."""
    return [specimen(sender.side.form, state) for state in sender.states()]
