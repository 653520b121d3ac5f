"""A story's part on contracts that are recorded several times."""

from fractions import Fraction
from typing import Final

from msgspec.structs import replace as with_fields

from ipchain.foundation.names import PartyId, RightId
from ipchain.foundation.random_streams import RandomStream
from ipchain.rights.office_law.legal_profile import Kind, Term
from ipchain.rights.records.items import ROYALTY
from ipchain.scenario.sections import steps
from ipchain.scenario.sections.steps.duties import Royalty
from ipchain.scenario.yaml.money import Money
from ipchain.tools.search.fuzz.stories.acts import (
    assign,
    extend,
    license_right,
    maintain,
    surrender,
)
from ipchain.tools.search.fuzz.stories.holders import correct_owner
from ipchain.tools.search.fuzz.stories.story import DAY, GOODS, PARTIES, Story

_Contract = steps.Assign | steps.License | steps.Pledge
_LICENCE_TERMS: Final = (None, None, Term(days=1), Term(months=1), Term(years=4), Term(years=30))
_STEPS_ON_CONTRACTS: Final = 36


def add_contracts(story: Story, rng: RandomStream) -> None:
    """In half of the stories, add a mark at several offices, on which much happens a second time.

    Contracts are recorded again, sold classes are dealt in under the parent's name, and freezing orders overlap.
    """
    candidates = [office for office in story.core_offices if Kind.TRADE_MARK in story.laws[office].kinds]
    if len(candidates) < 2 or rng.happens(1, 2):
        return
    story.rng = rng
    story.has_stated_days = False
    story.non_owners = []
    max_steps = len(story.steps) + _STEPS_ON_CONTRACTS

    origin, *other_offices = offices = rng.sample(candidates, min(3, len(candidates)))
    story.focus_on(RightId("twice"), origin)
    story.add_step("register", steps.Register(story.right_id, Kind.TRADE_MARK, origin, PARTIES[0], "TWICE", GOODS))
    if story.registers.right(story.right_id) is None:
        return
    route = rng.choose(("", "direct", "direct"))
    story.add_step("extend", steps.Extend(story.right_id, origin, tuple(sorted(other_offices)), route))
    story.jump_to(story.today + 400 * DAY)

    other_acts = (
        deal_in_sold_class, deal_in_sold_class, _freeze_twice, maintain, license_right,
        assign, surrender, extend, correct_owner,
    )  # fmt: skip
    acts = (
        *[make_contract, repeat_contract] * 3,
        *[follow_contract] * 2,
        *rng.sample(other_acts, 3),
    )
    make_contract(story)
    while len(story.steps) < max_steps:
        story.office = rng.choose(offices)
        story.jump_to(story.today + rng.choose((0, 0, 0, 0, 0, 1, 45)) * DAY)
        rng.choose(acts)(story)


def make_contract(story: Story, grantor: PartyId | None = None, goods: tuple[int, ...] = ()) -> None:
    """Sell a share, license for a royalty, or pledge, with or without a name and a date."""
    rng = story.rng
    grantor = grantor or story.draw_owner()
    parties = (story.right_id, story.office, grantor, story.draw_counterparty(grantor))
    share = rng.choose((Fraction(1, 4), story.right.title.share_of(grantor) or Fraction(1)))
    territory = tuple(sorted({*story.draw_territory(), *story.draw_territory()}))
    royalty = Royalty(Money(1_000, "USD"), Term(months=1), None, None)
    contracts: dict[str, _Contract] = {
        "assign": steps.Assign(*parties, share, territory=territory if rng.happens(1, 8) else ()),
        "license": steps.License(*parties, territory, rng.happens(1, 4), rng.choose(_LICENCE_TERMS), royalty=royalty),
        "pledge": steps.Pledge(*parties),
    }
    verb = rng.choose(tuple(contracts))
    contract = with_fields(
        contracts[verb],
        part_of=goods or (story.draw_goods() if rng.happens(1, 3) else ()),
        signed=story.draw_signing_date(),
        consent=story.draw_consent(),
        contract=draw_contract_name(story),
    )
    story.add_step(verb, contract)


def draw_contract_name(story: Story) -> str:
    """Draw a new name for a contract, or none."""
    return story.rng.choose(("", f"contract-{len(story.steps)}"))


def repeat_contract(story: Story) -> None:
    """Submit a recent contract or payment at the current office, sometimes with another date, name or scope."""
    rng = story.rng
    requests = [
        (step.verb, step.act)
        for step in story.steps
        if step.right == story.right_id and isinstance(step.act, _Contract | steps.Pay)
    ]
    verb, act = rng.choose(requests[-6:])
    if not isinstance(act, steps.Pay) and rng.happens(1, 4):
        changes = {"signed": story.draw_signing_date(), "contract": "", "part_of": story.draw_goods()}
        field = rng.choose(tuple(changes))
        act = with_fields(act, **{field: changes[field]})
    story.add_step(verb, with_fields(act, at_office=story.office))


def follow_contract(story: Story) -> None:
    """Reverse a recent contract, or pay its royalty, at its own office or the current one."""
    rng = story.rng
    acts = [step.act for step in story.steps if step.right == story.right_id]
    act = rng.choose([act for act in acts if isinstance(act, _Contract)][-6:])
    office = rng.choose((act.at_office, story.office))
    name = rng.choose(("", act.contract))
    if isinstance(act, steps.Assign):
        story.add_step("assign", steps.Assign(act.right, office, act.assignee, act.assignor, act.share, act.part_of))
    elif isinstance(act, steps.Pledge):
        story.add_step("discharge", steps.OfHolder(act.right, office, act.creditor, name))
    elif act.royalty and rng.happens(1, 2):
        payment = steps.Pay(act.right, office, ROYALTY, act.licensee, rng.choose((None, Money(300, "USD"))))
        story.add_step("pay", with_fields(payment, contract=draw_contract_name(story)))
    else:
        story.add_step("end-licence", steps.OfHolder(act.right, office, act.licensee, name))


def deal_in_sold_class(story: Story) -> None:
    """Sell a class, and let the buyer or the seller deal in it without naming the division."""
    seller = story.draw_owner()
    buyer = story.draw_counterparty(seller)
    goods = (story.rng.choose(GOODS),)
    share = story.right.title.share_of(seller) or Fraction(1)
    sale = steps.Assign(story.right_id, story.office, seller, buyer, share, goods, consent=story.draw_consent())
    story.add_step("assign", with_fields(sale, contract=draw_contract_name(story)))
    make_contract(story, story.rng.choose((buyer, buyer, seller)), goods)


def _freeze_twice(story: Story) -> None:
    """Enter two freezing orders, and try a contract after lifting each, by name or not."""
    rng = story.rng
    orders = [steps.Simple(story.right_id, story.draw_signer(), by=story.draw_party()) for _ in range(2)]
    for order in orders:
        story.add_step("freeze", order)
    for order in rng.sample(orders, 2):
        story.add_step("unfreeze", with_fields(order, by=story.choose_mostly([order.by], [None])))
        make_contract(story)
