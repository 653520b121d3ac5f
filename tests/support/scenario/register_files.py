"""Invented registers for tests, and a short way to read them."""

import io
import json
import zipfile
from datetime import date
from xml.sax.saxutils import escape

from ipchain.register_files.reading import read_register
from ipchain.register_files.records import Hints, UnreadableRegister
from ipchain.register_files.tables import KIND_REMEDY
from ipchain.rights.office_law.law import build_office_law
from ipchain.scenario.data.offices import load_profile

TODAY = date(2026, 12, 1)
HEADER = "Number,Mark,Status,Filed,Expires,Owner,Classes"


def read(files, office="", **hints):
    """Read one text, or several by name. Unless `kind` is passed, answer "trade marks" if the import asks for it."""
    if "kind" not in hints:
        try:
            return read(files, office, kind="", **hints)
        except UnreadableRegister as error:
            if KIND_REMEDY not in " ".join((error.remedy, *error.further_lines)):
                raise
        hints["kind"] = "trade-mark"

    named = files if isinstance(files, dict) else {"marks.csv": files}
    raw = tuple((name, text if isinstance(text, bytes) else text.encode()) for name, text in named.items())
    return read_register(
        raw, Hints(**hints), build_office_law(load_profile(office or "DE").legal), TODAY, office=office
    )


def table(*rows):
    """A table with a row for each dictionary of changes to a sound record."""
    lines = [HEADER]
    for at, changes in enumerate(rows):
        sound = ("AURORA", "Registered", "2016-03-24", "2036-03-24", "Aurora Ltd", "30")
        cells = dict(zip(HEADER.lower().split(","), (str(100 + at), *sound), strict=True)) | changes
        lines.append(",".join('"' + cell.replace('"', '""') + '"' for cell in cells.values()))
    return "\n".join(lines) + "\n"


def zipped(files, method=zipfile.ZIP_DEFLATED):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", method) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return packed.getvalue()


def workbook_with_sheets(sheets, hidden=()):
    parts = {}
    entries = links = ""
    for index, (title, rows) in enumerate(sheets.items()):
        entries += f'<sheet name="{title}" state="{"hidden" if title in hidden else "visible"}" r:id="s{index}"/>'
        links += f'<Relationship Id="s{index}" Target="{index}.xml"/>'
        lines = ("".join(f'<c t="inlineStr"><is><t>{escape(cell)}</t></is></c>' for cell in row) for row in rows)
        body = "".join(f"<row>{line}</row>" for line in lines)
        parts[f"xl/{index}.xml"] = f"<worksheet><sheetData>{body}</sheetData></worksheet>"
    parts["xl/workbook.xml"] = f"<workbook><sheets>{entries}</sheets></workbook>"
    parts["xl/_rels/workbook.xml.rels"] = f"<Relationships>{links}</Relationships>"
    return zipped(parts)


def xml(name, item):
    if isinstance(item, list):
        return "".join(xml(name, one) for one in item)
    if not isinstance(item, dict):
        return f"<{name}>{item}</{name}>"
    attributes = "".join(f' {key[1:]}="{value}"' for key, value in item.items() if key[0] == "@")
    return f"<{name}{attributes}>{''.join(xml(*one) for one in item.items() if one[0][0] != '@')}</{name}>"


def written(form, records, wrapping=("all", "entry")):
    if form == "table":
        rows = ([";".join(cell) if isinstance(cell, list) else cell for cell in one.values()] for one in records)
        return "\n".join(map(",".join, [records[0], *rows]))
    if form == "lines":
        return "\n".join(map(json.dumps, records))
    for name in reversed(wrapping):
        records = {name: records}
    return xml("export", records) if form == "xml" else json.dumps(records)


def owned_by(form, *cells):
    quoted = [f'"{cell}"' if form == "table" else cell for cell in cells]
    records = [{"ApplicationNumber": f"70{at}", "Status": "filed", "Applicant": one} for at, one in enumerate(quoted)]
    text = written(form, records)
    return text.replace(" & ", " &amp; ") if form == "xml" else text
