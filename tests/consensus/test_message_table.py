"""The message tables agree with the messages that cores send."""

from collections import Counter

import pytest

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.message_table import MembersRef, field_of, signed, with_field
from tests.support.consensus.timed_cluster import MS, TimedCluster


def heard(model):
    """What four offices say while a few entries are decided, the first of them stops, and the others go on."""
    cluster = TimedCluster(4, MODELS[model].settings(block_interval_us=0, block_size=1)).start()
    cluster.submit(1, 2, 3)
    cluster.run(3_000 * MS)
    cluster.crash(cluster.offices[0])
    cluster.submit(4)
    cluster.run(60_000 * MS)
    return cluster, [(sender, message) for _, sender, _, message in cluster.sent]


@pytest.mark.parametrize("model", MODELS)
def test_what_an_honest_office_says_is_what_it_would_sign_again(model):
    cluster, said = heard(model)
    message_table, members = MODELS[model].message_table, cluster.membership
    among = MembersRef(0, message_table.members_digest(cluster.settings, members))
    seen = Counter()
    for sender, message in said:
        word = message_table.kinds.get(type(message))
        if word is None:
            continue
        seen[word.role] += 1
        assert signed(message, word, among, cluster.signers[sender], message_table.purpose) == message
        for path in filter(None, (word.round, word.height, word.choice, word.signature)):
            assert with_field(message, path, field_of(message, path)) == message
        batch = word.batch(message)
        assert batch is None or word.with_batch(message, batch) == message
    assert seen["proposal"]
