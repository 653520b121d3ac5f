"""A reference that is used again: a true repeat changes nothing, and any other request is refused."""

import asyncio
from datetime import UTC, datetime, timedelta

import pytest

from ipchain.cli.app import main
from ipchain.office.confidential_request import confidential_request, deposit_request
from ipchain.office.messages import ReadBarrier
from ipchain.rights.actions import Deposit, Erase
from ipchain.rights.office_law.legal_profile import Term
from tests.support.node.node_network import mark, open_network

pytestmark = [pytest.mark.slow, pytest.mark.asyncio]

TODAY = datetime.now(UTC).date()
EARLIER, EARLIEST = (TODAY - timedelta(days) for days in (3, 4))


def deposit(text="A recipe", readers=("AU", "EM"), by="ann", kind="secret", **terms):
    return deposit_request(Deposit("", by, kind), readers, text, **{"code": "7A3F", **terms})


REQUESTS = {
    "deposit": (
        deposit(),
        deposit("A recipf"),
        deposit(readers=("AU",)),
        deposit(by="bob"),
        deposit(kind="work"),
        deposit(code="7A3E"),
        deposit(code=""),
        deposit(erase_after=Term(days=1)),
        deposit(release=Term(years=1)),
        confidential_request(Deposit("", "ann", "secret"), ("AU", "EM"), "A recipe"),
    ),
    "for-others": (
        confidential_request(mark(1), ("AU",), "4 %"),
        confidential_request(mark(1), ("AU",), "5 %"),
        confidential_request(mark(1), ("AU", "EM"), "4 %"),
        confidential_request(mark(2), ("AU",), "4 %"),
        deposit_request(mark(1), ("AU",), "4 %"),
        mark(1),
    ),
    "for-itself": (confidential_request(mark(3), ("EM",), "4 %"), confidential_request(mark(3), ("EM",), "5 %")),
    "plain": (mark(4), mark(5), confidential_request(mark(4), ("AU",), "4 %")),
}
"""For each reference, the first request and then those that differ from it in one part."""


async def check_repeats(office, *, is_pending):
    for reference, (first, *others) in REQUESTS.items():
        for other in others:
            assert (await office.hand_in(EARLIER, reference, other)).is_other, (reference, others.index(other))
        assert (await office.hand_in(EARLIEST, reference, first)).is_other
        assert (await office.hand_in(TODAY, reference, first, is_date_stated=True)).is_other
        for day in (EARLIER, TODAY):
            receipt = await office.hand_in(day, reference, first)
            assert (receipt.was_in, receipt.is_other, receipt.is_pending) == (True, False, is_pending), reference
    assert not (await office.hand_in(EARLIER, "deposit", deposit(readers=("EM", "AU")))).is_other


async def test_every_part_of_a_request_is_compared_while_pending_when_committed_and_after_a_restart(tmp_path):
    with open_network(tmp_path, ("AU", "EM")) as network:
        async with network.run_in_process("EM"), network.client("EM") as office:
            async with network.run_in_process("AU"):
                await office.hand_in(EARLIEST, "first", mark(0))
                await office.read_filing("first", 60)
            for reference, (first, *_) in REQUESTS.items():
                receipt = await office.hand_in(EARLIER, reference, first)
                assert (receipt.is_in, receipt.was_in, receipt.is_other) == (True, False, False)
            await check_repeats(office, is_pending=True)

        async with network.run_in_process("AU"), network.run_in_process("EM"), network.client("EM") as office:
            assert (await office.read_filing("plain", 60)).height
            await check_repeats(office, is_pending=False)

            await office.hand_in(TODAY, "erasure", Erase("", "EM", "deposit"))
            assert (await office.read_filing("erasure", 60)).outcome == "final"
            assert not (await office.hand_in(TODAY, "deposit", deposit())).is_other


async def test_the_commands_refuse_other_terms_and_dates(tmp_path):
    (tmp_path / "recipe").write_text("A recipe")
    (tmp_path / "other").write_text("Another recipe")
    with open_network(tmp_path, ("EM",)) as network:

        async def run_all(command, *variants):
            data = ("--data", network.data("EM"))
            return [await asyncio.to_thread(main, [*map(str, (*command, *words, *data))]) for words in variants]

        async with network.run_in_process("EM"), network.client("EM") as office:
            filing = ("node", "file", "EM", "register", "right=a", "kind=trade-mark", "owner=ann", "--reference", "a")
            dates = ("--on", EARLIER), ("--on", EARLIER), (), ("--on", EARLIEST), ("--on", TODAY)
            assert await run_all(filing, *dates) == [0, 0, 0, 1, 1]

            recipe = (tmp_path / "recipe",)
            variants = recipe, (*recipe, "--code", "7A3F", "--erase-after", "1 day"), (tmp_path / "other",), recipe
            assert await run_all(("contents", "deposit", "EM", "d", "--by", "ann"), *variants) == [0, 1, 2, 0]

            await office.hand_in(TODAY, "barrier", ReadBarrier())
            assert (await office.hand_in(TODAY, "barrier", mark(1))).is_other
