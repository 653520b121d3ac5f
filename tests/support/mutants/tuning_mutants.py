"""Twenty mistakes that `ipchain fuzz` was tuned on: regressions, and no measure of a first try.

python -m tests.support.mutants.first_try_mutants F01 [ID ...]     prints the first seed and the checks
"""

from ipchain.consensus.authority.lap_change import LapChange
from ipchain.consensus.authority.safety import SafetyRecord
from ipchain.consensus.hotstuff.certificates import timeout_certificate_holds
from ipchain.consensus.hotstuff.three_chain import ThreeChain
from ipchain.consensus.pbft import view_change
from ipchain.consensus.raft import rules
from ipchain.consensus.tendermint import certificates, recovery
from ipchain.interop import proofs
from ipchain.interop.following import DecisionFollower
from ipchain.interop.inbox import Inbox
from ipchain.rights.dealings import dealing, interests, royalties
from ipchain.rights.maintenance import maintenance
from ipchain.rights.records import licences, title
from tests.support.mutants.mutant import own_edit

EARLIER = (
    own_edit("F01", "raft", "only the last term of the log counts in a vote",
             rules.log_is_current, "(last_term, last_index) >= (own_last_term, own_last_index)",
             "last_term >= own_last_term"),
    own_edit("F02", "raft", "during a change of members, either group commits alone",
             rules.held_by_quorum, "return min(", "return max("),
    own_edit("F03", "pbft", "a new view leaves out the last prepared request",
             view_change.carried_over, "max(best, default=low) + 1", "max(best, default=low)"),
    own_edit("F04", "pbft", "the checkpoint in a VIEW-CHANGE is not verified",
             view_change.view_change_refusal, "not checkpoint_certificate_holds(stable, committee, verifier)", "False"),
    own_edit("F05", "hotstuff", "a timeout certificate need not carry the highest certificate of its signers",
             timeout_certificate_holds, "== max(certified)", "in certified"),
    own_edit("F06", "hotstuff", "the lock is one node too far back",
             ThreeChain.locked_by, "return certified.parent", "return certified.parent and certified.parent.parent"),
    own_edit("F07", "tendermint", "a restart restores the votes, but not the lock",
             recovery.recover, "state.locked = Lock(vote.round, vote.digest)", "pass"),
    own_edit("F08", "tendermint", "a certificate may name one signer several times",
             certificates.certificate_holds, "indexes[i] >= indexes[i + 1]", "indexes[i] > indexes[i + 1]"),
    own_edit("F09", "authority", "a lap is opened although the majority holds later blocks",
             LapChange.may_open, ".difference(further)", ""),
    own_edit("F10", "authority", "a signer stores its own block without the ancestors",
             SafetyRecord._keep, "TurnRecord(committee.name, (*new_blocks, *own_blocks), give_ups)",
             "TurnRecord(committee.name, own_blocks, give_ups)"),
    own_edit("F11", "hub", "a simple licensee grants an exclusive sub-licence",
             licences.lies_within, "(parent.exclusive or not licence.exclusive)", "True"),
    own_edit("F12", "hub", "a new exclusive licence does not collide with an earlier simple one",
             licences.find_conflicting_licences, "(licence.exclusive or other.exclusive)", "other.exclusive"),
    own_edit("F13", "hub", "a co-owner's sale of more than its share is entered",
             title.transfer_share, "title.share_of(assignor) < share", "not title.share_of(assignor)"),
    own_edit("F14", "hub", "the seller of some goods keeps them too",
             dealing._divide_right, "replace(right, nice_classes=remaining_goods)", "right"),
    own_edit("F15", "hub", "a right that has reached its longest term is renewed",
             maintenance._renew_part, "part.expires_on >= part.ends_on", "part.expires_on > part.ends_on"),
    own_edit("F16", "hub", "an insolvent owner surrenders without the administrator",
             interests.check_consent, "(disposal.parties[:1] or owners)", "disposal.parties[:1]"),
    own_edit("F17", "hub", "an ended royalty counts until the first office's end, not the last one's",
             royalties._find_last_end_date, "max(filter(None, end_dates))", "min(filter(None, end_dates))"),
    own_edit("F18", "ledgers", "an item that came out of order can be entered again",
             Inbox.was_received, " or number in self.later_received_numbers", ""),
    own_edit("F19", "ledgers", "a signed head proves any item: the Merkle path is not checked",
             proofs.find_proof_fault, "or find_merkle_path_fault(proof)", ""),
    own_edit("F20", "ledgers", "an older decision that comes late replaces a newer one",
             DecisionFollower.find_refusal, "decision.place <= last", "decision.place == last"),
)  # fmt: skip
