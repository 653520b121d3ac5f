"""Everything that a plugin imports. docs/plugins.md describes each kind.

from ipchain.extend import Broadcast, Commit, Value, events
"""

from ipchain.consensus.core import (
    Broadcast,
    CancelTimer,
    Commit,
    CoreContext,
    CoreStatus,
    Observe,
    Persist,
    Send,
    SetTimer,
)
from ipchain.consensus.plugin_core import Value
from ipchain.consensus.plugin_model import PURPOSE, PluginSettings
from ipchain.governance.electorate import Chamber, votes
from ipchain.ledger.block import Batch
from ipchain.names import MILLISECOND, MINUTE, SECOND
from ipchain.plugins.mistakes import PluginError
from ipchain.random_streams import RandomStream
from ipchain.rights import actions
from ipchain.scenario_driver.load import Arrival, LoadContext, poisson
from ipchain.scenario_driver.network import Transmission
from ipchain.trace import events

__all__ = [
    "MILLISECOND",
    "MINUTE",
    "PURPOSE",
    "SECOND",
    "Arrival",
    "Batch",
    "Broadcast",
    "CancelTimer",
    "Chamber",
    "Commit",
    "CoreContext",
    "CoreStatus",
    "LoadContext",
    "Observe",
    "Persist",
    "PluginError",
    "PluginSettings",
    "RandomStream",
    "Send",
    "SetTimer",
    "Transmission",
    "Value",
    "actions",
    "events",
    "poisson",
    "votes",
]
