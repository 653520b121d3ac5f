"""What an office sits at in a process of its own: the desk of its scenario with its keys, watched while it is recorded.

Not here: what lies on every desk (`staging.furnishing`), its store (`inside`).
"""

from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.identity.confidential import TextCipher
from ipchain.identity.keys import Signer, Verifier
from ipchain.names import MILLISECOND, OfficeId
from ipchain.node.failpoints import Failpoint
from ipchain.node.keys.event_keys import EventKeys, packed
from ipchain.node.mqtt.connection import BrokerLogin
from ipchain.node.recording import Recorder, recorder_in
from ipchain.node.storage.opening import OpenedStore
from ipchain.node.wire.members import Consortium
from ipchain.office.config import OfficeConfig
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.office_setup import office_configs

# What an office is started with as a process: who it is, whom it knows, where its data lie, where its broker listens.
#
# Not here: its life (`starting`, `inside`).


@dataclass(frozen=True, slots=True)
class NodeConfig:
    """Everything but its store, which lies in `folder`.

    With `waits` it opens everything and begins when it is told to at its window. `status_port` is where this computer
    can read how it is doing; 0 for any port, None for none. `failpoint` is where a test lets it drop dead. The life is
    written down in the folder `recordings`, if there is one, to be replayed.

    `is_remembered` is False where nobody can set a data folder back, as in a run that makes its own: colleagues are not
    asked what they heard (`recollection`), and the office speaks as soon as it begins. Without `keys` no event key can
    change on the ledger. `start` counts the processes of an office in a run that can also be simulated: its dice fall
    as they do there. Elsewhere no two lives have the same.
    """

    consortium: Consortium
    scenario: Scenario
    signer: Signer
    verifier: Verifier
    folder: Path
    broker: BrokerLogin
    cipher: TextCipher
    waits: bool = False
    status_port: int | None = None
    failpoint: Failpoint | None = None
    recordings: Path | None = None
    is_remembered: bool = True
    keys: EventKeys | None = None
    start: int | None = None

    @property
    def me(self) -> OfficeId:
        """Who it is."""
        return self.signer.office


EXECUTES_AFTER_US: Final = 3 * MILLISECOND
"""About as long as the disk takes until an acknowledgement may leave."""


def recorder_of(config: NodeConfig, opened: OpenedStore, start: int, ended: Callable[[str], None]) -> Recorder | None:
    """Who writes this life down; None where nobody is to. Raises ComputerError."""
    if config.recordings is None:
        return None
    known = b"" if config.keys is None else packed(config.keys)
    votes = opened.found.may_promise
    records = opened.records
    return recorder_in(
        config.recordings,
        config.scenario,
        config.me,
        start,
        records,
        votes=votes,
        keys=known,
        executes_after_us=EXECUTES_AFTER_US,
        ended=ended,
    )


def office_config_of(config: NodeConfig, recorder: Recorder | None, *, votes: bool) -> OfficeConfig:
    """Its desk. One that does not vote sits at it as a listener."""
    signer, verifier = config.signer, config.verifier
    if recorder is not None:
        signer, verifier = recorder.signer(signer), recorder.verifier(verifier)
    # One desk of many: the scenario furnishes them all, and this process has one hand.
    hands = dict.fromkeys((office.code for office in config.scenario.offices), signer)
    office_config = office_configs(config.scenario, hands, verifier, None)[config.me]
    model = MODELS[config.scenario.consensus.model]
    if config.keys is not None:
        ring, consensus_ring = config.keys.ring, config.keys.consensus_ring if model.turns_keys else None
        if recorder is not None:
            ring, consensus_ring = (
                ring.watched(recorder.signer),
                consensus_ring and consensus_ring.watched(recorder.signer),
            )
        office_config = replace(
            office_config,
            keys=config.keys.began,
            renewals=config.keys.renewals,
            ring=ring,
            consensus_ring=consensus_ring,
        )
    return office_config if votes else replace(office_config, make_core=model.learner)
