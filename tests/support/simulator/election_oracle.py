"""An independent model of Raft's elections, as a test oracle.

It has only the timers, requests and votes of section 5.2 of the Raft paper.
"""

from heapq import heappop, heappush
from random import Random


def election(dice, lengths, timeout, delay):
    """How long these servers of five need until one has three votes; `lengths` are those of their logs."""
    term, voted, timer, votes, events = {}, {}, {}, {}, []

    def wait(server, now):
        timer[server] = now + dice.uniform(*timeout)
        heappush(events, (timer[server], "timeout", server, None, None))

    for server in lengths:
        term[server], voted[server] = 0, None
        wait(server, 0)
    while True:
        now, what, server, sender, asked = heappop(events)
        if what == "timeout" and timer[server] == now:
            term[server] += 1
            voted[server], votes[server] = server, {server}
            wait(server, now)
            for other in lengths:
                if other != server:
                    heappush(events, (now + dice.uniform(*delay), "request", other, server, term[server]))
        elif what == "request":
            if asked > term[server]:
                term[server], voted[server] = asked, None
            if asked == term[server] and voted[server] in {None, sender} and lengths[sender] >= lengths[server]:
                voted[server] = sender
                wait(server, now)
                heappush(events, (now + dice.uniform(*delay), "vote", sender, server, asked))
        elif what == "vote" and asked == term[server] and voted[server] == server:
            votes[server].add(sender)
            if len(votes[server]) == 3:
                return now


def average(count, down, different):
    """Mean time in milliseconds over long lines, of so many elections with so many servers down."""
    dice, total = Random(7), 0
    for _ in range(count):
        lengths = dice.sample(range(5), 5) if different else [0] * 5
        total += election(dice, dict(enumerate(lengths[down:])), (300, 600), (30, 40))
    return total / count
