"""The entries of `ipchain list` for the shipped scenarios, needs files and cases.

The files are parsed, but not loaded as scenarios, which would take several seconds.
"""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from importlib.resources.abc import Traversable
from typing import Final

from ipchain.cli.authoring.list_entry import ListEntry
from ipchain.problems import wrap_by_columns
from ipchain.scenario.files import list_shipped_cases, list_shipped_needs, list_shipped_scenarios, order_by_index
from ipchain.scenario.yaml.tree import MapNode, Node, get_text, iter_scalar_nodes, parse_tree
from ipchain.sentences.visible_text import escape_controls

_UNREADABLE: Final = "does not load; see 'ipchain check'"
_MIN_TITLE_COLUMNS: Final = 30


def format_by_subject(examples: Sequence[ListEntry], width: int) -> Iterator[str]:
    """Yield the lines of one table of names and titles per subject. In a narrow terminal, titles go below names."""
    examples_by_subject: dict[str, list[ListEntry]] = {}
    for example in examples:
        examples_by_subject.setdefault(str(example.values["subject"]), []).append(example)

    for subject, group in examples_by_subject.items():
        yield subject.replace("-", " ").capitalize()
        title_column = max(len(f"  {example.name}  ") for example in group)
        is_narrow = width - title_column < _MIN_TITLE_COLUMNS
        indent = " " * (4 if is_narrow else title_column)
        for example in group:
            lines = wrap_by_columns(escape_controls(example.sentence), width - len(indent), break_on_hyphens=False)
            first_line = "" if is_narrow else lines.pop(0)
            yield f"  {example.name}".ljust(len(indent)) + first_line
            yield from (indent + line for line in lines)
        yield ""
    yield from wrap_by_columns("Run one: ipchain run NAME", width)


def _parse_keys(file: Traversable, *keys: str) -> Node | None:
    """Parse only these top-level keys of a file in block style. None if they have a syntax error."""
    blocks = re.split(rb"\n(?=\w)", file.read_bytes())
    prefixes = tuple(f"{key}:".encode() for key in keys)
    return parse_tree(b"\n".join(block for block in blocks if block.startswith(prefixes)), file.name)[0]


def _read_title(file: Traversable) -> str:
    return get_text(_parse_keys(file, "title"), "title").strip() or _UNREADABLE


def _list_examples() -> Iterator[ListEntry]:
    files = dict(list_shipped_scenarios(with_large=True))
    for name, subject in order_by_index(files).items():
        yield ListEntry(name, _read_title(files[name]), {"subject": subject})


def _list_needs() -> Iterator[ListEntry]:
    for name, file in list_shipped_needs():
        yield ListEntry(name, _read_title(file), {})


def _list_cases() -> Iterator[ListEntry]:
    """Yield the worked cases. Each asks about the law of its first office, and its description ends with the source."""
    for name, file in list_shipped_cases():
        tree = _parse_keys(file, "title", "description", "offices")
        offices = tree.get("offices") if isinstance(tree, MapNode) else None
        if offices is None:
            yield ListEntry(name, _UNREADABLE, {})
            continue
        title = get_text(tree, "title")
        office = offices.entries[0].key.text if isinstance(offices, MapNode) else next(iter_scalar_nodes(offices)).text
        answer, _, source = " ".join(get_text(tree, "description").split()).partition("Source: ")
        values = {"question": title, "office": office, "answer": answer.strip(), "source": source}
        yield ListEntry(name, f"{office}  {title}  [{source}]", values)


EXAMPLE_LISTS: Final[Mapping[str, Callable[[], Iterator[ListEntry]]]] = {
    "examples": _list_examples,
    "needs": _list_needs,
    "cases": _list_cases,
}
