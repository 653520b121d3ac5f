"""The notes of a grid name the owners of record, or say that the ledgers disagree on them."""

import pytest

from ipchain.report.comparison.questions import build_short_reply
from ipchain.scenario.loader import load
from ipchain.simulator.comparisons.comparison import compare
from ipchain.simulator.comparisons.workers import WorkerPool
from tests.support.wording.sentences import wording


@pytest.mark.slow
def test_a_disagreement_between_ledgers_is_not_named_as_an_owner():
    scenario = load("title-in-transit", overrides=("ask={owner: aurora-mark}",))
    comparison = compare(scenario, where=WorkerPool(jobs=1), seeds=(1,), reader=build_short_reply)

    notes = [note.en for run in comparison.runs for reply in run.replies for note in reply.brief.notes]
    disagreement = wording("case-note.ledgers-differ")
    assert [note for note in notes if disagreement in note] == [disagreement]
