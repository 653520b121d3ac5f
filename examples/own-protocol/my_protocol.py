"""Primary and backups: one office orders the entries, and the others copy its blocks."""

from ipchain.extend import Batch, Broadcast, Commit, CoreStatus, Send, SetTimer, Value


class Block(Value):
    """The primary's batch for a height."""

    height: int
    batch: Batch


class Have(Value):
    """A backup's ledger is this high."""

    height: int


class Naive:
    """The primary sends each block and commits it; backups ask for what they miss."""

    messages = (Block, Have)
    quorum = "one"

    def __init__(self, context, settings):
        self.context, self.settings = context, settings
        self.primary = settings.first_leader or min(context.roster.newest.offices)
        self.leads = context.me == self.primary

    @property
    def status(self):
        return CoreStatus("primary" if self.leads else "backup", 0, self.primary, self.context.history.height)

    def start(self, now):
        yield SetTimer("tick", self.settings.block_interval_us)

    def request(self, now):
        return ()  # the next tick takes new entries

    def timeout(self, now, timer):
        yield SetTimer("tick", self.settings.block_interval_us)
        height = self.context.history.height
        if not self.leads:
            yield Send(self.primary, Have(height))
        elif batch := self.context.pending.next_batch(now, self.settings.block_size):
            yield from self.decide(Block(height + 1, batch))

    def decide(self, block):
        yield Broadcast(block)
        yield Commit(block.height, block.batch, None)

    def receive(self, now, sender, message):
        history = self.context.history
        match message:
            case Block(height, batch) if sender == self.primary and height == history.height + 1:
                yield Commit(height, batch, None)
            case Have(height):
                for missed in range(height + 1, min(history.height, height + 50) + 1):
                    yield Send(sender, Block(missed, history.decision(missed)[0]))


class PrimaryBackup(Naive):
    """The primary has each block on its disk before anybody hears of it."""

    def decide(self, block):
        yield Commit(block.height, block.batch, None)
        yield Broadcast(block)
