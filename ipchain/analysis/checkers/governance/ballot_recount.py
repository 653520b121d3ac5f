"""Recounts all motions and ballots from the ledger entries.

`BallotRecount` reads the governance entries in ledger order and derives the ruling on each, and the events that every
office must report: motions opened, ballots accepted, recounts, results, decisions waiting and in force. It shares only
data types with `ipchain.governance`, because a checker that used the code under test would find nothing.

Source of the rules: docs/reference/voting.md.
Not here: the comparison with the offices' reports (`reported_decisions`), and ballot signatures (`signatures`).
"""

from bisect import bisect_right, insort
from datetime import date
from operator import itemgetter
from typing import Final

from msgspec import Struct

from ipchain.analysis.checkers.entries import EFFECTIVE_OUTCOMES
from ipchain.analysis.checkers.governance.ballot_count import (
    Electorate,
    count_result,
    count_votes_by_voter,
    find_certain_result,
    restrict_electorate,
)
from ipchain.analysis.checkers.governance.council_time import ENVELOPE_REASONS, find_period_end
from ipchain.analysis.checkers.governance.motion_defects import MAX_PERIOD_US, find_content_defect
from ipchain.analysis.checkers.governance.rules_in_force import GENERAL_RULE, RulesInForce
from ipchain.analysis.checkers.governance.severability import Omissions, Rotation, find_remainder
from ipchain.analysis.checkers.verdict import observation_sentence
from ipchain.errors import EncodingError
from ipchain.foundation.encoding import decode
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import (
    EntryExecuted,
)
from ipchain.governance.constitution import Constitution, RotatingChair
from ipchain.governance.motions import (
    KIND_OF,
    VERBS,
    AdmitOffice,
    Ballot,
    CloseVote,
    Content,
    DatedMotion,
    ExpelOffice,
    GovernanceAct,
    Motion,
    Notice,
    ReadmitOffice,
    SuspendOffice,
    decode_governance_act,
)
from ipchain.governance.periods import NO_DATES, LedgerCalendar
from ipchain.governance.plugin_rule import PluginRule
from ipchain.ledger.transaction import decode_transaction
from ipchain.office.endorsements import REFOUND, Refounding
from ipchain.rights.office_law.calendar import is_ordinal
from ipchain.sentences.sentence import Sentence

ExpectedEvent = tuple[object, ...]
"""An event as the name of its type followed by its fields, without the office that reports it."""

NEXT_BLOCK: Final = 1
"""A decision of block h governs from block h + 1 on. Source: docs/reference/voting.md, what a decision does."""


class OpenMotion(Struct):
    """A motion that was opened for voting, with its ballots so far. `result` is empty until it is decided.

    `is_closed` means that a `close` entry or the loss of a chamber has ended the vote.
    """

    content: Content
    electorate: Electorate
    closes_at_us: Micros
    ballots: dict[OfficeId, str] = {}
    result: str = ""
    in_force_at_us: Micros = 0
    is_closed: bool = False


class BallotRecount:
    """Derives the consortium's decisions from the entries of a ledger, in their order."""

    __slots__ = (
        "_adopted", "_calendar", "_constitution", "_motions", "_notices", "_omissions", "_refounding_height",
        "_rotation", "_scheduled", "_settled_at", "_undecided", "expected_events", "suspensions",
    )  # fmt: skip

    def __init__(self, constitution: Constitution, calendar: LedgerCalendar = NO_DATES) -> None:
        self._constitution = RulesInForce.from_constitution(constitution)
        self._calendar = calendar
        self._omissions = Omissions()
        model = constitution.model
        turn_us = model.turn_us if isinstance(model, RotatingChair | PluginRule) else 0
        self._rotation = Rotation(self._constitution.turn_order, turn_us) if turn_us else None
        self._refounding_height: Height | None = None
        self._scheduled: list[tuple[Micros, str, Content]] = []
        """The decisions and notices that wait, by the time at which they are due."""
        self._motions: dict[str, OpenMotion] = {}
        self._notices: set[str] = set()
        self._undecided: dict[str, None] = {}
        self._settled_at: Micros = 0
        """The ledger time up to which the end of a block has closed all votes."""
        self._adopted: list[tuple[str, Content]] = []
        self.suspensions: dict[OfficeId, list[tuple[Height, Height | None]]] = {
            office: [(0, None)] for office in constitution.observers
        }
        """The ranges of heights in which an office may not write; None is an open end. Observers are included."""
        self.expected_events: list[tuple[Height, ExpectedEvent]] = []
        """The events that the blocks so far imply, each with the height of its block."""

    def find_suspension_start(self, office: OfficeId, height: Height) -> Height | None:
        """Return the height at which the office's suspension began, or None if it may write at this height."""
        for since, until in self.suspensions.get(office, ()):
            if since <= height and (until is None or height < until):
                return since
        return None

    def apply_entry(self, event: EntryExecuted, at: Micros) -> Sentence | None:
        """Apply the next entry at this ledger time. Return the error if it was wrongly accepted or refused."""
        if event.outcome == "repeated" or event.reason in ENVELOPE_REASONS:
            return None
        if event.verb == "take":  # `follows-by-its-test` judges whether this ledger should have followed
            if decision := self._omissions.note_take(event, self._constitution.members):
                self._adopted.append((decision.motion, decision.content))
            return None
        if (
            event.verb == REFOUND and event.outcome == "committed"
        ):  # `refounded-by-clause` judges whether it was allowed
            refounding = decode(decode_transaction(event.body).payload, Refounding)
            self._refound(refounding.members, event.height + NEXT_BLOCK, at)
            self._refounding_height = event.height

        if event.verb not in VERBS:
            return None

        act = _try_decode_act(event.body)
        causes = [cause for cause, applies in self._assess(act, event.signer, at).items() if applies]
        if act is not None and not causes:
            self._apply_act(act, event, at)

        if event.outcome in EFFECTIVE_OUTCOMES:
            return observation_sentence("ballot.accepted", cause=causes[0]) if causes else None
        if not causes:
            return observation_sentence("ballot.refused", reason=event.reason)
        if event.reason not in causes:
            return observation_sentence("ballot.other-cause", reason=event.reason, cause=causes[0])
        return None

    def end_block(self, height: Height, at: Micros) -> None:
        """End the block: settle each deadline that it has passed in the order of time, and then its own decisions."""
        if height == self._refounding_height and self._scheduled and self._scheduled[0][0] <= at:
            return  # the first block of the refounded ledger does that
        own_decisions = self._adopted
        self._adopted = []
        while deadlines := self._list_deadlines_until(at):
            self._settle(height, at, min(deadlines))
        self._adopted = own_decisions
        self._settle(height, at, at)
        self._settled_at = at

    def _list_deadlines_until(self, at: Micros) -> list[Micros]:
        deadlines = [self._motions[name].closes_at_us for name in self._undecided]
        deadlines += [due_at for due_at, _, _ in self._scheduled[:1]]
        return [deadline for deadline in deadlines if deadline <= at]

    def _settle(self, height: Height, at: Micros, until: Micros) -> None:
        """Close the votes and enact the decisions that are due by `until`. Recount the motions that lose a voter."""
        for name in list(self._undecided):
            self._close_if_expired(name, height, until)
        if self._scheduled:
            due_count = bisect_right(self._scheduled, until, key=itemgetter(0))
            self._adopted[:0] = [(name, content) for _, name, content in self._scheduled[:due_count]]
            del self._scheduled[:due_count]

        has_recounted = self._remove_leavers(height, at)
        self._void_notices(height)
        while self._adopted or (has_recounted and self._decide_oldest_certain(height, at, until)):
            if self._adopted:
                self._enact(*self._adopted.pop(0), height, until)
                has_recounted |= self._remove_leavers(height, at)
                self._void_notices(height)

    # ---- causes of refusal: by reason code, whether it applies -----------------------------------

    def _assess(self, act: GovernanceAct | None, signer: OfficeId, at: Micros) -> dict[str, bool]:
        if act is None:
            return {"unreadable": True}
        if isinstance(act, Ballot):
            return self._assess_ballot(act, signer, at)
        if isinstance(act, CloseVote):
            return self._assess_closing(act.motion, at)

        causes = {
            "not-a-member": signer not in self._constitution.members,
            "name-missing": not act.name,
            "motion-exists": act.name in self._motions or act.name in self._notices,
        }
        if any(causes.values()):
            return causes
        return self._assess_notice(signer) if isinstance(act, Notice) else self._assess_motion(act, at)

    def _assess_notice(self, signer: OfficeId) -> dict[str, bool]:
        departure = ExpelOffice(signer)
        waiting_notices = [content for _, name, content in self._scheduled if name in self._notices]
        if departure in waiting_notices:
            return {"notice-given": True}
        return {"withdrawal-impossible": self._constitution.amend(departure) is None}

    def _assess_motion(self, motion: Motion, at: Micros) -> dict[str, bool]:
        if not 0 <= motion.voting_period_us <= MAX_PERIOD_US:
            return {"period-impossible": True}
        if defect := find_content_defect(self._constitution, motion.content):
            return {defect: True}

        causes: dict[str, bool] = {}
        if motion.voting_period_us:
            rule = self._constitution.get_rule(KIND_OF[type(motion.content)])
            earliest_close = find_period_end(self._calendar, at, rule.min_period_us)
            causes["period-too-short"] = find_period_end(self._calendar, at, motion.voting_period_us) < earliest_close
        if isinstance(motion, DatedMotion):
            causes["date-impossible"] = not (self._calendar.has_dates(at) and is_ordinal(motion.in_force_on))
        return causes

    def _assess_ballot(self, ballot: Ballot, voter: OfficeId, at: Micros) -> dict[str, bool]:
        motion = self._motions.get(ballot.motion)
        if motion is None:
            return {"unknown-motion": True}
        return {
            "not-a-member": voter not in self._constitution.members or voter not in motion.electorate.members,
            "no-vote": voter not in count_votes_by_voter(motion.electorate),
            "choice-unknown": ballot.choice not in {"yes", "no", "abstain"},
            "too-late": at >= motion.closes_at_us or motion.is_closed,
            "voted-before": voter in motion.ballots,
        }

    def _assess_closing(self, name: str, at: Micros) -> dict[str, bool]:
        due_at = self._find_due_time(name)
        if due_at is not None:
            return {"still-open": at < due_at}
        if name in self._notices:
            return {"closed-before": True}

        motion = self._motions.get(name)
        if motion is None:
            return {"unknown-motion": True}
        if motion.is_closed or motion.closes_at_us <= self._settled_at:
            return {"closed-before": True}
        has_all_ballots = count_votes_by_voter(motion.electorate).keys() <= motion.ballots.keys()
        return {"still-open": at < motion.closes_at_us and not has_all_ballots}

    def _find_due_time(self, name: str) -> Micros | None:
        """Find when the decision or notice of this name is due. Return None if none is waiting."""
        return next((due_at for due_at, waiting_name, _ in self._scheduled if waiting_name == name), None)

    # ---- valid entries ---------------------------------------------------------------------------

    def _apply_act(self, act: GovernanceAct, event: EntryExecuted, at: Micros) -> None:
        if isinstance(act, Motion):
            self._open_motion(act, event, at)
        elif isinstance(act, Ballot):
            self._record_ballot(act, event, at)
        elif isinstance(act, Notice):
            self._notices.add(act.name)
            due_at = find_period_end(self._calendar, at, self._constitution.get_rule(GENERAL_RULE).notice_us)
            self._schedule(act.name, ExpelOffice(event.signer), event.height, due_at, is_notice=True)
        elif self._find_due_time(act.motion) is None:
            motion = self._motions[act.motion]
            # A vote whose time is over is closed by the end of the block.
            if at < motion.closes_at_us:
                motion.is_closed = True
                self._close_if_expired(act.motion, event.height, at)

    def _open_motion(self, motion: Motion, event: EntryExecuted, at: Micros) -> None:
        kind, concerns = _get_kind_and_subject(motion.content)
        turn_start = self._rotation.find_index(at) * self._rotation.turn_us if self._rotation else 0
        electorate = self._constitution.build_electorate(kind, turn_start)
        self._omissions.note_motion(motion.name, motion.content, self._constitution.members)
        periods = (motion.voting_period_us or electorate.rule.period_us, electorate.rule.min_period_us)
        closes_at = max(find_period_end(self._calendar, at, period_us) for period_us in periods)
        open_motion = self._motions[motion.name] = OpenMotion(motion.content, electorate, closes_at)
        if isinstance(motion, DatedMotion):
            open_motion.in_force_at_us = self._calendar.find_start_of(date.fromordinal(motion.in_force_on))
        self._undecided[motion.name] = None

        self._expect_event(
            event.height,
            "MotionOpened",
            event.height,
            motion.name,
            kind,
            event.signer,
            concerns,
            at,
            closes_at,
            tuple(sorted(count_votes_by_voter(electorate).items())),
        )

    def _record_ballot(self, ballot: Ballot, event: EntryExecuted, at: Micros) -> None:
        motion = self._motions[ballot.motion]
        motion.ballots[event.signer] = ballot.choice
        self._expect_event(event.height, "BallotTaken", event.height, ballot.motion, event.signer, ballot.choice)
        if motion.result:
            return
        if certain_result := find_certain_result(motion.electorate, motion.ballots):
            self._decide(ballot.motion, certain_result, event.height, at, "ballots")

    # ---- results ---------------------------------------------------------------------------------

    def _close_if_expired(self, name: str, height: Height, at: Micros) -> None:
        motion = self._motions.get(name)
        if motion is not None and not motion.result and at >= motion.closes_at_us:
            self._decide(name, count_result(motion.electorate, motion.ballots), height, at, "time")

    def _remove_leavers(self, height: Height, at: Micros) -> bool:
        """Remove former members from the undecided motions, oldest first. Return whether there were any."""
        if not self._undecided:
            return False

        members = set(self._constitution.members)
        has_leavers = False
        for name in list(self._undecided):
            motion = self._motions[name]
            leavers = tuple(office for office in motion.electorate.members if office not in members)
            if not leavers:
                continue
            has_leavers = True
            self._expect_event(height, "MotionRecounted", height, name, leavers)
            motion.ballots = {office: choice for office, choice in motion.ballots.items() if office in members}
            if electorate := restrict_electorate(motion.electorate, members):
                motion.electorate = electorate
            else:
                motion.is_closed = True
                self._decide(name, "lapsed", height, at, "ballots")
        return has_leavers

    def _void_notices(self, height: Height) -> None:
        """End the waiting notices of offices that are no longer members."""
        for waiting in list(self._scheduled):
            _, name, content = waiting
            kind, office = _get_kind_and_subject(content)
            if name in self._notices and office not in self._constitution.members:
                self._scheduled.remove(waiting)
                since = height + NEXT_BLOCK
                self._expect_event(height, "DecisionEnacted", since, name, kind, office, "not-a-member", ())

    def _decide_oldest_certain(self, height: Height, at: Micros, until: Micros) -> bool:
        """Decide the oldest motion that no further ballot can change. Return whether there was one."""
        for name in self._undecided:
            motion = self._motions[name]
            if certain_result := find_certain_result(motion.electorate, motion.ballots):
                self._decide(name, certain_result, height, at, "ballots", until)
                return True
        return False

    def _decide(self, name: str, outcome: str, height: Height, at: Micros, ended_by: str, until: Micros = 0) -> None:
        """Decide a motion. `until` is the deadline that the block is settling, if that is earlier than `at`."""
        motion = self._motions[name]
        motion.result = outcome
        del self._undecided[name]
        decided_at = min(at, motion.closes_at_us)
        must_wait = outcome == "adopted" and (until or at) < motion.in_force_at_us
        self._expect_event(
            height,
            "MotionDecided",
            height,
            name,
            outcome,
            decided_at,
            decided_at < motion.closes_at_us,
            ended_by,
            0 if must_wait else height + NEXT_BLOCK,
        )
        if must_wait:
            self._schedule(name, motion.content, height, motion.in_force_at_us, is_notice=False)
        elif outcome == "adopted":
            self._adopted.append((name, motion.content))

    def _schedule(self, name: str, content: Content, height: Height, due_at: Micros, *, is_notice: bool) -> None:
        insort(self._scheduled, (due_at, name, content), key=itemgetter(0))
        kind, concerns = _get_kind_and_subject(content)
        self._expect_event(height, "DecisionScheduled", height, name, kind, concerns, due_at, is_notice)

    def _enact(self, name: str, content: Content, height: Height, at: Micros) -> None:
        since = height + NEXT_BLOCK
        old_constitution = self._constitution
        omitted = self._omissions.list_omitted(name)
        remainder = find_remainder(content, omitted)
        amended = None if remainder is None else old_constitution.amend(remainder)
        obstacle = "amendment-impossible" if amended is None else ""
        self._set_constitution(amended or old_constitution, at)

        match content:
            case SuspendOffice(office):
                self._suspend(office, since)
            case ExpelOffice(office) if office not in self._constitution.members:
                self._suspend(office, since)
            case AdmitOffice(office) if office in old_constitution.observers:
                self._readmit(office, since)
            case ReadmitOffice(office) if office in self._constitution.members:
                self._readmit(office, since)
            case _:
                pass
        kind, concerns = _get_kind_and_subject(content)
        self._expect_event(height, "DecisionEnacted", since, name, kind, concerns, obstacle, omitted)

    def _set_constitution(self, constitution: RulesInForce, at: Micros) -> None:
        if constitution.members != self._constitution.members:
            self._omissions.note_members(constitution.members)
        if self._rotation:
            self._rotation = self._rotation.change_order(constitution.turn_order, at)
        self._constitution = constitution

    def _refound(self, members: tuple[OfficeId, ...], since: Height, at: Micros) -> None:
        for office in set(self._constitution.observers).intersection(members):
            self._readmit(office, since)
        self._set_constitution(self._constitution.refound(members), at)
        for office in self._constitution.observers:
            self._suspend(office, since)

    def _suspend(self, office: OfficeId, since: Height) -> None:
        suspensions = self.suspensions.setdefault(office, [])
        if not suspensions or suspensions[-1][1] is not None:
            suspensions.append((since, None))

    def _readmit(self, office: OfficeId, since: Height) -> None:
        suspensions = self.suspensions.get(office)
        if suspensions and suspensions[-1][1] is None:
            suspensions[-1] = (suspensions[-1][0], since)

    def _expect_event(self, block: Height, *fact: object) -> None:
        self.expected_events.append((block, fact))


def _try_decode_act(body: bytes) -> GovernanceAct | None:
    try:
        transaction = decode_transaction(body)
        return decode_governance_act(transaction.kind, transaction.payload)
    except EncodingError:
        return None


def _get_kind_and_subject(content: Content) -> tuple[str, object]:
    """Return the kind of decision and its subject, which is the first field of every motion."""
    return KIND_OF[type(content)], getattr(content, content.__struct_fields__[0])
