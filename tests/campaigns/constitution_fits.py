"""The fit of drawn constitutions, held against enumeration; and the smallest change, entered by motion.

    python -m tests.campaigns.constitution_fits --pairs 1000 --motions 100

Enumeration casts every set of ballots through the tally, and tries every quota. For a motion, the script reads the
change from what `ipchain check` prints. It then plays the sender's smallest winning coalition before and after it.
"""

import argparse
import re
import sys
import time
from dataclasses import replace
from fractions import Fraction
from itertools import combinations

from ipchain.foundation.random_streams import RandomStream
from ipchain.governance.constitution import (
    Constitution,
    LeadOffice,
    OneOfficeOneVote,
    RotatingChair,
    TwoChamber,
    Weighted,
    list_electorates_by_turn,
)
from ipchain.governance.electorate import Chamber, Rule, assign_one_vote_each, votes
from ipchain.governance.errors import GovernanceError
from ipchain.governance.fit import FOLLOWING_TESTS, compute_fit, find_remedies
from ipchain.governance.tally import decide_outcome
from ipchain.scenario.describing.explain import describe_votes
from ipchain.scenario.loader import parse
from ipchain.simulator.generated_scenarios import generate_office_codes
from ipchain.simulator.runner import run

KIND = "suspend-office"


def constitution(chance, most=10):
    """Any of the five models, with vetoes, offices without a vote, and a rule of its own for the kind."""
    members = tuple(generate_office_codes(chance.between(1, most)))

    def weights():
        among = members if chance.happens(3, 4) else chance.sample(members, chance.between(1, len(members)))
        return votes({office: chance.between(0, chance.choose((3, 12))) for office in among})

    def quota():
        whole = chance.choose((2, 3, 4, 7, 10, 100))
        return Fraction(chance.between(1, whole), whole)

    def rule():
        veto = chance.sample(members, chance.choose((0, 0, 0, 1, min(2, len(members)))))
        return Rule(quota(), chance.choose(("all", "cast")), chance.happens(1, 4), veto)

    def chamber(name):
        return Chamber(
            name,
            weights() if chance.happens(2, 3) else assign_one_vote_each(members),
            chance.choose((None, None, quota())),
        )

    models = (
        OneOfficeOneVote,
        *[lambda: Weighted(weights())] * 3,
        *[lambda: TwoChamber(chamber("first"), chamber("second"))] * 2,
        lambda: LeadOffice(chance.choose(members), chance.happens(1, 3)),
        lambda: RotatingChair(chance.sample(members, chance.between(1, len(members))), 1),
    )
    while True:
        try:
            return Constitution(
                members, chance.choose(models)(), rule(), ((KIND, rule()),) if chance.happens(1, 2) else ()
            )
        except GovernanceError:
            continue


def winning(sender):
    """Every coalition that the tally adopts, from the smallest up."""
    for electorate in list_electorates_by_turn(sender, KIND):
        voters = electorate.eligible_voters
        for size in range(1, len(voters) + 1):
            for yes in combinations(voters, size):
                if decide_outcome(electorate, {one: "yes" if one in yes else "no" for one in voters}) == "adopted":
                    yield yes


def is_followed(yes, sender, receiver, test):
    share, rule = Fraction(len(yes), len(sender.members)), receiver.rule_for(KIND)
    by_quota = share > rule.quota if rule.more_than else share >= rule.quota
    return {"adopted": True, "unanimous": share == 1, "own-quota": by_quota}[test]


def with_quota(one, quota):
    return replace(one, rules=((KIND, replace(one.rule_for(KIND), quota=quota, more_than=False)),))


def fault_of_pair(seed):
    """What differs from enumeration, or nothing; and whether the fit is whole."""
    chance = RandomStream(seed, "constitutions")
    sender, receiver, test = (
        constitution(chance),
        constitution(chance),
        chance.choose(("own-quota",) * 6 + tuple(FOLLOWING_TESTS)),
    )

    def is_whole(first, second):
        return all(is_followed(yes, first, second, test) for yes in winning(first))

    every, fit = list(winning(sender)), compute_fit(sender, receiver, KIND, test)
    counted = (len(every), sum(is_followed(yes, sender, receiver, test) for yes in every), min(map(len, every)))
    if (fit.winning_count, fit.followed_count, fit.smallest_winning_size) != counted:
        return f"{fit}, counted {counted}", False
    remedies = find_remedies(sender, receiver, KIND, test)
    if remedies is None or fit.share == 1:
        return "" if remedies is None and fit.share == 1 else f"{fit} with {remedies}", True
    totals = {
        chamber.total for one in list_electorates_by_turn(sender, KIND) for chamber in one.chambers if not chamber.quota
    }
    higher = sorted({Fraction(part, total) for total in totals for part in range(1, total + 1)})
    lower = [Fraction(part, len(sender.members)) for part in range(len(sender.members), 0, -1)]
    raised = next((quota for quota in higher if is_whole(with_quota(sender, quota), receiver)), None)
    lowered = next((quota for quota in lower if is_whole(sender, with_quota(receiver, quota))), None)
    is_same = (remedies.raised_sender_quota, remedies.lowered_receiver_quota) == (raised, lowered)
    return "" if is_same else f"{remedies}, tried {raised} and {lowered}", False


def large(model, members=200):
    """A sender with weights from 1 to 100, and a receiver that asks for three quarters of the offices."""
    codes, chance = tuple(f"Q{number:03}" for number in range(members)), RandomStream(1, "large")
    weights = votes({office: chance.between(1, 100) for office in codes})
    chambers = TwoChamber(
        Chamber("offices", assign_one_vote_each(codes), Fraction(55, 100)), Chamber("weights", weights)
    )
    sender = Constitution(codes, Weighted(weights) if model == "weighted" else chambers)
    return sender, Constitution(codes[:4], default=Rule(Fraction(2, 3)))


SCENARIO = """\
ipchain: 1
title: Drawn constitutions
duration: 100 s
network: {{delay: 5 ms}}
offices: [{offices}]
ledgers:
  north: {{offices: [{north}], governance: {{model: weighted, quota: {quota} %, weights: {{{weights}}}}}}}
  south: {{offices: [{south}], governance: {{model: one-office-one-vote, quota: {demand}}}}}
links: [{{between: [north, south], follows: {{south: [upgrade]}}}}]
"""
CODES = ("EM", "MT", "EE", "LT", "JP", "KR", "SG", "AU", "BR", "CA")


def _decision(name, at_office, motion, yes, voters):
    ballots = ", ".join(f"{one}: {'yes' if one in yes else 'no'}" for one in voters)
    return (
        f"  - {{id: {name}, propose: {{at_office: {at_office}, {motion}}}}}\n"
        f"  - {{vote: {{proposal: {name}, ballots: {{{ballots}}}}}}}\n"
    )


def _shown(name, north, weights, quota):
    """The fewest offices of the north adopt a motion, and the south is shown it."""
    heaviest, total = sorted(north, key=weights.get, reverse=True), sum(weights.values())
    yes = next(heaviest[:size] for size in range(99) if sum(map(weights.get, heaviest[:size])) >= quota * total)
    shown = f"  - {{id: shown-{name}, recognise: {{decision_of: {name}, at_office: {CODES[-1]}}}}}\n"
    return _decision(name, north[0], f"decision: upgrade, version: {name}", yes, north) + shown


def motions(seed):
    """Scenario files that enter each named change; none if the drawn constitutions fit."""
    chance = RandomStream(seed, "motions")
    north, south = CODES[: chance.between(3, 7)], CODES[-3:]
    weights, quota = {office: chance.between(1, 30) for office in north}, Fraction(chance.between(51, 80), 100)
    head = SCENARIO.format(
        offices=", ".join((*north, *south)),
        north=", ".join(north),
        south=", ".join(south),
        quota=quota * 100,
        weights=", ".join(f"{office}: {weight}" for office, weight in weights.items()),
        demand=chance.choose(("2/3", "3/4", "1/2, more_than: yes", "100 %")),
    )
    said = "\n".join(describe_votes(_scenario(head)))
    for ledger, motion, text in re.findall(r"Smallest change at (\w+).*?: (decision: .*quota: ([^,}]*).*\})", said):
        voters = north if ledger == "north" else south
        changed = Fraction(text.removesuffix(" %")) / (100 if "%" in text else 1) if ledger == "north" else quota
        yield (
            f"{head}steps:\n{_shown('before', north, weights, quota)}"
            f"{_decision('change', voters[0], motion, voters, voters)}{_shown('after', north, weights, changed)}"
            "expect:\n"
            "  - outcome: {step: shown-before, is: refused, because: votes-not-enough-here}\n"
            "  - outcome: {step: shown-after, is: final}\n"
            "  - fits: {decisions_of: north, at: south, exactly: 100 %}\n"
        )


def _scenario(text):
    scenario, problems = parse(text, "drawn-constitutions")
    assert scenario is not None, [one.text() for one in problems]
    return scenario


def holds(text):
    return run(_scenario(text), keep_messages=False, measured=False).ok


def main():
    read = argparse.ArgumentParser(description=__doc__.partition("\n")[0])
    read.add_argument("--pairs", type=int, default=1000)
    read.add_argument("--motions", type=int, default=100, help="how many seeds draw a scenario")
    asked = read.parse_args()
    found = {seed: fault_of_pair(seed) for seed in range(1, asked.pairs + 1)}
    wrong = [f"seed {seed}: {fault}" for seed, (fault, _) in found.items() if fault]
    partly = sum(not is_whole for _, is_whole in found.values())
    print(
        *wrong,
        f"{asked.pairs:,} pairs, {partly} with a fit below 100 %: {len(wrong)} differ from enumeration",
        sep="\n",
    )
    for model in ("weighted", "two-chamber"):
        pair, began = large(model), time.process_time()
        fit, remedies = compute_fit(*pair, KIND), find_remedies(*pair, KIND)
        took = time.process_time() - began
        print(
            f"200 members, {model}: fit {float(fit.share):.1%}, quota {remedies.raised_sender_quota}, "
            f"{took:.2f} processor s"
        )
    played = [(seed, holds(text)) for seed in range(1, asked.motions + 1) for text in motions(seed)]
    failed = [seed for seed, is_held in played if not is_held]
    print(f"{len(played) - len(failed)} of {len(played)} named changes made a refused decision followed", *failed)
    return bool(wrong or failed)


if __name__ == "__main__":
    sys.exit(main())
