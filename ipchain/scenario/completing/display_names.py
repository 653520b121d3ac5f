"""The display names of a scenario's offices, parties and marks."""

from collections.abc import Iterable, Mapping
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import Micros
from ipchain.foundation.structs import replaceable
from ipchain.scenario.sections.metric_words import DEFAULT_DEADLINE_US
from ipchain.scenario.sections.steps import StepAction
from ipchain.scenario.sections.steps.ids import is_misnumbered
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.sentence import Section, Sentence

_say: Final = Section("caption")


@replaceable
class DisplayNames(Struct, frozen=True):
    """Names by office code and party id, and the language of the sentences that use them."""

    offices: Mapping[str, str] = {}
    parties: Mapping[str, str] = {}
    language: Language = ENGLISH
    marks: Mapping[str, str] = {}
    """The name of each trade mark that is known by its words, by the id of the right."""
    acts: Mapping[str, StepAction] = {}
    """The act of each step by its id, so that a caption can describe the step that it refers to."""
    deadline_us: Micros = DEFAULT_DEADLINE_US
    """The deadline that is part of the name of the metric `availability`."""
    recordal: str = "one-office"
    """The scenario's key `recordal`, which says who sends the steps that it adds."""
    step_numbers: Mapping[str, int] = {}
    """The place of each step in the file, by its id."""

    def step(self, step_id: str) -> str:
        """Name a step by its id, or by its number if the id would suggest another."""
        number = self.step_numbers.get(step_id)
        if number and is_misnumbered(step_id, number):
            return Section("first-sheet")("step", number=number)
        return step_id

    def office(self, code: str) -> str:
        """Return the name of an office, or its code if the name is unknown."""
        return self.offices.get(code, code)

    def list_office_names(self, codes: Iterable[str]) -> tuple[str, ...]:
        """Return the names of several offices."""
        return tuple(self.office(code) for code in codes)

    def party(self, name: str) -> str:
        """Return the name of a party, without the suffix "(invented)"."""
        return strip_invented(self.parties.get(name, name))

    def right(self, right: str) -> Sentence:
        """Name a trade mark by its words, and any other right by its id in quotes."""
        return _say("mark", words=self.marks[right]) if right in self.marks else _say("quoted", name=right)


def strip_invented(name: str) -> str:
    """Remove the suffix "(invented)" from a name."""
    return name.removesuffix("(invented)").strip()
