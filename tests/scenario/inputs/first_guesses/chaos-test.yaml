name: leader failover
validators: 4
consensus: {type: PBFT}
duration: 1 minute
network: {latency: 50ms, packet_loss: 1%}
workload:
  - register: {type: patent}
    tps: 2/s
failures:
  - crash: {node: leader, at: 10s, duration: 15s}
  - {type: partition, nodes: [QN], start: 30s, end: 40s}
checks:
  - invariant: no-fork
  - {metric: finality, stat: p95, less_than: 20s}
