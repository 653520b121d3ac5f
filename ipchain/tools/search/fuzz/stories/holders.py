"""A story's part on corrected owners and changed names."""

from functools import partial
from typing import Final

from ipchain.foundation.names import RightId
from ipchain.foundation.random_streams import RandomStream
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.scenario.sections import steps
from ipchain.tools.search.fuzz.stories.acts import (
    assign,
    challenge_right,
    choose_right_and_office,
    extend,
    freeze,
    license_right,
    maintain,
    uphold,
)
from ipchain.tools.search.fuzz.stories.story import GOODS, PARTIES, AddAct, Story

_STEPS_ON_HOLDERS: Final = 24


def add_holder_acts(story: Story, rng: RandomStream) -> None:
    """In half of the stories, correct owners and change names between other acts, mostly on a new right."""
    if rng.happens(1, 2):
        return
    story.rng = rng
    story.has_stated_days = False
    story.non_owners = []
    max_steps = len(story.steps) + _STEPS_ON_HOLDERS

    story.focus_on(RightId("told"), rng.choose(story.core_offices))
    kind = rng.choose((Kind.TRADE_MARK, Kind.TRADE_MARK, Kind.DESIGN, Kind.PATENT))
    goods = GOODS if kind is Kind.TRADE_MARK else ()
    story.add_step("register", steps.Register(RightId("held"), kind, story.office, PARTIES[0], "HELD", goods))
    if story.registers.right(RightId("held")) is not None:
        story.right_id = RightId("held")
        extend(story)

    acts: tuple[AddAct, ...] = (
        *[correct_owner, _change_name, assign] * 3,
        license_right, extend, maintain, freeze, partial(challenge_right, ground="title"), uphold,
    )  # fmt: skip
    while len(story.steps) < max_steps:
        choose_right_and_office(story)
        rng.choose(acts)(story)


def correct_owner(story: Story) -> None:
    """Correct an applicant or assignee, mostly at the office that entered it."""
    rng = story.rng
    family = story.right_id.partition("/")[0]
    acts = [step.act for step in story.steps if step.right in {family, story.right_id}]
    entered_owners = [(act.at_office, act.owner) for act in acts if isinstance(act, steps.Register)]
    entered_owners += [(act.at_office, act.assignee) for act in acts if isinstance(act, steps.Assign)]
    office, wrong_owner = story.choose_mostly(entered_owners, [(story.draw_signer(), story.draw_party())])
    owner = story.draw_counterparty(wrong_owner)
    in_place_of = wrong_owner if rng.happens(2, 3) else None
    story.add_step("correct", steps.Simple(story.right_id, office, owner=owner, in_place_of=in_place_of))


def _change_name(story: Story) -> None:
    """Change an owner's name here, or at the office that keeps the international registration."""
    rng = story.rng
    international = story.right.international
    keeper = international.renewing_office if international else story.office
    office = rng.choose((story.office, keeper if keeper in story.core else story.office))
    holder = story.draw_owner() if rng.happens(2, 3) else None
    new_name = rng.choose(("New Name", "Newer Name", "Newest Name"))
    story.add_step("record", steps.Simple(story.right_id, office, new_name=new_name, holder=holder))
