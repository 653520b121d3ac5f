"""The base path of the API, and the path prefix under which a reverse proxy serves the gateway."""

import re
from typing import Final
from urllib.parse import unquote

from starlette.requests import Request

API: Final = "/api/v1"

PREFIX_HEADER: Final = "X-Forwarded-Prefix"

# The characters of a path (RFC 3986, section 3.3) except the comma, which joins repeated headers.
_PREFIX: Final = re.compile(r"(?:/(?:[A-Za-z0-9._~!$&'()*+;=:@-]|%[0-9A-Fa-f]{2})+)*/?")


def parse_prefix(request: Request) -> str | None:
    """Return the proxy's prefix without a trailing slash: empty if there is none, None if it is invalid.

    The prefix starts every link, so it must not name another host (`//host`) or contain dot segments.
    """
    prefix = ",".join(request.headers.getlist(PREFIX_HEADER))
    if not _PREFIX.fullmatch(prefix) or {".", ".."}.intersection(unquote(prefix).split("/")):
        return None
    return prefix.removesuffix("/")


def build_api_path(request: Request) -> str:
    """Return the base path of the API as the client sees it."""
    return (parse_prefix(request) or "") + API
