"""The days of a recordal: the request, the entry, and which of the two counts.

The office's law chooses (`RECORDAL_FROM`), and may have separate rules for licences and for applications. Where its
file is silent, or the consortium dates every act by its entry, the ledger's rule `dated_by` chooses. That rule is about
delays of the ledger, however. If the office itself took time to process the request and its file is silent, the day is
not known: effects and ranks are then derived from both days, and are known only where they agree.

Processing is no backdating: the limit of `dated_by` would refuse an office that honestly takes two months.

Not here: the day as of which the ledger judges an entry (`entry_reader`). No state of a right depends on this module.
"""

from datetime import date
from typing import Final, Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.rights.actions import Action, License, Pledge
from ipchain.rights.legal_effects.dealing_law import MissingFacts, Rule, find_rank_rule, find_rule
from ipchain.rights.office_law.legal_profile import Kind, LegalProfile
from ipchain.rights.records.right import Right
from ipchain.rights.records.settling import find_first_protected_day

RECORDAL_FROM: Final = "registers.KIND.rank.recordal_from"

RecordalFrom = Literal["request", "entry"]


class RecordalDays(Struct, frozen=True, array_like=True):
    """The day on which an office received a request, and the ledger's day when its entry was ordered.

    `was_processed` is True if the office took days to process the request before it submitted the entry.
    """

    received_on: date
    ordered_on: date
    counts_from: RecordalFrom
    was_processed: bool = False

    def under(self, profile: LegalProfile, right: Right, action: Action) -> RecordalDays:
        """Let this office's law choose the day that counts.

        Without a rule, a processed request counts from its entry at the latest, and any other choice stays as it is.
        """
        if profile.dated_by.model == "order":
            return replace(self, counts_from="entry")
        default: RecordalFrom = "entry" if self.was_processed else self.counts_from
        return replace(self, counts_from=self.find_rule(profile, right, action).value or default)

    def find_rule(self, profile: LegalProfile, right: Right, action: Action) -> Rule:
        """Find the rule on the day that counts. The day of the request decides what is an application."""
        rule = find_rule(profile, right.kind, "registers.KIND.application.recordal_from")
        part = right.find_part(profile.office, self.received_on) if rule.value else None
        is_application = part and part.filed_on <= self.received_on < (find_first_protected_day(part) or date.max)
        if is_application and not isinstance(action, License | Pledge):
            return rule
        return find_rank_rule(profile, right.kind, RECORDAL_FROM, is_licence=isinstance(action, License))

    def counted_from(self, day: RecordalFrom) -> RecordalDays:
        """Let this day count wherever the law does not choose one."""
        return replace(self, counts_from=day, was_processed=False)


def find_missing_day_rule(profile: LegalProfile, kind: Kind) -> MissingFacts:
    """Find the missing fact that would say from which day a processed request counts. Empty if the day is known."""
    return () if profile.dated_by.model == "order" else find_rule(profile, kind, RECORDAL_FROM).missing_facts
