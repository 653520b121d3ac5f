"""The errors of the gateway, as problem details (RFC 9457) with a code and a remedy."""

from http import HTTPStatus
from typing import Final

from msgspec import UNSET, Struct, UnsetType, json
from msgspec.structs import replace
from starlette.responses import Response

from ipchain.errors import IpchainError
from ipchain.node.freshness import Freshness
from ipchain.tools.gateway.paths import API

PROBLEM_MEDIA_TYPE: Final = "application/problem+json"

_HEADERS: Final = {
    401: {"WWW-Authenticate": 'Bearer realm="ipchain"'},
    429: {"Retry-After": "1"},
    503: {"Retry-After": "1"},
}


class Problem(Struct, frozen=True):
    """An error. Programs compare `code`; `detail` and `remedy` are for people. A failed read has `freshness`."""

    title: str
    status: int
    code: str
    detail: str
    remedy: str
    freshness: Freshness | UnsetType = UNSET


class Refusal(IpchainError):
    """Raised when the gateway rejects a request. `problem` is the body of the error response."""

    def __init__(self, status: int, code: str, detail: str, remedy: str) -> None:
        super().__init__(detail)
        detail = detail.encode(errors="backslashreplace").decode()
        self.problem = Problem(HTTPStatus(status).phrase, status, code, detail, remedy)

    def build_response(self, api_path: str = API, freshness: Freshness | UnsetType = UNSET) -> Response:
        """Build the HTTP response. Links in the remedy start with `api_path`, the base path that the client sees."""
        problem = replace(self.problem, remedy=self.problem.remedy.replace(API, api_path), freshness=freshness)
        return Response(json.encode(problem), problem.status, _HEADERS.get(problem.status), PROBLEM_MEDIA_TYPE)
