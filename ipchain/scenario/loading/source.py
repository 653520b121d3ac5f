"""Read a scenario's source with its questions, and decide which problems are its author's errors."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import cache, partial

from msgspec import structs

from ipchain.problems import (
    OVERRIDE_SOURCE,
    Problem,
    Source,
    has_errors,
    in_order,
)
from ipchain.scenario.builder import build_scenario, read_referenced_file
from ipchain.scenario.checking.advice import advise_on_scenario
from ipchain.scenario.checking.estimate import advise_on_budget
from ipchain.scenario.checking.ignored import downgrade_question_errors, find_ignored, find_switched_off_questions
from ipchain.scenario.checking.load_mixes import find_impossible_mixes
from ipchain.scenario.checking.long_faults import advise_on_long_faults
from ipchain.scenario.checking.questions import parse_questions
from ipchain.scenario.checking.unused_settings import Option, find_unused_settings, refuse_unused
from ipchain.scenario.completing.assumptions import find_unused_assumptions
from ipchain.scenario.completing.limited_metrics import add_limited_metrics
from ipchain.scenario.completing.voting_comparison import complete_voting_comparison
from ipchain.scenario.date_readings import FileReading, choose_reading, find_obstacles
from ipchain.scenario.files import (
    ScenarioSource,
    record_reads,
)
from ipchain.scenario.loading.comparison import build_comparison, compare_qualifying_shares, restore_switched_off
from ipchain.scenario.loading.edits import reread
from ipchain.scenario.loading.trees import may_drop_edition, parse_written_tree, prepare_tree, read_tree
from ipchain.scenario.model import Scenario
from ipchain.scenario.modes.table import find_problems
from ipchain.scenario.modes.uses import (
    find_file_uses,
    find_full_trace_uses,
)
from ipchain.scenario.plugins.section import PLUGIN_DESCRIPTIONS_FILE, encode_descriptions
from ipchain.scenario.reading.assumed_paths import list_office_files
from ipchain.scenario.reading.dates import has_bare_dates
from ipchain.scenario.reading.overrides import apply_overrides
from ipchain.scenario.reading.parsed import ParsedMapping, ParsedScalar, ProblemReport
from ipchain.scenario.reading.redaction import redact_override
from ipchain.scenario.reading.translation import translate_override
from ipchain.scenario.reading.verification import EditedSources, verify_corrections
from ipchain.scenario.sections.assume import ASSUME
from ipchain.scenario.sections.questions import list_question_blocks
from ipchain.scenario.sections.witness import check_has_witness
from ipchain.scenario.settings import iter_assumed_settings, iter_written_settings
from ipchain.scenario.switches import (
    attach_questions,
    check_switches,
    check_varied_switches,
    varies_switches,
)
from ipchain.scenario.yaml.tree import MapNode


def examine_source(
    source: ScenarioSource, overrides: tuple[str, ...], *, allow_large: bool, dropped: list[Problem] | None = None
) -> tuple[Scenario | None, tuple[Problem, ...]]:
    """Load a scenario with its questions, and return it with all problems. It is None if any problem is an error.

    If `dropped` is given, the problems of questions are appended to it instead of being reported.
    """
    read = partial(_read_days_or_jumps, allow_large=allow_large, drops_questions=dropped is not None)
    reading = _refuse_unused_values(read, source, overrides)
    if dropped is not None:
        dropped.extend(reading.dropped)
    if reading.scenario is not None:
        # The trials of a needs file overload their networks on purpose, and no user wrote them.
        plan = reading.scenario.compare
        warnings = () if plan is not None and plan.needs else reading.problems
        return replace(reading.scenario, warnings=warnings), reading.problems

    def list_problems(edited_sources: EditedSources) -> tuple[Problem, ...]:
        return read(*_substitute_texts(source, overrides, edited_sources)).problems

    return None, verify_corrections(reading.problems, list_problems)


def _refuse_unused_values(
    read: Callable[[ScenarioSource, tuple[str, ...]], FileReading], source: ScenarioSource, overrides: tuple[str, ...]
) -> FileReading:
    """Read a scenario, and refuse each value without effect that already had none where it was stated.

    A later change may take a value's effect away: an extending file, an override or a switch. It cannot remove the
    value, so that is no error. Nobody is asked to edit what ipchain wrote or stored.
    """
    reading = read(source, overrides)
    scenario = reading.scenario
    other_problems = tuple(problem for problem in reading.problems if not problem.is_unused)
    if scenario is None or other_problems == reading.problems:  # an error may be why a value seems unused
        return structs.replace(reading, problems=other_problems)

    @cache
    def read_as_stated(origin: Source) -> FileReading:
        stated = _undo_later_changes(origin, scenario, source, overrides)
        return reading if stated == (source, overrides) else read(*stated)

    def is_stated_in_vain(problem: Problem) -> bool:
        return any(
            stated.spot == problem.spot for stated in read_as_stated(problem.spot.source).problems if stated.is_unused
        )

    authors_problems = [
        problem for problem in reading.problems if not problem.is_unused or _is_by_author(problem, scenario)
    ]
    problems = in_order(refuse_unused(authors_problems, is_stated_in_vain))
    return structs.replace(reading, scenario=None if has_errors(problems) else scenario, problems=problems)


def _is_by_author(problem: Problem, scenario: Scenario) -> bool:
    """Return whether the problem lies in a text that the user can correct, and not in stored or generated data."""
    is_advice_trial = scenario.compare is not None and bool(scenario.compare.needs)
    return (
        not is_advice_trial and not scenario.code.is_stored and not may_drop_edition(scenario.code, problem.spot.source)
    )


def _undo_later_changes(
    origin: Source, scenario: Scenario, source: ScenarioSource, overrides: tuple[str, ...]
) -> tuple[ScenarioSource, tuple[str, ...]]:
    """Return the inputs of the loader without what was applied after `origin`: a file, its base or an override."""
    if origin.name == OVERRIDE_SOURCE:
        for index, spellings in enumerate(zip(overrides, scenario.overrides, strict=True)):
            # The axis of a new variant may follow in a later override.
            if origin.lines[0] in spellings and not origin.lines[0].startswith("variants."):
                return source, overrides[: index + 1]
        return source, overrides

    if origin.name != source.path:
        source = structs.replace(source, path=origin.name, raw=source.read_referenced_file(origin.name))
    return source, ("switched_off=[]",) if scenario.switched_off and not varies_switches(scenario) else ()


def _substitute_texts(
    source: ScenarioSource, overrides: tuple[str, ...], edited_sources: EditedSources
) -> tuple[ScenarioSource, tuple[str, ...]]:
    """Return the inputs of the loader with edited texts in place of the file, the files it names and the overrides."""
    files = {}
    edited_overrides = {}
    for original, text in edited_sources.items():
        if original.name == OVERRIDE_SOURCE:
            edited_overrides[original.lines[0]] = text.removesuffix("\n")
        else:
            files[original.name] = text.encode("utf-8", "surrogatepass")

    def read_file(name: str) -> bytes:
        return files[name] if name in files else source.read_referenced_file(name)

    edited_source = structs.replace(source, raw=files.get(source.path, source.raw), read_referenced_file=read_file)
    return edited_source, tuple(edited_overrides.get(override, override) for override in overrides)


def _read_days_or_jumps(
    source: ScenarioSource, overrides: tuple[str, ...], *, allow_large: bool, drops_questions: bool = False
) -> FileReading:
    """Load a scenario with its bare dates as days, or else as jumps."""
    read = partial(_read_source, source, overrides, allow_large=allow_large, drops_questions=drops_questions)
    return choose_reading(read(as_days=True), partial(read, as_days=False))


def _read_source(
    source: ScenarioSource, overrides: tuple[str, ...], *, allow_large: bool, as_days: bool, drops_questions: bool
) -> FileReading:
    """Load a scenario with its questions, reading bare dates as days or as jumps."""
    report = ProblemReport()
    referenced_files: dict[str, bytes] = {}
    source = structs.replace(source, read_referenced_file=record_reads(source.read_referenced_file, referenced_files))
    tree = prepare_tree(source, overrides, report, allow_large=allow_large, as_days=as_days)
    has_other_reading = isinstance(tree, MapNode) and has_bare_dates(tree)
    top = read_tree(tree, source.code_access, report, is_dated=as_days and has_other_reading, is_bare=has_other_reading)
    if top is None:
        return FileReading(None, in_order(report.problems), has_other_reading)

    cells: Sequence[Scenario] = ()
    if isinstance(tree, MapNode) and "compare" in top.key_positions:
        scenario, options = build_comparison(tree, top, source, overrides, report, allow_large=allow_large)
        cells = [option.scenario for option in options]
    else:
        report.problems.extend(find_problems(find_file_uses(top), "single run"))
        check_has_witness(top, report)
        scenario = build_scenario(top, source, report, allow_large=allow_large)
        report.problems.extend(find_problems(find_full_trace_uses(top, scenario), "single run"))
        advise_on_scenario(top, restore_switched_off(scenario), (), report)
        advise_on_long_faults(top, scenario, report)
        advise_on_budget(top, scenario, report)
        options = [Option(top, scenario)]
    if scenario is None or has_errors(report.problems):
        return FileReading(None, in_order(report.problems), has_other_reading)

    written_options = [Option(option.top, restore_switched_off(option.scenario)) for option in options]
    report.problems.extend(find_unused_settings(written_options))
    report.problems.extend(find_unused_assumptions(written_options))
    impossible_mixes = (problem for option in written_options for problem in find_impossible_mixes(*option))
    report.problems.extend(problem for problem in impossible_mixes if _is_by_author(problem, scenario))

    _read_office_files_of_changes(top, source)
    if scenario.plugins:
        referenced_files[PLUGIN_DESCRIPTIONS_FILE] = encode_descriptions(scenario.plugins)
    stored_overrides = normalise_overrides(overrides, scenario)
    scenario = replace(scenario, overrides=stored_overrides, beside=tuple(sorted(referenced_files.items())))

    subjects = [replace(cell, overrides=stored_overrides, beside=scenario.beside) for cell in cells] or [scenario]
    question_blocks = list_question_blocks(top)
    question_report = ProblemReport()
    questions = parse_questions(question_blocks, [*map(restore_switched_off, subjects)], reread, question_report)
    scenario = attach_questions(scenario, questions)
    scenario = compare_qualifying_shares(add_limited_metrics(scenario, cells, top))
    if compare_section := top.get_mapping("compare"):
        scenario = complete_voting_comparison(scenario, cells, written_keys=compare_section.fields)

    question_problems = question_report.problems
    if cells and not source.code_access.is_stored:
        check_varied_switches(top, cells, report)
    if scenario.switched_off:
        written_tree = parse_written_tree(scenario)
        settings = (*iter_written_settings(written_tree), *iter_assumed_settings(written_tree))
        setting_names = [setting.name for setting in settings]
        check_switches(top, (scenario, *cells), setting_names, report)
        change_positions = {change.position for block in question_blocks for change in block.items("but_for")}
        question_problems = [problem for problem in question_problems if problem.spot not in change_positions]

    dropped: tuple[Problem, ...] = ()
    if drops_questions:
        dropped = (*question_problems, *find_switched_off_questions(top, scenario))
    elif not source.code_access.is_stored:
        errors = _find_author_errors(question_problems, source, overrides, allow_large=allow_large)
        report.problems.extend(errors)
        report.problems.extend(
            downgrade_question_errors(problem for problem in question_report.problems if problem not in errors)
        )
        report.problems.extend((*find_switched_off_questions(top, scenario), *find_ignored(top, scenario)))
    else:
        report.problems.extend(downgrade_question_errors(filter(_names_older_edition, question_problems)))

    obstacles = [problem for problem in question_problems if problem.severity == "error"]
    if has_other_reading and isinstance(tree, MapNode):
        obstacles += find_obstacles(tree, top, subjects)
    valid_scenario = None if has_errors(report.problems) else scenario
    return FileReading(valid_scenario, in_order(report.problems), has_other_reading, tuple(obstacles), dropped)


def normalise_overrides(overrides: Sequence[str], scenario: Scenario) -> tuple[str, ...]:
    """Return the overrides as results store them: with ids for names, and without confidential texts."""
    plugin_names = tuple(plugin.name for plugin in scenario.plugins)
    return tuple(redact_override(translate_override(override, plugin_names)) for override in overrides)


def _read_office_files_of_changes(top: ParsedMapping, source: ScenarioSource) -> None:
    """Read the office files that only a change under `but_for` names, so that they are kept with the scenario."""
    ignored = ProblemReport()  # the change is checked later
    for change in (change for block in list_question_blocks(top) for change in block.items("but_for")):
        if isinstance(change, ParsedScalar) and change.text.startswith(ASSUME.name):
            tree = apply_overrides(MapNode(change.position, ()), (change.text,), ignored)
            for name in list_office_files(tree):
                read_referenced_file(ParsedScalar(name.spot, name.text, "path", name.text), source, ignored)


def _find_author_errors(
    problems: Sequence[Problem], source: ScenarioSource, overrides: tuple[str, ...], *, allow_large: bool
) -> list[Problem]:
    """Select the problems of those questions that were already wrong as written, in the file or in an option.

    An override or an extending file may remove the subject of a question. That is no error: the question is left out
    with advice. Exceeding a size limit is one, whatever causes it.
    """
    file_problems = [problem for problem in problems if problem.spot.source.name == source.path]
    if file_problems and overrides:
        original_problems = _read_days_or_jumps(source, (), allow_large=allow_large).problems
        original_keys = {(problem.code, problem.place) for problem in original_problems}
        file_problems = [problem for problem in file_problems if (problem.code, problem.place) in original_keys]
    file_problems = [
        problem
        for problem in file_problems
        if not (_names_older_edition(problem) and may_drop_edition(source.code_access, problem.spot.source))
    ]
    option_problems = [problem for problem in problems if problem.spot.source.name == OVERRIDE_SOURCE]
    size_problems = [problem for problem in problems if problem.code == "E604"]
    return [problem for problem in problems if problem in (*file_problems, *option_problems, *size_problems)]


def _names_older_edition(problem: Problem) -> bool:
    return problem.code == "E210"
