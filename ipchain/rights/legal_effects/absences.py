"""Keeps the times in which offices could not write to a ledger. What those hide is decided in `scope`."""

from datetime import date
from typing import Literal

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.rights.legal_effects.scope import Absence


class AbsenceLog:
    """The absences from one ledger. A run fills it from its trace, and a running office from its blocks."""

    def __init__(self) -> None:
        self.current: dict[OfficeId, Absence] = {}
        self._past: list[Absence] = []
        self._missed_requests: set[tuple[str, str, str]] = set()
        """The office, right and verb of each request that was refused for an absence, and not entered since."""

    def begin(self, office: OfficeId, cause: Literal["left", "suspended", "never-joined"], day: date) -> None:
        """Note that an office may no longer write. If a suspended one leaves, it stays absent since its suspension."""
        absence = self.current.setdefault(office, Absence(office, cause, day))
        if absence.cause == "suspended":
            self.current[office] = replace(absence, cause=cause)

    def end(self, office: OfficeId, day: date) -> None:
        """Note that an absent office may write again."""
        self._past.append(replace(self.current.pop(office), returned_on=day))

    def note_request(self, office: str, right: str, verb: str, outcome: str, reason: str) -> None:
        """Note the result of an office's request."""
        if reason == "office-suspended":
            self._missed_requests.add((office, right, verb))
        elif outcome == "committed":
            self._missed_requests.discard((office, right, verb))

    def list_absences(self) -> tuple[Absence, ...]:
        """List the absences, first those that still last."""
        past = (replace(absence, missed_rights=self._collect_missed_rights(absence.office)) for absence in self._past)
        return (*self.current.values(), *past)

    def _collect_missed_rights(self, office: OfficeId) -> frozenset[str]:
        return frozenset(right for signer, right, _ in self._missed_requests if signer == office)
