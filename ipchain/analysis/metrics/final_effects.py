"""Reads the legal effect of each act at each office at the end of a run, also where the office is down or behind.

Every office is judged from the final chain (`final_ledger`). The cheapest source is used: the office's own reports,
then a running office's copy, then a replay.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from ipchain.analysis.metrics.final_ledger import FinalLedger, Records
from ipchain.analysis.metrics.replayed_registers import BARRING_REASONS
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EffectShown
from ipchain.rights.acts import get_act_kind
from ipchain.rights.legal_effects.effect_events import build_effect_event
from ipchain.rights.office_law.clauses import RANK
from ipchain.rights.register import Registers
from ipchain.scenario.model import Scenario


class FinalEffects(NamedTuple):
    """A ledger with the effects of its entries. `known_effects` is None until a replay or the reports give them."""

    ledger: FinalLedger
    known_effects: Sequence[EffectShown] | None = None

    def list_effects(self) -> Sequence[EffectShown]:
        """List the known effects, or else those from the trace, which may take a replay."""
        if self.known_effects is not None:
            return self.known_effects
        return _list_effects(self.ledger, _list_reliable_offices(self.ledger), None)


def read_final_effects(scenario: Scenario, records: Records, copies: Mapping[OfficeId, Registers]) -> FinalEffects:
    """Read the effects from the running offices' `copies`, unless only a replay gives them."""
    ledger = FinalLedger(scenario, records)
    reliable_offices = _list_reliable_offices(ledger)
    registers = next((copies[office] for office in reliable_offices if office in copies), None)
    if registers is None:
        return FinalEffects(ledger)
    return FinalEffects(ledger, _list_effects(ledger, reliable_offices, registers))


def iter_effects_at(offices: Iterable[OfficeId], ledger: FinalLedger, registers: Registers) -> Iterator[EffectShown]:
    """Yield the effects at these offices, from registers that have executed the final chain."""
    flaws = ledger.find_flaws()
    for office in offices:
        yield from map(build_effect_event, registers.list_effects(office, ledger.today, flaws))


def _list_effects(
    ledger: FinalLedger, reliable_offices: Sequence[OfficeId], registers: Registers | None
) -> list[EffectShown]:
    """List the reports that can be taken at face value, and the other offices' effects from `registers` or a replay."""
    # An office's reports ignore flaws, and before the edition 2027-01 they consider only the class of effect.
    ranking_offices = {office.code for office in ledger.scenario.offices if office.legal.has(RANK)}
    reporting_offices = set() if ledger.find_flaws() else ranking_offices.intersection(reliable_offices)
    effects = [report for report in ledger.reports if report.office in reporting_offices]
    if other_offices := sorted(ledger.offices - reporting_offices):
        effects += iter_effects_at(other_offices, ledger, registers or ledger.replay(with_load=True))
    return effects


def _list_reliable_offices(ledger: FinalLedger) -> list[OfficeId]:
    """List the running offices whose registers equal those of a replay.

    There is none if a dealing was refused before any law was applied, such as that of a suspended office. The offices
    keep it on record, but a replay skips it, and so do the answers.
    """
    verbs = {entry.verb for entry in ledger.list_refused_entries() if entry.reason in BARRING_REASONS}
    if any(get_act_kind(verb).has_legal_effect for verb in verbs):
        return []
    return ledger.list_current_offices()
