"""The detector finds a double vote that no office sees alone, whatever the offender has sent before."""

import pytest

from ipchain.consensus.core import Broadcast, Observe
from ipchain.consensus.evidence import Heard
from ipchain.consensus.pbft.messages import Prepare
from ipchain.consensus.pbft.statements import PREPARE, PURPOSE, vote_statement
from ipchain.office.equivocation_detector import COMPARE_TIMER, EquivocationDetector, Notes
from ipchain.office.office import Office
from ipchain.scenario.driver.office_setup import build_office_configs, build_signers_and_verifier
from ipchain.scenario.loader import parse

SCENARIO = """\
ipchain: 1
title: Four offices
duration: 9 s
offices: 4
consensus: pbft
load: [{register: {kind: patent}, rate: 1 / s}]
"""
INVALID_SIGNATURE = bytes(64)
OTHER_DIGEST = b"c" * 32


def build_notes(digest, signature):
    return Notes((Heard("QP", vote_statement(PREPARE, 0, 50, digest), signature),))


DECOYS = {
    "the vote itself": lambda vote: vote,
    "the vote with an invalid signature": lambda vote: Prepare(0, 50, vote.digest, INVALID_SIGNATURE),
    "another vote with an invalid signature": lambda _vote: Prepare(0, 50, OTHER_DIGEST, INVALID_SIGNATURE),
    "a note with an invalid signature": lambda _vote: build_notes(OTHER_DIGEST, INVALID_SIGNATURE),
    "a note of the vote": lambda vote: build_notes(vote.digest, vote.signature),
}


@pytest.mark.parametrize("decoy_sender", ["QP", "QO"], ids=["offender", "accomplice"])
@pytest.mark.parametrize("decoy", DECOYS)
def test_a_message_ahead_of_a_double_vote_does_not_hide_it(decoy, decoy_sender):
    scenario, _ = parse(SCENARIO, "detector")
    signers, verifier = build_signers_and_verifier(scenario, "ed25519")
    configs = build_office_configs(scenario, signers, verifier, None)
    sender, receiver = (
        EquivocationDetector(Office(configs[office]), office, scenario.consensus.settings, verifier)
        for office in ("QM", "QN")
    )
    for detector, digest in ((sender, b"a" * 32), (receiver, b"b" * 32)):
        vote = Prepare(0, 50, digest, signers["QP"].sign(PURPOSE, vote_statement(PREPARE, 0, 50, digest)))
        detector.receive(0, decoy_sender, DECOYS[decoy](vote))
        detector.receive(0, "QP", vote)

    notes = [effect.message for effect in sender.timeout(0, COMPARE_TIMER) if type(effect) is Broadcast]
    effects = [effect for message in notes for effect in receiver.receive(0, "QM", message)]

    assert [effect.event.against for effect in effects if type(effect) is Observe] == ["QP"]
