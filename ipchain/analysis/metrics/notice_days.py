"""Counts the days until a dealing binds a later acquirer: by its effect, or sooner because an entry gives notice of it.

Notice counts only where a scenario assumes `ledger.counts_as_notice`, and the law protects only acquirers without
notice, as EUTMR Art. 27(1) does. It begins on the day after the first entry, as in
`rights.legal_effects.shared_notice`.
"""

from collections.abc import Sequence
from datetime import date, timedelta

from msgspec.structs import replace

from ipchain.analysis.metrics.law_at_end import LawAtEnd
from ipchain.analysis.metrics.targets import Attempt, Target
from ipchain.analysis.metrics.transactions import Request, RequestGroup
from ipchain.foundation.names import OfficeId
from ipchain.rights.legal_effects.dealing_law import is_notice_decisive
from ipchain.rights.legal_effects.shared_notice import counts_entries_as_notice
from ipchain.scenario.sections.steps import Assign, License


def add_notice_days(target: Target, group: RequestGroup, attempts: Sequence[Attempt], law: LawAtEnd) -> Target:
    """Set `notice_days` of an effective target, if an entry of its transaction gives notice in its jurisdiction."""
    profile = law.profiles.get(target.office)
    if target.days is None or profile is None or not counts_entries_as_notice(profile):
        return target

    own_attempts = [attempt for attempt in attempts if attempt.request.right == target.right]
    contract_days = [attempt.contract_on for attempt in own_attempts if attempt.contract_on]
    entered_on = _find_first_entry_day(target, group, law)
    if entered_on is None or not contract_days or not _does_notice_matter(own_attempts[0].request, target.office, law):
        return target
    return replace(target, notice_days=(entered_on + timedelta(days=1) - min(contract_days)).days)


def _find_first_entry_day(target: Target, group: RequestGroup, law: LawAtEnd) -> date | None:
    """Find the day of the first accepted entry on a ledger that the target's office shares. None if there is none."""
    other_ledgers = {ledger.name for ledger in law.scenario.ledgers if target.office not in ledger.offices}
    family = target.right.partition("/")[0]

    days = []
    for request in (*group.acts, *group.recordals):
        is_on_other_ledger = request.step is not None and request.step.ledger in other_ledgers
        is_about_right = request.right.partition("/")[0] == family
        if request.outcome == "committed" and request.entered_on and is_about_right and not is_on_other_ledger:
            days.append(request.entered_on)
    return min(days, default=None)


def _does_notice_matter(request: Request, office: OfficeId, law: LawAtEnd) -> bool:
    act = request.step.act if request.step else None
    right = law.find_right(request.right, office)
    if right is None or not isinstance(act, Assign | License):
        return False
    if isinstance(act, License):
        return is_notice_decisive(law.profiles[office], right.kind, "license", is_exclusive=act.exclusive)
    return is_notice_decisive(law.profiles[office], right.kind, "assign", is_succession=act.inherited)
