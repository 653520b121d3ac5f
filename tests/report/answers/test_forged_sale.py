"""What a decision on the title leaves of the dealings before it."""

from collections import Counter

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.report.answers.members import describe_key_theft
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.answers.drawn_stories import played
from tests.support.answers.legal_properties import falsehoods_in
from tests.support.wording.sentences import pattern

pytestmark = pytest.mark.slow

KEYS = {"yes": "in", "no": "not_in", "unknown": "unknown_in"}


def act(name, verb, **details):
    return {"id": name, verb: {"right": "nova", "at_office": "EM", **details}}


def sale(name, seller, buyer, **more):
    return act(name, "assign", **{"from": seller, "to": buyer}, **more)


def licence(name, licensor, licensee, **more):
    return act(name, "license", **{"from": licensor, "to": licensee, "territory": ["EM"]}, **more)


def claim(by, upheld="yes", **more):
    decision = {"id": "decision", "decide": {"challenge": "claim", "at_office": "EM", "upheld": upheld}}
    return {"jump": "1 month"}, act("claim", "challenge", by=by, ground="title", **more), decision


FORGED = sale("forged", "ann", "bob") | {"signed_by": "thief"}


def effects(*steps, **wanted):
    """Plays Ann's mark and these steps. The checks and the answer must both give each step its wanted effect."""
    filing = act("filing", "register", kind="trade-mark", owner="ann", words="NOVA", nice_classes=[9, 25])
    result = played(
        {
            "ipchain": 1,
            "title": "x",
            "offices": ["EM", "DE", "FR"],
            "parties": {name: {"name": name.title(), "home": "DE"} for name in ("ann", "bob", "cem", "dan", "eve")},
            "faults": [{"at": "1 s", "key": {"office": "EM", "event": "stolen"}}],
            "steps": [filing, {"at": "10 s", "jump": "1 year"}, *steps],
            "expect": [{"legal_effect": {"of": step, KEYS[has]: ["EM"]}} for step, has in wanted.items()],
        }
    )
    run = RunFacts(result)
    assert {step: run.law.effects[step][0].has_effect for step in wanted} == wanted
    assert [one.finding for one in result.verdicts[: len(wanted)]] == [Finding.HOLDS] * len(wanted)
    assert list(falsehoods_in(result, Counter())) == []
    return run


def test_it_stays_contested_if_the_challenge_fails():
    run = effects(FORGED, *claim("ann", "no"), forged="unknown")
    assert pattern("answer.thief-stands", count=1).search(describe_key_theft(run).extra_clause)


def test_the_sale_by_which_the_winner_came_to_own_the_right_stands():
    steps = sale("bought", "ann", "eve"), sale("forged", "eve", "bob") | {"signed_by": "thief"}
    effects(*steps, *claim("eve"), bought="yes", forged="no")


def test_the_true_buyer_can_win_too():
    steps = licence("own", "ann", "eve"), FORGED, sale("true", "ann", "cem")
    effects(*steps, *claim("cem"), own="yes", forged="no")


def test_a_winner_who_never_was_on_record_overturns_everything():
    effects(licence("own", "ann", "eve"), sale("sold", "ann", "bob"), *claim("cem"), own="no", sold="no")


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("registers", "forged_for", "contested"),
    [
        ("cross-checked", ["GB"], {"in-gb"}),
        ("separate", ["GB"], {"in-gb"}),
        ("separate", ["GB", "EM"], {"in-gb", "in-de"}),  # Germany is in the EU
    ],
)
def test_with_separate_registers_a_forged_sale_casts_doubt_only_on_its_territory(registers, forged_for, contested):
    result = played(
        {
            "ipchain": 1,
            "title": "x",
            "consensus": "hub",
            "registers": registers,
            "offices": ["GB", "EM", "DE", "CH"],
            "parties": ["ann", "bob", "cem"],
            "faults": [{"at": "1 s", "key": {"office": "GB", "event": "stolen"}}],
            "steps": [
                act("filing", "register", at_office="GB", kind="trade-mark", owner="ann"),
                act("abroad", "extend", at_office="GB", to=["EM", "DE", "CH"], route="direct"),
                {"at": "10 s", "jump": "1 year"},
                sale("forged", "ann", "bob", at_office="GB", territory=forged_for) | {"signed_by": "thief"},
                act("in-gb", "license", at_office="GB", territory=["GB"], **{"from": "bob", "to": "cem"}),
                sale("in-de", "ann", "cem", at_office="DE", territory=["DE"]),
                sale("in-ch", "ann", "cem", at_office="CH", territory=["CH"]),
            ],
            "expect": [{"legal_effect": {"of": "in-de", "unknown_in" if "in-de" in contested else "in": ["DE"]}}],
        }
    )

    assert RunFacts(result).law.step_flaws.keys() == {"forged", *contested}
    assert result.verdicts[0].finding is Finding.HOLDS


def test_a_forged_sale_of_some_goods_falls_with_their_title():
    some = sale("forged", "ann", "bob", part_of=[25]) | {"signed_by": "thief"}
    effects(some, *claim("ann", right="nova/2"), forged="no")
