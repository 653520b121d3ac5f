"""Check that a certificate's register extract is consistent with the entry that the certificate proves.

An issuer certifies the newest entry on a right, so its extract must show the effect of that entry. The rules hold
under every law and on every later day; docs/certificate-format.md states them for other verifiers. For anything that
no rule covers, the verifier has to trust the issuer.

`consortium_keys` checks the signatures.
"""

import re
from typing import Final

from ipchain.errors import EncodingError
from ipchain.interop.certificate_file import CertificateExtract, CertificateFile
from ipchain.interop.packets import VERBS as LINK_VERBS
from ipchain.ledger.transaction import Transaction
from ipchain.names import OfficeId
from ipchain.rights import actions
from ipchain.rights.actions import Action, Holding, decode_action

OTHER_RIGHT: Final = "extract-of-another-right"
CONTRADICTED: Final = "extract-contradicts-entry"

_DIVISION_SUFFIX: Final = "(/[2-9]|/[1-9][0-9]+)"
"""The pattern of the suffix that a division appends to the identifier of a right."""
_PROTECTED_STATES: Final = frozenset({"registered", "in-force"})


def find_contradiction(file: CertificateFile, *, of_a_run: bool) -> str:
    """Return the reason code for which the extract does not fit the entry, or an empty string if it fits.

    `of_a_run` is True for a certificate from a simulation.
    """
    extract = file.extract
    header = file.certificate.header
    transaction = file.certificate.entry.content
    if extract.height < header.height:
        return CONTRADICTED

    action = decode_right_action(transaction)
    if action is None:
        # Only a simulation has links to other ledgers, and not all of their entries name the right.
        return "" if of_a_run and transaction.kind in LINK_VERBS else OTHER_RIGHT
    act = find_act_about_right(action, extract.right)
    if act is None:
        return OTHER_RIGHT
    if isinstance(act, actions.Register | Holding) and act.kind != extract.kind:
        return CONTRADICTED

    # A simulation writes the extract once the vouchers are collected, and further entries may have come by then.
    is_last_entry = extract.height == header.height and file.certificate.index + 1 == header.entry_count
    if of_a_run and not is_last_entry:
        return ""
    return "" if _is_consistent(extract, act, transaction.office) else CONTRADICTED


def decode_right_action(content: Transaction) -> Action | None:
    """Decode the entry's act on a right. Return None for any other entry, such as one from another ledger."""
    try:
        return decode_action(content.kind, content.payload)
    except EncodingError:
        return None


def find_act_about_right(action: Action, right: str) -> Action | Holding | None:
    """Return the act if it concerns this right or may have created it by a division, otherwise None.

    For an import, return the holding of this right.
    """
    if isinstance(action, actions.Import):
        return next((holding for holding in action.holdings if holding.right == right), None)

    if isinstance(action, actions.HandOver):  # a batch of goods stays with every later division
        suffix_pattern = f"{_DIVISION_SUFFIX}*"
    elif _may_divide(action):  # an act divides a right at most once
        suffix_pattern = f"{_DIVISION_SUFFIX}?"
    else:
        suffix_pattern = ""

    if not action.right or not right.startswith(action.right):
        return None
    return action if re.fullmatch(suffix_pattern, right.removeprefix(action.right)) else None


def _may_divide(action: Action) -> bool:
    if isinstance(action, actions.Decide):
        return action.upheld
    return isinstance(action, actions.Assign) and bool(action.part_of or action.territory)


def _is_consistent(extract: CertificateExtract, act: Action | Holding, office: OfficeId) -> bool:
    """Return whether the extract is possible while this act, entered by `office`, is the newest on the right."""
    owners = {party for party, _, _ in extract.owners}
    protected_at = {register for register, state in extract.statuses if state in _PROTECTED_STATES}
    match act:
        case actions.Register():
            has_sole_owner = extract.owners == ((act.owner, 1, 1),)
            words_match = extract.words == act.words or bool(act.transforms and not act.words)
            is_in_one_register = [register for register, _ in extract.statuses] == [office]
            is_encumbered = extract.licensees or extract.interests or extract.frozen_at
            return has_sole_owner and words_match and is_in_one_register and not is_encumbered
        case Holding() if len(extract.statuses) < 2:  # a second office's import changes neither owners nor words
            return (owners, extract.words) == (set(act.owners), act.words)
        case actions.Assign() if act.right != extract.right or not _may_divide(act):
            if act.share_numerator == act.share_denominator:
                return extract.owners == ((act.assignee, 1, 1),)
            return any(
                party == act.assignee and numerator * act.share_denominator >= act.share_numerator * denominator
                for party, numerator, denominator in extract.owners
            )
        case actions.Decide() if act.right != extract.right:  # the goods went to the one who claimed them
            return [(numerator, denominator) for _, numerator, denominator in extract.owners] == [(1, 1)]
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
