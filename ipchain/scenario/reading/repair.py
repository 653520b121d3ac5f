"""Parse a scenario in spite of tabs, bullets and curly quotes, and rewrite it as understood (`ipchain check --fix`).

Rewriting replaces only the corrected characters, so comments, layout, line ends and encoding stay.
"""

import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from functools import partial
from typing import Final, NamedTuple

from ipchain.problems import Edit, Position, Problem, Source
from ipchain.scenario.reading.corrections import corrected
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.reader import read
from ipchain.scenario.sections.top_level import TOP
from ipchain.scenario.yaml.guard import encoding_of
from ipchain.scenario.yaml.tree import ListNode, MapNode, Node, scenario_tree

_TAB_WIDTHS: Final = (2, 4, 6, 8)
_MOST_PASSES: Final = 20
"""The parser stops at the first syntax error, so each such pair of quotes costs one pass over the file."""

# A whole value in quotes. Word processors mix them with straight ones.
_DOUBLE: Final = r'"\u201c-\u201e\u00ab\u00bb\uff02'
_QUOTED: Final = re.compile(
    r"(?:: +|- +|[\[,] *)"
    rf'(?:[{_DOUBLE}]([^{_DOUBLE}\\]*)[{_DOUBLE}]|[\u2018-\u201a]([^"\\\u2018]{{0,2000}}?)[\u2018\u2019])'
    r"(?= *(?:$|[,\]}#]))"
)

_ODD_SPACES: Final = {"\u00a0": " ", "\u202f": " ", "\u2007": " ", "\u2009": " ", "\u3000": "  ", "\u200b": ""}
_BULLETS: Final = "\u2022\u2023\u2043\u25aa\u25a0\u25cb\u25cf\u25e6\u00b7\u30fb\uf0a7\uf0b7"
_DASHES: Final = "\u2010\u2011\u2012\u2013\u2014\u2015\u2212\uff0d"
_SPACE: Final = f"[ {''.join(_ODD_SPACES)}]"
_LINE_START: Final = re.compile(rf"({_SPACE}*)(?:([{_BULLETS}{_DASHES}]|[*-](?={_SPACE}))({_SPACE}*))?")
_KEY_WITH_TEXT: Final = re.compile(r"[\w-]+: +[^\s#\[{]")

_Parse = Callable[[bytes], tuple[Node | None, tuple[Problem, ...]]]


class Repaired(NamedTuple):
    """A file's tree, the problems that remain, and those that were repaired.

    `is_certain` is False if tabs of another width give another tree that is just as valid.
    """

    tree: Node | None
    problems: tuple[Problem, ...]
    repairs: tuple[Problem, ...] = ()
    is_certain: bool = True


def repaired_tree(raw: bytes, name: str, *, allow_large: bool) -> Repaired:
    """Parse a scenario. A tab remains an error, but the rest of the file is still read."""
    parse = partial(scenario_tree, name=name, allow_large=allow_large)
    first = _with_plain_characters(raw, parse)
    if first.tree is not None or first.problems[0].code != "E109":
        return first
    tab = first.problems[0]
    lines = tab.spot.source.lines
    texts = dict.fromkeys("\n".join(_without_tabs(line, width) for line in lines) for width in _TAB_WIDTHS)
    attempts = [_with_plain_characters(f"{text}\n".encode(), parse) for text in texts]
    # Prefer the tree with the fewest errors, or else the syntax error that is furthest down.
    ranks = [(1, -one.problems[-1].line) if one.tree is None else (0, len(_errors(one))) for one in attempts]
    best, *equal = (one for one, rank in zip(attempts, ranks, strict=True) if rank == min(ranks))
    is_certain = best.tree is not None and all(_content(one.tree) == _content(best.tree) for one in equal)
    count = sum("\t" in line for line in lines)
    advice: tuple[str, ...] = (f"{count:,} lines have tabs.",) if count > 1 else ()
    advice += ("'ipchain check --fix' writes the spaces.",) if is_certain else ()
    return best._replace(repairs=(replace(tab, advice=advice), *best.repairs), is_certain=is_certain)


def _without_tabs(line: str, width: int) -> str:
    indent = len(line) - len(line.lstrip(" \t-"))
    return line[:indent].expandtabs(width) + line[indent:].replace("\t", " ")


def _with_plain_characters(raw: bytes, parse: _Parse) -> Repaired:
    """Undo what a word processor did to the beginnings of lines and to quotes. A valid file stays as it is."""
    found = Repaired(*parse(raw))
    source = (found.tree or found.problems[0]).spot.source
    # Text that is too large, unreadable or has tabs was not parsed at all.
    is_text = not any(one.code in {"E107", "E108", "E109"} for one in found.problems)
    if is_text and (repairs := tuple(_odd_line_starts(source))) and _errors(found):
        edited = "\n".join((*_edited(source.lines, repairs), "")).encode()
        more = (f"{len(repairs):,} lines begin with such characters.",) if repairs[1:] else ()
        found = Repaired(*parse(edited), (replace(repairs[0], advice=more),))
    return _with_straight_quotes(found, parse)


def _odd_line_starts(source: Source) -> Iterable[Problem]:
    """Bullets, dashes and unusual spaces at the beginning of a line, unless the line continues a text."""
    text_below = None
    for number, line in enumerate(source.lines, 1):
        if not line.strip(" ") or (text_below is not None and len(line) - len(line.lstrip(" ")) > text_below):
            continue
        start = _LINE_START.match(line)
        if start is None:
            continue
        indent, gap = ((part or "").translate(str.maketrans(_ODD_SPACES)) for part in (start[1], start[3]))
        plain = f"{indent}-{gap or ' '}" if start[2] else indent
        if text_below is None or len(indent) <= text_below:
            text_below = len(plain) if _KEY_WITH_TEXT.match(line, start.end()) else None
        elif start[2]:
            plain = indent + start[2] + gap
        if plain != start[0]:
            if start[2] and start[2] not in plain:
                what, how = f"'{start[2]}' is understood as the beginning of a list entry", "write a plain hyphen (-)"
            else:
                what, how = "a non-breaking or other special space is understood", "indent with ordinary spaces"
            spot = Position(source, number, 1, start.end())
            yield Problem("W607", spot, f"{what}; {how}", how, edits=(Edit(spot, plain),))


def _with_straight_quotes(found: Repaired, parse: _Parse) -> Repaired:
    """Straighten the quotes on lines where curly ones cause an error. In valid free text they are part of the text."""
    source = (found.tree or found.problems[0]).spot.source
    for _ in range(_MOST_PASSES):
        candidates = [advice for number in range(len(source.lines)) for advice in _curly_values(source, number + 1)]
        if not candidates:
            break
        damaged = {error.line for error in _errors(found) if error.code in {"E110", "E206"}}
        repairs = [advice for advice in candidates if advice.line in damaged]
        if not repairs:
            break
        source = replace(source, lines=_edited(source.lines, repairs))
        found = Repaired(*parse("\n".join((*source.lines, "")).encode()), (*found.repairs, *repairs))
    return found


def _curly_values(source: Source, number: int) -> Iterable[Problem]:
    line = source.lines[number - 1]
    for match in () if line.isascii() else _QUOTED.finditer(re.split(r"(?:^| )#", line)[0]):
        start, end = match.span(match.lastindex or 0)
        written, straight = line[start - 1 : end + 1], f'"{line[start:end]}"'
        if written != straight:
            spot, how = Position(source, number, start, len(written)), "write straight quotes"
            yield Problem("W607", spot, f"these quotes are understood; {how}", how, edits=(Edit(spot, straight),))


def _errors(found: Repaired) -> list[Problem]:
    report = ProblemReport(list(found.problems))
    if found.tree is not None:
        read(corrected(found.tree, report), TOP, report)
    return [problem for problem in report.problems if problem.severity == "error"]


def rewritten(raw: bytes, name: str, problems: Sequence[Problem]) -> bytes:
    """The file with its repairs, and with the edits of the advice that the loader found in it.

    It is returned unchanged if it cannot be parsed with certainty, before or after the edits.
    """
    found = repaired_tree(raw, name, allow_large=True)
    if found.tree is None or not found.is_certain:
        return raw
    source = found.tree.spot.source
    own = [one for one in problems if one.severity == "advice" and one.edits and one.spot.source == source]
    mark, encoding = encoding_of(raw)
    ends = [*re.findall(r"\r?\n", raw.decode(encoding)), ""]
    lines = zip(_edited(source.lines, own), ends, strict=False)
    fixed = mark + "".join(line.replace("\n", ends[0] or "\n") + end for line, end in lines).encode(encoding)
    tree, remaining = scenario_tree(fixed, name, allow_large=True)
    return fixed if tree is not None and len(remaining) <= len(found.problems) else raw


def _edited(lines: Sequence[str], problems: Iterable[Problem]) -> tuple[str, ...]:
    edited = list(lines)
    edits = (edit for problem in problems for edit in problem.edits)
    # From right to left, so that the columns of the remaining edits stay valid.
    for edit in sorted(edits, key=lambda edit: (edit.spot.column, edit.spot.length), reverse=True):
        line, start = edited[edit.spot.line - 1], edit.spot.column - 1
        edited[edit.spot.line - 1] = line[:start] + edit.text + line[start + edit.spot.length :]
    return tuple(edited)


def _content(node: Node | None) -> object:
    """A tree without its positions, and without the amount of space in its texts."""
    if isinstance(node, MapNode):
        return {entry.key.text: _content(entry.value) for entry in node.entries}
    if isinstance(node, ListNode):
        return [_content(item) for item in node.items]
    return node and " ".join(node.text.split())
