"""Verifies each certificate that the gateway hands out, so that the response can say what it lacks."""

from typing import Final

from ipchain.interop.certificate import NOT_PROVEN
from ipchain.interop.certificate_file import CertificateFile, format_certificate
from ipchain.interop.consortium_keys import ConsortiumKeys, find_missing_vouchers, format_keys_file
from ipchain.report.verification import verify_certificate

CERTIFICATE_HEADERS: Final = {
    "Ipchain-Verdict": "The verdict of 'ipchain verify' under this office's keys, such as genuine or not-proven.",
    "Ipchain-Reason": "The reason code, if the certificate does not verify.",
    "Ipchain-Missing-Votes": "The voting weight that further vouchers must add, if there are too few.",
    "Ipchain-Vouchers-From": "The validators whose POST /vouchers can add it, separated by commas.",
}


def describe_certificate(file: CertificateFile, keys: ConsortiumKeys) -> tuple[bytes, dict[str, str]]:
    """Return the body and the headers of the response.

    A certificate that does not verify is followed by the explanation. Verifiers ignore text after the END line.
    """
    text = format_certificate(file)
    verification = verify_certificate(text, format_keys_file(keys))
    headers: dict[str, str] = {"Ipchain-Verdict": verification.verdict}
    if not verification.reason:
        return text, headers

    headers["Ipchain-Reason"] = verification.reason
    if verification.reason == NOT_PROVEN and (missing := find_missing_vouchers(file, keys)):
        headers["Ipchain-Missing-Votes"] = str(missing.votes)
        headers["Ipchain-Vouchers-From"] = ", ".join(missing.offices)
    return text + f"{verification.headline}\n".encode(), headers
