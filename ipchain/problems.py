"""Errors and advice about a file, rendered as text, JSON or GitHub annotations.

A problem has a position, a code, a message and a suggestion. `error_pages` explains the codes.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Final, Literal, TypedDict
from unicodedata import east_asian_width

from msgspec import Struct

from ipchain.errors import IpchainError
from ipchain.structs import replaceable
from ipchain.suggestions import format_short_list

MOST_PROBLEMS: Final = 20
"""The most problems shown at once. More would hide the first."""

_LINES_BEFORE: Final = 2
_LINES_AFTER: Final = 1
_WIDEST: Final = 160
_SHOWN_BEFORE_MARK: Final = 60
_MOST_IN_PARAGRAPH: Final = 8
_LONGEST_CORRECTION: Final = 1_000

OPTION: Final = "--set"
"""The name of the source of an override."""

IGNORED: Final = "W621"
"""The code of the advice that an option or change has no effect. Whoever loads a scenario for a user shows it."""

SPELLING: Final = "W607"
"""The code of the advice on another accepted spelling. The file is valid, so `--strict` lets it pass."""

_ERRORS_OF_NAMES: Final = frozenset({"E308", "E401", "E402", "E403", "E404"})

Severity = Literal["error", "advice"]


@dataclass(frozen=True, slots=True)
class Source:
    """A text that is read: its name for messages, and its lines without their ends."""

    name: str
    lines: tuple[str, ...] = field(repr=False, hash=False)

    @staticmethod
    def of(name: str, text: str) -> "Source":
        """The source for a text. Lines end with a line feed, with or without a carriage return before it."""
        lines = text.split("\n")
        return Source(name, tuple(line.removesuffix("\r") for line in (lines if lines[-1] else lines[:-1])))


@dataclass(frozen=True, slots=True)
class Position:
    """A place in a source: line and column count from 1, in characters."""

    source: Source = field(repr=False)
    line: int
    column: int
    length: int = 1

    @property
    def marked(self) -> str:
        """The characters at this place, as far as they are on its line."""
        return self._line[self.column - 1 : self.column - 1 + self.length]

    @property
    def before(self) -> str:
        """The characters of the line before this place."""
        return self._line[: self.column - 1]

    @property
    def _line(self) -> str:
        return self.source.lines[self.line - 1] if 1 <= self.line <= len(self.source.lines) else ""


@dataclass(frozen=True, slots=True)
class Edit:
    """Replace the characters at `spot` with `text`. A length of 0 inserts it.

    The edit of an error may reach over several lines; a line end then counts as one character.
    """

    spot: Position
    text: str

    @property
    def last_line(self) -> int:
        """The number of the line on which the replaced characters end."""
        lines, number = self.spot.source.lines, self.spot.line
        remaining = self.spot.column - 1 + self.spot.length
        while number < len(lines) and remaining > len(lines[number - 1]):
            remaining -= len(lines[number - 1]) + 1
            number += 1
        return number


class ProblemJson(TypedDict):
    """A problem for machines; the keys of `--json` output."""

    file: str
    line: int
    column: int
    length: int
    severity: str
    code: str
    message: str
    suggestion: str
    advice: list[str]


@dataclass(frozen=True, slots=True)
class Problem:
    """An error or a piece of advice, with its position.

    `note` is the suggestion beside the marker, and `advice` the sentences below. `wide` also shows the surrounding
    lines.
    """

    code: str
    spot: Position
    message: str
    note: str = ""
    advice: tuple[str, ...] = ()
    wide: bool = False
    edits: tuple[Edit, ...] = ()
    """The changes that remove the problem. `ipchain check --fix` applies those of advice.

    Those of an error are a guess, so they are only shown, as the corrected line.
    """

    @property
    def severity(self) -> Severity:
        """Codes of the W family are advice; everything else is an error."""
        return "advice" if self.code.startswith("W") else "error"

    @property
    def file(self) -> str:
        """The name of the file."""
        return self.spot.source.name

    @property
    def line(self) -> int:
        """Counts from 1."""
        return self.spot.line

    @property
    def column(self) -> int:
        """Counts from 1, in characters."""
        return self.spot.column

    @property
    def length(self) -> int:
        """Characters that are marked; at least 1."""
        return self.spot.length

    @property
    def place(self) -> str:
        """`file:line:column`."""
        return f"{self.file}:{self.line}:{self.column}"

    @property
    def heading(self) -> str:
        """Place, severity, code and message."""
        return f"{self.place}  {self.severity} {self.code}  {self.message}"

    def text(self) -> str:
        """For people: place, sentence, source lines with the marker, suggestion, advice, where to learn more."""
        told = [self.heading]
        if self.severity == "error":
            told += _excerpt(self)
        told += [f"  {sentence}" for sentence in self.advice]
        if self.severity == "error" and (self.advice or not self.note):
            told.append(f"  More: ipchain explain {self.code}")
        return "\n".join(told)

    def json(self) -> ProblemJson:
        """For machines: plain values only."""
        return {
            "file": self.file,
            "line": self.line,
            "column": self.column,
            "length": self.length,
            "severity": self.severity,
            "code": self.code,
            "message": self.message,
            "suggestion": self.note,
            "advice": list(self.advice),
        }

    def github(self) -> str:
        """One workflow command of GitHub Actions, which shows the problem beside the line in a pull request."""
        command = "error" if self.severity == "error" else "warning"
        said = ". ".join(part for part in (self.message, self.note, *self.advice) if part)
        return (
            f"::{command} file={_property(self.file)},line={self.line},col={self.column},"
            f"endColumn={self.column + self.length},title={self.code}::{_escaped(said)}"
        )


@replaceable
class InvalidValue(Struct, frozen=True):
    """What is wrong with a value: a code, a sentence, what to write beside the marker, and further sentences.

    `start` and `length` narrow the marker to a part of the value; length 0 marks the whole of it.
    `meant` is the valid spelling of a text that has exactly one meaning; it is empty for a guess.
    """

    code: str
    message: str
    note: str = ""
    advice: tuple[str, ...] = ()
    start: int = 0
    length: int = 0
    meant: str = ""


class ScenarioError(IpchainError):
    """The user's file is wrong; nothing was run. Carries every problem found, advice included."""

    def __init__(self, problems: Sequence[Problem]) -> None:
        self.problems = in_order(problems)
        super().__init__(render(self.problems))


def printable(text: str) -> str:
    """The text with spaces in place of control characters."""
    return "".join(character if character.isprintable() else " " for character in text)


def truncate(text: str, most: int = 60) -> str:
    """What the user wrote, fit for a message: printable, and not longer than `most` characters."""
    plain = printable(text)
    return plain if len(plain) <= most else plain[: most - 3] + "..."


shortened: Final = truncate
"""Its released name."""


def in_order(problems: Iterable[Problem]) -> tuple[Problem, ...]:
    """By line and column, without repeats; advice after errors of the same place."""
    unique = dict.fromkeys(problems)
    return tuple(sorted(unique, key=lambda one: (one.file, one.line, one.column, one.severity == "advice", one.code)))


def has_errors(problems: Iterable[Problem]) -> bool:
    """True when at least one of them is more than advice."""
    return any(problem.severity == "error" for problem in problems)


def render(problems: Sequence[Problem]) -> str:
    """Format problems for people: at most `MOST_PROBLEMS` paragraphs with their corrected lines, then the count."""
    problems = _merge_repeated_names(problems)
    groups = _group_for_display(problems)
    # Advice must not crowd out errors.
    first = sorted(range(len(groups)), key=lambda index: groups[index][0].severity == "advice")[:MOST_PROBLEMS]
    visible = [groups[index] for index in sorted(first)]

    # Each correction has all edits of its lines, and is shown once: after the last error that it concerns.
    corrections: list[list[list[Edit]]] = [[] for _ in visible]
    edits_by_paragraph = [{edit for problem in group for edit in problem.edits} for group in visible]
    for edits in _group_by_lines(edit for error in problems if error.severity == "error" for edit in error.edits):
        concerned = [index for index, own in enumerate(edits_by_paragraph) if not own.isdisjoint(edits)]
        if concerned:
            _append_or_join(corrections[concerned[-1]], edits)
    paragraphs = [
        _format_group(group) + "".join(map(_format_correction, own))
        for group, own in zip(visible, corrections, strict=True)
    ]

    if hidden := len(problems) - sum(map(len, visible)):
        paragraphs.append(f"... and {hidden} more. Fix these first.")
    return "\n\n".join([*paragraphs, count_line(problems)])


def _merge_repeated_names(problems: Iterable[Problem]) -> list[Problem]:
    """Keep one error for a wrong name: at its first use, with the lines and edits of the others.

    Only the text merges them. An editor marks every use.
    """
    groups: dict[object, list[Problem]] = {}
    for index, problem in enumerate(problems):
        key = (problem.spot.source, problem.message) if problem.code in _ERRORS_OF_NAMES else index
        groups.setdefault(key, []).append(problem)

    merged = []
    for first, *repeats in groups.values():
        edits = dict.fromkeys(edit for problem in (first, *repeats) for edit in problem.edits)
        lines = dict.fromkeys(str(problem.line) for problem in repeats if problem.line != first.line)
        also = (f"Also in line{'s' if len(lines) > 1 else ''} {format_short_list(lines)}.",) if lines else ()
        merged.append(replace(first, advice=(*first.advice, *also), edits=tuple(edits)))
    return merged


def _group_for_display(problems: Iterable[Problem]) -> list[list[Problem]]:
    """Group the advice on spellings by file, and correctable errors by adjacent lines."""
    spellings: dict[str, list[Problem]] = {}
    groups: list[list[Problem]] = []
    for problem in problems:
        if problem.code == SPELLING and not problem.advice:
            spellings.setdefault(problem.file, []).append(problem)
        elif groups and _continues(groups[-1], problem):
            groups[-1].append(problem)
        else:
            groups.append([problem])
    return [*spellings.values(), *groups]


def _continues(group: Sequence[Problem], problem: Problem) -> bool:
    last = group[-1]
    if not all(error.severity == "error" and error.edits and _fits_on_screen(error.spot) for error in (last, problem)):
        return False
    most_lines_between = 1 if len(group) < _MOST_IN_PARAGRAPH else 0
    return problem.spot.source == last.spot.source and 0 <= problem.line - last.line <= most_lines_between


def _append_or_join(corrections: list[list[Edit]], edits: list[Edit]) -> None:
    """Add a correction. It joins the previous one if that ends on the line above."""
    previous = corrections[-1] if corrections else []
    is_same_source = bool(previous) and previous[0].spot.source == edits[0].spot.source
    if is_same_source and max(edit.last_line for edit in previous) + 1 == edits[0].spot.line:
        previous += edits
    else:
        corrections.append(edits)


def _fits_on_screen(spot: Position) -> bool:
    return spot.line <= len(spot.source.lines) and len(spot.source.lines[spot.line - 1]) <= _WIDEST


def _format_group(group: Sequence[Problem]) -> str:
    first = group[0]
    if len(group) == 1:
        return first.text()
    if first.code == SPELLING:
        return "\n".join(_format_spellings(group))

    lines = [f"{error.heading}; {error.note}" if error.note else error.heading for error in group]
    margin = max(2, len(str(group[-1].line)))
    for number in dict.fromkeys(error.line for error in group):
        marked: set[int] = set()
        for spot in (error.spot for error in group if error.line == number):
            marked.update(range(_cells(spot.before), _cells(spot.before) + _cells(spot.marked or "?")))
        markers = "".join("^" if cell in marked else " " for cell in range(max(marked) + 1))
        lines.append(f"  {number:>{margin}} | {printable(first.spot.source.lines[number - 1])}")
        lines.append(f"  {'':>{margin}} | {markers}")
    lines += dict.fromkeys(f"  {sentence}" for error in group for sentence in error.advice)
    return "\n".join(lines)


def _format_spellings(advice: Sequence[Problem]) -> Iterator[str]:
    """Yield one line for each spelling, at its first place."""
    by_message: dict[str, list[Problem]] = {}
    for problem in advice:
        by_message.setdefault(problem.message, []).append(problem)
    for first, *repeats in list(by_message.values())[:MOST_PROBLEMS]:
        yield f"{first.heading} ({len(repeats) + 1} times)" if repeats else first.heading
    if len(by_message) > MOST_PROBLEMS:
        yield f"... and {len(by_message) - MOST_PROBLEMS} more spellings."


def _group_by_lines(edits: Iterable[Edit]) -> list[list[Edit]]:
    """Group the edits that touch the same lines, in the order of the text. Insertions keep their given order."""

    def position(edit: Edit) -> tuple[str, tuple[str, ...], int, int, bool, int]:
        spot = edit.spot
        # Each override is a source of its own, and all have the same name.
        return spot.source.name, spot.source.lines[:1], spot.line, spot.column, spot.length > 0, -spot.length

    groups: list[list[Edit]] = []
    last_line = 0
    for edit in sorted(dict.fromkeys(edits), key=position):
        if groups and edit.spot.source == groups[-1][0].spot.source and edit.spot.line <= last_line:
            groups[-1].append(edit)
            last_line = max(last_line, edit.last_line)
        else:
            groups.append([edit])
            last_line = edit.last_line
    return groups


def _format_correction(edits: Sequence[Edit]) -> str:
    """Format the lines with these edits applied. They have no margin, so that they can be pasted."""
    source, first = edits[0].spot.source, edits[0].spot.line
    last = max(edit.last_line for edit in edits)
    original = "\n".join(source.lines[first - 1 : last])
    if any(len(line) > _LONGEST_CORRECTION for line in original.split("\n")):
        return ""

    text, end = "", 0
    for edit in edits:
        start = sum(len(line) + 1 for line in source.lines[first - 1 : edit.spot.line - 1]) + edit.spot.column - 1
        if start >= end:
            text += original[end:start] + edit.text
            end = start + edit.spot.length
        elif edit.spot.length and edit.spot.marked:
            # The passage was rewritten in braces, so the value is at another place now.
            old_value = rf"(?<=[ \[]){re.escape(edit.spot.marked)}(?=[,}}\]])"
            text = edit.text.join(re.split(old_value, text))
    lines = [printable(line) for line in (text + original[end:]).split("\n") if line.strip()]

    place = f"line {first}" if first == last else f"lines {first} to {last}"
    if source.name == OPTION:
        place = "the value of the option"
    return "\n".join([f"\n  Replace {place} with:", *lines]) if lines else f"\n  Delete {place}."


def count_line(problems: Sequence[Problem]) -> str:
    """`3 errors, 1 advice. Nothing was run. (exit 2)`; without errors, only the count of advice."""
    errors = sum(problem.severity == "error" for problem in problems)
    advice = len(problems) - errors
    counts = [f"{errors} error{'s' if errors != 1 else ''}"] if errors else []
    counts += [f"{advice} advice"] if advice else []
    said = f"{', '.join(counts) or 'No problems'}."
    return f"{said} Nothing was run. (exit 2)" if errors else said


def _excerpt(problem: Problem) -> list[str]:
    lines = problem.spot.source.lines
    if not 1 <= problem.line <= len(lines):
        return []
    first = max(1, problem.line - _LINES_BEFORE) if problem.wide else problem.line
    last = min(len(lines), problem.line + _LINES_AFTER) if problem.wide else problem.line
    margin = max(2, len(str(last)))
    cut = max(0, problem.column - 1 - _SHOWN_BEFORE_MARK) if len(lines[problem.line - 1]) > _WIDEST else 0
    shown = []
    for number in range(first, last + 1):
        shown.append(f"  {number:>{margin}} | {_shortened(lines[number - 1], cut)}".rstrip())
        if number == problem.line:
            start = problem.column - 1 - cut
            before = _shortened(lines[number - 1], cut)[:start].ljust(start)
            marked = lines[number - 1][problem.column - 1 :][: min(problem.length, _WIDEST)] or "?"
            mark = " " * _cells(before) + "^" * _cells(marked)
            shown.append(f"  {'':>{margin}} | {mark} {problem.note}".rstrip())
    return shown


def _shortened(line: str, cut: int) -> str:
    return printable(line[cut : cut + _WIDEST])


def _cells(text: str) -> int:
    """How many columns of a terminal the text takes: Chinese and Japanese characters take two."""
    return sum(2 if east_asian_width(character) in "WF" else 1 for character in text)


def _escaped(text: str) -> str:
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A")


def _property(text: str) -> str:
    return _escaped(text).replace(":", "%3A").replace(",", "%2C")
