"""Lists the questions that can be put to any run, and matches the steps of two versions of a scenario."""

import re
from collections import defaultdict, deque
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from msgspec.structs import asdict

from ipchain.rights.acts import get_act_kind
from ipchain.scenario.checking.questions import list_checked_guarantees
from ipchain.scenario.completing.guarantees import FAULTS_TAKE_EFFECT
from ipchain.scenario.dependencies import list_referenced_steps
from ipchain.scenario.sections.metric_words import ALL_METRICS
from ipchain.scenario.sections.questions import Question, QuestionKind
from ipchain.scenario.sections.steps import VERBS_WITHOUT_ENTRY, Simple, Step
from ipchain.simulator.facts.run_facts import RunFacts

QUESTION_KINDS_ON_RIGHTS: Final[tuple[QuestionKind, ...]] = ("owner", "status", "priority_date")

_GENERATED_ID: Final = re.compile(r"step-\d+(-x)*(-part-\d+)?")
"""Matches an id that the loader generated. A stored scenario does not say which ids its author wrote."""
_DERIVED_FIELDS: Final = frozenset({"awaits", "homes", "releases", "together"})
"""Fields of an act that the loader fills in from other steps."""


def list_standard_questions(run: RunFacts) -> Iterator[Question]:
    """Yield the questions that fit the run, whatever its scenario asks, the most important first."""
    steps = [step for step in run.scenario.steps if step.verb != "jump"]
    rights = list_named_rights(run)
    yield from (
        Question("always", invariant=name)
        for name in list_checked_guarantees(run.scenario)
        if name != FAULTS_TAKE_EFFECT
    )
    yield from (Question(kind, right=right) for kind in QUESTION_KINDS_ON_RIGHTS for right in rights)
    renamed_rights = {step.right for step in steps if isinstance(step.act, Simple) and step.act.new_name}
    yield from (Question("holder_name", right=right) for right in rights if right in renamed_rights)

    for right in run.law.state.rights:
        debtors = dict.fromkeys(party for account in run.law.state.list_accounts(right) for party in account.debtors)
        yield from (Question("owed", by=party, right=right) for party in debtors)

    yield from (Question("legal_effect", of=step.id) for step in steps if get_act_kind(step.verb).has_legal_effect)
    yield from (Question("decision", proposal=step.id) for step in steps if step.verb == "propose")
    yield from (Question("outcome", step=step.id) for step in steps)


def list_further_questions(run: RunFacts) -> Iterator[Question]:
    """Yield one question on each subject that the standard questions leave out."""
    steps = run.scenario.steps
    yield from (Question(kind, right=right) for kind in ("settles", "holder_name") for right in list_named_rights(run))
    licensed_rights = {step.right for step in steps if step.verb == "license"} | set(run.names.imported_rights)
    yield from (Question("licensees", right=right) for right in list_named_rights(run) if right in licensed_rights)
    yield from (Question("portfolio", party=party.id) for party in run.scenario.parties)

    deals = dict.fromkeys(step.deal for step in steps if step.deal)
    yield from (Question("outcome", deal=deal) for deal in deals)
    yield from (Question("confidential", of=step.id) for step in steps if step.confidential)
    yield from (Question("power", proposal=step.id) for step in steps if step.verb == "propose")

    for step in steps:
        makes_entry = step.verb not in {"jump", *VERBS_WITHOUT_ENTRY}
        if makes_entry and (run.scenario.witness or run.find_ledger(step).history.rolled_back_entries):
            yield Question("noticed", of=step.id)

    measurements = (
        measurement for ledger in (run, *run.ledgers.values()) for measurement in ledger.result.measurements
    )
    metric_names = dict.fromkeys(measurement.name for measurement in measurements if measurement.samples)
    yield from (Question("metric", name=name) for name in metric_names if name in ALL_METRICS)


def list_named_rights(run: RunFacts) -> tuple[str, ...]:
    """List the rights that the scenario files, and the existing rights that it names. Divisions are not listed."""
    return tuple(dict.fromkeys((*run.names.filings, *run.names.imported_rights)))


def match_steps(old_steps: Sequence[Step], new_steps: Sequence[Step]) -> dict[str, str]:
    """Map the id of each old step that the new scenario also has to its new id.

    An id that the author wrote identifies a step as long as its verb and right are unchanged. Other steps are matched
    by what they do. Of several that do the same, those with the same neighbours are matched first.
    """
    named_steps = {step.id: (step.verb, step.right) for step in new_steps if not _GENERATED_ID.fullmatch(step.id)}
    matches = {step.id: step.id for step in old_steps if named_steps.get(step.id) == (step.verb, step.right)}
    old_keys = _build_content_keys(old_steps, matches)
    new_keys = _build_content_keys(new_steps, matches)

    # Compare each step with both neighbours, then with one, then alone. Indices start at 1 as the keys are padded.
    for offsets in ((-1, 0, 1), (-1, 0), (0, 1), (0,)):
        matched_new_ids = set(matches.values())
        candidates_by_context: dict[tuple[str, ...], deque[str]] = defaultdict(deque)
        for index, step in enumerate(new_steps, 1):
            if step.id not in matched_new_ids:
                context = tuple(new_keys[index + offset] for offset in offsets)
                candidates_by_context[context].append(step.id)

        for index, step in enumerate(old_steps, 1):
            if step.id in matches:
                continue
            context = tuple(old_keys[index + offset] for offset in offsets)
            if candidates := candidates_by_context.get(context):
                matches[step.id] = candidates.popleft()
    return matches


def _build_content_keys(steps: Sequence[Step], matches: Mapping[str, str]) -> list[str]:
    """Build a key for each step from what it does, free of generated ids. An empty key pads each end of the list."""
    key_by_id: dict[str, str] = {}
    for step in steps:
        referenced_keys = {step_id: key_by_id.get(step_id, step_id) for step_id in list_referenced_steps(step)}
        values = (value for field, value in asdict(step.act).items() if field not in _DERIVED_FIELDS)
        act = [referenced_keys.get(value, value) if isinstance(value, str) else value for value in values]
        key_by_id[step.id] = matches.get(step.id) or repr((step.verb, act, step.by_thief, step.ledger))
    return ["", *key_by_id.values(), ""]
