"""A story's part on fees and royalties."""

from collections.abc import Sequence
from datetime import date
from fractions import Fraction
from typing import Final

from msgspec.structs import replace as with_fields

from ipchain.foundation.names import OfficeId, RightId
from ipchain.foundation.random_streams import RandomStream
from ipchain.rights.maintenance.accounts import DutyAccount
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.legal_profile import Kind, Term
from ipchain.rights.records.items import ROYALTY
from ipchain.scenario.sections import steps
from ipchain.scenario.sections.steps.duties import PERIODIC_DUTIES, Royalty
from ipchain.scenario.yaml.money import Money
from ipchain.tools.search.fuzz.stories.acts import (
    assign,
    challenge_right,
    decide,
    examine,
    extend,
    license_right,
    renew,
    surrender,
)
from ipchain.tools.search.fuzz.stories.deadlines import lapse
from ipchain.tools.search.fuzz.stories.story import DAY, FEES, GOODS, KINDS, PARTIES, Story

_STEPS_ON_DUTIES: Final = 24


def add_duties(story: Story, rng: RandomStream, *, abroad: bool) -> None:
    """In half of the stories, add a right whose fees are paid in steps, and licences with royalties.

    With `abroad`, one royalty covers several offices.
    """
    if rng.happens(1, 2):
        return
    story.rng = rng
    story.right_id = RightId("owing")
    max_steps = len(story.steps) + _STEPS_ON_DUTIES

    story.office = rng.choose(story.core_offices)
    kinds = [kind for kind in (*KINDS[5:], Kind.PATENT, Kind.PATENT) if kind in story.laws[story.office].kinds]
    kind = rng.choose(kinds)
    goods = GOODS if kind is Kind.TRADE_MARK else ()
    duties = tuple((story.office, fee) for fee in FEES)
    filing = steps.Register(story.right_id, kind, story.office, PARTIES[0], "OWING", goods)
    story.add_step("register", with_fields(filing, fees="played", duties=duties))
    if abroad and story.registers.right(story.right_id):
        _license_abroad_for_royalty(story)

    other_acts = (
        assign,
        surrender,
        challenge_right,
        extend,
        examine,
        renew,
        license_right,
    )
    acts_on_duties = (*[pay_when_due] * 5, pay, _license_for_royalty, _license_for_royalty)
    while len(story.steps) < max_steps and story.registers.right(story.right_id):
        if story.pending_challenges:
            decide(story)
        elif story.is_under_examination and rng.happens(1, 3):
            story.add_step("grant", steps.Examine(story.right_id, story.office))
        elif story.awaited_steps and rng.happens(1, 3):
            story.add_awaited_step()
            story.focus_on(filing.right, filing.at_office)
        elif rng.happens(1, 6 if story.is_live else 2):
            lapse(story)
        else:
            other_act = rng.choose(other_acts)
            rng.choose((*acts_on_duties, other_act))(story)

    if rng.happens(2, 3):
        story.jump_to(story.today + rng.choose((20, 200, 800, 8_000)) * DAY)


def _license_abroad_for_royalty(story: Story) -> None:
    """License the right for one royalty at several offices, and then surrender it there on different days."""
    rng = story.rng
    other_offices = tuple(office for office in story.core_offices if office != story.office)
    designated = other_offices[:2] or (story.office,)
    story.add_step("extend", steps.Extend(story.right_id, story.office, designated, "direct"))
    live_offices = story.list_live_core_offices(story.right)
    _license_for_royalty(story, live_offices)

    shuffled_offices = rng.sample(live_offices, len(live_offices))
    spared_count = rng.below(2)
    for office in shuffled_offices[spared_count:]:
        story.jump_to(story.today + rng.between(20, 200) * DAY)
        story.add_step("surrender", steps.Simple(story.right_id, office, consent=story.draw_consent()))


def _license_for_royalty(story: Story, offices: Sequence[OfficeId] = ()) -> None:
    """License the right at these offices, or else at the current one. Sometimes add a co-owner first."""
    rng = story.rng
    licensor = story.draw_owner()
    if rng.happens(1, 3):
        buyer = story.draw_counterparty(licensor)
        story.add_step("assign", steps.Assign(story.right_id, story.office, licensor, buyer, Fraction(1, 3)))

    interval = rng.choose((Term(months=1), Term(months=3), Term(years=1), Term(days=45)))
    is_shared = rng.choose((None, None, True, False))
    after_end = rng.choose((None, Term(years=1)))
    royalty = Royalty(Money(1_000, "USD"), interval, is_shared, after_end)

    territory = tuple(offices) or (story.office,)
    licence = steps.License(story.right_id, story.office, licensor, story.draw_counterparty(licensor), territory)
    term = rng.choose((None, None, None, Term(years=4)))
    story.add_step("license", with_fields(licence, term=term, consent=story.draw_consent(), royalty=royalty))


def _list_accounts(story: Story) -> list[DutyAccount]:
    accounts = story.registers.list_accounts(story.right_id, story.office, story.today)
    return [account for account in accounts if account.right == story.right_id]


def pay_when_due(story: Story) -> None:
    """Pay an instalment on a day on which one of its periods begins or ends, or one day before or after."""
    accounts = [account for account in _list_accounts(story) if account.due_on]
    if not accounts:
        pay(story)
        return

    rng = story.rng
    accounts.sort(key=lambda account: account.last_day or date.max)
    account = accounts[0] if rng.happens(2, 3) else rng.choose(accounts)
    due_on = account.due_on or story.today
    early_day = rng.choose([add_term(due_on, Term(months=-months)) for months in (3, 6, 12)])
    day = rng.choose((due_on, early_day, account.plain_until or due_on, account.last_day or due_on))
    story.jump_to(day + rng.choose((-1, 0, 0, 0, 1, 1)) * DAY)
    pay(story, account)


def pay(story: Story, account: DutyAccount | None = None) -> None:
    """Pay what is due, with or without the surcharge, or one unit less."""
    rng = story.rng
    accounts = _list_accounts(story)
    if account is None and accounts and rng.happens(2, 3):
        account = rng.choose(accounts)
    if account is None:
        duty = rng.choose(FEES)
        fees = "played" if duty in PERIODIC_DUTIES else "paid"  # so that later fees can be missed
        story.add_step("pay", steps.Pay(story.right_id, story.office, duty, story.draw_owner(), fees=fees))
        return

    payment = steps.Pay(story.right_id, story.office, account.duty, story.draw_owner())
    if account.duty == ROYALTY:
        payment = with_fields(payment, by=account.debtors[0])
    elif account.duty in PERIODIC_DUTIES:
        payment = with_fields(payment, fees="played")
    if account.amount and account.currency and rng.happens(2, 3):
        surcharge = rng.choose((0, account.surcharge or 0))
        shortfall = rng.choose((0, 0, 0, 1))
        payment = with_fields(payment, amount=Money(account.amount + surcharge - shortfall, account.currency))
    story.add_step("pay", payment)
