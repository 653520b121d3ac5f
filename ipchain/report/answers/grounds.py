"""Finds the rule under which an office decided a step, and states it with its sources and its dates.

`Grounds` holds that rule: a `clause` of the simulated law such as renewal, the `facts` that the office's file gives for
it by dotted path, and the first and last day that it allows. A `code` is the reason code of a refusal, such as
"not-owner".
"""

import re
from calendar import day_name
from collections.abc import Iterator
from dataclasses import replace
from datetime import date
from enum import Enum
from typing import Final

from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EffectShown
from ipchain.report.answers.legal_names import ground_clause, name_law, name_with_caveat
from ipchain.report.answers.tags import Tag
from ipchain.rights.legal_effects.legal_effect import build_ground
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.legal_profile import Confidence, Fact, Kind, Term, UnrecordableLicence
from ipchain.rights.office_law.reasons import CLAUSE_BY_REASON
from ipchain.scenario.completing.law_points import state_facts
from ipchain.scenario.data.offices import list_offices_with_file, load_profile
from ipchain.scenario.sections.steps import Extend, Recognise, Step
from ipchain.sentences.citation import cite_facts
from ipchain.sentences.clauses import (
    answer_clause,
    describe_reason_code,
    format_date,
    join_clauses,
)
from ipchain.sentences.sentence import Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_CLAUSE_TEXTS: Final = Section("clauses")
_CITATIONS: Final = Section("citation")
_TRADE_MARK_STATUTE: Final = re.compile("Trade ?marks? ", re.IGNORECASE)
_CLAUSES_WITH_TIME_LIMIT: Final = (clauses.RENEWAL, clauses.DUTIES, clauses.INTERNATIONAL_TERM)
"""The clauses under which an act that is refused for the right's state has in fact missed a time limit."""

_PATHS_BEHIND_DATES: Final = (".ends", ".falls_on", ".opposition_opens", ".weekend")
"""The facts that only fix the exact day. A ground cites them and gives the day, but does not state them."""


def find_grounds_by_office(run: RunFacts, step: Step) -> dict[OfficeId, Grounds]:
    """Find the grounds on which each office decided the step. Empty if the state of the registers is not known.

    Three kinds of ledger entry can decide a step, and the receipt of each holds its grounds:

    - the step's own entry;
    - the response (verb "answer" or "take") of an office that the step addressed, as an extension does;
    - the entry (verb "take") by which another ledger accepted a packet, that is, a message that the step sent it.
    """
    if not run.law.state.is_known:
        return {}

    journeys = [journey for journey in run.requests.packet_journeys if journey.step_id == step.id]
    addressed_offices = {journey.sent.to_office for journey in journeys}
    if isinstance(step.act, Extend):
        addressed_offices.update(step.act.to)
    # A step that sends a packet may have no entry on the right. The entry that took the packet is then recognised by
    # its time and office.
    deliveries = {(journey.received_at, journey.sent.to_office) for journey in journeys}
    right_id = step.right or next((journey.sent.right for journey in journeys), step.id)

    # A response does not carry the step's id, so search all receipts of the right if the step may have had one.
    receipts = run.law.get_step_receipts(right_id, step.id)
    is_accepted = any(entry.outcome != "refused" for entry, _ in receipts)
    if deliveries or (addressed_offices and is_accepted):
        receipts = run.law.state.receipts.get(right_id, ())

    grounds_by_office: dict[OfficeId, Grounds] = {}
    awaited_offices: set[OfficeId] = set()
    for entry, receipt in receipts:
        office = receipt.grounds.office if receipt.grounds else None
        if receipt.changed_registers:
            office = receipt.changed_registers[0]
        is_response = entry.verb in {"answer", "take"}
        is_awaited_response = is_response and office in awaited_offices

        if entry.reference == step.id and not is_response:
            awaited_offices = set() if entry.outcome == "refused" else set(addressed_offices)
        elif is_awaited_response and office is not None:
            awaited_offices.remove(office)
        elif deliveries and entry.verb == "take":
            executed_us, _ = run.requests.entries[entry.entry]
            if (executed_us, office) not in deliveries:
                continue  # it took the packet of another step
        else:
            continue

        if receipt.grounds is not None and office is not None:
            deciding_office = office if is_response else getattr(step.act, "at_office", office)
            grounds_by_office[deciding_office] = receipt.grounds
    return grounds_by_office


def find_refusal_grounds(run: RunFacts, step: Step, office: OfficeId, code: str) -> Grounds | None:
    """Find the grounds of this office's refusal. If the run lacks them, use the clause of the reason `code`, if any."""
    if grounds := find_grounds_by_office(run, step).get(office):
        return grounds
    return Grounds(CLAUSE_BY_REASON[code]) if code in CLAUSE_BY_REASON else None


def find_cited_refusal_grounds(run: RunFacts, step: Step, office: OfficeId, code: str) -> Grounds | None:
    """Find the grounds to cite for a refusal.

    A dealing that lost to a rival lost under the office's law on rank. The recognition of a refused entry fails on the
    grounds of that entry.
    """
    if isinstance(step.act, Recognise) and run.requests.get_step_outcome(step.act.entry_of) == "refused":
        original = run.steps[step.act.entry_of]
        return find_cited_refusal_grounds(
            run, original, OfficeId(original.office), run.requests.step_results[original.id].reason
        )

    for effect in run.law.effects.get(step.id, ()):
        if code == "not-owner" and effect.office == office and effect.reason == "outranked" and effect.grounds:
            deciding_path, *_ = effect.grounds[0]
            return Grounds(clauses.RANK, office, facts=((deciding_path, next(find_traced_facts(run, effect))),))
    return find_refusal_grounds(run, step, office, code)


def is_time_limit(grounds: Grounds, code: str) -> bool:
    """Return whether `grounds.last_day` is the time limit for an act, rather than the last day of the right."""
    if grounds.clause in (clauses.TERM, clauses.DEPENDENCY, clauses.SURRENDER):
        return False
    if code in {"life-cycle", "nothing-to-restore"}:
        return grounds.clause in _CLAUSES_WITH_TIME_LIMIT
    return True


def explain_refusal(code: str, verb: str, grounds: Grounds | None) -> Sentence:
    """Word the reason for a refusal. For the generic code "life-cycle", the grounds give a more specific one."""
    if code != "life-cycle" or grounds is None or grounds.clause == clauses.LIFE_CYCLE:
        return describe_reason_code(code, verb)
    return answer_clause("came-too-late" if is_time_limit(grounds, code) else "right-has-ended")


def describe_rule(grounds: Grounds, code: str) -> Sentence:
    """State the rule with its sources and the decisive dates."""
    rule = answer_clause("rule", words=state_rule(grounds), sources=cite_sources(grounds), tags=Tag.RULE)
    return _add_dates(rule, grounds, is_time_limit_of_act=is_time_limit(grounds, code))


def describe_grounds(run: RunFacts, grounds: Grounds, *, is_of_act: bool = True) -> Sentence:
    """State the rule as the law of the office's country has it, with its sources and the decisive dates.

    `is_of_act` says that the last day is the time limit for an act, rather than the last day of the right.
    """
    rule = state_rule(grounds)
    if grounds.facts:
        rule = add_law(run, rule, grounds)
    rule = answer_clause("by-sources", clause=rule, sources=cite_sources(grounds))
    return _add_dates(rule, grounds, is_time_limit_of_act=is_of_act)


def add_law(run: RunFacts, clause: Sentence, grounds: Grounds) -> Sentence:
    """Say under which country's law a clause holds, if the grounds name an office."""
    if not grounds.office:
        return clause
    law = name_with_caveat(run, name_law, grounds.office, unverified=grounds.is_unverified)
    return ground_clause("under", laws=law, rule=clause)


def add_unverified_rules(clause: Sentence, grounds: Grounds) -> Sentence:
    """Add to a clause the unverified facts of `grounds`, on which the answer relies without citing them."""
    values_by_path = {
        path: _format_value(path, fact)
        for path, fact in grounds.facts
        if fact is not None and fact.confidence is Confidence.UNVERIFIED
    }
    rules = tuple(state_facts(values_by_path))
    return ground_clause("unverified-rules", clause=clause, rules=rules, count=len(rules)) if rules else clause


def state_rule(grounds: Grounds) -> Sentence:
    """State the facts of the office's law that decide. Without any, give the general rule of the clause."""
    # The facts behind an entitlement say who belongs to a treaty, which does not explain the rule.
    facts = () if grounds.clause == clauses.ENTITLEMENT else grounds.facts
    values_by_path = {
        path: _format_value(path, fact) for path, fact in facts if fact is not None and _can_be_stated(path, fact)
    }
    if any(path.endswith(".protection.grace") for path in values_by_path):  # the term has a ground of its own
        values_by_path = {path: value for path, value in values_by_path.items() if not path.endswith(".term")}
    statements = state_facts(values_by_path)
    return ground_clause("rules", rules=tuple(statements)) if statements else _CLAUSE_TEXTS(grounds.clause.name)


def _format_value(path: str, fact: Fact[object]) -> str:
    """Format the value of a fact as an office file writes it."""
    if isinstance(fact.value, UnrecordableLicence):
        return "exclusive" if fact.value.exclusive else "non-exclusive"
    if path == "calendar.weekend" and isinstance(fact.value, frozenset):
        return " and ".join(day_name[weekday].lower() for weekday in sorted(fact.value)) or "none"
    return build_ground(path, fact).value or "none"


def _can_be_stated(path: str, fact: Fact[object]) -> bool:
    """Return whether a fact is a rule in itself, unlike an amount or a schedule of due dates."""
    if path.endswith(_PATHS_BEHIND_DATES):
        return False
    return isinstance(fact.value, bool | Enum | Term | UnrecordableLicence | str) or path.endswith(".refusal_months")


def _add_dates(rule: Sentence, grounds: Grounds, *, is_time_limit_of_act: bool) -> Sentence:
    return join_clauses((rule, *describe_dates(grounds, is_time_limit_of_act=is_time_limit_of_act)))


def describe_dates(grounds: Grounds, *, is_time_limit_of_act: bool) -> list[Sentence]:
    """Give the first and the last day that the rule allows, where it has them."""
    dates = []
    if grounds.first_day is not None:
        dates.append(answer_clause("first-day", day=format_date(grounds.first_day), tags=Tag.RULE))
    if grounds.last_day is not None:
        key = "last-day" if is_time_limit_of_act else "right-last-day"
        dates.append(answer_clause(key, day=format_date(grounds.last_day), tags=Tag.RULE))
    return dates


def cite_sources(grounds: Grounds) -> Sentence:
    """Cite the article of the treaty and the office's legal facts, each provision once."""
    facts = [
        _cite_weekend_for_kind(fact, grounds.kind) if path == "calendar.weekend" else fact
        for path, fact in grounds.facts
        if fact is not None
    ]
    citations = list(cite_facts(facts, grounds.article))
    if grounds.missing_paths:
        citations.append(_CITATIONS("file-is-silent"))
    if not citations:
        return answer_clause("rule-of-the-model", tags=Tag.WITHOUT_SOURCE)
    return answer_clause("clauses", clauses=tuple(citations), grounds=grounds)  # `used_law` reads the grounds


def _cite_weekend_for_kind(weekend: Fact[object], kind: Kind | None) -> Fact[object]:
    """Keep only the articles on weekends that apply to this kind of right.

    An office file has one weekend for all kinds, and may cite several statutes for it. A trade mark cites the trade
    mark statute, or all articles if none is from that statute. Any other kind cites the remaining articles.
    """
    is_mark = kind is Kind.TRADE_MARK
    articles = [text for text in weekend.article.split("; ") if bool(_TRADE_MARK_STATUTE.match(text)) == is_mark]
    if is_mark and not articles:
        return weekend
    return replace(weekend, article="; ".join(articles))


def find_traced_facts(run: RunFacts, effect: EffectShown) -> Iterator[Fact[str]]:
    """Yield the facts on which a legal effect rests, with the articles that the trace lacks.

    An article comes from the scenario's law or, after a change of law, from the office's installed file.
    """
    kind = _find_kind_of_right(run, effect.right)
    profiles = [run.all_profiles[effect.office].legal]
    if effect.office in list_offices_with_file():
        profiles.append(load_profile(effect.office).legal)

    for path, value, source, as_of, confidence, note in effect.grounds:
        traced_fact = Fact(value, source, date.fromisoformat(as_of), Confidence(confidence), note)
        for profile in profiles:
            fact = profile.fact(path, kind)
            if fact is not None and build_ground(path, fact).value == value:
                traced_fact = replace(traced_fact, article=fact.article, borrowed_from=fact.borrowed_from)
                break
        yield traced_fact


def _find_kind_of_right(run: RunFacts, right: str) -> Kind | None:
    """Find the kind of a right in the registers, or else in the scenario's filings and holdings."""
    if right in run.law.state.rights:
        return run.law.state.rights[right].kind
    declaration = run.names.filings.get(right) or run.names.imported_rights.get(right)
    return Kind(declaration.kind) if declaration else None
