"""Talking to a running office through its window: the asker's side.

    async with calling(data_folder, told=print) as office:
        await office.follow(messages=True)          # from here on `told` gets every word, in order
        await office.begin(clock)
        taken = await office.hand_in(day, "step-1", request)

What the office refuses is raised as `Declined`; when it is gone, with or without a word, every open question ends with
`OfficeGone`. Events that an office told before it was killed still arrive.

Not here: what can be said (`words`), the office's side (`window`).
"""

import asyncio
from collections.abc import AsyncIterator, Callable, Sequence
from contextlib import asynccontextmanager
from datetime import date
from itertools import count
from pathlib import Path
from typing import Any, Final, TypeVar

from msgspec import Struct, msgpack

from ipchain.encoding import decode, encode
from ipchain.errors import ComputerError, IpchainError
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.names import OfficeId, RightId
from ipchain.node.clock import RunClock
from ipchain.node.control_messages import (
    MOST_TOLD_BYTES,
    Answered,
    Begin,
    Copy,
    Done,
    EndShown,
    Follow,
    FrameReader,
    FrameWriter,
    HandIn,
    Happened,
    Heard,
    KeyTold,
    NodeStatus,
    ReadRight,
    Refused,
    RequestAccepted,
    RightTold,
    SetClockErrors,
    ShowCertificate,
    ShowContents,
    ShowEnd,
    Spoke,
    StatusQuery,
    Stop,
    TakeKey,
    Told,
    WantCertificate,
    WantContents,
    WantKey,
    WantRight,
    certificate_of,
    frame,
    short_address,
    unpacked,
)
from ipchain.node.control_server import NAME
from ipchain.office.confidential_request import ConfidentialRequest
from ipchain.office.disclosure import Disclosure
from ipchain.office.queries import (
    Answer,
    CertificateCheck,
    CertificateQuery,
    ContentsCheck,
    ContentsQuery,
    Question,
    RightQuery,
)
from ipchain.office.state import Request, encode_request
from ipchain.scenario_driver.office_clock import ClockError
from ipchain.trace import Event

Listener = Callable[[Happened | Spoke | Heard], None]
"""Told every word that answers no question; `words.unpacked` reads the event of a `Happened`."""

Reply = TypeVar("Reply", bound=Struct)

_POLL_S: Final = 0.01


class RequestRefused(IpchainError):
    """The office said no. `reason` is its code."""

    def __init__(self, reason: str, words: str) -> None:
        super().__init__(words)
        self.reason = reason


class OfficeGone(IpchainError):
    """Nobody is at the window any more, or not yet."""


@asynccontextmanager
async def connect(
    folder: Path, told: Listener | None = None, *, patience_s: float = 0
) -> AsyncIterator["ControlClient"]:
    """Somebody at the window of the office with this data folder. Raises OfficeGone when nobody opens.

    `patience_s`: how long an office may take to open its window.
    """
    caller = await _connected(folder / NAME, ControlClient(told or _ignored), patience_s)
    try:
        yield caller
    finally:
        caller.leave()
        await caller.gone.wait()


def _ignored(_word: Happened | Spoke | Heard) -> None:
    pass


async def _connected(path: Path, caller: "ControlClient", patience_s: float) -> "ControlClient":
    loop = asyncio.get_running_loop()
    latest = loop.time() + patience_s
    while True:
        try:
            with short_address(path) as address:
                await loop.create_unix_connection(lambda: caller, address)
                return caller
        except PermissionError as error:
            raise ComputerError(f"{path.parent} is somebody else's: ask as the user who runs the office") from error
        except (FileNotFoundError, NotADirectoryError, ConnectionRefusedError) as error:
            if loop.time() >= latest:
                raise OfficeGone(f"no office runs in {path.parent}") from error
        await asyncio.sleep(_POLL_S)


class ControlClient(asyncio.Protocol):
    """Made by `calling`. Questions may be asked at the same time."""

    def __init__(self, told: Listener) -> None:
        self._told = told
        self._incoming = FrameReader(MOST_TOLD_BYTES)
        self._decoder: msgpack.Decoder[Told] = msgpack.Decoder(Told)
        self._numbers = count(1)
        self._open: dict[int, asyncio.Future[Any]] = {}
        self.gone = asyncio.Event()
        """Set when the office is gone and everything it said has been told."""

    async def begin(self, clock: RunClock) -> None:
        """Let an office that waits begin to live, by this clock."""
        speed = clock.speed
        await self._ask(
            lambda call: Begin(call, clock.started_ns, speed.numerator, speed.denominator),
            Done,
        )

    async def misread(self, errors: Sequence[ClockError]) -> None:
        """Let an office read the time off a clock with these errors."""
        await self._ask(lambda call: SetClockErrors(call, tuple(errors)), Done)

    async def hand_in(self, on: date, reference: str, request: Request | ConfidentialRequest) -> RequestAccepted:
        """Enter this. Returns when whatever the office took in is durable; see `TakenIn.is_in`.

        The text of a `Confided` request goes no farther than the office, which seals it.
        """
        verb, payload = encode_request(request)
        return await self._ask(lambda call: HandIn(call, on.toordinal(), reference, verb, payload), RequestAccepted)

    async def ask(self, question: Question) -> Answer:
        """What the office answers from its own copy."""

        def put(call: int) -> Struct:
            match question:
                case CertificateQuery(right, on):
                    return WantCertificate(call, right, on.toordinal())
                case CertificateCheck(certificate):
                    return ShowCertificate(call, encode(certificate))
                case RightQuery(right, on):
                    return WantRight(call, right, on.toordinal())
                case ContentsQuery(entered_by, reference):
                    return WantContents(call, entered_by, reference)
                case ContentsCheck(shown):
                    return ShowContents(call, encode(shown))

        said = await self._ask(put, Answered)
        return Answer(
            said.reason,
            certificate_of(said.certificate) if said.certificate else None,
            said.newest_entry,
            decode(said.disclosed, Disclosure) if said.disclosed else None,
        )

    async def read(self, right: RightId, on: date) -> RightTold:
        """What the office's copy of the ledger says of a right on a legal date."""
        return await self._ask(lambda call: ReadRight(call, right, on.toordinal()), RightTold)

    async def take_key(self, secret: Secret, role: KeyRole = KeyRole.EVENT) -> None:
        """Let the office hold a further key."""
        await self._ask(lambda call: TakeKey(call, secret.expose(), role.value), Done)

    async def key_of(self, office: OfficeId, role: KeyRole = KeyRole.EVENT) -> KeyTold:
        """The newest key of an office, by this one's ledger."""
        return await self._ask(lambda call: WantKey(call, office, role.value), KeyTold)

    async def standing(self) -> NodeStatus:
        """How the office stands."""
        return await self._ask(StatusQuery, NodeStatus)

    async def follow(self, *, messages: bool = False) -> None:
        """Be told every event from now on, and with `messages` everything that is spoken and heard."""
        await self._ask(lambda call: Follow(call, messages), Done)

    async def show_end(self, on: date) -> tuple[Event, ...]:
        """What the office holds, as at the end of a run."""
        shown = await self._ask(lambda call: ShowEnd(call, on.toordinal()), EndShown)
        return tuple(unpacked(event) for event in shown.events)

    async def copy(self, to: Path) -> None:
        """Let it copy its store into a new file. Returns when that is durable."""
        await self._ask(lambda call: Copy(call, str(to.absolute())), Done)

    async def stop(self) -> None:
        """Ask it to end well. `gone` is set when it has."""
        await self._ask(Stop, Done)

    # ---- inside ----------------------------------------------------------------------------------

    async def _ask(self, put: Callable[[int], Struct], expected: type[Reply]) -> Reply:
        if self.gone.is_set():
            raise OfficeGone("the office is gone")
        call = next(self._numbers)
        answered: asyncio.Future[Any] = asyncio.get_running_loop().create_future()
        self._open[call] = answered
        self._outgoing.say(frame(put(call)))
        reply = await answered
        assert isinstance(reply, expected), reply
        return reply

    def leave(self) -> None:
        """Say what was still to be said, and go."""
        self._outgoing.hand_over()
        self._transport.close()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        """Somebody opened."""
        assert isinstance(transport, asyncio.Transport)
        self._transport = transport
        self._outgoing = FrameWriter(transport)

    def data_received(self, data: bytes) -> None:
        """Take in what the office says."""
        for body in self._incoming.bodies(data):
            self._take(self._decoder.decode(body))

    def connection_lost(self, exc: Exception | None) -> None:
        """Killed, or ended well: the process's exit code tells."""
        self.gone.set()
        for answered in self._open.values():
            if not answered.done():
                answered.set_exception(OfficeGone("the office was gone before it answered"))
        self._open.clear()

    def _take(self, word: Told) -> None:
        if isinstance(word, Happened | Spoke | Heard):
            self._told(word)
            return
        answered = self._open.pop(word.call, None)
        if answered is None or answered.done():
            return  # the asker has gone
        if isinstance(word, Refused):
            answered.set_exception(RequestRefused(word.reason, word.words))
        else:
            answered.set_result(word)
