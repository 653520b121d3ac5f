"""The initial configuration of each ledger of a run. Every process derives the same one from the scenario."""

from collections.abc import Mapping
from dataclasses import dataclass, replace

from ipchain.foundation.names import OfficeId
from ipchain.foundation.random_streams import RandomStream
from ipchain.identity.key_history import KeyHistory
from ipchain.identity.keys import Signer, SigningVerifier, Verifier
from ipchain.interop.link import Link
from ipchain.ledger.key_registry import KeyRegistry
from ipchain.office.state import ReplicatedState, SharedExecutions
from ipchain.scenario.driver.office_setup import Signatures, build_office_configs, build_signers_and_verifier
from ipchain.scenario.model import Budget, Scenario
from ipchain.scenario.parts import split_by_ledger
from ipchain.simulator.linked_ledgers.ends import build_ledger_links


@dataclass(frozen=True, slots=True)
class LedgerSetup:
    """One ledger's own scenario, the keys of its offices, and its ends of the links."""

    scenario: Scenario
    keys: tuple[Mapping[OfficeId, Signer], Verifier]
    links: tuple[Link, ...]

    def find_link(self, name: str) -> Link:
        """Find this ledger's end of the link with this id."""
        return next(link for link in self.links if link.id == name)


def build_ledger_setups(scenario: Scenario, signatures: Signatures) -> dict[str, LedgerSetup]:
    """Build the setup of every ledger, by name. The only ledger of a scenario without `ledgers` has the empty name."""
    if not scenario.ledgers:
        return {"": LedgerSetup(scenario, build_signers_and_verifier(scenario, signatures), ())}

    parts = {part.ledger: part for part in split_by_ledger(scenario)}
    keys = {name: build_signers_and_verifier(part, signatures) for name, part in parts.items()}
    verifiers = {name: verifier for name, (_, verifier) in keys.items()}

    setups = {}
    for name, part in parts.items():
        # With equal seeds, two ledgers would draw equal delays. The budget applies to the whole run, not to a ledger.
        seed = RandomStream(scenario.seed, f"ledger:{name}").below(1 << 30)
        ledger_scenario = replace(part, seed=seed, budget=Budget())
        setups[name] = LedgerSetup(ledger_scenario, keys[name], build_ledger_links(name, parts, verifiers))
    return setups


def build_genesis_state(
    scenario: Scenario, signatures: Signatures, ledger: str, office: OfficeId, memory: SharedExecutions
) -> ReplicatedState:
    """Build an office's state before the first block of a ledger, for executing the blocks of a finished run again."""
    setups = build_ledger_setups(scenario, signatures)
    config = build_office_configs(setups[ledger].scenario, *setups[ledger].keys, None)[office]
    parts = {name: setup.scenario for name, setup in setups.items()}
    verifiers = {name: SigningVerifier(setup.keys[0]) for name, setup in setups.items()}
    return ReplicatedState(
        config.profiles,
        config.constitution,
        memory,
        KeyRegistry(config.keys or KeyHistory("", {}), config.renewals, config.next_epoch if config.keys else None),
        config.start,
        config.read_law,
        build_ledger_links(ledger, parts, verifiers),
        config.courts,
        unique_references=config.unique_references,
        settings=config.settings,
        verifier=verifiers[ledger],
        clock=config.clock,
        voting_days=config.voting_days,
    )
