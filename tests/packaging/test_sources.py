"""The source archive has all that its tests need, and the lock file pins every dependency."""

import subprocess
import sys
import tarfile
import tomllib
from pathlib import Path

import pytest
from house import ROOT, repository_files
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
LOCK = (ROOT / "requirements-lock.txt").read_text(encoding="utf-8")
DECLARED = (
    *PROJECT["build-system"]["requires"],
    *PROJECT["project"]["dependencies"],
    *PROJECT["dependency-groups"]["test"],
    *(entry for entry in PROJECT["dependency-groups"]["dev"] if isinstance(entry, str)),
    *PROJECT["dependency-groups"]["site"],
)


def find_unlocked(declared):
    """Return the requirements that the lock file omits, or pins to a version that they exclude."""
    versions = {}
    for line in LOCK.splitlines():
        if not line.startswith("#"):
            pin = Requirement(line)
            (specifier,) = pin.specifier
            assert specifier.operator == "==", line
            versions.setdefault(pin.name, []).append(specifier.version)

    unlocked = []
    for requirement in map(Requirement, declared):
        pinned = versions.get(canonicalize_name(requirement.name), [])
        if not pinned or not all(version in requirement.specifier for version in pinned):
            unlocked.append(requirement.name)
    return unlocked


def test_the_lock_file_pins_every_declared_dependency():
    assert find_unlocked(DECLARED) == [], "run `make lock`"


def test_a_planted_dependency_outside_the_lock_file_is_found():
    assert find_unlocked(["rich", "not-locked", "pytest<2"]) == ["not-locked", "pytest"]


def test_the_lock_file_names_no_registry():
    assert "://" not in LOCK


@pytest.mark.slow
def test_the_source_archive_has_every_file_of_the_repository(tmp_path):
    command = (sys.executable, "-m", "build", "--sdist", "--no-isolation", "--outdir", tmp_path)
    subprocess.run(command, cwd=ROOT, capture_output=True, check=True)
    with tarfile.open(next(tmp_path.glob("*.tar.gz"))) as archive:
        archived = {Path(*Path(name).parts[1:]) for name in archive.getnames()}

    expected = {path.relative_to(ROOT) for path in repository_files()}
    assert Path("examples/verify_certificate.py") in archived
    assert expected - archived <= {Path(".gitattributes"), Path(".pre-commit-config.yaml")}
