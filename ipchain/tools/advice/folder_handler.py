"""Folders of advice in the general commands: `run`, `report` and `schema`."""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

import msgspec
from msgspec.structs import replace

from ipchain.cli.authoring.schema import DIALECT
from ipchain.cli.tool_inputs import FolderHandler
from ipchain.report.answers.model import OutcomeDifference
from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.report.outcomes import ABSENT
from ipchain.report.result_folder import ADVICE_JSON, DamagedRun, ResultFolder
from ipchain.scenario.describing.json_schema import Schema
from ipchain.sentences.catalogue import Language
from ipchain.simulator.comparisons.comparison import Comparison
from ipchain.tools.advice.conclusion import AdviceConclusion, conclude_with_advice
from ipchain.tools.advice.model import FORMAT, Advice
from ipchain.tools.advice.replays import is_replay
from ipchain.tools.advice.report.sheet import render_advice_page


@dataclass(frozen=True, slots=True)
class StoredAdvice:
    """The advice in a folder, with the summary of the trials on which it rests."""

    advice: Advice
    summary: ComparisonSummary

    @property
    def choices(self) -> Mapping[str, str]:
        """The chosen design of the register, and the chosen voting rule."""
        return {"register": self.advice.register.choice or "none", "decisions": self.advice.decisions.choice or "none"}

    def conclude(self, comparison: Comparison, summary: ComparisonSummary) -> AdviceConclusion | None:
        """Derive the advice from the repeated trials.

        If this version would need other trials, keep the stored advice as long as the runs or their verdicts repeat.
        """
        if conclusion := conclude_with_advice(comparison, summary):
            return conclusion

        has_same_runs = summary.runs_sha256 == self.summary.runs_sha256
        if has_same_runs or _list_cell_verdicts(summary) == _list_cell_verdicts(self.summary):
            return AdviceConclusion(self.advice)
        return None

    def compare_choices(self, repeated: Mapping[str, str]) -> tuple[OutcomeDifference, ...]:
        """Return the choices that differ. `repeated` is empty if the repetition gives no advice."""
        return tuple(
            OutcomeDifference("advice", question, choice, repeated.get(question, ABSENT))
            for question, choice in self.choices.items()
            if repeated.get(question, ABSENT) != choice
        )


def _list_cell_verdicts(summary: ComparisonSummary) -> list[tuple[str, str]]:
    return [(cell.name, cell.verdict) for cell in summary.cells]


def _read_advice(folder: ResultFolder, summary: ComparisonSummary, name: str) -> StoredAdvice:
    """Read the stored advice, without files that advice never writes. Raises DamagedRun if it cannot be shown."""
    advice = folder.json(ADVICE_JSON, Advice)
    try:
        render_advice_page(advice)
    except (LookupError, ValueError, TypeError, ArithmeticError, AssertionError) as error:
        raise DamagedRun(f"{name} is damaged: {ADVICE_JSON} holds no advice that can be shown") from error

    replays = {path: text for path, text in advice.replays.items() if is_replay(path)}
    return StoredAdvice(replace(advice, replays=replays), summary)


def _render_page(folder: ResultFolder, language: Language) -> bytes:
    return render_advice_page(folder.json(ADVICE_JSON, Advice), language)


def build_advice_schema() -> Schema:
    """Build the schema of data/advice.json from the types that write it."""
    return {"$schema": DIALECT, "$id": FORMAT, "title": "Advice", **msgspec.json.schema(Advice)}


HANDLER: Final = FolderHandler(
    conclude=conclude_with_advice, read=_read_advice, render_page=_render_page, build_schema=build_advice_schema
)
