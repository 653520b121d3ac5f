"""Every ordered pair of offices: mapping coverage, kappa and round-trip loss, for one kind of right.

The loss is taken over specimens of the sending office, one in each state of its life cycle, every field filled; so
it depends on the two profiles, the common model and the status table, and on no run.

Not here: the loss of the rights of a run (`ipchain.metrics.interoperability`).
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
    """How well two offices' codes fit, on one basis."""

    coverage: Coverage
    kappa: Kappa


class Pair(Struct, frozen=True):
    """From `sender` to `receiver`: how their codes fit on both bases, and what a record loses there and back."""

    sender: OfficeId
    receiver: OfficeId
    sources: Agreed
    model: Agreed
    trip: Trip


class Partner(Struct, frozen=True):
    """One office with everything an exchange needs of it."""

    office: OfficeId
    cycle: LifeCycle | None
    sources: Codes
    side: Side

    def states(self) -> tuple[State, ...]:
        """The states that a right can stand in at this office, in the order of its table."""
        return resting_states(self.cycle) if self.cycle is not None else ()


def partner(profile: LegalProfile, kind: Kind, model: CommonModel, table: StatusTable) -> Partner:
    """The office as a partner for rights of this kind."""
    form = form_of(profile, kind, model)
    cycle = office_law(profile).kinds[kind].cycle if form.kept else None
    codes = codes_of(table, profile.office, kind, cycle, Basis.MODEL)
    sources = codes_of(table, profile.office, kind, cycle, Basis.SOURCES)
    return Partner(profile.office, cycle, sources, side_of(form, codes, table))


def pair(sender: Partner, receiver: Partner, model: CommonModel) -> Pair:
    """The figures of one ordered pair."""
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
    """All ordered pairs of different offices: n (n - 1) of them, by sender in the order given, then by receiver."""
    partners = [partner(profile, kind, model, table) for profile in profiles]
    # Invented offices share one law, so most pairs of a large consortium have the same figures.
    laws = [nameless(one) for one in partners]
    alike = [laws.index(one) for one in laws]
    known: dict[tuple[int, int], Pair] = {}
    pairs = []
    for (first, sender), (second, receiver) in permutations(zip(alike, partners, strict=True), 2):
        if (first, second) not in known:
            known[first, second] = pair(sender, receiver, model)
        pairs.append(replace(known[first, second], sender=sender.office, receiver=receiver.office))
    return tuple(pairs)


def nameless(one: Partner) -> Partner:
    """The partner without its office, so that two with one law are equal."""
    nobody, side = OfficeId(""), one.side
    side = replace(side, form=replace(side.form, office=nobody), codes=replace(side.codes, office=nobody))
    return Partner(nobody, one.cycle, replace(one.sources, office=nobody), side)


def specimens(one: Partner) -> list[Record]:
    """One record of the office in each state of its life cycle."""
    return [specimen(one.side.form, state) for state in one.states()]
