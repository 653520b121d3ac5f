"""Two networks have the same names but other keys. Every verifier accepts its own network's proofs, and no others."""

import asyncio
from collections import Counter
from pathlib import Path
from runpy import run_path
from types import SimpleNamespace
from unittest.mock import patch

import pytest
from msgspec.structs import replace

import ipchain
from ipchain.cli.app import main
from ipchain.errors import UsageError
from ipchain.identity.key_changes import RevokeKey, RotateKey, SignedKeyChange, sign_key_change, to_key_act
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Ed25519Signer
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.interop.certificate import ENTRY_NOT_SIGNED, check_certificate, issue_certificate
from ipchain.interop.certificate_file import format_certificate
from ipchain.interop.consortium_keys import NEEDS_NEWER_KEYS, format_keys_file
from ipchain.interop.packets import SendPacket
from ipchain.interop.proofs import build_submission
from ipchain.ledger.block import Batch, Block, Header
from ipchain.ledger.chain import Chain
from ipchain.ledger.key_registry import KEY_UNKNOWN
from ipchain.ledger.transaction import Transaction, find_sequence_start, sign, sign_with_named_key
from ipchain.node.certifying import add_member_voucher
from ipchain.node.disclosure_file import encode_disclosure_file, verify_disclosure
from ipchain.node.keys import build_consortium, make_keys, open_cipher, open_signer, renew_consortium
from ipchain.node.keys.consortium import format_consortium
from ipchain.node.keys.key_store import open_key
from ipchain.office.confidential_request import confidential_request, seal_confidential_request
from ipchain.office.disclosure import check_disclosure, read_confidential
from ipchain.office.mempool import NEW, NOT_SIGNED, Mempool
from ipchain.office.queries import answer
from ipchain.office.state import encode_request
from ipchain.scenario.driver.known_keys import export_known_keys
from ipchain.scenario.loader import parse
from ipchain.tools.gateway.certificates import describe_certificate
from ipchain.tools.workbench.calls import Workbench
from tests.support.interop.linked_ledgers import DAY, EAST, PROFILES, Ledger, carry, filing, join, proof_of
from tests.support.paths import ROOT

NETWORK = "pilot"
OFFICES = ("AU", "EM", "JP")
SCENARIO = "ipchain: 1\ntitle: Pilot\noffices: [AU, EM, JP]\nduration: 1 s\nconsensus: {model: raft}\n"
SAMPLES = Path(__file__).with_name("disclosures")

pytestmark = pytest.mark.slow


class Network(Ledger):
    """Three offices with real keys. EM has entered a confidential text, if wanted after a rotation on the ledger."""

    def __init__(self, folder, *, is_rotated):
        self.folder = folder
        scenario, _ = parse(SCENARIO, NETWORK)
        cards = {office: make_keys(folder / office, NETWORK, office, None).keys for office in OFFICES}
        self.consortium = self.renewed = build_consortium(NETWORK, scenario, cards)
        with patch.dict(PROFILES, {office.code: office.legal for office in scenario.offices}):
            super().__init__(NETWORK, OFFICES, keys=self.consortium.initial_keys)
        self.network = NETWORK
        self.verifier = self.consortium.build_verifier()
        self.signers = {office: self.open(open_signer, office) for office in OFFICES}
        self.rings = {office: KeyRing(signer) for office, signer in self.signers.items()}
        self.ciphers = {office: self.open(open_cipher, office) for office in OFFICES}
        self.named_key = None
        self.entry_counts = Counter()
        self.peer = Ledger("east", EAST)
        join(self, self.peer)
        self.start()
        self.peer.start()

        assert self.do("EM", filing("old")) == "committed"
        if is_rotated:
            self.rotate()
        request = seal_confidential_request(confidential_request(filing(), OFFICES, "4 %"), "terms", self.ciphers["EM"])
        number = find_sequence_start(1)  # a new key begins a new sequence
        content = Transaction("EM", number, DAY.toordinal(), "terms", *encode_request(request))
        assert self.block(sign_with_named_key(self.named_key, NETWORK, content, self.signers["EM"])) == ["committed"]

        self.disclosure = read_confidential(self.first, self.ciphers["AU"], "EM", "terms")
        self.certificate = self.certify("mark")
        self.keys = export_known_keys(self.first, scenario)
        (folder / "proof.json").write_bytes(encode_disclosure_file(self.disclosure))
        (folder / "certificate.txt").write_bytes(format_certificate(self.certificate))
        (folder / "keys.json").write_bytes(format_keys_file(self.keys))
        (folder / "first.yaml").write_text(format_consortium(self.consortium), encoding="utf-8")
        (folder / "renewed.yaml").write_text(format_consortium(self.renewed), encoding="utf-8")

    def signed(self, office, request):
        self.entry_counts[office] += 1
        number = self.entry_counts[office]
        content = Transaction(office, number, DAY.toordinal(), f"entry/{number}", *encode_request(request))
        return sign(content, self.signers[office])

    def open(self, opener, office):
        return opener(self.folder / office, self.consortium, office, None, test_keys=True)

    def read_secret(self, office, role):
        return open_key(self.folder / office, NETWORK, office, role, None, test_keys=True)

    def rotate(self):
        secret = Secret(self.consortium.members["AU"].recovery)  # any 32 bytes that differ between the networks
        signer = Ed25519Signer("EM", NETWORK, secret.expose())
        change = RotateKey("EM", KeyRole.EVENT, self.consortium.members["EM"].event, signer.public_key)
        signed_change = SignedKeyChange(
            change,
            by_old=sign_key_change(change, NETWORK, "EM", self.read_secret("EM", KeyRole.EVENT)),
            by_new=sign_key_change(change, NETWORK, "EM", secret),
        )
        self.rings["EM"].add_key(signer.public_key, signer)
        assert self.do("EM", to_key_act(signed_change)) == "committed"
        self.renewed = renew_consortium(self.consortium, [signed_change], self.first.height)
        self.named_key = signer.public_key
        self.signers["EM"] = signer

    def certify(self, right):
        issuer = self.offices["EM"]
        return issuer.certifier.attach_extract(NETWORK, issuer.certifier.certify(right, DAY), right, DAY)

    # What `add_member_voucher` asks of a running office.

    async def standing(self):
        return SimpleNamespace(office="AU")

    async def answer_query(self, question):
        return answer(self.first, self.ciphers["AU"], question)


@pytest.fixture(scope="module")
def networks(tmp_path_factory):
    """Our network and its namesake, by whether EM has rotated its key."""
    return {
        is_rotated: [Network(tmp_path_factory.mktemp("network"), is_rotated=is_rotated) for _ in range(2)]
        for is_rotated in (False, True)
    }


def run_command(*words):
    return main([str(word) for word in words])


def verify_contents(ours, source, keys):
    return run_command("contents", "verify", source.folder / "proof.json", "--consortium", ours.folder / keys)


def verify_certificate(ours, source, keys):
    return run_command("verify", source.folder / "certificate.txt", "--keys", ours.folder / keys)


def verify_in_workbench(ours, source):
    files = {"certificate": format_certificate(source.certificate), "keys": format_keys_file(ours.keys)}
    return Workbench().verify(files).verdict == "genuine"


def verify_with_example(certificate, keys):
    example = run_path(str(ROOT / "examples" / "verify_certificate.py"))
    try:
        return example["verify"](format_certificate(certificate), format_keys_file(keys))[0]
    except example["Refused"] as refusal:
        return refusal.reason


def vouches(ours, source):
    client = SimpleNamespace(standing=ours.standing, ask=ours.answer_query)
    try:
        asyncio.run(add_member_voucher(client, source.certificate, ours.keys))
    except UsageError:
        return False
    return True


VERIFIERS = {
    "contents verify, consortium file": lambda ours, source: verify_contents(ours, source, "renewed.yaml") == 0,
    "contents verify, keys file": lambda ours, source: verify_contents(ours, source, "keys.json") == 0,
    "contents verify, office": lambda ours, source: (
        not check_disclosure(ours.first, ours.ciphers["AU"], source.disclosure, keep=True)
    ),
    "verify, consortium file": lambda ours, source: verify_certificate(ours, source, "renewed.yaml") == 0,
    "verify, keys file": lambda ours, source: verify_certificate(ours, source, "keys.json") == 0,
    "Python": lambda ours, source: bool(ipchain.verify(source.folder / "certificate.txt", ours.folder / "keys.json")),
    "workbench": verify_in_workbench,
    "example": lambda ours, source: verify_with_example(source.certificate, ours.keys) == "genuine",
    "gateway": lambda ours, source: "Ipchain-Reason" not in describe_certificate(source.certificate, ours.keys)[1],
    "vouching": vouches,
    "office": lambda ours, source: not ours.first.certifier.verify(source.certificate.certificate),
}


@pytest.mark.parametrize("is_rotated", [False, True], ids=["first keys", "rotated"])
@pytest.mark.parametrize("verifier", VERIFIERS)
def test_a_verifier_accepts_only_the_proofs_of_its_own_network(networks, verifier, is_rotated):
    accepts = VERIFIERS[verifier]
    ours, _ = networks[is_rotated]

    assert accepts(ours, ours)
    assert [accepts(ours, namesake) for _, namesake in networks.values()] == [False, False]


@pytest.mark.parametrize("is_rotated", [False, True], ids=["first keys", "rotated"])
def test_a_ledger_and_its_linked_ledger_refuse_the_entries_and_packets_of_a_namesake(tmp_path, is_rotated):
    ours, namesake = (Network(tmp_path / name, is_rotated=is_rotated) for name in ("ours", "namesake"))

    for network in (namesake, ours):
        assert network.do("AU", SendPacket("bridge", "heartbeat")) == "committed"
    for number in range(ours.view().size):
        foreign_proof = proof_of(namesake, namesake.peer, number)
        assert ours.peer.do(EAST[0], build_submission(foreign_proof)) == "signature-wrong"
        assert carry(ours, ours.peer, number) == carry(namesake, namesake.peer, number) == "committed"

    mempool = Mempool("AU", ours.verifier, keys=ours.first.state.keys)
    assert mempool.admit(0, namesake.disclosure.entry) == (KEY_UNKNOWN if is_rotated else NOT_SIGNED)
    assert mempool.admit(0, ours.disclosure.entry) == NEW


def test_a_file_that_lacks_a_rotation_neither_confirms_nor_condemns_and_names_what_is_needed(networks, capsys):
    ours, _ = networks[True]

    for verify in (verify_contents, verify_certificate):
        assert verify(ours, ours, "first.yaml") == 3
        assert "ipchain consortium keys" in capsys.readouterr().out


@pytest.mark.parametrize("right", ["old", "mark"], ids=["issuer's key", "entry's key"])
def test_both_verifiers_ask_for_newer_keys_only_if_theirs_are_older_than_the_certificate(networks, right):
    ours, _ = networks[True]
    certificate = ours.certify(right)
    first_keys = tuple(replace(key, until_block=None, retired=False) for key in ours.keys.keys if not key.from_block)

    for height, reason in ((1, NEEDS_NEWER_KEYS), (ours.keys.height, "issuer-signature-wrong")):
        keys = replace(ours.keys, keys=first_keys, height=height)
        assert ipchain.verify(format_certificate(certificate), format_keys_file(keys)).reason == reason
        assert verify_with_example(certificate, keys) == reason


@pytest.mark.parametrize("is_listed", [False, True], ids=["unknown", "observer"])
def test_both_verifiers_ask_for_newer_keys_if_the_issuer_may_have_been_admitted_since(networks, is_listed):
    ours, _ = networks[False]
    issuer = ours.certificate.certificate.issuer
    first, *_ = ours.keys.members
    founders = replace(first, weights={office: weight for office, weight in first.weights.items() if office != issuer})
    public_keys = tuple(key for key in ours.keys.keys if is_listed or key.office != issuer)

    for height, reason in ((None, NEEDS_NEWER_KEYS), (ours.keys.height, "issuer-not-a-member")):
        keys = replace(ours.keys, members=(founders,), keys=public_keys, height=height)
        assert ipchain.verify(format_certificate(ours.certificate), format_keys_file(keys)).reason == reason
        assert verify_with_example(ours.certificate, keys) == reason


def test_an_altered_certificate_is_not_genuine_under_a_consortium_file(networks):
    ours, _ = networks[False]
    altered = replace(ours.certificate, certificate=replace(ours.certificate.certificate, signature=bytes(64)))

    assert ipchain.verify(format_certificate(altered), ours.folder / "first.yaml").verdict == "not-genuine"
    assert verify_with_example(altered, replace(ours.keys, height=None)) == "issuer-signature-wrong"


def test_a_member_cannot_certify_an_entry_under_a_key_that_only_the_entry_names(networks):
    ours, _ = networks[False]
    _, namesake = networks[True]
    batch = Batch("AU", 0, (namesake.disclosure.entry,))
    block = Block(Header(9, bytes(32), batch.digest, batch.entries_root, 1, 0, bytes(32)), batch)
    certificate = issue_certificate(block, None, 0, ours.signers["AU"])
    members = ours.first.roster.newest

    assert check_certificate(certificate, members, ours.verifier, Chain(), needs_quorum=False) == ENTRY_NOT_SIGNED
    assert ours.first.certifier.verify(certificate) == ENTRY_NOT_SIGNED


@pytest.mark.parametrize(
    ("office", "role", "network"),
    [("AU", KeyRole.EVENT, NETWORK), ("EM", KeyRole.CONSENSUS, NETWORK), ("EM", KeyRole.EVENT, "other")],
)
def test_a_key_of_another_office_role_or_network_does_not_sign_a_disclosure(networks, office, role, network):
    ours, _ = networks[False]
    signer = Ed25519Signer("EM", network, ours.read_secret(office, role).expose())
    entry = sign_with_named_key(signer.public_key, network, ours.disclosure.entry.content, signer)

    assert verify_disclosure(replace(ours.disclosure, entry=entry), ours.consortium.key_history) == "not-signed"


def test_a_disclosure_under_a_revoked_key_needs_an_office(networks):
    ours, _ = networks[True]
    change = RevokeKey("EM", KeyRole.EVENT, ours.named_key)
    signature = sign_key_change(change, NETWORK, "EM", ours.read_secret("EM", KeyRole.RECOVERY))
    revoked = renew_consortium(ours.renewed, [SignedKeyChange(change, by_recovery=signature)], 9)

    assert verify_disclosure(ours.disclosure, revoked.key_history) == "former-key"


@pytest.mark.parametrize(
    ("proof", "consortium", "exit_code"),
    [
        ("before-rotation", "unrelated", 1),
        ("after-rotation", "unrelated", 3),
        ("before-rotation", "renewed", 3),
        ("after-rotation", "renewed", 3),
    ],
)
def test_stored_disclosures_are_not_confirmed_by_unrelated_or_replaced_keys(proof, consortium, exit_code):
    files = (SAMPLES / f"{proof}.json", "--consortium", SAMPLES / f"{consortium}.yaml")

    assert run_command("contents", "verify", *files) == exit_code


def test_a_wrong_file_in_place_of_the_keys_is_a_usage_error(networks, tmp_path):
    ours, _ = networks[False]
    (tmp_path / "run.json").write_bytes(format_keys_file(replace(ours.keys, network="simulated/pilot")))

    assert [verify_contents(ours, ours, keys) for keys in ("proof.json", tmp_path / "run.json")] == [2, 2]
