"""Selects the checkers for a scenario, routes events to them, and combines their verdicts."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import Final, Literal, assert_never

from msgspec.structs import replace as with_fields

from ipchain.checkers.consensus.accusations import HonestProofsHold, OnlyLiarsAccused
from ipchain.checkers.consensus.audits import MessagesKeepRules
from ipchain.checkers.consensus.counted_votes import votes_under
from ipchain.checkers.consensus.hotstuff_rules import HotStuffOrder, HotStuffRules
from ipchain.checkers.consensus.pbft_rules import PbftRules
from ipchain.checkers.consensus.raft_rules import RaftRules
from ipchain.checkers.consensus.safety import NoFinalWithoutQuorum, OneLeader, OneLeaderOfPlugin, VotesOnce
from ipchain.checkers.consensus.steady_leader import SteadyLeader
from ipchain.checkers.consensus.tendermint_rules import TendermintRules
from ipchain.checkers.consensus.voters import voters_of
from ipchain.checkers.cross_ledger.following import FitsChecker
from ipchain.checkers.entry_copies import without_copies
from ipchain.checkers.expectations.at_end import AtEndChecker
from ipchain.checkers.expectations.decision import DecisionChecker
from ipchain.checkers.expectations.eventually import EventuallyChecker
from ipchain.checkers.expectations.law_expectations import (
    ConfidentialChecker,
    DealChecker,
    LegalEffectChecker,
    OwedChecker,
    RankChecker,
    SettlesChecker,
    UnknownLawChecker,
    of_unknown_law,
)
from ipchain.checkers.expectations.limit import LimitChecker
from ipchain.checkers.expectations.outcome import OutcomeChecker
from ipchain.checkers.expectations.power import PowerChecker
from ipchain.checkers.faults_strike import FaultsStrike
from ipchain.checkers.governance.ballot_recount import DecisionsFollowFromBallots
from ipchain.checkers.governance.each_ledger import OnEachLedger, Subject
from ipchain.checkers.governance.held_blocks import SameLedgerAfterRefounding
from ipchain.checkers.governance.refounding import RefoundedByClause
from ipchain.checkers.governance.settings import EndorsedAsRequired, SchemaUnderstood
from ipchain.checkers.guarantees import GuaranteeChecker, when_of
from ipchain.checkers.ledger.ended_keys import KeysEndInTime
from ipchain.checkers.ledger.ledgers import NothingLost, SameLedger
from ipchain.checkers.ledger.liveness import RegistersAgreeAfterFaults
from ipchain.checkers.ledger.one_order import OneOrder
from ipchain.checkers.ledger.signatures import CertificatesVerify, SignedByItsOffice
from ipchain.checkers.ledger.true_dates import TrueDates
from ipchain.checkers.ledger.witness import WitnessAgrees
from ipchain.checkers.plugin_check import PluginCheck
from ipchain.checkers.second_reading.due_dates import DueDates
from ipchain.checkers.second_reading.lifecycle import LifeCycleRespected
from ipchain.checkers.second_reading.register_rules import RegisterRules
from ipchain.checkers.second_reading.title import OneOwner
from ipchain.checkers.second_reading.tracker import Reader, share_tracker
from ipchain.checkers.verdict import (
    CheckCount,
    Checker,
    Finding,
    Guarantee,
    TimedEvent,
    Verdict,
    handler_of,
    observation_sentence,
)
from ipchain.consensus.hotstuff.rules import RULES
from ipchain.consensus.hotstuff.settings import HotStuffSettings
from ipchain.consensus.pbft.epochs import interval_for
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.plugin_model import PluginSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.governance.motions import KIND_OF
from ipchain.identity.keys import Verifier
from ipchain.metrics.metric import Folds
from ipchain.metrics.plugin_metric import metric_from
from ipchain.metrics.table import gauge
from ipchain.names import Micros, OfficeId
from ipchain.rights import clauses
from ipchain.scenario.checking.limits import backlog_entry_us
from ipchain.scenario.checking.times import latest_start
from ipchain.scenario.completing.display_names import Names
from ipchain.scenario.completing.guarantees import (
    ON_ENDORSEMENTS,
    ON_QUORUMS,
    ON_REFOUNDINGS,
    ON_REGISTERS,
    ON_SCHEMAS,
    ON_SIGNATURES,
    ON_STRIKES,
    PROTOCOL_RULES,
    TRUE_DATES,
    built_in_guarantees,
    byzantine_offices,
    is_within_fault_bound,
    refounds,
    reports_quorums,
)
from ipchain.scenario.completing.requirements import requirement
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import law_of_2027, neighbours_of
from ipchain.scenario.sections.expectations import (
    AGREE_AFTER_FAULTS,
    LINK_GUARANTEES,
    Always,
    AtEnd,
    Decision,
    Eventually,
    Expectation,
    Limit,
    Outcome,
    Power,
    is_needed,
)
from ipchain.scenario.sections.following import Fits
from ipchain.scenario.sections.law_expectations import DealEnds, LegalEffect, Owed, RanksFrom, ReadBy, Settles
from ipchain.scenario.sections.metric_words import PAID
from ipchain.scenario.sections.steps import Certify, Propose, Query, Verify
from ipchain.scenario.sections.witness import WITNESS_AGREES
from ipchain.trace import Event, Listeners, QuorumReached, Refounded, Sent, Watcher
from ipchain.trace.journal import one_by_one
from ipchain.trace.lateness import Lateness
from ipchain.trace.packed_messages import PackedMessages


class HonestOnly:
    """Wraps a guarantee and hides the events of offices that lie at any time in the run.

    Quorums that a liar counted stay visible: its core counts correctly, and other offices may learn of a quorum from
    it. So does the ledger on which it counts them.
    """

    __slots__ = ("_guarantee", "_liars", "name", "watches")

    def __init__(self, guarantee: Guarantee, liars: frozenset[OfficeId]) -> None:
        self._guarantee = guarantee
        self._liars = liars
        self.name = guarantee.name
        self.watches = guarantee.watches

    @property
    def tally(self) -> CheckCount:
        """What the guarantee found."""
        return self._guarantee.tally

    def observe(self, now: Micros, event: Event) -> None:
        """Forward the event unless it comes from a liar."""
        if getattr(event, "office", None) not in self._liars or type(event) in {QuorumReached, Refounded}:
            self._guarantee.observe(now, event)

    def close(self, end: Micros) -> None:
        """The run is over."""
        self._guarantee.close(end)


class NotJudged:
    """Placeholder for a protocol whose rules cannot be checked from the trace."""

    __slots__ = ("tally",)
    name: Final = "protocol-rules"
    watches: Final[tuple[type[Event], ...]] = ()

    def __init__(self, model: str) -> None:
        self.tally = CheckCount()
        self.tally.untested = observation_sentence("protocol-rules.not-judged", model=model)

    def observe(self, now: Micros, event: Event) -> None:
        """Nothing is watched."""

    def close(self, end: Micros) -> None:
        """No final check is needed."""


def rules_of(scenario: Scenario) -> Guarantee:
    """The guarantee that the offices of this scenario keep the rules of their protocol."""
    consensus, liars = scenario.consensus, byzantine_offices(scenario)
    if liars and not isinstance(consensus.settings, PbftSettings | TendermintSettings | HotStuffSettings):
        return NotJudged(consensus.model)
    if isinstance(consensus.settings, HotStuffSettings):
        if liars:
            return HotStuffOrder(liars, tolerated=is_within_fault_bound(scenario))
        return HotStuffRules(RULES[consensus.settings.variant].chain, voters_of(scenario))
    if isinstance(consensus.settings, TendermintSettings):
        return TendermintRules(voters_of(scenario), liars)
    if isinstance(consensus.settings, PbftSettings):
        return PbftRules(interval_for(consensus.settings, len(scenario.offices)), voters_of(scenario), liars)
    if isinstance(consensus.settings, RaftSettings):
        return RaftRules(consensus.members)
    return NotJudged(consensus.model)


GUARANTEES: Final[Mapping[str, Callable[[Scenario, Verifier], Guarantee]]] = {
    "one-owner": lambda _scenario, _verifier: OneOwner(),
    "same-ledger": lambda scenario, _verifier: SameLedgerAfterRefounding() if refounds(scenario) else SameLedger(),
    "nothing-lost": lambda _scenario, _verifier: NothingLost(),
    "signed-by-its-office": lambda scenario, verifier: SignedByItsOffice(
        verifier, scenario.courts, orders_any=bool(law_of_2027(scenario))
    ),
    "votes-once": lambda _scenario, _verifier: VotesOnce(),
    "no-final-without-quorum": lambda scenario, _verifier: NoFinalWithoutQuorum(
        scenario.consensus.model, voters_of(scenario), votes_under(scenario.consensus), byzantine_offices(scenario)
    ),
    "one-leader": lambda scenario, _verifier: (
        OneLeaderOfPlugin()
        if isinstance(scenario.consensus.settings, PluginSettings)
        else OneLeader(terms=scenario.consensus.model == "raft")
    ),
    "protocol-rules": lambda scenario, _verifier: rules_of(scenario),
    "life-cycle": lambda scenario, _verifier: LifeCycleRespected(
        {office.code: office.legal for office in scenario.offices}
    ),
    "certificates-verify": lambda scenario, _verifier: CertificatesVerify(
        {step.id: step.act.certificate_of for step in scenario.steps if isinstance(step.act, Verify)},
        [
            step.id
            for step in scenario.steps
            if isinstance(step.act, Certify) and step.act.at_office in byzantine_offices(scenario)
        ],
        scenario.governance.constitution.observers,
    ),
    "decisions-follow-from-ballots": lambda scenario, _verifier: DecisionsFollowFromBallots(
        scenario.governance.constitution
    ),
    ON_SIGNATURES: lambda scenario, verifier: OnlyLiarsAccused(byzantine_offices(scenario), verifier),
    "one-order": lambda scenario, _verifier: OneOrder(
        step.act.right for step in scenario.steps if isinstance(step.act, Query) and step.act.latest
    ),
    ON_STRIKES: lambda _scenario, _verifier: FaultsStrike(),
    "keys-end-in-time": lambda _scenario, _verifier: KeysEndInTime(),
    "registers-agree-after-faults": lambda scenario, _verifier: RegistersAgreeAfterFaults(
        entry_us=backlog_entry_us(scenario), forged=_forged(scenario)
    ),
    "honest-proofs-hold": lambda scenario, _verifier: HonestProofsHold(byzantine_offices(scenario)),
    "messages-keep-rules": lambda _scenario, _verifier: MessagesKeepRules(),
    "steady-leader": lambda scenario, _verifier: SteadyLeader(scenario),
    "due-dates": lambda scenario, _verifier: DueDates(
        {office.code: office.legal for office in scenario.offices},
        latest_start(scenario),
        neighbours_of(scenario).linked_profiles,
        scenario.courts,
    ),
    ON_REGISTERS: lambda scenario, _verifier: RegisterRules(scenario),
    ON_SCHEMAS: lambda scenario, _verifier: SchemaUnderstood(scenario),
    ON_ENDORSEMENTS: EndorsedAsRequired,
    ON_REFOUNDINGS: RefoundedByClause,
    WITNESS_AGREES: lambda scenario, _verifier: WitnessAgrees(scenario.witness),
    TRUE_DATES: lambda scenario, _verifier: TrueDates(scenario),
}
"""The guarantees by name, in the order of reports."""

_SECOND_READING: Final = ("one-owner", "life-cycle", "due-dates", ON_REGISTERS)
"""Where these judge a whole run of one ledger, they share one tracker."""

_OVER_ALL_LEDGERS: Final = frozenset(
    {"same-ledger", "signed-by-its-office", "certificates-verify", ON_SIGNATURES, ON_STRIKES, ON_REFOUNDINGS}
    | {WITNESS_AGREES, TRUE_DATES}
)
"""After a refounding these see the whole run. The others judge each ledger by itself."""

_SUBJECTS: Final[Mapping[str, Subject]] = {
    **dict.fromkeys(("votes-once", ON_QUORUMS, "one-leader", PROTOCOL_RULES, "steady-leader"), "protocol"),
    AGREE_AFTER_FAULTS: "progress",
    "nothing-lost": "losses",
}
"""What they are about, where it is not the entries."""


def checkers_for(scenario: Scenario, verifier: Verifier, folds: Folds | None = None) -> tuple[Checker, ...]:
    """One checker per expectation in file order, then the remaining built-in guarantees.

    A guarantee that the file names for the whole run is judged once, with the author's wording. `verifier` has the
    offices' keys. With `folds`, limits and `eventually` read from them, so show them the run before any verdict.
    """
    names = Names(
        {office.code: office.name for office in scenario.offices}, {party.id: party.name for party in scenario.parties}
    )
    worded = (with_fields(one, required=one.say or one.required or requirement(one, names)) for one in scenario.expect)
    named = {
        expectation.check.guarantee
        for expectation in scenario.expect
        if isinstance(expectation.check, Always) and when_of(expectation).is_always
    }
    throughout = {*named, *built_in_guarantees(scenario)}
    shared: dict[str, Guarantee] = {
        name: GUARANTEES[name](scenario, verifier)
        for name in _SECOND_READING
        if name in throughout and not refounds(scenario)
    }
    share_tracker(one for one in shared.values() if isinstance(one, Reader))
    written = tuple(_checker(one, scenario, verifier, names, folds, shared) for one in worded)
    # The model guarantees nothing if too many offices lie.
    severity: Literal["must", "should"] = "must" if is_within_fault_bound(scenario) else "should"
    liars = byzantine_offices(scenario)
    built_in = tuple(
        GuaranteeChecker(
            _guarantee(name, scenario, verifier, liars, shared.pop(name, None)),
            # Whether a lie was told does not depend on the model's guarantees.
            severity="must" if name == ON_STRIKES else severity,
        )
        for name in built_in_guarantees(scenario)
        if name not in named
    )
    return (*written, *built_in)


def watcher(checkers: Sequence[Checker]) -> Listeners:
    """The trace callback: passes each event to the checkers that watch its type, in order."""
    wanted: dict[type[Event], list[Watcher]] = {}
    for checker in checkers:
        for kind in checker.watches:
            wanted.setdefault(kind, []).append(handler_of(checker, kind))
    return {kind: tuple(observers) for kind, observers in wanted.items()}


def overall(verdicts: Iterable[Verdict], *, strict: bool = False) -> Finding:
    """The overall verdict. `strict` makes every `should` count too.

    One violation fails the run. An untested expectation makes the run not tested. A built-in guarantee with nothing to
    check (no certificate, say) is ignored, unless nothing at all was checked; one that was active when the run stopped
    early does count. `faults-strike` says nothing about the offices, so it cannot make a run hold alone.
    """
    judged = [verdict for verdict in verdicts if is_needed(verdict.severity, strict=strict)]
    findings = [verdict.finding for verdict in judged if not verdict.built_in or verdict.checks]
    if Finding.DOES_NOT_HOLD in (verdict.finding for verdict in judged):
        return Finding.DOES_NOT_HOLD
    is_idle = all(verdict.built_in and (not verdict.checks or verdict.id == ON_STRIKES) for verdict in judged)
    if is_idle or Finding.NOT_TESTED in findings:
        return Finding.NOT_TESTED
    return Finding.HOLDS


def show_events(checkers: Sequence[Checker], records: Iterable[TimedEvent], folds: Folds | None = None) -> None:
    """Show a finished run to checkers that did not watch it, and to their folds. It takes half the time of watching."""
    counting = [one for one in checkers if isinstance(one, GuaranteeChecker) and one.counts_copies]
    handlers = [{kind: handler_of(one, kind) for kind in one.watches} for one in checkers if one not in counting]
    readers = [one_by_one({**one, PackedMessages: one[Sent]} if Sent in one else one) for one in handlers]
    (folds or Folds()).show(records, without_copies(counting), *readers)


def show_messages(checkers: Sequence[Checker], records: Iterable[TimedEvent], folds: Folds | None = None) -> None:
    """Show checkers that watched a run what they missed: its messages. Their folds get the whole run.

    A trace does not call its watchers for messages; a run that did not keep them leaves such figures untested.
    """
    wanted = [handler_of(checker, Sent) for checker in checkers if Sent in checker.watches]
    (folds or Folds()).show(records, *(one_by_one({Sent: one, PackedMessages: one}) for one in wanted))


def _guarantee(
    name: str, scenario: Scenario, verifier: Verifier, liars: frozenset[OfficeId], made: Guarantee | None
) -> Guarantee:
    """The guarantee, made now unless it is `made`, and applied to honest offices only."""
    if name == ON_QUORUMS and not reports_quorums(scenario):
        return NotJudged(scenario.consensus.model)
    plugin = None if name in GUARANTEES else scenario.plugin(name)
    guarantee = made or _on_each_ledger(
        name, scenario, lambda one: PluginCheck(plugin) if plugin else GUARANTEES[name](one, verifier)
    )
    sees_liars = name in {PROTOCOL_RULES, ON_SIGNATURES, WITNESS_AGREES}
    return HonestOnly(guarantee, liars) if liars and not sees_liars else guarantee


def _on_each_ledger(name: str, scenario: Scenario, make: Callable[[Scenario], Guarantee]) -> Guarantee:
    if name in _OVER_ALL_LEDGERS or not refounds(scenario):
        return make(scenario)
    return OnEachLedger(scenario, make, _SUBJECTS.get(name, "entries"))


def _open_for(scenario: Scenario, proposal: str) -> Micros:
    """How long the vote on the motion of this step lasts."""
    act = next(step.act for step in scenario.steps if step.id == proposal)
    assert isinstance(act, Propose), act
    return act.open_for_us or scenario.governance.constitution.rule_for(KIND_OF[type(act.content)]).period_us


def _forged(scenario: Scenario) -> frozenset[str]:
    return frozenset(step.id for step in scenario.steps if step.by_thief)


def _checker(
    expectation: Expectation,
    scenario: Scenario,
    verifier: Verifier,
    names: Names,
    folds: Folds | None,
    shared: dict[str, Guarantee],
) -> Checker:
    match expectation.check:
        case Always(guarantee) if guarantee == AGREE_AFTER_FAULTS and expectation.within_us is not None:
            bounds = (expectation.within_us, backlog_entry_us(scenario), _forged(scenario))
            agreement = _on_each_ledger(guarantee, scenario, lambda _: RegistersAgreeAfterFaults(*bounds))
            return GuaranteeChecker(agreement, expectation)
        case Always(guarantee):
            made = shared.pop(guarantee, None) if when_of(expectation).is_always else None
            liars = byzantine_offices(scenario)
            is_asked = bool(expectation.answers) or any(
                one.guarantee == guarantee for one in scenario.ask if not scenario.ledger and not scenario.cell
            )
            judged = _guarantee(guarantee, scenario, verifier, liars, made)
            return GuaranteeChecker(judged, expectation, is_asked=is_asked)
        case Outcome():
            return OutcomeChecker(expectation)
        case Eventually():
            return EventuallyChecker(expectation, folds)
        case AtEnd():
            return AtEndChecker(expectation, names)
        case Limit():
            return limit_checker(expectation, scenario, folds)
        case Power():
            return PowerChecker(expectation, scenario)
        case Decision():
            return DecisionChecker(expectation, _open_for(scenario, expectation.check.proposal))
        case LegalEffect():
            # A file keeps the verdict that it had under an older edition.
            steps = scenario.steps if clauses.RANK.is_in(scenario.law) else ()
            return LegalEffectChecker(expectation, steps, scenario.law)
        case DealEnds():
            return DealChecker(expectation)
        case RanksFrom() | Settles() if unknown := of_unknown_law(expectation.check, scenario):
            return UnknownLawChecker(expectation, unknown)
        case RanksFrom():
            return RankChecker(expectation)
        case Owed():
            return OwedChecker(expectation, scenario.steps)
        case Settles():
            return SettlesChecker(expectation)
        case ReadBy():
            return ConfidentialChecker(expectation)
        case Fits():
            return FitsChecker(expectation, scenario.whole)
        case _:
            assert_never(expectation.check)


def limit_checker(expectation: Expectation, scenario: Scenario, folds: Folds | None) -> Checker:
    """The checker of a limit on one ledger."""
    assert isinstance(expectation.check, Limit), expectation
    metric = expectation.check.metric
    if (plugin := scenario.plugin(metric)) and plugin.kind == "metric":
        return LimitChecker(expectation, metric_from(plugin))
    payers = [office.code for office in scenario.offices] if metric in PAID else ()
    return LimitChecker(expectation, gauge(metric, folds, scenario), payers)


AT_ANY_TIMING: Final = frozenset({*GUARANTEES, *LINK_GUARANTEES}) - {
    "registers-agree-after-faults",
    "steady-leader",
    "nothing-lost-between",
    "revoked-everywhere",
}
"""Guarantees that must hold whatever the timing."""


def judged_in_time(scenario: Scenario, verdicts: Iterable[Verdict], lateness: Lateness) -> tuple[Verdict, ...]:
    """Mark the checks that depend on timing as not tested, if a live run fell too far behind its schedule.

    The events then happened at other times than the scenario says. Guarantees in `AT_ANY_TIMING` keep their verdict. A
    simulated run is never late.
    """
    if not lateness.is_too_much:
        return tuple(verdicts)
    # A hash lock trusts that nobody is very late.
    kept = AT_ANY_TIMING - {"one-title" for link in scenario.links if link.proof == "hash-lock"}
    at_any_timing = kept | {
        one.id for one in scenario.expect if isinstance(one.check, Always) and one.check.guarantee in kept
    }
    observed = observation_sentence(
        "run.late", late=lateness.worst_us, at=lateness.worst_at, allowed=lateness.allowed_us
    )
    return tuple(
        one
        if one.id in at_any_timing or one.finding is Finding.NOT_TESTED
        else replace(one, finding=Finding.NOT_TESTED, observed=observed, first_bad_at=None, offices=(), evidence=())
        for one in verdicts
    )
