"""Enters a ruling in a draft, and builds the receipt from the right's state before and after it."""

from collections.abc import Sequence

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, RightId
from ipchain.foundation.trace.events import JudgedSlice, WrittenHolding
from ipchain.ledger.interned import interned
from ipchain.rights.actions import Action
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.reasons import CLAUSE_BY_REASON
from ipchain.rights.records import periods
from ipchain.rights.records.entry_reader import ParsedEntry
from ipchain.rights.records.holdings import NO_CLASS, list_holdings
from ipchain.rights.records.receipt import Outcome, Receipt
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import AcceptedWithoutRight, Refused, Ruling
from ipchain.rights.replica.draft import Draft


def enter_ruling(
    draft: Draft,
    parsed: ParsedEntry,
    office: OfficeId,
    ruling: Ruling | AcceptedWithoutRight,
    reference: str = "",
) -> tuple[Receipt, Sequence[Right]]:
    """Put the rights of an accepted entry into the draft. Return the receipt, and the rights that the root covers."""
    written_rights: Sequence[Right] = ()
    if isinstance(ruling, Refused):
        receipt = build_receipt(draft, parsed, "refused", ruling.reason, find_status(draft, parsed))
        grounds = ruling.grounds or _find_grounds(draft, ruling.reason, parsed.right, office)
        receipt = replace(receipt, grounds=grounds, lacking_consent=ruling.non_consenting_parties)
        if office != parsed.signer and (right := draft.find_right(parsed.right)):
            receipt = replace(receipt, owners=right.get_title_at(office).list_owners())
        if ruling.slices:
            states = [_find_state(draft, action.right, parsed.signer) for action in ruling.slices]
            receipt = replace(receipt, slices=_report_slices(draft, ruling.slices, states, office, parsed.signer))
    elif isinstance(ruling, AcceptedWithoutRight):
        written_rights = ruling.rights
        draft.put_rights(written_rights)
        receipt = build_receipt(draft, parsed, "committed", "", "", written_rights[:1], office)
    else:
        status_before = find_status(draft, parsed, office)
        states = [_find_state(draft, action.right, office) for action in ruling.slices]
        written_rights = (ruling.right,) if ruling.divided_right is None else (ruling.right, ruling.divided_right)
        if not draft.law.has_one_title:  # else two rights can depend on each other until the last is written
            draft.drop_ended_dependence(ruling.released_rights)
        draft.put_rights(written_rights, reference or parsed.reference)
        receipt = build_receipt(draft, parsed, ruling.outcome, ruling.reason, status_before, written_rights, office)
        if ruling.grounds or ruling.reason:
            grounds = ruling.grounds or _find_grounds(draft, ruling.reason, parsed.right, office)
            receipt = replace(receipt, grounds=grounds)
        if ruling.released_rights:
            draft.put_rights(ruling.released_rights, reference or parsed.reference)
            written_rights = (*written_rights, *ruling.released_rights)
        if ruling.slices:
            receipt = replace(receipt, slices=_report_slices(draft, ruling.slices, states, office, office))
        if ruling.slices or len(written_rights) > 1:
            receipt = _add_written_rights(draft, receipt, written_rights)
    return receipt, written_rights


def _report_slices(
    draft: Draft, actions: Sequence[Action], states_before: Sequence[str], office: OfficeId, register: OfficeId
) -> tuple[JudgedSlice, ...]:
    """Report each slice with its owners at `office` and its states in `register`, as a receipt reports one right."""
    return tuple(
        JudgedSlice(
            action.right,
            getattr(action, "territory", ()),
            getattr(action, "part_of", ()),
            state_before,
            _find_state(draft, action.right, register),
            draft.get_right(action.right).get_title_at(office).list_owners(),
        )
        for action, state_before in zip(actions, states_before, strict=True)
    )


def _add_written_rights(draft: Draft, receipt: Receipt, written_rights: Sequence[Right]) -> Receipt:
    names = tuple(dict.fromkeys(right.id for right in written_rights))
    if len(names) > 1:
        receipt = replace(receipt, rights=names)
    if not draft.law.has(clauses.RESOLVED_SCOPE):
        return receipt

    rights = filter(None, (_find_right_on_day(draft, name) for name in names))
    holdings = tuple(
        WrittenHolding(
            holding.right.id, holding.office, tuple(sorted(holding.classes - {NO_CLASS})), holding.title.list_owners()
        )
        for holding in list_holdings(rights, draft.effective_on)
    )
    return replace(receipt, holdings=holdings)


def build_receipt(
    draft: Draft,
    parsed: ParsedEntry,
    outcome: Outcome,
    reason: str,
    status_before: str,
    written_rights: Sequence[Right] = (),
    office: OfficeId | None = None,
) -> Receipt:
    """Build the receipt of an entry. `office` is the one whose register it changed, if any."""
    right = draft.find_right(parsed.right)
    return Receipt(
        entry=parsed.entry,
        signer=parsed.signer,
        reference=parsed.reference,
        verb=parsed.verb,
        right=parsed.right,
        kind=right.kind.value if right is not None else "",
        outcome=outcome,
        reason=reason,
        status_before=status_before,
        status_after=find_status(draft, parsed, office) if written_rights else status_before,
        owners=right.get_title_at(office or parsed.signer).list_owners() if right is not None else (),
        changed_registers=() if office is None else interned((office,)),
        divided_right=written_rights[1].id if len(written_rights) > 1 else "",
    )


def find_status(draft: Draft, parsed: ParsedEntry, office: OfficeId | None = None) -> str:
    """Return the state of the entry's right at this office, by default the signer. It is "" without a part."""
    return _find_state(draft, parsed.right, office or parsed.signer)


def _find_state(draft: Draft, name: RightId, office: OfficeId) -> str:
    right = _find_right_on_day(draft, name)
    if right is None:
        return ""
    part = right.find_part(office, draft.effective_on)
    return part.state.value if part is not None else ""


def _find_grounds(draft: Draft, reason: str, name: RightId, office: OfficeId) -> Grounds:
    """Find the default grounds of a reason code: its clause, or why the part has ended if that bars the act."""
    right = _find_right_on_day(draft, name)
    if right is not None and reason == "life-cycle":
        part = right.find_part(office, draft.effective_on)
        if part is not None and not part.is_live and office in draft.law.all_laws:
            return periods.cite_end_of_part(right, part, draft.law.all_laws[office])
    return Grounds(CLAUSE_BY_REASON.get(reason, clauses.ENTRY), office, right.kind if right else None)


def _find_right_on_day(draft: Draft, name: RightId) -> Right | None:
    """Find a right. A backdated act sees it without the later date-driven changes."""
    right = draft.find_right(name)
    if right is None or draft.backdated_to is None:
        return right
    return right.before(draft.backdated_to)
