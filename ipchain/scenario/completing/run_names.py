"""What an answer calls the offices, parties, rights and steps of a scenario, in every language."""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable

from ipchain.names import OfficeId
from ipchain.rights.actions import Holding
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.rights.legal_profile import Kind
from ipchain.scenario.completing.display_names import Names
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import (
    Assign,
    Deposit,
    Disclose,
    License,
    OnDeposit,
    Pay,
    Pledge,
    Recognise,
    Register,
    Step,
)
from ipchain.sentences.catalogue import ENGLISH, LANGUAGES, Language
from ipchain.sentences.clauses import answer_clause, join_with_and, make_literal_clause
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import Sentence, translate
from ipchain.sentences.translation import translated


def names_of(scenario: Scenario, language: Language = ENGLISH) -> Names:
    """The names of the scenario's offices and parties. English uses the short name of an office."""
    offices: dict[str, str] = {
        one.code: one.name if language == ENGLISH else one.names.get(language) or translated(one.name, language)
        for one in scenario.offices
    }
    return Names(offices, {party.id: party.name for party in scenario.parties}, language)


class RunNames:
    """`filings` are the rights that steps file, and `held` the existing rights that the scenario names.

    Each name keeps its code as a fact, so that a test can tell what a sentence speaks of.
    """

    def __init__(self, scenario: Scenario) -> None:
        self._names = {language: names_of(scenario.whole, language) for language in LANGUAGES}
        self._steps = {step.id: step for step in scenario.whole.steps}
        self._invented = {office.code for office in scenario.whole.offices if office.invented}
        self._of_unknown_law = {office.code for office in scenario.whole.offices if not office.legal.is_known}
        self.filings = _filings(scenario)
        self._filed_anywhere = _filings(scenario.whole)
        named = {name for one in scenario.holdings for name in one.named}
        self.held: dict[str, Holding] = {
            right.right: right for one in scenario.holdings for right in one.rights if right.right in named
        }
        self._owners_of_words: dict[str, set[str]] = defaultdict(set)
        for filing in self.filings.values():
            self._owners_of_words[normalise_mark(filing.words)].add(filing.owner)
        places = Counter((normalise_mark(one.words), one.at_office) for one in self.filings.values())
        self._twice_at_one_office = {words for (words, _), count in places.items() if count > 1}
        self._times_filed = Counter(words for words, _ in places)

    def written(self, write: Callable[[Names], str]) -> LocalizedText:
        """Call `write` once per language, with the names that the offices have in it."""
        return in_every_language(lambda language: translate(write(self._names[language]), language))

    def office(self, code: str) -> Sentence:
        """The name of an office."""
        return answer_clause("plain", text=self.written(lambda names: names.office(code)), office=code)

    def offices(self, codes: Iterable[str]) -> Sentence:
        """Several offices, each once."""
        return join_with_and(map(self.office, dict.fromkeys(codes)))

    def marked(self, code: OfficeId, *, unverified: bool) -> Sentence:
        """The name of an office, marked if its law is unknown, or what is said of it rests on an unverified fact."""
        if code in self._of_unknown_law:
            return answer_clause("unknown-law", what=self.office(code))
        if not unverified:
            return self.office(code)
        return answer_clause("invented-law" if code in self._invented else "unverified", what=self.office(code))

    def party(self, name: str) -> Sentence:
        """The name of a party."""
        return answer_clause("plain", text=make_literal_clause(self._names[ENGLISH].party(name) or name), party=name)

    def right(self, name: str) -> Sentence:
        """A mark by its words, any other right by its name in the file."""
        return answer_clause("plain", text=self._right(name), right=name)

    def right_alone(self, name: str) -> Sentence:
        """For a sentence that names no office: a mark that was filed at several also has its name in the file."""
        return answer_clause("plain", text=self._right(name, is_alone=True), right=name)

    def _right(self, name: str, *, is_alone: bool = False) -> Sentence:
        filing = self._filed_anywhere.get(name)
        if filing is not None and filing.kind is Kind.TRADE_MARK and filing.words.strip():
            words = normalise_mark(filing.words)
            is_ambiguous = len(self._owners_of_words[words]) > 1 or words in self._twice_at_one_office
            is_ambiguous = is_ambiguous or (is_alone and self._times_filed[words] > 1)
            return (
                answer_clause("named-mark", words=make_literal_clause(filing.words), name=name)
                if is_ambiguous
                else make_literal_clause(filing.words)
            )
        if (held := self.held.get(name)) and held.kind == Kind.TRADE_MARK.value and held.words:
            return make_literal_clause(held.words)
        return answer_clause("quoted", name=name)

    def act(self, step: Step) -> Sentence:
        """A step as a noun: `the sale of AURORA to Borealis`."""
        return answer_clause("plain", text=self._act(step), step=step.id)

    def _act(self, step: Step) -> Sentence:
        act = step.act
        match act:
            case Recognise() if act.entry_of:
                return self._act(self._steps[act.entry_of])
            case Assign():
                whole = "act-sale" if act.share == 1 else "act-share-sale"
                key = "act-part-sale" if act.part_of or act.territory else whole
                key = "act-inheritance" if act.inherited else "act-ordered-transfer" if act.ordered else key
                return answer_clause(key, right=self.right(act.right), to=self.party(act.assignee))
            case License():
                key = "act-exclusive-licence" if act.exclusive else "act-licence"
                return answer_clause(key, right=self.right(act.right), to=self.party(act.licensee))
            case Pay():
                return answer_clause("act-pay", right=self.right(act.right), duty=act.duty)
            case Pledge():
                return answer_clause("act-pledge", right=self.right(act.right), to=self.party(act.creditor))
            case Deposit():
                return answer_clause("act-deposit", step=step.id, party=self.party(act.by))
            case Disclose():
                return answer_clause("act-disclose", step=act.contents_of, offices=self.offices(act.to))
            case OnDeposit():
                return answer_clause(f"act-{step.verb}", step=act.contents_of)
            case _ if f"act-{step.verb}" in answer_clause:
                return answer_clause(f"act-{step.verb}", right=self.right(getattr(act, "right", "")))
            case _:
                return answer_clause("act-step", step=step.id)


def _filings(scenario: Scenario) -> dict[str, Register]:
    found: dict[str, Register] = {}
    for step in scenario.steps:
        if isinstance(step.act, Register):
            found.setdefault(step.act.right, step.act)
    return found
