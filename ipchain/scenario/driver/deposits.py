"""Carry the confidential contents of deposits to the depositor and to their readers, outside the offices' messages.

The depositor gets its own copy when the entry is final, and keeps it even if the offices erase theirs later. A step on
a deposit is run by the deposit's ledger, even if the office that checks the text belongs to another ledger.
"""

from collections.abc import Callable, Iterable
from datetime import date
from functools import partial
from typing import Final

from ipchain.foundation.names import Micros, OfficeId, PartyId, RightId
from ipchain.foundation.trace import CalendarJumped, EntryExecuted, Event, Listeners
from ipchain.office.disclosure import Disclosure as DisclosedText
from ipchain.office.queries import Answer, ContentsCheck, ContentsQuery
from ipchain.rights.actions import Action, HandOut, Publish
from ipchain.rights.records.items import Deposited
from ipchain.scenario.driver.host import DriverHost
from ipchain.scenario.driver.queries import (
    RETRY_AFTER_US,
    DisclosureStep,
    OnStepEnded,
    ask_when_known,
    prepare_disclosed_text,
)
from ipchain.scenario.sections.steps import Disclose, Extend, OnDeposit, Prove, Step


class DepositCouriers:
    """Runs the steps `disclose` and `prove`, and delivers the contents after a deposit or its publication.

    `submit` submits a request through the clients.
    """

    def __init__(self, world: DriverHost, submit: Callable[[Micros, OfficeId, str, Action], None]) -> None:
        self._world: Final = world
        self._submit: Final = submit
        self._worlds = dict.fromkeys((office.code for office in world.scenario.offices), world)
        """The world of each office that is informed of this ledger's deposits."""
        self._steps: Final = {step.id: step for step in world.scenario.steps}
        self._depositor_copies: dict[str, DisclosedText] = {}
        """The depositor's copy of each deposit, by step."""
        self._unsettled = {step.id for step in world.scenario.steps if step.is_deposit}
        """The deposits that are neither refused nor collected yet."""
        self._refused: set[str] = set()
        self._in_transit: set[tuple[str, OfficeId]] = set()
        self._unreleased: dict[str, Deposited] = {}
        self._releases: dict[str, str] = {}
        """The step of each deposit that an office publishes of its own motion, by the reference of that entry."""
        self._pending_disclosures: dict[str, tuple[DisclosureStep, OnStepEnded]] = {}

    def add_ledger(self, other_world: DriverHost) -> None:
        """Inform the offices of another ledger of this ledger's deposits too."""
        for office in other_world.scenario.offices:
            self._worlds.setdefault(office.code, other_world)

    def _get_world(self, office: OfficeId) -> DriverHost:
        return self._worlds[office]

    def disclose(self, now: Micros, step: Step, act: Disclose, on_ended: OnStepEnded) -> None:
        """Have an office show a text to other offices. For a deposit, it first enters that on the ledger."""
        source_step = self._steps[act.contents_of]
        if source_step.id in self._unsettled or (source_step.id, act.at_office) in self._in_transit:
            self._world.at(now + RETRY_AFTER_US, lambda then: self.disclose(then, step, act, on_ended))
            return
        if source_step.id in self._refused:
            on_ended(now, "refused", "unknown-deposit", ())
            return

        def enter_hand_out(then: Micros) -> None:
            self._pending_disclosures[step.id] = disclosure, on_ended
            hand_out = HandOut(RightId(source_step.right), source_step.office, source_step.id, act.to)
            self._submit(then, act.at_office, step.id, hand_out)

        disclosure = DisclosureStep(
            self._get_world, act, source_step.office, on_ended, enter_hand_out if source_step.is_deposit else None
        )
        disclosure.begin(now)

    def prove(self, now: Micros, act: Prove, on_ended: OnStepEnded) -> None:
        """Have the depositor show its copy to an office, which checks it against the ledger."""

        def on_checked(then: Micros, reply: Answer) -> None:
            on_ended(then, "invalid" if reply.reason else "valid", reply.reason, ())

        if act.contents_of in self._unsettled:
            self._world.at(now + RETRY_AFTER_US, lambda then: self.prove(then, act, on_ended))
        elif act.contents_of in self._depositor_copies:
            text = prepare_disclosed_text(self._depositor_copies[act.contents_of], altered=act.altered)
            ask_when_known(self._get_world, now, act.at_office, ContentsCheck(text), on_checked)
        else:
            on_ended(now, "refused", "unknown-deposit", ())

    @property
    def listeners(self) -> Listeners:
        """The events to observe; none without a deposit."""
        has_deposits = any(step.is_deposit for step in self._steps.values())
        return {CalendarJumped: (self._release_due,)} if has_deposits else {}

    def _release_due(self, now: Micros, event: Event) -> None:
        """Have each office enter the publication of its deposits whose release date has come."""
        assert isinstance(event, CalendarJumped)
        today = date.fromisoformat(event.to)
        due_deposits = [
            deposit for deposit in self._unreleased.values() if deposit.release_on and deposit.release_on <= today
        ]
        for deposit in due_deposits:
            del self._unreleased[deposit.reference]
            reference = f"release/{deposit.reference}"
            self._releases[reference] = deposit.reference
            self._submit(now, deposit.office, reference, Publish(deposit.right, *deposit.key, PartyId("")))

    def handle_executed_entry(self, now: Micros, event: EntryExecuted, decide: Callable[[Micros], None]) -> bool:
        """Continue after an office has executed its own entry.

        Return True if the caller must not decide the entry's step yet. `decide` may then be called later.
        """
        step = self._steps.get(event.reference)
        is_refused = event.outcome == "refused"
        if event.reference in self._pending_disclosures:
            disclosure, on_ended = self._pending_disclosures.pop(event.reference)
            if is_refused:
                self._world.at(now, lambda then: on_ended(then, "refused", event.reason, ()))
            else:
                self._world.at(now, disclosure.show)
            return True

        if step is not None and step.is_deposit:
            if is_refused:
                self._unsettled.discard(step.id)
                self._refused.add(step.id)
                return False
            waits_for_copy = not isinstance(step.act, Extend)  # an extension is decided by its answers
            self._world.at(now, lambda then: self._collect(then, step, decide if waits_for_copy else lambda _: None))
            return waits_for_copy

        if not is_refused and event.verb == "publish":
            if step and isinstance(step.act, OnDeposit):
                deposit_id = step.act.contents_of
            else:
                deposit_id = self._releases[event.reference]
            self._unreleased.pop(deposit_id, None)
            self._world.at(now, lambda then: self._deliver(then, deposit_id, self._worlds))
        return False

    def _collect(self, now: Micros, step: Step, on_collected: Callable[[Micros], None]) -> None:
        """Fetch the depositor's copy from the office, and deliver it to the deposit's holders."""

        def on_answer(then: Micros, reply: Answer) -> None:
            if reply.disclosed is not None and reply.deposit is not None:
                self._depositor_copies[step.id] = reply.disclosed
                self._unreleased[step.id] = reply.deposit
                self._deliver(then, step.id, reply.deposit.holders)
            self._unsettled.discard(step.id)
            on_collected(then)

        ask_when_known(self._get_world, now, step.office, ContentsQuery(step.office, step.id), on_answer)

    def _deliver(self, now: Micros, deposit_id: str, offices: Iterable[OfficeId]) -> None:
        if deposit_id not in self._depositor_copies:
            return
        for office in offices:
            self._in_transit.add((deposit_id, office))
            delivery = ContentsCheck(self._depositor_copies[deposit_id], keep=True)
            ask_when_known(self._get_world, now, office, delivery, partial(self._on_delivered, deposit_id, office))

    def _on_delivered(self, deposit_id: str, office: OfficeId, _now: Micros, _reply: Answer) -> None:
        self._in_transit.discard((deposit_id, office))
