"""Runs a Byzantine behaviour that a user supplies as a plugin of the kind `liar`, and validates its messages."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from ipchain.consensus.core import Message, Send
from ipchain.consensus.plugin_core import wire_types
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.plugins.mistakes import call_plugin, make_plugin_error
from ipchain.foundation.plugins.plugin import Plugin
from ipchain.foundation.random_streams import RandomStream
from ipchain.office.adversary.attack_context import AttackContext, OutgoingMessage
from ipchain.office.adversary.blank_signatures import BlankSignatures
from ipchain.office.adversary.forger import Forger
from ipchain.office.adversary.message_parts import is_decodable


@dataclass(frozen=True, slots=True)
class LiarContext:
    """What a Byzantine behaviour, a plugin of the kind `liar`, receives when it is constructed.

    Attributes:
        me: The code of its own office.
        others: The codes of all other offices.
        liars: The codes of all Byzantine offices of the run.
        dice: Its random stream.
        signed: A function that takes an altered message, and returns it with this office's own signatures renewed.
    """

    me: OfficeId
    others: tuple[OfficeId, ...]
    liars: frozenset[OfficeId]
    dice: RandomStream
    signed: Callable[[Any], Any]


class PluginBehaviourAdapter:
    """Adapts one office's instance of a `liar` plugin to a `ByzantineBehaviour`.

    `protocol` is None for a built-in protocol.
    """

    def __init__(
        self,
        plugin: Plugin,
        protocol: Plugin | None,
        context: AttackContext,
        blanks: BlankSignatures | None,
        rng: RandomStream,
    ) -> None:
        self._name = plugin.name
        self._context = context
        self._wire_types: Mapping[type, Any] = wire_types(protocol) if protocol else {}
        self._protocol_modules = {message_type.__module__ for message_type in context.message_table.kinds}
        sign = context.sign if blanks is None else Forger(context, blanks, rng).sign
        liar_context = LiarContext(context.me, context.other_offices, context.byzantine_offices, rng, sign)
        self._plugin_instance = call_plugin(plugin.name, plugin.code(beside=protocol), liar_context)

    def on_send(
        self, _context: AttackContext, now: Micros, outbox: Sequence[OutgoingMessage]
    ) -> Sequence[OutgoingMessage]:
        """Replace each copy of a protocol message with what the plugin's `send` yields (`OnSend`)."""
        new_outbox: list[OutgoingMessage] = []
        for outgoing in outbox:
            body = self._unwrap(outgoing.message)
            if not self._is_protocol_message(body):
                new_outbox.append(outgoing)
                continue

            for send in self._collect_sends(self._plugin_instance.send, now, outgoing.to, body):
                if send == Send(outgoing.to, body):
                    new_outbox.append(outgoing)
                else:
                    new_outbox.append(self._wrap_forgery(send, self._plugin_instance.send, outgoing.delay_us))
        return new_outbox

    def on_reply(self, _context: AttackContext, sender: OfficeId, message: Message) -> Sequence[OutgoingMessage]:
        """Send what the plugin's `receive` yields, if it has that method (`OnReply`)."""
        body = self._unwrap(message)
        if not self._is_protocol_message(body) or not hasattr(self._plugin_instance, "receive"):
            return ()
        sends = self._collect_sends(self._plugin_instance.receive, self._context.now, sender, body)
        return [self._wrap_forgery(send, self._plugin_instance.receive, 0) for send in sends]

    def _unwrap(self, message: Message) -> Any:
        body = getattr(message, "body", None)
        return body if type(body) in self._wire_types else message

    def _is_protocol_message(self, message: object) -> bool:
        """Return False for what offices exchange outside the consensus protocol, such as new entries."""
        return type(message) in self._wire_types or type(message).__module__ in self._protocol_modules

    def _collect_sends(self, method: Callable[..., Any], *arguments: object) -> list[Send]:
        """Call a method of the plugin, and check that it yields only `Send`s to other offices."""
        result = call_plugin(self._name, method, *arguments) or ()
        # A result that is not iterable becomes [None], which fails the check below.
        sends: list[Any] = call_plugin(self._name, list, result) if isinstance(result, Iterable) else [None]
        if not all(type(send) is Send and send.to in self._context.other_offices for send in sends):
            raise make_plugin_error(
                self._name, "a Byzantine behaviour yields Send(to, message), to another office", method
            )
        return sends

    def _wrap_forgery(self, send: Send, method: object, after_us: Micros) -> OutgoingMessage:
        message_type = type(send.message)
        if not self._is_protocol_message(send.message) or not is_decodable(send.message):
            raise make_plugin_error(
                self._name, f"this {message_type.__name__} does not fit the types of the protocol", method
            )
        message = self._wire_types[message_type](send.message) if message_type in self._wire_types else send.message
        return OutgoingMessage(send.to, message, after_us, is_forged=True)
