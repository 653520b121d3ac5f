"""A large NEW-VIEW lists its VIEW-CHANGEs by digest, and receivers request those that they lack.

V grows with the square of the members and soon exceeds a frame, while most replicas already have the VIEW-CHANGEs. The
receiver reassembles the message and then handles it like any other NEW-VIEW.
Source: Castro's thesis, section 3.2.4, where NEW-VIEW always carries digests.
Bounded: one such message per member, each with at most one VIEW-CHANGE per member.

Not here: the content of a NEW-VIEW (`view_change`), and the size of one VIEW-CHANGE (`message_sizes`).
"""

from ipchain.consensus.core import Effect, Send
from ipchain.consensus.pbft import refusals
from ipchain.consensus.pbft.messages import (
    LARGEST,
    NewView,
    NewViewInBrief,
    ViewChange,
    ViewChangeGiven,
    ViewChangesWanted,
)
from ipchain.consensus.pbft.replica import Replica
from ipchain.consensus.pbft.view_change import view_change_refusal
from ipchain.consensus.pbft.view_changer import ViewChanger
from ipchain.encoding import digest_of
from ipchain.names import Digest, Micros, OfficeId


class LargeNewView:
    """Each member's abbreviated NEW-VIEW, with the VIEW-CHANGEs collected for it so far."""

    __slots__ = ("_changer", "_found", "_replica")

    def __init__(self, replica: Replica, changer: ViewChanger) -> None:
        self._replica = replica
        self._changer = changer
        self._found: dict[OfficeId, tuple[NewViewInBrief, dict[Digest, ViewChange]]] = {}

    def on_brief(self, now: Micros, sender: OfficeId, message: NewViewInBrief, out: list[Effect]) -> None:
        """Reassemble a NEW-VIEW from stored VIEW-CHANGEs, and request the missing ones from its sender."""
        replica = self._replica
        if replica.is_past(message.view):
            return
        if message.view > LARGEST or any(len(digest) != 32 for digest in message.view_changes):
            replica.refuse(sender, message, refusals.MALFORMED, out)
            return
        named = set(message.view_changes)
        if len(named) != len(message.view_changes):
            replica.refuse(sender, message, refusals.REPEATED_MEMBER, out)
            return
        if not replica.committee.quorum <= len(named) <= replica.committee.size:
            replica.refuse(sender, message, refusals.TOO_FEW_VIEW_CHANGES, out)
            return
        before, found = self._found.get(sender, (None, {}))
        if before != message:
            found = {}
        for held in self._changer.held_for(message.view):
            digest = digest_of(held)
            if digest in named:
                found[digest] = held
        self._found[sender] = message, found
        missing = tuple(digest for digest in message.view_changes if digest not in found)
        if missing:
            out.append(Send(sender, ViewChangesWanted(message.view, missing)))
        else:
            self._reassemble(now, sender, out)

    def on_wanted(self, now: Micros, sender: OfficeId, message: ViewChangesWanted, out: list[Effect]) -> None:
        """Send the requested VIEW-CHANGEs of the current NEW-VIEW."""
        shown = self._replica.new_view
        if shown is None or shown.view != message.view:
            return
        wanted = set(message.digests)
        out.extend(Send(sender, ViewChangeGiven(one)) for one in shown.view_changes if digest_of(one) in wanted)

    def on_given(self, now: Micros, sender: OfficeId, message: ViewChangeGiven, out: list[Effect]) -> None:
        """Handle a requested VIEW-CHANGE. It is signed by its author, so any peer may send it."""
        replica, given = self._replica, message.view_change
        brief, found = self._found.get(sender, (None, {}))
        if brief is None:
            replica.refuse(sender, message, refusals.NOT_WANTED, out)
            return
        # Validate before hashing.
        if view_change_refusal(given, replica.committee, replica.settings, replica.certificates):
            replica.refuse(sender, message, refusals.BAD_VIEW_CHANGE, out)
            return
        digest = digest_of(given)
        if digest not in brief.view_changes:
            replica.refuse(sender, message, refusals.NOT_WANTED, out)
            return
        found[digest] = given
        if len(found) == len(brief.view_changes):
            self._reassemble(now, sender, out)

    def _reassemble(self, now: Micros, sender: OfficeId, out: list[Effect]) -> None:
        brief, found = self._found.pop(sender)
        view_changes = tuple(found[digest] for digest in brief.view_changes)
        whole = NewView(brief.view, view_changes, brief.carried, brief.signature)
        self._changer.on_new_view(now, sender, whole, out)
        if self._replica.is_past(brief.view):
            # The view has started, so drop partial messages for it and for earlier views.
            self._found = {member: held for member, held in self._found.items() if held[0].view > brief.view}
