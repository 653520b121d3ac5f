"""A story's part on registers that each have their own title."""

from collections.abc import Callable, Sequence
from fractions import Fraction
from functools import partial
from typing import Final

from msgspec.structs import replace as with_fields

from ipchain.foundation.names import OfficeId, RightId
from ipchain.foundation.random_streams import RandomStream
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.scenario.sections import steps
from ipchain.tools.search.fuzz.stories.acts import (
    assign,
    certify,
    challenge_right,
    extend,
    freeze,
    seize,
    sell_twice,
    surrender,
    uphold,
)
from ipchain.tools.search.fuzz.stories.contracts import deal_in_sold_class, make_contract
from ipchain.tools.search.fuzz.stories.dealings import assign_for_territory, end_head_licence
from ipchain.tools.search.fuzz.stories.holders import correct_owner
from ipchain.tools.search.fuzz.stories.story import DAY, GOODS, PARTIES, Story

_Contract = steps.Assign | steps.License | steps.Pledge
_STEPS_ON_SEPARATE_REQUESTS: Final = 30


def add_separate_requests(story: Story, rng: RandomStream) -> None:
    """Add a mark at several offices, whose contracts reach some of them at once, late, by `record`, or never."""
    candidates = [office for office in story.core_offices if Kind.TRADE_MARK in story.laws[office].kinds]
    origins = [office for office in candidates if office != INTERNATIONAL_BUREAU]
    if len(origins) < 2:
        return
    story.rng = rng
    story.has_stated_days = False
    story.non_owners = []
    max_steps = len(story.steps) + rng.between(8, _STEPS_ON_SEPARATE_REQUESTS)

    right_id = RightId("apart")
    origin, *other_offices = offices = list(rng.sample(origins, min(3, len(origins))))
    story.focus_on(right_id, origin)
    story.add_step("register", steps.Register(right_id, Kind.TRADE_MARK, origin, PARTIES[0], "APART", GOODS))
    if story.registers.right(right_id) is None:
        return
    for office in other_offices:
        story.add_step("extend", steps.Extend(right_id, origin, (office,), rng.choose(("", "direct"))))
    if INTERNATIONAL_BUREAU in candidates:
        offices.append(INTERNATIONAL_BUREAU)
    story.jump_to(story.today + 400 * DAY)

    other_acts: Sequence[Callable[[Story], object]] = (
        deal_in_sold_class, assign_for_territory, assign, sell_twice, correct_owner,
        win_title, end_head_licence, freeze, seize, surrender, extend,
        certify, make_contract,
    )  # fmt: skip
    requests = [partial(_request_at_several, offices=offices)] * 3
    acts: Sequence[Callable[[Story], object]] = (*requests, record_changes, *rng.sample(other_acts, 3))
    while len(story.steps) < max_steps:
        divisions = [name for name in (RightId("apart/2"), RightId("apart/3")) if story.registers.right(name)]
        story.focus_on(rng.choose((right_id, right_id, *divisions)), rng.choose(offices))
        story.jump_to(story.today + rng.choose((0, 0, 1, 45)) * DAY)
        rng.choose(acts)(story)


def _request_at_several(story: Story, offices: Sequence[OfficeId]) -> None:
    """Make a contract, and submit it to some of these offices too."""
    story.rng.choose((_sell_share, make_contract))(story)
    step = story.steps[-1]
    assert isinstance(step.act, _Contract), step
    for office in story.rng.sample(offices, story.rng.below(len(offices) + 1)):
        story.add_step(step.verb, with_fields(step.act, at_office=office))


def _sell_share(story: Story) -> None:
    """Assign all that an owner has, sometimes only for some classes."""
    seller = story.draw_owner()
    share = story.right.title.share_of(seller) or Fraction(1)
    sale = steps.Assign(story.right_id, story.office, seller, story.draw_counterparty(seller), share)
    story.add_step("assign", with_fields(sale, part_of=story.draw_goods(), signed=story.draw_signing_date()))


def record_changes(story: Story) -> None:
    """Bring the current office's register up to date."""
    story.add_step("record", steps.Simple(story.right_id, story.office))


def win_title(story: Story) -> None:
    """Challenge the title, and uphold that challenge."""
    challenge_right(story, "title")
    if "/" in story.right_id:  # a scenario file cannot name a challenge that a division has inherited
        story.add_step("decide", steps.Decide(story.right_id, story.draw_signer(), upheld=True))
    else:
        uphold(story)
