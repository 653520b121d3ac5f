"""Offices with made-up laws, and drawn stories on their boundary days."""

from datetime import date, timedelta

from msgspec.structs import replace

from ipchain.foundation.encoding import encode
from ipchain.rights.actions import Decide, Extend, HandOver, Oppose, Received, Renew, Surrender, encode_action
from ipchain.rights.office_law.legal_profile import DatedBy, Kind, MadridRules, OppositionMode, Term, TermStart
from tests.support.rights.rights_harness import RightsHarness, fact, filing, licence, profile, sale

TUESDAY = date(2026, 1, 13)
PRE, POST, NONE = OppositionMode.PRE, OppositionMode.POST, OppositionMode.NONE


def office(code, mode=NONE, *, closed=(), dated_by=None, refuses_in=12, facts=None, from_grant=False, **law):
    """Marks last ten years, designs five at a time, and inventions twenty."""
    marks = profile(code, mode, **law)
    protection = dict(marks.protection)
    if from_grant:
        protection[Kind.TRADE_MARK] = replace(protection[Kind.TRADE_MARK], term_from=fact(TermStart.REGISTRATION))
    others = {Kind.DESIGN: profile(code, term=Term(years=5), most=Term(years=15 if code == "DE" else 25))}
    others |= dict.fromkeys((Kind.PATENT, Kind.UTILITY_MODEL), profile(code, term=Term(years=20), renewable=False))
    protection |= {kind: other.protection[kind] for kind, other in others.items()}
    stated = {"calendar.weekend": frozenset({5, 6}), **(facts or {})}
    return replace(
        marks,
        protection=protection,
        madrid=MadridRules(refusal_months=fact(refuses_in)),
        facts={path: fact(value) for path, value in stated.items()},
        closed=frozenset(closed),
        dated_by=dated_by or DatedBy(),
    )


def consortium(*, wipo=False, dated_by=None):
    mark = "registers.trade-mark.protection"
    offices = [
        office("EM", PRE, facts={f"{mark}.renewal_opens": Term(months=6), "pct.national_phase": Term(months=31)}),
        office("DE", POST),
        office("US", PRE, refuses_in=18, from_grant=True, earlier_marks=True),
        office("CN", facts={f"{mark}.ends": "day-before", "hague.member": False}, closed=[date(2026, 7, 13)]),
        *([office("IB", facts={f"{mark}.renewal_opens": Term(months=6)})] if wipo else []),
    ]
    harness = RightsHarness(*(replace(one, dated_by=dated_by or DatedBy()) for one in offices))
    harness.today = TUESDAY
    return harness


def received(harness, at, action, day):
    """An entry of today that states an earlier day of receipt."""
    verb, payload = encode_action(action)
    stated = encode(Received(verb, payload, day.toordinal()))
    return harness.raw(at, verb, stated, legal_date=harness.today.toordinal())


def transformation(right="national", of="mark", **other):
    return replace(filing(right, words=other.pop("words", of.upper()), **other), transforms=of)


def drawn_entry(harness, draw):
    """Move the calendar, often to a day near the end of some period, and make an entry that may be some days old."""
    registers, offices = harness.registers, tuple(harness.profiles)
    names = [name for name in registers.list_right_ids() if "/" not in name]
    right = registers.right(draw.choose(names[-3:])) if names else None
    if right is not None and draw.happens(1, 3):
        parts = (*right.list_parts_on(harness.today), *right.tacit)
        ends = [day for part in parts for day in (part.opposable_until, part.expires_on, part.grace_until) if day]
        ends += [right.filed_on + timedelta(days) for days in (182, 365, 913, 1826)]
        ends += [harness.today + timedelta(days) for days in (1, 90)]
        near = sorted(day for day in ends if day > harness.today)[: 1 + draw.below(4)]
        harness.today = max(harness.today, draw.choose(near) + timedelta(draw.below(7) - 3))
    at, action = _drawn_act(harness, draw, right, offices)
    earlier = harness.today - timedelta(draw.choose((1, 2, 5, 14, 15)))
    if draw.happens(1, 10):
        return received(harness, at, action, earlier)
    return harness.entry(at, action, on=earlier if draw.happens(1, 5) else None)


def _drawn_act(harness, draw, right, offices):
    name, at = f"right-{len(harness.registers.list_right_ids())}", draw.choose(offices)
    if right is None or draw.happens(1, 8):
        kind = draw.choose(("trade-mark", "trade-mark", "trade-mark", "patent", "design"))
        claimed = right.id if right is not None and draw.happens(1, 2) else ""
        return at, filing(name, kind=kind, priority=claimed, words="")
    owner, home = right.title.list_owners()[0][0], draw.choose((right.origin, right.origin, at))
    waiting = [asked.office for asked in right.pending_designations]
    if waiting and draw.happens(1, 3):
        at = draw.choose(waiting)
        return at, harness.registers.build_required_answer(at, right.id)
    route = draw.choose(("", "", "", "direct", "madrid", "pct", "hague"))
    return draw.choose(
        (
            *[(right.origin, Extend(right.id, draw.sample(offices, 1 + draw.below(2)), route))] * 3,
            *[(home, Renew(right.id))] * 2,
            (offices[-1], Renew(right.id)),
            (home, Oppose(right.id, "umbra", "")),
            (home, Decide(right.id, draw.happens(1, 2), "")),
            (at, Surrender(right.id, draw.choose(("", "nobody")))),
            (at, licence(owner, "vesta", (at,), right=right.id)),
            (at, sale(owner, draw.choose(("aurora", "borealis")), right=right.id)),
            (at, HandOver(right.id, "batch", draw.choose(("carrier", "shop")), "")),
            (at, transformation(name, right.id, owner=owner, words="")),
        )
    )
