"""Objects whose class no annotation gives, by where a program finds them. `make.py` stored their members for 0.5.0.

A plugin gets the implementation of an interface, and a step's act has whichever class the default edition needs.
Releases run this module too, so it imports only documented names.
"""

from functools import cache

import ipchain
from ipchain.consensus.pbft.core import PbftCore
from tests.support.released.public_types import CONSTRUCTOR, describe_members

FILE_NAME = "objects.json.xz"

OFFICES = ["EM", "JP", "PL", "US"]
MOTIONS = {
    "admit": {"decision": "admit-office", "office": "US"},
    "suspend": {"decision": "suspend-office", "office": "PL"},
    "readmit": {"decision": "readmit-office", "office": "PL"},
    "expel": {"decision": "expel-office", "office": "PL"},
    "weight": {"decision": "change-weight", "office": "PL", "weight": 2},
    "quota": {"decision": "change-rules", "becomes": {"quota": "3/4"}},
    "veto": {"decision": "change-rules", "rule": "upgrade", "becomes": {"veto": ["JP"]}},
    "upgrade": {"decision": "upgrade", "version": "schema 2"},
}
GOVERNANCE = {
    "ipchain": 1,
    "title": "A motion of each kind",
    "offices": OFFICES,
    "consensus": {"model": "raft", "members": OFFICES[:3]},
    "governance": {"model": "weighted", "weights": {"EM": 3, "JP": 1, "PL": 1}, "quota": "3/5", "present": "1/2"},
    "steps": [{"id": name, "propose": {"at_office": "EM", **motion}} for name, motion in MOTIONS.items()],
}
FILINGS = {"ipchain": 1, "title": "Filings", "offices": OFFICES, "duration": "5 s", "load": {"rate": "1 / s"}}


def collect_context(signatures):
    """Run a protocol plugin, and return the context that it was given."""
    contexts = []

    class Collecting(PbftCore):
        def __init__(self, context, settings):
            contexts.append(context)
            super().__init__(context, settings)

    ipchain.run(FILINGS, models={"collecting": Collecting}, signatures=signatures)
    return contexts[0]


@cache
def collect_objects():
    objects = {f"motion {step.id}": step.act.content for step in ipchain.load(GOVERNANCE).value.steps}
    for signatures in ("ideal", "ed25519"):
        context = collect_context(signatures)
        objects |= {f"context.{name} ({signatures})": getattr(context, name) for name in ("signer", "verifier")}
    objects |= {f"context.{name}": getattr(context, name) for name in ("roster", "pending", "history", "dice")}
    objects["context.history.chain"] = context.history.chain
    objects["context.roster member"] = context.roster.newest.members[0]
    return objects


def describe_objects():
    """Map each place to the members of the object there. Programs do not construct these objects."""
    return {
        place: {name: member for name, member in describe_members(type(value)).items() if name != CONSTRUCTOR}
        for place, value in collect_objects().items()
    }
