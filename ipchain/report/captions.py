"""Chooses the caption of a step or fault in a report, such as "Aurora files the mark NOVA at EUIPO".

The scenario's author may write one, with the key `label`; the result is then marked `own`. Otherwise one is generated
in every language. Loading a scenario fills an absent `label` with the generated English, so only a comparison of the
two texts tells whether the author wrote it.
"""

from collections.abc import Sequence
from functools import partial

from msgspec.structs import replace

from ipchain.report.answers.ballots import BallotOutcomes, find_ballot_outcomes, keep_counted_ballots
from ipchain.report.answers.holder_names import name_renamed_parties
from ipchain.report.answers.recordal_requests import is_unsent
from ipchain.report.data.localized import wrap_author_text
from ipchain.scenario.completing.captions import (
    format_added_steps_caption,
    format_caption_of_step,
    format_fault_caption,
)
from ipchain.scenario.completing.display_names import DisplayNames
from ipchain.scenario.completing.run_names import RunNames
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import Fault
from ipchain.scenario.sections.steps import Extend, Step, Vote
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Section
from ipchain.simulator.facts.run_facts import RunFacts


def caption_step(
    step: Step, scenario: Scenario, names: RunNames, ballot_outcomes: BallotOutcomes | None = None
) -> LocalizedText:
    """Return the caption of a step. With `ballot_outcomes`, a generated one lists only the counted ballots."""
    generated = _generate_step_caption(step, names)
    caption = _prefer_authored(generated, step.label, scenario)
    if caption.own:
        return caption
    if ballot_outcomes and isinstance(step.act, Vote):
        return _generate_step_caption(replace(step, act=keep_counted_ballots(step.act, ballot_outcomes)), names)
    if isinstance(step.act, Extend) and names.is_validation(step.act):
        return _generate_step_caption(replace(step, act=replace(step.act, route="validation")), names)
    return caption


def caption_finished_step(run: RunFacts, step: Step) -> LocalizedText:
    """Return the caption of a step of a finished run: the counted ballots, and each party's name at that time."""
    if step.repeats:
        return caption_added_steps(run, (step,))
    caption = caption_step(step, run.scenario, run.names, find_ballot_outcomes(run, step))
    if caption.own:
        return caption
    if not step.by_thief and run.law.is_further_request(step.id):
        return caption_further_request(step, run.names)

    new_names = name_renamed_parties(run, step)
    if not new_names:
        return caption

    def format_with_new_names(names: DisplayNames) -> str:
        parties = {party: name.text(names.language) for party, name in new_names.items()}
        return format_caption_of_step(step, replace(names, parties={**names.parties, **parties}))

    return run.names.build_localized_text(format_with_new_names)


def caption_further_request(step: Step, names: RunNames) -> LocalizedText:
    """Return the caption of a written step that only asks for the recordal of an earlier contract."""
    offices = (names.office(step.office),)
    return Section("caption")("added-recordal", dealings=(names.act(step),), offices=offices).localize()


def caption_added_steps(run: RunFacts, steps: Sequence[Step]) -> LocalizedText:
    """Return one caption for requests that the scenario key `recordal` generated. All of them were sent, or none."""
    is_sent = not is_unsent(run, steps[0])
    return run.names.build_localized_text(partial(format_added_steps_caption, steps, is_sent=is_sent))


def caption_fault(fault: Fault, scenario: Scenario, names: RunNames) -> LocalizedText:
    """Return the caption of a fault."""
    return _prefer_authored(names.build_localized_text(partial(format_fault_caption, fault)), fault.label, scenario)


def _generate_step_caption(step: Step, names: RunNames) -> LocalizedText:
    """Generate a step's caption. If the step was redirected to a division (`right/part`), name the right as written."""
    generated = names.build_localized_text(partial(format_caption_of_step, step))
    parent, _, _ = step.right.rpartition("/")
    if generated.en == step.label or not parent:
        return generated
    with_parent = _generate_step_caption(step.with_right(parent), names)
    return with_parent if with_parent.en == step.label else generated


def _prefer_authored(generated: LocalizedText, authored: str, scenario: Scenario) -> LocalizedText:
    """Prefer the author's caption, unless part of the scenario is switched off: it might describe that part."""
    if generated.en == authored or scenario.switched_off:
        return generated
    return wrap_author_text(authored)
