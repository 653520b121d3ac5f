"""The message tables agree with the messages that cores send."""

from collections import Counter

import pytest
from timed_table import MS, TimedTable

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.message_table import MembersRef, field_of, signed, with_field


def heard(model):
    """What four offices say while a few entries are decided, the first of them stops, and the others go on."""
    table = TimedTable(4, MODELS[model].settings(block_interval_us=0, block_size=1)).start()
    table.submit(1, 2, 3)
    table.run(3_000 * MS)
    table.crash(table.offices[0])
    table.submit(4)
    table.run(60_000 * MS)
    return table, [(sender, message) for _, sender, _, message in table.sent]


@pytest.mark.parametrize("model", MODELS)
def test_what_an_honest_office_says_is_what_it_would_sign_again(model):
    table, said = heard(model)
    message_table, members = MODELS[model].message_table, table.membership
    among = MembersRef(0, message_table.among(table.settings, members))
    seen = Counter()
    for sender, message in said:
        word = message_table.words.get(type(message))
        if word is None:
            continue
        seen[word.role] += 1
        assert signed(message, word, among, table.signers[sender], message_table.purpose) == message
        for path in filter(None, (word.round, word.height, word.choice, word.signature)):
            assert with_field(message, path, field_of(message, path)) == message
        batch = word.batch(message)
        assert batch is None or word.with_batch(message, batch) == message
    assert seen["proposal"]
