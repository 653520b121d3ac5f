"""Generate docs/reference/errors.md: exit codes, the codes of errors and warnings, and reason codes."""

import ast
import inspect
from collections.abc import Iterator
from itertools import groupby, pairwise
from typing import Final

from docs._tools.markdown_text import escape, format_page, format_table
from ipchain.cli.exit_codes import Exit
from ipchain.scenario.checking.warning_codes import STRICT_CODES
from ipchain.scenario.describing.error_pages import ErrorPage, load_error_pages
from ipchain.scenario.describing.lexicon import collect_reason_texts

_INTRODUCTION: Final = """
This page explains the codes that ipchain reports:

- the [exit code](#exit-codes) of a command;
- an [error](#errors-in-the-file-and-its-yaml) such as E104, which stops a scenario before it runs;
- a [warning](#warnings) such as W603, which can stop it only under `--strict`;
- the [reason](#reason-codes) why a request was refused or has no legal effect, such as `not-owner`.

`ipchain explain` prints each entry, and for an error or a warning adds a wrong and a right example:

```sh
ipchain explain E104
ipchain explain not-owner
```
"""
_EXIT_CODES_NOTE: Final = """
[Commands](commands.md) says what the codes mean for each command.
A real node also exits with 74 if its disk fails.

A run exits 0 only if its steps got a result and its ledger held,
or if the scenario [expects the failure](verdicts.md#what-the-scenario-did-not-expect).
"""
_REASONS_INTRODUCTION: Final = """
## Reason codes

A refusal is a result of the run, not an error. `ipchain run -v` shows its code, and an `outcome` can expect it.
A code can have one meaning for a register and another for a vote. Three dots stand for the details of a case.
"""
_TITLE_BY_FAMILY: Final = {
    "E1": "Errors in the file and its YAML",
    "E2": "Errors in keys and keywords",
    "E3": "Errors in values",
    "E4": "Errors in references",
    "E5": "Errors in times",
    "E6": "Errors in models",
    "W6": "Warnings",
}


def format_errors_page() -> str:
    """Format the whole page."""
    blocks = [_INTRODUCTION, "## Exit codes", format_table(("Code", "Meaning"), _list_exit_codes()), _EXIT_CODES_NOTE]

    pages = load_error_pages()
    for family, codes in groupby(sorted(pages), key=lambda code: code[:2]):
        blocks.append(f"## {_TITLE_BY_FAMILY[family]}")
        if family == "W6":
            blocks.append(_describe_strict_codes())
        for code in codes:
            blocks += _format_error(code, pages[code])

    reasons = [(f"`{code}`", escape(" Or: ".join(texts))) for code, texts in sorted(collect_reason_texts().items())]
    blocks += [_REASONS_INTRODUCTION, format_table(("Code", "Meaning"), reasons)]
    return format_page("Errors and exit codes", blocks)


def _describe_strict_codes() -> str:
    shared_codes = STRICT_CODES["check"] & STRICT_CODES["run"]
    lines = [f"`--strict` fails on {', '.join(sorted(shared_codes))}."]
    for command, codes in STRICT_CODES.items():
        lines.append(f"`ipchain {command} --strict` also fails on {' and '.join(sorted(codes - shared_codes))}.")
    return "\n".join(lines)


def _list_exit_codes() -> Iterator[tuple[str, str]]:
    """Yield each exit code with its docstring, which only the source text has."""
    class_definition = ast.parse(inspect.getsource(Exit)).body[0]
    for statements in pairwise(ast.iter_child_nodes(class_definition)):
        match statements:
            case ast.Assign(value=ast.Constant(int(code))), ast.Expr(ast.Constant(str(docstring))):
                yield str(code), escape(docstring)


def _format_error(code: str, page: ErrorPage) -> Iterator[str]:
    yield f"### {code}"
    yield f"**{escape(page.title[0].upper() + page.title[1:])}.** {escape(page.meaning)}"
