"""Writes the grounds on three facts of a case that can decide it, each with its legal provision.

- Notice: a later acquirer knew of an earlier dealing, and is therefore bound by it.
- Consent: a co-owner, pledgee or licensee agreed to an act that needed it.
- Restoration: an office restored a right or a priority after a missed time limit.
"""

from collections.abc import Iterable, Iterator
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId
from ipchain.report.answers.grounds import add_law, cite_sources, describe_grounds, find_grounds_by_office
from ipchain.report.answers.tags import Tag
from ipchain.rights.legal_effects.dealing_law import KNOWLEDGE_COUNTS, find_effect_rule, find_rank_rule
from ipchain.rights.legal_effects.legal_effect import COUNTS_AS_NOTICE
from ipchain.rights.legal_effects.notice import Notice
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.records.right import Right
from ipchain.scenario.sections.steps import Step
from ipchain.sentences.clauses import answer_clause, format_date, join_clauses, join_with_and, question_clause
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def list_notices(run: RunFacts, right_id: str, steps: Iterable[Step]) -> list[Notice]:
    """List the notice between these steps and their rivals, where both deals are steps of the scenario."""
    notices = run.law.state.list_notices(right_id, {step.id for step in steps})
    if not run.scenario.has_one_title:  # each office knows a contract by the request that was made there
        get_step_id = run.law.get_contract_step_id
        notices = [
            replace(notice, earlier=get_step_id(notice.earlier), later=get_step_id(notice.later)) for notice in notices
        ]
    return [notice for notice in notices if notice.later in run.steps and notice.earlier in run.steps]


def describe_decisive_notices(run: RunFacts, notices: Iterable[Notice], at_office: str) -> Iterator[Sentence]:
    """Say where an acquirer's notice of an earlier dealing, or the lack of it, decides their rank."""
    for notice in notices:
        if not notice.is_decisive or at_office not in {"", notice.office}:
            continue
        earlier_step = run.steps[notice.earlier]
        grounds = find_notice_grounds(run, notice.office, earlier_step, is_assumed=notice.is_assumed)
        key = "had-notice" if notice.had_notice else "had-no-notice"
        clause = question_clause(
            "had-assumed-notice" if notice.is_assumed else key,
            party=run.names.party(notice.acquirer),
            act=run.names.act(earlier_step),
            tags=Tag.ASSUMPTION if notice.is_assumed else Tag.NOTICE,
        )
        yield _add_law_and_sources(run, clause, grounds)


def find_notice_grounds(run: RunFacts, office: OfficeId, earlier_step: Step, *, is_assumed: bool = False) -> Grounds:
    """Find the office's rule on notice. Under a race-notice rule, that is the rule on the effect of a recordal."""
    profile = run.all_profiles[office].legal
    kind = run.law.state.rights[earlier_step.right].kind
    path = find_rank_rule(profile, kind, KNOWLEDGE_COUNTS, is_licence=earlier_step.verb == "license").path
    if profile.fact(path, kind) is None and earlier_step.verb != "pledge":
        path = find_effect_rule(profile, kind, "assign" if earlier_step.verb == "assign" else "license").path
    paths = (path, COUNTS_AS_NOTICE) if is_assumed else (path,)
    return build_office_law(profile).build_grounds(clauses.RANK, kind, *paths)


def describe_required_consents(run: RunFacts, step: Step) -> Iterator[Sentence]:
    """Name the parties who consented to an entered step, where the law of its office required their consent."""
    consenting_parties = set(getattr(step.act, "consent", ()))
    if not consenting_parties or step.office not in run.all_profiles:
        return
    entered_on = run.requests.step_results[step.id].decided_on
    if run.requests.get_step_outcome(step.id) != "committed" or entered_on is None:
        return
    law = build_office_law(run.all_profiles[step.office].legal)
    acts = (step.verb, "exclusive_license") if getattr(step.act, "exclusive", False) else (step.verb,)

    for change in run.law.state.changes.get(step.right, ()):
        if change.entry.reference != step.id or change.before is None:
            continue
        kind = change.before.kind
        for role, parties in _group_parties_by_role(change.before.seen_from(step.office), change.day).items():
            paths = [f"registers.KIND.consent.{act}.{role}" for act in acts]
            requiring_path = next((path for path in paths if law.value(path, kind)), None)
            names = [run.names.party(party) for party in sorted(parties & consenting_parties)]
            if requiring_path and names:
                clause = question_clause(
                    "consented", parties=join_with_and(names), act=run.names.act(step), day=format_date(entered_on)
                )
                yield _add_law_and_sources(run, clause, law.build_grounds(clauses.CONSENT, kind, requiring_path))


def _group_parties_by_role(right: Right, on: date) -> dict[str, set[PartyId]]:
    """Group those whose consent a dealing may need, by their key under `consent` in the office files."""
    owners = {token.owner for token in right.title.tokens}
    co_owners = owners if len(owners) > 1 else set()
    pledgees = {interest.holder for interest in right.list_active_interests(on) if interest.sort == "pledge"}
    licensees = {licence.licensee for licence in right.list_running_licences(on)}
    return {"co_owners": co_owners, "pledgees": pledgees, "licensees": licensees}


def describe_restoration(run: RunFacts, step: Step, *, only_priority: bool = False) -> Iterator[Sentence]:
    """Say that the step restored a right or a priority, with the provision and its time limit."""
    restored_on = run.requests.step_results[step.id].decided_on
    if step.verb != "restore" or run.requests.get_step_outcome(step.id) != "committed" or restored_on is None:
        return
    for office, grounds in find_grounds_by_office(run, step).items():
        is_priority = grounds.clause == clauses.RESTORATION_OF_PRIORITY
        if only_priority and not is_priority:
            continue

        restoration = question_clause(
            "priority-restored" if is_priority else "right-restored",
            office=run.names.office_with_caveat(office, unverified=grounds.is_unverified),
            right=run.names.right(step.right),
            day=format_date(restored_on),
        )
        time_limit = None
        if grounds.last_day is not None:
            key = "restorable-filing" if is_priority else "last-day"
            time_limit = answer_clause(key, day=format_date(grounds.last_day))
        yield join_clauses((answer_clause("by-sources", clause=restoration, sources=cite_sources(grounds)), time_limit))


def explain_tolerated_conflict(run: RunFacts, step: Step) -> Iterator[Sentence]:
    """Cite the rule under which an office recorded a licence despite a conflicting one, if its file states one."""
    effects = (effect for effect in run.law.effects.get(step.id, ()) if effect.office == step.office)
    right = run.law.state.rights.get(step.right)
    if (
        right is None
        or run.requests.get_step_outcome(step.id) != "committed"
        or not any(effect.conflicts for effect in effects)
    ):
        return
    law = build_office_law(run.all_profiles[step.office].legal)
    grounds = law.build_grounds(clauses.LICENCE, right.kind, "licence.exclusivity_blocks")
    if [fact.value for fact in grounds.stated_facts] == [False]:
        yield describe_grounds(run, grounds)


def _add_law_and_sources(run: RunFacts, clause: Sentence, grounds: Grounds) -> Sentence:
    return answer_clause("by-sources", clause=add_law(run, clause, grounds), sources=cite_sources(grounds))
