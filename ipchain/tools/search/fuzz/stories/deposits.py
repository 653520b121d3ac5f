"""A story's part on confidential texts and their deposit."""

from typing import Final

from ipchain.foundation.names import RightId
from ipchain.foundation.random_streams import RandomStream
from ipchain.identity.confidential import make_placeholder_text
from ipchain.rights.office_law.legal_profile import Kind, Term
from ipchain.rights.records.items import DEPOSIT_KINDS
from ipchain.scenario.sections import steps
from ipchain.tools.search.fuzz.stories.acts import assign, examine, extend, license_right, pledge, surrender
from ipchain.tools.search.fuzz.stories.deadlines import act_at_next_deadline
from ipchain.tools.search.fuzz.stories.story import DAY, KINDS, PARTIES, Story

_STEPS_ON_DEPOSITS: Final = 22
_DEPOSIT_TERMS: Final = (None, None, None, Term(days=1), Term(months=6), Term(months=30), Term(months=31))


def add_deposits(story: Story, rng: RandomStream) -> None:
    """In half of the stories, add a right of any kind that its office registers, and deposit texts for it."""
    if rng.happens(1, 2):
        return
    story.rng = rng
    story.right_id = RightId("stamped")
    max_steps = len(story.steps) + _STEPS_ON_DEPOSITS

    candidates = [(office, kind) for office in story.core_offices for kind in story.laws[office].kinds]
    rare_candidates = [(office, kind) for office, kind in candidates if kind not in KINDS]
    story.office, kind = rng.choose(candidates + rare_candidates * 4)
    filing = steps.Register(story.right_id, kind, story.office, PARTIES[0], "STAMPED")
    story.add_step("register", filing, _draw_confidential_text(story) if rng.happens(1, 2) else None)
    if story.registers.right(story.right_id) is None:
        return

    other_acts = (
        assign,
        license_right,
        pledge,
        extend,
        examine,
        surrender,
        act_at_next_deadline,
    )
    acts = (
        _deposit_text,
        *[_act_on_deposit] * 6,
        *[_act_at_deposit_deadline] * 2,
        _record_death,
        *rng.sample(other_acts, 3),
    )
    if kind is Kind.WORK and rng.happens(1, 2):
        _record_death(story)
    while len(story.steps) < max_steps:
        has_live_deposit = any(not deposit.is_erased(story.today) for deposit in story.registers.deposits.values())
        has_text = any(step.confidential for step in story.steps)
        if has_live_deposit or (has_text and rng.happens(1, 3)):
            rng.choose(acts)(story)
        else:
            _deposit_text(story)


def _draw_confidential_text(story: Story) -> steps.Confidential:
    rng = story.rng
    readers = tuple(dict.fromkeys((story.office, *rng.sample(story.offices, rng.below(3)))))
    release = rng.choose(_DEPOSIT_TERMS)
    erase_after = rng.choose((None, *_DEPOSIT_TERMS))
    code = rng.choose(("", "", "open"))
    return steps.Confidential(
        readers, make_placeholder_text(1), is_deposit=True, code=code, release=release, erase_after=erase_after
    )


def _deposit_text(story: Story) -> None:
    kind = story.rng.choose(DEPOSIT_KINDS)
    right_id = story.right_id if "-" in kind or story.rng.happens(2, 3) else RightId("")
    deposit = steps.Deposit(story.office, story.draw_owner(), kind, right_id)
    story.add_step("deposit", deposit, _draw_confidential_text(story))


def _act_on_deposit(story: Story) -> None:
    """Disclose, prove, publish or erase one of the last two texts, mostly at its own office."""
    rng = story.rng
    source = rng.choose([step for step in story.steps if step.confidential][-2:])
    office = story.choose_mostly([source.office], story.core)
    is_altered = rng.happens(1, 5)
    verb = rng.choose(("disclose", "disclose", "disclose", "prove", "publish", "publish", "erase"))
    if verb == "disclose":
        code = rng.choose(("open", "open", "shut", ""))
        readers = (rng.choose(story.core),)
        story.add_step(verb, steps.Disclose(source.id, office, readers, code, is_altered))
    elif verb == "prove":
        story.add_step(verb, steps.Prove(source.id, rng.choose(story.core), is_altered))
    else:
        is_requested = verb == "publish" and rng.happens(1, 3)
        requester = story.draw_owner() if is_requested else None
        story.add_step(verb, steps.OnDeposit(source.id, office, requester, RightId(source.right), source.office))


def _act_at_deposit_deadline(story: Story) -> None:
    """Jump to a day of release or erasure, or to the day before, and act on a deposit."""
    deposits = story.registers.deposits.values()
    days = [day for deposit in deposits for day in (deposit.release_on, deposit.erased_on) if day]
    if future_days := [day for day in days if day > story.today]:
        story.jump_to(story.rng.choose(future_days) - story.rng.below(2) * DAY)
        _act_on_deposit(story)


def _record_death(story: Story) -> None:
    if story.right.kind is Kind.WORK or story.rng.happens(1, 6):
        years_ago = story.rng.choose((-1, 0, 49, 50, 69, 70, 71))
        story.add_step("death", steps.Death(story.right_id, story.office, story.today - 365 * years_ago * DAY))
