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
    NewViewDigests,
    ViewChange,
    ViewChangeFetch,
    ViewChangeFetchReply,
)
from ipchain.consensus.pbft.replica import Replica
from ipchain.consensus.pbft.view_change import view_change_refusal
from ipchain.consensus.pbft.view_changer import ViewChanger
from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import Digest, Micros, OfficeId


class LargeNewView:
    """Each member's abbreviated NEW-VIEW, with the VIEW-CHANGEs collected for it so far."""

    __slots__ = ("_changer", "_found", "_replica")

    def __init__(self, replica: Replica, changer: ViewChanger) -> None:
        self._replica = replica
        self._changer = changer
        self._found: dict[OfficeId, tuple[NewViewDigests, dict[Digest, ViewChange]]] = {}

    def on_digests(self, now: Micros, sender: OfficeId, message: NewViewDigests, out: list[Effect]) -> None:
        """Reassemble a NEW-VIEW from stored VIEW-CHANGEs, and request the missing ones from its sender."""
        replica = self._replica
        if replica.is_past(message.view):
            return
        if message.view > LARGEST or any(len(digest) != 32 for digest in message.view_changes):
            replica.refuse(sender, message, refusals.MALFORMED, out)
            return
        listed_digests = set(message.view_changes)
        if len(listed_digests) != len(message.view_changes):
            replica.refuse(sender, message, refusals.REPEATED_MEMBER, out)
            return
        if not replica.committee.quorum <= len(listed_digests) <= replica.committee.size:
            replica.refuse(sender, message, refusals.TOO_FEW_VIEW_CHANGES, out)
            return
        previous_brief, collected = self._found.get(sender, (None, {}))
        if previous_brief != message:
            collected = {}
        for view_change in self._changer.held_for(message.view):
            digest = digest_of(view_change)
            if digest in listed_digests:
                collected[digest] = view_change
        self._found[sender] = message, collected
        missing = tuple(digest for digest in message.view_changes if digest not in collected)
        if missing:
            out.append(Send(sender, ViewChangeFetch(message.view, missing)))
        else:
            self._reassemble(now, sender, out)

    def on_fetch(self, now: Micros, sender: OfficeId, message: ViewChangeFetch, out: list[Effect]) -> None:
        """Send the requested VIEW-CHANGEs of the current NEW-VIEW."""
        new_view = self._replica.new_view
        if new_view is None or new_view.view != message.view:
            return
        wanted = set(message.digests)
        out.extend(
            Send(sender, ViewChangeFetchReply(change))
            for change in new_view.view_changes
            if digest_of(change) in wanted
        )

    def on_fetch_reply(self, now: Micros, sender: OfficeId, message: ViewChangeFetchReply, out: list[Effect]) -> None:
        """Handle a requested VIEW-CHANGE. It is signed by its author, so any peer may send it."""
        replica, view_change = self._replica, message.view_change
        brief, collected = self._found.get(sender, (None, {}))
        if brief is None:
            replica.refuse(sender, message, refusals.NOT_WANTED, out)
            return
        # Validate before hashing.
        if view_change_refusal(view_change, replica.committee, replica.settings, replica.certificates):
            replica.refuse(sender, message, refusals.BAD_VIEW_CHANGE, out)
            return
        digest = digest_of(view_change)
        if digest not in brief.view_changes:
            replica.refuse(sender, message, refusals.NOT_WANTED, out)
            return
        collected[digest] = view_change
        if len(collected) == len(brief.view_changes):
            self._reassemble(now, sender, out)

    def _reassemble(self, now: Micros, sender: OfficeId, out: list[Effect]) -> None:
        brief, collected = self._found.pop(sender)
        view_changes = tuple(collected[digest] for digest in brief.view_changes)
        new_view = NewView(brief.view, view_changes, brief.carried, brief.signature)
        self._changer.on_new_view(now, sender, new_view, out)
        if self._replica.is_past(brief.view):
            # The view has started, so drop partial messages for it and for earlier views.
            self._found = {member: partial for member, partial in self._found.items() if partial[0].view > brief.view}
