"""Issues the certificates of a scenario as files for the page to save, as `ipchain certify` does."""

from pathlib import Path
from tempfile import TemporaryDirectory

from msgspec import Struct

from ipchain.errors import UsageError
from ipchain.report.certificate_files import write_certificates
from ipchain.scenario.model import Scenario
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Section
from ipchain.tools.workbench.slot_errors import translate_or_keep_english


class Certificates(Struct, frozen=True):
    """The texts of the certificates and of their keys, by file name, and why one is missing or invalid."""

    files: dict[str, str]
    problem: LocalizedText | None = None


def issue_certificates(story: Scenario, right: str) -> Certificates:
    """Run the scenario, and return what its `certify` steps issue; with a `right`, a certificate on it at the end."""
    with TemporaryDirectory() as folder:
        try:
            written = write_certificates(story, Path(folder), right=right)
        except UsageError as error:
            return Certificates({}, translate_or_keep_english(Section("workbench-story")("no-certificate"), str(error)))
        paths = (path for certificate in written for path in (certificate.path, certificate.keys_path))
        files = {path.name: path.read_text(encoding="utf-8") for path in paths}
    failures = (certificate.verification for certificate in written if certificate.verification.reason)
    return Certificates(files, next((failure.headline.localize() for failure in failures), None))
