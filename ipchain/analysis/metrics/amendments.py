"""Follows the constitution through a run: amended rules and weights, and members that join or leave."""

from fractions import Fraction
from functools import reduce
from typing import Final, cast

from msgspec.structs import replace

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import ConstitutionChanged, Event
from ipchain.governance.amendment import amend_constitution, refound_constitution
from ipchain.governance.constitution import KINDS, Constitution, get_chamber_weights
from ipchain.governance.electorate import QuotaBase, Rule
from ipchain.governance.errors import GovernanceError
from ipchain.governance.motions import ChangeWeight


class Amendments:
    """Collects each change of the constitution once, when the first office reports it."""

    watches: Final[tuple[type[Event], ...]] = (ConstitutionChanged,)

    def __init__(self) -> None:
        self.changes: dict[object, ConstitutionChanged] = {}

    def observe(self, _now: Micros, event: Event) -> None:
        """Record a change."""
        if type(event) is ConstitutionChanged:
            self.changes.setdefault((event.height, event.motion, event.members), event)

    def apply_to(self, initial: Constitution) -> Constitution | None:
        """Return the constitution at the end of the run. None if the branches of a fork contradict each other."""
        try:
            return reduce(_apply_change, self.changes.values(), initial)
        except GovernanceError:
            return None


def _apply_change(constitution: Constitution, change: ConstitutionChanged) -> Constitution:
    constitution = refound_constitution(constitution, change.members)
    old_votes = {chamber: dict(weights) for chamber, weights in get_chamber_weights(constitution.model).items()}
    for chamber, office, votes in change.votes:
        if old_votes.get(chamber, {}).get(office) != votes:
            constitution = amend_constitution(constitution, ChangeWeight(office, votes, chamber))

    values_by_kind: dict[str, dict[str, str]] = {}
    for kind, key, value in change.rules:
        values_by_kind.setdefault(kind, {})[key] = value
    rules = tuple((kind, _parse_rule(values_by_kind[kind])) for kind in sorted(KINDS) if kind in values_by_kind)
    return replace(constitution, default=_parse_rule(values_by_kind[""]), rules=rules)


def _parse_rule(values: dict[str, str]) -> Rule:
    """Parse a rule as `ConstitutionChanged` states it. Its periods bear on no voting power, and are left out."""
    return Rule(
        quota=Fraction(values["quota"].removeprefix(">")),
        more_than=values["quota"].startswith(">"),
        quota_of=cast("QuotaBase", values["quota_of"]),
        veto=tuple(map(OfficeId, values["veto"].split())),
        participation_quorum=Fraction(values["participation_quorum"]),
    )
