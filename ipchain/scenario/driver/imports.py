"""Import each office's existing rights (its holdings) into the ledger, and hold back the steps that need them.

When an office's rights are entered, the other offices in their territories enter their own parts.
"""

from collections import deque
from collections.abc import Callable, Iterator
from functools import partial

from msgspec import Struct

from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import (
    BlockCommitted,
    EntryExecuted,
    Event,
    ImportBegan,
    Listeners,
    OfficeStarted,
    Requested,
)
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.office.import_entries import MAX_IN_FLIGHT_BYTES, build_designated_part, pack_entries
from ipchain.rights.actions import IMPORT, Import
from ipchain.scenario.driver.host import DriverHost
from ipchain.scenario.driver.load import Submit
from ipchain.scenario.sections.holdings import Holdings
from ipchain.scenario.sections.steps import Step


class _ImportQueue(Struct):
    """The entries of one office for one register, by reference and with their sizes in bytes."""

    office: OfficeId
    waiting: deque[tuple[str, Import, int]]
    in_progress: dict[str, int] = {}


class _RegisterImport(Struct):
    """The import of one office's holdings. `queues` are those that are not finished, the office's own first."""

    holdings: Holdings
    queues: list[_ImportQueue]
    height: Height = 0
    """The height of the newest block with one of its entries."""


class HoldingsImporter:
    """Runs the imports of one run. The driver calls `plan` and passes on the events named by `listeners`."""

    def __init__(self, world: DriverHost, submit: Submit) -> None:
        self._world = world
        self._submit = submit
        self._register_imports = [
            _RegisterImport(holdings, list(_build_queues(holdings)))
            for holdings in world.scenario.holdings
            if holdings.rights
        ]
        self._heights: dict[OfficeId, Height] = {}
        self._entry_heights: dict[tuple[OfficeId, str], Height] = {}
        """The height of each entry in progress that some office has executed."""
        self._deferred_steps: list[tuple[Step, Callable[[Micros], None]]] = []
        self._begun_offices: set[OfficeId] = set()
        self._is_scheduled = False

    @property
    def listeners(self) -> Listeners:
        """The events to observe; none without holdings."""
        kinds = (EntryExecuted, BlockCommitted, OfficeStarted) if self._register_imports else ()
        return dict.fromkeys(kinds, (self._observe,))

    def plan(self) -> None:
        """Schedule the holdings that wait for no step."""
        for register in self._register_imports:
            if register.holdings.after is None:
                self._world.at(register.holdings.at_us or 0, partial(self._begin, register))

    def begin_after_step(self, now: Micros, step: str) -> None:
        """Begin the holdings that wait for this step."""
        for register in self._register_imports:
            if register.holdings.after == step:
                self._world.at(now, partial(self._begin, register))

    def defer_until_imported(self, step: Step, run: Callable[[Micros], None]) -> bool:
        """Return whether the step's office lacks rights that the step needs. If so, call `run` when it has them."""
        if all(self._is_ready_for(register, step) for register in self._register_imports):
            return False
        self._deferred_steps.append((step, run))
        return True

    def _is_ready_for(self, register: _RegisterImport, step: Step) -> bool:
        """Return whether the step needs none of this import's rights, or its office has executed the whole import."""
        holdings = register.holdings
        step_rights = (getattr(step.act, "right", None), getattr(step.act, "priority_of", None))
        if not holdings.is_at_start and not any(right in holdings.named for right in step_rights):
            return True
        office = getattr(step.act, "at_office", holdings.office)
        return not register.queues and self._heights.get(office, 0) >= register.height

    def _begin(self, register: _RegisterImport, now: Micros) -> None:
        holdings = register.holdings
        if holdings.office not in self._begun_offices:
            self._begun_offices.add(holdings.office)
            entries = tuple((reference, len(entry.holdings)) for reference, entry, _ in register.queues[0].waiting)
            self._world.record(now, ImportBegan(holdings.office, len(holdings.refused), entries))
            self._advance(now)

    def _observe(self, now: Micros, event: Event) -> None:
        if type(event) is EntryExecuted:
            if event.verb == IMPORT and event.outcome != "repeated" and event.reason not in KEY_FAULTS:
                self._entry_heights.setdefault((event.signer, event.reference), event.height)
                self._schedule(now)
        elif isinstance(event, BlockCommitted | OfficeStarted):
            # An office that crashed may have stored a block without reporting it.
            self._heights[event.office] = event.height
            if self._deferred_steps or type(event) is OfficeStarted:
                self._schedule(now)

    def _schedule(self, now: Micros) -> None:
        if not self._is_scheduled:
            self._is_scheduled = True
            self._world.at(now, self._advance)

    def _advance(self, now: Micros) -> None:
        self._is_scheduled = False
        for register in self._register_imports:
            if register.holdings.office not in self._begun_offices or not register.queues:
                continue
            first_queue = register.queues[0]
            self._fill_window(now, register, first_queue)
            if first_queue.office == register.holdings.office and first_queue.in_progress:
                continue  # the other offices wait until the office's own entries are executed
            for queue in register.queues:
                self._fill_window(now, register, queue)
            register.queues = [queue for queue in register.queues if queue.in_progress]

        held_back = self._deferred_steps
        self._deferred_steps = []
        for step, run in held_back:
            if not self.defer_until_imported(step, run):
                run(now)

    def _fill_window(self, now: Micros, register: _RegisterImport, queue: _ImportQueue) -> None:
        """Drop the entries that the office has executed, and submit as many as the window allows."""
        office = queue.office
        # Entries are mostly executed in order, so the oldest one decides whether there is room.
        while queue.in_progress:
            oldest_reference = next(iter(queue.in_progress))
            height = self._entry_heights.get((office, oldest_reference))
            if not height or height > self._heights.get(office, 0):
                break
            register.height = max(register.height, height)
            del queue.in_progress[oldest_reference]

        free_bytes = MAX_IN_FLIGHT_BYTES - sum(queue.in_progress.values())
        while queue.waiting:
            reference, entry, size = queue.waiting[0]
            if size > free_bytes:
                break
            queue.waiting.popleft()
            queue.in_progress[reference] = size
            free_bytes -= size
            self._world.record(now, Requested(reference, False, office, IMPORT, "", now))
            self._submit(now, office, reference, entry)


def _build_queues(holdings: Holdings) -> Iterator[_ImportQueue]:
    """Yield the queue of the office that holds the rights, then one for each other office in their territories."""
    rights_by_office = {holdings.office: list(holdings.rights)}
    for right in holdings.rights:
        for office in right.territory:
            rights_by_office.setdefault(office, []).append(build_designated_part(right))

    own_particulars = {particulars.right: particulars for particulars in holdings.particulars}
    for office, rights in rights_by_office.items():
        particulars_by_right = own_particulars if office == holdings.office else {}
        entries = pack_entries(rights, particulars_by_right, holdings.per_entry or len(rights))
        prefix = f"holdings-{holdings.office}/{office}"
        waiting = deque((f"{prefix}/{number}", entry, size) for number, (entry, size) in enumerate(entries, 1))
        yield _ImportQueue(office, waiting)
