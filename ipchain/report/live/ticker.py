"""Updates a display from its own thread, so that neither drawing nor a stalled terminal delays the offices."""

import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from threading import Event
from typing import Final

_SHORTEST_PAUSE_S: Final = 0.25
_PAUSE_PER_WORK: Final = 20
"""The thread shares the interpreter with the run, so it pauses for this many times the processor time of an update."""


@contextmanager
def update_periodically(update: Callable[[], None]) -> Iterator[None]:
    """Call `update` a few times a second until the block ends. An exception in it is raised then."""
    is_over = Event()

    def repeat() -> None:
        pause_s = _SHORTEST_PAUSE_S
        while not is_over.wait(pause_s):
            started_s = time.thread_time()
            update()
            pause_s = max(_SHORTEST_PAUSE_S, _PAUSE_PER_WORK * (time.thread_time() - started_s))

    with ThreadPoolExecutor(1, thread_name_prefix="ipchain-display") as thread:
        updates = thread.submit(repeat)
        try:
            yield
        finally:
            is_over.set()
    updates.result()
