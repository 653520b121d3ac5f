"""After a fork, nothing on which the copies differ is reported from only one of them."""

from functools import cache

import pytest

import ipchain
from tests.support.wording.sentences import pattern

pytestmark = pytest.mark.slow

STORY = """\
ipchain: 1
title: Dealings at QO during a fork
duration: 25 s
parties: [Ann, Bob, Carl]
steps:
  - {at: 0 s, register: {right: split, kind: trade-mark, at_office: QO, owner: Ann, classes: [9, 25]}}
  - {at: 0 s, register: {right: licensed, kind: trade-mark, at_office: QO, owner: Ann}}
  - {at: 0 s, register: {right: pledged, kind: trade-mark, at_office: QO, owner: Ann}}
  - {at: 0 s, register: {right: given-up, kind: trade-mark, at_office: QO, owner: Ann}}
  - {at: 0 s, register: {right: sold, kind: trade-mark, at_office: QO, owner: Ann}}
  - {at: 0 s, register: {right: untouched, kind: trade-mark, at_office: QO, owner: Ann}}
  - {at: 6 s, assign: {right: split, at_office: QO, from: Ann, to: Bob, part_of: [9]}}
  - {at: 6 s, license: {right: licensed, at_office: QO, from: Ann, to: Carl, territory: [QO]}}
  - {at: 6 s, pledge: {right: pledged, at_office: QO, from: Ann, to: Carl}}
  - {at: 6 s, surrender: {right: given-up, at_office: QO, by: Ann}}
  - {at: 6 s, assign: {right: sold, at_office: QO, from: Ann, to: Bob}}
  - {at: 6 s, register: {right: late, kind: trade-mark, at_office: QO, owner: Ann}}
  - {id: late-sale, at: 10 s, assign: {right: late, at_office: QO, from: Ann, to: Bob}}
  - {id: at-qo, at: 20 s, query: {right: sold, at_office: QO}}
  - {id: at-qp, at: 20 s, query: {right: sold, at_office: QP}}
"""
ONE_LEDGER = """\
offices: 4
consensus: pbft
faults: [{at: 4 s, for: 12 s, byzantine: {offices: [QM, QN], behaviour: split-brain}}]
"""
TWO_LEDGERS = """\
offices: 7
ledgers:
  first: {offices: [QM, QN, QO, QP], consensus: pbft}
  second: {offices: [QQ, QR, QS], consensus: raft}
links: [{between: [first, second]}]
faults: [{at: 4 s, for: 12 s, byzantine: {offices: [QM, QN], behaviour: split-brain}}]
"""


def write_story(filings_at_qp, network=ONE_LEDGER):
    filing = "  - {{at: 6 s, register: {{right: other-{}, kind: trade-mark, at_office: QP, owner: Carl}}}}\n"
    return STORY + "".join(map(filing.format, range(filings_at_qp))) + network


SCENARIOS = {
    "QO has the longer copy": write_story(1),
    "QP has the longer copy": write_story(10),
    "separate registers": write_story(10) + "registers: separate\n",
    "two ledgers": write_story(10, TWO_LEDGERS),
}


@cache
def run_once(name):
    return ipchain.run(ipchain.load(SCENARIOS[name]))


@pytest.fixture(params=SCENARIOS)
def result(request):
    return run_once(request.param)


def test_an_office_answers_a_query_from_its_own_copy(result):
    assert result.ask("outcome", "at-qo").value["owners"] == {"Bob": "1/1"}
    assert result.ask("outcome", "at-qp").value["owners"] == {"Ann": "1/1"}


@pytest.mark.parametrize("question", [("licensees", "licensed"), ("status", "given-up"), ("settles", "given-up")])
def test_what_the_copies_differ_on_is_not_known(result, question):
    answer = result.ask(*question)
    assert answer.value == "unknown"
    assert pattern("ask.copies-differ-on").search(str(answer))


@pytest.mark.sampled_in_ci(3)
def test_what_the_copies_agree_on_is_answered(result):
    assert result.ask("status", "licensed").value["QO"]["is"] == "not-yet"
    assert result.ask("licensees", "untouched").value == {"untouched": []}
    assert result.right("untouched").statuses == {"QO": "published"}


@pytest.mark.parametrize(
    ("right", "copies"),
    [
        ("sold", ("Ann at Office QP", "Bob at Office QO")),
        ("split", ("Office QP shows Ann", "Office QO shows Bob (class 9) and Ann (class 25)")),
    ],
)
def test_the_owner_in_each_copy_is_named(result, right, copies):
    for text in (str(result.ask("owner", right)), repr(result.right(right))):
        assert all(copy in text for copy in copies), text


def test_python_names_the_buyer_of_a_class_in_one_copy(result):
    assert result.right("split").owners_by_office == {"QO": "Bob (class 9); Ann (class 25)", "QP": "Ann"}
    assert "Bob (class 9) and Ann (class 25) at QO" in result.right("split").owners


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("filings_at_qp", [1, 10])
def test_an_earlier_day_of_the_fork_has_the_same_owners_as_its_end(filings_at_qp):
    story = write_story(filings_at_qp, "  - {at: 22 s, jump: 1 year}\n" + ONE_LEDGER)
    result = ipchain.run(ipchain.load(story))

    for right in ("sold", "split"):
        answer = result.ask("owner", right, as_of="2026-06-01")
        assert answer.value[right]["in_law"] == {"QO": "contested"}
        assert "Bob" in str(answer)
    portfolio = result.ask("portfolio", "Ann", as_of="2026-06-01").value
    assert portfolio["owned"] == ["untouched"]
    assert {"given-up", "split", "sold"} <= set(portfolio["contested"])


def test_an_entry_that_the_other_copy_never_gets_is_not_certain_before_that_copy_grows():
    text = """\
ipchain: 1
title: The second branch begins a year after the sale
duration: 25 s
parties: [Ann, Bob]
steps:
  - {at: 0 s, register: {right: nova, kind: trade-mark, at_office: QO, owner: Ann}}
  - {id: sale, at: 5 s, assign: {right: nova, at_office: QO, from: Ann, to: Bob}}
  - {at: 5500 ms, jump: 1 year}
  - {at: 6 s, register: {right: other, kind: trade-mark, at_office: QP, owner: Ann}}
"""
    result = ipchain.run(ipchain.load(text + ONE_LEDGER))

    assert result.ask("owner", "nova").value["nova"]["in_law"] == {"QO": "contested"}
    assert result.ask("owner", "nova", as_of="2026-06-01").value == "unknown"
    assert result.ask("legal_effect", "sale", as_of="2026-06-01").value == "unknown"
    assert result.ask("portfolio", "Ann", as_of="2026-06-01").value["contested"] == ["nova"]


def test_an_owner_is_not_said_to_be_free_of_a_pledge_that_one_copy_has(result):
    assert pattern("ask.copies-differ-on").search(str(result.ask("owner", "pledged")))


def test_a_portfolio_has_no_right_on_which_the_copies_differ(result):
    portfolio = result.ask("portfolio", "Ann").value
    assert portfolio["owned"] == ["untouched"]
    assert {"given-up", "split", "sold"} <= set(portfolio["contested"])


def test_python_gives_no_status_or_licensee_from_one_copy(result):
    assert result.right("given-up").statuses == {"QO": "unknown"}
    assert result.right("licensed").licensees == ("Carl at QO",)


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("filings_at_qp", [1, 3])
def test_a_sale_in_a_second_register_of_one_copy_is_contested(filings_at_qp):
    text = """\
ipchain: 1
title: A sale in one of two separate registers
duration: 25 s
registers: separate
parties: [Ann, Bob]
steps:
  - register: {right: nova, kind: trade-mark, at_office: QP, owner: Ann}
  - extend: {right: nova, at_office: QP, to: [QO], route: direct}
  - {at: 10 s, assign: {right: nova, at_office: QO, from: Ann, to: Bob}}
"""
    filings = "".join(
        f"  - {{at: 10 s, register: {{right: other-{n}, kind: trade-mark, at_office: QP, owner: Ann}}}}\n"
        for n in range(filings_at_qp)
    )
    result = ipchain.run(ipchain.load(text + filings + ONE_LEDGER.replace("4 s", "8 s")))
    assert result.ask("owner", "nova").value["nova"]["in_law"]["QO"] == "contested"
    assert "Office QO shows Bob (at Office QO) and Ann (at Office QP)" in str(result.ask("owner", "nova"))
    assert result.right("nova").owners_by_office == {"QO": "Bob (QO); Ann (QP)", "QP": "Ann"}
    assert result.ask("portfolio", "Bob").value["contested"] == ["nova"]


def test_a_right_that_one_copy_lacks_has_no_certain_owner(result):
    assert result.ask("owner", "other-0").value == "unknown"


def test_a_right_that_has_ended_has_no_certain_last_owner_if_the_copies_differ(result):
    assert result.ask("owner", "sold", as_of="2040-01-01").value == "unknown"


@pytest.mark.parametrize("right", ["sold", "other-0", "pledged"])
def test_the_name_of_a_holder_says_that_the_copies_differ(result, right):
    assert "differ" in str(result.ask("holder_name", right))


@pytest.mark.parametrize("filings_at_qp", [1, 3])
def test_a_royalty_on_a_right_that_one_copy_has_ended_is_not_known(filings_at_qp):
    text = """\
ipchain: 1
title: A surrender in one copy
duration: 25 s
parties: [Ann, Bob]
steps:
  - {at: 0 s, register: {right: nova, kind: patent, at_office: QO, owner: Ann}}
  - at: 2 s
    license: {right: nova, at_office: QO, from: Ann, to: Bob, territory: [QO],
              royalty: {amount: 1000 EUR, every: 1 month, after_end: 5 years}}
  - {at: 6 s, surrender: {right: nova, at_office: QO, by: Ann, consent: [Bob]}}
"""
    filings = "".join(
        f"  - {{at: 6 s, register: {{right: other-{n}, kind: trade-mark, at_office: QP, owner: Ann}}}}\n"
        for n in range(filings_at_qp)
    )
    result = ipchain.run(ipchain.load(text + filings + "  - {at: 22 s, jump: 1 year}\n" + ONE_LEDGER))

    assert result.ask("owed", "Bob").value == "unknown"
    assert result.ask("owed", "Bob", as_of="2026-06-01").value == "unknown"
    assert result.ask("metric", "charged_after_end").value == "unknown"
