# To change this scenario: ipchain scenarios copy platforms
ipchain: 1
title: What is the longest wait after a leader crash, simulated with the timers of Besu, Fabric, CometBFT or MultiChain?
description: >
  None of the named products was run, so this is no ranking of them. Each variant is one of ipchain's own
  protocols, set to the timers that the product documents. Seven offices share a ledger, USPTO files a mark
  every second, and the leader is down for 50 seconds. Empty blocks, Fabric's endorsement before ordering
  and each product's processor time are not simulated. Everything here is simulated and has no legal effect.
tags: [comparison, consensus]
duration: 80 s
offices: [CN, DE, EM, GB, JP, KR, US]
measure: {warm_up: 5 s}

# docs/concepts/consensus.md has the source of each timer.
variants:
  consensus:
    besu-qbft:
      protocol: tendermint
      first_leader: CN
      block_interval: 5 s            # the example in Besu's manual
      propose_timeout: 10 s
      vote_timeout: 1 ms             # QBFT does not wait for late votes
      timeout_step: 5 s              # both timers grow by it, so the second round takes 20 s, as under Besu
    cometbft:
      protocol: tendermint           # its defaults are CometBFT's
      first_leader: CN
    fabric-raft:
      protocol: raft
      first_leader: CN
      block_interval: 2 s
      heartbeat_interval: 500 ms
      election_timeout: [5 s, 10 s]
    fabric-bft:
      protocol: pbft
      first_leader: CN
      block_interval: 200 ms
      view_change_timeout: 25 s      # a request is forwarded after 5 s, and complained about 20 s later
    multichain:
      protocol: authority
      first_leader: CN
      block_interval: 15 s
      spacing: 30 %
      turn_timeout: 30 s             # assumed

compare:
  axes:
    consensus: [besu-qbft, cometbft, fabric-raft, fabric-bft, multichain]
  labels:
    consensus:
      besu-qbft: timers of Besu QBFT
      cometbft: timers of CometBFT
      fabric-raft: timers of Fabric Raft
      fabric-bft: timers of Fabric BFT
      multichain: timers of MultiChain
  seeds: 1-20
  baseline: {consensus: besu-qbft}
  metrics:
    - commit_latency.median
    - commit_latency.max

load:
  - id: filings
    register: {kind: trade-mark}
    rate: 1 / s
    arrivals: evenly-spaced
    at_offices: [US]
    until: 60 s

faults:
  - id: leader-stops
    at: 10 s
    for: 50 s
    label: The leader crashes
    crash: leader

expect:
  - id: one-ledger
    always: agreement
    workstream: technical-standards

  - id: every-filing-is-entered-within-a-minute
    limit: {metric: commit_latency, stat: max, below: 1 min}
    workstream: use-cases

  - id: besu-loses-one-round
    limit: {metric: commit_latency, stat: max, below: 16 s}
    where: {consensus: besu-qbft}
    workstream: technical-standards
    why: A block period of 5 s and a round of 10 s pass before the next office proposes

  - id: the-same-model-is-quicker-with-other-timers
    limit: {metric: commit_latency, stat: max, below: 6 s}
    where: {consensus: cometbft}
    workstream: technical-standards

  - id: fabric-bft-waits-for-its-complaint
    limit: {metric: commit_latency, stat: max, at_least: 25 s}
    where: {consensus: fabric-bft}
    workstream: technical-standards
    why: Nobody complains about the leader before a request has waited 25 s

ask:
  - metric: {name: commit_latency, stat: max}
