"""An independent oracle for decision latency under random delays, from order statistics.

Computing and writing take no time. A quorum is n - f, the first office leads, and `down` others are silent. Each
function returns one sample of the decision times of all running offices.

As a script it prints the expected times: `python -m tests.support.simulator.latency_oracle 100000`.
"""

import sys
from random import Random


def least(values, count):
    """The moment when so many of these have come."""
    return sorted(values)[count - 1]


def raft(delay, members, down):
    """The leader has it when a majority has answered, itself included."""
    answers = [0, *(delay() + delay() for _ in range(members - down - 1))]
    return [least(answers, members // 2 + 1)]


def pbft(delay, members, down):
    """Pre-prepare and 2f prepares make an office vote to commit; with 2f + 1 such votes it has the decision."""
    up, quorum = range(members - down), members - (members - 1) // 3
    proposed = [delay() if office else 0 for office in up]
    prepared = []
    for office in up:
        heard = [proposed[other] + (delay() if other != office else 0) for other in up if other]
        prepared.append(max(proposed[office], least(heard, quorum - 1)))
    votes = [[prepared[other] + (delay() if other != office else 0) for other in up] for office in up]
    # Section 4.2: committed-local asks for the votes of a quorum, and that the office itself has prepared.
    return [max(prepared[office], least(votes[office], quorum)) for office in up]


def hotstuff(delay, members, down):
    """Three voting rounds and a final message; each proposal needs its parent."""
    up, quorum, now = range(1, members - down), members - (members - 1) // 3, 0
    has = dict.fromkeys(up, 0)
    for _ in range(3):
        for office in up:
            has[office] = max(has[office], now + delay())
        now = least([now, *(has[office] + delay() for office in up)], quorum)
    return [now, *(max(has[office], now + delay()) for office in up)]


PROTOCOLS = {"raft": raft, "pbft": pbft, "hotstuff": hotstuff}


def delays(dice, shape, mean, spread):
    """A line's delay: normal, evenly spread on both sides, or never below the mean and exponential above it."""
    return {
        "normal": lambda: dice.gauss(mean, spread),
        "uniform": lambda: dice.uniform(mean - spread, mean + spread),
        "exponential": lambda: mean + dice.expovariate(1 / spread),
    }[shape]


def expected(model, line, members, down, runs):
    """Mean time until the first office, a quorum, and a client has the decision (request, f + 1 answers)."""
    delay = delays(Random(11), *line)
    faulty, totals = (members - 1) // 3, [0, 0, 0]
    for _ in range(runs):
        after = PROTOCOLS[model](delay, members, down)
        totals[0] += min(after)
        if model != "raft":
            totals[1] += least(after, members - faulty)
            totals[2] += delay() + least([moment + delay() for moment in after], faulty + 1)
    return tuple(round(total / runs, 1) for total in totals)


if __name__ == "__main__":
    for line in (("normal", 250, 50), ("normal", 1000, 300), ("uniform", 35, 5), ("exponential", 5, 45)):
        for members, down in ((4, 0), (4, 1), (7, 0), (16, 0), (16, 5)):
            for model in PROTOCOLS:
                runs = int(sys.argv[1]) // members
                stopped = min(down, (members - 1) // 2) if model == "raft" else down
                print(line, members, down, model, expected(model, line, members, stopped, runs), flush=True)
