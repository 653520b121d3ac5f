"""Where those outside talk to a running office on the same machine: a unix socket in its data folder.

Only the owner of the folder gets there: the folder is 0700, the socket 0600. Whoever comes may ask anything of `words`,
also several things at once, and may follow what happens. Nobody's mistake ends the office; an asker whose words cannot
be read, or who does not take what it asked for, loses its connection.

A request is answered when whatever the office took in is durable, never before.

Not here: what the office answers (`inside`), the asker's side (`caller`).
"""

import asyncio
import socket
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, date, datetime, timedelta
from fractions import Fraction
from functools import partial
from pathlib import Path
from typing import Final, Protocol, assert_never

from msgspec import MsgspecError, Struct, msgpack

from ipchain.encoding import encode
from ipchain.errors import ComputerError, EncodingError, IpchainError
from ipchain.identity.confidential import MOST_TEXT_BYTES, TextCipher
from ipchain.names import Micros, OfficeId, RightId
from ipchain.node.clock import RunClock
from ipchain.node.control_messages import (
    MOST_ASKED_BYTES,
    Answered,
    Asked,
    Begin,
    Copy,
    Done,
    EndShown,
    EntryTold,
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
    TooLong,
    WantCertificate,
    WantContents,
    WantKey,
    WantRight,
    certificate_of,
    frame,
    packed,
    short_address,
)
from ipchain.node.host import AsyncOfficeHost, Submitted
from ipchain.office.confidential_request import ConfidentialRequest, sealed
from ipchain.office.disclosure import Disclosure
from ipchain.office.office import Office
from ipchain.office.queries import (
    CertificateCheck,
    CertificateQuery,
    ContentsCheck,
    ContentsQuery,
    Question,
    RightQuery,
    answer,
)
from ipchain.office.state import Request, decode_request
from ipchain.rights.right import Right
from ipchain.trace import Event

# What the window asks of the office behind it.
#
# Not here: what is said at the window (`words`), and who answers (`inside`).


class ControlledNode(Protocol):
    """The running office, as its window sees it. Everything is asked on its own loop and answered at once."""

    @property
    def host(self) -> AsyncOfficeHost | None:
        """Its present life; None while it waits to begin."""
        ...

    @property
    def was_given_its_clock(self) -> bool:
        """True when it waited to be told to begin, and by which clock."""
        ...

    @property
    def cipher(self) -> TextCipher:
        """Who seals and opens confidential contents for it."""
        ...

    def now(self) -> Micros:
        """This moment of the run; 0 before it began."""
        ...

    def begin(self, clock: RunClock) -> bool:
        """Begin to live; False when it does already."""
        ...

    def standing(self, call: int) -> NodeStatus:
        """How it stands."""
        ...

    def show_end(self, on: date) -> tuple[Event, ...]:
        """What it holds, as at the end of a run."""
        ...

    def refuses_work(self) -> tuple[str, str] | None:
        """Why it takes in nothing new, as a code and in words; None when it does."""
        ...

    def reach(self, place: str) -> None:
        """A place at which a test may let it drop dead."""
        ...

    def reach_soon(self, place: str) -> None:
        """The same, once what was said has left."""
        ...

    def take_key(self, seed: bytes, role: str) -> bool:
        """Hold a further event key; False when it cannot."""
        ...

    def key_told(self, call: int, office: OfficeId, role: str) -> KeyTold | Refused:
        """The event key of an office, by this one's ledger."""
        ...

    def copy(self, to: Path) -> asyncio.Future[None]:
        """Copy the store into a new file; the office stands still meanwhile."""
        ...

    def stop(self) -> None:
        """End well, soon."""
        ...

    def fail(self, error: BaseException) -> None:
        """A bug of ours: end at once, loudly."""
        ...


# Days that come over the counter as numbers: read without fear of what they say, and held against the calendar.
#
# The registers' date never goes back (`rights.register`), so a real office takes in nothing from the future. What
# another one signs all the same counts as dated the day after its block's at most (`rights.calendar.latest_day`).


_FIRST_ZONE: Final = timedelta(hours=14)
"""So far ahead are the clocks of the first places on earth where a day begins."""


def nearest(day: int) -> date:
    """The date with this ordinal, or the nearest that there is."""
    return date.fromordinal(min(max(1, day), date.max.toordinal()))


def is_to_come(day: date) -> bool:
    """True when it has not begun anywhere yet."""
    return day > (datetime.now(UTC) + _FIRST_ZONE).date()


# What an office tells whoever asks for a right: the view of it, and the days in each register.
#
# Not here: who may ask (`window`), and how it is shown (`ipchain.cli.showing`).


def right_told(call: int, office: Office, name: RightId, asked: date) -> RightTold:
    """The right by the office's own copy, on the day asked for or on the registers' own, whichever is later."""
    on = max(asked, office.registers.today)
    right, view = office.registers.right(name), office.view(name, on)
    entries = () if right is None else tuple(_entry(right, part.office, on) for part in right.parts)
    return RightTold(call, office.height, on, view, entries)


def _entry(right: Right, office: OfficeId, on: date) -> EntryTold:
    part = right.part(office, on)
    assert part is not None
    return EntryTold(
        office, part.state.value, part.stays[-1].since, part.filed_on, part.opposable_until, part.expires_on
    )


NAME: Final = "window"
"""The socket in the data folder."""

MOST_BEHIND_BYTES: Final = 256 * 1024 * 1024
"""So much may wait for one asker who does not read; then the connection ends."""


class ControlServer:
    """Open it when the office can answer; close it last."""

    def __init__(self, inside: ControlledNode, folder: Path) -> None:
        self._inside = inside
        self._path = folder / NAME
        self._server: asyncio.Server | None = None
        self._askers: set[_Asker] = set()
        self._decoder: msgpack.Decoder[Asked] = msgpack.Decoder(Asked)

    async def open(self) -> None:
        """Listen. The folder is locked, so a socket that lies there is left over. Raises ComputerError."""
        listening = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
        try:
            self._path.unlink(missing_ok=True)
            with short_address(self._path) as address:
                listening.bind(address)
            # Before anybody can connect: nobody listens yet.
            self._path.chmod(0o600)
            loop = asyncio.get_running_loop()
            self._server = await loop.create_unix_server(self._asker, sock=listening)
        except OSError as error:
            listening.close()
            raise ComputerError(f"cannot open the window {self._path}: {error.strerror or error}") from error

    async def close(self) -> None:
        """Let everybody read what they were told, then end. The next start takes the socket away."""
        if self._server is None:
            return
        self._server.close()
        for asker in tuple(self._askers):
            asker.bid_farewell()
        with suppress(TimeoutError):
            async with asyncio.timeout(_FAREWELL_S):
                await asyncio.gather(*(asker.gone.wait() for asker in tuple(self._askers)))
        for asker in tuple(self._askers):
            asker.drop()
        self._path.unlink(missing_ok=True)

    # ---- what followers are told -----------------------------------------------------------------

    def happened(self, at: Micros, event: Event) -> None:
        """Tell an event to everybody who follows."""
        followers = [asker for asker in self._askers if asker.follows]
        if followers:
            told = frame(Happened(at, packed(event)))
            for asker in followers:
                asker.write(told)

    def carried(self, word: Spoke | Heard) -> None:
        """Tell a message that left or came to everybody who follows messages."""
        followers = [asker for asker in self._askers if asker.follows_messages]
        if followers:
            told = frame(word)
            for asker in followers:
                asker.write(told)

    # ---- who asks --------------------------------------------------------------------------------

    def _asker(self) -> "_Asker":
        return _Asker(self._heed, self._inside.fail, self._askers)

    def _heed(self, asker: "_Asker", body: bytes) -> None:
        """One question. Raises MsgspecError when it is none."""
        asked = self._decoder.decode(body)
        inside = self._inside
        match asked:
            case Begin(call, started_ns, numerator, denominator):
                if numerator < 1 or denominator < 1:
                    asker.tell(Refused(call, "speed", "a speed is above nothing; write 1 and 1 for real time"))
                elif inside.begin(RunClock(started_ns, Fraction(numerator, denominator))):
                    asker.tell(Done(call))
                else:
                    asker.tell(Refused(call, "begun", "this office lives already"))
            case HandIn():
                self._hand_in(asker, asked)
            case WantCertificate(call, right, day):
                self._answer(asker, call, CertificateQuery(right, nearest(day)))
            case ShowCertificate(call, raw):
                self._answer(asker, call, CertificateCheck(certificate_of(raw)))
            case WantRight(call, right, day):
                self._answer(asker, call, RightQuery(right, nearest(day)))
            case ReadRight(call, right, day):
                if inside.host is None:
                    asker.tell(_not_begun(call))
                else:
                    asker.tell(right_told(call, inside.host.office, right, nearest(day)))
            case WantContents(call, entered_by, reference):
                self._answer(asker, call, ContentsQuery(entered_by, reference))
            case ShowContents(call, raw):
                self._answer(asker, call, ContentsCheck(msgpack.decode(raw, type=Disclosure)))
            case StatusQuery(call):
                asker.tell(inside.standing(call))
            case Follow(call, messages):
                asker.tell(Done(call))
                asker.follows, asker.follows_messages = True, messages
            case ShowEnd(call, day):
                if inside.host is None:
                    asker.tell(_not_begun(call))
                else:
                    shown = inside.show_end(nearest(day))
                    asker.tell(EndShown(call, tuple(packed(event) for event in shown)))
            case SetClockErrors(call, errors):
                if inside.host is None or not inside.was_given_its_clock:
                    asker.tell(Refused(call, "clock", "this office reads the time off its own computer"))
                else:
                    inside.host.set_clock(inside.now(), errors)
                    asker.tell(Done(call))
            case TakeKey(call, seed, role):
                if inside.take_key(seed, role):
                    asker.tell(Done(call))
                else:
                    asker.tell(Refused(call, "key", "this office cannot take a key"))
            case WantKey(call, office, role):
                asker.tell(inside.key_told(call, office, role))
            case Copy(call, path):
                inside.copy(Path(path)).add_done_callback(partial(self._copied, asker, call))
            case Stop(call):
                asker.tell(Done(call))
                inside.stop()
            case _:
                assert_never(asked)

    def _hand_in(self, asker: "_Asker", asked: HandIn) -> None:
        host, call = self._inside.host, asked.call
        if host is None:
            asker.tell(_not_begun(call))
            return
        refusal = self._inside.refuses_work()
        if refusal is not None:
            asker.tell(Refused(call, *refusal))
            return
        try:
            asked_for = decode_request(asked.verb, asked.payload)
            on = date.fromordinal(asked.legal_day)
            request = (
                self._sealed(asked_for, asked.reference) if isinstance(asked_for, ConfidentialRequest) else asked_for
            )
        except (EncodingError, ValueError, OverflowError) as error:
            asker.tell(Refused(call, "request", f"this is no request: {error}"))
            return

        if is_to_come(on) and not self._inside.was_given_its_clock:
            asker.tell(Refused(call, "date", f"{on} has not begun yet"))
            return
        was_in = host.office.knows(asked.reference)

        def told(at: Micros) -> None:
            self._inside.reach("before-answer")
            asker.tell(RequestAccepted(call, at, host.office.knows(asked.reference), was_in))
            self._inside.reach_soon("after-answer")

        host.hand_in(Submitted(asked.legal_day, asked.reference, request), told)

    def _sealed(self, asked: ConfidentialRequest, reference: str) -> Request:
        """The request with its text sealed. Raises EncodingError where that cannot be done."""
        cipher = self._inside.cipher
        if strangers := sorted(set(asked.readers) - set(cipher.readers)):
            raise EncodingError(f"{strangers[0]} has no key for confidential contents")
        if len(asked.text.encode()) > MOST_TEXT_BYTES:
            raise EncodingError(f"a confidential text has at most {MOST_TEXT_BYTES:,} bytes")
        return sealed(asked, reference, cipher)

    def _copied(self, asker: "_Asker", call: int, copied: asyncio.Future[None]) -> None:
        error = copied.exception()
        if error is None or isinstance(error, IpchainError):
            asker.tell(Done(call) if error is None else Refused(call, "copy", str(error)))
        else:
            self._inside.fail(error)

    def _answer(self, asker: "_Asker", call: int, question: Question) -> None:
        """From the office's own copy, at once."""
        host = self._inside.host
        if host is None:
            asker.tell(_not_begun(call))
            return
        reply = answer(host.office, self._inside.cipher, question)
        certificate, disclosed = (b"" if one is None else encode(one) for one in (reply.certificate, reply.disclosed))
        asker.tell(Answered(call, self._inside.now(), reply.reason, certificate, reply.newest_entry, disclosed))


def _not_begun(call: int) -> Refused:
    return Refused(call, "waits", "this office waits to begin")


_FAREWELL_S: Final = 5


class _Asker(asyncio.Protocol):
    """One connection."""

    def __init__(
        self,
        heed: Callable[["_Asker", bytes], None],
        fail: Callable[[BaseException], None],
        askers: "set[_Asker]",
    ) -> None:
        self._heed = heed
        self._fail = fail
        self._askers = askers
        self._transport: asyncio.Transport | None = None
        self._incoming = FrameReader(MOST_ASKED_BYTES)
        self.follows = False
        self.follows_messages = False
        self.gone = asyncio.Event()

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        assert isinstance(transport, asyncio.Transport)
        self._transport = transport
        self._outgoing = FrameWriter(transport)
        self._askers.add(self)

    def connection_lost(self, exc: Exception | None) -> None:
        self._transport = None
        self._askers.discard(self)
        self.gone.set()

    def data_received(self, data: bytes) -> None:
        try:
            for body in self._incoming.bodies(data):
                if self._transport is None:
                    return
                self._heed(self, body)
        except TooLong as error:
            self._end("too-long", str(error))
        except (MsgspecError, UnicodeDecodeError, RecursionError) as error:
            self._end("unreadable", f"this is no question: {error}")
        except Exception as error:  # noqa: BLE001 - whatever else it is, it is our bug
            self._fail(error)

    def tell(self, word: Struct) -> None:
        self.write(frame(word))

    def write(self, told: bytes) -> None:
        if self._transport is None:
            return
        if self._transport.get_write_buffer_size() > MOST_BEHIND_BYTES:
            self.drop()
            return
        self._outgoing.say(told)

    def bid_farewell(self) -> None:
        if self._transport is not None:
            self._outgoing.hand_over()
            self._transport.close()

    def drop(self) -> None:
        if self._transport is not None:
            self._transport.abort()

    def _end(self, reason: str, words: str) -> None:
        self.tell(Refused(0, reason, words))
        self.bid_farewell()
