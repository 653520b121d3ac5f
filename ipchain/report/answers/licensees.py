"""Finds the recorded licences that are in force on the day in question, and describes them."""

from collections.abc import Iterator, Sequence

from ipchain.foundation.names import OfficeId
from ipchain.report.answers.holder_names import name_holder
from ipchain.report.answers.legal_names import describe_place
from ipchain.rights.office_law.legal_profile import collect_regions
from ipchain.rights.records.licences import Licence, clip_sublicences, territories_overlap
from ipchain.rights.records.right import Right
from ipchain.sentences.clauses import format_date, join_with_and, question_clause
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def list_current_licences(run: RunFacts, right_id: str, at_office: str) -> list[Licence]:
    """List the licences in force on any ledger; with `at_office`, those that cover this office or member state.

    One contract can be recorded several times: in full, or as an extract that covers a single territory. Prefer the
    recordal of the full contract, and list the extracts only if no full recordal is listed.
    """
    # The key identifies a licence across ledgers: the contract of a full recordal, otherwise the licence's ledger
    # entry, and without either its office and number.
    licences: dict[object, Licence] = {}
    for ledger in run.ledgers.values() or (run,):
        right = ledger.law.ledger_state.rights.get(right_id)
        if right is None:
            continue

        contract_by_entry = {recordal.entry: recordal.contract for recordal in right.recordals}
        full_entries = {recordal.entry for recordal in right.recordals if not recordal.is_extract}
        extract_entries = contract_by_entry.keys() - full_entries
        extracts_last = sorted(clip_sublicences(right.licences), key=lambda licence: licence.entry in extract_entries)

        for licence in extracts_last:
            is_listed_in_full = contract_by_entry.get(licence.entry) in licences
            if is_listed_in_full:
                continue
            if right.is_in_force(licence, run.end_date) and _covers(run, right, licence, OfficeId(at_office)):
                key = contract_by_entry[licence.entry] if licence.entry in full_entries else licence.entry
                licences.setdefault(key or (licence.office, licence.number), licence)
    return list(licences.values())


def _covers(run: RunFacts, right: Right, licence: Licence, place: OfficeId) -> bool:
    """Return whether the licence still covers `place`. An empty `place` stands for anywhere.

    A place is covered directly, or as a member state of a licensed regional office such as EUIPO.
    """
    if not place:
        return True
    day = run.end_date
    licensed_offices = right.list_licensed_offices(licence, day)
    offices = [office for office in licensed_offices if right.find_licence_end(licence, office, day) is None]
    if place in offices:
        return True

    regions = collect_regions(profile.legal for profile in run.all_profiles.values())
    is_in_licensed_region = any(place in regions.get(office, ()) for office in offices)
    return is_in_licensed_region and territories_overlap(licence.named_territory, (place,), regions)


def name_licensees(run: RunFacts, right: Right, licences: Sequence[Licence], at_office: str) -> Sentence:
    """Answer who holds these licences."""
    parties = dict.fromkeys(licence.licensee for licence in licences)
    if not parties:
        return question_clause("no-licensee")
    names = join_with_and(name_holder(run, party, right, at_office) for party in parties)
    return question_clause("licensed-to", parties=names, count=len(parties))


def describe_terms(run: RunFacts, right: Right, licences: Sequence[Licence]) -> Iterator[Sentence]:
    """Describe the type, territory, classes and term of each licence."""
    for licence in licences:
        scope = join_with_and(describe_place(run, code) for code in licence.named_territory)
        if licence.goods:
            scope = question_clause("licence-classes", places=scope, classes=licence.goods, count=len(licence.goods))
        last_day = licence.last_day
        term = question_clause("licence-until", day=format_date(last_day)) if last_day else None
        exclusivity = {True: "exclusive", False: "non-exclusive", None: "unspecified"}[licence.exclusive]
        yield question_clause(
            "licence-terms",
            party=name_holder(run, licence.licensee, right),
            licence=question_clause(f"{exclusivity}-{'sublicence' if licence.parent_number else 'licence'}"),
            scope=scope,
            term=term or question_clause("licence-without-term"),
        )
