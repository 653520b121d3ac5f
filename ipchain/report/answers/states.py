"""Builds the clauses on a right's status on the last day of a run, on its licensees, and on missing consents.

A right has one `RegisterPart` in each register that holds it. A designation is a part that comes from an international
registration. It can end with its "basis": that registration, or the national mark on which that depends.
"""

from collections.abc import Collection, Iterator, Sequence
from datetime import date
from typing import NamedTuple

from ipchain.foundation.names import OfficeId
from ipchain.report.answers.effects import describe_ineffective_licence
from ipchain.report.answers.holder_names import name_holder
from ipchain.report.answers.legal_names import ground_clause
from ipchain.report.answers.tags import Tag
from ipchain.report.answers.unverified import state_is_unverified
from ipchain.rights.acts import get_act_kind
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_effects.standing import has_territory
from ipchain.rights.life_cycles.lifecycle import ENDS_WITHOUT_CAUSE, State
from ipchain.rights.office_law.clauses import DEPENDENCY, SURRENDER
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Right
from ipchain.rights.records.status import find_status
from ipchain.scenario.sections.steps import License, Step
from ipchain.sentences.clauses import answer_clause, format_date, join_clauses, join_with_and, legal_clause
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def list_territorial_parts(run: RunFacts, right_id: str) -> list[RegisterPart]:
    """List the right's parts, except those that cover no territory."""
    if right_id not in run.law.state.rights:
        return []
    rights = run.law.state.rights
    parts = rights[right_id].list_parts_on(run.end_date)
    return [part for part in parts if has_territory(rights[right_id], part.office, rights.values())]


def list_parts_ended_with_basis(run: RunFacts, right_id: str) -> list[RegisterPart]:
    """List the right's designations that ended with its basis."""
    return [
        part
        for part in list_territorial_parts(run, right_id)
        if has_ended_with_basis(run.law.state.rights[right_id], part)
    ]


def has_ended_with_basis(right: Right, part: RegisterPart) -> bool:
    """Return whether a designation ended with its basis, or by renunciation of the international registration."""
    if part.is_live or not part.route:
        return False
    cause = right.find_ending(part).cause
    if cause is SURRENDER:
        return part.status_history[-1] == right.find_renunciation()
    return cause is DEPENDENCY


def _has_ended_with_basic_mark(right: Right, part: RegisterPart) -> bool:
    """Return whether a designation ended with a national or regional mark, rather than by an act at WIPO."""
    has_basic_mark = right.international is not None and right.international.basic_mark_office != INTERNATIONAL_BUREAU
    return has_basic_mark and right.find_ending(part).cause is DEPENDENCY


class _StatusWording(NamedTuple):
    """The sentence for the status of a part, and its facts. Offices for which they are equal share one clause."""

    sentence_key: str
    state: str
    since: date
    is_date_known: bool


def describe_right_state(run: RunFacts, right_id: str, parts: Collection[RegisterPart]) -> Sentence | None:
    """Describe the status of these parts, as in `AURORA is registered at EUIPO`. Return None if there are no parts.

    For a part that has ended, the clause gives the date, and says if the part ended with its basis.
    """
    offices_by_status: dict[_StatusWording, list[Sentence]] = {}
    for part in parts:
        right = run.law.state.rights[right_id]
        status = _choose_wording(right, part, run.end_date)
        office_name = run.names.office_with_caveat(part.office, unverified=state_is_unverified(run, right, part))
        offices_by_status.setdefault(status, []).append(office_name)

    clauses = []
    for status, office_names in offices_by_status.items():
        clause = legal_clause(
            status.sentence_key,
            right=run.names.right(right_id),
            state=status.state,
            offices=join_with_and(office_names),
            day=format_date(status.since),
        )
        clauses.append(qualify_uncertain_end(clause, is_known=status.is_date_known))
    return join_clauses(clauses) if clauses else None


def _choose_wording(right: Right, part: RegisterPart, today: date) -> _StatusWording:
    status = find_status(right, part)
    state = status.state.value
    if status.ended_on is None:
        return _StatusWording("state-is", state, today, is_date_known=True)

    is_date_known = status.last_day is not None
    if has_ended_with_basis(right, part):
        key = "state-fell" if _has_ended_with_basic_mark(right, part) else "state-ceased"
        return _StatusWording(key, state, status.since, is_date_known)
    return _StatusWording("state-since", state, status.ended_on, is_date_known)


def find_end_of_patent(run: RunFacts, right: Right, part: RegisterPart) -> State | None:
    """Find whether an ended patent was refused, withdrawn or surrendered, which its own states do not tell.

    Return None for any other end, such as a lapse, and for a kind of right whose state says it.
    """
    if part.state not in ENDS_WITHOUT_CAUSE:
        return None
    if part.is_void:  # the EPO revoked it, even if the owner asked for that with `surrender`
        return None
    for change in reversed(run.law.state.changes.get(right.id, ())):
        before = change.before.find_part(part.office, change.day) if change.before else None
        if before is None or not before.is_live:
            continue
        after = change.after.find_part(part.office, change.day)
        if after is None or after.is_live:
            return None  # it ended later, without an entry
        act_kind = get_act_kind(change.entry.verb)
        if act_kind.is_surrender:
            return State.WITHDRAWN if part.has_ended_as_application else State.SURRENDERED
        return State.REFUSED if act_kind.can_rule_against and part.has_ended_as_application else None
    return None


def qualify_uncertain_end(clause: Sentence, *, is_known: bool) -> Sentence:
    """Add "at the latest" to a clause that gives an end date, unless that date is known.

    A lapse whose date is unknown is reported on the day after the last day for payment.
    """
    return clause if is_known else answer_clause("at-the-latest", clause=clause)


def describe_licensees(run: RunFacts, right_id: str) -> Sentence:
    """Say who holds a licence that is in force, in the right or in a division of it, and where it lacks effect."""
    family = run.law.list_with_divisions(right_id)
    parties = dict.fromkeys(party for right in family for party in run.law.state.list_licensees(right.id))
    exclusive_parties = {
        licence.licensee
        for right in family
        for licence in right.licences
        if licence.exclusive and right.is_in_force(licence, run.end_date)
    }
    clause = _name_licensees(run, right_id, parties, [party for party in parties if party in exclusive_parties])
    if parties:  # the clause is listed with the grounds of ownership, so say that a licence does not affect that
        clause = ground_clause("ownership-unaffected", clause=clause, tags=Tag.SHOWN_IN_ROWS)

    caveats = list_licence_caveats(run, right_id, parties)
    return join_clauses((clause, *caveats)) if caveats else clause


def list_licence_caveats(run: RunFacts, right_id: str, parties: Collection[str]) -> list[Sentence]:
    """Say where these parties' licences lack effect, and which sub-licences may have outlived their head licence."""
    steps = run.requests.list_steps_on_any(right.id for right in run.law.list_with_divisions(right_id))
    caveats = (*_describe_ineffective_licences(run, steps, parties), *_describe_unknown_survival(run, right_id))
    return list(dict.fromkeys(caveats))


def _describe_unknown_survival(run: RunFacts, right_id: str) -> Iterator[Sentence]:
    """Name the sub-licences for which an office's file does not say whether they outlive their head licence."""
    for step in run.requests.list_steps_on(right_id):
        reasons = {effect.reason for effect in run.law.effects.get(step.id, ())}
        if "survival-not-stated" in reasons:
            yield answer_clause("survival-unknown", act=run.names.act(step))


def _describe_ineffective_licences(
    run: RunFacts, steps: Sequence[Step], parties: Collection[str]
) -> Iterator[Sentence]:
    """Say at which offices the licences of these parties lack effect.

    One contract may be recorded at several offices, each time by a step of its own. So skip an office at which another
    licence with the same licensee and exclusivity has effect.
    """
    licences = [(step, step.act) for step in steps if isinstance(step.act, License) and step.act.licensee in parties]
    effective_offices: dict[tuple[str, bool], set[OfficeId]] = {}
    for step, licence in licences:
        offices = effective_offices.setdefault((licence.licensee, licence.exclusive), set())
        offices.update(effect.office for effect in run.law.effects.get(step.id, ()) if effect.has_effect == "yes")

    for step, licence in licences:
        if run.requests.get_step_or_entry_outcome(step.id) == "committed":
            yield from describe_ineffective_licence(run, step, effective_offices[licence.licensee, licence.exclusive])


def _name_licensees(run: RunFacts, right_id: str, parties: Collection[str], exclusive: Collection[str]) -> Sentence:
    """Say that these parties hold a licence, and which of them an exclusive one."""
    right_name = run.names.right(right_id)
    if not parties:
        return legal_clause("licensees-none", right=right_name)

    names = {party: name_holder(run, party, run.law.state.rights.get(right_id)) for party in parties}
    arguments = {"parties": join_with_and(names.values()), "number": len(parties), "right": right_name}
    if not exclusive:
        return legal_clause("licensees", **arguments)
    if len(exclusive) == len(parties):
        return legal_clause("licensees-exclusive", **arguments)
    return legal_clause(
        "licensees-partly-exclusive", holders=join_with_and(names[party] for party in exclusive), **arguments
    )


def describe_missing_consent(run: RunFacts, step: Step) -> Sentence | None:
    """Say who had to consent to a refused step and did not. Return None if no consent is known to be missing."""
    if not run.law.state.is_known:
        return None

    parties: list[str] = []
    for entry, receipt in run.law.get_step_receipts(step.right, step.id):
        if entry.reason == "consent-missing":
            parties.extend(receipt.lacking_consent)
    if not parties:
        return None

    party_names = join_with_and(map(run.names.party, sorted(parties)))
    return legal_clause("consent-lacking", claim=run.names.act(step), parties=party_names, tags=Tag.MISSING_CONSENT)
