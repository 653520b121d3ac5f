"""The timeline tells what happened, not what the scenario intended: ballots, stops, leaders, rounds and faults."""

import re
from functools import cache

import pytest

import ipchain
from ipchain.analysis.checkers.consensus.safety import SingleLeaderGuarantee
from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.trace import LeaderChosen, OfficeStopped
from ipchain.report.data.leaders import gather_leaders
from ipchain.report.office_tables import build_offices_table
from ipchain.report.timeline.recorder import TimelineRecorder
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.report.timeline_oracle import find_disagreements, timeline_of
from tests.support.wording.sentences import as_clause, as_sentence, capitalize, pattern, wording

FILING = "{id: filing, at: 3 s, register: {right: nova, kind: trade-mark, at_office: JP, owner: Ann}}"
SALE = "{id: sale, at: 20 s, assign: {right: nova, at_office: JP, from: Ann, to: Bob}}"
FIVE = "[EM, GB, JP, US, KR]"
EXPULSION = (
    "{id: motion, at: 8 s, propose: {at_office: EM, decision: expel-office, office: KR}}",
    "{id: ballots, vote: {proposal: motion, ballots: {EM: yes, GB: yes, JP: yes, US: yes}}}",
)
SUSPENSION = "{id: motion, at: 8 s, propose: {at_office: EM, decision: suspend-office, office: US}}"
WEIGHTED = "governance: {model: weighted, weights: {EM: 1, GB: 1, JP: 1, US: 1, KR: 1}}"
EPOCH_OFFSET = re.compile(r"\b\d{7,}\b")


@cache
def play(*steps, faults="", consensus="pbft", offices="[EM, GB, JP, US]", more=""):
    text = (
        f"ipchain: 1\ntitle: Rows\noffices: {offices}\nparties: [Ann, Bob]\nduration: 40 s\nconsensus: {consensus}\n"
        f"steps: [{', '.join((FILING, *steps))}]\nfaults: [{faults}]\n{more}\n"
    )
    return run(ipchain.load(text).value)


def list_rows(result, *kinds):
    return [row.text.en for row in timeline_of(result).rows if not kinds or row.kind in kinds]


def find_step_row(result, step):
    (row,) = (row for row in timeline_of(result).rows if (row.kind, row.subject) == ("step", step))
    return row.text


def count_leader_changes(result):
    (metric,) = (metric for metric in result.measurements if metric.name == "leader_changes")
    return metric.value


def count_crashes(result):
    table = build_offices_table(RunFacts(result))
    index = [column.name for column in table.columns].index("stops")
    return sum(row[index] for row in table.rows)


def vote(ballots, start="", name="ballots"):
    return f"{{id: {name}, {start} vote: {{proposal: motion, ballots: {{{ballots}}}}}}}"


# ---- ballots ----


def play_chair_vote():
    return play(SUSPENSION, vote("EM: yes, GB: no, JP: no"), consensus="raft", more="governance: rotating-chair")


def test_refused_ballots_are_not_shown_as_cast():
    text = find_step_row(play_chair_vote(), "ballots")
    assert ": EUIPO yes: adopted; the ballots of UKIPO and JPO were refused (the office has neither a vote" in text.en
    assert "选票被拒绝" in text.zh
    assert "反对" not in text.zh


def test_a_live_row_shows_the_same_ballots():
    result = play_chair_vote()
    recorder = TimelineRecorder(result.scenario)
    for now, event in result.trace.only(*recorder.watches):
        recorder.observe(now, event)
    recorder.flush()
    (row,) = (event.to_row() for event in recorder.timeline_events if event.subject == "ballots")
    assert row.text == find_step_row(result, "ballots")


@pytest.mark.slow
def test_the_ballot_of_an_expelled_office_is_not_shown_as_cast():
    second_motion = "{id: second, at: 15 s, propose: {at_office: EM, decision: suspend-office, office: US}}"
    ballots = "{id: later, vote: {proposal: second, ballots: {EM: yes, GB: yes, JP: yes, KR: no}}}"
    text = find_step_row(play(*EXPULSION, second_motion, ballots, consensus="raft", offices=FIVE), "later").en
    assert "KIPO no" not in text
    reason = as_clause(wording("vote-reasons.not-a-member"))
    assert wording("answer.ballots-refused", count=1, offices="KIPO", reason=reason) in text


@pytest.mark.slow
def test_a_second_ballot_is_not_shown_as_cast():
    steps = (vote("EM: yes", "at: 10 s,"), vote("EM: no, GB: yes, JP: yes", "at: 12 s,", "again"))
    text = find_step_row(play(SUSPENSION, *steps), "again").en
    reason = as_clause(wording("vote-reasons.voted-before"))
    refusal = wording("answer.ballots-refused", count=1, offices="EUIPO", reason=reason)
    assert f": UKIPO and JPO yes: adopted; {refusal}" in text


@pytest.mark.slow
def test_late_ballots_are_not_shown_as_cast():
    motion = SUSPENSION.replace("office: US", "office: US, voting_period: 5 s")
    text = find_step_row(play(motion, vote("EM: yes, GB: yes, JP: yes", "at: 20 s,")), "ballots").en
    proposal = wording("caption.motion", purpose=wording("caption.suspend", office="USPTO"))
    caption = wording("caption.vote-without-ballots", proposal=proposal)
    refusal = wording("timeline.line-refused", outcome="refused", code=as_clause(wording("vote-reasons.too-late")))
    assert text == f"{caption}: {refusal}."


@pytest.mark.slow
def test_a_ballot_that_never_reaches_the_ledger_is_not_shown_as_cast():
    result = play(SUSPENSION, vote("EM: yes, GB: yes, JP: yes"), faults="{at: 5 s, crash: JP}")
    text = find_step_row(result, "ballots").en
    missing = wording("answer.ballots-missing", count=1, offices="JPO")
    assert f": EUIPO and UKIPO yes: {wording('timeline.line-open')}; {missing}." in text


@pytest.mark.slow
def test_a_decision_that_cannot_be_enacted_has_a_row():
    steps = (
        "{id: motion, at: 5 s, propose: {at_office: EM, decision: expel-office, office: KR}}",
        "{id: twin, at: 5 s, propose: {at_office: GB, decision: change-weight, office: KR, weight: 2}}",
        vote("EM: yes, GB: yes, JP: yes, US: yes", "at: 10 s,"),
        vote("EM: yes, GB: yes, JP: yes, US: yes", "at: 15 s,", "again").replace("motion", "twin"),
    )
    (row,) = list_rows(play(*steps, consensus="raft", offices=FIVE, more=WEIGHTED), "motion")
    assert wording("timeline.motion-void", reason=as_clause(wording("vote-reasons.amendment-impossible"))) in row


# ---- stops ----


def test_a_repair_is_no_crash():
    result = play(SALE, faults="{at: 15 s, for: 15 s, disk: {office: GB, what: corrupt}}")
    rows = list_rows(result)
    assert "UKIPO stops to reopen the store, which is now repaired." in rows
    assert any(row.startswith("UKIPO finds its store damaged") for row in rows)
    assert not any("crash" in row or "The copies of EUIPO, JPO and USPTO agree again" in row for row in rows)
    assert count_crashes(result) == 0


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("steps", "faults", "consensus", "reason", "row"),
    [
        (
            (SALE,),
            "{at: 15 s, for: 15 s, disk: {office: GB, what: full}}",
            "pbft",
            "write-failed",
            wording("timeline.stop-for", offices="UKIPO", count=1, why=wording("word-stop-reason.write-failed")),
        ),
        (("{at: 9 s, new-store: {at_office: GB}}",), "", "pbft", "new-store", wording("word-stop-reason.new-store")),
        (("{at: 9 s, new-store: {at_office: GB}}",), "", "raft", "new-key", wording("word-stop-reason.new-key")),
    ],
)
def test_a_stop_is_shown_with_its_reason(steps, faults, consensus, reason, row):
    result = play(*steps, faults=faults, consensus=consensus)
    assert reason in {event.why for _, event in result.trace.only(OfficeStopped)}
    assert any(row in text for text in list_rows(result))
    assert not any("crash" in text for text in list_rows(result))
    assert count_crashes(result) == 0
    assert find_disagreements(result) == []


@pytest.mark.slow
def test_an_office_that_is_down_neither_crashes_again_nor_resumes():
    faults = "{at: 5 s, for: 20 s, crash: GB}, {at: 7 s, for: 2 s, crash: GB}, {at: 10 s, for: 5 s, pause: GB}"
    result = play(SALE, faults=faults)
    assert [row for row in list_rows(result) if "crashes" in row or "resumes" in row] == ["UKIPO crashes."]
    assert count_crashes(result) == 1
    assert {row.states for row in timeline_of(result).rows if 5_000_000 <= row.at_us < 25_000_000} == {"* . o o"}
    assert find_disagreements(result) == []


# ---- leaders and rounds ----


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("consensus", ["pbft", "hotstuff", "tendermint", "authority"])
def test_no_row_or_chart_shows_the_offset_of_an_epoch(consensus):
    result = play(*EXPULSION, SALE, faults="{at: 18 s, for: 20 s, crash: leader}", consensus=consensus, offices=FIVE)
    assert max(event.round for _, event in result.trace.only(LeaderChosen)) > 1_000_000
    assert not EPOCH_OFFSET.search(" ".join(list_rows(result)))
    leaders = gather_leaders(RunFacts(result))
    assert max(*leaders.rounds.values, *(period.round for period in leaders.periods)) < 1_000_000
    changes = sum(row.count for row in timeline_of(result).rows if row.kind == "election")
    assert changes == count_leader_changes(result)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("steps", "consensus"),
    [
        (EXPULSION, "pbft"),
        (
            (EXPULSION[0].replace("expel", "admit"), EXPULSION[1]),
            "{model: pbft, members: [EM, GB, JP, US]}",
        ),
    ],
)
def test_a_primary_that_stays_through_a_change_of_members_is_no_leader_change(steps, consensus):
    result = play(*steps, consensus=consensus, offices=FIVE)
    assert count_leader_changes(result) == 0
    first_view = wording("timeline.first-view", office="EUIPO", round=0)
    assert list_rows(result, "election", "reelection") == [as_sentence(first_view)]
    blocks_with_entries = {entry.height for _, entry in RunFacts(result).requests.entries.values()}
    change = wording("timeline-consensus.new-members", height=257)
    padding = wording("timeline-consensus.null-requests", count=256 - len(blocks_with_entries))
    assert list_rows(result, "membership")[-1] == as_sentence(f"{change}; {padding}")


@pytest.mark.slow
def test_a_new_consensus_key_is_no_new_membership():
    result = play("{at: 8 s, rotate-key: {at_office: GB, role: consensus}}")
    assert count_leader_changes(result) == 0
    (row,) = list_rows(result, "membership")
    assert row.startswith(capitalize(wording("timeline-consensus.new-keys", height=257)) + "; ")


@pytest.mark.slow
def test_another_primary_in_a_new_epoch_is_a_leader_change_without_a_view_change():
    expulsion = (EXPULSION[0].replace("office: KR", "office: EM"), vote("GB: yes, JP: yes, US: yes, KR: yes"))
    result = play(*expulsion, offices=FIVE)
    assert count_leader_changes(result) == 1
    assert as_sentence(pattern("timeline.takes-over")).fullmatch(list_rows(result, "election")[-1])


def test_a_leader_that_is_elected_again_is_no_leader_change():
    result = play(faults="{at: 5 s, for: 1 s, crash: JP}", consensus="raft", offices="[JP]")
    assert list_rows(result, "reelection") == ["JPO is elected leader for term 2."]
    assert count_leader_changes(result) == 0


# ---- faults and keys ----


@pytest.mark.slow
def test_a_fault_that_hit_nothing_or_never_began_says_so():
    faults = "{at: 10 s, for: 5 s, crash: {office: GB, when: before-apply}}, {after: sale, for: 1 s, pause: US}"
    result = play(SALE, faults=faults + ", {at: 18 s, crash: JP}")
    assert as_sentence(pattern("timeline.fault-missed")).fullmatch(list_rows(result, "fault")[0])
    assert list_rows(result, "fault")[1] == as_sentence(wording("timeline.crash", offices="JPO", count=1))
    assert list_rows(result, "end")[0].endswith(f"; {wording('timeline.never-begun', count=1)}.")


@pytest.mark.slow
def test_a_partition_heals_only_when_no_fault_continues_it():
    partition = "partition: {isolate: GB}"
    result = play(faults=f"{{at: 5 s, for: 5 s, {partition}}}, {{at: 7 s, for: 8 s, {partition}}}")
    assert [row.at_us for row in timeline_of(result).rows if "heals" in row.text.en] == [15_000_000]


@pytest.mark.slow
@pytest.mark.parametrize("has_quorum", [True, False])
def test_a_key_is_revoked_and_replaced_only_if_the_ledger_records_it(has_quorum):
    outage = "" if has_quorum else ", {at: 5 s, crash: [JP, US]}"
    rows = list_rows(play(faults="{at: 10 s, for: 5 s, key: {office: GB, event: revoked}}" + outage))
    assert as_sentence(wording("timeline.revocation-submitted", which="event", office="UKIPO")) in rows
    keys = ["timeline.key-revoked", "timeline.key-replaced"]
    changes = [key for row in rows for key in keys if pattern(key).match(row)]
    assert changes == (keys if has_quorum else [])


# ---- diagrams ----


def test_a_violation_names_the_epoch_instead_of_its_offset():
    guarantee = SingleLeaderGuarantee(epoch_stride=MODELS["pbft"].epoch_stride)
    for office in ("EM", "GB"):
        guarantee.observe(0, LeaderChosen(office, 1_000_000_002))
    assert "round 2 (epoch 1)," in guarantee.tally.first_violation.observed


@pytest.mark.slow
def test_a_weighted_quorum_is_given_in_votes_because_a_count_of_offices_would_mean_any_offices():
    result = play(
        consensus="{model: tendermint, voting_power: weights}", offices="{EM: {weight: 10}, GB: {}, JP: {}, US: {}}"
    )
    assert "offices with 9 of 13 votes" in timeline_of(result).introduction[0].en
