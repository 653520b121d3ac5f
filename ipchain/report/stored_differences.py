"""Lists the settings and outcomes in which two stored runs differ. This needs no trace.

Settings are read from each run's resolved scenario, and named by their path, such as `consensus.protocol`.
"""

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Final

from ipchain.report.outcomes import compare_outcomes
from ipchain.report.result_folder import ResultFolder
from ipchain.report.run_folder import read_summary
from ipchain.scenario.reading.repair import parse_with_repairs
from ipchain.scenario.reading.translation import translate_tree
from ipchain.scenario.settings import strip_positions
from ipchain.scenario.yaml.tree import MapNode
from ipchain.scenario.yaml.writing import YamlData, format_inline_yaml
from ipchain.sentences.catalogue import Language
from ipchain.sentences.sentence import Section

_RESOLVED_SCENARIO: Final = "scenario.resolved.yaml"
_say: Final = Section("summaries")


def describe_stored_differences(before: Path, after: Path, language: Language, max_lines: int | None) -> Iterator[str]:
    """Yield the settings that differ, then the outcomes, at most `max_lines` of each. Raises DamagedRun."""
    settings = list(describe_changed_settings(_read_settings(before), _read_settings(after), language))
    yield from _format_group("settings", settings, language, max_lines)

    outcomes = [difference.text(language) for difference in compare_outcomes(read_summary(before), read_summary(after))]
    yield from _format_group("outcomes", outcomes, language, max_lines)


def describe_changed_settings(
    before: YamlData | None, after: YamlData | None, language: Language, path: str = ""
) -> Iterator[str]:
    """Yield a line for each value that differs, under its dotted path. None stands for a value that is not set."""
    if before == after:
        return
    old_children = _index_children(before)
    new_children = _index_children(after)
    if old_children and new_children:
        for name in old_children | new_children:
            child_path = f"{path}.{name}" if path else name
            yield from describe_changed_settings(old_children.get(name), new_children.get(name), language, child_path)
        return

    old_text, new_text = (_say("not-set") if value is None else format_inline_yaml(value) for value in (before, after))
    yield Section("rerun")("difference", subject=path, before=old_text, now=new_text).text(language)


def _index_children(value: YamlData | None) -> dict[str, YamlData]:
    """Index a mapping by key, and a list of steps or the like by id. Empty for a value that is compared as a whole."""
    if isinstance(value, dict):
        return dict(value)
    if not isinstance(value, list):
        return {}
    items_by_id: dict[str, YamlData] = {
        str(item["id"]): item for item in value if isinstance(item, dict) and "id" in item
    }
    return items_by_id if len(items_by_id) == len(value) else {}


def _read_settings(folder: Path) -> YamlData | None:
    raw = ResultFolder(folder).read(_RESOLVED_SCENARIO, bytes)
    tree = parse_with_repairs(raw, _RESOLVED_SCENARIO, allow_large=True).tree
    return strip_positions(translate_tree(tree)) if isinstance(tree, MapNode) else None


def _format_group(group: str, lines: Sequence[str], language: Language, max_lines: int | None) -> Iterator[str]:
    yield _say(f"{group}-differ" if lines else f"{group}-same").text(language)
    listed_lines = lines[:max_lines]
    yield from (f"  {line}" for line in listed_lines)
    if hidden_count := len(lines) - len(listed_lines):
        yield "  " + Section("what-changed")("more", count=hidden_count).text(language)
