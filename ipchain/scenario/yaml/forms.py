"""Read the package's YAML data files, and report every error at its position.

A *form* is a mapping with a fixed set of keys. A *fact* is a legal value with its `source`, `as_of` and `confidence`,
and optionally an `article` and a `note`. A fact without a source is an error.
"""

from collections.abc import Callable, Sequence
from enum import Enum
from functools import cache
from typing import Final

from msgspec import Struct

from ipchain.foundation.suggestions import did_you_mean
from ipchain.problems import InvalidValue, Position, Problem, truncate
from ipchain.rights.office_law.legal_profile import Confidence, Fact
from ipchain.scenario.yaml.tree import ListNode, MapNode, Node, ScalarNode
from ipchain.scenario.yaml.values import parse_date, parse_free_text

type Parse[Value] = Callable[[str], Value | InvalidValue]
"""A function that parses a text or returns the error, like those in `values`."""

FACT_KEYS: Final = ("value", "source", "as_of", "confidence", "note")
"""The keys of a fact whose values an edition of the law freezes."""
ARTICLE: Final = "article"


class Form(Struct, frozen=True):
    """A YAML mapping with a fixed set of keys. `description` names it in messages, and `position` is where it begins.

    The methods add each error to `problems`, which all forms of a file share. A key is required if `needed` is true.
    """

    node: MapNode
    description: str
    position: Position
    problems: list[Problem]

    def value[Value](self, key: str, parse: Parse[Value], *, needed: bool = True) -> Value | None:
        """Parse the scalar under a key. Return None if it is absent or invalid."""
        node = self._find_node(key, needed=needed)
        if node is None:
            return None
        if not isinstance(node, ScalarNode):
            self._report("E206", node.spot, f"'{key}' in {self.description} is one value, not a group or list")
            return None
        return self._parse_scalar(node, parse)

    def parse_list[Value](self, key: str, parse: Parse[Value]) -> tuple[Value, ...]:
        """Parse the list of scalars under a key. Report and skip the invalid items."""
        node = self._find_node(key, needed=True)
        if node is None:
            return ()
        if not isinstance(node, ListNode):
            self._report("E206", node.spot, f"'{key}' in {self.description} is a list", "write '[a, b]'")
            return ()
        parsed_items = [self._parse_scalar(item, parse) for item in node.items if isinstance(item, ScalarNode)]
        if len(parsed_items) < len(node.items):
            self._report("E206", node.spot, f"the list '{key}' in {self.description} has plain values only")
        return tuple(value for value in parsed_items if value is not None)

    def parse_fact[Value](self, key: str, parse: Parse[Value], *, needed: bool = True) -> Fact[Value] | None:
        """Parse the legal value under a key, with its source. Return None if it is absent or incomplete."""
        fact_form = self.open_subform(key, (*FACT_KEYS, ARTICLE), needed=needed)
        if fact_form is None:
            return None
        value = fact_form.value("value", parse)
        source = fact_form.value("source", parse_free_text)
        as_of = fact_form.value("as_of", parse_date)
        confidence = fact_form.value("confidence", make_enum_parser(Confidence))
        note = fact_form.value("note", parse_free_text, needed=False)
        article = fact_form.value(ARTICLE, parse_free_text, needed=False)
        if value is None or source is None or as_of is None or confidence is None:
            return None
        return Fact(value, source, as_of, confidence, note or "", article or "")

    def open_subform(self, key: str, keys: Sequence[str], *, needed: bool = True) -> Form | None:
        """Open the mapping under a key as a form with these keys. Return None if it is absent or not a mapping."""
        node = self._find_node(key, needed=needed)
        entry = self.node.get_entry(key)
        if node is None or entry is None:
            return None
        return open_form(node, f"'{key}'", keys, self.problems, entry.key.spot)

    def _find_node(self, key: str, *, needed: bool) -> Node | None:
        node = self.node.get(key)
        if node is None and needed:
            self._report("E203", self.position, f"{self.description} has no '{key}'", f"write '{key}: ...'")
        return node

    def _parse_scalar[Value](self, node: ScalarNode, parse: Parse[Value]) -> Value | None:
        result = parse(node.text)
        if isinstance(result, InvalidValue):
            self._report(result.code, node.spot, result.message, result.note)
            return None
        return result

    def _report(self, code: str, spot: Position, message: str, note: str = "") -> None:
        self.problems.append(Problem(code, spot, message, note))


def open_form(
    node: Node, description: str, keys: Sequence[str], problems: list[Problem], spot: Position | None = None
) -> Form | None:
    """Open a mapping as a form, and report any key that is not in `keys`. Return None if it is not a mapping."""
    if not isinstance(node, MapNode):
        problems.append(Problem("E206", node.spot, f"{description} is a group of keys"))
        return None
    for entry in node.entries:
        if entry.key.text not in keys:
            note = did_you_mean(entry.key.text, keys)
            message = f"{description} has no key '{truncate(entry.key.text)}'"
            problems.append(Problem("E201", entry.key.spot, message, note, wide=True))
    return Form(node, description, spot or node.spot, problems)


@cache
def make_enum_parser[EnumMember: Enum](words: type[EnumMember]) -> Parse[EnumMember]:
    """Make a parser that converts a text to the enum member with that value."""
    members_by_word = {str(word.value): word for word in words}

    def parse(text: str) -> EnumMember | InvalidValue:
        return members_by_word.get(text) or explain_invalid_choice(text, tuple(members_by_word))

    return parse


def make_choice_parser(choices: Sequence[str]) -> Parse[str]:
    """Make a parser that accepts only these choices."""

    def parse(text: str) -> str | InvalidValue:
        return text if text in choices else explain_invalid_choice(text, choices)

    return parse


def explain_invalid_choice(text: str, choices: Sequence[str]) -> InvalidValue:
    """Build the error for a value that is not among the choices, and suggest the closest one."""
    return InvalidValue("E202", f"'{truncate(text)}' is not one of {', '.join(choices)}", did_you_mean(text, choices))
