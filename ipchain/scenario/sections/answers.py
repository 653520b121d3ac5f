"""The key `answers`: which expectation gives the question of a file without `ask`.

The mark is kept on that expectation, so a scenario that loses the expectation loses the key too.
`if_holds` has no effect on a run. It keeps its released default, because the resolved file states it, and the hash of
that file is part of every summary and of a consortium's fingerprint.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final, Literal, cast, get_args

from msgspec import structs

from ipchain.problems import truncate
from ipchain.scenario.reading.binding import ByForm, Group, Key, OneOf, Scalar
from ipchain.scenario.reading.parsed import Leaf, ParsedList, ParsedMapping, ProblemReport
from ipchain.scenario.sections.expectations import Expectation
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import with_ids
from ipchain.scenario.yaml.writing import Line, quoted
from ipchain.suggestions import did_you_mean, format_short_list

Meaning = Literal["yes", "no", "neither"]

ANSWERS: Final = Key(
    "answers",
    ByForm(
        single=Scalar("name"),
        group=Group(
            "answers",
            (
                Key("check", Scalar("name"), "the id of that expectation", default="none; only beside 'ask'"),
                Key(
                    "if_holds",
                    OneOf("answer to the title", dict.fromkeys(get_args(Meaning), "no effect")),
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


def named_check(top: ParsedMapping) -> Leaf | None:
    """Find the id of the expectation that `answers` names, in either form of the key."""
    block = top.block("answers")
    return top.leaf("answers") if block is None else block.leaf("check")


def with_answer(expect: Sequence[Expectation], top: ParsedMapping) -> tuple[Expectation, ...]:
    """The expectations, with the mark on the one that `answers` names."""
    named, block = named_check(top), top.block("answers")
    usual = "neither" if _OPEN_QUESTION.search(top.get("title", str) or "") else "yes"
    meaning = cast("Meaning", (block and block.get("if_holds", str)) or usual)
    central = (block and block.get("central", str)) or ""
    return tuple(
        replace(one, answers=meaning, central=central) if named and one.id == named.text else one for one in expect
    )


def with_central(questions: tuple[Question, ...], top: ParsedMapping) -> tuple[Question, ...]:
    """The questions under `ask`, the first with the central database that `answers` names."""
    block = top.block("answers")
    if not (questions and block and (office := block.get("central", str))):
        return questions
    others = (change for change in questions[0].but_for if not change.startswith("central="))
    return structs.replace(questions[0], but_for=(*others, f"central={office}")), *questions[1:]


def check_answers(top: ParsedMapping, report: ProblemReport) -> None:
    """Report a name that no expectation has, unless an override or an extending file replaced the expectations."""
    named, written, variants = named_check(top), top.fields.get("expect"), top.block("variants")
    if (block := top.block("answers")) and "check" not in block.key_positions and "ask" not in top.key_positions:
        report.add(
            "E203", block.spot, "'answers' needs the key 'check': the id of an expectation", "write 'check: ...'"
        )
    if named is None or (variants is not None and "expect" in variants.key_positions):
        return
    source = named.spot.source
    if isinstance(written, ParsedList) and source.name != "--set" and source != written.spot.source:
        return
    ids = [name for name, _ in with_ids(top.blocks("expect"), "check")]
    if named.text not in ids:
        known = (
            f"Known here: {format_short_list(ids)}." if ids else "Write the check under 'expect', and give it this id."
        )
        said = f"there is no expectation '{truncate(named.text)}'"
        report.add("E404", named.spot, said, did_you_mean(named.text, ids), known)


def answers_lines(expect: Sequence[Expectation]) -> Iterator[Line]:
    """The key as a line of a scenario file; nothing if no expectation has the mark."""
    for one in [one for one in expect if one.answers][:1]:
        central = f", central: {one.central}" if one.central else ""
        yield Line(f"answers: {{check: {quoted(one.id, in_flow=True)}, if_holds: {one.answers}{central}}}", "answers")
