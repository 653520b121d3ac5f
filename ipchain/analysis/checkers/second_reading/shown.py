"""What an office must report about a right at the end of a run, and about a certificate that it verifies.

The expected values come from the checkers' own record of the ledger's entries. The guarantee `register-rules` reports
any difference. A *part* is a right as it stands in one register. Days are date ordinals.
"""

from collections.abc import Iterable, Iterator
from datetime import date

from ipchain.analysis.checkers.second_reading import contract_history, european_patent, own_legal_owners
from ipchain.analysis.checkers.second_reading.contract_records import RefusedGrant
from ipchain.analysis.checkers.second_reading.holders import find_name
from ipchain.analysis.checkers.second_reading.legal_days import NEVER
from ipchain.analysis.checkers.second_reading.licences import classes_overlap
from ipchain.analysis.checkers.second_reading.office_facts import get_fact_value
from ipchain.analysis.checkers.second_reading.owner_changes import apply_changes, list_unrecorded_changes
from ipchain.analysis.checkers.second_reading.periods import grant_tacitly
from ipchain.analysis.checkers.second_reading.record import (
    LIVE_STATES,
    WIPO,
    Deal,
    RecordBook,
    RightState,
    is_open_to_challenge,
    list_standing_interests,
)
from ipchain.analysis.checkers.second_reading.rival_deals import find_owners_in_law, find_prevailing_deal
from ipchain.analysis.checkers.second_reading.shares import Owners, are_same_owners
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import ItemsShown, OwnersShown, RegisterShown
from ipchain.rights.office_law.legal_profile import Effect

Comparisons = Iterator[tuple[str, object, object]]
"""Triples of a subject, the value that the office reports, and the expected value."""


def compare_right(
    register: RegisterShown, items: ItemsShown, record: RightState, book: RecordBook, final_day: int | None
) -> Comparisons:
    """Compare the classes, uses, licensees, challenges, interests and owners that an office reports for a right."""
    live_offices = frozenset(
        office for office, state in register.statuses if state in LIVE_STATES and office in record.parts
    )
    for office, classes in items.classes:
        dates = record.get_dates(office)
        if office in live_offices and (dates or not record.parts[office].objected_classes):
            grant_tacitly(book, record, office, final_day or book.today)
            undecided = record.parts[office].objected_classes if dates and dates.state_before_tacit_grant else set()
            yield "classes", classes, tuple(sorted(record.find_remaining_classes(office) - undecided))

    reported_uses = [(reference, classes) for _, reference, classes, _ in items.uses]
    expected_uses = [(reference, classes) for _, reference, classes, _ in record.uses]
    yield "uses", reported_uses, expected_uses
    yield from _compare_licensees(register, record, live_offices, book.ledger_day)
    yield from _compare_challenges(items, record, dict(register.statuses))

    reported_interests = sorted(reference for _, reference, *_ in items.interests)
    expected_interests = sorted(interest.reference for interest in list_standing_interests(record, live_offices))
    yield "interests", reported_interests, expected_interests
    for office in sorted(live_offices):
        yield from _compare_pledge_ranks(items, record, office, book)

    for office, reported_owners in items.owners_in_law:
        if office not in live_offices:
            continue
        if book.has_one_title:
            expected_owners = find_owners_in_law(record, book.profiles[office])
        else:
            expected_owners = own_legal_owners.find_owners_in_law(record, office, book, final_day)
        if european_patent.rests_on_european_recordal(record, office, book):
            if not reported_owners:
                continue  # whether the state takes that recordal as its own is not known
            if get_fact_value(book.profiles[office].fact("transfer.effect", record.kind)) is Effect.CONSTITUTIVE:
                expected_owners = expected_owners and ()
        if expected_owners is not None and not are_same_owners(reported_owners, expected_owners):
            reported_parties = [party for party, _, _ in reported_owners]
            expected_parties = [party for party, _, _ in expected_owners]
            yield "owners-in-law", reported_parties, expected_parties


def compare_owners(event: OwnersShown, record: RightState, book: RecordBook) -> Comparisons:
    """Compare each register's own owners of record, and those after the changes that only other offices have."""
    owners_by_register = dict(event.by_register)
    owners_on_ledger = dict(event.on_ledger)
    changes = book.owner_changes.get(record.name.partition("/")[0], ())
    has_designations = WIPO in record.titles and not record.treaty_offices.isdisjoint(record.titles)
    required_offices = (record.parts.keys() - {WIPO, *record.pending_designations}) | (
        {WIPO} if has_designations else set()
    )
    for office in sorted(required_offices | owners_by_register.keys()):
        owners = record.titles[office].owners if office in record.titles else ()
        yield "owners", _format_owners(office, owners_by_register.get(office, ())), _format_owners(office, owners)

        unrecorded_changes = list_unrecorded_changes(changes, office)
        if any(change.is_uncertain or not change.is_coverage_known for change in changes):
            continue
        classes = record.nice_classes
        whole_changes = (change for change in unrecorded_changes if classes <= set(change.act.part_of or classes))
        owners = apply_changes(owners, whole_changes) if book.registers == "cross-checked" else ()
        yield (
            "owners-on-ledger",
            _format_owners(office, owners_on_ledger.get(office, ())),
            _format_owners(office, owners),
        )


def _format_owners(office: OfficeId, owners: Owners) -> tuple[str, ...]:
    return office, *(f"{party} {numerator}/{denominator}" for party, numerator, denominator in sorted(owners))


def compare_names(
    register: RegisterShown, names: Iterable[tuple[OfficeId, str, str]], record: RightState
) -> Comparisons:
    """Compare the new names that an office reports for the owners, in each register where the right is live."""
    reported_names = {(office, party): name for office, party, name in names}
    if not reported_names and not record.holder_names:
        return
    for office, state in register.statuses:
        if state not in LIVE_STATES:
            continue
        for party in sorted(record.get_owner_names_at(office)):
            expected_name = find_name(record, party, office)
            if expected_name is not None:
                yield "names", (office, reported_names.get((office, party), "")), (office, expected_name)


def _compare_licensees(
    register: RegisterShown, record: RightState, live_offices: frozenset[OfficeId], day: int
) -> Comparisons:
    """Compare the licensees. A licence with a term may be missing, because the run may have gone on after `day`."""
    if record.pending_designations:
        return  # an unanswered designation may have been accepted tacitly since

    possible_licensees = set()
    certain_licensees = set()
    for licence in record.licences:
        offices = live_offices.intersection(licence.offices)
        covers_live_class = any(
            classes_overlap(licence.act.part_of, tuple(record.find_remaining_classes(office))) for office in offices
        )
        if not covers_live_class:
            continue
        if licence.end_day > day:
            possible_licensees.add(licence.act.licensee)
        if licence.end_day == NEVER and licence.start_day <= day:
            certain_licensees.add(licence.act.licensee)

    expected_licensees = certain_licensees | possible_licensees.intersection(register.licensees)
    yield "licensees", sorted(register.licensees), sorted(expected_licensees)


def _compare_challenges(items: ItemsShown, record: RightState, states: dict[OfficeId, str]) -> Comparisons:
    """Compare each challenge's result, the classes lost by it and, if known, the day from which it takes effect."""
    reported_outcomes = {
        (office, reference): (result, lost_classes, effective_from)
        for office, reference, *_, result, lost_classes, effective_from in items.challenges
    }
    for challenge in record.challenges:
        office = challenge.office
        if not challenge.reference or office not in record.parts or office in record.pending_designations:
            continue

        is_open = is_open_to_challenge(challenge.ground, states.get(office, ""), record.parts[office])
        result = "lapsed" if challenge.result == "pending" and not is_open else challenge.result
        expected: tuple[object, ...] = (result, challenge.lost_classes)
        if challenge.effective_day is not None:
            expected += (format_iso_day(challenge.effective_day),)
        reported = reported_outcomes.get((office, challenge.reference), ())[: len(expected)]
        yield "challenges", (challenge.reference, *reported), (challenge.reference, *expected)


def _compare_pledge_ranks(items: ItemsShown, record: RightState, office: OfficeId, book: RecordBook) -> Comparisons:
    """Check that the prevailing pledge is listed first, if the register's only interests are two ranked pledges."""
    ranks = [(reference, rank) for register, reference, _, _, rank in items.interests if register == office]
    index_by_reference = {deal.reference: index for index, deal in enumerate(record.deals) if deal.office == office}
    indices = [index_by_reference[reference] for reference, rank in ranks if rank and reference in index_by_reference]
    if len(ranks) != 2 or len(indices) != 2:
        return

    listed_first = record.deals[indices[0]]
    earlier_index, later_index = sorted(indices, key=lambda index: (record.deals[index].entry_day, index))
    earlier = _restate_notice(record.deals[earlier_index], record.deals[later_index], record, book)
    later = _restate_notice(record.deals[later_index], earlier, record, book)
    law = book.profiles[office]
    effect = get_fact_value(law.fact("registers.KIND.rank.pledge_effect", record.kind))
    winner = find_prevailing_deal(earlier, later, effect, record.kind, law)
    if winner:
        yield "first-pledge", listed_first.reference, winner.reference


def _restate_notice(pledge: Deal, rival: Deal, record: RightState, book: RecordBook) -> Deal:
    """Give a pledge notice of its rival if any request for the one contract names any request for the other."""
    family_name = record.name.partition("/")[0]

    def find_references(deal: Deal) -> set[str]:
        for contract in contract_history.get_family_contracts(record, book).contracts:
            if (deal.office, deal.reference) in contract.requests:
                refused = contract_history.list_refused_requests(contract.name, contract.requests, record, book)
                return {reference for _, reference in contract.requests} | {request.reference for request in refused}
        return {deal.reference}

    own_references = {pledge.reference} if pledge.known_rival_reference else find_references(pledge)
    original = book.records.get(family_name, record)
    family = contract_history.list_descendants(original, book)
    requests: list[Deal | RefusedGrant] = [deal for member in family for deal in member.deals]
    requests += book.refused_grant_requests.get(family_name, ())
    known_references = {request.known_rival_reference for request in requests if request.reference in own_references}
    for contract in contract_history.get_family_contracts(record, book).contracts:
        if (pledge.office, pledge.reference) in contract.requests and not pledge.known_rival_reference:
            known_references |= contract.known_rival_references
    if known_references.isdisjoint(find_references(rival)):
        return pledge
    return pledge._replace(known_rival_reference=rival.reference)


def compare_liveness(register: RegisterShown, record: RightState, book: RecordBook, day: int) -> Comparisons:
    """Check that each part whose periods are known is reported as live exactly if they say that it is."""
    for office, reported_state in register.statuses:
        if not record.get_dates(office) or office in record.pending_designations:
            continue
        grant_tacitly(book, record, office, day)
        should_be_live = book.is_live_on(record, office, day)
        if should_be_live is None:
            continue

        if should_be_live == (reported_state in LIVE_STATES):
            expected_state = reported_state
        else:
            expected_state = "in-force" if should_be_live else "expired"
        yield "life", (office, reported_state), (office, expected_state)


def find_last_day(record: RightState, office: OfficeId, day: int) -> str | None:
    """Return the last day of protection of a national part that is protected, or has expired or lapsed by `day`.

    The result is an ISO date. It is empty if the law does not give the day, and None if it cannot be checked.
    """
    dates = record.get_dates(office)
    part = record.parts.get(office)
    if dates is None or part is None:
        return None
    if part.is_void:
        return format_iso_day(part.filing_day - 1)
    if part.state not in LIVE_STATES or part.is_revoked:
        return None
    if dates.international_registration or office in record.pending_designations:  # a designation
        return None

    if dates.last_class_fall_day < NEVER and dates.has_ended_unprotected(day):
        return None
    if dates.is_live_on(day):
        has_running_term = dates.find_stage(day) == "protected" and dates.expiry_day < NEVER - 1
        return format_iso_day(dates.expiry_day - 1) if has_running_term else None
    if dates.lapse_day <= dates.expiry_day and dates.lapse_effective_day is None:
        return ""

    ended_on = dates.find_effective_end()
    if ended_on is None:
        return None
    # A decision on a part that has ended strikes no class, but still takes its protection.
    late_losses = (
        challenge.lost_classes
        for challenge in record.challenges
        if challenge.office == office and challenge.ground != "title" and challenge.decision_day >= ended_on
    )
    has_lost_all_classes = record.nice_classes and not record.find_remaining_classes(office).difference(*late_losses)
    if has_lost_all_classes and dates.registration_day < ended_on:
        # A division can leave a part with only classes that it had already lost. It then ended with the last of them.
        loss_days = [_find_loss_day(record, office, nice_class) for nice_class in record.nice_classes]
        if None in loss_days:
            return None
        ended_on = min(ended_on, max(filter(None, loss_days)))
    return format_iso_day(ended_on - 1)


def _find_loss_day(record: RightState, office: OfficeId, nice_class: int) -> int | None:
    """Find the first day on which the part no longer covers this class in law, or None if that is unknown."""
    part = record.parts[office]
    for challenge in record.challenges:
        concerns_part = challenge.office == office and challenge.filing_day >= part.filing_day
        if concerns_part and challenge.ground != "title" and nice_class in challenge.lost_classes:
            if challenge.effective_day is None:
                return None
            return challenge.effective_day or max(challenge.filing_day, challenge.decision_day)

    if nice_class not in part.lost_classes:
        return None
    _, proceedings_ended = part.lost_classes[nice_class]
    return proceedings_ended


def format_iso_day(day: int) -> str:
    """Format a day as an ISO date, as events do. Day 0 gives an empty string."""
    return date.fromordinal(min(day, NEVER - 1)).isoformat() if day else ""


def list_allowed_certificate_reasons(
    record: RightState, entry: str, issuer: OfficeId, book: RecordBook, latest_day: int
) -> set[str] | None:
    """Return the reasons for which an office may call a genuine certificate of `entry` outdated, up to `latest_day`.

    An empty string among them means that the office may call it current. None means that any answer is accepted.
    """
    entry_hashes = [entry_hash for entry_hash, _ in record.entries]
    if entry not in entry_hashes:
        return None
    is_hand_over = entry in record.hand_over_entries
    if is_hand_over and not contract_history.are_batches_tracked(record, book):
        return None
    is_latest_hand_over = any(entry == latest_entry for _, latest_entry in record.goods_batches.values())
    goods_reason = "" if is_latest_hand_over else "goods-handed-on"
    if issuer not in record.parts:  # its part may have been sold since
        return {goods_reason, "right-ended"} if is_hand_over else None

    entry_number = entry_hashes.index(entry) + 1
    _, signer = record.entries[entry_number - 1]

    liveness = {book.is_live_on(record, issuer, day) for day in (book.ledger_day, latest_day)}
    is_issuers_older_entry = signer == issuer and entry_number < len(record.entries)
    if liveness == {False} and (is_issuers_older_entry or entry_number < record.parts[issuer].ending_entry_number):
        return {"right-ended"}

    if is_hand_over:
        reason = goods_reason
    else:
        reason = "owner-changed" if record.titles.get(issuer, record).entry_count_at_owner_change > entry_number else ""
    return {reason} if liveness == {True} else {reason, "right-ended"}
