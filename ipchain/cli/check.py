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
    wanted = tuple(found(files, (SUFFIX, NEEDS_SUFFIX)))
    if not wanted:
        raise NothingToRun(f"no scenario below {' '.join(files)}")
    problems: list[Problem] = []
    sound: list[tuple[str, Scenario | Needs]] = []
    for where in wanted:
        scenario, told = _examined(where, allow_large=allow_large)
        if fix and _fix(where, told):
            if not output.quiet:
                _print_fixes(where, told)
            scenario, told = _examined(where, allow_large=allow_large)
        problems += told
        if scenario is not None:
            sound.append((where, scenario))
    print_problems(
        in_order(problems), form or ("json" if output.json else "github" if is_github(os.environ) else "text")
    )
    if form is None and not output.json and not output.quiet:
        for where, scenario in sound:
            if isinstance(scenario, Needs):
                needs = "; ".join(NEEDS[name].said(value) for name, value in scenario.wanted.items()) or "no need"
                print(escape_controls(f"{where}: no errors; {format_count(len(scenario.members), 'office')}; {needs}."))
                continue
            print(escape_controls(f"{where}: no errors; {promises(scenario)}"))
            if scenario.compare is not None:
                for sentence in describe_comparison(scenario.compare):
                    print(escape_controls(f"  {sentence}"))
            omissions = (as_sentence(one).en for one in left_out(scenario))
            for sentence in (*describe_votes(scenario), *omissions, *describe_law_changes(scenario), cost(scenario)):
                print(escape_controls(f"  {sentence}"))
    wrong = has_errors(problems) or (strict and any(problem.code not in {IGNORED, SPELLING} for problem in problems))
    return Exit.USAGE if wrong else Exit.HELD


def _examined(where: str, *, allow_large: bool) -> tuple[Scenario | Needs | None, tuple[Problem, ...]]:
    file = find(where)
    return examine_needs(file) if is_needs(file) else examine(file, allow_large=allow_large)


def _fix(where: str, problems: Sequence[Problem]) -> bool:
    """Rewrite one file, and keep its permissions. True if it changed. A shipped scenario has no path, and stays."""
    file = find(where)
    path = Path(file.path).resolve()
    fixed = rewritten(file.raw, file.path, problems)
    if fixed == file.raw or not path.is_file():
        return False
    mode, instead = path.stat().st_mode, "a copy that you may write"
    writable(path, instead)
    write_whole(path, fixed, instead)
    path.chmod(mode)
    return True


def _print_fixes(where: str, problems: Sequence[Problem]) -> None:
    name = find(where).path
    for problem in problems:
        if problem.file == name and ((problem.code == SPELLING and problem.edits) or problem.code == "E109"):
            print(escape_controls(f"{problem.place}  fixed  {problem.message}"), file=sys.stderr)


def promises(scenario: Scenario) -> str:
    """What the model of a scenario withstands; of a comparison, every model in its cells."""
    return " ".join(dict.fromkeys(promise_of_models(cell) for cell in cells_of(scenario, allow_large=True)))


def cost(scenario: Scenario) -> str:
    """What it takes to run a scenario; of a comparison, all its runs."""
    if scenario.compare is None:
        return f"A run needs roughly {estimate(scenario)}."
    cells = [estimate(cell) for cell in cells_of(scenario, allow_large=True)]
    return f"On one processor its runs need roughly {in_turn(cells * len(scenario.compare.seeds))}."
