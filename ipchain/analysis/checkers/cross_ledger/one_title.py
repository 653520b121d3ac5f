"""The guarantee `one-title`: at every moment the title to a right is on one ledger, or in transit to exactly one.

The checker follows the title's packets in the combined trace of all ledgers. It compares that location with the entries
that each ledger makes, and with what each reports at the end. A violation's key names a sentence `one-title.<key>`.
"""

from collections.abc import Mapping
from typing import Final, Literal

from msgspec import Struct

from ipchain.analysis.checkers.entries import EFFECTIVE_OUTCOMES, try_decode_action
from ipchain.analysis.checkers.second_reading.contract_records import list_terms
from ipchain.analysis.checkers.verdict import CheckTally, TimedEvent
from ipchain.foundation.names import Height, Micros
from ipchain.foundation.trace import (
    EntryExecuted,
    Event,
    ItemsKept,
    OnLedger,
    PacketSent,
    PacketSettled,
    PacketTaken,
    TitleShown,
)
from ipchain.ledger.transaction import decode_transaction
from ipchain.rights.actions import NO_IDENTITY, Assign, find_identity
from ipchain.scenario.model import Scenario

TITLE_CONDITION_BY_VERB: Final[Mapping[str, Literal["held", "not-leaving", "none"]]] = {
    **dict.fromkeys(("register", "assign"), "held"),
    **dict.fromkeys(("extend", "license", "pledge", "surrender"), "not-leaving"),
    **dict.fromkeys(("answer", "advertise", "grant", "refuse", "oppose", "challenge", "decide"), "none"),
    **dict.fromkeys(("renew", "pay", "restore", "use", "death", "record", "correct", "end-licence"), "none"),
    **dict.fromkeys(("freeze", "unfreeze", "seize", "insolvency", "discharge"), "none"),
    **dict.fromkeys(("deposit", "hand-out", "publish", "erase", "hand-over", "import"), "none"),
}
"""For every act, what a ledger needs to enter it: to hold the title, or at least not to have it in transit."""


class _TitleLocation(Struct):
    """The location of one title: either it is on `holding_ledger`, or `transit_packet` carries it.

    `filing_ledger` is the ledger of the original filing. `sent_packets` are all packets that have carried it.
    """

    filing_ledger: str
    holding_ledger: str
    last_move: TimedEvent
    transit_packet: str = ""
    unsettled_packets: dict[str, str] = {}
    """By ledger: the packet with which the title last left it, until that is settled or the title is back."""
    sent_packets: set[str] = set()
    last_move_heights: dict[str, Height] = {}
    """By ledger: the height at which the title last arrived or left."""


class SingleTitleGuarantee:
    """Checks that only the ledger with the title first records an assignment or sends the title on.

    While the title is in transit, its sender must not record any dealing.
    """

    name: Final = "one-title"
    watches: tuple[type[Event], ...] = (OnLedger, TitleShown)

    def __init__(self, scenario: Scenario) -> None:
        self.tally = CheckTally()
        self._hash_lock_links = {link.id for link in scenario.links if link.proof == "hash-lock"}
        self._titles: dict[str, _TitleLocation] = {}
        self._imported_on: dict[str, str] = {
            right: holding.ledger for holding in scenario.holdings for right in holding.named
        }
        """The ledger of each right that existed before the run."""
        self._sales: set[tuple[object, ...]] = set()
        """The accepted assignments, by each name, request and date under which another ledger can record them."""

    def close(self, end: Micros) -> None:
        """Do nothing: there is no final check."""

    def observe(self, now: Micros, event: Event) -> None:
        """Handle a filing, a dealing, a packet with a title, or a ledger's final report of a title."""
        if type(event) is TitleShown:
            self._check_final_location(now, event)
            return
        assert type(event) is OnLedger
        ledger_event = event.seen
        if type(ledger_event) is EntryExecuted and ledger_event.outcome in EFFECTIVE_OUTCOMES:
            self._check_entry(now, event, ledger_event)
        elif type(ledger_event) is ItemsKept and "/" in ledger_event.right:
            # A division, named "parent/...". Only the ledger that divided the right writes its first items.
            self._titles.setdefault(ledger_event.right, _TitleLocation(event.ledger, event.ledger, (now, event)))
        elif isinstance(ledger_event, PacketSent | PacketTaken | PacketSettled) and ledger_event.kind == "title":
            self.tally.evaluation_count += 1
            title = self._get_or_add_title(ledger_event.right, now, event)
            title.last_move_heights[event.ledger] = ledger_event.height
            previous_location = (title.holding_ledger, title.transit_packet)
            if violation_key := self._move_title(title, event.ledger, ledger_event):
                self._report(now, violation_key, event, ledger_event.right, title)
            if previous_location != (title.holding_ledger, title.transit_packet):
                title.last_move = (now, event)

    def _get_or_add_title(self, right: str, now: Micros, event: OnLedger) -> _TitleLocation:
        """Return the right's title. That of a division starts on the ledger where its parent was filed."""
        parent_right = right.partition("/")[0]
        parent_title = self._titles.get(parent_right)
        ledger = (
            self._imported_on.get(parent_right, event.ledger) if parent_title is None else parent_title.filing_ledger
        )
        return self._titles.setdefault(right, _TitleLocation(ledger, ledger, (now, event)))

    def _check_entry(self, now: Micros, event: OnLedger, entry: EntryExecuted) -> None:
        condition = TITLE_CONDITION_BY_VERB.get(entry.verb, "none")
        if condition == "none":
            return
        title = self._get_or_add_title(entry.right, now, event)
        is_leaving_this_ledger = (
            bool(title.transit_packet) and title.unsettled_packets.get(event.ledger) == title.transit_packet
        )
        if entry.verb == "assign" and self._note_sale(entry):
            return  # a further recordal needs no title, and `one-owner` checks that it moves none
        if is_leaving_this_ledger or condition == "held":
            self.tally.evaluation_count += 1
            if title.holding_ledger != event.ledger:
                self._report(now, "two" if title.holding_ledger else "dealt", event, entry.right, title)

    def _note_sale(self, entry: EntryExecuted) -> bool:
        """Note an accepted assignment, and return whether it records an earlier one."""
        act = try_decode_action(entry.body)
        if not isinstance(act, Assign):
            return False
        identity = find_identity(decode_transaction(entry.body).payload) or NO_IDENTITY
        labels = (identity.contract, identity.first_reference, 0 if identity.is_undated else act.signed_on)
        sale = (act.right.partition("/")[0], list_terms(act))
        keys = {(sale, index, label) for index, label in enumerate(labels) if label}
        is_known = not keys.isdisjoint(self._sales)
        self._sales |= keys
        return is_known

    def _move_title(
        self, title: _TitleLocation, ledger: str, packet_event: PacketSent | PacketTaken | PacketSettled
    ) -> str:
        """Move the title as the event says. Return the key of the violation, or an empty string if there is none."""
        packet = packet_event.packet
        if isinstance(packet_event, PacketSent):
            if title.holding_ledger != ledger:
                return _classify_duplicate(title)
            title.holding_ledger = ""
            title.transit_packet = packet
            title.unsettled_packets[ledger] = packet
            title.sent_packets.add(packet)
            return ""

        is_in_transit = title.transit_packet == packet
        is_refused = bool(packet_event.reason)
        if isinstance(packet_event, PacketTaken):
            if is_refused:
                return ""
            title.unsettled_packets.pop(ledger, None)
        elif title.unsettled_packets.get(ledger) != packet:
            return ""  # the title has come back before this acknowledgement
        else:
            del title.unsettled_packets[ledger]
            if not is_refused:
                return "none" if is_in_transit else ""

        # This ledger now claims the title: as the receiver that accepted it, or as the sender that takes it back.
        if is_in_transit:
            title.holding_ledger = ledger
            title.transit_packet = ""
            return ""
        if packet not in title.sent_packets:
            return "false"
        if packet_event.link in self._hash_lock_links:
            return "lock"
        if packet_event.reason == "released":
            return "released"
        return _classify_duplicate(title)

    def _check_final_location(self, now: Micros, event: TitleShown) -> None:
        title = self._titles.get(event.right)
        if title is None or event.height < title.last_move_heights.get(event.ledger, 0):
            return  # the offices that have seen the title's last move are down

        self.tally.evaluation_count += 1
        claims_title = event.title == "here"
        has_title = event.ledger == title.holding_ledger
        if claims_title != has_title:
            key = "none" if has_title else _classify_duplicate(title)
            facts = {"right": event.right, "ledger": event.ledger, "holder": title.holding_ledger, "at": now}
            self.tally.record_violation(
                now, f"one-title.{key}", (event.office,), (title.last_move, (now, event)), **facts
            )

    def _report(self, now: Micros, key: str, event: OnLedger, right: str, title: _TitleLocation) -> None:
        facts = {"right": right, "ledger": event.ledger, "holder": title.holding_ledger, "at": now}
        self.tally.record_violation(
            now, f"one-title.{key}", (event.seen.office,), (title.last_move, (now, event)), **facts
        )


def _classify_duplicate(title: _TitleLocation) -> str:
    """Return the violation's key when a ledger claims a title that is on another ledger, or else in transit."""
    return "two" if title.holding_ledger else "second"
