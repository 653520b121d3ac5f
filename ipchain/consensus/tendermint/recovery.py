"""From durable records back to a validator: what it said at this height, its lock and its valid value.

A restarted validator must never answer a question otherwise than before. What others said is asked for again.
Whence: the records of `records`; checklist M-15 and M-16. Where the ledger is further than the records, the height is
over: the block is stored before anything of the next height is said (M-17).

Not here: the ledger, which the office reads itself.
"""

from collections.abc import Sequence

from ipchain.consensus.core import Record
from ipchain.consensus.tendermint.messages import Precommit, Prevote, Proposal
from ipchain.consensus.tendermint.records import Abstained, Locked, Prevoted, Proposed
from ipchain.consensus.tendermint.state import Lock, State, Step, Valid
from ipchain.errors import InvariantViolation


def recover(state: State, records: Sequence[Record]) -> None:
    """Bring a new validator to where these records, in the order they were persisted, say it was."""
    for record in records:
        state.kernel.replay(record)
        match record:
            case Proposed(said):
                if _is_of_this_height(state, said):
                    state.now_in.proposal = said
                    state.bodies[said.digest] = said.batch
            case Prevoted(vote):
                if _is_of_this_height(state, vote):
                    state.step = Step.PREVOTE
                    state.now_in.prevotes.held[state.validators.seat_of[state.me]] = vote
            case Abstained(vote):
                if _is_of_this_height(state, vote):
                    _precommitted(state, vote)
            case Locked(vote, polka, batch):
                if _is_of_this_height(state, vote):
                    _precommitted(state, vote)
                    state.locked = Lock(vote.round, vote.digest)
                    state.valid = Valid(polka, batch)
                    state.bodies[vote.digest] = batch
            case _:
                raise InvariantViolation("tendermint.record-is-known", record=record)


def _is_of_this_height(state: State, said: Proposal | Prevote | Precommit) -> bool:
    """True when this still counts; then the validator is in its round."""
    if said.height != state.height:
        return False
    if said.round != state.round:
        state.begin_round(said.round)
    return True


def _precommitted(state: State, vote: Precommit) -> None:
    state.step = Step.PRECOMMIT
    state.now_in.precommits.held[state.validators.seat_of[state.me]] = vote
