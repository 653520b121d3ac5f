"""The legal results of a run: effects by office, settled statuses, deals, priority claims, licence conflicts.

The data are codes, dates and integers, so a page can word them in any language. A share is stored as numerator and
denominator. `ipchain.rights.legal_effect` has the rules.
"""

from collections.abc import Iterator
from datetime import date
from typing import Annotated

from msgspec import Meta, Struct
from msgspec.structs import replace

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.metrics.coexisting_marks import CoexistingMarks
from ipchain.metrics.deals import DealSeen
from ipchain.metrics.legal_effect import ShownEffect, legal_effects
from ipchain.metrics.licence_conflicts import licence_conflicts
from ipchain.metrics.priority import PriorityClaim, survivors
from ipchain.names import OfficeId
from ipchain.report.data.story import Story, reason_said
from ipchain.rights.acts import kind_of
from ipchain.rights.legal_profile import Kind
from ipchain.scenario.checking.times import latest_start
from ipchain.scenario.data.offices import known_codes, load_profile
from ipchain.scenario.sections.steps import License
from ipchain.sentences.localized import LocalizedText
from ipchain.trace import BlockCommitted, EffectShown, EntryExecuted, LifeShown, Requested

MOST_ACTS = 40
"""The most acts on a page; the trace has all."""


class GroundShown(Struct, frozen=True, kw_only=True):
    """The value in an office's file that an answer is based on."""

    leaf: str
    value: str
    source: str
    as_of: date
    confidence: str
    article: str = ""
    borrowed_from: Annotated[str, Meta(description="the kind of right whose law is cited, if it is another")] = ""


class EffectRow(Struct, frozen=True, kw_only=True):
    """One act at one office."""

    office: str
    route: str
    effect: Annotated[str, Meta(description="class of the entry's effect; empty where none applies")]
    has_effect: str
    since: date | None
    gap_days: Annotated[int | None, Meta(description="days of the legal calendar from the contract to the effect")]
    held_us: Annotated[int | None, Meta(description="time of the run from the due moment until the office had it")]
    reason: str
    facts: tuple[tuple[str, str], ...]
    refusal: LocalizedText | None
    grounds: tuple[GroundShown, ...]

    @property
    def is_unverified(self) -> bool:
        """True if any ground of the answer is unverified."""
        return any(ground.confidence == "unverified" for ground in self.grounds)


class ActShown(Struct, frozen=True, kw_only=True):
    """One act: a step that assigns, licenses or extends."""

    step: str
    say: LocalizedText
    verb: str
    right: str
    recorded_at: str
    contract_on: date
    entered_on: date | None
    exclusive: bool
    refused: LocalizedText | None
    conflicts: tuple[str, ...]
    contestable: Annotated[bool, Meta(description="signed with the office's key after that was stolen")]
    stopped_at: Annotated[tuple[str, ...], Meta(description="offices where an order stops dealings with the right")]
    rows: tuple[EffectRow, ...]

    @property
    def has(self) -> tuple[str, ...]:
        """The offices where it has effect."""
        return tuple(row.office for row in self.rows if row.has_effect == "yes")


class LifeRow(Struct, frozen=True, kw_only=True):
    """One right in one register: when others may oppose, since when it is protected, when its status was settled."""

    right: str
    office: str
    mode: str
    window: str
    source: str
    confidence: str
    filed_on: date
    state: str
    protected_on: date | None
    settled_on: date | None
    days: Annotated[int | None, Meta(description="from the filing there until it was settled; null: open still")]
    opposed_while: str


class DealShown(Struct, frozen=True, kw_only=True):
    """A deal, and each of its steps with its result."""

    deal: str
    ending: str
    steps: tuple[tuple[str, str, LocalizedText | None], ...]


class ClaimShown(Struct, frozen=True, kw_only=True):
    """A claim of priority."""

    step: str
    office: str
    right: str
    earlier: str
    first_filed_on: date
    last_day: date
    asked_on: date
    judged_on: date
    margin_days: int
    taken: bool


class LegalShown(Struct, frozen=True, kw_only=True):
    """The legal results of one run. A pair of integers is (count, total)."""

    acts: tuple[ActShown, ...]
    left_out: int
    lives: tuple[LifeRow, ...]
    deals: tuple[DealShown, ...]
    whole_deals: tuple[int, int]
    claims: tuple[ClaimShown, ...]
    surviving_claims: tuple[int, int]
    true_conflicts: tuple[tuple[str, str], ...]
    noticed: int
    refused_for_conflict: tuple[str, ...]
    false_rejections: tuple[str, ...]
    coexisting: tuple[CoexistingMarks, ...] = ()
    day: Annotated[date | None, Meta(description="the legal date of which this speaks")] = None


def gather_legal(run: RunFacts, story: Story) -> LegalShown:
    """Collect the legal results. Steps have the captions of the story."""
    acts = tuple(_acts(run, story))
    lives = sorted(
        (life for right in run.law.rights for life in run.law.lives(right)), key=lambda one: (one.right, one.office)
    )
    # This decodes every entry, and only steps grant a licence.
    has_licences = any(isinstance(step.act, License) for step in run.scenario.steps)
    conflicts = licence_conflicts(
        run.trace.only(BlockCommitted, EntryExecuted, EffectShown) if has_licences else (), latest_start(run.scenario)
    )
    ended = [deal for deal in run.deals if deal.ending != "open"]
    return LegalShown(
        acts=acts[:MOST_ACTS],
        left_out=max(0, len(acts) - MOST_ACTS),
        lives=tuple(map(_life, lives)),
        deals=tuple(map(_deal, run.deals)),
        whole_deals=(sum(deal.ending != "half-done" for deal in ended), len(ended)),
        claims=tuple(map(_claim, run.claims)),
        surviving_claims=survivors(run.claims),
        true_conflicts=conflicts.true,
        noticed=len(conflicts.noticed),
        refused_for_conflict=conflicts.refused,
        false_rejections=conflicts.false_rejections,
        coexisting=run.identical_marks,
        day=run.day,
    )


def _acts(run: RunFacts, story: Story) -> Iterator[ActShown]:
    if not run.effects:
        return
    rows = ((run.end_us, row) for some in run.effects.values() for row in some)
    effects = legal_effects((*run.trace.only(EntryExecuted, Requested), *rows))
    contestable = {entry for key in story.keys for entry in key.contested}
    called = {step.id: step.say for step in story.steps}
    for act in filter(run.steps.__contains__, effects.acts()):
        step, result, shown = run.steps[act], run.results[act], effects.of(act)
        first = shown[0].shown
        entered = (entry for _, entry in run.executions.get(first.right, ()) if entry.outcome == "final")
        orders = {entry.signer: entry.verb for entry in entered if kind_of(entry.verb).is_order}
        yield ActShown(
            step=act,
            say=called[act],
            verb=first.verb,
            right=first.right,
            recorded_at=first.recorded_at,
            contract_on=date.fromisoformat(first.contract_on),
            entered_on=None if first.verb == "extend" else _day(first.entered_on),
            exclusive=isinstance(step.act, License) and step.act.exclusive,
            refused=reason_said(result.reason) if result.outcome == "refused" else None,
            conflicts=first.conflicts,
            contestable=act in contestable,
            stopped_at=tuple(sorted(office for office, verb in orders.items() if verb == "freeze")),
            rows=tuple(_row(one, run) for one in shown),
        )


def _row(one: ShownEffect, run: RunFacts) -> EffectRow:
    shown = one.shown
    return EffectRow(
        office=shown.office,
        route=shown.route,
        effect=shown.effect,
        has_effect=shown.has_effect,
        since=_day(shown.since),
        gap_days=one.gap_days,
        held_us=one.held_after_us,
        reason=shown.reason,
        facts=shown.facts,
        refusal=next((reason_said(value) for name, value in shown.facts if name == "refusal"), None),
        grounds=tuple(_ground(ground, shown, run) for ground in shown.grounds),
    )


def _ground(told: tuple[str, ...], shown: EffectShown, run: RunFacts) -> GroundShown:
    """A trace has no articles. They come from the law of the scenario or, after a change of law, the office's file."""
    leaf, value, source, as_of, confidence, _note = told
    ground = GroundShown(leaf=leaf, value=value, source=source, as_of=date.fromisoformat(as_of), confidence=confidence)
    known = run.names.filings.get(shown.right) or run.names.held.get(shown.right)
    kind = run.law.rights[shown.right].kind if shown.right in run.law.rights else Kind(known.kind) if known else None
    installed = (load_profile(shown.office),) if shown.office in known_codes() else ()
    for office in (run.files[shown.office], *installed):
        if (fact := office.legal.fact(leaf, kind)) and fact.source == source:
            other = fact.borrowed_from.value if fact.borrowed_from else ""
            return replace(ground, article=fact.article, borrowed_from=other)
    return ground


def _life(one: LifeShown) -> LifeRow:
    filed, settled = date.fromisoformat(one.filed_on), _day(one.settled_on)
    return LifeRow(
        right=one.right,
        office=one.office,
        mode=one.mode,
        window=one.window,
        source=one.source,
        confidence=one.confidence,
        filed_on=filed,
        state=one.stays[-1][0],
        protected_on=_day(one.protected_on),
        settled_on=settled,
        days=None if settled is None else (settled - filed).days,
        opposed_while=one.opposed_while,
    )


def _deal(deal: DealSeen) -> DealShown:
    steps = tuple((step, outcome, reason_said(reason)) for step, outcome, reason in deal.steps)
    return DealShown(deal=deal.deal, ending=deal.ending, steps=steps)


def _claim(claim: PriorityClaim) -> ClaimShown:
    return ClaimShown(
        step=claim.reference,
        office=OfficeId(claim.office),
        right=claim.right,
        earlier=claim.earlier,
        first_filed_on=claim.first_filed_on,
        last_day=claim.last_day,
        asked_on=claim.asked_on,
        judged_on=claim.judged_on,
        margin_days=claim.margin_days,
        taken=claim.taken,
    )


def _day(text: str) -> date | None:
    return date.fromisoformat(text) if text else None
