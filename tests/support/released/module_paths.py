"""The module paths that releases documented or pinned."""

import lzma
import re

from tests.support.released.releases import RELEASED

DOCUMENTED_IMPORTS = """
from ipchain.consensus.raft.core import RaftCore
from ipchain.experiment.fuzz.campaign import find_violations
from ipchain.experiment.fuzz.hunting import hunt
from ipchain.experiment.validation.decisions import decisions
from ipchain.experiment.validation.elections import Elections
from ipchain.experiment.validation.running import Running, usual
from ipchain.experiment.validation.seats import Lines
from ipchain.extend import SECOND, Batch, Broadcast, Commit, CoreStatus, Send, SetTimer, Value, events
from ipchain.extend import normal_delay, poisson, weighted
from ipchain.node.control_client import connect
from ipchain.office.confided import confided
from ipchain.office.confidential_request import confidential_request
from ipchain.office.queries import RightQuery
from ipchain.runtime.broker.running import running_broker
from ipchain.runtime.node.caller import calling
from ipchain.scenario.problems import ScenarioError
from ipchain.staging.stage import RightWanted
from ipchain.testing.plugin import WishUnmet
"""
"""Every import in the documents of the releases."""


def list_pinned_modules():
    texts = [file.read_text(encoding="utf-8") for file in RELEASED.glob("*/names.json")]
    texts += [lzma.decompress(file.read_bytes()).decode() for file in RELEASED.glob("*/types.json.xz")]
    return sorted(set(re.findall(r'"(ipchain(?:\.[a-z]\w*)+):', "".join(texts))))
