"""A mapping file says how to read a register. It has the keys of `holdings` that do so."""

import json
from collections.abc import Callable, Iterator, Mapping
from dataclasses import fields, replace
from importlib.resources import files
from typing import Final, TypeVar

from ipchain.problems import ScenarioError, has_errors, truncate
from ipchain.register_files.open_points import Survey
from ipchain.register_files.records import FIELDS, NO_STATE, REFUSE, STATES, TAKE, Hints, Names, UnreadableRegister
from ipchain.rights.legal_profile import Kind
from ipchain.scenario.reading.binding import Context, Group, read_fields, write_fields
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.reader import read
from ipchain.scenario.reading.repair import repaired_tree
from ipchain.scenario.sections.holdings import SOURCE, columns_by_field
from ipchain.scenario.yaml.guard import MOST_BYTES
from ipchain.scenario.yaml.writing import quoted
from ipchain.suggestions import format_short_list

SUFFIX: Final = ".mapping.yaml"
MAPPING: Final = Group("mapping", tuple(key for key in SOURCE.fields if key.key in {one.name for one in fields(Hints)}))
_USUAL: Final = ("number", "owner", "status", "words", "filed", "registered", "expires", "classes")
_OFFERED: Final = {
    "kind": f"one of {format_short_list(kind.value for kind in Kind)}, for records that do not show theirs",
    "status": "the state of records that have none",
    "owner_separator": 'what stands between the owners in one cell, such as ",", or none',
    "owner_address": "yes, if an address follows each name",
}
_MOST_OWNERS: Final = 1_000
_MOST_OWNER_BYTES: Final = MOST_BYTES // 2
Own = TypeVar("Own", bound=Hints)


def with_mapping(own: Own, name: str, read_file: Callable[[str], bytes]) -> Own:
    """What `own` leaves open, from a file or a shipped mapping. Raises ScenarioError and UnreadableRegister."""
    shipped = {one.name.removesuffix(SUFFIX): one for one in (files("ipchain.register_files") / "mappings").iterdir()}
    if "." not in name and name not in shipped:
        remedy = f"name a file such as marks{SUFFIX}, or one of {format_short_list(sorted(shipped))}"
        raise UnreadableRegister(f"there is no mapping '{truncate(name)}'", remedy)
    parsed = repaired_tree(shipped[name].read_bytes() if name in shipped else read_file(name), name, allow_large=False)
    report = ProblemReport([*parsed.problems])
    block = read(parsed.tree, MAPPING, report) if parsed.tree else None
    if block is None or has_errors(report.problems):
        raise ScenarioError(report.problems)
    said = read_fields(MAPPING.fields, block, Context(report))
    said.setdefault("unclear_owners", REFUSE)
    for key, value in said.items():
        first = getattr(own, key)
        if isinstance(value, tuple):
            said[key] = (*(one for one in value if key == "ignore" or one[0] not in dict(first)), *first)
        elif first != getattr(Hints(), key):
            said[key] = first
    return replace(own, **said)


def mapping_lines(survey: Survey, hints: Hints) -> Iterator[str]:
    """The guess as a file. What is open, and every place with its first values, stand in comments."""
    sure = (*hints.columns, *(pair for sheet in survey.sheets for pair in sheet.guessed))
    columns = [*(pair for pair in sure if pair[0] not in dict(survey.guess)), *survey.guess]
    records = hints.records or next((sheet.records for sheet in survey.sheets if sheet.records), "")
    yield "# A guess. Correct it, and name this file with --mapping, or with 'mapping' in a scenario's holdings."
    yield from (f"# To check: {point}" for point in survey.points)
    given = write_fields(
        MAPPING.fields, replace(survey.likely_hints(), records=records, columns=(), statuses=(), kinds=(), owners=())
    )
    yield from (f"{key}: {text}" for key, text in given.items())
    yield from (f"# {key}: {text}" for key, text in _OFFERED.items() if key not in given)
    yield f"# The fields are {', '.join(FIELDS)}."
    yield "columns:" if columns else "columns: {}"
    yield from (f"  {field}: {text}" for field, text in columns_by_field(columns).items())
    unread = (field for field in _USUAL if field not in {*dict(columns), *survey.used.values()})
    if names := format_short_list(unread):
        yield f"# Add to the columns, if the files have them: {names}."
    states, kinds = [*STATES, NO_STATE], [kind.value for kind in Kind]
    for key, field, choices in (("statuses", "status", states), ("kinds", "kind", kinds)):
        # While several places are possible, none of their words needs a meaning yet.
        is_chosen = not survey.choices.get(field, ())[1:]
        if pairs := [*getattr(hints, key), *((word, "") for word in survey.unknown(field) if is_chosen)]:
            yield f"{key}:  # each is one of {', '.join(choices)}"
            yield from (f"  {quoted(word, in_flow=True)}: {meaning}".rstrip() for word, meaning in pairs)
        else:
            yield f"# {key}: {{WORD: MEANING}}, for the words of a column that you add; {format_short_list(choices, 30)}"
    yield from _owner_lines(hints, survey.likely_owners)
    yield "# The columns, their first values, and what they are read as without this file:"
    for name in dict.fromkeys((*survey.used, *survey.values)):
        most = 3 if survey.values.get(name, [])[30:] else 30  # all of what may be statuses
        gaps = ", sometimes empty" * (name in survey.gaps)
        yield f"#   {survey.samples([name], values=most)}{gaps}  {survey.used.get(name, '')}".rstrip()


def _owner_lines(hints: Hints, guesses: Mapping[str, Names]) -> Iterator[str]:
    """A guess stands in a comment, so that it counts only after somebody has read it."""
    if not guesses and not hints.owners:
        return
    yield "# Unclear owners refuse their records. Correct the names in [ ] and take the # away,"
    yield f"# or say 'unclear_owners: {TAKE}' if each text is right, with ';' between its owners."
    yield "owners: {"
    left = _MOST_OWNER_BYTES
    for at, (text, names) in enumerate((*hints.owners, *guesses.items())):
        line = f"  {'# ' * (text in guesses)}{quoted(text, in_flow=True)}: {json.dumps(names, ensure_ascii=False)},"
        left -= len(line.encode(errors="replace"))
        if (left < 0 or at >= _MOST_OWNERS) and text in guesses:
            yield "  # There is no room for the others: correct them in the register."
            break
        yield line
    yield "  }"
