"""Guess which field a path in an XML or JSON record holds, and which kind of right a file is about.

The guesses rest on the usual names of columns, which `columns` lists.
"""

import re
from collections.abc import Sequence
from functools import lru_cache
from typing import Final

from ipchain.register_files.cells import parse_yes_or_no
from ipchain.register_files.columns import (
    CONTEXT_DEPENDENT_NAMES,
    DATE_FIELDS,
    ColumnMeaning,
    find_column_meaning,
    normalise_words,
)
from ipchain.register_files.delimited import split_header_words
from ipchain.register_files.paths import PathNode, PathSteps, path_matches, split_alternatives
from ipchain.register_files.records import Hints, RegisterSheet
from ipchain.register_files.statuses import parse_right_kind
from ipchain.rights.office_law.legal_profile import Kind

UNRELATED_SUBJECT: Final = re.compile(
    r"priorit|priorid|senior|inventor|erfinder|designer|represent|agent|attorney|procurador|corresponden|examiner|"
    r"event|histor|former|previous|parent|child|related|cit(?:ed|ation)|famil|opp?osi|opponent|assignment|assignor|"
    r"licen[cs]|basic|hague agreement|foreign|\bpct|entity status|image|\b[ci]pcr?\b|(?:renewal|fee|payment) status"
)
"""Matches the name of a column that describes another right, another party or an earlier time."""
_FILLER_WORDS: Final = re.compile(
    r"\b(?:bag|list[ae]?|text|details|info|specification|value|item|full|completo|publishing)\b"
)
_KIND_PATTERNS: Final = {
    "trade-mark": r"\b(?:trade ?)?marks?\b|nice|marca|marque|marke|商[标標]",
    "design": r"locarno|design (?:number|id)|\bdesigns\b",
    "patent": r"patent(?! (?:att|ag|off))|inventors?\b|invention|発明|发明|专利",
}
_PATENT_DOCUMENT: Final = re.compile(r"[A-Z]{2}\W?\d{6,}\W?[AB]\d|CN\W?1\d{8}\W?[AB]")
_KIND_BY_TITLE_COLUMN: Final = {
    f"{noun} {word}": kind
    for noun, kind in (("invention", "patent"), ("industrial design", "design"), ("utility model", "utility-model"))
    for word in ("name", "title")
}
_IPC_SYMBOL: Final = re.compile(r"\b[A-H]\d\d[A-Z] *\d+/\d\d")
_SINGLE_VALUED_FIELDS: Final = frozenset(
    ("number", "registration_number", "kind", "office", "words", "status", *DATE_FIELDS[:5])
)

_Candidate = tuple[tuple[int, int], str]
"""A path that may hold a field, after its sort key: (rank of its name, depth). The lowest key fits best."""


def normalise_column_name(name: str) -> str:
    """Turn a column's name or path into lower-case words: `applicantBag/@Name` becomes `applicant bag name`.

    Namespace prefixes such as `reg:` are dropped. JSON that was converted from XML still has them.
    """
    return normalise_words(" ".join(split_header_words(re.sub(r"\b[a-z]{2,3}:(?=\w)", "", name[:400]))))


@lru_cache(maxsize=4096)
def guess_path_meaning(steps: PathSteps) -> ColumnMeaning | None:
    """Guess the field from the last steps of a path, or return None. Inside an owner, only the name is a field."""
    step_words = (_FILLER_WORDS.sub("", normalise_column_name(step)).strip() for step in steps)
    names = [words for words in step_words if words]
    if not names or UNRELATED_SUBJECT.search(" ".join(names[:-1])):
        return None

    *outer_meanings, last_meaning = map(find_column_meaning, names)
    if any(outer and outer.field == "owner" for outer in outer_meanings):
        for candidate in (last_meaning, *reversed(outer_meanings)):
            if candidate is None or candidate.field not in {"owner", "owner or words"}:
                return None
            if candidate.field == "owner":
                return candidate

    meaning = find_column_meaning(" ".join(names[-2:])) or last_meaning
    return meaning if meaning and meaning.field not in CONTEXT_DEPENDENT_NAMES else None


def is_ignored(name: str, hints: Hints) -> bool:
    """Return whether the user's `ignore` names this column or path, or an element that encloses it."""
    steps = tuple(name.split("/"))
    for ignored_path in hints.ignore:
        if normalise_words(ignored_path) == normalise_words(name):
            return True
        if any(path_matches(ignored_path, steps[: index + 1]) for index in range(len(steps))):
            return True
    return False


def may_hold_field(field: str, name: str, values: Sequence[str]) -> bool:
    """Return whether a column with this name and these values can hold the field.

    A yes/no column is no date. Neither a row counter nor a number outside the records is the number of a right.
    """
    if field == "number" and name.startswith("../"):
        return False
    if field == "number" and normalise_column_name(name.rpartition("/")[2]) in {"n", "no", "nr", "num"}:
        return [text.lstrip("0") for text in values[:3]] not in (["1", "2", "3"], ["", "1", "2"])
    return field not in DATE_FIELDS or any(parse_yes_or_no(text) is None for text in values)


def guess_column_mapping(root: PathNode, hints: Hints) -> tuple[tuple[str, str], ...]:
    """Return (field, path) pairs with the best paths for each field that the user has not mapped.

    If several paths fit a field equally well, all are returned, and their values must agree.
    """
    mapped_fields = dict(hints.columns)
    candidates_by_field = {
        field: sorted(candidates)
        for field, candidates in _find_candidates(root, hints).items()
        if field not in mapped_fields
    }
    owners = candidates_by_field.pop("owner", [])
    paths_of_initials = {
        node.path for node in root.list_subtree() if all(len(text) <= 1 for text in node.sample_values)
    }
    owners[1:] = [(key, path) for key, path in owners[1:] if path not in paths_of_initials]

    columns: list[tuple[str, str]] = []
    for field, candidates in candidates_by_field.items():
        best_key = candidates[0][0]
        columns += [(field, f"./{path}") for key, path in candidates if key == best_key]

    has_single_best_owner = owners and all(key > owners[0][0] for key, _ in owners[1:])
    if has_single_best_owner:
        columns.append(("owner", " | ".join(f"./{path}" for _, path in owners)))
    return tuple(columns)


def _find_candidates(root: PathNode, hints: Hints) -> dict[str, list[_Candidate]]:
    """Find the paths that may hold each field, among those that the user has neither mapped nor ignored."""
    mapped_paths = [path for _, column in hints.columns for path in split_alternatives(column)]
    lists = (node for node in root.list_subtree()[1:] if node.is_list and (node.children or node.has_multiple_values))
    paths_in_lists = {node.path for list_node in lists for node in list_node.list_subtree()}
    has_application_number = any("application number" in normalise_column_name(name) for name in root.children)

    candidates: dict[str, list[_Candidate]] = {}
    for node in root.list_subtree():
        meaning = guess_path_meaning(node.steps) if node.sample_values else None
        if not meaning or is_ignored(node.path, hints) or any(path_matches(path, node.steps) for path in mapped_paths):
            continue
        if not may_hold_field(meaning.field, node.path, list(node.sample_values)):
            continue
        if meaning == find_column_meaning("renewal date"):
            continue  # may be the last renewal, the next one, or a fee
        # Deep in a record, `status` and `number` may belong to anything.
        is_vague = node.steps[1:] and normalise_column_name(node.steps[-1]) in {"status", "number", "title"}
        if is_vague and not find_column_meaning(" ".join(node.steps[-2:])):
            continue
        if (
            meaning.field == "number"
            and "id" in normalise_column_name(node.steps[-1]).split()
            and has_application_number
        ):
            continue  # perhaps a database key

        is_single_valued = meaning.field in _SINGLE_VALUED_FIELDS
        if meaning.field in {"owner", "classes"} or (is_single_valued and node.path not in paths_in_lists):
            depth = len(node.steps) if is_single_valued else 0
            key = (_rank_name(node, meaning), depth)
            candidates.setdefault(meaning.field, []).append((key, node.path))
    return candidates


def _rank_name(node: PathNode, meaning: ColumnMeaning) -> int:
    """Rank a path by how well its name fits the field. The lowest rank wins."""
    words = normalise_column_name(node.path)
    if "first" in words:
        return 99
    # One application can have several designs, so a design's number wins, unless it is so short that it only counts.
    if words == "design number" and min(map(len, node.sample_values)) > 4:
        return -1
    return meaning.rank


def infer_sheet_kind(sheet: RegisterSheet) -> str:
    """Infer the kind of right from a sheet's document numbers and column names. Empty if nothing shows it."""
    if _has_patent_documents(sheet):
        return "patent"

    kind = _infer_kind_from_columns(sheet)
    # Designs and utility models have a `patent holder` too, so a column such as `Utility model title` overrules it.
    filled_columns = (normalise_column_name(name) for name, values in sheet.samples_by_column.items() if values)
    title_kinds = {_KIND_BY_TITLE_COLUMN[words] for words in filled_columns if words in _KIND_BY_TITLE_COLUMN}
    if kind == "patent" and len(title_kinds) == 1:
        return title_kinds.pop()
    return kind


def _has_patent_documents(sheet: RegisterSheet) -> bool:
    publications = (text for values in _list_column_values(sheet, "publication") for text in values)
    if any(re.search(r"\d{5}\W{0,2}[AB]\d", text) for text in publications):
        return True
    numbers = (text for values in _list_column_values(sheet, "number") for text in values)
    return any(map(_PATENT_DOCUMENT.fullmatch, numbers))


def _infer_kind_from_columns(sheet: RegisterSheet) -> str:
    used_names = " ".join(map(normalise_column_name, (sheet.records_path, *sheet.field_by_column)))
    for kind, pattern in _KIND_PATTERNS.items():
        if re.search(pattern, used_names):
            return kind

    if sheet.is_xml:
        all_names = " ".join(
            normalise_column_name(name) for name in sheet.samples_by_column if not name.startswith("../")
        )
        for kind in ("design", "patent"):  # `mark` in the name of an unused element is too weak a sign
            if re.search(_KIND_PATTERNS[kind], all_names):
                return kind

    words_columns = [name for name, field in sheet.field_by_column.items() if field == "words"]
    if Kind.TRADE_MARK in map(parse_right_kind, words_columns):
        return "trade-mark"
    # Patents and designs have classes too, but titles in place of words.
    has_titles = any(find_column_meaning(name) == find_column_meaning("title") for name in words_columns)
    classes = [text for values in _list_column_values(sheet, "classes") for text in values]
    return "trade-mark" if classes and not has_titles and not any(map(_IPC_SYMBOL.search, classes)) else ""


def _list_column_values(sheet: RegisterSheet, field: str) -> list[Sequence[str]]:
    """List the sample values of each column that is read as this field."""
    return [
        sheet.samples_by_column.get(name, ())
        for name, column_field in sheet.field_by_column.items()
        if column_field == field
    ]
