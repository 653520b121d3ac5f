"""The legal caveats at the top of a run's page, where a reader sees them without opening a section.

One warns that an office protected a right on the day of its filing, so the run skipped examination there.
"""

from typing import Final

from ipchain.report.data.rights import RightHistory
from ipchain.report.data.run import RunData
from ipchain.report.page.writer import SectionLocalizer
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase
from ipchain.rights.office_law.legal_profile import Kind

_UNREGISTERED_KINDS: Final = frozenset({Kind.WORK.value, Kind.SECRET.value})
"""The kinds of right that arise without registration, so that there is no examination to leave out."""

_PROTECTED_STATES: Final = frozenset(state.value for state, phase in PHASE.items() if phase is Phase.PROTECTED)


def states_law(run: RunData) -> bool:
    """Return whether the report states law, as it does if the run has any right."""
    has_life_cycles = run.legal is not None and bool(run.legal.life_cycles)
    return bool(run.rights.histories or run.rights.background_count) or has_life_cycles


def describe_skipped_examination(run: RunData, say: SectionLocalizer) -> str:
    """Name the offices at which a right of the story was protected on the day of its filing. Empty if none."""
    life_cycles = run.legal.life_cycles if run.legal else ()
    protected_on_filing_day = {
        (cycle.right, cycle.office) for cycle in life_cycles if cycle.protected_on == cycle.filed_on
    }
    offices = dict.fromkeys(
        office
        for right in run.rights.histories
        for office in _list_offices_protecting_on_filing(right)
        if (right.id, office) in protected_on_filing_day
    )
    return say("legal-notes.no-examination", offices=say.offices(offices)) if offices else ""


def _list_offices_protecting_on_filing(right: RightHistory) -> list[str]:
    """List the offices at which the ledger entry that accepted the application also made the right protected."""
    if right.kind in _UNREGISTERED_KINDS:
        return []
    filings = (entry for entry in right.entries if entry.verb in {"register", "answer"} and entry.outcome != "refused")
    return [entry.office for entry in filings if entry.after in _PROTECTED_STATES]
