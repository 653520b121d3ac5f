"""Builds the views of rights and of legal effects from each office's own register (`own_reading`).

Each office's reading goes into a copy of the registers, which judges it by the ordinary law.
"""

import dataclasses
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from datetime import date
from typing import Protocol

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU, RecordalRoute, choose_decisive_flaw
from ipchain.rights.legal_effects.notice import Notice
from ipchain.rights.legal_effects.recorded_dealings import EffectView, EndedAtEntry
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.records.family import has_designations_kept_by
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.separate_registers.own_reading import OwnReading, read_own_register
from ipchain.rights.separate_registers.unrecorded_changes import find_title_on_ledger
from ipchain.rights.view import RightView


class Ledger(Protocol):
    """What this module needs of `LegalQueries`."""

    def right(self, name: RightId) -> Right | None:
        """Return the right with this id, or None."""
        ...

    def list_family_dealings(self, name: RightId) -> Sequence[RecordedAct]:
        """List the dealings and awards in a right's family."""
        ...

    def copy_with(self, rights: Mapping[RightId, Right], acts: Sequence[RecordedAct]) -> Ledger:
        """Return registers with one title that hold only these rights and dealings."""
        ...

    def add_law_to_view(self, view: RightView, day: date) -> RightView:
        """Add what the law of the view's offices makes of the right's dealings."""
        ...

    def list_effects(
        self, office: OfficeId, on: date, flaws: Mapping[str, str] | None, ended_at_entry: EndedAtEntry | None
    ) -> tuple[EffectView, ...]:
        """Return the legal effect at this office of every dealing."""
        ...

    def list_notices(self, right: RightId, office: OfficeId, on: date, references: Collection[str]) -> list[Notice]:
        """List the notice between these dealings and their rivals."""
        ...


def add_law_of_each_register(
    view: RightView, ledger: Ledger, profiles: Mapping[OfficeId, LegalProfile], day: date
) -> RightView:
    """Add to the view of a stored right each register's owners of record, owners in law, rival deals and interests."""
    right = ledger.right(view.right)
    assert right is not None, view.right
    acts = ledger.list_family_dealings(right.id)
    local_views = []
    for status in view.statuses:
        profile = profiles[status[0]]
        reading = read_own_register(acts, right.id, ledger.right, profile)
        name = reading.find_local_name(right.id)
        if name:
            registers = ledger.copy_with(reading.rights, reading.acts)
        else:
            own_right = right.seen_from(profile.office) if profile.has(clauses.INSOLVENCY_IN_OWN_REGISTER) else right
            registers = ledger.copy_with({right.id: own_right}, ())
        local_views.append(
            registers.add_law_to_view(dataclasses.replace(view, right=name or right.id, statuses=(status,)), day)
        )

    offices = [office for office, _ in view.statuses if office != INTERNATIONAL_BUREAU]
    if has_designations_kept_by(INTERNATIONAL_BUREAU, right):
        offices.append(INTERNATIONAL_BUREAU)
    is_cross_checked = any(profile.registers == "cross-checked" for profile in profiles.values())
    correcting_offices = {act.reference: act.register for act in acts}
    corrections = {
        correction.reference: replace(correction, office=correcting_offices[correction.reference])
        for local_view in reversed(local_views)
        for correction in local_view.owner_corrections
    }
    outside_scope = (
        (office, reason)
        for local_view in local_views
        for office, reason in local_view.outside_scope
        if office in dict(local_view.statuses) or office not in dict(view.statuses)
    )
    return dataclasses.replace(
        view,
        classes=tuple(
            (part.office, right.list_shown_classes(part) if part.is_live else ()) for part in right.list_parts_on(day)
        ),
        interests=tuple(row for local_view in local_views for row in local_view.interests),
        owners_in_law=tuple(row for local_view in local_views for row in local_view.owners_in_law),
        rival_deals=tuple(deal for local_view in local_views for deal in local_view.rival_deals),
        missing_for_owners=tuple(row for local_view in local_views for row in local_view.missing_for_owners),
        owner_corrections=tuple(corrections.values()),
        contested_grants=tuple(
            dict.fromkeys(grant for local_view in local_views for grant in local_view.contested_grants)
        ),
        outside_scope=tuple(dict(outside_scope).items()),
        owners_by_register=tuple((office, right.get_title_at(office).list_owners()) for office in offices),
        owners_on_ledger=tuple(
            (office, find_title_on_ledger(right, office, acts).list_owners()) for office in offices if is_cross_checked
        ),
    )


def list_own_effects(
    ledger: Ledger,
    families: Iterable[RightId],
    profile: LegalProfile,
    on: date,
    flaws: Mapping[str, str] | None,
    ended_at_entry: EndedAtEntry | None,
) -> Iterator[EffectView]:
    """Yield the legal effect at the profile's office of each request about these rights and their divisions."""
    for name in families:
        reading = read_own_register(ledger.list_family_dealings(name), name, ledger.right, profile)
        if not reading.acts:
            continue
        registers = ledger.copy_with(reading.rights, reading.acts)
        for view in registers.list_effects(profile.office, on, _map_flaws(flaws or {}, reading), ended_at_entry):
            # Nobody compares a separate register with the licences in others.
            is_compared = profile.registers != "separate" or view.route is not RecordalRoute.ELSEWHERE
            conflicts = view.conflicts if is_compared else ()
            for reference in reading.requests.get(view.reference, (view.reference,)):
                yield replace(view, right=reading.stored_names[view.right], reference=reference, conflicts=conflicts)


def _map_flaws(flaws: Mapping[str, str], reading: OwnReading) -> dict[str, str]:
    """Give each act the flaw of the request that was read for it."""
    local_flaws = {}
    for act in reading.acts:
        reference = act.reference
        flaw = flaws.get(reading.sources.get(reference, reference), "")
        if flaw := choose_decisive_flaw(flaw, reading.flaws.get(reference, "")):
            local_flaws[reference] = flaw
    return local_flaws


def list_own_notices(
    ledger: Ledger, name: RightId, profile: LegalProfile, on: date, references: Collection[str]
) -> list[Notice]:
    """List the notice between these dealings in a right and their rivals, under the law of the profile's office."""
    reading = read_own_register(ledger.list_family_dealings(name), name, ledger.right, profile)
    local_name = reading.find_local_name(name)
    if local_name is None:
        return []
    local_references = {
        local for local, requests in reading.requests.items() if not set(requests).isdisjoint(references)
    }
    return ledger.copy_with(reading.rights, reading.acts).list_notices(local_name, profile.office, on, local_references)
