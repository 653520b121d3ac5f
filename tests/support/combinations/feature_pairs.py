"""Draws the features of a scenario from a seed, so that consecutive seeds cover every pair of features.

A combination gives each factor one value. It uses few optional factors, so that its scenario stays plausible.
"""

import random
from itertools import combinations

FAULTS = (
    "crash", "crash-all", "crash-for-good", "crash-when", "isolate", "one-way", "pause", "busy", "latency", "loss",
    "corrupt", "clog", "duplicate", "reorder", "retry_storm", "clock_skew", "disk-full", "disk-corrupt", "equivocate",
    "silent", "key-lost", "broker", "relay", "chaos",
)  # fmt: skip

# The first value of each factor is its default.
REQUIRED_FACTORS = {
    "protocol": ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub"),
    "question": (
        "owner", "status", "status-abroad", "priority_date", "settles", "legal_effect", "owed", "outcome",
        "confidential", "decision", "power", "always", "metric", "noticed", "holder_name",
    ),
    "fault": ("none", *FAULTS),
}  # fmt: skip
OPTIONAL_FACTORS = {
    "second_fault": ("none", "crash", "crash-for-good", "isolate", "pause", "latency", "loss"),
    "kind": ("trade-mark", "patent", "design"),
    "time": ("plain", "dates", "skip_quiet"),
    "trace": ("full", "short"),
    "assume": (False, True),
    "shape": ("one-ledger", "two-ledgers", "few-validators", "weighted-validators"),
    "members": ("fixed", "admit", "expel", "suspend"),
    "governance": ("default", "weighted", "two-chamber", "lead-office", "rotating-chair", "endorse"),
    "load": (False, True),
    "imported": (False, True),
    "secret": (False, True),
    "switched_off": (False, True),
    "but_for": ("none", "fault", "step", "protocol", "central"),
    "compare": (False, True),
    "language": ("en", "zh"),
    "signatures": ("ideal", "ed25519"),
    "transport": ("simulated", "memory"),
}
FACTORS = REQUIRED_FACTORS | OPTIONAL_FACTORS
DEFAULTS = {factor: values[0] for factor, values in FACTORS.items()} | {"target": "JP", "seed": 1}

MAX_EXTRA_OPTIONS = 3

EXCLUSIONS = {
    ("time", "dates"): {
        "load": (True,),
        "fault": ("chaos",),
        "question": ("metric", "noticed"),
    },
    ("shape", "few-validators"): {"transport": ("memory",), "fault": ("relay",), "protocol": ("hub",)},
    ("shape", "weighted-validators"): {
        "protocol": ("raft", "pbft", "hotstuff", "authority", "hub"),
        "fault": ("relay",),
        "but_for": ("protocol", "central"),
    },
    ("but_for", "central"): {"shape": ("two-ledgers",), "fault": ("relay",), "members": ("admit",)},
    ("fault", "none"): {"but_for": ("fault",), "second_fault": OPTIONAL_FACTORS["second_fault"][1:]},
    ("transport", "memory"): {
        "fault": ("crash-when", "busy", "corrupt", "disk-corrupt", "equivocate", "silent", "key-lost"),
    },
    ("protocol", "hub"): {"members": ("admit", "expel")},
    ("imported", True): {"kind": ("patent", "design")},
}
"""The pairs that the manual excludes or that mean nothing. Any other refusal of a scenario is a finding."""


def is_allowed(features):
    """Return whether these features may meet. Factors may be missing."""
    for (factor, value), excluded in EXCLUSIONS.items():
        if features.get(factor) == value and any(features.get(other) in excluded[other] for other in excluded):
            return False
    return True


def is_feature(factor, value):
    """The default of an optional factor is no feature."""
    return factor in REQUIRED_FACTORS or value != DEFAULTS[factor]


def list_features(combination):
    return [(factor, combination[factor]) for factor in FACTORS if is_feature(factor, combination[factor])]


def list_allowed_pairs():
    """List the pairs in a fixed random order, so that a short range of seeds is varied too."""
    features = [(factor, value) for factor in FACTORS for value in FACTORS[factor] if is_feature(factor, value)]
    pairs = [pair for pair in combinations(features, 2) if len(dict(pair)) == 2 and is_allowed(dict(pair))]
    random.Random(0).shuffle(pairs)
    return pairs


PAIRS = list_allowed_pairs()


def draw_combination(seed):
    """Take the seed's own pair, and draw the other factors around it."""
    rng = random.Random(seed)
    while True:
        combination = DEFAULTS | {"seed": seed, "target": rng.choice(("JP", "JP", "leader", "GB"))}
        for factor, values in REQUIRED_FACTORS.items():
            combination[factor] = rng.choice(values)
        if rng.random() < 0.15:  # some rules apply only without faults
            combination["fault"] = "none"
        for factor in rng.sample(list(OPTIONAL_FACTORS), rng.randint(1, MAX_EXTRA_OPTIONS)):
            combination[factor] = rng.choice(OPTIONAL_FACTORS[factor][1:])

        pair = dict(PAIRS[seed % len(PAIRS)])
        combination.update(pair)
        if combination["fault"] == "relay" and "shape" not in pair:
            combination["shape"] = "two-ledgers"
        if is_allowed(combination):
            return combination


def find_covered_pairs(seeds):
    return {pair for seed in seeds for pair in combinations(list_features(draw_combination(seed)), 2)}
