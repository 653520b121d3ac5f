# To change this scenario: ipchain scenarios copy slow-link
ipchain: 1
title: How long do requests take to commit in the United Kingdom, and how long in Brazil, behind a slow link?
description: >
  Four offices share a ledger. For two minutes every message to and from Brazil
  is delayed by half a second, and a few are lost; later all links lose one
  message in twenty. No office is cut off. The copies must stay consistent, the
  three other offices should hardly notice, and only requests submitted in
  Brazil may take longer. Everything here is simulated and has no legal effect.
tags: [basics, slow, loss]
seed: 1
duration: 8 min

# ---- who takes part ---------------------------------------------------------
offices: [EM, GB, CH, BR]          # EUIPO, United Kingdom, Switzerland, Brazil

parties:
  alpina:  {name: Alpina Watches (invented), home: CH}
  carioca: {name: Carioca Coffee (invented), home: BR}

# ---- how the offices agree --------------------------------------------------
consensus:
  protocol: raft
  block_interval: 1 s
  first_leader: EM                 # so that the slow office is not the leader
network:
  profile: geographic

# ---- what happens -----------------------------------------------------------
steps:
  - id: file-at-home
    at: 30 s
    label: Alpina files the word mark ALPINA in Switzerland
    register:
      right: alpina-mark
      kind: trade-mark
      at_office: CH
      owner: alpina
      words: ALPINA
      nice_classes: [14]

  - id: file-over-the-slow-line
    at: 2 min 30 s                 # the link to Brazil is slow (see faults)
    label: Carioca files the word mark CARIOCA in Brazil, behind the slow link
    register:
      right: carioca-mark
      kind: trade-mark
      at_office: BR
      owner: carioca
      words: CARIOCA
      nice_classes: [30]

  - id: sale
    at: 5 min 30 s                 # every link loses messages (see faults)
    label: Alpina assigns its mark to Carioca while all links lose messages
    assign:
      right: alpina-mark
      at_office: CH
      from: alpina
      to: carioca

load:
  - id: everyday-filings
    register: {kind: trade-mark}
    rate: 12 / min                 # per office
    at_offices: all

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: slow-line
    at: 2 min
    for: 2 min
    label: Messages to and from Brazil are delayed by half a second
    latency: {office: BR, delay: +500 ms}

  - id: bad-line
    at: 2 min
    for: 2 min
    label: On the same link, some messages are lost
    loss: {office: BR, probability: 2 %}

  - id: bad-day
    at: 5 min
    for: 1 min
    label: On every link, one message in twenty is lost
    loss: {probability: 5 %}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: same-ledger
    always: agreement
    workstream: technical-standards
    why: Delay and loss may cost time, but never safety

  - id: one-owner
    always: one-owner
    workstream: regulation

  - id: the-others-hardly-notice
    limit: {metric: commit_latency, at_office: GB, stat: p95, below: 4 s}
    during: slow-line
    severity: should
    workstream: governance
    why: Three of four offices are enough to confirm; nobody should wait for the slowest

  - id: the-slow-office-is-served
    outcome: {step: file-over-the-slow-line, is: committed}
    within: 15 s
    workstream: use-cases
    why: An office behind a slow link waits longer, but is not shut out

  - id: sale-goes-through
    outcome: {step: sale, is: committed}
    within: 30 s
    workstream: use-cases
    why: Lost messages are sent again

  - id: registers-agree-again
    eventually: {converged: all}
    after: bad-day ends
    within: 30 s
    workstream: technical-standards

  - id: the-end-of-the-story
    at_end: {right: alpina-mark, owner: carioca, at_offices: all}
    workstream: use-cases

# ---- what is asked ----------------------------------------------------------
ask:
  - metric: {name: commit_latency, stat: p95, at_office: GB}
  - metric: {name: commit_latency, stat: p95, at_office: BR}
    but_for: [slow-line]
