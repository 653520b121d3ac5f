"""Which release has which samples, and in which tier they are tested."""

import pytest

from tests.support.released.releases import NEWEST, SUPERSEDED

MODELS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
OFFICES = ("EM", "JP", "PL", "US")

VERSIONS = {
    "1de8584b": "0.1.0",
    "02b1c81b": "0.2.0",
    "a5fcb29b": "0.3.0",
    "48a63052": "0.4.0",
    "7d862bf3": "0.5.0",
    "11b76aa3": "0.6.0",
    "3f454b2e": "0.7.0",
    "733657130": "0.8.0",
    "b37da4834": "0.9.0",
}
"""The releases with an archive, a lock and columns, and the version that they wrote into them."""

SINCE_0_8 = ("733657130", "b37da4834")
SINCE_0_7 = ("3f454b2e", *SINCE_0_8)
SINCE_0_6 = ("11b76aa3", *SINCE_0_7)
SINCE_0_5 = ("7d862bf3", *SINCE_0_6)
SINCE_0_4 = ("48a63052", *SINCE_0_5)
SINCE_0_3 = ("a5fcb29b", *SINCE_0_4)
SINCE_0_2 = ("02b1c81b", *SINCE_0_3)

NETWORKS = [*(("e59e4f6", model) for model in MODELS), ("1de8584b", "raft"), *((name, "pbft") for name in VERSIONS)]


def by_tier(rows):
    """Mark the rows of older releases as slow, and those of superseded ones as broad. A row begins with its release."""
    marks = {NEWEST: ()} | dict.fromkeys(SUPERSEDED, pytest.mark.broad)
    return [pytest.param(*row, marks=marks.get(row[0], pytest.mark.slow)) for row in rows]


def of(*releases):
    return pytest.mark.parametrize("release", by_tier((release,) for release in releases))
