"""The outside witness: its guarantee, its metric, the question `noticed`, and certificates after a rewrite."""

import json
from fractions import Fraction
from functools import cache

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.analysis.metrics.witness import LedgerHistory
from ipchain.errors import UsageError
from ipchain.foundation.names import SECOND
from ipchain.node.keys.consortium import build_consortium
from ipchain.report.answers.compose import build_draft
from ipchain.report.answers.replies import reply_to
from ipchain.report.answers.statements import state_counterfactual
from ipchain.scenario.loader import parse
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.witness import Witness
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

MODELS = ("hub", "raft", "authority", "pbft", "tendermint", "hotstuff")
LONE_SERVER = {"protocol": "hub", "alone": "yes", "first_leader": "EM"}
FILING = {
    "id": "filing",
    "at": "5 s",
    "register": {"right": "m", "kind": "trade-mark", "at_office": "EM", "owner": "a"},
}
SALE = {"id": "sale", "at": "20 s", "assign": {"right": "m", "at_office": "EM", "from": "a", "to": "b"}}
RECEIPT = {"id": "receipt", "certify": {"right": "m", "at_office": "EM"}}
SECOND_SALE = {"id": "again", "at": "70 s", "assign": {"right": "m", "at_office": "EM", "from": "a", "to": "c"}}


def shown(name, at):
    return {"id": name, "at": at, "verify": {"certificate_of": "receipt", "at_office": "JP"}}


def disk(office, what="rolled-back", **more):
    return {"at": "15 s", "until": "40 s", "disk": {"office": office, "what": what}, **more}


def read(**keys):
    story = {
        "ipchain": 1,
        "title": "A sale",
        "duration": "100 s",
        "offices": ["EM", "JP", "US", "AU"],
        "parties": {name: {"name": name.upper(), "home": "EM"} for name in "abc"},
        "witness": {"reads": "EM", "every": "30 s"},
        "steps": [FILING, SALE],
    }
    return parse(json.dumps({key: one for key, one in (story | keys).items() if one is not None}, indent=1), "story")


def played(**keys):
    scenario, problems = read(**keys)
    assert scenario, problems
    return RunFacts(run(scenario))


def verdict(facts):
    return next(one for one in facts.result.verdicts if one.id == "witness-agrees")


def noticed(facts, step="sale"):
    return reply_to(facts, Question("noticed", of=step)).value


def waits(facts):
    return next(one for one in facts.result.measurements if one.name == "time_to_witnessed")


@cache
def rewritten(model):
    steps = [FILING, SALE, RECEIPT, shown("early", "65 s"), SECOND_SALE, shown("late", "90 s")]
    # A message that is still under way would give the earlier copy away.
    return played(consensus=model, steps=steps, faults=[{"at": "40 s", "for": "2 s", "crash": "all"}, disk("all")])


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", MODELS)
def test_a_joint_rewrite_is_noticed_at_the_next_look(model):
    facts = rewritten(model)

    assert (verdict(facts).finding, verdict(facts).first_bad_at) == (Finding.DOES_NOT_HOLD, 60 * SECOND)
    assert [noticed(facts, step) for step in ("filing", "sale", "again")] == ["stands", "witness", "stands"]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("model", MODELS)
def test_the_chance_of_noticing_is_the_age_over_the_time_between_looks(model):
    """The run is shifted against the looks, in 200 phases."""
    facts, phases = rewritten(model), 200
    records = facts.trace.only(*LedgerHistory.watches)
    entry = facts.requests.by_id["sale"].entry.entry
    age = facts.history.rolled_back_entries[entry] - facts.requests.by_id["sale"].decided_us
    assert 17 * SECOND < age < 20 * SECOND
    for every in (15 * SECOND, 30 * SECOND, 60 * SECOND, 300 * SECOND):
        alarms = 0
        for phase in range(phases):
            history = LedgerHistory(Witness(("EM",), every))
            for now, event in records:
                history.observe(now + phase * every // phases, event)
            alarms += history.block_by_entry[entry] in history.alarm_by_block
        assert alarms / phases == pytest.approx(min(1, age / every), abs=0.02)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", MODELS)
def test_crashes_lag_and_restored_disks_raise_no_alarm(model):
    faults = [
        disk("JP"),
        {"at": "4 s", "until": "30 s", "partition": [["AU"], ["EM", "JP", "US"]]},
        {"at": "50 s", "for": "5 s", "crash": "all"},
        disk("EM", at="58 s", until="80 s"),
    ]
    steps = [FILING, SALE, SECOND_SALE]
    facts = played(consensus=model, witness={"every": "10 ms"}, steps=steps, faults=faults)

    assert (verdict(facts).finding, noticed(facts)) == (Finding.HOLDS, "stands")


@pytest.mark.slow
def test_an_entry_taken_back_between_two_looks_is_noticed_only_by_its_certificate():
    keys = {"witness": {"every": "6 h"}, "faults": [disk("all")]}
    silent, held = played(**keys), played(steps=[FILING, SALE, RECEIPT, shown("late", "90 s")], **keys)

    assert (verdict(silent).finding, noticed(silent), noticed(held)) == (Finding.HOLDS, "no", "certificate")


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["hub", "raft", "pbft"])
def test_a_stopped_office_that_keeps_the_block_does_not_hide_the_rewrite_of_the_others(model):
    stops = [{"at": "31 s", "crash": "AU"}, {"at": "39 s", "for": "2 s", "crash": ["EM", "JP", "US"]}]
    facts = played(consensus=model, faults=[*stops, disk(["EM", "JP", "US"])])

    assert (verdict(facts).finding, noticed(facts)) == (Finding.DOES_NOT_HOLD, "witness")


def test_a_story_can_switch_its_witness_off():
    scenario, _ = read(expect=[{"violates": "witness-agrees"}], switched_off=["witness"])

    assert scenario.witness is None


def test_a_look_after_the_end_notices_a_rewrite_of_a_lone_database():
    facts = played(consensus=LONE_SERVER, duration="55 s", faults=[disk("EM")])

    assert (verdict(facts).finding, noticed(facts)) == (Finding.DOES_NOT_HOLD, "witness")
    assert [miss.at for miss in facts.history.ledger_history.alarm_by_block.values()] == [60 * SECOND]


@pytest.mark.sampled(4)
@pytest.mark.parametrize("model", MODELS)
def test_a_true_certificate_is_evidence_and_the_law_follows_the_rewritten_ledger(model):
    facts = rewritten(model)
    lines = build_draft(facts).step_outcomes

    assert [lines[step][0].key for step in ("early", "late")] == ["line-evidence"] * 2
    assert (facts.requests.get_step_outcome("late"), facts.requests.step_results["late"].reason) == (
        "invalid",
        "differs-from-own-ledger",
    )
    assert reply_to(facts, Question("outcome", step="sale")).value == "lost"
    assert [party for party, *_ in facts.law.state.rights["m"].title.list_owners()] == ["c"]
    assert "B" in lines["receipt"][0]


def test_the_wait_runs_from_final_to_the_next_look_and_its_settling():
    facts = played(witness={"reads": "EM", "every": "6 h", "settles_after": "1 h"})
    finals = [at for at, block in facts.history.ledger_history.blocks.values() if block.entries]

    assert waits(facts).samples == 2
    assert (waits(facts).stats["max"], waits(facts).stats["min"]) == tuple(
        Fraction(7 * 3600 * SECOND - at) for at in finals
    )
    assert verdict(facts).finding is Finding.HOLDS


def test_the_witness_waits_for_an_office_that_is_down():
    facts = played(faults=[{"at": "25 s", "until": "70 s", "crash": "EM"}])

    assert set(facts.history.ledger_history.witnessed_at.values()) == {90 * SECOND}


def test_it_is_not_known_for_ballots_which_are_no_single_entry():
    motion = {"id": "motion", "at": "5 s", "propose": {"at_office": "EM", "decision": "suspend-office", "office": "AU"}}
    ballots = {"id": "ballots", "vote": {"proposal": "motion", "ballots": {"EM": "yes", "JP": "no"}}}
    facts = played(steps=[motion, ballots], duration="20 s")

    assert [noticed(facts, step) for step in ("motion", "ballots")] == ["stands", "unknown"]


@pytest.mark.slow
def test_it_leaves_the_trace_as_it_is():
    assert played().result.digest == played(witness=None).result.digest


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("reads", "value"), [("EM", "witness"), ("all", "witness"), ("US", "no")])
def test_of_several_ledgers_it_watches_those_of_its_offices(reads, value):
    facts = played(
        ledgers={"west": {"offices": ["EM", "JP"]}, "east": {"offices": ["US", "AU"]}},
        witness={"reads": reads, "every": "30 s"},
        faults=[disk("all", ledger="west")],
    )

    assert noticed(facts) == value
    assert (verdict(facts).finding is Finding.DOES_NOT_HOLD) == (value == "witness")


@pytest.mark.parametrize(
    ("keys", "code"),
    [
        ({"witness": {"reads": "KR", "every": "1 h"}}, "E401"),
        ({"witness": {"reads": ["EM", "Atlantis"], "every": "1 h"}}, "E401"),
        ({"witness": {"reads": "JP", "every": "1 h"}, "consensus": LONE_SERVER}, "E401"),
        ({"witness": {"every": "0 s"}}, "E302"),
        ({"witness": {"reads": "EM"}}, "E203"),
        ({"witness": None, "expect": [{"violates": "witness-agrees"}]}, "E209"),
        ({"witness": None, "expect": [{"limit": {"metric": "time_to_witnessed", "at_most": "1 h"}}]}, "E209"),
        ({"witness": None, "ask": {"always": "witness-agrees"}}, "E209"),
        ({"witness": None, "ask": {"metric": "time_to_witnessed"}}, "E209"),
        ({"steps": [FILING, RECEIPT], "ask": {"noticed": "receipt"}}, "E209"),
    ],
)
def test_a_mistake_has_a_place_and_a_remedy(keys, code):
    (problem,) = (one for one in read(**keys)[1] if one.severity == "error")

    assert problem.code == code
    assert problem.spot.line > 1
    assert problem.note or problem.advice


def test_real_offices_refuse_it():
    with pytest.raises(UsageError, match="witness"):
        build_consortium("network", read()[0], {})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("faults", "key"),
    [
        ([], "noticed-stands"),
        ([disk("JP")], "noticed-stands"),
        ([{"at": "30 s", "crash": "AU"}, disk("EM"), disk("JP"), disk("US")], "noticed-stands-in-part"),
    ],
    ids=["untouched", "fetched again", "left in one copy"],
)
def test_an_answer_speaks_of_single_offices_only_if_one_has_lost_the_entry(faults, key):
    reply = reply_to(played(faults=faults, witness=None), Question("noticed", of="sale"))

    assert (reply.value, reply.answer.key) == ("stands", key)
    assert state_counterfactual(reply).key == f"would-{key}"
