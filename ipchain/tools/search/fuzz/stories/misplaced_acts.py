"""A story's part on acts at the wrong office, or by the wrong party."""

from collections.abc import Sequence
from functools import partial
from itertools import product
from typing import Final

from msgspec.structs import replace as with_fields

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.foundation.random_streams import RandomStream
from ipchain.rights.life_cycles.lifecycle import State
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.records.items import ROYALTY
from ipchain.scenario.sections import steps
from ipchain.tools.search.fuzz.stories.acts import (
    assign,
    challenge_right,
    discharge,
    freeze,
    license_right,
    pledge,
    record_use,
    renew,
    seize,
    sell,
    surrender,
    uphold,
)
from ipchain.tools.search.fuzz.stories.deadlines import lapse
from ipchain.tools.search.fuzz.stories.duties import pay, pay_when_due
from ipchain.tools.search.fuzz.stories.story import DAY, FEES, GOODS, KINDS, PARTIES, AddAct, Story

_MISPLACED_STEPS: Final = 24


def add_misplaced_acts(story: Story, rng: RandomStream) -> None:
    """In half of the stories, add a right at several offices, and series of acts of which one is misplaced.

    A misplaced act comes at the wrong office, or from the wrong party.
    """
    kind = rng.choose(KINDS)
    candidates = [office for office in story.core_offices if kind in story.laws[office].kinds]
    if len(candidates) < 2 or rng.happens(1, 2):
        return
    story.rng = rng
    story.right_id = RightId("spread")
    story.has_stated_days = False
    max_steps = len(story.steps) + _MISPLACED_STEPS

    offices = rng.sample(candidates, min(3, len(candidates)))
    is_mark = kind is Kind.TRADE_MARK
    has_fees = not is_mark or rng.happens(1, 4)
    filing = steps.Register(story.right_id, kind, offices[0], PARTIES[0], "SPREAD", GOODS if is_mark else ())
    if has_fees:
        filing = with_fields(filing, fees="played", duties=tuple(product(offices, FEES)))
    story.add_step("register", filing)
    if story.registers.right(story.right_id) is None:
        return

    route = rng.choose(("", "direct"))
    story.add_step("extend", steps.Extend(story.right_id, offices[0], tuple(sorted(offices[1:])), route))
    for part in story.right.list_live_parts(story.today):
        if part.state is State.EXAMINATION and part.office in offices:
            story.add_step("grant", steps.Examine(story.right_id, part.office))
    story.jump_to(story.today + rng.choose((10, 400) if has_fees else (10, 400, 2_500, 2_500)) * DAY)

    while len(story.steps) < max_steps:
        series = _draw_series(story, is_mark=is_mark, has_fees=has_fees)
        office, other_office = rng.sample(offices, 2)
        _add_series_with_misplaced_act(story, series, office, other_office)


def _draw_series(story: Story, *, is_mark: bool, has_fees: bool) -> Sequence[AddAct]:
    """Draw a series of acts, each of which depends on those before it."""
    rng = story.rng
    dealing = rng.choose((assign, license_right, pledge, surrender))
    candidates: list[Sequence[AddAct]] = [
        (rng.choose((assign, sell)), dealing),
        (pledge, sell, dealing),
        (license_right, rng.choose((record_use, license_right)), dealing),
        (rng.choose((pledge, seize)), discharge, dealing),
        (freeze, dealing, freeze),
        (challenge_right, dealing, uphold),
    ]
    revocation_series = (record_use, partial(challenge_right, ground="non-use"), uphold)
    fee_series = (pay_when_due, rng.choose((pay, renew, lapse)))
    if is_mark:
        candidates += [revocation_series] * 3
    if has_fees:
        candidates += [fee_series] * 3
    return rng.choose(candidates)


def _add_series_with_misplaced_act(
    story: Story, series: Sequence[AddAct], office: OfficeId, other_office: OfficeId
) -> None:
    """Add the acts at `office`. One comes at the other office instead, at both, or from a party without title."""
    misplaced_index = story.rng.below(len(series))
    drawn_mistake = story.rng.choose(("other-office", "other-office", "both", "non-owner", "non-owner"))
    for index, add_act in enumerate(series):
        mistake = drawn_mistake if index == misplaced_index else ""
        story.office = other_office if mistake == "other-office" else office
        story.non_owners = _list_parties_without_title(story) if mistake == "non-owner" else []
        add_act(story)

        step = story.steps[-1]
        if mistake == "both" and isinstance(step.act, steps.RightAct):
            repeated_act = with_fields(step.act, at_office=other_office)
            if isinstance(repeated_act, steps.Pay) and repeated_act.duty != ROYALTY:
                # The other office may use another currency, and a scenario file cannot state a wrong one.
                repeated_act = with_fields(repeated_act, amount=None)
            story.add_step(step.verb, repeated_act)
        if index == 0:
            story.jump_to(story.today + DAY)


def _list_parties_without_title(story: Story) -> list[PartyId]:
    """List former owners, unsuccessful buyers, licensees and creditors; if there are none, strangers."""
    right = story.right
    sales = [step.act for step in story.steps if step.right == right.id and isinstance(step.act, steps.Assign)]
    involved_parties = [party for sale in sales for party in (sale.assignor, sale.assignee)]
    involved_parties += [*story.list_licensees(), *(interest.holder for interest in right.items.interests)]
    non_owners = [party for party in PARTIES if not right.title.share_of(party)]
    return [party for party in non_owners if party in involved_parties] or non_owners
