"""Checks that no honest office is accused of lying, and that all evidence is valid.

An accusation is evidence that an office holds (`EvidenceHeld`) or a contradiction that its core noticed
(`Contradicted`). The checker verifies evidence again with the public keys. At the end every running office lists the
offices it accuses.

An office whose disk lost records may contradict itself unknowingly, so it counts as faulty.
The checker does not require that every liar is found: some lies leave no evidence.
"""

from typing import Final

from ipchain.checkers.verdict import CheckCount
from ipchain.consensus.evidence import Evidence, proven
from ipchain.encoding import decode
from ipchain.errors import EncodingError
from ipchain.identity.keys import Verifier
from ipchain.names import Micros, OfficeId
from ipchain.trace import BlockCommitted, Contradicted, Event, FaultBegan, LedgerShown, Rejected
from ipchain.trace.events import EvidenceHeld


class OnlyLiarsAccused:
    """Verifies every accusation that an honest office makes."""

    __slots__ = ("_faulty", "_liars", "_verifier", "tally")
    name: Final = "only-liars-accused"
    watches: Final[tuple[type[Event], ...]] = (Contradicted, EvidenceHeld, FaultBegan, LedgerShown)

    def __init__(self, liars: frozenset[OfficeId], verifier: Verifier) -> None:
        self.tally = CheckCount()
        self._liars = liars
        self._faulty = liars
        self._verifier = verifier

    def observe(self, now: Micros, event: Event) -> None:
        """Check an accusation, made during the run or listed at its end."""
        match event:
            case FaultBegan(kind="disk"):
                self._faulty |= frozenset(event.targets)
            case LedgerShown():
                self.tally.checks += event.up and event.office not in self._liars
            case Contradicted() | EvidenceHeld() if event.office not in self._liars:
                self.tally.checks += 1
                if event.against not in self._faulty:
                    self._violation(now, "accused.honest", event)
                elif isinstance(event, EvidenceHeld) and not self._is_proof(event):
                    self._violation(now, "accused.unproven", event)
            case _:
                pass

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def _is_proof(self, event: EvidenceHeld) -> bool:
        try:
            evidence = decode(event.proof, Evidence)
        except EncodingError:
            return False
        question = proven(evidence, self._verifier)
        return question is not None and (evidence.against, question.offence) == (event.against, event.offence)

    def _violation(self, now: Micros, key: str, event: Contradicted | EvidenceHeld) -> None:
        self.tally.break_(
            now, key, (event.office,), ((now, event),), office=event.office, against=event.against, at=now
        )


_INVALID: Final = frozenset(
    (
        "bad-signature", "bad-certificate", "bad-proof", "bad-view-change", "wrong-new-view", "too-few-view-changes",
        "repeated-member", "impostor", "malformed", "malformed-entries", "out-of-range", "wrong-digest", "other-digest",
        "wrong-parent", "wrong-proposer", "unacceptable", "not-primary", "not-proposer", "not-the-hub",
        "vote-of-primary", "view-not-proven", "second-proposal", "second-block", "out-of-turn", "second-leader",
        "contradicts-committed", "commit-beyond-log", "match-beyond-log",
    )
)  # fmt: skip
"""The reasons of all protocols that neither a delay nor a wrong clock explains."""

_SECOND: Final = frozenset(("second-proposal", "second-block"))


class HonestProofsHold:
    """No honest office refuses a message of another honest one as forged or invalid.

    An office that fails to verify what a liar sends passes it on, and only there is it noticed. The guarantee presumes
    that no disk loses data and no consensus key changes, so it is not built in.

    An honest office may pass on one of a liar's two proposals. Its receiver then accuses the liar, and refuses it.
    """

    __slots__ = ("_accusing", "_liars", "tally")
    name: Final = "honest-proofs-hold"
    watches: Final[tuple[type[Event], ...]] = (Rejected, Contradicted, BlockCommitted)

    def __init__(self, liars: frozenset[OfficeId]) -> None:
        self.tally = CheckCount()
        self._liars = liars
        self._accusing: set[OfficeId] = set()
        """The offices that have accused a liar since their last refusal."""

    def observe(self, now: Micros, event: Event) -> None:
        """Check a refusal. A committed block counts as a proof that held."""
        self.tally.checks += 1
        if type(event) is Contradicted and event.against in self._liars:
            self._accusing.add(event.office)
        if type(event) is not Rejected:
            return
        is_a_liars = event.reason in _SECOND and event.office in self._accusing
        self._accusing.discard(event.office)
        if is_a_liars or event.reason not in _INVALID:
            return
        if self._liars.isdisjoint((event.office, event.sender)):
            offices, evidence = (event.office, event.sender), ((now, event),)
            facts = {"office": event.office, "sender": event.sender, "kind": event.kind, "reason": event.reason}
            self.tally.break_(now, "honest-proofs.refused", offices, evidence, at=now, **facts)

    def close(self, end: Micros) -> None:
        """No final check is needed."""
