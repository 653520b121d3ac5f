"""Warn where a change meets the rule that a ledger's own `consensus` or `governance` replaces the top level's."""

from collections.abc import Iterator
from typing import Final

from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import IGNORED_OPTION_CODE, truncate
from ipchain.scenario.reading.abbreviations import find_child_shape
from ipchain.scenario.reading.dropped_values import find_dropped_values, format_dropped_values
from ipchain.scenario.reading.merging import REPLACED_VALUES_CODE, get_at_path
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.reader import NOTE_PREFIX
from ipchain.scenario.sections.top_level import TOP_LEVEL_KEYS
from ipchain.scenario.yaml.tree import MapNode, Node

SECTIONS_OF_LEDGERS: Final = ("consensus", "governance")


def find_ledgers(tree: Node) -> Iterator[tuple[str, Node]]:
    """Yield the name and the settings of each ledger."""
    ledgers = get_at_path(tree, ["ledgers"])
    for entry in ledgers.entries if isinstance(ledgers, MapNode) else ():
        if not entry.key.text.startswith(NOTE_PREFIX):
            yield entry.key.text, entry.value


def warn_of_lost_inheritance(before: Node, after: Node, report: ProblemReport) -> None:
    """Name the settings that a ledger inherited until a change gave it a section of its own."""
    for name, old_ledger in find_ledgers(before):
        for key in SECTIONS_OF_LEDGERS:
            shared_section = get_at_path(after, [key])
            own_section = get_at_path(after, ["ledgers", name, key])
            if shared_section is None or own_section is None or get_at_path(old_ledger, [key]) is not None:
                continue
            dropped = find_dropped_values(shared_section, own_section, find_child_shape(TOP_LEVEL_KEYS, key), (key,))
            if settings := format_dropped_values(dropped):
                message = f"the ledger '{truncate(name)}' now has its own '{key}', and no longer inherits {settings}"
                report.add(REPLACED_VALUES_CODE, own_section.spot, message, "", "Repeat there what should stay.")


def warn_of_unreached_ledgers(derived: MapNode, merged: Node, report: ProblemReport) -> None:
    """Name the ledgers to which a top-level section of an extending file does not apply, unless it changes them too."""
    ledgers = dict(find_ledgers(merged))
    for key in SECTIONS_OF_LEDGERS:
        entry = derived.get_entry(key)
        owners = [name for name, ledger in ledgers.items() if get_at_path(ledger, [key]) is not None]
        if entry is None or len(owners) == len(ledgers):  # a section that no ledger uses is an error
            continue
        if unreached := [truncate(name) for name in owners if get_at_path(derived, ["ledgers", name, key]) is None]:
            names = format_short_list([f"'{name}'" for name in unreached])
            message = f"'{key}' has no effect on a ledger that has its own: {names}"
            report.add(IGNORED_OPTION_CODE, entry.key.spot, message, "", f"Change 'ledgers.{unreached[0]}.{key}' too.")
