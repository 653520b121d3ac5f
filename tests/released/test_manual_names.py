"""The next release pins a new Python name only if the manual documents it."""

import pytest

from ipchain.api.table import Table
from ipchain.node import control_client
from tests.support.released.manual_names import describe_documented_types, find_documented_names, read_manual
from tests.support.released.public_names import describe_documented_surface

TABLE_ENTRY = ".. autoclass:: ipchain.api.table.Table\n"


def make_function(docstring):
    def planted(self):
        return self

    planted.__doc__ = docstring
    planted.__module__ = control_client.__name__
    return planted


def test_the_reference_and_the_imports_of_examples_document_a_name():
    manual = f"{TABLE_ENTRY}from ipchain import run as go, _hidden\nfrom ipchain.extend import (\n    Send,\n)\n"

    assert find_documented_names(manual) == ["ipchain.api.table:Table", "ipchain.extend:Send", "ipchain:run"]


@pytest.mark.parametrize(("docstring", "is_public"), [("Do it.", True), (None, False)])
def test_a_new_function_of_a_listed_module_needs_a_docstring(monkeypatch, docstring, is_public):
    monkeypatch.setattr(control_client, "planted", make_function(docstring), raising=False)

    names = find_documented_names(".. automodule:: ipchain.node.control_client")

    assert ("ipchain.node.control_client:planted" in names) == is_public


@pytest.mark.parametrize("wrap", [staticmethod, property])
@pytest.mark.parametrize(
    ("docstring", "page", "is_public"),
    [("Do it.", "", True), (None, "Use `table.planted`.", True), (None, "A planted bug.", False)],
)
def test_a_new_member_needs_a_docstring_or_a_page(monkeypatch, wrap, docstring, page, is_public):
    monkeypatch.setattr(Table, "planted", wrap(make_function(docstring)), raising=False)

    assert ("ipchain.api.table:Table.planted" in describe_documented_surface(TABLE_ENTRY + page)) == is_public


@pytest.mark.parametrize(("entry", "classes"), [("", []), (TABLE_ENTRY, ["ipchain.api.table:Table"])])
def test_a_returned_class_needs_an_entry_of_its_own(entry, classes):
    types = describe_documented_types(f"{entry}from ipchain import load_runs")

    assert types.pop("ipchain:load_runs")["return"].classes == classes
    assert list(types) == classes


@pytest.mark.slow
def test_the_names_of_the_real_manual_can_be_pinned():
    names = describe_documented_surface(read_manual())

    assert {"ipchain:run", "ipchain:Result.metrics", "ipchain.rights.actions:License.territory"} <= names.keys()
    assert "ipchain.analysis.checkers.verdict:Finding.NOT_TESTED" in names
    assert "ipchain.rights.records.licences:Licence" not in names
