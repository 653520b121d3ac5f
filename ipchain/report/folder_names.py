"""Choose a folder: `<name>-<seed>` for a run, `<name>` for a comparison, then `-2`, `-3`, ... for other inputs.

Simulated runs are deterministic, so their inputs identify them. The same run replaces its folder. A changed scenario,
version or setting gets a new folder, whose summary says what differs. An interrupted run never replaces a complete one.
Without plugins, different traces from the same code and inputs are a bug in ipchain. Both are kept.

A complete live run cannot be repeated, so it is never replaced.
"""

import hashlib
import os
import re
import unicodedata
from collections.abc import Callable, Sequence
from itertools import count
from pathlib import Path
from typing import Final, Literal

import msgspec
from msgspec import Struct

from ipchain.foundation.user_files import PROVENANCE
from ipchain.report.folder import INPUTS, SUMMARY, FolderTarget
from ipchain.report.result_folder import Checksums, read_unverified_json
from ipchain.report.summary import Differs, MadeFrom

MAX_NAME_LENGTH: Final = 64

_WINDOWS_DEVICE_NAMES: Final = frozenset(
    ("con", "prn", "aux", "nul", *(f"com{n}" for n in range(10)), *(f"lpt{n}" for n in range(10)))
)


def slugify(name: str, max_length: int = MAX_NAME_LENGTH) -> str:
    """Reduce a name to `[a-z0-9-]{1,max_length}`, adding six digits of its hash if letters were dropped.

    Names are untrusted, so a slug has no separators, dots, drive letters or Windows device names. Two names may share a
    slug; the caller compares the folder's contents.
    """
    ascii_name = unicodedata.normalize("NFKD", name).encode("ascii", "ignore").decode("ascii").lower()
    cleaned = re.sub(r"[^a-z0-9]+", "-", ascii_name).strip("-")
    original_letters = sum(character.isalnum() for character in name)
    remaining_letters = sum(character.isalnum() for character in cleaned)
    digest = hashlib.sha256(name.encode("utf-8", "surrogatepass")).hexdigest()[:6]

    is_unusable = not cleaned or cleaned in _WINDOWS_DEVICE_NAMES
    loses_letters = remaining_letters < original_letters or len(cleaned) > max_length
    if is_unusable or loses_letters:
        stem = cleaned[: max_length - len(digest) - 1].strip("-") or "scenario"
        return f"{stem}-{digest}"[-max_length:]
    return cleaned


def choose_folder(runs: Path, name: str, seed: int | None, is_same: Callable[[Path], bool]) -> FolderTarget:
    """Return the first folder for this name and seed that is free, or holds a result that the new one may replace."""
    skipped_folders: list[Path] = []
    for number in count(1):
        folder = runs / format_folder_name(name, seed, number)
        is_free = not os.path.lexists(folder)
        if is_free or is_same(folder):
            return FolderTarget(folder, is_free, tuple(skipped_folders))
        skipped_folders.append(folder)
    raise AssertionError("names never end")


def format_folder_name(name: str, seed: int | None, number: int = 1) -> str:
    """Return the name of the `number`th folder for a name and seed.

    Runs whose first folder has the same name must be written one after another.
    """
    seed_suffix = "" if seed is None else f"-{seed}"
    number_suffix = "" if number == 1 else f"-{number}"
    suffix = seed_suffix + number_suffix
    return slugify(name, MAX_NAME_LENGTH - len(suffix)) + suffix


class RunIdentity(Struct, frozen=True):
    """The values that distinguish one run from another.

    `made_from` are the run's inputs, `code` is the digest of ipchain's code, and `input_digests` has the digest of each
    file that the scenario names.
    """

    made_from: MadeFrom
    trace_sha256: str
    is_complete: bool
    code: str
    input_digests: dict[str, str]

    def may_replace(self, folder: Path) -> bool:
        """Return whether this run may replace the folder: it holds the same run, or an interrupted attempt at it."""
        stored = _read_identity(folder)
        if stored is None or stored.made_from != self.made_from or stored.input_digests != self.input_digests:
            return False
        if not stored.is_complete:
            return True
        has_trace_hash = self.trace_sha256 != ""  # a live run has none
        return self.is_complete and has_trace_hash and stored.trace_sha256 == self.trace_sha256

    def contradicts(self, folder: Path) -> bool:
        """Return whether the folder holds a complete run with the same code and inputs but a different trace."""
        stored = _read_identity(folder)
        if stored is None or not stored.is_complete or stored.trace_sha256 == self.trace_sha256:
            return False
        return msgspec.structs.replace(stored, trace_sha256=self.trace_sha256) == self

    def describe_difference(self, skipped_folders: Sequence[Path]) -> Differs | None:
        """Say how this run differs from the one in the last of these folders. None if there are no folders."""
        if not skipped_folders:
            return None
        folder = skipped_folders[-1]
        return Differs(folder.name, _list_differences(_read_identity(folder), self))


class _StoredSummary(Struct):
    schema: Literal["ipchain.summary/1"]
    made_from: MadeFrom
    trace_sha256: str
    ended: str


def _read_identity(folder: Path) -> RunIdentity | None:
    """Read the identity of the run in a folder. None if its summary or provenance cannot be read."""
    summary = read_unverified_json(folder, SUMMARY, _StoredSummary)
    checksums = read_unverified_json(folder, PROVENANCE, Checksums)
    if summary is None or checksums is None:
        return None
    inputs = {name: checksum for name, checksum in checksums.files_sha256.items() if name.startswith(INPUTS)}
    is_complete = summary.ended == "completed"
    return RunIdentity(summary.made_from, summary.trace_sha256, is_complete, checksums.code_sha256, inputs)


def _list_differences(stored: RunIdentity | None, run: RunIdentity) -> tuple[str, ...]:
    """Name what differs, in a fixed order. The only name is `unreadable` if the folder holds no run of this format."""
    if stored is None:
        return ("unreadable",)

    stored_fields = msgspec.structs.asdict(stored.made_from)
    new_fields = msgspec.structs.asdict(run.made_from)
    names = [name for name, value in new_fields.items() if stored_fields[name] != value and name != "has_code"]
    if stored.input_digests != run.input_digests:
        names.append("inputs")
    # Every other change also changes the resolved scenario, so it is named only when it differs alone.
    if names != ["resolved_sha256"]:
        names = [name for name in names if name != "resolved_sha256"]
    if not names and stored.code != run.code:
        names.append("code")
    if stored.is_complete != run.is_complete:
        names.append("ended")

    if names:
        return tuple(names)
    return ("trace",) if run.trace_sha256 else ("live",)
