"""One office with a scripted core: persistence before messages, obligations, recovery."""

import pytest

from ipchain.consensus.core import NOTHING, Broadcast, Commit, Observe, Persist, Send, SetTimer
from ipchain.errors import EncodingError, InvariantViolation
from ipchain.foundation.trace import AdmissionRefused, BlockCommitted, EntryExecuted
from ipchain.ledger.chain import replay
from ipchain.ledger.transaction import SignedTransaction
from ipchain.office.config import RETRANSMIT_AFTER_US
from ipchain.office.executed_block import BlockExecuted
from ipchain.office.messages import BlockRecord, Relay, SubmissionRecord
from ipchain.office.obligations import format_answer_reference, list_owed_answers
from ipchain.office.office import REVIEW_TIMER
from ipchain.office.relay import MAX_RELAYED_ENTRIES, RELAY_TIMER
from ipchain.rights.actions import Answer, decode_action
from ipchain.rights.records.ruling import Refused
from ipchain.rights.register import Registers
from tests.support.office.office_harness import (
    DAY,
    OFFICES,
    PROFILES,
    A,
    B,
    C,
    OfficeHarness,
    batch,
    extension,
    filing,
    of_kind,
)


@pytest.fixture
def harness():
    return OfficeHarness()


def records(effects):
    return [effect.record for effect in of_kind(effects, Persist)]


def submitted(effects):
    (entry,) = [record.entry for record in records(effects) if isinstance(record, SubmissionRecord)]
    return entry


# ---- handing in ---------------------------------------------------------------------------------


def test_an_entry_is_durable_before_anyone_hears_of_it(harness):
    effects = list(harness.office.submit(0, DAY, "file-1", filing()))
    kinds = [type(effect) for effect in effects]

    assert kinds == [Persist, Broadcast, SetTimer]
    assert effects[1].message == Relay((submitted(effects),))
    assert harness.core.asked == [("request", 0)]


def test_what_the_core_wants_sent_comes_after_the_record_too(harness):
    message = Relay(())
    harness.core.answers.append((Send(B, message),))
    effects = list(harness.office.submit(0, DAY, "file-1", filing()))

    assert type(effects[0]) is Persist
    assert effects[-1] == Send(B, message)


def test_an_entry_says_who_when_and_what(harness):
    entry = submitted(harness.office.submit(0, DAY, "file-1", filing()))
    content = entry.content

    assert (content.office, content.number, content.reference) == (A, 1, "file-1")
    assert content.legal_date == DAY.toordinal()
    assert decode_action(content.kind, content.payload) == filing()
    assert harness.ideal.verify(A, "transaction", entry.body, entry.signature)


def test_a_reference_is_taken_in_once(harness):
    first = harness.office.submit(0, DAY, "file-1", filing())
    again = harness.office.submit(9, DAY, "file-1", filing("other"))

    assert of_kind(first, Persist)
    assert again == NOTHING
    assert harness.office.count_pending_entries() == 1
    assert harness.office.knows_reference("file-1")
    assert not harness.office.knows_reference("file-2")


def test_numbers_count_on_and_are_not_used_again_after_a_restart(harness):
    """The number of a lost record may be reused, because the entry was never sent."""
    first = harness.office.submit(0, DAY, "one", filing("one"))
    second = harness.office.submit(0, DAY, "two", filing("two"))
    assert [submitted(first).content.number, submitted(second).content.number] == [1, 2]

    harness.reopen(records([*first, *second]))
    third = harness.office.submit(0, DAY, "three", filing("three"))
    assert submitted(third).content.number == 3
    assert harness.office.submit(0, DAY, "two", filing("two")) == NOTHING


def test_a_full_office_refuses_and_uses_up_neither_number_nor_reference(harness, monkeypatch):
    monkeypatch.setattr("ipchain.office.mempool.Mempool.admit_local", lambda *_: "mempool-full")
    (only,) = harness.office.submit(0, DAY, "one", filing())
    monkeypatch.undo()

    assert isinstance(only.event, AdmissionRefused)
    assert only.event.reason == "mempool-full"
    assert not harness.office.knows_reference("one")
    assert submitted(harness.office.submit(0, DAY, "one", filing())).content.number == 1


# ---- relaying -----------------------------------------------------------------------------------


def test_a_relayed_entry_wakes_the_core_and_is_not_told_on(harness):
    entry = harness.signed(B, 1, filing())

    assert list(harness.office.receive(5, B, Relay((entry,)))) == []
    assert harness.core.asked == [("request", 5)]
    assert harness.office.count_pending_entries() == 1
    assert harness.office.receive(6, C, Relay((entry,))) == []
    assert harness.core.asked == [("request", 5)], "known entries wake nobody"


def test_forged_relayed_entries_are_refused_and_the_good_ones_beside_them_kept(harness):
    good = harness.signed(B, 1, filing("good"))
    forged = harness.signed(C, 1, filing("forged"), signer=harness.ideal.create_signer(B))
    unreadable = SignedTransaction(b"\xc1", bytes(64))
    effects = list(harness.office.receive(5, B, Relay((forged, good, unreadable))))

    assert [effect.event.reason for effect in of_kind(effects, Observe)] == ["not-signed", "unreadable"]
    assert harness.office.count_pending_entries() == 1
    assert harness.core.asked == [("request", 5)]


def test_only_forgeries_do_not_wake_the_core(harness):
    harness.office.receive(5, B, Relay((SignedTransaction(b"\xc1", bytes(64)),)))

    assert harness.core.asked == []


def test_what_still_waits_is_told_again_and_what_is_settled_is_not(harness):
    one = submitted(harness.office.submit(0, DAY, "one", filing("one")))
    two = submitted(harness.office.submit(0, DAY, "two", filing("two")))
    harness.decide(batch(one))
    assert harness.office.timeout(60, RELAY_TIMER) == (SetTimer(RELAY_TIMER, RETRANSMIT_AFTER_US),), (
        "the second came meanwhile"
    )
    (relayed,) = of_kind(harness.office.timeout(65, RELAY_TIMER), Broadcast)

    assert relayed.message.entries == (two,)
    harness.decide(batch(two))
    assert harness.office.timeout(70, RELAY_TIMER) == NOTHING


def test_the_timer_of_what_waits_is_not_put_off_by_what_comes(harness):
    handed_in = [harness.office.submit(number, DAY, f"r{number}", filing(f"r{number}")) for number in range(5)]
    set_at = [number for number, effects in enumerate(handed_in) if of_kind(effects, SetTimer)]
    assert set_at == [0]


def test_a_relay_is_bounded(harness):
    for number in range(MAX_RELAYED_ENTRIES + 20):
        harness.office.submit(0, DAY, f"r{number}", filing(f"r{number}"))
    harness.office.timeout(30, RELAY_TIMER)
    (relayed,) = of_kind(harness.office.timeout(60, RELAY_TIMER), Broadcast)

    assert len(relayed.message.entries) == MAX_RELAYED_ENTRIES


def test_messages_and_timers_of_the_protocol_go_to_the_core(harness):
    harness.office.receive(1, B, Persist(Relay(())))
    harness.office.timeout(2, "election")
    harness.office.start(3)

    assert [asked[0] for asked in harness.core.asked] == ["receive", "timeout", "start"]


# ---- deciding -----------------------------------------------------------------------------------


def test_a_decision_becomes_a_durable_block_before_it_is_shown_and_never_leaves_as_a_commit(harness):
    entry = harness.signed(B, 1, filing())
    effects = harness.decide(batch(entry))
    kinds = [type(effect) for effect in effects]

    assert Commit not in kinds
    assert kinds == [Persist, Observe, Observe]
    assert isinstance(effects[0].record, BlockRecord)
    assert isinstance(effects[1].event, BlockCommitted)
    executed = effects[2].event
    assert isinstance(executed, EntryExecuted)
    assert (executed.office, executed.signer, executed.outcome, executed.right) == (A, B, "committed", "mark")
    assert harness.office.height == 1
    assert executed.changed == (B,)


def test_effects_before_and_after_a_decision_keep_their_places(harness):
    harness.core.answers.append((Send(B, Relay(())), Commit(1, batch(), None), Send(C, Relay(()))))
    effects = list(harness.office.timeout(1, "core"))

    assert [type(effect) for effect in effects] == [Send, Persist, Observe, Send]
    assert (effects[0].to, effects[-1].to) == (B, C)


def test_a_decision_out_of_order_is_our_mistake(harness):
    harness.core.answers.append((Commit(2, batch(), None),))
    with pytest.raises(InvariantViolation, match="commits-in-order"):
        harness.office.timeout(1, "core")


def test_an_empty_decision_takes_a_height_and_changes_no_register(harness):
    before = harness.office.state_root
    effects = harness.decide(batch())

    assert [type(effect) for effect in effects] == [Persist, Observe]
    assert harness.office.height == 1
    assert harness.office.state_root == before


def test_an_entry_decided_twice_is_executed_once(harness):
    entry = harness.signed(B, 1, filing())
    first, second = harness.decide(batch(entry)), harness.decide(batch(entry))

    assert [effects[2].event.outcome for effects in (first, second)] == ["committed", "repeated"]


# ---- duties -------------------------------------------------------------------------------------


def extend_to_b(harness):
    harness.decide(batch(harness.signed(A, 1, filing())))
    return harness.decide(batch(harness.signed(A, 2, extension())))


def test_a_designated_office_answers_after_its_review_time_and_once():
    harness = OfficeHarness(me=B, review_us=7_000)
    effects = extend_to_b(harness)
    (timer,) = of_kind(effects, SetTimer)
    assert timer.timer.startswith(REVIEW_TIMER)
    assert timer.after_us == 7_000

    entry = submitted(harness.office.timeout(90, timer.timer))
    assert decode_action(entry.content.kind, entry.content.payload) == Answer("mark", accept=True, reason="")
    assert harness.office.timeout(95, timer.timer) == NOTHING


@pytest.mark.parametrize("me", [A, C])
def test_who_is_not_designated_owes_no_answer(me):
    assert of_kind(extend_to_b(OfficeHarness(me=me)), SetTimer) == []


def test_an_answer_owed_before_a_crash_is_still_owed_after_it():
    harness = OfficeHarness(me=B)
    extended = records(harness.decide(batch(harness.signed(A, 1, filing()))))
    extended += records(harness.decide(batch(harness.signed(A, 2, extension()))))
    harness.reopen(extended)
    (timer,) = of_kind(harness.office.start(0), SetTimer)
    answered = harness.office.timeout(5, timer.timer)
    assert submitted(answered).content.kind == "answer"

    harness.reopen([*extended, *records(answered)])
    timers = [effect.timer for effect in of_kind(harness.office.start(0), SetTimer)]
    assert timers == [RELAY_TIMER], "the answer is on the disk: it is told again, not given again"


def test_an_answer_that_a_full_mempool_turns_away_stays_owed(monkeypatch):
    harness = OfficeHarness(me=B)
    (timer,) = of_kind(extend_to_b(harness), SetTimer)
    monkeypatch.setattr("ipchain.office.mempool.Mempool.admit_local", lambda *_: "mempool-full")
    (retry,) = of_kind(harness.office.timeout(90, timer.timer), SetTimer)
    monkeypatch.undo()

    assert submitted(harness.office.timeout(95, retry.timer)).content.kind == "answer"


def test_an_acceptance_that_the_law_has_come_to_forbid_is_followed_by_a_refusal(monkeypatch):
    harness = OfficeHarness(me=B)
    (timer,) = of_kind(extend_to_b(harness), SetTimer)
    acceptance = submitted(harness.office.timeout(90, timer.timer))
    for module in ("prosecution.filing", "replica.designation_queries"):
        monkeypatch.setattr(f"ipchain.rights.{module}.obstacle", lambda *_: Refused("route-closed"))
    (timer,) = of_kind(harness.decide(batch(acceptance)), SetTimer)
    refusal = submitted(harness.office.timeout(95, timer.timer))

    assert decode_action(refusal.content.kind, refusal.content.payload) == Answer("mark", False, "route-closed")
    assert of_kind(harness.decide(batch(refusal)), SetTimer) == []
    assert harness.office.registers.list_unanswered_designations(B) == ()


def test_a_store_with_the_repeated_answers_of_version_0_3_owes_none():
    harness = OfficeHarness(me=B)
    extensions = (harness.signed(A, 2, extension()), harness.signed(A, 3, extension(to=(C,))))
    stored = records(harness.decide(batch(harness.signed(A, 1, filing()), *extensions)))
    answers = [
        harness.signed(B, number, Answer("mark", True, ""), format_answer_reference(entry.digest, B))
        for number, entry in enumerate(extensions, 1)
    ]
    stored += [*map(SubmissionRecord, answers), *records(harness.decide(batch(*answers)))]
    harness.reopen(stored)

    assert [harness.office.find_refusal_reason(entry.content.reference) for entry in answers] == ["", "not-designated"]
    assert of_kind(harness.office.start(0), SetTimer) == []


def test_a_designation_that_was_settled_meanwhile_gets_no_answer():
    harness = OfficeHarness(me=B)
    (timer,) = of_kind(extend_to_b(harness), SetTimer)
    harness.decide(batch(harness.signed(B, 1, Answer("mark", True, ""))))

    assert harness.office.timeout(90, timer.timer) == NOTHING


def test_obligations_are_found_from_the_receipts_alone():
    harness = OfficeHarness(me=B, reports_blocks=True)
    events = [effect.event for effect in of_kind(extend_to_b(harness), Observe)]
    (receipts,) = [event.receipts for event in events if isinstance(event, BlockExecuted)]

    assert list_owed_answers(B, receipts, harness.office.registers) == [
        (format_answer_reference(receipts[0].entry, B), Answer("mark", True, ""))
    ]


# ---- recovery -----------------------------------------------------------------------------------


def lived(harness):
    """The durable records after ten own entries, of which seven are in a block with a foreign one."""
    kept = []
    for number in range(1, 11):
        mine = harness.office.submit(number, DAY, f"own-{number}", filing(f"own-{number}"))
        kept += records(mine)
        theirs = harness.signed(B, number, filing(f"b-{number}"))
        if number <= 7:
            kept += records(harness.decide(batch(submitted(mine), theirs)))
    return kept


def test_an_office_comes_back_with_the_same_ledger_registers_and_waiting_entries(harness):
    kept = lived(harness)
    before = (harness.office.height, harness.office.head, harness.office.state_root)
    again = harness.reopen(kept).office
    again.start(0)

    assert (again.height, again.head, again.state_root) == before
    assert before[0] == 7
    assert again.count_pending_entries() == 3, "own entries that no block holds"
    assert again.view("own-1", DAY).owners == (("anna", 1, 1),)
    assert again.knows_reference("own-9")


def test_after_a_restart_unsettled_own_entries_are_told_again(harness):
    harness.reopen(lived(harness))
    effects = harness.office.start(0)
    (relayed,) = of_kind(effects, Broadcast)

    assert [entry.content.reference for entry in relayed.message.entries] == ["own-8", "own-9", "own-10"]
    assert harness.core.asked == [("start", 0), ("request", 0)]


@pytest.mark.parametrize("count", range(0, 18, 3))
def test_any_beginning_of_the_disk_opens_an_office_that_agrees_with_it(harness, count):
    """A crash keeps a prefix of what was written."""
    kept = lived(harness)[:count]
    blocks = [record for record in kept if isinstance(record, BlockRecord)]
    again = harness.reopen(kept).office

    assert again.height == len(blocks)
    assert again.state_root == (blocks[-1].header.state_root if blocks else Registers({}).root)


def test_a_replay_of_the_blocks_gives_the_registers(harness):
    lived(harness)
    registers = Registers(PROFILES)
    replay(harness.office.decisions.chain, registers)

    assert registers.root == harness.office.state_root


def test_the_cores_own_records_go_to_the_core_and_to_nobody_else(harness):
    own = Persist(Relay(()))
    kept = [own, *records(harness.office.submit(0, DAY, "one", filing())), own]
    harness.reopen(kept)

    assert list(harness.core.context.recovered) == [own, own]
    assert harness.office.height == 0


def test_two_offices_that_decide_the_same_have_the_same_roots(harness):
    other = OfficeHarness(me=B, ideal=harness.ideal)
    entries = [harness.signed(office, number, filing(f"{office}-{number}")) for office in OFFICES for number in (1, 2)]
    for one in (harness, other):
        one.decide(batch(*entries[:3]), now=10)
        one.decide(batch(*entries[3:]), now=99)

    assert (harness.office.head, harness.office.state_root) == (other.office.head, other.office.state_root)


def test_a_block_with_an_unreadable_entry_is_kept_and_the_entry_refused(harness):
    """The ledger never stops on what a lying leader put into it (PBFT backups refuse it before)."""
    stray = SignedTransaction(b"\xc1", bytes(64))
    with pytest.raises(EncodingError):
        _ = stray.content
    effects = harness.decide(batch(stray))
    (executed,) = [effect.event for effect in of_kind(effects, Observe) if isinstance(effect.event, EntryExecuted)]

    assert (executed.outcome, executed.reason) == ("refused", "unreadable")
