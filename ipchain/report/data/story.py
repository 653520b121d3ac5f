"""The story of a run: its steps with their outcomes, its faults, and its background load."""

from collections import Counter
from collections.abc import Iterator
from typing import Annotated

from msgspec import Meta, Struct

from ipchain.answers.rewrites import certified_against
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.report.captions import caption_fault, caption_step
from ipchain.report.summary import Summary
from ipchain.rights.certificates import OUTDATED
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.load_shape import load_of
from ipchain.scenario.sections.steps import Disclose, Prove, Verify
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.reasons import OF_REQUESTS, of_step
from ipchain.sentences.sentence import Section
from ipchain.trace import FaultHit, Requested


class StepShown(Struct, frozen=True, kw_only=True):
    """One step with its due time, outcome and decision time."""

    id: str
    verb: str
    say: LocalizedText
    why: str
    office: Annotated[str, Meta(description="the office it was submitted at; empty where there is none")]
    right: Annotated[str, Meta(description="the right it is about; empty where there is none")]
    due_us: Annotated[int | None, Meta(description="null: it never came due")]
    decided_us: int | None
    outcome: Annotated[str, Meta(description="empty: no result by the end of the run")]
    reason: str
    reason_said: LocalizedText | None
    by_office: tuple[tuple[str, str], ...]


class FaultShown(Struct, frozen=True, kw_only=True):
    """One fault, when it was in force, and whom it hit."""

    id: str
    kind: str
    say: LocalizedText
    began_us: Annotated[int | None, Meta(description="null: it never began")]
    ended_us: Annotated[int | None, Meta(description="null: in force to the end, or never")]
    offices: tuple[str, ...]
    lies: Annotated[int | None, Meta(description="how often somebody lied; null: not a fault of honesty")] = None


class KeyEnd(Struct, frozen=True, kw_only=True):
    """The end of an office's key, at the time when the first office executed the change."""

    at_us: int
    office: str
    height: Annotated[int, Meta(description="the last block in which the key counts")]
    say: LocalizedText
    contested: Annotated[tuple[str, ...], Meta(description="what it signed since it was stolen: the requests")]


class Background(Struct, frozen=True, kw_only=True):
    """Requests that went on beside the steps. `acts` counts them by verb, unless all are filings."""

    id: str
    kind: str
    offices: tuple[str, ...]
    requests: int
    acts: dict[str, int] = {}


class Story(Struct, frozen=True, kw_only=True):
    """Steps and faults in the order of the file."""

    steps: tuple[StepShown, ...]
    faults: tuple[FaultShown, ...]
    keys: Annotated[tuple[KeyEnd, ...], Meta(description="event keys that ended, in the order of time")] = ()
    background: tuple[Background, ...]
    requests: Annotated[int, Meta(description="all that were submitted: steps, and the background")]


def gather_story(run: RunFacts, summary: Summary) -> Story:
    """The steps with their results and the faults with their times."""
    background = tuple(_background(run))
    steps = tuple(_steps(run))
    return Story(
        steps=steps,
        faults=tuple(_faults(run, summary)),
        keys=tuple(_keys(run)),
        background=background,
        requests=sum(one.requests for one in background) + sum(step.due_us is not None for step in steps),
    )


def reason_said(code: str, verb: str = "") -> LocalizedText | None:
    """The sentence of a refusal's code; None for no code, and for one that is not in our table."""
    said = of_step(code, verb) or (OF_REQUESTS[code] if code in OUTDATED else None)
    return None if said is None else said.stored()


def _steps(run: RunFacts) -> Iterator[StepShown]:
    right_of = rights_of_steps(run.scenario)
    for step in run.scenario.steps:
        result = run.results[step.id]
        yield StepShown(
            id=step.id,
            verb=step.verb,
            say=caption_step(step, run.scenario, run.names),
            why=step.why,
            office=step.office,
            right=right_of[step.id],
            due_us=result.due_us,
            decided_us=result.decided_us,
            outcome="evidence" if certified_against(run, step) else result.outcome,
            reason=result.reason,
            reason_said=reason_said(result.reason, step.verb),
            by_office=result.by_office,
        )


def rights_of_steps(scenario: Scenario) -> dict[str, str]:
    """The right of each step; one that checks or shows something is about the right of the step it came from."""
    found = {step.id: step.right for step in scenario.steps}
    for step in scenario.steps:
        if isinstance(step.act, Verify):
            found[step.id] = found.get(step.act.certificate_of, "")
        elif isinstance(step.act, Disclose | Prove):
            found[step.id] = found.get(step.act.contents_of, "")
    return found


def _faults(run: RunFacts, summary: Summary) -> Iterator[FaultShown]:
    times = {event.fault: event.times for _, event in run.events(FaultHit)}
    for fault, struck in zip(run.scenario.faults, summary.faults, strict=True):
        yield FaultShown(
            id=fault.id,
            kind=fault.kind,
            say=caption_fault(fault, run.scenario, run.names),
            began_us=struck.began_us,
            ended_us=struck.ended_us,
            offices=struck.offices,
            lies=times.get(fault.id) if fault.kind == "byzantine" else None,
        )


def _keys(run: RunFacts) -> Iterator[KeyEnd]:
    for at, key in run.keys:
        caption = Section("caption")("key-ended", office=run.names.office(key.owner), which=key.role, height=key.height)
        contested = tuple(run.entries[entry][1].reference for entry in key.contested)
        yield KeyEnd(at_us=at, office=key.owner, height=key.height, say=caption.stored(), contested=contested)


def _background(run: RunFacts) -> Iterator[Background]:
    asked = {load.id: Counter[str]() for load in run.scenario.load}
    for _, event in run.events(Requested):
        if not event.step and (name := load_of(event.request)) in asked:
            asked[name][event.verb] += 1
    for load in run.scenario.load:
        verbs = asked[load.id]
        acts = dict(verbs.most_common()) if verbs.keys() - {"register"} else {}
        yield Background(id=load.id, kind=load.kind.value, offices=load.at_offices, requests=verbs.total(), acts=acts)
