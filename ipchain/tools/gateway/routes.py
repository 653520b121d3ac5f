"""The routes of the gateway. Each handler reads its parameters, queries the office and builds the response.

Handlers use only the read requests of the control socket, `SubmitRequest` with an act on a right, and vouchers. A
handler's name and docstring appear in the OpenAPI document. Tokens and rate limits are checked in `server`.
"""

import asyncio
import re
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, date, datetime
from hashlib import sha256
from typing import Annotated, Any, Final, NamedTuple
from urllib.parse import quote, urlencode

from msgspec import UNSET, Meta, json
from starlette.requests import Request
from starlette.responses import Response

from ipchain.errors import UsageError
from ipchain.foundation.names import RightId
from ipchain.interop import certificate_file
from ipchain.interop.consortium_keys import parse_keys_file
from ipchain.node.certifying import add_member_voucher, request_certificate
from ipchain.node.control_client import ControlClient
from ipchain.node.control_messages import RightTold
from ipchain.node.control_readings import MAX_ITEMS
from ipchain.node.freshness import MAX_AGE_S, NOT_REPORTED, Freshness
from ipchain.node.status_page import describe_health_problem
from ipchain.office.mempool import MAX_BODY_BYTES
from ipchain.office.state import is_entry_for_request
from ipchain.problems import truncate
from ipchain.register_files.st96 import export_st96
from ipchain.rights.actions import VERBS, Identified
from ipchain.rights.office_law.clauses import CONTRACT_ONCE, EDITION_2027_05
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.tools.gateway.acts import Day, build_pattern_type, parse_act
from ipchain.tools.gateway.answers import Block, Blocks, Entry, Right, Rights, Status
from ipchain.tools.gateway.certificates import CERTIFICATE_HEADERS, describe_certificate
from ipchain.tools.gateway.events import EVENTS
from ipchain.tools.gateway.freshness import REQUIRE_CURRENT, refuse_unless_current
from ipchain.tools.gateway.link import OfficeConnection, wait_for_blocks, wait_for_filing
from ipchain.tools.gateway.paths import API, build_api_path
from ipchain.tools.gateway.positions import (
    RESTORE_HEADERS,
    build_restore_headers,
    decode_position,
    encode_position,
    locate_block,
)
from ipchain.tools.gateway.refusals import Refusal
from ipchain.version import VERSION

JSON: Final = "application/json"
XML: Final = "application/xml"
TEXT: Final = "text/plain"

MAX_WAIT_S: Final = 30
BODY_TIMEOUT_S: Final = 10

_KEY: Final = "[A-Za-z0-9][A-Za-z0-9._:-]{0,127}|[A-Za-z0-9+/]{1,128}={0,2}|[A-Za-z0-9_-]{1,128}={0,2}"
"""An idempotency key: a name, base64 or base64url."""

_OFFICE_REFERENCE: Final = re.compile("(answer|close|key/[A-Z0-9]{2})/")
"""How the office's own references begin. A base64 key can begin like them; see `_to_reference`."""

_Position = Annotated[int, Meta(ge=0, le=10**15, description="a non-negative integer")]

PARAMETERS: Final[Mapping[str, Any]] = {
    "Idempotency-Key": build_pattern_type(
        f'{_KEY}|"(?:{_KEY})"', "a unique key for each filing: up to 128 letters, digits and . _ : -, or base64"
    ),
    "Prefer": Annotated[str, Meta(description=f"wait=N, to wait up to {MAX_WAIT_S} seconds for the result")],
    "Last-Event-ID": build_pattern_type("[0-9]{1,15}", "the id of the last event that was received"),
    "on": Day,
    "limit": Annotated[int, Meta(ge=1, le=MAX_ITEMS, description=f"an integer from 1 to {MAX_ITEMS}")],
    "offset": _Position,
    "from": _Position,
    "q": Annotated[str, Meta(description="text to find in a right's name, wording, owner or number")],
    "kind": Annotated[Kind, Meta(description=f"one of {', '.join(kind.value for kind in Kind)}")],
    "goods": Annotated[str, Meta(description="a batch of goods under the right")],
    "lang": Annotated[str, Meta(description="a language code")],
    REQUIRE_CURRENT: Annotated[
        bool,
        Meta(description=f"true to get 503 unless a quorum has confirmed the office's copy in the last {MAX_AGE_S} s"),
    ],
}
"""The type of every parameter. Names that begin with a capital letter are headers; the others are in the query."""

REQUIRED_PARAMETERS: Final = frozenset({"Idempotency-Key"})


@dataclass(slots=True)
class Call:
    """A request with its validated parameters, and the connection to the office.

    A read gets `freshness` before its data, because a copy that catches up meanwhile must not vouch for older data.
    """

    request: Request
    parameters: Mapping[str, Any]
    connection: OfficeConnection
    office: ControlClient
    log_write: Callable[[str, str], None]
    """Logs an act and its reference under the name of the request's token. Raises Refusal if that was revoked."""
    freshness: Freshness = NOT_REPORTED

    @property
    def api_path(self) -> str:
        """The base path for links, with the prefix of a reverse proxy."""
        return build_api_path(self.request)

    @property
    def legal_date(self) -> date:
        """The requested legal date; by default today in UTC."""
        return self.parameters.get("on") or datetime.now(UTC).date()

    @property
    def wait_s(self) -> int:
        """How many seconds the client prefers to wait (RFC 7240), up to the gateway's limit."""
        match = re.search(r'\bwait *= *"?([0-9]{1,9})', self.parameters.get("Prefer", ""), re.IGNORECASE)
        return min(int(match[1]), MAX_WAIT_S) if match else 0

    async def check_freshness(self) -> None:
        """Fetch `freshness`. Raises Refusal if the client requires a current copy, and this is none."""
        self.freshness = (await self.office.members()).freshness
        if self.parameters.get(REQUIRE_CURRENT):
            refuse_unless_current(self.freshness, self.connection.office_code)

    async def recheck_freshness(self) -> None:
        """Check again after a long poll, during which the office may have been cut off."""
        if self.wait_s and self.freshness.is_current:
            await self.check_freshness()

    async def read_body(self, max_bytes: int) -> bytes:
        """Read the body. Raises Refusal as soon as it is too long or too slow."""
        try:
            async with asyncio.timeout(BODY_TIMEOUT_S):
                body = await _read_limited_body(self.request, max_bytes)
        except TimeoutError:
            raise Refusal(408, "slow", f"the body did not arrive within {BODY_TIMEOUT_S} s", "retry") from None
        if body is None:
            raise Refusal(413, "too-long", f"the body exceeds {max_bytes:,} bytes", "shorten it")
        return body


async def _read_limited_body(request: Request, max_bytes: int) -> bytes | None:
    """Read the body; return None as soon as its declared or actual length exceeds the limit."""
    if int(request.headers.get("content-length", 0)) > max_bytes:
        return None

    body = bytearray()
    async for chunk in request.stream():
        body += chunk
        if len(body) > max_bytes:
            return None
    return bytes(body)


def prefers_media_type(request: Request, media: str) -> bool:
    """Return whether the Accept header ranks this media type above JSON, and above the HTML that browsers ask for."""
    qualities = {}
    for media_range in request.headers.get("accept", "").lower().split(","):
        media_type = media_range.partition(";")[0].strip()
        match = re.search(r";\s*q=([01](?:\.[0-9]*)?)", media_range)
        qualities[media_type] = float(match[1]) if match else 1
    return qualities.get(media, 0) > max(qualities.get(JSON, 0), qualities.get("text/html", 0))


def build_json_response(value: object, status: int = 200, headers: Mapping[str, str] | None = None) -> Response:
    """Build a response with the value as one line of JSON."""
    return Response(json.encode(value) + b"\n", status, headers, JSON)


async def file(call: Call) -> Response:
    """File an act. 202: stored and pending. 200: decided; see `state`. Retry with the same key."""
    verb = call.request.path_params["verb"]
    key = call.parameters["Idempotency-Key"].strip('"')
    reference = _to_reference(key)
    if verb not in VERBS:
        raise Refusal(404, "unknown-act", f"there is no act '{truncate(verb)}'", f"use one of {', '.join(VERBS)}")
    body = await call.read_body(MAX_BODY_BYTES)
    try:
        action = parse_act(verb, body, call.connection.registers)
    except Refusal:
        await call.connection.refresh_registers()  # it may name an office that has just been admitted
        action = parse_act(verb, body, call.connection.registers)
    if isinstance(action, Identified) and not CONTRACT_ONCE.is_in_version((await call.office.law()).law):
        detail = f"'contract' needs the edition {EDITION_2027_05} of the law, which this network has not adopted"
        raise Refusal(400, "invalid", detail, "leave it out, or adopt the edition with 'ipchain node law'")

    stated_date = call.parameters.get("on")
    call.log_write(verb, reference)
    submission = await call.office.hand_in(call.legal_date, reference, action, is_date_stated=stated_date is not None)
    if submission.refusal == "too-long" and not submission.is_in:
        raise Refusal(413, submission.refusal, f"the signed entry exceeds {MAX_BODY_BYTES:,} bytes", "shorten it")

    listed = None
    if submission.is_in:
        wait_s = 0 if submission.is_other else call.wait_s
        listed = await wait_for_filing(call.office, reference, wait_s)
    if listed is None:
        code = submission.refusal or "not-taken"
        raise Refusal(503, code, "the office cannot accept the filing now", "retry later with the same key")

    filing_path = f"/filings/{quote(key, safe=':')}"
    if not is_entry_for_request(action, listed.body, stated_date):
        remedy = f"use a new key; {API}{filing_path} shows the first request"
        raise Refusal(409, "key-reused", f"the key '{key}' was used for a different request; nothing was filed", remedy)

    return build_json_response(
        Entry.from_listing(listed), 200 if listed.height else 202, {"Location": call.api_path + filing_path}
    )


def _to_reference(key: str) -> str:
    """Return the reference under which the office stores the filing with this key.

    A key that begins like the office's own references is percent-encoded, so that it cannot block one of those entries.
    No key contains a percent sign, so different keys get different references.
    """
    return quote(key, safe="") if _OFFICE_REFERENCE.match(key) else key


async def filing(call: Call) -> Response:
    """Get the state of the filing with this idempotency key. 404: the office has not stored it."""
    key = call.request.path_params["key"]
    for reference in dict.fromkeys((_to_reference(key), key)):  # the office's own entries can be read too
        if listed := await wait_for_filing(call.office, reference, call.wait_s):
            await call.recheck_freshness()
            return build_json_response(Entry.from_listing(listed))
    raise Refusal(404, "unknown", f"the office has no filing '{truncate(key)}'", "send it again with the same key")


async def right(call: Call) -> Response:
    """Get a right from this office's copy of the ledger, or as WIPO ST.96 from its own register."""
    name = RightId(call.request.path_params["right"])
    lookup = await call.office.read(name, call.legal_date)
    if lookup.view is None:
        raise Refusal(404, "unknown-right", f"there is no right '{truncate(name)}'", f"search: {API}/rights?q=TEXT")
    if not prefers_media_type(call.request, XML):
        return build_json_response(Right.from_reply(lookup, call.freshness))
    if document := await _export_st96(call, [Right.from_reply(lookup)]):
        return Response(document, media_type=XML)
    raise Refusal(406, "no-st96", "this office's register lacks the right, or ST.96 its kind", f"accept {JSON}")


async def rights(call: Call) -> Response:
    """List the rights on the ledger, oldest first. A page may be short or empty; follow `next` until it is null.

    As ST.96, a page has the rights of one `kind` in this office's register (204 if none); `Link` gives the next page.
    """
    restored_heights = (await call.office.read_blocks(0, 0)).restored_heights
    offset, restore = decode_position(call.parameters.get("offset", 0), restored_heights)
    if offset == 0:
        restore = None  # no page came before
    matches, next_offset = await search_rights(call, offset, call.parameters.get("limit", 100))
    kind = call.parameters.get("kind")
    items = [
        Right.from_reply(match, call.freshness)
        for match in matches
        if match.view and (kind is None or kind is match.view.kind)
    ]

    next_url = None
    headers = build_restore_headers(restore)
    # The last page has no `next` even after a restore: a client that counts its own offsets would never end.
    if next_offset:
        position = encode_position(0 if restore else next_offset, restored_heights)
        next_url = f"{call.api_path}/rights?{urlencode({**call.request.query_params, 'offset': position})}"
        headers["Link"] = f'<{next_url}>; rel="next"'

    if not prefers_media_type(call.request, XML):
        return build_json_response(Rights(items, next_url, call.freshness, restore or UNSET), 200, headers)
    document = await _export_st96(call, items)
    return Response(document, 200, headers, XML) if document else Response(None, 204, headers)


async def search_rights(call: Call, offset: int | None, limit: int) -> tuple[list[RightTold], int | None]:
    """Find up to `limit` rights that match the parameter `q`. Return them and the next offset, None at the end."""
    matches: list[RightTold] = []
    while offset is not None and len(matches) < limit:
        page = await call.office.read_rights(
            call.legal_date, offset, limit - len(matches), call.parameters.get("q", "").strip()
        )
        matches += page.rights
        offset = page.following
    return matches, offset


async def _export_st96(call: Call, items: list[Right]) -> bytes:
    """Export these rights as one WIPO ST.96 document; empty if none of them can be exported."""
    page = await call.office.read_extracts(call.legal_date, [RightId(item.right) for item in items])
    files = export_st96(page.extracts, page.on, {}).files
    if len(files) > 1:
        raise Refusal(
            406, "several-kinds", "an ST.96 document holds one kind of right", "add a filter such as kind=trade-mark"
        )
    return files[0].content if files else b""


async def certificate(call: Call) -> Response:
    """Get a certificate of the newest entry on a right, with the vouchers of the members on this computer.

    Check `Ipchain-Verdict`: if it is `not-proven`, the other headers say which vouchers are missing.
    An office whose copy of the ledger is stale answers 503.
    """
    if call.freshness.state == "stale":
        detail = str(call.freshness.describe(call.connection.office_code))
        raise Refusal(503, "not-current", detail, "try again later, or ask another office")
    try:
        right_id = call.request.path_params["right"]
        goods = call.parameters.get("goods", "")
        issued, known_keys = await request_certificate(call.connection.data_folder, right_id, goods)
    except UsageError:
        detail = "the office has no such right or goods, or no key to sign with"
        raise Refusal(404, "no-certificate", detail, f"see {API}/rights and {API}/status") from None

    body, headers = describe_certificate(issued, known_keys)
    if not call.freshness.is_current:  # after the END line, so that a saved file has it and still verifies
        body += f"{call.freshness.describe(call.connection.office_code)}\n".encode()
    return Response(body, headers=headers, media_type=TEXT)


async def vouch(call: Call) -> Response:
    """Add this office's voucher to a certificate of another member. 409: it does not confirm that file."""
    body = await call.read_body(certificate_file.MAX_FILE_BYTES)
    known_keys = parse_keys_file(await call.office.keys_file())
    try:
        received = certificate_file.read_certificate(body)
        call.log_write("vouch", f"sha256:{sha256(body).hexdigest()}")
        vouched = await add_member_voucher(call.office, received, known_keys)
    except (UsageError, certificate_file.UnreadableCertificate) as error:
        remedy = "send the certificate as it was issued; 'ipchain verify' says what is wrong with it"
        raise Refusal(409, "not-vouched", str(error), remedy) from None
    body, headers = describe_certificate(vouched, known_keys)
    return Response(body, headers=headers, media_type=TEXT)


async def keys(call: Call) -> Response:
    """Get the members' public keys, for verifying certificates."""
    return Response(await call.office.keys_file(), media_type=JSON)


async def blocks(call: Call) -> Response:
    """Get the blocks from height `from`; by default, from the next block to be committed.

    As server-sent events the stream is endless, and `Last-Event-ID` resumes it without a gap. Event ids and the `from`
    of `next` are heights, plus 10^12 for each restore of the network. If a restore may have replaced blocks that the
    client has read, the stream sends an event `restore`, and then the blocks since; a page has the field `restore`.
    With `require_current`, it ends with an event `freshness` when the copy stops being current.
    """
    head = await call.office.read_blocks(0, 0)
    position = find_requested_position(call.parameters) or encode_position(head.height + 1, head.restored_heights)
    # Even after a restore, the page begins at the requested height: a client may be looking up that block.
    first_height, restore = locate_block(position, head.restored_heights)

    limit = call.parameters.get("limit", 100)
    page = await wait_for_blocks(call.office, first_height, limit, call.wait_s)
    await call.recheck_freshness()

    next_height = restore.height + 1 if restore else first_height + len(page.blocks)
    next_url = f"{call.api_path}/blocks?from={encode_position(next_height, head.restored_heights)}&limit={limit}"
    items = [Block.from_reply(block) for block in page.blocks]
    body = Blocks(items, next_url, call.freshness, restore or UNSET)
    return build_json_response(body, 200, build_restore_headers(restore))


def find_requested_position(parameters: Mapping[str, Any]) -> int | None:
    """Find the first block to send: the one after `Last-Event-ID`, else `from`. Return None without either."""
    if "Last-Event-ID" in parameters:
        return int(parameters["Last-Event-ID"]) + 1
    if "from" in parameters:
        position: int = parameters["from"]
        return max(1, position)
    return None


async def status(call: Call) -> Response:
    """Get the office's health, the leader, and the block height and version that each member last reported."""
    return build_json_response(await fetch_status(call))


async def health(call: Call) -> Response:
    """Get the status if the office is healthy. 503: it is down, cut off, lagging or otherwise unhealthy."""
    office_status = await fetch_status(call)
    if office_status.ailment:
        raise Refusal(503, "unhealthy", office_status.ailment, f"see {API}/status and the office's log")
    return build_json_response(office_status)


async def fetch_status(call: Call) -> Status:
    """Fetch the office's own status and its view of the network."""
    standing = await call.office.standing()
    membership = await call.office.members()
    call.freshness = standing.freshness  # so that the headers agree with `ailment`
    return Status(
        network=membership.network,
        model=membership.model,
        office=standing.office,
        ailment=str(describe_health_problem(standing)),
        height=standing.height,
        waiting=standing.waiting,
        leader=standing.leader,
        members=membership.members,
        freshness=standing.freshness,
        version=standing.version,
        gateway_version=VERSION,
        held=standing.held,
        parked=standing.parked,
        skipped=standing.skipped,
    )


class Route(NamedTuple):
    """A path with its handler.

    `response_types` maps each media type of the response to its type, or to None for text. `request_media_type` is that
    of the request body; a route that has one is a write. `response_headers` describes the route's own headers.
    """

    path: str
    handler: Callable[[Call], Awaitable[Response]]
    parameters: tuple[str, ...]
    response_types: Mapping[str, Any]
    request_media_type: str = ""
    response_headers: Mapping[str, str] = {}


ROUTES: Final = (
    Route(API + "/acts/{verb}", file, ("Idempotency-Key", "Prefer", "on"), {JSON: Entry}, JSON),
    Route(API + "/filings/{key:path}", filing, ("Prefer", REQUIRE_CURRENT), {JSON: Entry}),
    Route(
        API + "/rights",
        rights,
        ("limit", "offset", "q", "kind", "on", REQUIRE_CURRENT),
        {JSON: Rights, XML: None},
        "",
        RESTORE_HEADERS,
    ),
    Route(API + "/rights/{right:path}", right, ("on", REQUIRE_CURRENT), {JSON: Right, XML: None}),
    Route(
        API + "/certificates/{right:path}",
        certificate,
        ("goods", REQUIRE_CURRENT),
        {TEXT: None},
        "",
        CERTIFICATE_HEADERS,
    ),
    Route(API + "/vouchers", vouch, (), {TEXT: None}, TEXT, CERTIFICATE_HEADERS),
    Route(API + "/keys", keys, (REQUIRE_CURRENT,), {JSON: dict}),
    Route(
        API + "/blocks",
        blocks,
        ("from", "limit", "Prefer", "Last-Event-ID", REQUIRE_CURRENT),
        {JSON: Blocks, EVENTS: None},
        "",
        RESTORE_HEADERS,
    ),
    Route(API + "/status", status, (), {JSON: Status}),
    Route(API + "/health", health, (), {JSON: Status}),
)
