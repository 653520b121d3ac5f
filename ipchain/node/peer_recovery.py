"""Whether colleagues have heard more from this office than its store remembers.

A data folder that was set back as a whole, from an old backup or a snapshot of the computer, is sound in itself: only
others can know that the office went on from there. So before it says anything, a process asks them all. It says
nothing until

- everybody has answered, which takes one round trip, or
- enough have, and the others were given a while. Enough the model knows: under Raft and authority rotation a majority,
  counted with this office; under PBFT one more than may lie; under a hub one (`Model.restart_quorum`).

Later answers count too: whoever was cut off is asked until it answers. One proven word that rests on more records than
this store had when it was opened, and the office has forgotten: `SetBack`.

A clock that was ahead once gives a life a number that later ones may not reach. Colleagues refuse what they say, but
show them that later life: then the office begins again above it (`Surpassed`).

A store whose witness is damaged has no proof of its own that it is whole. There an answer counts only from who
remembers words of an earlier life, and all have to give one but as many as may lie. Such an office is
in quarantine meanwhile, where no word says how many records there are; else it would itself tell colleagues that have
started again what they are to remember.

Not here: what a proof is (`runtime.wire.recall`), what follows from it (`starting`).
"""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.errors import ComputerError
from ipchain.names import OfficeId
from ipchain.node.wire.last_heard import Recall, Recalled, counted, header_in
from ipchain.node.wire.members import Consortium

ASKING: Final = "asking"
"""The role of an office that does not speak yet."""

PATIENCE_S: Final = 1
"""For those who have not answered, when enough have; then they are asked again."""

ASKS_AGAIN_AFTER_S: Final = 10
"""Once the office speaks."""


class StoreRolledBack(ComputerError):
    """A colleague holds a word of this office that its store knows nothing of."""

    def __init__(self, office: OfficeId, peer: OfficeId, heard: int, held: int) -> None:
        super().__init__(
            f"the store of {office} was set back: {peer} holds a word that {office} said when it had {heard:,} "
            f"records, and {held:,} are left"
        )
        self.peer = peer
        self.heard = heard
        self.held = held


class StaleLifeNumber(ComputerError):
    """A colleague heard this office in a later life than the present one, and hears nothing of this one."""

    def __init__(self, office: OfficeId, peer: OfficeId, life: int) -> None:
        super().__init__(f"{peer} heard {office} under a later number than that of this start")
        self.peer = peer
        self.life = life


class Restart:
    """Asks for one life of an office. `held` is how many records its store had when it was opened.

    `ask` puts the question to one colleague; `sure` is told, once, that the office may speak. With `unwitnessed` only
    who remembers counts, and that is told once of each colleague who does not.
    """

    def __init__(
        self,
        consortium: Consortium,
        me: OfficeId,
        life: int,
        held: int,
        *,
        ask: Callable[[OfficeId], None],
        sure: Callable[[], None],
        unwitnessed: Callable[[OfficeId], None] | None = None,
    ) -> None:
        membership = consortium.current.membership
        model = MODELS[consortium.protocol]
        self._consortium = consortium
        self._me = me
        self._life = life
        self._held = held
        self._ask = ask
        self._sure = sure
        self._unwitnessed = unwitnessed
        self._silent = set(membership.peers_of(me))
        self._forgetful: set[OfficeId] = set()
        if unwitnessed is None:
            self._silence_allowed = len(self._silent) - model.restart_quorum(len(membership))
        else:
            self._silence_allowed = model.tolerated(len(membership)) if model.trust == "may lie" else 0
        self._all_answered = asyncio.Event()
        self.is_sure = not self._silent
        """True from when the office may speak."""

    async def run(self) -> None:
        """Ask until everybody has answered."""
        while self._silent:
            for peer in sorted(self._silent - self._forgetful):
                self._ask(peer)
            with suppress(TimeoutError):
                async with asyncio.timeout(ASKS_AGAIN_AFTER_S if self.is_sure else PATIENCE_S):
                    await self._all_answered.wait()
            if len(self._silent) <= self._silence_allowed:
                self._be_sure()

    def take(self, peer: OfficeId, message: Recall | Recalled) -> None:
        """A colleague's question, or its answer. Raises SetBack and Surpassed."""
        if isinstance(message, Recall):
            if peer in self._silent:
                self._ask(peer)  # it has just started, and may not have been there when it was asked
            return
        if message.life != self._life:
            return  # meant for an earlier process: its colleagues knew less
        word = header_in(message.shown, self._consortium, self._me)
        if message.shown and word is None:
            return  # no word of this office; who makes them up has not answered
        if word is not None and word.life != self._life and word.records > counted(self._held):
            raise StoreRolledBack(self._me, peer, word.records - 1, self._held)
        if word is not None and word.life > self._life:
            raise StaleLifeNumber(self._me, peer, word.life)
        if self._unwitnessed is not None and (word is None or word.life == self._life or not word.records):
            if peer not in self._forgetful:
                self._forgetful.add(peer)
                self._unwitnessed(peer)
            return
        self._silent.discard(peer)
        if not self._silent:
            self._all_answered.set()
            self._be_sure()

    def _be_sure(self) -> None:
        if not self.is_sure:
            self.is_sure = True
            self._sure()
