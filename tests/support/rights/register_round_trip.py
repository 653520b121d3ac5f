"""Enter register files on a ledger, and compare that ledger with the files or with the ledger that exported them."""

from collections import Counter
from contextlib import chdir, redirect_stderr
from datetime import date, timedelta
from io import StringIO

from msgspec.structs import replace

import ipchain
from ipchain.cli.offices import node_import
from ipchain.foundation.random_streams import RandomStream
from ipchain.office.import_entries import build_designated_part, pack_entries
from ipchain.register_files.cells import normalise_number_for_name
from ipchain.register_files.plain_table import format_plain_table
from ipchain.register_files.reading import read_register
from ipchain.register_files.records import EarlierFiling, Hints, ImportResult, Licence, ParsedRight, Pledge
from ipchain.register_files.st96 import assign_export_numbers, export_st96, find_export_losses
from ipchain.rights.life_cycles.lifecycle import Phase
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.office_law.law import build_office_laws
from ipchain.scenario.completing.imported_names import convert_records, describe_omissions, name_imported_right
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.rights.rights_harness import RightsHarness
from tests.support.rights.st96_round_trip import remove_refused_limits

TODAY = date(2026, 3, 2)
OFFICES = ("BX", "DE", "EM", "EP", "FR", "IB", "OA", "US")
FORMATS = ("st96", "plain")

_TEXTS = (
    "Aurora AG", "R&D <Ltd>", "Vesta; Sons", "Smith, Jones and Co", "A | B", "星 株式会社", 'The "Best" Ltd',
    "O'Brien (exclusive) Ltd", "two\nlines", "Müller / Meier", "&amp; Co", "007", "1E5", "Sons (50%)", "=SUM(A1)",
)  # fmt: skip
_MARKS = (*_TEXTS, "NA", "n/a", "-", "")
_STATES = {
    "trade-mark": ("filed", "published", "registered", "registered", "expired", "cancelled"),
    "design": ("filed", "registered", "registered", "expired"),
    "patent": ("examination", "in-force", "in-force", "ceased"),
    "utility-model": ("in-force", "in-force", "ceased"),
}
_CODES = ("DE", "FR", "NL", "PL", "CM", "US", "EM", "BX")


def draw_register(draw, law, count):
    """Records whose numbers repeat in other kinds and at other offices."""
    kinds = sorted(kind.value for kind in law.kinds if kind.value in _STATES)
    return [_draw_record(draw, law.office, kind, 70001 + index) for kind in kinds for index in range(count)]


def _draw_record(draw, office, kind, number):
    def draw_day(earliest, days):
        return earliest + timedelta(draw.choose(range(days)))

    def draw_some(draw_one):
        return tuple(draw_one() for _ in range(draw.choose((0, 1, 1, 2))))

    def draw_classes():
        return draw.choose(((), (9,), (9, 35))) if kind == "trade-mark" else ()

    def draw_licence():
        start = draw_day(filed, 60)
        end = draw.choose((None, draw_day(TODAY, 900)))
        territory = tuple(sorted(set(draw_some(lambda: draw.choose(_CODES)))))
        return Licence(draw.choose(_TEXTS), draw.happens(1, 2), start, end, territory, draw_classes())

    def draw_filing(*offices):
        day = draw_day(filed - timedelta(170), 180)
        return EarlierFiling(draw.choose(offices), draw.choose(("70001", "555")), day)

    state = draw.choose(_STATES[kind])
    is_pending = state in {"filed", "published", "examination"}
    is_ended = state in {"expired", "cancelled", "ceased"}
    filed = draw_day(date(2025, 12, 1), 20) if is_pending else draw_day(date(2019, 1, 1), 700)
    published = draw_day(filed, 60 if is_pending else 600) if state == "published" or draw.happens(2, 3) else None
    registered = None if is_pending else draw_day(filed, 600)
    expires = None if is_pending else draw_day(date(2024, 1, 1) if is_ended else TODAY, 700)
    since = draw_day(max(registered or filed, published or filed), 20) if state not in {"in-force", "expired"} else None
    return ParsedRight(
        "drawn", 0, kind, str(number), "", draw.choose(_MARKS), state, state, filed, published, registered, expires,
        tuple(dict.fromkeys(draw.choose(_TEXTS) for _ in range(draw.choose((1, 1, 2))))), "",
        (9, 25, 35) if kind == "trade-mark" else (),
        draw.choose(((), ("FR",), ("DE", "JP"), ("EM",))) if office in {"EP", "IB"} else (),
        draw_some(draw_licence) * draw.choose((1, 1, 2)), draw_some(lambda: draw_filing("DE", "JP")),
        # A basic mark on the ledger could end the right, which no preview of one office's files can show.
        draw_some(lambda: draw_filing("JP", office)) if kind == "trade-mark" else (),
        draw_some(lambda: Pledge(draw.choose(_TEXTS), draw_day(filed, 60), draw_classes())) * draw.choose((1, 1, 2)),
        state_since=None if is_ended else since and min(since, TODAY),
    )  # fmt: skip


def draw_tables(seed, profiles, count=1):
    """A plain table for each office."""
    draw = RandomStream(seed, "registers")
    return {
        office: format_plain_table(ImportResult((), (), (), (), tuple(draw_register(draw, law, count)), {}))
        for office, law in build_office_laws(profiles).items()
    }


def read_table(content, law, on=TODAY):
    return read_register((("table.csv", content),), Hints(), law, on, office=law.office, is_plain=True)


def enter(harness, office, holdings, particulars):
    """Enter the rights as a scenario and `node import` do: first at their office, then the designated parts."""
    for entry, _ in pack_entries(holdings, particulars, len(holdings)):
        harness.must(office, entry)
    for holding in holdings:
        for designated_office in holding.territory:
            ((entry, _),) = pack_entries([build_designated_part(holding)], {}, 1)
            harness.must(designated_office, entry)


def open_ledger(profiles, on):
    harness = RightsHarness(*profiles.values())
    harness.today = on
    return harness


def import_by_scenario(folder, tables, law):
    """Run a scenario that imports the tables. Return its extracts and the text of its warnings."""
    for office, content in tables.items():
        (folder / f"{office}.csv").write_bytes(content)
    holdings = ", ".join(f"{office}: {{files: {office}.csv, mapping: plain}}" for office in tables)
    path = folder / "import.ipchain.yaml"
    path.write_text(
        f"ipchain: 1\noffices: [{', '.join(tables)}]\nconsensus: raft\ncalendar: {TODAY}\nlaw: {law}\n"
        f"holdings: {{{holdings}}}\n"
    )
    loaded = ipchain.load(path)
    return RunFacts(run(loaded.value)).law.registers[1], "\n".join(map(str, loaded.warnings))


def import_by_node(folder, tables, law):
    """Enter what `node import` would submit. Return the extracts and the text of the command's warnings."""
    harness = open_ledger(load_profiles_under(law, tables), TODAY)
    with chdir(folder), redirect_stderr(StringIO()) as warnings:
        for office, content in tables.items():
            (folder / f"{office}.csv").write_bytes(content)
            enter(
                harness,
                office,
                *node_import._read_rights([f"{office}.csv"], "plain", "", office, law, [*tables], skips=False),
            )
    return list(harness.registers.build_extracts(tables, TODAY)), warnings.getvalue()


def compare_with_preview(office, records, extracts, warnings):
    """Yield each value of these records that the ledger lacks or changes, and that no warning names."""
    words = " ".join(warnings.replace("\\n", " ").split())
    for record in records:
        name = name_imported_right(office, record)
        parts = {extract.office: extract for extract in extracts if extract.right == name}
        extract = parts[office]
        stated = {
            "state": record.state,
            "words": record.words,
            "owners": sorted(owner.replace("\n", " ") for owner in record.owners),
            "classes": record.classes,
            "filed": record.filed,
            "published": record.published,
            "registered": record.registered,
            "end": record.expires,
            "pledges": Counter((pledge.pledgee, pledge.entered, pledge.classes) for pledge in record.pledges),
        }
        if record.state_since:
            stated["since"] = record.state_since
        entered = describe(extract, {})
        if extract.phase is Phase.ENDED:
            del stated["pledges"]  # an extract has only those in force
            entered["end"] = extract.last_day or extract.state_since
        yield from (f"{name}: {field}" for field, value in stated.items() if entered[field] != value)

        def is_named(value, name=name):
            return f"{name} ({' '.join(value.split())}" in words

        licences = [licence for licence, _ in extract.licences]
        for licence in record.licences:
            terms = (licence.licensee, licence.exclusive, licence.start, licence.end, licence.classes)
            territories = [
                set(it.named_territory)
                for it in licences
                if (it.licensee, it.exclusive, it.begins_on, it.last_day, it.goods) == terms
            ]
            if set(licence.territory or parts) not in territories and not is_named(f"{licence.licensee},"):
                yield f"{name}: licences"
        for field, filings, kept in (
            ("priority", record.priorities, extract.priority),
            ("basic mark", record.basic_marks, extract.basic_mark),
        ):
            for filing in filings:
                if not (kept and (kept.office, kept.number) == (filing.office, filing.number)) and not is_named(
                    filing.number
                ):
                    yield f"{name}: {field}"
        missing_offices = [code for code in record.territory if code not in parts]
        if missing_offices and not is_named(" ".join(missing_offices)):
            yield f"{name}: territory"


def describe(extract, names):
    """What a register says of a right, without what the manual lists as lost for every right."""
    is_mark = extract.kind == "trade-mark"
    grounds = {ground for ground, _ in extract.challenges}
    is_attacked = is_mark and extract.phase is Phase.PROTECTED and grounds & {"invalidity", "non-use"}
    return {
        "state": "challenged" if is_attacked else extract.state,
        "words": extract.words,
        "owners": sorted(name.replace("\n", " ") for name in extract.list_owner_names(names)),
        "classes": extract.classes * is_mark,
        "filed": extract.filed_on,
        "published": extract.published_on,
        "registered": extract.registered_on,
        "end": extract.last_day,
        "last term": extract.is_last_term and extract.phase is Phase.PROTECTED,
        "since": _find_exported_state_date(extract),
        "licences": Counter(
            (
                names.get(it.licensee, it.licensee),
                it.exclusive,
                it.begins_on,
                it.last_day,
                it.named_territory,
                it.goods * is_mark,
            )
            for it, ended_on in extract.licences
            if not ended_on
        ),
        "pledges": Counter(
            (names.get(it.holder, it.holder), it.entered_on, it.goods * is_mark)
            for it in extract.interests
            if it.sort == "pledge"
        ),
        "priority": extract.priority and (*_identify(extract.priority), extract.priority.filed_on),
        "basic mark": extract.basic_mark and _identify(extract.basic_mark),
    }


def _find_exported_state_date(extract):
    """A challenge to a mark dates its status. No ST.27 event is written for a patent's return to force."""
    if extract.state == "in-force":
        return extract.registered_on
    if extract.kind == "trade-mark" and extract.phase is Phase.PROTECTED:
        for ground in ("invalidity", "non-use", "opposition"):
            if days := [day for pending_ground, day in extract.challenges if pending_ground == ground]:
                return min(days)
    return extract.state_since


def _identify(filing):
    return filing.office, normalise_number_for_name(filing.number)


_EXCUSED = {
    "design-state": ("state",),
    "partial-priority": ("priority",),
    "invented-office": ("priority", "basic mark"),
    "characters": ("words", "owners", "licences"),
}


def _drop_foreign_licences(extract, found, names, notes):
    """Drop the licences that cover only other offices' parts, which become separate rights, if a note names them."""

    def is_named(licence):
        value = f"{found.right} ({names.get(licence.licensee, licence.licensee)}, "
        return extract.office not in licence.territory and any(value in note for note in notes)

    if found is None:
        return extract
    return replace(extract, licences=tuple(pair for pair in extract.licences if not is_named(pair[0])))


def compare_after_export(extracts, on, names, profiles, file_format):
    """Export the registers, import them on a new ledger, and yield each difference that the manual does not list.

    The format `plain` is the table that `import --write-table` makes of the export. The new ledger has the same facts
    of law under the newest edition.
    """
    profiles = {office: profile.under(NEWEST_EDITION) for office, profile in profiles.items()}
    notes = []
    laws = build_office_laws(profiles)
    harness = open_ledger(profiles, on)
    files = export_st96(extracts, on, names).files
    files = [file._replace(content=remove_refused_limits(file.content)) for file in files]
    registers = [tuple(file.name.removesuffix(".xml").split("-", 1)) for file in files]
    for office in dict(registers):
        # An office is given the whole folder, and skips the other offices' records. Invented ones share one code.
        is_invented = office.startswith("Q")
        folder = [(file.name, file.content) for file in files if file.name.startswith(office) or not is_invented]
        others = [code for code in laws if code != office]
        skipped = () if is_invented else (*others, "XX")
        reading = read_register(folder, Hints(), laws[office], on, office=office, shared_with=skipped)
        yield from map(str, reading.refused)
        if file_format == "plain":
            reading = read_table(format_plain_table(reading), laws[office], on)
        records = {name_imported_right(office, record): record for record in reading.imported}
        if records:
            notes += describe_omissions(office, records.values(), laws, others)
            holdings, particulars = convert_records(office, records, {}, str, laws, set(others))
            enter(harness, office, holdings, {details.right: details for details in particulars})

    imported = {(it.office, it.kind, it.number): it for it in harness.registers.build_extracts(profiles, on)}
    for register in registers:
        exported = [extract for extract in extracts if (extract.office, extract.kind) == register]
        for extract, number in zip(exported, assign_export_numbers(exported), strict=True):
            found = imported.pop((*register, number), None)
            after = describe(found, {}) if found else {}
            excused = {field for code in find_export_losses(extract, names) for field in _EXCUSED.get(code, ())}
            for field, value in describe(_drop_foreign_licences(extract, found, names, notes), names).items():
                if field not in excused and after.get(field) != value:
                    yield f"{extract.office} {extract.right}: {field} {value!r} came back as {after.get(field)!r}"
    yield from (f"{key}: was not exported" for key in imported)
