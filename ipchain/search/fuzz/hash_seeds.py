"""Play schedules in new processes under different hash seeds, and compare their traces.

All offices of a simulation share one process, and so one order of sets. A decision that depends on that order is the
same at every office there, and differs between real ones.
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
from ipchain.scenario.describing.writer import self_contained
from ipchain.scenario.files import CodeAccess, ScenarioText
from ipchain.scenario.loader import load_text
from ipchain.scenario.model import Scenario
from ipchain.search.fuzz.campaign import play

SAME_TRACE: Final = "same-trace"
"""The name of this check."""

_PROGRAM: Final = f"import gc; gc.disable(); import {__name__} as module; module.serve()"
"""Loading makes no garbage, and `play` frees its own."""

Process = subprocess.Popen[str]


@contextmanager
def started(hash_seed: str = "1") -> Iterator[Process]:
    """A new process that loads the program and waits for schedules."""
    # -P: a folder named ipchain in the user's working directory is not the program.
    with subprocess.Popen(  # noqa: S603 - our own interpreter and module
        (sys.executable, "-P", "-c", _PROGRAM),
        env={**os.environ, "PYTHONHASHSEED": hash_seed, "PYTHONPATH": os.pathsep.join(filter(None, sys.path))},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    ) as process:
        try:
            yield process
        finally:
            process.kill()


def begin(process: Process, schedule: Scenario) -> None:
    """Let the process play its first schedule while the campaign still runs."""
    assert process.stdin is not None
    # If the process has failed, `differing` says why. Its own buffer must then be empty.
    with suppress(BrokenPipeError), open(process.stdin.fileno(), "wb", closefd=False) as pipe:
        pipe.write(_line(schedule).encode())


def differing(schedules: Sequence[Scenario], first: Process, known: Sequence[str], *, begun: int = 0) -> list[int]:
    """The places of the schedules whose trace depends on the hash seed. Raises ComputerError if a process fails.

    `first` is from `started()`, and has `begun` so many of the schedules. `known` are their digests in this process.
    Where the two agree, two hash seeds gave one trace. The rest is played under the hash seed 2, so that a finding can
    be reproduced. So is every schedule with a user's code: few are repeated, and their verdict must not depend on this
    process's hash seed.
    """
    digests = _digests(first, schedules[begun:])
    is_other_seed = os.environ.get("PYTHONHASHSEED") != "1"
    doubtful = [
        place
        for place, one in enumerate(schedules)
        if one.has_code or not is_other_seed or digests[place] != known[place]
    ]
    if not doubtful:
        return []
    with started("2") as second:
        again = _digests(second, [schedules[place] for place in doubtful])
    return [place for place, digest in zip(doubtful, again, strict=True) if digest != digests[place]]


def _line(schedule: Scenario) -> str:
    code = [(name, raw.hex()) for one in schedule.plugins if one.is_allowed for name, raw in one.to_allow]
    return json.dumps((schedule.name, self_contained(schedule), code)) + "\n"


def _digests(process: Process, schedules: Sequence[Scenario]) -> list[str]:
    # An empty line ends the input, because forked workers may hold the pipe open.
    said, complaint = process.communicate("".join(map(_line, schedules)) + "\n")
    if process.returncode:
        why = complaint.strip().rpartition("\n")[2] or f"exit code {process.returncode}"
        raise ComputerError(f"the process that repeats schedules under another hash seed failed: {why}")
    return [line.split()[1] for line in said.splitlines() if line.startswith(f"{SAME_TRACE} ")]  # a plugin may print


def _digest(name: str, text: str, code: list[tuple[str, str]]) -> str:
    allowed = CodeAccess(handed=tuple((file, bytes.fromhex(raw)) for file, raw in code))
    scenario = load_text(ScenarioText(name, name, text.encode(), allow_large=True, code=allowed))
    try:
        return play(scenario).digest
    except Exception as error:  # noqa: BLE001 - a crash under one hash seed is a difference too
        return type(error).__name__


def serve() -> None:
    """In the new process: read schedules, and print their digests."""
    import_module("ipchain.simulation.world")
    while line := sys.stdin.readline().strip():
        gc.freeze()
        sys.stdout.write(f"\n{SAME_TRACE} {_digest(*json.loads(line))}\n")
    gc.freeze()  # spares the interpreter a last collection over all modules
