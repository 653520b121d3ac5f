"""Judges the slices of one request (`resolved_scope`) by the ordinary rules, all or nothing."""

from collections.abc import Collection, Iterable, Sequence
from typing import Any, cast

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.rights.actions import Action, Record, Surrender
from ipchain.rights.dealings.competent_register import build_part_at_wipo
from ipchain.rights.dealings.contracts import RightRule
from ipchain.rights.dealings.interests import collect_interested_parties
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law.reasons import ALREADY_RECORDED
from ipchain.rights.records.family import is_at, list_family
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import (
    Entered,
    JudgedRequest,
    Refused,
    RegisterQueries,
    RuleContext,
    Ruling,
    SliceContext,
)

_NOTHING_TO_DO = frozenset((ALREADY_RECORDED, "no-such-licence"))
"""The refusals of a slice that do not stand in the way of the others."""


class _Overlay:
    """The registers with what the earlier slices of an entry have written."""

    def __init__(self, ledger: RegisterQueries) -> None:
        self._ledger = ledger
        self.written: dict[RightId, Right] = {}

    def right(self, name: RightId) -> Right | None:
        """Find the newest version of a right."""
        return self.written.get(name) or self._ledger.right(name)

    def write(self, ruling: Entered) -> None:
        """Keep the rights of a ruling. Two slices of one division leave the entry in its history once."""
        for right in filter(None, (ruling.right, ruling.divided_right)):
            self.written[right.id] = replace(right, history=tuple(dict.fromkeys(right.history)))

    def __getattr__(self, name: str) -> Any:
        return getattr(self._ledger, name)


def judge_slices(
    actions: Sequence[Action],
    case: RuleContext,
    family: Sequence[Right],
    rule: RightRule,
    *,
    territory: Iterable[OfficeId] = (),
    parties: Iterable[PartyId] = (),
    nothing_to_do: Collection[str] = _NOTHING_TO_DO,
) -> Ruling | None:
    """Judge the slices in order, each on what the earlier ones wrote. One refusal refuses all.

    `territory` is as in `SliceContext`, and `parties` are the owners in other registers.
    Return None without slices, or if the family is not in this register.
    """
    if not actions:
        return None
    stand_in = _find_stand_in(actions, case, family)
    needs_no_part = isinstance(actions[0], Record) and actions[0].is_change_of_name
    if stand_in is None and not needs_no_part:
        return None
    context = SliceContext(
        # A surrender changes the part itself.
        stand_in=None if isinstance(actions[0], Surrender) else stand_in,
        territory=tuple(sorted(territory)),
        parties=collect_parties(actions[0], case, family).union(parties),
        local_rights=frozenset(right.id for right in family if is_at(case.office, right, case.today)),
    )

    ledger = _Overlay(case.ledger)
    entered: list[Entered] = []
    unrecordable: list[Refused] = []
    skipped: list[Refused] = []
    for action in actions:
        right = ledger.right(action.right)
        assert right is not None, action
        ruling = rule(action, replace(case, ledger=cast("RegisterQueries", ledger), slice=context), right)
        ruling = replace(ruling, judged_as=ruling.judged_as or JudgedRequest(action, ""), slices=(action,))
        context = replace(context, is_first=False)
        if isinstance(ruling, Entered):
            entered.append(ruling)
            ledger.write(ruling)
        elif ruling.reason in nothing_to_do:
            skipped.append(ruling)
        elif ruling.reason == "licence-not-recordable":  # it may bind all the same, in every division
            unrecordable.append(ruling)
        else:
            return ruling

    if unrecordable:
        return replace(unrecordable[0], judged_as=_join_requests(unrecordable))
    return _join_rulings(entered, ledger.written) if entered else skipped[0]


def collect_parties(act: Action, case: RuleContext, family: Iterable[Right]) -> frozenset[PartyId]:
    """Collect the parties to any division, whose consent is no stranger's. Empty if the act names no consent."""
    if not getattr(act, "consent", ()):
        return frozenset()
    return frozenset(party for right in family for party in collect_interested_parties(right, case))


def _find_stand_in(actions: Sequence[Action], case: RuleContext, family: Sequence[Right]) -> RegisterPart | None:
    """Find a live part in this register, preferably a slice's. An order that freezes it binds only its own division."""
    names = {action.right for action in actions}
    # WIPO keeps the international registration, whichever division has the designations.
    rights = list_family(family[0], case.ledger.right) if case.office == INTERNATIONAL_BUREAU else family
    for right in sorted(rights, key=lambda right: right.id not in names):
        part = right.find_part(case.office, case.today) or build_part_at_wipo(actions[0], case, right)
        if part is not None and part.is_live:
            return part.with_orders(())
    return None


def _join_rulings(rulings: Sequence[Entered], written: dict[RightId, Right]) -> Entered:
    first = rulings[0]
    is_pending = any(ruling.outcome == "pending" for ruling in rulings)
    return replace(
        first,
        right=written.pop(first.right.id),
        divided_right=first.divided_right and written.pop(first.divided_right.id),
        released_rights=tuple(written.values()),
        outcome="pending" if is_pending else "committed",
        judged_as=_join_requests(rulings),
        slices=tuple(action for ruling in rulings for action in ruling.slices),
    )


def _join_requests(rulings: Sequence[Ruling]) -> JudgedRequest:
    requests = []
    for ruling in rulings:
        assert ruling.judged_as is not None, ruling
        division = ruling.divided_right if isinstance(ruling, Entered) else None
        requests.append(replace(ruling.judged_as, divided_right=division.id if division else ""))
    return replace(requests[0], further_slices=tuple(requests[1:]))
