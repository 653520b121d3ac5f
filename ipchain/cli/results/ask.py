"""`ipchain ask`: answer a question about a stored run, or list the questions that it can answer."""

import shlex
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from functools import partial
from pathlib import Path
from typing import Final

from msgspec.structs import replace

from ipchain.cli.diagnostics import print_warnings
from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.messages import print_message
from ipchain.cli.options import OutputOptions
from ipchain.cli.running.printer import RunPrinter
from ipchain.errors import UsageError
from ipchain.foundation.vocabulary import to_id
from ipchain.report.answers.asking import (
    Offers,
    answer_question,
    build_question,
    list_answerable_questions,
    parse_question_kind,
)
from ipchain.report.answers.compose import list_warnings
from ipchain.report.answers.model import Asked, Rerun
from ipchain.report.data.stored import StoredRunLoader
from ipchain.report.document.blocks import Block, HangingLine, Paragraph, StyledText
from ipchain.report.document.terminal import BLANK
from ipchain.report.run_lookup import find_run_folder
from ipchain.report.terminal.answer import format_explained_question
from ipchain.scenario.driver.gc_pause import gc_paused
from ipchain.scenario.sections.metric_words import ALL_METRICS, OFFICE_COST_METRICS
from ipchain.scenario.sections.questions import QUESTION_SLOTS
from ipchain.sentences.catalogue import ENGLISH, Language, language_or_english, parse_language
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import encode_json_file

_MAX_QUESTIONS_PER_KIND: Final = 4
_say: Final = Section("asking")


def ask_stored_run(
    run: Path,
    kind: str,
    value: str,
    *,
    at_office: str,
    as_of: str,
    right: str,
    deal: str,
    stat: str,
    except_hit_by: str,
    of: str,
    but_for: Sequence[str],
    why: bool,
    lang: str,
    runs: Path,
    output: OutputOptions,
) -> Exit:
    """Put a question to a stored run, or list the questions that it can answer."""
    requested_language = parse_language(lang) if lang else None
    question_kind = parse_question_kind(kind) if kind else None
    slot_options = {
        "at_office": at_office,
        "as_of": as_of,
        "right": right,
        "deal": deal,
        "stat": stat,
        "except_hit_by": except_hit_by,
        "of": of,
    }
    slots = {slot: text for slot, text in slot_options.items() if text}

    folder = find_run_folder(run, runs)
    folder_argument = f"./{folder}" if str(folder).startswith("-") else str(folder)
    command = ("ipchain", "ask", folder_argument)
    list_command = (*command, question_kind) if question_kind else command
    hint = f"\nMore: {shlex.join(list_command)}"

    for slot in slots:
        if question_kind and slot not in QUESTION_SLOTS[question_kind]:
            kinds = ", ".join(other for other, accepted in QUESTION_SLOTS.items() if slot in accepted)
            raise UsageError(f"'{question_kind}' takes no {_format_flag(slot)}; leave it out, or ask one of {kinds}")
    # A question needs a subject. That is the value, or an option that takes its place.
    subject_slots = {"deal", QUESTION_SLOTS[question_kind][0] if question_kind else ""}
    is_list = not value and subject_slots.isdisjoint(slots)
    if (is_list or not question_kind) and (slots or but_for or why):
        raise UsageError(f"these options need a question, such as 'owner RIGHT' or 'outcome STEP'{hint}")

    terminal = RunPrinter(output, alone=True).terminal
    reads_messages = not question_kind or (question_kind == "metric" and not _is_latency(value))
    with gc_paused():
        stored = StoredRunLoader(
            folder, lambda note: None if output.quiet else print_message(note), reads_messages=reads_messages
        )
        language = requested_language or language_or_english(stored.scenario.language)
    print_warnings(stored.warnings)

    response: Asked | Offers
    if question_kind is None or is_list:
        response = list_answerable_questions(
            stored.load_facts(), partial(_format_ask_command, command), question_kind or ""
        )
        response = replace(response, rerun=stored.rerun)
        list_all = bool(question_kind or output.verbose)
        lines: Iterable[Block] = _describe_offers(response, language, command, list_all=list_all)
    else:
        needs_rerun = bool(but_for or why)
        scenario = stored.new_scenario if needs_rerun else stored.scenario
        try:
            question = build_question(scenario, question_kind, value or None, slots, but_for)
        except UsageError as error:
            raise UsageError(f"{error}{hint}") from None
        facts = stored.run_again() if needs_rerun else stored.load_facts()
        response = replace(answer_question(facts, question, searches=why), rerun=stored.rerun)

        # The folder lacks the sizes of the stores, and has a checker's observations only in English. A rerun has both.
        if question.name in OFFICE_COST_METRICS:
            is_incomplete = response.value == "unknown"
        else:
            is_incomplete = question_kind == "always" and language != ENGLISH
        if is_incomplete and response.value != "yes" and not needs_rerun and stored.try_run_again():
            # A translation is no reason to answer for a run that ended differently.
            has_other_outcomes = stored.rerun is not None and bool(stored.rerun.differences)
            if question.name in OFFICE_COST_METRICS or not has_other_outcomes:
                facts = stored.run_again()
                response = replace(answer_question(facts, question), rerun=stored.rerun)

        warnings = (StyledText(warning.in_language(language), "bad") for warning in list_warnings(facts))
        terminal.print_blocks(HangingLine("", warning) for warning in warnings)
        lines = format_explained_question(response, language, verbose=output.verbose)

    if output.json:
        print_json(encode_json_file(response))
    elif not output.quiet:
        terminal.print_blocks(_describe_rerun(response.rerun, language))
        terminal.print_blocks(lines)
    return Exit.SUCCESS


def _is_latency(metric_text: str) -> bool:
    """Return whether a text such as `commit_latency.p95` names a waiting time, which depends on no stored message."""
    metric = ALL_METRICS.get(to_id("metric", metric_text.partition(".")[0]))
    return metric is not None and metric.is_latency


def _describe_rerun(rerun: Rerun | None, language: Language) -> Iterator[Block]:
    if rerun is not None:
        yield from (HangingLine("", line) for line in rerun.lines(language))
        yield BLANK


def _format_flag(slot: str) -> str:
    return f"--{slot.replace('_', '-')}"


def _format_ask_command(
    prefix: Sequence[str], kind: str, value: str, slots: dict[str, str], but_for: tuple[str, ...]
) -> str:
    arguments = [*prefix, kind]
    if value:
        arguments.append(value)
    for slot, text in slots.items():
        arguments += [_format_flag(slot), text]
    for change in but_for:
        arguments += ["--but-for", change]
    return shlex.join(arguments)


def _describe_offers(offers: Offers, language: Language, prefix: Sequence[str], *, list_all: bool) -> Iterator[Block]:
    """Yield each possible question and the command that asks it. Without `list_all`, only a few of each kind."""
    counts = Counter[str]()
    for offer in offers:
        counts[offer.kind] += 1
        if list_all or counts[offer.kind] <= _MAX_QUESTIONS_PER_KIND:
            yield HangingLine("", offer.question.in_language(language))
            yield Paragraph(f"  {offer.how}", "faint")

    for kind, count in counts.items():
        if not list_all and count > _MAX_QUESTIONS_PER_KIND:
            yield Paragraph(_say("more", count=count - _MAX_QUESTIONS_PER_KIND, kind=kind).text(language))
            yield Paragraph(f"  {shlex.join((*prefix, kind))}", "faint")

    if not counts:
        yield Paragraph(_say("none").text(language))
        yield Paragraph(f"  {shlex.join(prefix)}", "faint")
