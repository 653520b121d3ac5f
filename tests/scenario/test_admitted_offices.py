"""An office that a motion admits is a member afterwards, or the file is refused."""

import pytest

from ipchain.scenario.describing.vote_forecast import forecast_votes
from ipchain.scenario.describing.writer import dump_resolved_yaml
from tests.support.scenario.dated_vote_files import find_error, load, write

ADMISSION = (
    "id: admit, propose: {at_office: EM, decision: admit-office, office: CN}",
    "vote: {proposal: admit, ballots: {EM: yes, GB: yes, JP: yes, DE: yes}}",
)
LATER_MOTION = (
    "id: motion, propose: {at_office: EM, decision: suspend-office, office: DE}",
    "vote: {proposal: motion, ballots: {EM: yes, GB: yes, JP: yes, DE: no}}",
)


@pytest.mark.slow
def test_an_admitted_office_counts_although_no_step_involves_it():
    scenario = load(write(*ADMISSION, *LATER_MOTION, governance="two-thirds", duration="5 min"))

    for version in (scenario, load(dump_resolved_yaml(scenario))):
        _, poll = forecast_votes(version).polls
        assert ("CN" in poll.electorate.members, poll.status) == (True, "lapsed")


def test_an_admission_under_a_protocol_with_fixed_members_is_refused():
    error = find_error(write(*ADMISSION, *LATER_MOTION, consensus="hub"))

    assert (error.code, "'consensus: raft'" in error.note) == ("E608", True)
    load(write(*ADMISSION, *LATER_MOTION, consensus="raft"))


@pytest.mark.slow
def test_the_admission_of_an_office_of_another_ledger_is_refused():
    ledgers = "{west: {offices: [EM, GB, JP, DE]}, east: {offices: [CN]}}"
    text = write(*ADMISSION, *LATER_MOTION, offices="[EM, GB, JP, DE, CN]", ledgers=ledgers)

    assert find_error(text).code == "E401"
    load(text.replace("[EM, GB, JP, DE]}", "[EM, GB, JP, DE, CN], consensus: {validators: [EM, GB, JP, DE]}}"))


@pytest.mark.sampled(2)
@pytest.mark.parametrize("votes", [0, 5])
def test_an_admitted_office_needs_stated_votes_if_a_motion_follows(votes):
    text = write(*ADMISSION, *LATER_MOTION, governance="{model: weighted, weights: {EM: 3, GB: 2, JP: 2, DE: 1}}")

    assert find_error(text).code == "E203"
    _, poll = forecast_votes(load(text.replace("DE: 1}", f"DE: 1, CN: {votes}}}"))).polls
    assert poll.electorate.chambers[0].total == 8 + votes


def test_a_veto_that_a_candidate_would_never_get_is_refused():
    error = find_error(write(*ADMISSION, *LATER_MOTION, governance="{veto: [CN]}"))

    assert (error.code, "change-rules" in error.note) == ("E209", True)


def test_an_admission_is_also_refused_if_it_waits_for_a_step_on_another_ledger():
    ledgers = "{west: {offices: [EM, GB, JP, DE], consensus: hub}, east: {offices: [US], consensus: hub}}"
    filing = "register: {right: nova, kind: trade-mark, at_office: US, owner: Ann}"

    error = find_error(write(filing, *ADMISSION, *LATER_MOTION, offices="[EM, GB, JP, DE, US]", ledgers=ledgers))

    assert error.code == "E608"
