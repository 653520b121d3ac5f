"""Describe, before a run, how well the voting rules of linked ledgers fit, and the smallest change for a full fit.

One ledger (the receiver) may follow the decisions of another (the sender). The fit is the share of the sender's
winning coalitions whose decision the receiver would follow.
"""

from collections.abc import Iterator
from fractions import Fraction
from math import floor
from typing import Final

from ipchain.governance.constitution import Constitution, DecisionKind
from ipchain.governance.electorate import Rule
from ipchain.governance.errors import GameTooLarge
from ipchain.governance.fit import (
    FollowingTest,
    compute_fit,
    compute_required_quorum,
    count_offices_needed,
    find_remedies,
)
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.figures import format_decimal, format_exact_share, join_with_and

MAX_COALITIONS_NAMED: Final = 1_000_000

_KIND: Final = "<kind>"
"""A placeholder for the kind of decision, so that kinds with the same description can be grouped."""


def describe_fits(scenario: Scenario) -> Iterator[str]:
    """Describe the fit and its remedies for each ledger that follows another. Kinds with equal results are grouped."""
    constitutions = {ledger.name: ledger.governance.constitution for ledger in scenario.ledgers}
    for link in scenario.links:
        for following in link.follows:
            sender_name = link.get_peer(following.ledger)
            receiver_name = following.ledger
            sender = constitutions[sender_name]
            receiver = constitutions[receiver_name]

            kinds_by_description: dict[tuple[str, ...], list[DecisionKind]] = {}
            for kind in following.decisions:
                description = tuple(_describe_fit(sender_name, receiver_name, sender, receiver, kind, following.test))
                kinds_by_description.setdefault(description, []).append(kind)

            for (fit, *remedies), kinds in kinds_by_description.items():
                yield f"{receiver_name} follows {sender_name} on {join_with_and(kinds)} {fit}"
                other_kinds = f"; the same for {join_with_and(kinds[1:])}" if kinds[1:] else ""
                for remedy in remedies:
                    suffix = other_kinds if _KIND in remedy else ""
                    yield f"  {remedy.replace(_KIND, kinds[0])}{suffix}"


def format_fit(share: Fraction) -> str:
    """Format a fit in per cent, rounded down so that only a full fit reads 100 %."""
    return f"{format_decimal(Fraction(floor(share * 1000), 10))} %"


def _describe_fit(
    sender_name: str,
    receiver_name: str,
    sender: Constitution,
    receiver: Constitution,
    kind: DecisionKind,
    test: FollowingTest,
) -> Iterator[str]:
    """Yield the fit for one kind of decision, and then any remedies and warnings."""
    member_count = len(sender.members)
    sender_rule = sender.rule_for(kind)
    receiver_rule = receiver.rule_for(kind)
    condition = f"if {count_offices_needed(test, receiver_rule, member_count)} of its {member_count} offices say yes"
    quorum = compute_required_quorum(receiver_rule, member_count) if test == "own-quota" else 0
    if quorum:
        condition += f" and {quorum} say yes or no"

    try:
        fit = compute_fit(sender, receiver, kind, test)
    except GameTooLarge:
        yield f"{condition}; the winning coalitions are too many to count."
    else:
        counts = (
            f"{fit.followed_count:,} of {fit.winning_count:,}"
            if fit.winning_count <= MAX_COALITIONS_NAMED
            else "that share of the"
        )
        yield f"{condition}: the fit is {format_fit(fit.share)}, {counts} winning coalitions."

    try:
        remedies = find_remedies(sender, receiver, kind, test)
    except GameTooLarge:
        return
    if remedies is not None:
        if remedies.raised_sender_quota is not None:
            yield f"Smallest change at {sender_name}: {_format_motion(remedies.raised_sender_quota, sender_rule)}"
        if remedies.lowered_receiver_quota is not None:
            offices = f"{remedies.lowered_receiver_quota * member_count} of {member_count} offices"
            motion = _format_motion(remedies.lowered_receiver_quota, receiver_rule)
            yield f"Smallest change at {receiver_name}, to ask for {offices}: {motion}"
        if remedies.raised_sender_quota is None:
            ledger_name = sender_name if remedies.lowered_receiver_quota else "either ledger"
            yield f"No quota of {ledger_name} makes the fit 100 %."

    if test != "adopted" and (sender_rule.veto or sender_rule.quota_of == "cast"):
        yield f"If offices of {sender_name} abstain or stay away, fewer can decide than the fit counts on."


def _format_motion(quota: Fraction, current_rule: Rule) -> str:
    """Format the motion that sets this quota. It must reset `more_than`, since a motion keeps what it does not name."""
    reset = ", more_than: no" if current_rule.more_than else ""
    return f"decision: change-rules, rule: {_KIND}, becomes: {{quota: {format_exact_share(quota)}{reset}}}"
