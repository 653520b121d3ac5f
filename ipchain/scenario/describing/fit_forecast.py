"""Describe, before a run, how well the voting rules of linked ledgers fit, and the smallest change for a full fit.

One ledger (the receiver) may *follow* a governance decision of another (the sender): it applies the decision too, if
enough of the sender's offices voted for it. A *winning coalition* is a set of the sender's offices that can adopt a
decision. The *fit* is the share of these coalitions that are large enough for the receiver. A *remedy* is a change of
one ledger's quota that raises the fit to 100 %. `ipchain.governance.fit` computes both.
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
"""If there are more winning coalitions, only the share is printed, and not their number."""

_KIND_PLACEHOLDER: Final = "<kind>"
"""Stands for the kind of decision in a description, so that the descriptions of several kinds can be compared."""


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

            for (fit_text, *remedies), kinds in kinds_by_description.items():
                yield f"{receiver_name} follows {sender_name} on {join_with_and(kinds)} {fit_text}"
                other_kinds = f"; the same for {join_with_and(kinds[1:])}" if kinds[1:] else ""
                for remedy in remedies:
                    suffix = other_kinds if _KIND_PLACEHOLDER in remedy else ""
                    yield f"  {remedy.replace(_KIND_PLACEHOLDER, kinds[0])}{suffix}"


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
    """Describe the fit for one kind of decision.

    The first text completes the sentence "RECEIVER follows SENDER on KIND ...". Any others are remedies and warnings.
    """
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
            required_offices = f"{remedies.lowered_receiver_quota * member_count} of {member_count} offices"
            motion = _format_motion(remedies.lowered_receiver_quota, receiver_rule)
            yield f"Smallest change at {receiver_name}, to ask for {required_offices}: {motion}"
        if remedies.raised_sender_quota is None:
            ledger_name = sender_name if remedies.lowered_receiver_quota else "either ledger"
            yield f"No quota of {ledger_name} makes the fit 100 %."

    if test != "adopted" and (sender_rule.veto or sender_rule.quota_of == "cast"):
        yield f"If offices of {sender_name} abstain or stay away, fewer can decide than the fit counts on."


def _format_motion(quota: Fraction, current_rule: Rule) -> str:
    """Format the keys of a `propose` step that sets this quota.

    A motion leaves the keys that it does not name unchanged, so it must turn off `more_than` where that is set.
    """
    more_than_key = ", more_than: no" if current_rule.more_than else ""
    new_rule = f"quota: {format_exact_share(quota)}{more_than_key}"
    return f"decision: change-rules, rule: {_KIND_PLACEHOLDER}, becomes: {{{new_rule}}}"
