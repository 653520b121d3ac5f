"""A mark is sold twice, the second sale is refused, and dishonest offices certify it all the same."""

from ipchain.interop.certificate import issue_certificate, sign_voucher
from ipchain.scenario.loader import parse
from ipchain.simulator.virtual.world import SimulatedWorld

MODELS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
TOLERATE_LIARS = ("pbft", "hotstuff", "tendermint")
SCENARIO = """\
ipchain: 1
title: A mark is sold twice
offices: [EM, JP, US, AU]
duration: 20 s
consensus: {model: MODEL}
parties: {ann: {name: Ann, home: EM}, bob: {name: Bob, home: JP}, cat: {name: Cat, home: US}}
steps:
  - {id: file, at: 1 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann}}
  - {id: sale, assign: {right: mark, at_office: EM, from: ann, to: bob}}
  - {id: refused-sale, assign: {right: mark, at_office: EM, from: ann, to: cat}}
"""


def scenario_of(model, more=""):
    scenario, problems = parse(SCENARIO.replace("MODEL", model) + more, "sold-twice")
    assert scenario is not None, problems
    return scenario


def played(model, more="", signatures="ideal"):
    world = SimulatedWorld(scenario_of(model, more), signatures=signatures)
    world.run()
    return world


def certified(world, reference, offices=("EM",)):
    """The certificate of an entry that the first of these offices issues and all of them vouch for, true or not."""
    decisions = world.hosts[offices[0]].office.decisions
    block, index = next(
        (block, index)
        for block in decisions.chain
        for index, entry in enumerate(block.batch.entries)
        if entry.content.reference == reference
    )
    signers = {office: world.hosts[office].config.signer for office in offices}
    certificate = issue_certificate(block, decisions.decision(block.header.height)[1], index, signers[offices[0]])
    for office, signer in signers.items():
        certificate = certificate.with_voucher(office, sign_voucher(block.header.digest, index, signer))
    return certificate
