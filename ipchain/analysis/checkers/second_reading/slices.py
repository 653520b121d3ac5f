"""Splits an entry that was judged on several divisions into one context for each, which the other rules judge.

What a dealing amounts to in one division is a *slice*. The event states the slices, as it states the right of any other
entry. Whether they are the right ones is checked in `scope_table`.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading.record import EntryContext
from ipchain.foundation.names import RightId
from ipchain.rights import actions as acts


def split_entry(entry: EntryContext) -> Iterator[EntryContext]:
    """Yield the context of each slice, or else the entry's own. Apply each before taking the next."""
    if not entry.event.slices or entry.act is None:
        yield entry
        return

    first_slice = None
    states: dict[str, str] = {}  # an earlier slice may have taken the part out of the same division
    for judged in entry.event.slices:
        state_before = states.get(judged.right, judged.status_before)
        states[judged.right] = judged.status_after
        event = replace(
            entry.event,
            right=judged.right,
            status_before=state_before,
            status_after=judged.status_after,
            owners=judged.owners,
        )
        record = entry.book.get_or_create_record(judged.right)
        case = replace(
            entry, event=event, record=record, state_before=state_before, slice=judged, first_slice=first_slice
        )
        yield case
        first_slice = first_slice or case


def limit_to_slice(case: EntryContext) -> None:
    """Restate the action of a slice and its variants for their division. Only the first slice has the royalty."""
    act = case.act
    if case.slice is None or act is None:
        return

    act = replace(act, right=RightId(case.slice.right))
    if isinstance(act, acts.Assign | acts.License | acts.Pledge | acts.Surrender):
        act = replace(act, part_of=case.slice.classes)
    if isinstance(act, acts.Assign | acts.License):
        act = replace(act, territory=case.slice.offices)
    if isinstance(act, acts.License) and case.first_slice:
        act = replace(act, royalty=None)
    for context in (case, *case.variants):
        context.act = act
