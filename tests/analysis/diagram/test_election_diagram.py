"""A check that waits for a leader gets a diagram of that wait, unless no message was sent in it."""

import pytest

import ipchain
from ipchain.analysis.diagram.model import diagram_sentence
from ipchain.analysis.diagram.rows import MAX_LINES
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import LeaderChosen

pytestmark = pytest.mark.slow

SCENARIO = """\
ipchain: 1
title: The leader is lost
offices: 4
consensus: {{{consensus}}}
duration: 14 s
load: [{{register: {{kind: patent}}, rate: 1 / s}}]
faults: [{{id: outage, at: 3 s, {fault}}}]
expect: [{{id: check, {check}}}]
"""
NEW_LEADER = "eventually: {leader: any}, after: outage starts, within: 100 ms"


def run(consensus="model: raft, first_leader: QM", fault="crash: leader", check=NEW_LEADER):
    return ipchain.run(ipchain.load_text(SCENARIO.format(consensus=consensus, fault=fault, check=check)))


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("model", "word"), [("raft", "term"), ("pbft", "view")])
def test_a_late_election_is_shown_from_the_crash_past_the_deadline_to_the_new_leader(model, word):
    result = run(f"model: {model}, first_leader: QM")
    elected_us, election = result.trace.only(LeaderChosen)[-1]
    diagram = ipchain.explain(result)
    (leads,) = [row for row in diagram.rows if row.text.en == f"{election.office} leads {word} {election.round}"]

    assert diagram.title == diagram_sentence("title-election", check="check", start="3.000", end=leads.time).localize()
    assert not [text for text in (*(row.text for row in diagram.rows), *diagram.notes) if "round" in text.en]
    assert diagram.rows[0].text.en.startswith("QM crashes")
    assert [row.at_us for row in diagram.rows if row.tone == "violation"] == [3_100_000]
    assert [row.at_us for row in diagram.rows] == sorted(row.at_us for row in diagram.rows)
    assert diagram.rows[-1].at_us == elected_us
    assert [row for row in diagram.rows if "RequestVote" in row.text.en or "ViewChange" in row.text.en]


def test_the_columns_follow_the_order_of_the_scenario_like_those_of_the_timeline():
    text = SCENARIO.format(consensus="model: raft, first_leader: US", fault="crash: leader", check=NEW_LEADER)
    result = ipchain.run(ipchain.load_text(text.replace("offices: 4", "offices: [US, EM, JP, GB]")))

    assert ipchain.explain(result).lanes == ("US", "EM", "JP", "GB")


def test_an_election_that_never_succeeds_is_shown_until_the_deadline():
    result = run(fault="partition: [[QM, QN], [QO, QP]]", check=NEW_LEADER.replace("100 ms", "8 s"))
    diagram = ipchain.explain(result)

    assert "from 3.000 s to 11.000 s" in diagram.title.en
    assert (diagram.rows[-1].at_us, diagram.rows[-1].tone) == (11 * SECOND, "violation")
    assert [row for row in diagram.rows if "Vote" in row.text.en]


def test_a_wait_without_a_time_limit_has_no_deadline_and_omits_repeats():
    diagram = ipchain.explain(run(fault="crash: QP", check="eventually: {leader: QP}"))

    assert "from 0.000 s to 14.000 s" in diagram.title.en
    assert not [row for row in diagram.rows if row.tone == "violation"]
    assert len(diagram.rows) < MAX_LINES / 2


def test_a_wait_without_messages_has_no_diagram():
    result = run("model: raft, election_timeout: [100 s, 110 s]")

    assert result.verdict == "does-not-hold"
    assert ipchain.explain(result) is None
