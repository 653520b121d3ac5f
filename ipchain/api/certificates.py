"""`ipchain.certify` writes certificates to files, and `ipchain.verify` checks one against a consortium's keys."""

import os
from pathlib import Path
from typing import TYPE_CHECKING

from ipchain.report.verification import Verification, read_limited_bytes, verify_certificate

if TYPE_CHECKING:
    from ipchain.api.play import ScenarioInput
    from ipchain.api.result import Result
    from ipchain.report.certificate_files import WrittenCertificate


def certify(
    source: "Result | ScenarioInput",
    *,
    right: str = "",
    office: str = "",
    goods: str = "",
    out: str | Path = ".",
    force: bool = False,
) -> "list[WrittenCertificate]":
    """Write certificates into the folder `out`. Each has a `path`, a `keys_path` and a `verification`.

    `source` is a result, a scenario, the folder of a run or that of a running office. A run is repeated with Ed25519
    signatures. Without `right`, the certificates are those that its `certify` steps issued. With `right`, `office`
    certifies the newest entry on that right, or on a batch of its `goods`, at the end of the run.

    Raises UsageError, ScenarioError and ComputerError.
    """
    from ipchain.api.play import asked_of  # noqa: PLC0415 - `verify` needs no simulator
    from ipchain.api.result import Result  # noqa: PLC0415
    from ipchain.report.certificate_files import write_certificates  # noqa: PLC0415

    if isinstance(source, Result):
        source = source.scenario
    is_folder = isinstance(source, str | Path) and os.path.isdir(source)  # noqa: PTH112 - a text may be too long for a path
    folder_or_scenario = Path(str(source)) if is_folder else asked_of(source).value
    return write_certificates(folder_or_scenario, Path(out), right=right, office=office, goods=goods, force=force)


def verify(certificate: bytes | str | Path, keys: bytes | str | Path) -> Verification:
    """Check a certificate against a keys file or a consortium file; each is a path, or the file's bytes.

    The result is true only for a genuine certificate of real offices. Raises UsageError if a file cannot be opened.
    """
    contents = (file if isinstance(file, bytes) else read_limited_bytes(Path(file)) for file in (certificate, keys))
    return verify_certificate(*contents)
