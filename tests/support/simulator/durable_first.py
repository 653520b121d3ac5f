"""Watches a host for a message that leaves before the records above it are durable. The same for every host."""

from ipchain.consensus.core import Broadcast, Persist, Send


class DurableFirst:
    """Show it what an office wants done, and then every message that leaves."""

    def __init__(self):
        self._promised = {}
        self.seen = []
        """Kinds of the messages that were checked."""

    def wants(self, office, effects):
        above = []
        for effect in effects:
            if type(effect) is Persist:
                above.append(effect.record)
            elif type(effect) in {Send, Broadcast}:
                self._promised[office, id(effect.message)] = (effect.message, tuple(above))

    def leaves(self, office, message, durable):
        kept = self._promised.get((office, id(message)))
        if kept is not None and kept[0] is message:
            there = {id(record) for record in durable}
            assert all(id(record) in there for record in kept[1]), type(message)
            self.seen.append(type(message).__name__)
