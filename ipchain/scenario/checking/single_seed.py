"""Explains that `seeds: 3` is one seed. It is easily meant as a count, and a study would then rest on one run."""

from collections.abc import Iterable
from typing import Final

from ipchain.problems import Position, Problem

SINGLE_SEED_CODE: Final = "W668"

_MAX_LIKELY_COUNT: Final = 10_000_000


def explain_single_seed(option: str, text: str) -> str:
    """Say how to get that many seeds if `text` reads like a count, or else nothing. `option` is written before it."""
    digits = text.strip()
    if not (digits.isascii() and digits.isdigit() and len(digits) <= len(str(_MAX_LIKELY_COUNT))):
        return ""
    seed = int(digits)
    if not 1 < seed <= _MAX_LIKELY_COUNT:
        return ""
    return f"{option} {seed} runs only the seed {seed}. For {seed} seeds, write {option} 1-{seed}."


def list_seed_arguments(text: str) -> tuple[str, str]:
    """List the arguments of `ipchain run` for these seeds, so that a printed command gets no such warning."""
    return ("--seed" if explain_single_seed("--seeds", text) else "--seeds", text)


def drop_single_seed_warning(warnings: Iterable[Problem]) -> tuple[Problem, ...]:
    """Drop the warning on the file's seeds, for when other seeds run."""
    return tuple(warning for warning in warnings if warning.code != SINGLE_SEED_CODE)


def warn_of_single_seed(option: str, text: str, position: Position) -> list[Problem]:
    """Return the explanation as a warning, if there is one."""
    explanation = explain_single_seed(option, text)
    return [Problem(SINGLE_SEED_CODE, position, explanation.removesuffix("."))] if explanation else []
