"""Give each right of a scenario one name, for captions, expectations and answers alike."""

from collections import defaultdict
from collections.abc import Callable
from typing import Final

from ipchain.rights.actions import Holding
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.prosecution.earlier_marks import normalise_mark
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import Register
from ipchain.sentences.clauses import MAX_ORDINAL, answer_clause, make_literal_clause
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Sentence

_MAX_MARK_NAME_LENGTH: Final = 60
"""A mark with longer words is named by its id."""

_NameFinder = Callable[[str], LocalizedText | str]


def collect_filings(scenario: Scenario) -> dict[str, Register]:
    """Map each right that a step files to its first filing."""
    filings: dict[str, Register] = {}
    for step in scenario.steps:
        if isinstance(step.act, Register):
            filings.setdefault(step.act.right, step.act)
    return filings


def collect_named_imports(scenario: Scenario) -> dict[str, Holding]:
    """Map each imported right that the scenario names to its record."""
    named_rights = {name for holdings in scenario.holdings for name in holdings.named}
    imported_rights = (holding for holdings in scenario.holdings if named_rights for holding in holdings.rights)
    return {holding.right: holding for holding in imported_rights if holding.right in named_rights}


class RightNames:
    """Names the rights that a scenario files, and the imported rights that it refers to.

    A trade mark is named by its words, and told from others with the same words. `marks` has those named so.
    """

    def __init__(self, scenario: Scenario, name_office: _NameFinder, name_party: _NameFinder) -> None:
        self._name_office = name_office
        self._name_party = name_party
        self.declarations: dict[str, Register | Holding] = {
            **collect_named_imports(scenario),
            **collect_filings(scenario),
        }
        named_rights = {step.right for step in scenario.steps if step.right}
        self._has_one_right = len(named_rights) == 1 and not scenario.holdings and not scenario.load
        self.marks = {
            right: declaration
            for right, declaration in self.declarations.items()
            if Kind(declaration.kind) is Kind.TRADE_MARK and 0 < len(declaration.words.strip()) <= _MAX_MARK_NAME_LENGTH
        }
        self._marks_by_words: dict[str, list[Register | Holding]] = defaultdict(list)
        for mark in self.marks.values():
            self._marks_by_words[normalise_mark(mark.words)].append(mark)
        self._families = {words for words, marks in self._marks_by_words.items() if _is_one_family(marks)}

    def describe(self, right: str, *, without_office: bool = False) -> Sentence:
        """Name a right. A mark that one owner filed at several offices needs its office only `without_office`."""
        mark = self.marks.get(right)
        if mark is None:
            return self._describe_by_kind(right)

        words = normalise_mark(mark.words)
        namesakes = self._marks_by_words[words]
        if len(namesakes) == 1 or (words in self._families and not without_office):
            return make_literal_clause(mark.words)
        return self._distinguish_mark(mark, namesakes)

    def _describe_by_kind(self, right: str) -> Sentence:
        """Name a right by its kind. Its id is added unless it is the only right that the scenario has."""
        declaration = self.declarations.get(right)
        if declaration is None:
            return answer_clause("quoted", name=right)
        kind = Kind(declaration.kind).value
        if self._has_one_right:
            return answer_clause("only-right", kind=kind)
        return answer_clause("right-of-kind", kind=kind, name=right)

    def _distinguish_mark(self, mark: Register | Holding, namesakes: list[Register | Holding]) -> Sentence:
        """Tell a mark from those with the same words: by its applicant, its office, its order of filing, or its id."""
        words = make_literal_clause(mark.words)
        if isinstance(mark, Holding) or len(namesakes) > MAX_ORDINAL:
            return answer_clause("named-mark", words=words, name=mark.right)

        # The names are plain text, so that the phrase refers to the right alone.
        filings = [other for other in namesakes if isinstance(other, Register)]
        if sum(other.owner == mark.owner for other in filings) == 1:
            return answer_clause("mark-filed-by", words=words, party=self._name_party(mark.owner))

        office = self._name_office(mark.at_office)
        rights_at_office = [other.right for other in filings if other.at_office == mark.at_office]
        if len(rights_at_office) == 1:
            return answer_clause("mark-filed-at", words=words, office=office)
        number = rights_at_office.index(mark.right) + 1
        return answer_clause("mark-nth-filing", words=words, office=office, number=number)


def _is_one_family(marks: list[Register | Holding]) -> bool:
    """Return whether one owner filed all these marks, each at another office."""
    filings = [mark for mark in marks if isinstance(mark, Register)]
    owners = {filing.owner for filing in filings}
    offices = {filing.at_office for filing in filings}
    return len(owners) == 1 and len(offices) == len(marks)
