"""The routes of the gateway: what each takes, asks of the office, and answers.

A route uses only the reading requests of the control socket, `HandIn` with an act on a right, and vouchers.

Not here: tokens and limits (`server`).
"""

import asyncio
import re
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import suppress
from datetime import UTC, date, datetime
from typing import Annotated, Any, Final, NamedTuple
from urllib.parse import urlencode

from msgspec import Meta, json
from starlette.requests import Request
from starlette.responses import Response, StreamingResponse

from ipchain.errors import IpchainError, UsageError
from ipchain.gateway.acts import Day, matching, read_act
from ipchain.gateway.answers import Block, Blocks, Entry, Right, Rights, Status
from ipchain.gateway.link import OfficeLink
from ipchain.gateway.refusals import Refusal
from ipchain.interop import certificate_file
from ipchain.interop.consortium_keys import read_keys
from ipchain.names import RightId
from ipchain.node.certifying import certificate_from, with_voucher_of
from ipchain.node.control_client import ControlClient
from ipchain.node.control_messages import RightTold
from ipchain.node.control_readings import MOST_ITEMS
from ipchain.node.status_page import ailment
from ipchain.office.mempool import MOST_BODY_BYTES
from ipchain.office.state import is_entry_of
from ipchain.problems import truncate
from ipchain.register_files.st96 import as_st96
from ipchain.rights.actions import VERBS
from ipchain.rights.legal_profile import Kind

API: Final = "/api/v1"
JSON: Final = "application/json"
XML: Final = "application/xml"
TEXT: Final = "text/plain"
EVENTS: Final = "text/event-stream"

LONGEST_WAIT_S: Final = 30
PING_S: Final = 10
BODY_TIMEOUT_S: Final = 10

_KEY: Final = "[A-Za-z0-9][A-Za-z0-9._:-]{0,127}"
_Position = Annotated[int, Meta(ge=0, le=10**15, description="a whole number from 0")]

PARAMETERS: Final[Mapping[str, Any]] = {
    "Idempotency-Key": matching(
        f'{_KEY}|"{_KEY}"', "a new name for each filing: up to 128 letters, digits and . _ : -"
    ),
    "Prefer": Annotated[str, Meta(description=f"wait=N, to wait up to {LONGEST_WAIT_S} seconds for the result")],
    "Last-Event-ID": matching("[0-9]{1,15}", "the height of the last block that was received"),
    "on": Day,
    "limit": Annotated[int, Meta(ge=1, le=MOST_ITEMS, description=f"a whole number from 1 to {MOST_ITEMS}")],
    "offset": _Position,
    "from": _Position,
    "q": Annotated[str, Meta(description="a part of a right's name, words, owner or number")],
    "kind": Annotated[Kind, Meta(description=f"one of {', '.join(kind.value for kind in Kind)}")],
    "goods": Annotated[str, Meta(description="a batch of goods under the right")],
    "lang": Annotated[str, Meta(description="the code of a language")],
}
"""The type of every parameter. One that begins with a capital is a header, the others stand in the query."""

REQUIRED: Final = frozenset({"Idempotency-Key"})


class Call(NamedTuple):
    """A request with its checked parameters, and the connection to the office."""

    request: Request
    given: Mapping[str, Any]
    link: OfficeLink
    office: ControlClient

    @property
    def on(self) -> date:
        """The legal date that was asked for, or today in UTC."""
        return self.given.get("on") or datetime.now(UTC).date()

    @property
    def wait_s(self) -> int:
        """How long the client prefers to wait (RFC 7240)."""
        found = re.search(r'\bwait *= *"?([0-9]{1,9})', self.given.get("Prefer", ""), re.IGNORECASE)
        return min(int(found[1]), LONGEST_WAIT_S) if found else 0

    async def body(self, most_bytes: int) -> bytes:
        """The body. Raises Refusal as soon as it is too long or too slow."""
        raw = bytearray()
        try:
            async with asyncio.timeout(BODY_TIMEOUT_S):
                if int(self.request.headers.get("content-length", 0)) <= most_bytes:
                    async for piece in self.request.stream():
                        raw += piece
                        if len(raw) > most_bytes:
                            break
                    else:
                        return bytes(raw)
        except TimeoutError:
            raise Refusal(408, "slow", f"the body took over {BODY_TIMEOUT_S} s", "send it again") from None
        raise Refusal(413, "too-long", f"a body has at most {most_bytes:,} bytes", "shorten it")


def prefers(request: Request, media: str) -> bool:
    """True if the client ranks this media type above JSON, and asks for no page as a browser does."""
    ranks = {}
    for one in request.headers.get("accept", "").lower().split(","):
        quality = re.search(r";\s*q=([01](?:\.[0-9]*)?)", one)
        ranks[one.partition(";")[0].strip()] = float(quality[1]) if quality else 1
    return ranks.get(media, 0) > max(ranks.get(JSON, 0), ranks.get("text/html", 0))


def reply(value: object, status: int = 200, headers: Mapping[str, str] | None = None) -> Response:
    """A value as JSON, in one line."""
    return Response(json.encode(value) + b"\n", status, headers, JSON)


async def file(call: Call) -> Response:
    """File an act. 202: stored and pending; 200: decided, so read `state`. Repeat with the same key when in doubt."""
    verb, key = call.request.path_params["verb"], call.given["Idempotency-Key"].strip('"')
    if verb not in VERBS:
        raise Refusal(404, "unknown-act", f"there is no act '{truncate(verb)}'", f"use one of {', '.join(VERBS)}")
    action = read_act(verb, await call.body(MOST_BODY_BYTES), call.link.registers)
    taken = await call.office.hand_in(call.on, key, action)
    if taken.refusal == "too-long" and not taken.is_in:
        raise Refusal(413, taken.refusal, f"a signed entry has at most {MOST_BODY_BYTES:,} bytes", "shorten it")
    listed = await call.office.read_filing(key, 0 if taken.is_other else call.wait_s) if taken.is_in else None
    if listed is None:
        raise Refusal(503, taken.refusal or "not-taken", "the office cannot take it now", "repeat the request later")
    if not is_entry_of(action, listed.body):
        remedy = f"use a new key; {API}/filings/{key} shows the first request"
        raise Refusal(409, "key-reused", f"another request has the key '{key}', so this one is not entered", remedy)
    return reply(Entry.of(listed), 200 if listed.height else 202, {"Location": f"{API}/filings/{key}"})


async def filing(call: Call) -> Response:
    """What became of the filing with this key. 404: the office has not stored it."""
    key = call.request.path_params["key"]
    if listed := await call.office.read_filing(key, call.wait_s):
        return reply(Entry.of(listed))
    raise Refusal(404, "unknown", f"the office has no filing '{truncate(key)}'", "send it again with the same key")


async def right(call: Call) -> Response:
    """A right by this office's copy of the ledger, or as WIPO ST.96 from its own register."""
    name = RightId(call.request.path_params["right"])
    told = await call.office.read(name, call.on)
    if told.view is None:
        raise Refusal(404, "unknown-right", f"there is no right '{truncate(name)}'", f"search: {API}/rights?q=TEXT")
    if not prefers(call.request, XML):
        return reply(Right.of(told))
    if document := await _st96(call, [Right.of(told)]):
        return Response(document, media_type=XML)
    raise Refusal(406, "no-st96", "it is not in this office's register, or ST.96 lacks its kind", f"accept {JSON}")


async def rights(call: Call) -> Response:
    """The rights on the ledger, in the order of entry. A page may have fewer than `limit`; go on while there is `next`.

    As ST.96 a page has those of one `kind` in this office's register, and is 204 without any; `Link` names the next.
    """
    given = call.given
    told, following = await search(call, given.get("offset", 0), given.get("limit", 100))
    found = [Right.of(one) for one in told if one.view and given.get("kind", one.view.kind) is one.view.kind]
    after = following and f"{API}/rights?{urlencode({**call.request.query_params, 'offset': following})}"
    headers = {"Link": f'<{after}>; rel="next"'} if after else {}
    if not prefers(call.request, XML):
        return reply(Rights(found, after or None), 200, headers)
    document = await _st96(call, found)
    return Response(document, 200, headers, XML) if document else Response(None, 204, headers)


async def search(call: Call, first: int | None, limit: int) -> tuple[list[RightTold], int | None]:
    """Up to `limit` rights that have the parameter `q`, and the position to go on from."""
    found: list[RightTold] = []
    while first is not None and len(found) < limit:
        page = await call.office.read_rights(call.on, first, limit - len(found), call.given.get("q", "").strip())
        found += page.rights
        first = page.following
    return found, first


async def _st96(call: Call, found: list[Right]) -> bytes:
    page = await call.office.read_extracts(call.on, [RightId(one.right) for one in found])
    files = as_st96(page.extracts, page.on, {}).files
    if len(files) > 1:
        raise Refusal(
            406, "several-kinds", "a document of ST.96 has one kind of right", "add kind=trade-mark or another"
        )
    return files[0].content if files else b""


async def certificate(call: Call) -> Response:
    """A certificate of the newest entry on a right, with the vouchers of the members on this computer."""
    try:
        made, _ = await certificate_from(call.link.data, call.request.path_params["right"], call.given.get("goods", ""))
    except UsageError:
        detail = "the office has no such right or goods, or no key to sign with"
        raise Refusal(404, "no-certificate", detail, f"see {API}/rights and {API}/status") from None
    return Response(certificate_file.certificate_text(made), media_type=TEXT)


async def vouch(call: Call) -> Response:
    """Add this office's voucher to a certificate of another member. 409: it does not confirm that file."""
    raw, known = await call.body(certificate_file.MOST_BYTES), read_keys(await call.office.keys_file())
    try:
        vouched = await with_voucher_of(call.office, certificate_file.read_certificate(raw), known)
    except (UsageError, certificate_file.NotRead) as error:
        remedy = "send the certificate as it was issued; 'ipchain verify' says what is wrong with it"
        raise Refusal(409, "not-vouched", str(error), remedy) from None
    return Response(certificate_file.certificate_text(vouched), media_type=TEXT)


async def keys(call: Call) -> Response:
    """The members and public keys that this office knows. They check its certificates."""
    return Response(await call.office.keys_file(), media_type=JSON)


async def blocks(call: Call) -> Response:
    """The blocks from the height `from` on; without it, from the next block.

    As server-sent events they do not end, each id is a height, and `Last-Event-ID` goes on without a gap.
    """
    last = call.given.get("Last-Event-ID")
    first = call.given.get("from") if last is None else int(last) + 1
    first = (await call.office.read_blocks(0, 0)).height + 1 if first is None else max(1, first)
    if prefers(call.request, EVENTS) and call.request.method == "GET":
        return StreamingResponse(_events(call.link, first), media_type=EVENTS)
    limit = call.given.get("limit", 100)
    told = await call.office.read_blocks(first, limit, call.wait_s)
    after = f"{API}/blocks?from={first + len(told.blocks)}&limit={limit}"
    return reply(Blocks([Block.of(one) for one in told.blocks], after))


async def _events(link: OfficeLink, first: int) -> AsyncIterator[bytes]:
    """The stream stays open while the office is down, because a browser does not reconnect after an error."""
    yield b"id: %d\n\n" % (first - 1)
    while True:
        told = None
        with suppress(IpchainError):
            told = await (await link.client()).read_blocks(first, MOST_ITEMS, PING_S)
        for one in told.blocks if told else ():
            yield b"id: %d\nevent: block\ndata: %b\n\n" % (first, json.encode(Block.of(one)))
            first += 1
        if not (told and told.blocks):
            yield b":\n\n"
            await asyncio.sleep(0 if told else 1)


async def status(call: Call) -> Response:
    """The health of the office, and how far each member is as it sees them."""
    return reply(await status_of(call.office))


async def status_of(office: ControlClient) -> Status:
    """The office's view of the network."""
    now, seen = await office.standing(), await office.members()
    return Status(seen.network, seen.model, now.office, ailment(now), now.height, now.waiting, now.leader, seen.members)


class Route(NamedTuple):
    """`answers` has the type for each media type; None for text. A route that `takes` a media type is a write."""

    path: str
    handle: Callable[[Call], Awaitable[Response]]
    parameters: tuple[str, ...]
    answers: Mapping[str, Any]
    takes: str = ""


ROUTES: Final = (
    Route(API + "/acts/{verb}", file, ("Idempotency-Key", "Prefer", "on"), {JSON: Entry}, JSON),
    Route(API + "/filings/{key:path}", filing, ("Prefer",), {JSON: Entry}),
    Route(API + "/rights", rights, ("limit", "offset", "q", "kind", "on"), {JSON: Rights, XML: None}),
    Route(API + "/rights/{right:path}", right, ("on",), {JSON: Right, XML: None}),
    Route(API + "/certificates/{right:path}", certificate, ("goods",), {TEXT: None}),
    Route(API + "/vouchers", vouch, (), {TEXT: None}, TEXT),
    Route(API + "/keys", keys, (), {JSON: dict}),
    Route(API + "/blocks", blocks, ("from", "limit", "Prefer", "Last-Event-ID"), {JSON: Blocks, EVENTS: None}),
    Route(API + "/status", status, (), {JSON: Status}),
)
