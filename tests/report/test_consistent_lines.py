"""No line of an output contradicts another line of it, or claims more than was measured."""

import html
import re

import pytest

from tests.support.cli.commands import ipchain, write
from tests.support.wording.sentences import pattern, wording

pytestmark = pytest.mark.slow


def run_file(folder, text):
    """Return the text of the terminal and of the report, each as one line."""
    write(folder, it=f"ipchain: 1\n{text}")
    done = ipchain("run", "it.ipchain.yaml", "--jobs", "1", cwd=folder)
    page = next((folder / "runs").glob("it*/report.html")).read_text()
    page = html.unescape(re.sub(r"(?s)<(script|style)\b.*?</\1>|<[^>]+>", " ", page))
    return " ".join(done.out.split()), " ".join(page.split())


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("offices", ["EM, GB, JP, RU", "EM, GB, JP, RU, SG"])
def test_an_admitted_office_is_said_to_have_joined(tmp_path, offices):
    text = f"""\
offices: [{offices}]
consensus: {{validators: [EM, GB, JP, RU]}}
duration: 20 s
steps:
  - {{id: join, propose: {{at_office: JP, decision: admit-office, office: SG}}}}
  - vote: {{proposal: join, ballots: {{EM: yes, GB: yes, JP: yes}}}}
  - withdraw: {{office: RU}}
  - {{id: later, propose: {{at_office: EM, decision: upgrade, version: schema 2}}}}
  - vote: {{proposal: later, ballots: {{EM: yes, GB: yes, JP: yes}}}}
"""
    terminal, _ = run_file(tmp_path, text)
    assert "joined and Rospatent withdrew" in terminal


def test_a_fork_does_not_claim_that_the_copies_differ_on_a_sale_that_all_have(tmp_path):
    text = """\
offices: {CH: {}, NO: {}, QN: {name: Norland, near: DE}}
consensus: {protocol: raft, first_leader: QN}
duration: 15 s
parties: [Alp, Berg]
load: {rate: 1/s, until: 10 s}
steps:
  - register: {right: firn, kind: trade-mark, at_office: CH, owner: Alp}
  - {at: 5 s, assign: {right: firn, at_office: CH, from: Alp, to: Berg}}
faults:
  - {at: 3 s, for: 10 s, byzantine: {office: QN, behaviour: equivocate}}
"""
    terminal, _ = run_file(tmp_path, text)
    timeline, _, rest = terminal.partition("Rights on")
    rights = rest.partition("FAILED")[0]
    assert "in every copy" in timeline
    assert "fork" in rights
    assert "differ" not in rights


def test_a_limit_on_availability_says_that_it_is_not_uptime(tmp_path):
    text = """\
offices: [EM, GB, JP]
duration: 15 s
load: {rate: 1/s, until: 8 s}
faults: [{at: 3 s, for: 4 s, crash: [EM, GB]}]
expect: [{limit: {metric: availability, at_least: 95 %}}]
"""
    terminal, _ = run_file(tmp_path, text)
    assert wording("observed.limit.not-uptime", observed="100 %") in terminal


def test_offices_that_lagged_are_not_said_to_have_agreed_throughout(tmp_path):
    text = """\
offices: [EM, GB, JP]
duration: 15 s
load: {rate: 1/s, until: 8 s}
faults: [{at: 3 s, for: 4 s, partition: {isolate: JP}}]
expect: [agreement]
"""
    _, page = run_file(tmp_path, text)
    assert "agree again" in page
    claim = pattern("answer.one-ledger", offices=3).search(page.lower())[0]
    assert "fork" in claim
    assert "agree" not in claim


def test_the_opening_election_is_not_said_to_change_a_maximum_that_a_crash_decides(tmp_path):
    text = """\
offices: [EM, GB, JP]
duration: 15 s
load: {rate: 2/s, until: 6 s}
faults: [{at: 4 s, for: 6 s, crash: leader}]
sweep: {consensus: [hub, raft]}
compare: {seeds: 1, metrics: [commit_latency.max]}
"""
    terminal, _ = run_file(tmp_path, text)
    assert pattern("compared.opening-election").search(terminal)
    assert "affects" not in terminal


@pytest.fixture(scope="module")
def divided_mark_page(tmp_path_factory):
    text = """\
offices: [EM, GB, JP]
duration: 20 s
parties: [Ann, Bob, Cy]
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: Ann, nice_classes: [31, 33]}
  - jump: 2 years
  - assign: {right: nova, at_office: GB, from: Ann, to: Bob, part_of: [33]}
  - license: {right: nova, at_office: GB, from: Bob, to: Cy, territory: [GB], part_of: [33]}
  - {id: motion, propose: {at_office: JP, decision: upgrade, version: schema 2}}
  - vote: {proposal: motion, ballots: {EM: yes, GB: yes, JP: yes}}
"""
    return run_file(tmp_path_factory.mktemp("divided"), text)[1]


def test_the_report_has_one_count_of_requests(divided_mark_page):
    assert "Requests 7 of 7 committed. Samples 7 requests" in divided_mark_page


def test_a_licence_of_a_division_is_not_listed_as_a_request_without_entry(divided_mark_page):
    assert "Licensed by Bob to Cy" in divided_mark_page
    assert "A licence is submitted" not in divided_mark_page


def test_a_percentile_over_time_is_not_called_the_maximum(divided_mark_page):
    assert re.search(r"staleness 95th percentile [\d.]+ s \d", divided_mark_page)
    assert re.search(r"commit_latency 95th percentile [\d.]+ s \(too few samples", divided_mark_page)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("ballot", ["no", "yes"])
def test_a_vetoed_motion_gives_the_veto_as_its_reason(tmp_path, ballot):
    text = f"""\
offices: [EM, GB, JP, US]
governance: {{rule: majority, veto: [US]}}
duration: 10 s
steps:
  - {{id: motion, propose: {{at_office: EM, decision: upgrade, version: schema 2}}}}
  - vote: {{proposal: motion, ballots: {{EM: yes, GB: yes, JP: {ballot}, US: no}}}}
"""
    _, page = run_file(tmp_path, text)
    assert "rejected: " + wording("answer.motion-veto", offices="USPTO") in page


@pytest.mark.parametrize(("seller", "is_refused"), [("Ann", True), ("Bob", False)])
def test_the_least_reach_says_that_it_leaves_out_refused_acts(tmp_path, seller, is_refused):
    text = f"""\
offices: [EM, GB, JP]
parties: [Ann, Bob, Cleo]
duration: 10 s
steps:
  - register: {{right: nova, kind: trade-mark, at_office: GB, owner: Ann}}
  - assign: {{right: nova, at_office: GB, from: Ann, to: Bob}}
  - assign: {{right: nova, at_office: GB, from: {seller}, to: Cleo}}
"""
    _, page = run_file(tmp_path, text)
    assert (wording("legal.least-without-refused") in page) is is_refused


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("network", "is_fixed"), [("", True), ("network: {loss: 1 %}\n", False)])
def test_a_difference_that_follows_from_fixed_ballots_is_not_put_down_to_chance(tmp_path, network, is_fixed):
    text = f"""\
offices: [EM, GB, JP]
{network}steps:
  - {{id: motion, propose: {{at_office: EM, decision: upgrade, version: schema 2}}}}
  - vote: {{proposal: motion, ballots: {{EM: yes, GB: no, JP: yes}}}}
governance: {{rule: majority}}
sweep: {{governance.rule: [majority, unanimity]}}
compare: {{seeds: 1-2, metrics: [success_share at_office GB]}}
"""
    terminal, page = run_file(tmp_path, text)
    assert "100 %" in terminal
    assert "significant" not in terminal
    assert ("n/t" in terminal) is not is_fixed
    assert ("too few seeds" in page) is not is_fixed


def test_an_extension_is_not_taken_for_the_first_filing(tmp_path):
    text = """\
offices: [EM, GB, JP]
parties: [Ann]
duration: 10 s
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}
  - extend: {right: nova, at_office: EM, to: [GB, JP]}
"""
    _, page = run_file(tmp_path, text)
    assert "Effective in the United Kingdom and Japan filing abroad" in page
