"""What a place in a nested record probably holds, by the usual names of columns."""

import re
from collections.abc import Sequence
from functools import lru_cache
from typing import Final

from ipchain.register_files.cells import yes_or_no
from ipchain.register_files.columns import BY_CONTEXT, DATES, Meaning, meaning_of, normalise_words
from ipchain.register_files.delimited import header_words
from ipchain.register_files.paths import Place, Steps, alternatives, fits
from ipchain.register_files.records import Hints, Sheet

OF_ANOTHER: Final = re.compile(
    r"priorit|priorid|senior|inventor|erfinder|designer|represent|agent|attorney|procurador|corresponden|examiner|"
    r"event|histor|former|previous|parent|child|related|cit(?:ed|ation)|famil|opp?osi|opponent|assignment|assignor|"
    r"licen[cs]|basic|hague agreement|foreign|\bpct|entity status|image|\b[ci]pcr?\b|(?:renewal|fee|payment) status"
)
"""In the name of what describes another right, party or time."""
_FILLERS: Final = re.compile(
    r"\b(?:bag|list[ae]?|text|details|info|specification|value|item|full|completo|publishing)\b"
)
_SHOWS_KIND: Final = {
    "trade-mark": r"\b(?:trade ?)?marks?\b|nice|marca|marque|marke|商[标標]",
    "design": r"locarno|design (?:number|id)|\bdesigns\b",
    "patent": r"patent(?! (?:att|ag|off))|inventors?\b|invention|発明|发明|专利",
}
_PATENT_DOCUMENT: Final = re.compile(r"[A-Z]{2}\W?\d{6,}\W?[AB]\d|CN\W?1\d{8}\W?[AB]")
_TITLES: Final = {
    f"{noun} {word}": kind
    for noun, kind in (("invention", "patent"), ("industrial design", "design"), ("utility model", "utility-model"))
    for word in ("name", "title")
}
_IPC: Final = re.compile(r"\b[A-H]\d\d[A-Z] *\d+/\d\d")
_SURE: Final = frozenset(("number", "registration_number", "kind", "office", "words", "status", *DATES[:5]))


def words_of(name: str) -> str:
    """`applicantBag/@Name` as `applicant bag name`. JSON that was made from XML keeps prefixes such as `reg:`."""
    return normalise_words(" ".join(header_words(re.sub(r"\b[a-z]{2,3}:(?=\w)", "", name[:400]))))


@lru_cache(maxsize=4096)
def meaning_at(steps: Steps) -> Meaning | None:
    """The field that the last steps name. Of a party, only the name counts."""
    names = [name for step in steps if (name := _FILLERS.sub("", words_of(step)).strip())]
    if not names or OF_ANOTHER.search(" ".join(names[:-1])):
        return None
    *outer, last = map(meaning_of, names)
    if any(one and one.field == "owner" for one in outer):
        party = next((one for one in (last, *reversed(outer)) if not one or one.field != "owner or words"), None)
        return party if party and party.field == "owner" else None
    meaning = meaning_of(" ".join(names[-2:])) or last
    return meaning if meaning and meaning.field not in BY_CONTEXT else None


def is_ignored(name: str, hints: Hints) -> bool:
    """True for a column or place that the user has left out, also with an element around it."""
    steps = tuple(name.split("/"))
    return any(
        normalise_words(path) == normalise_words(name) or any(fits(path, steps[: at + 1]) for at in range(len(steps)))
        for path in hints.ignore
    )


def may_hold(field: str, name: str, values: Sequence[str]) -> bool:
    """False for a date that is yes or no, for a number around the records, and for a `no` that counts them."""
    if field == "number" and name.startswith("../"):
        return False
    if field == "number" and words_of(name.rpartition("/")[2]) in {"n", "no", "nr", "num"}:
        return [text.lstrip("0") for text in values[:3]] not in (["1", "2", "3"], ["", "1", "2"])
    return field not in DATES or any(yes_or_no(text) is None for text in values)


def guessed_columns(root: Place, hints: Hints) -> tuple[tuple[str, str], ...]:
    """The fields that the user has not named, each with the places that fit best. These must agree."""
    found: dict[str, list[tuple[tuple[int, int], str]]] = {}
    named = [path for _, column in hints.columns for path in alternatives(column)]
    lists = (place for place in root.below()[1:] if place.is_list and (place.children or place.repeats))
    listed = {one.path for place in lists for one in place.below()}
    has_application_number = any("application number" in words_of(name) for name in root.children)
    for place in root.below():
        meaning = meaning_at(place.steps) if place.values else None
        if not meaning or is_ignored(place.path, hints) or any(fits(path, place.steps) for path in named):
            continue
        if not may_hold(meaning.field, place.path, list(place.values)):
            continue
        if meaning == meaning_of("renewal date"):
            continue  # the last renewal, the next, or a fee
        # Deep in a record, `status` and `number` may be those of anything.
        is_vague = place.steps[1:] and words_of(place.steps[-1]) in {"status", "number", "title"}
        if is_vague and not meaning_of(" ".join(place.steps[-2:])):
            continue
        if meaning.field == "number" and "id" in words_of(place.steps[-1]).split() and has_application_number:
            continue  # perhaps the key of a database
        if meaning.field in {"owner", "classes"} or (meaning.field in _SURE and place.path not in listed):
            words = words_of(place.path)  # one application can have several designs
            is_design = words == "design number" and min(map(len, place.values)) > 4  # else it only counts them
            rank = 99 if "first" in words else -1 if is_design else meaning.rank
            found.setdefault(meaning.field, []).append(
                ((rank, len(place.steps) * (meaning.field in _SURE)), place.path)
            )
    best = {field: sorted(places) for field, places in found.items() if field not in dict(hints.columns)}
    initials = {place.path for place in root.below() if not any(text[1:] for text in place.values)}
    owners = [one for at, one in enumerate(best.pop("owner", [])) if not at or one[1] not in initials]
    columns = [(field, f"./{path}") for field, places in best.items() for rank, path in places if rank == places[0][0]]
    if owners and all(rank > owners[0][0] for rank, _ in owners[1:]):
        columns.append(("owner", " | ".join(f"./{path}" for _, path in owners)))
    return tuple(columns)


def sign_of_patents(sheets: Sequence[Sheet]) -> str:
    """A column that no register of marks has, by its name or its IPC symbols; none if any column speaks of marks."""
    columns = {name: values for sheet in sheets for name, values in sheet.values.items() if values}
    if any(map(kind_shown, sheets)) or re.search(_SHOWS_KIND["trade-mark"], " ".join(map(words_of, columns))):
        return ""
    named = (
        name for name in columns if re.search(r"inventor(?!y)|invention|locarno|\bipc\b|発明|发明|발명", words_of(name))
    )
    coded = (name for name, values in columns.items() if _IPC.search(values[0]))
    return next(named, "") or next(coded, "")


def kind_shown(sheet: Sheet) -> str:
    """The kind of right that the names show, if any."""
    coded = (sheet.values.get(name, ()) for name, field in sheet.columns.items() if field == "publication")
    numbers = (sheet.values.get(name, ()) for name, field in sheet.columns.items() if field == "number")
    if any(re.search(r"\d{5}\W{0,2}[AB]\d", text) for values in coded for text in values) or any(
        _PATENT_DOCUMENT.fullmatch(text) for values in numbers for text in values
    ):
        return "patent"
    used = " ".join(map(words_of, (sheet.records, *sheet.columns)))
    others = " ".join(words_of(name) for name in sheet.values if not name.startswith("../")) if sheet.is_xml else ""
    # An unused name with `mark` in it shows least.
    signs = [*((kind, used) for kind in _SHOWS_KIND), *((kind, others) for kind in ("design", "patent"))]
    classes = (sheet.values.get(name, ()) for name, field in sheet.columns.items() if field == "classes")
    otherwise = "trade-mark" if any(not any(map(_IPC.search, values)) for values in classes) else ""
    shown = next((kind for kind, names in signs if re.search(_SHOWS_KIND[kind], names)), otherwise)
    # Designs and utility models have a `patent holder` too.
    titled = {
        _TITLES[words] for name, values in sheet.values.items() if values and (words := words_of(name)) in _TITLES
    }
    return titled.pop() if len(titled) == 1 and shown == "patent" else shown
