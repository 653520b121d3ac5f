"""Warn of the written values that a cell of a comparison loses, because a named variant replaces its whole key."""

from collections.abc import Collection, Iterator, Sequence
from typing import Final, NamedTuple

from ipchain.problems import FOREIGN_SETTING_CODE, IGNORED_OPTION_CODE, OVERRIDE_SOURCE, Source, truncate
from ipchain.scenario.reading.abbreviations import find_child_shape
from ipchain.scenario.reading.binding import TRIAL_AXIS, KeyGroup
from ipchain.scenario.reading.cell_filters import SweptVariantName
from ipchain.scenario.reading.dropped_values import (
    DroppedValue,
    find_dropped_values,
    find_overwritten_values,
    format_dropped_values,
    format_path,
)
from ipchain.scenario.reading.long_forms import get_group_shape, to_long_form
from ipchain.scenario.reading.merging import get_at_path
from ipchain.scenario.reading.model_settings import find_foreign_settings, get_model_key, has_models
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.reader import NOTE_PREFIX
from ipchain.scenario.sections.top_level import TOP_LEVEL_KEYS
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode

DROPPED_BY_VARIANT_CODE: Final = "W663"


class _Variant(NamedTuple):
    """A variant's name, and its value for one top-level key."""

    name: ScalarNode
    value: Node


def warn_of_replaced_settings(tree: MapNode, report: ProblemReport) -> None:
    """Check the variants of every axis against the keys that they replace. A sweep reports its own losses."""
    axes = get_at_path(tree, ("compare", "axes"))
    for axis in axes.entries if isinstance(axes, MapNode) else ():
        for section in tree.entries:
            variants = list(_find_variants(tree, axis.key.text, section.key.text))
            is_swept = axis.key.text != TRIAL_AXIS and all(isinstance(name, SweptVariantName) for name, _ in variants)
            if variants and not is_swept:
                _check_section(tree, axis.key.text, section, variants, report)
            if variants and axis.key.text != TRIAL_AXIS:
                _check_changed_values(tree, section, variants, report)


def _find_variants(tree: MapNode, axis: str, key: str) -> Iterator[_Variant]:
    """Yield the variants on this axis that replace the top-level key."""
    variants = get_at_path(tree, ("variants", axis))
    if not isinstance(variants, MapNode) or axis not in {key, TRIAL_AXIS}:
        return
    for variant in variants.entries:
        value = variant.value if axis == key else get_at_path(variant.value, (key,))
        if value is not None and not variant.key.text.startswith(NOTE_PREFIX):
            yield _Variant(variant.key, value)


def _check_section(
    tree: MapNode, axis: str, section: Entry, variants: Sequence[_Variant], report: ProblemReport
) -> None:
    key = section.key.text
    shape = find_child_shape(TOP_LEVEL_KEYS, key)
    losses = [
        list(find_dropped_values(section.value, value, shape, (key,), pairs_by_index=True)) for _, value in variants
    ]
    foreign_paths = [_find_foreign_paths(tree, section, variant.value) for variant in variants]

    unused_settings = []
    if axis == key and isinstance(section.value, MapNode):
        # A short form's key has the position of its value, and is not written.
        written_keys = {entry.key.spot for entry in section.value.entries if entry.key.spot != entry.value.spot}
        unused_settings = [value for value in losses[0] if value.position in written_keys]
        for dropped in losses[1:]:
            unused_settings = [value for value in unused_settings if value in dropped]
    for setting in unused_settings:
        _report_unused_setting(setting, report, is_foreign=all(setting.path in paths for paths in foreign_paths))

    for variant, dropped, paths in zip(variants, losses, foreign_paths, strict=True):
        lost_values = [value for value in dropped if value not in unused_settings and value.path not in paths]
        if lost_values and not _is_removal(variant.value):
            name = truncate(variant.name.text)
            message = (
                f"the variant '{name}' replaces '{format_path([key])}', and drops {format_dropped_values(lost_values)}"
            )
            report.add(
                DROPPED_BY_VARIANT_CODE, variant.name.spot, message, "", "Repeat in the variant what should stay."
            )


def _check_changed_values(tree: MapNode, section: Entry, variants: Sequence[_Variant], report: ProblemReport) -> None:
    """Warn of the values that an extending file or an override gives, and that all the earlier variants replace."""
    key = section.key.text
    shape = find_child_shape(TOP_LEVEL_KEYS, key)
    losses = [list(find_overwritten_values(section.value, variant.value, shape, (key,))) for variant in variants]
    variants_layer = max(_find_layer(variant.name.spot.source, tree) for variant in variants)
    refused_overrides = {problem.spot.source for problem in report.problems if problem.code == "E209"}
    for value in losses[0]:
        source = value.position.source
        if _find_layer(source, tree) <= variants_layer or source in refused_overrides:
            continue
        if all(value in lost for lost in losses):
            message = f"'{format_path(value.path)}' has no effect: it varies from cell to cell"
            report.add(IGNORED_OPTION_CODE, value.position, message)


def _find_layer(source: Source, tree: MapNode) -> int:
    """Number the sources in the order in which they are merged: the base file, the file itself, the overrides."""
    if source.name == OVERRIDE_SOURCE:
        return 2
    return 1 if source.name == tree.spot.source.name else 0


def _report_unused_setting(setting: DroppedValue, report: ProblemReport, *, is_foreign: bool) -> None:
    key, name = setting.path
    if is_foreign:
        model_key = get_model_key(get_group_shape(find_child_shape(TOP_LEVEL_KEYS, key)))
        message = f"'{format_path(setting.path)}' is dropped: no variant's {model_key} has such a setting"
        report.add(FOREIGN_SETTING_CODE, setting.position, message)
    else:
        message = f"no cell has '{name}': every variant of '{key}' takes the place of all that is written here"
        report.add("W617", setting.position, message, "", f"Write it in the variants of '{key}' too.")


def _find_foreign_paths(tree: MapNode, section: Entry, variant: Node) -> Collection[tuple[str, ...]]:
    """Find the settings of the section that the variant could not repeat, because its model lacks them."""
    shape = find_child_shape(TOP_LEVEL_KEYS, section.key.text)
    group_shape = get_group_shape(shape)
    variant = to_long_form(variant, shape)
    if not isinstance(group_shape, KeyGroup) or not has_models(group_shape):
        return ()
    if not isinstance(section.value, MapNode) or not isinstance(variant, MapNode):
        return ()

    replaced_keys = {get_model_key(group_shape), *variant.keys()}
    inherited = [entry for entry in section.value.entries if entry.key.text not in replaced_keys]
    merged = MapNode(variant.spot, (*variant.entries, *inherited))
    settings = find_foreign_settings(merged, group_shape, tree.get("governance"))
    return {(section.key.text, *setting) for setting in settings}


def _is_removal(variant: Node) -> bool:
    """Return whether the variant is `[]` or `{}`, which says plainly that nothing stays."""
    if isinstance(variant, ListNode):
        return not variant.items
    return isinstance(variant, MapNode) and not variant.entries
