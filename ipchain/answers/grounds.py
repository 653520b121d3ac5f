"""Finds the grounds on which an office decided a step, and tells them: the rule, its articles and its day."""

from dataclasses import replace
from typing import Final

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.names import OfficeId
from ipchain.rights import clauses
from ipchain.rights.grounds import Grounds
from ipchain.rights.legal_profile import Term
from ipchain.rights.reasons import CLAUSE_OF
from ipchain.scenario.reading.figures import term_text
from ipchain.scenario.sections.steps import Extend, Step
from ipchain.sentences.citation import cited
from ipchain.sentences.clauses import (
    answer_clause,
    format_date,
    join_clauses,
    join_with_and,
    make_literal_clause,
    question_clause,
    reason,
)
from ipchain.sentences.sentence import Section, Sentence

_WORDS: Final = Section("clauses")
_OF_AN_ACT: Final = (clauses.RENEWAL, clauses.DUTIES, clauses.INTERNATIONAL_TERM)
"""The clauses under which an act can be too late although only the right's state refuses it."""


def grounds_of(run: RunFacts, step: Step) -> dict[OfficeId, Grounds]:
    """By office: the grounds of the step's own entry, and of the answers of the offices that it asked."""
    journeys = [one for one in run.journeys if one.step == step.id]
    asked = {one.sent.to_office for one in journeys}
    asked.update(step.act.to if isinstance(step.act, Extend) else ())
    found: dict[OfficeId, Grounds] = {}
    awaited: set[OfficeId] = set()
    # A recognition names no right and has no entry of its own on it: the entry that took its packet decides.
    taken = {(one.taken_at, one.sent.to_office) for one in journeys if not step.right}
    right = step.right or next((one.sent.right for one in journeys), step.id)
    for entry, receipt in run.law.receipts.get(right, ()) if run.law.is_known else ():
        office = receipt.changed[0] if receipt.changed else receipt.grounds.office if receipt.grounds else None
        is_answer = entry.verb in {"answer", "take"} and office in awaited
        if entry.reference == step.id and entry.verb not in {"answer", "take"}:
            awaited = set() if entry.outcome == "refused" else set(asked)
        elif is_answer and office is not None:
            awaited.remove(office)
        elif not (taken and entry.verb == "take" and (run.entries[entry.entry][0], office) in taken):
            continue
        if receipt.grounds is not None and office is not None:
            found[office if is_answer else getattr(step.act, "at_office", office)] = receipt.grounds
    return found


def grounds_at(run: RunFacts, step: Step, office: OfficeId, code: str) -> Grounds | None:
    """The grounds of this office's refusal. Where the run cannot find them again, the clause of its reason."""
    return grounds_of(run, step).get(office) or (Grounds(CLAUSE_OF[code]) if code in CLAUSE_OF else None)


def is_period(grounds: Grounds, code: str) -> bool:
    """True if their last day is that of an act. Else it is that of the right."""
    is_of_end = code in {"life-cycle", "nothing-to-restore"} and grounds.clause not in _OF_AN_ACT
    return not is_of_end and grounds.clause not in (clauses.TERM, clauses.DEPENDENCY, clauses.SURRENDER)


def why(code: str, verb: str, grounds: Grounds | None) -> Sentence:
    """The reason of a refusal. Where only the right's state stands in the way, its grounds say more."""
    if code != "life-cycle" or grounds is None or grounds.clause == clauses.LIFE_CYCLE:
        return reason(code, verb)
    return answer_clause("came-too-late" if is_period(grounds, code) else "right-has-ended")


def rule_of(grounds: Grounds, code: str) -> Sentence:
    """The words of the clause, its articles, and the day that decides."""
    last = "last-day" if is_period(grounds, code) else "right-last-day"
    days = (("first-day", grounds.first_day), (last, grounds.last_day))
    rule = answer_clause("rule", words=_WORDS(grounds.clause.name), sources=sources_of(grounds))
    return join_clauses((rule, *(answer_clause(key, day=format_date(on)) for key, on in days if on is not None)))


def ground_of(run: RunFacts, grounds: Grounds, *, is_of_act: bool = True) -> Sentence:
    """The rule, the office's periods with their sources, and the day that decides: of an act, or of the right."""
    stated = ((path.rpartition(".")[2], fact.value) for path, fact in grounds.facts if fact is not None)
    terms = [
        question_clause(f"fact-{key}", term=term_text(value))
        for key, value in stated
        if isinstance(value, Term) and f"fact-{key}" in question_clause
    ]
    words = _WORDS(grounds.clause.name)
    said = question_clause("rule-with", words=words, facts=join_with_and(terms)) if terms else words
    if grounds.office and grounds.facts:
        office = run.names.marked(grounds.office, unverified=grounds.is_unverified)
        said = question_clause("rule-at", office=office, rule=said)
    days = (("first-day", grounds.first_day), ("last-day" if is_of_act else "right-last-day", grounds.last_day))
    rule = answer_clause("by-sources", clause=said, sources=sources_of(grounds))
    return join_clauses((rule, *(answer_clause(key, day=format_date(on)) for key, on in days if on is not None)))


def sources_of(grounds: Grounds) -> Sentence:
    """The article of the treaty, and those of the office's facts, each source once."""
    by_source = {(fact.source, fact.borrowed_from): fact for fact in grounds.stated}
    sources = [make_literal_clause(grounds.article)] if grounds.article else []
    for key, fact in by_source.items():
        articles = dict.fromkeys(one.article for one in grounds.stated if (one.source, one.borrowed_from) == key)
        finest = (one for one in articles if one and not any(other.startswith(f"{one}(") for other in articles))
        sources.append(answer_clause("source", text=cited(replace(fact, article=", ".join(finest)))))
    if grounds.missing:
        sources.append(answer_clause("file-is-silent", office=grounds.office))
    return join_clauses(sources) if sources else answer_clause("rule-of-the-model")
