"""Runs a gateway: who may ask, how much, and how a failure becomes an answer."""

import asyncio
import hmac
import ipaddress
import re
import socket
import time
from base64 import b64decode
from collections import Counter
from contextlib import suppress
from itertools import chain
from typing import Any, ClassVar, Final

import msgspec
import uvicorn
from starlette import routing
from starlette.applications import Starlette
from starlette.exceptions import HTTPException
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.types import Receive, Scope, Send
from uvicorn.protocols.http.h11_impl import H11Protocol, RequestResponseCycle

from ipchain.errors import ComputerError
from ipchain.gateway.link import OfficeLink
from ipchain.gateway.openapi import openapi
from ipchain.gateway.page import page, page_of_problem
from ipchain.gateway.refusals import Refusal
from ipchain.gateway.routes import (
    API,
    EVENTS,
    LONGEST_WAIT_S,
    PARAMETERS,
    REQUIRED,
    ROUTES,
    Call,
    Route,
    prefers,
    reply,
)
from ipchain.node.control_client import OfficeGone, RequestRefused
from ipchain.node.listening import Connections
from ipchain.node.wire.rate_limit import Bucket, Rate
from ipchain.problems import truncate
from ipchain.scenario_driver.gc_pause import gc_reduced

MOST_OPEN: Final = {"requests": 200, "streams": 32}
"""For the clients with the token, and again for those without it, who so cannot shut the others out."""

MOST_CONNECTIONS: Final = 512
MOST_HEAD_BYTES: Final = 16 * 1024
OFFICE_TIMEOUT_S: Final = LONGEST_WAIT_S + 10

_READS: Final = frozenset({"GET", "HEAD"})
_HEADERS: Final = {"Cache-Control": "no-store", "X-Content-Type-Options": "nosniff", "X-Frame-Options": "DENY"}
_REPEAT: Final = f"repeat the request when {API}/status shows no ailment; a filing with the same key is entered once"


def serve(link: OfficeLink, listening: socket.socket, token: str, rate: int) -> None:
    """Answer on this socket until SIGTERM or SIGINT."""
    config = uvicorn.Config(
        Gateway(link, token, rate, reads_need_token=not _is_loopback(listening.getsockname()[0])),
        http=_Connection,
        h11_max_incomplete_event_size=MOST_HEAD_BYTES,
        ws="none",
        lifespan="off",
        proxy_headers=False,
        server_header=False,
        headers=list(_HEADERS.items()),
        log_level="error",
        access_log=False,
        timeout_keep_alive=60,
        timeout_graceful_shutdown=1,
    )
    with gc_reduced():
        uvicorn.Server(config).run([listening])


class Gateway:
    """The ASGI application. It takes `rate` requests a second with the token, and as many without."""

    def __init__(self, link: OfficeLink, token: str, rate: int, *, reads_need_token: bool) -> None:
        self._link = link
        self._token = token.encode()
        self._reads_need_token = reads_need_token
        self._rate = rate
        self._buckets = {has_token: Bucket(Rate(rate, rate)) for has_token in (False, True)}
        self._open: Counter[tuple[bool, str]] = Counter()
        routes = (*ROUTES, Route(f"{API}/openapi.json", self._openapi, (), {}), Route("/", page, ("q", "lang"), {}))
        handlers = {HTTPException: _no_route, Exception: _own_fault}
        self._app = Starlette(routes=list(map(self._route, routes)), exception_handlers=handlers)
        self._app.router.redirect_slashes = False

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        """Serve one request."""
        request = Request(scope)
        has_token = self._has_token(request)
        sort = "streams" if scope["path"] == f"{API}/blocks" and prefers(request, EVENTS) else "requests"
        if refusal := self._refusal(request, sort, has_token=has_token):
            response = refusal.response()
            if refusal.problem.status == 401 and request.method in _READS:
                response.headers.append("WWW-Authenticate", 'Basic realm="ipchain"')
            await response(scope, receive, send)
            return
        self._open[has_token, sort] += 1
        try:
            await self._app(scope, receive, send)
        except (ClientDisconnect, asyncio.CancelledError):
            pass  # the client has left, or the gateway stops
        finally:
            self._open[has_token, sort] -= 1

    def _has_token(self, request: Request) -> bool:
        """A browser gives it as a password. It repeats that for any web page, so it counts for reads only."""
        scheme, _, shown = request.headers.get("authorization", "").partition(" ")
        token = shown.strip().encode() if scheme.lower() == "bearer" else b""
        if scheme.lower() == "basic" and request.method in _READS:
            with suppress(ValueError):
                token = b64decode(shown).partition(b":")[2]
        return hmac.compare_digest(token, self._token)

    def _refusal(self, request: Request, sort: str, *, has_token: bool) -> Refusal | None:
        bucket = self._buckets[has_token]
        if not bucket.holds(1, time.monotonic_ns() // 1000):
            return Refusal(429, "rate", f"it takes {self._rate:,} requests a second", "send fewer, or raise --rate")
        bucket.take(1)
        head = (request.scope["path"], request.scope["query_string"], *chain.from_iterable(request.headers.raw))
        if sum(map(len, head)) > MOST_HEAD_BYTES:
            return Refusal(
                431, "too-long", f"address and headers have at most {MOST_HEAD_BYTES:,} bytes", "shorten them"
            )
        if not has_token and (request.method not in _READS or self._reads_need_token or not _is_local(request)):
            remedy = "send 'Authorization: Bearer TOKEN', with the content of the gateway's token file"
            return Refusal(401, "token", "this request needs the token", remedy)
        if self._open[has_token, sort] >= MOST_OPEN[sort]:
            return Refusal(429, f"open-{sort}", f"{MOST_OPEN[sort]} {sort} are open", "close one, or repeat later")
        return None

    def _route(self, route: Route) -> routing.Route:
        async def answer(request: Request) -> Response:
            try:
                given = _parameters(request, route.parameters)
                async with asyncio.timeout(OFFICE_TIMEOUT_S):
                    return await route.handle(Call(request, given, self._link, await self._link.client()))
            except Refusal as error:
                refusal = error
            except RequestRefused as error:
                is_early = error.reason == "date"
                refusal = Refusal(
                    409 if is_early else 503, error.reason, str(error), "leave 'on' out" if is_early else _REPEAT
                )
            except (OfficeGone, ComputerError) as error:
                refusal = Refusal(503, "office-gone", str(error), _REPEAT)
            except TimeoutError:
                refusal = Refusal(
                    503, "office-silent", f"the office has not answered for {OFFICE_TIMEOUT_S} s", _REPEAT
                )
            is_page = route.handle is page and refusal.problem.status == 503
            return page_of_problem(request, self._link.code, refusal.problem) if is_page else refusal.response()

        served = routing.Route(route.path, answer, methods=["POST" if route.takes else "GET"])
        served.path_regex = re.compile(served.path_regex.pattern, re.DOTALL)  # a name may have a line break
        return served

    async def _openapi(self, _call: Call) -> Response:
        return reply(openapi(self._link.registers, reads_need_token=self._reads_need_token))


def _parameters(request: Request, names: tuple[str, ...]) -> dict[str, Any]:
    """The parameters that are given, each with its type. Raises Refusal."""
    in_query, given = [name for name in names if name.islower()], {}
    for name in request.query_params.keys() - in_query:
        raise Refusal(
            400, "parameter", f"there is no parameter '{truncate(name)}'", f"use {', '.join(in_query) or 'none'}"
        )
    for name in names:
        texts = (request.query_params if name in in_query else request.headers).getlist(name)
        if name == "Prefer":  # a list, which may come in several lines (RFC 7240)
            texts = [",".join(texts)]
        try:
            if texts or name in REQUIRED:
                (text,) = texts
                given[name] = msgspec.convert(text, PARAMETERS[name], strict=False)
        except ValueError:
            detail = f"'{name}' {'is given twice' if texts[1:] else 'cannot be read' if texts else 'is missing'}"
            raise Refusal(400, "parameter", detail, f"send {PARAMETERS[name].__metadata__[0].description}") from None
    return given


def _no_route(request: Request, error: Exception) -> Response:
    assert isinstance(error, HTTPException)
    detail = f"there is no route {request.method} {truncate(request.scope['path'])}"
    response = Refusal(error.status_code, "no-route", detail, f"see {API}/openapi.json").response()
    response.headers.update(error.headers or {})
    return response


def _own_fault(_request: Request, _error: Exception) -> Response:
    remedy = "report it with the gateway's log; a filing with the same key is entered once"
    return Refusal(500, "fault", "this is a fault of ipchain", remedy).response()


def _is_local(request: Request) -> bool:
    """False behind a proxy, and for a web page whose name was pointed at this computer."""
    host = request.headers.get("host", "").lower()
    name = host[1:].partition("]")[0] if host.startswith("[") else host.partition(":")[0]
    is_forwarded = "forwarded" in request.headers or "x-forwarded-for" in request.headers
    return (name == "localhost" or _is_loopback(name)) and not is_forwarded


def _is_loopback(address: str) -> bool:
    try:
        return ipaddress.ip_address(address).is_loopback
    except ValueError:
        return False


class _Connection(H11Protocol):
    """A connection beyond the limit closes a quiet one, if possible one that never sent a request."""

    _places: ClassVar = Connections(MOST_CONNECTIONS)

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        super().connection_made(transport)
        self._places.use(transport)

    def data_received(self, data: bytes) -> None:
        super().data_received(data)
        self._places.use(self.transport, rank=int(bool(self.cycle)))

    def send_400_response(self, msg: str) -> None:
        """Answer what the parser of HTTP refuses, in the form of every other error."""
        remedy = (
            f"percent-encode blanks and other letters in the address; keep the head within {MOST_HEAD_BYTES:,} bytes"
        )
        answer = Refusal(400, "not-http", "the request cannot be read as HTTP/1.1", remedy).response()
        headers = b"".join(b"%b: %b\r\n" % one for one in answer.raw_headers)
        cycle: RequestResponseCycle | None = self.cycle
        if cycle is None or cycle.response_complete or not cycle.response_started:
            self.transport.write(b"HTTP/1.1 400 Bad Request\r\nconnection: close\r\n%b\r\n" % headers + answer.body)
        self.transport.close()

    def connection_lost(self, exc: Exception | None) -> None:
        self._places.forget(self.transport)
        super().connection_lost(exc)
