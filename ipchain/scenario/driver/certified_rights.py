"""Finds the division that a `certify` step concerns, from the entries that its office has executed."""

from collections.abc import Iterable

from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EntryExecuted
from ipchain.scenario.sections.steps import Certify, Step


class CertifiedRights:
    """An office certifies the named right, or else the first division that has taken its part.

    Goods are certified under the right on which they were entered.
    """

    __slots__ = ("_filed_rights", "_is_held", "_rights_by_step")

    def __init__(self, steps: Iterable[Step]) -> None:
        self._filed_rights = {step.right.partition("/")[0] for step in steps if isinstance(step.act, Certify)}
        self._is_held: dict[OfficeId, dict[str, bool]] = {}
        """By office and division, whether that office's register has it."""
        self._rights_by_step: dict[str, str] = {}

    def observe(self, event: EntryExecuted) -> None:
        """Note which divisions the executing office has after an entry."""
        if not self._filed_rights or event.right.partition("/")[0] not in self._filed_rights:
            return
        is_held = self._is_held.setdefault(event.office, {})
        if event.holdings:
            is_held.update(dict.fromkeys(event.rights or (event.right,), False))
            is_held.update({holding.right: True for holding in event.holdings if holding.office == event.office})
        elif event.verb == "answer" and event.signer == event.office and event.outcome == "committed":
            is_held[event.right] = True

    def note_goods(self, step: Step, right: str) -> None:
        """Note the right on which a step's goods were entered."""
        self._rights_by_step[step.id] = right

    def choose_right(self, step: Step, act: Certify) -> None:
        """Fix the right of a step when its office is asked."""
        is_held = self._is_held.get(act.at_office, {})
        if not act.goods and not is_held.get(act.right, True):
            divisions = (name for name in is_held if name.startswith(f"{act.right}/") and is_held[name])
            self._rights_by_step[step.id] = next(divisions, act.right)

    def get_right(self, step: Step) -> str:
        """Return the right or division that a step concerns."""
        return self._rights_by_step.get(step.id, step.right)
