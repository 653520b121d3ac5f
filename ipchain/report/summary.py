"""`summary.json`: the contract with scripts. It is versioned; a field never changes its meaning.

It has no wall-clock time, host or path, so equal runs give equal bytes. `ipchain schema summary` generates the JSON
Schema from these types.
"""

import hashlib
from collections.abc import Iterable, Iterator, Sequence
from fractions import Fraction
from typing import Annotated, Any, Final, Literal

import msgspec
from msgspec import Meta, Struct

from ipchain.answers.causes import Causes
from ipchain.answers.compose import answer_of, draft_of
from ipchain.answers.model import Answer
from ipchain.checkers.consensus.lost_votes import LostVote, lost_vote_notices
from ipchain.checkers.ledger.true_dates import skip_notices
from ipchain.checkers.verdict import Finding, Verdict
from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.facts.run_facts import RunFacts, StepResult
from ipchain.experiment.runner import Result
from ipchain.experiment.transports import LiveRun, Transport
from ipchain.metrics.metric import Measurement
from ipchain.names import Micros
from ipchain.report.costs import cost_remarks
from ipchain.report.link_summary import LedgerRun, LinkMeasured, links_measured
from ipchain.report.measures import MeasureLine, describe_measures
from ipchain.report.metric_summary import Measured as Measured  # noqa: PLC0414 - part of this contract
from ipchain.report.registry_summary import FitMeasured, RegistryMeasured, fits_measured, registry_measured
from ipchain.report.timeline.build import build_timeline
from ipchain.report.timeline.model import Timeline
from ipchain.scenario.completing.guarantees import byzantine_offices, is_within_fault_bound, links_promise
from ipchain.scenario.describing.writer import kept_source
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledgers_of, models_of, promise_of_models, validators_in_words
from ipchain.scenario.sections.faults import RelayFault
from ipchain.scenario.sections.steps import Step
from ipchain.scenario_driver.gc_pause import gc_paused
from ipchain.sentences.models import BEYOND, KEYS_BEYOND, NOBODY_LIED, model_caution
from ipchain.sentences.sentence import Section
from ipchain.trace import QuietSkipped
from ipchain.version import VERSION

FORMAT: Final = "ipchain.summary/1"
FORMAT_OF_SEVERAL: Final = "ipchain.summaries/1"
SIMULATED: Final = "Simulated, no legal effect."
TERRITORIAL: Final = Section("ledgers")["territorial"]
LIVE: Final = "Live, not reproducible bit by bit; invented requests, no legal effect."

CheckWord = Literal["holds", "does-not-hold", "not-tested"]
VerdictWord = Literal[CheckWord, "nothing-to-judge"]

WORDS: Final[dict[Finding, CheckWord]] = {
    Finding.HOLDS: "holds",
    Finding.DOES_NOT_HOLD: "does-not-hold",
    Finding.NOT_TESTED: "not-tested",
}

_WORST_FIRST: Final[tuple[VerdictWord, ...]] = ("does-not-hold", "not-tested", "holds", "nothing-to-judge")

Hash = Annotated[str, Meta(description="SHA-256 in hexadecimal", pattern="^[0-9a-f]{64}$")]
HashOrNone = Annotated[str, Meta(pattern="^([0-9a-f]{64})?$")]


class MadeFrom(Struct, frozen=True, kw_only=True):
    """The inputs that determine a run."""

    scenario: Annotated[str, Meta(description="name of the scenario")]
    seed: int
    overrides: Annotated[tuple[str, ...], Meta(description="changes of the command line, path=value, in order")]
    scenario_sha256: Annotated[Hash, Meta(description="of the scenario file as given")]
    resolved_sha256: Annotated[Hash, Meta(description="of scenario.resolved.yaml: defaults and office data included")]
    transport: Transport
    signatures: Literal["ideal", "ed25519"]
    ipchain: Annotated[str, Meta(description="version of the program")]
    cell: Annotated[dict[str, str], Meta(description="cell of a comparison: variant by axis; else empty")] = {}
    has_code: Annotated[bool, Meta(description="it runs Python files, and needs --allow-code")] = False


class Differs(Struct, frozen=True):
    """Why this run has a folder of its own beside another of the same name and seed."""

    folder: str
    what: Annotated[tuple[str, ...], Meta(description="fields of made_from; or code, inputs, ended, trace, unreadable")]


class Evidence(Struct, frozen=True):
    """One event that shows a finding."""

    at_us: int
    event: Annotated[dict[str, Any], Meta(description="as in data/events.jsonl; see 'ipchain schema events'")]


BREAKABLE: Final = frozenset({"always", "never"})
"""Kinds of check that do not hold when a guarantee breaks; `violates` is the one that holds then."""


def shows_a_break(kind: str, verdict: CheckWord) -> bool:
    """True for a check that saw a guarantee break, also where the verdict over all does not depend on it."""
    return (kind in BREAKABLE and verdict == "does-not-hold") or (kind == "violates" and verdict == "holds")


class Judged(Struct, frozen=True, kw_only=True):
    """One check and its result. Expectations come first, in file order; then guarantees."""

    id: str
    kind: str
    severity: Literal["must", "should"]
    verdict: CheckWord
    required: Annotated[str, Meta(description="what must be, as a sentence")]
    observed: Annotated[str, Meta(description="what was, as a sentence")]
    checks: Annotated[int, Meta(description="how often the statement was evaluated")]
    first_bad_us: Annotated[int | None, Meta(description="moment of the first break, microseconds of the run")]
    offices: Annotated[tuple[str, ...], Meta(description="ST.3 codes the finding is about; empty: all")]
    line: Annotated[int, Meta(description="line in the scenario file; 0: built in")]
    built_in: bool
    why: str
    workstream: str
    evidence: tuple[Evidence, ...]

    @property
    def is_idle(self) -> bool:
        """True for a built-in guarantee that found nothing to check: it is shown, and nothing depends on it."""
        return self.built_in and self.verdict == "not-tested" and self.checks == 0

    @property
    def needs_attention(self) -> bool:
        """True for what a reader must look at: not held, or not tested although it should have been."""
        return self.verdict != "holds" and not self.is_idle


class StepTaken(Struct, frozen=True, kw_only=True):
    """One step of the scenario and its outcome. Steps are in file order."""

    id: str
    say: Annotated[str, Meta(description="what is done, as a sentence")]
    outcome: Annotated[str, Meta(description="final, refused, pending, issued, valid, ...; empty: none yet")]
    reason: Annotated[str, Meta(description="code of the refusal, see 'ipchain list reasons'; else empty")]
    decided_us: Annotated[int | None, Meta(description="moment of the result, microseconds of the run")]


class FaultStruck(Struct, frozen=True, kw_only=True):
    """One fault of the scenario, when it was in force and whom it hit. Faults stand in the order of the file."""

    id: str
    say: Annotated[str, Meta(description="what goes wrong, as a sentence")]
    began_us: Annotated[int | None, Meta(description="moment of its begin, microseconds of the run; null: never")]
    ended_us: Annotated[int | None, Meta(description="moment of its end; null: in force to the end, or never")]
    offices: Annotated[tuple[str, ...], Meta(description="ST.3 codes of the offices it hit, roles resolved")]


class PlayedLive(Struct, frozen=True, kw_only=True):
    """How far a live run fell behind its schedule. Beyond the limit, checks that depend on timing are not tested."""

    speed: Annotated[str, Meta(description="seconds of the run by real second: 10, 1/2; max: no waiting")]
    late_us: Annotated[int, Meta(description="what came latest came so late, microseconds of the run")]
    late_at_us: Annotated[int, Meta(description="the moment of that")]
    late_allowed_us: Annotated[int, Meta(description="so late would have been in order")]

    @property
    def was_late(self) -> bool:
        """True if the run fell too far behind its schedule."""
        return self.late_us > self.late_allowed_us


class Counts(Struct, frozen=True):
    """How many written expectations have which verdict; guarantees are not counted."""

    holds: int
    does_not_hold: int
    not_tested: int


class Summary(Struct, frozen=True, kw_only=True):
    """What one run showed."""

    schema: Literal["ipchain.summary/1"]
    note: str
    title: str
    description: Annotated[str, Meta(description="of the scenario, by its author; may be empty")]
    answer: Annotated[Answer | None, Meta(description="what happened; null in runs of the first release")] = None
    ledgers: Annotated[tuple[LedgerRun, ...], Meta(description="empty for one ledger")] = ()
    links: Annotated[tuple[LinkMeasured, ...], Meta(description="both directions of each link between ledgers")] = ()
    fits: Annotated[tuple[FitMeasured, ...], Meta(description="how well the constitutions of the ledgers fit")] = ()
    registry: Annotated[RegistryMeasured | None, Meta(description="null without a registry of identities")] = None
    made_from: MadeFrom
    verdict: VerdictWord
    strict: Annotated[bool, Meta(description="true when every 'should' was judged as a 'must'")]
    ended: Annotated[
        Literal["completed", "interrupted", "budget", "halted", "late"],
        Meta(description="anything but completed: partial results"),
    ]
    ended_at_us: Annotated[int, Meta(description="simulated moment of the end, microseconds")]
    duration_us: Annotated[int, Meta(description="planned length of the run, microseconds")]
    offices: tuple[str, ...]
    model: Annotated[str, Meta(description="with several ledgers, that of each, joined by +")]
    governance: str
    promise: Annotated[str, Meta(description="what the model withstands at this number of offices")]
    cautions: Annotated[tuple[str, ...], Meta(description="what a reader must know before relying on the verdict")]
    expectations: Counts
    steps: tuple[StepTaken, ...]
    checks: tuple[Judged, ...]
    metrics: tuple[Measured, ...]
    messages: Annotated[dict[str, int], Meta(description="messages sent by kind, once per receiver")]
    trace_sha256: Annotated[
        HashOrNone,
        Meta(description="over all events in order: same run, same hash, on every machine; empty for a live run"),
    ]
    differs: Differs | None = None
    faults: tuple[FaultStruck, ...] = ()
    live: Annotated[PlayedLive | None, Meta(description="null for a simulated run")] = None
    lost_votes: tuple[LostVote, ...] = ()
    notices: Annotated[tuple[str, ...], Meta(description="lost_votes and skipped time, as sentences")] = ()
    skipped_us: Annotated[int | None, Meta(description="with skip_quiet: the time that was not played")] = None
    timeline: Annotated[Timeline | None, Meta(description="what the network did; null before version 0.4.0")] = None
    measures: Annotated[tuple[MeasureLine, ...], Meta(description="the main metrics in words")] = ()

    @property
    def has_failed(self) -> bool:
        """True if the register split, broke a guarantee or stalled, whatever the verdict."""
        return bool(self.broken) if self.answer is None else self.answer.register != "whole"

    @property
    def broken(self) -> tuple[str, ...]:
        """The guarantees that broke without deciding the verdict."""
        if self.verdict == "does-not-hold":
            return ()
        return tuple(check.id for check in self.checks if shows_a_break(check.kind, check.verdict))


class Summaries(Struct, frozen=True, kw_only=True):
    """Several runs of one command, in the order in which they were planned."""

    schema: Literal["ipchain.summaries/1"]
    note: str
    verdict: VerdictWord
    runs: tuple[Summary, ...]


def made_from(result: Result, resolved: bytes) -> MadeFrom:
    """The inputs of this run. `resolved` is the content of scenario.resolved.yaml."""
    scenario = result.scenario
    return MadeFrom(
        scenario=scenario.name,
        seed=scenario.seed,
        overrides=scenario.overrides,
        scenario_sha256=hashlib.sha256(kept_source(scenario)).hexdigest(),
        resolved_sha256=hashlib.sha256(resolved).hexdigest(),
        transport="simulated" if result.live is None else result.live.transport,
        signatures=result.signatures,
        ipchain=VERSION,
        cell=dict(scenario.cell),
        has_code=scenario.has_code,
    )


def note_of(scenarios: Iterable[Scenario], *, is_live: bool) -> str:
    """What every report of these scenarios ends with."""
    moves = any(step.verb == "move" for scenario in scenarios for step in scenario.whole.steps)
    return (LIVE if is_live else SIMULATED) + (f" {TERRITORIAL}" if moves else "")


def _cautions(scenario: Scenario) -> tuple[str, ...]:
    """The model's caution, and whether this run stayed within its assumptions about liars."""
    name = scenario.consensus.name
    cautions = model_caution(name), *validators_in_words(scenario)
    if not is_within_fault_bound(scenario):
        return *cautions, BEYOND
    return cautions if MODELS[name].trust == "may lie" else (*cautions, NOBODY_LIED)


def _cautions_of_all(parts: Sequence[Scenario]) -> tuple[str, ...]:
    """Each caution once; that nobody lied only if that is true of every ledger."""
    cautions = dict.fromkeys(caution for part in parts for caution in _cautions(part))
    whole = parts[0].whole
    signs_lies = any(isinstance(fault.what, RelayFault) and fault.what.signers for fault in whole.faults)
    if signs_lies or (len(parts) > 1 and any(map(byzantine_offices, parts))):
        cautions.pop(NOBODY_LIED, None)
    if len(parts) > 1 and not links_promise(whole):
        cautions[KEYS_BEYOND] = None
    return tuple(map(str, sorted(cautions, key=lambda caution: caution in {BEYOND, NOBODY_LIED})))


def _ledger_run(part: Result) -> LedgerRun:
    scenario = part.scenario
    return LedgerRun(
        name=scenario.ledger,
        offices=tuple(office.code for office in scenario.offices),
        model=scenario.consensus.name,
        governance=scenario.governance.model,
        verdict=WORDS[part.finding] if part.verdicts else "nothing-to-judge",
        trace_sha256=part.digest,
        metrics=tuple(map(_measured, part.measurements)),
    )


@gc_paused()
def summarise(
    result: Result, origin: MadeFrom, differs: Differs | None, run: RunFacts | None = None, causes: Causes | None = None
) -> Summary:
    """The summary of a run, the same to the byte for the same arguments. Pass `run` and `causes` if they are known."""
    run = run or RunFacts(result)
    scenario = result.scenario
    parts = ledgers_of(scenario)
    written = [verdict.finding for verdict in result.verdicts if not verdict.built_in]
    ledgers = run.parts.values() or (run,)
    lost = (said for one in ledgers for said in lost_vote_notices(one.scenario, one.trace, one.lost_votes))
    skipped_us = _skipped_us(next(iter(result.parts.values()), result))
    draft = draft_of(run)
    answer = answer_of(run, causes, draft)
    return Summary(
        schema=FORMAT,
        note=note_of((result.scenario,), is_live=result.live is not None),
        title=scenario.title,
        description=scenario.description,
        answer=answer,
        ledgers=tuple(map(_ledger_run, result.parts.values())),
        links=links_measured(run),
        fits=fits_measured(result),
        registry=registry_measured(result),
        made_from=origin,
        verdict=WORDS[result.finding] if result.verdicts else "nothing-to-judge",
        strict=result.strict,
        ended=result.ended,
        ended_at_us=result.ended_at_us,
        duration_us=scenario.duration_us,
        offices=tuple(office.code for office in scenario.offices),
        model=models_of(scenario),
        governance="+".join(part.governance.model for part in parts),
        promise=promise_of_models(scenario),
        cautions=(*_cautions_of_all(parts), *map(str, cost_remarks(result))),
        expectations=Counts(*(written.count(finding) for finding in Finding)),
        steps=tuple(_step(step, run.results[step.id]) for step in scenario.steps),
        checks=tuple(_judged(verdict) for verdict in _expectations_first(result.verdicts)),
        metrics=tuple(_measured(one) for one in result.measurements),
        messages=dict(sorted(result.trace.counts.items())),
        trace_sha256=result.digest,
        differs=differs,
        faults=tuple(_faults(run)),
        live=None if result.live is None else _live(result.live),
        lost_votes=tuple(vote for one in ledgers for vote in one.lost_votes),
        notices=tuple(map(str, (*lost, *skip_notices(skipped_us, result.ended_at_us)))),
        skipped_us=skipped_us,
        timeline=build_timeline(run, draft.steps, answer.step),
        measures=describe_measures(run),
    )


def _skipped_us(ledger: Result) -> Micros | None:
    """All ledgers of a run skip together."""
    if not ledger.scenario.skip_quiet or ledger.live is not None:
        return None
    skips = ledger.trace.only(QuietSkipped)
    return sum(min(one.until, ledger.ended_at_us) - now for now, one in skips if type(one) is QuietSkipped)


def together(runs: Sequence[Summary]) -> Summaries:
    """Several summaries as one document. The verdict is the worst of them."""
    found = {run.verdict for run in runs}
    worst: VerdictWord = next((word for word in _WORST_FIRST if word in found), "nothing-to-judge")
    note = runs[0].note if runs else SIMULATED
    return Summaries(schema=FORMAT_OF_SEVERAL, note=note, verdict=worst, runs=tuple(runs))


def _live(live: LiveRun) -> PlayedLive:
    late = live.lateness
    return PlayedLive(
        speed=str(live.speed), late_us=late.worst_us, late_at_us=late.worst_at, late_allowed_us=late.allowed_us
    )


def _expectations_first(verdicts: Iterable[Verdict]) -> list[Verdict]:
    return sorted(verdicts, key=lambda verdict: verdict.built_in)


def _judged(verdict: Verdict) -> Judged:
    return Judged(
        id=verdict.id,
        kind=verdict.kind,
        severity="must" if verdict.severity == "must" else "should",
        verdict=WORDS[verdict.finding],
        required=str(verdict.required),
        observed=str(verdict.observed),
        checks=verdict.checks,
        first_bad_us=verdict.first_bad_at,
        offices=verdict.offices,
        line=verdict.line,
        built_in=verdict.built_in,
        why=verdict.why,
        workstream=verdict.workstream,
        evidence=tuple(Evidence(at, msgspec.to_builtins(event)) for at, event in verdict.evidence),
    )


def _step(step: Step, result: StepResult) -> StepTaken:
    return StepTaken(
        id=step.id, say=step.say, outcome=result.outcome, reason=result.reason, decided_us=result.decided_us
    )


def _faults(run: RunFacts) -> Iterator[FaultStruck]:
    spans = {one.fault.id: (one.from_us, one.ended_us, one.targets) for one in reversed(run.faults)}
    for fault in run.scenario.faults:
        began, ended, offices = spans.get(fault.id, (None, None, ()))
        yield FaultStruck(id=fault.id, say=fault.say, began_us=began, ended_us=ended, offices=offices)


def _measured(measurement: Measurement) -> Measured:
    return Measured(
        name=measurement.name,
        unit=measurement.unit,
        definition=measurement.definition,
        source=measurement.source,
        samples=measurement.samples,
        stats={name: number(value) for name, value in measurement.stats.items()},
        detail={name: number(value) for name, value in measurement.detail.items()},
    )


def number(exact: Fraction) -> int | float:
    """The number JSON can carry: whole, or the nearest double, which is the same on every machine."""
    return exact.numerator if exact.denominator == 1 else exact.numerator / exact.denominator
