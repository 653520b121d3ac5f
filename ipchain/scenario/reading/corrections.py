"""Correct keys and values that are invalid as written and have exactly one meaning.

    duration: 10 minutes      ->  10 min
    kind: Trademark           ->  trade-mark
    to: EUIPO                 ->  [EM]

Each correction is reported as advice (W607) with the edit that `ipchain check --fix` applies. A valid value never
changes its meaning. Typing errors and values with two meanings are left for `guesses` and `reader` to report.

Not here: the spellings of quantities (`yaml.values`), and mistakes that stop the parser (`repair`).
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import date
from functools import partial
from itertools import zip_longest
from typing import Final
from unicodedata import normalize

from ipchain.names import DAY, OfficeId
from ipchain.problems import SPELLING, Edit, InvalidValue, Problem, truncate
from ipchain.rights.calendar import add_term
from ipchain.scenario.data.offices import ALL_INVENTED_CODES, is_office_code, is_real, offices_called
from ipchain.scenario.model import DEFAULT_CALENDAR
from ipchain.scenario.reading.binding import (
    ALIASES,
    TRIAL,
    ByForm,
    Choice,
    Group,
    Key,
    ListOf,
    MappingOf,
    OneOf,
    Pair,
    Scalar,
    Shape,
    Variants,
)
from ipchain.scenario.reading.edits import format_scalar, is_editable
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.reading.party_lists import expand_parties
from ipchain.scenario.reading.reader import NOTE_PREFIX, trial_of
from ipchain.scenario.reading.scalars import SCALARS
from ipchain.scenario.sections.expectations import bound_for
from ipchain.scenario.sections.metric_words import ANY_METRIC
from ipchain.scenario.sections.top_level import PARTIES, TOP
from ipchain.scenario.yaml import values
from ipchain.scenario.yaml.guard import DAMAGE, damage_in
from ipchain.scenario.yaml.tree import Entry, ListNode, MapNode, Node, ScalarNode, one_number

_SAME_WORD: Final = {
    "licence": "license", "sublicense": "sublicence", "behavior": "behaviour",
    "mark": "trade-mark", "industrialdesign": "design", "geographicalindication": "gi", "plantvariety": "variety",
    "marks": "trade-mark", "trademarks": "trade-mark", "tm": "trade-mark", "wordmark": "trade-mark",
    "servicemark": "trade-mark", "patents": "patent", "designs": "design", "registereddesign": "design",
    "商标": "trade-mark", "发明专利": "patent", "外观设计": "design", "实用新型": "utility-model", "地理标志": "gi",
    "copyright": "work", "著作权": "work", "版权": "work", "tradesecret": "secret", "商业秘密": "secret",
    "plantvarietyright": "variety", "plantbreedersright": "variety", "plantbreedersrights": "variety",
    "植物新品种": "variety", "maintenancefee": "annual-fee", "annuity": "annual-fee", "royalties": "royalty",
    "average": "mean", "avg": "mean", "abstention": "abstain",
    "english": "en", "chinese": "zh", "french": "fr", "spanish": "es", "russian": "ru", "arabic": "ar",
    "true": "yes", "false": "no", "yes": "on", "no": "off",
    **ALIASES,
}  # fmt: skip
"""Other names for exactly the same thing. The synonyms in `ipchain.suggestions` are only guesses."""

_OFFICE_ROLES: Final[Mapping[str, tuple[str, ...]]] = {
    **dict.fromkeys(("office", "home-office", "concerned-office"), ()),
    "office-or-all": ("all",),
    "office-or-any": ("any",),
    "selection": ("all", "leader", "minority"),
}
"""The kinds of scalar that name an office, with the other words that they allow."""

_EXACT_KEYS: Final = frozenset({"extends", "confidential", "deposit"})
"""Never corrected: the base is merged earlier, and `writer` recognises a file with secrets by its bytes."""

VARIANTS: Final = Group(
    "variants",
    tuple(
        Key(key.key, MappingOf(Scalar("name"), key.shape), key.meaning)
        for key in (*TOP.fields, Key(TRIAL, trial_of(TOP), ""))
    ),
)
"""`variants` as an ordinary group, for a walk along the shapes."""

_NO_ENTRY: Final = frozenset({"", "all", "any", "none", "no", "null", "false", "~"})
_CALENDAR_KEYS: Final = frozenset({"date", "start", "startdate", "today"})
_DATED_KEYS: Final = ("at", "on", "date", "when")
_SEPARATOR: Final = re.compile(r", and |[,;] ?| and ")


def corrected(tree: Node, report: ProblemReport, shape: Group = TOP) -> Node:
    """The tree of a scenario, or of another file of this shape, with all corrections."""
    if not isinstance(tree, MapNode):
        return tree
    top = _Corrector(tree, report).group(tree, shape)
    return replace(
        top,
        entries=tuple(
            Entry(entry.key, _with_jumps(entry.value, top, report)) if entry.key.text == "steps" else entry
            for entry in top.entries
        ),
    )


class _Corrector:
    """Walks a tree along the shapes of the format."""

    def __init__(self, top: MapNode, report: ProblemReport) -> None:
        self._report = report
        self._offices = _declared(top, "offices")
        self._ids = {"party": _declared(top, "parties"), **_named_in_lists(top)}
        self._metric = ""

    def group(self, node: MapNode, shape: Group | Choice | MappingOf) -> MapNode:
        """Correct the keys of a group and everything below them."""
        taken = set(node.keys())
        entries = []
        if metric := _text(node, "metric"):
            self._metric = same_word(metric, ANY_METRIC)
        for entry, following in zip_longest(node.entries, node.entries[1:]):
            key, value = entry.key, entry.value
            # In braces, the comma of `to: EM, JP` ends the value, and the rest looks like a key without one.
            is_cut = (
                following is not None
                and not isinstance(shape, MappingOf)
                and getattr(following.value, "text", None) == ""
                and not following.key.text.startswith(NOTE_PREFIX)
            )
            if not key.text.startswith(NOTE_PREFIX) and not is_cut:
                meant = self._key(entry, shape)
                if meant and meant not in taken:
                    taken.add(meant)
                    key = self._replaced(key, meant, "the key here is")
                if isinstance(shape, MappingOf):
                    value = self._value(value, shape.value)
                elif known := shape.field(key.text):
                    value = self._value(value, known.shape)
            entries.append(entry if key is entry.key and value is entry.value else Entry(key, value))
        return MapNode(node.spot, tuple(entries))

    def _key(self, entry: Entry, shape: Group | Choice | MappingOf) -> str:
        text = entry.key.text
        if isinstance(shape, MappingOf):
            return self._meaning(text, shape.key)
        if shape.field(text) or not text.isascii():
            return ""
        if shape is TOP and _squeezed(text) in _CALENDAR_KEYS and _date(entry.value):
            return "calendar"
        keys = shape.fields if isinstance(shape, Group) else (*shape.words, *shape.common)
        return same_word(text, [key.key for key in keys if key.key not in _EXACT_KEYS])

    def _value(self, node: Node, shape: Shape | None) -> Node:
        if shape is PARTIES:
            node = expand_parties(node, self._report)
            return self.group(node, PARTIES.group) if isinstance(node, MapNode) and PARTIES.group else node
        if isinstance(node, ScalarNode):
            return self._scalar(node, shape)
        if isinstance(shape, ByForm):
            shape = shape.items if isinstance(node, ListNode) else shape.group
        if isinstance(node, ListNode) and isinstance(shape, ListOf | Pair):
            written = _pair_of_whole_numbers(node.items) if isinstance(shape, Pair) else node.items
            items = (part for item in written for part in self._joined_by_and(item, shape))
            return ListNode(node.spot, tuple(self._value(item, shape.of) for item in items))
        if isinstance(shape, Variants):
            shape = VARIANTS
        return (
            self.group(node, shape)
            if isinstance(node, MapNode) and isinstance(shape, Group | Choice | MappingOf)
            else node
        )

    def _joined_by_and(self, item: Node, shape: ListOf | Pair) -> tuple[Node, ...]:
        """The last offices or classes of `[EM, JP and US]`. Any other item stays as it is."""
        of = shape.of
        if not isinstance(item, ScalarNode) or not isinstance(of, Scalar) or of.kind not in {"office", "nice-class"}:
            return (item,)
        before = item.spot.source.lines[item.spot.line - 1][: item.spot.column - 1].rstrip()
        parts = [self._meaning(part, of) for part in item.text.removeprefix("and ").split(" and ")]
        if "and " not in item.text or self._meaning(item.text, of) or not all(parts) or not before.endswith((",", "[")):
            return (item,)
        text = ", ".join(format_scalar(part, item) for part in parts)
        _advise(self._report, item, f"write '{truncate(text)}'", Edit(item.spot, text))
        return tuple(replace(item, text=part) for part in parts)

    def _scalar(self, node: ScalarNode, shape: Shape | None) -> Node:
        single, items = (shape.single, shape.items) if isinstance(shape, ByForm) else (shape, shape)
        if isinstance(single, Scalar | OneOf) and (meant := self._meaning(node.text, single)):
            is_word = isinstance(single, OneOf) or single.kind == "yes-no"
            return (
                node if meant == node.text else self._replaced(node, meant, "the word here is" if is_word else "write")
            )
        return self._listed(node, items) if isinstance(items, ListOf) else node

    def _listed(self, node: ScalarNode, shape: ListOf) -> Node:
        """A list without brackets: `EM`, `EM, JP and US`. A comma in free text or in a number has two meanings."""
        of = shape.of
        if not isinstance(of, Scalar | OneOf) or (node.text.lower() in _NO_ENTRY and node.text != "NO"):
            return node
        items = [self._meaning(part.strip(), of) for part in node.text.split(",")]
        if not all(items):
            items = [self._meaning(part.strip(), of) for part in _SEPARATOR.split(node.text)]
        if (
            not all(items)
            or len(items) < shape.least
            or (of == Scalar("text") and items[1:])
            or re.search(r"\d,\d{3}", node.text)
        ):
            return node
        text = f"[{', '.join(format_scalar(item, node) for item in items)}]"
        _advise(self._report, node, f"write '{truncate(text)}'", Edit(node.spot, text))
        return ListNode(node.spot, tuple(replace(node, text=item) for item in items))

    def _replaced(self, node: ScalarNode, meant: str, lead: str) -> ScalarNode:
        _advise(self._report, node, f"{lead} '{meant}'", Edit(node.spot, format_scalar(meant, node)))
        return replace(node, text=meant)

    def _meaning(self, text: str, shape: Scalar | OneOf) -> str:
        """The text if it is valid, else its valid spelling; empty if there is not exactly one."""
        if isinstance(shape, OneOf):
            return text if text in shape.words else same_word(_plain(text), shape.words)
        if shape.kind in {"switch", "change"}:
            return _with_format_path(text)
        if SCALARS[shape.kind].prose:
            return text
        if shape.kind in _OFFICE_ROLES:
            return self._office(text, _OFFICE_ROLES[shape.kind])
        if shape.kind == "party-or-office":
            return self._meaning(text, Scalar("party")) or self._office(text, ())
        if shape.kind == "axis":
            return ALIASES.get(text, text)
        text = _plain(text)
        if shape.kind in self._ids:
            named = self._ids[shape.kind].get(text.casefold(), set())
            if named or shape.kind == "party":
                return text if text in named else _only(named)
        if shape.kind == "nice-class":
            text = re.sub(r"(?i)\A(?:nice )?(?:class(?:es)?|cl\.?) ?", "", text)
        if shape.kind == "bound" and self._metric:
            read: object = bound_for(text, self._metric)
        else:
            read = SCALARS[shape.kind].read(text)
        if isinstance(read, InvalidValue):
            return read.meant
        return SCALARS[shape.kind].write(read) if shape.kind == "yes-no" else text

    def _office(self, text: str, roles: tuple[str, ...]) -> str:
        plain = _plain(text)
        if plain.lower() in roles or ("leader" in roles and plain.lower().startswith("random")):
            return plain.lower()
        if is_office_code(plain.upper()):
            return plain.upper()
        invented = self._offices.get(text.casefold(), set()).intersection(ALL_INVENTED_CODES)
        called = invented.union(offices_called(text), offices_called(plain))
        # `the U.S.`, `UK IPO`
        bare = re.sub(r"(?i)\Athe +", "", plain).replace(".", "")
        for spelling in () if called else (bare, bare.replace(" ", "")):
            called.update(offices_called(spelling), filter(is_real, (spelling,)))
        return _only(called)


def _declared(top: MapNode, key: str) -> Mapping[str, set[str]]:
    """The ids under `offices` or `parties` and under their variants, by casefolded id and name."""
    groups = [entry.value for entry in top.entries if same_word(entry.key.text, [key])]
    for varied in _entries(top.get("variants")):
        if same_word(varied.key.text, [key]):
            groups += (variant.value for variant in _entries(varied.value))
    if key == "parties":
        groups = [expand_parties(group, ProblemReport()) for group in groups]
    ids: dict[str, set[str]] = {}
    for entry in (entry for group in groups for entry in _entries(group)):
        name = _text(entry.value, "name")
        for called in filter(None, (entry.key.text, name, name.removesuffix(" (invented)"))):
            ids.setdefault(called.casefold(), set()).add(entry.key.text)
    return ids


def _named_in_lists(top: MapNode) -> Mapping[str, Mapping[str, set[str]]]:
    """The ids of steps, faults and rights, also of variants, by kind and casefolded id."""
    # Some keys name a step or a fault, so both share their ids.
    shared: dict[str, set[str]] = {}
    ids: dict[str, dict[str, set[str]]] = {"step": shared, "fault": shared, "right": {}}
    variants = top.get("variants")
    for key, kind in (("steps", "step"), ("faults", "fault")):
        varied = _entries(variants.get(key) if isinstance(variants, MapNode) else None)
        lists = (top.get(key), *(entry.value for entry in varied))
        for item in (item for one in lists if isinstance(one, ListNode) for item in one.items):
            filed = (_text(entry.value, "right") for entry in _entries(item) if entry.key.text.lower() == "register")
            for named, name in ((kind, _text(item, "id")), *(("right", right) for right in filed)):
                ids[named].setdefault(name.casefold(), set()).add(name)
    return ids


def find_entry(group: MapNode, key: str) -> Entry | None:
    """Find the entry of a key under any accepted name: `nodes` for `offices`, `USPTO` for `US`, and the reverse."""
    return group.entry(key) or next((entry for entry in group.entries if _is_same_key(entry.key.text, key)), None)


def _is_same_key(first: str, second: str) -> bool:
    if ALIASES.get(first, first) == ALIASES.get(second, second):
        return True
    code, name = sorted((first, second), key=len)
    return len(code) == 2 and code.isupper() and len(name) > 2 and offices_called(name) == (code,)


def _with_format_path(text: str) -> str:
    """Use the format's own names in a switch or a change: `nodes.DPMA.review`, `central=USPTO`."""
    path, equals, value = text.partition("=")
    keys = path.strip().split(".")
    if keys == ["central"] and not is_office_code(value.strip()) and len(codes := offices_called(value)) == 1:
        return f"central={codes[0]}"
    # A step may have the id `nodes`, but none of its keys is the name of an office.
    if len(keys) == 3 and ALIASES.get(keys[0], keys[0]) == "offices":
        codes = (OfficeId(keys[1]),) if is_office_code(keys[1]) else offices_called(keys[1])
        if len(codes) == 1 and keys[:2] != ["offices", codes[0]]:
            return f"offices.{codes[0]}.{keys[2]}{equals}{value}"
    return text


def same_word(text: str, words: Iterable[str]) -> str:
    """The word that differs from the text only in case, spaces, hyphens and underscores, or is another name for it."""
    by_letters = {_squeezed(word): word for word in words}
    letters = _squeezed(text)
    while letters and letters not in by_letters:
        letters = _squeezed(_SAME_WORD.get(letters, ""))
    return by_letters.get(letters, "")


def _squeezed(text: str) -> str:
    return re.sub(r"(?<=\w)(?:[ _-]|['\u2019](?=.))+", "", normalize("NFKC", text).casefold())


def _plain(text: str) -> str:
    """The text with plain spaces, hyphens and digits in place of typographic ones."""
    if text.isascii() or damage_in(text) is None:
        return text
    plain = "".join(normalize("NFKC", one) if one in DAMAGE else one for one in text.replace("\u200b", ""))
    return re.sub("[\u2010-\u2014\u2212]", "-", plain).strip()


def _only(candidates: set[str]) -> str:
    return next(iter(candidates)) if len(candidates) == 1 else ""


def _entries(node: Node | None) -> tuple[Entry, ...]:
    return node.entries if isinstance(node, MapNode) else ()


def _text(group: Node, key: str) -> str:
    value = group.get(key) if isinstance(group, MapNode) else None
    return value.text if isinstance(value, ScalarNode) else ""


def _advise(report: ProblemReport, node: ScalarNode, how: str, *edits: Edit) -> None:
    """Report a correction. A value that spans lines or has escapes gets no edit."""
    spot = node.spot
    said = f"'{truncate(node.text)}' is understood; {how}"
    report.problems.append(Problem(SPELLING, spot, said, how, edits=edits if is_editable(node) else ()))


# ---- dates in steps -----------------------------------------------------------------------------


def _with_jumps(steps: Node, top: MapNode, report: ProblemReport) -> Node:
    """Turn a step `at: DATE` into a jump to that date and the step, unless the calendar is certain to be there."""
    if not isinstance(steps, ListNode):
        return steps
    varies = any(entry.key.text == "calendar" for entry in _entries(top.get("variants")))
    is_certain = not varies and _are_in_order(steps)
    today = _date(top.get("calendar")) if top.get("calendar") else DEFAULT_CALENDAR
    items: list[Node] = []
    for step in steps.items:
        dated = next((one for one in _entries(step) if one.key.text in _DATED_KEYS and _date(one.value)), None)
        if dated is not None and isinstance(step, MapNode) and (day := _date(dated.value)):
            items += _dated_step(step, dated, day, report, is_today=is_certain and day == today)
            today = day
        else:
            items.append(step)
        moved = values.day_or_term(_text(step, "jump"))
        if not isinstance(moved, InvalidValue):
            today = moved if isinstance(moved, date) else today and add_term(today, moved)
    return ListNode(steps.spot, tuple(items))


def _are_in_order(steps: ListNode) -> bool:
    """True if the steps are due in file order on the first day of the run, and none has both a date and `after`."""
    latest_us, previous = 0, ""
    for step in steps.items:
        at, after = _text(step, "at"), _text(step, "after")
        if after and (any(map(partial(_text, step), _DATED_KEYS)) or after != previous):
            return False
        if at and isinstance(at_us := values.duration(at), int):
            if not latest_us <= at_us < DAY:
                return False
            latest_us = at_us
        previous = _text(step, "id")
    return True


def _dated_step(step: MapNode, dated: Entry, day: date, report: ProblemReport, *, is_today: bool) -> Iterator[MapNode]:
    """The jump, which takes over when the step is due, and the step with its date as a note."""
    written = dated.value
    assert isinstance(written, ScalarNode)
    note = replace(dated.key, text=f"{NOTE_PREFIX}date")
    as_note = Edit(note.spot, format_scalar(note.text, note))
    due = [one for one in step.entries if one is not dated and one.key.text in {"at", "after", "reaches"}]
    if is_today:
        _advise(report, written, f"the legal calendar is there already, so take '{dated.key.text}' away", as_note)
    else:
        jump = f"{format_scalar('jump', note)}: {format_scalar(str(day), note)}"
        before = step.spot.source.lines[step.spot.line - 1][: step.spot.column - 1]
        inserted = f"{jump}\n{before}" if before.strip() == "-" else f"{{{jump}}}, "
        how = f"in place of '{dated.key.text}', write the step 'jump: {day}' before this one"
        _advise(report, written, how, *(() if due else (Edit(replace(step.spot, length=0), inserted), as_note)))
        yield MapNode(written.spot, (*due, Entry(replace(note, text="jump"), replace(written, text=str(day)))))
    kept = (one for one in step.entries if is_today or one not in due)
    yield MapNode(step.spot, tuple(Entry(note, written) if one is dated else one for one in kept))


def _date(node: Node | None) -> date | None:
    read = values.calendar_date(_plain(node.text)) if isinstance(node, ScalarNode) else None
    if isinstance(read, InvalidValue):
        return date.fromisoformat(read.meant) if read.meant else None
    return read


def _pair_of_whole_numbers(items: tuple[Node, ...]) -> tuple[Node, ...]:
    """The two values of `[0,5 s, 1,5 s]`. Items that do not give two stay as they are."""
    whole: list[Node] = []
    for item in items:
        if whole and (number := one_number(whole[-1], item)):
            whole[-1] = number
        else:
            whole.append(item)
    return tuple(whole) if len(whole) == 2 else items
