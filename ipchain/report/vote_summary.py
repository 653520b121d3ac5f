"""Collects the motions, withdrawals and changes of voting power of a run, for `summary.json` and the terminal.

A motion that a step of the scenario proposed has its full count of votes. Generated motions are only counted.
"""

from collections import Counter
from collections.abc import Iterator
from typing import Annotated

from msgspec import Meta, Struct

from ipchain.report.answers.vote_model import VoteCount
from ipchain.report.data.governance import NoticeData, gather_governance
from ipchain.report.power_changes import PowerChange, find_power_changes
from ipchain.sentences.localized import LocalizedText
from ipchain.simulator.facts.run_facts import RunFacts


class ProposedMotion(Struct, frozen=True, kw_only=True):
    """A motion that a step proposed."""

    step: str
    vote: VoteCount
    changes: Annotated[LocalizedText | None, Meta(description="the old and new values of what it amended")]


class LedgerVotes(Struct, frozen=True, kw_only=True):
    """The motions and the notices of withdrawal on one ledger."""

    ledger: Annotated[str, Meta(description="empty for one ledger")]
    motions: tuple[ProposedMotion, ...]
    generated: Annotated[dict[str, int], Meta(description="the number of generated motions, by outcome")]
    withdrawals: tuple[NoticeData, ...]
    power: Annotated[tuple[PowerChange, ...], Meta(description="where the run changed it")] = ()


def summarise_votes(run: RunFacts) -> Iterator[LedgerVotes]:
    """Yield the votes of each ledger that had a motion, a notice of withdrawal or a change of voting power."""
    for name, ledger in (run.ledgers or {"": run}).items():
        governance = gather_governance(ledger)
        power = tuple(find_power_changes(ledger))
        if not (governance.motions or governance.notices or power):
            continue
        motions = tuple(
            ProposedMotion(step=motion.name, vote=motion.count, changes=motion.changes_text)
            for motion in governance.motions
            if motion.count
        )
        generated = Counter(motion.outcome or "open" for motion in governance.motions if motion.count is None)
        yield LedgerVotes(
            ledger=name, motions=motions, generated=dict(generated), withdrawals=governance.notices, power=power
        )
