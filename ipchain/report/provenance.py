"""`provenance.json`: where, when and with what a run was made. The one file of a run that holds clock times.

It also lists the SHA-256 of every other file of the folder, so that a copy can be compared with the original.
"""

import hashlib
import os
import platform
import shlex
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import UTC, datetime
from pathlib import Path
from time import monotonic_ns
from types import MappingProxyType
from typing import Final

from msgspec import Struct

from ipchain.experiment.plan import is_archive, is_stored_run
from ipchain.report.build import commit, dependencies, python_line
from ipchain.report.folder import PROVENANCE, Contents
from ipchain.report.summary import Summary
from ipchain.scenario.model import Scenario
from ipchain.sentences.visible_text import as_json
from ipchain.version import VERSION, code_sha256

FORMAT: Final = "ipchain.provenance/1"


class Invocation(Struct, frozen=True):
    """The command, start time and duration of a run."""

    command: tuple[str, ...]
    began_at: datetime
    took_us: int


class Stopwatch:
    """Dates and times an invocation that begins now."""

    def __init__(self) -> None:
        self._began_at, self._began_ns = datetime.now(UTC), monotonic_ns()

    def invocation(self, *command: str) -> Invocation:
        """This command, with the time that it has taken so far."""
        return Invocation(command, self._began_at, (monotonic_ns() - self._began_ns) // 1000)


class Provenance(Struct, frozen=True, kw_only=True):
    """The versions, machine, command and checksums of a run, as `provenance.json` has them."""

    schema: str
    ipchain: str
    commit: str | None
    code_sha256: str
    python: str
    platform: str
    processors: int
    dependencies: dict[str, str]
    command: tuple[str, ...]
    scenario_path: str
    seed: int
    trace_sha256: str
    reproducible: bool = True
    """False for a live run."""
    began_at: str
    took_us: int
    files_sha256: dict[str, str]


def with_provenance(files: Contents, invocation: Invocation, scenario: Scenario, trace_sha256: str) -> Contents:
    """The files, and last `provenance.json` with their hashes, taken while they were written."""
    hashes: dict[str, str] = {}

    def hashed(name: str, pieces: Iterable[bytes]) -> Iterator[bytes]:
        whole = hashlib.sha256()
        for piece in pieces:
            whole.update(piece)
            yield piece
        hashes[name] = whole.hexdigest()

    for name, pieces in files:
        yield name, hashed(name, pieces)
    made = provenance(
        invocation, scenario_path=scenario.path, seed=scenario.seed, trace_sha256=trace_sha256, files_sha256=hashes
    )
    yield PROVENANCE, (made,)


def provenance(
    invocation: Invocation, *, scenario_path: str, seed: int, trace_sha256: str, files_sha256: Mapping[str, str]
) -> bytes:
    """The bytes of provenance.json."""
    made = Provenance(
        schema=FORMAT,
        ipchain=VERSION,
        commit=commit(),
        code_sha256=code_sha256(),
        python=python_line(),
        platform=platform.platform(),
        processors=os.cpu_count() or 1,
        dependencies=dependencies(),
        command=tuple(word.encode(errors="backslashreplace").decode() for word in invocation.command),
        scenario_path=scenario_path,
        seed=seed,
        trace_sha256=trace_sha256,
        reproducible=bool(trace_sha256),
        began_at=invocation.began_at.astimezone(UTC).isoformat(timespec="seconds"),
        took_us=invocation.took_us,
        files_sha256=dict(files_sha256),
    )
    return as_json(made)


def reproduce(
    scenario: str,
    seed: int,
    overrides: Sequence[str],
    signatures: str,
    *,
    strict: bool,
    cell: Mapping[str, str] = MappingProxyType({}),
    transport: str = "simulated",
    speed: str = "1",
    has_code: bool = False,
) -> str:
    """The one command that makes this run and its verdict again. `scenario` is a path or a shipped name.

    A run of a comparison is made again by naming its cell. A live one is played again, and is never quite the same.
    """
    words = ["ipchain", "run", scenario, "--seed", str(seed)]
    for axis, variant in cell.items():
        words += ["--where", f"{axis}={variant}"]
    for override in overrides:
        words += ["--set", override]
    if signatures != "ideal":
        words += ["--signatures", signatures]
    if strict:
        words.append("--strict")
    if transport != "simulated":
        words += ["--transport", transport]
    if speed != "1":
        words += ["--speed", speed]
    if has_code:
        words.append("--allow-code")
    return shlex.join(words)


def reproduce_run(summary: Summary, scenario: str) -> str:
    """The command that makes the run of this summary again."""
    origin = summary.made_from
    if is_stored_run(Path(scenario)) or is_archive(Path(scenario)):
        return shlex.join(("ipchain", "run", scenario)) + " --allow-code" * origin.has_code
    return reproduce(
        scenario,
        origin.seed,
        origin.overrides,
        origin.signatures,
        strict=summary.strict,
        cell=origin.cell,
        transport=origin.transport,
        speed="1" if summary.live is None else summary.live.speed,
        has_code=origin.has_code,
    )
