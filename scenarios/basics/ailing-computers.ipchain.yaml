# To change this scenario: ipchain scenarios copy ailing-computers
ipchain: 1
title: Does every committed entry survive a full disk and a wrong clock?
description: >
  Four offices share a ledger. The leader's clock jumps one minute ahead: the others
  reject blocks dated in the future, and replace the leader. Later the disk of an
  office fills up. It halts rather than acknowledge anything that it has not
  persisted, and restarts when there is space. Everything here is simulated and has
  no legal effect. An assignment in Japan takes effect only on recordal at JPO.
tags: [basics, disk, clock]
seed: 1
duration: 4 min 30 s

# ---- who takes part ---------------------------------------------------------
offices: [AU, EM, JP, RU]          # IP Australia, EUIPO, Japan, Rospatent

parties:
  aurora: {name: Aurora Foods (invented),    home: EM}
  kaze:   {name: Kaze Instruments (invented), home: JP}

# ---- how the offices agree --------------------------------------------------
consensus:
  protocol: pbft                   # raft trusts the leader's clock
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
    at: 2 min 50 s                 # while the disk of RU is full
    label: Kaze assigns the mark to Aurora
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
  - id: wrong-clock
    at: 1 min
    for: 60 s
    label: The leader's clock jumps one minute ahead
    clock_skew: {office: leader, offset: +1 min}

  - id: full-disk
    at: 2 min 30 s
    for: 60 s
    label: The disk of Rospatent is full
    disk: {office: RU, what: full}     # with '--transport mqtt' its process may write nothing more

# ---- what must hold ---------------------------------------------------------
expect:
  - id: nothing-lost
    always: durability
    workstream: regulation
    why: An office acknowledges nothing that it has not persisted

  - id: same-ledger
    always: agreement
    workstream: technical-standards

  - id: another-one-leads
    limit: {metric: leader_changes, at_least: 1}
    severity: should               # raft, authority and the hub trust the leader's clock
    workstream: technical-standards
    why: If the wrong clock was not noticed, this run did not test its claim

  - id: sale-goes-through
    outcome: {step: sale, is: committed}
    within: 30 s
    workstream: use-cases

  - id: registers-agree-again
    eventually: {converged: all}
    after: full-disk ends
    within: 60 s
    workstream: technical-standards

  - id: the-end-of-the-story
    at_end: {right: kaze-mark, owner: aurora, at_offices: all}
    workstream: use-cases

# ---- what is asked ----------------------------------------------------------
ask:
  always: durability
