"""Thirty mistakes from public bug reports, to measure how often schedules find a mistake that they were not made for.

Each is our rendering of its report in this code. All are searched for with ordinary schedules.
"""

from msgspec.structs import replace

from ipchain.consensus.hotstuff import acceptance
from ipchain.consensus.hotstuff.pacemaker import Pacemaker
from ipchain.consensus.hotstuff.voting import Voting as HotStuffVoting
from ipchain.consensus.pbft import view_changer, voting
from ipchain.consensus.pbft.committee import Committee
from ipchain.consensus.pbft.messages import Commit, Prepare
from ipchain.consensus.pbft.normal_case import NormalCase
from ipchain.consensus.pbft.slots import Tally
from ipchain.consensus.pbft.statements import PURPOSE, vote_statement
from ipchain.consensus.raft import election, following, leadership_transfer, leading, read_index, roles, rules
from ipchain.consensus.raft.messages import Entry
from ipchain.consensus.tendermint.algorithm import Algorithm
from ipchain.consensus.tendermint.message_log import MessageLog
from ipchain.ledger.block import Batch
from tests.support.mutants.mutant import Mutant, around, edited, put, together


def _appends_in_the_new_term(honest):
    def enter(r, now, effects, term, *others):
        led = r.leadership is not None
        honest(r, now, effects, term, *others)
        if led:
            r.persist_entries(effects, r.log.last, (Entry(term, Batch(r.me, now, ())),))

    return enter


def _stamps_the_leaders_term(honest):
    def accept(r, effects, leader, message):
        entries = tuple(replace(entry, term=message.term) for entry in message.entries)
        honest(r, effects, leader, replace(message, entries=entries))

    return accept


def _counts(kinds, is_counted):
    """PBFT counts those votes of these kinds that pass `is_counted(vote, digest, is_signed)`."""

    def lenient(honest):
        def tally(votes, digest, checked, statement, committee, verifier):
            held = [(committee.offices[index], vote) for index, vote in enumerate(votes) if vote is not None]
            if not held or not isinstance(held[0][1], kinds):
                return honest(votes, digest, checked, statement, committee, verifier)
            phase = "prepare" if isinstance(held[0][1], Prepare) else "commit"

            def is_signed(office, vote):
                said = vote_statement(phase, vote.view, vote.sequence, vote.digest)
                return verifier.verify(office, PURPOSE, said, vote.signature)

            counted = [(office, vote) for office, vote in held if is_counted(vote, digest, is_signed(office, vote))]
            return Tally(tuple(office for office, _ in counted), tuple(vote.signature for _, vote in counted), ())

        return tally

    return around(voting, "tally", lenient)


def _prepares_needed(more):
    def changed(honest):
        def init(self, *about, **named):
            honest(self, *about, **named)
            object.__setattr__(self, "prepares_needed", self.prepares_needed + more)

        return init

    return around(Committee, "__init__", changed)


def _any_new_view(honest):
    return lambda *about: reason if (reason := honest(*about)) in {"malformed", "other-epoch"} else None


def _reported(number, model, report, says, plant):
    return Mutant(f"U{number:02d}", says, f"https://github.com/{report}", (), plant, (model,))


_SAME_DIGEST = " and message.digest == slot.digest"
_NO_PROPOSAL = "if proposal is None or proposal.polka is not None"

REPORTED = tuple(_reported(number, *row) for number, row in enumerate((
    ("raft", "uwplse/verdi-raft/issues/29", "a leader ignores the newer term in a reply",
     edited(leading._not_for_this_leadership, "if message.term > r.term:", "if False:")),
    ("raft", "canonical/raft/issues/196", "a late pre-vote counts as a vote",
     edited(election.on_pre_vote_reply, 'if r.role != "pre-candidate"',
            'if r.role == "candidate" and message.term == r.term:\n'
            "        return on_request_vote_reply(r, now, sender, message)\n"
            '    if r.role != "pre-candidate"')),
    ("raft", "etcd-io/etcd/pull/8288", "a granted pre-vote goes by the voter's term, not by the one asked for",
     edited(election.on_pre_vote, "PreVoteReply(message.term,", "PreVoteReply(r.term + 1,")),
    ("raft", "redpanda-data/redpanda/pull/31547", "heartbeats do not restart the timer of a follower that is behind",
     edited(following.on_heartbeat, "    _follow_leader(",
            "    if r.leader != sender or message.term > r.term or r.leader_match_index >= message.expected:\n"
            "        _follow_leader(")),
    ("raft", "camunda/camunda/issues/5360", "a deposed leader appends an entry under the new term",
     around(roles, "enter_newer_term", _appends_in_the_new_term)),
    ("raft", "Hoverbear/old-raft-rs/pull/99", "entries take the term of the message that brings them",
     around(following, "_accept", _stamps_the_leaders_term)),
    ("raft", "KanishJebaMathewM/Truxify/pull/6913", "a message of the leader clears the vote of this term",
     edited(following._follow_leader, "r.heard_at = now", "r.heard_at, r.voted_for = now, None")),
    ("raft", "sile/noraft/pull/24", "an office that voted for another refuses the leader of that term",
     put(following, "_is_second_leader", lambda r, sender, term: term == r.term and r.voted_for not in {None, sender})),
    ("raft", "scylladb/scylladb/issues/10578", "a follower commits its unverified log up to a read index",
     edited(read_index.on_read_index_reply, "    _complete_at(",
            "    r.commit_up_to(effects, min(message.index, r.log.last))\n    _complete_at(")),
    ("raft", "etcd-io/etcd/issues/10589", "a leader does not answer the reads of an observer",
     edited(read_index.on_read_index, "if r.leadership is None",
            "if sender not in r.voters.offices or r.leadership is None")),
    ("raft", "databendlabs/openraft/issues/1747", "a transfer of leadership that fails is never aborted",
     put(leadership_transfer, "abort", lambda *_: None)),
    ("raft", "tikv/raft-rs/issues/428", "a conflicting entry is not overwritten",
     put(rules, "missing_from", lambda log, previous, entries: min(len(entries), log.last - previous))),
    ("raft", "ktoso/akka-raft/issues/45", "the votes of one election are kept for the next",
     edited(election.campaign, "r.votes_granted = r.my_bit", "r.votes_granted |= r.my_bit")),
    ("pbft", "Scottcjn/Rustchain/pull/2087", "votes count whatever their digest",
     together(_counts((Prepare, Commit), lambda _vote, _digest, is_signed: is_signed),
              edited(NormalCase.on_prepare, _SAME_DIGEST, ""), edited(NormalCase.on_commit, _SAME_DIGEST, ""))),
    ("pbft", "Scottcjn/Rustchain/issues/2081", "a COMMIT counts whatever its view",
     together(_counts(Commit, lambda vote, digest, is_signed: is_signed and vote.digest == digest),
              edited(NormalCase.on_commit, "self._slot_of(sender, message, out)",
                     "self._slot_of(sender, Commit(self._replica.view, message.sequence, message.digest, b''), out)"
                     " if self._replica.active else self._slot_of(sender, message, out)"))),
    ("pbft", "johnhenry/raijin/issues/5", "the signature of a COMMIT is never verified",
     _counts(Commit, lambda vote, digest, _is_signed: vote.digest == digest)),
    ("pbft", "johnhenry/raijin/issues/6", "the signature of a PREPARE is never verified",
     _counts(Prepare, lambda vote, digest, _is_signed: vote.digest == digest)),
    ("pbft", "johnhenry/raijin/issues/7", "any NEW-VIEW is accepted",
     around(view_changer, "new_view_refusal", _any_new_view)),
    ("pbft", "hyperledger-archives/sawtooth-pbft/pull/111", "the primary's vote counts twice in the prepare phase",
     _prepares_needed(-1)),
    ("pbft", "hyperledger-archives/sawtooth-pbft/pull/158", "the primary's vote does not count in the prepare phase",
     _prepares_needed(1)),
    ("pbft", "Scottcjn/Rustchain/issues/2061", "the signature of a PRE-PREPARE is never verified",
     put(NormalCase, "_is_signed_by_primary", lambda *_: True)),
    ("hotstuff", "relab/hotstuff/issues/224", "the certificates in timeouts are gathered unverified",
     edited(Pacemaker.on_timeout, "message.high, out):", "message.high, out) and False:")),
    ("hotstuff", "tari-project/tari-ootle/pull/1437", "a proposal for a higher view needs no proof of that view",
     together(edited(acceptance.proposal_refusal, "if justify.view != node.view - 1 and", "if False and"),
              edited(HotStuffVoting._vote, "    if (\n",
                     "    if branch.view > replica.view:\n"
                     "        replica.enter(message.batch.proposed_at, branch.view, None, out)\n    if (\n"))),
    ("hotstuff", "EspressoSystems/HotShot/pull/2598", "after a view change the leader proposes without its proof",
     edited(HotStuffVoting.propose, "(replica.entry_certificate,) if replica.entry_certificate else ()", "()")),
    ("tendermint", "CodeChain-io/codechain/pull/998", "a proposal of an earlier round keeps an office from proposing",
     edited(Algorithm.propose, "state.current_round.proposal is not None",
            "any(one.proposal is not None for one in state.rounds.values())")),
    ("tendermint", "tendermint/tendermint/issues/2583", "a polka for another value than the proposal is ignored",
     edited(Algorithm.upon_polka, "or round_.polka_used:",
            "or round_.polka_used or (round_.proposal is not None and round_.proposal.digest != polka.digest):")),
    ("tendermint", "autonity/autonity/issues/347", "only precommits of the current round decide",
     edited(MessageLog._weigh, "CommitCertificate:", "CommitCertificate and round_ == self._state.round:")),
    ("tendermint", "autonity/autonity/issues/127", "no new round begins after a proposal was rejected",
     together(edited(Algorithm.upon_fresh_proposal, _NO_PROPOSAL, f"{_NO_PROPOSAL} or round_.fault"),
              edited(Algorithm.on_timeout_propose, "Step.PROPOSE:",
                     "Step.PROPOSE and not self._state.current_round.fault:"))),
    ("tendermint", "autonity/autonity/pull/615", "a proposal with an earlier polka gets no prevote",
     put(Algorithm, "upon_proposal_with_polka", lambda *_: False)),
    ("tendermint", "besu-eth/besu/pull/7875", "a block that is proposed again in a later round is taken for invalid",
     edited(MessageLog._refusal, "if len(message.shown) > 1:", "if message.batch.proposer != sender:")),
), start=1))  # fmt: skip
