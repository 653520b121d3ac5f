"""Compares the deposits that an office keeps with their fingerprints on its ledger, and says which need repair.

An office must have its own deposits, and those of others that it once kept. Reading an entry is slow, so each is
compared with its fingerprint once in a start, and after that with its checksum, which also covers the access code.

Not here: the files and their checksums (`storage.vault`).
"""

from collections import deque
from itertools import islice
from typing import Final

from ipchain.identity.confidential import DepositContents, DepositKey, TextCipher
from ipchain.node.log import Log
from ipchain.node.storage.vault import ChecksummedVault
from ipchain.office.disclosure import Disclosure, check_disclosure, find_confidential_entry
from ipchain.office.office import Office
from ipchain.problems import truncate

CHECKS_PER_TICK: Final = 50
_MAX_FAULTS_LISTED: Final = 5
_CODE_LOST: Final = "without its access code"


def format_repair_advice(office: str, options: str = "") -> str:
    """Describe the commands that repair a deposit."""
    return (
        f"repair it with 'ipchain contents verify FILE --office {office} --keep{options}' from a file that was "
        f"written with --out, or with 'ipchain contents restore {office} BACKUP{options}'"
    )


class DepositChecks:
    """Tracks the faults of one office's deposits. `advice` is appended to the text of `problem`."""

    def __init__(self, office: Office, cipher: TextCipher, vault: ChecksummedVault, log: Log, advice: str) -> None:
        self._office = office
        self._cipher = cipher
        self._vault = vault
        self._log = log
        self._advice = advice
        self._faults: dict[DepositKey, str] = {}
        self._compared_with_ledger: set[DepositKey] = set()
        self._check_queue: deque[DepositKey] = deque()

    @property
    def problem(self) -> str:
        """What is wrong, and the remedy; empty if nothing is known to be."""
        faults = [(key, fault) for key, fault in self._faults.items() if self._is_to_be_kept(key)]
        if not faults:
            return ""
        descriptions = (
            f"the deposit '{truncate(name)}' of {office} is {fault}"
            for (office, name), fault in faults[:_MAX_FAULTS_LISTED]
        )
        more = (
            f", and {len(faults) - _MAX_FAULTS_LISTED:,} more need repair" if len(faults) > _MAX_FAULTS_LISTED else ""
        )
        return f"{', '.join(descriptions)}{more}; {self._advice}"

    def check_all(self) -> None:
        """Check every deposit now."""
        self._check_queue.clear()
        self._check_new()

    def tick(self) -> None:
        """Check the new deposits, and the next few of the others."""
        self._check_new()
        for _ in range(min(CHECKS_PER_TICK, len(self._check_queue))):
            self.check(self._check_queue[0])
            self._check_queue.rotate(-1)

    def check(self, key: DepositKey) -> bool:
        """Check one deposit. False if it needs repair."""
        fault = self._find_fault(key) if self._is_to_be_kept(key) else ""
        if fault and key not in self._faults:
            self._log.note("deposit-damaged", entered_by=key[0], reference=key[1], found=fault)
        if fault:
            self._faults[key] = fault
        else:
            self._faults.pop(key, None)
        return not fault

    def restore(self, key: DepositKey, contents: DepositContents) -> None:
        """Keep these contents if they fit the ledger, and the office lacks them. Raises OSError."""
        if key in self._vault and self.check(key):
            return
        if entry := find_confidential_entry(self._office, *key):
            check_disclosure(
                self._office, self._cipher, Disclosure(entry, contents.opening), keep=True, code=contents.code
            )
            self.check(key)

    def _check_new(self) -> None:
        for key in list(islice(self._office.registers.deposits, len(self._check_queue), None)):
            self._check_queue.append(key)
            self.check(key)

    def _is_to_be_kept(self, key: DepositKey) -> bool:
        deposits = self._office.registers.deposits
        is_here = key[0] == self._cipher.office or key in self._vault
        return is_here and key in deposits and not deposits[key].is_erased(deposits.day)

    def _find_fault(self, key: DepositKey) -> str:
        contents = self._vault.get(key)
        deposit = self._office.registers.deposits[key]
        if contents is None:
            return "damaged" if self._vault.has_file(key) else "missing"
        if key not in self._compared_with_ledger and (entry := find_confidential_entry(self._office, *key)):
            if check_disclosure(self._office, self._cipher, Disclosure(entry, contents.opening)):
                return "damaged"
            self._compared_with_ledger.add(key)
        if not self._vault.is_unchanged(key, contents):
            return "damaged"
        return _CODE_LOST if deposit.requires_code_at(self._cipher.office) and not contents.code else ""
