"""Read the common data model and the table of trade mark status labels from `nodes/standards/`.

Every value in these files is a fact with source, date and confidence. Format: nodes/standards/README.md.
The interoperability metrics based on them are in `ipchain.interop`.
"""

from collections.abc import Iterator, Mapping
from functools import cache
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import OfficeId
from ipchain.foundation.structs import replaceable
from ipchain.interop.record_form import RULES, CommonField, CommonModel
from ipchain.interop.status import CommonStatus, StatusByLabel, StatusLabel, StatusTable
from ipchain.problems import InvalidValue, Problem, ScenarioError, truncate
from ipchain.rights.life_cycles.lifecycle import State
from ipchain.rights.office_law.legal_profile import Confidence, Fact
from ipchain.scenario.files import find_shipped_folder
from ipchain.scenario.yaml.forms import FACT_KEYS, Form, make_enum_parser, open_form
from ipchain.scenario.yaml.tree import MapNode, read_tree
from ipchain.scenario.yaml.values import parse_bool, parse_date, parse_free_text, parse_non_negative_integer

LANGUAGES: Final = ("en", "zh")
"""The languages in which the meaning of a field is given."""

_REFERENCE_KEYS: Final = ("inid", "st66", "st96")
_STATUS_KEYS: Final = ("words", "complete", "st66", "labels", "offices", "published", "ipas", "states")
_ST66_KEY_PREFIX: Final = "code-"
_STATES: Final = {state.value: state for state in State if state is not State.NONE}


@replaceable
class Standards(Struct, frozen=True):
    """The common data model and the table of status labels."""

    model: CommonModel
    table: StatusTable


@cache
def load_standards() -> Standards:
    """Load the shipped common model and status table."""
    return Standards(
        read_common_model(_read_shipped_file("common-model.yaml"), "nodes/standards/common-model.yaml"),
        read_status_table(_read_shipped_file("trademark-status.yaml"), "nodes/standards/trademark-status.yaml"),
    )


def _read_shipped_file(name: str) -> bytes:
    return (find_shipped_folder("nodes") / "standards" / name).read_bytes()


# ---- the common model ---------------------------------------------------------------------------


def read_common_model(raw: bytes, name: str) -> CommonModel:
    """Parse the fields of a common model, in the order of the file. Raises ScenarioError with all its problems."""
    problems: list[Problem] = []
    file = open_form(read_tree(raw, name), "the common model", ("fields",), problems)
    fields = file.open_subform("fields", tuple(RULES)) if file else None
    model = {
        key: _parse_field(part, key) for key, part in _open_subgroups(fields, (*LANGUAGES, *_REFERENCE_KEYS, "held_by"))
    }
    if problems:
        raise ScenarioError(problems)
    return model


def _parse_field(part: Form, name: str) -> CommonField:
    meaning = {language: part.value(language, parse_free_text) or "" for language in LANGUAGES}
    references = {key: part.parse_fact(key, parse_free_text, needed=False) for key in _REFERENCE_KEYS}
    by_office = {}
    if held_by := _open_free_group(part, "held_by"):
        for key in _list_keys(held_by):
            fact = held_by.parse_fact(key, parse_bool)
            if fact and _check_office_key(held_by, key):
                by_office[OfficeId(key)] = fact
    return CommonField(name, meaning, references["inid"], references["st66"], references["st96"], by_office)


# ---- the table of status labels -----------------------------------------------------------------


def read_status_table(raw: bytes, name: str) -> StatusTable:
    """Parse a table of status labels. Raises ScenarioError with all its problems."""
    problems: list[Problem] = []
    file = open_form(read_tree(raw, name), "the table of status labels", _STATUS_KEYS, problems)
    if file is None:
        raise ScenarioError(problems)

    words = {fact.value: fact for fact in _parse_rows(file, "words").values()}
    complete = _parse_complete_offices(file)
    st66_codes = _parse_text_facts(_open_free_group(file, "st66"))
    labels = _parse_labels(file)
    offices = _parse_office_rows(file, tuple(labels))
    published = _open_published_groups(file)
    raw_states = {
        office: part.parse_fact("raw_states", parse_non_negative_integer, needed=False)
        for office, part in published.items()
    }
    remarks = {office: part.parse_fact("remark", parse_free_text, needed=False) for office, part in published.items()}
    ipas = _parse_rows(file, "ipas")
    states = _parse_word_facts(file.open_subform("states", tuple(_STATES)))
    if problems or complete is None:
        raise ScenarioError(problems)

    return StatusTable(
        words=words,
        complete=complete,
        st66={key.removeprefix(_ST66_KEY_PREFIX): fact for key, fact in st66_codes.items()},
        labels=labels,
        offices=offices,
        raw_states={office: fact for office, fact in raw_states.items() if fact is not None},
        remarks={office: fact for office, fact in remarks.items() if fact is not None},
        ipas=ipas,
        states={_STATES[key]: fact for key, fact in states.items()},
    )


def _parse_labels(file: Form) -> dict[str, StatusLabel]:
    labels = {}
    for key, part in _open_subgroups(_open_free_group(file, "labels"), ("text", "meaning", "state")):
        if label := _parse_label(part, key):
            labels[key] = label
    return labels


def _parse_office_rows(file: Form, label_keys: tuple[str, ...]) -> dict[OfficeId, StatusByLabel]:
    group = _open_free_group(file, "offices")
    if group is None:
        return {}
    rows_by_office: dict[OfficeId, StatusByLabel] = {}
    for key in _list_keys(group):
        if _check_office_key(group, key):
            rows_by_office[OfficeId(key)] = _parse_word_facts(group.open_subform(key, label_keys))
    return rows_by_office


def _open_published_groups(file: Form) -> dict[OfficeId, Form]:
    group = _open_free_group(file, "published")
    if group is None:
        return {}
    subgroups = _open_subgroups(group, ("raw_states", "remark"))
    return {OfficeId(key): part for key, part in subgroups if _check_office_key(group, key)}


def _parse_complete_offices(file: Form) -> Fact[tuple[OfficeId, ...]] | None:
    part = file.open_subform("complete", FACT_KEYS)
    if part is None:
        return None
    value = part.parse_list("value", _parse_office_code)
    source = part.value("source", parse_free_text)
    as_of = part.value("as_of", parse_date)
    confidence = part.value("confidence", make_enum_parser(Confidence))
    if not value or source is None or as_of is None or confidence is None:
        return None
    return Fact(value, source, as_of, confidence)


def _parse_label(part: Form, key: str) -> StatusLabel | None:
    text = part.parse_fact("text", parse_free_text)
    meaning = part.parse_fact("meaning", parse_free_text)
    state = part.parse_fact("state", _parse_state, needed=False)
    if key in _STATES:
        part.problems.append(
            Problem("E202", part.position, f"a label cannot be called '{key}' like a state", "rename it")
        )
    return StatusLabel(key, text, meaning, state) if text and meaning else None


def _parse_rows(file: Form, key: str) -> StatusByLabel:
    return _parse_word_facts(_open_free_group(file, key))


def _parse_word_facts(group: Form | None) -> Mapping[str, Fact[CommonStatus]]:
    if group is None:
        return {}
    facts = {key: group.parse_fact(key, make_enum_parser(CommonStatus)) for key in _list_keys(group)}
    return {key: fact for key, fact in facts.items() if fact is not None}


def _parse_text_facts(group: Form | None) -> Mapping[str, Fact[str]]:
    if group is None:
        return {}
    facts = {key: group.parse_fact(key, parse_free_text) for key in _list_keys(group)}
    return {key: fact for key, fact in facts.items() if fact is not None}


# ---- groups with free keys ----------------------------------------------------------------------


def _open_free_group(file: Form, key: str) -> Form | None:
    """Open a group that may have any keys. None if it is absent."""
    node = file.node.get(key)
    names = tuple(entry.key.text for entry in node.entries) if isinstance(node, MapNode) else ()
    return file.open_subform(key, names, needed=False)


def _list_keys(group: Form | None) -> tuple[str, ...]:
    return tuple(entry.key.text for entry in group.node.entries) if group is not None else ()


def _open_subgroups(group: Form | None, keys: tuple[str, ...]) -> Iterator[tuple[str, Form]]:
    """Yield each valid subgroup with its name. `keys` are the keys that a subgroup may have."""
    if group is None:
        return
    for name in _list_keys(group):
        part = group.open_subform(name, keys)
        if part is not None:
            yield name, part


def _check_office_key(group: Form, key: str) -> bool:
    """Return whether a key has the form of an office code, and record a problem if it does not."""
    parsed = _parse_office_code(key)
    if not isinstance(parsed, InvalidValue):
        return True
    entry = group.node.get_entry(key)
    position = entry.key.spot if entry else group.position
    group.problems.append(Problem(parsed.code, position, parsed.message, parsed.note))
    return False


def _parse_office_code(text: str) -> OfficeId | InvalidValue:
    if len(text) == 2 and text.isascii() and text.isalpha() and text.isupper():
        return OfficeId(text)
    return InvalidValue("E401", f"'{truncate(text)}' is no ST.3 code", "write two capital letters")


def _parse_state(text: str) -> State | InvalidValue:
    if state := _STATES.get(text):
        return state
    return InvalidValue("E202", f"'{truncate(text)}' is no state of a life cycle", "write one such as 'registered'")
