"""Run a coroutine to its end on a loop of its own, also where a loop runs already, as in a notebook."""

import asyncio
from collections.abc import Awaitable, Callable
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from contextlib import suppress
from typing import Any, TypeVar

from ipchain.scenario_driver.gc_pause import gc_disabled

Outcome = TypeVar("Outcome")


def run_blocking(
    work: Callable[[], Awaitable[Outcome]], new_loop: Callable[[], asyncio.AbstractEventLoop] | None = None
) -> Outcome:
    """Ctrl-C cancels the work, as under `asyncio.run`. Inside a running loop the work gets its own thread."""
    begun: Future[Any] = Future()

    async def main() -> Outcome:
        begun.set_result(asyncio.current_task())
        return await work()

    def play() -> Outcome:
        with gc_disabled(), asyncio.Runner(loop_factory=new_loop) as runner:
            return runner.run(main())

    if not _has_loop():
        return play()
    with ThreadPoolExecutor(1, thread_name_prefix="ipchain-live") as thread:
        played: Future[Any] = thread.submit(play)
        try:
            outcome: Outcome = played.result()
        except KeyboardInterrupt:
            wait((begun, played), return_when=FIRST_COMPLETED)
            if not played.done():
                with suppress(RuntimeError):  # the loop has just closed
                    begun.result().get_loop().call_soon_threadsafe(begun.result().cancel)
            outcome = played.result()
        return outcome


def _has_loop() -> bool:
    try:
        asyncio.get_running_loop()
    except RuntimeError:
        return False
    return True
