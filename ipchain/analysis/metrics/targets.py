"""Finds the targets of a transaction, and judges each by what its best request has achieved.

A target is one right in one jurisdiction. A dealing is effective there if it binds third parties, and a filing if it
is pending or registered. A filing that claims priority must also have that priority: without it, nothing has passed
from one office to the other. A target stays effective when the right or the licence ends later. Only an
application that the office refuses, and an entry that turns out to be void or outranked, never had effect.

An assignment is meant for wherever its right was live when it was concluded. The classes or the share that a rival has
taken from it are a further target, which is ineffective.

Where the law, or its scope, leaves the effect open, the target is unknown. A request that never reached the ledger
keeps its targets, and they are ineffective.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from functools import cached_property
from typing import Final, Literal

from msgspec import Struct

from ipchain.analysis.metrics.achieved_effects import PHASE_BY_STATUS
from ipchain.analysis.metrics.law_at_end import LawAtEnd, is_effective
from ipchain.analysis.metrics.scope import may_miss_dealings
from ipchain.analysis.metrics.step_effects import list_offices_answering_later
from ipchain.analysis.metrics.transactions import Request
from ipchain.foundation.names import Micros, OfficeId, RightId
from ipchain.foundation.trace import EffectShown, EntryExecuted
from ipchain.rights.legal_effects.legal_effect import FLAWS, INTERNATIONAL_BUREAU, classify_standing
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase
from ipchain.rights.office_law.treaty_states import EPO
from ipchain.rights.prosecution.priority import find_missing_priority_fact
from ipchain.rights.records.family import is_validated
from ipchain.rights.records.parts import RegisterPart
from ipchain.scenario.completing.filings import PlannedFilings
from ipchain.scenario.sections.steps import Assign, Extend, License, Register, Step

TargetResult = Literal["effective", "ineffective", "unknown"]

UNKNOWN_DESTINATION: Final = OfficeId("")
"""The office of a generated extension that never reached the ledger: the trace does not name it."""

_EFFECTIVE_FROM_CONTRACT: Final = frozenset({"by-contract", "by-succession", "recorded-in-time"})


class Target(Struct, frozen=True, gc=False):
    """The result of a transaction for one right in one jurisdiction. `days` is set only if it is effective.

    `notice_days` is set if, besides, an entry gives later acquirers notice of the dealing after so many days.
    """

    office: OfficeId
    result: TargetResult
    days: int | None = None
    right: str = ""
    notice_days: int | None = None

    @property
    def days_to_effect_or_notice(self) -> int | None:
        """The days until the effect, or until notice if that is sooner. None if it is not effective."""
        return None if self.days is None else min(self.days, self.notice_days or self.days)


class Attempt(Struct, frozen=True, gc=False):
    """What one request has achieved at one office.

    `since` is the first day of effect. `contract_on` is the day of the contract, or else of the request.
    """

    request: Request
    office: OfficeId
    result: TargetResult
    contract_on: date | None = None
    since: date | None = None
    counts_from_contract: bool = False
    is_partly_lost: bool = False


def judge_targets(attempts: Sequence[Attempt]) -> tuple[Target, ...]:
    """Judge the targets of one transaction from the attempts of its requests."""
    attempts_by_target: defaultdict[tuple[str, OfficeId], list[Attempt]] = defaultdict(list)
    began_on = date.max
    for attempt in attempts:
        attempts_by_target[attempt.request.right, attempt.office].append(attempt)
        began_on = min(began_on, attempt.contract_on or began_on)

    targets = []
    for (right, office), own_attempts in attempts_by_target.items():
        days = [_count_days(attempt, began_on) for attempt in own_attempts if attempt.result == "effective"]
        if days:
            targets.append(Target(office, "effective", min(days), right))
            if any(attempt.is_partly_lost for attempt in own_attempts):
                targets.append(Target(office, "ineffective", None, right))
        elif any(attempt.result == "unknown" for attempt in own_attempts):
            targets.append(Target(office, "unknown", None, right))
        else:
            targets.append(Target(office, "ineffective", None, right))
    return tuple(targets)


def _count_days(attempt: Attempt, began_on: date) -> int:
    """Count the days to effect from the act's own `signed`, or else from the beginning of its transaction."""
    assert attempt.since is not None, attempt
    if attempt.counts_from_contract:
        return 0
    act = attempt.request.step.act if attempt.request.step else None
    signed_on = act.signed if isinstance(act, Assign | License) else None
    return max(0, (attempt.since - (signed_on or began_on)).days)


class RequestJudge:
    """Finds what each request of a run has achieved at each office at which it was meant to take effect."""

    def __init__(self, law: LawAtEnd) -> None:
        self._law = law

    def list_attempts(self, request: Request) -> list[Attempt]:
        """List the attempts of a filing, an assignment or a licence, at the offices that have a territory."""
        act = request.step.act if request.step else None
        if isinstance(act, Register):
            attempts = [self._judge_priority_filing(request)]
        else:
            effects = self._law.effects.get(request.id, ())
            attempts = [_read_effect(request, effect) for effect in effects]
            attempts += self._judge_offices_without_effect(request, {effect.office for effect in effects})
        attempts = [attempt for attempt in attempts if attempt.office != INTERNATIONAL_BUREAU]
        if request.verb in {"register", "extend"}:
            return list(map(self._apply_later_refusal, attempts))
        return [attempt for attempt in attempts if attempt.office != EPO or not self._is_validated(request.right)]

    def _is_validated(self, right_id: str) -> bool:
        registers = self._law.find_registers(right_id, EPO)
        return registers is not None and is_validated(right_id, registers.right)

    def _apply_later_refusal(self, attempt: Attempt) -> Attempt:
        """Make a pending filing ineffective if the office has refused it in the end."""
        request = attempt.request
        if attempt.result != "effective" or request.entry is None or request.at_us is None:
            return attempt
        filed_at = (request.at_us, request.entry.height, request.entry.index)
        if any(refused_at > filed_at for refused_at in self._refusal_times.get((request.right, attempt.office), ())):
            return Attempt(request, attempt.office, "ineffective", attempt.contract_on)
        return attempt

    @cached_property
    def _refusal_times(self) -> Mapping[tuple[str, OfficeId], Sequence[tuple[Micros, int, int]]]:
        """By right and office, the time, height and index of each refusal. A patent's state does not tell one."""
        first_times: dict[str, tuple[Micros, EntryExecuted]] = {}
        for _, records in self._law.ledger_events:
            for now, event in records:
                if type(event) is EntryExecuted and _refuses_application(event):
                    first_times.setdefault(event.entry, (now, event))

        refusal_times = defaultdict(list)
        for now, entry in first_times.values():
            refusal_times[entry.right, entry.register].append((now, entry.height, entry.index))
        return refusal_times

    def find_office_of_first_filing(self, request: Request) -> OfficeId | None:
        """Find the office of the filing whose priority the request claims. None if it claims none that is known."""
        act = request.step.act if request.step else None
        if not isinstance(act, Register) or not act.priority_of:
            return None
        family = act.priority_of.partition("/")[0]
        if family in self._imported_offices:
            return self._imported_offices[family][0]
        return next((filing.office for filing in self._filings.get(family, ()) if filing.verb == "register"), None)

    # ---- filings that claim priority ---------------------------------------------------------------

    def _judge_priority_filing(self, request: Request) -> Attempt:
        """Judge the filing as the questions `status` and `priority_date` do, but regardless of its later end."""
        law = self._law
        office = request.office
        if office == INTERNATIONAL_BUREAU or request.outcome in {"", "refused"}:
            return Attempt(request, office, "ineffective")
        if flaw := law.flaws.get(request.id):
            return Attempt(request, office, "ineffective" if FLAWS[flaw] == "no" else "unknown")

        registers = law.find_registers(request.right, office)
        right = registers.right(RightId(request.right)) if registers else None
        part = self._find_part_in_family(request.right, office)
        if registers is None or right is None or part is None or _was_declined(part):
            return Attempt(request, office, "ineffective")

        profile = law.profiles[office]
        filed_on = part.status_history[0].since
        limit = law.find_scope_limit(right.id, office)
        is_out_of_scope = limit is not None and part.is_live and not limit.begins_after(filed_on)
        is_priority_unknown = (
            not profile.knows(right.kind)
            or find_missing_priority_fact(right, part)
            or registers.find_curing_assignment(right.id, office, law.today)
        )
        if right.basis and right.basis.failure_reason and not is_priority_unknown:
            return Attempt(request, office, "ineffective")
        if is_out_of_scope or is_priority_unknown:
            return Attempt(request, office, "unknown")
        return Attempt(request, office, "effective", request.requested_on, filed_on)

    def _find_part_in_family(self, right_id: str, office: OfficeId) -> RegisterPart | None:
        """Find the right's part at this office, also if an assignment has since split it off."""
        right_ids = (right_id, *self._iter_divisions(right_id, office))
        return next(filter(None, (self._law.find_part(member, office) for member in right_ids)), None)

    # ---- offices for which the ledger gives no effect ----------------------------------------------

    def _judge_offices_without_effect(self, request: Request, judged_offices: set[OfficeId]) -> Iterator[Attempt]:
        late_offices = self._list_offices_answering_later(request)
        for office in dict.fromkeys((*late_offices, *self._list_intended_offices(request, judged_offices))):
            if office in judged_offices:
                continue
            if office in late_offices:
                yield Attempt(request, office, "unknown", request.requested_on)
            else:
                yield self._judge_from_register(request, office)

    def _judge_from_register(self, request: Request, office: OfficeId) -> Attempt:
        """Judge a request at an office that has no record of it."""
        law = self._law
        if request.step is None or request.entry is None:
            return Attempt(request, office, "ineffective", request.requested_on)
        right = law.find_right(request.right, office) if request.outcome != "refused" else None
        is_withheld = right is not None and may_miss_dealings(law.scenario, right, office)
        if is_withheld or law.find_scope_limit(request.right, office):
            return Attempt(request, office, "unknown", request.requested_on)

        # Before the edition 2027-01, an extension from another ledger leaves only the part that it opens.
        is_extension = request.verb == "extend" and request.outcome != "refused"
        part = self._find_part_in_family(request.right, office) if is_extension else None
        if part and not _was_declined(part):
            return Attempt(request, office, "effective", request.requested_on, part.status_history[0].since)
        return Attempt(request, office, "ineffective", request.requested_on)

    def _list_offices_answering_later(self, request: Request) -> Sequence[OfficeId]:
        act = request.step.act if request.step else None
        if not isinstance(act, Assign) or act.territory or request.outcome != "committed":
            return ()
        if request.right.partition("/")[0] not in self._rights_with_late_answers:
            return ()
        right = self._law.find_right(request.right, request.office)
        if right is None or request.entered_on is None:
            return ()
        return list_offices_answering_later(right, request.entered_on, self._law.today)

    def _list_intended_offices(self, request: Request, judged_offices: set[OfficeId]) -> Iterable[OfficeId]:
        """List the offices that count although no effect may be known for them. It may omit `judged_offices`."""
        step = request.step
        if step is None:
            return () if judged_offices else self._list_offices_of_load_request(request)
        if isinstance(step.act, Extend):
            return step.act.to

        assert isinstance(step.act, Assign | License), step
        if step.act.territory:
            regions = (self._law.profiles[office] for office in judged_offices)
            covered_states = judged_offices.union(*(region.member_states for region in regions))
            if covered_states.issuperset(step.act.territory):
                return ()
            return (office for office in self._planned_filings.split_territory(step) if office not in covered_states)
        if not judged_offices:
            return self._list_offices_of_right(request)
        return [*self._list_offices_on_other_ledgers(request, step), *self._list_offices_at_contract(request)]

    def _list_offices_of_load_request(self, request: Request) -> list[OfficeId]:
        """List the offices for a generated request without any effect. A generated licence is domestic."""
        if request.verb == "extend":
            return [UNKNOWN_DESTINATION]
        if request.verb != "assign" or request.entry:
            return []
        extensions = (filing for filing in self._filings.get(request.right, ()) if filing.position < request.position)
        effects = (effect for extension in extensions for effect in self._law.effects.get(extension.id, ()))
        return [request.office, *(effect.office for effect in effects if is_effective(effect))]

    def _list_offices_on_other_ledgers(self, request: Request, step: Step) -> list[OfficeId]:
        """List where an assigned right is live on other ledgers, which may not have heard of the assignment."""
        if not self._law.scenario.ledgers:
            return []
        own_ledger = next(ledger for ledger in self._law.scenario.ledgers if ledger.name == step.ledger)
        return [office for office in self._list_live_offices(request) if office not in own_ledger.offices]

    def _list_offices_of_right(self, request: Request) -> list[OfficeId]:
        """List where an assigned right is live, or would be if the earlier filings had reached the ledger."""
        offices = self._list_live_offices(request) + self._list_offices_at_contract(request)
        if self._law.find_right(request.right, request.office) is None:
            offices += self._imported_offices.get(request.right, ())
        for filing in self._filings.get(request.right, ()):
            if filing.entry is None and filing.position < request.position:
                offices += _list_filing_offices(filing)
        return offices

    def _list_live_offices(self, request: Request) -> list[OfficeId]:
        """List the offices at which the right was live at the request, or had been filed and was accepted later."""
        earlier_offices = set(self._imported_offices.get(request.right, ()))
        later_offices: set[OfficeId] = set()
        for filing in self._filings.get(request.right, ()):
            is_earlier = filing.position < request.position
            (earlier_offices if is_earlier else later_offices).update(_list_filing_offices(filing))

        day = request.entered_on or request.requested_on or self._law.today
        live_offices = []
        for office in self._law.profiles:
            part = self._law.find_part(request.right, office)
            if part and (part.is_live or part.was_live_on(day)) and office not in later_offices - earlier_offices:
                live_offices.append(office)
        return live_offices

    def _list_offices_at_contract(self, request: Request) -> list[OfficeId]:
        """List where a right was live on the day of a contract that was entered later, or never.

        Those parts may since have ended, or have been split off or replaced by a new filing.
        """
        law = self._law
        contract_on, _ = request.concluded_at
        if request.verb != "assign" or contract_on >= (request.entered_on or law.today):
            return []

        split_offices = {
            effect.office
            for sale in self._territorial_sales.get(request.right, ())
            if sale.entered_on and contract_on < sale.entered_on
            for effect in law.effects.get(sale.id, ())
        }
        offices = []
        for office in law.profiles:
            right_ids = [request.right]
            if office in split_offices:
                right_ids += self._iter_divisions(request.right, office)
            parts = [law.find_part(right_id, office) for right_id in right_ids]
            parts += law.list_replaced_parts(request.right, office)
            if any(part and part.was_live_on(contract_on) for part in parts):
                offices.append(office)
        return offices

    def _iter_divisions(self, right_id: str, office: OfficeId) -> Iterator[str]:
        """Yield the rights that were split off this one, directly or not."""
        number = 2
        while division := self._law.find_right(f"{right_id}/{number}", office):
            yield division.id
            yield from self._iter_divisions(division.id, office)
            number += 1

    @cached_property
    def _territorial_sales(self) -> Mapping[str, Sequence[Request]]:
        """The accepted assignments of each right for only some offices."""
        sales = defaultdict(list)
        for request in self._law.requests.values():
            act = request.step.act if request.step else None
            if isinstance(act, Assign) and act.territory and request.outcome == "committed":
                sales[request.right].append(request)
        return sales

    @cached_property
    def _planned_filings(self) -> PlannedFilings:
        return PlannedFilings(self._law.scenario)

    @cached_property
    def _filings(self) -> Mapping[str, Sequence[Request]]:
        """The filings and extensions of each right."""
        filings = defaultdict(list)
        for request in self._law.requests.values():
            if request.verb in {"register", "extend"}:
                filings[request.right].append(request)
        return filings

    @cached_property
    def _imported_offices(self) -> Mapping[str, Sequence[OfficeId]]:
        """The offices of each right that `holdings` imports and the scenario names, beginning with its own."""
        offices: dict[str, Sequence[OfficeId]] = {}
        for holdings in self._law.scenario.holdings:
            territories = {holding.right: holding.territory for holding in holdings.rights}
            offices |= {right: (holdings.office, *territories.get(right, ())) for right in holdings.named}
        return offices

    @cached_property
    def _rights_with_late_answers(self) -> frozenset[str]:
        """The rights with a designation that was not answered on its day. Asking this first saves a replay."""
        extensions = (request for request in self._law.requests.values() if request.step and request.verb == "extend")
        return frozenset(
            extension.right.partition("/")[0]
            for extension in extensions
            if any(effect.entered_on > effect.contract_on for effect in self._law.effects.get(extension.id, ()))
        )


def _list_filing_offices(filing: Request) -> Sequence[OfficeId]:
    act = filing.step.act if filing.step else None
    return act.to if isinstance(act, Extend) else (filing.office,)


def _was_declined(part: RegisterPart) -> bool:
    return PHASE[part.status_history[0].state] is Phase.ENDED


def _refuses_application(entry: EntryExecuted) -> bool:
    if entry.verb not in {"refuse", "decide"} or entry.outcome != "committed":
        return False
    was_pending = PHASE_BY_STATUS.get(entry.status_before) is Phase.PENDING
    return PHASE_BY_STATUS.get(entry.status_after) is Phase.ENDED and (entry.verb == "refuse" or was_pending)


def _read_effect(request: Request, effect: EffectShown) -> Attempt:
    contract_on = date.fromisoformat(effect.contract_on)
    began_on = min(contract_on, request.requested_on or contract_on)
    if is_effective(effect):
        since = date.fromisoformat(effect.entered_on if effect.verb == "extend" else effect.since)
        counts_from_contract = effect.reason in _EFFECTIVE_FROM_CONTRACT and since == contract_on
        is_partly_lost = effect.reason == "outranked-in-part"
        return Attempt(request, effect.office, "effective", began_on, since, counts_from_contract, is_partly_lost)

    standing = classify_standing(effect.has_effect, effect.reason)
    is_unknown = standing in {"unknown", "contested"}
    return Attempt(request, effect.office, "unknown" if is_unknown else "ineffective", began_on)
