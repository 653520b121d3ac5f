"""Rewrites the answer's line on a step for the timeline: reasons in words, and the law in footnotes."""

from collections.abc import Iterator
from typing import Final

from ipchain.foundation.names import OfficeId
from ipchain.report.answers.assumed import find_unmarked_clause, mark_as_assumed
from ipchain.report.answers.recordal_requests import is_unsent
from ipchain.report.answers.refusals import describe_refusal_reason
from ipchain.report.timeline.wording import say
from ipchain.scenario.recordal_times import name_unsent_outcome
from ipchain.scenario.sections.steps import Step
from ipchain.sentences import clauses
from ipchain.sentences.clauses import (
    join_clauses,
    makes_legal_claim,
    with_as_of_date,
)
from ipchain.sentences.sentence import Section, Sentence, iter_clauses
from ipchain.simulator.facts.run_facts import RunFacts

_PARTS_OF_A_RULE: Final = ("rule", "first-day", "last-day", "right-last-day")

_BARE_OUTCOMES: Final = frozenset({"confirmed", "outcome", "line-entered", "line-ended", "line-open"})
_ACCEPTANCES: Final = frozenset({"line-accepted-by", "line-accepted-by-all"})
_REASON_ARGUMENTS: Final = {"line-refused": "code", "not-forwarded": "reason", "not-entered": "reason"}
_WRAPPED_ARGUMENTS: Final = {"unverified": "what", "marked": "what", "line-as-of": "clause"}
"""The clauses that qualify another clause, with the argument that holds it."""


def describe_outcome(run: RunFacts, step: Step, line: Sentence) -> tuple[Sentence, list[Sentence]]:
    """Split the line into what happened on the ledger, and footnotes on its legal effect and the rule behind it."""
    if unmarked_line := find_unmarked_clause(line):
        outcome, notes = _split_line(run, step, unmarked_line)
        return mark_as_assumed(outcome), [mark_as_assumed(note) if makes_legal_claim(note) else note for note in notes]
    return _split_line(run, step, line)


def find_outcome_code(run: RunFacts, step: Step, line: Sentence) -> str:
    """Return the outcome that a row shows in one word. `line` is the answer's line on the step."""
    keys = {clause.key for clause in iter_clauses(line)}
    if not keys.isdisjoint({"line-lost", "line-taken-back"}):
        return "lost"
    if "line-judged-apart" in keys:
        return "differs"
    if "line-evidence" in keys:
        return "evidence"
    if not keys.isdisjoint({"line-entered", "line-status"}):
        return "final"
    if is_unsent(run, step):
        return name_unsent_outcome(run.scenario)
    return run.requests.step_results[step.id].outcome or "undecided"


def find_outcome_detail(clause: Sentence, outcome: str) -> Sentence | None:
    """Return what a clause on an outcome adds to the outcome's own word; None if it adds nothing."""
    if clause.key in _BARE_OUTCOMES or (clause.key in _ACCEPTANCES and outcome == "accepted"):
        return None
    if clause.key in _REASON_ARGUMENTS:
        return _get_clause(clause.arguments[_REASON_ARGUMENTS[clause.key]])
    if clause.key == "line-answered":
        return _get_clause(clause.arguments["reply"])
    if clause.key == "asked-issued":
        return Section(clause.section)("asked-owner", **clause.arguments)
    if clause.key == "line-status":
        return say("now-state", state=clause.arguments["state"])

    if clause.key in _WRAPPED_ARGUMENTS:
        name = _WRAPPED_ARGUMENTS[clause.key]
        detail = find_outcome_detail(_get_clause(clause.arguments[name]), outcome)
        return detail and Section(clause.section)(clause.key, **{**clause.arguments, name: detail})
    if clause.key == "clauses":
        details = [detail for part in _list_clauses(clause) if (detail := find_outcome_detail(part, outcome))]
        return join_clauses(details) if details else None
    return clause


def _split_line(run: RunFacts, step: Step, line: Sentence) -> tuple[Sentence, list[Sentence]]:
    if line.key == "line-as-of":
        line = _get_clause(line.arguments["clause"])
    first, *others = _list_clauses(line)

    outcome, legal_effects, rules = [first], [], []
    for clause in others:
        if clause.key in _PARTS_OF_A_RULE:
            rules.append(clause)
        elif makes_legal_claim(clause):
            legal_effects.append(clause)
        else:
            outcome.append(clause)

    notes = [_reword(run, step, with_as_of_date(join_clauses(legal_effects), run.end_date))] if legal_effects else []
    # A rule without a source or a date only repeats the reason.
    if any(rule.arguments.get("sources") != clauses.answer_clause("rule-of-the-model") for rule in rules):
        notes.append(join_clauses(rules))
    return _reword(run, step, with_as_of_date(join_clauses(outcome), run.end_date, "line-as-of")), notes


def _list_clauses(line: Sentence) -> Iterator[Sentence]:
    parts = line.arguments.get("clauses")
    if line.key != "clauses" or not isinstance(parts, tuple):
        yield line
        return
    for part in parts:
        yield from _list_clauses(_get_clause(part))


def _get_clause(fact: object) -> Sentence:
    assert isinstance(fact, Sentence), fact
    return fact


def _reword(run: RunFacts, step: Step, clause: Sentence) -> Sentence:
    """Replace reason codes by words. The timeline's own template wins where it has the same key."""
    facts: dict[str, object] = {}
    for name, fact in clause.arguments.items():
        if name == "code" or (name == "reason" and clause.key.startswith("crossed-due-")):
            office = _find_named_office(clause)
            codes = str(fact).split(", ")
            facts[name] = join_clauses(describe_refusal_reason(run, step, code, office) for code in codes)
        else:
            facts[name] = _reword_fact(run, step, fact)
    section = say if clause.key.startswith("line-") and clause.key in say else Section(clause.section)
    return section(clause.key, **facts)


def _find_named_office(clause: Sentence) -> OfficeId | None:
    """Find the office that a clause names as refusing: its time limits apply, not those of the step's own office."""
    codes = (name.arguments.get("office") for name in iter_clauses(clause.arguments.get("office")))
    return next((OfficeId(code) for code in codes if isinstance(code, str) and not isinstance(code, Sentence)), None)


def _reword_fact(run: RunFacts, step: Step, fact: object) -> object:
    if isinstance(fact, Sentence):
        return _reword(run, step, fact)
    if isinstance(fact, tuple):
        return tuple(_reword_fact(run, step, part) for part in fact)
    return fact
