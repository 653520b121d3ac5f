"""Leadership transfer (Ongaro's dissertation, 3.10).

The leader stops proposing, brings the transferee up to date, and tells it to campaign at once, without pre-votes. The
others vote although they have a leader, because the request is marked as a transfer. If the transfer is not complete
within the lowest election timeout, the leader resumes.

A leader transfers when it was expelled or its links are too slow, and, with `leader_returns`, when the first leader has
caught up.

Not here: `membership_change`.
"""

from collections.abc import Sequence

from ipchain.consensus.core import NOTHING, Effect, Send, SetTimer
from ipchain.consensus.raft import election, reasons, replication, roles
from ipchain.consensus.raft.messages import TimeoutNow
from ipchain.consensus.raft.progress import Leadership
from ipchain.consensus.raft.state import HANDOVER, Replica
from ipchain.foundation.names import Micros, OfficeId

RETRY_AFTER_TIMEOUTS = 10
"""The pause after a failed transfer, in lowest election timeouts."""


def transfer_to_first_leader(r: Replica, leadership: Leadership, now: Micros, effects: list[Effect]) -> None:
    """Start a transfer to the first leader, if it has caught up and no membership change is in progress."""
    transferee = r.settings.first_leader
    if (
        not r.settings.leader_returns
        or transferee in {None, r.me}
        or leadership.transferee is not None
        or now < leadership.next_transfer_at
    ):
        return
    assert transferee is not None
    follower = leadership.progress[transferee]
    is_membership_settled = r.voters.since <= r.commit and not r.voters.outgoing and r.log.term_at(r.commit) == r.term
    if is_membership_settled and follower.bit & r.voters.mask and leadership.is_caught_up(follower):
        leadership.transferee = transferee
        effects.append(SetTimer(HANDOVER, r.settings.election_timeout_us[0]))
        notify_transferee(r, leadership, effects)


def notify_transferee(r: Replica, leadership: Leadership, effects: list[Effect]) -> None:
    """Tell the transferee once to campaign, as soon as it has the whole log."""
    if (
        leadership.transferee is None
        or leadership.transferee_notified
        or leadership.matches[r.index_of[leadership.transferee]] < r.log.last
    ):
        return
    leadership.transferee_notified = True
    effects.append(Send(leadership.transferee, TimeoutNow(r.term)))


def abort(r: Replica, leadership: Leadership, now: Micros, effects: list[Effect]) -> None:
    """Abort a transfer that timed out, and resume proposing."""
    leadership.transferee = None
    leadership.transferee_notified = False
    leadership.next_transfer_at = now + RETRY_AFTER_TIMEOUTS * r.settings.election_timeout_us[0]
    replication.propose(r, leadership, now, effects)


def transfer_leadership(r: Replica, leadership: Leadership, now: Micros, effects: list[Effect], reason: str) -> None:
    """Step down, and tell the voter with the longest log to campaign at once.

    Among equals, prefer one that replied recently: the others may be down.
    """
    transferee = max(
        (follower for follower in leadership.progress.values() if follower.bit & r.voters.mask),
        key=lambda follower: (leadership.matches[follower.office_index], bool(follower.bit & leadership.active)),
    )
    effects.append(Send(transferee.office, TimeoutNow(r.term)))
    roles.step_down(r, now, effects, reason)


def on_timeout_now(r: Replica, now: Micros, sender: OfficeId, message: TimeoutNow) -> Sequence[Effect]:
    """Campaign at once, as the leader requests."""
    if message.term != r.term or sender != r.leader or not r.may_campaign:
        return (r.rejected(sender, message, reasons.NOT_THE_TRANSFEREE),)
    effects: list[Effect] = []
    election.campaign(r, now, effects, invited=True)
    return effects or NOTHING
