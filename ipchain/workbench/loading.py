"""Loads a text that is being edited.

An edit easily takes away what an expectation, a question or a switch names. On the command line that is an error. Here
they are set aside with a remark, so that the story still gets its answer.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Final, NamedTuple

from ipchain.api.scenario import Scenario, load_text
from ipchain.problems import IGNORED, OPTION, Position, Problem, ScenarioError
from ipchain.scenario import model
from ipchain.scenario.files import SUFFIX, ScenarioSource, in_memory, is_needs
from ipchain.scenario.loader import with_fitting_questions
from ipchain.scenario.needs.model import Needs
from ipchain.scenario.needs.reading import load_needs
from ipchain.scenario.reading.repair import repaired_tree
from ipchain.scenario.sections.questions import question_data
from ipchain.scenario.settings import data_of
from ipchain.scenario.yaml.tree import ListNode, MapNode, Node
from ipchain.scenario.yaml.writing import one_line
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import Section
from ipchain.workbench.slot_errors import slot_error

Files = Mapping[str, bytes]

_say: Final = Section("workbench")
_EXPECT: Final = "expect"
_SWITCHES: Final = "switched_off"


class Loaded(NamedTuple):
    """`set_aside` says, by its place under `expect`, why an expectation is left out."""

    asked: Scenario | Needs
    remarks: tuple[LocalizedText, ...] = ()
    set_aside: Mapping[int, LocalizedText] = {}


def load_edited(name: str, text: str, files: Files, switches: Sequence[str] | None = None) -> Loaded:
    """What the text says; with `switches`, what it says with these off. Raises ScenarioError and UsageError."""
    raw = text.encode(errors="surrogatepass")
    found = in_memory(name + SUFFIX, raw, {})
    if is_needs(found):
        return Loaded(load_needs(found))
    found = in_memory(found.path, raw, files)
    lists = _Lists(found, switches)
    story, unfit = _loaded(found, lists)
    remarks = [_remark("not-switched", one, found) for one in lists.left_out[_SWITCHES].values()]
    remarks += [_remark("not-asked", one, found) for one in unfit if one.severity == "error" or one.code == IGNORED]
    aside = {place: _remark("set-aside", one, found) for place, one in lists.left_out[_EXPECT].items()}
    if all(problem.code == IGNORED for problem in unfit):
        return Loaded(Scenario(story), tuple(remarks), aside)
    overrides = (*story.overrides, f"ask={one_line([question_data(one) for one in story.ask])}")
    return Loaded(load_text(text, found.path, files, overrides=overrides), tuple(remarks), aside)


def _loaded(found: ScenarioSource, lists: "_Lists") -> tuple[model.Scenario, list[Problem]]:
    while True:
        try:
            return with_fitting_questions(found, lists.overrides())
        except ScenarioError as error:
            errors = [one for one in error.problems if one.severity == "error"]
            if lists.set_aside(errors):
                continue
            # Expectations that the text does not list, such as those of the file that it extends, go all at once.
            with suppress(ScenarioError):
                loaded = with_fitting_questions(found, (*lists.overrides(), f"{_EXPECT}=[]"))
                lists.left_out[_EXPECT] = {0: errors[0]}
                return loaded
            raise


def _remark(key: str, problem: Problem, found: ScenarioSource) -> LocalizedText:
    why = slot_error(problem, found.path).message
    return in_every_language(lambda language: _say(key, why=why.in_language(language)).text(language))


class _Lists:
    """The expectations and switches of a file, less those that are left out. Overrides write them anew."""

    def __init__(self, found: ScenarioSource, switches: Sequence[str] | None) -> None:
        tree = repaired_tree(found.raw, found.path, allow_large=False).tree
        nodes = {key: tree.get(key) if isinstance(tree, MapNode) else None for key in (_EXPECT, _SWITCHES)}
        self._items = {key: node.items if isinstance(node, ListNode) else () for key, node in nodes.items()}
        self._file = found.path
        self._switches = switches
        self.left_out: dict[str, dict[int, Problem]] = {key: {} for key in nodes}

    def _kept(self, key: str) -> dict[int, str]:
        places = (place for place in range(len(self._items[key])) if place not in self.left_out[key])
        return {place: one_line(data_of(self._items[key][place])) for place in places}

    def overrides(self) -> list[str]:
        """None as long as the text is played as it is."""
        written = {key: f"[{', '.join(self._kept(key).values())}]" for key, some in self.left_out.items() if some}
        if self._switches is not None:
            written[_SWITCHES] = one_line([*self._switches])
        return [f"{key}={value}" for key, value in written.items()]

    def set_aside(self, errors: Iterable[Problem]) -> bool:
        """Leave out each expectation that has an error, and each switch of nothing. False if there is none."""
        found: dict[tuple[str, int], Problem] = {}
        for error in errors:
            is_switch = error.code == "E404" and self._switches is None
            for key in (_EXPECT, _SWITCHES) if is_switch else (_EXPECT,):
                if (place := self._place(key, error.spot)) is not None:
                    found.setdefault((key, place), error)
        for (key, place), error in found.items():
            self.left_out[key][place] = error
        return bool(found)

    def _place(self, key: str, spot: Position) -> int | None:
        if spot.source.name == OPTION and spot.source.lines[0].startswith(f"{key}="):
            end = len(f"{key}=[")
            for place, text in self._kept(key).items():
                if spot.column <= (end := end + len(f"{text}, ")):
                    return place
        for place in self._kept(key) if spot.source.name == self._file else ():
            marks = [(one.line, one.column + at) for one in _spots(self._items[key][place]) for at in (0, one.length)]
            if min(marks) <= (spot.line, spot.column) < max(marks):
                return place
        return None


def _spots(node: Node) -> Iterator[Position]:
    yield node.spot
    below = node.items if isinstance(node, ListNode) else ()
    if isinstance(node, MapNode):
        below = tuple(part for one in node.entries for part in (one.key, one.value))
    for one in below:
        yield from _spots(one)
