# To change this scenario: ipchain scenarios copy forgetful-disk
ipchain: 1
title: Does an office avoid voting twice after its disk has lost acknowledged writes?
description: >
  For one minute, the disk of the Brazilian office acknowledges writes without persisting them.
  Then the power fails, and the office restarts with a store that looks intact but ends a minute too early.
  Only its peers know that it has cast later votes.
  It must consult them before it takes part again, and from then on follow the ledger without a vote.
  Everything here is simulated and has no legal effect.
tags: [basics, disk, storage]
seed: 1
duration: 6 min

# ---- who takes part ---------------------------------------------------------
offices: [EM, KR, CA, BR, SG]      # EUIPO, Korea, Canada, Brazil, Singapore

parties:
  borealis: {name: Borealis Trading (invented), home: CA}
  carioca:  {name: Carioca Coffee (invented),   home: BR}

# ---- how the offices agree --------------------------------------------------
consensus:
  protocol: pbft                   # five offices tolerate one fault
  block_interval: 1 s
network:
  profile: geographic

# ---- what happens -----------------------------------------------------------
steps:
  - id: file-mark
    at: 1 min 30 s                 # while the disk drops writes
    label: Carioca files the word mark CARIOCA in Brazil
    register:
      right: carioca-mark
      kind: trade-mark
      at_office: BR
      owner: carioca
      words: CARIOCA
      nice_classes: [30]

  - id: second-mark
    at: 4 min
    label: Borealis files a design in Canada, long after the Brazilian office lost its vote
    register:
      right: borealis-jar
      kind: design
      at_office: CA
      owner: borealis
      words: A jar with two lids

load:
  - id: everyday-filings
    register: {kind: trade-mark}
    rate: 12 / min
    at_offices: [EM, KR, CA, SG]

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: the-disk-lies
    at: 1 min
    for: 1 min
    label: The disk of the Brazilian office acknowledges writes without persisting them; then the power fails
    disk: {office: BR, what: lying}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: nobody-votes-twice
    always: votes-once
    workstream: technical-standards
    why: Other offices rely on the votes that it has lost; a second vote could undo a decision

  - id: nothing-lost
    always: durability
    workstream: regulation
    why: The other offices hold every committed entry, including the one filed in Brazil

  - id: same-ledger
    always: agreement
    workstream: technical-standards

  - id: the-mark-stands
    outcome: {step: file-mark, is: committed}
    within: 20 s
    workstream: use-cases

  - id: four-offices-go-on
    outcome: {step: second-mark, is: committed}
    within: 10 s
    workstream: use-cases

  - id: the-end-of-the-story
    at_end: {right: carioca-mark, owner: carioca, at_offices: all}
    workstream: use-cases
    why: The office without a vote still follows the ledger, and answers queries

# ---- what is asked ----------------------------------------------------------
ask:
  always: votes-once
