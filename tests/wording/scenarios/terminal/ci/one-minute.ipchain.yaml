ipchain: 1
title: Raft recovers from a leader crash
offices: [EM, GB, JP, US, KR]
consensus: {protocol: raft, first_leader: KR}
duration: 60 s
load: {rate: 1/s, at_offices: [EM, GB], until: 55 s}
faults:
  - {at: 40 s, for: 19.9 s, crash: leader}
expect:
  - agreement
  - liveness
  - limit: {metric: commit_latency, stat: p99, below: 1 s}
