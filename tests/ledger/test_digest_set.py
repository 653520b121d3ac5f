"""The digest set is exact at every size, and compact."""

import hashlib
import tracemalloc
from itertools import pairwise

import pytest

from ipchain.ledger.digest_set import MAX_UNPACKED_DIGESTS, DigestSet


def digest(number):
    return hashlib.sha256(b"%d" % number).digest()


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    "count",
    [
        0,
        1,
        MAX_UNPACKED_DIGESTS - 1,
        MAX_UNPACKED_DIGESTS,
        MAX_UNPACKED_DIGESTS + 1,
        5 * MAX_UNPACKED_DIGESTS,
        40 * MAX_UNPACKED_DIGESTS,
    ],
)
def test_it_has_what_was_added_and_nothing_else(count):
    digests = DigestSet()
    for number in range(count):
        assert digest(number) not in digests
        digests.add(digest(number))

    assert len(digests) == count
    assert all(digest(number) in digests for number in range(count))
    assert not any(digest(-1 - number) in digests for number in range(1000))


def test_what_is_added_again_is_there_once():
    digests = DigestSet()
    for _ in range(3):
        for number in range(2 * MAX_UNPACKED_DIGESTS):
            digests.add(digest(number))

    assert len(digests) == 2 * MAX_UNPACKED_DIGESTS


def test_bytes_across_the_border_of_two_digests_are_no_digest():
    """All in one bucket, so that what is looked for lies there, but a byte off."""
    digests = DigestSet()
    zeros = [bytes(28) + number.to_bytes(4, "big") for number in range(MAX_UNPACKED_DIGESTS)]
    for one in zeros:
        digests.add(one)

    between = [(first + second)[at : at + 32] for first, second in pairwise(zeros) for at in (1, 4)]
    assert all(one in digests for one in zeros)
    assert [one for one in between if one in digests] == [one for one in between if one in set(zeros)]


def test_a_digest_takes_little_more_than_its_bytes():
    tracemalloc.start()
    try:
        digests = DigestSet()
        for number in range(20 * MAX_UNPACKED_DIGESTS):
            digests.add(digest(number))
        held, _ = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert held / len(digests) < 40
