"""Read the holdings of a scenario, and find the rights and parties that its steps and expectations refer to.

A step may name a right by its full name, its number or its registration number. The right has that spelling on the
ledger.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import fields, replace
from datetime import date
from functools import lru_cache
from typing import Final

from ipchain.names import OfficeId, RightId
from ipchain.problems import InvalidValue, Position, ScenarioError, truncate
from ipchain.register_files.cells import number_key
from ipchain.register_files.reading import read_register
from ipchain.register_files.records import MOST_BYTES, MOST_FILES, File, Hints, ParsedRight, UnreadableRegister
from ipchain.rights import clauses
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.rights.law import OfficeLaw, office_law
from ipchain.rights.legal_profile import Kind
from ipchain.scenario.completing.imported_names import holding_of, particulars_of, party_names, right_name
from ipchain.scenario.data.mapping_file import with_mapping
from ipchain.scenario.data.parsed_registers import ParsedRegister, decode_registers, identify_source
from ipchain.scenario.files import NotReadable, ScenarioSource
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.binding import Context, read_fields
from ipchain.scenario.reading.parsed import Leaf, ParsedMapping, ProblemReport, leaves
from ipchain.scenario.sections.holdings import SKIP, SOURCE, Holdings
from ipchain.scenario.sections.identities import registries_in
from ipchain.scenario.sections.ledgers import check_name
from ipchain.scenario.sections.steps import Assign, License, Register
from ipchain.scenario.yaml.values import name as checked_name
from ipchain.suggestions import did_you_mean, format_short_list
from ipchain.version import VERSION

_ROWS_SHOWN: Final = 10

Reach = Mapping[str, Sequence[str]]
"""By the name of each right that no step files, the offices where it stands; `[""]` where that is unknown."""

Seats = Mapping[str, Sequence[OfficeId]]
"""The offices of each of several ledgers."""
_ONE_LEDGER: Final[Seats] = {}


def with_holdings(
    scenario: Scenario, top: ParsedMapping, found: ScenarioSource, report: ProblemReport, seats: Seats = _ONE_LEDGER
) -> tuple[Scenario, Reach]:
    """The scenario with its holdings. Reports every reference to a right that is neither held nor filed."""
    written = top.block("holdings") or ParsedMapping(top.spot)
    laws = {office.code: office_law(office.legal) for office in scenario.offices}
    sources = [_source(OfficeId(code), written, found, report) for code in written.fields if code in laws]
    sources = [replace(one, ledger=_ledger_of(one, top, seats, report)) for one in sources]
    readings = {
        one.office: _reading(one, sources, written, laws[one.office], scenario, found, report) for one in sources
    }
    held = {
        right_name(office, taken): (office, taken)
        for office, reading in readings.items()
        for taken in (reading.taken if reading else ())
    }
    every = [leaf for value in top.fields.values() for leaf in leaves(value)]
    filed = {leaf.text: leaf for leaf in every if leaf.kind == "new-right"}
    wanted = [leaf for leaf in every if leaf.kind == "right" and leaf.text not in filed]
    reach: dict[str, Sequence[str]] = {leaf.text: [""] for leaf in wanted}
    is_complete = written.is_whole() and len(sources) == len(written.fields) and all(readings.values())
    spellings = _spellings(wanted, held, readings, list(filed), report) if is_complete else {}
    for name in filed.keys() & held.keys():
        said = f"the right '{name}' is filed, and stands in {held[RightId(name)][1].file} too"
        report.add("E408", filed[name].spot, said, "give the filing another name")
    party, holdings = party_names(scenario.parties), []
    for source in sources:
        office, reading = source.office, readings[source.office]
        if reading is None:
            holdings.append(source)
            continue
        here = set(seats.get(source.ledger, laws)) - {office}
        further = {kind.value: {code for code in here if kind in laws[code].kinds} for kind in Kind}
        if abroad := {code for one in reading.taken for code in one.territory if code in laws} - here - {office}:
            said = f"rights of {office} also stand at {format_short_list(sorted(abroad))}, which '{source.ledger}' does not seat"
            report.add("W630", written.position_of(office), said, "", "These parts are left out; 'extend' makes one.")
        own = {spellings.get(name, name): taken for name, (at, taken) in held.items() if at == office}
        rights = tuple(holding_of(taken, name, party, office, further[taken.kind]) for name, taken in own.items())
        more = (particulars_of(own[one.right], one, party, office, spellings) for one in rights)
        particulars = tuple(filter(None, more)) if laws[office].has(clauses.PARTICULARS) else ()
        named = [right for right in rights if right.right in reach]
        reach |= {right.right: (office, *right.territory) for right in named}
        names = tuple(right.right for right in named)
        holdings.append(
            replace(
                source,
                named=names,
                rights=rights,
                particulars=particulars,
                refused=reading.refused,
                notes=reading.notes,
            )
        )
    parsed = tuple(filter(None, readings.values()))
    return replace(scenario, holdings=tuple(holdings), parsed_registers=parsed), reach


def _ledger_of(source: Holdings, top: ParsedMapping, seats: Seats, report: ProblemReport) -> str:
    """The ledger on which the office enters its rights. A registry gets them only if the file says so."""
    written = top.block("holdings")
    assert written is not None
    block, spot = written.block(source.office), written.position_of(source.office)
    named = block.leaf("ledger") if block else None
    own = [name for name, offices in seats.items() if source.office in offices]
    if named is None:
        own = [name for name in own if name not in registries_in(top)] or own
        if len(own) > 1:
            said = (
                f"{source.office} sits on {format_short_list(own)}, and its holdings do not say which ledger is meant"
            )
            report.add("E413", spot, said, f"add 'ledger: {own[0]}'")
        return own[0] if own else ""
    if check_name(named, "ledger", seats, report) and named.text not in own:
        report.add("E413", named.spot, f"{source.office} does not sit on '{named.text}'", "take 'ledger' away")
    return named.text


def _source(office: OfficeId, written: ParsedMapping, found: ScenarioSource, report: ProblemReport) -> Holdings:
    block = written.block(office)
    if block is None:
        return Holdings(office=office, files=tuple(dict.fromkeys(written.values(office, str))))
    if not {"files", "named"} & block.key_positions.keys():
        report.add("E203", block.spot, f"the holdings of {office} name no file", "write 'files: marks.csv'")
    source = Holdings(office=office, **read_fields(SOURCE.fields, block, Context(report)))
    is_whole = block.is_whole() and not source.mapping
    if source.mapping:
        spot = block.fields["mapping"].spot
        try:
            source, is_whole = (
                replace(with_mapping(source, source.mapping, found.neighbour), mapping=""),
                block.is_whole(),
            )
        except NotReadable as refused:
            report.add("E103", spot, str(refused), "name a file in this folder or below")
        except UnreadableRegister as error:
            report.add("E320", spot, error.message, error.remedy)
        except ScenarioError as error:
            report.problems.extend(error.problems)
    # With a wrong key, the files would be read in a way that the author did not mean.
    return source if is_whole else replace(source, files=())


def _reading(
    source: Holdings,
    sources: Sequence[Holdings],
    written: ParsedMapping,
    law: OfficeLaw,
    scenario: Scenario,
    found: ScenarioSource,
    report: ProblemReport,
) -> ParsedRegister | None:
    """None if there are no files, or they cannot be read."""
    block = written.block(source.office)
    named = block.items("files") if block else written.items(source.office)
    if not source.files or not named or not found.reads_holdings:
        return None
    spot = named[0].spot
    hints = Hints(**{one.name: getattr(source, one.name) for one in fields(Hints)})
    shared = tuple(one.office for one in sources if one is not source and one.files == source.files)
    try:
        files = tuple(dict(_files(source.files, found)).items())
        reading = _read_once(_Request(files, hints, law, scenario.calendar, shared), found.stored_registers)
    except NotReadable as refused:
        report.add("E103", spot, str(refused), "name a file in this folder or below")
        return None
    except UnreadableRegister as error:
        report.add("E320", spot, error.message, error.remedy, *(f"{line}." for line in error.further))
        return None
    _report_refusals(source, reading, scenario.calendar, spot, report)
    return reading


def _files(names: Sequence[str], found: ScenarioSource) -> Iterator[File]:
    size_bytes = 0
    for name in names:
        for count, file in enumerate(found.folder(name.removesuffix("/")) or (name,)):
            raw = found.neighbour(file)
            size_bytes += len(raw)
            if size_bytes > MOST_BYTES or count > MOST_FILES:
                said = f"the register has more than {MOST_BYTES >> 20} MiB or {MOST_FILES:,} files"
                raise UnreadableRegister(said, "take a part of it")
            yield file, raw


class _Request:
    """The arguments of a reading, as a key of the cache. A law cannot be hashed; only its kinds of right count."""

    def __init__(
        self, files: tuple[File, ...], hints: Hints, law: OfficeLaw, today: date, shared: tuple[str, ...]
    ) -> None:
        self.arguments = (files, hints, law, today)
        self.office, self.shared = law.office, shared
        self._key = (files, hints, law.office, frozenset(law.kinds), today, shared)

    def __hash__(self) -> int:
        return len(self.arguments[0])

    def __eq__(self, other: object) -> bool:
        return isinstance(other, _Request) and self._key == other._key


@lru_cache(maxsize=4)
def _read_once(request: _Request, stored_registers: bytes) -> ParsedRegister:
    """Take the stored records, or else parse the files.

    Cached, because every cell of a comparison and every try of shrinking loads its scenario again.
    """
    files, hints, law, today = request.arguments
    source = identify_source(request.office, files, hints, today, law.kinds, request.shared)
    for register in decode_registers(stored_registers) if stored_registers else ():
        if register.source == source:
            return register
    reading = read_register(files, hints, law, today, office=request.office, shared_with=request.shared)
    return ParsedRegister(VERSION, source, reading.notes, reading.refused, reading.taken)


def _report_refusals(
    source: Holdings, reading: ParsedRegister, today: date, spot: Position, report: ProblemReport
) -> None:
    refused, records = reading.refused, len(reading.refused) + len(reading.taken)
    said = f"{len(refused):,} of the {records:,} records of {source.office} cannot be read"
    rows = [f"{one}." for one in refused[:_ROWS_SHOWN]]
    if len(refused) > len(rows):
        rows.append(f"All of them: ipchain import FILE... --office {source.office} --calendar {today} -v")
    if refused and (source.unreadable != SKIP or not reading.taken):
        note = f"correct them{', or take the others with' if reading.taken else ''}"
        skip = f" '{source.office}: {{files: [...], unreadable: skip}}'" if reading.taken else ""
        report.add("E321", spot, said, note + skip, *rows)
        return
    if len(refused) * 10 > records:
        report.add("W630", spot, f"{said}, and are left out", "", *rows[:3])
    if assumed := [note for note in reading.notes if not note.startswith("co-owners")]:
        said = f"the files of {source.office} leave something open"
        report.add("W630", spot, said, "", *(f"{note}." for note in assumed))


def _spellings(
    wanted: Sequence[Leaf],
    held: Mapping[RightId, tuple[OfficeId, ParsedRight]],
    readings: Mapping[OfficeId, ParsedRegister | None],
    filed: Sequence[str],
    report: ProblemReport,
) -> dict[RightId, RightId]:
    """By full name, how the scenario spells each held right that it refers to."""
    spellings: dict[RightId, RightId] = {}
    registered: dict[RightId, list[RightId]] = {}
    for right, (office, taken) in held.items():
        if taken.registration_number:
            registered.setdefault(right_name(office, taken, taken.registration_number), []).append(right)
    for leaf in wanted:
        text = truncate(leaf.text)
        meant = (
            [RightId(leaf.text)]
            if leaf.text in held
            else [one for one in _full_names(leaf.text, readings) if one in held]
        )
        if not meant:
            meant = [right for name in _full_names(leaf.text, readings) for right in registered.get(name, ())]
        if len(meant) > 1:
            report.add("E403", leaf.spot, f"several rights have the number '{text}'", f"write {' or '.join(meant)}")
        elif meant and leaf.text != meant[0] and isinstance(checked_name(leaf.text), InvalidValue):
            report.add("E308", leaf.spot, f"'{text}' is not a name", f"write '{meant[0]}'")
        elif meant and spellings.setdefault(meant[0], RightId(leaf.text)) != leaf.text:
            report.add("E408", leaf.spot, f"the right '{text}' has two names here", f"write '{spellings[meant[0]]}'")
        elif not meant:
            key = number_key(re.sub(r"^[A-Z]{2}-", "", leaf.text))
            refused = (one for reading in readings.values() if reading for one in reading.refused)
            cause = [f"Not taken: {one}." for one in refused if one.number and number_key(one.number) == key]
            known = (
                f"Known here: {format_short_list([*filed[:6], *list(held)[:3]])} and the other numbers of the holdings."
            )
            note = ""
            if len(report.problems) < 100:
                note = _by_words(leaf.text, held) or did_you_mean(leaf.text, filed)
            report.add("E403", leaf.spot, f"there is no right '{text}'", note, *(cause[:1] or [known]))
    return spellings


def _by_words(text: str, held: Mapping[RightId, tuple[OfficeId, ParsedRight]]) -> str:
    """The advice for somebody who names an existing mark by its words; empty if none has them."""
    words = normalise_mark(text.replace("-", " "))
    rights = [right for right, (_, taken) in held.items() if normalise_mark(taken.words.replace("-", " ")) == words]
    return f"write the number of this mark: {format_short_list(rights, 5)}" if rights else ""


def _full_names(text: str, offices: Mapping[OfficeId, object]) -> Iterator[RightId]:
    """What a number may stand for, with or without its office and kind."""
    for office in offices:
        rest = text.removeprefix(f"{office}-")
        for kind in Kind:
            prefix = "" if kind is Kind.TRADE_MARK else f"{kind.value}-"
            yield RightId(f"{office}-{prefix}{number_key(rest.removeprefix(prefix))}")


def check_steps(scenario: Scenario, top: ParsedMapping, report: ProblemReport) -> None:
    """Report holdings that wait in a circle or come too late, numbers that are taken, and sellers who own nothing."""
    written = top.block("holdings") or ParsedMapping(top.spot)
    steps = {step.id: step for step in scenario.steps}
    spots = {block.spot.line: block.spot for block in top.blocks("steps")}
    for one in scenario.holdings:
        block = written.block(one.office)
        if block and one.at_us and one.at_us >= scenario.duration_us:
            report.add("E501", block.fields["at"].spot, "this happens after the end", "write an earlier moment")
        awaited, seen = steps.get(one.after or ""), set()
        while block and awaited is not None and awaited.id not in seen:
            seen.add(awaited.id)
            if getattr(awaited.act, "right", None) in one.named:
                said = f"the holdings of {one.office} wait for '{awaited.id}', which needs one of their rights"
                report.add("E505", block.fields["after"].spot, said, "name an earlier step")
            awaited = steps.get(awaited.after or "")
        rights = {right.right: right for right in one.rights if right.right in one.named}
        numbers = {(right.kind, right.number) for right in one.rights} if not one.is_at_start else set()
        for step in scenario.steps:
            act, spot = step.act, spots.get(step.line, top.spot)
            if isinstance(act, Register) and act.at_office == one.office and (act.kind.value, act.number) in numbers:
                said = f"the number '{truncate(act.number)}' stands in the holdings of {one.office}, which come later"
                report.add("E408", spot, said, "give the filing another number")
            # After the first dealing, the owners are no longer those of the file.
            if isinstance(act, Assign | License) and (right := rights.pop(act.right, None)):
                giver = act.assignor if isinstance(act, Assign) else act.licensor
                if giver not in right.owners:
                    said = f"'{giver}' does not own '{act.right}'; the file names {format_short_list(map(truncate, right.owners))}"
                    report.add("W631", spot, said, "", "A party is an owner of the file if it has that owner's name.")
