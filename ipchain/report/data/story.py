"""The data of the story section of a run's page: the steps with their outcomes, the faults, and the background load."""

from collections import Counter
from collections.abc import Iterator
from datetime import date
from typing import Annotated

from msgspec import Meta, Struct, field

from ipchain.foundation.trace import FaultHit, Requested
from ipchain.report.answers.ballots import find_ballot_outcomes
from ipchain.report.answers.circumstances import describe_fault_period
from ipchain.report.answers.recordal_requests import find_earlier_request_day, is_unsent
from ipchain.report.answers.rewrites import find_missing_certified_block
from ipchain.report.captions import caption_fault, caption_finished_step
from ipchain.report.data.later_outcomes import LaterOutcome, find_later_outcomes
from ipchain.report.summary import Summary
from ipchain.rights.evidence.certificates import OUTDATED_REASONS
from ipchain.scenario.model import Scenario
from ipchain.scenario.recordal_times import name_unsent_outcome
from ipchain.scenario.sections.load_shape import parse_load_id
from ipchain.scenario.sections.steps import Disclose, Prove, Step, Verify
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.reasons import REQUEST_REASONS, find_step_reason
from ipchain.sentences.sentence import Section
from ipchain.simulator.facts.run_facts import RunFacts


class StepData(Struct, frozen=True, kw_only=True):
    """One step of the scenario with its outcome. `reason_text` explains the code in `reason`.

    - `why`: the scenario author's comment.
    - `due_us`, `decided_us`: the simulated times at which the step was to be submitted, and at which it got its result.
    - `by_office`: each office's response, if the step went to several.
    """

    id: str
    verb: str
    caption: LocalizedText = field(name="say")
    why: str
    office: Annotated[str, Meta(description="the office it was submitted at; empty where there is none")]
    right: Annotated[str, Meta(description="the right it is about; empty where there is none")]
    due_us: Annotated[int | None, Meta(description="null: it never came due")]
    decided_us: int | None
    outcome: Annotated[str, Meta(description="empty: no result by the end of the run")]
    reason: str
    reason_text: LocalizedText | None = field(name="reason_said")
    by_office: tuple[tuple[str, str], ...]
    later_outcome: Annotated[LaterOutcome, Meta(description="what became of a pending step; empty: it waits")] = ""
    repeats: Annotated[str, Meta(description="for a step that 'recordal' added: the written step")] = ""
    requested_on: Annotated[date | None, Meta(description="the day of a request for recordal, if earlier")] = None
    number: Annotated[int, Meta(description="its place in the file, from 1")] = 0

    @property
    def final_outcome(self) -> str:
        """The outcome at the end of the run."""
        return self.later_outcome or self.outcome


class FaultData(Struct, frozen=True, kw_only=True):
    """One fault, when it was active, and the offices that it affected."""

    id: str
    kind: str
    caption: LocalizedText = field(name="say")
    began_us: Annotated[int | None, Meta(description="null: it never began")]
    ended_us: Annotated[int | None, Meta(description="null: in force to the end, or never")]
    offices: tuple[str, ...]
    byzantine_act_count: Annotated[int | None, Meta(description="null: not a Byzantine fault")] = field(
        name="lies", default=None
    )
    period: Annotated[LocalizedText | None, Meta(description="its first and last legal day, if they differ")] = None


class EndedKey(Struct, frozen=True, kw_only=True):
    """The end of an office's signing key, at the time when the first office executed the change."""

    at_us: int
    office: str
    height: Annotated[int, Meta(description="the last block in which the key counts")]
    caption: LocalizedText = field(name="say")
    contested: Annotated[tuple[str, ...], Meta(description="what it signed since it was stolen: the requests")]


class BackgroundLoadData(Struct, frozen=True, kw_only=True):
    """One background load. `acts` counts its requests by verb, and is empty if all of them are filings."""

    id: str
    kind: str
    offices: tuple[str, ...]
    requests: int
    acts: dict[str, int] = {}


class Story(Struct, frozen=True, kw_only=True):
    """What happened in a run. Steps and faults are in the order of the scenario file."""

    steps: tuple[StepData, ...]
    faults: tuple[FaultData, ...]
    keys: Annotated[tuple[EndedKey, ...], Meta(description="event keys that ended, in the order of time")] = ()
    background: tuple[BackgroundLoadData, ...]
    requests: Annotated[int, Meta(description="all that were submitted: steps, and the background")]


def gather_story(run: RunFacts, summary: Summary) -> Story:
    """Collect the steps with their outcomes, and the faults with their times."""
    loads = tuple(_list_background_loads(run))
    steps = tuple(_list_steps(run))
    load_requests = sum(load.requests for load in loads)
    step_requests = sum(step.due_us is not None for step in steps)
    return Story(
        steps=steps,
        faults=tuple(_list_faults(run, summary)),
        keys=tuple(_list_key_ends(run)),
        background=loads,
        requests=load_requests + step_requests,
    )


def localize_reason(code: str, verb: str = "") -> LocalizedText | None:
    """Explain the code of a refusal in every language. None if the code is empty or unknown."""
    sentence = find_step_reason(code, verb)
    if not sentence:
        sentence = REQUEST_REASONS[code] if code in OUTDATED_REASONS else None
    return None if sentence is None else sentence.localize()


def _list_steps(run: RunFacts) -> Iterator[StepData]:
    right_by_step = map_steps_to_rights(run.scenario)
    later_outcomes = find_later_outcomes(run)
    numbers = run.scenario.number_steps()
    for step in run.steps.values():
        result = run.requests.step_results[step.id]
        ballot_outcomes = find_ballot_outcomes(run, step)
        yield StepData(
            id=step.id,
            verb=step.verb,
            caption=caption_finished_step(run, step),
            why=step.why,
            office=step.office,
            right=right_by_step[step.id],
            due_us=result.due_us,
            decided_us=result.decided_us,
            outcome=_find_outcome(run, step),
            reason=result.reason,
            reason_text=localize_reason(result.reason, step.verb),
            by_office=tuple(ballot_outcomes.items()) or result.by_office,
            later_outcome=later_outcomes.get(step.id, ""),
            repeats=step.repeats,
            requested_on=find_earlier_request_day(run, step),
            number=numbers[step.id],
        )


def _find_outcome(run: RunFacts, step: Step) -> str:
    if is_unsent(run, step):
        return name_unsent_outcome(run.scenario)
    return "evidence" if find_missing_certified_block(run, step) else run.requests.get_step_outcome(step.id)


def map_steps_to_rights(scenario: Scenario) -> dict[str, str]:
    """Map each step's id to its right. A verification, disclosure or proof takes the right of the step it refers to."""
    right_by_step = {step.id: step.right for step in scenario.steps}
    for step in scenario.steps:
        if isinstance(step.act, Verify):
            right_by_step[step.id] = right_by_step.get(step.act.certificate_of, "")
        elif isinstance(step.act, Disclose | Prove):
            right_by_step[step.id] = right_by_step.get(step.act.contents_of, "")
    return right_by_step


def _list_faults(run: RunFacts, summary: Summary) -> Iterator[FaultData]:
    hit_counts = {event.fault: event.times for _, event in run.events.select(FaultHit)}
    periods = {span.fault.id: describe_fault_period(run, span) for span in run.faults.spans}
    for fault, occurrence in zip(run.scenario.faults, summary.faults, strict=True):
        period = periods.get(fault.id)
        yield FaultData(
            id=fault.id,
            kind=fault.kind,
            caption=caption_fault(fault, run.scenario, run.names),
            began_us=occurrence.began_us,
            ended_us=occurrence.ended_us,
            offices=occurrence.offices,
            byzantine_act_count=hit_counts.get(fault.id) if fault.effect == "byzantine" else None,
            period=period.localize() if period else None,
        )


def _list_key_ends(run: RunFacts) -> Iterator[EndedKey]:
    for at_us, key in run.faults.key_retirements:
        caption = Section("caption")("key-ended", office=run.names.office(key.owner), which=key.role, height=key.height)
        # A skipped entry can be in several blocks, and may never be executed.
        entries = (entry for entry in dict.fromkeys(key.contested) if entry in run.requests.entries)
        contested = tuple(run.requests.entries[entry][1].reference for entry in entries)
        yield EndedKey(
            at_us=at_us, office=key.owner, height=key.height, caption=caption.localize(), contested=contested
        )


def _list_background_loads(run: RunFacts) -> Iterator[BackgroundLoadData]:
    verb_counts_by_load = {load.id: Counter[str]() for load in run.scenario.load}
    for _, event in run.events.select(Requested):
        if event.step:
            continue
        load_id = parse_load_id(event.request)
        if load_id in verb_counts_by_load:
            verb_counts_by_load[load_id][event.verb] += 1

    for load in run.scenario.load:
        verb_counts = verb_counts_by_load[load.id]
        acts = dict(verb_counts.most_common()) if verb_counts.keys() - {"register"} else {}
        yield BackgroundLoadData(
            id=load.id, kind=load.kind.value, offices=load.at_offices, requests=verb_counts.total(), acts=acts
        )
