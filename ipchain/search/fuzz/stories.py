"""A legal story in a random schedule: a few rights, every act of its edition, and the last days of their periods.

The story is played on registers of its own while it is drawn, so most acts fit the state of their right: the seller is
an owner, the decision names a pending challenge. The others are unlawful on purpose. Each story favours some kinds of
act (swarm testing, Groce and others 2012). The guarantees `register-rules` and `due-dates` judge the answers.
What 2027-02 adds is drawn only under that edition, so the stories of 2027-01 stay as they were released.

Not here: the acts of the editions before 2027-01 (`acts`).
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta
from fractions import Fraction
from functools import partial
from itertools import product
from typing import Final, TypeVar

from msgspec.structs import replace as with_fields

from ipchain.identity.confidential import stand_in
from ipchain.names import OfficeId, PartyId, RightId
from ipchain.random_streams import RandomStream
from ipchain.rights import clauses, periods, restoration
from ipchain.rights.accounts import Account
from ipchain.rights.calendar import add_term
from ipchain.rights.grounds import Grounds
from ipchain.rights.items import ANNUAL_FEE, DECLARATION, DEPOSIT_KINDS, RENEWAL_FEE, ROYALTY
from ipchain.rights.legal_profile import DatedBy, Kind, LegalProfile, Term
from ipchain.rights.lifecycle import State
from ipchain.rights.parts import ADVERTISE, GRANT, RegisterPart
from ipchain.rights.right import Right
from ipchain.rights.settling import protected_on
from ipchain.scenario.data.law_editions import non_members, profiles_under
from ipchain.scenario.data.offices import Party
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections import steps
from ipchain.scenario.sections.steps import WORDS, Step, with_played_duties, with_stated_facts
from ipchain.scenario.sections.steps.duties import Royalty
from ipchain.scenario.yaml.money import Money
from ipchain.search.fuzz.alone import RegistersAlone

Item = TypeVar("Item")
Told = steps.RightAct | steps.Certify | steps.Verify | steps.Disclose | steps.Prove | steps.Jump
Ask = Callable[[], None]

_PARTIES: Final = tuple(map(PartyId, ("holder", "buyer", "licensee", "rival", "bank")))
_GOODS: Final = (9, 25, 42)
_KINDS: Final = (*[Kind.TRADE_MARK] * 7, Kind.PATENT, Kind.PATENT, Kind.DESIGN, Kind.UTILITY_MODEL)
_FEES: Final = (ANNUAL_FEE, RENEWAL_FEE, DECLARATION)
_DAY: Final = timedelta(days=1)

_STARTS: Final = (date(2026, 8, 31), date(2027, 11, 30), date(2028, 2, 29), date(2027, 12, 31))
"""Periods from these days end in shorter months, leap years or the next year."""

_DATED_BY: Final = (DatedBy(), DatedBy(), DatedBy(), DatedBy("order"))
"""No limit is written, because the calendar may jump while the filings of the core wait."""

_LICENCE_TERMS: Final = (None, None, Term(days=1), Term(months=1), Term(years=4), Term(years=30))

_MOST_STEPS: Final = 70
_STEPS_ON_DUTIES: Final = 24
_STEPS_ON_DEPOSITS: Final = 22
_MISPLACED_STEPS: Final = 24
_DEPOSIT_TERMS: Final = (None, None, None, Term(days=1), Term(months=6), Term(months=30), Term(months=31))
_LONGEST_JUMP_DAYS: Final = 9_000


def with_story(
    scenario: Scenario,
    chance: RandomStream,
    home: OfficeId,
    core: Sequence[OfficeId],
    law: str = clauses.EDITION_2027,
    *,
    misplaces: bool = False,
) -> Scenario:
    """Put the schedule under this law, and add a story. Only the offices of the `core` act in it."""
    start = chance.choose(_STARTS) if chance.happens(1, 3) else date(2026, 1, 1) + chance.below(730) * _DAY
    legal, dated_by = profiles_under(law, (one.code for one in scenario.offices)), chance.choose(_DATED_BY)
    homes = dict.fromkeys(_PARTIES, home)
    if clauses.TRANSITIONAL_LAW.is_in(law) and chance.happens(1, 3):
        start = _in_transition(legal[home], start, chance)
    if (outside := sorted(non_members(legal[home]))) and chance.happens(1, 2):
        homes |= {party: chance.choose(outside) for party in chance.sample(_PARTIES, 2)}
    # Only a real office has a court.
    invented = [one.code for one in scenario.offices if one.invented]
    court = next((code for code in invented if code in core and home not in invented), None)
    offices = tuple(
        replace(
            one,
            legal=with_fields(legal[one.code], closed=_closing_days(start, chance), dated_by=dated_by),
            court_of=home if one.code == court else None,
        )
        for one in scenario.offices
    )
    parties = (*scenario.parties, *(Party(party, party.capitalize(), homes[party]) for party in _PARTIES))
    scenario = replace(scenario, law=law, calendar=start, offices=offices, parties=parties)
    story = _Story(scenario, chance, home, core)
    story.drawn()
    story.with_duties(
        RandomStream(scenario.seed, "fuzz:duties"), abroad=RandomStream(scenario.seed, "fuzz:abroad").happens(1, 3)
    )
    story.with_deposits(RandomStream(scenario.seed, "fuzz:deposits"))
    if misplaces:
        story.with_misplaced_acts(RandomStream(scenario.seed, "fuzz:misplaced"))
    return replace(scenario, steps=(*scenario.steps, *story.finished()))


def _in_transition(profile: LegalProfile, start: date, chance: RandomStream) -> date:
    """A day on or before one on which this office's law changed. For an office without one, decades ago."""
    changed = chance.choose([one.before for one in profile.transitions] or [start - chance.below(15_000) * _DAY])
    return changed - chance.choose((0, 1, 1, 40, 100, 400, 2_000)) * _DAY


def _closing_days(start: date, chance: RandomStream) -> frozenset[date]:
    """Some of the days on which periods from the start end, and some of the days after them."""
    ends = (add_term(start, Term(months=months)) for months in (2, 3, 6, 12, 18, 30, 31, 126))
    return frozenset(end + more * _DAY for end in ends for more in range(chance.choose((0, 0, 1, 3))))


class _Story:
    """The steps so far, and the registers after them. The next act concerns `right` at `office`."""

    def __init__(self, scenario: Scenario, chance: RandomStream, home: OfficeId, core: Sequence[OfficeId]) -> None:
        self._alone = RegistersAlone(scenario, core)
        self._chance, self._core, self._laws, self._registers = chance, core, self._alone.laws, self._alone.registers
        self._courts = {register: court for court, register in scenario.courts.items()}
        self._offices = [code for code in self._laws if code not in scenario.courts]
        self._received = scenario.calendar
        self._steps: list[Step] = []
        self._certificates: list[str] = []
        self._name, self._office = RightId("told"), home
        self._home = home
        """It issues the certificates, because it stays a member and never lies."""
        self._law, outside = scenario.law, non_members(self._laws[home].profile)
        self._outsiders = {one.id: one.home for one in scenario.parties if one.home in outside}
        self._states_days = clauses.STATED_DAYS.is_in(self._law) and chance.happens(1, 2)
        self._restores = clauses.RESTORATION.is_in(self._law)
        self._awaited: list[Step] = []
        """The publications and grants that an office waits for. Each of them becomes a step."""
        self._non_owners: list[PartyId] = []
        """While there are any, they act in place of the owners."""

    def drawn(self) -> list[Step]:
        """File a right, extend it, and go on with acts and periods."""
        chance, kept = self._chance, self._laws[self._office].kinds
        more = (Kind.PATENT, Kind.PATENT, Kind.DESIGN, Kind.DESIGN, Kind.DESIGN) * self._restores
        kind = chance.choose([kind for kind in (*_KINDS, *more) if kind in kept])
        filing = steps.Register(self._name, kind, self._office, _PARTIES[0], "TOLD", _GOODS * (kind is Kind.TRADE_MARK))
        if self._restores and chance.happens(1, 3):
            filing = with_fields(filing, fees="played", duties=tuple(product(self._offices, _FEES)))
        self._add("register", filing)
        if chance.happens(1, 5):
            self._jump(self._today + chance.between(1, 180) * _DAY)
            self._claim()
        if chance.happens(1, 3):
            self._certify()
        if chance.happens(3, 4):
            self._extend()
        families = (
            self._assign, self._rival_sale, self._license, self._license, self._pledge, self._seize, self._discharge,
            self._freeze, self._surrender, self._challenge, self._use, self._examine, self._file, self._extend,
            self._certify, self._keep_up,
        )  # fmt: skip
        later = (self._lapse, self._lapse, self._late_claim, self._second_application, self._attack_basis)
        favoured = [
            family for family in (*families, *later * self._restores) for _ in range(chance.choose((0, 1, 1, 6)))
        ]
        waits = chance.choose((3, 6, 15))
        while len(self._steps) < _MOST_STEPS:
            self._choose_part()
            if self._pending and chance.happens(1, 4):
                self._decide()
            elif self._part and self._part.state is State.EXAMINATION and chance.happens(1, 4):
                self._examine()
            elif self._awaited and chance.happens(1, 4):
                self._end_waiting()
            elif chance.happens(1, waits):
                self._wait()
            else:
                chance.choose(favoured or families)()
        for certificate in self._certificates[:3]:
            self._add("verify", steps.Verify(certificate, self._office))
        return self._steps

    def with_duties(self, chance: RandomStream, *, abroad: bool) -> list[Step]:
        """In half of the stories, a last right has its fees played, and licences with royalties, perhaps `abroad`."""
        if chance.happens(1, 2):
            return self._steps
        self._chance, self._name, last = chance, RightId("owing"), len(self._steps) + _STEPS_ON_DUTIES
        self._office = chance.choose([one for one in self._offices if one in self._core])
        kept = [kind for kind in (*_KINDS[5:], Kind.PATENT, Kind.PATENT) if kind in self._laws[self._office].kinds]
        kind = chance.choose(kept)
        goods, duties = _GOODS if kind is Kind.TRADE_MARK else (), tuple((self._office, one) for one in _FEES)
        filing = steps.Register(self._name, kind, self._office, _PARTIES[0], "OWING", goods)
        self._add("register", with_fields(filing, fees="played", duties=duties))
        if abroad and self._registers.right(self._name):
            self._royalty_abroad()
        others = (
            self._assign,
            self._surrender,
            self._challenge,
            self._extend,
            self._examine,
            self._renew,
            self._license,
        )
        while len(self._steps) < last and self._registers.right(self._name):
            if self._pending:
                self._decide()
            elif self._part and self._part.state is State.EXAMINATION and chance.happens(1, 3):
                self._add("grant", steps.Examine(self._name, self._office))
            elif self._awaited and chance.happens(1, 3):
                self._end_waiting()
                self._name, self._office = filing.right, filing.at_office
            elif self._restores and chance.happens(1, 6 if self._part and self._part.is_live else 2):
                self._lapse()
            else:
                chance.choose(
                    (*[self._pay_when_due] * 5, self._pay, self._royalty, self._royalty, chance.choose(others))
                )()
        if chance.happens(2, 3):
            self._jump(self._today + chance.choose((20, 200, 800, 8_000)) * _DAY)
        return self._steps

    def with_deposits(self, chance: RandomStream) -> list[Step]:
        """In half of the stories, texts are deposited for a last right, which is of any kind that its office keeps."""
        if chance.happens(1, 2):
            return self._steps
        self._chance, self._name, last = chance, RightId("stamped"), len(self._steps) + _STEPS_ON_DEPOSITS
        kept = [(one, kind) for one in self._offices if one in self._core for kind in self._laws[one].kinds]
        self._office, kind = chance.choose([*kept, *[one for one in kept if one[1] not in _KINDS] * 4])
        filing = steps.Register(self._name, kind, self._office, _PARTIES[0], "STAMPED")
        self._add("register", filing, self._text() if chance.happens(1, 2) else None)
        if self._registers.right(self._name) is None:
            return self._steps
        others = (self._assign, self._license, self._pledge, self._extend, self._examine, self._surrender, self._wait)
        families = (
            self._deposit,
            *[self._on_deposit] * 6,
            *[self._near_its_day] * 2,
            self._death,
            *chance.sample(others, 3),
        )
        if kind is Kind.WORK and chance.happens(1, 2):
            self._death()
        while len(self._steps) < last:
            is_held = any(not one.is_erased(self._today) for one in self._registers.deposits.values())
            has_text = any(one.confidential for one in self._steps)
            chance.choose(families if is_held or (has_text and chance.happens(1, 3)) else [self._deposit])()
        return self._steps

    def with_misplaced_acts(self, chance: RandomStream) -> None:
        """In half of the stories, a last right lives at several offices, and gets series of acts with one misplaced."""
        kind = chance.choose(_KINDS)
        offices = [one for one in self._offices if one in self._core and kind in self._laws[one].kinds]
        if len(offices) < 2 or chance.happens(1, 2):
            return
        self._chance, self._name, last = chance, RightId("spread"), len(self._steps) + _MISPLACED_STEPS
        self._states_days, offices = False, list(chance.sample(offices, min(3, len(offices))))
        goods, has_fees = _GOODS * (kind is Kind.TRADE_MARK), chance.happens(1, 4 if kind is Kind.TRADE_MARK else 1)
        filing = steps.Register(self._name, kind, offices[0], _PARTIES[0], "SPREAD", goods)
        duties = tuple(product(offices, _FEES))
        self._add("register", with_fields(filing, fees="played", duties=duties) if has_fees else filing)
        if self._registers.right(self._name) is None:
            return
        self._add(
            "extend", steps.Extend(self._name, offices[0], tuple(sorted(offices[1:])), chance.choose(("", "direct")))
        )
        for part in self._right.live_parts(self._today):
            if part.state is State.EXAMINATION and part.office in offices:
                self._add("grant", steps.Examine(self._name, part.office))
        self._jump(self._today + chance.choose((10, 400) if has_fees else (10, 400, 2_500, 2_500)) * _DAY)
        dealings = (self._assign, self._license, self._pledge, self._surrender)
        non_use = (self._use, partial(self._challenge, "non-use"), self._uphold)
        while len(self._steps) < last:
            dealing = chance.choose(dealings)
            series: tuple[Sequence[Ask], ...] = (
                (chance.choose((self._assign, self._sell)), dealing),
                (self._pledge, self._sell, dealing),
                (self._license, chance.choose((self._use, self._license)), dealing),
                (chance.choose((self._pledge, self._seize)), self._discharge, dealing),
                (self._freeze, dealing, self._freeze),
                (self._challenge, dealing, self._uphold),
                *[non_use] * (3 if goods else 0),
                *[(self._pay_when_due, chance.choose((self._pay, self._renew, self._lapse)))] * (3 * has_fees),
            )
            self._misplace_one(chance.choose(series), *chance.sample(offices, 2))

    def _misplace_one(self, series: Sequence[Ask], here: OfficeId, there: OfficeId) -> None:
        """Each act depends on those before. One comes at the other office, at both, or from a party without title."""
        chance = self._chance
        misplaced, how = chance.below(len(series)), chance.choose(("there", "there", "both", "non-owner", "non-owner"))
        for place, ask in enumerate(series):
            way = how if place == misplaced else ""
            self._office = there if way == "there" else here
            self._non_owners = self._without_title() if way == "non-owner" else []
            ask()
            step = self._steps[-1]
            if way == "both" and isinstance(step.act, steps.RightAct):
                self._add(step.verb, with_fields(step.act, at_office=there))
            self._jump(self._today + (place == 0) * _DAY)

    def _without_title(self) -> list[PartyId]:
        """Former owners, buyers in vain, licensees and creditors; if there are none, strangers."""
        right = self._right
        sales = [one.act for one in self._steps if one.right == right.id and isinstance(one.act, steps.Assign)]
        known = [party for sale in sales for party in (sale.assignor, sale.assignee)]
        known += [*self._licensees(), *(one.holder for one in right.items.interests)]
        others = [party for party in _PARTIES if not right.title.share_of(party)]
        return [party for party in others if party in known] or others

    def _sell(self) -> None:
        """A sale of the whole right, to which everybody consents."""
        seller, consent = self._owner(), tuple(sorted(_PARTIES))
        self._add("assign", steps.Assign(self._name, self._office, seller, self._other(seller), consent=consent))

    def _uphold(self) -> None:
        self._add("decide", steps.Decide(self._name, self._signer(), True, "", "".join(self._pending[-1:])))

    def finished(self) -> tuple[Step, ...]:
        """All steps, with what the loader of a file fills in."""
        while self._awaited:
            self._end_waiting()
        return with_stated_facts(with_played_duties(self._steps), self._law, self._outsiders)

    # ---- deposits --------------------------------------------------------------------------------

    def _text(self) -> steps.Confidential:
        chance = self._chance
        readers = tuple(dict.fromkeys((self._office, *chance.sample(self._offices, chance.below(3)))))
        terms = chance.choose(_DEPOSIT_TERMS), chance.choose((None, *_DEPOSIT_TERMS))
        return steps.Confidential(readers, stand_in(1), True, chance.choose(("", "", "open")), *terms)

    def _deposit(self) -> None:
        kind = self._chance.choose(DEPOSIT_KINDS)
        right = self._name if "-" in kind or self._chance.happens(2, 3) else RightId("")
        self._add("deposit", steps.Deposit(self._office, self._owner(), kind, right), self._text())

    def _on_deposit(self) -> None:
        """Show, prove, publish or erase one of the last texts, mostly at its own office."""
        chance = self._chance
        source = chance.choose([one for one in self._steps if one.confidential][-2:])
        office, altered = self._mostly([source.office], self._core), chance.happens(1, 5)
        act = steps.OnDeposit(source.id, office, None, RightId(source.right), source.office)
        verb = chance.choose(("disclose", "disclose", "disclose", "prove", "publish", "publish", "erase"))
        if verb == "disclose":
            code, to = chance.choose(("open", "open", "shut", "")), (chance.choose(self._core),)
            self._add(verb, steps.Disclose(source.id, office, to, code, altered))
        elif verb == "prove":
            self._add(verb, steps.Prove(source.id, chance.choose(self._core), altered))
        else:
            is_asked = verb == "publish" and chance.happens(1, 3)
            self._add(verb, with_fields(act, by=self._owner() if is_asked else None))

    def _near_its_day(self) -> None:
        """Go to a day of release or erasure, or to the day before."""
        days = [day for one in self._registers.deposits.values() for day in (one.release_on, one.erased_on) if day]
        if coming := [day for day in days if day > self._today]:
            self._jump(self._chance.choose(coming) - self._chance.below(2) * _DAY)
            self._on_deposit()

    def _death(self) -> None:
        if self._right.kind is Kind.WORK or self._chance.happens(1, 6):
            years = self._chance.choose((-1, 0, 49, 50, 69, 70, 71))
            self._add("death", steps.Death(self._name, self._office, self._today - 365 * years * _DAY))

    # ---- the present state -----------------------------------------------------------------------

    @property
    def _today(self) -> date:
        return self._alone.today

    @property
    def _right(self) -> Right:
        right = self._registers.right(self._name)
        assert right is not None, self._name
        return right

    @property
    def _part(self) -> RegisterPart | None:
        return self._right.part(self._office, self._today)

    @property
    def _pending(self) -> list[str]:
        challenges = self._right.items.challenges
        return [one.reference for one in challenges if (one.office, one.result) == (self._office, "pending")]

    def _choose_part(self) -> None:
        """Mostly stay with the right; an act at an office where it lives is the rule."""
        chance, today = self._chance, self._today
        rights = [right for name in self._registers.rights() if (right := self._registers.right(name))]
        nameable = [right for right in rights if right.id.count("/") < 2]
        alive = [right for right in nameable if any(part.office in self._core for part in right.live_parts(today))]
        if chance.happens(1, 2 if self._right not in alive else 8):
            self._name = self._mostly(alive, nameable).id
        offices = [part.office for part in self._right.live_parts(today) if part.office in self._core]
        if self._office not in offices or chance.happens(1, 3):
            self._office = self._mostly(offices, [one for one in self._offices if one in self._core])
        if not alive and chance.happens(1, 2):
            self._file()

    def _mostly(self, fitting: Sequence[Item], others: Sequence[Item]) -> Item:
        return self._chance.choose(fitting if fitting and self._chance.happens(7, 8) else others)

    def _party(self, *fitting: PartyId) -> PartyId:
        return self._mostly(fitting, _PARTIES)

    def _other(self, party: PartyId) -> PartyId:
        return self._party(*(one for one in _PARTIES if one != party))

    def _owner(self) -> PartyId:
        return self._party(*(self._non_owners or (token.owner for token in self._right.title.tokens)))

    def _licensees(self) -> list[PartyId]:
        return [one.licensee for one in self._right.licences]

    def _goods(self) -> tuple[int, ...]:
        is_partial = self._right.scope and self._chance.happens(1, 3)
        return tuple(sorted(self._chance.sample(_GOODS, self._chance.between(1, 2)))) if is_partial else ()

    def _territory(self) -> tuple[OfficeId, ...]:
        """A scenario file may name only offices at which a step has filed the right or asked for it."""
        own = [step.act for step in self._steps if step.right == self._name]
        reach = [act.at_office for act in own if isinstance(act, steps.Register)]
        reach += [office for act in own if isinstance(act, steps.Extend) for office in act.to]
        live = [part.office for part in self._right.live_parts(self._today) if part.office in (reach or self._offices)]
        return tuple(
            sorted({self._mostly(live, reach or self._offices) for _ in range(self._chance.choose((1, 1, 2)))})
        )

    def _consent(self) -> tuple[PartyId, ...]:
        right = self._right
        known = [*(one.owner for one in right.title.tokens), *(one.holder for one in right.items.interests)]
        asked = {*known, *self._licensees(), *([self._party()] if self._chance.happens(1, 8) else ())}
        share = self._chance.below(3)
        return tuple(party for party in sorted(asked) if self._chance.happens(share, 2))

    def _signed(self) -> date | None:
        days = self._chance.choose((None, None, None, None, 0, 1, 20, 100, -1))
        return None if days is None else self._today - days * _DAY

    def _signer(self) -> OfficeId:
        """The office, or its court."""
        return self._courts.get(self._office, self._office) if self._chance.happens(1, 2) else self._office

    def _orderer(self) -> tuple[OfficeId, bool]:
        """Who signs a dealing, and whether it is an order."""
        signer = self._signer() if self._chance.happens(1, 2) else self._office
        return signer, (signer != self._office) != self._chance.happens(1, 30)

    # ---- periods ---------------------------------------------------------------------------------

    def _wait(self) -> None:
        """Go to the end of one of the next periods."""
        chance = self._chance
        ends = sorted((end for end in self._periods() if end[0] >= self._today), key=lambda end: end[0])
        if not ends:
            self._jump(self._today + chance.between(1, 400) * _DAY)
            return
        self._ask_around(*chance.choose(ends[: chance.choose((1, 2, 4, 8))]))

    def _ask_around(self, nominal: date, ask: Ask) -> None:
        """Ask on the last day of a period, after it, or with a late receipt."""
        chance, last = self._chance, self._laws[self._office].last_day(nominal, Term())
        days = chance.choose(
            ((nominal,), (nominal + _DAY,), (last,), (last + _DAY,), (nominal - _DAY, last + _DAY), ())
        )
        for day in days:
            self._jump(day)
            ask()
        if not days:
            self._jump(last + chance.choose((1, 5, 14, 15)) * _DAY)
            self._received = min(self._today, last + chance.choose((0, 0, 1)) * _DAY)
            ask()

    def _periods(self) -> Iterator[tuple[date, Ask]]:
        """The last day of each period, before closing days move it, with the act whose answer depends on it."""
        right, part, law = self._right, self._part, self._laws[self._office]
        first = (right.basis and right.basis.ranks_from) or right.filed_on
        yield self._priority_period(self._office).unmoved or right.filed_on, self._claim
        for months in (30, 31) if right.kind is Kind.PATENT else ():
            yield from [(add_term(first, Term(months=months)), self._extend)] * 2
        yield from ((one.until - _DAY, self._license) for one in right.licences if one.until)
        for silent in right.tacit:
            yield silent.stays[0].since - _DAY, self._license
        if international := right.international:
            yield from [(international.independent_from - _DAY, self._attack_basis)] * 2
            yield international.expires_on - _DAY, self._renew
            yield (international.grace_until or international.expires_on) - _DAY, self._renew
            losses = [one.decided_on for one in right.items.challenges if one.lost and one.decided_on]
            for day in (*losses, *(fall.since for fall in (right.fall(self._today),) if fall)):
                yield from [(add_term(day, Term(months=3)), self._transform)] * 3
        if part is not None and part.is_live:
            yield from self._periods_of(part, law.kinds[right.kind].renewal_opens)

    def _periods_of(self, part: RegisterPart, opens: Term | None) -> Iterator[tuple[date, Ask]]:
        right, law = self._right, self._laws[self._office]
        for end, ask in (
            (part.opposable_until, self._oppose),
            (part.expires_on, self._renew),
            (part.grace_until, self._renew),
        ):
            if end:
                yield end - _DAY, ask
        if part.opposable_until and GRANT in part.awaits:
            yield part.opposable_until - _DAY, self._examine
        if part.expires_on and opens:
            yield (
                add_term(part.expires_on - _DAY, Term(-opens.years, -opens.months)) - opens.days * _DAY - _DAY,
                self._renew,
            )
        if part.route in {"madrid", "hague"}:
            yield add_term(part.filed_on, Term(months=law.value(f"{part.route}.refusal_months") or 12)), self._refuse
        registered = protected_on(part)
        uses = (use.day for use in right.items.uses)
        for ground, key in (("non-use", "after"), ("invalidity", "within"), ("title", "within")):
            period = law.value(f"registers.KIND.challenges.{ground}.{key}", right.kind)
            starts = (
                (registered, part.opposable_until and part.opposable_until - _DAY, *uses)
                if key == "after"
                else (registered,)
            )
            for start in filter(None, starts) if isinstance(period, Term) else ():
                yield add_term(start, period), partial(self._challenge, ground)

    def _priority_period(self, office: OfficeId) -> Grounds:
        """A kind without priority is claimed in the time of a patent."""
        right = self._right
        kind = right.kind if (right.kind, right.kind) in periods.PRIORITY else Kind.PATENT
        period = periods.to_claim_priority(kind, right.filed_on, kind, self._laws[office])
        assert period is not None, kind
        return period

    def _jump(self, day: date) -> None:
        while day > self._today:
            days = min((day - self._today).days, _LONGEST_JUMP_DAYS)
            self._add("jump", steps.Jump(Term(days=days)))
            self._received = self._today

    # ---- acts ------------------------------------------------------------------------------------

    def _file(self, basis: str = "") -> None:
        chance, earlier = self._chance, self._right
        office = chance.choose([one for one in self._offices if one in self._core]) if basis else self._office
        basis = basis or chance.choose(("", "", "priority_of", "priority_of", "transforms"))
        kind, name = self._mostly([earlier.kind], _KINDS), RightId(f"told-{len(self._steps)}")
        goods = (self._goods() or _GOODS) if kind is Kind.TRADE_MARK else ()
        owner, words = (
            self._owner() if basis or chance.happens(1, 2) else self._party(),
            self._mostly(["TOLD"], ["OTHER"]),
        )
        act = steps.Register(name, kind, office, owner, words, goods)
        self._add("register", with_fields(act, **{basis: earlier.id}) if basis else act)
        if self._registers.right(name) is not None and chance.happens(1, 2):
            self._name, self._office = name, office

    def _claim(self) -> None:
        self._file("priority_of")

    def _transform(self) -> None:
        self._file("transforms")

    def _extend(self) -> None:
        chance, right = self._chance, self._right
        live = {right.origin, *(part.office for part in right.live_parts(self._today))}
        others = [one for one in self._offices if one not in live]
        to = tuple(sorted({self._mostly(others, self._offices) for _ in range(chance.between(1, 3))}))
        route = self._mostly(("", "", "", "direct"), ("madrid", "pct", "hague"))
        office = self._mostly([right.origin], [self._office])
        self._add("extend", steps.Extend(right.id, office, to, route, claims_priority=len(to) == 1))

    def _assign(self) -> None:
        chance, seller, (office, ordered) = self._chance, self._owner(), self._orderer()
        share = self._mostly([self._right.title.share_of(seller) or Fraction(1)] * 2 + [Fraction(1, 3)], [Fraction(1)])
        act = steps.Assign(
            self._name, office, seller, self._other(seller), share, self._goods() if chance.happens(1, 3) else (),
            signed=self._signed(), consent=self._consent(), ordered=ordered,
            territory=self._territory()[:1] if chance.happens(1, 10) else (),
        )  # fmt: skip
        self._add("assign", act)

    def _rival_sale(self) -> None:
        """The owner sells twice. The older contract may come second, and either buyer may know of the other."""
        chance, seller = self._chance, self._owner()
        buyers = chance.sample([party for party in _PARTIES if party != seller], 2)
        days = [self._today - days * _DAY for days in chance.sample((1, 10, 40, 89, 92, 120), 2)]
        for buyer, signed in zip(buyers, days, strict=True):
            knew = self._steps[-1].id if buyer == buyers[1] and chance.happens(1, 2) else ""
            self._add("assign", steps.Assign(self._name, self._office, seller, buyer, signed=signed, knew_of=knew))

    def _license(self) -> None:
        chance, (office, ordered), held = self._chance, self._orderer(), self._licensees()
        if held and chance.happens(1, 5):
            self._add("end-licence", steps.OfHolder(self._name, self._office, self._party(*held)))
            return
        licensor = self._party(*held) if held and chance.happens(1, 2) else self._owner()
        act = steps.License(
            self._name, office, licensor, self._other(licensor), self._territory(),
            chance.happens(1, 3), chance.choose(_LICENCE_TERMS), chance.happens(1, 2), self._goods(), self._signed(),
            consent=self._consent(), ordered=ordered,
        )  # fmt: skip
        self._add("license", act)

    def _pledge(self) -> None:
        (office, ordered), earlier = self._orderer(), [one.id for one in self._steps if one.verb == "pledge"]
        knew = earlier[-1] if earlier and self._chance.happens(1, 2) else ""
        terms = (self._goods(), self._signed(), self._consent(), knew, ordered)
        self._add("pledge", steps.Pledge(self._name, office, self._owner(), self._party(), *terms))

    def _seize(self) -> None:
        if self._chance.happens(1, 2):
            self._add("seize", steps.OfHolder(self._name, self._signer(), self._party()))
        else:
            self._add("insolvency", steps.Insolvency(self._name, self._signer(), self._owner(), self._party()))

    def _discharge(self) -> None:
        holders = [one.holder for one in self._right.items.interests if one.ended_on is None]
        if holders:
            self._add("discharge", steps.OfHolder(self._name, self._signer(), self._party(*holders)))
        else:
            self._pledge()

    def _freeze(self) -> None:
        is_frozen = self._part is not None and bool(self._part.frozen_by)
        verb = "unfreeze" if is_frozen != self._chance.happens(1, 4) else "freeze"
        self._add(verb, steps.Simple(self._name, self._signer()))

    def _surrender(self) -> None:
        (office, ordered), by = self._orderer(), self._owner() if self._chance.happens(2, 3) else None
        goods = self._goods() or self._goods()
        self._add("surrender", steps.Simple(self._name, office, "", by, goods, self._consent(), ordered))

    def _oppose(self) -> None:
        self._add("oppose", steps.Simple(self._name, self._office, by=self._party(), part_of=self._goods()))

    def _challenge(self, ground: str = "") -> None:
        ground = ground or self._chance.choose(("opposition", "non-use", "invalidity", "title"))
        act = steps.Challenge(self._name, self._office, self._party(), ground, self._goods())
        self._add("challenge", with_fields(act, absolute=ground == "invalidity" and self._chance.happens(1, 3)))

    def _attack_basis(self) -> None:
        if self._right.origin in self._core:
            self._office = self._right.origin
        if self._chance.happens(1, 2):
            self._surrender()
        else:
            self._challenge("invalidity")

    def _decide(self) -> None:
        chance, known = self._chance, [one.reference for one in self._right.items.challenges]
        # A scenario file cannot name a challenge that a right has inherited.
        named = self._mostly(self._pending, known) if "/" not in self._name and chance.happens(2, 3) else ""
        goods = self._goods() if chance.happens(1, 2) else ()
        self._add("decide", steps.Decide(self._name, self._signer(), chance.happens(1, 2), "", named, goods))

    def _use(self) -> None:
        by = self._chance.choose((None, self._owner(), self._party(*self._licensees())))
        self._add("use", steps.Use(self._name, self._office, by, self._goods(), self._signed()))

    def _refuse(self) -> None:
        self._add("refuse", steps.Examine(self._name, self._office, self._goods() or self._goods()))

    def _examine(self) -> None:
        roll = self._chance.below(6)
        part = self._part
        # A grant makes the office wait for it from the filing on, which these registers cannot foresee.
        is_foreseen = not self._restores or (part and (part.state is State.EXAMINATION or GRANT in part.awaits))
        if roll < 3 and (is_foreseen or self._chance.happens(1, 8)):
            self._add("grant", steps.Examine(self._name, self._office))
        elif roll < 4:
            self._add("decide", steps.Decide(self._name, self._office, self._chance.happens(1, 3)))
        else:
            self._refuse()

    def _renew(self) -> None:
        international = self._right.international
        keeper = international.keeper if international and international.keeper in self._core else self._office
        self._add("renew", steps.Simple(self._name, self._chance.choose((keeper, self._office))))

    def _royalty_abroad(self) -> None:
        """One royalty covers several offices, at which the right ends on different days."""
        others = tuple(one for one in self._offices if one != self._office and one in self._core)
        self._add("extend", steps.Extend(self._name, self._office, others[:2] or (self._office,), "direct"))
        offices = [part.office for part in self._right.live_parts(self._today) if part.office in self._core]
        self._royalty(offices)
        for office in self._chance.sample(offices, len(offices))[self._chance.below(2) :]:
            self._jump(self._today + self._chance.between(20, 200) * _DAY)
            self._add("surrender", steps.Simple(self._name, office, consent=self._consent()))

    def _royalty(self, offices: Sequence[OfficeId] = ()) -> None:
        chance, licensor = self._chance, self._owner()
        if chance.happens(1, 3):
            self._add("assign", steps.Assign(self._name, self._office, licensor, self._other(licensor), Fraction(1, 3)))
        every = chance.choose((Term(months=1), Term(months=3), Term(years=1), Term(days=45)))
        shared, after_end = chance.choose((None, None, True, False)), chance.choose((None, Term(years=1)))
        royalty = Royalty(Money(1_000, "USD"), every, shared, after_end)
        act = steps.License(self._name, self._office, licensor, self._other(licensor), (*offices,) or (self._office,))
        term = chance.choose((None, None, None, Term(years=4)))
        self._add("license", with_fields(act, term=term, consent=self._consent(), royalty=royalty))

    def _accounts(self) -> list[Account]:
        return [
            one for one in self._registers.accounts(self._name, self._office, self._today) if one.right == self._name
        ]

    def _pay_when_due(self) -> None:
        """Pay on one of the days of an instalment, or beside it."""
        accounts = sorted((one for one in self._accounts() if one.due_on), key=lambda one: one.last_day or date.max)
        if not accounts:
            self._pay()
            return
        chance = self._chance
        account = accounts[0] if chance.happens(2, 3) else chance.choose(accounts)
        due = account.due_on or self._today
        opens = (add_term(due, Term(months=-months)) for months in (3, 6, 12))
        day = chance.choose((due, chance.choose(tuple(opens)), account.plain_until or due, account.last_day or due))
        self._jump(day + chance.choose((-1, 0, 0, 0, 1, 1)) * _DAY)
        self._pay(account)

    def _pay(self, account: Account | None = None) -> None:
        """What is due, with or without the surcharge, or one unit less."""
        chance, accounts = self._chance, self._accounts()
        account = account or (chance.choose(accounts) if accounts and chance.happens(2, 3) else None)
        act = steps.Pay(self._name, self._office, account.duty if account else chance.choose(_FEES), self._owner())
        if account and account.duty == ROYALTY:
            act = with_fields(act, by=account.debtors[0])
        if account and account.amount and account.currency and chance.happens(2, 3):
            amount = account.amount + chance.choose((0, account.surcharge or 0)) - chance.choose((0, 0, 0, 1))
            act = with_fields(act, amount=Money(amount, account.currency))
        self._add("pay", act)

    def _keep_up(self) -> None:
        due = [office for office in self._right.unrecorded_at if office in self._core]
        verb = self._chance.choose(("renew", "correct", *["record"] * (6 if due else 1)))
        self._add(verb, steps.Simple(self._name, self._mostly(due, [self._office])))

    def _certify(self) -> None:
        chance = self._chance
        if self._certificates and chance.happens(1, 2):
            self._add("verify", steps.Verify(chance.choose(self._certificates), self._office))
            return
        act = steps.Certify(self._name, self._home)
        if chance.happens(1, 2):
            by = self._party(*(one.holder for one in self._right.goods)) if self._right.goods else self._owner()
            act = steps.Certify(self._name, self._home, "batch", self._party(), by)
        self._add("certify", act)
        self._certificates.append(self._steps[-1].id)

    # ---- acts since 2027-02 ----------------------------------------------------------------------

    def _lapse(self) -> None:
        """Miss the next fee or renewal, and ask for restoration: soon, or at the end of its window."""
        if (part := self._part) and part.is_live:
            ends = (part.lapse.day if part.lapse else None, part.grace_until or part.expires_on)
            self._jump(min(filter(None, ends), default=self._today) + self._chance.choose((-1, 0, 0, 1, 20)) * _DAY)
        case = with_fields(self._registers.case(self._office, self._right.history[-1]), today=self._today)
        self._restore_within(restoration.restore(case, self._right, self._part).grounds if self._part else None)

    def _late_claim(self) -> None:
        """Claim a priority after its period, and ask for its restoration."""
        chance, office = self._chance, self._chance.choose([one for one in self._offices if one in self._core])
        if self._priority_period(office).is_over(self._today):
            self._file_again(self._office, words=f"TOLD {len(self._steps)}")
        missed, law = self._priority_period(office), self._laws[office]
        to_file, to_ask = (periods.to_restore_priority(missed, key, law) for key in ("priority", "priority_request"))
        last = chance.choose([day for day in (missed.last_day, to_file.unmoved, to_file.last_day) if day])
        self._jump(last + chance.choose((0, 1, 1, -20)) * _DAY)
        self._file_again(office, priority_of=self._name)
        self._restore_within(to_ask if to_ask.stated else to_file)

    def _restore_within(self, window: Grounds | None) -> None:
        if window and window.unmoved and self._chance.happens(2, 3):
            self._ask_around(window.unmoved, self._restore)
        else:
            self._jump(self._today + self._chance.choose((0, 0, 0, 30, 400, 4_000)) * _DAY)
            self._restore()

    def _restore(self) -> None:
        self._add("restore", steps.Simple(self._name, self._mostly([self._office], [self._signer()])))

    def _second_application(self) -> None:
        """File the same words again, perhaps after the first filing has ended, and claim priority from the second."""
        chance, offices = self._chance, [one for one in self._offices if one in self._core]
        if chance.happens(1, 2):
            self._file_again(self._office, words=f"TOLD {len(self._steps)}")
        for act in chance.sample((self._surrender, self._refuse, self._extend, self._claim), chance.below(3)):
            act()
        self._jump(self._today + chance.choose((0, 1, 30)) * _DAY)
        self._file_again(chance.choose((self._office, chance.choose(offices))))
        self._jump(self._today + chance.below(100) * _DAY)
        if chance.happens(1, 4):
            self._extend()
        else:
            self._file_again(chance.choose(offices), priority_of=self._name)

    def _file_again(self, office: OfficeId, **other: object) -> None:
        """An owner files the same subject, and the story goes on with that right."""
        right, name = self._right, RightId(f"told-{len(self._steps)}")
        kind = self._mostly([right.kind], (Kind.PATENT, Kind.UTILITY_MODEL))
        goods = (self._goods() or _GOODS) if kind is Kind.TRADE_MARK else ()
        self._add(
            "register", with_fields(steps.Register(name, kind, office, self._owner(), right.words, goods), **other)
        )
        if self._registers.right(name) is not None:
            self._name, self._office = name, office

    def _await(self, act: steps.Register | steps.Extend) -> None:
        """Let some of the offices that get the right publish or grant it in a later step."""
        offices = act.to if isinstance(act, steps.Extend) else (act.at_office,)
        for office, verb in product(offices, (ADVERTISE, GRANT)):
            if office in self._core and "/" not in act.right and self._chance.happens(1, 3):
                self._awaited.append(Step("", verb, steps.Examine(act.right, office), 0, None, "final", "", "", 0))

    def _end_waiting(self) -> None:
        step = self._awaited.pop(self._chance.below(len(self._awaited)))
        if self._registers.right(RightId(step.right)) is not None:
            self._name, self._office = RightId(step.right), step.office
            self._jump(self._today + self._chance.choose((0, 0, 1, 70, 100, 600)) * _DAY)
        self._add(step.verb, steps.Examine(RightId(step.right), step.office))

    # ---- steps -----------------------------------------------------------------------------------

    def _add(self, verb: str, act: Told, text: steps.Confidential | None = None) -> None:
        """Append a step that waits for the one before, but not for the answer of an office that may stay down."""
        before, received = self._steps[-1] if self._steps else None, None
        has_entry = WORDS[verb].action is not None
        if has_entry and before is not None and text is None:
            is_late = self._received == self._today and self._chance.happens(1, 15)
            day = self._today - self._chance.choose((1, 5, 14, 15)) * _DAY if is_late else self._received
            received, self._received = day if day < self._today else None, self._today
        may_hang = before is not None and isinstance(before.act, steps.Extend) and set(before.act.to) - set(self._core)
        step = Step(
            f"told-{len(self._steps)}-{verb}", verb, act, None if before else 0, before.id if before else None,
            "accepted" if may_hang else "final", "", "", 0, text, received_on=received,
        )  # fmt: skip
        if self._states_days and isinstance(act, steps.Register | steps.Extend):
            self._await(act)
        self._steps.append(step)
        if isinstance(act, steps.Register | steps.Extend | steps.Assign):
            own = [one for one in (*self._awaited, *self._steps) if one.right == step.right]
            step = with_stated_facts(own, self._law, self._outsiders)[-1]
        self._alone.take(step)
