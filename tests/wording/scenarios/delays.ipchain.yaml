ipchain: 1
title: Does the delay of the links matter?
duration: 8 s
offices: [EM, JP]
consensus: {protocol: hub, first_leader: EM}
variants:
  network: {near: {delay: 5 ms}, far: {delay: 400 ms}}
compare:
  axes: {network: [near, far]}
  seeds: 1-2
  metrics: [commit_latency.max]
measure: {bootstrap: 100, warm_up: 1 s}
load:
  - {register: {kind: trade-mark}, rate: 66 / min, arrivals: evenly-spaced, until: 4 s}
expect:
  - {id: fast, limit: {metric: commit_latency, stat: max, below: 800 ms}}
