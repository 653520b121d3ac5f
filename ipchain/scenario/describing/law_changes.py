"""Names the steps that mean something else under the edition 2027-01 than under the edition before it."""

from collections import Counter
from collections.abc import Iterator
from datetime import date

from ipchain.names import RightId
from ipchain.rights.acts import kind_of
from ipchain.rights.clauses import EDITION_2026
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.rights.legal_profile import Kind
from ipchain.rights.routes import USUAL_ROUTE
from ipchain.scenario.data.law_editions import edition_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import local_part
from ipchain.scenario.sections.steps import ENTERS_NOTHING, Assign, Extend, Jump, License, Register, Step
from ipchain.sentences.sentence import Section, Sentence

say = Section("law-changes")

_ALWAYS = {"oppose": "oppose", "renew": "renew", "verify": "verify"}
"""The change that every step with this verb meets."""


def describe_law_changes(scenario: Scenario) -> tuple[Sentence, ...]:
    """One sentence for each change, with its steps. None for a file that names its law or uses the new words."""
    changes = changed_steps(scenario)
    if not changes:
        return ()
    lines = (
        say("steps", steps=tuple(f'"{step}"' for step in steps), change=say(key)) for key, steps in changes.items()
    )
    return (say("head", law=edition_of(scenario.law), before=EDITION_2026), *lines)


def changed_steps(scenario: Scenario) -> dict[str, list[str]]:
    """The ids of the steps that each change concerns, in the order of the file."""
    found: dict[str, list[str]] = {}
    if scenario.fits_older_law:
        story = _Story(scenario)
        for step in scenario.steps:
            for change in story.changes(step):
                found.setdefault(change, []).append(step.id)
    return found


class _Story:
    """What the steps of a file do to each right, whatever their order."""

    def __init__(self, scenario: Scenario) -> None:
        acts = [step.act for step in scenario.steps]
        self._scenario = scenario
        self._filings = {act.right: act for act in acts if isinstance(act, Register)}
        self._extended = {act.right for act in acts if isinstance(act, Extend)}
        self._licensed = {act.right for act in acts if isinstance(act, License)}
        self._shared = {act.right for act in acts if isinstance(act, Assign) and act.share < 1}
        self._opposed = {step.right for step in scenario.steps if step.verb == "oppose"}
        self._words = Counter(
            normalise_mark(act.words) for act in self._filings.values() if act.kind is Kind.TRADE_MARK
        )
        has_faults = bool(scenario.faults or scenario.chaos) and scenario.offices[0].legal.dated_by.model == "receipt"
        self._can_be_delayed = has_faults and any(isinstance(act, Jump) for act in acts)

    def changes(self, step: Step) -> Iterator[str]:
        """The keys of the changes that concern this step."""
        act, right = step.act, RightId(step.right)
        filing = self._filings.get(right)
        is_imported = filing is None
        has_twin = filing is not None and bool(filing.words) and self._words[normalise_mark(filing.words)] > 1
        if step.verb in _ALWAYS:
            yield _ALWAYS[step.verb]
        if isinstance(act, Register) and act.priority_of:
            yield "priority"
        if isinstance(act, Extend) and (not self._scenario.ledgers or local_part(step, self._scenario)):
            yield from filter(None, ["route" if filing is None else USUAL_ROUTE.get(filing.kind)])
        if isinstance(act, Register | Extend) and has_twin and filing is not None and len(filing.nice_classes) > 1:
            yield "classes"
        is_basic = filing is None or (filing.kind, filing.at_office) == (Kind.TRADE_MARK, getattr(act, "at_office", ""))
        if kind_of(step.verb).can_end and right in self._extended and is_basic:
            yield "fate"
        if step.verb == "decide" and right in self._opposed:
            yield "decide"
        if kind_of(step.verb).needs_consent and (
            is_imported or right in self._shared or (step.verb == "surrender" and right in self._licensed)
        ):
            yield "consent"
        if isinstance(act, Assign) and has_twin:
            yield "together"
        if isinstance(getattr(act, "signed", None), date):
            yield "rank"
        if self._can_be_delayed and right and step.verb not in ENTERS_NOTHING:
            yield "receipt"
