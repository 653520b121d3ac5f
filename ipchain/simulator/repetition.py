"""Repeat a run, to tell a plugin that is not deterministic from one whose library has changed."""

import os
import subprocess
import sys
from contextlib import suppress
from dataclasses import replace
from typing import Final

from msgspec import Struct, msgpack

from ipchain.foundation.child_processes import build_worker_command
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loader import load_text
from ipchain.scenario.loading.cells import load_cell
from ipchain.scenario.loading.trees import to_scenario_text
from ipchain.scenario.sections.cells import CellCoordinates
from ipchain.simulator.runner import Result, Signatures, run_without_metrics

_WORKER_PROGRAM: Final = f"import {__name__} as module; module.serve()"


class _Job(Struct, frozen=True):
    text: ScenarioText
    cell: CellCoordinates
    seed: int
    signatures: Signatures


def is_repeatable(result: Result) -> bool:
    """Return whether one more run of the result's scenario gives the same trace.

    That run gets a new process and another hash seed, because the order of a set, or a value that was drawn at import,
    stays the same within a process.
    """
    scenario = result.scenario
    job = _Job(to_scenario_text(scenario, allow_large=True), scenario.cell, scenario.seed, result.signatures)
    hash_seed = "2" if os.environ.get("PYTHONHASHSEED") == "1" else "1"
    with suppress(OSError, subprocess.CalledProcessError):
        worker = subprocess.run(  # noqa: S603 - our own interpreter and module
            build_worker_command(_WORKER_PROGRAM),
            input=msgpack.encode(job),
            env={**os.environ, "PYTHONHASHSEED": hash_seed},
            capture_output=True,
            check=True,
        )
        return result.digest.encode() in worker.stdout  # a plugin may print too

    # A plugin without source exists only in this process.
    return run_without_metrics(scenario, signatures=result.signatures).digest == result.digest


def serve() -> None:
    """Run the scenario that the parent process sends, and print the digest of its trace."""
    job = msgpack.decode(sys.stdin.buffer.read(), type=_Job)
    scenario = load_cell(job.text, job.cell) if job.cell else load_text(job.text)
    sys.stdout.write(run_without_metrics(replace(scenario, seed=job.seed), signatures=job.signatures).digest)
