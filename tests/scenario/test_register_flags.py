"""What a file says of a status, a kind, an owner or a term is read, or asked for. No flag overrules it."""

import json

import pytest
from register_files import read, xml


def mark(number, **more):
    return {"number": number, "owner": "Aurora AG", "filed": "2020-01-02", **more}


def states(text, office="", **hints):
    reading = read(text, office, **hints)
    assert reading.refused == ()
    return [one.state for one in reading.taken]


# ---- headings -----------------------------------------------------------------------------------


@pytest.mark.parametrize(
    "parts",
    [
        {"section": [{"@type": "Withdrawn", "mark": [mark(7), mark(8)]}, {"@type": "Other", "mark": mark(9)}]},
        {"part": [{"heading": "Withdrawn applications", "mark": [mark(7), mark(8)]}, {"mark": mark(9)}]},
        {"withdrawnMarks": {"mark": [mark(7), mark(8)]}, "registered": {"mark": mark(9)}},
    ],
    ids=["attribute", "element", "name"],
)
def test_the_part_of_a_gazette_gives_its_records_their_status(parts):
    text = xml("gazette", parts)
    assert states(text, status="registered") == ["withdrawn", "withdrawn", "registered"]
    assert states(text, status="registered", old_reading=True) == ["registered"] * 3


def test_a_status_in_the_record_counts_before_its_heading():
    assert states(xml("withdrawn", {"mark": [mark(7, status="Filed"), mark(8, status="Filed")]})) == ["filed"] * 2


def test_headings_need_no_flag():
    text = json.dumps({"pending": [mark(7)], "expired": [mark(8)]})
    assert states(text, records="pending | expired") == ["filed", "expired"]


@pytest.mark.parametrize(
    ("text", "records"),
    [
        (json.dumps({"patents": [mark(7)], "utilityModels": [mark(8)]}), "patents | utilityModels"),
        (json.dumps({"patents": [mark(7)], "utility_models": [mark(8)]}), "./*"),
        (json.dumps({"patents": {"7": mark(7)}, "utilityModels": {"8": mark(8)}}), "patents/* | utilityModels/*"),
        (xml("all", {"patents": {"right": mark(7)}, "utilityModels": {"right": mark(8)}}), "right"),
        (xml("all", {"patents": {"patent": mark(7)}, "utilityModels": {"patent": mark(8)}}), ""),
    ],
)
def test_each_list_has_the_kind_of_its_name(text, records):
    taken = read(text, records=records, kind="patent", status="filed").taken
    assert [one.kind for one in taken] == ["patent", "utility-model"]
