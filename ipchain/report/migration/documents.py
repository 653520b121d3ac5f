"""Converts the JSON of the releases up to 0.8.0 to today's names and forms.

Each kind of document has a table of the places that changed, so nothing else is touched, whatever an author called it.
A place is a dotted path, in which `*` is every item of a list or value of an object.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any, Final

import msgspec

from ipchain.report.migration.first_release import find_invariant_in_requirement
from ipchain.report.migration.names import Names, rename_built_in, rename_outcome, rename_sentence_key, rename_setting
from ipchain.scenario.reading.translation import translate_setting
from ipchain.sentences.catalogue import ENGLISH, find_template
from ipchain.sentences.sentence import OBSERVED

_Object = dict[str, Any]
_Convert = Callable[[Any], Any]
_Changes = Sequence[tuple[str, _Convert]]
"""Paths, each with the function that converts the value there. They are applied in order."""

_MESSAGE_IN_EVENT: Final = re.compile(rb'(?<="kind":")[A-Z]\w+')


class Migration:
    """Converts the documents of one folder."""

    def __init__(self, names: Names) -> None:
        self._names = names
        summary = self._list_summary_changes()
        comparison = self._list_comparison_changes()
        self._comparison_changes = comparison
        self._changes_by_file: Mapping[str, _Changes] = {
            "summary.json": summary,
            "dossier.json": self._list_page_changes(),
            "ledgers.json": (*_nest("summary", summary), *self._list_page_changes()),
            "comparison.json": (*_nest("summary", comparison), *self._list_comparison_page_changes()),
            "records.jsonl": self._list_record_changes(),
        }

    def convert(self, file: str, raw: bytes) -> bytes:
        """Convert a JSON file of the folder, its trace, or the run in one line of `records.jsonl`."""
        name = file.rpartition("/")[2]
        if name == "events.jsonl":
            return self._convert_events(raw)
        # Most of a large document is in parts that no path enters, and these are never decoded.
        document = msgspec.json.decode(raw, type=dict[str, msgspec.Raw])
        is_comparison = name == "summary.json" and "cells" in document
        changes = self._comparison_changes if is_comparison else self._changes_by_file.get(name, ())
        try:
            return msgspec.json.encode(_apply_all(changes, document))
        except (LookupError, TypeError, ValueError, AttributeError) as error:
            raise msgspec.ValidationError("it is not what a release wrote") from error

    def _convert_events(self, raw: bytes) -> bytes:
        """Convert the lines of a trace. Within an author's text quotes are escaped, so it cannot match."""
        raw = raw.replace(b'"outcome":"final"', b'"outcome":"committed"')
        return _MESSAGE_IN_EVENT.sub(lambda kind: self._names.rename_messages(kind[0].decode()).encode(), raw)

    # ---- a run ----------------------------------------------------------------------------------

    def _list_summary_changes(self) -> _Changes:
        names = self._names
        metric = (("name", names.rename_metric), ("detail", _convert_keys(names.rename_messages)))
        return (
            ("", _rename_protocol),
            ("ledgers.*", _rename_protocol),
            ("made_from.overrides.*", names.rename_override),
            *_nest("answer", self._list_answer_changes()),
            *_nest("checks.*", self._list_check_changes()),
            *_nest("metrics.*", metric),
            *_nest("ledgers.*.metrics.*", metric),
            *_nest("tiles.*", self._list_tile_changes()),
            ("messages", _convert_keys(names.rename_messages)),
            ("steps.*.outcome", rename_outcome),
            ("timeline.rows.*.outcome", rename_outcome),
        )

    def _list_page_changes(self) -> _Changes:
        """List the changes of a run's page data, with one ledger or several."""
        names = self._names
        return (
            *_nest("answer", self._list_answer_changes()),
            *_nest("must_hold.checks.*", self._list_check_changes()),
            *_nest("tiles.*", self._list_tile_changes()),
            ("diagram.check", names.rename_check),
            *_in_each_language("diagram.title", names.rename_invariants_in_text),
            ("diagram", self._rename_messages_in_diagram),
            ("first_sheet.rows.*.id", rename_setting),
            ("first_sheet.others.*.id", rename_setting),
            ("head", _rename_protocol),
            ("head.overrides.*", names.rename_override),
            ("lag", partial(_rename_fields, final_entries="committed_entries")),
            ("latency.points.fates", lambda fates: ["committed" if fate == "final" else fate for fate in fates]),
            ("legal.acts.*", _add_recordals),
            ("legal.acts.*.rows.*.gap_days", partial(max, 0)),
            ("legal.deals.*.ending", rename_outcome),
            ("legal.deals.*.steps.*.1", rename_outcome),
            ("measured.assumed.costs", names.rename_messages),
            ("measured.metrics.*.name", names.rename_metric),
            ("messages.kinds.*", names.rename_messages),
            ("messages.start_check", names.rename_check),
            ("network.timeline.rows.*.outcome", rename_outcome),
            ("phases.diagrams.*.phases.*.kind", names.rename_messages),
            ("rights.lives.*.entries.*.outcome", rename_outcome),
            ("rights.lives.*.waiting.*.outcome", rename_outcome),
            ("story.steps.*.by_office.*.1", rename_outcome),
            ("story.steps.*.outcome", rename_outcome),
        )

    def _list_answer_changes(self) -> _Changes:
        return (
            *_in_each_language("expected", self._names.rename_invariants_in_text),
            ("questions.*", self._convert_question),
            ("statements.*", self._convert_question),
        )

    def _list_check_changes(self) -> _Changes:
        return (
            ("", self._rename_check),
            ("outcome", rename_outcome),
            ("evidence.*.event.kind", self._names.rename_messages),
            ("evidence.*.event.outcome", rename_outcome),
            ("evidence.*.event.seen.outcome", rename_outcome),
        )

    def _list_tile_changes(self) -> _Changes:
        # A tile never showed a plugin's metric, even one with a built-in name.
        return (("key", Names({}, {}).rename_metric), ("failed_limit", self._names.rename_check))

    def _rename_check(self, check: _Object) -> _Object:
        rename = rename_built_in if check["built_in"] else self._names.rename_check
        return check | {"id": rename(check["id"])}

    def _convert_question(self, question: _Object) -> _Object:
        """Convert a question with its answer: in a run, in a comparison, or in a record."""
        changes: list[tuple[str, _Convert]] = [
            ("but_for.*.change", rename_setting),
            ("slots.guarantee", self._names.rename_invariant),
            ("slots.name", self._names.rename_metric),
            ("slots.stat", self._names.rename_messages),
        ]
        if question["kind"] == "outcome":
            changes += ((path, rename_outcome) for path in ("value", "but_for.*.value", "replies.*.value"))
        return _apply_all(changes, question)

    def _rename_messages_in_diagram(self, diagram: _Object) -> _Object:
        changes = [
            change
            for path in ("rows.*.text", "rows.*.remarks.*")
            for change in _in_each_language(path, self._names.rename_messages)
        ]
        return _apply_all(changes, diagram)

    # ---- a comparison ---------------------------------------------------------------------------

    def _list_comparison_changes(self) -> _Changes:
        names = self._names
        return (
            ("cells.*", _rename_protocol),
            ("cells.*.pending_requests", _convert_keys(names.rename_metric)),
            ("checks.*", self._convert_compared_check),
            ("figures.*.name", names.rename_metric),
            ("figures.*.metric", names.rename_metric),
            ("figures.*.stat", names.rename_messages),
            ("made_from.overrides.*", names.rename_override),
            ("only.*.figure", names.rename_metric),
            ("questions.*", self._convert_question),
            ("written_settings", _convert_keys(translate_setting)),
        )

    def _convert_compared_check(self, check: _Object) -> _Object:
        check = _apply_all(self._list_check_changes(), check)
        if check["built_in"]:
            return check | {"about": check["id"]}
        if check["kind"] not in {"always", "never", "violates"}:
            return check
        invariant = self._names.rename_invariant(check.get("about", ""))
        return check | {"about": invariant or find_invariant_in_requirement(check["required"])}

    def _list_comparison_page_changes(self) -> _Changes:
        names = self._names
        plot = (("x", names.rename_metric), ("x", translate_setting), ("y", names.rename_metric))
        return (
            *_nest("plots.*", plot),
            *_nest("sweep_plot", plot),
            ("broken.*.checks.*", names.rename_check),
            ("definitions", _convert_keys(names.rename_metric)),
            ("examples", _convert_keys(names.rename_check)),
            ("focus.line_setting", translate_setting),
            ("focus.settings", _convert_keys(translate_setting)),
            ("focus.sweep", translate_setting),
            ("numbers.*.figure", names.rename_metric),
            ("promised", _convert_keys(rename_built_in)),
            ("required", _convert_keys(names.rename_check)),
            ("violations", _convert_keys(names.rename_check)),
        )

    def _list_record_changes(self) -> _Changes:
        rename_metrics = _convert_keys(self._names.rename_metric)
        return (
            ("", _add_lower_bounds),
            ("few_samples", rename_metrics),
            ("figures", rename_metrics),
            ("findings.*", self._rename_check),
            ("findings.*.told", _convert_finding),
            ("gave_up.*", rename_built_in),
            ("lower_bounds.*", self._names.rename_metric),
            ("pending_requests", rename_metrics),
            ("replies.*", self._convert_question),
            ("undecided", rename_metrics),
        )


# ---- forms --------------------------------------------------------------------------------------


def _rename_protocol(value: _Object) -> _Object:
    return _rename_fields(value, model="protocol")


def _add_recordals(act: _Object) -> _Object:
    """List the recordals of a dealing. Early releases stored only one."""
    if act.get("recordals") or act["entered_on"] is None:
        return act
    return act | {"recordals": [[act["entered_on"], act["recorded_at"]]]}


def _add_lower_bounds(run: _Object) -> _Object:
    """List the figures that unfinished waits could raise. Before 0.5.0, a record only counted the waits by latency."""
    if "requests" in run or "pending_requests" not in run:
        return run
    pending_requests = _decode(run["pending_requests"])
    names = [name for name in _decode(run["figures"]) if re.sub(r"\.\w+", "", name, count=1) in pending_requests]
    return run | {"lower_bounds": names}


def _convert_finding(sentence: _Object) -> _Object | None:
    """Convert what `pack_finding` stored. Return None if a wording is gone: the record has the English text too."""
    try:
        return _convert_sentence(sentence)
    except KeyError:
        return None


def _convert_sentence(sentence: _Object) -> _Object:
    key = rename_sentence_key(sentence["say"])
    if find_template(ENGLISH, sentence.get("section", OBSERVED), key) is None:
        raise KeyError(key)
    return sentence | {
        "say": key,
        "facts": {name: _convert_fact(name, fact) for name, fact in sentence["facts"].items()},
    }


def _convert_fact(name: str, fact: Any) -> Any:
    if isinstance(fact, list):
        return [_convert_fact(name, item) for item in fact]
    if isinstance(fact, dict) and "say" in fact:
        return _convert_sentence(fact)
    return "committed" if name in {"word", "outcome"} and fact == "final" else fact


# ---- paths --------------------------------------------------------------------------------------


def _nest(prefix: str, changes: _Changes) -> _Changes:
    return [(f"{prefix}.{path}".rstrip("."), convert) for path, convert in changes]


def _in_each_language(path: str, convert: _Convert) -> _Changes:
    return ((f"{path}.en", convert), (f"{path}.zh", convert))


def _convert_keys(convert: _Convert) -> _Convert:
    return lambda values: {convert(key): value for key, value in values.items()}


def _rename_fields(value: _Object, **new_names: str) -> _Object:
    return {new_names.get(name, name): field for name, field in value.items()}


def _decode(value: Any) -> Any:
    return msgspec.json.decode(value) if isinstance(value, msgspec.Raw) else value


def _apply_all(changes: _Changes, value: _Object) -> _Object:
    for path, convert in changes:
        value = _apply(convert, path.split(".") if path else [], value)
    return value


def _apply(convert: _Convert, path: Sequence[str], value: Any) -> Any:
    """Convert the values at a path, in place. Skip one that is null or missing, as any may be in some release."""
    value = _decode(value)
    if value is None:
        return None
    if not path:
        return convert(value)

    step, *rest = path
    if isinstance(value, list):
        keys: Sequence[Any] = range(len(value)) if step == "*" else [int(step)]
    else:
        keys = [key for key in value if step in {"*", key}]
    for key in keys:
        value[key] = _apply(convert, rest, value[key])
    return value
