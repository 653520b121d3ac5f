"""What clients are told fits one order of events: the histories of rights, from synthetic events."""

from msgspec.structs import replace

from ipchain.analysis.checkers.ledger.one_order import LinearizabilityGuarantee
from ipchain.foundation.trace import Requested, RightRead
from tests.support.checkers.made_events import AURORA, BOREALIS, executed, filing, sale, tally_of, watch

FILED = executed(filing(), AURORA, height=1, reference="file")
SOLD = executed(sale(), BOREALIS, height=2, number=2, reference="sell")


def asked(request, right="mark", office="EM"):
    return Requested(request, True, office, "query", right, 0)


def read(request, entry, right="mark", office="AU"):
    return RightRead(request, office, right, entry)


def test_answers_that_keep_up_with_the_ledger_are_in_order():
    tally = tally_of(
        LinearizabilityGuarantee(["mark"]), asked("file"), FILED, asked("look"), read("look", FILED.entry),
        asked("sell"), SOLD, asked("again"), read("again", SOLD.entry),
    )  # fmt: skip
    assert tally.first_violation is None
    assert tally.evaluation_count == 2


def test_an_old_answer_is_flagged_at_its_moment_and_its_office():
    tally = tally_of(
        LinearizabilityGuarantee(["mark"]),
        asked("file"),
        FILED,
        asked("sell"),
        SOLD,
        asked("look"),
        read("look", FILED.entry),
    )
    assert tally.first_violation.at == 6
    assert tally.first_violation.offices == ("AU",)
    assert "mark" in tally.first_violation.observed


def test_an_old_answer_is_in_order_while_the_sale_is_under_way():
    """Near miss: the question was put before the sale was confirmed to anybody."""
    tally = tally_of(
        LinearizabilityGuarantee(["mark"]),
        asked("file"),
        FILED,
        asked("sell"),
        asked("look"),
        SOLD,
        read("look", FILED.entry),
    )
    assert tally.first_violation is None


def test_two_offices_may_not_take_an_answer_back():
    """The sale is under way all the time; but one office has shown it when the other denies it."""
    elsewhere = replace(SOLD, office="RU")
    tally = tally_of(
        LinearizabilityGuarantee(["mark"]), asked("file"), FILED, asked("sell"), elsewhere,
        asked("first"), read("first", SOLD.entry), asked("second"), read("second", FILED.entry, office="RU"),
    )  # fmt: skip
    assert tally.first_violation.offices == ("RU",)


def test_a_right_that_was_registered_is_not_unknown_afterwards():
    refused = replace(SOLD, outcome="refused", reason="unknown-right", owners=())
    events = (asked("file"), FILED, asked("sell"), refused, asked("look"), read("look", FILED.entry))
    assert tally_of(LinearizabilityGuarantee(["mark"]), *events).first_violation is not None
    assert tally_of(LinearizabilityGuarantee(["mark"]), *events[2:4], *events[:2], *events[4:]).first_violation is None


def test_a_part_that_was_split_off_begins_with_the_sale():
    part = executed(sale(part_of=(29,)), AURORA, height=2, number=2, reference="sell")
    tally = tally_of(
        LinearizabilityGuarantee(["mark/2"]), asked("file"), FILED, asked("sell"), part,
        asked("look", "mark/2"), read("look", part.entry, "mark/2"),
    )  # fmt: skip
    assert (tally.first_violation, tally.evaluation_count) == (None, 1)


def test_without_a_question_nothing_is_tested():
    tally = tally_of(LinearizabilityGuarantee(["mark"]), asked("file"), FILED)
    assert tally.evaluation_count == 0
    assert tally.untested_reason


def test_judging_twice_counts_once():
    guarantee = LinearizabilityGuarantee(["mark"])
    for _ in range(2):
        watch(guarantee, enumerate((asked("file"), FILED, asked("look"), read("look", FILED.entry))))
        guarantee.close(9)
        guarantee.close(9)
    assert guarantee.tally.evaluation_count == 2, "two answers, however often they are judged"
