"""Splits the sentence on a step's outcome into the parts of a timeline row: outcome word, detail and footnotes.

The input, `line`, comes from `answers.steps`. It is a tree of clauses: each has the key of its template, and arguments
that may be clauses again. For example, "refused: CODE; RULE" becomes the outcome `refused`, the reason code in words
as its detail, and the rule as a footnote.

Clauses are recognised by their tags (`answers.tags`) and by arguments that they do not print. `outcome_code` overrules
the outcome that the step itself reported. `detail_argument` names the argument that holds all but the outcome word.
"""

from collections.abc import Iterator
from typing import Final

from ipchain.foundation.names import OfficeId
from ipchain.report.answers.assumed import find_unmarked_clause, mark_as_assumed
from ipchain.report.answers.recordal_requests import is_unsent
from ipchain.report.answers.refusals import describe_refusal_reason
from ipchain.report.answers.tags import Tag, collect_arguments, collect_tags, get_tags
from ipchain.report.timeline.wording import say
from ipchain.scenario.recordal_times import name_unsent_outcome
from ipchain.scenario.sections.steps import Step
from ipchain.sentences.clauses import join_clauses, legal_clause, makes_legal_claim, with_as_of_date
from ipchain.sentences.sentence import Section, Sentence, iter_clauses
from ipchain.simulator.facts.run_facts import RunFacts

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
    if overruling_codes := collect_arguments(line, "outcome_code"):
        return str(overruling_codes[0])
    if collect_tags(line) & (Tag.COMMITTED | Tag.NEW_STATE):
        return "committed"
    if is_unsent(run, step):
        return name_unsent_outcome(run.scenario)
    return run.requests.step_results[step.id].outcome or "undecided"


def find_outcome_detail(clause: Sentence, outcome: str) -> Sentence | None:
    """Return what a clause on an outcome adds to the outcome's own word; None if it adds nothing."""
    tags = get_tags(clause)
    if tags & (Tag.COMMITTED | Tag.FINISHED) or clause.arguments.get("is_waiting"):
        return None
    if Tag.ACCEPTED in tags and outcome == "accepted":
        return None
    if detail_argument := clause.arguments.get("detail_argument"):
        return _require_clause(clause.arguments[str(detail_argument)])
    if clause.arguments.get("is_certificate"):
        return legal_clause(str(clause.arguments["owner_key"]), owners=clause.arguments["owners"])
    if Tag.NEW_STATE in tags:
        return say("now-state", state=clause.arguments["state"])

    if clause.key in _WRAPPED_ARGUMENTS:
        name = _WRAPPED_ARGUMENTS[clause.key]
        detail = find_outcome_detail(_require_clause(clause.arguments[name]), outcome)
        return detail and Section(clause.section)(clause.key, **{**clause.arguments, name: detail})
    if clause.key == "clauses":
        details = [detail for part in _flatten_clauses(clause) if (detail := find_outcome_detail(part, outcome))]
        return join_clauses(details) if details else None
    return clause


def _split_line(run: RunFacts, step: Step, line: Sentence) -> tuple[Sentence, list[Sentence]]:
    if line.key == "line-as-of":
        line = _require_clause(line.arguments["clause"])
    first, *others = _flatten_clauses(line)

    outcome = [first]
    legal_effects = []
    rules = []
    for clause in others:
        if Tag.RULE in get_tags(clause):
            rules.append(clause)
        elif makes_legal_claim(clause):
            legal_effects.append(clause)
        else:
            outcome.append(clause)

    notes = []
    if legal_effects:
        notes.append(_reword(run, step, with_as_of_date(join_clauses(legal_effects), run.end_date)))
    # A rule without a source or a date only repeats the reason.
    if any(Tag.WITHOUT_SOURCE not in collect_tags(rule) for rule in rules):
        notes.append(join_clauses(rules))
    dated_outcome = with_as_of_date(join_clauses(outcome), run.end_date, "line-as-of")
    return _reword(run, step, dated_outcome), notes


def _flatten_clauses(line: Sentence) -> Iterator[Sentence]:
    parts = line.arguments.get("clauses")
    if line.key != "clauses" or not isinstance(parts, tuple):
        yield line
        return
    for part in parts:
        yield from _flatten_clauses(_require_clause(part))


def _require_clause(argument: object) -> Sentence:
    assert isinstance(argument, Sentence), argument
    return argument


def _reword(run: RunFacts, step: Step, clause: Sentence) -> Sentence:
    """Rebuild a clause and its nested clauses for the timeline.

    Reason codes are replaced by words. If the timeline has its own template for a `line-` key, that template is used.
    """
    arguments: dict[str, object] = {}
    for name, argument in clause.arguments.items():
        has_reason_codes = name == "code" or (name == "reason" and clause.arguments.get("is_reason_code"))
        if has_reason_codes:
            office = _find_named_office(clause)
            codes = str(argument).split(", ")
            arguments[name] = join_clauses(describe_refusal_reason(run, step, code, office) for code in codes)
        else:
            arguments[name] = _reword_argument(run, step, argument)
    has_timeline_template = clause.key.startswith("line-") and clause.key in say
    section = say if has_timeline_template else Section(clause.section)
    return section(clause.key, **arguments)


def _find_named_office(clause: Sentence) -> OfficeId | None:
    """Find the refusing office that a clause names, or None.

    The refusal is explained by that office's time limits, which may differ from those of the step's own office.
    """
    codes = (name.arguments.get("office") for name in iter_clauses(clause.arguments.get("office")))
    return next((OfficeId(code) for code in codes if isinstance(code, str) and not isinstance(code, Sentence)), None)


def _reword_argument(run: RunFacts, step: Step, argument: object) -> object:
    if isinstance(argument, Sentence):
        return _reword(run, step, argument)
    if isinstance(argument, tuple):
        return tuple(_reword_argument(run, step, part) for part in argument)
    return argument
