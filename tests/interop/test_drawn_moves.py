"""Drawn schedules over three ledgers in a ring: at every moment the title is on one, or on its way to one."""

from itertools import combinations

import pytest

from ipchain.foundation.random_streams import RandomStream
from ipchain.foundation.trace import EntryExecuted, PacketSent, PacketSettled, PacketTaken
from ipchain.governance.motions import AdmitOffice, ExpelOffice
from ipchain.interop import border
from ipchain.interop.inbox import Inbox
from ipchain.interop.proofs import build_submission
from ipchain.rights import judge
from ipchain.rights.actions import Freeze, Unfreeze
from ipchain.rights.linked_ledgers import crossing
from tests.support.interop.linked_ledgers import (
    CODES,
    EXPIRES_US,
    Ledger,
    broken,
    extension,
    filing,
    join,
    move,
    proof_of,
    sale,
)

pytestmark = pytest.mark.slow


def ring(notaries):
    ledgers = [Ledger(name, CODES[3 * place : 3 * place + 4]) for place, name in enumerate("abc")]
    for one, other in combinations(ledgers, 2):
        join(one, other, one.name + other.name, notaries)
    ledgers[0].start().do(ledgers[0].codes[1], filing(owner="owner/0"))
    return [ledgers[0], *(ledger.start() for ledger in ledgers[1:])]


def of_title(ledgers, kind):
    return [one for ledger in ledgers for one in ledger.events if type(one) is kind and one.kind == "title"]


def fault_of(ledgers):
    """What is wrong with the title now; empty if nothing is."""
    taken = [one.packet for one in of_title(ledgers, PacketTaken) if not one.reason]
    ended = {*taken, *(one.packet for one in of_title(ledgers, PacketSettled) if one.reason)}
    on_its_way = sum(one.packet not in ended for one in of_title(ledgers, PacketSent))
    held = [right for ledger in ledgers if (right := ledger.right()) and right.title == "here"]
    sales = sum(
        type(one) is EntryExecuted and (one.verb, one.outcome) == ("assign", "committed")
        for ledger in ledgers
        for one in ledger.events
    )
    if len(held) + on_its_way != 1 or len(set(taken)) != len(taken):
        return f"{len(held)} titles, {on_its_way} on their way"
    return "a sale was lost" if held and held[0].owners[0][0] != f"owner/{sales}" else ""


def played(seed, notaries=0):
    """The first fault of a schedule, and how often the title arrived."""
    draw, ledgers, carried = RandomStream(seed, "moves"), ring(notaries), []
    for _ in range(120):
        here, there = draw.sample(ledgers, 2)
        link, office, to = "".join(sorted(here.name + there.name)), here.codes[1], there.codes[1]
        right, size = here.right(), here.view(link).size
        match draw.choose(("move",) * 5 + ("carry",) * 12 + ("again", "sell", "sell", "order", "wait", "other")):
            case "move":
                here.do(office, move(to, link))
            case "carry" if size:
                number = draw.choose((min(there.view(link).missing, size - 1), draw.below(size)))
                if proof := proof_of(here, there, number, link):
                    carried.append((there, build_submission(proof)))
                    there.do(to, carried[-1][1])
            case "again" if carried:
                there, request = draw.choose(carried)
                there.do(there.codes[2], request)
            case "sell" if right:
                owner = right.owners[0][0]
                here.do(office, sale(owner, f"owner/{int(owner.partition('/')[2]) + 1}"))
            case "order":
                here.do(office, (Unfreeze if right and right.frozen_at else Freeze)("mark", "", ""))
            case "wait":
                now = max(ledger.now for ledger in ledgers) + draw.below(EXPIRES_US)
                for ledger in draw.sample(ledgers, 2):
                    ledger.now = now
            case "other":
                is_member = here.codes[3] in here.first.state.council.constitution.members
                here.decide((ExpelOffice if is_member else AdmitOffice)(here.codes[3]))
                here.do(office, extension(to, link))
                here.start()
        if fault := fault_of(ledgers):
            return fault, 0
    guarantees = [name for ledger in ledgers for name in broken(ledger)]
    return ", ".join(guarantees), sum(not one.reason for one in of_title(ledgers, PacketTaken))


@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("notaries", [2, 0])
def test_there_is_one_title_at_every_moment(notaries):
    faults, arrivals = zip(*(played(seed, notaries) for seed in range(3)), strict=True)

    assert set(faults) == {""}
    assert sum(arrivals) >= len(arrivals)


def _home_anyway(*arguments, taken, settle=crossing.settle):
    return settle(*arguments, taken=False)


def _judged_twice(monkeypatch):
    monkeypatch.setattr(Inbox, "was_received", lambda *_: False)
    monkeypatch.setattr(Inbox, "detect_equivocation", lambda *_: False)
    monkeypatch.setattr(border, "is_packet_expired", lambda *_: False)


MISTAKES = {
    "the title goes home on any answer": lambda patch: patch.setattr(crossing, "settle", _home_anyway),
    "a sale without title": lambda patch: patch.setattr(judge, "_check_title_location", lambda *_: ""),
    "a refused packet is judged again": _judged_twice,
}


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("mistake", MISTAKES)
def test_a_planted_mistake_is_found(mistake, monkeypatch):
    MISTAKES[mistake](monkeypatch)

    assert any(played(seed)[0] for seed in range(60))
