"""Repeat a run, to tell a plugin that is not deterministic from one whose library has changed."""

import os
import pickle
import subprocess
import sys
from contextlib import suppress
from typing import Final

from ipchain.foundation.child_processes import build_worker_command
from ipchain.simulator.runner import Result, run_without_metrics

_WORKER_PROGRAM: Final = f"import {__name__} as module; module.serve()"


def is_repeatable(result: Result) -> bool:
    """Return whether one more run of the result's scenario gives the same trace.

    That run gets a new process and another hash seed, because the order of a set, or a value that was drawn at import,
    stays the same within a process.
    """
    hash_seed = "2" if os.environ.get("PYTHONHASHSEED") == "1" else "1"
    with suppress(OSError, subprocess.CalledProcessError, pickle.PicklingError):
        worker = subprocess.run(  # noqa: S603 - our own interpreter and module
            build_worker_command(_WORKER_PROGRAM),
            input=pickle.dumps((result.scenario, result.signatures)),
            env={**os.environ, "PYTHONHASHSEED": hash_seed},
            capture_output=True,
            check=True,
        )
        return result.digest.encode() in worker.stdout  # a plugin may print too

    # A plugin without source exists only in this process.
    return run_without_metrics(result.scenario, signatures=result.signatures).digest == result.digest


def serve() -> None:
    """Run the scenario that the parent process sends, and print the digest of its trace."""
    scenario, signatures = pickle.load(sys.stdin.buffer)  # noqa: S301 - written by `is_repeatable`
    sys.stdout.write(run_without_metrics(scenario, signatures=signatures).digest)
