"""Compare the compiled wheel with the pure checkout: trace hashes and verdicts, and processor time.

    python tests/campaign/two_builds.py                                   # everything: 1,000 schedules for each model
    python tests/campaign/two_builds.py --models pbft --seeds 0-99 --parts schedules
    python tests/campaign/two_builds.py --wheel dist/ipchain-*-cp*.whl --digests digests

It builds the wheel, unless `--wheel` names one, and installs it with its dependencies in a new environment.
Each build plays every case under each hash seed, in turn, so that other work on the computer slows both alike.

`--digests` names a folder with a file MODEL.txt for each model, written by the pure build of the same commit:
`ipchain fuzz MODEL --digests digests/MODEL.txt`. The pure build does not play those again, so they have no ratio.

Exit code 1: the builds differ, a run raised an error, or a schedule broke a guarantee.
"""

import argparse
import json
import os
import subprocess
import sys
import time
import tomllib
import traceback
import venv
from collections import Counter, defaultdict
from contextlib import ExitStack, contextmanager
from importlib.machinery import EXTENSION_SUFFIXES
from pathlib import Path
from tempfile import TemporaryDirectory

ROOT = Path(__file__).resolve().parents[2]
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
COMPILED = sorted(PROJECT["tool"]["hatch"]["build"]["hooks"]["custom"]["compiled"])
MODELS = ("raft", "pbft", "hotstuff", "tendermint", "authority", "hub")
PARTS = ("scenarios", "explorations", "schedules")

# ---- cases: each runs in the process of one build, and returns plain values ------------------------------------------


def schedule(model, seed):
    from ipchain.experiment.fuzz.campaign import play, schedule_of

    played = play(schedule_of(model, seed))
    return {"hash": played.digest, "tested": played.tested, "uncounted": played.uncounted, "broken": played.broken}


def scenario(name, cell=None):
    import ipchain

    loaded = ipchain.load(name)
    result = ipchain.run(loaded if cell is None else loaded.cells[cell], keep_messages=False)
    return {"hash": result.trace_hash, "verdicts": [(one.id, one.finding.value) for one in result.verdicts]}


def exploration(model, states):
    """The search tells states apart by the attributes of objects, which a compiled class does not list as usual."""
    from ipchain.exploration.explore import exploration

    explored = exploration(model)
    found = explored.run(1, states)
    return {"found": repr(found), "office states": len(explored.next_steps.transitions.office_states)}


def mistake():
    """The line that a user is shown when their callback fails inside a compiled module."""
    from ipchain.plugins.mistakes import line_of
    from ipchain.trace import RunEnded, Trace

    try:
        Trace([len]).record(0, RunEnded("completed"))
    except TypeError as error:
        return {"line": line_of(error)}
    return {"error": "nothing was raised"}


def shipped():
    """Every shipped scenario as a case; of a comparison, every cell."""
    import ipchain
    from ipchain.scenario.files import shipped_scenarios

    names = sorted(name.rpartition("/")[2] for name, _ in shipped_scenarios())
    loaded = {name: ipchain.load(name) for name in names}
    return [
        ("scenario", name, cell) for name, one in loaded.items() for cell in (one.cells if one.compares else [None])
    ]


def extensions():
    """Which of the listed modules this process loads as extension modules."""
    from importlib import import_module

    return [name for name in COMPILED if import_module(name).__file__.endswith(tuple(EXTENSION_SUFFIXES))]


def traps():
    """What compiles without an error and fails only when it is used, perhaps by a verb that no case plays."""
    import pkgutil
    from importlib import import_module

    import msgspec

    import ipchain

    for module in pkgutil.walk_packages(ipchain.__path__, "ipchain."):
        if not module.name.endswith("__mypyc"):
            import_module(module.name)
    native = [
        name
        for name, module in sys.modules.items()
        if name.startswith("ipchain.") and str(module.__file__).endswith(tuple(EXTENSION_SUFFIXES))
    ]
    found = []
    for name in native:
        if "runtime_checkable" in vars(sys.modules[name]):
            found.append(f"{name} has a runtime-checkable protocol, which no interpreted class satisfies once compiled")
        for kind in vars(sys.modules[name]).values():
            if not isinstance(kind, type) or kind.__module__ != name:
                continue
            if issubclass(kind, msgspec.Struct):
                found.append(f"{name}.{kind.__name__} is a Struct, and mypyc drops its options")
            if hasattr(kind, "__mypyc_attrs__"):
                found += [
                    f"{child.__module__}.{child.__name__} is interpreted and cannot inherit from {name}.{kind.__name__}"
                    for child in type.__subclasses__(kind)
                    if child.__module__ not in native
                ]
    return sorted(found)


CASES = {one.__name__: one for one in (schedule, scenario, exploration, mistake, shipped, extensions, traps)}


def serve():
    """Answer each line of standard input, a case, with its result and its processor time."""
    for line in sys.stdin:
        kind, *arguments = json.loads(line)
        began = time.process_time()
        try:
            result = CASES[kind](*arguments)
        except Exception:  # noqa: BLE001 - the other cases are still to be compared
            result = {"error": traceback.format_exc()}
        print(json.dumps((result, time.process_time() - began)), flush=True)


# ---- the builds ------------------------------------------------------------------------------------------------------


def environment(**added):
    """This process's variables, without those that would lead to another ipchain."""
    return {name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "IPCHAIN"))} | added


def build_wheel(folder, **settings):
    """Build the compiled wheel into `folder`. Exits with the words of the build if that fails."""
    command = (sys.executable, "-m", "build", "--wheel", "--no-isolation", "--outdir", folder, ROOT)
    variables = environment(IPCHAIN_COMPILED="1", **settings)
    done = subprocess.run(command, env=variables, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    if done.returncode:
        sys.exit(f"The compiled wheel cannot be built:\n{done.stdout.decode(errors='replace')}")
    (wheel,) = folder.glob("*.whl")
    return wheel


def install(wheel, folder):
    """The Python of a new environment that has the wheel and what it needs."""
    venv.create(folder)
    python = folder / "bin" / "python"
    pip = (sys.executable, "-m", "pip", "--python", python, "--disable-pip-version-check", "--quiet")
    subprocess.run((*pip, "install", "--compile", wheel), env=environment(), check=True)
    return python


@contextmanager
def player(hash_seed, *, python=sys.executable, package_in=""):
    """A function that has a case played by another process, and returns its result and its processor time."""
    variables = environment(PYTHONHASHSEED=str(hash_seed), PYTHONPATH=str(package_in))
    command = (python, "-P", __file__, "--serve")
    with subprocess.Popen(command, env=variables, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as process:

        def play(*case):
            print(json.dumps(case), file=process.stdin, flush=True)
            answer = process.stdout.readline()
            assert answer, f"the process of {package_in or python} died in {case}"
            return json.loads(answer)

        try:
            yield play
        finally:
            process.kill()  # a test that timed out may have left it in a case


def complaints(case, results, known_hash=None):
    """What is wrong with the results of one case, which are given by the name of their player."""
    said = " ".join(str(word) for word in case if word is not None)
    if errors := [f"{said}: error, {who}:\n{one['error']}" for who, one in results.items() if "error" in one]:
        return errors
    (first, expected), *others = results.items()
    found = [f"{said}: differs: {first} {expected}, {who} {one}" for who, one in others if one != expected]
    if known_hash not in {None, expected.get("hash")}:
        found.append(f"{said}: differs: --digests {known_hash}, {first} {expected['hash']}")
    return found


# ---- the campaign ----------------------------------------------------------------------------------------------------


def compare(title, cases, pure, compiled, known):
    """Play the cases, print what is wrong and a line of totals, and return whether all was well."""
    wrong, seconds = Counter(), defaultdict(float)
    is_timed = known.keys().isdisjoint(cases)
    for place, case in enumerate(cases):
        answers = {who: play(*case) for who, play in (compiled if case in known else pure | compiled).items()}
        results = {who: result for who, (result, _) in answers.items()}
        found = complaints(case, results, known.get(case))
        alarms = sorted({check for result in results.values() for check in result.get("broken", ())})
        wrong.update(differ=1 if found else 0, alarms=1 if alarms else 0)
        for line in (*found, *(f"{' '.join(map(str, case))}: alarm: {check}" for check in alarms)):
            print(line, flush=True)
        if is_timed and place:  # the first case pays for imports
            for who, (_, took) in answers.items():
                seconds[who in compiled] += took
    speed = f"; compiled {seconds[False] / seconds[True]:.2f} times as fast" if seconds[True] else ""
    print(
        f"{title}: {len(cases):,} cases, {wrong['differ']} differ or fail, {wrong['alarms']} alarms{speed}", flush=True
    )
    return not wrong.total()


def digests_in(folder, models):
    lines = ((model, *line.split()) for model in models for line in (folder / f"{model}.txt").read_text().splitlines())
    return {("schedule", model, int(seed)): "".join(digest) for model, seed, *digest in lines}


def seeds(text):
    first, _, last = text.partition("-")
    return range(int(first), int(last or first) + 1)


def main():
    read = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    read.add_argument("--seeds", type=seeds, default="0-999", help="of the schedules: first-last, both included")
    read.add_argument("--models", nargs="+", choices=MODELS, default=MODELS)
    read.add_argument("--parts", nargs="+", choices=PARTS, default=PARTS)
    read.add_argument("--hash-seeds", nargs="+", type=int, default=(1, 2))
    read.add_argument("--wheel", type=Path, help="a compiled wheel of this checkout: make wheel COMPILED=1")
    read.add_argument("--digests", type=Path, metavar="FOLDER", help="hashes of the pure build")
    asked = read.parse_args()
    if not asked.seeds:
        read.error("--seeds runs backwards")
    try:
        known = digests_in(asked.digests, asked.models) if asked.digests else {}
    except (OSError, ValueError) as error:
        read.error(f"--digests: {error}")

    with ExitStack() as stack:
        folder = Path(stack.enter_context(TemporaryDirectory()))
        python = install(asked.wheel or build_wheel(folder), folder / "environment")
        pure, compiled = {}, {}
        for seed in asked.hash_seeds:
            pure[f"pure/{seed}"] = ask = stack.enter_context(player(seed, package_in=ROOT))
            compiled[f"compiled/{seed}"] = stack.enter_context(player(seed, python=python))
        for who, play in (pure | compiled).items():
            if (loaded := play("extensions")[0]) != (COMPILED if who in compiled else []):
                sys.exit(f"{who} loads these extension modules: {loaded}")
        print(f"{len(COMPILED)} compiled modules; each case by {', '.join(pure | compiled)}", flush=True)

        groups = {}
        if "scenarios" in asked.parts:
            groups["scenarios"] = [tuple(case) for case in ask("shipped")[0]]
        if "explorations" in asked.parts:
            groups["explorations"] = [("exploration", model, 2_000) for model in asked.models]
        if "schedules" in asked.parts:
            groups |= {model: [("schedule", model, seed) for seed in asked.seeds] for model in asked.models}
        well = [compare(title, cases, pure, compiled, known) for title, cases in groups.items()]
    return not all(well)


if __name__ == "__main__":
    sys.exit(serve() if sys.argv[1:] == ["--serve"] else main())
