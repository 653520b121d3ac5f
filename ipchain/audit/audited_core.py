"""A core whose inputs and effects pass an auditor. The audit changes no effect, and only adds events."""

from collections.abc import Callable, Mapping, Sequence
from importlib import import_module
from typing import Final

from ipchain.audit.auditor import Auditor, BrokenRule, Circumstances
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
from ipchain.names import Micros, OfficeId
from ipchain.trace.events import AuditBegan, RuleBroken

AUDITORS: Final[Mapping[str, str]] = {
    "raft": "RaftAuditor",
    "pbft": "PbftAuditor",
    "hotstuff": "HotStuffAuditor",
    "tendermint": "TendermintAuditor",
    "authority": "AuthorityAuditor",
}
"""The class in the module of each model. A run imports only its own."""

MakeCore = Callable[[CoreContext], Core]


def audited(make_core: MakeCore, settings: Settings, liars: frozenset[OfficeId], *, clocks_are_right: bool) -> MakeCore:
    """Make the cores of honest offices with an auditor, if the protocol has one."""
    model = model_of(settings).name
    module, name = ("plugin", "PluginAuditor") if isinstance(settings, PluginSettings) else (model, AUDITORS.get(model))
    if name is None:
        return make_core
    make_auditor = getattr(import_module(f"ipchain.audit.{module}"), name)

    def make(context: CoreContext) -> Core:
        core = make_core(context)
        if context.me in liars:
            return core
        auditor = make_auditor(context, Circumstances(liars, clocks_are_right), settings)
        for record in context.recovered:
            auditor.restore(record)
        return AuditedCore(core, auditor)

    return make


class AuditedCore:
    """Implements `Core`. The audit ends with the first broken rule, because later ones may only follow from it."""

    __slots__ = ("_auditor", "_core", "_has_begun", "_is_over", "_was_passed_on")

    def __init__(self, core: Core, auditor: Auditor) -> None:
        self._core = core
        self._auditor = auditor
        self._has_begun = False
        self._is_over = False
        self._was_passed_on = False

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
        core = self._core
        return self._audit(now, core.confirm(now, reference), read=reference) if isinstance(core, Confirms) else NOTHING

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """Audit the handling of a timer."""
        self._auditor.timer_us = self._auditor.timers.pop(timer, 0)
        return self._audit(now, self._core.timeout(now, timer), None, timer)

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Audit the handling of a message."""
        self._auditor.sender = sender
        return self._audit(now, self._core.receive(now, sender, message), message)

    def fast_path(self, fallback: Receive) -> Receive:
        """The core's own fast path, so that it is audited too."""

        def passed_on(now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
            self._was_passed_on = True
            return fallback(now, sender, message)

        def receive(now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
            self._was_passed_on, self._auditor.sender = False, sender
            effects = fast(now, sender, message)
            return effects if self._was_passed_on else self._audit(now, effects, message)

        fast = with_fast_path(self._core, passed_on)
        return fallback if fast is passed_on else receive

    @property
    def status(self) -> CoreStatus:
        """The core's status."""
        return self._core.status

    def _audit(
        self, now: Micros, effects: Sequence[Effect], message: Message | None = None, timer: str = "", read: str = ""
    ) -> Sequence[Effect]:
        if self._is_over:
            return effects
        auditor = self._auditor
        if now < auditor.now:
            auditor.clock_went_back = True
        auditor.now, auditor.message = now, message
        auditor.timer, auditor.reference = timer, read
        auditor.effects, auditor.outbox = effects, []
        try:
            auditor.begin()
            for effect in effects:
                if type(effect) is Send:
                    auditor.outbox.append((effect.to, effect.message))
                    auditor.sent(effect.to, effect.message)
                elif type(effect) is SetTimer:
                    auditor.timers[effect.timer] = effect.after_us
                elif type(effect) is Observe:
                    auditor.observed(effect.event)
                elif type(effect) is Persist:
                    auditor.stored(effect.record)
                    auditor.restore(effect.record)
                elif type(effect) is Commit:
                    auditor.height = effect.height
                    auditor.committed(effect)
                elif type(effect) is Broadcast:
                    auditor.outbox.append((None, effect.message))
                    auditor.sent(None, effect.message)
                elif type(effect) is CancelTimer:
                    auditor.timers.pop(effect.timer, None)
            auditor.finish(self._core.status)
        except BrokenRule as broken:
            self._is_over = True
            cause = type(message).__name__ if message is not None else f"timer {timer}" if timer else "request"
            # First, because a crash may lose the rest.
            effects = (Observe(RuleBroken(auditor.me, str(broken), "start" if auditor.is_start else cause)), *effects)
        if not self._has_begun and auditor.has_rules:
            self._has_begun = True
            return (Observe(AuditBegan(auditor.me)), *effects)
        return effects
