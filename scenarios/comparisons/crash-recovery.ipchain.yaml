# To change this scenario: ipchain scenarios copy crash-recovery
ipchain: 1
title: What does a leader crash cost under Raft, PBFT and HotStuff?
description: >
  Invented offices file ten marks a second between them, and the leader is down for ten seconds.
  Each protocol keeps its default timeouts, which set much of its downtime.
  Everything here is simulated and has no legal effect.
tags: [comparison, consensus]
duration: 30 s
offices: 4
consensus: {block_interval: 250 ms}
measure: {warm_up: 4 s}

sweep:
  consensus.protocol: [raft, pbft, hotstuff]
  offices: [4, 7, 10, 13]

compare:
  labels:
    offices: {4: 4 offices, 7: 7 offices, 10: 10 offices, 13: 13 offices}
  seeds: 1-20
  metrics: [downtime, commit_latency.median, commit_latency.p95, messages_per_entry]

load: {rate: 10 / s, share: equal, until: 27 s}

faults:
  - {id: outage, at: 10 s, for: 10 s, label: The leader is down, crash: leader}

expect:
  - id: one-ledger
    always: agreement
    workstream: technical-standards

  - id: the-others-take-over
    limit: {metric: downtime, stat: max, below: 10 s}
    runs: at least 95 %              # Raft's randomised elections can fail repeatedly
    workstream: technical-standards
    why: The ledger must not wait for the crashed leader to return

  - id: pbft-waits-for-its-timeout
    limit: {metric: downtime, stat: max, above: 3 s}
    where: {consensus: pbft}
    workstream: technical-standards
    why: No replica asks for a view change before its timeout of 4 s

  - id: most-filings-stay-quick
    limit: {metric: commit_latency, stat: median, below: 3 s}
    runs: at least 95 %
    workstream: use-cases

  - id: pbft-sends-many-messages
    limit: {metric: messages_per_entry, above: 100}
    where: {consensus: pbft, offices: 13}
    workstream: technical-standards

ask: {metric: downtime}
