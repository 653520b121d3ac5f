"""No reader of a run takes an entry that a block skipped for one that it executed."""

import pytest
from msgspec.structs import replace

from ipchain.analysis.checkers.ledger.signatures import CertificateValidityGuarantee
from ipchain.analysis.checkers.verdict import Finding
from ipchain.analysis.metrics.forks import find_ledger_fork
from ipchain.api.ledger import Ledger
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import BlockCommitted, CertificateIssued, EntrySkipped
from ipchain.interop.certificate import NOT_PROVEN, issue_certificate
from ipchain.interop.consortium_keys import check_certificate_file
from ipchain.ledger.block import Batch
from ipchain.office.certifier import Certifier
from ipchain.office.mempool import Mempool
from ipchain.report.data.measured import gather_measurements
from ipchain.report.summary import collect_run_inputs, summarise
from ipchain.scenario.loader import parse
from ipchain.simulator.certificates import export_certificates
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow

SCENARIO = """\
ipchain: 1
title: A leader reorders two sales
offices: [EM, GB, JP]
parties: [Ann, Bob, Cy]
consensus: {protocol: raft, first_leader: EM}
witness: {every: 1 s}
duration: 12 s
steps:
  - {id: filing, at: 3.9 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: Ann}}
  - {id: first, at: 4 s, assign: {right: nova, at_office: EM, from: Ann, to: Bob}}
  - {id: second, at: 4 s, assign: {right: nova, at_office: EM, from: Bob, to: Cy}}
  - {id: proof, at: 8 s, certify: {right: nova, at_office: EM}}
expect:
  - at_end: {right: nova, owner: Cy}
"""

REORDERINGS = {
    "executed-in-a-later-block": lambda entries: entries[::-1],
    "executed-in-the-same-block": lambda entries: (entries[-1], *entries),
}


def run_with_reordering(text, reorder):
    next_batch = Mempool.next_batch

    def propose(mempool, now, limit):
        batch = next_batch(mempool, now, limit)
        if batch is None or len(batch.entries) < 2 or now > 6 * SECOND:
            return batch
        return Batch(batch.proposer, batch.proposed_at, reorder(batch.entries))

    scenario, problems = parse(text, "skip")
    assert scenario is not None, problems
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Mempool, "next_batch", propose)
        result = run(scenario)
    assert result.trace.only(EntrySkipped)
    assert not [verdict.id for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD]
    return result


def build_summary(result):
    return summarise(result, collect_run_inputs(result, b""), None)


@pytest.fixture(scope="module", params=REORDERINGS)
def facts(request):
    return RunFacts(run_with_reordering(SCENARIO, REORDERINGS[request.param]))


def test_the_table_of_entries_and_the_report_show_the_skip(facts):
    result = facts.result
    rows = Ledger("GB", result.ledgers["GB"], result.trace.compact).entries()
    assert [(row["reference"], row["right"], row["outcome"]) for row in rows][1:4] == [
        ("second", "nova", "skipped"),
        ("first", "nova", "committed"),
        ("second", "nova", "committed"),
    ]
    assert gather_measurements(result, build_summary(result), 0).skipped_entries == 1


def test_the_witness_covers_an_entry_where_it_is_executed(facts):
    execution = facts.requests.by_id["second"].entry
    history = facts.history.ledger_history
    _, block = history.blocks[history.block_by_entry[execution.entry]]
    assert block.height == execution.height

    samples = {metric.name: metric.samples for metric in build_summary(facts.result).metrics}
    assert samples["time_to_witnessed"] == 3


def test_a_certificate_of_a_block_that_only_skipped_its_entry_breaks_the_invariant(facts):
    _, skip = facts.events.select(EntrySkipped)[0]
    guarantee = CertificateValidityGuarantee({})
    for now, event in facts.trace.only(*guarantee.watches):
        guarantee.observe(now, replace(event, height=skip.height) if type(event) is CertificateIssued else event)
    assert bool(guarantee.tally.first_violation) == (facts.requests.by_id["second"].entry.height != skip.height)


def test_the_branch_of_a_fork_lacks_an_entry_that_it_only_skipped(facts):
    _, skip = facts.events.select(EntrySkipped)[0]
    records = [
        (now, replace(event, block="fork") if is_forked_block(event, skip.height) else event)
        for now, event in facts.trace.only(BlockCommitted, EntrySkipped)
        if event.height <= skip.height
    ]
    is_executed = facts.requests.by_id["second"].entry.height == skip.height
    branches = find_ledger_fork(records, facts.honest_offices).branches
    assert [skip.entry in branch.entries for branch in branches] == [is_executed] * 2


def is_forked_block(event, height):
    return type(event) is BlockCommitted and (event.office, event.height) == ("JP", height)


def test_a_short_trace_gives_the_same_metrics():
    texts = (f"{SCENARIO}load: {{rate: 4/s, until: 7 s}}\ntrace: {trace}" for trace in ("full", "short"))
    full, short = (run_with_reordering(text, REORDERINGS["executed-in-a-later-block"]) for text in texts)
    assert build_summary(short).metrics == build_summary(full).metrics


def test_the_offline_verifier_rejects_a_certificate_of_the_skipped_position(monkeypatch):
    path = ROOT / "tests/office/order_inputs/pbft-dropped-proposal.ipchain.yaml"
    scenario, _ = parse(path.read_text().replace("from: Ann, to: Cy", "from: Bob, to: Cy"), "skip")
    (honest,) = export_certificates(scenario, "nova")
    assert check_certificate_file(honest.file, honest.keys) == ""

    def certify_first_position(certifier, *_):
        entry = honest.file.certificate.entry
        blocks = map(certifier._decisions.chain.get_block, range(1, honest.file.certificate.header.height))
        block = next(block for block in blocks if entry in block.batch.entries)
        _, proof = certifier._decisions.decision(block.header.height)
        return issue_certificate(block, proof, block.batch.entries.index(entry), certifier._own_entries.signer)

    monkeypatch.setattr(Certifier, "certify", certify_first_position)
    (early,) = export_certificates(scenario, "nova")
    assert check_certificate_file(early.file, early.keys) == NOT_PROVEN
