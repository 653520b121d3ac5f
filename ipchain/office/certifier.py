"""What an office signs for others (certificates, vouchers, endorsements, proofs), and its check of a certificate.

Not here: their formats (`ipchain.interop`), and which entry a certificate shows
(`ipchain.rights.evidence.certificates`).
"""

from datetime import date

from ipchain.foundation.names import Digest, Height, OfficeId, RightId
from ipchain.identity.keys import Verifier
from ipchain.interop.certificate import OTHER_LEDGER, Certificate, check_certificate, issue_certificate, sign_voucher
from ipchain.interop.certificate_file import CertificateFile, attach_extract, build_extract
from ipchain.interop.extract_check import shows_effect
from ipchain.interop.proofs import Proof
from ipchain.office.config import OfficeConfig
from ipchain.office.endorsements import ENDORSEMENT_PURPOSE, encode_endorsed_statement
from ipchain.office.entry_results import EntryResults
from ipchain.office.epochs import Epochs
from ipchain.office.history import DecidedBlocks
from ipchain.office.mempool import NO_KEY
from ipchain.office.own_entries import OwnEntries
from ipchain.office.state import ReplicatedState
from ipchain.rights.evidence.certificates import (
    find_division_to_certify,
    find_entry_to_certify,
    find_newest_hand_over,
    find_other_division,
    list_own_entries_to_certify,
    list_rights_sharing_goods,
)
from ipchain.rights.office_law.clauses import RESOLVED_SCOPE
from ipchain.rights.records.entry_reader import parse_entry
from ipchain.rights.records.right import Right
from ipchain.rights.view import EntryAt


class Certifier:
    """Signs and verifies statements about one office's copy of the ledger. It changes nothing."""

    def __init__(
        self,
        config: OfficeConfig,
        state: ReplicatedState,
        decisions: DecidedBlocks,
        results: EntryResults,
        epochs: Epochs,
        own_entries: OwnEntries,
        verifier: Verifier,
    ) -> None:
        self._config = config
        self._me = config.me
        self._state = state
        self._registers = state.registers
        self._decisions = decisions
        self._results = results
        self._epochs = epochs
        self._own_entries = own_entries
        self._verifier = verifier

    def find_right_to_certify(self, right: RightId, on: date, goods: str = "") -> RightId:
        """Find the division that has taken this office's part of a right, or on which these goods were last handed on.

        Before the edition 2027-06, it is always the right itself.
        """
        registers = self._registers
        stored_right = registers.right(right)
        if stored_right is None or not registers.has(RESOLVED_SCOPE):
            return right
        return find_division_to_certify(stored_right, self._me, goods, max(on, registers.today), registers.right).id

    def certify(self, right: RightId, on: date, goods: str = "") -> Certificate | None:
        """Issue a certificate of the newest entry on a right, or on the batch of its goods that `goods` names.

        A validator also vouches that the entry took effect. Return None if there is no such entry or no signing key.
        """
        stored_right = self._registers.right(right)
        if stored_right is None:
            return None

        if goods:
            newest_entry = self._find_hand_over_to_certify(stored_right, goods)
        elif self._registers.has_one_title:
            newest_entry = find_entry_to_certify(stored_right)
        else:
            newest_entry = self._find_own_entry_to_certify(stored_right, max(on, self._registers.today))
        if newest_entry is None:
            return None

        _batch, proof = self._decisions.decision(newest_entry.height)
        signer = self._own_entries.signer
        if signer is None:
            return None
        is_validator = self._me not in self._config.constitution.non_validators
        block = self._decisions.chain.get_block(newest_entry.height)
        return issue_certificate(block, proof, newest_entry.index, signer, vouches=is_validator)

    def _find_hand_over_to_certify(self, right: Right, goods: str) -> EntryAt | None:
        """Find the batch's newest hand-over on this right. None if it was since handed on under another division."""
        registers = self._registers
        family = list_rights_sharing_goods(right, registers.right, spans_divisions=registers.has(RESOLVED_SCOPE))
        if find_newest_hand_over(goods, right, family) != right.find_goods_batch(goods):
            return None
        # A certificate proves an entry of this ledger, but another ledger may have handed the same batch on.
        entries = (batch.at for batch in reversed(right.goods) if batch.name == goods and batch.at in right.history)
        return next(entries, None)

    def _find_own_entry_to_certify(self, right: Right, on: date) -> EntryAt:
        """Find the newest entry whose effect this office's extract shows, if each register has its own title."""
        registers = self._registers
        view = registers.build_view(right.id, on)
        assert view is not None, right.id
        dealings = registers.list_family_dealings(right.id)
        for position in list_own_entries_to_certify(right, self._me, dealings, on, registers.right):
            entry = parse_entry(self._decisions.chain.get_block(position.height).batch.entries[position.index])
            other_division = find_other_division(right, entry.signer, entry.action, on, registers.right)
            if shows_effect(build_extract(view, self._me, self._decisions.height, on, other_division), entry):
                return position
        return right.history[0]

    def attach_extract(
        self, network: str, certificate: Certificate, right: RightId, on: date
    ) -> CertificateFile | None:
        """Attach a signed extract from the register to a certificate of this office.

        Return None if the right is unknown or the office has no signing key.
        """
        stored_right = self._registers.right(right)
        view = self._registers.build_view(right, on)
        signer = self._own_entries.signer
        if stored_right is None or view is None or signer is None:
            return None

        # The view is never older than the ledger's date, which may be ahead of the caller's.
        day = max(on, self._registers.today)
        entry = parse_entry(certificate.entry)
        other_division = find_other_division(stored_right, entry.signer, entry.action, day, self._registers.right)
        return attach_extract(network, certificate, view, self._decisions.height, day, signer, other_division)

    def vouch(self, height: Height, block: Digest, index: int) -> bytes | str:
        """Sign a statement that the entry at `index` of this block took effect, or return the reason for refusing."""
        if not 1 <= height <= self._decisions.height:
            return "not-listed"
        header = self._decisions.chain.get_block(height).header
        if header.digest != block or not 0 <= index < header.entry_count or not self._results.has_effect(height, index):
            return OTHER_LEDGER

        signer = self._own_entries.signer
        return NO_KEY if signer is None else sign_voucher(block, index, signer)

    def endorse(self, office: OfficeId, reference: str, verb: str, payload: bytes) -> bytes | None:
        """Endorse a request that another office will submit. Return None if this office has no signing key."""
        signer = self._own_entries.signer
        statement = encode_endorsed_statement(office, reference, verb, payload)
        return None if signer is None else signer.sign(ENDORSEMENT_PURPOSE, statement)

    def verify(self, certificate: Certificate) -> str:
        """Return why a certificate is invalid; empty if it is valid. Uses only the local ledger."""
        roster = self._epochs.roster
        reason = check_certificate(
            certificate,
            roster.at(max(0, certificate.header.height - 1)),
            self._verifier,
            self._decisions.chain,
            needs_quorum=self._config.proves_decisions,
            issuers=roster.newest,
            other_issuers=self._state.council.constitution.other_members,
            keys=self._state.keys,
            trusts_members=self._config.trusts_members,
            base=self._epochs.find_base_height(certificate.header.height),
        )
        if reason:
            return reason
        return "" if self._results.has_effect(certificate.header.height, certificate.index) else OTHER_LEDGER

    def prove(self, link: str, number: int, epoch: int) -> Proof | str:
        """Sign, as a member of `epoch`, that item `number` was sent to a linked ledger; or return why not."""
        link_end = self._state.border.get_link_end(link)
        if link_end is None:
            return "unknown-link"
        return link_end.outbox.prove(number, epoch, self._me, self._own_entries.ring)
