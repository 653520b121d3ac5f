"""The part that every story begins with: one right, its favoured acts, and jumps to the ends of periods."""

from collections.abc import Sequence
from itertools import product
from typing import Final

from msgspec.structs import replace as with_fields

from ipchain.rights.office_law.legal_profile import Kind
from ipchain.scenario.sections import steps
from ipchain.tools.search.fuzz.stories.acts import (
    assign,
    attack_basis,
    certify,
    challenge_right,
    choose_right_and_office,
    claim_priority,
    decide,
    discharge,
    examine,
    extend,
    file_right,
    freeze,
    license_right,
    maintain,
    pledge,
    record_use,
    seize,
    sell_twice,
    surrender,
)
from ipchain.tools.search.fuzz.stories.deadlines import (
    act_at_next_deadline,
    claim_too_late,
    file_second_application,
    lapse,
)
from ipchain.tools.search.fuzz.stories.story import DAY, FEES, GOODS, KINDS, PARTIES, AddAct, Story

_MAIN_STEPS: Final = 70


def add_main_part(story: Story) -> None:
    """File a right, extend it, and go on with random acts and jumps to the ends of periods."""
    rng = story.rng
    kinds = (*KINDS, Kind.PATENT, Kind.PATENT, Kind.DESIGN, Kind.DESIGN, Kind.DESIGN)
    kind = rng.choose([kind for kind in kinds if kind in story.laws[story.office].kinds])
    goods = GOODS if kind is Kind.TRADE_MARK else ()
    filing = steps.Register(story.right_id, kind, story.office, PARTIES[0], "TOLD", goods)
    if rng.happens(1, 3):
        filing = with_fields(filing, fees="played", duties=tuple(product(story.offices, FEES)))
    story.add_step("register", filing)

    if rng.happens(1, 5):
        story.jump_to(story.today + rng.between(1, 180) * DAY)
        claim_priority(story)
    if rng.happens(1, 3):
        certify(story)
    if rng.happens(3, 4):
        extend(story)

    favoured_acts = _draw_favoured_acts(story)
    jump_odds = rng.choose((3, 6, 15))
    while len(story.steps) < _MAIN_STEPS:
        choose_right_and_office(story)
        if story.pending_challenges and rng.happens(1, 4):
            decide(story)
        elif story.is_under_examination and rng.happens(1, 4):
            examine(story)
        elif story.awaited_steps and rng.happens(1, 4):
            story.add_awaited_step()
        elif rng.happens(1, jump_odds):
            act_at_next_deadline(story)
        else:
            rng.choose(favoured_acts)(story)

    for certificate in story.certificates[:3]:
        story.add_step("verify", steps.Verify(certificate, story.office))


def _draw_favoured_acts(story: Story) -> Sequence[AddAct]:
    """Draw the acts of this story. Each is listed 0, 1 or 6 times, which is its weight."""
    common_acts: tuple[AddAct, ...] = (
        assign, sell_twice, license_right, license_right, pledge, seize, discharge,
        freeze, surrender, challenge_right, record_use, examine, file_right, extend,
        certify, maintain,
    )  # fmt: skip
    acts = list(common_acts)
    acts += (lapse, lapse, claim_too_late, file_second_application, attack_basis)
    favoured_acts = [act for act in acts for _ in range(story.rng.choose((0, 1, 1, 6)))]
    return favoured_acts or common_acts
