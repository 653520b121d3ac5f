# To change this scenario: ipchain scenarios copy latency-under-load
ipchain: 1
title: How does commit latency grow with the offered load under Raft, PBFT and HotStuff?
description: >
  Four invented offices are offered more and more filings. Blocks hold only ten entries, so that the
  protocols reach their limit at a load that is quick to simulate. Near that limit, a queue builds up.
  Everything here is simulated and has no legal effect.
tags: [comparison, consensus]
duration: 22 s
offices: 4
consensus: {block_interval: 250 ms, block_size: 10}
measure: {warm_up: 4 s}

sweep:
  consensus.protocol: [raft, pbft, hotstuff]
  load.rate: [10/s, 20/s, 30/s, 40/s]

compare:
  labels:
    load:
      10-s: 10 filings a second
      20-s: 20 filings a second
      30-s: 30 filings a second
      40-s: 40 filings a second
  seeds: 1-20
  metrics: [commit_latency.median, commit_latency.p95, messages_per_entry]

load: {id: offered, rate: 10 / s, share: equal, until: 14 s}

expect:
  - id: one-ledger
    always: agreement
    workstream: technical-standards

  - id: light-load-commits-quickly
    limit: {metric: commit_latency, stat: median, below: 2 s}
    where: {load: [10-s, 20-s]}
    workstream: use-cases

  - id: hotstuff-needs-more-rounds
    limit: {metric: commit_latency, stat: median, above: 500 ms}
    where: {consensus: hotstuff}
    workstream: technical-standards
    why: A block is committed only after further blocks have followed it

  - id: sparse-blocks-cost-messages
    limit: {metric: messages_per_entry, above: 9}
    where: {consensus: [raft, pbft], load: 10-s}
    workstream: technical-standards

  - id: full-blocks-save-messages
    limit: {metric: messages_per_entry, below: 9}
    where: {load: 40-s}
    workstream: technical-standards
    why: The entries of a block share its messages

ask: {metric: {name: commit_latency, stat: median}}
