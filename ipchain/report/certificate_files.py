"""Writes certificates to files: from a scenario, the folder of a run, or the folder of a running office.

The keys that check a certificate are written beside it. They are for its holder; others get theirs from a member.
"""

import os
import re
from collections import Counter
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Final

from msgspec import Struct

from ipchain.errors import ComputerError, UsageError, require_linux
from ipchain.experiment.certificates import certificates_of
from ipchain.interop import certificate_file, consortium_keys
from ipchain.interop.certificate_file import CertificateFile, certificate_text
from ipchain.interop.consortium_keys import ConsortiumKeys, keys_text
from ipchain.report.comparison.folder import is_comparison
from ipchain.report.run_folder import read_scenario, read_summary
from ipchain.report.verification import Verification, bytes_of, verify_certificate
from ipchain.scenario.loader import load
from ipchain.scenario.model import Scenario

_LONGEST_NAME: Final = 100


class WrittenCertificate(Struct, frozen=True):
    """A certificate file, the keys file that checks it, and the answer of that check."""

    path: Path
    keys_path: Path
    verification: Verification


def write_certificates(
    source: Scenario | str | Path, out: Path, *, right: str = "", office: str = "", goods: str = "", force: bool = False
) -> list[WrittenCertificate]:
    """Write into the folder `out`. Raises UsageError, ScenarioError and ComputerError."""
    if not right and (office or goods):
        raise UsageError("an office or goods need a right; without one, the steps 'certify' say who certifies what")
    if not isinstance(source, Scenario) and (data := _data_of_running_office(Path(source))):
        file, keys = _from_office(data, right, office, goods)
        # Each certificate has its own keys file, because the keys name the newest block.
        path, keys_path = (
            out / _file_name(file.certificate.issuer, right, goods, suffix=suffix)
            for suffix in (certificate_file.SUFFIX, consortium_keys.SUFFIX)
        )
        return _write([(path, file, keys_path, keys)], force=force)
    scenario = source if isinstance(source, Scenario) else _scenario_in(source)
    return _write(
        [
            (
                out / _file_name(scenario.name, one.ledger, one.name, goods, suffix=certificate_file.SUFFIX),
                one.file,
                out / _file_name(scenario.name, one.ledger, suffix=consortium_keys.SUFFIX),
                one.keys,
            )
            for one in certificates_of(scenario, right, office, goods)
        ],
        force=force,
    )


def _data_of_running_office(folder: Path) -> Path | None:
    """The folder itself or its `data`, whichever has a control socket."""
    return next((data.absolute() for data in (folder, folder / "data") if (data / "window").is_socket()), None)


def _scenario_in(source: str | Path) -> Scenario:
    folder = Path(source)
    if is_comparison(folder):
        raise UsageError(f"{folder} holds a comparison; a certificate comes from one run")
    if (folder / "summary.json").exists():
        return read_scenario(folder, read_summary(folder).made_from.scenario)
    if (folder / "data").is_dir() and not any(folder.glob("*.yaml")):
        raise ComputerError(f"no office runs in {folder}; start it first")
    return load(source)


def _from_office(data: Path, right: str, office: str, goods: str) -> tuple[CertificateFile, ConsortiumKeys]:
    require_linux("a certificate from a running office")
    import asyncio  # noqa: PLC0415 - only real offices need these

    from ipchain.node.certifying import certificate_from  # noqa: PLC0415

    if not right:
        raise UsageError("name the right that the office shall certify")
    with ThreadPoolExecutor(1) as thread:  # a notebook has an event loop of its own
        file, keys = thread.submit(asyncio.run, certificate_from(data, right, goods)).result()
    if office and office != file.certificate.issuer:
        raise UsageError(f"the office in {data} is {file.certificate.issuer}, not {office}")
    return file, keys


def _file_name(*parts: str, suffix: str) -> str:
    """A name that every system accepts, whatever a right is called."""
    return (
        re.sub(r"[^\w-]+", "-", "-".join(filter(None, parts))).encode()[:_LONGEST_NAME].decode(errors="ignore") + suffix
    )


def _apart(paths: Iterable[Path]) -> dict[Path, Path]:
    """Windows and macOS take names that differ only in case for one, so the later ones get a number."""
    places: dict[Path, Path] = {}
    seen = Counter[str]()
    for path in dict.fromkeys(paths):
        seen[name := path.name.casefold()] += 1
        places[path] = path if seen[name] == 1 else path.with_name(path.name.replace(".", f".{seen[name]}.", 1))
    return places


def _write(made: list[tuple[Path, CertificateFile, Path, ConsortiumKeys]], *, force: bool) -> list[WrittenCertificate]:
    files: dict[Path, bytes] = {}
    written = []
    places = _apart(path for one, _, keys_path, _ in made for path in (one, keys_path))
    for wanted, file, wanted_keys, keys in made:
        path, keys_path = places[wanted], places[wanted_keys]
        if path in files:
            raise UsageError(f"two certificates would be called {path.name}; give the steps shorter ids")
        files[path], files[keys_path] = certificate_text(file), keys_text(keys)
        written.append(WrittenCertificate(path, keys_path, verify_certificate(files[path], files[keys_path])))
    for path, content in files.items():
        if not force and os.path.lexists(path) and bytes_of(path) != content:
            raise UsageError(f"{path} is already there; choose another folder, or --force to replace it")
    for path, content in files.items():
        try:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.unlink(missing_ok=True)  # a link is not followed
            path.write_bytes(content)
        except OSError as error:
            raise ComputerError(f"cannot write {path}: {error.strerror}") from error
    return written
