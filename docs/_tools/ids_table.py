"""Generate the table of names and ids in docs/reference/results.md, which is otherwise written by hand."""

import re
from pathlib import Path
from typing import Final

from docs._tools.markdown_text import format_table
from ipchain.consensus.labels import MESSAGE_LABELS
from ipchain.foundation.vocabulary import TERMS, to_name

_RESULTS_PAGE: Final = Path(__file__).resolve().parents[1] / "reference" / "results.md"
_GENERATED_PART: Final = re.compile(r"(?<=<!-- generated -->\n).*(?=<!-- end -->)", re.DOTALL)
_PLACE_BY_SCOPE: Final = {
    "metric": "metric",
    "invariant": "invariant",
    "event": "`never`",
    "way for a step to end": "outcome",
    "mark of a step": "`reaches`",
    "rule of a decision": "`decisions`",
    "rule": "`rule` of a needs file",
    "kind of fault": "`chaos`",
    "step": "`steps`",
    "fault": "`faults`",
    "expectation": "`expect`",
    "question": "`ask`",
    "always": "`always` under `ask`",
    "flag": "option",
    "list": "`ipchain list`",
}
"""Where a word is written, for the scopes that are not themselves a key."""


def format_results_page() -> str:
    """Return the page with a current table."""
    return _GENERATED_PART.sub(f"\n{_format_ids_table()}\n\n", _RESULTS_PAGE.read_text(encoding="utf-8"))


def _format_ids_table() -> str:
    places_by_word: dict[tuple[str, str], list[str]] = {}
    for term in TERMS:
        if term.name != term.id:
            place = _PLACE_BY_SCOPE.get(term.scope) or f"`{to_name('fault', term.scope)}`"
            places_by_word.setdefault((term.name, term.id), []).append(place)

    rows = [(f"`{name}`", f"`{word_id}`", ", ".join(places)) for (name, word_id), places in places_by_word.items()]
    for protocol, labels in MESSAGE_LABELS.items():
        rows += [(f"`{label}`", f"`{kind}`", f"message of `{protocol}`") for kind, label in labels.items()]
    return format_table(("Name", "Id", "Where"), rows)
