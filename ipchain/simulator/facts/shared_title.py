"""Finds the refusals that only the shared title causes, by judging a run's entries again under `registers: separate`.

The entries keep their order and their days, so the comparison isolates the title by which an office judges.
Only a refusal that the design intends counts: any other is a limit of the simulator, and no assumption.
"""

from collections.abc import Collection, Iterable, Sequence
from fractions import Fraction
from typing import Final

from msgspec.structs import replace

from ipchain.analysis.checkers.verdict import TimedEvent
from ipchain.analysis.metrics.flaws import find_grantor_and_grantee
from ipchain.analysis.metrics.replayed_registers import prepare_replay
from ipchain.analysis.metrics.requests import EFFECTIVE_OUTCOMES
from ipchain.foundation.names import OfficeId, PartyId
from ipchain.foundation.trace import EntryExecuted
from ipchain.rights import actions
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law.clauses import OWN_TITLES
from ipchain.rights.records.holdings import Holding, limit_holdings, list_holdings
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.scenario.checking.step_dates import find_latest_start_date
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import build_neighbours
from ipchain.scenario.sections.steps import Assign, Step
from ipchain.simulator.facts.run_law import LegalState

LACK_OF_TITLE: Final = frozenset({"not-owner", "goods-outside-right", "territory-outside-right", "no-part-here"})
"""Intended only if the ledger shows that the party does not own what it deals in."""

OTHER_INTENDED_REASONS: Final = frozenset({
    # The shared title has other owners than the office's own register would have.
    "priority-other-applicant", "priority-of-co-owners", "own-right", "not-entitled", "no-power-to-sublicense",
    "beyond-parent-licence", "owner-not-entered", "owner-not-named", "owner-unchanged", "title-settled",
    # An order, an interest or a licence in another register bars the dealing.
    "frozen", "seized", "insolvent", "consent-missing", "consent-by-stranger", "exclusive-conflict",
    # The law of another office that the dealing covers forbids it.
    "partial-not-allowed", "must-move-together", "not-transferable", "not-licensable", "whole-region-only",
})  # fmt: skip


def can_have_separate_registers(scenario: Scenario) -> bool:
    """Return whether the scenario accepts `registers: separate`: it has no links, and a law with that setting."""
    return not scenario.whole.links and OWN_TITLES.is_in_version(scenario.law)


def find_entries_accepted_separately(
    scenario: Scenario, records: Sequence[TimedEvent], rights: Collection[str]
) -> set[str]:
    """Find the digests of the entries that separate registers accept. The result is complete only for these rights."""
    profiles = {office.code: replace(office.legal, registers="separate") for office in scenario.offices}
    replay = prepare_replay(
        records, profiles, find_latest_start_date(scenario), scenario.courts, build_neighbours(scenario)
    )
    if scenario.load:
        replay.keep_only(rights)

    # The replay executes an entry after yielding it, so its receipt is visible only in the next iteration.
    receipts = [replay.receipt for _ in replay]
    receipts.append(replay.receipt)
    return {receipt.entry.hex() for receipt in receipts if receipt and receipt.outcome in EFFECTIVE_OUTCOMES}


def is_refusal_intended(step: Step, entry: EntryExecuted, state: LegalState, *, is_cross_checked: bool) -> bool:
    """Return whether a shared title, or the check against other registers, is meant to cause this refusal."""
    if entry.reason not in LACK_OF_TITLE:
        return entry.reason in OTHER_INTENDED_REASONS

    grantor, _ = find_grantor_and_grantee(step)
    parties = (grantor, *(getattr(step.act, field, None) for field in ("by", "of", "holder")))
    party = next(filter(None, parties), None)
    if party is None:
        return entry.reason == "not-owner"

    filed_right = step.right.partition("/")[0]
    position = (entry.height, entry.index)
    changes = [
        change
        for change in state.list_family_changes(filed_right)
        if (change.entry.height, change.entry.index) < position
    ]
    if not changes:
        return False
    family = {change.after.id: change.after for change in changes}
    scope = _find_scope(step, list_holdings(family.values(), changes[-1].day))
    if _lacks_share(step, PartyId(party), scope):
        return True

    earlier_entries = {change.entry.entry for change in changes}
    dealings = (act for act in state.list_dealings_in_family(filed_right) if act.entry.hex() in earlier_entries)
    return is_cross_checked and _has_sold_elsewhere(PartyId(party), step.office, scope, dealings)


def _find_scope(step: Step, holdings: Sequence[Holding]) -> list[Holding]:
    """Find the holdings that a step names: its classes, in its territory or else at its office."""
    territory = {holding.office for holding in holdings}.intersection(getattr(step.act, "territory", ()))
    own_offices = () if step.office == INTERNATIONAL_BUREAU else (step.office,)
    return limit_holdings(holdings, territory or own_offices, getattr(step.act, "part_of", ()))


def _lacks_share(step: Step, party: PartyId, scope: Sequence[Holding]) -> bool:
    """Return whether the party lacks a stated class, or has nothing at an office, or assigns more than it has."""
    own_holdings = [holding for holding in scope if holding.title.share_of(party)]
    if getattr(step.act, "part_of", ()) and len(own_holdings) < len(scope):
        return True
    if {holding.office for holding in own_holdings} != {holding.office for holding in scope}:
        return True
    needed_share = step.act.share if isinstance(step.act, Assign) else Fraction(0)
    return any(holding.title.share_of(party) < needed_share for holding in own_holdings)


def _has_sold_elsewhere(
    party: PartyId, office: OfficeId, scope: Sequence[Holding], dealings: Iterable[RecordedAct]
) -> bool:
    """Return whether another office has entered that the party sold some of the scope, which it did not buy back."""
    sold_holdings: set[int] = set()
    for act in dealings:
        sale = act.action
        if not isinstance(sale, actions.Assign):
            continue
        covered = {index for index, holding in enumerate(scope) if _covers(sale, holding)}
        if sale.assignor == party and act.register != office:
            sold_holdings |= covered
        elif sale.assignee == party and sale.share_numerator == sale.share_denominator:
            sold_holdings -= covered
    return bool(sold_holdings)


def _covers(sale: actions.Assign, holding: Holding) -> bool:
    covers_office = not sale.territory or holding.office in sale.territory
    return covers_office and (not sale.part_of or not holding.classes.isdisjoint(sale.part_of))
