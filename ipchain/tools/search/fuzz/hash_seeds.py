"""Run the fuzzer's schedules in new processes under different values of PYTHONHASHSEED, and compare their traces.

All offices of a simulation share one process, and so one iteration order of sets. A decision that depends on that order
is the same at every simulated office, but would differ between real ones.
"""

import gc
import json
import os
import subprocess
import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from importlib import import_module
from typing import Final

from ipchain.errors import ComputerError
from ipchain.foundation.child_processes import build_worker_command
from ipchain.scenario.describing.writer import self_contained
from ipchain.scenario.files import CodeAccess, ScenarioText
from ipchain.scenario.loader import load_text
from ipchain.scenario.model import Scenario
from ipchain.tools.search.fuzz.campaign import play

SAME_TRACE: Final = "same-trace"
"""The name of this check."""

_WORKER_PROGRAM: Final = f"import gc; gc.disable(); import {__name__} as module; module.serve()"
"""Garbage collection is off: importing creates no garbage, and `play` frees its own."""

Process = subprocess.Popen[str]


@contextmanager
def start_hash_seed_worker(hash_seed: str = "1") -> Iterator[Process]:
    """Start a worker process that imports ipchain and waits for schedules. Kill it when the context ends."""
    with subprocess.Popen(  # noqa: S603 - our own interpreter and module
        build_worker_command(_WORKER_PROGRAM),
        env={**os.environ, "PYTHONHASHSEED": hash_seed},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    ) as process:
        try:
            yield process
        finally:
            process.kill()


def send_first_schedule(process: Process, schedule: Scenario) -> None:
    """Send the worker its first schedule, so that it works while the fuzzing campaign still runs."""
    assert process.stdin is not None
    # `find_hash_seed_dependent` reports a worker's failure. The buffer of `process.stdin` must then be empty.
    with suppress(BrokenPipeError), open(process.stdin.fileno(), "wb", closefd=False) as pipe:
        pipe.write(_encode_schedule(schedule).encode())


def find_hash_seed_dependent(
    schedules: Sequence[Scenario], first_worker: Process, local_digests: Sequence[str], *, begun: int = 0
) -> list[int]:
    """Return the indices of the schedules whose trace depends on the hash seed. Raise ComputerError if a worker fails.

    `first_worker` has the hash seed 1, and was already sent `begun` of the schedules. `local_digests` are the digests
    of their traces in this process. Where the two agree, two hash seeds gave one trace. The rest is run under the hash
    seed 2, so that a finding can be reproduced. So is every schedule with a user's code: few are repeated, and their
    verdict must not depend on this process's hash seed.
    """
    first_digests = _collect_digests(first_worker, schedules[begun:])
    is_other_seed = os.environ.get("PYTHONHASHSEED") != "1"
    doubtful_indices = [
        index
        for index, schedule in enumerate(schedules)
        if schedule.has_code or not is_other_seed or first_digests[index] != local_digests[index]
    ]
    if not doubtful_indices:
        return []

    with start_hash_seed_worker("2") as second_worker:
        second_digests = _collect_digests(second_worker, [schedules[index] for index in doubtful_indices])
    return [
        index for index, digest in zip(doubtful_indices, second_digests, strict=True) if digest != first_digests[index]
    ]


def _encode_schedule(schedule: Scenario) -> str:
    """Encode a schedule and its allowed plugins as one line of a worker's input."""
    code = [(name, raw.hex()) for plugin in schedule.plugins if plugin.is_allowed for name, raw in plugin.to_allow]
    return json.dumps((schedule.name, self_contained(schedule), code)) + "\n"


def _collect_digests(process: Process, schedules: Sequence[Scenario]) -> list[str]:
    """Send a worker its last schedules, wait until it exits, and return the digests of all that it has run."""
    # An empty line ends the input, because forked workers may hold the pipe open.
    stdout, stderr = process.communicate("".join(map(_encode_schedule, schedules)) + "\n")
    if process.returncode:
        reason = stderr.strip().rpartition("\n")[2] or f"exit code {process.returncode}"
        raise ComputerError(f"the process that repeats schedules under another hash seed failed: {reason}")
    # A plugin may print other lines.
    return [line.split()[1] for line in stdout.splitlines() if line.startswith(f"{SAME_TRACE} ")]


def _run_for_digest(name: str, text: str, code: list[tuple[str, str]]) -> str:
    """Run a schedule, and return the digest of its trace or the name of the exception that it raised."""
    code_access = CodeAccess(handed=tuple((file, bytes.fromhex(raw)) for file, raw in code))
    scenario = load_text(ScenarioText(name, name, text.encode(), allow_large=True, code=code_access))
    try:
        return play(scenario).digest
    except Exception as error:  # noqa: BLE001 - a crash under one hash seed is a difference too
        return type(error).__name__


def serve() -> None:
    """Run the worker's main loop: read schedules from standard input, and print their digests."""
    import_module("ipchain.simulator.virtual.world")
    while line := sys.stdin.readline().strip():
        gc.freeze()
        sys.stdout.write(f"\n{SAME_TRACE} {_run_for_digest(*json.loads(line))}\n")
    gc.freeze()  # spares the interpreter a last collection over all modules
