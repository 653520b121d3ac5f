"""The message diagrams: what they select, what their captions say, and that each arrow agrees with the trace."""

import re
from functools import cache
from xml.etree import ElementTree as ET

import msgspec
import pytest
from msgspec.structs import replace

import ipchain
from ipchain.foundation.trace import journal
from ipchain.foundation.trace.packed_messages import PackedMessages
from ipchain.report.charts.message_families import get_family_id
from ipchain.report.data import phase_messages
from ipchain.report.data.phases import MAX_DIAGRAMS, gather_phases
from ipchain.report.data.run import RunData, collect_run_data
from ipchain.report.page.phases import export_phase_svg, render_phase_panel, render_unrecorded_panel
from ipchain.report.page.words import Localizer
from ipchain.report.page.writer import SectionLocalizer
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from ipchain.tools.search.fuzz.schedule import draw_schedule
from tests.support.paths import ROOT
from tests.support.report.page_reader import scenario_of
from tests.support.report.phase_oracle import TraceFacts, find_disagreements
from tests.support.report.shipped_runs import collect_shipped_data
from tests.support.wording.sentences import pattern, wording

PROTOCOLS = ("pbft", "raft", "tendermint", "hotstuff", "authority", "hub")
ENGLISH = Localizer("en")
FILING = "{id: filing, at: 3 s, register: {right: nova, kind: trade-mark, at_office: JP, owner: Ann}}"
WITH_INVENTED = "{QM: {name: '<b>&x', near: EM}, EM: {}, GB: {}, JP: {}}"
CRASH = "{at: 2 s, crash: EM}"


@cache
def run_filing(protocol="pbft", faults="", *, steps=FILING, offices="[EM, GB, JP, US]", more="", **options):
    text = (
        f"ipchain: 1\ntitle: Phases\noffices: {offices}\nparties: [Ann, Bob]\nduration: 10 s\n"
        f"consensus: {protocol}\nsteps: [{steps}]\nfaults: [{faults}]\n{more}\n"
    )
    return run(scenario_of(text), measured=False, **options)


def list_diagrams(result):
    return gather_phases(RunFacts(result)).diagrams


def find_diagram(result, step="filing"):
    """Return the diagram of a step, after checking all diagrams of the run against its trace."""
    assert list_disagreements(result) == []
    return next(diagram for diagram in list_diagrams(result) if diagram.step == step)


def list_disagreements(result):
    facts = TraceFacts(result)
    words = Localizer("en", result.scenario.clock)
    return [
        f"{diagram.subject} at {diagram.at_us}: {disagreement}"
        for diagram in list_diagrams(result)
        for disagreement in find_disagreements(facts, diagram, render_phase_panel(diagram, 1, words))
    ]


def read_caption(diagram):
    return "".join(ET.fromstring(render_phase_panel(diagram, 1, ENGLISH))[0].itertext())


def list_phases(diagram):
    return [(phase.kind, phase.sent, phase.lost) for phase in diagram.phases]


def test_a_pbft_round_has_the_messages_of_the_paper():
    diagram = find_diagram(run_filing())
    assert list_phases(diagram) == [("Relay", 3, 0), ("PrePrepare", 3, 0), ("Prepare", 9, 0), ("Commit", 12, 0)]
    assert re.match(r"Messages of step 1 Committed after \d+ ms\. 27 of the", read_caption(diagram))


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("transport", ["simulated", "memory"])
def test_the_demo_opens_with_the_step_asked_about_and_its_view_change(transport):
    options = {"speed": "max"} if transport == "memory" else {}
    result = run("tour", transport=transport, **options)
    step, election, *_ = collect_run_data(result).phases.diagrams
    assert list_disagreements(result) == []
    assert step.step == "assignment"
    assert list_phases(step) == [
        ("Relay", 3, 1), ("ViewChange", 9, 3), ("NewView", 3, 1),
        ("PrePrepare", 3, 1), ("Prepare", 6, 2), ("Commit", 9, 3),
    ]  # fmt: skip
    assert pattern("phases.waited", event=wording("phases.a-view-change")).search(read_caption(step))
    assert step.lanes[0].outage == "down"
    assert (election.subject, election.office, election.round) == ("election", "EM", 1)


@pytest.mark.slow
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_only_votes_that_name_their_block_are_called_messages_of_the_step(protocol):
    result = run_filing(protocol, "{at: 2 s, for: 4 s, crash: leader}")
    title = "Messages of step 1" if protocol in {"pbft", "tendermint"} else "Messages during step 1"
    assert read_caption(find_diagram(result)).startswith(f"{title} Committed after")
    assert "other" not in map(get_family_id, result.trace.counts)


@pytest.mark.slow
def test_under_load_the_votes_for_other_blocks_are_left_out():
    result = run_filing(
        "{protocol: pbft, block_interval: 20 ms}",
        more="load: [{register: {kind: trade-mark}, rate: 30 / s, until: 4 s}]",
    )
    diagram = find_diagram(result)
    assert [phase.sent for phase in diagram.phases] == [3, 3, 9, 12]
    assert diagram.period_messages > 50


@pytest.mark.slow
def test_a_plugin_gets_the_messages_of_a_time_window(tmp_path):
    plugin = ROOT / "examples/qbft/qbft.py"
    (tmp_path / "qbft.py").write_bytes(plugin.read_bytes())
    path = tmp_path / "own.ipchain.yaml"
    path.write_text(
        "ipchain: 1\ntitle: Own\noffices: [EM, GB, JP, US]\nparties: [Ann]\nduration: 6 s\n"
        f"consensus: {{protocol: 'qbft.py:Qbft'}}\nsteps: [{FILING}]\n"
    )
    diagram = find_diagram(run(ipchain.load(path, allow_code=True).value))
    assert {("Proposal", 3, 0), ("Prepare", 12, 0), ("Seal", 12, 0)} <= set(list_phases(diagram))
    assert read_caption(diagram).startswith("Messages during step 1 Committed")


@pytest.mark.slow
@pytest.mark.parametrize(("groups", "cuts"), [("[[EM, GB], [JP, US]]", (1,)), ("[[EM, JP], [GB, US]]", ())])
def test_a_partition_is_a_line_only_between_adjacent_groups(groups, cuts):
    diagram = find_diagram(run_filing(faults=f"{{at: 2 s, for: 3 s, partition: {groups}}}"))
    relay, *_, commit = diagram.phases
    assert (relay.is_partitioned, relay.cuts, relay.lost) == (True, cuts, 2)
    assert not commit.is_partitioned
    caption = read_caption(diagram)
    partition_only = pattern("phases.waited", event=wording("phases.a-partition"))
    assert partition_only.search(caption) or pattern("phases.waited-twice").search(caption)


@pytest.mark.slow
def test_the_altered_messages_of_a_byzantine_leader_are_marked():
    fault = "{at: 1 s, byzantine: {office: QM, behaviour: equivocate}}"
    diagram = find_diagram(run_filing("{protocol: pbft, first_leader: QM}", fault, offices=WITH_INVENTED))
    assert [lane.office for lane in diagram.lanes if lane.is_byzantine] == ["QM"]
    assert {arrow.sender for phase in diagram.phases for arrow in phase.arrows if arrow.is_altered} == {0}
    assert wording("phases.altered") in read_caption(diagram)


@pytest.mark.slow
def test_a_lost_relay_is_followed_by_the_one_that_reached_the_leader():
    diagram = find_diagram(run_filing(faults="{at: 2 s, for: 3 s, partition: {isolate: JP}}"))
    assert list_phases(diagram)[:3] == [("Relay", 3, 3), ("Relay", 1, 0), ("PrePrepare", 3, 0)]


@pytest.mark.slow
def test_the_relay_of_a_later_request_is_not_shown_as_a_message_of_the_step():
    later = FILING.replace("filing", "later").replace("nova", "luna").replace("3 s", "3.2 s")
    result = run_filing(faults="{at: 2 s, until: 3.1 s, partition: {isolate: JP}}", steps=f"{FILING}, {later}")
    later_relay = find_diagram(result, "later").phases[0]
    assert later_relay.kind == "Relay"
    assert later_relay.first_us not in [phase.first_us for phase in find_diagram(result).phases]


@pytest.mark.slow
def test_many_offices_share_a_lane_but_keep_their_counts():
    result = run_filing(faults="{at: 2 s, crash: leader}", offices="[AU, BR, CA, CN, EM, GB, JP, KR, SG, US]")
    diagram = find_diagram(result)
    assert [(lane.office, lane.size) for lane in diagram.lanes] == [("AU", 1), ("BR", 1), ("JP", 1), ("", 7)]
    assert list_phases(diagram)[-1] == ("Commit", 81, 9)


def test_a_step_without_a_quorum_is_pending():
    diagram = find_diagram(run_filing(faults="{at: 2 s, crash: GB}, {at: 2 s, crash: US}"))
    assert "Still pending at JP after 7 s, when the run ended." in read_caption(diagram)
    assert [phase.kind for phase in diagram.phases][:3] == ["Relay", "PrePrepare", "Prepare"]
    assert diagram.height == 0


def test_a_step_that_waits_for_a_pending_one_was_never_submitted():
    sale = "{id: sale, assign: {right: nova, at_office: JP, from: Ann, to: Bob}}"
    result = run_filing(faults="{at: 2 s, crash: GB}, {at: 2 s, crash: US}", steps=f"{FILING}, {sale}")
    assert read_caption(find_diagram(result, "sale")) == "Messages of step 1 The step was never submitted."


def test_a_failed_expectation_opens_its_step():
    sale = "{id: sale, at: 5 s, assign: {right: nova, at_office: GB, from: Bob, to: Ann}}"
    result = run_filing(steps=f"{FILING}, {sale}", more="expect: [{outcome: {step: sale, is: final}}]")
    assert list_diagrams(result)[0] == find_diagram(result, "sale")
    assert "Ordered in a block, and refused after" in read_caption(find_diagram(result, "sale"))


def test_of_several_ballots_the_slowest_is_shown():
    steps = (
        "{id: motion, at: 2 s, propose: {at_office: EM, decision: suspend-office, office: US}},"
        "{id: ballots, vote: {proposal: motion, ballots: {EM: no, GB: yes, JP: yes}}}"
    )
    result = run_filing(steps=steps)
    diagram = find_diagram(result, "ballots")
    ballots = [request for request in RunFacts(result).requests.timings if request.verb == "vote"]
    assert diagram.took_us == max(request.decided_at - request.due_at for request in ballots)
    assert "The slowest of 3 requests" in read_caption(diagram)


@pytest.mark.slow
def test_at_most_twelve_diagrams_are_kept():
    filings = ", ".join(FILING.replace("filing", f"filing-{index}").replace("nova", f"n{index}") for index in range(14))
    assert len(list_diagrams(run_filing(steps=filings))) == MAX_DIAGRAMS


@pytest.mark.slow
def test_a_dated_step_waits_for_days():
    text = (
        "ipchain: 1\ntitle: Dated\noffices: [JP, EM, GB, CN]\nparties: [Ann]\ndated_by: order\n"
        f"steps: [{FILING.replace('3 s', '2026-07-13')}]\n"
        "faults: [{at: 2026-07-13, until: 2026-07-16, partition: {isolate: JP}}]\n"
    )
    diagram = find_diagram(run(scenario_of(text)))
    assert "Committed after 2 days 12 h" in read_caption(diagram)  # from noon to the third midnight


def test_a_run_without_its_messages_says_so():
    data = gather_phases(RunFacts(run_filing(keep_messages=False)))
    assert (data.recorded, data.diagrams) == (False, ())
    assert "did not keep its messages" in render_unrecorded_panel(ENGLISH)


@pytest.mark.slow
def test_a_packed_trace_gives_the_same_diagrams_and_is_unpacked_only_where_needed(monkeypatch):
    expected = list_diagrams(run_filing(faults=CRASH))
    monkeypatch.setattr(journal, "PACK_AFTER_MESSAGES", 7)
    monkeypatch.setattr(journal, "MESSAGES_PER_PACK", 7)
    monkeypatch.setattr(journal, "PACK_FIRST_AFTER_MESSAGES", 7)
    result = run_filing(faults=CRASH, more="# packed, so not the cached run")
    unpacked = set()
    unpack = PackedMessages.unpack
    monkeypatch.setattr(PackedMessages, "unpack", lambda packed: unpacked.add(id(packed)) or unpack(packed))

    assert list_diagrams(result) == expected

    unpacked.clear()
    mostly_heartbeats = run_filing("raft", more="# packed")
    list_diagrams(mostly_heartbeats)
    assert 0 < len(unpacked) < len(mostly_heartbeats.trace.only(PackedMessages)) / 2


def test_of_too_many_messages_the_last_are_shown_with_their_period(monkeypatch):
    monkeypatch.setattr(phase_messages, "MAX_PERIOD_MESSAGES", 20)
    diagram = find_diagram(run_filing(faults=CRASH))
    assert diagram.phases[-1].kind == "Commit"
    assert re.match(r"Messages during step 1 .* messages from 0:07 to 0:07$", read_caption(diagram))


@pytest.mark.slow
def test_the_dossier_keeps_the_diagrams_and_opens_without_them():
    dossier = collect_shipped_data("tour")
    stored = msgspec.to_builtins(dossier)
    assert msgspec.json.decode(msgspec.json.encode(stored), type=RunData).phases == dossier.phases
    del stored["phases"]
    assert msgspec.json.decode(msgspec.json.encode(stored), type=RunData).phases is None


def test_the_svg_file_needs_no_stylesheet():
    content = export_phase_svg(find_diagram(run_filing(faults=CRASH)), 1, ENGLISH)
    elements = list(ET.fromstring(content).iter())
    assert {element.get("stroke") for element in elements if element.get("class") == "seq-cross"} == {"#b7231b"}
    assert b"var(" not in content
    assert b"No legal effect" in content


@pytest.mark.slow
def test_markup_in_a_name_stays_text():
    dossier = collect_run_data(run(run_filing(faults=CRASH, offices=WITH_INVENTED).scenario))
    words = SectionLocalizer("en", "phases", dossier.head)
    panel = ET.fromstring(render_phase_panel(dossier.phases.diagrams[0], 1, words))
    assert "<b>&x" in panel.itertext()


# ---- the oracle --------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.sampled_in_ci(13)
@pytest.mark.parametrize("seed", range(1, 13))
def test_the_diagrams_of_a_random_run_agree_with_its_trace(seed):
    result = run(draw_schedule(PROTOCOLS[seed % len(PROTOCOLS)], seed), measured=False)
    assert list_disagreements(result) == []


@pytest.mark.sampled(2)
@pytest.mark.parametrize(("protocol", "seed"), [("authority", 10), ("hub", 11)])
def test_the_diagrams_of_a_short_random_run_agree_with_its_trace(protocol, seed):
    result = run(draw_schedule(protocol, seed), measured=False)
    assert list_diagrams(result)
    assert list_disagreements(result) == []


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("protocol", "seed"), [("tendermint", 2), ("hub", 23)])
def test_the_loss_of_a_message_from_before_the_period_is_not_blamed_on_another(protocol, seed):
    assert list_disagreements(run(draw_schedule(protocol, seed), measured=False)) == []


def change_phase(diagram, kind, change):
    return replace(diagram, phases=tuple(change(phase) if phase.kind == kind else phase for phase in diagram.phases))


def change_arrow(diagram, kind, index, **fields):
    def change(phase):
        arrows = list(phase.arrows)
        arrows[index] = replace(arrows[index], **fields)
        return replace(phase, arrows=tuple(arrows))

    return change_phase(diagram, kind, change)


def change_last_lane(diagram, **fields):
    return replace(diagram, lanes=(*diagram.lanes[:-1], replace(diagram.lanes[-1], **fields)))


PLANTED_BUGS = {
    "arrow: no PrePrepare": lambda diagram: change_arrow(diagram, "PrePrepare", -1, sender=2),
    "arrow: no Prepare": lambda diagram: change_arrow(diagram, "Prepare", 0, lost=0),
    "loss: no Commit": lambda diagram: change_arrow(diagram, "Commit", -1, lost=1),
    "count: Relay": lambda diagram: change_arrow(diagram, "Relay", -1, sent=2),
    "arrow: US altered": lambda diagram: change_arrow(diagram, "Prepare", -1, is_altered=True),
    "arrow: Prepare is missing": lambda diagram: change_phase(
        diagram, "Prepare", lambda phase: replace(phase, arrows=phase.arrows[:-1])
    ),
    "count: the election": lambda diagram: change_phase(
        diagram, "ViewChange", lambda phase: replace(phase, arrows=phase.arrows[1:])
    ),
    "time: no NewView": lambda diagram: change_phase(
        diagram, "NewView", lambda phase: replace(phase, first_us=phase.first_us - 1)
    ),
    "count: 33 of the 34": lambda diagram: replace(diagram, period_messages=34),
    "commit: US is labelled 1": lambda diagram: change_last_lane(diagram, reached_us=diagram.origin_us + 1_000_000),
    "commit: US is labelled down": lambda diagram: change_last_lane(diagram, outage="down"),
    "commit: US is labelled other block": lambda diagram: change_last_lane(diagram, has_other_block=True),
    "commit: Block 9": lambda diagram: replace(diagram, height=9),
    "caption": lambda diagram: replace(diagram, took_us=2 * diagram.took_us),
}


@pytest.mark.sampled(7)
@pytest.mark.parametrize("complaint", PLANTED_BUGS)
def test_the_oracle_finds_a_planted_bug(complaint):
    result = run_filing(faults=CRASH)
    diagram = find_diagram(result)
    panel = render_phase_panel(PLANTED_BUGS[complaint](diagram), 1, ENGLISH)
    assert any(finding.startswith(complaint) for finding in find_disagreements(TraceFacts(result), diagram, panel))
