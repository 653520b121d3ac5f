"""A party without a home: its acts are accepted, and the answer says where its entitlement is not known."""

import json

import pytest

import ipchain as api
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import load
from tests.support.cli.commands import ipchain
from tests.support.wording.sentences import pattern

NOTE = pattern("answer.entitlement-unknown")
SALE = """\
ipchain: 1
title: A right is extended, then sold
duration: 20 s
offices: [EM, JP, GB]
parties:
  alice: {{name: Alice{alice}}}
  bob: {{name: Bob{bob}}}
steps:
  - {{id: filing, at: 2 s, register: {{right: lamp, kind: {kind}, at_office: EM, owner: alice}}}}
  - {{id: extension, at: 6 s, extend: {{right: lamp, at_office: EM, to: [JP]{route}}}}}
  - {{id: sale, at: 12 s, assign: {{right: lamp, at_office: EM, from: alice, to: bob}}}}
"""


def write_sale(folder, *, alice=", home: EM", bob="", kind="trade-mark", route=""):
    file = folder / "sale.ipchain.yaml"
    file.write_text(SALE.format(alice=alice, bob=bob, kind=kind, route=route), encoding="utf-8")
    return file


def find_notes(result):
    return [remark.en for remark in result.answer.remarks if NOTE.search(remark.en)]


def test_a_missing_home_stays_missing_in_the_resolved_scenario(tmp_path):
    copy = tmp_path / "copy.ipchain.yaml"
    copy.write_text(dump_resolved_yaml(load(write_sale(tmp_path))), encoding="utf-8")
    assert [party.home for party in load(copy).parties] == ["EM", None]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "named"),
    [
        ({}, "Bob"),
        ({"kind": "design"}, "Bob"),
        ({"alice": ""}, "Alice and Bob"),
        ({"alice": "", "bob": ", home: JP"}, "Alice"),
        ({"alice": "", "route": ", route: direct"}, None),
        ({"bob": ", home: JP"}, None),
        ({"bob": ", home: AR"}, None),
    ],
)
def test_only_holders_of_a_designation_without_a_home_are_named(tmp_path, changes, named):
    notes = find_notes(api.run(write_sale(tmp_path, **changes)))
    assert len(notes) == (1 if named else 0)
    assert all(pattern("answer.entitlement-unknown", parties=named).match(note) for note in notes)


@pytest.mark.slow
def test_the_sale_is_accepted_and_every_report_has_the_note(tmp_path):
    output = ipchain("run", write_sale(tmp_path).name, cwd=tmp_path)
    folder = tmp_path / "runs/sale-1"
    assert output.code == 0, output
    assert json.loads((folder / "summary.json").read_bytes())["steps"][-1]["outcome"] == "committed"
    for report in (output.out, (folder / "summary.md").read_text(), (folder / "report.html").read_text()):
        assert NOTE.search(" ".join(report.split()))
    assert "same trace hash" in ipchain("run", "runs/sale-1", cwd=tmp_path).out
