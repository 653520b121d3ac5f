"""Governance: who votes with how many votes, by which rule, who can stop a decision, and each motion's ballots."""

from collections.abc import Iterator, Sequence
from typing import Final

from ipchain.governance.constitution import KINDS
from ipchain.report.data.governance import Governance, MotionShown, RuleShown, VoterShown
from ipchain.report.data.run import RunData
from ipchain.report.document.blocks import (
    AuthorText,
    Block,
    Bullets,
    Code,
    Content,
    Finding,
    Group,
    Heading,
    Paragraph,
    Span,
    Table,
    add_notes,
    badge,
)
from ipchain.report.page.writer import SectionLocalizer
from ipchain.scenario.sections.voters import PREFIX

MODELS: Final = ("one-office-one-vote", "weighted", "two-chamber", "lead-office", "rotating-chair")
"""The models that have a name and a sentence. A plugin's model has neither."""

_MOST_OF_LOAD: Final = 3
"""So many motions of a load are shown with their ballots."""

_TONES: Final = {"adopted": "good", "yes": "good", "rejected": "stop", "no": "stop"}


def blocks(run: RunData, say: SectionLocalizer) -> Iterator[Block]:
    """Every run has a constitution; motions are shown where there were any."""
    governance, motions = run.governance, run.governance.motions
    adopted = sum(motion.outcome == "adopted" for motion in motions)
    yield Finding(say(governance.model if governance.model in MODELS else "own-model"))
    yield Finding(say("count", adopted=adopted, total=len(motions)) if motions else say("no-motions"))
    yield Heading(say("votes"))
    yield _votes(governance, [office.code for office in run.head.offices], say)
    yield Heading(say("rules"))
    yield say.table(
        "rules",
        say("caption-rules"),
        governance.rules,
        head_decision=lambda rule: _kind(rule.decision, say),
        head_quota=lambda rule: _quota(rule, say),
        head_veto_of=lambda rule: say.offices(rule.veto) or say("no-veto"),
        head_period=lambda rule: say.length(rule.period_us),
    )
    yield from _settings(governance, say)
    if motions:
        yield Heading(say("motions"))
    if governance.voters:
        yield _voters(governance.voters, say)
    left_out = set([one.name for one in motions if one.name.startswith(PREFIX)][_MOST_OF_LOAD:])
    for number, motion in enumerate(motions, 1):
        if motion.name not in left_out:
            yield Group("article", tuple(_motion(motion, number, say)), "motion")
    if left_out:
        yield Paragraph(say("motions-left-out", count=len(left_out)), "note")
    if governance.refused:
        yield Heading(say("refused"))
        yield Bullets(
            [
                (
                    say("refused-at", name=one.name, office=say.office(one.office)),
                    " ",
                    one.reason_said or Code(one.reason),
                )
                for one in governance.refused
            ]
        )


def _voters(voters: Sequence[VoterShown], say: SectionLocalizer) -> Table:
    def part(count: int, total: int) -> str:
        return say("part-of", count=count, total=total, share=say.share(count / total)) if total else ""

    return say.table(
        "voters",
        say("caption-voters"),
        voters,
        head_office=lambda one: (say.office(one.office), " ", AuthorText(one.bloc)),
        head_voted=lambda one: part(one.voted, one.entitled),
        head_losing=lambda one: part(one.lost, one.sided),
    )


def _settings(governance: Governance, say: SectionLocalizer) -> Iterator[Block]:
    for act, count in governance.endorse:
        yield Paragraph(say("endorse", act=act, count=count))
    if clause := governance.emergency:
        offices, time = say.offices(clause.signers), say.length(clause.after_us)
        yield Paragraph(say("emergency", offices=offices, count=clause.needed, time=time))
    if governance.lost:
        yield say.table(
            "lost-entries",
            say("caption-lost"),
            governance.lost,
            head_lost_request=lambda one: AuthorText(one.reference),
            head_lost_right=lambda one: AuthorText(one.right),
            head_lost_office=lambda one: say.office(one.office),
            head_lost_block=lambda one: str(one.height),
            head_lost_refounding=lambda one: AuthorText(one.refounding),
        )


def _votes(governance: Governance, offices: Sequence[str], say: SectionLocalizer) -> Table:
    """Two columns for each chamber: the votes, and their share."""
    houses, veto = governance.houses, governance.rules[0].veto if governance.rules else ()
    head, foot = [say("head-office")], [say("total")]
    rows: dict[str, list[Content]] = {code: [(say.office(code), " ", Span(code, "note"))] for code in offices}
    for house in houses:
        name = say(f"chamber-{house.name}") if say.has(f"chamber-{house.name}") else house.name
        head += say("head-votes", chamber=name) if len(houses) > 1 else say("votes"), say("head-share")
        foot += say.number(house.total), say("needed", needed=house.needed, total=house.total)
        votes = dict(house.votes)
        for code, row in rows.items():
            row.extend((say.number(votes.get(code, 0)), say.share(votes[code] / house.total if code in votes else 0)))
    return Table(
        [*head, say("head-veto")],
        [[*row, say("has-veto" if code in veto else "has-no-veto")] for code, row in rows.items()],
        "votes",
        say("caption-votes"),
        styles=["", *["number"] * (2 * len(houses))],
        foot=[*foot, ""],
        stacks=False,
    )


def _kind(decision: str, say: SectionLocalizer) -> str:
    return say(decision if decision in KINDS else "any-decision")


def _quota(rule: RuleShown, say: SectionLocalizer) -> str:
    quota = "{}/{}".format(*rule.quota)
    said = say(f"quota-more-of-{rule.quota_of}" if rule.more_than else f"quota-of-{rule.quota_of}", quota=quota)
    return say("quota-present", quota=said, present="{}/{}".format(*rule.present)) if rule.present[0] else said


def _motion(motion: MotionShown, number: int, say: SectionLocalizer) -> Iterator[Block]:
    concerns = _kind(motion.concerns, say) if motion.concerns in {"", *KINDS} else say.office(motion.concerns)
    yield Heading((_kind(motion.kind, say), " · ", AuthorText(concerns), " ", Code(motion.name)), level=4)
    result = badge(_TONES.get(motion.outcome, "wait"), say(motion.outcome or "undecided"))
    yield Paragraph((result, " ", say.sentences(*_decided(motion, say))))
    opened, closes = say.time(motion.opened_at), say.time(motion.closes_at)
    yield Paragraph(say("proposed", office=say.office(motion.proposer), opened=opened, closes=closes))
    if motion.obstacle_said:
        yield Paragraph((say("obstacle"), " ", motion.obstacle_said))
    entitled, voted = dict(motion.entitled), {ballot.voter for ballot in motion.ballots if ballot.choice}
    if motion.ballots:
        yield say.table(
            f"ballots-{number}",
            say("caption-ballots", name=motion.name),
            motion.ballots,
            head_office=lambda one: say.office(one.voter),
            head_choice=lambda one: add_notes(
                badge(_TONES.get(one.choice, "wait"), say(one.choice or "not-taken")), one.reason_said
            ),
            head_counted=lambda one: one.choice and say.number(entitled.get(one.voter, 0)),
            head_block=lambda one: say.number(one.height),
        )
    else:
        yield Paragraph(say("no-ballots"))
    if silent := [office for office in entitled if office not in voted]:
        yield Paragraph(say("silent", offices=say.offices(silent)), "note")


def _decided(motion: MotionShown, say: SectionLocalizer) -> Iterator[str]:
    if motion.decided_at is None:
        yield say("told-undecided")
        return
    yield say("told-early" if motion.early else "told-in-time", time=say.time(motion.decided_at))
    if motion.in_force_from is not None:
        yield say("told-in-force" if motion.enacted else "told-not-yet", height=motion.in_force_from)
