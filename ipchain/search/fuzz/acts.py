"""The life of one right in a random schedule: every kind of act, with the calendar moved to the ends of its periods.

Each step waits for the one before, so it is executed on the day it was drawn for, whatever the faults. An act that
depends on a period is asked on the period's last day, on the day after, or on both. Many acts are unlawful on purpose.
The guarantee `due-dates` judges the answers.
"""

from dataclasses import replace
from datetime import date, timedelta
from fractions import Fraction
from typing import Final

from ipchain.names import OfficeId, PartyId, RightId
from ipchain.random_streams import RandomStream
from ipchain.rights.calendar import LONGEST_TERM, add_term
from ipchain.rights.clauses import EDITION_2026
from ipchain.rights.law import office_law
from ipchain.rights.legal_profile import Kind, Term, TermStart
from ipchain.rights.periods import to_claim_priority
from ipchain.scenario.data.offices import Party
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import (
    Assign,
    Certify,
    Decide,
    Extend,
    Jump,
    License,
    Register,
    RotateKey,
    Simple,
    Step,
    StepAction,
    Verb,
    Verify,
)

RIGHT: Final = RightId("dated")
_OWNER, _BUYER, _LICENSEE, _RIVAL = _PARTIES = tuple(map(PartyId, ("holder", "buyer", "licensee", "rival")))
_GOODS: Final = (9, 25, 42)
_DAY: Final = timedelta(days=1)

_STARTS: Final = (date(2026, 1, 1), date(2026, 8, 31), date(2027, 11, 30), date(2028, 2, 29), date(2027, 12, 31))
"""Periods from these days end in shorter months, leap years or the next year."""

_LICENCE_TERMS: Final = (Term(days=1), Term(months=1), Term(months=18), Term(years=4))

_MOST_ENTRIES: Final = 20

_MAX_DAYS_IN_FILE: Final = 10_000
"""The longest term in days that a scenario file can state."""


def with_acts(scenario: Scenario, chance: RandomStream, home: OfficeId) -> Scenario:
    """Add a right at `home`, and about twenty acts on it."""
    history = _History(scenario, chance, home)
    start = history.today
    history.draw()
    parties = tuple(Party(party, party.capitalize(), home) for party in _PARTIES)
    steps = (*scenario.steps, *history.steps)
    return replace(scenario, calendar=start, parties=(*scenario.parties, *parties), steps=steps)


class _History:
    """The steps so far, and the periods that are still running if every lawful act was taken."""

    def __init__(self, scenario: Scenario, chance: RandomStream, home: OfficeId) -> None:
        self._chance = chance
        self._home = home
        self._abroad = chance.choose([office.code for office in scenario.offices if office.code != home])
        self._office_law = office_law(next(office.legal for office in scenario.offices if office.code == home))
        kinds = self._office_law.kinds
        self._law = kinds[chance.choose([Kind.TRADE_MARK, *(kind for kind in Kind if kind in kinds)])]
        self._goods = _GOODS if self._law.kind is Kind.TRADE_MARK else ()
        self._ends: list[tuple[date, str]] = []
        """The first day after each period, and the period's name."""
        self._entries = 0
        # The numbered draws have these acts under 2026-12, and keep their schedules.
        self._max_days = LONGEST_TERM.days if scenario.law == EDITION_2026 else _MAX_DAYS_IN_FILE
        self.today = self._expires = chance.choose(_STARTS)
        self.steps: list[Step] = []

    def draw(self) -> None:
        """File the right, then go from the end of one period to that of the next."""
        chance, law = self._chance, self._law
        self._add("register", Register(RIGHT, law.kind, self._home, _OWNER, nice_classes=self._goods))
        if law.cycle.opened.value == "examination" and chance.happens(3, 4):
            self._add("decide", Decide(RIGHT, self._home, upheld=False))
        if (claim := to_claim_priority(law.kind, self.today, law.kind, self._office_law)) and claim.last_day:
            self._ends.append((claim.last_day + _DAY, "priority"))
        if law.window is not None:
            self._ends.append((add_term(self.today, law.window), "opposition"))
            if law.term_from is TermStart.REGISTRATION and law.cycle.opened.value == "published":
                self._expires = self._ends[-1][0]
        self._add_term()
        if chance.happens(1, 2):
            self._add("extend", Extend(RIGHT, self._home, (self._abroad,)))
        else:
            self._abroad = self._home
        while self._ends and self._entries < _MOST_ENTRIES:
            for _ in range(chance.below(3)):
                self._any_act()
            self._ends.sort()
            end, period = self._ends.pop(0)
            for day in chance.choose(((end - _DAY,), (end,), (end,), (end - _DAY, end), ())):
                while day > self.today:
                    days = min((day - self.today).days, self._max_days)
                    self._add("jump", Jump(Term(days=days)))
                    self.today += days * _DAY
                self._ask(period)
        self._any_act()

    def _add_term(self) -> None:
        self._expires = add_term(self._expires, self._law.term)
        self._ends = [end for end in self._ends if end[1] != "grace"]
        self._ends.append((self._expires, "term"))
        if self._law.grace is not None:
            self._ends.append((add_term(self._expires, self._law.grace), "grace"))

    def _ask(self, period: str) -> None:
        """An act whose answer depends on this period."""
        chance, home = self._chance, self._home
        if period == "priority":
            name = RightId(f"later-{len(self.steps)}")
            self._add("register", Register(name, self._law.kind, home, _OWNER, priority_of=RIGHT))
        elif period == "opposition":
            self._add("oppose", Simple(RIGHT, home, by=_RIVAL))
            self._add("decide", Decide(RIGHT, home, upheld=chance.happens(1, 8)))
        elif period == "licence":
            licensor, term = chance.choose((_OWNER, _LICENSEE)), chance.choose((None, Term(days=1), Term(days=2)))
            self._add("license", License(RIGHT, home, licensor, _RIVAL, (home,), chance.happens(1, 2), term))
        elif chance.happens(2, 3):
            self._add("renew", Simple(RIGHT, home))
            if self._law.renewable and add_term(self.today, self._law.term) >= self._expires:
                self._add_term()
        else:
            self._add("correct", Simple(RIGHT, home, "a remark"))

    def _any_act(self) -> None:
        chance, roll = self._chance, self._chance.below(21)
        office = self._abroad if chance.happens(1, 8) else self._home
        signed = chance.choose((None, None, None, self.today, self.today + _DAY))
        goods = tuple(sorted(chance.sample(self._goods, 2))) if self._goods and chance.happens(1, 4) else ()
        if roll < 7:
            term, exclusive, power = chance.choose(_LICENCE_TERMS), chance.happens(2, 3), chance.happens(2, 3)
            self._ends.append((add_term(self.today, term), "licence"))
            self._add("license", License(RIGHT, office, _OWNER, _LICENSEE, (office,), exclusive, term, power, goods))
        elif roll < 8:
            # As long as the paid term, or a day longer.
            days = max(1, (self._expires - self.today).days + chance.below(2))
            term = Term(days=min(days, self._max_days))
            self._add("license", License(RIGHT, office, _OWNER, _BUYER, (office,), term=term, signed=signed))
        elif roll < 13:
            seller, buyer = chance.choose(((_OWNER, _BUYER), (_OWNER, _BUYER), (_BUYER, _OWNER), (_BUYER, _RIVAL)))
            share = Fraction(1, chance.choose((3, 3, 10, 1)))
            self._add("assign", Assign(RIGHT, office, seller, buyer, share, goods, signed=signed))
        elif roll < 14:
            self._add("certify", Certify(RIGHT, self._home))
            self._add("verify", Verify(self.steps[-1].id, self._abroad))
        elif roll < 15:
            self._add("rotate-key", RotateKey(self._home))
        elif roll < 16:
            self._add("record", Simple(RIGHT, self._abroad))
        else:
            verbs: tuple[Verb, ...] = ("renew", "renew", "correct", "correct", "freeze", "surrender")
            self._add(chance.choose(verbs), Simple(RIGHT, office))

    def _add(self, verb: Verb, act: StepAction) -> None:
        """No step waits for another office than `home`, because that may stay down."""
        waits = [
            step.id
            for step in self.steps
            if step.verb != "extend" and getattr(step.act, "at_office", self._home) == self._home
        ]
        at_us, after = (None, waits[-1]) if waits else (0, None)
        self.steps.append(Step(f"act-{len(self.steps)}-{verb}", verb, act, at_us, after, "final", "", "", 0))
        self._entries += verb != "jump"
