"""docs/reference/wire.md says what the code does: its tables are read back and held against it."""

import re

import pytest

from ipchain.consensus.pbft import message_sizes
from ipchain.consensus.pbft import messages as pbft
from ipchain.consensus.pbft.message_sizes import abbreviate_if_large, largest_checkpoint_interval, signatures_in
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.quorum import byzantine_quorum
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction
from ipchain.node.wire import checks, limits, rate_limit
from ipchain.node.wire.frame import EVERYONE, MAX_PAYLOAD_BYTES, Header
from ipchain.node.wire.kinds import KINDS
from ipchain.node.wire.rate_limit import DEFAULT_BUDGETS
from ipchain.node.wire.sealing import Unsendable
from ipchain.office.relay_probe import MAX_PROBED_DIGESTS
from tests.support.node.wire_harness import WireHarness
from tests.support.node.wire_samples import FIELD_BYTES, signature
from tests.support.paths import ROOT

PAGE = (ROOT / "docs/reference/wire.md").read_text(encoding="utf-8")


def table(heading, first_column):
    """The rows of the table whose first column is named so, under this heading."""
    section = re.split(rf"^##+ {heading}$", PAGE, flags=re.MULTILINE)[1].split("\n## ")[0]
    rows = section[section.index(f"| {first_column} |") :].split("\n\n")[0].splitlines()[2:]
    return [[cell.strip().strip("`") for cell in row.strip("|").split("|")] for row in rows]


def number(cell):
    return int(re.match(r"[\d,]+", cell)[0].replace(",", ""))


def test_the_frame():
    *header, payload, sealed = table("The frame", "Field")

    assert [(name, int(width)) for name, width, _ in header] == list(zip(Header._fields, FIELD_BYTES, strict=True))
    assert payload[1] == f"1 to {MAX_PAYLOAD_BYTES:,}"
    assert sealed[1] == "64"
    assert f"{EVERYONE:,}" in PAGE


def test_the_order_of_checks():
    assert [row[0] for row in table("The order of checks", "Check")] == [check.__name__ for check in checks.CHECKS]


def test_the_limits():
    assert [number(row[1]) for row in table("Limits", "What")] == [
        limits.MAX_FRAME_BYTES,
        limits.MAX_STRING_BYTES,
        limits.MAX_DEPTH,
        limits.MAX_ITEMS,
        limits.MAX_ENTRIES,
        MAX_PROBED_DIGESTS,
        limits.MAX_MEMBERS,
        limits.MAX_VIEWS_AHEAD,
        limits.REMEMBERED_FRAMES,
        limits.MAX_QUEUED,
        limits.MAX_QUEUED_BYTES,
    ]


def test_the_budgets():
    rates = (DEFAULT_BUDGETS.consensus, DEFAULT_BUDGETS.sync, DEFAULT_BUDGETS.client, DEFAULT_BUDGETS.checking)
    rows = table("Rate limits", "Class")

    assert [(number(row[1]), number(row[2])) for row in rows] == [(rate.per_second, rate.burst) for rate in rates]
    assert f"{rate_limit.SIGNATURE_CHECK_US} µs per signature" in PAGE
    assert f"{rate_limit.VALUE_CHECK_US} µs per {rate_limit.BYTES_DIGESTED_PER_US} bytes" in PAGE
    assert f"{limits.BAD_SIGNATURES} invalid signatures within {limits.BAD_SIGNATURES_WITHIN_US // 1_000_000} s" in PAGE
    assert f"for {limits.MUTE_US // 1_000_000} s" in PAGE


def test_the_versions():
    assert {kind.version for kind in KINDS} == {1}, "the page says so"


# ---- what fits ----------------------------------------------------------------------------------

CODES = [one + two for one in "ABCD" for two in "ABCDEFGHIJKLMNOPQRSTUVWXYZ"]


def is_sent(message):
    try:
        WireHarness().sealer().seal(message)
    except Unsendable:
        return False
    return True


def proposal(entries, body_bytes):
    entry = SignedTransaction(b"x" * body_bytes, signature("x"))
    return pbft.PrePrepare(300, 100_000, bytes(32), bytes(64), Batch("AU", 1_700_000_000_000_000, (entry,) * entries))


def new_view(members, prepared):
    quorum = byzantine_quorum(members)
    signers = tuple(CODES[:quorum])
    signatures = (bytes(64),) * quorum
    shown = tuple(
        pbft.PreparedCertificate(300, 100_001 + i, bytes(32), bytes(64), signers[1:], signatures[1:])
        for i in range(prepared)
    )
    stable = pbft.CheckpointCertificate(100_000, bytes(32), signers, signatures)
    changes = tuple(pbft.ViewChange(301, office, stable, shown, bytes(64)) for office in signers)
    carried = tuple(pbft.ReissuedPrePrepare(100_001 + i, bytes(32), bytes(64)) for i in range(prepared))
    return pbft.NewView(301, changes, carried, bytes(64))


@pytest.mark.parametrize("row", table("Message sizes", "Bytes per entry"), ids=lambda row: row[0])
def test_as_many_entries_fit_as_the_page_says_and_not_one_more(row):
    body_bytes, entries = number(row[0]), number(row[1])

    assert is_sent(proposal(entries, body_bytes))
    assert not is_sent(proposal(entries + 1, body_bytes))


@pytest.mark.slow
@pytest.mark.parametrize("row", table("Message sizes", "Members"), ids=lambda row: row[0])
def test_a_view_can_change_whatever_was_prepared_between_the_watermarks(row):
    members, interval = map(number, row)
    assert interval == min(PbftSettings().checkpoint_interval, largest_checkpoint_interval(members))

    full = new_view(members, 2 * interval)
    assert not is_sent(full)
    assert is_sent(abbreviate_if_large(full))
    assert is_sent(pbft.ViewChangeFetchReply(full.view_changes[0]))


@pytest.mark.parametrize("members", [4, 7, 16, 31])
def test_the_largest_new_view_that_travels_as_it_is_fits_a_frame(members):
    none, one = (signatures_in(new_view(members, count)) for count in (0, 1))
    prepared = (message_sizes.MOST_SIGNATURES - none) // (one - none)
    assert f"{message_sizes.MOST_SIGNATURES:,} signatures" in PAGE
    assert is_sent(new_view(members, prepared))
    assert type(abbreviate_if_large(new_view(members, prepared + 1))) is pbft.NewViewDigests
