"""Whether the extract of a certificate can be true beside the entry that the certificate proves.

An issuer certifies the newest entry on a right, so its extract must show what that entry did. The rules hold under
every law and on every later day; docs/certificate-format.md states them for other verifiers.

Not here: signatures (`consortium_keys`). What no rule covers stays the issuer's word.
"""

import re
from typing import Final

from ipchain.errors import EncodingError
from ipchain.interop.certificate_file import CertificateFile, Extract
from ipchain.interop.packets import VERBS as LINK_VERBS
from ipchain.ledger.transaction import Transaction
from ipchain.names import OfficeId
from ipchain.rights import actions
from ipchain.rights.actions import Action, Holding, decode_action

OTHER_RIGHT: Final = "extract-of-another-right"
CONTRADICTED: Final = "extract-contradicts-entry"

_DIVISION: Final = "(/[2-9]|/[1-9][0-9]+)"
"""What a division adds to the name of a right."""
_PROTECTED: Final = frozenset({"registered", "in-force"})


def contradiction(file: CertificateFile, *, of_a_run: bool) -> str:
    """The reason code for which the extract does not fit the entry; empty if it fits."""
    shown, extract = file.certificate, file.extract
    header, content = shown.header, shown.entry.content
    if extract.height < header.height:
        return CONTRADICTED
    action = action_in(content)
    if action is None:
        # Only a run has links to other ledgers, and not all of their entries name the right.
        return "" if of_a_run and content.kind in LINK_VERBS else OTHER_RIGHT
    act = part_about(action, extract.right)
    if act is None:
        return OTHER_RIGHT
    if isinstance(act, actions.Register | Holding) and act.kind != extract.kind:
        return CONTRADICTED
    # A run writes the extract when the vouchers are in, and further entries may have come by then.
    is_newest = not of_a_run or (extract.height, shown.index + 1) == (header.height, header.entry_count)
    return CONTRADICTED if is_newest and not _shows(extract, act, content.office) else ""


def action_in(content: Transaction) -> Action | None:
    """None for an entry that is no act on a right, such as one from another ledger."""
    try:
        return decode_action(content.kind, content.payload)
    except EncodingError:
        return None


def part_about(action: Action, right: str) -> Action | Holding | None:
    """The act, or its holding in an import, if it is about this right or may have led to it by a division."""
    if isinstance(action, actions.Import):
        return next((one for one in action.holdings if one.right == right), None)
    # An act divides a right once at most. A batch of goods stays with every later division.
    endings = (
        f"{_DIVISION}*" if isinstance(action, actions.HandOver) else f"{_DIVISION}?" if _may_divide(action) else ""
    )
    is_about = right.startswith(action.right) and re.fullmatch(endings, right.removeprefix(action.right))
    return action if action.right and is_about else None


def _may_divide(action: Action) -> bool:
    if isinstance(action, actions.Decide):
        return action.upheld
    return isinstance(action, actions.Assign) and bool(action.part_of or action.territory)


def _shows(extract: Extract, act: Action | Holding, office: OfficeId) -> bool:
    """True if the register can read so while this act of the office is the newest on the right."""
    owners = {party for party, _, _ in extract.owners}
    protected_at = {one for one, state in extract.statuses if state in _PROTECTED}
    match act:
        case actions.Register():
            return (
                extract.owners == ((act.owner, 1, 1),)
                and (extract.words == act.words or bool(act.transforms and not act.words))
                and [one for one, _ in extract.statuses] == [office]
                and not (extract.licensees or extract.interests or extract.frozen_at)
            )
        case Holding() if len(extract.statuses) < 2:  # the import of a further office changes neither
            return (owners, extract.words) == (set(act.owners), act.words)
        case actions.Assign() if act.right != extract.right or not _may_divide(act):
            if act.share_numerator == act.share_denominator:
                return extract.owners == ((act.assignee, 1, 1),)
            return any(
                party == act.assignee and part * act.share_denominator >= act.share_numerator * whole
                for party, part, whole in extract.owners
            )
        case actions.Decide() if act.right != extract.right:  # the goods went to the one who claimed them
            return [(part, whole) for _, part, whole in extract.owners] == [(1, 1)]
        case actions.License(term_years=0, term_months=0, term_days=0, part_of=()) if act.licensor in owners:
            return act.licensee in extract.licensees or protected_at.isdisjoint(act.territory)
        case actions.Pledge(part_of=()) if office in protected_at:
            return ("pledge", act.to) in extract.interests
        case actions.Seize() if office in protected_at:
            return ("seizure", act.by) in extract.interests
        case actions.Insolvency() if office in protected_at:
            return ("insolvency", act.administrator) in extract.interests
        case actions.Correct(field="words"):
            return extract.words == act.value
        case actions.Freeze():
            return bool(extract.frozen_at)
        case actions.Unfreeze():
            return office not in extract.frozen_at
        case _:
            return True
