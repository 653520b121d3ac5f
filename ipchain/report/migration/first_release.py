"""Finds the invariant of a check in a comparison of the first release, which names it only in a sentence."""

from typing import Final

_PHRASES: Final = {
    "one-owner": ("a right has exactly one owner of record", "a right has two owners of record"),
    "agreement": ("honest offices hold the same ledger", "two honest offices hold different entries"),
    "durability": ("what was final stays on the ledger", "an entry that was final is gone"),
    "authenticity": ("is signed by the office in whose name", "an office that did not sign it"),
    "commit-quorum": ("is final that too few offices",),
    "votes-once": ("votes twice in one ballot",),
    "election-safety": ("term or view has two leaders",),
    "protocol-rules": ("keep the rules of the protocol's paper",),
    "life-cycle": ("a right moves only as the life cycle",),
    "certificates-verify": ("every certificate that was issued can be checked",),
    "decisions-follow-from-ballots": ("every decision follows from its ballots",),
    "no-false-accusation": ("honest office is accused of a lie",),
    "linearizability": ("fits one order of events", "an office gives an old answer"),
    "fault-coverage": ("every fault that can miss hits something",),
    "key-revocation": ("under a key that has ended",),
    "liveness": ("after the last fault the registers agree",),
}


def find_invariant_in_requirement(requirement: str) -> str:
    """Find the invariant that an English requirement states. Empty if it is the author's own wording."""
    for invariant, phrases in _PHRASES.items():
        if any(phrase in requirement for phrase in phrases):
            return invariant
    return ""
