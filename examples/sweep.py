"""Plot the commit latency against network size, delay and protocol. Writes sweep.png."""

import ipchain

filings = {"rate": "5 / s", "share": "equal", "from": "3 s", "until": "5 s"}
base = {"offices": 4, "duration": "8 s", "consensus": {"protocol": "raft", "block_interval": "0 s"}, "load": [filings]}
values = {
    "offices": [4, 7, 10],
    "network.delay": ["10 ms", "80 ms"],
    "consensus.protocol": ["raft", "pbft", "hotstuff"],
}

if __name__ == "__main__":
    comparison = ipchain.compare(ipchain.load(base).sweep(values, seeds=range(1, 31)))
    comparison.plot("commit_latency.median", x="offices", line="consensus.protocol").savefig("sweep.png")
