"""Says whether a licence or a pledge binds those to whom the right was assigned after it.

The register accepts both dealings, so the run reports no rank between them. They are ranked here by the rule for rival
dealings (`ipchain.rights.ranking`), and like those only within one ledger.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from operator import attrgetter
from typing import Final, Literal, NamedTuple, cast

from msgspec.structs import replace

from ipchain.answers import effects
from ipchain.answers.deciding_facts import find_notice_grounds
from ipchain.answers.grounds import cite_sources
from ipchain.answers.legal_names import name_place, name_with_caveat
from ipchain.answers.missing_law import explain_missing_facts
from ipchain.answers.unverified import effect_is_unverified
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.names import PartyId
from ipchain.rights import clauses
from ipchain.rights.deal_history import Deal
from ipchain.rights.dealing_law import DealingVerb, MissingFacts, merge_missing_facts
from ipchain.rights.ranking import RankingLaw
from ipchain.scenario.sections.steps import Assign, License, Pledge, Step
from ipchain.sentences.clauses import join_with_and, legal_clause
from ipchain.sentences.sentence import Sentence, iter_clauses
from ipchain.trace import EffectShown

Binding = Literal["bound", "free", "unknown"]

BINDING_BY_KEY: Final[dict[str, Binding]] = {
    "assignee-knew": "bound",
    "assignee-unaware": "free",
    "assignee-free": "free",
    "assignee-not-created": "free",
    "assignee-after-free": "free",
    "assignee-unknown": "unknown",
    "assignee-heir": "bound",
    "assignee-bound": "bound",
}
"""The sentences on an assignee, in the order in which an answer gives them."""

_CONTRACT_ORDER: Final = attrgetter("contract_on", "position")

_KEYS_ON_NOTICE: Final = frozenset({"assignee-knew", "assignee-unaware", "assignee-free"})

_REASONS_ON_RECORDAL: Final = frozenset(
    {
        "not-made-without-entry",
        "not-against-others-without-entry",
        "time-to-record-runs",
        "not-recorded-in-time",
        "note-only",
        "international-entry-ignored",
        "international-entry-ignored-by-law",
        "international-entry-ignored-by-declaration",
    }
)
"""Only the law on recordal keeps such a dealing from binding all third parties."""


class _Ruling(NamedTuple):
    """Whether the dealing of `row` binds an assignee under the law of its office. `key` is one of `BINDING_BY_KEY`."""

    key: str
    assignee: PartyId
    row: EffectShown
    missing_facts: MissingFacts = ()


def explain_later_assignees(run: RunFacts, step: Step, rows: Sequence[EffectShown]) -> Iterator[Sentence]:
    """Say whether a licence or pledge binds each later assignee at the offices of `rows`, which are its effects."""
    if not isinstance(step.act, License | Pledge):
        return
    assignments = _list_assignments(run, step)
    if not assignments:
        return

    positions = {entry.reference: position for position, (_, entry) in enumerate(run.entries.values())}
    rulings: list[_Ruling] = []
    for row in rows:
        if _can_be_ranked(run, step, row):
            assignment_rows = _list_effects_at(run, assignments, row.office)
            deals = [_build_deal(run, own, positions) for own in assignment_rows if _may_have_passed_title(run, own)]
            rulings += _judge_assignees(run, row, _build_deal(run, row, positions), deals)

    for key in BINDING_BY_KEY:
        rows_by_assignee: dict[PartyId, dict[str, EffectShown]] = {}
        for ruling in rulings:
            if ruling.key == key:
                rows_by_assignee.setdefault(ruling.assignee, {})[ruling.row.office] = ruling.row
        for assignee, rows_by_office in rows_by_assignee.items():
            yield _describe_ruling(run, step, key, assignee, list(rows_by_office.values()))
    yield from explain_missing_facts(run, merge_missing_facts(*(ruling.missing_facts for ruling in rulings)))


def list_assignee_clauses(grounds: tuple[Sentence, ...]) -> list[Sentence]:
    """List the clauses in these grounds that say whether an assignee is bound."""
    return [clause for clause in iter_clauses(grounds) if clause.key in BINDING_BY_KEY]


def _can_be_ranked(run: RunFacts, step: Step, row: EffectShown) -> bool:
    """Return whether the dealing is effective, or lacks no more than a recordal. A refused claim has its own rank."""
    if not run.all_profiles[row.office].legal.has(clauses.RANK) or row.office not in run.find_ledger(step).profiles:
        return False
    if row.has_effect == "yes":
        return row.reason != "ranks-first"
    return row.reason in _REASONS_ON_RECORDAL and run.get_step_or_entry_outcome(step.id) == "final"


def _judge_assignees(run: RunFacts, row: EffectShown, dealing: Deal, assignments: Sequence[Deal]) -> Iterator[_Ruling]:
    """Follow the title from the grantor through the later assignments, and judge each assignee."""
    law = RankingLaw(run.all_profiles[row.office].legal, run.legal_state.rights[row.right].kind, run.end_date)
    repetitions = _list_effects_at(run, _list_repetitions(run, run.steps[row.act]), row.office)
    is_effective_by_repetition = row.has_effect != "yes" and any(other.has_effect == "yes" for other in repetitions)
    if is_effective_by_repetition:
        return  # the answer on that step says whom it binds
    same_contract = {other.act for other in repetitions if other.contract_on == row.contract_on}

    bindings: dict[PartyId, Binding] = {dealing.grantor: "bound"}
    for assignment in sorted(assignments, key=_CONTRACT_ORDER):
        is_later = _CONTRACT_ORDER(assignment) > _CONTRACT_ORDER(dealing)
        is_to_a_party = assignment.grantee in {dealing.grantor, dealing.grantee}
        if not is_later or is_to_a_party or assignment.grantor not in bindings:
            continue

        knew_of = dealing.reference if assignment.knew_of in same_contract else assignment.knew_of
        key = _choose_key(law, row, dealing, replace(assignment, knew_of=knew_of), bindings[assignment.grantor])
        bindings[assignment.grantee] = BINDING_BY_KEY[key]
        missing_facts = law.list_missing_facts(dealing, assignment) if key == "assignee-unknown" else ()
        yield _Ruling(key, assignment.grantee, row, missing_facts)


def _choose_key(law: RankingLaw, row: EffectShown, dealing: Deal, assignment: Deal, assignor: Binding) -> str:
    """Choose the sentence on an assignee. Notice is named only where the rank depends on it."""
    if row.validity == "not-passed":
        return "assignee-not-created"
    if assignor == "free":
        return "assignee-after-free"

    winner = law.find_winner(dealing, assignment)
    had_notice = assignment.knew_of == dealing.reference
    opposite = replace(assignment, knew_of="" if had_notice else dealing.reference)
    winner_otherwise = law.find_winner(dealing, opposite)
    if winner is assignment:
        return "assignee-free" if had_notice or winner_otherwise is opposite else "assignee-unaware"
    if winner is None or assignor == "unknown":
        return "assignee-unknown"
    if assignment.is_succession:
        return "assignee-heir"
    return "assignee-knew" if had_notice and winner_otherwise is not dealing else "assignee-bound"


def _list_assignments(run: RunFacts, step: Step) -> list[Step]:
    """List the assignments on the dealing's ledger that include any of its classes."""
    classes = set(getattr(step.act, "part_of", ()))
    assignments = []
    for right in run.list_with_divisions(step.right):
        for candidate in run.list_steps_on(right.id):
            act = candidate.act
            # A court's order settles all earlier claims.
            if not isinstance(act, Assign) or act.ordered or candidate.ledger != step.ledger:
                continue
            if not classes or not act.part_of or classes.intersection(act.part_of):
                assignments.append(candidate)
    return assignments


def _list_effects_at(run: RunFacts, steps: Sequence[Step], office: str) -> list[EffectShown]:
    return [row for step in steps for row in run.legal_effects.get(step.id, ()) if row.office == office]


def _may_have_passed_title(run: RunFacts, row: EffectShown) -> bool:
    standing = effects.classify_effect(row)
    if standing == "in-effect":
        return True
    if run.get_step_or_entry_outcome(row.act) != "final" or row.reason == "outranked":
        return False
    return standing == "unknown" or row.validity == "between-parties"


def _list_repetitions(run: RunFacts, step: Step) -> list[Step]:
    """List the other such steps between the same parties, who may have one contract recorded at several offices."""
    others = (other for other in run.list_steps_on(step.right) if other.id != step.id and other.verb == step.verb)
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


def _build_deal(run: RunFacts, row: EffectShown, positions: Mapping[str, int]) -> Deal:
    """Express a dealing as the office of its row sees it. `positions` has the ledger order of the steps."""
    step = run.steps[row.act]
    act = step.act
    assert isinstance(act, Assign | License | Pledge), step
    grantor, grantee = _get_parties(step)
    # Without a stated date, a contract is no younger than the day from which its entry counts.
    entry_days = [] if act.signed else [own.entered_on for own in run.legal_effects[step.id] if own.entered_on]
    is_corrected = run.all_profiles[row.office].legal.has(clauses.CORRECTIONS_2027_03)
    return Deal(
        reference=step.id,
        position=positions.get(step.id, len(run.entries)),
        verb=cast("DealingVerb", step.verb),
        grantor=grantor,
        grantee=grantee,
        contract_on=date.fromisoformat(min([row.contract_on, *entry_days])),
        has_stated_date=act.signed is not None,
        recorded_on=date.fromisoformat(row.entered_on) if _is_recorded(row) else None,
        knew_of=act.knew_of,
        is_entered=bool(row.entered_on),
        is_exclusive=isinstance(act, License) and act.exclusive,
        is_succession=isinstance(act, Assign) and act.inherited and is_corrected,
    )


def _is_recorded(row: EffectShown) -> bool:
    """Return whether an entry counts as this office's recordal. One at WIPO does if the effect rests on it."""
    rests_on_recordal = row.has_effect == "yes" and row.validity != "without-recordal"
    return bool(row.entered_on) and (row.route in {"own", "shared"} or rests_on_recordal)


def _describe_ruling(run: RunFacts, step: Step, key: str, assignee: PartyId, rows: Sequence[EffectShown]) -> Sentence:
    """Word one ruling for these offices. Only the rule on notice is cited, because other grounds cite the rest."""
    notice_grounds = {row.office: find_notice_grounds(run, row.office, step) for row in rows if key in _KEYS_ON_NOTICE}
    places = []
    for row in rows:
        grounds = notice_grounds.get(row.office)
        is_unverified = effect_is_unverified(row) or (grounds is not None and grounds.is_unverified)
        place = name_with_caveat(run, name_place, row.office, unverified=is_unverified)
        places.append(effects.limit_to_licensed_states(run, place, row))

    clause = legal_clause(
        key,
        places=join_with_and(places),
        dealing=effects.name_act_briefly(run, rows[0]),
        party=run.names.party(assignee),
        step=step.id,
        offices=tuple(row.office for row in rows),
    )
    return effects.add_sources(run, clause, {office: cite_sources(own) for office, own in notice_grounds.items()})
