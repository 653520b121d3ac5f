"""A governance rule supplied by a plugin: a function from the members' weights to the chambers that must agree."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from fractions import Fraction
from functools import partial
from typing import cast

from msgspec import Struct

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.plugins.mistakes import call_plugin, make_plugin_error
from ipchain.foundation.plugins.plugin import Plugin, StoredChamber
from ipchain.foundation.structs import replaceable
from ipchain.governance.electorate import Chamber, Weights, votes


@replaceable
class PluginRule(Struct, frozen=True):
    """A voting model whose chambers come from a plugin. Its result is cached for each set of members and weights.

    `weights` are the offices' configured weights; a member that is not listed has weight 1. If `turn_us` is set, the
    plugin is called for as many turns as there are members, and the turns repeat.
    """

    plugin: Plugin
    weights: Weights
    turn_us: Micros = 0

    def chambers(self, members: tuple[OfficeId, ...], moment: Micros) -> tuple[Chamber, ...]:
        """Return the chambers of these members at this ledger time. Raise PluginError or CodeNotAllowed."""
        weights = dict.fromkeys(members, 1)
        weights.update((office, weight) for office, weight in self.weights if office in members)

        cache = self.plugin.description.chambers
        cache_key = " ".join(f"{office}={weights[office]}" for office in members)
        if cache_key not in cache:
            cache[cache_key] = self._compute_all_turns(weights, len(members))

        chambers_by_turn = cache[cache_key]
        turn = moment // (self.turn_us or 1) % len(chambers_by_turn)
        return tuple(map(_from_stored, chambers_by_turn[turn]))

    def _compute_all_turns(
        self, weights: dict[OfficeId, int], member_count: int
    ) -> tuple[tuple[StoredChamber, ...], ...]:
        keywords_by_turn: list[dict[str, int]] = [{}]
        if self.turn_us:
            keywords_by_turn = [{"turn": turn} for turn in range(member_count)]
        return tuple(tuple(map(_to_stored, self._call_rule(weights, keywords))) for keywords in keywords_by_turn)

    def _call_rule(self, weights: dict[OfficeId, int], keywords: Mapping[str, int]) -> tuple[Chamber, ...]:
        """Call the plugin and validate its result, which may be votes by office, one chamber, or several."""
        name = self.plugin.name
        rule = self.plugin.code()
        result = call_plugin(name, partial(rule, **keywords), dict(weights))
        if isinstance(result, Mapping):
            if not any(result.values()):
                raise make_plugin_error(name, "no office has a vote", rule)
            self._check_votes(result.items(), weights)
            result = (call_plugin(name, lambda: Chamber("weights", votes(result))),)

        chambers = call_plugin(name, tuple, result) if isinstance(result, Iterable) else (result,)
        if not chambers or not all(isinstance(chamber, Chamber) for chamber in chambers):
            raise make_plugin_error(name, "a rule returns the votes by office, or a list of chambers", rule)
        for chamber in chambers:
            self._check_votes(chamber.weights, weights)
        if not all(chamber.quota is None or isinstance(chamber.quota, Fraction | int) for chamber in chambers):
            raise make_plugin_error(name, "a quota is exact, such as Fraction(2, 3)", rule)
        return tuple(replace(chamber, weights=votes(dict(chamber.weights))) for chamber in chambers)

    def _check_votes(self, weights: Iterable[tuple[object, object]], members: Mapping[OfficeId, int]) -> None:
        for office, weight in weights:
            if office not in members or type(weight) is not int:
                message = f"only members have votes, in whole numbers: {office!r} has {weight!r}"
                raise make_plugin_error(self.plugin.name, message, self.plugin.code())


def _to_stored(chamber: Chamber) -> StoredChamber:
    ratio = None if chamber.quota is None else chamber.quota.as_integer_ratio()
    return chamber.name, chamber.weights, ratio, chamber.more_than


def _from_stored(stored: StoredChamber) -> Chamber:
    name, weights, ratio, more_than = stored
    quota = None if ratio is None else Fraction(*ratio)
    return Chamber(name, cast("Weights", weights), quota, more_than)
