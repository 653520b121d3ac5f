"""Who can read a confidential text: planted leaks are caught, and near misses are not."""

import pytest

from ipchain.analysis.checkers.expectations.law_expectations import ConfidentialityChecker
from ipchain.foundation.trace import ContentsTried
from ipchain.scenario.sections.law_expectations import ReadBy
from tests.support.checkers.law_expectations import BROKEN, END, HOLDS, UNTESTED, expectation, judged
from tests.support.checkers.made_events import OFFICES
from tests.support.wording.sentences import wording


def tried(office, came_of_it="not-named", act="licence"):
    return (END, ContentsTried(office, "mark", act, "EM", ("EM",), "c0", came_of_it))


def found(records, readers=("EM",), **more):
    verdict = judged(ConfidentialityChecker(expectation("confidential", ReadBy("licence", readers))), records, **more)
    return verdict.finding, verdict.observed


AS_IT_SHOULD = (tried("AU"), tried("EM", "read"), tried("RU"))


def test_it_holds_where_only_the_named_ones_read():
    assert found(AS_IT_SHOULD) == (HOLDS, wording("observed.observed:confidential", readers="EM", others="AU, RU"))


@pytest.mark.parametrize(
    ("records", "said"),
    [
        ((tried("AU", "read"), tried("EM", "read"), tried("RU")), "AU can read it too"),
        ((tried("AU"), tried("EM"), tried("RU")), wording("observed.confidential.not-named", office="EM")),
        (
            (tried("AU"), tried("EM", "unreadable"), tried("RU")),
            wording("observed.confidential.unreadable", office="EM"),
        ),
        (
            (tried("AU"), tried("EM", "not-as-committed"), tried("RU")),
            wording("observed.confidential.not-as-committed", office="EM"),
        ),
        ((tried("AU"), tried("RU")), wording("observed.confidential.has-nothing", office="EM")),
    ],
)
def test_a_leak_and_a_text_that_does_not_arrive_are_caught(records, said):
    assert found(records) == (BROKEN, said)


def test_a_text_of_another_step_says_nothing_of_this_one():
    assert found((*AS_IT_SHOULD, tried("AU", "read", act="other")))[0] is HOLDS


def test_an_office_that_is_stopped_leaves_it_open_only_where_it_should_read():
    assert found(AS_IT_SHOULD[1:], up=("EM", "RU"))[0] is HOLDS
    assert found((tried("AU"), tried("RU")), up=("AU", "RU"))[0] is UNTESTED
    assert found((tried("AU", "read"), tried("RU")), up=("AU", "RU"))[0] is BROKEN


def test_it_is_not_tested_where_nobody_else_tried_or_the_run_was_cut_short():
    assert found([tried(office, "read") for office in OFFICES], OFFICES)[0] is UNTESTED
    assert found(AS_IT_SHOULD, why="interrupted")[0] is UNTESTED
