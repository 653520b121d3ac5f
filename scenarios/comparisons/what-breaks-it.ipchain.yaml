# To change this scenario: ipchain scenarios copy what-breaks-it
ipchain: 1
title: What does it take to break each protocol?
description: >
  Some of seven invented offices are Byzantine: they are silent, or show a different ledger to each side of a
  partition (split-brain, which includes that partition). Silence stalls a ledger that is left without a quorum.
  Under PBFT, HotStuff and Tendermint, a fork needs as many Byzantine offices as two quorums share: here three.
  That is f + 1 only for some numbers of offices. Everything here is simulated and has no legal effect.
tags: [comparison, consensus]
offices: 7
consensus: {first_leader: QM}
duration: 40 s
load: {rate: 0.5/s, until: 6 s}

variants:
  faults:
    silent-1:
      - id: silence
        at: 0 s
        label: One Byzantine office sends nothing
        byzantine: {offices: 1, behaviour: silent}
    silent-2:
      - id: silence
        at: 0 s
        label: Two Byzantine offices send nothing
        byzantine: {offices: 2, behaviour: silent}
    silent-3:
      - id: silence
        at: 0 s
        label: Three Byzantine offices send nothing
        byzantine: {offices: 3, behaviour: silent}
    silent-4:
      - id: silence
        at: 0 s
        label: Four Byzantine offices send nothing
        byzantine: {offices: 4, behaviour: silent}
    split-brain-1:
      - id: split
        at: 0 s
        for: 15 s
        label: One Byzantine office shows a different ledger to each side of a partition, which split-brain includes
        byzantine: {offices: 1, behaviour: split-brain}
    split-brain-2:
      - id: split
        at: 0 s
        for: 15 s
        label: Two Byzantine offices run split-brain, fewer than two BFT quorums share
        byzantine: {offices: 2, behaviour: split-brain}
    split-brain-3:
      - id: split
        at: 0 s
        for: 15 s
        label: Three Byzantine offices run split-brain, as many as two BFT quorums share; that is f + 1 only for some numbers of offices
        byzantine: {offices: 3, behaviour: split-brain}
sweep:
  consensus.protocol: [raft, authority, pbft, hotstuff, tendermint]

compare:
  axes:
    faults: [silent-1, silent-2, silent-3, silent-4, split-brain-1, split-brain-2, split-brain-3]
  labels:
    consensus: {authority: authority}
    faults:
      silent-1: 1 silent Byzantine
      silent-2: 2 silent Byzantine
      silent-3: 3 silent Byzantine
      silent-4: 4 silent Byzantine
      split-brain-1: 1 split-brain Byzantine
      split-brain-2: 2 split-brain Byzantine
      split-brain-3: 3 split-brain Byzantine
  seeds: 1-2
  metrics: [committed_entries]

expect:
  - id: all-commit-with-two-silent
    limit: {metric: committed_entries, above: 0}
    where: {faults: [silent-1, silent-2]}
    workstream: technical-standards

  - id: bft-stalls-with-three-silent
    limit: {metric: committed_entries, exactly: 0}
    where: {faults: silent-3, consensus: [pbft, hotstuff, tendermint]}
    workstream: technical-standards
    why: A BFT quorum is five of seven; Raft and authority need only four

  - id: bft-holds-with-two
    always: agreement
    where: {faults: [split-brain-1, split-brain-2], consensus: [pbft, hotstuff, tendermint]}
    workstream: technical-standards
    why: Two quorums of five share three offices, so one of these is honest

  - id: one-forks-a-majority
    violates: agreement
    where: {faults: [split-brain-1, split-brain-2], consensus: [raft, authority]}
    why: Two quorums of four share a single office

  - id: three-fork-all
    violates: agreement
    where: {faults: split-brain-3}
    why: All the offices that two quorums share are Byzantine
