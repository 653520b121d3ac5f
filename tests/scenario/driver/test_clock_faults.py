"""Drift changes the rate of timers, a clock fault ends on time, and a wrong clock changes no vote unexplained."""

import pytest

from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import BlockCommitted, EntryExecuted, LeaderChosen
from ipchain.foundation.trace.events import ClocksCompared
from ipchain.report.answers.vote_clocks import describe_wrong_clock
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.scenario.fault_runs import assert_holds, list_sent, run_input, run_text

pytestmark = pytest.mark.slow

LIVE = {"transport": "memory", "speed": "max"}
TRUSTING = ["raft", "authority", "hub"]
BFT = ["pbft", "hotstuff", "tendermint"]
BROAD_BFT = [pytest.param(protocol, marks=pytest.mark.broad) for protocol in BFT]

HEARTBEATS = """
ipchain: 1
title: Heartbeats
offices: [EM, GB, JP]
consensus: {protocol: raft, first_leader: EM, heartbeat: 100 ms, election_timeout: [8 s, 9 s]}
duration: 12 s
faults: [{at: 2050 ms, for: 5 s, clock_skew: {%s}}]
"""

VOTE = """
ipchain: 1
title: A vote without ballots
offices: [EM, GB, JP, US]
consensus: {protocol: %s, first_leader: EM}
governance: {voting_period: 20 s}
duration: 2 min
steps: [{id: motion, at: 10 s, propose: {at_office: GB, decision: suspend-office, office: US}}]
load: {rate: 1/s, until: 25 s}
faults: [%s]
"""


def count_heartbeats(result, since_s, until_s):
    sent = list_sent(result, "Heartbeat")
    return sum("GB" in event.receivers for now, event in sent if since_s * SECOND <= now < until_s * SECOND)


def measure_max_jump_us(result):
    return max(block.ledger_time - now for now, block in result.trace.only(BlockCommitted))


def list_exclusions(result):
    return [(now // SECOND, event.excluded) for now, event in result.trace.only(ClocksCompared)]


def explain_vote(result):
    facts = RunFacts(result)
    motion = facts.motions.by_id["motion"]
    clause = describe_wrong_clock(facts, motion)
    return motion.decided_us // SECOND, clause and clause.key


def test_a_slow_leader_sends_fewer_messages():
    assert_holds(run_input("clock-without-timers"))


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("options", [{}, LIVE], ids=["simulated", "live"])
@pytest.mark.parametrize(
    ("error", "heartbeats"),
    [("drift: -40 %", 30), ("drift: +90 %", 95), ("frozen: yes", 0), ("offset: +50 s", 50), ("offset: -50 s", 50)],
)
def test_timers_follow_the_rate_of_the_clock_but_not_its_offset(error, heartbeats, options):
    result = run_text(HEARTBEATS % f"office: EM, {error}", measured=False, **options)
    tolerance = 1 + heartbeats // 10 if options else 1

    assert count_heartbeats(result, 2.06, 7.05) == pytest.approx(heartbeats, abs=tolerance)
    assert count_heartbeats(result, 7.5, 11.5) == pytest.approx(40, abs=4 if options else 1)


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("protocol", ["raft", "pbft", "hotstuff"])
@pytest.mark.parametrize("offset", ["+9 s", "-9 s"])
def test_an_offset_at_a_follower_starts_no_timeout(protocol, offset):
    fault = f"{{at: 12 s, for: 5 s, clock_skew: {{office: JP, offset: {offset}}}}}"
    skewed, healthy = (run_text(VOTE % (protocol, faults), "duration=26 s") for faults in (fault, ""))

    assert skewed.trace.counts == healthy.trace.counts
    assert skewed.trace.only(LeaderChosen) == healthy.trace.only(LeaderChosen)


def test_two_short_faults_are_over_when_they_end():
    assert_holds(run_input("skew-never-ends"))


@pytest.mark.parametrize(
    "protocol", ["tendermint", *(pytest.param(name, marks=pytest.mark.broad) for name in TRUSTING), *BROAD_BFT[:2]]
)
def test_the_ledger_goes_on_after_all_clocks_were_ahead(protocol):
    faults = "{at: 3 s, for: 4 s, clock_skew: {office: all, offset: +1 h}}"
    result = run_text(VOTE % (protocol, faults) + "expect: [liveness]")

    assert measure_max_jump_us(result) > 3_500 * SECOND
    assert_holds(result)


@pytest.mark.sampled_in_ci(11)
@pytest.mark.parametrize("protocol", [*TRUSTING, *BROAD_BFT])
@pytest.mark.parametrize("name", ["vote-after-skew", "clock-ends-vote"])
def test_a_clock_that_is_an_hour_ahead_moves_no_vote(name, protocol):
    result = run_input(name, f"consensus.protocol={protocol}")

    assert_holds(result)
    assert measure_max_jump_us(result) <= 0


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("options", [{}, LIVE], ids=["simulated", "live"])
def test_an_excluded_hub_commits_nothing_and_the_answer_names_its_clock(options):
    result = run_text(VOTE % ("hub", "{at: 15 s, for: 30 s, clock_skew: {office: EM, offset: +1 h}}"), **options)

    assert list_exclusions(result) == [(15, ("EM",)), (45, ())]
    assert not [now for now, _ in result.trace.only(BlockCommitted) if 17 * SECOND < now < 45 * SECOND]
    assert measure_max_jump_us(result) <= 0
    assert explain_vote(result)[1] == "motion-clock-excluded"


@pytest.mark.parametrize(("error", "excluded_at_s"), [("frozen: yes", 65), ("drift: +100 %, offset: +20 s", 45)])
def test_a_drifting_clock_is_excluded_once_it_is_a_minute_off(error, excluded_at_s):
    result = run_text(VOTE % ("hub", f"{{at: 5 s, for: 70 s, clock_skew: {{office: US, {error}}}}}"))

    assert list_exclusions(result) == [(excluded_at_s, ("US",)), (75, ())]


@pytest.mark.sampled_in_ci(14)
@pytest.mark.parametrize("protocol", ["raft", "hub"])
@pytest.mark.parametrize(
    ("period", "offset", "decided_s", "key"),
    [
        ("at: 3 s, for: 3 s", "+50 s", range(72, 78), "motion-clock-ahead"),
        ("at: 13 s, for: 3 s", "+50 s", range(13, 17), "motion-clock-ahead"),
        ("at: 13 s, for: 40 s", "-50 s", range(53, 80), "motion-clock-behind"),
        ("at: 1 s, for: 2 s", "+3 s", range(30, 33), None),
    ],
)
def test_the_answer_names_a_clock_that_moved_the_deadline(protocol, period, offset, decided_s, key):
    result = run_text(VOTE % (protocol, f"{{{period}, clock_skew: {{office: EM, offset: {offset}}}}}"))
    closings = {event.entry for _, event in result.trace.only(EntryExecuted) if event.verb == "close"}

    assert explain_vote(result)[0] in decided_s
    assert explain_vote(result)[1] == key
    assert len(closings) <= 1 or key == "motion-clock-behind"


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("office", ["EM", "GB", "JP", "US"])
def test_signers_of_authority_refuse_a_block_from_the_future(office):
    fault = f"{{at: 12 s, for: 10 s, clock_skew: {{office: {office}, offset: +50 s}}}}"
    result = run_text(VOTE % ("authority", fault))

    assert measure_max_jump_us(result) <= 0
    assert explain_vote(result)[0] in range(30, 36)


def test_authority_takes_a_block_from_the_future_if_no_majority_is_left_without_its_signer():
    faults = "{at: 2 s, for: 50 s, crash: US}, {at: 12 s, for: 10 s, clock_skew: {office: EM, offset: +50 s}}"
    result = run_text(VOTE % ("authority", faults))

    assert [now for now, _ in result.trace.only(BlockCommitted) if 20 * SECOND < now < 45 * SECOND]
    assert explain_vote(result)[1] == "motion-clock-ahead"


RESTART_IN_PAUSE = """
ipchain: 1
title: An office restarts between two blocks while all clocks are behind
offices: [EM, GB, JP, US]
consensus: {protocol: pbft, first_leader: EM, block_interval: 20 s}
duration: 90 s
load: {rate: 1/s, at_offices: [JP], from: 42 s, until: 70 s, arrivals: evenly-spaced}
faults:
  - {at: 0 s, for: 85 s, clock_skew: {office: [EM, GB, JP, US], offset: -40 s}}
  - {at: 65 s, for: 2 s, crash: JP}
"""


@pytest.mark.parametrize("protocol", ["pbft", "hotstuff"])
def test_a_restarted_office_reads_the_block_interval_from_its_wall_clock(protocol):
    result = run_text(RESTART_IN_PAUSE, f"consensus.protocol={protocol}")
    assert list_sent(result, "PrePrepare", "Proposal")
    assert list_sent(result, "ViewChange", "Timeout") == []
