"""The search for an order, against histories whose verdict is known without it.

Three sources of verdicts: histories written down with theirs (`labelled_histories.txt`); long ones that are in order,
or cannot be, by how they were made; and short ones for which every order is tried by a few lines that share nothing
with the search.
"""

from dataclasses import replace
from itertools import permutations
from pathlib import Path

import pytest

from ipchain.analysis.checkers.ledger.linearizability import (
    Linearizable,
    NotLinearizable,
    Operation,
    SearchLimitReached,
    linearize,
)
from ipchain.foundation.random_streams import RandomStream

LABELLED = Path(__file__).with_name("labelled_histories.txt")


def step(state, did):
    """A register of one value: `w` writes, `r` reads, `c` puts the second value where the first one stands."""
    verb, *values = did
    if verb == "w":
        return values[0]
    if verb == "r":
        return state if state == values[0] else None
    return values[1] if state == values[0] else None


def parsed(text):
    """`w1@0-5 r1@6-9 w2@7-?`: what, from when to when; `?` is an answer that never came."""
    history = []
    for word in text.split():
        did, _, times = word.partition("@")
        asked, _, answered = times.partition("-")
        operation = (did[0], *did[1:].split(">"))
        history.append(Operation(int(asked), None if answered == "?" else int(answered), operation))
    return history


def labelled():
    for line in LABELLED.read_text(encoding="utf-8").splitlines():
        if line and not line.startswith("#"):
            name, verdict, history = (part.strip() for part in line.split("|"))
            yield pytest.param(verdict, history, id=name)


@pytest.mark.sampled(12)
@pytest.mark.parametrize(("verdict", "text"), list(labelled()))
def test_a_labelled_history_gets_its_verdict(verdict, text):
    found = linearize(parsed(text), step, "0")
    assert type(found) is {"in order": Linearizable, "out of order": NotLinearizable}[verdict]


def is_an_order(history, order):
    """Whether the operations can happen in this order, each between its question and its answer."""
    state = "0"
    for place in order:
        state = step(state, history[place].action)
        if state is None:
            return False
    latest = -1
    for place in order:
        latest = max(latest, history[place].called_at_us)
        if history[place].returned_at_us is not None and history[place].returned_at_us < latest:
            return False
    missing = set(range(len(history))) - set(order)
    return all(history[place].returned_at_us is None for place in missing)


def every_order(history):
    unsure = [place for place, one in enumerate(history) if one.returned_at_us is None]
    sure = [place for place, one in enumerate(history) if one.returned_at_us is not None]
    for chosen in range(1 << len(unsure)):
        happened = sure + [place for bit, place in enumerate(unsure) if chosen >> bit & 1]
        yield from permutations(happened)


def drawn_history(chance, size):
    history = []
    for _ in range(size):
        asked = chance.below(12)
        answered = None if chance.happens(1, 6) else asked + chance.below(8)
        verb = chance.choose(("w", "r", "r", "c"))
        values = [str(chance.below(3)) for _ in range(2 if verb == "c" else 1)]
        history.append(Operation(asked, answered, (verb, *values)))
    return history


def with_questions(history):
    """The same history, which says of every `r` that it changes nothing."""
    return [replace(one, is_write=one.action[0] != "r") for one in history]


@pytest.mark.slow
def test_the_search_agrees_with_trying_every_order():
    chance = RandomStream(11, "histories")
    seen = {True: 0, False: 0}
    for _ in range(1_500):
        history = drawn_history(chance, chance.between(1, 5))
        fits = any(is_an_order(history, order) for order in every_order(history))
        for asked in (history, with_questions(history)):
            found = linearize(asked, step, "0")
            assert isinstance(found, Linearizable) == fits, history
            if isinstance(found, Linearizable):
                assert is_an_order(history, found.order), "what it calls an order is one"
        seen[fits] += 1
    assert min(seen.values()) > 300, "both verdicts are common among what was drawn"


def made_in_order(chance, size, *, clients=6):
    """Every operation happens at a moment of its own, between a question before and an answer after it."""
    history, state = [], "0"
    free = [0] * clients
    for number in range(size):
        moment = 10 * number + 10
        client = min(range(clients), key=lambda one: (free[one], one))
        asked = max(free[client], moment - chance.below(60)) if free[client] < moment else moment
        verb = chance.choose(("w", "r", "r"))
        if verb == "w":
            state = str(number)
        answered = moment + chance.below(60)
        free[client] = answered + 1
        history.append(Operation(min(asked, moment), answered, (verb, state)))
    return history


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("seed", range(12))
def test_a_long_history_made_in_order_is_found_so_and_one_old_answer_spoils_it(seed):
    """Each value is written once, so reading it after a later write has returned is a stale read."""
    chance = RandomStream(seed, "long-histories")
    history = made_in_order(chance, 400)
    found = linearize(history, step, "0")
    assert isinstance(found, Linearizable)
    assert is_an_order(history, found.order)

    writes = [one for one in history if one.action[0] == "w"]
    older = writes[len(writes) // 2]
    newer = next(one for one in writes if one.called_at_us > older.returned_at_us)
    late = Operation(newer.returned_at_us + 1, newer.returned_at_us + 5, ("r", older.action[1]))
    spoilt = linearize([*history, late], step, "0")
    assert isinstance(spoilt, NotLinearizable)
    assert len(spoilt.longest_prefix) > 100, "it says how far an order reached"


def test_a_search_that_may_not_remember_enough_decides_nothing():
    overlapping = [Operation(0, 100, ("w", str(number))) for number in range(12)]
    impossible = [*overlapping, Operation(0, 100, ("r", "never"))]
    assert linearize(impossible, step, "0", most_states=500) == SearchLimitReached(500)
    assert isinstance(linearize(impossible[:7] + impossible[-1:], step, "0"), NotLinearizable)


def test_questions_that_overlap_one_another_cost_the_search_nothing():
    """Thirty questions and four writes at one time, and one answer that no order has."""
    writes = [Operation(0, 100, ("w", str(number))) for number in range(4)]
    questions = [Operation(0, 100, ("r", str(number % 4))) for number in range(30)]
    impossible = with_questions([*writes, *questions, Operation(0, 100, ("r", "never"))])
    assert isinstance(linearize(impossible, step, "0", most_states=2_500), NotLinearizable)
    assert isinstance(linearize(impossible[:-1], step, "0", most_states=50), Linearizable)


def test_nothing_asked_is_in_order():
    assert linearize([], step, "0") == Linearizable(())
    assert linearize([Operation(0, None, ("r", "9"))], step, "0") == Linearizable(())
