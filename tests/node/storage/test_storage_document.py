"""`docs/reference/storage-states.md` says what a start does in each state of the store."""

import re

from ipchain.node.storage.reserve import ReserveLimits
from ipchain.office.recovery.diagnosis import RECOVERY, RecoveryAction
from tests.support.paths import ROOT

TEXT = (ROOT / "docs/reference/storage-states.md").read_text(encoding="utf-8")
ACTIONS = {
    RecoveryAction.REFUSE: "does not start",
    RecoveryAction.HALT: "stops, keeps the files",
    RecoveryAction.QUARANTINE: "quarantine",
    RecoveryAction.TRUNCATE: "removes it and starts",
    RecoveryAction.REPAIR: "repairs it from other offices",
    RecoveryAction.REWRITE_HASHES: "corrects it and starts",
    RecoveryAction.START: "starts",
}


def test_the_page_lists_every_state_of_a_store_in_order_with_its_action():
    states = TEXT.partition("## States at startup\n")[2].partition("\n#")[0]
    rows = re.findall(r"^\| `([a-z-]+)` \| [^|]+ \| ([^|]+) \|$", states, re.MULTILINE)

    assert [state for state, _ in rows] == [rule.state.value for rule in RECOVERY]
    assert [
        (state, told)
        for (state, told), rule in zip(rows, RECOVERY, strict=True)
        if not told.startswith(ACTIONS[rule.action])
    ] == []


def test_the_page_names_the_sizes_of_the_reserve():
    limits = ReserveLimits()

    assert f"{limits.reserve_bytes >> 20} MiB of the file `reserve`" in TEXT
    assert f"Below {limits.min_free_bytes >> 20} MiB" in TEXT
