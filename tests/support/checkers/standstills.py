"""Bugs that make a link, a restart or a ledger stand still. Each takes a `pytest.MonkeyPatch`."""

from ipchain.foundation.names import SECOND
from ipchain.office.mempool import Mempool
from ipchain.office.recovery.restart import RestartProtocol
from ipchain.simulator.linked_ledgers.relayer import Relayer

FOR_EVER = 10**9


def stop_link(patch, since_s=20, until_s=FOR_EVER):
    relay = Relayer._relay_due_items

    def relay_unless_stopped(self, now, *sides):
        if not since_s * SECOND <= now < until_s * SECOND:
            relay(self, now, *sides)

    patch.setattr(Relayer, "_relay_due_items", relay_unless_stopped)


def hang_restart(patch, ticks=FOR_EVER):
    accept = RestartProtocol._accept_store
    patch.setattr(RestartProtocol, "_accept_store", lambda self: accept(self) if self._ticks >= ticks else [])


def quarantine_sound_store(patch):
    describe = RestartProtocol._describe_loss

    def see_loss(self, records, *rest):
        return "knows more" if self.state == "asking" and records else describe(self, records, *rest)

    patch.setattr(RestartProtocol, "_describe_loss", see_loss)


def stop_ledger(patch):
    next_batch = Mempool.next_batch

    def propose_until_stopped(self, now, limit):
        return None if now >= 12 * SECOND else next_batch(self, now, limit)

    patch.setattr(Mempool, "next_batch", propose_until_stopped)
