"""Everything that a plugin imports. docs/extend/plugins.md describes each kind.

Times are integer microseconds: write `2 * SECOND`, or use `MILLISECOND` and `MINUTE`. An office is named by its WIPO
ST.3 code, such as `"EM"`. The module `events` has the events that checks and metrics observe, and `actions` has the
requests that a load can submit.
"""

from ipchain.consensus.bridge import Bridge, ReadingBridge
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
from ipchain.consensus.plugin_core import DurableState, Value
from ipchain.consensus.plugin_model import PURPOSE, PluginSettings
from ipchain.foundation.encoding import encode
from ipchain.foundation.names import MILLISECOND, MINUTE, SECOND
from ipchain.foundation.plugins.mistakes import PluginError
from ipchain.foundation.random_streams import RandomStream
from ipchain.foundation.trace import events
from ipchain.governance.electorate import Chamber, votes
from ipchain.governance.voting_rules import lead_office, one_office_one_vote, rotating_chair, two_chamber, weighted
from ipchain.ledger.block import Batch
from ipchain.office.adversary.plugin_liar import LiarContext
from ipchain.rights import actions
from ipchain.scenario.driver.load import Arrival, LoadContext, poisson
from ipchain.scenario.driver.network import Transmission, exponential_delay, normal_delay, uniform_delay
from ipchain.scenario.driver.voters import Vote, VoterContext, drawn_vote

__all__ = [
    "MILLISECOND",
    "MINUTE",
    "PURPOSE",
    "SECOND",
    "Arrival",
    "Batch",
    "Bridge",
    "Broadcast",
    "CancelTimer",
    "Chamber",
    "Commit",
    "CoreContext",
    "CoreStatus",
    "DurableState",
    "LiarContext",
    "LoadContext",
    "Observe",
    "Persist",
    "PluginError",
    "PluginSettings",
    "RandomStream",
    "ReadingBridge",
    "Send",
    "SetTimer",
    "Transmission",
    "Value",
    "Vote",
    "VoterContext",
    "actions",
    "drawn_vote",
    "encode",
    "events",
    "exponential_delay",
    "lead_office",
    "normal_delay",
    "one_office_one_vote",
    "poisson",
    "rotating_chair",
    "two_chamber",
    "uniform_delay",
    "votes",
    "weighted",
]
