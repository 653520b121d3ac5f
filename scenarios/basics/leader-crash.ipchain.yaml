# To change this scenario: ipchain scenarios copy leader-crash
ipchain: 1
title: Does every entry survive when the leading office stops?
description: >
  Five offices keep one register. The office that leads at the moment, whichever it is,
  stops in the middle of the day and comes back half a minute later with its disk but
  without its memory. The others must choose a new leader by themselves, nothing that
  was final may be gone, and the returning office must catch up.
  Everything here is simulated and has no legal effect.
tags: [basics, crash, leader]
seed: 1
duration: 6 min

# ---- who takes part ---------------------------------------------------------
offices: [EM, KR, CA, BR, SG]      # EUIPO, Korea, Canada, Brazil, Singapore

parties:
  aurora:   {name: Aurora Foods (invented),     home: EM}
  borealis: {name: Borealis Trading (invented), home: CA}
  carioca:  {name: Carioca Coffee (invented),   home: BR}

# ---- how the offices agree --------------------------------------------------
consensus:
  model: raft                      # tolerates 2 stopped offices out of 5; pbft: 1 stopped or dishonest
  block_interval: 1 s
network:
  profile: geographic

# ---- what happens -----------------------------------------------------------
steps:
  - id: file-mark
    at: 30 s
    say: Carioca registers the word mark CARIOCA in Brazil
    register:
      right: carioca-mark
      kind: trade-mark
      at_office: BR
      owner: carioca
      words: CARIOCA
      nice_classes: [30]

  - id: sale
    at: 2 min 10 s                 # ten seconds after the leader stopped (see faults)
    say: Carioca sells the mark to Borealis while the offices look for a leader
    assign:
      right: carioca-mark
      at_office: BR
      from: carioca
      to: borealis

  - id: second-mark
    at: 4 min
    say: Aurora registers a design at EUIPO, long after everything is in order again
    register:
      right: aurora-jar
      kind: design
      at_office: EM
      owner: aurora
      words: A jar with two lids

load:
  - id: everyday-filings
    register: {kind: trade-mark}
    rate: 12 / min                 # per office: some of them hit the moment without a leader
    at_offices: all

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: leader-stops
    at: 2 min
    for: 30 s
    say: The office that leads loses power; it comes back with its disk
    crash: leader                  # by role: the same file fits every consensus model

# ---- what must hold ---------------------------------------------------------
expect:
  - id: nothing-lost
    always: nothing-lost
    workstream: regulation
    why: What an office has called final must survive the loss of any one machine

  - id: same-ledger
    always: same-ledger
    workstream: technical-standards

  - id: a-new-leader-is-found
    limit: {metric: leader_changes, at_least: 1}
    workstream: governance
    why: If nobody followed the first leader, this run did not test what it says

  - id: not-long-without-a-leader
    limit: {metric: time_without_leader, at_most: 20 s}
    workstream: technical-standards
    why: The others must notice and choose by themselves, without an operator

  - id: sale-goes-through
    outcome: {step: sale, is: final}
    within: 60 s
    workstream: use-cases
    why: A request that came at the worst moment is late, not lost

  - id: registers-agree-again
    eventually: {same_ledger: all}
    after: leader-stops ends
    within: 60 s
    workstream: technical-standards

  - id: back-to-work
    outcome: {step: second-mark, is: final}
    within: 10 s
    workstream: use-cases

  - id: most-are-not-kept-waiting
    limit: {metric: availability, stat: mean, at_least: 90 %}
    severity: should
    workstream: use-cases

  - id: the-end-of-the-story
    at_end: {right: carioca-mark, owner: borealis, at_offices: all}
    workstream: use-cases

# ---- what is asked ----------------------------------------------------------
ask:
  always: nothing-lost
