"""CSV keeps its released encoding, has a form for Excel, and quotes whatever a spreadsheet may split."""

import codecs

import pytest

from ipchain.api.table import Table
from ipchain.errors import UsageError
from ipchain.report import tables
from ipchain.report.export import build_table_export

ROWS = (("Müller 商事",), ("Cy;=2+2",), ("a\t=1",), (None,))
OWNERS = tables.Table("owners", "owner", (tables.Column("name", "text", ""),), ROWS)
CSV = 'name\r\nMüller 商事\r\n"Cy;=2+2"\r\n"a\t=1"\r\n""\r\n'.encode()


def test_only_the_export_for_excel_has_a_byte_order_mark(tmp_path):
    for table_format in ("csv", "excel"):
        build_table_export([OWNERS], table_format).write(tmp_path, force=False)

    assert (tmp_path / "owners.csv").read_bytes() == CSV
    assert (tmp_path / "owners.excel.csv").read_bytes() == codecs.BOM_UTF8 + CSV


def test_a_table_in_python_has_both_forms(tmp_path):
    assert Table(OWNERS).to_csv(tmp_path / "a.csv").read_bytes() == CSV
    assert Table(OWNERS).to_csv(tmp_path / "a.csv", excel=True).read_bytes() == codecs.BOM_UTF8 + CSV


def test_an_equal_export_is_kept_but_an_edited_one_is_in_the_way(tmp_path):
    file = tmp_path / "owners.csv"
    file.write_bytes(CSV)
    build_table_export([OWNERS], "csv").write(tmp_path, force=False)
    assert file.read_bytes() == CSV

    file.write_bytes(CSV.replace(b"Cy", b"Di"))
    with pytest.raises(UsageError, match="already exists"):
        build_table_export([OWNERS], "csv").write(tmp_path, force=False)
