"""A user's governance rule: a function from the members and their weights to the chambers that must agree."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from fractions import Fraction
from functools import partial
from typing import cast

from msgspec import Struct

from ipchain.governance.electorate import Chamber, Weights, votes
from ipchain.names import Micros, OfficeId
from ipchain.plugins.mistakes import call_plugin, make_plugin_error
from ipchain.plugins.plugin import Plugin, StoredChamber
from ipchain.structs import replaceable


@replaceable
class PluginRule(Struct, frozen=True):
    """The chambers come from a plugin, which is asked once for each set of members and weights.

    `weights` are the offices' own. With `turn_us`, it is asked for as many turns as there are members; they repeat.
    """

    plugin: Plugin
    weights: Weights
    turn_us: Micros = 0

    def chambers(self, members: tuple[OfficeId, ...], moment: Micros) -> tuple[Chamber, ...]:
        """The chambers among these members at this moment of ledger time. Raises PluginError and CodeNotAllowed."""
        own = dict.fromkeys(members, 1) | {office: weight for office, weight in self.weights if office in members}
        known, question = self.plugin.description.chambers, " ".join(f"{office}={own[office]}" for office in members)
        if question not in known:
            turns = [{"turn": turn} for turn in range(len(members))] if self.turn_us else [{}]
            known[question] = tuple(tuple(map(_stored, self._asked(own, turn))) for turn in turns)
        answers = known[question]
        return tuple(
            Chamber(name, cast("Weights", weights), None if quota is None else Fraction(*quota), more_than)
            for name, weights, quota, more_than in answers[moment // (self.turn_us or 1) % len(answers)]
        )

    def _asked(self, weights: dict[OfficeId, int], turn: Mapping[str, int]) -> tuple[Chamber, ...]:
        name, rule = self.plugin.name, self.plugin.code()
        given = call_plugin(name, partial(rule, **turn), dict(weights))
        if isinstance(given, Mapping):
            if not any(given.values()):
                raise make_plugin_error(name, "no office has a vote", rule)
            self._check_votes(given.items(), weights)
            given = (call_plugin(name, lambda: Chamber("weights", votes(given))),)
        chambers = call_plugin(name, tuple, given) if isinstance(given, Iterable) else (given,)
        if not chambers or not all(isinstance(one, Chamber) for one in chambers):
            raise make_plugin_error(name, "a rule returns the votes by office, or a list of chambers", rule)
        self._check_votes((held for one in chambers for held in one.weights), weights)
        if not all(one.quota is None or isinstance(one.quota, Fraction | int) for one in chambers):
            raise make_plugin_error(name, "a quota is exact, such as Fraction(2, 3)", rule)
        return tuple(replace(one, weights=votes(dict(one.weights))) for one in chambers)

    def _check_votes(self, held: Iterable[tuple[object, object]], members: Mapping[OfficeId, int]) -> None:
        for office, weight in held:
            if office not in members or type(weight) is not int:
                what = f"only members have votes, in whole numbers: {office!r} has {weight!r}"
                raise make_plugin_error(self.plugin.name, what, self.plugin.code())


def _stored(one: Chamber) -> StoredChamber:
    return one.name, one.weights, None if one.quota is None else one.quota.as_integer_ratio(), one.more_than
