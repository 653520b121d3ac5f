"""Acts on and around the last day of a period: priority, opposition, renewal, lapse and restoration."""

from collections.abc import Iterator
from datetime import date
from functools import partial

from msgspec.structs import replace as with_fields

from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.maintenance import restoration
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.legal_profile import Kind, Term
from ipchain.rights.records import periods
from ipchain.rights.records.parts import GRANT, RegisterPart
from ipchain.rights.records.settling import find_first_protected_day
from ipchain.scenario.sections import steps
from ipchain.tools.search.fuzz.stories.acts import (
    attack_basis,
    challenge_right,
    claim_priority,
    examine,
    extend,
    license_right,
    oppose,
    refuse,
    renew,
    surrender,
    transform,
)
from ipchain.tools.search.fuzz.stories.story import DAY, GOODS, AddAct, Story


def act_at_next_deadline(story: Story) -> None:
    """Jump to the end of one of the next periods, and add the act that depends on it."""
    rng = story.rng
    deadlines = [(day, add_act) for day, add_act in _list_deadlines(story) if day >= story.today]
    if not deadlines:
        story.jump_to(story.today + rng.between(1, 400) * DAY)
        return

    deadlines.sort(key=lambda deadline: deadline[0])
    nearest_deadlines = deadlines[: rng.choose((1, 2, 4, 8))]
    act_around(story, *rng.choose(nearest_deadlines))


def act_around(story: Story, nominal_day: date, add_act: AddAct) -> None:
    """Add an act on the last day of a period, after it, or later with an earlier date of receipt.

    `nominal_day` is the last day before closing days move it.
    """
    rng = story.rng
    last_day = story.laws[story.office].compute_deadline(nominal_day, Term())
    days = rng.choose(
        (
            (nominal_day,),
            (nominal_day + DAY,),
            (last_day,),
            (last_day + DAY,),
            (nominal_day - DAY, last_day + DAY),
            (),
        )
    )
    for day in days:
        story.jump_to(day)
        add_act(story)
    if not days:
        story.jump_to(last_day + rng.choose((1, 5, 14, 15)) * DAY)
        story.received_on = min(story.today, last_day + rng.choose((0, 0, 1)) * DAY)
        add_act(story)


def _list_deadlines(story: Story) -> Iterator[tuple[date, AddAct]]:
    """Yield the last day of each period, before closing days move it, with the act whose outcome depends on it.

    A deadline that is yielded several times is chosen more often.
    """
    right = story.right
    part = story.part
    law = story.laws[story.office]

    yield _find_priority_period(story, story.office).nominal_last_day or right.filed_on, claim_priority
    if right.kind is Kind.PATENT:
        priority_date = (right.basis and right.basis.priority_date) or right.filed_on
        for months in (30, 31):
            yield from [(add_term(priority_date, Term(months=months)), extend)] * 2
    yield from ((licence.until - DAY, license_right) for licence in right.licences if licence.until)
    for tacit_part in right.tacit:
        yield tacit_part.status_history[0].since - DAY, license_right

    if international := right.international:
        yield from [(international.independent_from - DAY, attack_basis)] * 2
        yield international.expires_on - DAY, renew
        yield (international.grace_until or international.expires_on) - DAY, renew
        challenges = right.items.challenges
        loss_days = [challenge.decided_on for challenge in challenges if challenge.lost and challenge.decided_on]
        if fall := right.find_cessation(story.today):
            loss_days.append(fall.since)
        for day in loss_days:
            yield from [(add_term(day, Term(months=3)), transform)] * 3

    if part is not None and part.is_live:
        yield from _list_deadlines_of_part(story, part, law.kinds[right.kind].renewal_opens)


def _list_deadlines_of_part(
    story: Story, part: RegisterPart, renewal_opens: Term | None
) -> Iterator[tuple[date, AddAct]]:
    """Yield the deadlines for opposition, renewal, refusal and challenges in the current office's register."""
    right = story.right
    law = story.laws[story.office]
    for end, add_act in (
        (part.opposable_until, oppose),
        (part.expires_on, renew),
        (part.grace_until, renew),
    ):
        if end:
            yield end - DAY, add_act
    if part.opposable_until and GRANT in part.awaits:
        yield part.opposable_until - DAY, examine
    if part.expires_on and renewal_opens:
        first_day = add_term(part.expires_on - DAY, Term(-renewal_opens.years, -renewal_opens.months))
        first_day -= renewal_opens.days * DAY
        yield first_day - DAY, renew
    if part.route in {"madrid", "hague"}:
        refusal_months = law.value(f"{part.route}.refusal_months") or 12
        yield add_term(part.filed_on, Term(months=refusal_months)), refuse

    registered_on = find_first_protected_day(part)
    for ground, key in (("non-use", "after"), ("invalidity", "within"), ("title", "within")):
        period = law.value(f"registers.KIND.challenges.{ground}.{key}", right.kind)
        if not isinstance(period, Term):
            continue
        start_days: list[date | None] = [registered_on]
        if ground == "non-use":
            if part.opposable_until:
                start_days.append(part.opposable_until - DAY)
            start_days += (use.day for use in right.items.uses)
        for start in filter(None, start_days):
            yield add_term(start, period), partial(challenge_right, ground=ground)


def _find_priority_period(story: Story, office: OfficeId) -> Grounds:
    """Find the period to claim the right's priority at an office. A kind that has none gets that of a patent."""
    right = story.right
    kind = right.kind if (right.kind, right.kind) in periods.PRIORITY_PERIODS else Kind.PATENT
    period = periods.find_priority_period(kind, right.filed_on, kind, story.laws[office])
    assert period is not None, kind
    return period


def lapse(story: Story) -> None:
    """Miss the next fee or renewal, and ask for restoration: soon, or at the end of its window."""
    part = story.part
    if part is not None and part.is_live:
        end_days = (part.lapse.day if part.lapse else None, part.grace_until or part.expires_on)
        first_end = min(filter(None, end_days), default=story.today)
        story.jump_to(first_end + story.rng.choose((-1, 0, 0, 1, 20)) * DAY)

    case = with_fields(story.registers.build_rule_context(story.office, story.right.history[-1]), today=story.today)
    window = restoration.judge_restoration(case, story.right, story.part).grounds if story.part else None
    _restore_within(story, window)


def claim_too_late(story: Story) -> None:
    """Claim a priority after its period, and ask for its restoration."""
    rng = story.rng
    office = rng.choose(story.core_offices)
    if _find_priority_period(story, office).is_over(story.today):
        file_again(story, story.office, words=f"TOLD {len(story.steps)}")

    missed_period = _find_priority_period(story, office)
    law = story.laws[office]
    filing_period = periods.find_priority_restoration_period(missed_period, "priority", law)
    request_period = periods.find_priority_restoration_period(missed_period, "priority_request", law)
    last_days = [day for day in (missed_period.last_day, filing_period.nominal_last_day, filing_period.last_day) if day]
    story.jump_to(rng.choose(last_days) + rng.choose((0, 1, 1, -20)) * DAY)
    file_again(story, office, priority_of=story.right_id)
    _restore_within(story, request_period if request_period.stated_facts else filing_period)


def _restore_within(story: Story, window: Grounds | None) -> None:
    """Ask for restoration, mostly around the end of this window if it has one."""
    if window and window.nominal_last_day and story.rng.happens(2, 3):
        act_around(story, window.nominal_last_day, _restore)
    else:
        story.jump_to(story.today + story.rng.choose((0, 0, 0, 30, 400, 4_000)) * DAY)
        _restore(story)


def _restore(story: Story) -> None:
    signer = story.choose_mostly([story.office], [story.draw_signer()])
    story.add_step("restore", steps.Simple(story.right_id, signer))


def file_second_application(story: Story) -> None:
    """File the same words again, perhaps after the first filing has ended, and claim priority from the second."""
    rng = story.rng
    if rng.happens(1, 2):
        file_again(story, story.office, words=f"TOLD {len(story.steps)}")
    for add_act in rng.sample((surrender, refuse, extend, claim_priority), rng.below(3)):
        add_act(story)

    story.jump_to(story.today + rng.choose((0, 1, 30)) * DAY)
    file_again(story, rng.choose((story.office, rng.choose(story.core_offices))))
    story.jump_to(story.today + rng.below(100) * DAY)
    if rng.happens(1, 4):
        extend(story)
    else:
        file_again(story, rng.choose(story.core_offices), priority_of=story.right_id)


def file_again(story: Story, office: OfficeId, **overrides: object) -> None:
    """Let an owner file the same subject matter, and go on with that right."""
    earlier_right = story.right
    right_id = RightId(f"told-{len(story.steps)}")
    kind = story.choose_mostly([earlier_right.kind], (Kind.PATENT, Kind.UTILITY_MODEL))
    goods = (story.draw_goods() or GOODS) if kind is Kind.TRADE_MARK else ()
    filing = steps.Register(right_id, kind, office, story.draw_owner(), earlier_right.words, goods)
    story.add_step("register", with_fields(filing, **overrides))
    if story.registers.right(right_id) is not None:
        story.focus_on(right_id, office)
