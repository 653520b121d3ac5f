"""Describes under which names the owners of a right stand at each office, and why.

The names are decided by `ipchain.rights.corrections.name_changes`.

A "part" is a right as one register holds it. A "designation" is a part that an international registration created. WIPO
records changes of name for all designations at once, but not for the "basic mark", the national or regional mark on
which the international registration is based.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from itertools import takewhile

from ipchain.foundation.names import OfficeId, PartyId
from ipchain.report.answers.grounds import cite_sources
from ipchain.report.answers.legal_names import ground_clause, is_regional_office
from ipchain.rights.corrections.name_changes import find_name_change, is_designation, is_kept_at_wipo
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import NameChange, Right
from ipchain.scenario.sections.steps import Step
from ipchain.sentences.clauses import (
    answer_clause,
    join_clauses,
    join_with_and,
    make_literal_clause,
    question_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

Registers = Mapping[OfficeId, RegisterPart]
"""Offices, each with the part whose names its register shows."""


def find_registers(right: Right, day: date, at_office: str = "") -> dict[OfficeId, RegisterPart]:
    """Find the registers that hold the right on this day.

    With `at_office`, return only that register. Otherwise return those in which the right is live, or all of them if it
    is live in none. WIPO counts as a register of the designations, even if it has no part of its own.
    """
    parts = right.list_parts_on(day) if at_office else (right.list_live_parts(day) or right.list_parts_on(day))
    registers = {part.office: part for part in parts}
    designation = next(filter(is_designation, parts), None)
    if designation is not None and is_kept_at_wipo(right):
        registers.setdefault(INTERNATIONAL_BUREAU, designation)
    return {office: registers[office] for office in sorted(registers) if at_office in {"", office}}


def list_names(run: RunFacts, right: Right, part: RegisterPart) -> dict[str, str]:
    """Map each owner to its name in this part's register."""
    names = {}
    for party, _, _ in right.get_title_at(part.office).list_owners():
        change = find_name_change(right, party, part)
        names[party] = change.name if change else run.names.party(party).localize().en
    return names


def describe_names(run: RunFacts, right: Right, registers: Registers) -> Sentence:
    """Say under which names the owners stand in these registers."""
    offices_by_names: dict[tuple[str, ...], list[OfficeId]] = {}
    renamed_first = sorted(registers, key=lambda code: not _list_changes_in_effect(right, {code: registers[code]}))
    for office in renamed_first:
        offices_by_names.setdefault(tuple(list_names(run, right, registers[office]).values()), []).append(office)
    changes = _list_changes_in_effect(right, registers)

    if len(offices_by_names) > 1:
        groups = (
            question_clause("name-at", names=_join_names(names), offices=run.names.offices(offices))
            for names, offices in offices_by_names.items()
        )
        key = "one-request-not-enough" if len(right.name_changes) == 1 else "names-differ"
        # Registers with titles of their own can differ in the owner, although none of them has an outdated name.
        if right.other_titles and not any(_list_outdated_offices(right, registers, change) for change in changes):
            key = "owners-differ"
        return question_clause(key, groups=join_clauses(groups))

    ((names, offices),) = offices_by_names.items()
    if not changes:
        return question_clause("name-as-entered", names=_join_names(names), offices=run.names.offices(offices))
    key = "name-changed-everywhere" if len(offices) > 1 else "name-changed"
    return question_clause(key, names=_join_names(names), offices=run.names.offices(offices), count=len(changes))


def name_holder(run: RunFacts, party: str, right: Right | None, office: str = "", day: date | None = None) -> Sentence:
    """Name a party as this office's register of the right does. If the office has none, use all its registers.

    A changed name is given with the original one, which the scenario's steps use. `day` defaults to the run's last day.
    """
    first_name = run.names.party(party)
    if right is None or not right.name_changes:
        return first_name
    day = day or run.end_date
    registers = find_registers(right, day, office) or find_registers(right, day)

    offices_by_name: dict[str, list[OfficeId]] = {}
    for register, part in registers.items():
        change = find_name_change(right, party, part)
        if change is not None and change.name != first_name.localize().en:
            offices_by_name.setdefault(change.name, []).append(register)
    if not offices_by_name:
        return first_name

    name, offices = next(iter(offices_by_name.items()))
    if len(offices) == len(registers):
        return question_clause("renamed", party=first_name, name=make_literal_clause(name))
    groups = (
        question_clause("name-at", names=make_literal_clause(name), offices=run.names.offices(offices))
        for name, offices in offices_by_name.items()
    )
    # `localize` turns the offices into plain text, so code that searches the clause for names finds only the party.
    return question_clause("renamed-in-part", party=first_name, names=join_clauses(groups).localize())


def name_renamed_parties(run: RunFacts, step: Step) -> dict[str, Sentence]:
    """Name each party whose change of name was on record for the step's right before the step was decided."""
    ledger = run.find_ledger(step)
    final_right = ledger.law.ledger_state.rights.get(step.right)
    if final_right is None or not final_right.name_changes or step.id not in ledger.requests.step_heights:
        return {}

    history = ledger.law.ledger_state.list_changes(step.right, ledger.requests.step_heights[step.id].office_height)
    earlier_changes = list(takewhile(lambda change: change.entry.reference != step.id, history))
    if not earlier_changes:
        return {}
    right = earlier_changes[-1].after
    day = run.requests.step_results[step.id].decided_on
    return {change.party: name_holder(run, change.party, right, step.office, day) for change in right.name_changes}


def explain_names(run: RunFacts, right: Right, registers: Registers) -> Iterator[Sentence]:
    """Explain which request gave each register its name, and which registers still need one."""
    for change, offices in _list_changes_in_effect(right, registers).items():
        arguments = {"office": run.names.office(change.office), "name": make_literal_clause(change.name)}
        other_offices = [office for office in offices if office != change.office]
        if change.office == INTERNATIONAL_BUREAU and other_offices:
            clause = question_clause("renamed-at-wipo", offices=run.names.offices(other_offices), **arguments)
            yield _cite_treaty(clause, right)
            continue
        if change.office in offices:
            yield question_clause("renamed-at-office", **arguments)
        if other_offices:
            yield question_clause("renamed-before", offices=run.names.offices(other_offices), **arguments)

    yield from _explain_outdated_names(run, right, registers)
    owners = _list_owners(right, registers)
    if any(change.party in owners for change in right.name_changes):
        yield question_clause("same-holder")


def describe_name_change_step(run: RunFacts, step: Step) -> Iterator[Sentence]:
    """Say which other registers an accepted change of name has reached, and which it has left as they were."""
    if step.verb != "record" or not run.law.state.is_known:
        return
    for right_change in run.law.state.changes.get(step.right, ()):
        right = right_change.after
        if right_change.entry.reference != step.id or not right.name_changes:
            continue
        change = right.name_changes[-1]
        if change.reference != step.id:
            continue

        registers = find_registers(right, right_change.day)
        reached_offices = _list_changes_in_effect(right, registers).get(change, ())
        if other_offices := [office for office in reached_offices if office != change.office]:
            yield _cite_treaty(answer_clause("line-renamed-also", offices=run.names.offices(other_offices)), right)
        if outdated_offices := _list_outdated_offices(right, registers, change):
            yield answer_clause("line-not-renamed", offices=run.names.offices(outdated_offices))


def _explain_outdated_names(run: RunFacts, right: Right, registers: Registers) -> Iterator[Sentence]:
    """Say where a request is still needed, because a register lacks an owner's newest name."""
    owners = _list_owners(right, registers)
    newest_changes = {change.party: change for change in right.name_changes if change.party in owners}
    outdated_offices = dict.fromkeys(
        office for change in newest_changes.values() for office in _list_outdated_offices(right, registers, change)
    )
    basic_mark_office = right.international.basic_mark_office if right.international else ""
    designated_offices = [office for office in outdated_offices if is_designation(registers[office])]
    direct_offices = [office for office in outdated_offices if office not in {*designated_offices, basic_mark_office}]
    regional_offices = [office for office in direct_offices if is_regional_office(run, office)]
    national_offices = [office for office in direct_offices if office not in regional_offices]

    separate_rights = []
    if basic_mark_office in outdated_offices and basic_mark_office not in designated_offices:
        separate_rights.append(question_clause("basic-mark-at", office=run.names.office(basic_mark_office)))
    if national_offices:
        separate_rights.append(question_clause("national-right-at", offices=run.names.offices(national_offices)))
    if regional_offices:
        separate_rights.append(ground_clause("regional-right-at", offices=run.names.offices(regional_offices)))
    if separate_rights:
        yield question_clause("rename-separately", rights=join_with_and(separate_rights))
    if designated_offices and is_kept_at_wipo(right):
        yield _cite_treaty(question_clause("rename-at-wipo", offices=run.names.offices(designated_offices)), right)
    elif newest_changes and not is_kept_at_wipo(right) and any(map(is_designation, registers.values())):
        yield _cite_treaty(question_clause("rename-without-wipo"), right)


def _list_outdated_offices(right: Right, registers: Registers, change: NameChange) -> list[OfficeId]:
    """List the registers that have the party of this change under another name."""
    changes = {office: find_name_change(right, change.party, part) for office, part in registers.items()}
    offices = [office for office, present in changes.items() if present is None or present.name != change.name]
    return [office for office in offices if not right.other_titles or right.get_title_at(office).share_of(change.party)]


def _list_changes_in_effect(right: Right, registers: Registers) -> dict[NameChange, list[OfficeId]]:
    """Map each change that gives an owner its present name in some register to those registers."""
    offices_by_change: dict[NameChange, list[OfficeId]] = {}
    for party in _list_owners(right, registers):
        for office, part in registers.items():
            change = find_name_change(right, party, part)
            if change and right.get_title_at(office).share_of(party):
                offices_by_change.setdefault(change, []).append(office)
    return offices_by_change


def _list_owners(right: Right, registers: Registers) -> list[PartyId]:
    """List the parties that any of these registers shows as an owner."""
    titles = map(right.get_title_at, registers)
    return list(dict.fromkeys(PartyId(party) for title in titles for party, _, _ in title.list_owners()))


def _join_names(names: Sequence[str]) -> Sentence:
    return join_with_and(map(make_literal_clause, names))


def _cite_treaty(clause: Sentence, right: Right) -> Sentence:
    sources = cite_sources(Grounds(clauses.CENTRAL_CHANGE_OF_NAME, kind=right.kind))
    return answer_clause("by-sources", clause=clause, sources=sources)
