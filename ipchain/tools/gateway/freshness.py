"""Marks each read with the freshness of the office's copy, or refuses it if the client requires a current one."""

from typing import Final

from starlette.responses import Response

from ipchain.node.freshness import Freshness
from ipchain.tools.gateway.paths import API
from ipchain.tools.gateway.refusals import Refusal

REQUIRE_CURRENT: Final = "require_current"

FRESHNESS_HEADERS: Final = {
    "Ipchain-Freshness": "How current the office's copy of the ledger is: current, stale or unknown.",
    "Ipchain-Freshness-Reason": "The reason code, if the copy is not current.",
}


def add_freshness_headers(response: Response, freshness: Freshness) -> Response:
    """Add the headers that every response to a read has, whatever its media type and status. Return the response."""
    response.headers["Ipchain-Freshness"] = freshness.state
    if freshness.reason:
        response.headers["Ipchain-Freshness-Reason"] = freshness.reason
    return response


def refuse_unless_current(freshness: Freshness, office: str) -> None:
    """Raise Refusal unless the copy is current."""
    if not freshness.is_current:
        remedy = f"retry when {API}/status has the freshness 'current', ask another office, or omit '{REQUIRE_CURRENT}'"
        raise Refusal(503, "not-current", str(freshness.describe(office)), remedy)
