"""`ipchain check`: report errors and warnings for scenarios without running them."""

import os
import sys
from collections.abc import Sequence
from difflib import unified_diff
from pathlib import Path
from typing import Annotated

from cyclopts import Parameter
from msgspec.structs import asdict

from ipchain.cli.diagnostics import ProblemFormat, print_problems
from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import DEFAULT_OUTPUT, AllowLarge, OutputOptions, flag
from ipchain.cli.skipped_scenarios import print_skipped_scenarios
from ipchain.cli.tool_inputs import NEEDS_FILES, FileOutline
from ipchain.foundation.folder_search import is_in_stored_run
from ipchain.foundation.user_files import Output, write_files
from ipchain.problems import SPELLING_CODE, Problem, has_errors, in_order
from ipchain.report.github import is_github_actions
from ipchain.scenario.checking.contract_matches import ContractMatch, list_contract_matches
from ipchain.scenario.checking.estimate import estimate_comparison_cost, estimate_run_cost
from ipchain.scenario.checking.left_out import describe_law_simplifications
from ipchain.scenario.checking.warning_codes import fails_strict
from ipchain.scenario.describing.explain import describe_date_jumps, describe_votes
from ipchain.scenario.files import ScenarioSource, find_scenario, is_needs_file
from ipchain.scenario.loader import examine
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import describe_tolerance_by_ledger
from ipchain.scenario.reading.repair import list_correctable_errors, rewrite_with_corrections, rewrite_with_fixes
from ipchain.scenario.reading.verification import apply_edits
from ipchain.scenario.sections.comparison import describe_comparison
from ipchain.sentences.clauses import as_sentence
from ipchain.sentences.visible_text import escape_controls
from ipchain.simulator.plan import find_scenario_files


def check(
    *files: Annotated[
        str, Parameter(help="Files (*.ipchain.yaml, *.needs.yaml), folders, or names of shipped scenarios.")
    ],
    strict: Annotated[bool, flag("--strict", help="Treat most warnings as errors.")] = False,
    fix: Annotated[bool, flag("--fix", help="Write the proposed corrections into the files; comments stay.")] = False,
    allow_large: AllowLarge = False,
    form: Annotated[ProblemFormat | None, flag("--format", help="The format of the messages.")] = None,
    output: OutputOptions = DEFAULT_OUTPUT,
) -> Exit:
    """Report errors and warnings for scenarios without running them."""
    names = tuple(find_scenario_files(files, with_needs=True))
    print_skipped_scenarios(files, with_needs=True)

    problems: list[Problem] = []
    valid_files: list[tuple[str, Scenario | FileOutline]] = []
    for name in names:
        content, file_problems = _examine_file(name, allow_large=allow_large)
        # Errors are corrected in a text with plain spellings, and their corrections may uncover further spellings.
        for apply_fixes in (_fix_spellings, _correct_errors, _fix_spellings) if fix else ():
            if apply_fixes(name, file_problems, is_quiet=output.quiet):
                content, file_problems = _examine_file(name, allow_large=allow_large)
        problems += file_problems
        if content is not None:
            valid_files.append((name, content))

    matches = {name: list_contract_matches(content) for name, content in valid_files if isinstance(content, Scenario)}
    contracts = [{"file": name, **asdict(match)} for name in matches for match in matches[name]]
    print_problems(in_order(problems), form or _choose_format(output), contracts)
    if form is None and not output.json and not output.quiet:
        for name, content in valid_files:
            if isinstance(content, FileOutline):
                print(escape_controls(f"{name}: no errors; {content.description}"))
            else:
                _print_scenario_summary(name, content, matches[name])

    if has_errors(problems) or (strict and fails_strict(problems, "check")):
        return Exit.USAGE_ERROR
    return Exit.SUCCESS


def _choose_format(output: OutputOptions) -> ProblemFormat:
    if output.json:
        return "json"
    return "github" if is_github_actions(os.environ) else "text"


def _print_scenario_summary(name: str, scenario: Scenario, matches: Sequence[ContractMatch]) -> None:
    print(escape_controls(f"{name}: no errors; {describe_fault_tolerance(scenario)}"))
    if scenario.compare is not None:
        for sentence in describe_comparison(scenario.compare):
            print(escape_controls(f"  {sentence}"))

    omissions = (as_sentence(omission).en for omission in describe_law_simplifications(scenario))
    for sentence in (
        *describe_date_jumps(scenario),
        *describe_votes(scenario),
        *(match.describe() for match in matches),
        *omissions,
        describe_run_cost(scenario),
    ):
        print(escape_controls(f"  {sentence}"))


def _examine_file(name: str, *, allow_large: bool) -> tuple[Scenario | FileOutline | None, tuple[Problem, ...]]:
    """Load a scenario or needs file. Return its content, or None if it is invalid, and its problems."""
    file = find_scenario(name)
    return NEEDS_FILES.load().examine(file) if is_needs_file(file) else examine(file, allow_large=allow_large)


def _fix_spellings(name: str, problems: Sequence[Problem], *, is_quiet: bool) -> bool:
    """Rewrite a file as it was understood. Return whether it changed."""
    file = find_scenario(name)
    if not _replace_file(file, rewrite_with_fixes(file.raw, file.path, problems)):
        return False
    for problem in () if is_quiet else problems:
        is_fixable = (problem.code == SPELLING_CODE and bool(problem.edits)) or problem.code == "E109"
        if problem.file == file.path and is_fixable:
            print(escape_controls(f"{problem.place}  fixed  {problem.message}"), file=sys.stderr)
    return True


def _correct_errors(name: str, problems: Sequence[Problem], *, is_quiet: bool) -> bool:
    """Write the corrections of a scenario's errors, and print the changed lines. Return whether the file changed."""
    file = find_scenario(name)
    errors = [] if is_needs_file(file) else list_correctable_errors(file.raw, file.path, problems)
    if not _replace_file(file, rewrite_with_corrections(file.raw, errors)):
        return False
    for error in () if is_quiet else errors:
        print(escape_controls(f"{error.place}  fixed  {error.message}"), file=sys.stderr)
    source = errors[0].edits[0].spot.source
    corrected_lines = apply_edits(source, (edit for error in errors for edit in error.edits)).split("\n")[:-1]
    for line in () if is_quiet else list(unified_diff(source.lines, corrected_lines, n=0, lineterm=""))[2:]:
        print(escape_controls(f"  {line}"), file=sys.stderr)
    return True


def _replace_file(file: ScenarioSource, fixed: bytes) -> bool:
    """Replace the content of a file, keeping its permissions. Return whether it changed.

    A shipped scenario has no path, and is never changed. Nor is one that a run has stored.
    """
    path = Path(file.path)
    if fixed == file.raw or not path.is_file() or is_in_stored_run(path):
        return False

    output = Output(
        path, "a copy that you may write", lambda _: True, may_replace_input=True, may_replace_scenario=True
    )
    write_files({output: fixed}, force=False)
    return True


def describe_fault_tolerance(scenario: Scenario) -> str:
    """Describe the faults that the scenario's consensus model tolerates; for a comparison, each model in it."""
    return " ".join(
        dict.fromkeys(describe_tolerance_by_ledger(cell) for cell in load_all_cells(scenario, allow_large=True))
    )


def describe_run_cost(scenario: Scenario) -> str:
    """Describe the estimated resources that a run needs; for a comparison, those of all its runs."""
    if scenario.compare is None:
        return f"A run needs roughly {estimate_run_cost(scenario)}."
    cost = estimate_comparison_cost(load_all_cells(scenario, allow_large=True), len(scenario.compare.seeds))
    return f"On one processor its runs need roughly {cost}."
