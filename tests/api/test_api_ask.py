"""`Result.ask`: any question to a finished run."""

from datetime import date

import pytest

import ipchain
from ipchain.errors import UsageError
from tests.support.api.shared_runs import played
from tests.support.wording.sentences import pattern, wording

pytestmark = pytest.mark.slow


def test_an_answer_has_its_value_grounds_steps_and_causes():
    told = played("double-sale").ask("owner", "drill", but_for="first-sale.received_on")

    assert pattern("ask.owner", right=wording("answer.right-of-kind", kind="patent", name="drill")).match(str(told))
    assert told.value["drill"]["record"] == {"umbra": "1/1"}
    assert told.because
    assert told.steps
    assert [(one.change, one.finding) for one in told.but_for] == [("first-sale.received_on", "decides")]
    assert told.text("zh") != str(told)


def test_a_day_is_a_date_or_its_text():
    r = played("cable-cut")

    told = r.ask("status", "aurora-mark", at_office="EM", as_of=date(2046, 3, 1))

    assert told.value["EM"]["is"] == "no"
    assert told == r.ask("status", right="aurora-mark", at_office="EM", as_of="2046-03-01")


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("name", ["double-sale", "cross-office-transfer", "who-may-join", "two-registers"])
def test_every_listed_call_asks_its_question(name):
    r = played(name)

    offers = r.ask()

    assert offers.questions[0].question == r.answer.questions[0].question
    for one in offers:
        assert f"{one.question.en}\n  {one.how}" in repr(offers)
        assert eval(one.how, {"r": r}).question == one.question


def test_a_kind_alone_lists_its_questions():
    assert [one.how for one in played("cable-cut").ask("status")] == ["r.ask('status', 'aurora-mark')"]


@pytest.mark.parametrize(
    ("words", "slots", "said"),
    [
        (("ownr", "aurora-mark"), {}, "did you mean 'owner'"),
        (("owner", "aurora-mar"), {}, "did you mean 'aurora-mark'"),
        (("owner", "aurora-mark"), {"office": "EM"}, "at_office"),
        (("owner", "aurora-mark"), {"as_of": "soon"}, "soon"),
        (("owner", "aurora-mark"), {"but_for": 3}, "'3'"),
        (("owner",), {"why": True}, "needs the key 'right'"),
        ((), {"why": True}, "write one of owner"),
    ],
)
def test_a_wrong_question_is_a_usage_error(words, slots, said):
    with pytest.raises(UsageError, match=said):
        played("cable-cut").ask(*words, **slots)


def test_one_of_several_ledgers_is_not_asked_alone():
    part = next(iter(played("two-registers").parts.values()))

    with pytest.raises(UsageError, match="ask the whole run"):
        part.ask()
    with pytest.raises(UsageError, match="compare the whole runs"):
        ipchain.what_changed(part, part)
