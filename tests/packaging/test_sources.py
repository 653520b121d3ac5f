"""The source archive has all that its tests need, and the lock file pins every dependency."""

import subprocess
import sys
import tarfile
import tomllib
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tests.support.paths import ROOT
from tests.support.repository.files import repository_files

PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))
LOCK = (ROOT / "requirements-lock.txt").read_text(encoding="utf-8")
DECLARED = (
    *PROJECT["build-system"]["requires"],
    *PROJECT["project"]["dependencies"],
    *PROJECT["dependency-groups"]["test"],
    *(entry for entry in PROJECT["dependency-groups"]["dev"] if isinstance(entry, str)),
    *PROJECT["dependency-groups"]["site"],
)


INTEL_MAC = {"sys_platform": "darwin", "platform_machine": "x86_64"}
ARM_MAC = {"sys_platform": "darwin", "platform_machine": "arm64"}
LINUX = {"sys_platform": "linux", "platform_machine": "x86_64"}
PINS = [Requirement(line) for line in LOCK.splitlines() if not line.startswith("#")]


def applies_to(requirement, system):
    """Whether it applies on this system under any supported Python."""
    pythons = ({"python_full_version": f"3.{minor}.0"} for minor in range(11, 15))
    return requirement.marker is None or any(requirement.marker.evaluate(system | python) for python in pythons)


def find_unlocked(declared, system=LINUX):
    """Return the requirements that the lock file omits for this system, or pins to a version that they exclude."""
    versions = {}
    for pin in PINS:
        (specifier,) = pin.specifier
        assert specifier.operator == "==", pin
        if applies_to(pin, system):
            versions.setdefault(pin.name, []).append(specifier.version)

    unlocked = []
    for requirement in map(Requirement, declared):
        if not applies_to(requirement, system):
            continue
        pinned = versions.get(canonicalize_name(requirement.name), [])
        if not pinned or not all(version in requirement.specifier for version in pinned):
            unlocked.append(requirement.name)
    return unlocked


@pytest.mark.parametrize("system", [LINUX, INTEL_MAC, ARM_MAC], ids=["Linux", "Intel Mac", "ARM Mac"])
def test_the_lock_file_pins_every_declared_dependency(system):
    assert find_unlocked(DECLARED, system) == [], "run `make lock`"


def test_only_intel_macs_are_limited_to_the_last_cryptography_with_a_wheel_for_them():
    requirements = [Requirement(line) for line in DECLARED if line.startswith("cryptography")]
    for system in (LINUX, INTEL_MAC, ARM_MAC):
        (allowed,) = (requirement.specifier for requirement in requirements if applies_to(requirement, system))
        assert ("49.0.0" in allowed) == (system != INTEL_MAC)


def test_a_planted_dependency_outside_the_lock_file_is_found():
    assert find_unlocked(["rich", "not-locked", "pytest<2"]) == ["not-locked", "pytest"]


def test_the_lock_file_names_no_registry():
    assert "://" not in LOCK


def list_selected_files(_folder):
    """Ask the build backend what it would archive. That spares the compression."""
    from hatchling.builders.sdist import SdistBuilder

    builder = SdistBuilder(str(ROOT))
    build_files = builder.get_default_build_data()["force_include"].values()
    return set(map(Path, (*build_files, *(file.distribution_path for file in builder.recurse_included_files()))))


def list_built_files(folder):
    command = (sys.executable, "-m", "build", "--sdist", "--no-isolation", "--outdir", folder)
    subprocess.run(command, cwd=ROOT, capture_output=True, check=True)
    with tarfile.open(next(folder.glob("*.tar.gz"))) as archive:
        return {Path(*Path(name).parts[1:]) for name in archive.getnames()}


@pytest.mark.slow
@pytest.mark.parametrize("list_files", [list_selected_files, pytest.param(list_built_files, marks=pytest.mark.broad)])
def test_the_source_archive_has_every_file_of_the_repository(list_files, tmp_path):
    archived = list_files(tmp_path)

    expected = {path.relative_to(ROOT) for path in repository_files()}
    assert Path("examples/verify_certificate.py") in archived
    assert expected - archived <= {Path(".gitattributes"), Path(".pre-commit-config.yaml")}
