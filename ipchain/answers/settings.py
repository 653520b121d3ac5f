"""Statements on settings that changed: refoundings, offices that were late for a schema, and endorsements."""

from collections.abc import Iterable, Iterator
from itertools import pairwise
from typing import Final, NamedTuple

from msgspec.structs import replace

from ipchain.answers.failures import breaks
from ipchain.answers.faults import asked_while, went_on
from ipchain.answers.model import Statement
from ipchain.checkers.governance.settings import SettingsByBlock
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.ledger.transaction import endorsements_of, transaction_of
from ipchain.metrics.requests import TAKES_EFFECT
from ipchain.names import SECOND, Height, Micros, OfficeId
from ipchain.office.endorsements import NOT_ENDORSED, REFOUND
from ipchain.office.state import act_named
from ipchain.scenario.completing.guarantees import endorsed_acts
from ipchain.scenario.sections.steps import Refound, Step, UpgradeOffice
from ipchain.sentences.clauses import (
    answer_clause,
    as_clause,
    join_clauses,
    join_with_and,
    make_literal_clause,
    round_duration,
)
from ipchain.sentences.reasons import OF_REQUESTS
from ipchain.sentences.sentence import Sentence
from ipchain.trace import BlockCommitted, DecisionEnacted, MotionOpened, OfficeUpgraded, Refounded, SchemaUnread

_STANDSTILL_US: Final = 5 * SECOND
"""A request that waits this long without any block shows that the ledger stands."""


def of_settings(run: RunFacts) -> Iterator[Statement]:
    """What the run has to tell on settings, the most telling first."""
    refoundings = [step for step in run.scenario.steps if isinstance(step.act, Refound) and run.outcome(step.id)]
    refoundings.sort(key=lambda step: run.outcome(step.id) != "final")
    yield from filter(None, (of_setting(run, step) for step in refoundings))
    yield from filter(None, map(of_late_offices, _ledgers(run)))
    yield from filter(None, (_of_endorsement(run, step) for step in run.scenario.steps))


def of_setting(run: RunFacts, step: Step) -> Statement | None:
    """The statement on a `refound`, an `upgrade`, or an act that lacked endorsements; None for other steps."""
    if isinstance(step.act, UpgradeOffice):
        return of_late_offices(run.ledger_of(step))
    if not isinstance(step.act, Refound):
        return _of_endorsement(run, step)
    result = run.results[step.id]
    if result.outcome == "refused":
        why = as_clause(OF_REQUESTS(result.reason))
        first = answer_clause("refound-refused", offices=run.names.offices(step.act.members), reason=why)
        return Statement("motion", first, None, f"StepDecided {step.id}", step.id, result.decided_us)
    return _of_refounding(run, step.id) if step.id in run.held.refoundings else None


def setting_remarks(run: RunFacts) -> Iterator[Sentence]:
    """Each refounding with its losses, the late offices, and acts that new settings overtook, whatever was asked."""
    for ledger in _ledgers(run):
        refoundings = (_of_refounding(ledger, step) for step in ledger.held.refoundings)
        for told in filter(None, (*refoundings, of_late_offices(ledger))):
            yield from filter(None, (told.first, told.more))
        if (late := _late(ledger)) and _standstill(ledger, late):
            yield join_clauses(_missed(ledger, one) for one in late)
    refused = (_of_endorsement(run, step) for step in run.scenario.steps)
    yield from (told.first for told in refused if told and told.first.key == "endorsed-too-early")


def _ledgers(run: RunFacts) -> Iterable[RunFacts]:
    return run.parts.values() or (run,)


# ---- refoundings ----------------------------------------------------------------------------------


def _of_refounding(run: RunFacts, step: str) -> Statement:
    at, began = run.held.refoundings[step]
    first = answer_clause(
        "refounded",
        offices=run.names.offices(began.members),
        count=len(began.members),
        total=len(run.profiles),
        at=round_duration(at),
    )
    references = sorted((entry.reference for entry in run.held.lost(step)), key=lambda name: name not in run.steps)
    lost = [make_literal_clause(name) for name in references]
    losses = (
        answer_clause("refounded-lost", count=len(lost), entries=join_with_and(lost))
        if lost
        else answer_clause("refounded-no-loss")
    )
    if run.split is not None:
        return Statement("motion", first, losses if lost else None, f"Refounded {step}", step, at)
    count = sum(
        then >= at and entry.outcome in TAKES_EFFECT and entry.verb != REFOUND for then, entry in run.entries.values()
    )
    since = answer_clause("went-on", count=count) if count else answer_clause("nothing-after")
    outside = run.left_out and answer_clause("refounded-without", offices=run.names.offices(sorted(run.left_out)))
    return Statement(
        "motion", join_clauses((first, since)), join_clauses((losses, outside or None)), f"Refounded {step}", step, at
    )


def with_its_cause(run: RunFacts, failure: Statement) -> Statement:
    """A failure of the register, with the refounding or the late offices that explain it."""
    before = [began for at, began in run.held.refoundings.values() if at <= (failure.at_us or 0)]
    if failure.topic == "split" and before:
        cause = answer_clause("split-refounded", offices=run.names.offices(before[-1].members))
        return replace(failure, first=join_clauses((failure.first, cause)))
    if failure.topic == "break" and run.lost and {name for name, _ in breaks(run)} == {"nothing-lost"}:
        return replace(_of_refounding(run, next(iter(run.lost.values()))), topic="break")
    if failure.topic == "stall" and (told := next((one for one in of_settings(run) if one.topic != "right"), None)):
        return replace(failure, more=join_clauses((failure.more, told.first)))
    if failure.topic == "stall" and (needs := next(_unendorsed(run), None)):
        return replace(failure, more=join_clauses((needs, failure.more)))
    return failure


# ---- schemas --------------------------------------------------------------------------------------


class _Late(NamedTuple):
    """`until_us` is the upgrade that let the office go on; None if there was none."""

    since_us: Micros
    until_us: Micros | None
    stop: SchemaUnread


def _late(run: RunFacts) -> list[_Late]:
    stops: dict[tuple[OfficeId, int], _Late] = {}
    for at, stop in run.events(SchemaUnread):
        upgrades = (
            then
            for then, one in run.events(OfficeUpgraded)
            if one.office == stop.office and one.version >= stop.version
        )
        stops.setdefault((stop.office, stop.height), _Late(at, next(upgrades, None), stop))
    return list(stops.values())


def of_late_offices(run: RunFacts) -> Statement | None:
    """Who stopped for a schema, for how long, and what it missed; or that the ledger stood. None if nobody stopped."""
    late = _late(run)
    if not late:
        return None
    first = _standstill(run, late) or join_clauses(_missed(run, one) for one in late)
    source = "SchemaUnread, OfficeUpgraded, BlockCommitted"
    return Statement("fault", first, _caught_up(run, late), source, at_us=late[0].since_us)


def _missed(run: RunFacts, late: _Late) -> Sentence:
    until_us, stop = run.end_us if late.until_us is None else late.until_us, late.stop
    count = sum(
        at <= until_us and entry.height >= stop.height and entry.outcome in TAKES_EFFECT
        for at, entry in run.entries.values()
    )
    facts = {
        "office": run.names.office(stop.office),
        "version": stop.version,
        "time": round_duration(until_us - late.since_us),
    }
    return answer_clause("late-still" if late.until_us is None else "late", count=count, **facts)


def _standstill(run: RunFacts, late: list[_Late]) -> Sentence | None:
    """The longest time without a block while offices were late, if a request waited in it that needed none of them."""
    blocks = sorted({event.height: at for at, event in reversed(run.events(BlockCommitted))}.values())
    gaps = [(max(since, late[0].since_us), until) for since, until in pairwise((*blocks, run.end_us))]
    for since, until in sorted(gaps, key=lambda gap: gap[0] - gap[1]):
        moment = until - _STANDSTILL_US
        if moment < since:
            break
        stops = [one.stop for one in late if one.since_us <= moment < (one.until_us or run.end_us)]
        stopped = {one.office for one in stops}
        asked = (one for one in run.requests.values() if one.office not in stopped or stopped == run.profiles.keys())
        if stops and any(one.due_us <= moment and (one.decided_us or until) >= until for one in asked):
            facts = {"offices": run.names.offices(sorted(stopped)), "count": len(stopped), "total": len(run.profiles)}
            return answer_clause(
                "late-standstill", time=round_duration(until - since), version=stops[0].version, **facts
            )
    return None


def _caught_up(run: RunFacts, late: list[_Late]) -> Sentence:
    """How soon after its upgrade the slowest office had every block that was final then."""
    blocks, took = run.events(BlockCommitted), []
    for one in late:
        if one.until_us is None:
            return answer_clause("late-behind", office=run.names.office(one.stop.office))
        final = max(block.height for at, block in blocks if at <= one.until_us)
        had = next((at for at, block in blocks if block.office == one.stop.office and block.height >= final), None)
        if had is None:
            return answer_clause("late-behind", office=run.names.office(one.stop.office))
        took.append(had - one.until_us)
    return (
        answer_clause("late-caught-up", time=round_duration(max(took), up=True))
        if max(took) > 0
        else went_on(run, late[0].since_us)
    )


# ---- endorsements ---------------------------------------------------------------------------------


def _of_endorsement(run: RunFacts, step: Step) -> Statement | None:
    result, ledger = run.results[step.id], run.ledger_of(step)
    if result.reason != NOT_ENDORSED:
        return None
    refused = (entry for _, entry in run.entries.values() if entry.reason == NOT_ENDORSED)
    entry = next((one for one in refused if one.reference.partition("/to/")[0] == step.id), None)
    if entry is None:
        return None
    settings = _settings_at(ledger, entry.office, entry.height)
    content = transaction_of(entry.body)
    act, signed = act_named(content.kind, content.payload), 1 + len(endorsements_of(content))
    needed, since = settings.signatures(act, entry.height)
    before, _ = settings.signatures(act, since - 1)
    facts = {"act": asked_while(run, step.id), "signed": signed, "needed": needed}
    if since and before <= signed < needed and not step.by_thief:
        first, more = (
            answer_clause("endorsed-too-early", **facts),
            answer_clause("endorsed-blocks", since=since, height=entry.height),
        )
    elif len(settings.may_sign) < needed:
        first, more = answer_clause("endorsed-impossible", count=len(settings.may_sign), **facts), None
    else:
        first, more = answer_clause("endorsed-too-few" if signed < needed else "endorsed-void", **facts), None
    return Statement("right", first, more, f"EntryExecuted of {step.id}; DecisionEnacted", step.id, result.decided_us)


def _unendorsed(run: RunFacts) -> Iterator[Sentence]:
    """How many must sign each undecided step that needs endorsements."""
    acts = endorsed_acts(run.scenario)
    for step in run.scenario.steps:
        if step.verb in acts and (request := run.requests.get(step.id)) and request.decided_us is None:
            ledger = run.ledger_of(step)
            height = 1 + max((block.height for _, block in ledger.events(BlockCommitted)), default=0)
            needed, _ = _settings_at(ledger, request.office, height).signatures(step.verb, height)
            if needed > 1 and request.entry is None:
                yield answer_clause("endorsed-needs", act=run.names.act(step), needed=needed)


def _settings_at(ledger: RunFacts, office: OfficeId, height: Height) -> SettingsByBlock:
    """As this office had them for the block at this height."""
    settings = SettingsByBlock(ledger.scenario)
    for _, opened in ledger.events(MotionOpened):
        settings.observe(opened)
    changes: list[tuple[Micros, DecisionEnacted | Refounded]] = [
        *ledger.events(DecisionEnacted),
        *ledger.events(Refounded),
    ]
    for _, one in sorted(changes, key=lambda change: change[0]):
        if isinstance(one, Refounded) and one.office == office and one.last_block < height:
            settings.refound(one.members)
        elif isinstance(one, DecisionEnacted) and one.height <= height:
            settings.observe(one)
    return settings
