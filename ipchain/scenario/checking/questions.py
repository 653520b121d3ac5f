"""Check that a story has what a question asks about.

The check reads the finished scenario. So a question cannot change what is played, and one that is put to a stored run
gets the errors of one in a file.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Final

from msgspec.structs import replace

from ipchain.problems import InvalidValue, Problem
from ipchain.rights.acts import verbs_where
from ipchain.scenario.changes import Reread, Unplayable, change_of
from ipchain.scenario.checking.references import check_code, check_named
from ipchain.scenario.completing.guarantees import built_in_guarantees
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledgers_of, link_guarantees
from ipchain.scenario.reading.parsed import Leaf, ParsedMapping, ProblemReport
from ipchain.scenario.sections.expectations import LINK_GUARANTEES, Always
from ipchain.scenario.sections.metric_words import ANY_METRIC, LINK_METRICS, REGISTRY_METRICS
from ipchain.scenario.sections.questions import Question, parse_question, written_slots
from ipchain.scenario.sections.steps import ENTERS_NOTHING, Step
from ipchain.scenario.sections.witness import WITNESS_AGREES, without_witness
from ipchain.suggestions import format_short_list

Slots = Mapping[str, Leaf]

_WITH_EFFECT: Final = tuple(verbs_where(lambda act: act.has_legal_effect))
_VERBS: Final = {"legal_effect": _WITH_EFFECT, "decision": ("propose",), "power": ("propose",)}
"""For a kind of question, the verbs which its step may have."""


def parse_questions(
    blocks: Iterable[ParsedMapping], stories: Sequence[Scenario], reread: Reread, report: ProblemReport
) -> tuple[Question, ...]:
    """The questions and changes that fit one of these stories; the others are reported. The blocks are valid.

    There are several stories in a comparison: its cells, the baseline first.
    """
    questions = []
    for block in blocks:
        question, changes = parse_question(block), []
        problems = [_problems_of(block, question, story) for story in stories]
        able = [story for story, own in zip(stories, problems, strict=True) if not own]
        if not able:
            report.problems.extend(problems[0])
            continue
        for leaf in block.items("but_for"):
            assert isinstance(leaf, Leaf), leaf
            if invalid := _unplayable(leaf.text, question, able, reread):
                report.add_invalid(invalid, leaf.spot)
            else:
                changes.append(leaf.text)
        questions.append(replace(question, but_for=tuple(dict.fromkeys(changes))))
    return tuple(questions)


def _unplayable(text: str, question: Question, stories: Sequence[Scenario], reread: Reread) -> InvalidValue | None:
    """Why the first story cannot be played with this change; None if any story can."""
    first = None
    for story in stories:
        try:
            change_of(text, story, question, reread)
        except Unplayable as error:
            first = first or error.problem
        else:
            return None
    return first


def _problems_of(block: ParsedMapping, question: Question, story: Scenario) -> list[Problem]:
    slots, report = written_slots(block), ProblemReport()
    if not slots:
        said = "it does not say whose outcome is asked for"
        report.add("E203", block.spot, said, "write 'step: ...' or 'deal: ...'")
    if leaf := slots.get("right"):
        _check_right(leaf, story, report)
    if leaf := slots.get("by"):
        check_named(leaf, "E402", "party", [one.id for one in story.parties], report, "add it under 'parties'")
    if leaf := slots.get("of") or slots.get("step") or slots.get("proposal"):
        _check_step(leaf, question.kind, story, report)
    if leaf := slots.get("deal"):
        deals = dict.fromkeys(step.deal for step in story.steps if step.deal)
        check_named(leaf, "E404", "deal", deals, report, "write 'deal: ...' in the steps that belong to it")
    if leaf := slots.get("guarantee"):
        _check_guarantee(leaf, story, report)
    if "name" in slots:
        _check_metric(question, slots, story, report)
    offices = tuple(office.code for office in story.offices)
    if question.at_office and question.at_office not in offices:
        check_code(question.at_office, slots["at_office"].spot, offices, report)
    if question.as_of is not None and question.as_of < story.calendar:
        said = f"{question.as_of} is before the story begins"
        report.add("E302", slots["as_of"].spot, said, f"write {story.calendar} or a later day")
    return report.problems


def _check_right(leaf: Leaf, story: Scenario, report: ProblemReport) -> None:
    parent, _, number = leaf.text.rpartition("/")
    if number.isascii() and number.isdigit() and any(step.right == parent and _divides(step) for step in story.steps):
        return
    named = (step.right for step in story.steps if step.right)
    rights = dict.fromkeys((*named, *(right for one in story.holdings for right in one.named)))
    remedy = "file it with a step 'register'"
    if story.holdings:
        # The run follows only the named rights of a register, and a question must not change the run.
        remedy = "if it stands in the holdings, list it there: '{files: [...], named: [...]}'"
    check_named(leaf, "E403", "right", rights, report, remedy)


def _divides(step: Step) -> bool:
    has_part = getattr(step.act, "part_of", ()) or getattr(step.act, "territory", ())
    return step.verb in {"assign", "challenge"} and bool(has_part)


def _check_step(leaf: Leaf, kind: str, story: Scenario, report: ProblemReport) -> None:
    steps = {step.id: step for step in story.steps}
    fitting = [name for name, step in steps.items() if _fits(step, kind)]
    if leaf.text in fitting:
        return
    verbs = " or ".join(map(repr, _VERBS.get(kind, ())))
    remedy = f"add a step with {verbs}" if verbs else "write it under 'steps', and give it this id"
    if kind == "confidential":
        remedy = "write 'confidential: {to: [...], text: ...}' in a step, or a step 'deposit'"
    if (step := steps.get(leaf.text)) is None:
        check_named(leaf, "E404", "step", fitting, report, remedy)
        return
    said = f"'{step.id}' is a step with '{step.verb}', {f'not with {verbs}' if verbs else 'which no office answers'}"
    if kind == "confidential":
        said = f"'{step.id}' enters no confidential text"
    if kind == "noticed":
        said = f"'{step.id}' is a step with '{step.verb}', which enters nothing"
    code = "E404" if kind in {"decision", "power"} else "E209"
    report.add(code, leaf.spot, said, f"write {format_short_list(fitting)}" if fitting else remedy)


def _fits(step: Step, kind: str) -> bool:
    if kind == "confidential":
        return step.confidential is not None
    if kind == "noticed":
        return step.verb not in {"jump", *ENTERS_NOTHING}
    return step.verb in _VERBS[kind] if kind in _VERBS else step.verb != "jump"


def checked_guarantees(story: Scenario) -> tuple[str, ...]:
    """Those over several ledgers, those of each ledger, then those that only the file names."""
    of_each = (name for ledger in ledgers_of(story) for name in built_in_guarantees(ledger))
    written = (one.check.guarantee for one in story.expect if isinstance(one.check, Always))
    return tuple(dict.fromkeys((*(link_guarantees(story) if story.built_in else ()), *of_each, *written)))


def _check_guarantee(leaf: Leaf, story: Scenario, report: ProblemReport) -> None:
    if leaf.text in LINK_GUARANTEES and not story.ledgers:
        _report_one_ledger(leaf, report)
    elif leaf.text == WITNESS_AGREES and story.witness is None:
        report.add("E209", leaf.spot, *without_witness(leaf.text))
    elif leaf.text not in checked_guarantees(story):
        said = f"this scenario does not check '{leaf.text}'"
        report.add("E209", leaf.spot, said, f"add '- always: {leaf.text}' under 'expect'")


def _report_one_ledger(leaf: Leaf, report: ProblemReport) -> None:
    note = "write 'ledgers: {west: {offices: [...]}, east: {offices: [...]}}', or ask something else"
    report.add("E412", leaf.spot, f"'{leaf.text}' needs several ledgers, and this scenario has one", note)


def _check_metric(question: Question, slots: Slots, story: Scenario, report: ProblemReport) -> None:
    name, metric = question.name, ANY_METRIC[question.name]
    has_subject, subject = {
        "": (True, ""),
        "requests": (story.steps or story.load, "'steps' or 'load'"),
        "motions": (story.voting or any(one.verb == "propose" for one in story.steps), "'motions' or a step 'propose'"),
        "holdings": (story.holdings, "'holdings'"),
        "costs": (story.costs, "'costs'"),
        "witness": (story.witness, "'witness'"),
        "clients": (story.clients, "'clients'"),
    }[metric.needs]
    if name in REGISTRY_METRICS:
        has_subject, subject = bool(story.registry), "a ledger that keeps identities"
    if name in LINK_METRICS and not story.ledgers:
        _report_one_ledger(slots["name"], report)
    elif not has_subject:
        said = f"this scenario has nothing that '{name}' could measure"
        report.add("E209", slots["name"].spot, said, f"add {subject}")
    if question.stat and question.stat not in metric.stats:
        said = f"'{name}' has no statistic '{slots['stat'].text}'"
        report.add("E205", slots["stat"].spot, said, f"write {' or '.join(metric.stats)}")
    if question.at_office and not metric.by_office:
        said = f"'{name}' is one figure for the whole run; 'at_office' cannot narrow it"
        report.add("E209", slots["at_office"].spot, said, "take it away")
