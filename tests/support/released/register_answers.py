"""What the registers answer after a ledger, as JSON data. The state root covers none of this.

Releases run this module too. Most rows are events, whose keys stay because runs store them.
"""

from datetime import timedelta

import msgspec

from ipchain.rights.legal_effects.effect_events import build_effect_event
from ipchain.rights.legal_effects.scope import find_treaty_limit
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.records.periods import find_opposition_period, find_priority_period, find_renewal_period
from ipchain.scenario.driver.register_events import build_duty_event, build_items_event, build_life_cycle_event

HORIZONS = (timedelta(0), timedelta(days=400), timedelta(days=4000))
"""After the ledger's last day: at once, when most periods have ended, and when a term has."""

VIEW_FIELDS = ("right", "owners", "licensees", "statuses", "owners_by_register", "owners_on_ledger", "changed_names")
LAW_FIELDS = ("owners_in_law", "missing_for_owners", "contested_grants", "outside_scope")
RANK_FIELDS = ("office", "reference", "result", "rival")
EXTRACT_FIELDS = ("office", "right", "state", "state_since", "classes", "owners", "last_day", "ended_on", "remarks")
RECEIPT_FIELDS = ("right", "rights", "holdings")
ST96_FIELDS = ("published_on", "registered_on", "counts_last_day", "challenges")


def select_fields(value, *names):
    return {name: getattr(value, name) for name in names}


def describe_limits(right, profile, day):
    """Give the treaty that may put the right outside the scope at an office, and the last days of its periods there."""
    law = build_office_law(profile)
    periods = []
    if right.kind in law.kinds and (part := right.find_part(law.office, day)):
        periods = [
            find_priority_period(right.kind, part.filed_on, right.kind, law),
            find_opposition_period(right.kind, part, law),
            find_renewal_period(right.kind, part, law),
        ]
    last_days = [period and period.last_day for period in periods]
    return {"treaty_limit": find_treaty_limit(right, law.office, profile, day), "last_days": last_days}


def iter_office_answers(registers, office, day, entries):
    # No flaws are the office's own report, an empty mapping is a question, and ended acts are for the metrics.
    for flaws, ended_at_entry in ((None, None), ({}, None), ({}, {})):
        yield from map(build_effect_event, registers.list_effects(office, day, flaws, ended_at_entry))

    for extract in registers.build_extracts([office], day):
        licences = [(licence.licensee, licence.territory, licence.goods, end) for licence, end in extract.licences]
        interests = [interest.sort for interest in extract.interests]
        yield select_fields(extract, *EXTRACT_FIELDS, *ST96_FIELDS) | {"licences": licences, "interests": interests}
        yield from map(build_duty_event, extract.accounts)

    for right in registers.list_right_ids():
        if life := registers.build_status_history(right, office, day):
            yield build_life_cycle_event(life)
            yield {"ranks_from": life.priority_date} | select_fields(life, "route", "basis", "claim_failure_reason")
        limits = describe_limits(registers.right(right), registers.profiles[office], day)
        yield {"curing_assignment": registers.find_curing_assignment(right, office, day)} | limits
        yield from map(build_duty_event, registers.list_accounts(right, office, day))
        references = {act.reference for act in registers.list_family_dealings(right)}
        for notice in registers.list_notices(right, office, day, references):
            yield select_fields(notice, "office", "later", "earlier", "had_notice", "is_decisive")
    yield {"outdated_certificates": [registers.find_outdated_reason(entry, office, day) for entry in entries]}


def iter_answers(registers, entries):
    offices = sorted(registers.profiles)
    for day in (registers.today + horizon for horizon in HORIZONS):
        yield {"day": day}
        for right in registers.list_right_ids():
            view = registers.build_view(right, day)
            yield build_items_event(offices[0], view)
            yield select_fields(view, *VIEW_FIELDS, *LAW_FIELDS)
            yield {"licences_in_force": [licence.in_force for licence in view.licences]}
            yield from (select_fields(deal, *RANK_FIELDS) for deal in view.rival_deals)
        for office in offices:
            yield from iter_office_answers(registers, office, day, entries)


def fill_defaults(answer):
    """Add the keys that an event omits. Otherwise a changed default value would pass as a gained key."""
    if not isinstance(answer, msgspec.Struct):
        return answer
    values = dict(zip(answer.__struct_encode_fields__, msgspec.structs.astuple(answer), strict=True))
    return values | msgspec.to_builtins(answer)


def list_answers(registers, batches, receipts):
    """List the effects, owners, states, accounts and outdated certificates of registers that executed these batches."""
    entries = [entry for batch in batches for entry in batch.entries]
    answers = list(map(fill_defaults, iter_answers(registers, entries)))
    answers[0]["receipts"] = [select_fields(receipt, *RECEIPT_FIELDS) for receipt in receipts]
    return msgspec.json.decode(msgspec.json.encode(answers))
