"""Decides which ledger each step, load, fault and check of a file belongs to.

The offices and steps that an entry names decide; where they do not, the entry needs the key `ledger`. The result is
the file as each ledger would have written it alone, so the rules for one ledger apply to it unchanged.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Final, TypeVar

from ipchain.names import OfficeId
from ipchain.problems import Position, has_errors
from ipchain.rights.acts import verbs_where
from ipchain.scenario.checking.texts_abroad import readers_in
from ipchain.scenario.reading.parsed import Leaf, ParsedList, ParsedMapping, ProblemReport, Value, leaves
from ipchain.scenario.reading.scalars import Moment
from ipchain.scenario.sections.expectations import LINK_GUARANTEES, Expectation
from ipchain.scenario.sections.faults import Chaos, Fault
from ipchain.scenario.sections.identities import HOLDER_VERBS, is_for_the_registry, registries_in, without_registry
from ipchain.scenario.sections.ledgers import LedgerLink, check_name, link_between
from ipchain.scenario.sections.link_motions import ABOUT_A_LINK
from ipchain.scenario.sections.metric_words import LINK_METRICS, PAID
from ipchain.scenario.sections.steps import Load, Step, with_ids
from ipchain.suggestions import format_short_list

Entry = TypeVar("Entry", Step, Load, Fault, Chaos, Expectation)

SECTIONS: Final = ("steps", "load", "faults", "expect")
ALL_LEDGERS: Final = ""
"""The ledger of an entry that belongs to no single one: a relay fault, or a check over all ledgers."""

_RECOGNISABLE: Final = verbs_where(lambda act: act.is_recognisable)
_ON_THE_WAY: Final = ("sent", "taken")
_NOUNS: Final = {"steps": "step", "load": "load", "faults": "fault", "expect": "expectation"}
_OFFICE_KINDS: Final = frozenset({"office", "office-or-all", "office-or-any", "selection"})
_MAY_BE_ELSEWHERE: Final = frozenset(
    {
        ("extend", "to"), ("move", "to_office"), ("license", "territory"), ("recognise", "entry_of"),
        ("recognise", "decision_of"), ("assign", "knew_of"), ("license", "knew_of"), ("pledge", "knew_of"),
        ("prove", "at_office"),
    }
)  # fmt: skip
"""The keys of a step that may name an office or step of another ledger."""


def check_one_ledger(top: ParsedMapping, report: ProblemReport) -> None:
    """Report the words that need several ledgers in a file that has one (E412)."""
    found = [("links", top.key_positions["links"])] if top.items("links") else []
    for section in SECTIONS:
        for block in top.blocks(section):
            if "ledger" in block.key_positions:
                found.append(("ledger", block.key_positions["ledger"]))
            if word := _word_about_links(block) or _step_about_links(block):
                found.append((word, block.spot))
    for word, spot in found:
        note = "write 'ledgers: {west: {offices: [...]}, east: {offices: [...]}}', or take it away"
        report.add("E412", spot, f"'{word}' needs several ledgers, and this scenario has one", note)


def _word_about_links(block: ParsedMapping) -> str:
    limit = block.block("limit")
    words = (block.word, block.get("always", str), block.get("violates", str), limit and limit.get("metric", str))
    about_links = {"recognise", "relay", "fits", *LINK_GUARANTEES, *LINK_METRICS}
    return next((word for word in words if isinstance(word, str) and word in about_links), "")


def _is_on_the_worst_office(block: ParsedMapping) -> bool:
    """True for a limit on what the dearest office pays. It holds if it holds on every ledger."""
    limit = block.block("limit")
    if limit is None or limit.get("metric", str) not in PAID or "at_office" in limit.fields:
        return False
    return limit.get("stat", str) in {None, "max"} and not {"below", "at_most"}.isdisjoint(limit.fields)


def _step_about_links(block: ParsedMapping) -> str:
    """The word of an entry that belongs to one ledger, and has no meaning without another."""
    motion = block.block("propose")
    keys = (key for group in (motion, block.block("mix")) if group for key in group.key_positions)
    words = (block.word, block.get("reaches", str), *keys)
    return next((word for word in words if word in {"move", "link", *_ON_THE_WAY, *ABOUT_A_LINK}), None) or ""


class Placement:
    """The entries of a file without other errors, each with its `id` and its `ledger` written out."""

    def __init__(
        self,
        top: ParsedMapping,
        seats: Mapping[str, tuple[OfficeId, ...]],
        links: Sequence[LedgerLink],
        report: ProblemReport,
    ) -> None:
        self._top = top
        self._seats = seats
        self._links = links
        self._report = report
        self._registry = next(iter(registries_in(top)), "")
        self._offices = {office for seated in seats.values() for office in seated}
        self._ledger_of: dict[str, str] = {}
        """The ledger of each step and fault that is placed, by id."""
        self._crossing: set[str] = set()
        """The steps that send a packet. No single ledger sees them from beginning to end."""
        self.entries: dict[str, list[ParsedMapping]] = {}
        for section in SECTIONS:
            blocks = [part for block in _with_ids(top, section) for part in self._parts_of(block)]
            self.entries[section] = self._placed(section, blocks)
        self._check_constitutions()
        steps = {_id(step): step for step in self.entries["steps"]}
        for step in steps.values():
            self._check_crossing(step, steps)
        for entry in (*steps.values(), *self.entries["faults"]):
            self._check_moment(entry)
            self._check_link_motion(entry, steps)
        for load in self.entries["load"]:
            self._check_load(load)
        for check in self.entries["expect"]:
            self._check_window(check)
        for fault in self.entries["faults"]:
            self._check_relay(fault)

    def in_file_order(self, section: str, entries: Iterable[Entry]) -> tuple[Entry, ...]:
        """The values that the ledgers have read from a section, in the order of the file."""
        places = {_id(block): number for number, block in enumerate(self.entries[section])}
        return tuple(sorted(entries, key=lambda entry: places[entry.id]))

    def file_of(self, ledger: str) -> ParsedMapping:
        """The file with only what belongs to this ledger, or to `ALL_LEDGERS`."""
        top = self._top
        fields = {
            key: value
            for key, value in top.fields.items()
            if key not in {"ledgers", "links", "network", "costs", "witness", "motions", "voters"}
        }
        positions = {key: spot for key, spot in top.key_positions.items() if key in fields}
        for section, blocks in self.entries.items():
            own = tuple(block for block in blocks if (block.get("ledger", str) or ALL_LEDGERS) == ledger)
            fields[section] = ParsedList(top.position_of(section), own)
        if ledger == ALL_LEDGERS:
            fields = {key: value for key, value in fields.items() if key not in {"consensus", "governance"}}
        else:
            fields["offices"] = _only(top.fields["offices"], self._seats[ledger])
            block = self._block_of(ledger)
            for key in {"consensus", "governance"} & set(block.fields):
                fields[key], positions[key] = block.fields[key], block.key_positions[key]
        return ParsedMapping(top.spot, positions, fields)

    def _block_of(self, ledger: str) -> ParsedMapping:
        ledgers = self._top.block("ledgers")
        block = ledgers.block(ledger) if ledgers else None
        assert block is not None, ledger
        return block

    def _parts_of(self, block: ParsedMapping) -> list[ParsedMapping]:
        """A partition over several ledgers divides each of them, and silences the relayers between those it parts."""
        written = (block.block("partition") or block).items("groups") or block.items("partition")
        groups = [one for one in written if isinstance(one, ParsedList)]
        side_of = {leaf.text: side for side, group in enumerate(groups) for leaf in leaves(group)}
        if "ledger" in block.fields or any(side_of.keys() <= set(seated) for seated in self._seats.values()):
            return [block]
        if (details := block.block("partition")) and "every" in details.fields:
            return [block]
        sides = {name: {side_of.get(office, -1) for office in seated} for name, seated in self._seats.items()}
        parts = []
        for name, seated in self._seats.items():
            own = tuple(group for group in (_only(one, seated) for one in groups) if any(leaves(group)))
            if len(own) > 1:
                parts.append(_with(_as(block, "partition", ParsedList(block.spot, own)), "ledger", name))
        for link in self._links:
            if sides[link.between[0]].isdisjoint(sides[link.between[1]]):
                silent = _with(_with(ParsedMapping(block.spot), "link", link.id), "what", "silent")
                parts.append(_as(block, "relay", silent))
        for number, part in enumerate(parts[1:], 2):
            name = f"{_id(block)}-part-{number}"
            parts[number - 1] = replace(part, fields={**part.fields, "id": Leaf(block.spot, name, "name", name)})
        return parts or [block]

    def _placed(self, section: str, blocks: list[ParsedMapping]) -> list[ParsedMapping]:
        placed: dict[int, ParsedMapping] = {}
        # An entry that names a step can follow it only once that step is placed.
        for number, block in sorted(enumerate(blocks), key=lambda one: any(_steps_named(one[1]))):
            ledger = self._ledger(block, _NOUNS[section])
            placed[number] = _with(block, "ledger", ledger) if ledger else block
            if ledger is not None and section in {"steps", "faults"}:
                self._ledger_of[_id(block)] = ledger
        return [placed[number] for number in sorted(placed)]

    def _ledger(self, block: ParsedMapping, noun: str) -> str | None:
        """The ledger of one entry; None after an error."""
        report, written = self._report, block.leaf("ledger")
        if written is not None and not check_name(written, "ledger", self._seats, report):
            return None
        if (word := _word_about_links(block)) and word != "recognise":
            if written is not None:
                report.add("E209", block.key_positions["ledger"], f"'{word}' is not about one ledger", "take it away")
            return ALL_LEDGERS
        possible = [written.text] if written else list(self._seats)
        if self._is_at_registry(block):
            if self._registry not in possible:
                said = f"the registry '{self._registry}' keeps this for all ledgers"
                report.add("E413", block.key_positions["ledger"], said, "take 'ledger' away")
                return None
            possible = [self._registry]
        if noun == "load" and not written and self._is_everywhere(block):
            return ALL_LEDGERS
        shared, readers = "", [leaf.spot for leaf in readers_in(block)]
        for name, spot, ledgers in sorted(self._named(block), key=lambda one: one[1] in readers):
            if not (left := [ledger for ledger in possible if ledger in ledgers]):
                if spot in readers:
                    continue
                said = f"{name} is on {_quoted(ledgers)}, and this {noun} is about {_quoted(possible)}"
                note = f"write one {noun} for each ledger"
                if any(leaf.spot == spot for leaf in _steps_named(block)):
                    note = f"name an office of {_quoted(ledgers)}"
                report.add("E413", spot, said, note)
                return None
            possible, shared = left, shared or name
        possible = without_registry(block, possible, self._registry)
        possible = [ledger for ledger in possible if ledger in self._with_royalty(block)] or possible
        if len(possible) == 1 or block.word == "jump":  # all ledgers have one calendar
            return possible[0]
        if block.word in {"always", "never"} or _is_on_the_worst_office(block):
            return ALL_LEDGERS
        if has_errors(report.problems) and any(leaf.text not in self._ledger_of for leaf in _steps_named(block)):
            return None  # it depends on a step whose error is reported
        spot = next((spot for _, spot, _ in self._named(block)), block.spot)
        said = f"this {noun} does not say which ledger is meant"
        note = " or ".join(f"'ledger: {ledger}'" for ledger in possible[:3])
        report.add("E413", spot, f"{shared} sits on {_quoted(possible)}, and {said}" if shared else said, f"add {note}")
        return None

    def _with_royalty(self, check: ParsedMapping) -> Iterator[str | None]:
        """For the check `owed`, the ledger of each licence that asks its debtor for a royalty."""
        owed = check.block("owed")
        for step in self.entries.get("steps", ()) if owed else ():
            licence = step.block("license")
            if owed and licence and "royalty" in licence.fields and licence.get("to", str) == owed.get("by", str):
                yield step.get("ledger", str)

    def _is_everywhere(self, load: ParsedMapping) -> bool:
        """True for a load at offices of several ledgers. A replay moves the calendar, so it stays on one."""
        offices = {code for code, _ in self._offices_in(_own_values(load))} or self._offices
        return "replay" not in load.fields and not any(offices <= set(seated) for seated in self._seats.values())

    def _check_load(self, load: ParsedMapping) -> None:
        """A link leads to each office of `to` from a ledger of the load, and one with proofs if titles move."""
        mix, here = load.block("mix"), load.get("ledger", str)
        own = {code for code, _ in self._offices_in(_own_values(load))} or self._offices
        senders = [here] if here else [name for name, seated in self._seats.items() if own & set(seated)]
        for code, spot in self._offices_in(load.items("to")):
            theirs = [name for name, seated in self._seats.items() if code in seated]
            links = [link for one in senders for other in theirs if (link := link_between(self._links, one, other))]
            if mix and "move" in mix.fields and all(link.proof == "hash-lock" for link in links):
                said = f"no link with proofs leads to {code}, and a load moves no title by a hash lock"
                self._report.add("E412", spot, said, "name an office of a linked ledger, or take 'move' away")
            elif not links and set(senders).isdisjoint(theirs):
                self._no_link(Leaf(spot, code, "office", code), senders[0], theirs[0])

    def _is_at_registry(self, block: ParsedMapping) -> bool:
        """True for an entry about a holder, or about the event key of an office of the registry."""
        if not self._registry or not is_for_the_registry(block):
            return False
        offices = [code for code, _ in self._offices_in(_own_values(block))]
        return block.word in HOLDER_VERBS or set(offices) <= set(self._seats[self._registry])

    def _named(self, block: ParsedMapping) -> Iterator[tuple[str, Position, Sequence[str]]]:
        """The offices and steps that tie an entry to a ledger, each with its place and its ledgers."""
        for code, spot in self._offices_in(_own_values(block)):
            yield code, spot, [name for name, seated in self._seats.items() if code in seated]
        for leaf in _steps_named(block):
            if leaf.text in self._ledger_of:
                yield f"the step '{leaf.text}'", leaf.spot, [self._ledger_of[leaf.text]]

    def _offices_in(self, values: Iterable[Value]) -> Iterator[tuple[str, Position]]:
        for value in values:
            if isinstance(value, Leaf):
                if value.kind in _OFFICE_KINDS and value.text in self._offices:
                    yield value.text, value.spot
            elif isinstance(value, ParsedList):
                yield from self._offices_in(value.items)
            else:
                yield from ((code, spot) for code, spot in value.key_positions.items() if code in self._offices)
                yield from self._offices_in(value.fields.values())

    def _check_constitutions(self) -> None:
        """The consensus and governance of a ledger name only its own offices, and those of the file are used."""
        for key in ("consensus", "governance"):
            for ledger, seated in self._seats.items():
                value = self._block_of(ledger).fields.get(key) or self._top.fields.get(key)
                for code, spot in self._offices_in([value] if value else []):
                    if code not in seated:
                        note = f"give '{ledger}' a '{key}' that names only {format_short_list(seated)}"
                        self._report.add("E413", spot, f"{code} does not sit on '{ledger}'", note)
            if key in self._top.fields and all(key in self._block_of(ledger).fields for ledger in self._seats):
                said = f"every ledger has its own '{key}', so this would change nothing"
                note = f"change 'ledgers.{next(iter(self._seats))}.{key}'"
                self._report.add("E209", self._top.key_positions[key], said, note)

    def _check_crossing(self, step: ParsedMapping, steps: Mapping[str, ParsedMapping]) -> None:
        """What a step sends to another ledger has exactly one link to take."""
        here, details, report = step.get("ledger", str), step.block(step.word), self._report
        if here is None or details is None:
            return
        if step.word in {"recognise", "move"} or (
            step.word == "extend" and not set(details.values("to", str)) <= set(self._seats[here])
        ):
            self._crossing.add(_id(step))
            for key in ("confidential", "signed_by") if step.word != "recognise" else ():
                if key in step.key_positions and step.get(key, str) != "office":
                    said = f"'{key}' has no meaning in a step that crosses a link"
                    report.add("E209", step.key_positions[key], said, "take it away")
        named = details.leaf("entry_of") or details.leaf("decision_of")
        if step.word == "recognise" and named is not None and named.text in self._ledger_of:
            verb, there = steps[named.text].word, self._ledger_of[named.text]
            if (verb == "propose") != ("decision_of" in details.fields):
                said = f"'{named.text}' is a step with '{verb}'"
                note = "write 'decision_of' for a step with 'propose', and 'entry_of' for one with 'license'"
                report.add("E404", named.spot, said, note)
            elif verb not in {*_RECOGNISABLE, "propose"}:
                said = f"'{named.text}' is a step with '{verb}', which another ledger cannot recognise"
                report.add("E404", named.spot, said, f"name a step with {format_short_list(_RECOGNISABLE)}")
            elif there == here:
                said = f"'{named.text}' is on '{here}' already"
                report.add("E413", named.spot, said, "name an office of another ledger under 'at_office'")
            elif link_between(self._links, here, there) is None:
                self._no_link(named, here, there)
        receiver = details.leaf("to_office") if step.word == "move" else None
        if receiver is not None and receiver.text in self._seats[here]:
            said = f"{receiver.text} sits on '{here}', which has the title already"
            report.add("E413", receiver.spot, said, "name an office that sits only on other ledgers")
        for leaf in details.items("to") if step.word == "extend" else filter(None, (receiver,)):
            if not isinstance(leaf, Leaf) or leaf.text in self._seats[here]:
                continue
            theirs = [name for name, seated in self._seats.items() if leaf.text in seated]
            theirs = [name for name in theirs if name != self._registry] or theirs
            linked = [name for name in theirs if link_between(self._links, here, name)]
            if not linked:
                self._no_link(leaf, here, theirs[0])
            elif len(linked) > 1:
                said = f"{leaf.text} sits on {_quoted(linked)}, and a link leads from '{here}' to each"
                report.add("E413", leaf.spot, said, f"take one of the links away, or seat {leaf.text} on '{here}'")

    def _check_moment(self, entry: ParsedMapping) -> None:
        """Only a step that crosses a link is sent and taken."""
        moment, after = entry.leaf("reaches"), entry.get("after", str)
        if moment is not None and moment.text in _ON_THE_WAY and after is not None and after not in self._crossing:
            said = f"'{after}' crosses no link, so it is never {moment.text}"
            self._report.add("E404", moment.spot, said, "wait for a step with 'move', or write 'reaches: final'")

    def _check_link_motion(self, step: ParsedMapping, steps: Mapping[str, ParsedMapping]) -> None:
        """A ledger reopens or changes a link of its own, and releases a title that it sent with a proof."""
        motion, here, report = step.block("propose"), step.get("ledger", str), self._report
        if motion is None or here is None:
            return
        links, named = {link.id: link for link in self._links}, motion.leaf("reopens") or motion.leaf("link")
        if named and check_name(named, "link", links, report) and here not in links[named.text].between:
            said = f"'{named.text}' does not lead to '{here}'"
            report.add("E413", named.spot, said, f"propose it on {_quoted(links[named.text].between)}")
        elif named and named.text in links and "notaries" in motion.fields and not links[named.text].notaries:
            said = f"'{named.text}' has no notaries"
            report.add("E209", motion.key_positions["notaries"], said, "give the link 'proof: notaries'")
        if (named := motion.leaf("releases")) is None or named.text not in steps:
            return
        if (move := steps[named.text].block("move")) is None:
            report.add("E404", named.spot, f"'{named.text}' moves no title", "name a step with 'move'")
        elif any(
            link.proof == "hash-lock" and move.get("to_office", str) in self._seats[link.peer_of(here)]
            for link in self._links
            if here in link.between
        ):
            said = "a title under a hash lock comes back by the clock, and no motion releases it"
            report.add("E209", named.spot, said, "take the step away")

    def _no_link(self, leaf: Leaf, here: str, there: str) -> None:
        note = f"add '- {{between: [{here}, {there}]}}' under 'links'"
        self._report.add("E412", leaf.spot, f"no link joins '{here}' and '{there}'", note)

    def _check_relay(self, fault: ParsedMapping) -> None:
        """A relay fault names a link, and no more relayers than it has."""
        details, links = fault.block("relay"), {link.id: link for link in self._links}
        named = details.leaf("link") if details else None
        if details is None or named is None or not check_name(named, "link", links, self._report):
            return
        link = links[named.text]
        for leaf in details.items("signers"):
            if isinstance(leaf, Leaf) and not any(leaf.text in self._seats[name] for name in link.between):
                said = f"{leaf.text} sits on neither ledger of '{link.id}'"
                self._report.add("E413", leaf.spot, said, f"name an office of {_quoted(link.between)}")
        keys = [key for one in self.entries["faults"] if (key := one.block("key"))]
        has_keys = "signers" in details.key_positions or any(key.get("event", str) == "stolen" for key in keys)
        if details.get("what", str) == "lying" and not has_keys:
            note = "add 'signers: [...]', or a fault 'key' with 'event: stolen', or write 'what: forging'"
            self._report.add("E203", details.fields["what"].spot, "nobody signs the false list", note)
        there = link.relayers
        if (count := details.get("relayers", int) or 0) > there:
            said = f"{count} relayers cannot fail: '{named.text}' has {there}"
            self._report.add("E302", details.fields["relayers"].spot, said, f"write at most {there}")

    def _check_window(self, check: ParsedMapping) -> None:
        """A check that one ledger judges from its own trace cannot see the steps and faults of another."""
        if check.word == "outcome" or _word_about_links(check):
            return
        here = check.get("ledger", str) or ALL_LEDGERS
        for leaf in filter(None, (check.leaf("during"), check.leaf("after"), *_steps_named(check))):
            name = leaf.value.name if isinstance(leaf.value, Moment) else leaf.text
            there = ALL_LEDGERS if name in self._crossing else self._ledger_of.get(name)
            if there is None or (here and there == here):
                continue
            said = f"'{name}' happens {f'on {there!r}' if there else 'between the ledgers'}, and this expectation is "
            said += f"about {here!r}" if here else "about every ledger"
            note = f"add 'ledger: {there}'" if there and not here else "name a step or fault of the same ledger"
            self._report.add("E413", leaf.spot, said, note)


def _with_ids(top: ParsedMapping, section: str) -> list[ParsedMapping]:
    """The entries with the ids, and for steps the `after`, that they have in the whole file."""
    blocks = top.blocks(section)
    prefixes = {"steps": "step", "load": "load", "faults": "fault", "expect": "check"}
    named = [
        *with_ids([block for block in blocks if block.word != "chaos"], prefixes[section]),
        *with_ids([block for block in blocks if block.word == "chaos"], "chaos"),
    ]
    entries = [_with(block, "id", name) for name, block in named]
    for number in range(1, len(entries)) if section == "steps" else ():
        if "at" not in entries[number].fields:
            entries[number] = _with(entries[number], "after", _id(entries[number - 1]))
    return entries


def _with(block: ParsedMapping, key: str, text: str) -> ParsedMapping:
    """The entry with this key, unless it is written."""
    if key in block.fields:
        return block
    fields = {**block.fields, key: Leaf(block.spot, text, "name", text)}
    return replace(block, key_positions={**block.key_positions, key: block.spot}, fields=fields)


def _as(block: ParsedMapping, word: str, value: Value) -> ParsedMapping:
    """The entry with another word in place of its own."""
    positions = {key: spot for key, spot in block.key_positions.items() if key != block.word}
    fields = {key: one for key, one in block.fields.items() if key != block.word}
    return ParsedMapping(block.spot, {**positions, word: block.spot}, {**fields, word: value}, word)


def _id(block: ParsedMapping) -> str:
    return block.get("id", str) or ""


def _own_values(block: ParsedMapping) -> Iterator[Value]:
    """The values of an entry that must lie on its own ledger; `at_office` comes first."""
    details = block.block(block.word)
    if details is not None:
        keys = sorted(details.fields, key=lambda key: key != "at_office")
        yield from (details.fields[key] for key in keys if (block.word, key) not in _MAY_BE_ELSEWHERE)
    skipped = {"after", "during", "where", "to", block.word if details is not None else ""}
    yield from (value for key, value in block.fields.items() if key not in skipped)


def _steps_named(block: ParsedMapping) -> Iterator[Leaf]:
    return (leaf for value in _own_values(block) for leaf in leaves(value) if leaf.kind == "step")


def _only(offices: Value, codes: Sequence[str]) -> Value:
    if isinstance(offices, ParsedMapping):
        positions = {code: spot for code, spot in offices.key_positions.items() if code in codes}
        return replace(offices, key_positions=positions, fields={code: offices.fields[code] for code in positions})
    return ParsedList(offices.spot, tuple(leaf for leaf in leaves(offices) if leaf.text in codes))


def _quoted(ledgers: Sequence[str]) -> str:
    return " and ".join(f"'{name}'" for name in ledgers)
