"""The answer, the timeline and the report give a recognised licence the same legal effect."""

import pytest

from ipchain.report.answers.on_legal_effect import answer_legal_effect
from ipchain.report.data.legal import gather_legal
from ipchain.report.data.story import gather_story
from ipchain.report.summary import collect_run_inputs, summarise
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.interop.two_ledgers import EXTENDED, FILED, LICENSED, SHOWN, played, steps
from tests.support.wording.sentences import pattern

SHOWN_AGAIN = SHOWN.replace("id: show", "id: again")
FROZEN = "{id: order, freeze: {right: mark, at_office: JP}}"


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    ("later_steps", "outcomes", "has_effect"),
    [
        ((), [], "no"),
        ((SHOWN,), ["committed"], "yes"),
        ((SHOWN, SHOWN_AGAIN), ["committed", "refused"], "yes"),
        ((FROZEN, SHOWN), ["refused"], "no"),
    ],
    ids=["not shown", "recognised", "shown twice", "refused"],
)
def test_every_part_of_the_output_gives_a_licence_the_effect_of_its_recognition(later_steps, outcomes, has_effect):
    result = played(steps(FILED, EXTENDED, LICENSED, *later_steps), "ask: {legal_effect: {of: licence, at_office: JP}}")
    facts = RunFacts(result)
    assert [
        facts.requests.get_step_outcome(step.id) for step in facts.steps.values() if step.verb == "recognise"
    ] == outcomes

    answer = answer_legal_effect(facts, result.scenario.ask[0])
    assert answer.value == {"JP": "in-effect" if has_effect == "yes" else "no-effect"}

    summary = summarise(result, collect_run_inputs(result, b""), None)
    (row,) = (row for row in summary.timeline.rows if row.subject == "licence")
    (note,) = row.notes
    assert bool(pattern("law.line-recognised", office="JPO").search(note.en)) == (has_effect == "yes")

    (act,) = (act for act in gather_legal(facts, gather_story(facts, summary)).acts if act.step == "licence")
    assert (act.recorded_at, [(row.office, row.has_effect) for row in act.rows]) == ("EM", [("JP", has_effect)])
