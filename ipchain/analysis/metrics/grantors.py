"""Tells a stranger's dealing from one that the ledger refused only because a recordal was slow.

Both are refused for lack of title. But if the outcomes omitted the second too, a slower design would score better.
"""

from collections import defaultdict
from collections.abc import Iterable
from typing import Final

from ipchain.analysis.metrics.flaws import find_grantor_and_grantee
from ipchain.analysis.metrics.law_at_end import LawAtEnd
from ipchain.analysis.metrics.transactions import Request
from ipchain.foundation.names import OfficeId
from ipchain.rights.corrections.name_changes import is_designation
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law.legal_profile import collect_regions
from ipchain.rights.records.licences import goods_overlap, territories_overlap
from ipchain.scenario.sections.steps import Assign, License, Register

LACK_OF_TITLE: Final = frozenset({"not-owner", "goods-outside-right", "priority-other-applicant"})


class GrantorHistory:
    """The assignments and licences of the steps, by party and by the right as it was filed."""

    def __init__(self, law: LawAtEnd) -> None:
        self._law = law
        self._regions = collect_regions(law.profiles.values())
        self._applicants: dict[str, str] = {}
        self._registers = law.scenario.registers
        self._disposals: defaultdict[tuple[str, str], list[Request]] = defaultdict(list)
        self._acquisitions: defaultdict[tuple[str, str], list[Request]] = defaultdict(list)
        for request in law.requests.values():
            if request.step is not None and isinstance(request.step.act, Register):
                self._applicants[request.right] = request.step.act.owner
            if request.step is None or request.verb not in {"assign", "license"} or request.outcome == "refused":
                continue
            if request.is_repetition and request.at_us is None:  # never sent, as after a refusal of the first request
                continue
            is_further_request = request.is_repetition or request.first_request
            if is_further_request and self._registers == "one-title":  # it grants nothing of its own
                continue
            grantor, grantee = find_grantor_and_grantee(request.step)
            self._acquisitions[_get_filed_right(request), grantee].append(request)
            if request.verb == "assign":
                self._disposals[_get_filed_right(request), grantor].append(request)

    def had_title(self, dealing: Request) -> bool:
        """Return whether the grantor of a refused dealing had the right then, on record or by contract."""
        if dealing.step is None:
            return False
        grantor, _ = find_grantor_and_grantee(dealing.step)
        right = _get_filed_right(dealing)
        sales = [sale for sale in self._disposals[right, grantor] if self._overlaps(sale, dealing)]
        grants = [grant for grant in self._acquisitions[right, grantor] if self._overlaps(grant, dealing)]
        # The first owner of an imported right is not known here.
        is_first_owner = self._applicants.get(right, grantor) == grantor
        if grants and not is_first_owner and not _have_all_classes(grants, dealing):
            return False

        if self._registers == "one-title":
            is_awaited = any(_precedes(grant, dealing) and not _was_entered(grant, dealing) for grant in grants)
            return is_awaited or any(_overtakes(sale, dealing) for sale in sales)

        recording_offices = self._list_recording_offices(dealing)
        own_grants = (grant for grant in grants if grant.office in recording_offices and _was_entered(grant, dealing))
        recorded_contracts = set(map(_get_contract_id, own_grants))
        if any(_precedes(grant, dealing) and _get_contract_id(grant) not in recorded_contracts for grant in grants):
            return True
        return any(_overtakes(sale, dealing) for sale in self._list_first_visible_entries(sales, dealing))

    def _list_recording_offices(self, dealing: Request) -> list[OfficeId]:
        """List the offices whose entries the dealing's register shows: its own, and for a designation WIPO's."""
        part = self._law.find_part(dealing.right, dealing.office)
        return [dealing.office, INTERNATIONAL_BUREAU] if part and is_designation(part) else [dealing.office]

    def _overlaps(self, request: Request, dealing: Request) -> bool:
        """Return whether two requests can concern the same class at the same office."""
        assert request.step is not None, request
        assert dealing.step is not None, dealing
        shorter_name, longer_name = sorted((f"{request.step.right}/", f"{dealing.step.right}/"))
        if not longer_name.startswith(shorter_name):  # they name different divisions
            return False
        if not goods_overlap(_get_classes(request), _get_classes(dealing)):
            return False
        first, second = _get_territory(request), _get_territory(dealing)
        return not first or not second or territories_overlap(first, second, self._regions)

    def _list_first_visible_entries(self, sales: Iterable[Request], dealing: Request) -> Iterable[Request]:
        """List the first entry of each sale by which the dealing's office judges. `sales` are in order."""
        first_entries: dict[str, Request] = {}
        for sale in sales:
            if self._registers == "cross-checked" or sale.office in {dealing.office, INTERNATIONAL_BUREAU}:
                first_entries.setdefault(_get_contract_id(sale), sale)
        return first_entries.values()


def _get_filed_right(request: Request) -> str:
    return request.right.partition("/")[0]


def _get_classes(request: Request) -> tuple[int, ...]:
    act = request.step.act if request.step else None
    return act.part_of if isinstance(act, Assign | License) else ()


def _get_territory(request: Request) -> tuple[OfficeId, ...]:
    act = request.step.act if request.step else None
    return act.territory if isinstance(act, Assign | License) else ()


def _have_all_classes(grants: Iterable[Request], dealing: Request) -> bool:
    """Return whether these grants together have each class that the dealing states. A grant without any has all."""
    stated_classes = _get_classes(dealing)
    granted_classes = {nice_class for grant in grants for nice_class in _get_classes(grant) or stated_classes}
    return granted_classes.issuperset(stated_classes)


def _get_contract_id(request: Request) -> str:
    assert request.step is not None, request
    return request.first_request or request.step.repeats or request.id


def _overtakes(sale: Request, dealing: Request) -> bool:
    """Return whether the sale was entered between the conclusion of the dealing and its entry."""
    if sale.entered_on is None or sale.position > dealing.position:
        return False
    return dealing.concluded_at < (sale.entered_on, sale.at_us)


def _was_entered(grant: Request, dealing: Request) -> bool:
    return grant.entry is not None and grant.position < dealing.position


def _precedes(grant: Request, dealing: Request) -> bool:
    """Return whether the dealing can rest on this grant, because that was concluded before it."""
    can_give_title = grant.verb in {"assign", dealing.verb}
    # Two contracts of one day may be in either order. A request at the instant of the refusal only follows it.
    is_same_stated_day = grant.concluded_at == dealing.concluded_at and grant.stated_day is not None
    is_earlier = grant.concluded_at < dealing.concluded_at or is_same_stated_day
    return can_give_title and is_earlier
