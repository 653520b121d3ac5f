"""Each event keeps the JSON keys that the last release wrote, also those that it wrote at their default value."""

import json
from pathlib import Path

import pytest
from msgspec import defstruct

from ipchain.cli.app import main
from ipchain.foundation.trace import DecisionEnacted, Event
from ipchain.report.run_folder import EVENTS, read_run
from tests.support.released import event_keys
from tests.support.released.releases import RELEASED, unpack

FIELDS = ("office", "height", "motion", "kind", "concerns")
OBSTACLE = ("obstacle", str, "")
OMITTED = ("omitted", tuple, ())


def find_lost_keys():
    keys_by_tag = event_keys.describe_event_keys()
    lost_keys = set()
    for tag, released_keys in event_keys.read_event_keys():
        keys = keys_by_tag.get(tag, ())
        lost_keys.update(f"{tag}.{key}" for key in released_keys if {key, key.removesuffix("?")}.isdisjoint(keys))
    return lost_keys


def test_no_event_has_lost_a_key():
    assert find_lost_keys() == set()


@pytest.mark.parametrize(
    ("fields", "options", "lost_keys"),
    [
        ([*FIELDS[1:], OBSTACLE, OMITTED], {}, {"DecisionEnacted.office"}),
        ([*FIELDS, OBSTACLE], {}, {"DecisionEnacted.omitted"}),
        (
            [*FIELDS, OBSTACLE, OMITTED],
            {"omit_defaults": True},
            {"DecisionEnacted.obstacle", "DecisionEnacted.omitted"},
        ),
        ([*FIELDS, OBSTACLE, OMITTED], {"rename": {"kind": "sort"}}, {"DecisionEnacted.kind"}),
        ([*FIELDS, OBSTACLE, OMITTED, ("new", int, 0)], {}, set()),
    ],
    ids=["removed", "last-removed", "default-omitted", "renamed", "added"],
)
def test_a_planted_loss_is_caught_and_an_addition_is_none(monkeypatch, fields, options, lost_keys):
    planted = defstruct("DecisionEnacted", fields, bases=(Event,), tag=True, **options)
    monkeypatch.setattr(
        event_keys, "KINDS", [planted if kind is DecisionEnacted else kind for kind in event_keys.KINDS]
    )

    assert find_lost_keys() == lost_keys


def test_a_key_that_was_omitted_at_its_default_may_be_written_but_not_lost(monkeypatch):
    monkeypatch.setattr(event_keys, "read_event_keys", lambda: [("DecisionEnacted", ["office?", "gone?"])])

    assert find_lost_keys() == {"DecisionEnacted.gone?"}


def read_stored_decisions(folder):
    lines = map(json.loads, (folder / EVENTS).read_bytes().splitlines())
    return [line for line in lines if line["event"] == "DecisionEnacted"]


@pytest.mark.slow
def test_a_decision_that_0_7_0_stored_without_obstacle_opens_and_is_written_with_it(tmp_path, monkeypatch):
    unpack(RELEASED / "3f454b2e/samples.tar.xz", tmp_path)
    monkeypatch.chdir(tmp_path)
    stored, repeated = Path("decisions/decision-1"), Path("again/latest")
    assert ["obstacle" in line for line in read_stored_decisions(stored)] == [False] * 3

    assert main(["report", str(stored), "--output", "page.html"]) == 0
    assert main(["run", str(stored), "--runs", "again"]) == 0

    assert [event.obstacle for _, event in read_run(stored).timed_events if type(event) is DecisionEnacted] == [""] * 3
    assert [line["obstacle"] for line in read_stored_decisions(repeated)] == [""] * 3
    checks = json.loads((repeated / "summary.json").read_bytes())["checks"]
    evidence = [item["event"] for check in checks for item in check["evidence"]]
    assert {event["obstacle"] for event in evidence if event["event"] == "DecisionEnacted"} == {""}
