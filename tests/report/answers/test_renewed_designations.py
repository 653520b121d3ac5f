"""An assignment stays listed at an office whose part has ended, until a new designation replaces that part."""

import pytest

from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

SCENARIO = """\
ipchain: 1
title: A mark is surrendered and filed again
offices: [DE, GB, JP]
consensus: {model: hub}
duration: 20 s
parties: [Ann, Bob]
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: Ann}
  - extend: {right: nova, at_office: DE, to: [GB], route: direct}
  - jump: 1 year
  - {id: sale, assign: {right: nova, at_office: GB, from: Ann, to: Bob}}
  - jump: 1 month
  - surrender: {right: nova, at_office: GB}
  - {at: 15 s, extend: {right: nova, at_office: DE, to: [GB], route: direct}}
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    ("faults", "reasons_in_the_uk"),
    [("[{at: 14 s, crash: GB}]", ["ended-with-right"]), ("[]", [])],
    ids=["unanswered", "answered"],
)
def test_a_new_designation_hides_the_old_assignment_only_once_it_is_answered(faults, reasons_in_the_uk, tmp_path):
    file = tmp_path / "again.ipchain.yaml"
    file.write_text(f"{SCENARIO}faults: {faults}\n", encoding="utf-8")
    effects = RunFacts(run(file)).law.effects["sale"]

    assert [effect.reason for effect in effects if effect.office == "GB"] == reasons_in_the_uk
