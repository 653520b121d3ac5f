"""A case for each refusal that concerns a period."""

from datetime import date

from ipchain.rights.actions import Decide, Extend, HandOver, Oppose, Renew
from tests.support.rights.periods_harness import TUESDAY, consortium, received, transformation
from tests.support.rights.rights_harness import filing, refusal

OPPOSITION = Oppose("mark", "umbra", "")
RENEWAL = Renew("mark")


def filed(at="EM", *, on=TUESDAY, to=(), kind="trade-mark", **settings):
    harness = consortium(**settings)
    harness.today = on
    harness.file(at, kind=kind)
    if to:
        harness.extend_to(*to, origin=at)
    return harness


def reason(harness, day, at, action):
    harness.today = date.fromisoformat(day)
    return harness.do(at, action).reason


def later(**other):
    return filing("later", priority="mark", **{"words": "MARK"} | other)


def fallen(day="2027-01-13", **settings):
    harness = filed(to=("US", "DE"), **settings)
    harness.must("EM", OPPOSITION)
    assert reason(harness, day, "EM", Decide("mark", True, "")) == ""
    return harness


def silent():
    harness = filed()
    harness.must("EM", Extend("mark", ("US",)))
    return harness


def with_goods():
    harness = filed()
    harness.must("EM", HandOver("mark", "batch", "carrier", ""))
    return harness


def chain():
    harness = filed()
    harness.must("DE", filing("second", priority="mark", words="MARK"))
    return harness


def stated(day, **settings):
    harness = filed("DE", **settings)
    harness.today = date(2026, 4, 20)
    return harness.submit(received(harness, "DE", OPPOSITION, date.fromisoformat(day)))[0].reason


REASONS = [
    ("receipt-too-old", lambda: stated("2026-04-05")),
    ("priority-other-subject", lambda: filed().do("DE", later(words="OTHER")).reason),
    ("priority-other-subject", lambda: filed().do("DE", later(classes=(1,))).reason),
    ("priority-not-first", lambda: chain().do("CN", filing("third", priority="second", words="MARK")).reason),
    ("basis-unknown", lambda: filed().refused("US", transformation(of="none"))),
    ("route-not-offered", lambda: filed().refused("EM", Extend("mark", ("US",), "pct"))),
    ("route-not-offered", lambda: filed(kind="design").refused("EM", Extend("mark", ("CN",), "hague"))),
    ("route-closed", lambda: reason(fallen(), "2027-04-14", "US", transformation())),
    ("nothing-to-transform", lambda: filed(to=("US",)).refused("US", transformation())),
    ("nothing-to-transform", lambda: fallen().refused("CN", transformation())),
    ("other-mark", lambda: fallen().refused("US", transformation(words="OTHER"))),
    ("refusal-too-late", lambda: reason(silent(), "2027-07-14", "US", refusal())),
    ("renewed-centrally", lambda: reason(filed(to=("DE",)), "2035-12-03", "DE", RENEWAL)),
    ("not-holder", lambda: with_goods().refused("EM", HandOver("mark", "batch", "shop", "aurora"))),
]
