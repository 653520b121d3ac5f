"""The items of a record between two ledgers: keepers, order, length, a reopened link, and items that are not valid."""

from datetime import date

import pytest
from msgspec.structs import replace

from ipchain.foundation.encoding import encode
from ipchain.foundation.random_streams import RandomStream
from ipchain.governance.motions import Upgrade
from ipchain.interop.link import format_signers_version
from ipchain.interop.packets import SendPacket
from ipchain.interop.proofs import build_submission
from ipchain.ledger.merkle import MerkleLog
from ipchain.rights import actions
from ipchain.rights.linked_ledgers.record_items import LIST_TYPES, TITLE, FilingItem, decode_items, encode_items
from ipchain.rights.office_law.law import build_office_laws
from ipchain.rights.records.neighbours import SHAREABLE_GROUPS, Neighbours
from ipchain.rights.records.right import Right
from tests.support.interop.linked_ledgers import (
    E1,
    E2,
    EAST,
    PROFILES,
    W1,
    WEST,
    Ledger,
    broken,
    carry,
    filing,
    join,
    licence,
    move,
    proof_of,
    sale,
)

SEATS = {"west": WEST, "east": EAST}


def linked():
    """Two ledgers that publish everything, and a mark filed in the west."""
    west, east = (Ledger(name, codes) for name, codes in SEATS.items())
    join(west, east)
    for here, peer in ((west, east), (east, west)):
        profiles = {code: PROFILES[code] for code in peer.codes}
        link_to = dict.fromkeys(profiles, "bridge")
        neighbours = Neighbours(
            here.name, SEATS, profiles, build_office_laws(profiles), link_to, {"bridge": SHAREABLE_GROUPS}
        )
        here.links["bridge"] = replace(here.links["bridge"], neighbours=neighbours)
        here.start()
    assert west.do(W1, filing()) == "committed"
    return west, east


def settle(west, east):
    """Carry everything, until nothing is left."""
    while due := [
        (one, other) for one, other in ((west, east), (east, west)) if other.view().missing < one.view().size
    ]:
        for one, other in due:
            carry(one, other, other.view().missing)


def extended():
    west, east = linked()
    assert west.do(W1, actions.Extend("mark", (E1,))) == "committed"
    settle(west, east)
    return west, east


def record(ledger, name="mark"):
    return ledger.first.registers.shared_records[name].items


def lie(west, east, change):
    """Hand in the newest packet with other items, signed by all members."""
    proof = proof_of(west, east)
    news = replace(proof.item.news, items=change(proof.item.news.items))
    item, log = replace(proof.item, news=news), MerkleLog()
    for one in (*west.first.state.border.get_link_end("bridge").outbox.items[: item.number], item):
        log.append(encode(one))
    size = item.number + 1
    false = replace(
        proof,
        head=replace(proof.head, root=log.compute_root(size)),
        item=item,
        path=log.compute_audit_path(item.number, size),
    )
    return east.do(E2, build_submission(west.vouch(false, WEST)))


def changed(sort, **fields):
    def change(raw):
        items = decode_items(raw)
        return encode_items(
            [
                replace(one, value=encode(replace(one.content, **fields))) if one.item_type == sort else one
                for one in items
            ]
        )

    return change


def test_every_field_of_a_right_is_in_an_item_or_is_local():
    items = {
        "title",
        "nice_classes",
        "words",
        "parts",
        "unrecorded_at",
        "pending_designations",
        "tacit",
        "international",
        "items",
        *LIST_TYPES,
    }

    local_fields = {"id", "history", "cross_ledger", "other_titles"}  # linked ledgers have one title
    local_fields |= {"cancelled_classes", "emptied_parts"}  # each ledger derives them from the parts

    assert set(Right.__struct_fields__) - items - set(FilingItem.__struct_fields__) == local_fields


@pytest.mark.slow
def test_an_act_that_changes_an_item_of_another_ledger_is_refused():
    west, east = extended()

    assert east.do(E1, sale()) == "title-elsewhere"
    assert east.do(E1, sale(goods=(9,))) in {"title-elsewhere", "partial-not-allowed"}
    assert east.do(E1, sale("bert", "anna")) == "not-owner"
    assert west.do(W1, SendPacket("bridge", "extension", "mark", E2)) == "other-mechanism"
    assert west.do(W1, move()) == "committed"
    assert (
        west.do(W1, actions.Correct("mark", west.right().history[0].entry.hex(), "words", "X", ""))
        == "title-in-transit"
    )
    settle(west, east)
    assert (west.do(W1, sale()), east.do(E1, sale())) == ("title-elsewhere", "committed")
    settle(west, east)
    assert record(west) == record(east)
    assert broken(west) == broken(east) == []


def test_a_packet_is_not_taken_before_the_one_that_it_names():
    west, east = extended()
    first = west.view().size
    assert [west.do(W1, sale()), west.do(W1, sale("bert", "cora"))] == ["committed", "committed"]

    assert [carry(west, east, first + step) for step in (1, 0, 1)] == ["out-of-order", "committed", "committed"]
    assert east.right().owners == (("cora", 1, 1),)


@pytest.mark.slow
def test_a_long_record_takes_several_packets_and_counts_with_the_last():
    west, east = linked()
    west.block(*(west.signed(W1, licence(licensee=f"user-{number}", territory=(W1,))) for number in range(120)))
    west.do(W1, actions.Extend("mark", (E1,)))
    size = west.view().size

    assert size > 2
    assert [(carry(west, east, number), east.right()) for number in range(size - 1)] == [("committed", None)] * (
        size - 1
    )
    assert carry(west, east, size - 1) == "committed"
    assert len(east.right().licences) == 120
    assert broken(east) == []


def test_licences_that_crossed_have_one_order_and_collide_on_both_ledgers():
    west, east = extended()
    west.do(W1, licence(licensee="lena", exclusive=True))
    east.do(E1, licence(licensee="lars", exclusive=True))
    settle(west, east)

    assert west.right().licences == east.right().licences
    assert [one.conflicts for one in east.right().licences] == [(), (1,)]


def test_a_basis_travels_with_what_rests_on_it():
    west, east = linked()
    assert west.do(W1, replace(filing("later"), priority_of="mark")) == "committed"
    west.do(W1, actions.Extend("later", (E1,)))
    settle(west, east)
    west.do(W1, sale())
    settle(west, east)

    assert east.right().owners == (("bert", 1, 1),)


def test_a_reopened_link_gets_everything_again_and_forgets_a_false_version():
    west, east = extended()
    west.do(W1, sale())

    def stolen(raw):
        items = decode_items(changed("title", tokens=((1, 1, "thief", 1, 1),))(raw))
        return encode_items([replace(one, version=99) for one in items if one.key == TITLE])

    assert lie(west, east, stolen) == "committed"
    assert east.right().owners == (("thief", 1, 1),)
    east.decide(Upgrade(format_signers_version("bridge", 0, WEST)))
    settle(west, east)

    assert record(east) == record(west)
    assert east.right().owners == (("bert", 1, 1),)


def test_a_restarted_ledger_has_the_same_record_and_list():
    west, east = extended()
    west.do(W1, sale())
    before = record(west), west.view()

    assert (record(west.start()), west.view()) == before
    assert carry(west, east) == "committed"


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    "change",
    [
        lambda _: b"\xc1",
        changed("title", tokens=((1, 1, "anna", 1, 2),)),
        changed("title", scope=(46,)),
        changed("filing", origin="ZZ"),
        changed("part", packed_part=b"\x90"),
        changed("dealing", action=actions.Record("other")),
        lambda raw: encode_items([replace(one, version=0) for one in decode_items(raw)]),
        lambda raw: encode_items([replace(one, writing_ledger="east") for one in decode_items(raw)]),
    ],
)
def test_items_that_no_rule_could_have_written_are_refused_whole(change):
    west, east = linked()
    west.do(W1, actions.Extend("mark", (E1,)))

    assert lie(west, east, change) == "unreadable"
    assert east.right() is None


@pytest.mark.slow
def test_no_changed_byte_of_signed_items_stops_a_ledger():
    west, east = linked()
    west.do(W1, licence(territory=(W1,)))
    west.do(W1, actions.Pledge("mark", "anna", "bank"))
    west.do(W1, sale(share=(1, 3)))
    west.do(W1, actions.Extend("mark", (E1,)))
    stream, outcomes = RandomStream(1, "bytes"), set()

    def flipped(raw):
        place = stream.below(len(raw))
        return raw[:place] + bytes([raw[place] ^ 1 << stream.below(7)]) + raw[place + 1 :]

    for _ in range(50):
        east.erase_disks()
        outcomes.add(lie(west, east.start(), flipped))
        east.first.view("mark", date(2060, 1, 1))
        east.first.registers.list_effects(E1, date(2060, 1, 1))
        east.do(E1, licence())

    assert {"committed", "unreadable"} <= outcomes
