"""A certificate proves an outcome only if enough members vouch for it: simulated, live, and from the release."""

import json
from functools import cache

import pytest
from msgspec.structs import replace

import ipchain
from ipchain.foundation.trace import CertificateChecked, CertificateIssued
from ipchain.identity.roster import Member, Membership
from ipchain.interop.certificate import NOT_DECIDED, NOT_PROVEN, OTHER_LEDGER, VOUCHER_WRONG, check_certificate
from ipchain.ledger.chain import Chain
from ipchain.node.control_messages import decode_certificate
from ipchain.office.certifier import Certifier
from ipchain.office.office import Office
from ipchain.scenario.driver.office_setup import build_office_configs, build_signers_and_verifier
from tests.support.office.sold_twice import MODELS, SCENARIO, TOLERATE_LIARS, certified, played, scenario_of
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow

RELEASED = json.loads((ROOT / "tests/released/e59e4f6/certificates.json").read_bytes())
CERTIFY = """\
  - {id: paper, at: 4 s, certify: {right: mark, at_office: EM}}
  - {id: check, verify: {certificate_of: paper, at_office: AU}}
"""

world_of = cache(played)


def stranger(model, signatures="ideal", verifier=None):
    """A member that has no block yet, and so nothing to compare with."""
    scenario = scenario_of(model)
    signers, own = build_signers_and_verifier(scenario, signatures)
    return Office(build_office_configs(scenario, signers, verifier or own, None)["AU"])


def events(trace, kind):
    return [(now, event) for now, event in trace if type(event) is kind]


@pytest.mark.parametrize("model", TOLERATE_LIARS)
def test_the_certificate_of_a_refused_sale_fails_where_liars_are_tolerated(model):
    world = world_of(model)
    lie, behind = certified(world, "refused-sale"), stranger(model, verifier=world.verifier)
    true = certified(world, "sale", ("EM", "JP"))
    lies = [lie, replace(lie, vouchers=lie.vouchers * 2), lie.with_voucher(*true.vouchers[1])]

    for office in (behind, world.hosts["JP"].office):
        assert [office.certifier.verify(one) for one in lies] == [NOT_PROVEN, VOUCHER_WRONG, VOUCHER_WRONG]
        assert office.certifier.verify(true) == ""


@pytest.mark.parametrize("model", MODELS)
def test_no_honest_member_vouches_for_a_refused_sale_or_believes_it_against_its_own_ledger(model):
    world = world_of(model)
    lie = certified(world, "refused-sale", ("EM", "US", "AU"))
    honest, height, block = world.hosts["JP"].office, lie.header.height, lie.header.digest

    assert honest.certifier.vouch(height, block, lie.index) == honest.certifier.verify(lie) == OTHER_LEDGER
    assert honest.certifier.vouch(height - 1, block, 0) == honest.certifier.vouch(height, block, 99) == OTHER_LEDGER
    assert honest.certifier.vouch(0, block, 0) == honest.certifier.vouch(99, block, 0) == "not-listed"


def test_vouchers_count_by_voting_power():
    world = world_of("pbft")
    heavy = Membership(tuple(Member(code, weight=9 if code == "AU" else 1) for code in ("AU", "EM", "JP", "US")))
    equal = Membership(tuple(Member(code) for code in heavy.offices))

    def reason(*offices):
        return check_certificate(
            certified(world, "sale", offices), equal, world.verifier, Chain(), needs_quorum=True, issuers=heavy
        )

    assert (reason("EM", "JP", "US"), reason("AU")) == (NOT_PROVEN, "")


def test_the_seal_of_a_hub_is_no_quorum():
    world = world_of("hub")
    members = world.hosts["EM"].office.roster.newest
    sealed = certified(world, "sale", ("EM", "JP"))

    assert check_certificate(sealed, members, world.verifier, Chain(), needs_quorum=True) == NOT_DECIDED
    assert check_certificate(sealed, members, world.verifier, Chain(), needs_quorum=True, trusts_members=True) == ""


@pytest.mark.parametrize("name", RELEASED)
def test_a_certificate_of_the_release_is_on_the_ledger_and_proves_no_outcome(name):
    """What e59e4f6 issued for a sale, and what a dishonest office could for a refused one. That release accepts all."""
    raw = bytes.fromhex(RELEASED[name])
    certificate, office = decode_certificate(raw), stranger(name.split()[0], "ed25519")

    assert office.certifier.verify(certificate) == NOT_PROVEN
    assert office.certifier.verify(replace(certificate, index=7)) == "entry-not-in-block"


@pytest.mark.parametrize("model", MODELS)
def test_the_step_certify_gathers_the_vouchers(model):
    ((_, checked),) = events(played(model, CERTIFY).trace, CertificateChecked)

    assert (checked.valid, checked.reason) == (True, "")


@pytest.mark.parametrize(("model", "issued_s"), [("pbft", range(9, 12)), ("raft", range(4, 5))])
def test_an_issuer_that_is_alone_waits_for_a_second_member_where_liars_are_tolerated(model, issued_s):
    world = played(model, CERTIFY + "faults:\n  - {id: down, at: 3500 ms, for: 6 s, crash: [JP, US, AU]}\n")
    ((now, _),) = events(world.trace, CertificateIssued)

    assert now // 1_000_000 in issued_s
    assert events(world.trace, CertificateChecked)[0][1].valid


def test_a_false_voucher_is_left_out(monkeypatch):
    def spoils(certifier, height, block, index, honest=Certifier.vouch):
        return honest(certifier, height, block, index) if certifier._me == "US" else bytes(64)

    monkeypatch.setattr(Certifier, "vouch", spoils)

    assert events(played("pbft", CERTIFY).trace, CertificateChecked)[0][1].valid


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("transport", ["memory", pytest.param("mqtt", marks=pytest.mark.slow)])
def test_vouchers_are_gathered_in_real_time(transport, tmp_path):
    file = tmp_path / "sold-twice.ipchain.yaml"
    text = SCENARIO.replace("MODEL", "pbft").replace("20 s", "10 s\nnetwork: {profile: lan}")
    file.write_text(text + CERTIFY.replace("at: 4 s, ", ""), encoding="utf-8")

    result = ipchain.run(ipchain.load(file), transport=transport, speed=5 if transport == "memory" else 1)

    assert [event.valid for _, event in events(result.trace, CertificateChecked)] == [True]
