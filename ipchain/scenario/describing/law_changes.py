"""Find the steps of a scenario whose legal meaning changed with the edition 2027-01 of the law."""

from collections import Counter
from collections.abc import Iterator
from datetime import date

from ipchain.foundation.names import RightId
from ipchain.rights.acts import get_act_kind
from ipchain.rights.clauses import EDITION_2026
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.rights.legal_profile import Kind
from ipchain.rights.routes import DEFAULT_ROUTE_BY_KIND
from ipchain.scenario.data.law_editions import get_edition
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import extract_local_step
from ipchain.scenario.sections.steps import VERBS_WITHOUT_ENTRY, Assign, Extend, Jump, License, Register, Step
from ipchain.sentences.sentence import Section, Sentence

say = Section("law-changes")

_CHANGE_BY_VERB = {"oppose": "oppose", "renew": "renew", "verify": "verify"}
"""The change that affects every step with this verb."""


def describe_law_changes(scenario: Scenario) -> tuple[Sentence, ...]:
    """Describe each change with the steps it affects. Empty for a file that names its law or uses the new keys."""
    step_ids_by_change = find_changed_steps(scenario)
    if not step_ids_by_change:
        return ()

    sentences = [say("head", law=get_edition(scenario.law), before=EDITION_2026)]
    for change, step_ids in step_ids_by_change.items():
        quoted_ids = tuple(f'"{step_id}"' for step_id in step_ids)
        sentences.append(say("steps", steps=quoted_ids, change=say(change)))
    return tuple(sentences)


def find_changed_steps(scenario: Scenario) -> dict[str, list[str]]:
    """Map the key of each change to the ids of the steps that it affects, in the order of the file."""
    if not scenario.fits_older_law:
        return {}

    finder = _ChangeFinder(scenario)
    step_ids_by_change: dict[str, list[str]] = {}
    for step in scenario.steps:
        for change in finder.find_changes(step):
            step_ids_by_change.setdefault(change, []).append(step.id)
    return step_ids_by_change


class _ChangeFinder:
    """Finds the changes that affect a step, from what all steps do to its right, regardless of their order."""

    def __init__(self, scenario: Scenario) -> None:
        acts = [step.act for step in scenario.steps]
        self._scenario = scenario
        self._filings = {act.right: act for act in acts if isinstance(act, Register)}
        self._extended_rights = {act.right for act in acts if isinstance(act, Extend)}
        self._licensed_rights = {act.right for act in acts if isinstance(act, License)}
        self._co_owned_rights = {act.right for act in acts if isinstance(act, Assign) and act.share < 1}
        self._opposed_rights = {step.right for step in scenario.steps if step.verb == "oppose"}
        self._mark_counts = Counter(
            normalise_mark(act.words) for act in self._filings.values() if act.kind is Kind.TRADE_MARK
        )

        has_faults = bool(scenario.faults or scenario.chaos)
        has_jump = scenario.clock.is_dated or any(isinstance(act, Jump) for act in acts)
        self._can_be_delayed = has_faults and scenario.offices[0].legal.dated_by.model == "receipt" and has_jump

    def find_changes(self, step: Step) -> Iterator[str]:
        """Yield the keys of the changes that affect this step."""
        act = step.act
        right = RightId(step.right)
        filing = self._filings.get(right)  # None for a right that is imported from `holdings`
        has_identical_mark = self._has_identical_mark(filing)

        if step.verb in _CHANGE_BY_VERB:
            yield _CHANGE_BY_VERB[step.verb]
        if isinstance(act, Register) and act.priority_of:
            yield "priority"
        if isinstance(act, Extend) and (not self._scenario.ledgers or extract_local_step(step, self._scenario)):
            route = "route" if filing is None else DEFAULT_ROUTE_BY_KIND.get(filing.kind)
            if route:
                yield route

        has_several_classes = filing is not None and len(filing.nice_classes) > 1
        if isinstance(act, Register | Extend) and has_identical_mark and has_several_classes:
            yield "classes"

        office = getattr(act, "at_office", "")
        may_be_basic_mark = filing is None or (filing.kind == Kind.TRADE_MARK and filing.at_office == office)
        if get_act_kind(step.verb).can_end_part and right in self._extended_rights and may_be_basic_mark:
            yield "fate"
        if step.verb == "decide" and right in self._opposed_rights:
            yield "decide"

        may_be_co_owned = filing is None or right in self._co_owned_rights
        affects_licensee = get_act_kind(step.verb).is_surrender and right in self._licensed_rights
        if get_act_kind(step.verb).needs_consent and (may_be_co_owned or affects_licensee):
            yield "consent"
        if isinstance(act, Assign) and has_identical_mark:
            yield "together"
        if isinstance(getattr(act, "signed", None), date):
            yield "rank"
        if self._can_be_delayed and right and step.verb not in VERBS_WITHOUT_ENTRY:
            yield "receipt"

    def _has_identical_mark(self, filing: Register | None) -> bool:
        """Return whether the scenario files more than one trade mark with the words of this filing."""
        if filing is None or not filing.words:
            return False
        return self._mark_counts[normalise_mark(filing.words)] > 1
