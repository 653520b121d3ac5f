"""A PBFT cluster with a safety oracle.

`PbftSafety` checks the paper's predicates on durable records and sent messages, independently of the product's code.
"""

from collections import Counter, defaultdict

from ipchain.consensus.pbft.committee import NO_CHECKPOINT
from ipchain.consensus.pbft.epochs import next_epoch
from ipchain.consensus.pbft.messages import (
    Checkpoint,
    CheckpointCertificate,
    Commit,
    CommitCertificate,
    NewView,
    NewViewDigests,
    Prepare,
    PreparedCertificate,
    PrePrepare,
    ReissuedPrePrepare,
    ViewChange,
)
from ipchain.consensus.pbft.records import NewViewRecord, PreparedRecord, PrePrepareRecord, ViewChangeRecord
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.pbft.statements import (
    PURPOSE,
    checkpoint_statement,
    new_view_statement,
    view_change_content,
    view_change_statement,
    vote_statement,
)
from ipchain.foundation.trace import QuorumReached
from ipchain.ledger.block import Batch
from tests.support.consensus.timed_cluster import MS, OFFICES, Safety, TimedCluster

QUICK = PbftSettings(
    view_change_timeout_us=400 * MS,
    view_change_timeout_cap_us=6_000 * MS,
    block_interval_us=0,
    block_size=1,
    checkpoint_interval=4,
    status_interval_us=500 * MS,
)


class PbftSafety(Safety):
    """Checks the votes, view changes and decisions of honest offices, and that they persist before sending."""

    def __init__(self, settings, offices):
        super().__init__()
        self.settings = settings
        self.epochs = [(0, tuple(offices))]
        """The members of each epoch, with the sequence after which they agree."""
        self.last_change = 0
        self.votes = {}
        self.prepared = {}
        self.support = {}
        self.decided = {}
        self.decided_in_view = {}
        self.left_for = Counter()
        self.asked = defaultdict(list)
        self.views = Counter()
        self.carried = {}

    def members_of(self, view):
        """Those who agree in this view, and how many make a quorum."""
        _, offices = self.epochs[view // 1_000_000_000]
        return offices, (len(offices) + (len(offices) - 1) // 3 + 2) // 2

    def primary_of(self, view):
        offices, _ = self.members_of(view)
        leader = self.settings.first_leader
        first = offices.index(leader) if leader in offices else 0
        return offices[(first + view % 1_000_000_000) % len(offices)]

    def belongs(self, office, view, sequence):
        """A vote is given by a member of the epoch in which both its view and its sequence lie."""
        epoch = view // 1_000_000_000
        ends = self.epochs[epoch + 1][0] if epoch + 1 < len(self.epochs) else sequence
        began, offices = self.epochs[epoch]
        return office in offices and began < sequence <= ends

    def said(self, place, message):
        """Check a message of an honest office against its durable records."""
        office, kind = place.office, type(message)
        if kind in {PrePrepare, Prepare, Commit}:
            view, sequence, digest = message.view, message.sequence, message.digest
            phase = "commit" if kind is Commit else "prepare"
            name = "P-I2 CommitLock" if kind is Commit else "P-I1 PrepareLock"
            self.require(
                self.votes.setdefault((office, phase, view, sequence), digest) == digest, name, office, message
            )
            self.require(view >= self.left_for[office], "P-I8 ViewMonotone", office, message)
            self.require(self.belongs(office, view, sequence), "P-80 Epoch", office, message)
            if kind is Commit:
                supporters = self.support.get((view, sequence, digest), set()) | self.faulty
                self.require(len(supporters) >= self.members_of(view)[1], "P-I4 CommitSupported", office, message)
                durable = any(
                    isinstance(record, PreparedRecord) and _names(record.certificate, view, sequence, digest)
                    for record in reversed(place.records)
                )
            else:
                self.support.setdefault((view, sequence, digest), set()).add(office)
                durable = any(_accepts(record, view, sequence, digest) for record in reversed(place.records))
            self.require(durable, "P-I16 SpeakAfterDurable", office, message)
        elif kind is ViewChange:
            # It may repeat an earlier VIEW-CHANGE unchanged, because peers may still lack it.
            is_repeated = message in self.asked[office]
            self.require(is_repeated or message.view >= self.left_for[office], "P-I8 ViewMonotone", office, message)
            self.left_for[office] = max(message.view, self.left_for[office])
            self.asked[office].append(message)
            self.require(ViewChangeRecord(message) in place.records, "P-I16 SpeakAfterDurable", office, message)
        elif kind is NewView:
            self.require(NewViewRecord(message) in place.records, "P-I16 SpeakAfterDurable", office, message)
        elif kind is NewViewDigests:
            entered = [one.new_view.signature for one in place.records if isinstance(one, NewViewRecord)]
            self.require(message.signature in entered, "P-I16 SpeakAfterDurable", office, message)

    def persisted(self, place, record):
        if isinstance(record, PreparedRecord):
            proof = record.certificate
            key = (proof.view, proof.sequence)
            self.require(self.prepared.setdefault(key, proof.digest) == proof.digest, "P-I3 PreparedAgreement", proof)
        elif isinstance(record, ViewChangeRecord | NewViewRecord):
            view = record.view_change.view if isinstance(record, ViewChangeRecord) else record.new_view.view
            self.require(view >= self.views[place.office], "P-I8 ViewMonotone", place.office, view)
            self.views[place.office] = view
            if isinstance(record, NewViewRecord):
                self._entered(place.office, record.new_view)

    def _entered(self, office, message):
        # The new primary's NEW-VIEW is its pre-prepare for everything carried.
        primary = self.primary_of(message.view)
        chosen = {item.sequence: item.digest for item in message.carried}
        for sequence, digest in chosen.items():
            self.support.setdefault((message.view, sequence, digest), set()).add(primary)
        lowest = max(change.stable.sequence for change in message.view_changes)
        for sequence, (view, digest) in self.decided_in_view.items():
            if sequence > lowest and view < message.view:
                self.require(chosen.get(sequence) == digest, "P-I6 ViewChangeKeeps", office, message.view, sequence)
        key = (message.view, tuple(sorted(repr(change) for change in message.view_changes)))
        held = self.carried.setdefault(key, chosen)
        self.require(held == chosen, "P-I12 NewViewPure", office, message.view)

    def observed(self, place, event):
        if not isinstance(event, QuorumReached):
            return
        office, sequence, digest = place.office, event.height, event.batch
        self.require(self.decided.setdefault(sequence, digest) == digest, "P-I5 Agreement", office, event)
        view, _ = self.decided_in_view.get(sequence, (event.round, None))
        self.decided_in_view[sequence] = (min(view, event.round), bytes.fromhex(digest))

    def committed(self, place, effect):
        self.require(effect.height == place.ledger.height + 1, "P-I10 OrderedOnce", place.office, effect.height)
        digest = effect.batch.digest.hex()
        self.require(self.decided.setdefault(effect.height, digest) == digest, "P-I5 Agreement", place.office, effect)

    def record_roster(self, height, roster):
        if height > self.last_change:
            ends = next_epoch(self.settings, height) - 1
            self.last_change = height
            self.epochs[roster.epoch_at(ends) :] = [(ends, roster.newest.offices)]


def _names(proof, view, sequence, digest):
    return (proof.view, proof.sequence, proof.digest) == (view, sequence, digest)


def _accepts(record, view, sequence, digest):
    if isinstance(record, PrePrepareRecord):
        return _names(record.pre_prepare, view, sequence, digest)
    return (
        isinstance(record, NewViewRecord)
        and record.new_view.view == view
        and any((item.sequence, item.digest) == (sequence, digest) for item in record.new_view.carried)
    )


class Net(TimedCluster):
    """`members` offices that agree, and some that only listen at first."""

    def __init__(self, members=4, settings=QUICK, *, observers=0, check_safety=True, **options):
        offices = OFFICES[: members + observers]
        safety = PbftSafety(settings, offices[:members]) if check_safety else None
        super().__init__(offices, settings, safety, members=members, **options)

    # ---- what a test says in the name of an office ----------------------------------------------

    def batch(self, *numbers, proposer=None, at=0):
        return Batch(proposer or self.offices[0], at, tuple(self.entry(number) for number in numbers))

    def signed(self, index, statement):
        return self.signers[self.offices[index]].sign(PURPOSE, statement)

    def pre_prepare(self, index, view, sequence, batch):
        statement = vote_statement("pre-prepare", view, sequence, batch.digest)
        return PrePrepare(view, sequence, batch.digest, self.signed(index, statement), batch)

    def prepare(self, index, view, sequence, digest):
        return Prepare(view, sequence, digest, self.signed(index, vote_statement("prepare", view, sequence, digest)))

    def commit(self, index, view, sequence, digest):
        return Commit(view, sequence, digest, self.signed(index, vote_statement("commit", view, sequence, digest)))

    def checkpoint(self, index, sequence, digest):
        return Checkpoint(sequence, digest, self.signed(index, checkpoint_statement(0, sequence, digest)))

    def prepared_certificate(self, view, sequence, digest, indexes):
        """Signed by the view's primary, and as PREPARE by these members."""
        primary = view % len(self.offices)
        return PreparedCertificate(
            view,
            sequence,
            digest,
            self.signed(primary, vote_statement("pre-prepare", view, sequence, digest)),
            tuple(self.offices[index] for index in indexes),
            tuple(self.prepare(index, view, sequence, digest).signature for index in indexes),
        )

    def commit_certificate(self, view, sequence, digest, indexes):
        return CommitCertificate(
            view,
            sequence,
            digest,
            tuple(self.offices[index] for index in indexes),
            tuple(self.commit(index, view, sequence, digest).signature for index in indexes),
        )

    def checkpoint_certificate(self, sequence, digest, indexes):
        return CheckpointCertificate(
            sequence,
            digest,
            tuple(self.offices[index] for index in indexes),
            tuple(self.checkpoint(index, sequence, digest).signature for index in indexes),
        )

    def view_change(self, index, view, *prepared, stable=NO_CHECKPOINT):
        office = self.offices[index]
        content = view_change_content(stable, prepared)
        return ViewChange(
            view, office, stable, prepared, self.signed(index, view_change_statement(view, office, content))
        )

    def new_view(self, view, view_changes, carried):
        """`carried` as (sequence, digest); signed by the view's primary."""
        primary = view % len(self.offices)
        items = tuple(
            ReissuedPrePrepare(
                sequence, digest, self.signed(primary, vote_statement("pre-prepare", view, sequence, digest))
            )
            for sequence, digest in carried
        )
        changes = tuple(view_changes)
        return NewView(view, changes, items, self.signed(primary, new_view_statement(view, changes, items)))

    # ---- what a test reads ----------------------------------------------------------------------

    def core(self, index):
        """The office's part in the present epoch."""
        core = self.places[self.offices[index]].core
        return core and core.part

    def replica(self, index):
        return self.core(index)._replica
