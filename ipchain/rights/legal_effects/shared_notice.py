"""Finds from when an entry on the shared ledger gives notice of a dealing to later acquirers.

That is so only under the fact `ledger.counts_as_notice`, which no real office's law has: a scenario assumes it. Like
`shared_recordal`, it changes no state of the ledger. Whether notice matters is still for the office's law (`ranking`).
"""

from collections.abc import Collection, Sequence
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import Digest
from ipchain.rights.legal_effects.legal_effect import COUNTS_AS_NOTICE
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.records.recorded_act import RecordedAct


def counts_entries_as_notice(profile: LegalProfile) -> bool:
    """Return whether this law treats any office's entry as notice. No without the fact, or a shared ledger."""
    fact = profile.facts.get(COUNTS_AS_NOTICE)
    return fact is not None and bool(fact.value) and profile.registers != "separate"


def add_publication_days(
    acts: Sequence[RecordedAct],
    profile: LegalProfile,
    linked_entries: Collection[Digest],
    family_acts: Sequence[RecordedAct] = (),
) -> Sequence[RecordedAct]:
    """Give each of a right's acts the day of its contract's first accepted entry, if this law treats that as notice.

    That entry may be among `family_acts`, the dealings in all divisions.
    The day of the request never counts, since nobody could read the entry yet.
    """
    is_read_from_whole_ledger = any(act.ledger_order for act in acts)  # `own_reading` has set the days
    if not counts_entries_as_notice(profile) or is_read_from_whole_ledger:
        return acts
    first_days: dict[str | Digest, date] = {}
    for act in (*family_acts, *acts):
        if not act.refusal and not act.pending_on and act.entry not in linked_entries:
            first_days.setdefault(act.contract or act.entry, act.all_days.ordered_on)
    return [replace(act, published_on=first_days.get(act.contract or act.entry)) for act in acts]
