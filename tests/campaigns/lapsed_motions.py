"""Lapsed motions under drawn turnout against the binomial formula.

    python -m tests.campaigns.lapsed_motions MOTIONS [SEED]

Seven offices are all in favour, and each votes on a motion by the chance p. The formulas and the interval are written
here, and use nothing of ipchain. All cases together leave their exact intervals in one campaign of twenty at most.
"""

import sys
from fractions import Fraction
from math import comb, exp, lgamma, log

from ipchain.scenario.loader import parse
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

TURNOUTS = (Fraction(1, 3), Fraction(2, 3), Fraction(9, 10))


def fewer(needed, offices, p):
    """The chance that fewer than `needed` of these offices vote."""
    return sum(comb(offices, k) * p**k * (1 - p) ** (offices - k) for k in range(needed))


HEAVY = "weights: {QM: 4, QN: 1, QO: 1, QP: 1, QQ: 1, QR: 1, QS: 1}"
LAPSES = {
    "quota: 2/3": lambda p: fewer(5, 7, p),
    "quota: 1/2, more_than: yes": lambda p: fewer(4, 7, p),
    "quota: 100 %": lambda p: fewer(7, 7, p),
    "quota: 2/3, quota_of: cast": lambda p: fewer(1, 7, p),
    "model: lead-office, lead: QN": lambda p: fewer(1, 1, p),
    f"model: weighted, {HEAVY}, quota: 60 %": lambda p: p * fewer(2, 6, p) + (1 - p) * fewer(6, 6, p),
    f"model: two-chamber, {HEAVY}, quota: 1/2, more_than: yes": lambda p: p * fewer(3, 6, p) + (1 - p) * fewer(6, 6, p),
}


def played(governance, voters, motions, seed=1, more=""):
    """A run with so many motions, one a second."""
    text = f"""
ipchain: 1
title: Turnout
seed: {seed}
duration: {motions + 25} s
offices: 7
consensus: {{model: hub, block_interval: 500 ms}}
network: {{profile: lan}}
governance: {{{governance}, voting_period: 10 s}}
motions: {{rate: 1 / s, model: evenly-spaced}}
voters: {voters}
{more}"""
    scenario, problems = parse(text, "turnout.ipchain.yaml")
    assert scenario is not None, [one.message for one in problems]
    return run(scenario, keep_messages=False)


def lapsed(governance, turnout, motions, seed):
    """How many motions lapse."""
    result = played(governance, f"{{turnout: {turnout}, delay: 200 ms}}", motions, seed)
    outcomes = [one.decided.outcome for one in RunFacts(result).motions.by_id.values()]
    assert len(outcomes) == motions
    return outcomes.count("lapsed")


def interval(motions, chance, risk):
    """The least and the greatest count outside of which each tail has a probability below half the risk."""
    p, total, inside = float(chance), 0.0, []
    for k in range(motions + 1):
        ways = lgamma(motions + 1) - lgamma(k + 1) - lgamma(motions - k + 1)
        before, total = total, total + exp(ways + k * log(p) + (motions - k) * log(1 - p))
        inside += [k] * (total > risk / 2 and before < 1 - risk / 2)
    return inside[0], inside[-1]


if __name__ == "__main__":
    count, first, misses = int(sys.argv[1]), int([*sys.argv, 1][2]), 0
    cases = [(governance, turnout) for governance in LAPSES for turnout in TURNOUTS]
    for seed, (governance, turnout) in enumerate(cases, first):
        chance, seen = LAPSES[governance](turnout), lapsed(governance, turnout, count, seed)
        least, most = interval(count, chance, 0.05 / len(cases))
        misses += not least <= seen <= most
        print(f"{seen:5} lapsed, formula {float(chance * count):7.1f} ({least} to {most}); {turnout}; {governance}")
    print(f"{len(cases)} cases of {count} motions, {misses} outside their interval")
    sys.exit(bool(misses))
