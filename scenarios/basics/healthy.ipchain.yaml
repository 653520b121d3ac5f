# To change this scenario: ipchain scenarios copy healthy
ipchain: 1
title: Does one register stay one when nothing goes wrong?
description: >
  Four offices keep one register together on a quiet day. A mark is filed, extended,
  sold and licensed, a patent is filed, and everyday filings arrive all the while.
  This is the measure for all other scenarios: how fast, at what cost, and with every
  guarantee checked. Everything here is simulated and has no legal effect.
  Since law 2026-12, a sale that JPO has not recorded has no effect in Japan, even between the parties.
tags: [basics, trade-mark, patent]
seed: 1
duration: 5 min

# ---- who takes part ---------------------------------------------------------
offices: [EM, JP, US, AU]          # EUIPO, Japan, United States, Australia

parties:
  aurora:   {name: Aurora Foods (invented),     home: EM}
  borealis: {name: Borealis Trading (invented), home: AU}
  daintree: {name: Daintree Stores (invented),  home: AU}
  evergreen: {name: Evergreen Labs (invented),  home: US}

# ---- how the offices agree --------------------------------------------------
consensus:
  model: raft                      # try --set consensus.model=pbft: four offices, one may lie
  block_interval: 1 s
network:
  profile: geographic

# ---- what happens -----------------------------------------------------------
steps:
  - id: file-mark
    at: 20 s
    say: Aurora registers the word mark AURORA at EUIPO
    register:
      right: aurora-mark
      kind: trade-mark
      at_office: EM
      owner: aurora
      words: AURORA
      nice_classes: [29, 30]

  - id: extend-mark                # no moment: it waits until the step before is decided
    say: The mark is extended to Japan and Australia
    extend:
      right: aurora-mark
      at_office: EM
      to: [JP, AU]

  - id: file-patent
    at: 1 min
    say: Evergreen files a patent at the United States office
    register:
      right: evergreen-patent
      kind: patent
      at_office: US
      owner: evergreen
      words: A hinge that closes by itself

  - id: sale
    at: 2 min
    say: Aurora sells the mark to Borealis through EUIPO
    assign:
      right: aurora-mark
      at_office: EM
      from: aurora
      to: borealis

  - id: licence
    say: Borealis, the new owner, licenses the mark to Daintree for Australia
    license:
      right: aurora-mark
      at_office: AU
      from: borealis
      to: daintree
      territory: [AU]
      exclusive: yes
      term: 3 years

load:
  - id: everyday-filings
    register: {kind: trade-mark}
    rate: 30 / min                 # per office
    at_offices: all

# ---- what must hold ---------------------------------------------------------
expect:
  - id: same-ledger
    always: same-ledger
    workstream: technical-standards
    why: One register means that no two offices ever show different entries in one place

  - id: one-owner
    always: one-owner
    workstream: regulation
    why: A right has one owner of record at any moment, at every office

  - id: sale-goes-through
    outcome: {step: sale, is: final}
    within: 5 s
    workstream: use-cases
    why: A buyer can be told at the counter

  - id: licence-goes-through
    outcome: {step: licence, is: final}
    within: 5 s
    workstream: use-cases

  - id: nobody-is-unseated
    limit: {metric: leader_changes, exactly: 0}
    workstream: technical-standards
    why: On a quiet day one leader is enough; a change means that timeouts do not suit the distances

  - id: quick-enough
    limit: {metric: time_to_final, of: register, stat: p95, below: 3 s}
    severity: should
    workstream: use-cases

  - id: the-end-of-the-story
    at_end:
      right: aurora-mark
      owner: borealis
      licensees: [daintree]
      at_offices: all
    workstream: use-cases

# ---- what is asked ----------------------------------------------------------
ask:
  always: same-ledger
