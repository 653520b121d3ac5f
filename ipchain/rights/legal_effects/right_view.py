"""Builds the `RightView` that queries, traces and reports show of a stored right."""

from collections.abc import Mapping
from datetime import date
from typing import TYPE_CHECKING

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.rights.corrections.name_changes import list_changed_names
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.records.licences import Licence, clip_sublicences
from ipchain.rights.view import LicenceView, RightView

if TYPE_CHECKING:
    from ipchain.rights.records.right import Right


def build_right_view(right: Right, on: date, laws: Mapping[OfficeId, OfficeLaw]) -> RightView:
    """Return the right as users see it on a legal date."""
    parts = right.list_parts_on(on)
    licences = tuple(
        _build_licence_view(licence, right, on, laws[licence.office]) for licence in clip_sublicences(right.licences)
    )

    # A pending challenge has lapsed once its office has no part left that a decision could affect.
    challenges = []
    for challenge in right.items.challenges:
        has_lapsed = challenge.result == "pending" and not any(
            part.office == challenge.office and part.is_challengeable_on(challenge.ground) for part in parts
        )
        challenges.append(replace(challenge, result="lapsed") if has_lapsed else challenge)

    return RightView(
        right=right.id,
        kind=right.kind,
        origin=right.origin,
        words=right.words,
        nice_classes=right.nice_classes,
        owners=right.title.list_owners(),
        licensees=tuple(dict.fromkeys(licence.licensee for licence in licences if licence.in_force)),
        licences=licences,
        statuses=tuple((part.office, part.state.value) for part in parts),
        awaiting=tuple(
            designation.office
            for designation in right.pending_designations
            if not right.is_tacitly_protected(designation.office, on)
        ),
        frozen_at=tuple(part.office for part in parts if part.frozen_by),
        newest_entry=right.history[-1],
        history=right.history,
        title=right.title_place,
        challenges=tuple(challenges),
        uses=right.items.uses,
        missing_facts=right.items.missing_facts,
        deposits=tuple(deposit for deposit in right.items.deposits if deposit.right == right.id),
        changed_names=list_changed_names(right, on),
    )


def _build_licence_view(licence: Licence, right: Right, on: date, law: OfficeLaw) -> LicenceView:
    # Before the edition 2027-01 a right kept its licences for goods that were split off, and old traces say so.
    effective_licence = licence if law.has(clauses.PARTIAL_REFUSAL) else replace(licence, goods=())
    return LicenceView(
        number=licence.number,
        office=licence.office,
        licensor=licence.licensor,
        licensee=licence.licensee,
        territory=licence.named_territory,
        exclusive=licence.exclusive,
        begins=licence.known_start,
        until=licence.last_day,
        in_force=right.is_in_force(effective_licence, on),
        effect=law.value("licence.effect", right.kind),
        conflicts=licence.conflicting_numbers,
    )
