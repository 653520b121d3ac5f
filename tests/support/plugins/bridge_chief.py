"""A minimal program for the bridge: the first member orders the batches, and repeats its log on a timer.

A test writes the module `library`, which stands for the library that the program links.
"""

import base64
import json
import sys

import library

nodes = {}
for line in map(json.loads, sys.stdin):
    answer = {"n": line["n"]}
    if line["do"] == "start":
        nodes[line["node"]] = {"me": line["me"], "members": line["members"], "log": line["records"], "decided": 0}
    if line["do"] != "hello":
        library.step(line)
        node, effects = nodes[line["node"]], []
        leader, *others = node["members"]
        new = [line["data"]] if line["do"] == "propose" else []
        if line["do"] == "receive":
            new = json.loads(base64.b64decode(line["data"]))[len(node["log"]) :]
        node["log"] += new
        effects += [{"do": "store", "data": batch} for batch in new]
        for height in range(node["decided"], len(node["log"])):
            effects.append({"do": "decide", "height": height + 1, "data": node["log"][height]})
        node["decided"] = len(node["log"])
        if node["me"] == leader and line["do"] in ("start", "timeout"):
            log = base64.b64encode(json.dumps(node["log"]).encode()).decode()
            effects += [{"do": "send", "to": other, "data": log, "durable_state": library.STATE} for other in others]
            effects.append({"do": "timer", "name": "repeat", "after": library.REPEAT_US})
        answer |= {"effects": effects, "leader": leader, "accepts": node["me"] == leader}
    print(json.dumps(answer), flush=True)
