"""Check that a scenario can run with the signature size that its `costs` section states."""

from ipchain.identity.keys import SIGNATURE_BYTES
from ipchain.scenario.completing.guarantees import changes_keys
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.costs import MAX_REQUEST_BYTES


def check_signature_size(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Report a non-default size if a key changes (E209), or if a link's proof would not fit into one entry (E302)."""
    signature_bytes = scenario.signature_sizes.signature if scenario.signature_sizes else SIGNATURE_BYTES
    if signature_bytes == SIGNATURE_BYTES:
        return

    position = (top.get_mapping("costs") or top).locate_key("signature")
    if changes_keys(scenario):
        message = "this scenario changes a key, and new keys always make Ed25519 signatures of 64 bytes"
        report.add("E209", position, message, "remove 'signature', or measure it in a scenario without key changes")

    for link in scenario.links:
        senders = (ledger for ledger in scenario.ledgers if ledger.name in link.between)
        signature_count = max(
            link.needed(sender.consensus.protocol, len(link.list_signers(sender))) for sender in senders
        )
        if signature_count * signature_bytes > MAX_REQUEST_BYTES:
            message = f"a proof on '{link.id}' has {signature_count} signatures, and so many do not fit into an entry"
            report.add("E302", position, message, f"write at most '{MAX_REQUEST_BYTES // signature_count} B'")
