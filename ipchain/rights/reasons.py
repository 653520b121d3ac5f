"""The reason codes for refused entries, each with its sentence. Receipts carry no other codes."""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Final

LINK_REASONS: Final[Mapping[str, str]] = MappingProxyType(
    {
        # ---- the proof
        "proof-unreadable": "The bytes are not a proof of what this entry should bring.",
        "unknown-link": "This ledger has no link of this name.",
        "other-link": "The proof was made for another link, or for the other direction.",
        "old-members": "The proof is signed by members who have been replaced since.",
        "members-unknown": "The proof is signed by members of whom this ledger has not been told.",
        "too-few-signatures": "Too few members of the other ledger have signed.",
        "signature-wrong": "A signature is not that of the member whom it names.",
        "not-on-the-list": "What the proof brings is not on the list that the members signed.",
        "taken-before": "This ledger has entered it before.",
        "unknown-packet": "The answer is to a packet that this ledger never sent.",
        # ---- the link
        "link-asleep": "The link has heard nothing for too long. It waits for a motion that names the members anew.",
        "link-stopped": "The link was stopped by two signed stories. It waits for a motion.",
        "two-stories": "The members of the other ledger have signed two lists that contradict each other.",
        "packet-too-long": "The record of the right is too long for a packet.",
        "other-mechanism": "This link moves titles in another way.",
        "lock-holds": "The secret does not open the lock, and the title cannot be taken back before the lock lapses.",
        "not-released": "No motion allows giving up the wait for this answer.",
        "released": "A motion gave up the wait for the answer. The other ledger may have taken the packet.",
        "too-late": "The time for it was over: the vote had ended, or the packet had expired.",
        # ---- the right
        "title-elsewhere": "Another ledger keeps the title to this right.",
        "title-in-transit": "The title is on its way to another ledger. Until then nobody can deal in the right.",
        "outside-territory": "The territory of the licence does not include this office.",
        "already-recognised": "The licence stands in this register already.",
        "licence-ended": "The term of the licence is over.",
        "parts-abroad": "A right that other ledgers have too cannot be divided.",
        "order-of-court": "Only the court itself gives and lifts its orders.",
        # ---- decisions of another ledger
        "not-adopted": "No motion of this name has taken effect on this ledger.",
        "not-followed-here": "This ledger does not follow such decisions of the other.",
        "votes-not-enough-here": "Too few offices of the other ledger said yes for this ledger to follow.",
        "followed-before": "This ledger has followed the decision already.",
        "decision-replaced": "A later decision on the same matter has taken its place.",
        "impossible-here": "This ledger's constitution has no such thing to change, or could not be met afterwards.",
        # ---- the registry of identities
        "not-the-registry": "Only the registry says who an office or a holder is.",
        "key-at-registry": "The registry keeps this key, and it changes only there.",
        "spelling-impossible": "A holder needs a name and a country, in at most 200 Latin letters each.",
        "record-exists": "The registry has a record of this name already.",
        "record-unknown": "The registry has no record of this name.",
        "one-holder-already": "Both records have the same identifier already.",
        "nothing-to-split": "A split takes some of the records of one holder, and leaves others.",
        "second-office-needed": "This office has asked already. Another must ask for the same.",
    }
)
"""The codes that need a link to another ledger, or a court."""

REASONS: Final[Mapping[str, str]] = MappingProxyType(
    {
        # ---- the entry itself
        "unreadable": "The entry's bytes are not an action that this register knows.",
        "date-impossible": "The entry's legal date is not a date of the calendar.",
        "number-used": "The office has used this number for another entry.",
        "reference-used": "The office has used this reference for an earlier entry, which alone counts.",
        "unknown-office": "No office of this code keeps a register on this ledger.",
        "office-suspended": "This office may not write: it was suspended, or it is no member and only reads.",
        "key-unknown": "The office never had the key that signed this entry.",
        "key-too-early": "The key that signed this entry counts from a later block on.",
        "key-replaced": "Another key had taken the place of the one that signed this entry.",
        "key-revoked": "The key that signed this entry had been revoked.",
        # ---- the right
        "unknown-right": "No right of this name is on the ledger.",
        "right-exists": "A right of this name is on the ledger already.",
        "no-part-here": "The right has no entry in this office's register.",
        "life-cycle": "The right's state in this office's register does not allow this act.",
        "frozen": "Dealings with the right are stopped by an order.",
        # ---- filing
        "kind-not-kept": "The office does not keep this kind of right.",
        "law-not-stated": "The office's profile does not state the term and opposition rules for this kind of right.",
        "name-missing": "A right and every party to an act need a name.",
        "class-unknown": "Nice classes are whole numbers from 1 to 45, each named once.",
        "number-taken": "The office has given this number to another right of the kind.",
        "earlier-mark": "Another owner has an earlier mark with the same words and a common class at this office.",
        "priority-unknown": "The right whose priority is claimed is not on the ledger.",
        "priority-not-offered": "This kind of right knows no priority, or the earlier right is of another kind.",
        "priority-other-applicant": "The earlier right, whose priority is claimed, does not belong to this applicant.",
        "priority-too-late": "The priority period since the earlier filing is over.",
        # ---- extension
        "not-office-of-origin": "Only the office of origin can extend a right.",
        "nothing-asked": "The entry names no office.",
        "already-extended": "The right was extended to this office before, or has its origin there.",
        "not-designated": "The office was not asked to take the right, or has answered already.",
        "reason-unknown": "A refusal must give one of the known reason codes.",
        # ---- title
        "not-owner": "The party does not own what it deals with.",
        "nothing-to-record": "The register has every change of owner that others have entered.",
        "same-party": "Both sides of the deal are the same party.",
        "share-impossible": "A share is more than nothing and at most the whole.",
        "share-too-fine": "The deal would leave shares finer than one part in a million million.",
        "partial-not-allowed": "The office's law does not allow a deal in part of the goods.",
        "goods-outside-right": "The right does not cover these goods.",
        "contract-later": "The contract cannot be later than the day on which it is recorded.",
        # ---- licences
        "licence-not-recordable": "The office's register does not take this sort of licence.",
        "sublicence-not-recordable": "The office's register does not take sub-licences.",
        "no-power-to-sublicense": "The licensee has no power to grant sub-licences.",
        "beyond-parent-licence": "A sub-licence may not reach beyond the licence it is taken from.",
        "territory-outside-right": "The right has no live entry in part of this territory.",
        "term-impossible": "A term is made of whole years, months and days, none below zero or beyond the calendar.",
        "term-beyond-right": "The licence would outlast the longest possible term of the right.",
        "exclusive-conflict": "An exclusive licence for the same goods, territory and time stands in the way.",
        # ---- keeping up and giving up
        "not-renewable": "This kind of right cannot be renewed at this office.",
        "too-early": "The right is renewed for the coming term already.",
        "longest-term-reached": "The right has reached its longest possible term.",
        # ---- opposition
        "opposition-not-offered": "The office does not offer opposition against this kind of right.",
        "window-closed": "The time for opposition is over.",
        "window-open": "The time for opposition is not over yet.",
        "own-right": "Nobody opposes their own right.",
        "nothing-to-decide": "Nothing waits for a decision of this office.",
        # ---- correction and orders
        "entry-unknown": "No effective entry of this name is on the right's record.",
        "entry-of-another-office": "An office corrects only what it entered itself.",
        "field-not-correctable": "This entry has no such field that can be corrected.",
        "already-frozen": "Dealings with the right are stopped in this register already.",
        "not-frozen": "Dealings with the right are not stopped in this register.",
        **LINK_REASONS,
    }
)
"""Code to sentence. Every code is covered by a test."""
