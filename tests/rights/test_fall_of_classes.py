"""A class cannot fall with its basic mark after the international registration has ended.

Source: Madrid Protocol Art. 9quinquies. Transformation needs a cancellation at the request of the office of origin, and
is open for three months from it.
"""

import pytest

from tests.support.rights.office_stories import holds
from tests.support.rights.rights_stories import act, decided, filed, named

pytestmark = pytest.mark.slow

LOSS = act("surrender", "part_of: [9]")
RENUNCIATION = act("surrender", office="IB")
TEN_DAYS_EARLIER = "received_on: 2028-01-03, "


@pytest.mark.parametrize(
    ("steps", "refusal"),
    [
        ((LOSS, TEN_DAYS_EARLIER + act("surrender"), "jump: 75 days"), ""),
        ((LOSS, TEN_DAYS_EARLIER + act("surrender"), "jump: 87 days"), " => route-closed"),
        ((LOSS, "jump: 1 day", RENUNCIATION), ""),
        ((RENUNCIATION, "jump: 1 day", LOSS), " => nothing-to-transform"),
        ((LOSS, TEN_DAYS_EARLIER + RENUNCIATION), " => nothing-to-transform"),
    ],
)
def test_a_transformation_goes_by_the_first_end_of_its_class(steps, refusal):
    start = [filed("DE"), act("extend", "to: [IB, CH], route: madrid"), "jump: 2 years"]
    application = filed("CH", "n", classes="[9]").removesuffix("}") + ", transforms: m}" + refusal
    holds("DE, IB, CH", [*start, *steps, application], "always: register-rules", "always: due-dates")


@pytest.mark.parametrize("sale", [(), (act("assign", "from: a, to: k, territory: [CH]", "IB"),)])
def test_a_central_attack_spares_a_class_that_the_basic_mark_lost_after_five_years(sale):
    right = "m/2" if sale else "m"
    steps = [
        filed("DE"),
        act("extend", "to: [IB, CH], route: madrid"),
        "jump: 4 years",
        *sale,
        named("c", act("challenge", "by: b, ground: invalidity, part_of: [25]")),
        "jump: 2 years",
        LOSS,
        decided("c"),
        act("use", "part_of: [9]", "CH", right),
        act("use", "part_of: [25]", "CH", right) + " => goods-outside-right",
        filed("CH", "n", "k" if sale else "a", "[25]").removesuffix("}") + f", transforms: {right}}}",
    ]
    holds("DE, IB, CH", steps, "always: register-rules", "always: due-dates")


@pytest.mark.parametrize(("classes", "refusal"), [("[9]", ""), ("[25]", " => route-closed")])
def test_a_backdated_surrender_of_the_last_class_leaves_a_later_loss_its_day(classes, refusal):
    steps = [
        filed("DE"),
        act("extend", "to: [IB, CH], route: madrid"),
        "jump: 2 years",
        LOSS,
        TEN_DAYS_EARLIER + act("surrender", "part_of: [25]"),
        "jump: 87 days",
        filed("CH", "n", classes=classes).removesuffix("}") + ", transforms: m}" + refusal,
    ]
    holds("DE, IB, CH", steps, "always: register-rules", "always: due-dates")
