"""The two sides of a benchmark: this tree, and another commit. Each runs in processes of its own."""

import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import NamedTuple

from tests.support.paths import ROOT

FIRST_RELEASE = "e59e4f6"
LAST_RELEASE = "b37da4834"

PHASES_FILE = "phases.json"
"""A command may leave the processor time of its phases in this file."""

SLICE_S = 0.1
"""How long one side runs before it is the other's turn."""


class Cost(NamedTuple):
    """What a command took. Processor time includes its workers. A MB is a million bytes."""

    processor_s: float
    wall_s: float
    megabytes: float
    run_s: float = 0
    measure_s: float = 0
    report_s: float = 0


class Side(NamedTuple):
    """A folder with `ipchain/`, and the folder for its bytecode."""

    tree: Path
    bytecode: Path

    @property
    def environment(self) -> dict[str, str]:
        """The environment in which Python takes this side's package, without the user's settings."""
        ignored = ("IPCHAIN_", "PYTHONDONTWRITEBYTECODE")
        environment = {name: value for name, value in os.environ.items() if not name.startswith(ignored)}
        environment.pop("CI", None)
        return environment | {"PYTHONPATH": str(self.tree), "PYTHONPYCACHEPREFIX": str(self.bytecode)}

    def warm_up(self) -> None:
        """Compile the bytecode and templates, so that no measured command pays for them."""
        compile_all = [sys.executable, "-m", "compileall", "-q", self.tree / "ipchain"]
        subprocess.run(compile_all, env=self.environment, check=True)
        self.measure_command(("run", "healthy"))  # compiles libraries and templates

    def measure_command(self, arguments: Sequence[str], program: Sequence[str] = ("-m", "ipchain")) -> Cost:
        """Run the command once in an empty folder. `program` tells Python how to start it."""
        command = [sys.executable, *program, *arguments]
        with tempfile.TemporaryDirectory(prefix="ipchain-bench-") as folder, tempfile.TemporaryFile("w+") as output:
            started_s = time.monotonic()
            process = subprocess.Popen(command, cwd=folder, env=self.environment, stdout=output, stderr=output)
            _, status, usage = os.wait4(process.pid, 0)
            wall_s = time.monotonic() - started_s
            process.returncode = os.waitstatus_to_exitcode(status)
            if process.returncode not in {0, 3}:  # 3: a short campaign or comparison does not reach everything
                output.seek(0)
                sys.exit(f"{output.read()}\nipchain {' '.join(arguments)} in {self.tree}: exit {process.returncode}")
            phases_file = Path(folder, PHASES_FILE)
            phases_s = json.loads(phases_file.read_text()) if phases_file.exists() else ()

        peak_bytes = usage.ru_maxrss * (1 if sys.platform == "darwin" else 1024)
        return Cost(usage.ru_utime + usage.ru_stime, wall_s, peak_bytes / 1_000_000, *phases_s)


class Finished(NamedTuple):
    """A process that has ended, with what it printed to standard output."""

    processor_s: float
    output: str


def run_in_slices(sides: Sequence[Side], arguments: Sequence[str]) -> list[Finished]:
    """Run Python with the same arguments on each side."""
    return run_commands_in_slices(sides, [arguments] * len(sides))


def run_commands_in_slices(sides: Sequence[Side], arguments_by_side: Sequence[Sequence[str]]) -> list[Finished]:
    """Run Python on each side with its arguments, in an empty folder. The programs must start no workers.

    On a shared computer, the processor time of equal work varies by a third within seconds. So the processes take turns
    in short slices, and meet the same conditions.
    """
    with ExitStack() as stack:
        processes = {}
        for side, arguments in zip(sides, arguments_by_side, strict=True):
            folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="ipchain-bench-")))
            with (folder / "stdout").open("w") as stdout, (folder / "stderr").open("w") as stderr:
                command = [sys.executable, *arguments]
                process = subprocess.Popen(command, cwd=folder, env=side.environment, stdout=stdout, stderr=stderr)
            stack.callback(process.kill)  # a stopped process would outlive an interrupt
            os.kill(process.pid, signal.SIGSTOP)
            processes[folder] = process

        finished = {}
        while len(finished) < len(processes):
            for side, (folder, process) in zip(sides, processes.items(), strict=True):
                if folder in finished or (processor_s := _run_slice(process)) is None:
                    continue
                finished[folder] = Finished(processor_s, (folder / "stdout").read_text())
                if process.returncode not in {0, 3}:  # 3: a short campaign does not reach everything
                    errors = (folder / "stderr").read_text()
                    sys.exit(f"{finished[folder].output}{errors}\nExit {process.returncode} in {side.tree}.")
        return [finished[folder] for folder in processes]


def _run_slice(process: subprocess.Popen) -> float | None:
    """Let a stopped process run for one slice. Return its processor seconds if it has ended."""
    os.kill(process.pid, signal.SIGCONT)
    time.sleep(SLICE_S)
    process_id, status, usage = os.wait4(process.pid, os.WNOHANG)
    if not process_id:
        os.kill(process.pid, signal.SIGSTOP)
        return None
    process.returncode = os.waitstatus_to_exitcode(status)
    return usage.ru_utime + usage.ru_stime


@contextmanager
def open_sides(against: str) -> Iterator[list[Side]]:
    """Yield this tree and, unless `against` is "none", that commit or folder. Both are warmed up."""
    with ExitStack() as stack:
        trees = [ROOT] if against == "none" else [ROOT, stack.enter_context(checkout(against))]
        bytecode = os.environ.get("PYTHONPYCACHEPREFIX")
        if not bytecode:
            bytecode = stack.enter_context(tempfile.TemporaryDirectory(prefix="ipchain-bench-"))

        sides = [Side(tree, Path(bytecode).resolve()) for tree in trees]
        for side in sides:
            side.warm_up()
        yield sides


@contextmanager
def checkout(against: str) -> Iterator[Path]:
    """The folder of this name, or else a temporary clone at this commit.

    It is a clone like this tree, because every run in a clone asks git for its commit, which takes 3 % of the demo.
    """
    if (Path(against) / "ipchain").is_dir():
        yield Path(against).resolve()
        return
    find_commit = ["git", "-C", ROOT, "rev-parse", "--verify", "--end-of-options", f"{against}^{{commit}}"]
    commit = subprocess.run(find_commit, check=False, capture_output=True, text=True)
    if commit.returncode:
        sys.exit(
            f"{against} is neither a folder with `ipchain/` nor a commit of this clone.\n"
            "In a shallow clone, run `git fetch --unshallow`. Or name another with --against COMMIT_OR_FOLDER."
        )
    with tempfile.TemporaryDirectory(prefix="ipchain-bench-") as folder:
        subprocess.run(["git", "clone", "--quiet", "--shared", "--no-checkout", ROOT, folder], check=True)
        subprocess.run(["git", "-C", folder, "checkout", "--quiet", "--detach", commit.stdout.strip()], check=True)
        yield Path(folder).resolve()
