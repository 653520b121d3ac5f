"""The hint of a switch: the first answer of the story once that switch is thrown, and whether its row is a cause.

The answer is that of the thrown text, played as the user would play it. A cause must also pass the test of `but_for`.
"""

import json
from collections.abc import Sequence
from contextlib import suppress
from typing import Any, Final, Literal

from msgspec import Struct

from ipchain.answers.causes import inset
from ipchain.answers.model import Reply
from ipchain.answers.replays import Replays, can_replay, differ
from ipchain.answers.replies import reply_to
from ipchain.answers.rows import Row
from ipchain.answers.short import heading, short_of
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.report.comparison.summary import QuestionTold
from ipchain.scenario.changes import Change, Unplayable, differences
from ipchain.scenario.completing.change_names import change_name, row_name
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.completing.run_names import RunNames
from ipchain.scenario.completing.setting_names import settings_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.switches import row_ids, subject_taken_by
from ipchain.sentences.catalogue import Language
from ipchain.sentences.clauses import as_clause, as_sentence, make_literal_clause
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import Section, Sentence

Finding = Literal["decides", "same", "chance", "differs", "unplayable"]

_say: Final = Section("but-for")
_NOT_OF_THE_RUN: Final = frozenset({"ask", "expect", "overrides", "switched_off"})
_ORDER: Final = ("fault", "setting", "step", "load")


class Hint(Struct, frozen=True, kw_only=True):
    """`differs` as a finding: the answer is another, but the row is no cause of it. `said` is `name` and `then`."""

    switch: str
    finding: Finding
    differs: bool
    short: LocalizedText | None
    value: str
    said: LocalizedText
    name: LocalizedText
    then: LocalizedText


def in_order(rows: Sequence[Row]) -> tuple[str, ...]:
    """Faults, settings, then steps; first those that touch the question."""
    return tuple(one.switch for one in sorted(rows, key=lambda one: (not one.touches, _ORDER.index(one.kind))))


def value_text(value: Any) -> str:
    """The value of an answer, for the page to compare."""
    return json.dumps(value, sort_keys=True)


def compared_value(question: QuestionTold) -> list[tuple[str, Any]]:
    """What each cell of a comparison answers."""
    return [(one.cell, one.value) for one in question.replies]


class Hints:
    """The hints of one story. `run` is None for a comparison."""

    def __init__(self, story: Scenario, run: RunFacts | None) -> None:
        self._story = story
        self._run = run
        self._replays: Replays[Reply] | None = None

    def thrown(self, row: Row) -> list[str]:
        """The switches that are off once this one is thrown."""
        off = self._story.switched_off
        return [one for one in off if one != row.switch] if row.switch in off else [*off, row.switch]

    def unplayable(self, row: Row, why: LocalizedText) -> Hint:
        """The hint that says why there is no answer."""
        written = self._story.written or self._story
        said = _say("cannot", change=self._name(row), why=as_clause(why))
        if subject := subject_taken_by(row.switch, written):
            what = row_name(subject, written, RunNames(written))
            said = _say("is-asked" if subject == row.switch else "needed", change=self._name(row), what=what)
        return self._hint(row, "unplayable", said, None, "")

    def of_run(self, row: Row, other: Scenario, played: RunFacts, until_ns: int | None) -> Hint:
        """`played` is the run of `other`, the story with this switch thrown."""
        assert self._run is not None, "a comparison has no run"
        question = questions_of(self._story)[0]
        before, after = reply_to(self._run, question), reply_to(played, question)
        short = short_of(after.answer).answer
        if before.answer == after.answer or not differ([before.value], [after.value]):
            is_near = isinstance(after.value, float) and before.answer != after.answer
            said = _say("same-figure" if is_near else "same", change=self._name(row))
            return self._hint(row, "same", said, short, value_text(after.value))
        finding: Finding = "differs"
        if row.state == "on" and after.value not in (None, "unknown") and can_replay(self._run):
            self._replays = self._replays or Replays(self._run, question, before, reply_to, until_ns)
            self._replays.until_ns = until_ns
            with suppress(Unplayable):
                tried = self._replays.test(self._change(row, other, self._replays))
                is_alike = tried.answer is not None and not differ([tried.answer.value], [after.value])
                finding = tried.finding if is_alike and tried.finding in ("decides", "chance") else finding
        key = "no-subject" if after.value is None else "decides"
        if finding == "chance":
            key = "chance-figure" if isinstance(after.value, float) else "chance"
        if short == short_of(before.answer).answer:
            short = heading(after.answer)
        said = _say(key, change=self._name(row), answer=inset(after.answer))
        return self._hint(row, finding, said, short, value_text(after.value))

    def of_comparison(self, row: Row, before: QuestionTold, after: QuestionTold, short: LocalizedText) -> Hint:
        """Both have the same seeds. A comparison names no causes."""
        old, new = compared_value(before), compared_value(after)
        pairs = zip(old, new, strict=False)
        is_other = len(old) != len(new) or any(one[0] != two[0] or differ([one[1]], [two[1]]) for one, two in pairs)
        key = "decides" if is_other else "same" if old == new else "same-figure"
        said = _say(key, change=self._name(row), answer=as_clause(short))
        return self._hint(row, "differs" if is_other else "same", said, short, value_text(new))

    def _change(self, row: Row, other: Scenario, replays: Replays[Reply]) -> Change:
        left = set(row_ids(other))
        gone = [name for name in row_ids(self._story) if name not in left]
        if row.kind != "setting":
            return replays.change("+".join(gone))
        altered = differences(self._story, other, replays.story)
        altered = {key: altered[key] for key in altered.keys() - _NOT_OF_THE_RUN}
        return Change(row.switch, "setting", gone=frozenset(gone), altered=altered)

    def _name(self, row: Row) -> Sentence:
        written = self._story.written or self._story
        if row.switch in self._story.switched_off:
            return _say("with", what=make_literal_clause(row.name))
        if row.kind != "setting":
            return change_name(Change(row.switch, "without", (row.switch,)), written, RunNames(written))
        default = next(one.setting.default for one in settings_of(self._story) if one.setting.name == row.switch)
        key = f"set-{row.switch.removesuffix('.model').replace('.', '-')}-{default}"
        return (
            _say(key)
            if key in _say and row.switch != "dated_by"
            else _say("without", what=make_literal_clause(row.name))
        )

    def _hint(self, row: Row, finding: Finding, clause: Sentence, short: LocalizedText | None, value: str) -> Hint:
        said, name = as_sentence(clause), heading(self._name(row))

        def then(language: Language) -> str:
            return said.in_language(language).removeprefix(name.in_language(language))

        return Hint(
            switch=row.switch,
            finding=finding,
            differs=finding not in {"same", "unplayable"},
            short=short,
            value=value,
            said=said,
            name=name,
            then=in_every_language(then),
        )
