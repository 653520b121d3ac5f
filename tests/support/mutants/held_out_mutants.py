"""Thirty further mistakes from public bug reports, chosen without a look at what schedules draw or find.

Each is our rendering of its report in this code. All are searched for with ordinary schedules.

Not here: the harm that each does, which a witness shows in scripted steps (`test_held_out_mutants`).
"""

from ipchain.consensus.authority.deciding import Finalizer
from ipchain.consensus.authority.fork_choice import ForkChoice
from ipchain.consensus.hotstuff.acceptance import proposal_refusal
from ipchain.consensus.hotstuff.catch_up import CatchUpSession
from ipchain.consensus.hotstuff.certificates import timeout_certificate_holds
from ipchain.consensus.hotstuff.chaining import Chaining
from ipchain.consensus.hotstuff.pacemaker import Pacemaker
from ipchain.consensus.hotstuff.voting import Voting
from ipchain.consensus.pbft.certificates import CachingVerifier
from ipchain.consensus.pbft.recovery import recover
from ipchain.consensus.pbft.view_changer import ViewChanger
from ipchain.consensus.pbft.view_timer import ViewTimer
from ipchain.consensus.raft import election, following, leading, membership_change, read_index, replication
from ipchain.consensus.raft.core import RaftCore
from ipchain.consensus.raft.state import Replica
from ipchain.consensus.tendermint.algorithm import Algorithm
from ipchain.consensus.tendermint.message_log import MessageLog
from ipchain.consensus.tendermint.messages import NIL
from ipchain.consensus.tendermint.proposer_rotation import ProposerRotation
from ipchain.office.mempool import Mempool
from ipchain.office.relay import Retransmitter
from tests.support.mutants.mutant import Mutant, around, does_nothing, edited, put, together


def _keeps_matches(honest):
    """The match indexes stay in memory until the office restarts. No follower is probed below its match."""
    earlier = {}

    def append_no_op(r, leadership, now, effects):
        replica, matches = earlier.get(r.me, (None, ()))
        if replica is r:
            for follower in leadership.progress.values():
                leadership.matches[follower.office_index] = min(matches[follower.office_index], r.log.last)
        earlier[r.me] = (r, leadership.matches)
        honest(r, leadership, now, effects)

    return append_no_op


def _gives_the_proposal_up(honest):
    def upon_fresh_proposal(self, now, out):
        round_ = self._state.current_round
        if round_.proposal is None and round_.prevotes.has_quorum:
            self.prevote(NIL, out)
            return True
        return honest(self, now, out)

    return upon_fresh_proposal


def _only_if_longer(honest):
    return lambda self: branch if (branch := honest(self)) and len(branch) > len(self.blocks) else None


def _before(function, line, wrong):
    """Insert `wrong` before this line of a function. Both come with their indentation."""
    return edited(function, line, f"{wrong}\n{line}")


def _reported(number, model, report, says, plant):
    return Mutant(f"W{number:02d}", says, f"https://github.com/{report}", (), plant, (model,))


_TAKE_BACK = "replica.context.pending.take_back()"

HELD_OUT = tuple(_reported(number, *row) for number, row in enumerate((
    ("raft", "camunda/camunda/issues/57393", "a change of members still counts after its entry was overwritten",
     edited(Replica.persist_entries, "if self.log.changes or self.voters.since:",
            "if self.log.changes and self.log.changes[-1][0] > self.voters.since:")),
    ("raft", "camunda/camunda/issues/57389", "a restart goes back to the last committed members",
     edited(Replica._recover, "if self.log.changes:\n        self.voters = self._voters_since(*self.log.changes[-1])",
            "for since, change in self.log.changes:\n"
            "        if since <= self.context.history.height:\n"
            "            self.voters = self._voters_since(since, change)")),
    ("raft", "vesoft-inc/nebula/pull/2483", "at a conflict a follower cuts its log back to its commit index",
     _before(following.on_append_entries, "        _refuse(r, effects, sender, message)",
             "        if message.previous_index <= r.log.last:\n"
             "            r.persist_entries(effects, r.commit, ())")),
    ("raft", "adjoint-io/raft/pull/130", "an acknowledgement sets the match index to the next index less one",
     edited(leading.on_append_accepted, "follower, message.match)", "follower, follower.next - 1)")),
    ("raft", "ktoso/akka-raft/issues/32", "a follower appends without the consistency check",
     edited(following.on_append_entries, "if r.log.holds(message.previous_index, message.previous_term):", "if True:")),
    ("raft", "tikv/tikv/pull/7995", "a read gets the index of an earlier read that is still open",
     _before(read_index._queue_read, "    elif (office, number) not in",
             "    elif leadership.rounds:\n        leadership.rounds[-1].readers += ((office, number),)")),
    ("raft", "nats-io/nats-server/pull/5314", "entries of an old term make a leader step down",
     _before(following.on_append_entries, "    if message.term < r.term:",
             "    if message.term < r.term and r.leadership is not None:\n"
             "        roles.step_down(r, now, effects := [], reasons.LEADER_HEARD)\n"
             "        return effects")),
    ("raft", "matrixarkai/TemporalStore/pull/114", "a lost probe stays in flight for ever",
     edited(replication.retransmit, "follower.waiting = False", "pass")),
    ("raft", "tikv/raft-rs/pull/584", "a leader that was removed does not step down",
     edited(membership_change.advance_membership_change, "if not r.is_voter and", "if False and")),
    ("raft", "atomix/copycat/issues/29", "a leader keeps the match indexes of its earlier term",
     around(replication, "append_no_op", _keeps_matches)),
    ("raft", "goraft/raft/issues/69", "a restarted office executes its whole log",
     _before(RaftCore.start, "    fresh = ", "    r.commit_up_to(effects, r.log.last)")),
    ("raft", "jgroups-extras/jgroups-raft/issues/45", "a granted vote does not restart the election timer",
     edited(election.on_request_vote, "r.election_timer.restart(now, effects)", "pass")),
    ("pbft", "hyperledger-archives/fabric/issues/754", "a request that is never proposed starts no view change",
     edited(ViewTimer._waiting_since, "if oldest is not None:", "if False:")),
    ("pbft", "vmware/concord-bft/pull/805", "a restart between two views goes back to the last active view",
     edited(recover, "if not committee.has_view(record.view_change.view):", "if True:")),
    ("pbft", "kaiachain/kaia/pull/924", "the cache of valid signatures does not know what they sign",
     edited(CachingVerifier.verify, "key = (office, purpose, statement, signature)", "key = (office, signature)")),
    ("pbft", "bluzelle/swarmDB/pull/258", "a new primary does not take its next sequence from the NEW-VIEW",
     edited(ViewChanger._enter, "replica.next_sequence = ", "_ = ")),
    ("pbft", "hyperledger-archives/sawtooth-pbft/pull/133", "the wait for a new view begins without a quorum for it",
     edited(ViewChanger.leave, "CancelTimer(timing.VIEW_CHANGE)",
            "SetTimer(timing.VIEW_CHANGE,"
            " timing.view_change_wait_us(replica.changes_since_progress, replica.settings))")),
    ("hotstuff", "category-labs/monad-bft/pull/107", "an older certificate replaces the highest",
     edited(Chaining.learn, "certificate.view <= replica.high.view", "certificate.view == replica.high.view")),
    ("hotstuff", "relab/hotstuff/pull/284", "the parent of a proposal need not be the node that it certifies",
     together(edited(proposal_refusal, "justify.node != node.parent or ", ""),
              edited(Voting._join, " or justify.view != parent.view", ""))),
    ("hotstuff", "meterio/meter-pov/issues/14", "the signatures in a timeout certificate are not verified",
     edited(timeout_certificate_holds, "verifier.verify(", "True or verifier.verify(")),
    ("hotstuff", "tari-project/tari-ootle/pull/2638", "a timeout does not count if its certificate is behind",
     _before(Pacemaker.on_timeout, "    if not self._chaining.learn(",
             "    if message.high.view < replica.high.view:\n        return")),
    ("tendermint", "tendermint/tendermint/issues/1745", "a quorum of any prevotes ends the wait for the proposal",
     around(Algorithm, "upon_fresh_proposal", _gives_the_proposal_up)),
    ("tendermint", "tendermint/tendermint/issues/1263", "a proposer chooses a new value although one is valid",
     edited(Algorithm.propose, "if state.valid is not None:", "if False:")),
    ("tendermint", "dashpay/tenderdash/pull/1435", "the digest in a proposal is not compared with its block",
     edited(MessageLog._refusal, "if not is_body_of(", "if False and is_body_of(")),
    ("tendermint", "tendermint/tendermint/issues/5306", "restored validators get new proposer priorities",
     put(ProposerRotation, "_skip", does_nothing)),
    ("authority", "besu-eth/besu/issues/7437", "an office stays on its branch unless another is longer",
     around(ForkChoice, "better", _only_if_longer)),
    ("authority", "cardano-foundation/jormungandr/issues/1043", "the entries of an abandoned branch are lost",
     together(edited(Finalizer.follow, _TAKE_BACK, "pass"), edited(Finalizer.commit, _TAKE_BACK, "pass"))),
    ("raft", "tari-project/tari/issues/2065", "an entry that waits is relayed again only after a restart",
     around(Retransmitter, "end_period", lambda honest: lambda *about: honest(*about)[:0])),
    ("pbft", "hyperledger-archives/fabric/pull/639", "an entry that arrives after its block waits again",
     edited(Mempool.admit, " or digest in self._committed_digests", "")),
    ("hotstuff", "tari-project/tari-ootle/pull/1741", "a request for missed blocks never times out",
     put(CatchUpSession, "on_timer", does_nothing)),
), start=1))  # fmt: skip
