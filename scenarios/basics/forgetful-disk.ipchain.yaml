# To change this scenario: ipchain scenarios copy forgetful-disk
ipchain: 1
title: Does an office keep from voting twice when its disk has forgotten what it said?
description: >
  The disk of the Brazilian office says for a minute that it has written, and has not.
  Then the power fails, and the office comes back with a memory that looks whole and ends
  a minute too early. On its disk nothing is wrong; only the others know that it has said
  more. It must ask them before it says a word, and from then on follow without a vote.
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
  model: pbft                      # five offices do without one
  block_interval: 1 s
network:
  profile: geographic

# ---- what happens -----------------------------------------------------------
steps:
  - id: file-mark
    at: 1 min 30 s                 # while the disk lies
    say: Carioca registers the word mark CARIOCA in Brazil
    register:
      right: carioca-mark
      kind: trade-mark
      at_office: BR
      owner: carioca
      words: CARIOCA
      nice_classes: [30]

  - id: second-mark
    at: 4 min
    say: Borealis registers a design in Canada, long after the Brazilian office lost its vote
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
    say: The disk of the Brazilian office says that it has written, and has not; then the power fails
    disk: {office: BR, what: lying}

# ---- what must hold ---------------------------------------------------------
expect:
  - id: nobody-votes-twice
    always: votes-once
    workstream: technical-standards
    why: What the office has forgotten, others have signed; a second vote could undo a decision

  - id: nothing-lost
    always: nothing-lost
    workstream: regulation
    why: The others hold every entry that was final, also the one that was filed in Brazil

  - id: same-ledger
    always: same-ledger
    workstream: technical-standards

  - id: the-mark-stands
    outcome: {step: file-mark, is: final}
    within: 20 s
    workstream: use-cases

  - id: four-offices-go-on
    outcome: {step: second-mark, is: final}
    within: 10 s
    workstream: use-cases

  - id: the-end-of-the-story
    at_end: {right: carioca-mark, owner: carioca, at_offices: all}
    workstream: use-cases
    why: The office without a vote still follows, and serves what it has

# ---- what is asked ----------------------------------------------------------
ask:
  always: votes-once
