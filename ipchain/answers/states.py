"""Clauses on the state of a right on the last day of a run, and on what one step made of it."""

from collections.abc import Collection, Iterator
from datetime import date

from ipchain.answers.grounds import grounds_of, rule_of
from ipchain.answers.unverified import state_is_unverified
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.facts.run_law import Change
from ipchain.rights.clauses import DEPENDENCY, SURRENDER
from ipchain.rights.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.parts import RegisterPart
from ipchain.rights.right import Right
from ipchain.scenario.sections.steps import Extend, Step
from ipchain.sentences.clauses import answer_clause, format_date, join_clauses, join_with_and, legal_clause
from ipchain.sentences.sentence import Sentence


def parts_of(run: RunFacts, right: str, offices: Collection[str] = ()) -> list[RegisterPart]:
    """The right's parts at these offices; if they have none, all that have a territory."""
    parts = run.law.rights[right].parts_on(run.day) if right in run.law.rights else ()
    territorial = [part for part in parts if part.office != INTERNATIONAL_BUREAU]
    return [part for part in territorial if part.office in offices] or territorial


def fallen_parts(run: RunFacts, right: str) -> list[RegisterPart]:
    """The right's designations that ended with its basis."""
    return [part for part in parts_of(run, right) if has_fallen(run.law.rights[right], part)]


def state_of(run: RunFacts, right: str, parts: Collection[RegisterPart]) -> Sentence | None:
    """`AURORA is registered at EUIPO`; of a part that has ended, since when and with what."""
    groups: dict[tuple[str, str, date, bool], list[Sentence]] = {}
    for part in parts:
        held = run.law.rights[right]
        if part.is_live:
            key, since = "state-is", run.day
        elif has_fallen(held, part):
            key, since = "state-fell", part.stays[-1].since
        else:
            key, since = "state-since", held.for_part(part).ended_on(part)
        is_known = part.is_live or held.end(part).day is not None
        groups.setdefault((key, part.state.value, since, is_known), []).append(_office(run, right, part))
    clauses = [
        at_the_latest(
            legal_clause(
                key, right=run.names.right(right), state=state, offices=join_with_and(offices), day=format_date(since)
            ),
            is_known=is_known,
        )
        for (key, state, since, is_known), offices in groups.items()
    ]
    return join_clauses(clauses) if clauses else None


def on_step_line(run: RunFacts, step: Step) -> Iterator[Sentence]:
    """What a step's entry did besides what it asked for: a priority lost, classes refused, designations ended.

    Of a refused one, whose consent it lacks.
    """
    if consent := consent_lacking(run, step):
        yield consent
    offices = list(run.files)
    for change in sorted(_changes(run, step), key=lambda one: offices.index(one.entry.register)):
        before, after, office = change.before, change.after, change.entry.register
        if change.entry.verb == "register" and after.basis is not None and after.basis.lost:
            now = run.law.rights.get(after.id, after).basis
            if now is not None and not now.lost:
                yield answer_clause("line-priority-restored", code=after.basis.lost)
            else:
                yield legal_clause(
                    "line-priority-lost", code=after.basis.lost, day=format_date(after.ranks_from(after.parts[0]))
                )
            yield from (rule_of(grounds, after.basis.lost) for grounds in grounds_of(run, step).values())
        part, was = after.part(office, change.day), before.part(office, change.day) if before else None
        if part is not None and part.is_live:
            had = before.classes_in(was) if before and was and was.is_live else after.scope
            if lost := tuple(one for one in had if one in after.scope and one not in after.classes_in(part)):
                yield legal_clause("line-classes-lost", classes=lost, count=len(lost), office=run.names.office(office))
        lived = {one.office for one in before.live_parts(change.day)} if before else set()
        fallen = [one.office for one in after.parts_on(change.day) if has_fallen(after, one)]
        if fallen := [one for one in run.files if one in fallen and one in lived - {INTERNATIONAL_BUREAU}]:
            yield legal_clause("line-fall", offices=run.names.offices(fallen), count=len(fallen))


def consent_lacking(run: RunFacts, step: Step) -> Sentence | None:
    """Who had to consent to a refused step, and did not."""
    receipts = run.law.receipts.get(step.right, ()) if run.law.is_known else ()
    refused = (one for entry, one in receipts if (entry.reference, entry.reason) == (step.id, "consent-missing"))
    parties = sorted(party for one in refused for party in one.lacking_consent)
    return (
        legal_clause("consent-lacking", claim=run.names.act(step), parties=join_with_and(map(run.names.party, parties)))
        if parties
        else None
    )


def _changes(run: RunFacts, step: Step) -> Iterator[Change]:
    """The change by the step's own entry; for an extension, those by the answers to it."""
    awaited: set[str] = set()
    for change in run.law.changes.get(step.right, ()) if run.law.is_known else ():
        if change.entry.reference == step.id:
            awaited = set(step.act.to) if isinstance(step.act, Extend) else set()
            yield change
        elif change.entry.verb in {"answer", "take"} and change.entry.changed and change.entry.register in awaited:
            awaited.remove(change.entry.register)
            yield change


def has_fallen(right: Right, part: RegisterPart) -> bool:
    """True for a designation that ended with its basis, or with the international registration that was given up."""
    cause = None if part.is_live or not part.route else right.end(part).cause
    return cause is DEPENDENCY or (cause is SURRENDER and part.stays[-1] == right.renunciation())


def at_the_latest(clause: Sentence, *, is_known: bool) -> Sentence:
    """A clause with the day of an end. A lapse whose day is unknown has the one after the last day for paying."""
    return clause if is_known else answer_clause("at-the-latest", clause=clause)


def _office(run: RunFacts, right: str, part: RegisterPart) -> Sentence:
    return run.names.marked(part.office, unverified=state_is_unverified(run, run.law.rights[right], part))


def licensees_of(run: RunFacts, right: str) -> Sentence:
    """Who holds a licence that is in force."""
    parties, name = [run.names.party(party) for party in run.law.licensees(right)], run.names.right(right)
    if not parties:
        return legal_clause("licensees-none", right=name)
    return legal_clause("licensees", parties=join_with_and(parties), number=len(parties), right=name)
