"""Computes the hint beside each switch of the workbench: what the first answer would be if the switch were toggled.

A switch turns one row (a step, fault, load or setting) off or on. The hint's answer is that of the toggled scenario,
run as the user would run it. To count as a cause of the answer, the row must also pass the test of `but_for`.
"""

import json
from collections.abc import Sequence
from contextlib import suppress
from typing import Any, Final, Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.report.answers.causes import (
    describe_changed_details,
    describe_counterfactual,
    find_listed_causes,
    parenthesise_reason,
)
from ipchain.report.answers.model import QuestionReply
from ipchain.report.answers.replays import ButForTester, can_replay, values_differ
from ipchain.report.answers.replies import reply_to
from ipchain.report.answers.rows import Row
from ipchain.report.answers.short import ShortAnswer, format_heading, shorten_answer
from ipchain.report.answers.statements import state_without_question
from ipchain.report.comparison.summary import QuestionSummary
from ipchain.scenario.changes import CounterfactualChange, InvalidChange, find_changed_fields
from ipchain.scenario.completing.change_names import describe_change, describe_event
from ipchain.scenario.completing.questions import has_written_question, list_questions
from ipchain.scenario.completing.run_names import RunNames
from ipchain.scenario.completing.setting_names import describe_changed_settings
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.assume import ASSUME
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.settings import strip_positions
from ipchain.scenario.switches import find_subject_lost_by_switch, list_switchable_ids
from ipchain.sentences.clauses import as_clause, as_sentence, join_clauses, join_with_and, make_literal_clause
from ipchain.sentences.localized import LocalizedText, in_every_language, with_translations
from ipchain.sentences.sentence import Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts

Finding = Literal["decides", "same", "chance", "differs", "unplayable"]

_say: Final = Section("but-for")
_FIELDS_WITHOUT_EFFECT: Final = frozenset({"ask", "expect", "overrides", "switched_off"})
_KIND_ORDER: Final = ("fault", "setting", "step", "load")


class Hint(Struct, frozen=True, kw_only=True):
    """The effect of toggling one switch.

    The finding `differs` means that the answer changes although the row is no cause of it. `said` is the whole
    sentence; `name` is its beginning, which names the change, and `then` is the rest.
    """

    switch: str
    finding: Finding
    differs: bool
    short: LocalizedText | None
    value: str
    said: LocalizedText
    name: LocalizedText
    then: LocalizedText
    difference: LocalizedText | None = None
    """A briefer form of `short` under assumed law, such as "Also at CNIPA"."""


def order_switches(rows: Sequence[Row], story: Scenario) -> tuple[str, ...]:
    """Order the switches: those that touch the question first, and then faults, settings, steps and loads.

    A jump has a switch only if the file has switched it off.
    """
    jump_ids = {step.id for step in story.steps if step.verb == "jump"}
    ordered = sorted(rows, key=lambda row: (not row.touches, _KIND_ORDER.index(row.kind)))
    return tuple(row.switch for row in ordered if row.switch not in jump_ids)


def list_written_changes(story: Scenario) -> tuple[str, ...]:
    """List the changes under the first question's `but_for`. One that restores a default is named as its switch."""
    settings = (described.setting for described in describe_changed_settings(story))
    switches = {f"{setting.name}={setting.default}": setting.name for setting in settings}
    return tuple(dict.fromkeys(switches.get(change, change) for change in list_questions(story)[0].but_for))


def serialise_value(value: Any) -> str:
    """Serialise the value of an answer, so that the page can compare two."""
    return json.dumps(value, sort_keys=True)


def shorten_reply(reply: QuestionReply, story: Scenario) -> ShortAnswer:
    """Split an answer into its headline and the rest. The answer to a guessed question must stand without it."""
    statement = None if has_written_question(story) else state_without_question(reply)
    return shorten_answer(reply.answer) if statement is None else ShortAnswer(format_heading(statement), None)


def shorten_without_mark(answer: Sentence) -> LocalizedText | None:
    """Return the headline of an answer without "under assumed law". None if it has no such mark."""
    unmarked = answer.arguments.get("what") if answer.section == "assumed" else None
    return shorten_answer(unmarked).headline if isinstance(unmarked, Sentence) else None


def list_cell_values(question: QuestionSummary) -> list[tuple[str, Any]]:
    """List each cell of a comparison with the value of its answer."""
    return [(reply.cell, reply.value) for reply in question.replies]


class HintBuilder:
    """Computes the hints of one scenario. `run` is None for a comparison."""

    def __init__(self, story: Scenario, run: RunFacts | None) -> None:
        self._scenario = story
        self._run = run
        self._replays: ButForTester[QuestionReply] | None = None

    def list_off_after_toggle(self, switch: str) -> list[str]:
        """List the switches that are off once this one is toggled."""
        switched_off = self._scenario.switched_off
        if switch in switched_off:
            return [name for name in switched_off if name != switch]
        return [*switched_off, switch]

    def build_no_answer_hint(self, row: Row, why: LocalizedText) -> Hint:
        """Build the hint that says why the toggled scenario has no answer."""
        written = self._scenario.written or self._scenario
        clause = _say("cannot", change=self._name_toggle(row), why=as_clause(why))
        if subject := find_subject_lost_by_switch(row.switch, written):
            subject_name = describe_event(subject, written, RunNames(written))
            clause = _say(
                "is-asked" if subject == row.switch else "needed", change=self._name_toggle(row), what=subject_name
            )
        return self._build_hint(row, "unplayable", clause, None, "")

    def build_from_run(self, row: Row, toggled: Scenario, toggled_run: RunFacts, until_ns: int | None) -> Hint:
        """Build the hint from the run of the scenario in which this row's switch is toggled."""
        assert self._run is not None, "a comparison has no run"
        question = list_questions(self._scenario)[0]
        before, after = reply_to(self._run, question), reply_to(toggled_run, question)
        short = shorten_reply(after, self._scenario).headline
        is_metric = isinstance(after.value, float)

        if before.answer == after.answer or not values_differ([before.value], [after.value]):
            change_name = self._name_toggle(row)
            if not is_metric and (details := describe_changed_details(change_name, before, after)):
                heading = format_heading(after.answer)
                return self._build_hint(row, "differs", details, heading, serialise_value(after.value))

            is_near = is_metric and before.answer != after.answer
            clause = _say("same-figure" if is_near else "same", change=change_name)
            return self._build_hint(row, "same", clause, short, serialise_value(after.value))

        finding: Finding = "differs"
        if row.state == "on" and after.value not in (None, "unknown") and can_replay(self._run):
            self._replays = self._replays or ButForTester(self._run, question, before, reply_to, until_ns)
            self._replays.deadline_ns = until_ns
            with suppress(InvalidChange):
                trial = self._replays.test_change(self._build_change(row, toggled, self._replays))
                has_same_answer = trial.answer is not None and not values_differ([trial.answer.value], [after.value])
                if has_same_answer and trial.finding in ("decides", "chance"):
                    finding = trial.finding

        key = "no-subject" if after.value is None else "decides"
        if finding == "chance":
            key = "chance-figure" if is_metric else "chance"
        if short == shorten_reply(before, self._scenario).headline:
            short = format_heading(after.answer)
        if finding == "decides":
            clause = describe_counterfactual(self._name_toggle(row), after)
        else:
            clause = _say(key, change=self._name_toggle(row), answer=parenthesise_reason(after.answer))
        hint = self._build_hint(row, finding, clause, short, serialise_value(after.value))
        is_of_law = row.kind == "setting" and row.switch == ASSUME.name
        difference = _describe_difference(self._run, question, before, after) if is_of_law else None
        if difference is None:
            has_new_headline = short == shorten_reply(after, self._scenario).headline
            return replace(hint, difference=shorten_without_mark(after.answer) if has_new_headline else None)
        sentence = as_sentence(_say("reform", change=self._name_toggle(row), answer=difference))
        return replace(
            hint, said=sentence, then=_remove_beginning(sentence, hint.name), difference=format_heading(difference)
        )

    def build_for_reform(self, reform: str, reformed_run: RunFacts | None) -> Hint:
        """Build the hint from the run under another law. Without that run, the hint claims no difference."""
        assert self._run is not None, "a comparison has no reforms"
        question = list_questions(self._scenario)[0]
        before = reply_to(self._run, question)
        after = reply_to(reformed_run, question) if reformed_run else before
        differs = values_differ([before.value], [after.value])
        finding: Finding = "differs" if differs else "same"

        difference = _describe_difference(self._run, question, before, after) or after.answer
        name = _say("if-accepted" if "=" in reform else "if-toggled")
        sentence = as_sentence(_say("reform", change=name, answer=difference))
        heading = format_heading(name)
        return Hint(
            switch=reform,
            finding=finding if reformed_run else "unplayable",
            differs=differs,
            short=shorten_reply(after, self._scenario).headline,
            value=serialise_value(after.value),
            said=sentence,
            name=heading,
            then=_remove_beginning(sentence, heading),
            difference=format_heading(difference),
        )

    def build_for_written_change(self, change: str) -> Hint:
        """Build the hint for a change under `but_for` that no switch makes, as the command line words it."""
        assert self._run is not None, "a comparison tests no changes"
        question = replace(list_questions(self._scenario)[0], but_for=(change,))
        causes = find_listed_causes(self._run, question, reply_to(self._run, question))

        # A change that the story already has, or that cannot be replayed, has nothing to report.
        finding: Finding = "unplayable"
        sentence = with_translations("")
        if causes:
            finding = "differs" if causes[0].finding == "unknown" else causes[0].finding
            sentence = causes[0].said
        return Hint(
            switch=change,
            finding=finding,
            differs=finding not in {"same", "unplayable"},
            short=None,
            value=serialise_value(causes[0].value) if causes else "",
            said=sentence,
            name=with_translations(""),
            then=sentence,
        )

    def build_from_comparison(
        self, row: Row, before: QuestionSummary, after: QuestionSummary, short: LocalizedText
    ) -> Hint:
        """Build the hint from two comparisons over the same seeds. A comparison names no causes."""
        old, new = list_cell_values(before), list_cell_values(after)
        has_changed = len(old) != len(new) or any(
            old_cell != new_cell or values_differ([old_value], [new_value])
            for (old_cell, old_value), (new_cell, new_value) in zip(old, new, strict=True)
        )

        key = "same" if old == new else "same-figure"
        if has_changed:
            key = "decides"
        clause = _say(key, change=self._name_toggle(row), answer=as_clause(short))
        return self._build_hint(row, "differs" if has_changed else "same", clause, short, serialise_value(new))

    def _build_change(self, row: Row, toggled: Scenario, replays: ButForTester[QuestionReply]) -> CounterfactualChange:
        """Express the toggle as a change for the test of `but_for`."""
        remaining = set(list_switchable_ids(toggled))
        removed = [name for name in list_switchable_ids(self._scenario) if name not in remaining]
        if row.kind != "setting":
            return replays.parse_change("+".join(removed))
        altered = find_changed_fields(self._scenario, toggled, replays.scenario)
        altered = {key: altered[key] for key in altered.keys() - _FIELDS_WITHOUT_EFFECT}
        return CounterfactualChange(row.switch, "setting", removed_ids=frozenset(removed), changed_fields=altered)

    def _name_toggle(self, row: Row) -> Sentence:
        written = self._scenario.written or self._scenario
        if row.switch in self._scenario.switched_off:
            return _say("with", what=make_literal_clause(row.name))
        if row.kind != "setting":
            return describe_change(
                CounterfactualChange(row.switch, "without", (row.switch,)), written, RunNames(written)
            )

        if row.switch == ASSUME.name:
            return _say("under-law-on-file")

        described = next(
            entry for entry in describe_changed_settings(self._scenario) if entry.setting.name == row.switch
        )
        setting = row.switch.removesuffix(".model").removesuffix(".protocol")
        key = f"set-{setting.replace('.', '-')}-{described.setting.default}"
        # "Had the date of receipt counted" would mislead if it already counts within a limit.
        written_value = strip_positions(described.setting.node)
        counts_receipt = row.switch == "dated_by" and written_value not in ("order", {"model": "order"})
        if key in _say and not counts_receipt:
            return _say(key)
        return _say("without", what=make_literal_clause(row.name))

    def _build_hint(
        self, row: Row, finding: Finding, clause: Sentence, short: LocalizedText | None, value: str
    ) -> Hint:
        sentence, name = as_sentence(clause), format_heading(self._name_toggle(row))
        return Hint(
            switch=row.switch,
            finding=finding,
            differs=finding not in {"same", "unplayable"},
            short=short,
            value=value,
            said=sentence,
            name=name,
            then=_remove_beginning(sentence, name),
        )


def _remove_beginning(text: LocalizedText, beginning: LocalizedText) -> LocalizedText:
    return in_every_language(lambda language: text.in_language(language).removeprefix(beginning.in_language(language)))


def _describe_difference(
    run: RunFacts, question: Question, before: QuestionReply, after: QuestionReply
) -> Sentence | None:
    """Name only the offices whose answer differs. Return None unless the question is answered office by office."""
    if not isinstance(before.value, dict) or not isinstance(after.value, dict):
        return None

    offices_by_clause: dict[tuple[str, tuple[str, ...]], list[str]] = {}
    if question.kind == "legal_effect" and not question.at_office:
        for office, standing in after.value.items():
            if standing != before.value.get(office):
                offices_by_clause.setdefault((f"now-{standing}", ()), []).append(office)
    elif question.kind == "owner" and list(before.value) == list(after.value) == [question.right]:
        earlier_owners = before.value[question.right]["in_law"]
        for office, owners in after.value[question.right]["in_law"].items():
            if owners != earlier_owners.get(office):
                clause = (f"now-{owners}", ()) if isinstance(owners, str) else ("now-owned", tuple(owners))
                offices_by_clause.setdefault(clause, []).append(office)

    clauses = [
        _say(key, offices=run.names.offices(offices), owners=join_with_and(map(run.names.party, owners)))
        for (key, owners), offices in offices_by_clause.items()
    ]
    return join_clauses(clauses) if clauses else None
