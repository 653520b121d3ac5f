"""Membership changes by joint consensus (Raft paper, section 6).

The leader starts a change when the members on its ledger differ from the voters. A first entry makes both groups decide
together; once it is committed, a second one removes the old group. Observers receive all entries, so a new member
catches up before it counts (dissertation 4.2.1), and a slow one delays no other. An expelled leader stays until the
last step is committed, then transfers its leadership.

The leader checks for a step after each commit, at each heartbeat, and after a block that changed the members.

Not here: the choice of the step (`rules.next_voters`), and legal membership (`ipchain.governance.amendment`).
"""

from ipchain.consensus.core import Effect
from ipchain.consensus.raft import leadership_transfer, reasons, replication, rules
from ipchain.consensus.raft.messages import ChangeEntry
from ipchain.consensus.raft.progress import Leadership
from ipchain.consensus.raft.state import Replica
from ipchain.foundation.names import Micros
from ipchain.ledger.block import Batch


def advance_membership_change(r: Replica, leadership: Leadership, now: Micros, effects: list[Effect]) -> None:
    """Take the next step of a change of members, if one is due."""
    membership = r.context.roster.at(r.context.history.height)
    if membership is leadership.settled:
        return
    voters, members = r.voters, membership.offices
    if members == voters.offices and not voters.outgoing and r.is_voter:
        leadership.settled = membership
        return
    if not r.is_voter and voters.since <= r.commit:
        # The change that removed this leader is committed.
        leadership_transfer.transfer_leadership(r, leadership, now, effects, reasons.NO_MEMBER)
        return
    if leadership.transferee is not None:
        return
    caught_up = frozenset(
        follower.office for follower in leadership.progress.values() if leadership.is_caught_up(follower)
    )
    step = rules.next_voters(voters, r.commit, r.log.term_at(r.commit), r.term, members, caught_up)
    if step is None:
        return
    batch = Batch(proposer=r.me, proposed_at=r.context.wall_clock.read(now), entries=())
    replication.append(r, leadership, now, ChangeEntry(r.term, batch, *step), effects)
