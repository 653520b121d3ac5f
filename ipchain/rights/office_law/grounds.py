"""The legal grounds of a ruling, a period or the end of a right: its clause, the facts relied on, and its dates.

Grounds are neither stored nor hashed. They are derived again whenever the entries are executed again.
"""

from datetime import date
from typing import Any

from msgspec import Struct

from ipchain.foundation.names import OfficeId
from ipchain.rights.office_law.clauses import Clause
from ipchain.rights.office_law.legal_profile import Confidence, Fact, Kind


class Grounds(Struct, frozen=True):
    """Why the law of `office` decides as it does for a right of this `kind`.

    `facts` are by their path in the office's file; a fact is None where the file is silent. An act is admissible from
    `first_day` until `last_day`. `nominal_last_day` is the last day before any extension for days on which the office
    is closed. For the end of a right, `last_day` is the last day on which it had effect. A day is None if it is
    irrelevant or unknown.
    """

    clause: Clause
    office: OfficeId | None = None
    kind: Kind | None = None
    facts: tuple[tuple[str, Fact[Any] | None], ...] = ()
    first_day: date | None = None
    last_day: date | None = None
    nominal_last_day: date | None = None

    @property
    def article(self) -> str:
        """The treaty article that contains the clause; empty if there is none."""
        return self.clause.get_article(self.kind.value if self.kind else "")

    @property
    def stated_facts(self) -> tuple[Fact[Any], ...]:
        """The facts that the office's file states."""
        return tuple(fact for _, fact in self.facts if fact is not None)

    @property
    def missing_paths(self) -> tuple[str, ...]:
        """The paths of the facts that the office's file lacks."""
        return tuple(path for path, fact in self.facts if fact is None)

    @property
    def is_unverified(self) -> bool:
        """Whether any fact is missing, or was not checked against a source."""
        return any(fact is None or fact.confidence is Confidence.UNVERIFIED for _, fact in self.facts)

    def is_over(self, on: date) -> bool:
        """Return whether an act on this day is too late."""
        return self.last_day is not None and on > self.last_day

    def has_begun(self, on: date) -> bool:
        """Return whether the period has begun by this day, so that an act is not premature."""
        return self.first_day is None or on >= self.first_day
