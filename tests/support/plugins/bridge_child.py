"""A small protocol behind the bridge: the first member orders, and decides what a majority has stored.

Its argument is Python code that runs in place of JP's answer to its first `receive`.
"""

import base64
import json
import os
import sys


def packed(value):
    return base64.b64encode(json.dumps(value).encode()).decode()


class Node:
    def __init__(self, start):
        self.me, self.members, self.log = start["me"], start["members"], start["records"]
        self.leader, self.decided, self.reads = self.members[0], 0, []
        self.held = dict.fromkeys(self.members[1:], 0)

    def handle(self, line):
        leads = self.me == self.leader
        if line["do"] == "propose":
            yield from self.store([line["data"]])
        elif line["do"] == "read" and leads:
            self.reads.append(line["name"])
        elif line["do"] == "receive" and leads:
            self.held[line["sender"]] = json.loads(base64.b64decode(line["data"]))
            yield from self.decide(sorted([len(self.log), *self.held.values()])[(len(self.members) - 1) // 2])
            while self.reads and self.decided == len(self.log):
                yield {"do": "confirm", "name": self.reads.pop()}
        elif line["do"] == "receive":
            log, decided = json.loads(base64.b64decode(line["data"]))
            yield from self.store(log[len(self.log) :])
            yield from self.decide(decided)
            yield {"do": "send", "to": self.leader, "data": packed(len(self.log)), "says": f"Holds {len(self.log)}"}
        elif leads:
            yield {"do": "timer", "name": "tick", "after": 200_000 + line["seed"] % 1000}
            for peer in self.held:
                yield {"do": "send", "to": peer, "data": packed([self.log, self.decided]), "says": "Log"}

    def store(self, batches):
        self.log += batches
        return ({"do": "store", "data": batch} for batch in batches)

    def decide(self, height):
        while self.decided < height:
            self.decided += 1
            yield {"do": "decide", "height": self.decided, "data": self.log[self.decided - 1]}


def answer(**fields):
    print(json.dumps({"n": line["n"], **fields}), flush=True)


if __name__ == "__main__":
    nodes = {}
    with open("groups", "a") as groups:  # noqa: PTH123 - pathlib would double the time of a start
        print(os.getpgrp(), file=groups)
    for line in map(json.loads, sys.stdin):
        if line["do"] == "hello":
            answer()
            continue
        if line["do"] == "start":
            nodes = {number: one for number, one in nodes.items() if number not in line["forget"]}
            nodes[line["node"]] = Node(line)
        node = nodes[line["node"]]
        if sys.argv[1] and (node.me, line["do"]) == ("JP", "receive"):
            print("last words", file=sys.stderr, flush=True)
            exec(sys.argv[1])
        else:
            answer(effects=list(node.handle(line)), leader=node.leader, accepts=node.me == node.leader)
