"""Decodes the signed bytes of a ledger entry into the facts that a report shows, such as parties and territory."""

from datetime import date
from typing import Annotated, Final

from msgspec import Meta, Struct
from msgspec.structs import replace

from ipchain.errors import EncodingError
from ipchain.ledger.transaction import decode_transaction
from ipchain.rights.actions import (
    OWNER_FIELD,
    Action,
    Answer,
    Assign,
    Correct,
    Decide,
    EndLicence,
    Extend,
    HandOut,
    Insolvency,
    License,
    Pay,
    Record,
    Refuse,
    Register,
    decode_action,
)
from ipchain.rights.records.confidential_action import decode_confidential_action
from ipchain.sentences.amounts import format_currency_amount

NO_TERM: Final = (0, 0, 0)


class Details(Struct, frozen=True, kw_only=True, omit_defaults=True):
    """The facts of one entry. Fields that do not apply to its kind of action are empty."""

    by: Annotated[str, Meta(description="owner, assignor, licensor, opponent, or who asks")] = ""
    to: Annotated[str, Meta(description="assignee or licensee")] = ""
    offices: Annotated[tuple[str, ...], Meta(description="designated offices, or a licence's territory")] = ()
    share: Annotated[tuple[int, int], Meta(description="numerator and denominator of the share assigned")] = (1, 1)
    classes: tuple[int, ...] = ()
    words: str = ""
    number: str = ""
    priority_of: str = ""
    exclusive: bool = False
    term: Annotated[tuple[int, int, int], Meta(description="years, months, days; zeros: as long as the right")] = (
        NO_TERM
    )
    accepted: Annotated[bool, Meta(description="an answer that takes the right, a decision for the owner")] = False
    grounds: str = ""
    readers: Annotated[tuple[str, ...], Meta(description="offices that may read the confidential terms")] = ()
    duty: Annotated[str, Meta(description="what a payment is for")] = ""
    amount: Annotated[str, Meta(description="of a payment or a royalty, with its currency")] = ""
    new_name: Annotated[str, Meta(description="the new name of the holder `by`")] = ""
    provisional: Annotated[bool, Meta(description="a refusal that leaves the application pending")] = False
    withdrawn: Annotated[bool, Meta(description="a challenge that ended without a decision")] = False


def decode_entry_details(body: bytes) -> tuple[Details, date | None]:
    """Decode the facts of an entry and its legal date.

    The facts are empty if the bytes are not a valid request. The date is None then, and also if it is out of range.
    """
    try:
        transaction = decode_transaction(body)
        action = decode_action(transaction.kind, transaction.payload)
        confidential_action = decode_confidential_action(transaction.payload)
    except EncodingError:
        return Details(), None

    details = _extract_details(action)
    if confidential_action is not None:
        details = replace(details, readers=confidential_action.contents.readers)

    ordinal = transaction.legal_date
    is_valid_date = date.min.toordinal() <= ordinal <= date.max.toordinal()
    legal_date = date.fromordinal(ordinal) if is_valid_date else None
    return details, legal_date


def _extract_details(action: Action) -> Details:
    match action:
        case Register():
            return Details(
                by=action.owner,
                words=action.words,
                number=action.number,
                classes=action.nice_classes,
                priority_of=action.priority_of,
            )
        case Extend():
            return Details(offices=action.to)
        case Answer():
            return Details(accepted=action.accept, grounds=action.reason)
        case Assign():
            return Details(
                by=action.assignor,
                to=action.assignee,
                share=(action.share_numerator, action.share_denominator),
                classes=action.part_of,
                offices=action.territory,
            )
        case License():
            return Details(
                by=action.licensor,
                to=action.licensee,
                offices=action.territory,
                exclusive=action.exclusive,
                term=(action.term_years, action.term_months, action.term_days),
                amount=format_currency_amount(action.royalty.amount, action.royalty.currency) if action.royalty else "",
            )
        case HandOut():
            return Details(offices=action.to)
        case Refuse():
            return Details(grounds=action.grounds, classes=action.part_of, provisional=action.provisional)
        case Decide():
            details = Details(accepted=not action.upheld, grounds=action.grounds, classes=action.part_of)
            return replace(details, withdrawn=action.withdrawn)
        case Insolvency():
            return Details(by=action.of, to=action.administrator)
        case EndLicence():
            return Details(to=action.licensee)
        case Pay():
            return Details(
                by=action.by,
                to=action.to,
                duty=action.duty,
                amount=format_currency_amount(action.amount, action.currency) if action.amount else "",
            )
        case Correct() if action.field == OWNER_FIELD:
            return Details(by=action.in_place_of, to=action.value, grounds=action.grounds)
        case Record():
            return Details(by=action.holder, new_name=action.new_name)
        case Correct():
            return Details(words=action.value, grounds=action.grounds)
        case _:
            common_fields = {name: getattr(action, name) for name in ("by", "to", "grounds") if hasattr(action, name)}
            return Details(**common_fields, classes=getattr(action, "part_of", ()))
