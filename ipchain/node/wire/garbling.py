"""Bit errors in simulations, judged by the real frame checks.

A simulated message has no bytes. When a fault garbles one, it is sealed into a real frame, one to eight bits are
flipped, and a real opener must reject it. It is sealed without checks, because it may come from a Byzantine office.

Not here: which messages are garbled (`scenario.driver`); live runs, whose relays change the bytes themselves.
"""

from dataclasses import replace

from ipchain.consensus.core import Message
from ipchain.errors import invariant
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.random_streams import RandomStream
from ipchain.identity.roster import Member, Membership
from ipchain.node.wire.members import Consortium, EpochMembers
from ipchain.node.wire.opener import FrameOpener
from ipchain.node.wire.reasons import WireError
from ipchain.node.wire.sealing import FrameSealer
from ipchain.scenario.completing.guarantees import has_byzantine_faults
from ipchain.scenario.driver.office_setup import build_signers_and_verifier
from ipchain.scenario.model import Scenario


class BitErrorInjector:
    """Corrupts messages in one simulated run, with a sealer and an opener for each office."""

    def __init__(self, scenario: Scenario) -> None:
        signers, verifier = build_signers_and_verifier(replace(scenario, signature_sizes=None), "ideal")
        members = Membership(tuple(Member(office) for office in signers))
        epochs = {0: EpochMembers(members, verifier)}
        consortium = Consortium(scenario.name, scenario.consensus.name, 0, epochs, has_byzantine_faults(scenario))
        self._rng = RandomStream(scenario.seed, "noise")
        self._sealers = {office: FrameSealer(consortium, signer, 1) for office, signer in signers.items()}
        self._openers = {office: FrameOpener(consortium, office, 1) for office in signers}

    def __call__(self, now: Micros, sender: OfficeId, receiver: OfficeId, message: Message) -> str:
        """Flip bits in the message's frame, and return the receiver's reason for rejecting it."""
        frame = bytearray(self._sealers[sender].seal_unchecked(message, receiver))
        for bit in self._rng.sample(range(8 * len(frame)), self._rng.between(1, 8)):
            frame[bit >> 3] ^= 1 << (bit & 7)
        opened = self._openers[receiver].open(sender, bytes(frame), now)
        refused = isinstance(opened, WireError)
        invariant(refused, "wire.changed-frame-is-refused", sender=sender, receiver=receiver)
        return str(opened.reason) if isinstance(opened, WireError) else ""
