"""Bounds on the legal effect that an office reports for an act at the end of a run. Days are date ordinals.

An act has effect only while it lasts and its right is live, and is reported as ended only once it is. An effect that
rests on recordal alone must follow from the office's class of effect, and from where the dealing is on record.

Not here: the first day of an effect, and most effects that depend on a rival, a consent or a head licence.
"""

from collections.abc import Mapping
from typing import Final, NamedTuple

from ipchain.analysis.checkers.second_reading import european_patent
from ipchain.analysis.checkers.second_reading.licences import GrantedLicence
from ipchain.analysis.checkers.second_reading.office_facts import get_fact_value
from ipchain.analysis.checkers.second_reading.record import VALIDATION_ROUTE, WIPO, Deal, RecordBook, RightState
from ipchain.analysis.checkers.second_reading.shown import Comparisons
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EffectShown
from ipchain.rights.office_law.legal_profile import Effect, Kind, LegalProfile
from ipchain.rights.office_law.treaty_states import EPO, EUROPEAN_PATENT_STATES

_RANK: Final = "registers.KIND.rank"
_EUROPEAN_RECORDAL: Final = "european-recordal"

LicenceRecordals = dict[tuple[str, str], list[GrantedLicence]]


class _RecordalRule(NamedTuple):
    """The class of effect to which a reason belongs, and its result. `is_recorded` is None if that does not matter."""

    effect: Effect
    is_recorded: bool | None
    has_effect: str


_RULE_BY_REASON: Final[Mapping[str, _RecordalRule]] = {
    "made-by-entry": _RecordalRule(Effect.CONSTITUTIVE, is_recorded=True, has_effect="yes"),
    "not-made-without-entry": _RecordalRule(Effect.CONSTITUTIVE, is_recorded=False, has_effect="no"),
    "against-others-from-entry": _RecordalRule(Effect.THIRD_PARTY, is_recorded=True, has_effect="yes"),
    "not-against-others-without-entry": _RecordalRule(Effect.THIRD_PARTY, is_recorded=False, has_effect="no"),
    "recorded-in-time": _RecordalRule(Effect.RACE_NOTICE, is_recorded=True, has_effect="yes"),
    "recorded-late": _RecordalRule(Effect.RACE_NOTICE, is_recorded=True, has_effect="yes"),
    "time-to-record-runs": _RecordalRule(Effect.RACE_NOTICE, is_recorded=False, has_effect="unknown"),
    "not-recorded-in-time": _RecordalRule(Effect.RACE_NOTICE, is_recorded=False, has_effect="no"),
    "by-contract": _RecordalRule(Effect.DECLARATORY, is_recorded=None, has_effect="yes"),
    "by-succession": _RecordalRule(Effect.DECLARATORY, is_recorded=None, has_effect="yes"),
    "note-only": _RecordalRule(Effect.NONE, is_recorded=None, has_effect="no"),
}


class Recordals(NamedTuple):
    """What the registers have recorded on one right. `deals` has the first recorded deal of each act."""

    licences: LicenceRecordals
    deals: Mapping[str, Deal]


def index_recordals(record: RightState) -> Recordals:
    """Index a right's recordals once, because a run asks for the effect of each of its acts."""
    deals = {deal.reference: deal for deal in reversed(record.deals) if deal.is_recorded}
    return Recordals(map_licence_recordals(record), deals)


def compare_effect(event: EffectShown, record: RightState, index: Recordals, book: RecordBook, day: int) -> Comparisons:
    """Compare the effect of an act on this day with the entries, if its right is undivided and was never refiled."""
    yield from _compare_european_territory(event, record, book, day)
    if record.is_divided or record.parent_name or record.refilings or event.office in record.pending_designations:
        return

    recordals = index.licences.get((event.recorded_at, event.act), [])
    deal = index.deals.get(event.act)
    part = record.parts.get(event.office)
    if part and part.route == VALIDATION_ROUTE and book.is_live_on(record, event.office, day):
        registers = {licence.office for licence in recordals}
        registers |= european_patent.list_recording_offices(deal, record, book) if deal else set()
        yield from _compare_european_recordal(event, registers, record)
    yield from _compare_end(event, "ended-with-right", book.is_live_on(record, event.office, day))
    if recordals:
        yield from _compare_end(event, "licence-ended", _is_licence_running(recordals, day))
    if recordals and event.has_effect == "yes" and _is_void_against_buyer(recordals[0], event.office, record, book):
        yield "legal-effect", (event.act, event.has_effect), (event.act, "no")
    if event.verb == "pledge":
        yield from _compare_end(event, "discharged", _is_pledge_standing(event, record))

    rule = _RULE_BY_REASON.get(event.reason)
    if rule is None:
        return
    yield "legal-effect", (event.act, event.has_effect), (event.act, rule.has_effect)

    law = book.profiles[event.office]
    if recordals:
        effects = _list_licence_effects(recordals[0], record.kind, law)
        is_recorded = _is_licence_recorded(event, recordals[0], record)
    elif deal is not None:
        # One request for a contract may call it a succession, and another not.
        requests = (deal, *(request for request in record.deals if request.contract_key == deal.contract_key))
        effects = [
            get_fact_value(law.fact(path, record.kind)) for path in dict.fromkeys(map(_find_effect_path, requests))
        ]
        is_recorded = _is_deal_recorded(event, deal, record, book)
    else:
        return

    if rule.effect not in effects:
        yield "effect-class", (event.act, rule.effect.value), (event.act, effects[0].value if effects[0] else "")
    if is_recorded is False and get_fact_value(law.fact("ledger.counts_as_recordal")):
        return  # another office's entry may count as this one's
    if rule.is_recorded is not None and is_recorded is not None:
        yield "recordal", (event.act, _format_flag(rule.is_recorded)), (event.act, _format_flag(is_recorded))


def _is_void_against_buyer(licence: GrantedLicence, office: OfficeId, record: RightState, book: RecordBook) -> bool:
    """Return whether a non-exclusive licence follows the right's only sale, where no good faith saves such a licence.

    Source: Rhône-Poulenc Agro v. DeKalb, 284 F.3d 1323 (Fed. Cir. 2002).
    """
    is_protected = book.laws[office].value(f"registers.{record.kind.value}.rank.non_exclusive_licensee_protected")
    if is_protected is not False or licence.act.exclusive or len(record.deals) != 1 or record.is_title_settled:
        return False
    sale = record.deals[0]
    is_whole_sale = sale.is_assignment and sale.is_recorded and sale.covers_entire_right and not sale.territory
    is_earlier = sale.contract_day < (licence.act.signed_on or licence.start_day)
    return is_whole_sale and is_earlier and (sale.office, sale.grantor) == (office, licence.act.licensor)


def _format_flag(flag: bool) -> str:  # noqa: FBT001 - the value to format
    return "yes" if flag else "no"


# ---- European patents ---------------------------------------------------------------------------


def _compare_european_territory(event: EffectShown, record: RightState, book: RecordBook, day: int) -> Comparisons:
    """Check that a dealing has no stated effect at the EPO once a state has the patent, nor a "no" where none has it.

    Some states need no request for validation, and a Unitary Patent may cover others.
    """
    if record.european_grant is None or event.verb == "extend":
        return
    family = european_patent.list_family(record, book)
    parts = [(office, part) for member in family for office, part in member.parts.items()]
    if event.office == EPO and any(part.route == VALIDATION_ROUTE for _, part in parts):
        yield "legal-effect", (event.act, event.has_effect), (event.act, "")

    has_part = any(office == event.office and part.dates for office, part in parts)
    is_in_force = any(book.is_live_on(member, EPO, day) for member in family)
    is_followed = not any(member.periods_untracked_reason for member in family)
    if event.office in EUROPEAN_PATENT_STATES and is_in_force and is_followed and not has_part:
        yield "legal-effect", (event.act, event.has_effect), (event.act, "unknown")


def _compare_european_recordal(event: EffectShown, registers: set[OfficeId], record: RightState) -> Comparisons:
    """Check that a dealing which the EPO has recorded is not called unrecorded, and that no other is left open.

    `registers` have recorded it. It may also depend on the EPO's recordal of another dealing, such as a rival.
    """
    rule = _RULE_BY_REASON.get(event.reason)
    if EPO in registers and rule and rule.is_recorded is False:
        yield "legal-effect", (event.act, event.reason), (event.act, _EUROPEAN_RECORDAL)
    if event.reason == _EUROPEAN_RECORDAL and not record.has_european_recordal:
        yield "recordal", (event.act, EPO), (event.act, "")


# ---- ends ---------------------------------------------------------------------------------------


def _compare_end(event: EffectShown, end_reason: str, lasts: bool | None) -> Comparisons:  # noqa: FBT001 - a fact
    """Check that what has ended has no effect, and that what lasts is not reported as ended for this reason."""
    if lasts is False and event.has_effect == "yes":
        yield "legal-effect", (event.act, event.has_effect), (event.act, end_reason)
    elif lasts:
        yield "effect-end", (event.act, event.reason if event.reason == end_reason else ""), (event.act, "")


def map_licence_recordals(record: RightState) -> LicenceRecordals:
    """Map the office and reference of each accepted request for a licence to all recordals of that licence."""
    requests_by_contract: dict[str, set[tuple[str, str]]] = {}
    for licence in record.licences:
        requests_by_contract.setdefault(licence.contract, set()).add(licence.request)
    recordals: LicenceRecordals = {}
    for licence in record.licences:
        for request in requests_by_contract[licence.contract] if licence.contract else (licence.request,):
            recordals.setdefault(request, []).append(licence)
    return recordals


def _is_licence_running(recordals: list[GrantedLicence], day: int) -> bool | None:
    """Return whether a licence still runs. None if it has ended in only some of its registers."""
    is_running = {day < licence.end_day for licence in recordals}
    return is_running.pop() if len(is_running) == 1 else None


def _is_pledge_standing(event: EffectShown, record: RightState) -> bool | None:
    """Return whether a pledge is undischarged. None if it was refused."""
    key = (event.recorded_at, event.act)
    if any((interest.office, interest.reference) == key for interest in record.interests):
        return True
    if any((interest.office, interest.reference) == key for interest in record.discharged_interests):
        return False
    return None


# ---- recordal -----------------------------------------------------------------------------------


def _find_effect_path(deal: Deal) -> str:
    if not deal.is_assignment:
        return f"{_RANK}.pledge_effect"
    return f"{_RANK}.succession_effect" if deal.is_succession else "transfer.effect"


def _list_licence_effects(licence: GrantedLicence, kind: Kind, law: LegalProfile) -> list[Effect | None]:
    """List the classes of effect under which the office may judge a licence, the ordinary one first."""
    effects: list[Effect | None] = [get_fact_value(law.fact("licence.effect", kind))]
    exclusive_effect = get_fact_value(law.fact(f"{_RANK}.exclusive_licence_effect", kind))
    if licence.act.exclusive and exclusive_effect:
        remains_non_exclusive = get_fact_value(law.fact(f"{_RANK}.non_exclusive_licence_remains", kind))
        effects = [exclusive_effect, *effects] if remains_non_exclusive else [exclusive_effect]
    if get_fact_value(law.fact(f"{_RANK}.unrecordable_binds", kind)):
        effects.append(Effect.DECLARATORY)
    return effects


def _is_licence_recorded(event: EffectShown, licence: GrantedLicence, record: RightState) -> bool | None:
    """Return whether a licence is on record for the reporting office. None if another recordal may count for it."""
    if licence.office == event.office == event.recorded_at:
        return True
    registers = record.index_licences().registers.get(licence.act.licensee, set())
    return False if registers.isdisjoint((event.office, WIPO)) else None


def _is_deal_recorded(event: EffectShown, deal: Deal, record: RightState, book: RecordBook) -> bool | None:
    """Return whether an assignment or pledge is on record for the reporting office. None if that is not tracked."""
    if deal.office == event.office:
        return True
    is_wipo_involved = any(signer == WIPO for _, signer in record.entries)
    if is_wipo_involved or not book.has_one_title or deal is not record.deals[-1] or record.has_upheld_title_claim:
        return None
    if event.office in european_patent.list_recording_offices(deal, record, book):
        return None  # only an earlier sale may be outstanding there
    return False if record.pending_recordals.get(event.office) else None
