"""Says whether a licence or a pledge (the "dealing") binds those to whom the right was assigned after it.

Suppose that Ann licenses her mark to Cleo, and then assigns it to Dan. Whether Dan is bound can depend on whether the
licence was recorded, and on whether he knew of it. The register accepts both acts, so each assignee is judged here, by
the rule for rival dealings (`ipchain.rights.legal_effects.ranking`) and only within one ledger. Where the office's file
does not support a ruling, the answer says nothing or "not known".

A dealing's "position" is the index of its entry in the order of the ledger. A "division" is a right that a partial
assignment split off, and a right's "family" is the right with its divisions.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from operator import attrgetter
from typing import Final, Literal, NamedTuple, cast

from msgspec.structs import replace

from ipchain.analysis.metrics.further_requests import is_resubmitted_copy
from ipchain.foundation.names import OfficeId, PartyId
from ipchain.foundation.trace import EffectShown
from ipchain.report.answers import effects
from ipchain.report.answers.deciding_facts import find_notice_grounds
from ipchain.report.answers.grounds import cite_sources
from ipchain.report.answers.legal_names import ground_clause, name_all, name_place, name_with_caveat
from ipchain.report.answers.missing_law import explain_missing_facts
from ipchain.report.answers.unverified import effect_is_unverified
from ipchain.report.answers.used_law import REASONS_FOR_LACK_OF_RECORDAL
from ipchain.rights.legal_effects.deal_history import Deal, drop_unrecorded_exclusivity
from ipchain.rights.legal_effects.dealing_law import DealingVerb, MissingFacts, merge_missing_facts
from ipchain.rights.legal_effects.ranking import RankingLaw
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.legal_profile import Effect
from ipchain.scenario.sections.steps import Assign, License, Pledge, Step
from ipchain.sentences.clauses import join_clauses, join_with_and, legal_clause, question_clause
from ipchain.sentences.sentence import Sentence, iter_clauses
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.facts.run_law import RightChange

Binding = Literal["bound", "free", "unknown"]

Finding = Literal[
    "knew", "assumed-notice", "unaware", "free", "not-bound", "not-created", "after-free", "unknown", "heir", "bound"
]
"""Why an assignee is bound or not.

- knew: bound, because the assignee knew of the dealing.
- assumed-notice: bound, because the dealing's entry on the ledger is assumed to give notice.
- heir: bound as a successor.
- bound: bound, and notice is not known to be the reason.
- unaware: free, because the scenario does not state that the assignee knew of the dealing.
- free: free, whether or not the assignee knew of it.
- not-bound: free, under a law whose rule on notice is not known.
- not-created: free, because the dealing has not taken effect.
- after-free: free, having acquired the right from an owner who was free.
- unknown: the office's file does not decide the case.
"""

BINDING_BY_FINDING: Final[dict[Finding, Binding]] = {
    "knew": "bound",
    "assumed-notice": "bound",
    "unaware": "free",
    "free": "free",
    "not-bound": "free",
    "not-created": "free",
    "after-free": "free",
    "unknown": "unknown",
    "heir": "bound",
    "bound": "bound",
}
"""The findings are in the order in which an answer gives them."""

_CONTRACT_ORDER: Final = attrgetter("contract_on", "position")
"""Sorts dealings by the day of their contract, and those of one day by their order on the ledger."""

_FINDINGS_ON_NOTICE: Final = frozenset({"knew", "assumed-notice", "unaware", "free"})
"""The findings for which an answer cites the office's rule on notice."""


class AssigneeRuling(NamedTuple):
    """Whether the dealing of `effect` binds an assignee under the law of its office."""

    finding: Finding
    assignee: PartyId
    effect: EffectShown
    missing_facts: MissingFacts = ()
    """The facts that the office's file lacks, and that would decide an "unknown" finding."""

    @property
    def binding(self) -> Binding:
        """Whether the assignee is bound, without the reason."""
        return BINDING_BY_FINDING[self.finding]

    @property
    def predates_recordal(self) -> bool:
        """Whether the assignee is free although the dealing now binds third parties, because it was recorded late."""
        return self.finding in {"unaware", "not-bound"} and self.effect.has_effect == "yes"

    @property
    def binds_without_recordal(self) -> bool:
        """Whether the assignee is bound as an exception: the dealing does not bind third parties in general."""
        return self.finding in {"knew", "assumed-notice", "heir"} and self.effect.has_effect != "yes"


def judge_later_assignees(run: RunFacts, step: Step, office_effects: Sequence[EffectShown]) -> list[AssigneeRuling]:
    """Decide whether a licence or pledge binds each later assignee at the offices of these effects."""
    # The rules on recordal and notice are for contracts, and say nothing of what a court has ordered.
    if not isinstance(step.act, License | Pledge) or step.act.ordered:
        return []
    assignments = _list_assignments(run, step)
    if not assignments or _has_ended_in_a_division(run, step):
        return []

    positions = _index_ledger_positions(run)
    changes = _index_changes(run, step.right)
    rulings: list[AssigneeRuling] = []
    for effect in office_effects:
        if not _can_be_ranked(run, step, effect):
            continue
        relevant = [
            assignment
            for assignment in assignments
            if _has_rule_for(run, assignment, effect.office)
            and _overlaps(run, step, assignment, effect.office, changes)
        ]
        assignment_effects = _list_effects_at(run, relevant, effect.office)
        winners = {dict(own.facts).get("rival") for own in assignment_effects if own.reason == "outranked"}
        deals = [
            _build_deal(run, own, positions)
            for own in assignment_effects
            if _may_have_passed_title(run, own) or (own.act in winners and own.reason in REASONS_FOR_LACK_OF_RECORDAL)
        ]
        rulings += _judge_assignees(run, effect, deals, positions)
    return rulings


def explain_later_assignees(run: RunFacts, step: Step, rulings: Sequence[AssigneeRuling]) -> Iterator[Sentence]:
    """Word the rulings as grounds, followed by the missing facts that would decide the unknown ones."""
    groups: dict[tuple[str, PartyId, bool, bool], list[AssigneeRuling]] = {}
    for finding in BINDING_BY_FINDING:
        for ruling in rulings:
            if ruling.finding == finding:
                wording = (finding, ruling.assignee, ruling.predates_recordal, ruling.binds_without_recordal)
                groups.setdefault(wording, []).append(ruling)
    for group in groups.values():
        yield _describe_rulings(run, step, group)
    yield from explain_missing_facts(run, merge_missing_facts(*(ruling.missing_facts for ruling in rulings)))


def add_exceptions(run: RunFacts, answer: Sentence, rulings: Sequence[AssigneeRuling]) -> Sentence:
    """Add to an answer the assignees whom a dealing does not bind, or may not, although it binds third parties."""
    offices_by_assignee: dict[tuple[Binding, PartyId], list[OfficeId]] = {}
    for ruling in rulings:
        if ruling.effect.has_effect == "yes" and ruling.binding != "bound":
            offices_by_assignee.setdefault((ruling.binding, ruling.assignee), []).append(ruling.effect.office)

    exceptions = [
        question_clause(f"except-{binding}", party=run.names.party(party), places=name_all(run, name_place, offices))
        for (binding, party), offices in offices_by_assignee.items()
    ]
    return join_clauses((answer, *exceptions)) if exceptions else answer


def list_free_assignees(
    run: RunFacts, office_effects: Sequence[EffectShown], rulings: Sequence[AssigneeRuling]
) -> dict[str, list[str]]:
    """List by office the assignees who take free of a licence or pledge: by these rulings, or by its rank."""
    assignees: dict[str, list[str]] = {}
    for ruling in rulings:
        if ruling.binding == "free":
            assignees.setdefault(ruling.effect.office, []).append(ruling.assignee)
    for effect in office_effects:
        rival = run.steps.get(dict(effect.facts).get("rival", ""))
        if effect.verb != "assign" and effect.reason == "outranked" and rival and isinstance(rival.act, Assign):
            assignees[effect.office] = [rival.act.assignee]
    return assignees


def name_prevailing_acquirers(run: RunFacts, office_effects: Sequence[EffectShown]) -> Sentence:
    """Name the grantees of the rival dealings to which these effects yield."""
    references = (dict(effect.facts).get("rival", "") for effect in office_effects)
    parties = (_get_parties(run.steps[reference]) for reference in references if reference in run.steps)
    return join_with_and(map(run.names.party, dict.fromkeys(grantee for _, grantee in parties)))


def list_assignee_clauses(grounds: tuple[Sentence, ...]) -> list[Sentence]:
    """List the clauses in these grounds that say whether an assignee is bound."""
    return [clause for clause in iter_clauses(grounds) if "binding" in clause.arguments]


def _index_ledger_positions(run: RunFacts) -> dict[str, int]:
    """Map each request to the position of its entry on the ledger. Resubmitted copies do not count."""
    entries = (
        entry
        for _, entry in run.requests.entries.values()
        if not is_resubmitted_copy(entry, run.steps.get(entry.reference))
    )
    return {entry.reference: position for position, entry in enumerate(entries)}


def _can_be_ranked(run: RunFacts, step: Step, effect: EffectShown) -> bool:
    """Return whether this module can rank the dealing against later assignments at the effect's office.

    The office needs a rule on rank, and the dealing must be effective or lack nothing but its recordal. A dealing with
    the reason "ranks-first" has been ranked against its rival already.
    """
    has_rule_on_rank = run.all_profiles[effect.office].legal.has(clauses.RANK)
    if not has_rule_on_rank or effect.office not in run.find_ledger(step).profiles:
        return False
    if effect.act != step.id:
        return False  # the office has the dealing from another ledger
    if effect.has_effect == "yes":
        return effect.reason != "ranks-first"
    lacks_recordal = effect.reason in REASONS_FOR_LACK_OF_RECORDAL
    return lacks_recordal and not effects.may_bind_without_recordal(run, effect) and _is_entered(run, effect)


def _is_entered(run: RunFacts, effect: EffectShown) -> bool:
    """Return whether some office has entered the dealing, or it binds its parties although none has."""
    if effects.counts_without_entry(run, effect) and not run.scenario.has_one_title:
        return True
    pending_act = run.law.pending_dealings.get(effect.act)
    if pending_act is not None and not pending_act.refusal and effect.validity == "between-parties":
        return True
    return run.law.get_contract_outcome(effect.act) == "committed" and not effects.is_refused_at_office(run, effect)


def _judge_assignees(
    run: RunFacts, effect: EffectShown, assignments: Sequence[Deal], positions: Mapping[str, int]
) -> list[AssigneeRuling]:
    """Follow the title from the grantor through the later assignments, and judge each assignee once.

    A "repetition" is another step of the same type between the same parties, such as one that has the same licence
    recorded at a second office.
    """
    law = RankingLaw(run.all_profiles[effect.office].legal, run.law.state.rights[effect.right].kind, run.end_date)
    repetitions = _list_effects_at(run, _list_repetitions(run, run.steps[effect.act]), effect.office)
    is_effective_by_repetition = effect.has_effect != "yes" and any(other.has_effect == "yes" for other in repetitions)
    if is_effective_by_repetition:
        return []  # the answer on the repetition says who is bound
    same_contract = {effect.act, *(other.act for other in repetitions if other.contract_on == effect.contract_on)}
    notice_positions = _find_first_notices(run, run.steps[effect.act], same_contract, positions)

    dealing = drop_unrecorded_exclusivity(_build_deal(run, effect, positions), law.profile, law.kind)
    ledger_state = run.find_ledger(run.steps[effect.act]).law.ledger_state
    dealing = replace(dealing, published_on=ledger_state.find_publication_day(effect.right, effect.act, effect.office))
    # The chain of title so far. An assignment by a party outside this chain is skipped.
    bindings: dict[PartyId, Binding] = {dealing.grantor: "bound"}
    rulings: dict[PartyId, AssigneeRuling] = {}
    for assignment in sorted(assignments, key=_CONTRACT_ORDER):
        assignee = assignment.grantee
        is_later = _CONTRACT_ORDER(assignment) > _CONTRACT_ORDER(dealing)
        if not is_later or assignee in {dealing.grantor, dealing.grantee} or assignment.grantor not in bindings:
            continue

        had_notice = assignee in notice_positions and notice_positions[assignee] <= assignment.position
        with_notice = replace(assignment, notice_of=dealing.reference if had_notice else "")
        finding = _choose_finding(law, effect, dealing, with_notice, bindings[assignment.grantor])
        missing_facts = law.list_missing_facts(dealing, assignment) if finding == "unknown" else ()
        if assignee not in rulings:
            rulings[assignee] = AssigneeRuling(finding, assignee, effect, missing_facts)
        elif BINDING_BY_FINDING[finding] != bindings[assignee]:  # acquired twice, with different results
            rulings[assignee] = AssigneeRuling("unknown", assignee, effect, missing_facts)
        bindings[assignee] = rulings[assignee].binding
    return list(rulings.values())


def _find_first_notices(
    run: RunFacts, step: Step, contract_ids: Collection[str], positions: Mapping[str, int]
) -> dict[PartyId, int]:
    """Map each party that knew of the contract to the ledger position of its first dealing with that knowledge.

    A party that knew of the contract once is taken to know of it in all its later dealings.
    """
    first_positions: dict[PartyId, int] = {}
    for right in run.law.list_with_divisions(step.right):
        for other in run.requests.list_steps_on(right.id):
            if isinstance(other.act, Assign | License | Pledge) and other.act.notice_of in contract_ids:
                _, grantee = _get_parties(other)
                position = positions.get(other.id, len(run.requests.entries))  # without an entry, it comes last
                first_positions[grantee] = min(position, first_positions.get(grantee, position))
    return first_positions


def _choose_finding(
    law: RankingLaw, effect: EffectShown, dealing: Deal, assignment: Deal, assignor: Binding
) -> Finding:
    """Judge whether the dealing binds an assignee. `assignor` says whether it binds the party who assigns.

    A finding gives notice as its reason only where notice is known to decide.
    """
    if effect.validity == "not-passed":
        return "not-created"

    winner = _find_winner(law, dealing, assignment)
    if assignor == "free":
        # No office file says whether a purchaser who would be bound shares the assignor's protection.
        return "after-free" if winner is assignment or assignment.is_succession else "unknown"
    if winner is None or (winner is dealing and assignor == "unknown"):
        return "unknown"
    if winner is dealing and assignment.is_succession:
        return "heir"
    if law.cite_assumed_notice(dealing, assignment):
        return "assumed-notice"

    if law.find_effect(dealing) is Effect.THIRD_PARTY and law.list_missing_facts(dealing, assignment):
        # The office's file has no rule on notice.
        return "bound" if winner is dealing else "not-bound"

    return _judge_by_notice(law, dealing, assignment, winner)


def _judge_by_notice(law: RankingLaw, dealing: Deal, assignment: Deal, winner: Deal) -> Finding:
    """Find out whether notice decided for the `winner`, by ranking again with the assignee's knowledge reversed."""
    had_notice = assignment.notice_of == dealing.reference
    opposite = replace(assignment, notice_of="" if had_notice else dealing.reference)
    unpublished = replace(dealing, published_on=None)  # so that its entry gives no assumed notice
    winner_otherwise = _find_winner(law, unpublished, opposite)
    if winner is assignment:
        return "free" if had_notice or winner_otherwise is opposite else "unaware"
    return "knew" if had_notice and winner_otherwise is not unpublished else "bound"


def _find_winner(law: RankingLaw, dealing: Deal, assignment: Deal) -> Deal | None:
    """Return whichever of the dealing and the assignment prevails, or None if that is not known.

    Where title passes only on recordal (a "constitutive" effect), an assignment that would prevail is left undecided if
    the dealing was recorded before title passed.
    """
    winner = law.find_winner(dealing, assignment)
    if winner is dealing or dealing.recorded_on is None or law.find_effect(assignment) is not Effect.CONSTITUTIVE:
        return winner
    was_recorded_first = assignment.recorded_on is None or dealing.recorded_on <= assignment.recorded_on
    return None if was_recorded_first else winner


def _list_assignments(run: RunFacts, step: Step) -> list[Step]:
    """List the assignments on the dealing's ledger, of its right and of the divisions that were split off after it."""
    family = (right.id for right in run.law.list_with_divisions(step.right))
    right_ids = [right_id for right_id in family if right_id == step.right or _was_split_off_after(run, right_id, step)]
    others = (other for other in run.requests.list_steps_on_any(right_ids) if other.ledger == step.ledger)
    others = (other for other in others if not run.law.is_further_request(other.id))
    # A court's order settles all earlier claims.
    return [other for other in others if isinstance(other.act, Assign) and not other.act.ordered]


def _was_split_off_after(run: RunFacts, division_id: str, step: Step) -> bool:
    """Return whether a division, or the one that it stems from, left the step's right after the step was executed."""
    # The id of a division is that of its parent plus a number: "mark/2/1" stems from "mark/2".
    number = division_id.removeprefix(f"{step.right}/").partition("/")[0]
    changes = run.law.state.changes.get(f"{step.right}/{number}")
    references = [entry.reference for entry in run.requests.entries_by_right.get(step.right, ())]
    if not changes or step.id not in references:
        return False
    splitting_reference = changes[0].entry.reference
    return splitting_reference in references[references.index(step.id) :]


def _has_ended_in_a_division(run: RunFacts, step: Step) -> bool:
    """Return whether the right is divided, and the dealing may have ended in the right or one of its divisions.

    The dealing's effect then describes only the rest of the family, so no assignee is judged.
    """
    family = run.law.list_with_divisions(step.right)
    if len(family) < 2:
        return False
    if step.verb == "pledge":
        interests = (interest for right in family for interest in right.items.interests)
        return any(interest.reference == step.id and interest.ended_on for interest in interests)
    _, licensee = _get_parties(step)
    licences = (licence for right in family for licence in right.licences if licence.licensee == licensee)
    return any(licence.until is not None and licence.until <= run.end_date for licence in licences)


def _index_changes(run: RunFacts, right_id: str) -> dict[tuple[str, str], RightChange]:
    """Index the changes of a right and its divisions by (right id, step id).

    The changes are read backwards, so that a step's original entry replaces any resubmitted copy.
    """
    return {
        (right.id, change.entry.reference): change
        for right in run.law.list_with_divisions(right_id)
        for change in reversed(run.law.state.changes.get(right.id, ()))
    }


def _has_rule_for(run: RunFacts, assignment: Step, office: OfficeId) -> bool:
    """Return whether the edition of the law that the run uses can judge this assignee.

    Editions before 2027-03 have no rule on succession, and would treat an heir as a purchaser.
    """
    is_succession = isinstance(assignment.act, Assign) and assignment.act.inherited
    return not is_succession or run.all_profiles[office].legal.has(clauses.EFFECT_OF_SUCCESSION)


def _overlaps(
    run: RunFacts, step: Step, assignment: Step, office: OfficeId, changes: Mapping[tuple[str, str], RightChange]
) -> bool:
    """Return whether the assignment and the dealing share a Nice class at this office.

    Only the classes that the right still had when it was assigned count. A right without classes always overlaps.
    """
    assignment = run.law.find_request_at(assignment.id, office) or assignment
    change = changes.get((assignment.right, assignment.id))
    right = change.before if change and change.before else run.law.state.rights[assignment.right]
    part = right.find_part(office, change.day if change else run.end_date)
    if part is None and right.find_designation(office) is None:
        return False

    classes = set(right.list_remaining_classes(part) if part else right.nice_classes)
    for act in (step.act, assignment.act):
        classes.intersection_update(getattr(act, "part_of", ()) or right.nice_classes)
    return bool(classes) or not right.nice_classes


def _list_effects_at(run: RunFacts, steps: Sequence[Step], office: str) -> list[EffectShown]:
    """List the effects of these steps at an office. An entry that came from another ledger has no step of its own."""
    office_effects = (effect for step in steps for effect in run.law.effects.get(step.id, ()))
    return [effect for effect in office_effects if effect.office == office and effect.act in run.steps]


def _may_have_passed_title(run: RunFacts, effect: EffectShown) -> bool:
    """Return whether an assignment has passed title at least between its parties, or may have."""
    standing = effects.classify_effect(effect)
    if standing == "in-effect":
        return True
    if not _is_entered(run, effect) or effect.reason == "outranked":
        return False
    return standing == "unknown" or effect.validity == "between-parties"


def _list_repetitions(run: RunFacts, step: Step) -> list[Step]:
    """List the other steps of the same type between the same parties. They may record one contract elsewhere."""
    others = (
        other for other in run.requests.list_steps_on(step.right) if other.id != step.id and other.verb == step.verb
    )
    return [other for other in others if _get_parties(other) == _get_parties(step)]


def _get_parties(step: Step) -> tuple[PartyId, PartyId]:
    """Return the grantor and the grantee of a dealing."""
    act = step.act
    if isinstance(act, Assign):
        return act.assignor, act.assignee
    if isinstance(act, License):
        return act.licensor, act.licensee
    assert isinstance(act, Pledge), step
    return act.owner, act.creditor


def _build_deal(run: RunFacts, effect: EffectShown, positions: Mapping[str, int]) -> Deal:
    """Express a dealing as the office of this effect sees it. `positions` has the ledger order of the steps."""
    step = run.steps[effect.act]
    act = step.act
    assert isinstance(act, Assign | License | Pledge), step
    grantor, grantee = _get_parties(step)
    # A contract without a stated date was signed no later than the day from which its entry counts.
    entry_days = [] if act.signed else [own.entered_on for own in run.law.effects[step.id] if own.entered_on]
    request = run.law.find_request_at(step.id, effect.office) or step
    return Deal(
        reference=step.id,
        position=positions.get(request.id, len(run.requests.entries)),  # without an entry, it comes last
        verb=cast("DealingVerb", step.verb),
        grantor=grantor,
        grantee=grantee,
        contract_on=date.fromisoformat(min([effect.contract_on, *entry_days])),
        has_stated_date=act.signed is not None,
        recorded_on=date.fromisoformat(effect.entered_on) if _is_recorded(effect) else None,
        notice_of=act.notice_of,
        is_entered=bool(effect.entered_on),
        is_exclusive=isinstance(act, License) and act.exclusive,
        is_succession=isinstance(act, Assign) and act.inherited,
    )


def _is_recorded(effect: EffectShown) -> bool:
    """Return whether an entry counts as this office's recordal. One at WIPO does if the effect rests on it."""
    rests_on_recordal = effect.has_effect == "yes" and effect.validity != "without-recordal"
    return bool(effect.entered_on) and (effect.route in {"own", "shared"} or rests_on_recordal)


def _describe_rulings(run: RunFacts, step: Step, rulings: Sequence[AssigneeRuling]) -> Sentence:
    """Write one clause for offices that ruled alike on one assignee.

    Only the rule on notice is cited, because the answer's other grounds cite the remaining rules.
    """
    finding = rulings[0].finding
    office_effects = [ruling.effect for ruling in rulings]
    is_assumed = finding == "assumed-notice"
    notice_grounds = {
        effect.office: find_notice_grounds(run, effect.office, step, is_assumed=is_assumed)
        for effect in office_effects
        if finding in _FINDINGS_ON_NOTICE
    }
    places = []
    for effect in office_effects:
        grounds = notice_grounds.get(effect.office)
        is_unverified = effect_is_unverified(effect) or (grounds is not None and grounds.is_unverified)
        place = name_with_caveat(run, name_place, effect.office, unverified=is_unverified)
        places.append(effects.limit_to_licensed_states(run, place, effect))

    clause = legal_clause(
        f"assignee-{finding}",
        binding=rulings[0].binding,
        places=join_with_and(places),
        dealing=effects.name_act_briefly(run, office_effects[0]),
        nevertheless=ground_clause("nevertheless") if rulings[0].binds_without_recordal else "",
        party=run.names.party(rulings[0].assignee),
        step=step.id,
        offices=tuple(effect.office for effect in office_effects),
    )
    clause = effects.add_sources(run, clause, {office: cite_sources(own) for office, own in notice_grounds.items()})
    return ground_clause("assigned-before-recordal", clause=clause) if rulings[0].predates_recordal else clause
