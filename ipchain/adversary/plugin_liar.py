"""Runs a user's liar as a behaviour, and holds it to the types of the protocol's messages."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ipchain.adversary.attack_context import AttackContext, OutgoingMessage
from ipchain.adversary.blank_signatures import BlankSignatures
from ipchain.adversary.forger import Forger
from ipchain.adversary.message_parts import keeps_to_types
from ipchain.consensus.core import Message, Send
from ipchain.consensus.plugin_core import wire_types
from ipchain.names import Micros, OfficeId
from ipchain.plugins.mistakes import call_plugin, make_plugin_error
from ipchain.plugins.plugin import Plugin
from ipchain.random_streams import RandomStream


@dataclass(frozen=True, slots=True)
class LiarContext:
    """What a liar knows: its office, the others, all liars of the run, and its random stream.

    `signed` returns a changed message with the office's own signatures made anew.
    """

    me: OfficeId
    others: tuple[OfficeId, ...]
    liars: frozenset[OfficeId]
    dice: RandomStream
    signed: Callable[[Any], Any]


class PluginLiar:
    """One office's instance of a user's liar. `protocol` is None under a built-in one."""

    def __init__(
        self,
        plugin: Plugin,
        protocol: Plugin | None,
        context: AttackContext,
        blanks: BlankSignatures | None,
        chance: RandomStream,
    ) -> None:
        self._name, self._context = plugin.name, context
        self._wire: Mapping[type, Any] = wire_types(protocol) if protocol else {}
        self._modules = {kind.__module__ for kind in context.message_table.kinds}
        signed = context.signed if blanks is None else Forger(context, blanks, chance).signed
        known = LiarContext(context.me, context.others, context.liars, chance, signed)
        self._liar = call_plugin(plugin.name, plugin.code(beside=protocol), known)

    def says(
        self, _context: AttackContext, now: Micros, outbox: Sequence[OutgoingMessage]
    ) -> Sequence[OutgoingMessage]:
        """An `OnSend`: what `send` yields in place of each copy."""
        told: list[OutgoingMessage] = []
        for one in outbox:
            body = self._body_of(one.message)
            if not self._is_of_protocol(body):
                told.append(one)
                continue
            told += (
                one if send == Send(one.to, body) else self._lie(send, self._liar.send, one.after_us)
                for send in self._sends(self._liar.send, now, one.to, body)
            )
        return told

    def answers(self, _context: AttackContext, sender: OfficeId, message: Message) -> Sequence[OutgoingMessage]:
        """A `Reply`: what `receive` yields, if the liar has it."""
        body = self._body_of(message)
        if not self._is_of_protocol(body) or not hasattr(self._liar, "receive"):
            return ()
        sends = self._sends(self._liar.receive, self._context.now, sender, body)
        return [self._lie(send, self._liar.receive, 0) for send in sends]

    def _body_of(self, message: Message) -> Any:
        body = getattr(message, "body", None)
        return body if type(body) in self._wire else message

    def _is_of_protocol(self, message: object) -> bool:
        """False for what offices tell each other beside the protocol, such as new entries."""
        return type(message) in self._wire or type(message).__module__ in self._modules

    def _sends(self, method: Callable[..., Any], *arguments: object) -> list[Send]:
        given = call_plugin(self._name, method, *arguments) or ()
        sends: list[Any] = call_plugin(self._name, list, given) if isinstance(given, Iterable) else [None]
        if not all(type(one) is Send and one.to in self._context.others for one in sends):
            raise make_plugin_error(self._name, "a liar yields Send(to, message), to another office", method)
        return sends

    def _lie(self, send: Send, method: object, after_us: Micros) -> OutgoingMessage:
        kind = type(send.message)
        if not self._is_of_protocol(send.message) or not keeps_to_types(send.message):
            raise make_plugin_error(self._name, f"this {kind.__name__} does not fit the types of the protocol", method)
        message = self._wire[kind](send.message) if kind in self._wire else send.message
        return OutgoingMessage(send.to, message, after_us, is_false=True)
