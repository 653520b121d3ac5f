"""What the page asks of Python. The gallery is built with the same calls, so its answers are those of the editor.

Arguments and results are plain values, and texts come in every language, so that the page changes its language
without a run. A text is never taken for a path, and no plugin is allowed.
"""

import re
import shlex
from collections.abc import Callable, Mapping
from dataclasses import replace
from itertools import pairwise
from typing import Final

import msgspec
from msgspec import Struct, structs

from ipchain.api.play import run
from ipchain.api.result import Result, reading_of
from ipchain.api.scenario import Scenario, load_text
from ipchain.errors import ComputerError, IpchainError, UsageError
from ipchain.experiment.advice.search import advise
from ipchain.experiment.comparison import Standing, compare
from ipchain.experiment.workers import WorkerPool
from ipchain.names import Micros
from ipchain.problems import MOST_PROBLEMS, Problem, ScenarioError
from ipchain.report.advice.sheet import advice_page
from ipchain.report.advice.wording import facts, headline, runs_made
from ipchain.report.answer.layout import Texts, layout_of
from ipchain.report.answer.model import RegisterState, StepLine
from ipchain.report.comparison.answer import answer_of
from ipchain.report.comparison.build_summary import comparison_summary
from ipchain.report.comparison.data import gather_comparison
from ipchain.report.comparison.page import comparison_page
from ipchain.report.comparison.questions import short_reply
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.files import SUFFIX, in_memory, is_needs
from ipchain.scenario.loader import questions_left
from ipchain.scenario.needs.model import Needs
from ipchain.scenario.needs.reading import load_needs
from ipchain.scenario.sections.holdings import Holdings
from ipchain.scenario.sections.questions import question_data
from ipchain.scenario.yaml.writing import one_line
from ipchain.sentences.catalogue import Language
from ipchain.sentences.clauses import reason
from ipchain.sentences.localized import LocalizedText, in_every_language, with_translations
from ipchain.sentences.sentence import Section
from ipchain.trace.events import RegisterShown
from ipchain.workbench.slot_errors import SlotError, error_without_slot, slot_error, with_original

Files = Mapping[str, bytes]

_MISTAKES: Final = (ScenarioError, UsageError, ComputerError)
_MOST_RIGHTS: Final = 200
"""How many rights of each register file a drop-down offers."""
_REASON_CODE: Final = re.compile(r"(?:(?<=: )|(?<=\uff1a))[a-z]+(?:-[a-z]+)*")

say: Final = Section("workbench")


class RightShown(Struct, frozen=True):
    """A right for the drop-downs. A new dealing starts from its `owner`, at its `office`; both may be empty."""

    id: str
    words: str
    owner: str
    office: str


class RegisterRead(Struct, frozen=True):
    """How the files of an office were read. `remarks` are the first records that were left out, and assumptions."""

    office: str
    taken: int
    refused: int
    remarks: tuple[LocalizedText, ...]


class QuestionShown(Struct, frozen=True):
    """A question with its answer. `facts` are `because` and the causes, under labels. `fold` unfolds `further`."""

    question: LocalizedText
    answer: Texts
    because: Texts = ()
    facts: tuple[tuple[LocalizedText, Texts], ...] = ()
    fold: LocalizedText | None = None
    further: Texts = ()


class Answered(Struct, frozen=True, kw_only=True, rename="camel"):
    """The answer of a run, a comparison or advice."""

    title: LocalizedText
    sentences: tuple[LocalizedText, ...]
    """Those before the `questions`, such as a failure of the register."""
    register: RegisterState
    questions: tuple[QuestionShown, ...] = ()
    facts: tuple[tuple[LocalizedText, LocalizedText], ...] = ()
    """Each with its label, such as what the law makes of the run."""
    basis: LocalizedText | None = None
    """How many seeds or runs it rests on."""
    remarks: tuple[LocalizedText, ...] = ()
    steps: tuple[StepLine, ...] = ()
    rights: tuple[RightShown, ...] = ()
    registers: tuple[RegisterRead, ...] = ()
    duration_s: int = 0
    trace_hash: str = ""
    replays: Mapping[str, str] = {}
    """The text of each scenario that the page links to, by its path."""


class Reply(Struct, frozen=True, kw_only=True, rename="camel"):
    """An answer, or the problems of the text, or neither if the time was up."""

    answer: Answered | None = None
    problems: tuple[SlotError, ...] = ()


class Verified(Struct, frozen=True):
    """What `ipchain verify` says of a certificate: the verdict, its sentence, and sentences under headings."""

    verdict: str
    headline: LocalizedText
    sections: tuple[tuple[LocalizedText, tuple[LocalizedText, ...]], ...]


class Workbench:
    """The calls, and the last result, whose page may be asked for. `progress` is told finished and planned runs.

    The changes under `but_for` are played only `with_causes`, since each would make the user wait for more runs.
    """

    def __init__(
        self, progress: Callable[[int, int], None] = lambda _done, _total: None, *, with_causes: bool = False
    ) -> None:
        self._progress = progress
        self._with_causes = with_causes
        self._page: Callable[[Language], str] = lambda _: ""
        self._answered: tuple[str, str, Files] | None = None

    def call(self, name: str, arguments: str, files: Files) -> str:
        """The worker's one entry point: a method by its name, with arguments and result as JSON."""
        methods: tuple[Callable[..., object], ...] = (self.check, self.play, self.page, self.verify)
        method = next(one for one in methods if one.__name__ == name)
        return msgspec.json.encode(method(**msgspec.json.decode(arguments), files=files)).decode()

    def check(self, name: str, text: str, files: Files) -> Reply:
        """The problems of a text, without a run."""
        try:
            _loaded(name, text, files)
        except _MISTAKES as error:
            return _refusal(error, name)
        return Reply()

    def play(self, name: str, text: str, files: Files, seeds: int = 0, wall_time_us: Micros | None = None) -> Reply:
        """Play a scenario or a comparison, or advise on needs. A comparison plays its first `seeds`; 0 means all."""
        try:
            loaded, remarks = _loaded(name, text, files)
            answer: Answered | None
            if isinstance(loaded, Needs):
                answer = self._advise(loaded)
            else:
                answer = self._compare(loaded, seeds) if loaded.compares else self._run(loaded, wall_time_us)
        except _MISTAKES as error:
            return _refusal(error, name)
        if answer is not None:
            self._answered = (name, text, files)
            answer = structs.replace(answer, remarks=(*remarks, *answer.remarks))
        return Reply(answer=answer)

    def page(self, language: Language, name: str, text: str, files: Files, **limits: int) -> str:
        """The page of what `play` makes of the text, as HTML. The last answer is not played again."""
        if (name, text, files) != self._answered and self.play(name, text, files, **limits).answer is None:
            raise UsageError("this story has no answer, and so no page")
        return self._page(language)

    def verify(self, files: Files) -> Verified:
        """Check the file `certificate` against the file `keys`."""
        from ipchain.report.verification import verify_certificate  # noqa: PLC0415 - it would delay the first answer

        found = verify_certificate(files["certificate"], files["keys"])
        sections = tuple((heading.stored(), tuple(one.stored() for one in said)) for heading, said in found.sections)
        return Verified(found.verdict, found.headline.stored(), sections)

    def _run(self, scenario: Scenario, wall_time_us: Micros | None) -> Answered | None:
        # A change usually fails an expectation, and a second run under the older law would double the wait.
        story = replace(scenario.value, older_editions=())
        if not self._with_causes:
            story = replace(story, ask=tuple(structs.replace(one, but_for=()) for one in questions_of(story)))
        result = run(story, wall_time_us=wall_time_us)
        if result.ended == "budget" and scenario.value.budget.events is None:
            return None
        self._page = lambda language: result.report(language).html
        answer = result.answer
        layout = layout_of(answer)
        return Answered(
            title=_title(scenario),
            sentences=layout.opening,
            register=answer.register,
            questions=tuple(
                QuestionShown(one.question, one.answer, one.because, tuple(one.lines()), one.fold(), one.further)
                for one in layout.questions
            ),
            facts=() if layout.law is None else ((say("law").stored(), layout.law),),
            remarks=(*layout.remarks, *answer.left_out),
            steps=tuple(structs.replace(line, became=_with_reasons(line.became)) for line in answer.steps),
            rights=_rights(result),
            registers=tuple(map(_register_read, scenario.value.holdings)),
            duration_s=scenario.duration_us // 1_000_000,
            trace_hash=result.trace_hash,
        )

    def _compare(self, scenario: Scenario, seeds: int) -> Answered:
        chosen = scenario.seeds[: seeds or None]
        made = compare(scenario.value, seeds=chosen, where=WorkerPool(1), progress=self._tell, reader=short_reply)
        summary = comparison_summary(made)
        command = shlex.join(["ipchain", "run", scenario.path, "--seeds", ",".join(map(str, chosen))])
        self._page = lambda language: comparison_page(gather_comparison(made, summary, command), language).decode()
        answer = answer_of(summary)
        asked = {one.question.en for one in summary.questions}
        starts = [*(place for place, one in enumerate(answer.sentences) if one.en in asked), len(answer.sentences)]
        played = say("seeds-played", count=len(chosen), total=len(scenario.seeds)).stored()
        return Answered(
            title=_title(scenario),
            sentences=answer.sentences[: starts[0]],
            register=answer.register,
            questions=tuple(
                QuestionShown(answer.sentences[start], answer.sentences[start + 1 : end])
                for start, end in pairwise(starts)
            ),
            basis=played,
            remarks=(*answer.differences, *answer.unknown),
            duration_s=scenario.duration_us // 1_000_000,
        )

    def _advise(self, needs: Needs) -> Answered:
        advice = advise(needs, where=WorkerPool(1), progress=self._tell).advice
        self._page = lambda language: advice_page(advice, language).decode()
        return Answered(
            title=_title(needs),
            sentences=(headline(advice).stored(),),
            register="whole",
            facts=tuple((label.stored(), said.stored()) for label, said in facts(advice)),
            basis=runs_made(advice).stored(),
            replays=advice.replays,
        )

    def _tell(self, standing: Standing) -> None:
        self._progress(standing.over, standing.total)


def _loaded(name: str, text: str, files: Files) -> tuple[Scenario | Needs, tuple[LocalizedText, ...]]:
    """What the text says, with a remark on each part of `ask` that is left out.

    `ask` has no slots, and the first thing that a user removes is the fault that it names.
    """
    raw = text.encode(errors="surrogatepass")
    found = in_memory(name + SUFFIX, raw, {})
    if is_needs(found):
        return load_needs(found), ()
    try:
        return load_text(text, found.path, files), ()
    except ScenarioError as error:
        if (left := questions_left(in_memory(found.path, raw, files))) is None:
            raise
        remarks = tuple(_not_asked(one, found.path) for one in error.problems if one.severity == "error")
    asked = one_line([question_data(one) for one in left])
    return load_text(text, found.path, files, overrides=(f"ask={asked}",)), remarks


def _not_asked(problem: Problem, file: str) -> LocalizedText:
    why = slot_error(problem, file).message
    return in_every_language(lambda language: say("not-asked", why=why.in_language(language)).text(language))


def _refusal(error: IpchainError, name: str) -> Reply:
    if not isinstance(error, ScenarioError):
        return Reply(problems=(error_without_slot(str(error)),))
    errors = [one for one in error.problems if one.severity == "error"][:MOST_PROBLEMS]
    return Reply(problems=tuple(slot_error(one, name + SUFFIX) for one in errors))


def _title(asked: Scenario | Needs) -> LocalizedText:
    return with_translations(asked.title or asked.name)


def _with_reasons(became: LocalizedText) -> LocalizedText:
    """The line of a step with the sentence of each reason in place of its code."""

    def written(language: Language) -> str:
        return _REASON_CODE.sub(lambda code: reason(code[0]).text(language), became.in_language(language))

    return in_every_language(written)


def _register_read(held: Holdings) -> RegisterRead:
    remarks = tuple(with_original(say("file-remark"), str(one)) for one in (*held.refused[:MOST_PROBLEMS], *held.notes))
    return RegisterRead(held.office, len(held.rights), len(held.refused), remarks)


def _rights(result: Result) -> tuple[RightShown, ...]:
    scenario, (_, run_facts) = result.scenario.value, reading_of(result)
    parties = {party.id for party in scenario.parties}
    owners = {one.right: one.owners[0][0] for _, one in run_facts.events(RegisterShown) if one.owners}

    def shown(right: str, words: str, first_owner: str, office: str) -> RightShown:
        owner = owners.get(right, first_owner)
        return RightShown(right, words, owner if owner in parties else "", office)

    return (
        *(shown(right, act.words, act.owner, act.at_office) for right, act in run_facts.names.filings.items()),
        *(
            shown(one.right, one.words, next(iter(one.owners), ""), held.office)
            for held in scenario.holdings
            for one in held.rights[:_MOST_RIGHTS]
        ),
    )
