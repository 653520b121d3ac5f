"""Linked ledgers of real offices with scripted cores: the test orders the entries, and carries the proofs."""

from collections import defaultdict
from datetime import date
from itertools import count

from ipchain.analysis.checkers.ledger.signatures import EntrySignatureGuarantee
from ipchain.analysis.checkers.second_reading.lifecycle import LifeCycleGuarantee
from ipchain.analysis.checkers.second_reading.title import OneOwner
from ipchain.consensus.core import NOTHING, Commit, CoreStatus, Observe, Persist
from ipchain.consensus.quorum import byzantine_quorum
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.foundation.encoding import encode
from ipchain.foundation.names import SECOND
from ipchain.foundation.random_streams import RandomStream
from ipchain.foundation.trace import EntryExecuted
from ipchain.governance.constitution import Constitution
from ipchain.governance.electorate import Rule
from ipchain.governance.motions import Ballot, Motion
from ipchain.identity.keys import Ed25519Signer, Ed25519Verifier, IdealSignatures, derive_simulated_seed
from ipchain.identity.roster import Member, Membership, Roster
from ipchain.interop.link import Link
from ipchain.interop.packets import SendPacket
from ipchain.interop.proofs import PURPOSE, Proof, SignatureCollector, build_submission
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import Transaction, sign
from ipchain.office.config import OfficeConfig
from ipchain.office.office import Office
from ipchain.office.queries import LinkQuery, ProofQuery, answer
from ipchain.office.state import encode_request
from ipchain.rights.actions import Assign, License, Register
from ipchain.simulator.generated_scenarios import build_uniform_network, generate_office_codes, generate_scenario

CODES = generate_office_codes(10)
WEST, EAST = CODES[:4], CODES[4:8]
W1, W2, W3, W4 = WEST
E1, E2, E3, E4 = EAST
DAY = date(2026, 1, 5)
EXPIRES_US = 60 * SECOND
PROFILES = {
    office.code: office.legal
    for office in generate_scenario(RaftSettings(), CODES, build_uniform_network(0), seed=1, duration_us=1).offices
}


class _Core:
    """Commits what the test says."""

    status = CoreStatus("scripted", 0, None, 0)

    def __init__(self):
        self.next = NOTHING

    def timeout(self, now, timer):
        return self.next

    def request(self, *_):
        return NOTHING

    start = receive = request


class Ledger:
    """All offices of one ledger. Each executes every block; `events` are those of the first office."""

    def __init__(self, name, members, observers=(), courts=None, real=False, profiles=None, **config):
        self.name, self.network, self.members = name, f"simulated/{name}", tuple(members)
        self.codes = (*members, *observers)
        self.constitution = Constitution(self.members, default=Rule(), observers=tuple(observers))
        self.courts, self.config = courts or {}, config
        self.profiles = {code: PROFILES[code] for code in self.codes} | (profiles or {})
        if real:
            self.signers = {
                code: Ed25519Signer(code, self.network, derive_simulated_seed(1, code)) for code in self.codes
            }
            self.verifier = Ed25519Verifier(self.network, {code: one.public_key for code, one in self.signers.items()})
        else:
            self.verifier = IdealSignatures(self.network)
            self.signers = {code: self.verifier.create_signer(code) for code in self.codes}
        self.links, self.offices, self._cores, self.rings = {}, {}, {}, {}
        self.erase_disks()
        self.events = []
        self.now, self.day = 0, DAY

    def erase_disks(self):
        """Let the next start begin a new ledger, on which each office counts its entries from 1."""
        self.disks = {code: [] for code in self.codes}
        self._numbers = defaultdict(lambda: count(1))

    def start(self):
        """Start every office from its disk."""
        for code in self.codes:
            core = self._cores[code] = _Core()
            config = OfficeConfig(
                me=code,
                roster=Roster(Membership(tuple(map(Member, self.codes))).with_members(self.members)),
                make_core=lambda _, core=core: core,
                signer=self.signers[code],
                verifier=self.verifier,
                random=RandomStream(1, code),
                profiles=self.profiles,
                constitution=self.constitution,
                records=tuple(self.disks[code]),
                links=tuple(self.links.values()),
                courts=self.courts,
                ring=self.rings.get(code),
                **self.config,
            )
            self.offices[code] = Office(config)
        return self

    @property
    def first(self):
        return self.offices[self.codes[0]]

    def signed(self, office, request):
        number = next(self._numbers[office])
        content = Transaction(office, number, self.day.toordinal(), f"entry/{number}", *encode_request(request))
        return sign(content, self.signers[office])

    def block(self, *entries):
        """Commit a block at all offices, a millisecond after the last. Returns the reason of each entry."""
        self.now += 1000
        batch, seen = Batch(self.codes[0], self.now, entries), len(self.events)
        for code, office in self.offices.items():
            self._cores[code].next = (Commit(office.height + 1, batch, None),)
            for effect in office.timeout(self.now, "core"):
                if type(effect) is Persist:
                    self.disks[code].append(effect.record)
                elif type(effect) is Observe and office is self.first:
                    self.events.append(effect.event)
        assert len({office.state_root for office in self.offices.values()}) == 1
        return [one.reason or one.outcome for one in self.events[seen:] if type(one) is EntryExecuted]

    def do(self, office, request):
        """Enter one request. Returns the reason of a refusal, or the outcome."""
        return self.block(self.signed(office, request))[0]

    def decide(self, content):
        """All members adopt a motion."""
        name, members = f"motion/{self.now}", self.first.state.council.constitution.members
        ballots = (self.signed(office, Ballot(name, "yes")) for office in members)
        self.block(self.signed(members[0], Motion(name, content, 10 * SECOND)), *ballots)
        assert self.first.state.council.get_poll(name).status == "adopted"

    def ask(self, office, question):
        return answer(self.offices[office], None, question)

    def view(self, link="bridge", start=0):
        return self.ask(self.codes[0], LinkQuery(link, start)).link

    def right(self, name="mark"):
        return self.first.view(name, self.day)

    def last(self, kind):
        return next(event for event in reversed(self.events) if type(event) is kind)

    def vouch(self, proof, offices):
        """The proof as these offices sign it, whether it is true or not."""
        signatures = tuple((code, self.signers[code].sign(PURPOSE, encode(proof.head))) for code in sorted(offices))
        return Proof(proof.head, proof.item, proof.path, signatures)


def join(one, other, name="bridge", notaries=0, **more):
    """Link two ledgers. With `notaries`, the first three offices of each sign, and so many of them are needed."""
    for here, peer in ((one, other), (other, one)):
        here.links[name] = Link(
            name,
            here.name,
            peer.name,
            peer.members[:3] if notaries else peer.members,
            (lambda _: notaries) if notaries else byzantine_quorum,
            peer.verifier,
            peer.network,
            EXPIRES_US,
            notaries=here.members[:3] if notaries else (),
            **more,
        )


def pair(west=None, east=None, **link):
    """Two running ledgers with the link `bridge`, and a mark filed in the west."""
    west, east = west or Ledger("west", WEST), east or Ledger("east", EAST)
    join(west, east, **link)
    west.start()
    east.start()
    assert west.do(west.codes[0], filing()) == "committed"
    return west, east


def proof_of(sender, receiver, number=None, link="bridge", epoch=None):
    """What an honest relayer gathers for an item, by default the newest; None if too few sign."""
    believed = receiver.view(link).believed
    number = sender.view(link).size - 1 if number is None else number
    if epoch is not None:
        believed = sender.first.state.border.get_link_end(link).outbox._epochs[epoch][1]
    collector = SignatureCollector(receiver.links[link], believed)
    for office in believed.offices:
        signed = sender.ask(office, ProofQuery(link, number, believed.epoch)).proof
        if signed is not None and (whole := collector.add(signed)):
            return whole
    return None


def carry(sender, receiver, number=None, link="bridge"):
    """Hand an item in at the other ledger. Returns the reason of a refusal, or the outcome."""
    return receiver.do(receiver.codes[1], build_submission(proof_of(sender, receiver, number, link)))


def cross(sender, receiver, office, send):
    """Send, take and settle. Returns the first refusal, or `final`."""
    sent = sender.do(office, send)
    if sent != "committed":
        return sent
    taken = carry(sender, receiver, link=send.link)
    assert carry(receiver, sender, link=send.link) == "committed"
    return taken


def broken(ledger, events=None, courts=None):
    """The guarantees of one ledger that its entries break."""
    checkers = (
        OneOwner(),
        LifeCycleGuarantee(ledger.profiles),
        EntrySignatureGuarantee(ledger.verifier, ledger.courts if courts is None else courts),
    )
    for event in events or ledger.events:
        if type(event) is EntryExecuted:
            for checker in checkers:
                checker.observe(0, event)
    return [checker.name for checker in checkers if checker.tally.first_violation]


def filing(right="mark", owner="anna", words="AURORA", kind="trade-mark"):
    return Register(right, kind, owner, words, (9, 30), (), "", (), "")


def sale(assignor="anna", assignee="bert", right="mark", share=(1, 1), goods=()):
    return Assign(right, assignor, assignee, *share, goods, ())


def licence(licensor="anna", licensee="lena", territory=(E1,), exclusive=False, days=1000, sublicence=False):
    return License("mark", licensor, licensee, territory, exclusive, 0, 0, days, sublicence)


def extension(to=E1, link="bridge", right="mark"):
    return SendPacket(link, "extension", right, to)


def move(to=E1, link="bridge", right="mark"):
    return SendPacket(link, "title", right, to)


def recognition(ledger, office=W1, to=E1, link="bridge", **terms):
    """Enter a licence, and return the request that sends it."""
    assert ledger.do(office, licence(**terms)) == "committed"
    return SendPacket(link, "licence", "mark", to, ledger.last(EntryExecuted).entry)
