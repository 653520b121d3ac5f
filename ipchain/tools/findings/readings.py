"""Runs one scenario, and reads from its result the values that a finding states. Nothing is written to disk."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

import msgspec
from msgspec.structs import replace

from ipchain.foundation.vocabulary import to_id
from ipchain.report.answers.causes import find_listed_causes
from ipchain.report.answers.replies import reply_to
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.driver.gc_pause import gc_paused
from ipchain.scenario.loading.questions import build_question
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.translation import translate_setting
from ipchain.scenario.sections.questions import Question
from ipchain.sentences.amounts import Amount
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from ipchain.tools.findings.file import StatedValue, ValueSource


def run_and_read(scenario: Scenario, seed: int, values: Sequence[StatedValue]) -> list[Any]:
    """Run the scenario, and read each value from the result. Every reading of an incomplete run is None."""
    needs_metrics = any("metric" in (value.ask or ()) for value in values)
    sources = {msgspec.json.encode(value.source): value.source for value in values}
    with gc_paused():
        result = run(scenario, seed=seed, keep_messages=needs_metrics, measured=needs_metrics or "later")
        if result.is_interrupted:
            raise KeyboardInterrupt
        facts = RunFacts(result)
        records = {key: _read_source(facts, source) if result.is_complete else None for key, source in sources.items()}
    return [_follow_path(records[msgspec.json.encode(value.source)], value.pick or "value") for value in values]


def _read_source(facts: RunFacts, source: ValueSource) -> object:
    """Read a source as a record with a `value` and the other fields that `pick` can name. None if the run lacks it."""
    if source.ask:
        question = build_question(source.ask, facts.scenario)
        reply = reply_to(facts, question)
        sentence_facts = _collect_sentence_facts((*reply.grounds, reply.answer))
        counterfactual = next(iter(find_listed_causes(facts, question, reply)), None)
        return {"value": reply.value, "said": sentence_facts, "but_for": counterfactual}

    if source.but_for:
        but_for_question = _find_but_for_question(facts.scenario, source.but_for)
        if but_for_question is None:
            return None
        return next(iter(find_listed_causes(facts, but_for_question, reply_to(facts, but_for_question))), None)

    if source.expect:
        verdicts = facts.result.verdicts
        verdict = _follow_path(verdicts, source.expect) or _follow_path(verdicts, to_id("invariant", source.expect))
        return verdict and {"value": verdict.finding.value, "said": _collect_sentence_facts((verdict.observed,))}

    if " " in source.step:  # several steps
        outcomes = {step_id: facts.requests.get_step_outcome(step_id) for step_id in source.step.split()}
        return {"value": outcomes} if all(outcomes.values()) else None

    if source.step:
        step = facts.requests.step_results.get(source.step)
        if step is None or step.due_us is None or step.decided_us is None:
            return None
        waited_us = facts.clock.measure(step.due_us, step.decided_us)
        times = {"due": step.due_us, "decided": step.decided_us, "waited": waited_us}
        return {"value": step.outcome, **times}

    if source.fault:
        for span in facts.faults.spans:
            if span.fault.id == source.fault:
                return {"value": span.from_us, "ended": span.ended_us, "offices": span.targets}
        return None

    return {"value": _follow_path(facts.scenario.restore_series(), translate_setting(source.story))}


def _find_but_for_question(scenario: Scenario, key: str) -> Question | None:
    """Find the first question whose `but_for` changes this key, and reduce it to that change. A comparison has none."""
    if scenario.compare:
        return None
    for question in list_questions(scenario):
        for change in question.but_for:
            if change.partition("=")[0] in {key, translate_setting(key)}:
                return replace(question, but_for=(change,))
    return None


def _collect_sentence_facts(parts: Iterable[object]) -> dict[str, Mapping[str, object]]:
    """Map the key of each sentence, nested ones included, to its facts. If a key occurs twice, the first wins."""
    facts_by_key: dict[str, Mapping[str, object]] = {}
    for part in parts:
        if isinstance(part, Sentence):
            facts_by_key = {**_collect_sentence_facts(part.arguments.values()), part.key: part.arguments} | facts_by_key
        elif isinstance(part, tuple):
            facts_by_key = _collect_sentence_facts(part) | facts_by_key
    return facts_by_key


def _follow_path(root: Any, path: str) -> Any:
    """Follow a dotted path of keys, fields, indices and ids. None if it leads nowhere."""
    node = root
    for name in path.split("."):
        if isinstance(node, Mapping):
            node = node.get(name)
        elif isinstance(node, list | tuple):
            node = _find_by_index_or_id(node, name)
        else:
            node = getattr(node, name, None)
    return node.value if isinstance(node, Amount) else node


def _find_by_index_or_id(elements: Sequence[Any], name: str) -> Any:
    for index, element in enumerate(elements):
        if name in {str(index), getattr(element, "id", "")}:
            return element
    return None
