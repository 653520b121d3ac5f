"""The expectations of a story as one line, which opens."""

from collections.abc import Iterable, Mapping
from functools import partial
from itertools import count
from operator import attrgetter
from typing import Final, Literal

from msgspec import Struct

from ipchain.answers.short import heading
from ipchain.checkers.verdict import Finding
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.scenario.completing.requirements import requirement
from ipchain.scenario.completing.run_names import RunNames
from ipchain.scenario.describing.writer import every_expectation
from ipchain.scenario.loader import cells_of, written_tree
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import Expectation
from ipchain.scenario.settings import data_of
from ipchain.sentences.clauses import answer_clause, join_clauses, make_literal_clause
from ipchain.sentences.localized import LocalizedText, in_every_language, with_translations
from ipchain.sentences.sentence import Section, translate

Word = Literal["holds", "fails", "open", "set-aside"]

_say: Final = Section("rows")
_WORDS: Final[Mapping[str, Word]] = {"holds": "holds", "does-not-hold": "fails"}


class Line(Struct, frozen=True):
    """`index` is its place under `expect`."""

    index: int
    said: LocalizedText
    verdict: Word
    observed: LocalizedText | None = None


class Expectations(Struct, frozen=True):
    """While they rest, they have no lines."""

    state: Literal["hold", "fail", "rest", "none"] = "none"
    said: LocalizedText = make_literal_clause("").stored()
    lines: tuple[Line, ...] = ()


_NONE: Final = Expectations("none", heading(_say("no-expectation")))


def of_run(run: RunFacts, set_aside: Mapping[int, LocalizedText]) -> Expectations:
    """Each with what the run observed."""
    words: dict[Finding, Word] = {Finding.HOLDS: "holds", Finding.DOES_NOT_HOLD: "fails"}
    judged = (
        (one, words.get(verdict.finding, "open"), in_every_language(partial(translate, verdict.observed)))
        for one, verdict in run.judged
    )
    return _told(run.scenario, judged, set_aside)


def of_comparison(story: Scenario, summary: ComparisonSummary, set_aside: Mapping[int, LocalizedText]) -> Expectations:
    """Each with its verdict over all its cells."""
    words = {one.id: _WORDS.get(one.verdict, "open") for one in summary.checks if not one.built_in}
    written = every_expectation(cells_of(story))
    return _told(story, ((one, words.get(one.id, "open"), None) for one in written), set_aside)


def _told(
    story: Scenario,
    judged: Iterable[tuple[Expectation, Word, LocalizedText | None]],
    set_aside: Mapping[int, LocalizedText],
) -> Expectations:
    if story.switched_off:
        return Expectations("rest", heading(_say("rest"))) if set_aside or _expects(story) else _NONE
    names, places = RunNames(story), (place for place in count() if place not in set_aside)
    lines = [Line(next(places), _required(one, names), word, observed) for one, word, observed in judged]
    holding = sum(one.verdict == "holds" for one in lines)
    counts = (
        answer_clause("count-expectations", count=holding, total=len(lines)) if lines else None,
        _say("set-aside", count=len(set_aside)) if set_aside else None,
    )
    if not any(counts):
        return _NONE
    every = sorted(
        (*lines, *(Line(place, why, "set-aside") for place, why in set_aside.items())), key=attrgetter("index")
    )
    return Expectations("hold" if holding == len(lines) else "fail", heading(join_clauses(counts)), tuple(every))


def _expects(story: Scenario) -> bool:
    """By its file, since a story with a switch off is loaded without its expectations."""
    tree = written_tree(story)
    return any(data_of(node) for key in ("expect", "answers") if (node := tree.get(key)))


def _required(one: Expectation, names: RunNames) -> LocalizedText:
    return with_translations(one.say) if one.say else names.written(partial(requirement, one))
