"""Points out the results that follow from the scenario's setting `registers`, and not from the law of an office.

With `one-title` all offices share one record of the owners, with `separate` each keeps its own, and with
`cross-checked` each also checks against the others. A step is "refused by design" if it was refused under `one-title`
or `cross-checked`, but separate registers would have accepted it.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from msgspec.structs import replace

from ipchain.report.answers.model import QuestionReply
from ipchain.report.answers.tags import Tag
from ipchain.rights.legal_effects.legal_effect import COUNTS_AS_NOTICE, COUNTS_AS_RECORDAL
from ipchain.scenario.data.assumed_law import AssumedFact
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Step
from ipchain.sentences.clauses import join_with_and, make_literal_clause
from ipchain.sentences.sentence import Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts

registers_clause: Final = Section("registers")

_VERBS_BY_QUESTION: Final[Mapping[str, tuple[str, ...]]] = {
    "owner": ("assign", "record", "correct", "pledge", "seize", "decide"),
    "holder_name": ("record",),
    "licensees": ("license", "end-licence"),
    "status": ("surrender", "renew"),
}
"""The acts whose refusal can decide each kind of question on a right."""

_FACTS_OF_SHARED_LEDGER: Final = frozenset({COUNTS_AS_NOTICE, COUNTS_AS_RECORDAL})


def describe_refusals_by_design(run: RunFacts, steps: Sequence[Step]) -> Iterator[Sentence]:
    """Name the steps among these that were refused by design, and say that this is an assumption and not the law."""
    offices_by_act: dict[Sentence, list[str]] = {}
    for step in steps:
        if step.id in run.law.steps_refused_by_design:
            offices_by_act.setdefault(run.names.written_act(step), []).append(step.office)
    if not offices_by_act:
        return

    refusals = (
        registers_clause("refusal", offices=run.names.offices(dict.fromkeys(offices)), act=act)
        for act, offices in offices_by_act.items()
    )
    yield registers_clause(
        f"refused-by-{run.scenario.registers}",
        refusals=join_with_and(refusals),
        tags=Tag.ASSUMPTION,
        reason_code="refused-by-design",
        summarises="refused-by-design",
    )


def add_refusals_by_design(run: RunFacts, question: Question, reply: QuestionReply) -> QuestionReply:
    """Add a ground for each act behind the answer that was refused only by the design."""
    requests_by_act: dict[str, list[Step]] = {}
    for step in run.steps.values():
        if step.id in run.law.steps_refused_by_design and _bears_on(run, step, question):
            requests_by_act.setdefault(step.repeats or step.id, []).append(step)
    grounds = (ground for steps in requests_by_act.values() for ground in describe_refusals_by_design(run, steps))
    return replace(reply, grounds=(*reply.grounds, *grounds))


def _bears_on(run: RunFacts, step: Step, question: Question) -> bool:
    if question.kind == "outcome":
        return step.id == question.step
    if question.kind == "legal_effect":
        return question.of in {step.id, run.law.get_contract_step_id(step.id)}
    is_on_right = step.right.partition("/")[0] == question.right.partition("/")[0]
    return is_on_right and step.verb in _VERBS_BY_QUESTION.get(question.kind, ())


def is_without_effect(fact: AssumedFact, scenario: Scenario) -> bool:
    """Return whether an assumed fact needs a shared ledger, which separate registers lack."""
    return scenario.registers == "separate" and fact.path in _FACTS_OF_SHARED_LEDGER


def describe_limits_of_baseline(run: RunFacts) -> Iterator[Sentence]:
    """Under `registers: separate`, name the assumptions that have no effect, and say why faults still have one."""
    scenario = run.scenario
    if scenario.registers != "separate":
        return
    if paths := sorted({fact.path for fact in scenario.assumed_facts if is_without_effect(fact, scenario)}):
        names = join_with_and(make_literal_clause(f"'{path}'") for path in paths)
        yield registers_clause("assumption-without-effect", facts=names, count=len(paths))
    if run.faults.spans:
        yield registers_clause("baseline-uses-consensus")
