"""The control socket of a running office: a Unix socket in its data folder.

Only the owner can connect: the folder has mode 0700, the socket 0600. A client may send several requests at once and
subscribe to events. A client's mistake never stops the office (`control_connections`).

A request is acknowledged only after it is on disk.
"""

import asyncio
import socket
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, date, datetime, timedelta
from fractions import Fraction
from functools import partial
from itertools import islice
from pathlib import Path
from typing import Final, Protocol, assert_never

from msgspec import msgpack

from ipchain.encoding import encode
from ipchain.errors import ComputerError, EncodingError
from ipchain.identity.confidential import MOST_TEXT_BYTES, TextCipher
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import Micros, OfficeId, RightId
from ipchain.node.clock import RunClock
from ipchain.node.control_connections import Client, Clients, Owner
from ipchain.node.control_messages import (
    Answered,
    Asked,
    Begin,
    Copy,
    Done,
    EndShown,
    FileTold,
    Follow,
    HandIn,
    Happened,
    Heard,
    KeepContents,
    KeyTold,
    LawQuery,
    LawStatus,
    MembersQuery,
    MembersTold,
    NodeStatus,
    ReadBlocks,
    ReadExtracts,
    ReadFiling,
    ReadRegister,
    ReadRight,
    ReadRights,
    Refused,
    RegisterPage,
    RelayEntry,
    RequestAccepted,
    SetClockErrors,
    SetKeys,
    SetSchema,
    ShowCertificate,
    ShowContents,
    ShowEnd,
    Spoke,
    StatusQuery,
    Stop,
    TakeKey,
    WantCertificate,
    WantCertificateFile,
    WantContents,
    WantKey,
    WantKeysFile,
    WantProof,
    WantRight,
    certificate_of,
    frame,
    packed,
    short_address,
)
from ipchain.node.control_readings import Readings, nearest
from ipchain.node.deposit_checks import DepositChecks
from ipchain.node.endorsing import Endorsing
from ipchain.node.host import AsyncOfficeHost, Submitted
from ipchain.node.listening import ACCEPTS_A_TURN, let_many_wait, stop_listening
from ipchain.node.storage.errors import StorageStopped
from ipchain.office.confidential_request import ConfidentialRequest, DepositRequest, sealed
from ipchain.office.disclosure import BEHIND, Disclosure
from ipchain.office.endorsements import NOT_ENDORSED, Endorsed
from ipchain.office.messages import Relay
from ipchain.office.office import Office
from ipchain.office.queries import (
    Answer,
    CertificateCheck,
    CertificateQuery,
    ContentsCheck,
    ContentsQuery,
    Question,
    RightQuery,
    answer,
)
from ipchain.office.state import Request, as_endorsed, decode_request, encode_request, is_entry_of, with_endorsements
from ipchain.trace import AdmissionRefused, Event


class ControlledNode(Owner, Protocol):
    """What the control server needs from the node. No method blocks."""

    @property
    def me(self) -> OfficeId:
        """The code of the office."""
        ...

    @property
    def host(self) -> AsyncOfficeHost | None:
        """The host of the office; None before it begins."""
        ...

    @property
    def was_given_its_clock(self) -> bool:
        """True in a live run, where `Begin` supplies the clock."""
        ...

    @property
    def cipher(self) -> TextCipher:
        """The cipher for confidential texts."""
        ...

    @property
    def endorsing(self) -> Endorsing:
        """Gathers the signatures of other offices."""
        ...

    @property
    def deposits(self) -> DepositChecks:
        """Knows which deposits need repair."""
        ...

    @property
    def is_catching_up(self) -> bool:
        """True until the office has the blocks that its peers had when it started."""
        ...

    def now(self) -> Micros:
        """The current time of the run; 0 before it begins."""
        ...

    def begin(self, clock: RunClock) -> bool:
        """Start the office. False if it has already started."""
        ...

    def standing(self, call: int) -> NodeStatus:
        """The current status."""
        ...

    def certificate_file(self, right: RightId, on: date, goods: str) -> bytes:
        """A certificate with the office's extract; empty without such an entry, or a key."""
        ...

    def keys_file(self) -> bytes:
        """The members and public keys that the office knows."""
        ...

    def show_end(self, on: date) -> tuple[Event, ...]:
        """The events that describe the office's state at the end of a run."""
        ...

    def refuses_work(self) -> tuple[str, str] | None:
        """Why requests are refused now, as a code and a message; None if they are accepted."""
        ...

    def reach(self, place: str) -> None:
        """Pass a failpoint."""
        ...

    def reach_soon(self, place: str) -> None:
        """Pass a failpoint after pending output has been sent."""
        ...

    def take_key(self, seed: bytes, role: str) -> bool:
        """Add a secret key. False if keys cannot change."""
        ...

    def set_keys(self, role: str, changes: Sequence[bytes]) -> bool:
        """Play a scenario's changes of keys. False outside a live run that changes keys."""
        ...

    def set_schema(self, version: int) -> bool:
        """Play a scenario's upgrade. False if the office has already stopped for a schema, or outside a live run."""
        ...

    def law_status(self, call: int) -> LawStatus:
        """The law of the ledger."""
        ...

    def members_told(self, call: int) -> MembersTold:
        """The members, as the office sees them."""
        ...

    def key_told(self, call: int, office: OfficeId, role: str) -> KeyTold | Refused:
        """The event key of an office, by this one's ledger."""
        ...

    def copy(self, to: Path) -> asyncio.Future[None]:
        """Back up the store to a new file; writes wait meanwhile."""
        ...

    def stop(self) -> None:
        """Stop cleanly."""
        ...


_FIRST_ZONE: Final = timedelta(hours=14)
"""The offset of the earliest time zone."""


def is_to_come(day: date) -> bool:
    """True if the day has not begun in any time zone. Such dates are refused: the registers' date never goes back."""
    return day > (datetime.now(UTC) + _FIRST_ZONE).date()


NAME: Final = "window"
"""The socket in the data folder."""

PAGE_EXTRACTS: Final = 500

MOST_POSTPONED: Final = 10_000
"""Requests that wait while the office catches up."""


class ControlServer:
    """Open it when the office can answer; close it last."""

    def __init__(self, node: ControlledNode, folder: Path) -> None:
        self._node = node
        self._path = folder / NAME
        self._server: asyncio.Server | None = None
        self._clients = Clients(self._handle, node)
        self._postponed: list[tuple[Client, HandIn]] = []
        self._repeats: dict[str, list[tuple[Client, HandIn]]] = {}
        """For each new reference that is submitted and not answered yet, the later requests with it."""
        self._not_admitted = ""
        self._readings = Readings()
        self._decoder: msgpack.Decoder[Asked] = msgpack.Decoder(Asked)

    async def open(self) -> None:
        """Listen. The folder is locked, so a socket that lies there is left over. Raises ComputerError."""
        listening = socket.socket(socket.AF_UNIX, socket.SOCK_STREAM)
        try:
            self._path.unlink(missing_ok=True)
            with short_address(self._path) as address:
                listening.bind(address)
            # Before `listen`, so that no client can connect earlier.
            self._path.chmod(0o600)
            loop = asyncio.get_running_loop()
            self._server = await loop.create_unix_server(
                partial(Client, self._clients), sock=listening, backlog=ACCEPTS_A_TURN
            )
            let_many_wait(self._server)
        except OSError as error:
            listening.close()
            raise ComputerError(f"cannot open the control socket {self._path}: {error.strerror or error}") from error

    async def close(self) -> None:
        """Let clients read their pending replies, then close the socket."""
        if self._server is None:
            return
        stop_listening(self._server)
        for _turn in range(3):  # until a client that was just accepted is among them
            for client in tuple(self._clients.connected):
                client.close()
            await asyncio.sleep(0)
        with suppress(TimeoutError):
            async with asyncio.timeout(_CLOSE_TIMEOUT_S):
                await asyncio.gather(*(client.gone.wait() for client in tuple(self._clients.connected)))
        for client in tuple(self._clients.connected):
            client.drop()
        self._path.unlink(missing_ok=True)

    # ---- what followers are told -----------------------------------------------------------------

    def publish_event(self, at: Micros, event: Event) -> None:
        """Send an event to all subscribers, and answer those who wait for it."""
        if type(event) is AdmissionRefused:
            self._not_admitted = event.reason  # the answer to a refused request follows its event directly
        self._readings.notice(event)
        followers = [client for client in self._clients.connected if client.follows]
        if followers:
            told = frame(Happened(at, packed(event)))
            for client in followers:
                client.write(told)

    def publish_message(self, message: Spoke | Heard) -> None:
        """Report a sent or received message to the subscribers of messages."""
        followers = [client for client in self._clients.connected if client.follows_messages]
        if followers:
            told = frame(message)
            for client in followers:
                client.write(told)

    # ---- who asks --------------------------------------------------------------------------------

    def _handle(self, client: Client, body: bytes) -> None:
        """Handle one request. Raises MsgspecError if it cannot be decoded."""
        asked = self._decoder.decode(body)
        node = self._node
        match asked:
            case Begin(call, started_ns, numerator, denominator):
                if numerator < 1 or denominator < 1:
                    client.reply(Refused(call, "speed", "the speed must be positive; write 1 and 1 for real time"))
                elif node.begin(RunClock(started_ns, Fraction(numerator, denominator))):
                    client.reply(Done(call))
                else:
                    client.reply(Refused(call, "begun", "this office has already begun"))
            case HandIn():
                self._hand_in(client, asked)
            case WantCertificate(call, right, day, goods):
                self._answer(client, call, CertificateQuery(right, nearest(day), goods))
            case ShowCertificate(call, raw, day, name):
                self._answer(client, call, CertificateCheck(certificate_of(raw), nearest(day) if day else None, name))
            case WantCertificateFile(call, right, day, goods):
                client.reply(
                    _not_begun(call)
                    if node.host is None
                    else FileTold(call, node.certificate_file(right, nearest(day), goods))
                )
            case WantKeysFile(call):
                client.reply(_not_begun(call) if node.host is None else FileTold(call, node.keys_file()))
            case WantRight(call, right, day):
                self._answer(client, call, RightQuery(right, nearest(day)))
            case ReadRight() | ReadFiling() | ReadBlocks() | ReadRights() | ReadExtracts():
                if node.host is None:
                    client.reply(_not_begun(asked.call))
                elif isinstance(asked, ReadFiling) and self._may_have_forgotten(node.host.office, asked.reference):
                    client.reply(Refused(asked.call, "behind", "this office may lack its own entries; ask again later"))
                else:
                    self._readings.answer(node.me, node.host, asked, client.reply)
            case MembersQuery(call):
                client.reply(node.members_told(call))
            case ReadRegister():
                self._read_register(client, asked)
            case WantContents(call, entered_by, reference, code):
                self._answer(client, call, ContentsQuery(entered_by, reference, code))
            case ShowContents(call, raw, keep, code):
                self._answer(client, call, ContentsCheck(msgpack.decode(raw, type=Disclosure), keep, code))
            case KeepContents(call) if node.is_catching_up:
                client.reply(Refused(call, "behind", "it is catching up; repeat this once it has the whole ledger"))
            case KeepContents(call, key, held):
                try:
                    node.deposits.restore(key, held)
                    client.reply(Done(call))
                except OSError as error:
                    client.reply(Refused(call, "disk", f"the contents cannot be stored: {error.strerror or error}"))
            case WantProof(call, question):
                self._answer(client, call, question)
            case StatusQuery(call):
                client.reply(node.standing(call))
            case Follow(call, messages):
                client.reply(Done(call))
                client.follows, client.follows_messages = True, messages
            case ShowEnd(call, day):
                if node.host is None:
                    client.reply(_not_begun(call))
                else:
                    shown = node.show_end(nearest(day))
                    client.reply(EndShown(call, tuple(packed(event) for event in shown)))
            case SetClockErrors(call, errors):
                if node.host is None or not node.was_given_its_clock:
                    client.reply(Refused(call, "clock", "this office reads the time off its own computer"))
                else:
                    node.host.set_clock(node.now(), errors)
                    client.reply(Done(call))
            case TakeKey(call, seed, role):
                if node.take_key(seed, role):
                    client.reply(Done(call))
                else:
                    client.reply(Refused(call, "key", "this office cannot take a key"))
            case SetKeys(call, role, changes):
                is_set = node.set_keys(role, changes)
                client.reply(Done(call) if is_set else Refused(call, "key", "only a live run sets an office's keys"))
            case SetSchema(call, version):
                client.reply(Done(call) if node.set_schema(version) else Refused(call, "schema", "start it anew"))
            case RelayEntry(call, body, signature):
                if node.host is None or not node.was_given_its_clock:
                    client.reply(Refused(call, "entry", "this office takes entries from its peers only"))
                else:
                    node.host.hear(node.me, Relay((SignedTransaction(body, signature),)))
                    client.reply(Done(call))
            case LawQuery(call):
                client.reply(node.law_status(call))
            case WantKey(call, office, role):
                client.reply(node.key_told(call, office, role))
            case Copy(call, path):
                node.copy(Path(path)).add_done_callback(partial(self._copied, client, call))
            case Stop(call):
                client.reply(Done(call))
                node.stop()
            case _:
                assert_never(asked)

    def _may_have_forgotten(self, office: Office, reference: str) -> bool:
        return not office.knows(reference) and (self._node.is_catching_up or not self._node.standing(0).may_vote)

    def submit_postponed(self) -> None:
        """Submit the waiting requests, if the office has caught up and so knows all used references."""
        if self._postponed and not self._node.is_catching_up:
            postponed, self._postponed = self._postponed, []
            for client, request in postponed:
                self._hand_in(client, request)

    def _hand_in(self, client: Client, asked: HandIn) -> None:
        host, call = self._node.host, asked.call
        if host is None:
            client.reply(_not_begun(call))
            return
        refusal = self._node.refuses_work()
        if refusal is not None:
            client.reply(Refused(call, *refusal))
            return
        if len(self._postponed) >= MOST_POSTPONED:
            client.reply(Refused(call, "overloaded", "too many requests wait for this office to catch up; try later"))
            return
        if self._postponed or self._node.is_catching_up:
            self._postponed.append((client, asked))
            return
        if asked.reference in self._repeats:
            # The office does not know the reference until it has handled the first request.
            self._repeats[asked.reference].append((client, asked))
            return
        try:
            asked_for = decode_request(asked.verb, asked.payload)
            on, was_in = date.fromordinal(asked.legal_day), host.office.knows(asked.reference)
            if is_to_come(on) and not self._node.was_given_its_clock:
                client.reply(Refused(call, "date", f"{on} has not begun yet"))
                return
            if not (was_in or self._node.was_given_its_clock) and self._gathers(client, asked, asked_for):
                return
            request = (
                self._sealed(asked_for, asked.reference, host.office)
                if isinstance(asked_for, ConfidentialRequest)
                else asked_for
            )
        except (EncodingError, ValueError, OverflowError) as error:
            client.reply(Refused(call, "request", f"this is no request: {error}"))
            return
        except OSError as error:
            client.reply(Refused(call, "disk", f"the contents cannot be stored: {error.strerror or error}"))
            return

        def told(at: Micros) -> None:
            self._node.reach("before-answer")
            is_in, outcome = host.office.knows(asked.reference), host.office.outcome(asked.reference)
            if not is_in and isinstance(asked_for, DepositRequest):
                self._node.cipher.vault.pop((self._node.me, asked.reference), None)
            entry = host.office.filed(asked.reference)
            is_other = entry is not None and not is_entry_of(asked_for, entry.body)
            refusal, height = (outcome or "") if is_in else self._not_admitted, entry.height if entry else 0
            client.reply(
                RequestAccepted(call, at, is_in, was_in or is_other, outcome is None, refusal, is_other, height)
            )
            self._node.reach_soon("after-answer")
            for waiting in () if was_in else self._repeats.pop(asked.reference):
                self._hand_in(*waiting)

        if not was_in:
            self._repeats[asked.reference] = []
        host.submit(Submitted(asked.legal_day, asked.reference, request), told)

    def _gathers(self, client: Client, asked: HandIn, request: Request | ConfidentialRequest) -> bool:
        """True if the request waits for endorsements. It is handed in again when it has them."""

        def done(result: Endorsed | str) -> None:
            if isinstance(result, str):
                client.reply(Refused(asked.call, NOT_ENDORSED, result))
            else:
                verb, payload = encode_request(with_endorsements(request, result))
                self._hand_in(client, HandIn(asked.call, asked.legal_day, asked.reference, verb, payload))

        endorsing, seen = self._node.endorsing, as_endorsed(request)
        if is_needed := endorsing.is_needed(asked.reference, seen):
            endorsing.gather(asked.reference, seen, done)
        return is_needed

    def _read_register(self, client: Client, asked: ReadRegister) -> None:
        """Answer with one page, so that a large register does not keep the office from its peers."""
        if self._node.host is None:
            client.reply(_not_begun(asked.call))
            return
        if asked.is_first or client.register is None:
            registers = self._node.host.office.registers
            on = max(nearest(asked.legal_day), registers.today)
            client.register = on, registers.extracts((self._node.me,), on)
        on, extracts = client.register
        client.reply(RegisterPage(asked.call, on, tuple(islice(extracts, PAGE_EXTRACTS))))

    def _sealed(self, asked: ConfidentialRequest, reference: str, office: Office) -> Request:
        """The request with its text sealed. Raises EncodingError where that cannot be done."""
        cipher = self._node.cipher
        abroad = office.registers.neighbours.laws if isinstance(asked, DepositRequest) else ()
        if strangers := sorted(set(asked.readers).difference(cipher.readers, abroad)):
            raise EncodingError(f"{strangers[0]} has no key for confidential contents")
        if len(asked.text.encode()) > MOST_TEXT_BYTES:
            raise EncodingError(f"a confidential text has at most {MOST_TEXT_BYTES:,} bytes")
        return sealed(asked, reference, cipher, is_new=not office.knows(reference))

    def _copied(self, client: Client, call: int, copied: asyncio.Future[None]) -> None:
        error = copied.exception()
        if isinstance(error, StorageStopped):
            self._node.fail(error)
        else:
            client.reply(Done(call) if error is None else Refused(call, "copy", str(error)))

    def _answer(self, client: Client, call: int, question: Question) -> None:
        """Answer a query from the office's own copy of the ledger."""
        host = self._node.host
        if host is None:
            client.reply(_not_begun(call))
            return
        try:
            reply = answer(host.office, self._node.cipher, question)
        except OSError as error:
            client.reply(Refused(call, "disk", f"the contents cannot be read or stored: {error.strerror or error}"))
            return
        if reply.deposit:
            self._node.deposits.check(reply.deposit.key)
        if isinstance(question, ContentsCheck) and question.keep and not reply.reason:
            kept = question.shown.entry.content
            reply = reply if self._node.deposits.check((kept.office, kept.reference)) else Answer("wrong-code")
        if reply.disclosed and reply.deposit:
            status = self._node.standing(call)
            if self._node.is_catching_up or not (status.may_vote and status.is_heard):
                reply = Answer(BEHIND, deposit=reply.deposit)
        certificate, disclosed = (b"" if one is None else encode(one) for one in (reply.certificate, reply.disclosed))
        client.reply(
            Answered(
                call,
                self._node.now(),
                reply.reason,
                certificate,
                reply.newest_entry,
                disclosed,
                reply.link,
                reply.proof,
                reply.voucher,
                reply.deposit,
            )
        )


def _not_begun(call: int) -> Refused:
    return Refused(call, "waits", "this office waits to begin")


_CLOSE_TIMEOUT_S: Final = 5
