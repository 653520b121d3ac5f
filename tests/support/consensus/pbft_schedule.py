"""Drawn fault schedules of PBFT: members that change, a primary that lies, and how often the rare things happened."""

from collections import Counter
from functools import partial

from ipchain.consensus.pbft.messages import Commit, NewView, Prepare, PrePrepare
from ipchain.ledger.block import Batch
from tests.support.consensus.fault_schedule import CHAOS_US, Schedule
from tests.support.consensus.pbft_network import MS, QUICK, Net

TROUBLES = ("crash", "crash", "partition", "crash at a record")


def drawn_run(
    seed,
    members=4,
    *,
    liar=None,
    real_keys=False,
    settings=QUICK,
    patience_us=60_000 * MS,
    observers=None,
    prepare=None,
):
    """Run one schedule. Returns the network, whether everything was committed everywhere, and the healing moment.

    With `observers` the members change up to three times; if nothing else is said, in every fourth schedule.
    """
    if observers is None:
        observers = 0 if seed % 4 else 2
    schedule = Schedule(seed)
    rng = schedule.rng
    net = Net(members, settings, seed=seed, fate=schedule.fate, real_keys=real_keys, observers=observers)
    if liar is not None:
        net.corrupt(net.offices[liar], equivocator(net, liar))
    net.start()
    if prepare is not None:
        prepare(net)
    schedule.plan_entries(net)
    changes = rng.below(3) + 1 if observers else 0
    for number in range(changes):
        # Keep at least four members, since three tolerate no fault; a liar still counts towards f.
        sitting = set(net.rewrites) | set(rng.sample(net.offices, members + rng.below(observers + 1)))
        wanted = net.build_membership_entry(*sorted(sitting), number=1_000 + number)
        net.at(rng.below(CHAOS_US), partial(net.file, entry=wanted))
    schedule.plan_faults(net, TROUBLES)
    return net, *schedule.play(net, patience_us)


def equivocator(net, index):
    """Equivocate: even members get the real batch, odd members another one, and all get votes for both."""
    others = {}

    def rewrite(receiver, message):
        odd = net.offices.index(receiver) % 2 == 1
        kind = type(message)
        if kind is PrePrepare:
            batch = message.batch
            other = Batch(batch.proposer, batch.proposed_at + 1, batch.entries)
            others[message.digest] = other.digest
            return (net.pre_prepare(index, message.view, message.sequence, other),) if odd else (message,)
        if kind is NewView and odd and message.carried:
            # A proposal set that does not follow from V: honest replicas must notice.
            return (
                net.new_view(message.view, message.view_changes, [(c.sequence, c.digest) for c in message.carried[1:]]),
            )
        if kind in {Prepare, Commit} and message.digest in others:
            make = net.prepare if kind is Prepare else net.commit
            return (message, make(index, message.view, message.sequence, others[message.digest]))
        return (message,)

    return rewrite


def probes(net):
    """Count rare situations, to show that the schedules reach them."""
    seen = Counter()
    new_views = {id(message): message for _, _, _, message in net.sent if type(message) is NewView}
    for message in new_views.values():
        prepared = [proof for change in message.view_changes for proof in change.prepared]
        shown = {proof.sequence for proof in prepared}
        seen["carried over one view change"] += any(proof.view == message.view - 1 for proof in prepared)
        seen["carried over several view changes"] += any(proof.view < message.view - 1 for proof in prepared)
        seen["gap filled by a null request"] += any(item.sequence not in shown for item in message.carried)
        seen["different checkpoints in V"] += len({c.stable.sequence for c in message.view_changes}) > 1
    for kind in ("BatchResponse", "Decided", "CheckpointCertificate"):
        seen[kind] += net.counts[kind]
    seen["epochs"] += len(net.safety.epochs) - 1
    seen["restarts"] += net.lives.total() - len(net.offices)
    return seen
