"""Tells a stranger's dealing from one that the ledger refused only because a recordal was slow.

Both are refused for lack of title. But if the outcomes omitted the second too, a slower design would score better.
"""

from collections import defaultdict
from collections.abc import Iterable
from typing import Final

from ipchain.analysis.metrics.flaws import find_grantor_and_grantee
from ipchain.analysis.metrics.transactions import Request
from ipchain.rights.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_profile import RegisterMode

LACK_OF_TITLE: Final = frozenset({"not-owner", "goods-outside-right", "priority-other-applicant"})


class GrantorHistory:
    """The assignments and licences of the steps, by right and party."""

    def __init__(self, requests: Iterable[Request], registers: RegisterMode = "one-title") -> None:
        self._registers = registers
        self._disposals: defaultdict[tuple[str, str], list[Request]] = defaultdict(list)
        self._acquisitions: defaultdict[tuple[str, str], list[Request]] = defaultdict(list)
        for request in requests:
            if request.step is None or request.verb not in {"assign", "license"} or request.outcome == "refused":
                continue
            if request.is_repetition and request.at_us is None:  # never sent, as after a refusal of the first request
                continue
            is_further_request = request.is_repetition or request.first_request
            if is_further_request and registers == "one-title":  # it grants nothing of its own
                continue
            grantor, grantee = find_grantor_and_grantee(request.step)
            self._acquisitions[request.right, grantee].append(request)
            if request.verb == "assign":
                self._disposals[request.right, grantor].append(request)

    def had_title(self, dealing: Request) -> bool:
        """Return whether the grantor of a refused dealing had the right then, on record or by contract."""
        if dealing.step is None:
            return False
        grantor, _ = find_grantor_and_grantee(dealing.step)
        sales = self._disposals[dealing.right, grantor]
        grants = self._acquisitions[dealing.right, grantor]
        if self._registers == "one-title":
            is_awaited = any(_precedes(grant, dealing) and not _was_entered(grant, dealing) for grant in grants)
            return is_awaited or any(_overtakes(sale, dealing) for sale in sales)

        own_grants = (grant for grant in grants if grant.office == dealing.office and _was_entered(grant, dealing))
        recorded_contracts = set(map(_get_contract_id, own_grants))
        if any(_precedes(grant, dealing) and _get_contract_id(grant) not in recorded_contracts for grant in grants):
            return True
        return any(_overtakes(sale, dealing) for sale in self._list_first_visible_entries(sales, dealing))

    def _list_first_visible_entries(self, sales: Iterable[Request], dealing: Request) -> Iterable[Request]:
        """List the first entry of each sale by which the dealing's office judges. `sales` are in order."""
        first_entries: dict[str, Request] = {}
        for sale in sales:
            if self._registers == "cross-checked" or sale.office in {dealing.office, INTERNATIONAL_BUREAU}:
                first_entries.setdefault(_get_contract_id(sale), sale)
        return first_entries.values()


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
