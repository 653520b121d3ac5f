"""`ipchain ask`: put a question to a stored run, or list those that it can answer."""

import shlex
import sys
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import Annotated, Final

from cyclopts import Parameter
from msgspec.structs import replace

from ipchain.answers.asking import Offers, answer_to, kind_of, offers_of, question_from
from ipchain.answers.compose import warnings_of
from ipchain.answers.model import Asked, Rerun
from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import PLAIN, Output, RunsFolder, flag
from ipchain.cli.printer import Printer
from ipchain.errors import UsageError
from ipchain.report.data.stored import StoredFacts
from ipchain.report.document.blocks import Block, Paragraph
from ipchain.report.document.terminal import BLANK
from ipchain.report.folder import behind_latest
from ipchain.report.terminal import question_lines
from ipchain.scenario.sections.metric_words import PAID
from ipchain.scenario.sections.questions import SLOTS
from ipchain.scenario_driver.gc_pause import gc_paused
from ipchain.sentences.catalogue import ENGLISH, Language, language_of, or_english
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import as_json
from ipchain.suggestions import format_short_list

_RUNS: Final = Path("runs")
_MOST_OF_A_KIND: Final = 4
_say: Final = Section("asking")


def ask(
    run: Annotated[Path, Parameter(help="The folder of a run, or its name below the folder of all runs: latest.")],
    kind: Annotated[str, Parameter(help=f"{', '.join(SLOTS)}. Without it, the questions are listed.")] = "",
    value: Annotated[
        str, Parameter(help="The right, step, party, guarantee or metric. Without it, those of this kind are listed.")
    ] = "",
    /,
    *,
    at_office: Annotated[str, flag("--at-office", help="Only at this office.")] = "",
    as_of: Annotated[
        str, flag("--as-of", help="The day: 2046-03-01. After the last day of the run, nothing more is entered.")
    ] = "",
    right: Annotated[str, flag("--right", help="With owed: only for this right.")] = "",
    deal: Annotated[str, flag("--deal", help="With outcome: a deal in place of a step.")] = "",
    stat: Annotated[str, flag("--stat", help="With metric: the statistic, such as max or p95.")] = "",
    but_for: Annotated[
        Sequence[str],
        flag("--but-for", help="Play the story again without this step or fault, or with a setting; repeatable."),
        Parameter(consume_multiple=True),
    ] = (),
    why: Annotated[bool, flag("--why", help="Search for the steps, faults and settings that decide.")] = False,
    lang: Annotated[str, flag("--lang", help="The language of the answer: en or zh.")] = "",
    runs: RunsFolder = _RUNS,
    output: Output = PLAIN,
) -> Exit:
    """Put a question to a stored run, or list the questions that it can answer."""
    chosen, word = language_of(lang) if lang else None, kind_of(kind) if kind else None
    given = {"at_office": at_office, "as_of": as_of, "right": right, "deal": deal, "stat": stat}
    slots = {slot: text for slot, text in given.items() if text}
    folder = _folder(run, runs)
    command = ("ipchain", "ask", f"./{folder}" if str(folder).startswith("-") else str(folder))
    more = f"\nMore: {shlex.join((*command, *filter(None, [word])))}"
    for slot in (one for one in slots if word and one not in SLOTS[word]):
        kinds = ", ".join(kind for kind, own in SLOTS.items() if slot in own)
        raise UsageError(f"'{word}' takes no {_flag(slot)}; leave it out, or ask one of {kinds}")
    is_list = not value and not slots.keys() & {"deal", SLOTS[word][0] if word else ""}
    if (is_list or not word) and (slots or but_for or why):
        raise UsageError(f"these options need a question, such as 'owner RIGHT' or 'outcome STEP'{more}")
    terminal = Printer(output, alone=True).terminal
    with gc_paused():
        stored = StoredFacts(folder, lambda note: output.quiet or print(note, file=sys.stderr))
        language = chosen or or_english(stored.scenario.language)
    told: Asked | Offers
    if word is None or is_list:
        told = offers_of(stored.facts(), partial(_command, command), word or "")
        told = replace(told, rerun=stored.rerun)
        lines: Iterable[Block] = _offer_lines(told, language, command, is_whole=bool(word or output.verbose))
    else:
        try:
            question = question_from(stored.scenario, word, value or None, slots, but_for)
        except UsageError as error:
            raise UsageError(f"{error}{more}") from None
        facts = stored.played() if but_for or why else stored.facts()
        told = replace(answer_to(facts, question, searches=why), rerun=stored.rerun)
        # The folder lacks the sizes of the stores, and has what a checker observed only in English.
        lacks = told.value == "unknown" if question.name in PAID else word == "always" and language != ENGLISH
        if lacks and told.value != "yes" and not (but_for or why) and stored.repeats():
            # A translation is no reason to answer for a run that ended differently.
            has_other_outcomes = stored.rerun is not None and bool(stored.rerun.differences)
            if question.name in PAID or not has_other_outcomes:
                facts = stored.played()
                told = replace(answer_to(facts, question), rerun=stored.rerun)
        terminal.draw(Paragraph(one.in_language(language), "bad") for one in warnings_of(facts))
        lines = question_lines(told, language, verbose=1)
    if output.json:
        print_json(as_json(told))
    elif not output.quiet:
        terminal.draw(_rerun_lines(told.rerun, language))
        terminal.draw(lines)
    return Exit.HELD


def _rerun_lines(rerun: Rerun | None, language: Language) -> Iterator[Paragraph]:
    if rerun is not None:
        yield from map(Paragraph, rerun.lines(language))
        yield BLANK


def _folder(run: Path, runs: Path) -> Path:
    """The folder with this path, or with this name below `runs`. The name of a scenario gets those of its runs."""
    if run.exists():
        return run
    if (named := Path(behind_latest(str(runs / run)))).is_dir():
        return named
    if near := [str(one) for one in sorted(runs.glob("*-*")) if one.name.startswith(f"{run.name}-")]:
        raise UsageError(f"there is no run folder {run}; name one with its seed: {format_short_list(near)}")
    return run


def _flag(slot: str) -> str:
    return f"--{slot.replace('_', '-')}"


def _command(start: Sequence[str], kind: str, value: str, slots: dict[str, str], but_for: tuple[str, ...]) -> str:
    flags = (*((_flag(slot), text) for slot, text in slots.items()), *(("--but-for", text) for text in but_for))
    return shlex.join((*start, kind, *filter(None, [value]), *(word for pair in flags for word in pair)))


def _offer_lines(offers: Offers, language: Language, start: Sequence[str], *, is_whole: bool) -> Iterator[Paragraph]:
    """Each question above its command. Unless the list `is_whole`, it has the first few of each kind."""
    seen = Counter[str]()
    for one in offers:
        seen[one.kind] += 1
        if is_whole or seen[one.kind] <= _MOST_OF_A_KIND:
            yield Paragraph(one.question.in_language(language))
            yield Paragraph(f"  {one.how}", "faint")
    for kind, count in () if is_whole else seen.items():
        if count > _MOST_OF_A_KIND:
            yield Paragraph(_say("more", count=count - _MOST_OF_A_KIND, kind=kind).text(language))
            yield Paragraph(f"  {shlex.join((*start, kind))}", "faint")
    if not seen:
        yield Paragraph(_say("none").text(language))
        yield Paragraph(f"  {shlex.join(start)}", "faint")
