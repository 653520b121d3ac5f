"""Explore one protocol: a few offices, two entries, and every order of events with few surprises.

The protocol has its default settings, except that blocks do not wait for further entries: that saves timer steps.

Not here: random faults in long runs of whole offices (`ipchain.experiment`).
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from ipchain.consensus.catalogue import MODELS, core_factory
from ipchain.errors import UsageError
from ipchain.identity.keys import IdealSignatures
from ipchain.ledger.transaction import SignedTransaction, Transaction, sign
from ipchain.names import OfficeId
from ipchain.plugins.plugin import Plugin
from ipchain.search.exploration.bare_office import Consortium
from ipchain.search.exploration.global_state import Allowed, NextSteps
from ipchain.search.exploration.search import Found, Progress, Search, one_leader, one_ledger
from ipchain.search.exploration.transitions import Transitions

MOST_OFFICES: Final = 7

RULES: Final = (one_ledger, one_leader)

_ONE_LEADER_AT_A_TIME: Final = frozenset(("raft", "pbft", "hotstuff", "hub"))
"""Models in which a round has one elected leader. The others take turns in a fixed order."""


@dataclass(frozen=True, slots=True)
class Exploration:
    """A consortium to explore. All its searches share one table of transitions."""

    model: str
    """The name of the model, or the reference to a plugin."""
    offices: tuple[OfficeId, ...]
    next_steps: NextSteps
    search: Search

    def run(self, surprises: int, worlds: int, watch: Callable[[Progress], bool] = lambda _progress: True) -> Found:
        """Visit all global states within this number of surprises, at most `worlds` of them."""
        return self.search.run(surprises, worlds, watch)

    @property
    def has_decided(self) -> bool:
        """False until an office decides in some state; until then no rule has been tested."""
        return any(office_state.ledger for office_state in self.next_steps.transitions.office_states)


def exploration(
    model: str, offices: int | None = None, allowed: Allowed | None = None, plugin: Plugin | None = None
) -> Exploration:
    """Offices AA, AB, ... under a model or its `plugin`; by default as few as it works with, but three at least.

    Raises UsageError for fewer offices than the model works with, for more than MOST_OFFICES, for reads
    that the model does not offer, and for a protocol in another process.
    """
    if plugin and plugin.description.programs:
        cause = f"{model} keeps its state in another process, where 'explore' cannot see it"
        raise UsageError(f"{cause}; search it with 'ipchain fuzz'")
    family = (plugin.description.variant_of or plugin.name) if plugin else model
    described = MODELS[family]
    if offices is not None and not described.smallest <= offices <= MOST_OFFICES:
        raise UsageError(f"{model} is explored with {described.smallest} to {MOST_OFFICES} offices, not {offices}")
    if allowed is not None and allowed.reads and not described.confirms:
        able = ", ".join(name for name, other in MODELS.items() if other.confirms)
        raise UsageError(f"{model} has no linearizable reads; these models have them: {able}")
    count = max(3, described.smallest) if offices is None else offices
    codes = tuple(OfficeId(f"A{chr(ord('A') + number)}") for number in range(count))
    signatures = IdealSignatures("exploration")
    # A protocol that is not built in may tick once in each block interval.
    settings = described.settings(block_interval_us=0) if family in MODELS else described.settings()
    consortium = Consortium(codes, core_factory(settings, plugin), signatures)
    scope = allowed or Allowed()
    entries = tuple(_entry(codes[0], number, signatures) for number in range(1, scope.entries + 1))
    next_steps = NextSteps(Transitions(consortium, entries), count, scope)
    rules = RULES if family in _ONE_LEADER_AT_A_TIME else (one_ledger,)
    return Exploration(model, codes, next_steps, Search(next_steps, rules))


def _entry(office: OfficeId, number: int, signatures: IdealSignatures) -> SignedTransaction:
    content = Transaction(office, number, 1, f"entry-{number}", "note", b"")
    return sign(content, signatures.signer(office))
