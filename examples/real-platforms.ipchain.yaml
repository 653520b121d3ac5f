# Our side of "Beside etcd and Indy" in docs/evidence/validation.md:
#   ipchain run examples/real-platforms.ipchain.yaml -v
ipchain: 1
title: How long do requests wait with the timers of Indy and of etcd?
description: >
  PBFT has Indy's timers, and Raft has those that Fabric gives etcd's Raft. One request a second goes to an office that
  does not lead. The leader is killed or frozen after 20 seconds. Everything here is simulated and has no legal effect.
tags: [comparison, consensus]
duration: 170 s
network: {profile: lan}
measure: {warm_up: 10 s}

variants:
  trial:
    indy:
      offices: 4
      consensus: {protocol: pbft, first_leader: QM, block_interval: 3 s, view_change_timeout: 60 s}
    etcd:
      offices: 3
      consensus: {protocol: raft, first_leader: QM, block_interval: 1 ms, heartbeat_interval: 500 ms, election_timeout: [5 s, 10 s]}
  faults:
    none: []
    killed: [{id: leader-fails, at: 20 s, crash: leader}]
    frozen: [{id: leader-fails, at: 20 s, pause: leader}]

compare:
  axes: {trial: [indy, etcd], faults: [none, killed, frozen]}
  exclude: [{trial: etcd, faults: none}]
  labels:
    trial: {indy: timers of Indy, etcd: timers of Fabric's Raft}
  seeds: 1-10
  metrics: [commit_latency.median, commit_latency.max]

load:
  - {id: requests, register: {kind: trade-mark}, rate: 1 / s, arrivals: evenly-spaced, at_offices: [QN], until: 100 s}

expect:
  - always: agreement
