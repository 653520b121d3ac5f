"""A user's governance rule: a function from the members and their weights to the chambers that must agree."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import Any, cast

from ipchain.governance.electorate import Chamber, Weights, votes
from ipchain.names import OfficeId
from ipchain.plugins.mistakes import called, misbehaved
from ipchain.plugins.plugin import Plugin


@dataclass(frozen=True, slots=True)
class PluginRule:
    """The chambers come from a plugin, which is asked once for each set of members. `weights` are the offices' own."""

    plugin: Plugin
    weights: Weights

    def chambers(self, members: tuple[OfficeId, ...]) -> tuple[Chamber, ...]:
        """The chambers among these members. Raises PluginError and CodeNotAllowed."""
        own = dict.fromkeys(members, 1) | {office: weight for office, weight in self.weights if office in members}
        known, question = self.plugin.description.chambers, " ".join(f"{office}={own[office]}" for office in members)
        if question not in known:
            known[question] = tuple(
                (one.name, one.weights, None if one.quota is None else one.quota.as_integer_ratio(), one.more_than)
                for one in called(self.plugin.name, self._asked, self.plugin.code(), own)
            )
        return tuple(
            Chamber(name, cast("Weights", weights), None if quota is None else Fraction(*quota), more_than)
            for name, weights, quota, more_than in known[question]
        )

    def _asked(self, rule: Any, weights: dict[OfficeId, int]) -> tuple[Chamber, ...]:
        given = rule(dict(weights))
        if isinstance(given, Mapping):
            given = (Chamber("weights", votes(given)),)
        chambers = tuple(given or ())
        if not chambers or not all(isinstance(one, Chamber) for one in chambers):
            raise misbehaved(self.plugin.name, "a rule returns the votes by office, or a list of chambers", rule)
        for office, weight in (held for one in chambers for held in one.weights):
            if office not in weights or type(weight) is not int:
                raise misbehaved(
                    self.plugin.name, f"only members have votes, in whole numbers: {office!r} has {weight!r}", rule
                )
        if not all(one.quota is None or isinstance(one.quota, Fraction | int) for one in chambers):
            raise misbehaved(self.plugin.name, "a quota is exact, such as Fraction(2, 3)", rule)
        return tuple(replace(one, weights=votes(dict(one.weights))) for one in chambers)
