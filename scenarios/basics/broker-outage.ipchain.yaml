# To change this scenario: ipchain scenarios copy broker-outage
ipchain: 1
title: Does every committed entry survive an outage of the message broker?
description: >
  Four offices share a ledger, and all their messages pass through one broker. The broker
  is down for a minute. No office can reach another, so nothing may be committed:
  requests wait where they were submitted. When the broker is back, the offices must
  reconnect by themselves and commit the pending requests. Everything here is simulated
  and has no legal effect. An assignment in Japan takes effect only on recordal at JPO.
tags: [basics, broker, outage]
seed: 1
duration: 5 min

# ---- who takes part ---------------------------------------------------------
offices: [AU, EM, JP, RU]          # IP Australia, EUIPO, Japan, Rospatent

parties:
  aurora: {name: Aurora Foods (invented),    home: EM}
  kaze:   {name: Kaze Instruments (invented), home: JP}

# ---- how the offices agree --------------------------------------------------
consensus:
  protocol: raft
  block_interval: 1 s
network:
  profile: geographic

# ---- what happens -----------------------------------------------------------
steps:
  - id: file-mark
    at: 20 s
    label: Kaze files the word mark KAZE in Japan
    register:
      right: kaze-mark
      kind: trade-mark
      at_office: JP
      owner: kaze
      words: KAZE
      nice_classes: [9]

  - id: sale
    at: 1 min 20 s                 # twenty seconds into the outage
    label: Kaze assigns the mark to Aurora during the outage
    assign:
      right: kaze-mark
      at_office: JP
      from: kaze
      to: aurora

load:
  - id: everyday-filings
    register: {kind: trade-mark}
    rate: 6 / min                  # per office
    at_offices: all

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: outage
    at: 1 min
    for: 60 s
    label: The broker that carries every message is down
    broker: down                   # with '--transport mqtt' the real broker is killed

# ---- what must hold ---------------------------------------------------------
expect:
  - id: nothing-lost
    always: durability
    workstream: regulation
    why: What was committed before the outage stays committed

  - id: same-ledger
    always: agreement
    workstream: technical-standards

  - id: the-sale-waits
    limit: {metric: commit_latency, stat: max, at_least: 30 s}
    workstream: use-cases
    why: If nothing had to wait, this run did not test its claim

  - id: sale-goes-through
    outcome: {step: sale, is: committed}
    within: 90 s
    workstream: use-cases
    why: A request submitted during the outage is delayed, not lost

  - id: registers-agree-again
    eventually: {converged: all}
    after: outage ends
    within: 60 s
    workstream: technical-standards

  - id: the-end-of-the-story
    at_end: {right: kaze-mark, owner: aurora, at_offices: all}
    workstream: use-cases

# ---- what is asked ----------------------------------------------------------
ask:
  always: durability
