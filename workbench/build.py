"""Build the workbench: the static folder `dist/workbench`, and `dist/workbench.zip`.

    python workbench/build.py [--seeds N] [--only NAME,NAME] [--no-python]

Each slow part is made in a folder of `build/workbench` that is named by a hash of its inputs, so a second build
repeats only what has changed. `npm ci` must have run in `workbench/`.
"""

import argparse
import hashlib
import json
import re
import shutil
import subprocess
import sys
import sysconfig
import zipfile
from collections.abc import Callable, Iterable
from compression import zstd
from concurrent.futures import ProcessPoolExecutor
from functools import partial
from os.path import getmtime
from pathlib import Path
from tempfile import TemporaryDirectory

import front
import gallery
import search_index
from jinja2 import Template

from ipchain.report.page.alone import render_picture_frame
from ipchain.tools.workbench.description import describe_format
from ipchain.version import RECORDED_DIGEST, code_sha256

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent
MODULES = HERE / "node_modules"
RUNTIME = HERE / "runtime"
CACHE = ROOT / "build" / "workbench"
SITE = ROOT / "dist" / "workbench"

PIP = (sys.executable, "-m", "pip", "-qq", "--disable-pip-version-check", "--no-input")
FOR_THE_BROWSER = (
    *("--only-binary", ":all:", "--python-version", "3.14"),
    *("--platform", "pyemscripten_2026_0_wasm32", "--platform", "manylinux_2_28_x86_64"),
)
BUNDLED = ("libsodium", "libsodium-wrappers", "preact", "yaml")
"""The packages of npm whose code is in the folder, beside Pyodide."""
PYTHON = ("ipchain", "libraries", "stdlib")
"""The parts that the browser runs."""
UNUSED = re.compile(
    r"/tests/|-linux-|/RECORD$|\.pyi$|\.dist-info/sboms/"
    r"|^ipchain/(cli/|testing/|report/page/\w+/network\.)"
    r"|^ipchain/(node/(local_network/|(?!__init__|freshness|measured_costs)\w+\.py)|simulator/live/\w+/)"
    r"|^ipchain/tools/((findings|gateway|search|validation)/|\w+/(arguments|command|reproduce|\w+_handler)\.)"
    r"|^(_pyrepl|unittest|xmlrpc|wsgiref|pydoc|pdb|doctest|mailbox|imaplib)[/.]"
    r"|^(bdb|pstats|c?[pP]rofile|trace|pickletools|modulefinder|optparse|plistlib|smtplib|poplib|ftplib|wave)\.py"
    r"|^(cmd|compileall|filecmp|fileinput|netrc|pyclbr|tabnanny|timeit|zipapp|urllib/robotparser|\w+/__main__)\.py"
    r"|^(asyncio/(windows_|proactor_|tools)|multiprocessing/popen_spawn_win32|importlib/_bootstrap)"
    r"|^(http/(server|cookie)|logging/(config|handlers)|xml/(dom|sax)/)"
)
"""Files that the browser has no use for: tests, stubs, Linux code, lists of files, the parts of ipchain that only
commands and live offices use, and of the standard library: development tools, modules that are built in, and those for
Windows, mail, servers and other formats."""

BEST_LEVEL = 22
QUICK_LEVEL = 3
"""Levels of Zstandard. The best takes half a minute, which a build of only some questions is spared."""

Make = Callable[[Path], None]
"""Writes a part into an empty folder."""


def main() -> None:
    """Make the parts on all processors, and put them together."""
    parser = argparse.ArgumentParser(description="Build the workbench into dist/.")
    parser.add_argument("--seeds", type=int, default=0, help="the most seeds of a comparison; 0: all, and all switches")
    parser.add_argument("--only", default="", metavar="NAMES", help="play only these questions; compress less")
    parser.add_argument("--no-python", action="store_true", help="keep the browser's Python of an earlier build")
    options = parser.parse_args()
    only = set(filter(None, options.only.split(",")))
    if unknown := only - {Path(question).name for question in gallery.questions()}:
        parser.error(f"no shipped question is called {', '.join(sorted(unknown))}")
    parts = _parts(options.seeds, only)
    for name in PYTHON if options.no_python else ():
        earlier = [folder for folder in CACHE.glob(f"{name}.*") if folder.suffix != ".unfinished"]
        parts[name] = (max(earlier, key=getmtime, default=parts[name][0]), parts[name][1])
    missing = {folder: make for folder, make in parts.values() if not folder.exists()}
    with ProcessPoolExecutor() as pool:
        for number, folder in enumerate(pool.map(_made, missing, missing.values()), 1):
            print(f"{number} of {len(missing)}: {folder.stem}", flush=True)
    folders = {name: folder for name, (folder, _) in parts.items()}
    for stale in () if only else set(CACHE.iterdir()) - set(folders.values()):
        shutil.rmtree(stale)
    assemble(folders)
    _zip(SITE, SITE.with_suffix(".zip"), inside=SITE.name)
    print(f"{SITE.relative_to(ROOT)} and {SITE.name}.zip beside it are ready")


def _parts(seeds: int, only: set[str]) -> dict[str, tuple[Path, Make]]:
    """By name, the folder of each part and what makes it. The slowest come first."""
    python = _digest(MODULES / "pyodide" / "package.json", *sorted(RUNTIME.glob("*.mjs")), HERE / "build.py")
    level = QUICK_LEVEL if only else BEST_LEVEL
    package = _digest(*(ROOT / name for name in ("ipchain", "nodes", "scenarios", "cases", "pyproject.toml")))
    parts: dict[str, tuple[str, Make]] = {
        "ipchain": (python + package + str(level), partial(_ipchain, level)),
        "libraries": (
            python + _digest(RUNTIME / "wheels.txt", RUNTIME / "nacl") + str(level),
            partial(_libraries, level),
        ),
        "stdlib": (python, _stdlib),
        "harmonisation": (package, front.save_harmonisation_table),
    }
    played = code_sha256() + _digest(HERE / "gallery.py", ROOT / "scenarios" / "README.md") + str(seeds)
    played += _digest(ROOT / "scenarios" / "findings.yaml")  # it sets the fewest seeds of a comparison
    chosen = (question for question in gallery.questions() if not only or Path(question).name in only)
    for question in sorted(chosen, key=gallery.is_slow, reverse=True):
        beside = _digest((ROOT / "scenarios" / question).parent)
        parts[question] = (played + beside, partial(gallery.answer, question, seeds))
    return {
        name: (CACHE / f"{Path(name).name}.{hashlib.sha256(inputs.encode()).hexdigest()[:16]}", make)
        for name, (inputs, make) in parts.items()
    }


def _digest(*paths: Path) -> str:
    """A hash of these files and folders."""
    whole = hashlib.sha256()
    for file in (file for path in paths for file in _files(path) if "__pycache__" not in file.parts):
        whole.update(file.name.encode() + hashlib.sha256(file.read_bytes()).digest())
    return whole.hexdigest()


def _files(path: Path) -> list[Path]:
    return sorted(file for file in (path, *path.rglob("*")) if file.is_file())


def _made(folder: Path, make: Make) -> Path:
    """The folder appears whole or not at all."""
    unfinished = folder.with_name(f"{folder.name}.unfinished")
    shutil.rmtree(unfinished, ignore_errors=True)
    unfinished.mkdir(parents=True)
    make(unfinished)
    return unfinished.rename(folder)


# ---- Python for the browser ---------------------------------------------------------------------


def _ipchain(level: int, folder: Path) -> None:
    with TemporaryDirectory() as work:
        subprocess.run((*PIP, "wheel", "--no-deps", "--wheel-dir", work, ROOT), check=True)
        unpacked = _compiled(Path(work).glob("*.whl"), Path(work, "ipchain"))
        (unpacked / "ipchain" / RECORDED_DIGEST).write_text(code_sha256(), encoding="ascii")
        _pack(unpacked, folder / "ipchain.bin", level)


def _libraries(level: int, folder: Path) -> None:
    with TemporaryDirectory() as work:
        locked = ("--no-deps", "--require-hashes", "--requirement", RUNTIME / "wheels.txt")
        subprocess.run((*PIP, "download", *locked, *FOR_THE_BROWSER, "--dest", work), check=True)
        unpacked = Path(work, "libraries")
        shutil.copytree(RUNTIME / "nacl", unpacked / "nacl", ignore=shutil.ignore_patterns("__pycache__"))
        _pack(_compiled(Path(work).glob("*.whl"), unpacked), folder / "libraries.bin", level)
        for about in unpacked.glob("*.dist-info"):
            _licence(about.stem, about.rglob("LICEN[CS]E*"), folder / "licences")


def _stdlib(folder: Path) -> None:
    with TemporaryDirectory() as work:
        unpacked = _compiled([MODULES / "pyodide" / "python_stdlib.zip"], Path(work, "stdlib"))
        _zip(unpacked, folder / "python_stdlib.zip")


def _compiled(archives: Iterable[Path], folder: Path) -> Path:
    """Unpack the archives into the folder, without the unused files, as bytecode without docstrings."""
    for path in list(archives):
        with zipfile.ZipFile(path) as archive:
            needed = [name for name in archive.namelist() if not UNUSED.search(name)]
            archive.extractall(folder, needed)
    subprocess.run(("node", RUNTIME / "compile.mjs", folder), check=True)
    return folder


def _pack(folder: Path, target: Path, level: int) -> None:
    """A line with the names and sizes of the files, then their contents, all in one Zstandard frame.

    The worker unpacks that much faster than Python does a zip. With gzip, the archives would be 2 MB larger.
    """
    contents = {file.relative_to(folder).as_posix(): file.read_bytes() for file in _files(folder)}
    index = json.dumps([(name, len(content)) for name, content in contents.items()])
    options: dict[int, int] = {
        zstd.CompressionParameter.compression_level: level,
        zstd.CompressionParameter.checksum_flag: 1,
    }
    target.write_bytes(zstd.compress(b"".join((index.encode(), b"\n", *contents.values())), options=options))


def _zip(folder: Path, target: Path, inside: str = "") -> None:
    """Without the times of the files, so that equal content gives equal bytes."""
    with zipfile.ZipFile(target, "w") as archive:
        for file in _files(folder):
            entry = zipfile.ZipInfo(Path(inside, file.relative_to(folder)).as_posix())
            entry.external_attr = 0o100644 << 16
            archive.writestr(entry, file.read_bytes(), zipfile.ZIP_DEFLATED, compresslevel=9)


def _licence(name: str, files: Iterable[Path], folder: Path) -> None:
    texts = [file.read_text(encoding="utf-8") for file in sorted(files) if file.is_file()]
    if not texts:
        raise SystemExit(f"{name} comes without its licence")
    folder.mkdir(exist_ok=True)
    (folder / f"{name}.txt").write_text("\n\n".join(texts), encoding="utf-8")


# ---- the folder ---------------------------------------------------------------------------------


def assemble(parts: dict[str, Path]) -> None:
    """Write the folder from the parts, the page's own files and the bundled TypeScript."""
    shutil.rmtree(SITE, ignore_errors=True)
    shutil.copytree(HERE / "static", SITE)
    for name in PYTHON:
        shutil.copytree(parts[name], SITE, dirs_exist_ok=True)
    shutil.copy(MODULES / "pyodide" / "pyodide.asm.wasm", SITE)
    (SITE / "picture.html").write_text(render_picture_frame(), encoding="utf-8")
    subprocess.run(("npm", "run", "--silent", "bundle"), cwd=HERE, check=True)

    questions = []
    for question in (one for one in gallery.questions() if one in parts):
        questions.append(json.loads((parts[question] / "question.json").read_bytes()))
        shutil.copytree(parts[question], SITE, dirs_exist_ok=True, ignore=shutil.ignore_patterns("*.json"))
    front_page = front.write(SITE, gallery.questions(), parts["harmonisation"])
    site = {**describe_format(), "questions": questions, "front": front_page}
    site |= {"cases": search_index.list_cases(), "search": search_index.build_search_index()}
    # Browsers keep files for a while. With this in every address, they never mix two builds.
    site["build"] = hashlib.sha256(f"{_digest(SITE)}{site}".encode()).hexdigest()[:12]
    script = f"var SITE = {json.dumps(site, ensure_ascii=False, separators=(',', ':'))};\nvar STORIES = {{}};\n"
    (SITE / "site.js").write_text(script, encoding="utf-8")

    for name in BUNDLED:
        _licence(name, (MODULES / name).glob("LICENSE*"), SITE / "licences")
    _licence("ipchain", [ROOT / "LICENSE"], SITE / "licences")
    _licence("python", Path(sysconfig.get_path("stdlib")).glob("LICENSE.txt"), SITE / "licences")
    pyodide = json.loads((MODULES / "pyodide" / "package.json").read_bytes())["version"]
    licences = [file.name for file in _files(SITE / "licences")]
    for page in (SITE / "index.html", SITE / "licences.html"):
        template = Template(page.read_text(encoding="utf-8"), autoescape=True)
        page.write_text(template.render(site=site, licences=licences, pyodide=pyodide), encoding="utf-8")


if __name__ == "__main__":
    main()
