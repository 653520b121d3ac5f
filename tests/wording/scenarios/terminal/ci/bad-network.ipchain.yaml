ipchain: 1
title: CI - a bad network
offices: [EM, GB, JP, US]
consensus: pbft
seed: 42
duration: 2 min
load: {rate: 1/s, until: 40 s}
faults:
  - {at: 5 s, for: 30 s, loss: 20%}
  - {at: 10 s, for: 20 s, latency: {delay: 500 ms}}
  - {at: 10 s, for: 20 s, clock_skew: {office: JP, by: 5 s}}
expect:
  - agreement
  - liveness
  - limit: {metric: commit_latency, stat: p95, below: 30 s}
