"""Model-check one consensus protocol: a few offices, two entries, and every order of events with few surprises.

A surprise is a deviation from the default order of events (see `global_state`). The protocol has its default settings,
except that blocks do not wait for further entries, which saves timer steps. For random faults in long runs of whole
offices, see `ipchain.tools.search.fuzz`.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from ipchain.consensus.catalogue import MODELS, core_factory
from ipchain.errors import UsageError
from ipchain.foundation.names import OfficeId
from ipchain.foundation.plugins.plugin import Plugin
from ipchain.identity.keys import IdealSignatures
from ipchain.ledger.transaction import SignedTransaction, Transaction, sign
from ipchain.tools.search.exploration.bare_office import ExploredConsortium
from ipchain.tools.search.exploration.global_state import ExplorationLimits, NextStateRelation
from ipchain.tools.search.exploration.search import (
    Progress,
    SearchResult,
    StateSpaceSearch,
    check_ledgers_agree,
    check_one_leader_per_round,
)
from ipchain.tools.search.exploration.transitions import TransitionCache

MAX_EXPLORED_OFFICES: Final = 7

SAFETY_RULES: Final = (check_ledgers_agree, check_one_leader_per_round)

_ONE_LEADER_AT_A_TIME: Final = frozenset(("raft", "pbft", "hotstuff", "hub"))
"""Models in which a round has one elected leader. The others take turns in a fixed order."""


@dataclass(frozen=True, slots=True)
class Exploration:
    """A consortium to explore. All its searches share one table of transitions."""

    model: str
    """The name of the model, or the reference to a plugin."""
    offices: tuple[OfficeId, ...]
    next_steps: NextStateRelation
    search: StateSpaceSearch

    def run(
        self, surprises: int, worlds: int, watch: Callable[[Progress], bool] = lambda _progress: True
    ) -> SearchResult:
        """Visit all global states within this number of surprises, but no more than `worlds` states."""
        return self.search.run(surprises, worlds, watch)

    @property
    def has_decided(self) -> bool:
        """False until an office decides in some state; until then no rule has been tested."""
        return any(office_state.ledger for office_state in self.next_steps.transitions.office_states)


def build_exploration(
    model: str, offices: int | None = None, allowed: ExplorationLimits | None = None, plugin: Plugin | None = None
) -> Exploration:
    """Set up the offices AA, AB, ... under a model or its `plugin`. The default is the model's minimum, or at least 3.

    Raises UsageError for too few or too many offices, for reads that the model does not offer, and for a protocol that
    runs in another process.
    """
    if plugin and plugin.description.programs:
        cause = f"{model} keeps its state in another process, where 'explore' cannot see it"
        raise UsageError(f"{cause}; search it with 'ipchain fuzz'")

    family = (plugin.description.variant_of or plugin.name) if plugin else model
    description = MODELS[family]
    if offices is not None and not description.smallest <= offices <= MAX_EXPLORED_OFFICES:
        raise UsageError(
            f"{model} is explored with {description.smallest} to {MAX_EXPLORED_OFFICES} offices, not {offices}"
        )
    if allowed is not None and allowed.reads and not description.confirms:
        models_with_reads = ", ".join(name for name, candidate in MODELS.items() if candidate.confirms)
        raise UsageError(f"{model} has no linearizable reads; these models have them: {models_with_reads}")

    office_count = max(3, description.smallest) if offices is None else offices
    codes = tuple(OfficeId(f"A{chr(ord('A') + number)}") for number in range(office_count))
    signatures = IdealSignatures("exploration")
    # A protocol that is not built in may tick once in each block interval.
    settings = description.settings(block_interval_us=0) if family in MODELS else description.settings()
    consortium = ExploredConsortium(codes, core_factory(settings, plugin), signatures)

    limits = allowed or ExplorationLimits()
    entries = tuple(_build_entry(codes[0], number, signatures) for number in range(1, limits.entries + 1))
    next_steps = NextStateRelation(TransitionCache(consortium, entries), office_count, limits)
    rules = SAFETY_RULES if family in _ONE_LEADER_AT_A_TIME else (check_ledgers_agree,)
    return Exploration(model, codes, next_steps, StateSpaceSearch(next_steps, rules))


def _build_entry(office: OfficeId, number: int, signatures: IdealSignatures) -> SignedTransaction:
    content = Transaction(office, number, 1, f"entry-{number}", "note", b"")
    return sign(content, signatures.create_signer(office))
