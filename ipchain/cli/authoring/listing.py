"""`ipchain list`: print the names that scenario files can use, each with its meaning, and the shipped examples."""

import sys
from collections.abc import Sequence
from typing import Annotated, Literal, get_args

import msgspec
from cyclopts import Parameter, Token, convert

from ipchain.cli.authoring.example_lists import EXAMPLE_LISTS, format_by_subject
from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import DEFAULT_OUTPUT, OutputOptions
from ipchain.foundation.vocabulary import to_id
from ipchain.report.document.terminal import find_terminal_width
from ipchain.sentences.visible_text import escape_controls

ListName = Literal[
    "offices", "protocols", "faults", "checks", "metrics", "reasons", "examples", "languages", "mappings", "pairs",
    "conflicts", "cases", "needs",
]  # fmt: skip


def _parse_list_name(list_type: type, tokens: Sequence[Token]) -> object:
    """Parse a list's name or synonym. Only the names are offered as choices."""
    return convert(list_type, [token.evolve(value=to_id("list", token.value)) for token in tokens])


def show(
    what: Annotated[
        ListName | None, Parameter(help="What to list; without it, the available lists.", converter=_parse_list_name)
    ] = None,
    /,
    *,
    output: OutputOptions = DEFAULT_OUTPUT,
) -> Exit:
    """List offices, protocols, faults, checks, metrics, reasons, examples, cases, languages, or how offices fit.

    `cases` are worked questions of law, each with its office and source; run one with `ipchain run NAME`.
    `needs` are examples for `ipchain advise NAME`.
    `mappings` are status codes with their common words, `conflicts` those that contradict one another, `pairs` what
    any two offices understand of each other and lose on the way.
    """
    if what is None:
        names = get_args(ListName)
        if output.json:
            print(msgspec.json.encode(names).decode())
        else:
            print("\n".join(f"ipchain list {name}" for name in names))
        return Exit.SUCCESS

    if what in EXAMPLE_LISTS:
        entries = list(EXAMPLE_LISTS[what]())
    else:
        from ipchain.cli.authoring.word_lists import list_words  # noqa: PLC0415 - loads the whole scenario format

        entries = list_words(what)
    if output.json:
        objects = [{"name": entry.name, "meaning": entry.sentence, **entry.values} for entry in entries]
        print_json(msgspec.json.encode(objects))
        return Exit.SUCCESS

    if what == "examples":
        print(*format_by_subject(entries, find_terminal_width(sys.stdout)), sep="\n")
        return Exit.SUCCESS
    if what == "pairs":
        from ipchain.cli.authoring.interop_lists import summarise_office_pairs  # noqa: PLC0415 - loads the law

        print(*summarise_office_pairs(), sep="\n", end="\n\n")
    width = max((len(entry.name) for entry in entries), default=0)
    for entry in entries:
        print(escape_controls(f"{entry.name:<{width}}  {entry.sentence}"))
    return Exit.SUCCESS
