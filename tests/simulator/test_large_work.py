"""A run knows its cost beforehand, and does no work twice."""

import hashlib

import pytest
from msgspec.structs import replace as changed

from ipchain.analysis.metrics.interoperability import Interoperability
from ipchain.analysis.metrics.replayed_registers import prepare_replay
from ipchain.foundation.encoding import encode
from ipchain.foundation.trace import EntryExecuted
from ipchain.foundation.trace.meter import ByteMeter
from ipchain.office import footprint
from ipchain.office.messages import SubmissionRecord
from ipchain.report.data.interop import MAX_TABLE_OFFICES, build_interop_data
from ipchain.report.data.run import collect_run_data
from ipchain.rights.records import growing_lists, right
from ipchain.rights.records.growing_lists import ListEncodingCache
from ipchain.rights.replica import executor, store
from ipchain.rights.replica.shared_acts import SharedActs
from ipchain.scenario.checking.estimate import estimate_run_cost, estimate_work
from ipchain.scenario.data.standards import load_standards
from ipchain.scenario.loader import load, parse
from ipchain.simulator.runner import run
from ipchain.simulator.virtual.world import SimulatedWorld

THREE = "offices: [EM, JP, US]\nduration: 20 s\n"
MIXED = (
    "load: [{register: {kind: trade-mark}, rate: 4 / s, from: 2 s, until: 15 s, to: [EM, JP, US],"
    " mix: {register: 4, extend: 3, assign: 1, license: 1%s}}]\n"
)
LICENCES = (
    f"{THREE}load: [{{register: {{kind: trade-mark}}, at_offices: [EM], rate: 20 / s, from: 3 s, until: 13 s,"
    " model: evenly-spaced, mix: {register: 1, license: 1000000}}]"
)
MONTH = "offices: 6\nduration: 720 h\nload: [{register: {kind: trade-mark}, rate: 137 / day, share: equal}]\n"


def parsed(keys):
    return parse(f"ipchain: 1\ntitle: Large\n{keys}", "large.ipchain.yaml")


def counted(monkeypatch, owner, name):
    calls, function = [], getattr(owner, name)
    monkeypatch.setattr(owner, name, lambda *given: calls.append(1) or function(*given))
    return calls


def test_an_idle_month_is_told_to_skip_and_then_fits_its_budget():
    (advice,) = parsed(MONTH)[1]
    assert advice.code == "W660"
    assert "skip_quiet" in advice.advice[0]
    skipping, problems = parsed(f"{MONTH}skip_quiet: yes")
    assert not problems
    assert 20 * estimate_run_cost(skipping).disk_bytes < estimate_run_cost(parsed(MONTH)[0]).disk_bytes


def test_a_busy_run_is_not_told_to_skip():
    (advice,) = parsed(f"{THREE}{MIXED.replace('4 / s', '100 / s') % ''}budget: {{wall_time: 1 s}}")[1]
    assert (advice.code, [one for one in advice.advice if "skip_quiet" in one]) == ("W660", [])


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("model", ["raft", "pbft", "hotstuff", "tendermint"])
def test_the_estimate_counts_about_the_entries_and_messages_of_the_run(model):
    keys = "offices: 7\nduration: 10 min\nload: [{register: {kind: trade-mark}, rate: 3 / min, share: equal}]\n"
    scenario, _ = parsed(f"{keys}consensus: {model}")
    work, trace = estimate_work(scenario, scenario.duration_us), run(scenario, measured=False).trace
    assert 1 / 2 < work.copies / len(trace.only(EntryExecuted)) < 2
    assert 1 / 2 < work.deliveries / sum(trace.counts.values()) < 2


@pytest.mark.slow
def test_the_page_executes_no_entry_of_a_load(monkeypatch):
    result = run(parsed(THREE + MIXED % "")[0])
    executed = counted(monkeypatch, executor.Executor, "execute")
    assert collect_run_data(result).interop.record_count > 50
    assert not executed


def replayed_measures(measures):
    return measures.claims, measures.record_count, measures.losses


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("name", ["renewals", "priority-race", "late-refusal", "opposition-mix"])
def test_the_figures_are_those_of_a_second_execution(name):
    renewals = f"{THREE}{MIXED % ', renew: 1'}steps: [{{at: 8 s, jump: 9 years 8 months}}]"
    result = run(parsed(renewals)[0] if name == "renewals" else load(name))
    given = result.scenario, result.trace.compact
    again = Interoperability(*given)
    assert result.record_counts
    assert again.claims
    assert replayed_measures(result.interoperability) == replayed_measures(again)


@pytest.mark.slow
def test_the_renewal_of_a_right_that_was_split_off_is_a_claim():
    """The first entry of a day is always replayed, so another filing comes first."""
    scenario, problems = parsed(f"""{THREE}
parties: {{a: {{name: Aurora, home: EM}}, b: {{name: Borealis, home: EM}}}}
steps:
  - {{at: 2 s, register: {{right: first, kind: trade-mark, at_office: EM, owner: a, nice_classes: [1]}}}}
  - {{at: 3 s, register: {{right: r, kind: trade-mark, at_office: EM, owner: a, nice_classes: [9, 25]}}}}
  - {{at: 5 s, jump: 1 year}}
  - {{at: 8 s, assign: {{right: r, at_office: EM, from: a, to: b, part_of: [25]}}}}
  - {{at: 11 s, jump: 8 years 8 months}}
  - {{at: 14 s, renew: {{right: r/2, at_office: EM, by: b}}}}
""")
    assert scenario, problems
    result = run(scenario)
    given = result.scenario, result.trace.compact
    assert [claim.right for claim in Interoperability(*given).claims] == ["r/2"]
    assert replayed_measures(result.interoperability) == replayed_measures(Interoperability(*given))


@pytest.mark.slow
def test_no_entry_is_left_out_if_one_was_refused_for_the_number_of_another():
    scenario, _ = parsed(THREE + MIXED % "")
    records, laws = run(scenario, measured=False).trace.compact, {one.code: one.legal for one in scenario.offices}
    plain, clashing = prepare_replay(records, laws, None), prepare_replay(records, laws, None)
    *before, last = plain.entries
    clashing.entries = (*before, changed(last, outcome="refused", reason="number-used"))
    plain.keep_only({last.right})
    clashing.keep_only({last.right})
    assert len(plain.entries) < len(before) < len(clashing.entries)


@pytest.mark.slow
def test_a_page_of_many_offices_has_few_pairs_and_the_loss_of_all():
    result = run(parsed("offices: 24\nduration: 8 s\nload: [{register: {kind: trade-mark}, rate: 1 / s}]")[0])
    found = Interoperability(result.scenario, result.trace.compact, result.record_counts)
    page = build_interop_data(found, load_standards())
    assert len(page.pairs) == MAX_TABLE_OFFICES * (MAX_TABLE_OFFICES - 1) == len(page.routes) < len(found.losses)
    trips = found.losses.values()
    assert page.round_trip_counts == (sum(one.equal_count for one in trips), sum(one.field_count for one in trips))
    assert changed(page, other_routes=None).round_trip_counts < page.round_trip_counts


@pytest.mark.slow
def test_offices_that_agree_share_the_work_on_records_refusals_and_dealings(monkeypatch):
    codes = "[QM, QN, QO, QP, QQ, QR, QS, QT, QU, QV]"
    scenario, _ = parsed(f"offices: 10\nduration: 20 s\n{MIXED.replace('[EM, JP, US]', codes) % ', renew: 3'}")
    encoded, sorted_acts = counted(monkeypatch, footprint, "size_bytes"), counted(monkeypatch, store, "ActsByOffice")
    world = SimulatedWorld(scenario, keep_messages=True)
    world.run()
    is_own = [type(one) is SubmissionRecord for host in world.hosts.values() for one in host.records]
    assert len(encoded) < is_own.count(True) + is_own.count(False) / 3
    assert len(sorted_acts) == 1
    first, *others = (office.results._unusual for office in world.get_ledger_copies().values())
    assert first
    assert all(other[height] is remarks for other in others for height, remarks in first.items())
    meter, whole = ByteMeter(), [(0, scenario.duration_us + 1)]
    for code, host in world.hosts.items():
        footprint.measure_store_growth(meter, code, host.records, scenario.duration_us)
        assert world.trace.stored.sum_bytes(code, whole) == meter.sum_bytes(code, whole)


def test_an_office_sees_only_its_own_of_the_shared_dealings():
    ahead = SharedActs(["first"], 1)
    behind, agreeing, deviating = ahead.copy(), ahead.copy(), ahead.copy()
    for acts, act in ((ahead, "second"), (ahead, "third"), (agreeing, "second"), (deviating, "other")):
        acts.append(act)
    assert (list(ahead), list(behind)) == (["first", "second", "third"], ["first"])
    assert (list(agreeing), list(deviating)) == (["first", "second"], ["first", "other"])


@pytest.mark.slow
def test_a_licence_is_encoded_a_few_times_and_the_trace_is_that_of_encoding_all(monkeypatch):
    scenario, _ = parsed(LICENCES)
    encoded = counted(monkeypatch, right, "_flatten_licence")
    digest, few = run(scenario, measured=False).digest, len(encoded)
    monkeypatch.setattr(growing_lists, "LONG", 10**9)
    assert run(scenario, measured=False).digest == digest
    assert few < 4 * 200 < 200 * 190 // 2 < len(encoded)


@pytest.mark.slow
@pytest.mark.parametrize("count", [0, 15, 16, 17, 65_535, 65_536])
def test_a_list_keeps_its_bytes_when_it_grows_changes_or_shrinks(count):
    lists, items = ListEncodingCache(), tuple(range(count))
    for now in (items, (*items, "new"), ("changed", *items), items):
        assert hashlib.sha256(encode(lists.to_encodable("key", now))).digest() == hashlib.sha256(encode(now)).digest()
