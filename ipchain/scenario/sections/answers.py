"""The key `answers` of a scenario file. In a file without `ask`, it names the expectation that gives the question.

The key is stored as a mark on that expectation, so a scenario that loses the expectation loses the key too.
`if_holds` has no effect on a run. It keeps its released default, because the resolved file states it, and the hash of
that file is part of every summary and of a consortium's fingerprint.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final, Literal, cast, get_args

from msgspec import structs

from ipchain.foundation.suggestions import did_you_mean, format_short_list
from ipchain.problems import truncate
from ipchain.scenario.reading.binding import Key, KeyGroup, OneOf, Scalar, ShapeByYamlForm
from ipchain.scenario.reading.parsed import ParsedList, ParsedMapping, ParsedScalar, ProblemReport
from ipchain.scenario.sections.expectations import Expectation
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import assign_ids
from ipchain.scenario.yaml.writing import YamlLine, quote_if_needed

IfHolds = Literal["yes", "no", "neither"]

ANSWERS: Final = Key(
    "answers",
    ShapeByYamlForm(
        scalar_shape=Scalar("name"),
        mapping_shape=KeyGroup(
            "answers",
            (
                Key("check", Scalar("name"), "the id of that expectation", default="none; only beside 'ask'"),
                Key(
                    "if_holds",
                    OneOf("answer to the title", dict.fromkeys(get_args(IfHolds), "no effect")),
                    "accepted and ignored",
                    default="by the title",
                ),
                Key(
                    "central",
                    Scalar("office"),
                    "the first question gets the change 'central=' with this office, in place of its own",
                    default="none",
                ),
            ),
        ),
    ),
    "without 'ask': the id of the expectation that gives the question",
    default="none",
)

_OPEN_QUESTION: Final = re.compile(
    r"(^|[:.]\s+)\W*((at|by|for|from|in|to|under|until|with)\s+)?(what|where|when|who|whom|whose|which|why|how)\b"
    r"|什么|哪|何时|何处|如何|为何|谁|多少|多久|怎",
    re.IGNORECASE,
)


def find_answering_check(top: ParsedMapping) -> ParsedScalar | None:
    """Find the id of the expectation that `answers` names, in either form of the key."""
    block = top.get_mapping("answers")
    return top.get_scalar("answers") if block is None else block.get_scalar("check")


def mark_answering_expectation(expectations: Sequence[Expectation], top: ParsedMapping) -> tuple[Expectation, ...]:
    """Return the expectations with a mark on the one that `answers` names."""
    check_id = find_answering_check(top)
    if check_id is None:
        return tuple(expectations)

    answers = top.get_mapping("answers") or ParsedMapping(top.position)
    title = top.get("title", str) or ""
    default_if_holds = "neither" if _OPEN_QUESTION.search(title) else "yes"
    if_holds = cast("IfHolds", answers.get("if_holds", str) or default_if_holds)
    central = answers.get("central", str) or ""
    return tuple(
        replace(expectation, answers=if_holds, central=central) if expectation.id == check_id.text else expectation
        for expectation in expectations
    )


def add_central_change(questions: tuple[Question, ...], top: ParsedMapping) -> tuple[Question, ...]:
    """Give the first question under `ask` the central database that `answers` names, in place of its own."""
    answers = top.get_mapping("answers")
    office = answers.get("central", str) if answers else None
    if not questions or not office:
        return questions
    other_changes = (change for change in questions[0].but_for if not change.startswith("central="))
    first_question = structs.replace(questions[0], but_for=(*other_changes, f"central={office}"))
    return first_question, *questions[1:]


def check_answers(top: ParsedMapping, report: ProblemReport) -> None:
    """Report an `answers` that lacks its check, or that names an unknown expectation.

    The name is not checked if a variant, an override or an extending file replaces the expectations.
    """
    answers = top.get_mapping("answers")
    if answers and "check" not in answers.key_positions and "ask" not in top.key_positions:
        message = "'answers' needs the key 'check': the id of an expectation"
        report.add("E203", answers.position, message, "write 'check: ...'")

    check_id = find_answering_check(top)
    if check_id is None or _are_expectations_replaced(top, check_id):
        return
    known_ids = [expectation_id for expectation_id, _ in assign_ids(top.blocks("expect"), "check")]
    if check_id.text in known_ids:
        return

    if known_ids:
        advice = f"Known here: {format_short_list(known_ids)}."
    else:
        advice = "Write the check under 'expect', and give it this id."
    message = f"there is no expectation '{truncate(check_id.text)}'"
    report.add("E404", check_id.position, message, did_you_mean(check_id.text, known_ids), advice)


def _are_expectations_replaced(top: ParsedMapping, check_id: ParsedScalar) -> bool:
    """Return whether `expect` has variants, or comes from another source than the file that names the check."""
    variants = top.get_mapping("variants")
    if variants is not None and "expect" in variants.key_positions:
        return True
    expectations = top.fields.get("expect")
    source = check_id.position.source
    return isinstance(expectations, ParsedList) and source.name != "--set" and source != expectations.position.source


def write_answers_lines(expectations: Sequence[Expectation]) -> Iterator[YamlLine]:
    """Write `answers` as a line of a scenario file. Write nothing if no expectation has the mark."""
    marked = next((expectation for expectation in expectations if expectation.answers), None)
    if marked is None:
        return
    check_id = quote_if_needed(marked.id, in_flow=True)
    central = f", central: {marked.central}" if marked.central else ""
    yield YamlLine(f"answers: {{check: {check_id}, if_holds: {marked.answers}{central}}}", "answers")
