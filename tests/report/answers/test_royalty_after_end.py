"""What was charged after a right's end is not known if the end is not, or the law on such royalties."""

import csv

import pytest

import ipchain
from tests.support.cli.commands import ipchain as run_command
from tests.support.wording.sentences import pattern, wording

pytestmark = pytest.mark.slow

STORY = """\
ipchain: 1
title: A licensed mark is surrendered
offices: [GB, EM, JP]
parties: [Ann, Bob]
steps:
  - {{at: 2027-01-05, register: {{right: nova, kind: trade-mark, at_office: GB, owner: Ann}}}}
  - {{at: 2027-01-05, register: {{right: orbit, kind: trade-mark, at_office: EM, owner: Ann}}}}
  - at: 2028-01-05
    license: {{right: nova, at_office: GB, from: Ann, to: Bob, territory: [GB],
              royalty: {{amount: 1000 EUR, every: 1 year, after_end: 5 years}}}}
  - at: 2028-01-05
    license: {{right: orbit, at_office: EM, from: Ann, to: Bob, territory: [EM],
              royalty: {{amount: 1000 EUR, every: 1 year}}}}
  - {{at: 2030-01-05, surrender: {{right: nova, at_office: GB{consent}}}}}
  - {{at: 2033-01-05, query: {{right: nova, at_office: GB}}}}
expect: [{{id: charged, limit: {{metric: charged_after_end, exactly: 3}}}}]
"""
CONSENT = ", consent: [Bob]"
ALLOWED = "assume: {GB: {registers.trade-mark.royalties.after_end: yes}}\n"
TWO_LEDGERS = "ledgers: {first: {offices: [GB], consensus: hub}, second: {offices: [EM, JP], consensus: hub}}\n"


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("consent", "settings", "instalments"),
    [(CONSENT, ALLOWED, 3), ("", ALLOWED, None), (CONSENT, "", None), ("", ALLOWED + TWO_LEDGERS, None)],
    ids=["known", "status-not-known", "law-not-known", "one-of-two-ledgers"],
)
def test_the_metric_and_the_table_of_duties_count_only_what_is_known(tmp_path, consent, settings, instalments):
    result = ipchain.run(ipchain.load_text(STORY.format(consent=consent) + settings))
    answer = result.ask("metric", "charged_after_end")
    (check,) = (check for check in result.verdicts if check.id == "charged")
    run_command("export", str(result.save(tmp_path)), "--out", "tables", cwd=tmp_path)
    rows = csv.DictReader((tmp_path / "tables/duties.csv").read_text(encoding="utf-8-sig").splitlines())

    assert answer.value == (instalments or "unknown")
    assert check.finding.value == ("HOLDS" if instalments else "NOT TESTED")
    assert {row["right"]: row["after_end"] for row in rows} == {"nova": "3000" if instalments else "", "orbit": "0"}
    if instalments is None:
        assert pattern("ask.royalty-in-doubt").search(str(answer))
        assert check.observed == wording("observed.limit.no-known-royalty")
