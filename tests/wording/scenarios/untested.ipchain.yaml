ipchain: 1
title: Is a check tested if nothing happens?
duration: 10 s
offices: [EM, GB, JP]
consensus: raft
parties: [Ann]
steps:
  - {at: 4 s, register: {right: nova, kind: trade-mark, words: NOVA, at_office: JP, owner: Ann}}
faults:
  - {id: idle, at: 8 s, crash: {office: GB, when: before-apply}}
expect:
  - {id: tail, limit: {metric: commit_latency, stat: p99, below: 1 ms}}
  - {id: recovery, limit: {metric: recovery_time, stat: max, below: 5 s}}
  - {id: effect, limit: {metric: effective_share, above: 50 %}}
  - {id: wish, limit: {metric: commit_latency, stat: max, below: 1 ms}, severity: should}
