"""Measures what a message and a record cost a real office on this computer.

A scenario takes these measurements as `costs`, and as `network: {disk: ..., handling: ...}`. Each is a median, because
load makes some rounds slow.

Not here: comparing simulated and live runs (`simulator.calibration`).
"""

import asyncio
import hashlib
import time
from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from itertools import count
from pathlib import Path
from statistics import median_low
from typing import Final, Literal

from ipchain.consensus.core import Message
from ipchain.consensus.raft.messages import AppendAccepted
from ipchain.errors import invariant
from ipchain.foundation.encoding import encode, size_bytes
from ipchain.foundation.names import MINUTE, Micros, OfficeId, PartyId, RightId
from ipchain.identity.keys import Ed25519Signer, Ed25519Verifier, derive_simulated_seed
from ipchain.identity.roster import Member, Membership
from ipchain.ledger.transaction import SignedTransaction, Transaction, sign
from ipchain.node.broker.server import running_broker
from ipchain.node.mqtt.connection import BrokerLogin, create_mqtt_client
from ipchain.node.storage.opening import create_store, open_store
from ipchain.node.wire.members import Consortium, EpochMembers
from ipchain.node.wire.opener import FrameOpener
from ipchain.node.wire.reasons import WireError
from ipchain.node.wire.sealing import FrameSealer
from ipchain.office.messages import Relay
from ipchain.office.recovery.record_chain import StoreIdentity
from ipchain.office.recovery.record_kinds import StoredRecord
from ipchain.rights.actions import Register, encode_action
from ipchain.rights.register import Registers
from ipchain.scenario.data.offices import load_profile
from ipchain.scenario.sections.costs import Picos, Prices

Nanos = int

ROUNDS: Final = 200
RECORD_BYTES: Final = 300
"""About as long as an entry of a register."""

_RELAYED: Final = 50
"""Entries in the large message that shows what a byte costs."""

_NETWORK: Final = "calibration"
_SENDER, _RECEIVER = OfficeId("QM"), OfficeId("QN")


@dataclass(frozen=True, slots=True)
class MeasuredCosts:
    """Median costs, in nanoseconds. `broker` names the program that carried messages, or is empty where none did.

    `seal_ns` covers encoding and signing one vote, `open_ns` verifying and decoding it. `hop_ns` is its latency through
    the broker and both clients; `sync_ns` is one record made durable with its witness. `seal_byte_ps` and
    `open_byte_ps` are what each byte of a larger message adds, in picoseconds. `execute_ns` is one filing.
    """

    sign_ns: Nanos
    verify_ns: Nanos
    hash_ns: Nanos
    encode_ns: Nanos
    seal_ns: Nanos
    open_ns: Nanos
    sync_ns: Nanos
    hop_ns: Nanos
    broker: str
    execute_ns: Nanos = 0
    seal_byte_ps: Picos = 0
    open_byte_ps: Picos = 0

    @property
    def prices(self) -> Prices:
        """The value for a scenario's `costs`. Every message travels in a frame, which a broadcast signs only once."""
        per_message_ns = {"send": self.seal_ns, "receive": self.open_ns, "sign": self.sign_ns, "verify": self.verify_ns}
        return {
            **{key: 1000 * cost_ns for key, cost_ns in {**per_message_ns, "execute": self.execute_ns}.items()},
            "send_byte": self.seal_byte_ps,
            "receive_byte": self.open_byte_ps,
        }

    @property
    def disk_us(self) -> Micros:
        """The value for a scenario's `network.disk`."""
        return round(self.sync_ns / 1000)

    def compute_handling_us(self, transport: Literal["memory", "mqtt"]) -> Micros:
        """Return the value for `network.handling`. Within one process, messages are neither signed nor transmitted."""
        return round((self.seal_ns + self.hop_ns + self.open_ns) / 1000) if transport == "mqtt" else 0


def measure_costs(folder: Path) -> MeasuredCosts:
    """Measure all costs, which takes a few seconds. `folder` must be empty and on the disk to be measured.

    Raises BrokerProblem and the store's errors.
    """
    signer, peer_signer = (
        Ed25519Signer(office, _NETWORK, derive_simulated_seed(0, office)) for office in (_SENDER, _RECEIVER)
    )
    verifier = Ed25519Verifier(_NETWORK, {_SENDER: signer.public_key, _RECEIVER: peer_signer.public_key})
    statement = bytes(RECORD_BYTES)
    signature = signer.sign("frame", statement)
    vote = AppendAccepted(term=3, match=1_000)
    consortium = Consortium(
        _NETWORK, "raft", 1, {1: EpochMembers(Membership((Member(_SENDER), Member(_RECEIVER))), verifier)}
    )
    filings = [_build_filing(number, signer) for number in range(1, max(ROUNDS, _RELAYED) + 1)]
    large = Relay(tuple(filings[:_RELAYED]))
    extra_bytes = size_bytes(large) - size_bytes(vote)
    seal_ns, open_ns = _time_frame(vote, consortium, signer)
    large_seal_ns, large_open_ns = _time_frame(large, consortium, signer)
    broker, hop_ns = _time_hop(folder / "broker")
    return MeasuredCosts(
        sign_ns=_time_median(lambda: signer.sign("frame", statement)),
        verify_ns=_time_median(lambda: verifier.verify(_SENDER, "frame", statement, signature)),
        hash_ns=_time_median(lambda: hashlib.sha256(statement).digest()),
        encode_ns=_time_median(lambda: encode(vote)),
        seal_ns=seal_ns,
        open_ns=open_ns,
        sync_ns=_time_sync(folder / "store", signer),
        hop_ns=hop_ns,
        broker=broker,
        execute_ns=_time_execution(filings),
        seal_byte_ps=max(1, 1000 * (large_seal_ns - seal_ns) // extra_bytes),
        open_byte_ps=max(1, 1000 * (large_open_ns - open_ns) // extra_bytes),
    )


def _time_frame(message: Message, consortium: Consortium, signer: Ed25519Signer) -> tuple[Nanos, Nanos]:
    """Measure the times to seal and to open a frame with this message."""
    sealer, opener = FrameSealer(consortium, signer, instance=1), FrameOpener(consortium, _RECEIVER, instance=1)
    frames: list[bytes] = []
    seal_ns = _time_median(lambda: frames.append(sealer.seal(message, _RECEIVER)))
    # The arrival times are far apart, so that no rate limit applies.
    arrivals = zip(frames, count(0, MINUTE))

    def open_next() -> None:
        result = opener.open(_SENDER, *next(arrivals))
        invariant(not isinstance(result, WireError), "costs.own-frames-open", found=result)

    return seal_ns, _time_median(open_next)


def _build_filing(number: int, signer: Ed25519Signer) -> SignedTransaction:
    name = f"mark-{number}"
    act = Register(RightId(name), "trade-mark", PartyId("applicant"), "", (), (), "", (), RightId(""))
    return sign(Transaction(_SENDER, number, date(2026, 1, 1).toordinal(), name, *encode_action(act)), signer)


def _time_execution(filings: list[SignedTransaction]) -> Nanos:
    registers = Registers({_SENDER: load_profile("EM").legal})
    entries = enumerate(filings)

    def execute() -> None:
        receipt = registers.execute(1, *next(entries))
        invariant(not receipt.reason, "costs.own-filings-count", reason=receipt.reason)

    return _time_median(execute)


def _time_median(operation: Callable[[], object]) -> Nanos:
    durations_ns: list[Nanos] = []
    for _ in range(ROUNDS):
        started_ns = time.perf_counter_ns()
        operation()
        durations_ns.append(time.perf_counter_ns() - started_ns)
    return median_low(durations_ns)


def _time_sync(folder: Path, signer: Ed25519Signer) -> Nanos:
    """Measure the time to write one record to a real store without group commit, as an idle office does."""
    identity = StoreIdentity(_NETWORK, _SENDER, signer.public_key)
    create_store(folder, identity)
    store = open_store(folder, identity).store
    try:
        return _time_median(lambda: store.append((StoredRecord("safety", bytes(RECORD_BYTES)),)))
    finally:
        store.close()


def _time_hop(folder: Path) -> tuple[str, Nanos]:
    with running_broker(folder, _NETWORK, (_SENDER, _RECEIVER)) as broker:
        return broker.program.make.value, asyncio.run(_time_round_trip(BrokerLogin(broker.address)))


async def _time_round_trip(login: BrokerLogin) -> Nanos:
    """Measure the time from a client through the broker and back to it, one message at a time."""
    topic = f"{_NETWORK}/to/{_SENDER}/{_SENDER}"
    returned = asyncio.Event()
    durations_ns: list[Nanos] = []
    async with create_mqtt_client(login, lambda _topic, _payload, _retained: returned.set()) as client:
        await client.subscribe(topic)
        for _ in range(ROUNDS):
            returned.clear()
            started_ns = time.perf_counter_ns()
            await client.publish(topic, bytes(RECORD_BYTES))
            await returned.wait()
            durations_ns.append(time.perf_counter_ns() - started_ns)
    return median_low(durations_ns)
