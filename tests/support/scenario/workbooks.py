"""Build small Excel workbooks."""

from tests.support.scenario.register_files import zipped

STRINGS = "<sst><si><t>Number</t></si><si><r><t>Own</t></r><r><t>er</t></r><rPh><t>x</t></rPh></si></sst>"
STYLES = '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="14"/></cellXfs></styleSheet>'


def workbook(
    sheet,
    *,
    book="",
    merged=(),
    target="worksheets/a.xml",
    strings=STRINGS,
    strings_at="sharedStrings.xml",
    styles=STYLES,
    settings="",
):
    sheets = '<sheet name="A" r:id="a"/><sheet name="Old" state="hidden" r:id="b"/>'
    links = f'<Relationship Id="a" Target="{target}"/><Relationship Type="x/sharedStrings" Target="{strings_at}"/>'
    merges = "<mergeCells>" + "".join(f'<mergeCell ref="{one}"/>' for one in merged) + "</mergeCells>"
    return zipped({
        "xl/workbook.xml": f"<workbook>{book}<sheets>{sheets}</sheets></workbook>",
        "xl/_rels/workbook.xml.rels": f"<Relationships>{links}</Relationships>",
        f"xl/{strings_at}": strings,
        "xl/styles.xml": styles,
        "xl/worksheets/a.xml": f"<worksheet><sheetData>{sheet}</sheetData>{merges}{settings}</worksheet>",
    })  # fmt: skip
