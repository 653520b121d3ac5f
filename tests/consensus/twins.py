"""Twins: one office runs twice with the same keys and separate state.

Each instance is honest, but together they equivocate and forget. This tests any protocol against a Byzantine office
without protocol-specific code.
Source: S. Bano and others, "Twins: BFT Systems Made Robust", OPODIS 2021.
"""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[1] / "interaction"))

from conversation import Conversation, file, twin, wait

from ipchain.random_streams import RandomStream

ROUNDS = 12


class Fork(AssertionError):
    """Two honest offices hold different blocks at one height."""


def drawn_twins(model, seed, offices=4, **settings):
    """Play one schedule, with a twin of every third office. Returns the table, and whether all was decided at last.

    In each round the places fall into drawn groups, some messages inside a group are lost as well, and time passes.
    """
    dice = RandomStream(seed, "twins")
    table = Conversation(offices, model, **settings)
    liars = dice.sample(table.offices, max(1, (offices - 1) // 3))
    honest = [office for office in table.offices if office not in liars]
    table.start()
    for liar in liars:
        twin(table, liar)
    filed = []
    for number in range(ROUNDS):
        groups = [set(), set(), set()][: 1 + dice.below(3)]
        for place in table.places:
            dice.choose(groups).add(place)
        table.groups = groups
        for name in (f"x{number}", f"y{number}")[: 1 + dice.below(2)]:
            filed.append(name)
            file(table, name, *dice.sample(tuple(table.places), 1 + dice.below(offices)))
        loss = dice.choose((0, 0, 10, 40))
        table.under_way = [one for one in table.under_way if not dice.happens(loss, 100)]
        wait(table, f"{dice.choose((0, 50, 400, 2_000, 6_000))}ms")
        agree(table, honest)
    table.groups = None
    for name in filed:
        file(table, name)
    for _ in range(40):
        wait(table, "5s")
        agree(table, honest)
        if all(set(filed) <= names(table, office) for office in honest):
            return table, True
    return table, False


def agree(table, honest):
    ledgers = [table.ledger(office) for office in honest]
    shortest = min(map(len, ledgers))
    if len({tuple(ledger[:shortest]) for ledger in ledgers}) > 1:
        raise Fork([table.places[office].ledger.height for office in honest])


def names(table, office):
    return {entry.content.reference for batch, _ in table.places[office].ledger.decisions for entry in batch.entries}
