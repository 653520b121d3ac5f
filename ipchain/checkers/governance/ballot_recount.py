"""Recounts all motions and ballots from the ledger entries, and compares every office with the result.

`Recount` reads the governance entries in ledger order and derives the events that every office must show: motions
opened, ballots accepted, results, decisions in force. It shares `governance.constitution` and `governance.amendment`
with the ledger. It computes eligibility, counts, results and heights independently, because a checker that used the
code under test would find nothing.

Source of the rules: docs/governance.md.
Not checked: ballot signatures (see `signatures`), and whether a refused motion should have been accepted.
"""

from bisect import bisect_right
from collections.abc import Mapping
from operator import itemgetter
from typing import Final

from msgspec import Struct
from msgspec.structs import astuple

from ipchain.checkers.entries import POSITION_SHIFT, TAKES_EFFECT
from ipchain.checkers.verdict import CheckCount, Handlers, observation_sentence
from ipchain.encoding import decode
from ipchain.errors import EncodingError
from ipchain.governance.amendment import amended, refounded
from ipchain.governance.constitution import Constitution, electorate_of
from ipchain.governance.electorate import Chamber, Electorate
from ipchain.governance.errors import GovernanceError
from ipchain.governance.motions import (
    KIND_OF,
    VERBS,
    Act,
    AdmitOffice,
    Ballot,
    Content,
    ExpelOffice,
    Motion,
    ReadmitOffice,
    SuspendOffice,
    decode_act,
)
from ipchain.identity.key_changes import VERBS as KEY_VERBS
from ipchain.interop.packets import Decision
from ipchain.interop.proofs import notice_in
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import transaction_of
from ipchain.names import Height, Micros, OfficeId
from ipchain.office.endorsements import REFOUND, Refounding
from ipchain.sentences.sentence import Sentence
from ipchain.trace import (
    BallotTaken,
    BlockCommitted,
    DecisionEnacted,
    EntryExecuted,
    Event,
    MotionDecided,
    MotionOpened,
    OfficeStarted,
)

Cast = Mapping[OfficeId, str]
"""The choice of each office that voted."""

MET: Final = "met"
MISSED: Final = "missed"
UNDECIDED: Final = "undecided"


def result(electorate: Electorate, cast: Cast) -> str:
    """`adopted`, `rejected` or `lapsed`, assuming that no more ballots arrive."""
    if any(cast.get(office) == "no" for office in electorate.rule.veto):
        return "rejected"
    if electorate.rule.present and len(cast) < electorate.rule.present * len(electorate.entitled):
        return "lapsed"
    stands = [stand(electorate, chamber, cast) for chamber in electorate.chambers]
    if MISSED in stands:
        return "rejected"
    return "adopted" if all(one == MET for one in stands) else "lapsed"


def settled(electorate: Electorate, cast: Cast) -> str:
    """The result that no further ballot can change; empty while one can."""
    rest = [office for office in electorate.entitled if office not in cast]
    ends = {result(electorate, {**cast, **dict.fromkeys(rest, choice)}) for choice in ("yes", "no")}
    ends.add(result(electorate, cast))
    return ends.pop() if len(ends) == 1 else ""


def stand(electorate: Electorate, chamber: Chamber, cast: Cast) -> str:
    """Whether one chamber has met or missed its quota."""
    votes = {choice: _votes(chamber, cast, choice) for choice in ("yes", "no", "")}
    of_all = electorate.rule.quota_of == "all"
    base = sum(weight for _, weight in chamber.weights) if of_all else votes["yes"] + votes["no"]
    if _is_enough(electorate, chamber, votes["yes"], base):
        return MET
    hopeless = not _is_enough(electorate, chamber, votes["yes"] + votes[""], base) if of_all else base > 0
    return MISSED if hopeless else UNDECIDED


def _votes(chamber: Chamber, cast: Cast, choice: str) -> int:
    """The votes cast for a choice. The empty choice gives the votes not cast."""
    return sum(weight for office, weight in chamber.weights if cast.get(office, "") == choice)


def _is_enough(electorate: Electorate, chamber: Chamber, yes: int, base: int) -> bool:
    """True if this many of `base` votes reach the quota. At least one yes is needed."""
    own = chamber.quota is not None
    quota = chamber.quota if chamber.quota is not None else electorate.rule.quota
    strictly = chamber.more_than if own else electorate.rule.more_than
    return yes > 0 and (yes > quota * base if strictly else yes >= quota * base)


Fact = tuple[object, ...]
"""The name of an event's type and its fields without the office that shows it."""

NEXT_BLOCK: Final = 1
"""A decision of block h governs from block h + 1 on. Source: docs/governance.md, what a decision does."""

ENVELOPE_REASONS: Final = frozenset(("unknown-office", "number-used", *KEY_FAULTS))
"""Reasons for refusal that do not depend on the entry's content."""


class Open(Struct):
    """A motion that is open for voting."""

    content: Content
    electorate: Electorate
    closes_at: Micros
    cast: dict[OfficeId, str] = {}
    result: str = ""


class Recount:
    """The consortium's decisions, from the entries of a ledger in their order."""

    __slots__ = ("_adopted", "_constitution", "_motions", "_undecided", "facts", "suspended")

    def __init__(self, constitution: Constitution) -> None:
        self._constitution = constitution
        self._motions: dict[str, Open] = {}
        self._undecided: dict[str, None] = {}
        self._adopted: list[tuple[str, Content]] = []
        self.suspended: dict[OfficeId, list[tuple[Height, Height | None]]] = {
            office: [(0, None)] for office in constitution.observers
        }
        """From and until which height an office may not write. Observers are among them."""
        self.facts: list[tuple[Height, Fact]] = []
        """The events that the blocks so far imply, each with the height of its block."""

    def suspended_since(self, office: OfficeId, height: Height) -> Height | None:
        """From which height on the office may not write, if it may not at this one."""
        for since, until in self.suspended.get(office, ()):
            if since <= height and (until is None or height < until):
                return since
        return None

    def enter(self, event: EntryExecuted, at: Micros) -> Sentence | None:
        """Apply the next entry at this ledger time. Return the error if it was wrongly accepted or refused."""
        if event.outcome == "repeated" or event.reason in ENVELOPE_REASONS:
            return None
        if event.verb == "take":  # `follows-by-its-test` judges whether this ledger should have followed
            if isinstance(decision := notice_in(transaction_of(event.body).payload), Decision):
                self._adopted.append((decision.motion, decision.content))
            return None
        if event.verb == REFOUND and event.outcome == "final":  # `refounded-by-clause` judges whether it was allowed
            self._refound(decode(transaction_of(event.body).payload, Refounding).members, event.height + NEXT_BLOCK)
        act = _act_of(event.body)
        taken = event.outcome in TAKES_EFFECT
        if isinstance(act, Motion):
            fault = self._motion_error(act, event.signer)
            if taken and fault is None:
                self._open(act, event, at)
            return fault if taken else None
        if isinstance(act, Ballot):
            fault = self._ballot_error(act, event.signer, at)
            if fault is None:
                self._cast(act, event, at)
            return (
                fault
                if taken
                else observation_sentence("ballot.refused", reason=event.reason)
                if fault is None
                else None
            )
        if act is not None and taken:
            self._end(act.motion, event.height, at)
        return None

    def end_block(self, height: Height, at: Micros) -> None:
        """End the block: close expired votes and enact adopted motions."""
        for name in list(self._undecided):
            self._end(name, height, at)
        for name, content in self._adopted:
            self._enact(name, content, height)
        self._adopted.clear()

    # ---- entries ---------------------------------------------------------------------------------

    def _motion_error(self, motion: Motion, proposer: OfficeId) -> Sentence | None:
        if proposer not in self._constitution.members:
            return observation_sentence("ballot.no-member")
        return observation_sentence("ballot.name-used") if motion.name in self._motions else None

    def _open(self, motion: Motion, event: EntryExecuted, at: Micros) -> None:
        electorate = electorate_of(self._constitution, motion.kind, at)
        closes_at = at + (motion.open_for_us or electorate.rule.period_us)
        self._motions[motion.name] = Open(motion.content, electorate, closes_at)
        self._undecided[motion.name] = None
        votes = tuple(
            (office, sum(dict(chamber.weights).get(office, 0) for chamber in electorate.chambers))
            for office in electorate.entitled
        )
        kind, concerns = _kind_and_concern(motion.content)
        self._follows(
            event.height,
            "MotionOpened",
            event.height,
            motion.name,
            kind,
            event.signer,
            concerns,
            at,
            closes_at,
            votes,
        )

    def _ballot_error(self, ballot: Ballot, voter: OfficeId, at: Micros) -> Sentence | None:
        motion = self._motions.get(ballot.motion)
        if motion is None:
            return observation_sentence("ballot.no-motion")
        if voter not in self._constitution.members:
            return observation_sentence("ballot.no-member")
        if voter not in motion.electorate.entitled:
            return observation_sentence("ballot.no-vote")
        if ballot.choice not in {"yes", "no", "abstain"}:
            return observation_sentence("ballot.no-choice")
        if at >= motion.closes_at:
            return observation_sentence("ballot.late", closes_at=motion.closes_at, cast_at=at)
        return observation_sentence("ballot.second") if voter in motion.cast else None

    def _cast(self, ballot: Ballot, event: EntryExecuted, at: Micros) -> None:
        motion = self._motions[ballot.motion]
        motion.cast[event.signer] = ballot.choice
        self._follows(event.height, "BallotTaken", event.height, ballot.motion, event.signer, ballot.choice)
        if not motion.result and (certain := settled(motion.electorate, motion.cast)):
            self._decide(ballot.motion, certain, event.height, at, "ballots")

    # ---- results ---------------------------------------------------------------------------------

    def _end(self, name: str, height: Height, at: Micros) -> None:
        motion = self._motions.get(name)
        if motion is not None and not motion.result and at >= motion.closes_at:
            self._decide(name, result(motion.electorate, motion.cast), height, motion.closes_at, "time")

    def _decide(self, name: str, outcome: str, height: Height, decided_at: Micros, ended: str) -> None:
        motion = self._motions[name]
        motion.result = outcome
        del self._undecided[name]
        self._follows(
            height,
            "MotionDecided",
            height,
            name,
            outcome,
            decided_at,
            decided_at < motion.closes_at,
            ended,
            height + NEXT_BLOCK,
        )
        if outcome == "adopted":
            self._adopted.append((name, motion.content))

    def _enact(self, name: str, content: Content, height: Height) -> None:
        since, obstacle, before = height + NEXT_BLOCK, "", self._constitution
        try:
            self._constitution = amended(self._constitution, content)
        except GovernanceError:
            obstacle = "amendment-impossible"
        match content:
            case SuspendOffice(office):
                self._suspend(office, since)
            case ExpelOffice(office) if office not in self._constitution.members:
                self._suspend(office, since)
            case AdmitOffice(office) if office in before.observers:
                self._readmit(office, since)
            case ReadmitOffice(office) if office in self._constitution.members:
                self._readmit(office, since)
            case _:
                pass
        kind, concerns = _kind_and_concern(content)
        self._follows(height, "DecisionEnacted", since, name, kind, concerns, obstacle)

    def _refound(self, members: tuple[OfficeId, ...], since: Height) -> None:
        for office in set(self._constitution.observers).intersection(members):
            self._readmit(office, since)
        self._constitution = refounded(self._constitution, members)
        for office in self._constitution.observers:
            self._suspend(office, since)

    def _suspend(self, office: OfficeId, since: Height) -> None:
        spells = self.suspended.setdefault(office, [])
        if not spells or spells[-1][1] is not None:
            spells.append((since, None))

    def _readmit(self, office: OfficeId, since: Height) -> None:
        spells = self.suspended.get(office)
        if spells and spells[-1][1] is None:
            spells[-1] = (spells[-1][0], since)

    def _follows(self, block: Height, *fact: object) -> None:
        self.facts.append((block, fact))


def _act_of(body: bytes) -> Act | None:
    try:
        transaction = transaction_of(body)
        return decode_act(transaction.kind, transaction.payload)
    except EncodingError:
        return None


def _kind_and_concern(content: Content) -> tuple[str, object]:
    """The kind of decision and its subject, which is the first field of every motion."""
    return KIND_OF[type(content)], getattr(content, content.__struct_fields__[0])


class DecisionsFollowFromBallots:
    """Compares each office, block by block, with the recount from the initial constitution.

    - An office has one ballot. Late ballots and those of offices without a vote do not count.
    - The result appears in the same block everywhere: with the deciding ballot, or at the end of the vote.
    - An adopted motion is in force everywhere from its stated height.
    - Entries of suspended offices and of observers have no effect on rights. Any office may submit a key change,
      because it counts for its signer.
    """

    __slots__ = (
        "_entered", "_height", "_held", "_is_open", "_recount", "_seen", "_time", "_unseen", "handlers", "tally",
        "watches",
    )  # fmt: skip
    name: Final = "decisions-follow-from-ballots"

    def __init__(self, constitution: Constitution) -> None:
        self.tally = CheckCount()
        self._recount = Recount(constitution)
        self._height: Height = 0
        """The greatest height that any office has shown; `_time` is its ledger time."""
        self._time: Micros = 0
        self._is_open = False
        """True while entries of that block may still come from the first office that shows it."""
        self._entered = -1
        self._held: dict[OfficeId, Height] = {}
        self._seen: dict[OfficeId, int] = {}
        """How many of the facts each office has shown, or passed over while it was down."""
        self._unseen: Height | None = None
        """A block that no office has shown, so its consequences are unknown."""
        self.handlers: Handlers = {
            BlockCommitted: self._on_block,
            EntryExecuted: self._on_entry,
            OfficeStarted: self._on_start,
            **dict.fromkeys((MotionOpened, BallotTaken, MotionDecided, DecisionEnacted), self._shows),
        }
        self.watches: tuple[type[Event], ...] = tuple(self.handlers)

    def observe(self, now: Micros, event: Event) -> None:
        """Handle a block, an executed entry or a governance event."""
        self.handlers[type(event)](now, event)

    def close(self, end: Micros) -> None:
        """Check that each office also showed the events of its last block."""
        self._end_block_by(self._height)
        for office, height in sorted(self._held.items()):
            self._has_shown_all(end, office, height)
        if self._unseen is not None:
            self.tally.checks = 0
            self.tally.untested = observation_sentence("decisions.unseen", height=self._unseen)
        else:
            self.tally.untested = observation_sentence("decisions.none")

    def _on_block(self, now: Micros, event: BlockCommitted) -> None:
        office, height = event.office, event.height
        if height > self._height:
            self._end_block_by(height - 1)
            self._see_height(height - 1)
            self._height, self._time, self._is_open = height, event.ledger_time, True
        self._has_shown_all(now, office, height - 1)
        self._held[office] = height

    def _on_start(self, _now: Micros, event: OfficeStarted) -> None:
        self._end_block_by(event.height)
        self._see_height(event.height)
        self._held[event.office] = event.height
        self._seen[event.office] = self._facts_by(event.height)

    def _on_entry(self, now: Micros, event: EntryExecuted) -> None:
        if event.verb in VERBS or event.verb == REFOUND:
            self._on_governance_entry(now, event)
        elif event.verb == "take" and event.outcome == "final" and not event.right:
            self._on_governance_entry(now, event)
            self._writes(now, event)
        elif self._recount.suspended and event.verb not in KEY_VERBS and event.outcome in TAKES_EFFECT:
            self._writes(now, event)

    def _on_governance_entry(self, now: Micros, event: EntryExecuted) -> None:
        """Recount a governance entry when the first office executes it."""
        position = event.height << POSITION_SHIFT | event.index
        if position <= self._entered:
            return
        self._entered = position
        self.tally.checks += 1
        fault = self._recount.enter(event, self._time)
        if fault is not None:
            self.tally.break_(
                now,
                "decisions.entry",
                (event.office,),
                ((now, event),),
                at=now,
                office=event.office,
                signer=event.signer,
                motion=event.right,
                fault=fault,
            )

    def _writes(self, now: Micros, event: EntryExecuted) -> None:
        self.tally.checks += 1
        since = self._recount.suspended_since(event.signer, event.height)
        if since is not None:
            self.tally.break_(
                now,
                "decisions.suspended-wrote" if since else "decisions.reader-wrote",
                (event.signer,),
                ((now, event),),
                at=now,
                office=event.office,
                signer=event.signer,
                height=event.height,
                since=since,
            )

    def _shows(self, now: Micros, event: MotionOpened | BallotTaken | MotionDecided | DecisionEnacted) -> None:
        """Check that this event is the next one that the recount expects from the office."""
        office = event.office
        block = self._held.get(office, 0)
        self._end_block_by(block)
        self.tally.checks += 1
        seen = self._seen.get(office, 0)
        self._seen[office] = seen + 1
        shown: Fact = (type(event).__name__, *astuple(event)[1:])
        facts = self._recount.facts
        if seen < len(facts) and facts[seen] == (block, shown):
            return
        expected = facts[seen] if seen < len(facts) else None
        key, facts_told = _difference(event, block, expected)
        self.tally.break_(now, key, (office,), ((now, event),), at=now, office=office, **facts_told)

    def _has_shown_all(self, now: Micros, office: OfficeId, height: Height) -> None:
        """Check that the office showed all expected events up to this block."""
        seen, facts = self._seen.get(office, 0), self._recount.facts
        if seen < len(facts) and seen < self._facts_by(height):
            block, fact = facts[seen]
            self.tally.break_(
                now,
                "decisions.not-shown",
                (office,),
                (),
                at=now,
                office=office,
                height=block,
                what=observation_sentence(f"decisions:{fact[0]}"),
                motion=fact[2],
            )

    def _facts_by(self, height: Height) -> int:
        """How many facts follow from the blocks up to this one."""
        facts = self._recount.facts
        if not facts or facts[-1][0] <= height:
            return len(facts)
        return bisect_right(facts, height, key=itemgetter(0))

    def _end_block_by(self, height: Height) -> None:
        """The newest block is complete, if it is not above this height."""
        if self._is_open and self._height <= height:
            self._is_open = False
            self._recount.end_block(self._height, self._time)

    def _see_height(self, height: Height) -> None:
        """Record an office's height. Blocks above the greatest height shown so far are unknown."""
        if height > self._height and self._unseen is None:
            self._unseen = self._height + 1


def _difference(
    event: MotionOpened | BallotTaken | MotionDecided | DecisionEnacted,
    block: Height,
    expected: tuple[Height, Fact] | None,
) -> tuple[str, dict[str, object]]:
    """The key and facts of the finding for an office that differs from the recount."""
    wanted = None if expected is None else expected[1]
    same = wanted is not None and wanted[0] == type(event).__name__ and wanted[2] == event.motion
    if same and wanted is not None:
        if isinstance(event, MotionDecided) and wanted[3] != event.outcome:
            return "decisions.other-result", {"motion": event.motion, "said": event.outcome, "counted": wanted[3]}
        if isinstance(event, DecisionEnacted) and wanted[1] != event.height:
            return "decisions.other-height", {"motion": event.motion, "height": event.height, "stated": wanted[1]}
    what = observation_sentence(f"decisions:{type(event).__name__}")
    return "decisions.unfounded", {"motion": event.motion, "height": block, "what": what}
