"""`ipchain check`: report errors and advice for scenarios without running them."""

import os
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Annotated

from cyclopts import Parameter

from ipchain.cli.diagnostics import Format, print_problems
from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import PLAIN, AllowLarge, Output, flag
from ipchain.errors import NothingToRun
from ipchain.experiment.plan import found
from ipchain.problems import IGNORED, SPELLING, Problem, has_errors, in_order
from ipchain.report.folder import writable, write_whole
from ipchain.report.github import is_github
from ipchain.scenario.checking.estimate import estimate, in_turn
from ipchain.scenario.checking.left_out import left_out
from ipchain.scenario.describing.explain import describe_votes
from ipchain.scenario.describing.law_changes import describe_law_changes
from ipchain.scenario.files import NEEDS_SUFFIX, SUFFIX, find, is_needs
from ipchain.scenario.loader import cells_of, examine
from ipchain.scenario.model import Scenario
from ipchain.scenario.needs.model import Needs
from ipchain.scenario.needs.reading import examine_needs
from ipchain.scenario.needs.table import NEEDS
from ipchain.scenario.parts import promise_of_models
from ipchain.scenario.reading.repair import rewritten
from ipchain.scenario.sections.comparison import describe_comparison
from ipchain.sentences.amounts import format_count
from ipchain.sentences.clauses import as_sentence
from ipchain.sentences.visible_text import escape_controls


def check(
    *files: Annotated[
        str, Parameter(help="Files (*.ipchain.yaml, *.needs.yaml), folders, or names of shipped scenarios.")
    ],
    strict: Annotated[bool, flag("--strict", help="Advice counts as an error, except on accepted spellings.")] = False,
    fix: Annotated[bool, flag("--fix", help="Rewrite the files as they were understood; comments stay.")] = False,
    allow_large: AllowLarge = False,
    form: Annotated[Format | None, flag("--format", help="The format of the messages.")] = None,
    output: Output = PLAIN,
) -> Exit:
    """Report errors and advice for scenarios without running them."""
    names = tuple(found(files, (SUFFIX, NEEDS_SUFFIX)))
    if not names:
        raise NothingToRun(f"no scenario below {' '.join(files)}")

    problems: list[Problem] = []
    valid_files: list[tuple[str, Scenario | Needs]] = []
    for name in names:
        content, file_problems = _examine_file(name, allow_large=allow_large)
        if fix and _fix_file(name, file_problems):
            if not output.quiet:
                _print_fixes(name, file_problems)
            content, file_problems = _examine_file(name, allow_large=allow_large)
        problems += file_problems
        if content is not None:
            valid_files.append((name, content))

    print_problems(in_order(problems), form or _choose_format(output))
    if form is None and not output.json and not output.quiet:
        for name, content in valid_files:
            if isinstance(content, Needs):
                _print_needs_summary(name, content)
            else:
                _print_scenario_summary(name, content)

    if has_errors(problems):
        return Exit.USAGE
    if strict and any(problem.code not in {IGNORED, SPELLING} for problem in problems):
        return Exit.USAGE
    return Exit.HELD


def _choose_format(output: Output) -> Format:
    if output.json:
        return "json"
    return "github" if is_github(os.environ) else "text"


def _print_needs_summary(name: str, needs: Needs) -> None:
    requirements = "; ".join(NEEDS[need].said(value) for need, value in needs.wanted.items()) or "no need"
    print(escape_controls(f"{name}: no errors; {format_count(len(needs.members), 'office')}; {requirements}."))


def _print_scenario_summary(name: str, scenario: Scenario) -> None:
    print(escape_controls(f"{name}: no errors; {promises(scenario)}"))
    if scenario.compare is not None:
        for sentence in describe_comparison(scenario.compare):
            print(escape_controls(f"  {sentence}"))

    omissions = (as_sentence(omission).en for omission in left_out(scenario))
    for sentence in (*describe_votes(scenario), *omissions, *describe_law_changes(scenario), cost(scenario)):
        print(escape_controls(f"  {sentence}"))


def _examine_file(name: str, *, allow_large: bool) -> tuple[Scenario | Needs | None, tuple[Problem, ...]]:
    """Load a scenario or needs file. Return its content, or None if it is invalid, and its problems."""
    file = find(name)
    return examine_needs(file) if is_needs(file) else examine(file, allow_large=allow_large)


def _fix_file(name: str, problems: Sequence[Problem]) -> bool:
    """Rewrite a file with its problems fixed, keeping its permissions. Return whether it changed.

    A shipped scenario has no path, and is never changed.
    """
    file = find(name)
    path = Path(file.path).resolve()
    fixed = rewritten(file.raw, file.path, problems)
    if fixed == file.raw or not path.is_file():
        return False

    mode = path.stat().st_mode
    alternative = "a copy that you may write"
    writable(path, alternative)
    write_whole(path, fixed, alternative)
    path.chmod(mode)
    return True


def _print_fixes(name: str, problems: Sequence[Problem]) -> None:
    path = find(name).path
    for problem in problems:
        is_fixable = (problem.code == SPELLING and bool(problem.edits)) or problem.code == "E109"
        if problem.file == path and is_fixable:
            print(escape_controls(f"{problem.place}  fixed  {problem.message}"), file=sys.stderr)


def promises(scenario: Scenario) -> str:
    """Describe the faults that the scenario's consensus model tolerates; for a comparison, each model in it."""
    return " ".join(dict.fromkeys(promise_of_models(cell) for cell in cells_of(scenario, allow_large=True)))


def cost(scenario: Scenario) -> str:
    """Describe the estimated resources that a run needs; for a comparison, those of all its runs."""
    if scenario.compare is None:
        return f"A run needs roughly {estimate(scenario)}."
    cell_estimates = [estimate(cell) for cell in cells_of(scenario, allow_large=True)]
    return f"On one processor its runs need roughly {in_turn(cell_estimates * len(scenario.compare.seeds))}."
