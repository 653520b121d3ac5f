"""The keys of the offices while a scenario changes them: who holds which, who has stolen one, who gets a new one.

A fault `key` begins with the theft, the loss or the revocation. At its end the office has noticed: it makes a new key,
and its recovery key puts that on the ledger; a stolen one is revoked too, from the last block before the theft on
contested. The thief is an outsider. It has the key and nothing else, so it hands a signed entry to every office that
is up, as if on behalf of the one whose name it signs.

An office without a consensus key is not heard, so another one enters the changes of that key.

Not here: what makes a change count (`ipchain.identity.key_history`), and the rest of the steps (`clients`).
"""

from dataclasses import dataclass
from datetime import date
from itertools import count
from typing import Final, Protocol

from ipchain.identity.key_changes import (
    KeyAct,
    KeyChange,
    RevokeKey,
    RotateKey,
    SignedChange,
    act_of_change,
    signature_of,
)
from ipchain.identity.key_history import KeyHistory, first_keys
from ipchain.identity.keys import Ed25519Signer, Signer, simulated_seed
from ipchain.identity.office_signer import PublicKeys
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.ledger.transaction import Transaction, sign_under
from ipchain.names import Height, Micros, OfficeId
from ipchain.office.state import Request, encode_request
from ipchain.scenario.faults import KeyFault
from ipchain.scenario.model import Scenario
from ipchain.scenario.steps import Step
from ipchain.scenario_driver.host import DriverHost
from ipchain.trace import (
    AdmissionRefused,
    BlockCommitted,
    EntryExecuted,
    Event,
    FaultBegan,
    FaultEnded,
    KeyChanged,
    Listeners,
)

THIEFS_NUMBERS: Final = 1_000_000
"""A thief numbers its entries from here on: far from those of the office, which would notice a number used twice."""

NO_KEY: Final = "no-key"
"""Why a thief without a key is refused."""


def simulated_network(scenario: Scenario) -> str:
    """The name that simulated signatures cover. With its slash it is none of a real network."""
    return f"simulated/{scenario.name}"


def secret_of(scenario: Scenario, office: OfficeId, role: KeyRole, number: int = 0) -> Secret:
    """A secret key of a simulated office. The first event key is the one with which it signs all that is real."""
    if role is KeyRole.EVENT and not number:
        return Secret(simulated_seed(scenario.seed, office))
    return Secret(simulated_seed(scenario.seed, OfficeId(f"{office}/{role.value}/{number}")))


def public_half(scenario: Scenario, office: OfficeId, role: KeyRole, number: int = 0) -> bytes:
    """The public key to `secret_of`."""
    return Ed25519Signer(office, "", secret_of(scenario, office, role, number).expose()).public_key


def simulated_keys(scenario: Scenario) -> KeyHistory:
    """The keys with which the offices of a scenario begin."""
    return first_keys(
        simulated_network(scenario),
        {
            office.code: PublicKeys(*(public_half(scenario, office.code, role) for role in KeyRole))
            for office in scenario.offices
        },
    )


class KeyAdministrator(Protocol):
    """Who hands things in for an office until they are on the ledger, and says how a step ended (`clients`)."""

    def legal_date(self, now: Micros) -> date:
        """The calendar date."""
        ...

    def submit(self, now: Micros, office: OfficeId, reference: str, request: Request) -> None:
        """Give a request to its office, again when it was lost."""
        ...

    def decide(self, now: Micros, step: Step, outcome: str, reason: str = "") -> None:
        """The step has ended."""
        ...


@dataclass(slots=True)
class Forgery:
    """A thief's entry: its step, and at how many offices it may still be taken in."""

    step: Step
    offices: int


class OfficeKeys:
    """The keys of one run, from the moment that they begin to change."""

    def __init__(self, world: DriverHost, clerk: KeyAdministrator) -> None:
        self._world = world
        self._clerk = clerk
        self._scenario = world.scenario
        self._troubles = {fault.id: fault.what for fault in self._scenario.faults if isinstance(fault.what, KeyFault)}
        self._made: dict[tuple[OfficeId, KeyRole], int] = {}
        self._current: dict[OfficeId, bytes] = {}
        """The key that the ledger has for an office, once it is no longer the first."""
        self._recovery: dict[OfficeId, int] = {}
        """The number of the recovery key that the ledger has for an office, once it is no longer the first."""
        self._thieves: dict[OfficeId, tuple[bytes | None, Signer]] = {}
        self._stolen_after: dict[str, Height] = {}
        self._forgeries: dict[str, Forgery] = {}
        self._numbers = count(THIEFS_NUMBERS)
        self._height: Height = 0

    @property
    def listeners(self) -> Listeners:
        """The events it wants to see."""
        kinds: tuple[type[Event], ...] = (
            FaultBegan, FaultEnded, KeyChanged, BlockCommitted, AdmissionRefused, EntryExecuted,
        )  # fmt: skip
        return dict.fromkeys(kinds, (self.observe,))

    def observe(self, now: Micros, event: Event) -> None:
        """Notice faults of keys, how long the ledger is, and what becomes of the thief's entries."""
        if isinstance(event, BlockCommitted):
            self._height = max(self._height, event.height)
        elif isinstance(event, KeyChanged):
            if event.role == KeyRole.EVENT.value:
                self._current[event.owner] = bytes.fromhex(event.new)
            elif event.role == KeyRole.RECOVERY.value:
                new = bytes.fromhex(event.new)
                self._recovery[event.owner] = next(
                    number
                    for number in count(1)
                    if public_half(self._scenario, event.owner, KeyRole.RECOVERY, number) == new
                )
        elif isinstance(event, AdmissionRefused):
            self._turned_away(now, event)
        elif isinstance(event, EntryExecuted):
            if event.office == event.signer and event.entry in self._forgeries:
                self._end(now, event.entry, event.outcome, event.reason)
        elif isinstance(event, FaultBegan | FaultEnded) and event.fault in self._troubles:
            deed = self._begin if isinstance(event, FaultBegan) else self._mend
            self._world.at(now, lambda then: deed(then, event.fault, self._troubles[event.fault]))

    # ---- what goes wrong, and how it is mended ---------------------------------------------------

    def _begin(self, now: Micros, fault: str, trouble: KeyFault) -> None:
        office = trouble.office
        ring = self._world.ring(office, trouble.role)
        if trouble.event == "stolen":
            named = self._current.get(office)
            hand = ring.signer_for(named) if trouble.role is KeyRole.EVENT else None
            if hand is not None:
                self._thieves[office] = (named, hand)
            self._stolen_after[fault] = self._height
        elif trouble.event == "lost":
            ring.lose()
        else:
            self._enter(now, trouble, f"{fault}/revoked", self._revocation(office, trouble.role))

    def _mend(self, now: Micros, fault: str, trouble: KeyFault) -> None:
        """The office gets a new key; one that was stolen is revoked first."""
        office, role = trouble.office, trouble.role
        if trouble.event == "stolen":
            revocation = self._revocation(office, role, self._stolen_after[fault])
            self._enter(now, trouble, f"{fault}/revoked", revocation)
        self._enter(now, trouble, f"{fault}/new-key", self.rotation(office, role, by_recovery=True))

    def _enter(self, now: Micros, trouble: KeyFault, reference: str, act: KeyAct) -> None:
        entered_by = trouble.office
        if trouble.role is KeyRole.CONSENSUS:
            others = (one.code for one in self._scenario.offices if one.code != trouble.office)
            entered_by = next(others, trouble.office)
        self._clerk.submit(now, entered_by, reference, act)

    def rotation(self, office: OfficeId, role: KeyRole, *, by_recovery: bool = False) -> KeyAct:
        """Make a new key, put it on the office's ring, and say that it takes the place of the old one."""
        number = self._made.get((office, role), 0)
        self._made[office, role] = number + 1
        new = public_half(self._scenario, office, role, number + 1)
        secret = secret_of(self._scenario, office, role, number + 1)
        network = simulated_network(self._scenario)
        if role is not KeyRole.RECOVERY:
            # That one lies in a safe, and signs changes of keys alone.
            self._world.ring(office, role).put(new, Ed25519Signer(office, network, secret.expose()))
        change = RotateKey(office, role, public_half(self._scenario, office, role, number), new)
        by_new = signature_of(change, network, office, secret)
        if by_recovery:
            return act_of_change(SignedChange(change, by_new=by_new, by_recovery=self._by_recovery(change)))
        old = secret_of(self._scenario, office, role, number)
        return act_of_change(SignedChange(change, signature_of(change, network, office, old), by_new))

    def _revocation(self, office: OfficeId, role: KeyRole, contested_after: Height | None = None) -> KeyAct:
        old = public_half(self._scenario, office, role, self._made.get((office, role), 0))
        change = RevokeKey(office, role, old, contested_after)
        return act_of_change(SignedChange(change, by_recovery=self._by_recovery(change)))

    def _by_recovery(self, change: KeyChange) -> bytes:
        number = self._recovery.get(change.office, 0)
        secret = secret_of(self._scenario, change.office, KeyRole.RECOVERY, number)
        return signature_of(change, simulated_network(self._scenario), change.office, secret)

    # ---- the thief -------------------------------------------------------------------------------

    def forge(self, now: Micros, step: Step, office: OfficeId, request: Request) -> None:
        """The thief signs a request in the office's name, and hands it to everybody who is up."""
        if office not in self._thieves:
            self._clerk.decide(now, step, "refused", NO_KEY)
            return
        named, hand = self._thieves[office]
        kind, payload = encode_request(request)
        number = next(self._numbers)
        day = self._clerk.legal_date(now).toordinal()
        content = Transaction(office, number, day, step.id, kind, payload)
        entry = sign_under(named, simulated_network(self._scenario), content, hand)
        up = [one.code for one in self._scenario.offices if self._world.is_up(one.code)]
        self._forgeries[entry.name] = Forgery(step, len(up))
        for one in up:
            self._world.pass_on(now, one, entry)

    def _turned_away(self, now: Micros, event: AdmissionRefused) -> None:
        forgery = self._forgeries.get(event.entry)
        if forgery is not None:
            forgery.offices -= 1
            if not forgery.offices:
                self._end(now, event.entry, "refused", event.reason)

    def _end(self, now: Micros, entry: str, outcome: str, reason: str) -> None:
        step = self._forgeries.pop(entry).step
        self._world.at(now, lambda then: self._clerk.decide(then, step, outcome, reason))
