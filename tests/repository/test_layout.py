"""`tests/` mirrors the packages of ipchain, and tests share code only by absolute imports of modules without tests.

The sources are searched as text: parsing them all takes seconds, and would miss the programs of child processes.
"""

import ast
import re
import tomllib
from collections import Counter
from pathlib import PurePosixPath

import pytest

from tests.support.paths import ROOT
from tests.support.repository.files import MODULES, PACKAGE

CROSS_CUTTING_FOLDERS = {"bench", "mutants", "packaging", "platforms", "released", "repository", "tiers", "wording"}

SUPPORT_AND_SCRIPTS = (
    "tests/support/",
    "tests/bench/",
    "tests/campaigns/",
    "tests/maintenance/",
    "tests/released/make",
    "tests/platforms/macos/sitecustomize.py",
)
"""How the path of a module without tests may begin."""

TESTS_OF_THE_IMPORT_PATH = {
    "tests/cli/test_child_processes.py",
    "tests/cli/test_names_as_input.py",
    "tests/foundation/plugins/test_bridge.py",
    "tests/foundation/plugins/test_repaired_libraries.py",
    "tests/foundation/plugins/test_kinds_of_plugin.py",
}
"""They check what ipchain does with a user's import path."""

PACKAGES = {module.parent.relative_to(PACKAGE).as_posix() for module in MODULES}

IMPORT = re.compile(r"\n *(?:from [\w.]+ )?import (?:\([^)]*|.*)")
TEST_MODULE = re.compile(r"\b(?:test_\w+|conftest)\b")
IMPORT_PATH = re.compile(r'sys(?:\.path\b|path_prepend|, "path")')


def find_violations(file, source):
    """Yield the rules that a module breaks. Its path is relative to the repository."""
    path = PurePosixPath(file)
    if path.name.startswith("test_"):
        if path.is_relative_to("tests") and not is_in_mirror(path.relative_to("tests")):
            yield "test outside the mirror"
    elif path.stem not in {"__init__", "conftest"} and not file.startswith(SUPPORT_AND_SCRIPTS):
        yield "shared code outside tests/support"

    if any(TEST_MODULE.search(statement) for statement in IMPORT.findall(f"\n{source}")):
        yield "import of a test module"
    if IMPORT_PATH.search(source) and file not in TESTS_OF_THE_IMPORT_PATH:
        yield "use of the import path"


def is_in_mirror(path):
    folder = str(path.parent)
    if folder == ".":
        return (PACKAGE / path.name.removeprefix("test_")).exists()
    return folder in PACKAGES or folder in CROSS_CUTTING_FOLDERS


def test_every_module_of_the_tests_follows_the_layout():
    violations = []
    for path in (*ROOT.glob("tests/**/*.py"), *ROOT.glob("workbench/tests/*.py")):
        if path.samefile(__file__):
            continue  # It quotes the planted violations.
        file = path.relative_to(ROOT).as_posix()
        violations += [(file, rule) for rule in find_violations(file, path.read_text(encoding="utf-8"))]

    assert violations == []


@pytest.mark.parametrize(
    ("file", "source", "rule"),
    [
        ("tests/misc/test_a.py", "", "test outside the mirror"),
        ("tests/node/misc/test_a.py", "", "test outside the mirror"),
        ("tests/campaigns/test_a.py", "", "test outside the mirror"),
        ("tests/test_a.py", "", "test outside the mirror"),
        ("tests/node/harness.py", "", "shared code outside tests/support"),
        ("tests/node/test_a.py", "from tests.node.test_b import start", "import of a test module"),
        ("tests/node/test_a.py", "from tests.node import (\n    test_b,\n)", "import of a test module"),
        ("tests/support/a.py", "def start():\n    import tests.conftest", "import of a test module"),
        ("tests/campaigns/a.py", "sys.path.insert(0, folder)", "use of the import path"),
        ("tests/node/test_a.py", "monkeypatch.syspath_prepend(folder)", "use of the import path"),
    ],
)
def test_a_planted_violation_of_the_layout_is_found(file, source, rule):
    assert list(find_violations(file, source)) == [rule]


def test_every_layer_and_every_tool_has_a_folder_of_tests():
    packages = [package for package in PACKAGES if "/" not in package.removeprefix("tools/")]

    assert [package for package in packages if not any((ROOT / "tests" / package).rglob("test_*.py"))] == []


@pytest.mark.parametrize("package", ["analysis/metrics", "report/answers", "rights"])
def test_the_docstring_of_a_large_package_names_exactly_its_modules(package):
    """There, a single word in backticks is the name of a module or a subpackage."""
    folder = PACKAGE / package
    docstring = ast.get_docstring(ast.parse((folder / "__init__.py").read_text(encoding="utf-8")))
    modules = {file.stem for file in folder.glob("*.py")} - {"__init__"}
    subpackages = {file.parent.name for file in folder.glob("*/__init__.py")}

    assert set(re.findall(r"`(\w+)`", docstring)) == modules | subpackages


def test_pytest_adds_only_the_root_to_the_import_path():
    project = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
    folders = {file.parent for file in ROOT.glob("tests/**/test_*.py")}

    assert project["tool"]["pytest"]["ini_options"]["pythonpath"] == ["."]
    # It would also add each folder that is no package.
    assert [folder for folder in folders if not (folder / "__init__.py").exists()] == []


def test_no_two_files_of_the_tests_share_a_name():
    """`tests/conftest.py` orders the files by their names alone."""
    names = Counter(path.name for path in ROOT.glob("tests/**/test_*.py"))

    assert [name for name, count in names.items() if count > 1] == []
