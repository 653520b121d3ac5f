"""A database with a standby: tried after the central database, and before any ledger."""

import pytest

import ipchain
from ipchain.foundation.names import SECOND
from ipchain.tools.advice.needs import model
from ipchain.tools.advice.needs.model import Trial
from ipchain.tools.advice.needs.trials import build_trial_keys
from ipchain.tools.advice.report import wording
from tests.campaigns.drawn_needs import advise, against_arithmetic, against_replays, parse_file

FOUR = {"EM": 3_000_000, "IT": 900_000, "PL": 800_000, "MT": 0}
"""So many filings make the busy trials short."""


@pytest.mark.parametrize(
    ("keys", "host", "validators"),
    [({}, "EM", ["EM", "IT", "PL"]), ({"central": "MT"}, "MT", ["EM", "IT", "MT"])],
)
def test_the_host_and_the_two_largest_others_keep_the_database(keys, host, validators):
    consensus = build_trial_keys(parse_file({"filings": FOUR} | keys), Trial("standby", "", "idle"))["consensus"]

    assert (consensus["protocol"], consensus["first_leader"], consensus["validators"]) == ("raft", host, validators)


def test_two_offices_are_too_few_for_a_standby_and_an_arbiter():
    def list_names(*offices):
        return [candidate.name for candidate in parse_file({"filings": dict.fromkeys(offices, 1)}).candidates]

    assert list_names("EM", "IT", "PL")[:3] == ["hub", "standby", "raft"]
    assert "standby" not in list_names("EM", "IT")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("ledgers", "choice_with_liar"), [((), ""), pytest.param(("pbft",), "pbft", marks=pytest.mark.broad)]
)
def test_four_offices_with_one_down_are_offered_the_standby_and_told_whom_they_trust(
    ledgers, choice_with_liar, monkeypatch
):
    monkeypatch.setattr(model, "MODELS_BY_PREFERENCE", ("hub", "standby", *ledgers))
    file = {"filings": FOUR, "needs": {"down": 1}}
    advice = advise(file)
    down, *_ = advice.register.chosen_row.results

    assert advice.register.choice == "standby"
    assert 60 * SECOND < down.value < 240 * SECOND
    assert wording.describe_recommendation(advice).arguments["keep"].key == "keep-standby"
    assert {"trust", "failover"} <= {fact.key for _, fact in wording.list_key_facts(advice)}
    assert "unknown-standby" not in [caveat.key for caveat in wording.list_caveats(advice)]
    assert ("dishonest", 1, choice_with_liar) in [
        (change.need, change.value, change.choice) for change in advice.register.changes
    ]
    assert [*against_arithmetic(file, advice), *against_replays(advice)] == []
    assert ipchain.run(ipchain.load_text(advice.replays["choice.yaml"])).ok
