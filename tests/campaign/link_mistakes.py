"""Mistakes that bridges between ledgers have made, each with the guarantee that must catch it."""

from contextlib import contextmanager

import pytest
from msgspec.structs import replace

from ipchain.interop import border, proofs
from ipchain.interop.border import Border
from ipchain.interop.inbox import Inbox
from ipchain.interop.packets import Reply, Signers
from ipchain.rights import judge


def expiry_by_the_senders_clock(patch):
    take = Border._take

    def wrong(self, entry, end, packet, proof):
        with pytest.MonkeyPatch.context() as inner:
            inner.setattr(border, "is_late", lambda packet, _at: proof.head.time >= packet.expires_at)
            return take(self, entry, end, packet, proof)

    patch.setattr(Border, "_take", wrong)


def the_sender_concludes_too_late(patch):
    settle = Border._settle

    def wrong(self, entry, end, reply, proof):
        packet = end.unsettled.get(reply.answers)
        is_over = packet is not None and entry.at >= packet.expires_at
        return settle(self, entry, end, replace(reply, reason="too-late") if is_over else reply, proof)

    patch.setattr(Border, "_settle", wrong)


def old_members_believed(patch):
    fault_of = proofs.fault_of

    def wrong(proof, link, believed):
        return fault_of(proof, link, believed) and fault_of(proof, link, Signers(0, link.members))

    patch.setattr(proofs, "fault_of", wrong)


def one_signature_too_few(patch):
    def wrong(proof, link, believed):
        return "" if len(proof.signers) >= link.needed_of(believed) - 1 else "too-few-signatures"

    patch.setattr(proofs, "fault_of_count", wrong)


def signatures_unchecked(patch):
    patch.setattr(proofs, "fault_of_signatures", lambda *_: "")


def path_unchecked(patch):
    patch.setattr(proofs, "fault_of_path", lambda _proof: "")


def a_packet_repeated(patch):
    patch.setattr(Inbox, "was_entered", lambda *_: False)


def an_answer_repeated(patch):
    admit, settle = Inbox.admit, Border._settle

    def admits_again(self, proof, at):
        reason = admit(self, proof, at)
        return "" if reason == "taken-before" and isinstance(proof.item, Reply) else reason

    def stays_open(self, entry, end, reply, proof):
        before = dict(end.unsettled)
        executed = settle(self, entry, end, reply, proof)
        end.unsettled.update(before)
        return executed

    patch.setattr(Inbox, "admit", admits_again)
    patch.setattr(Border, "_settle", stays_open)


def a_refusal_leaves_no_answer(patch):
    put = Border._list

    def wrong(self, entry, end, item):
        if not (isinstance(item, Reply) and item.reason):
            put(self, entry, end, item)

    patch.setattr(Border, "_list", wrong)


def a_sale_without_the_title(patch):
    patch.setattr(judge, "_refusal_without_title", lambda *_: "")


MISTAKES = {
    plant.__name__.replace("_", "-"): (plant, guarantee)
    for plant, guarantee in (
        (expiry_by_the_senders_clock, "expiry-kept"),
        (the_sender_concludes_too_late, "expiry-kept"),
        (old_members_believed, "members-vouch"),
        (one_signature_too_few, "members-vouch"),
        (signatures_unchecked, "members-vouch"),
        (path_unchecked, "nothing-lost-between"),
        (a_packet_repeated, "taken-once"),
        (an_answer_repeated, "taken-once"),
        (a_refusal_leaves_no_answer, "nothing-lost-between"),
        (a_sale_without_the_title, "one-title"),
    )
}


@contextmanager
def planted(name):
    with pytest.MonkeyPatch.context() as patch:
        MISTAKES[name][0](patch)
        yield
