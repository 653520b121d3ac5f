"""What a test may need besides Python: programs, fonts and privileges.

`require("mosquitto")` skips the test where that is missing. With IPCHAIN_REQUIRE_TOOLS=1 it fails the test instead.
"""

import os
import shutil
import subprocess
import sys
import sysconfig
import tempfile
from functools import cache
from pathlib import Path
from zoneinfo import available_timezones

import pytest

from ipchain.node.broker.program import PREFERENCE_VARIABLE, Make
from tests.support.paths import ROOT

STRICT = "IPCHAIN_REQUIRE_TOOLS"

BROKERS = (pytest.param(Make.MOSQUITTO, marks=pytest.mark.slow), Make.NATS)
"""The cases of a test for each broker. The fast tests need only what pip installs."""

_ALIASES = {
    "chromium": ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"),  # the fastest first
    "firefox": ("firefox-esr", "firefox"),
    "nats": ("nats-server",),
}


def require(name):
    """Return the path of this program, or check one of `_CAPABILITIES`. Skip or fail the test if it is missing."""
    __tracebackhide__ = True  # the summary then names the test
    if name in _CAPABILITIES:
        description, is_available = _CAPABILITIES[name]
        if not is_available():
            _skip_or_fail(f"needs {description}")
        return None
    path = find_tool(name)
    if path is None:
        _skip_or_fail(f"needs {name}, which is not installed")
    return path


def needs_linux(feature):
    """Return a marker that skips a test on other systems, also in CI: no package could add the feature."""
    return pytest.mark.skipif(sys.platform != "linux", reason=f"needs Linux for {feature}")


def list_processes(*columns):
    """Return these columns of `ps` for every process that is no zombie. Unlike /proc, `ps` exists on macOS."""
    options = [f"-o{column}=" for column in ("stat", *columns)]
    lines = subprocess.check_output([require("ps"), "-A", *options], text=True).splitlines()
    return [values for state, *values in map(str.split, lines) if not state.startswith("Z")]


def find_tool(name):
    """Return the path of a program on PATH, among our Python or npm packages, or in an sbin folder; else None."""
    folders = (
        os.environ.get("PATH", os.defpath),
        sysconfig.get_path("scripts"),
        str(ROOT / "workbench/node_modules/.bin"),
        "/usr/sbin",
        "/usr/local/sbin",
        "/sbin",
    )
    for program in _ALIASES.get(name, (name,)):
        if path := shutil.which(program, path=os.pathsep.join(folders)):
            return path
    return None


@cache
def find_dejavu_fonts():
    """Return the system's files of the DejaVu Sans families, by name."""
    return {path.name: path for path in Path("/usr/share/fonts").rglob("DejaVuSans*.ttf")}


def default_environment():
    """Return the environment without settings of ipchain and GitHub, but with the suite's choice of broker."""
    return {
        name: value
        for name, value in os.environ.items()
        if name == PREFERENCE_VARIABLE or not name.startswith(("IPCHAIN_", "GITHUB_"))
    }


def _skip_or_fail(reason):
    __tracebackhide__ = True
    if os.environ.get(STRICT) == "1":
        pytest.fail(f"{reason} ({STRICT}=1)", pytrace=False)
    pytest.skip(reason)


def _succeeds(program, *arguments):
    path = find_tool(program)
    return path is not None and subprocess.run([path, *arguments], capture_output=True, check=False).returncode == 0


@cache
def _can_mount():
    with tempfile.TemporaryDirectory() as folder:
        return _succeeds("mount", "-t", "tmpfs", "tmpfs", folder) and _succeeds("umount", folder)


_CAPABILITIES = {
    "dejavu": (
        "the DejaVu fonts with their condensed faces (Debian: fonts-dejavu-extra)",
        lambda: find_dejavu_fonts().keys() >= {"DejaVuSans.ttf", "DejaVuSansCondensed.ttf", "DejaVuSansMono.ttf"},
    ),
    "libraft": (
        "a C compiler, canonical/raft 0.15.0 and Jansson (Debian 12: gcc, libraft-dev, libjansson-dev)",
        lambda: _succeeds("cc", "-fsyntax-only", "-include", "raft.h", "-include", "jansson.h", "-xc", os.devnull),
    ),
    "root": ("root", lambda: os.geteuid() == 0),
    "tmpfs": ("the privilege to mount a tmpfs", _can_mount),
    "namespaces": ("user, network and mount namespaces (unshare -rnm)", lambda: _succeeds("unshare", "-rnm", "true")),
    "time zones": ("the time zone database", available_timezones),
}
