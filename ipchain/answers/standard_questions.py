"""The questions that fit a run whatever its file asks, and which steps of two stories are the same.

Not here: the answers (`ipchain.answers`).
"""

import re
from collections import defaultdict, deque
from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from msgspec.structs import asdict

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.rights.acts import kind_of
from ipchain.scenario.changes import steps_named_by
from ipchain.scenario.checking.questions import checked_guarantees
from ipchain.scenario.completing.guarantees import ON_STRIKES
from ipchain.scenario.sections.metric_words import ANY_METRIC
from ipchain.scenario.sections.questions import Question, QuestionKind
from ipchain.scenario.sections.steps import ENTERS_NOTHING, Step

ON_RIGHTS: Final[tuple[QuestionKind, ...]] = ("owner", "status", "ranks_from")

_GENERATED: Final = re.compile(r"step-\d+(-x)*(-part-\d+)?")
"""An id that follows the position. A stored scenario writes every id, so only its form tells."""
_FROM_OTHER_STEPS: Final = frozenset({"awaits", "homes", "together"})
"""Fields of an act that the loader fills in."""


def standard_questions(run: RunFacts) -> Iterator[Question]:
    """The most important first: guarantees; owner, status and rank of each right; debts; effects; motions; steps."""
    steps = [step for step in run.scenario.steps if step.verb != "jump"]
    rights = rights_of(run)
    yield from (Question("always", guarantee=name) for name in checked_guarantees(run.scenario) if name != ON_STRIKES)
    yield from (Question(kind, right=right) for kind in ON_RIGHTS for right in rights)
    for right in run.law.rights:
        debtors = dict.fromkeys(party for account in run.law.accounts(right) for party in account.debtors)
        yield from (Question("owed", by=party, right=right) for party in debtors)
    yield from (Question("legal_effect", of=step.id) for step in steps if kind_of(step.verb).has_legal_effect)
    yield from (Question("decision", proposal=step.id) for step in steps if step.verb == "propose")
    yield from (Question("outcome", step=step.id) for step in steps)


def further_questions(run: RunFacts) -> Iterator[Question]:
    """One question on each subject that the standard questions leave out."""
    steps = run.scenario.steps
    yield from (Question("settles", right=right) for right in rights_of(run))
    yield from (Question("outcome", deal=deal) for deal in dict.fromkeys(step.deal for step in steps) if deal)
    yield from (Question("confidential", of=step.id) for step in steps if step.confidential)
    yield from (Question("power", proposal=step.id) for step in steps if step.verb == "propose")
    for step in steps:
        if step.verb not in {"jump", *ENTERS_NOTHING} and (run.scenario.witness or run.ledger_of(step).taken_back):
            yield Question("noticed", of=step.id)
    measured = (one for part in (run, *run.parts.values()) for one in part.result.measurements if one.samples)
    yield from (
        Question("metric", name=name) for name in dict.fromkeys(one.name for one in measured) if name in ANY_METRIC
    )


def rights_of(run: RunFacts) -> tuple[str, ...]:
    """The rights that the story files or names among the existing ones. A division belongs to its right."""
    return tuple(dict.fromkeys((*run.names.filings, *run.names.held)))


def same_steps(old: Sequence[Step], new: Sequence[Step]) -> dict[str, str]:
    """For each step of the old story that the new one has too, its id there.

    A written id names one step for as long as its verb and right stay. Other steps are known by what they do; of
    several that do the same, those belong together that have the same neighbours.
    """
    named = {step.id: (step.verb, step.right) for step in new if not _GENERATED.fullmatch(step.id)}
    same = {step.id: step.id for step in old if named.get(step.id) == (step.verb, step.right)}
    before, after = _contents(old, same), _contents(new, same)
    for offsets in ((-1, 0, 1), (-1, 0), (0, 1), (0,)):
        taken = set(same.values())
        waiting: dict[tuple[str, ...], deque[str]] = defaultdict(deque)
        for place, step in enumerate(new, 1):
            if step.id not in taken:
                waiting[tuple(after[place + offset] for offset in offsets)].append(step.id)
        for place, step in enumerate(old, 1):
            if step.id not in same and (alike := waiting.get(tuple(before[place + offset] for offset in offsets))):
                same[step.id] = alike.popleft()
    return same


def _contents(steps: Sequence[Step], kept: Mapping[str, str]) -> list[str]:
    """What each step does, without a generated id, between two empty texts for the ends of the story."""
    found: dict[str, str] = {}
    for step in steps:
        named = {name: found.get(name, name) for name in steps_named_by(step)}
        fields = (value for key, value in asdict(step.act).items() if key not in _FROM_OTHER_STEPS)
        act = [named.get(value, value) if isinstance(value, str) else value for value in fields]
        found[step.id] = kept.get(step.id) or repr((step.verb, act, step.by_thief, step.ledger))
    return ["", *found.values(), ""]
