"""The window of catch-up requests: how it grows, and what bounds it."""

from types import SimpleNamespace

import pytest

from ipchain.consensus.anti_entropy import PAGE
from ipchain.consensus.fetch_window import MAX_OPEN_BYTES, MAX_OPEN_PAGES, UNKNOWN_HEIGHT, FetchWindow
from ipchain.foundation.names import MILLISECOND, SECOND

ROUND_TRIP_US = 300 * MILLISECOND


def create_window(block_bytes=100):
    history = SimpleNamespace(height=PAGE, decision=lambda _: (SimpleNamespace(entries_bytes=block_bytes), None))
    return FetchWindow(history, SECOND)


def fetch(page_count, *, block_bytes=100, page_us=0):
    """Fetch over a link that takes `page_us` for each page. Return the time taken, and the most open requests."""
    window = create_window(block_bytes)
    peer_height = page_count * PAGE
    requests = [(0, first) for first in window.restart(0, 1, peer_height)]
    now = most_open = 0
    for expected_first in range(1, peer_height, PAGE):
        most_open = max(most_open, len(requests))
        sent_at, first = requests.pop(0)
        assert first == expected_first
        assert window.covers(first)
        now = max(now, sent_at + ROUND_TRIP_US) + page_us
        requests += [(now, later) for later in window.advance(now, first + PAGE - 1, peer_height)]
    assert [first for _, first in requests] == [peer_height + 1], "only one request goes beyond the peer's ledger"
    return now, most_open


def test_the_window_doubles_every_round_trip_up_to_its_size():
    assert fetch(4 + 8 + 16 + 16) == (4 * ROUND_TRIP_US, MAX_OPEN_PAGES)


@pytest.mark.parametrize(("page_bytes", "most_open"), [(MAX_OPEN_BYTES // 4, 4), (2 * MAX_OPEN_BYTES, 1)])
def test_large_blocks_get_fewer_pages(page_bytes, most_open):
    assert fetch(20, block_bytes=page_bytes // PAGE)[1] == most_open


def test_a_slow_link_stays_busy_with_a_short_queue():
    elapsed_us, most_open = fetch(40, page_us=ROUND_TRIP_US)
    assert elapsed_us < 50 * ROUND_TRIP_US, "one page at a time takes 80"
    assert most_open <= 10, "twice the five pages at which responses take twice as long"


def test_a_round_trip_above_the_timeout_lengthens_it_until_the_peer_is_silent():
    window = create_window()
    assert window.restart(0, 1, 1000) == [1, 33, 65, 97]
    assert window.restart(SECOND, 1, 1000) == [1]
    assert window.advance(1200 * MILLISECOND, PAGE, 1000) == [33, 65, 97, 129]
    assert window.timeout_us == 2400 * MILLISECOND

    assert window.restart(4 * SECOND, 40, 1000) == [40, 72, 104, 136], "a loss keeps the size"
    assert (window.restart(7 * SECOND, 40, 1000), window.timeout_us) == ([40], SECOND)


def test_a_peer_of_unknown_height_is_asked_for_one_page_first():
    assert create_window().restart(0, 1, UNKNOWN_HEIGHT) == [1]
