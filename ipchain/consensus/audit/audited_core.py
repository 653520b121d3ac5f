"""Wraps a consensus core so that an auditor checks each input and the resulting effects against the protocol's rules.

The audit changes no effect. It only adds the trace events `AuditBegan` and `RuleBroken`.
"""

from collections.abc import Callable, Mapping, Sequence
from importlib import import_module
from typing import Final

from ipchain.consensus.audit.auditor import Auditor, BrokenRule, GroundTruth
from ipchain.consensus.catalogue import Settings, model_of
from ipchain.consensus.core import (
    NOTHING,
    Broadcast,
    CancelTimer,
    Commit,
    Confirms,
    Core,
    CoreContext,
    CoreStatus,
    Effect,
    Message,
    Observe,
    Persist,
    Receive,
    Send,
    SetTimer,
    with_fast_path,
)
from ipchain.consensus.plugin_model import PluginSettings
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace.events import AuditBegan, RuleBroken

AUDITORS: Final[Mapping[str, str]] = {
    "raft": "RaftAuditor",
    "pbft": "PbftAuditor",
    "hotstuff": "HotStuffAuditor",
    "tendermint": "TendermintAuditor",
    "authority": "AuthorityAuditor",
}
"""The name of the auditor class in `consensus.audit.<model>`. A run imports only the module of its own protocol."""

CoreFactory = Callable[[CoreContext], Core]


def add_auditors(
    make_core: CoreFactory, settings: Settings, byzantine_offices: frozenset[OfficeId], *, clocks_are_right: bool
) -> CoreFactory:
    """Wrap the factory so that each honest office's core gets an auditor, if the protocol has one."""
    model = model_of(settings).name
    if isinstance(settings, PluginSettings):
        module, class_name = "plugin", "PluginAuditor"
    elif model in AUDITORS:
        module, class_name = model, AUDITORS[model]
    else:
        return make_core
    auditor_class = getattr(import_module(f"ipchain.consensus.audit.{module}"), class_name)

    def make_audited_core(context: CoreContext) -> Core:
        core = make_core(context)
        if context.me in byzantine_offices:
            return core
        auditor = auditor_class(context, GroundTruth(byzantine_offices, clocks_are_right), settings)
        for record in context.recovered:
            auditor.apply_record(record)
        return AuditedCore(core, auditor)

    return make_audited_core


class AuditedCore:
    """Implements `Core`. The audit ends at the first violation, because later ones may be mere consequences of it."""

    __slots__ = ("_auditor", "_core", "_has_begun", "_is_over", "_used_fallback")

    def __init__(self, core: Core, auditor: Auditor) -> None:
        self._core = core
        self._auditor = auditor
        self._has_begun = False
        self._is_over = False
        self._used_fallback = False

    def start(self, now: Micros) -> Sequence[Effect]:
        """Start the core and the audit."""
        self._auditor.is_start = True
        effects = self._audit(now, self._core.start(now))
        self._auditor.is_start = False
        return effects

    def request(self, now: Micros) -> Sequence[Effect]:
        """Audit the handling of new entries."""
        return self._audit(now, self._core.request(now))

    def confirm(self, now: Micros, reference: str) -> Sequence[Effect]:
        """Audit the start of a read."""
        if not isinstance(self._core, Confirms):
            return NOTHING
        return self._audit(now, self._core.confirm(now, reference), read=reference)

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """Audit the handling of a timer."""
        self._auditor.expired_timer_us = self._auditor.running_timers.pop(timer, 0)
        return self._audit(now, self._core.timeout(now, timer), None, timer)

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Audit the handling of a message."""
        self._auditor.sender = sender
        return self._audit(now, self._core.receive(now, sender, message), message)

    def fast_path(self, fallback: Receive) -> Receive:
        """Wrap the core's fast path for messages, so that it is audited too. `fallback` does its own auditing."""

        def use_fallback(now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
            self._used_fallback = True
            return fallback(now, sender, message)

        def receive(now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
            self._used_fallback = False
            self._auditor.sender = sender
            effects = fast_receive(now, sender, message)
            return effects if self._used_fallback else self._audit(now, effects, message)

        fast_receive = with_fast_path(self._core, use_fallback)
        has_fast_path = fast_receive is not use_fallback
        return receive if has_fast_path else fallback

    @property
    def status(self) -> CoreStatus:
        """The core's status."""
        return self._core.status

    def _audit(
        self, now: Micros, effects: Sequence[Effect], message: Message | None = None, timer: str = "", read: str = ""
    ) -> Sequence[Effect]:
        """Pass one input and its effects to the auditor. Return the effects, with any audit events in front."""
        if self._is_over:
            return effects

        auditor = self._auditor
        if now < auditor.now:
            auditor.clock_went_back = True
        auditor.now = now
        auditor.message = message
        auditor.expired_timer = timer
        auditor.read_reference = read
        auditor.effects = effects
        auditor.outbox = []
        try:
            auditor.begin_input()
            for effect in effects:
                if type(effect) is Send:
                    auditor.outbox.append((effect.to, effect.message))
                    auditor.check_message(effect.to, effect.message)
                elif type(effect) is SetTimer:
                    auditor.running_timers[effect.timer] = effect.after_us
                elif type(effect) is Observe:
                    auditor.check_event(effect.event)
                elif type(effect) is Persist:
                    auditor.check_record(effect.record)
                    auditor.apply_record(effect.record)
                elif type(effect) is Commit:
                    auditor.height = effect.height
                    auditor.check_commit(effect)
                elif type(effect) is Broadcast:
                    auditor.outbox.append((None, effect.message))
                    auditor.check_message(None, effect.message)
                else:
                    assert type(effect) is CancelTimer
                    auditor.running_timers.pop(effect.timer, None)
            auditor.check_obligations(self._core.status)
        except BrokenRule as violation:
            self._is_over = True
            event = RuleBroken(auditor.me, str(violation), self._describe_input(message, timer))
            effects = (Observe(event), *effects)  # first, because a crash may lose the later effects
        if not self._has_begun and auditor.has_rules:
            self._has_begun = True
            return (Observe(AuditBegan(auditor.me)), *effects)
        return effects

    def _describe_input(self, message: Message | None, timer: str) -> str:
        if self._auditor.is_start:
            return "start"
        if message is not None:
            return type(message).__name__
        return f"timer {timer}" if timer else "request"
