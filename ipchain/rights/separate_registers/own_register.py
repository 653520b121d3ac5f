"""Judges an entry by its office's own register, under `registers: separate` or `cross-checked`.

Each register has its own title (`Right.other_titles`), and the ordinary rules get the right with that one. An entry
changes no other register's title. The exceptions are its *followers*, as long as they show the same owners:

- WIPO keeps the title of the designations (Madrid Protocol Art. 9; Hague Geneva Act Art. 16);
- an office with `ledger.counts_as_recordal` follows the assignments that others enter;
- under `cross-checked`, every register follows the correction of an owner.

Under `cross-checked`, an office also refuses a grantor whose assignment another has entered, and a dealing that the
other registers concerned forbid, as by a freezing order.

A ledger for each office would not do, because Madrid, priority and every report need the registers together. Nor would
splitting the right by country, because a contract that an office never receives still counts in its law.

Not here: the legal effect (`own_reading`), and which divisions an act concerns (`own_scope`, `own_divisions`).
"""

from collections.abc import Iterable, Sequence
from fractions import Fraction
from functools import partial
from itertools import takewhile
from typing import Any, Final, cast

from msgspec.structs import replace

from ipchain.foundation.names import Digest, OfficeId, RightId
from ipchain.identity.confidential import DepositFingerprint
from ipchain.rights.actions import (
    OWNER_FIELD,
    Action,
    Answer,
    Assign,
    Challenge,
    Correct,
    Decide,
    Extend,
    Import,
    License,
    Pay,
    Pledge,
    Record,
    Surrender,
)
from ipchain.rights.corrections.owner_correction import find_corrected_contract
from ipchain.rights.dealings.across_divisions import (
    is_about_owner,
    judge_act_about_owner,
    judge_grant_slices,
    limit_to_running_scope,
    list_divided_family,
)
from ipchain.rights.dealings.competent_register import build_part_at_wipo, check_change_of_holder
from ipchain.rights.dealings.contract_matching import (
    ContractRequest,
    find_refiled_sale,
    identify_contract,
    list_premature_contracts,
    read_request,
)
from ipchain.rights.dealings.contracts import add_recordal, has_other_day, has_other_terms, judge_contract
from ipchain.rights.dealings.dealing import award_title, check_recordal_of_owner
from ipchain.rights.dealings.divisions import get_grantor
from ipchain.rights.dealings.interests import OwnersAct
from ipchain.rights.dealings.resolved_scope import cut_by_classes, resolve_surrender
from ipchain.rights.dealings.slices import judge_slices
from ipchain.rights.judge import add_to_history, apply_rule, apply_to_family, judge, judge_if_resolved
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_effects.shared_recordal import counts_as_recordal, is_register_open
from ipchain.rights.legal_effects.title_awards import find_upheld_claim
from ipchain.rights.life_cycles.lifecycle import Event
from ipchain.rights.linked_ledgers.crossing import build_title
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.reasons import ALREADY_RECORDED
from ipchain.rights.office_law.treaty_states import EPO, VALIDATION
from ipchain.rights.prosecution.validation import list_sales_since_grant
from ipchain.rights.records.contract_terms import ContractAct, Recordal
from ipchain.rights.records.dealing_keys import DealingKey
from ipchain.rights.records.family import find_encumbered_classes, is_within, list_family, walk_family
from ipchain.rights.records.holdings import (
    Holding,
    collect_classes,
    collect_offices,
    collect_owners,
    limit_holdings,
    list_holdings,
    list_kept_holdings,
)
from ipchain.rights.records.licences import goods_overlap
from ipchain.rights.records.recorded_act import RecordedAct, Transfer
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import (
    AcceptedWithoutRight,
    Entered,
    JudgedRequest,
    Refused,
    RegisterQueries,
    RuleContext,
    Ruling,
)
from ipchain.rights.records.title import Title
from ipchain.rights.separate_registers.joined_divisions import can_join, join_division, rename_basic_right
from ipchain.rights.separate_registers.own_divisions import (
    Dealing,
    awaits_division,
    find_own_division,
    limit_to_own_scope,
    state_scope,
)
from ipchain.rights.separate_registers.own_reading import OwnReading, read_own_register
from ipchain.rights.separate_registers.own_scope import (
    check_other_registers,
    cut_own_sale,
    find_awarded_right,
    find_territory,
    keep_as_written,
    lacks_territory_abroad,
    lacks_title_here,
    list_holdings_on_ledger,
    resolve_own_scope,
    state_classes,
)
from ipchain.rights.separate_registers.unrecorded_changes import (
    apply_changes,
    correct_assignee,
    find_sold_territory,
    get_changed_goods,
    list_divisions_made_by,
    list_recorded_contracts,
    list_unrecorded_changes,
    map_corrected_assignees,
    settles_title,
)

_OUTSIDE_CHAIN_OF_TITLE: Final = frozenset(("not-owner", "no-part-here", "goods-outside-right", "office-not-concerned"))
"""The refusals of a change whose seller does not have in this register what it sold. A `record` passes over it."""


class _LocalLedger:
    """The registers as one office's rules see them: every right has that office's title.

    `written` are the rights that the entry has changed so far, with all their titles.
    """

    def __init__(self, case: RuleContext) -> None:
        self._case = case
        self._ledger = case.ledger
        self._office = case.office
        self.written: dict[RightId, Right] = {}

    def find_stored(self, name: RightId) -> Right | None:
        """Find a right with the titles of all registers."""
        return self.written.get(name) or self._ledger.right(name)

    def right(self, name: RightId) -> Right | None:
        """Find a right with this office's title."""
        right = self.find_stored(name)
        return right and right.seen_from(self._office)

    def list_identical_marks(self, right: Right, office: OfficeId) -> Iterable[Right]:
        """List the identical marks, with that office's titles."""
        # An earlier change in the same `record` may have given a mark a new owner.
        marks = (self.written.get(mark.id, mark) for mark in self._ledger.list_identical_marks(right, office))
        return [mark.seen_from(office) for mark in marks if not self._has_lost_classes(mark, right, office)]

    def _has_lost_classes(self, mark: Right, right: Right, office: OfficeId) -> bool:
        """Return whether this entry has split off a mark all the classes that it had in common with a right."""
        if mark.id not in self.written or not self._case.law.has(clauses.RESOLVED_SCOPE):
            return False
        return not limit_holdings(list_holdings((mark,), self._case.today), (office,), right.nice_classes)

    def list_same_owner_filings(self, right: Right) -> Sequence[Right]:
        """List the rights with the same words and, by this office's titles, an owner in common."""
        filings = (filing.seen_from(self._office) for filing in self._ledger.list_same_owner_filings(right))
        return [filing for filing in filings if any(right.title.share_of(token.owner) for token in filing.title.tokens)]

    def __getattr__(self, name: str) -> Any:
        return getattr(self._ledger, name)


def judge_in_own_register(
    act: Action, case: RuleContext, fingerprint: DepositFingerprint | None
) -> tuple[Action, Ruling | AcceptedWithoutRight]:
    """Return the action on the division that it concerns, and the ruling on it."""
    if isinstance(act, Import):
        return act, judge(act, case, fingerprint)

    ledger = _LocalLedger(case)
    looks_abroad = case.law.profile.registers == "cross-checked"
    case = replace(
        case,
        ledger=cast("RegisterQueries", ledger),
        kept_offices=frozenset((case.office,)),
        looks_abroad=looks_abroad,
        find_stored=ledger.find_stored,
    )
    entry = _Entry(case, ledger, act.right)
    if resolved := judge_if_resolved(act, case, fingerprint, entry.judge_across_divisions):
        return act, resolved if isinstance(resolved, Refused) else entry.restore_titles(resolved)
    routed_act = replace(act, right=find_own_division(act, case))
    ruling = judge(routed_act, case, fingerprint, entry.judge)
    if isinstance(ruling, AcceptedWithoutRight):
        return routed_act, ruling
    if ledger.right(RightId(f"{act.right}/2")) is not None:
        ruling = apply_to_family(ruling, limit_to_own_scope(routed_act, case), act.right, case)
        if isinstance(ruling, Refused) and ruling.reason == "territory-outside-right" and lacks_title_here(act, case):
            ruling = replace(ruling, reason="not-owner")  # as in an undivided right, so that the licence competes
    return routed_act, ruling if isinstance(ruling, Refused) else entry.restore_titles(ruling)


class _Entry:
    """One entry while it is judged. `named_right` is the right that its request names."""

    def __init__(self, case: RuleContext, ledger: _LocalLedger, named_right: RightId) -> None:
        self._case = case
        self._ledger = ledger
        self._named_right = named_right
        self._transfers: list[Transfer] = []
        self._dealings: Sequence[RecordedAct] | None = None
        self._earlier_changes: Sequence[RecordedAct] | None = None

    def judge(self, act: Action, case: RuleContext, right: Right) -> Ruling:
        """Judge an action on an existing right."""
        case = replace(case, kept_offices=self._find_kept_offices(act, right))
        if isinstance(act, Assign):
            ruling = self._judge_assignment(act, case, right)
        elif isinstance(act, ContractAct):
            ruling = self._judge_grant(act, case, right)
        elif isinstance(act, Record) and not act.is_change_of_name:
            ruling = self._record_changes(act, case, right)
        elif isinstance(act, Correct) and act.field == OWNER_FIELD:
            ruling = self._correct_owner(act, case, right)
        else:
            ruling = apply_rule(act, case, right)

        if isinstance(ruling, Entered) and isinstance(act, Extend):
            self._copy_title(act, ruling.right)
        if isinstance(ruling, Entered) and isinstance(act, Decide) and find_upheld_claim(ruling.right, case.at.entry):
            ruling = self._change_title(ruling, case, case.at.entry, "")

        judged_as = ruling.judged_as or JudgedRequest(act, "")
        if isinstance(judged_as.action, Dealing):
            scoped_action = state_scope(judged_as.action, self._named_right, case)
            judged_as = replace(judged_as, action=scoped_action)
        transfers = tuple(self._transfers) if isinstance(ruling, Entered) else ()
        return replace(ruling, judged_as=replace(judged_as, transfers=transfers))

    def restore_titles(self, ruling: Entered) -> Entered:
        """Give the rights of a ruling the titles of all their registers, in place of this office's alone."""
        division = ruling.divided_right and self._with_stored_titles(ruling.divided_right)
        return replace(
            ruling,
            right=self._with_stored_titles(ruling.right),
            divided_right=division,
            released_rights=tuple(map(self._with_stored_titles, ruling.released_rights)),
        )

    def _with_stored_titles(self, right: Right) -> Right:
        stored_right = self._ledger.find_stored(right.id)
        if stored_right is None:
            return right
        return replace(right, title=stored_right.title, other_titles=stored_right.other_titles)

    def _list_dealings(self) -> Sequence[RecordedAct]:
        if self._dealings is None:
            self._dealings = self._case.ledger.list_family_dealings(self._named_right)
        return self._dealings

    # ---- whose title changes ---------------------------------------------------------------------

    def _find_kept_offices(self, act: Action, right: Right) -> frozenset[OfficeId]:
        """Find this office and its followers."""
        stored_right = self._ledger.find_stored(right.id)
        assert stored_right is not None, right.id
        owners = set(right.title.list_owners())
        followers = (
            office
            for office in right.list_registers()
            if self._follows(office, act, right) and set(stored_right.get_title_at(office).list_owners()) == owners
        )
        return frozenset((self._case.office, *followers))

    def _follows(self, office: OfficeId, act: Action, right: Right) -> bool:
        case = self._case
        if case.office == INTERNATIONAL_BUREAU and not right.is_national_at(office):
            return True
        if isinstance(act, Correct):
            return case.looks_abroad
        if not isinstance(act, Assign) or office not in case.laws:
            return False
        profile = case.laws[office].profile
        return counts_as_recordal(act, case.office, right, profile) and is_register_open(
            act, case.today, right, profile
        )

    def _copy_title(self, act: Extend, right: Right) -> None:
        """Give each new filing the owners of this register. A subsequent designation gets WIPO's holder."""
        previous = self._ledger.find_stored(right.id)
        assert previous is not None, right.id
        known_registers = previous.list_registers()
        titles = {office: previous.get_title_at(office) for office in known_registers}
        holder_title = titles.setdefault(INTERNATIONAL_BUREAU, right.title)
        for office in act.to:
            is_designation = office == INTERNATIONAL_BUREAU or not right.is_national_at(office)
            titles[office] = holder_title if is_designation else right.title
            if right.find_route_to(office) == VALIDATION:
                titles[office] = self._find_title_at_grant(right)
        self._ledger.written[right.id] = right.with_titles(titles)

    def _find_title_at_grant(self, right: Right) -> Title:
        """Find the EPO's title on the day of the European grant, from which a validated part dates."""
        sales = {sale.entry for sale in list_sales_since_grant(right, self._case)}
        transfers = (transfer for act in self._list_dealings() for transfer in act.transfers)
        former_owners = (
            transfer.owners for transfer in transfers if transfer.source in sales and EPO in transfer.offices
        )
        return build_title(next(former_owners, ())) or right.title

    def _change_title(self, ruling: Entered, case: RuleContext, source: Digest, contract_key: str) -> Entered:
        """Store a ruling's new title for the kept offices alone. What it split off joins the contract's division."""
        right = ruling.right
        previous = self._ledger.find_stored(right.id)
        assert previous is not None, right.id
        titles = {office: previous.get_title_at(office) for office in previous.list_registers()}
        owners = previous.get_title_at(case.office).list_owners()
        split = ruling.divided_right
        offices = tuple(filter(case.keeps, (split or right).list_registers()))
        if split is None:
            self._transfers.append(Transfer(source, right.id, offices, owners))
            self._ledger.written[right.id] = right.with_titles(titles | dict.fromkeys(offices, right.title))
            return ruling

        division = split
        division_titles = dict(titles)
        for name in list_divisions_made_by(contract_key, self._list_dealings()):
            earlier_division = self._ledger.find_stored(name)
            if earlier_division is not None and can_join(earlier_division, split):
                division = join_division(earlier_division, split, offices)
                registers = earlier_division.list_registers()
                division_titles |= {office: earlier_division.get_title_at(office) for office in registers}
                right = rename_basic_right(right, split.id, name)
                break

        moved_offices = tuple(office for office in offices if office not in right.list_registers())
        self._transfers.append(Transfer(source, right.id, offices, owners, division.id, moved_offices))
        self._ledger.written[right.id] = right.with_titles(titles)
        self._ledger.written[division.id] = division.with_titles(division_titles | dict.fromkeys(offices, split.title))
        return replace(ruling, right=right, divided_right=division)

    # ---- contracts -------------------------------------------------------------------------------

    def _judge_assignment(self, act: Assign, case: RuleContext, right: Right) -> Ruling:
        """Pass the title in this register, unless it has the contract already."""
        request = read_request(act, case, right)
        contract = self._find_requested_contract(request) or identify_contract(request)
        judged_as = JudgedRequest(act, contract)
        recordals = request.list_recordals(contract)
        if refusal := self._check_known_sale(request, contract, recordals):
            return refusal

        # The other registers had their say when the contract was first entered.
        ruling = self._apply_dealing(
            act, replace(case, looks_abroad=case.looks_abroad and not recordals), right, contract
        )
        if isinstance(ruling, Entered):
            ruling = self._change_title(
                add_recordal(ruling, request, contract, recordals), case, case.at.entry, contract
            )
        return replace(ruling, judged_as=judged_as)

    def _check_known_sale(
        self, request: ContractRequest, contract: str, recordals: Sequence[Recordal]
    ) -> Refused | None:
        """Refuse an assignment that misstates a recorded contract, or that this register has already."""
        if not recordals:
            return None
        case = request.case
        if case.identity.contract and (request.terms != recordals[0].terms or has_other_day(request, recordals)):
            return Refused("contract-differs")
        if contract in list_recorded_contracts(self._list_dealings(), case.office):
            return Refused(ALREADY_RECORDED, judged_as=JudgedRequest(request.act, contract))
        return None

    def _find_requested_contract(self, request: ContractRequest) -> str:
        """Find an unnamed assignment's contract among the earlier requests, accepted or not. Empty if none.

        A copy belongs to its original. An undated request is for the oldest equal assignment that this register lacks.
        """
        case = request.case
        sale = request.act
        assert isinstance(sale, Assign), sale
        first_reference = case.identity.first_reference
        if case.identity.contract:
            return ""
        requests = [act for act in self._list_dealings() if isinstance(act.action, Assign) and act.contract]
        for act in requests if first_reference else ():
            if act.first_reference == first_reference and _has_same_terms(act.action, sale, ignores_goods=True):
                return act.contract
        scoped_sale = state_scope(sale, self._named_right, case)
        if request.signed_on:
            return find_refiled_sale(request, replace(scoped_sale, territory=sale.territory))

        closed_contracts = list_recorded_contracts(self._list_dealings(), case.office)
        closed_contracts.update(list_premature_contracts(requests, sale.assignor))
        if first_reference:  # this office gets a copy of each earlier contract, if the others do
            closed_contracts.update(act.contract for act in requests if act.register == case.office)
        assignees = map_corrected_assignees(self._list_dealings())
        for act in _sort_entered_first(requests, case):
            if act.spans_divisions and act.refusal == ALREADY_RECORDED:
                continue  # a repeat has no resolved scope, so it would pass for a sale of all classes
            is_entered_here = act.register == case.office and not act.refusal
            is_open = not is_entered_here and act.contract not in closed_contracts
            corrected_act = correct_assignee(act, assignees)
            is_equal = any(_has_same_terms(version.action, scoped_sale) for version in (act, corrected_act))
            if is_open and is_equal and case.office in dict(act.coverage):
                return act.contract
        return ""

    def _judge_grant(self, act: ContractAct, case: RuleContext, right: Right) -> Ruling:
        """Judge a licence, a pledge or a payment, which take effect once as under one title."""
        if isinstance(act, Pay):
            return judge_contract(act, case, right, apply_rule)
        contract = identify_contract(read_request(act, case, right)) if case.looks_abroad else ""
        return judge_contract(act, case, right, partial(self._apply_dealing, contract=contract))

    def _apply_dealing(self, act: Action, case: RuleContext, right: Right, contract: str) -> Ruling:
        """Apply the ordinary rule to a dealing, for no more than the division that its request names."""
        assert isinstance(act, Dealing), act
        if not f"{right.id}/".startswith(f"{self._named_right}/"):
            act = state_scope(act, self._named_right, case)
        if self._case.looks_abroad:
            right = replace(right, title=self._cross_check(act, right, contract))
        return apply_rule(act, case, right)

    def _cross_check(self, act: Dealing, right: Right, contract: str) -> Title:
        """Return the title by which to judge a dealing: this register's, unless the grantor has assigned it elsewhere.

        Only assignments count that were entered before this contract was, anywhere. A decision can undo them.
        """
        if not _may_grant(act, right.title):
            return right.title

        changes = [
            change for change in self._list_earlier_changes(contract) if _overlaps(change, act, right, self._case)
        ]
        after_sales = apply_changes(right.title, (change for change in changes if not change.is_award))
        is_barred = not _may_grant(act, after_sales) and not _may_grant(act, apply_changes(right.title, changes))
        return after_sales if is_barred else right.title

    def _list_earlier_changes(self, contract: str) -> Sequence[RecordedAct]:
        """List the changes that this register lacks, and that were entered before this entry's contract."""
        if self._earlier_changes is None:
            # Licences change no owner. They matter only for the places of their contracts in the ledger.
            select = partial(self._case.ledger.select_family_dealings, self._named_right)
            keys: list[DealingKey] = [("is-about-licence", False), ("contract", contract)]
            keys += [("contract", act.contract) for act in select(keys) if act.contract]
            dealings = select(keys)
            earlier_dealings = takewhile(lambda act: act.contract != contract or act.refusal, dealings)
            entries = {dealing.entry for dealing in earlier_dealings}
            changes = list_unrecorded_changes(dealings, self._case.office)
            self._earlier_changes = [change for change in changes if change.entry in entries]
        return self._earlier_changes

    # ---- several divisions -----------------------------------------------------------------------

    def judge_across_divisions(self, act: Action, case: RuleContext) -> Ruling | None:
        """Judge a disposal on every division that has some of its scope here. None if that cannot be resolved."""
        if is_about_owner(act):
            return judge_act_about_owner(act, case, apply_rule)
        if not isinstance(act, OwnersAct) or not (family := list_divided_family(act.right, case)):
            return None
        named_right = family[0]
        whole_family = list_family(named_right, case.ledger.right)
        offices: tuple[OfficeId, ...] = ()
        if awaits_division(named_right, whole_family, case):
            family = whole_family
            offices = find_sold_territory(named_right.id, self._list_dealings())
        family_holdings = list_holdings(family, case.today)
        holdings = limit_holdings(family_holdings, offices, named_right.nice_classes)
        if isinstance(act, Surrender):
            scope = resolve_surrender(act, holdings, find_own_division(act, case), case)
            return judge_slices(cut_by_classes(act, scope, case), case, family, self._apply_slice)

        scope = resolve_own_scope(act, holdings, case)
        request = read_request(act, case, family[0])
        written_act = state_classes(act, scope, named_right, whole_family[0]) if scope else act
        if isinstance(written_act, Assign):
            return self._sell_across_divisions(written_act, request, family, scope)
        unsold_offices = collect_offices(list_kept_holdings(family_holdings, case.office)).difference(offices)
        outside_offices = unsold_offices if offices else set()
        return self._grant_across_divisions(written_act, request, scope, outside_offices) if scope else None

    def _sell_across_divisions(
        self, act: Assign, request: ContractRequest, family: Sequence[Right], scope: Sequence[Holding]
    ) -> Ruling | None:
        case = self._case
        contract = self._find_requested_contract(request) or identify_contract(request)
        recordals = request.list_recordals(contract)
        if refusal := self._check_known_sale(request, contract, recordals):
            return refusal
        if not scope:
            return None

        holdings = self._list_holdings_on_ledger()
        if not act.territory:
            act = replace(act, territory=find_territory(act, contract, scope, holdings, case))
        slices = cut_own_sale(act, scope, case)
        # The other registers had their say when the contract was first entered.
        case = replace(case, looks_abroad=case.looks_abroad and not recordals)

        def sell(action: Action, slice_case: RuleContext, right: Right) -> Ruling:
            ruling = self._apply_slice(action, slice_case, right, contract)
            if isinstance(ruling, Refused):
                return ruling
            ruling = add_recordal(ruling, replace(request, case=slice_case, right=right), contract, recordals)
            return self._change_title(ruling, self._keep_followers(action, slice_case, right), case.at.entry, contract)

        refusal = check_other_registers(act, holdings, case, checks_consent=True) if case.looks_abroad else None
        sorted_slices = self._sort_slices(slices, contract)
        ruling = refusal or judge_slices(sorted_slices, case, family, sell, parties=collect_owners(holdings))
        return ruling and keep_as_written(ruling, replace(act, right=slices[0].right), contract, self._transfers)

    def _sort_slices(self, slices: Sequence[Assign], contract: str) -> list[Assign]:
        """Put the contract's own divisions first. A part that joins one gives this register the buyer there."""
        divisions = set(list_divisions_made_by(contract, self._list_dealings()))
        return sorted(slices, key=lambda sale: sale.right not in divisions)

    def _grant_across_divisions(
        self, act: License | Pledge, request: ContractRequest, scope: Sequence[Holding], outside_offices: set[OfficeId]
    ) -> Ruling | None:
        """`outside_offices` are this register's that lie outside a named division which it has yet to split off."""
        case = self._case
        contract = identify_contract(request)
        recordals = request.list_recordals(contract)
        if recordals and has_other_terms(request, recordals):
            return Refused("contract-differs")

        refusal = None
        holdings = self._list_holdings_on_ledger() if case.looks_abroad else []
        is_repeated = any(recordal.office == case.office for recordal in recordals)
        if isinstance(act, License) and case.looks_abroad and not is_repeated:
            stored_family = list(walk_family(request.family[0].id, self._ledger.find_stored))
            if not recordals and lacks_territory_abroad(act, holdings, stored_family, case):
                refusal = Refused("territory-outside-right")
            refusal = refusal or check_other_registers(act, holdings, case, checks_consent=not recordals)

        assert isinstance(request.act, License | Pledge), request
        apply_slice = partial(self._apply_slice, contract=contract)
        running_scope, rule = limit_to_running_scope(scope, request, recordals, apply_slice)
        if collect_classes(running_scope) != collect_classes(scope):
            act = replace(act, part_of=tuple(sorted(collect_classes(running_scope))))
        own_act = request.act
        if isinstance(own_act, License) and collect_offices(scope).intersection(own_act.territory):
            own_territory = tuple(code for code in own_act.territory if code not in outside_offices)
            own_act = replace(own_act, territory=own_territory)
        slices = cut_by_classes(own_act, running_scope, case)
        ruling = refusal or judge_grant_slices(slices, request, contract, rule, parties=collect_owners(holdings))
        return ruling and keep_as_written(ruling, replace(act, right=slices[0].right), contract, self._transfers)

    def _list_holdings_on_ledger(self) -> list[Holding]:
        named_right = self._ledger.find_stored(self._named_right)
        assert named_right is not None, self._named_right
        return list_holdings_on_ledger(named_right, self._ledger.find_stored, self._list_dealings(), self._case.today)

    def _keep_followers(self, act: Action, case: RuleContext, right: Right) -> RuleContext:
        return replace(case, kept_offices=self._find_kept_offices(act, right))

    def _apply_slice(self, act: Action, case: RuleContext, right: Right, contract: str = "") -> Ruling:
        case = self._keep_followers(act, case, right)
        if self._case.looks_abroad and isinstance(act, Dealing):
            right = replace(right, title=self._cross_check(act, right, contract))
        return apply_rule(act, case, right)

    def _record_across_divisions(self, change: RecordedAct) -> Ruling | None:
        """Judge another office's sale on every division that has some of its scope here."""
        sale = change.action
        right = self._ledger.right(sale.right)
        if not isinstance(sale, Assign) or not change.spans_divisions or right is None:
            return None
        family = list_family(right, self._ledger.right)
        if len(family) == 1:
            return None
        case = replace(self._case, looks_abroad=False)

        def sell(action: Action, slice_case: RuleContext, right: Right) -> Ruling:
            slice_case = self._keep_followers(Record(right.id), slice_case, right)
            ruling = apply_rule(action, slice_case, right)
            if isinstance(ruling, Refused):
                return ruling
            return self._change_title(ruling, slice_case, change.entry, change.contract_key)

        written_rights = dict(self._ledger.written)
        transfer_count = len(self._transfers)
        scope = resolve_own_scope(sale, list_holdings(family, case.today), case)
        slices = self._sort_slices(cut_own_sale(replace(sale, ordered=False), scope, case), change.contract_key)
        ruling = judge_slices(slices, case, family, sell)
        if isinstance(ruling, Refused):  # the `record` goes on with the next change
            self._ledger.written = written_rights
            del self._transfers[transfer_count:]
        return ruling

    # ---- `record` and corrections ----------------------------------------------------------------

    def _record_changes(self, act: Record, case: RuleContext, right: Right) -> Ruling:
        """Enter the changes of owner from other registers that continue this register's chain of title."""
        part = right.find_part(case.office, case.today) or build_part_at_wipo(act, case, right)
        if part is None:
            return Refused("no-part-here")
        if not part.allows(Event.ASSIGN):
            return Refused("life-cycle")
        if refusal := check_recordal_of_owner(case, right, part):
            return refusal

        for change in list_unrecorded_changes(self._list_dealings(), case.office):
            ruling = self._record_across_divisions(change) or self._record_change(change)
            if isinstance(ruling, Refused) and ruling.reason not in _OUTSIDE_CHAIN_OF_TITLE:
                refusal = refusal or ruling
        if not self._transfers:
            return refusal or Refused(ALREADY_RECORDED if case.identity.first_reference else "nothing-to-record")

        written_rights = {right.id: right.with_history_entry(case.at)} | self._ledger.written
        named_right, *other_rights = (
            replace(written, history=tuple(dict.fromkeys((*written.history, case.at))))
            for written in written_rights.values()
        )
        return Entered(named_right, released_rights=tuple(other_rights))

    def _record_change(self, change: RecordedAct) -> Ruling:
        """Judge one change as if it had been requested here. A foreign court's order is an ordinary assignment."""
        action = change.action
        assert isinstance(action, Assign | Challenge), change
        action = replace(action, right=find_own_division(action, self._case))
        right = self._ledger.right(action.right)
        assert right is not None, change
        if change.is_award and change.spans_divisions:
            right = find_awarded_right(change, right, self._case)
            if right is None:
                return Refused("office-not-concerned")
        kept_offices = self._find_kept_offices(Record(right.id), right)
        case = replace(self._case, kept_offices=kept_offices, looks_abroad=False)

        if isinstance(action, Assign):
            ruling = apply_rule(replace(action, ordered=False), case, right)
            if isinstance(ruling, Refused) and _has_lost_scope(action, right, case):
                return Refused("goods-outside-right")  # an end or a freeze of the seller's rest does not concern it
        elif part := right.find_part(case.office, case.today) or build_part_at_wipo(Record(right.id), case, right):
            ruling = add_to_history(award_title(action.by, action.part_of, case, right, part), case)
        else:
            ruling = Refused("no-part-here")
        return (
            ruling
            if isinstance(ruling, Refused)
            else self._change_title(ruling, case, change.entry, change.contract_key)
        )

    def _correct_owner(self, act: Correct, case: RuleContext, right: Right) -> Ruling:
        """Correct an owner by the entries of this register. The request may name another office's entry of the sale."""
        reading = read_own_register(self._list_dealings(), right.id, self._ledger.find_stored, case.law.profile)
        local_name = reading.find_local_name(right.id)
        if local_name is None or case.office not in right.list_registers():
            return Refused("no-part-here")
        act = replace(act, entry=reading.local_entries.get(act.entry, act.entry))
        entered_acts = _list_own_entries(reading.acts, local_name, case)
        if case.law.has(clauses.RESOLVED_SCOPE):  # a request for another register's division has that one's owners
            entered_acts = [entry for entry in entered_acts if entry.refusal != "no-part-here"]
        if case.law.has(clauses.CORRECTION_OF_NEW_FILING):
            reading = _drop_former_awards(reading, entered_acts)
        local_case = replace(case, ledger=case.ledger.copy_with(reading.rights, entered_acts))
        ruling = apply_rule(replace(act, right=local_name), local_case, reading.rights[local_name])
        if isinstance(ruling, Refused):
            is_misread = ruling.reason == "title-settled" and not any(map(_is_decision, self._list_dealings()))
            if not (is_misread and case.law.has(clauses.CORRECTION_BY_CONTRACT)):
                return ruling
            # Without a decision, only corrections that this register has followed can have broken its chain.
            is_entered = not act.in_place_of or act.in_place_of in _list_entered_owners(right, self._list_dealings())
            return Refused("entry-of-another-office" if is_entered else "owner-not-entered")

        if refusal := check_change_of_holder(case, right, (case.office,)):
            return refusal

        correction = ruling.right.corrections[-1]
        corrected_right = replace(right, title=ruling.right.title, corrections=(*right.corrections, correction))
        ruling = self._change_title(Entered(corrected_right.with_history_entry(case.at)), case, case.at.entry, "")
        if case.law.has(clauses.CORRECTION_BY_CONTRACT):
            contract = find_corrected_contract(act, local_case, reading.rights[local_name])
        else:
            contract = _find_named_contract(correction.entry, act, entered_acts)
        # The registers that lack the sale know it by its first entry at any office.
        entries = (sale.entry for sale in self._list_dealings() if sale.contract_key == contract and not sale.refusal)
        first_entry = next(entries, correction.entry)
        return replace(ruling, judged_as=JudgedRequest(replace(act, entry=first_entry.hex()), ""))


def _find_named_contract(entry: Digest, correction: Correct, own_acts: Sequence[RecordedAct]) -> str:
    """Find the corrected contract as editions up to 2027-05 do: the entry's last sale to the named party."""
    sales = [act for act in own_acts if act.entry == entry and isinstance(act.action, Assign)]
    named_sales = [sale for sale in sales if getattr(sale.action, "assignee", "") == correction.in_place_of]
    return (named_sales or sales)[-1].contract_key if sales else ""


def _sort_entered_first(requests: Sequence[RecordedAct], case: RuleContext) -> list[RecordedAct]:
    """Sort requests so that entered contracts come first. Before 2027-06, their refused requests did not."""
    entered_first = sorted(requests, key=lambda act: bool(act.refusal))
    if not case.law.has(clauses.ENTERED_SALE_FIRST):
        return entered_first
    places: dict[str, int] = {}
    for act in entered_first:
        places.setdefault(act.contract, len(places))
    return sorted(requests, key=lambda act: places[act.contract])


def _list_own_entries(acts: Sequence[RecordedAct], name: RightId, case: RuleContext) -> list[RecordedAct]:
    """List the dealings of a reading that this register has judged since it got the right, with its owners then."""
    entries: list[RecordedAct] = []
    for act in acts:
        if isinstance(act.action, Extend) and not act.refusal and settles_title(act, case.office):
            if not case.law.has(clauses.RESOLVED_SCOPE) or _is_filed_anew(name, act.action.right, entries):
                entries.clear()
        elif act.owners and not act.pending_on and not isinstance(act.action, Extend | Answer):
            entries.append(act)
    return entries


def _drop_former_awards(reading: OwnReading, own_entries: Sequence[RecordedAct]) -> OwnReading:
    """Drop the decisions on the title that precede `own_entries`: they concern a part that a new filing replaced."""
    awards = {act.entry for act in reading.acts if act.is_award and act.owners and not act.pending_on}
    former_awards = awards.difference(act.entry for act in own_entries)
    rights = {}
    for name, right in reading.rights.items():
        challenges = (challenge for challenge in right.items.challenges if challenge.decision not in former_awards)
        rights[name] = right.with_items(challenges=tuple(challenges))
    return replace(reading, rights=rights)


def _is_filed_anew(name: RightId, extended_right: RightId, earlier_acts: Sequence[RecordedAct]) -> bool:
    """Return whether the extension of one right opens this one too: it is that right, or is split off it only later."""
    divisions = (act.divided_right for act in earlier_acts if act.divided_right)
    was_split_off = any(is_within(name, division) and not is_within(extended_right, division) for division in divisions)
    return is_within(name, extended_right) and not was_split_off


def _list_entered_owners(right: Right, acts: Sequence[RecordedAct]) -> set[str]:
    """List the parties that any register has entered as an owner."""
    owners: set[str] = {token.owner for token in right.title.tokens}
    for act in acts:
        owners.update(party for party, _, _ in act.owners)
        if isinstance(act.action, Assign) and not act.refusal:
            owners.add(act.action.assignee)
        elif isinstance(act.action, Correct) and not act.refusal:
            owners.add(act.action.value)
    return owners


def _is_decision(act: RecordedAct) -> bool:
    return act.is_award or (isinstance(act.action, Assign) and act.action.ordered and not act.refusal)


def _has_same_terms(request: Action, sale: Assign, *, ignores_goods: bool = False) -> bool:
    """Return whether two requests assign the same. Each may name only its own office's territory."""
    assert isinstance(request, Assign), request
    has_same_parties = (request.assignor, request.assignee) == (sale.assignor, sale.assignee)
    has_same_share = (
        request.share_numerator * sale.share_denominator == sale.share_numerator * request.share_denominator
    )
    return has_same_parties and has_same_share and (ignores_goods or set(request.part_of) == set(sale.part_of))


def _may_grant(act: Dealing, title: Title) -> bool:
    """Return whether this title gives the grantor what the dealing needs."""
    if not isinstance(act, Assign):
        return bool(title.share_of(get_grantor(act)))
    return act.share_denominator > 0 and title.share_of(act.assignor) >= Fraction(
        act.share_numerator, act.share_denominator
    )


def _overlaps(change: RecordedAct, act: Dealing, right: Right, case: RuleContext) -> bool:
    """Return whether a change of owner concerns any of a dealing's goods and territory."""
    territory = getattr(act, "territory", ())
    changed_territory = getattr(change.action, "territory", ())
    if territory and changed_territory and set(territory).isdisjoint(changed_territory):
        return False
    own_offices = [office for office in right.list_registers() if _is_kept_in(office, right, case)]
    unsold_classes = find_encumbered_classes(
        (), territory or set(own_offices) - {INTERNATIONAL_BUREAU}, right, case.today
    )
    return goods_overlap(get_changed_goods(change), act.part_of or tuple(unsold_classes))


def _has_lost_scope(sale: Assign, right: Right, case: RuleContext) -> bool:
    """Return whether this register has split off a right all the classes or offices that a sale states."""
    if not case.law.has(clauses.RESOLVED_SCOPE):
        return False
    offices = {office for office in right.list_registers() if _is_kept_in(office, right, case)} - {INTERNATIONAL_BUREAU}
    if sale.territory:
        offices.intersection_update(sale.territory)
    if not offices:
        return bool(sale.territory)
    return all(right.has_assigned_goods(sale.part_of, office, case.today) for office in offices)


def _is_kept_in(office: OfficeId, right: Right, case: RuleContext) -> bool:
    """Return whether that office's part is the subject of a dealing in this register: at WIPO, a designation is."""
    return not right.is_national_at(office) if case.office == INTERNATIONAL_BUREAU else office == case.office
