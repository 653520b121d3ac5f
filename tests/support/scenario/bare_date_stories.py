"""Random stories with bare dates, and the outcomes in which two runs of one story must agree."""

from datetime import date, timedelta
from random import Random

from ipchain.foundation.trace import CalendarJumped, MotionDecided, StepDecided

OFFICES = ("EM", "DE", "GB")
PARTIES = ("Ann", "Bob", "Cy")


def draw_story(seed):
    """Draw a scenario in which no step waits for a later one, and no ballot comes after its motion's day."""
    rng = Random(seed)
    day = date(2026, 1, 1) + timedelta(days=rng.choice((0, 12, 400)))
    home = rng.choice(OFFICES)
    kind = rng.choice(("trade-mark", "design"))
    lines = [f"{{at: {day}, register: {{right: nova, kind: {kind}, at_office: {home}, owner: Ann}}}}"]
    for number in range(rng.randint(2, 5)):
        day += timedelta(days=rng.choice((0, 0, 1, 40, 200, 1800, 3500)))
        spelling = rng.choice((str(day), str(day), f"{day.day} {day:%B %Y}"))
        timing = rng.choice(("", *(f"{key}: {spelling}, " for key in ("at", "at", "at", "on", "date", "when"))))
        first_step, *later_steps = _draw_steps(rng, f"named-{number}", home, day if timing else None)
        lines += [f"{{{timing}{first_step}}}", *(f"{{{step}}}" for step in later_steps)]

    settings = (
        f"consensus: {rng.choice(('hub', 'hub', 'raft', 'pbft'))}",
        f"dated_by: {rng.choice(('order', 'receipt'))}",
        rng.choice(("", "governance: {voting_period: 30 s}", "governance: {quota_of: cast}")),
    )
    head = f"ipchain: 1\ntitle: Story\noffices: [{', '.join(OFFICES)}, FR]\nparties: [{', '.join(PARTIES)}]"
    return "\n".join((head, *settings, "steps:", *(f"  - {line}" for line in lines), ""))


def _draw_steps(rng, name, home, day):
    """Draw one or two steps. `day` is the date of the first, if it has one."""
    seller, buyer = rng.sample(PARTIES, 2)
    other = rng.choice([office for office in OFFICES if office != home])
    ballots = ", ".join(f"{office}: yes" for office in rng.sample(OFFICES, rng.choice((1, 3))))
    vote = f"vote: {{proposal: {name}, ballots: {{{ballots}}}}}"
    motion = f"id: {name}, propose: {{at_office: {other}, decision: suspend-office, office: {home}}}"
    return rng.choice(
        (
            [f"assign: {{right: nova, at_office: {home}, from: {seller}, to: {buyer}}}"],
            [f"assign: {{right: nova, at_office: {home}, from: Ann, to: Bob}}"],
            [f"license: {{right: nova, at_office: {home}, from: {seller}, to: {buyer}, territory: [{home}]}}"],
            [f"renew: {{right: nova, at_office: {home}}}"],
            [f"surrender: {{right: nova, at_office: {home}}}"],
            [f"extend: {{right: nova, at_office: {home}, to: [{other}]}}"],
            [
                f"id: {name}, certify: {{right: nova, at_office: {home}}}",
                f"verify: {{certificate_of: {name}, at_office: {other}}}",
            ],
            [motion, vote],
            [motion, f"at: {day}, {vote}"] if day else [motion, vote],
        )
    )


def list_outcomes(trace, first_day=None):
    """List the outcome and legal date of each step except jumps, and the outcome of each motion."""
    today = ""
    outcomes = {}
    for _, event in trace.only(CalendarJumped, StepDecided, MotionDecided):
        if isinstance(event, CalendarJumped):
            today = event.to
        elif isinstance(event, MotionDecided):
            outcomes[f"motion {event.motion}"] = event.outcome
        elif event.outcome != "jumped":
            outcomes[event.step] = (event.outcome, event.reason, today or str(first_day))
    return outcomes
