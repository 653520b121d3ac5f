"""Mistakes in moving a title, each with the guarantee that must catch it and the mechanism that has it."""

from contextlib import contextmanager

import pytest
from link_mistakes import MISTAKES
from msgspec.structs import replace

from ipchain.interop import proofs
from ipchain.interop.hash_lock import Locks
from ipchain.interop.inbox import Inbox
from ipchain.interop.link import Link
from ipchain.interop.packets import Signers
from ipchain.rights import crossing, judge
from ipchain.rights.ruling import Entered, Refused


def _settles_as(patch, *, as_taken):
    settle = crossing.settle

    def wrong(cargo, dossier, to, case, *, taken):
        return settle(cargo, dossier, to, case, taken=as_taken if cargo == "title" else taken)

    patch.setattr(crossing, "settle", wrong)


def every_answer_brings_it_home(patch):
    _settles_as(patch, as_taken=False)


def a_refused_title_stays_away(patch):
    _settles_as(patch, as_taken=True)


def a_sale_on_the_way(patch):
    refusal = judge._refusal_without_title
    patch.setattr(judge, "_refusal_without_title", lambda *args: refusal(*args).replace("title-in-transit", ""))


def the_sender_keeps_the_title(patch):
    send = crossing.send

    def wrong(cargo, *args):
        sent = send(cargo, *args)
        if cargo != "title" or isinstance(sent, Refused):
            return sent
        right = sent[0].right
        return Entered(replace(right, abroad=replace(right.abroad, title="here"))), sent[1]

    patch.setattr(crossing, "send", wrong)


def an_old_answer_takes_it_away(patch):
    """The answer to the way out comes after the title is back."""
    settle = crossing.settle

    def wrong(cargo, dossier, to, case, *, taken):
        right = settle(cargo, dossier, to, case, taken=taken).right
        is_gone = cargo == "title" and taken
        return Entered(replace(right, abroad=replace(right.abroad, title="elsewhere")) if is_gone else right)

    patch.setattr(crossing, "settle", wrong)


def one_notary_is_enough(patch):
    patch.setattr(Link, "needed_of", lambda *_: 1)


def a_replaced_key_believed(patch):
    """The first key of a member counts for ever, also after it was stolen and replaced."""
    fault_of = proofs.fault_of

    def wrong(proof, link, believed):
        return fault_of(proof, link, believed) and fault_of(proof, link, Signers(believed.epoch, believed.offices))

    patch.setattr(proofs, "fault_of", wrong)


def a_handover_ignored(patch):
    patch.setattr(Inbox, "follow", lambda *_: True)


def a_silent_link_never_sleeps(patch):
    patch.setattr(Inbox, "state", lambda self, _at: "stopped" if self._is_stopped else "open")


def both_locks_lapse_together(patch):
    unlock = Locks.open

    def wrong(self, packet, secret, at):
        return unlock(self, packet, secret, at + self._link.expires_us * (packet.sender == self._link.here))

    patch.setattr(Locks, "open", wrong)


def any_secret_opens(patch):
    patch.setattr(Locks, "open", _with_any_secret(Locks.open))


def _with_any_secret(unlock):
    def wrong(self, packet, secret, at):
        reason = unlock(self, packet, secret, at)
        return unlock(self, packet, secret[::-1], at) if reason == "lock-holds" else reason

    return wrong


MOVE_MISTAKES = {
    plant.__name__.replace("_", "-"): (plant, guarantee, proof)
    for plant, guarantee, proof in (
        (every_answer_brings_it_home, "one-title", "members"),
        (a_refused_title_stays_away, "one-title", "members"),
        (a_sale_on_the_way, "one-title", "members"),
        (the_sender_keeps_the_title, "one-title", "notaries"),
        (an_old_answer_takes_it_away, "one-title", "members"),
        (one_notary_is_enough, "members-vouch", "notaries"),
        (a_replaced_key_believed, "members-vouch", "members"),
        (a_handover_ignored, "members-vouch", "members"),
        (a_silent_link_never_sleeps, "members-vouch", "members"),
        (both_locks_lapse_together, "expiry-kept", "hash-lock"),
        (any_secret_opens, "members-vouch", "hash-lock"),
    )
}


@contextmanager
def planted(name):
    with pytest.MonkeyPatch.context() as patch:
        {**MISTAKES, **MOVE_MISTAKES}[name][0](patch)
        yield
