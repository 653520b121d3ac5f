"""Reword errors for Python callers: the lower layers advise command-line flags, and a caller needs the parameter."""

from collections.abc import Callable
from dataclasses import replace
from functools import wraps
from typing import Final, ParamSpec, TypeVar

from ipchain.errors import IpchainError
from ipchain.problems import Problem, ScenarioError, render

Parameters = ParamSpec("Parameters")
Returned = TypeVar("Returned")

PYTHON_ADVICE: Final = {
    "write --force to replace it, or --out DIR": "pass force=True to replace it, or choose another folder",
    "or --force to replace it": "or pass force=True to replace it",
    "another folder with --out DIR": "another folder",
    "another folder with --runs DIR": "another folder",
    "add --allow-code": "pass allow_code=True to ipchain.load",
    "run the folder or scenario with --allow-code": "pass allow_code=True when you run its scenario",
    "run it with '--allow-large'": "pass allow_large=True to ipchain.load",
    "run it with '--transport memory'": "pass transport='memory'",
    "leave out '--transport'": "pass transport='simulated'",
    "leave out --transport mqtt": "pass transport='simulated'",
    "use 'ipchain run' without --signatures and --transport": "call ipchain.run without 'signatures' and 'transport'",
    "--scheduler ": "scheduler ",
    "again, with --trace all, and ask the new run": "again with ipchain.run, and use its result",
    "keep them all with --trace all": "keep them all with 'ipchain run --trace all'",
}
"""Advice for the command line, and its replacement. Whole phrases are matched, so that a quoted path stays intact."""


def reword_flag_advice(function: Callable[Parameters, Returned]) -> Callable[Parameters, Returned]:
    """Decorate a public function so that its errors advise parameters. Their types and tracebacks stay."""

    @wraps(function)
    def call(*args: Parameters.args, **kwargs: Parameters.kwargs) -> Returned:
        try:
            return function(*args, **kwargs)
        except IpchainError as error:
            _reword_error(error)
            raise

    return call


def _reword_error(error: IpchainError) -> None:
    if isinstance(error, ScenarioError):
        problems = tuple(map(_reword_problem, error.problems))
        if problems != error.problems:
            error.problems = problems
            error.args = (render(problems),)
        return

    message = _reword(str(error))
    if message != str(error):
        error.args = (message,)


def _reword_problem(problem: Problem) -> Problem:
    return replace(problem, note=_reword(problem.note), advice=tuple(map(_reword, problem.advice)))


def _reword(text: str) -> str:
    for flag_advice, python_advice in PYTHON_ADVICE.items():
        text = text.replace(flag_advice, python_advice)
    return text
