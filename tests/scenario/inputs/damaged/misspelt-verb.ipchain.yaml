# A sample for the tests of the scenario language.
ipchain: 1
title: A sale and a licence while one office is cut off
description: >
  A trade mark is registered at EUIPO and extended to Rospatent and IP Australia.
  While the line to IP Australia is down, the owner sells the mark once through
  EUIPO and tries to sell it again through IP Australia. Afterwards the new owner
  grants a licence for Australia. Everything here is simulated and has no legal effect.
tags: [trade-mark, transfer, licence, partition]
seed: 42
duration: 10 min

# ---- who takes part ---------------------------------------------------------
offices: [EM, RU, AU]              # WIPO ST.3 codes: EUIPO, Rospatent, IP Australia

parties:
  aurora:    {name: Aurora Foods (invented),   home: EM}
  borealis:  {name: Borealis Trading (invented), home: AU}
  carpathia: {name: Carpathia Brands (invented), home: RU}
  daintree:  {name: Daintree Stores (invented), home: AU}

# ---- how the offices agree --------------------------------------------------
consensus:
  model: raft                      # tolerates 1 stopped office out of 3; no dishonest one
  block_interval: 1 s
governance:
  model: one-office-one-vote
  quota: 2/3
network:
  profile: geographic              # delay from the distance between the offices

# ---- what happens -----------------------------------------------------------
steps:
  - id: file-mark
    at: 30 s
    say: Aurora registers the word mark AURORA at EUIPO
    register:
      right: aurora-mark
      kind: trade-mark
      at_office: EM
      owner: aurora
      words: AURORA
      nice_classes: [29, 30]

  - id: extend-mark
    say: The mark is extended to Rospatent and IP Australia
    extend:
      right: aurora-mark
      at_office: EM
      to: [RU, AU]

  - id: first-sale
    at: 2 min 30 s                 # the line to AU is down (see faults)
    say: Aurora sells the mark to Borealis through EUIPO
    asign:
      right: aurora-mark
      at_office: EM
      from: aurora
      to: borealis

  - id: second-sale
    at: 2 min 40 s
    say: Aurora tries to sell the same mark to Carpathia through IP Australia
    assign:
      right: aurora-mark
      at_office: AU
      from: aurora
      to: carpathia

  - id: licence-au
    at: 5 min
    say: Borealis, the new owner, licenses the mark to Daintree for Australia
    license:
      right: aurora-mark
      at_office: AU
      from: borealis
      to: daintree
      territory: [AU]
      exclusive: yes
      term: 5 years

  - id: certificate
    say: Rospatent issues a certificate of the entry
    certify:
      right: aurora-mark
      at_office: RU

  - id: check-certificate
    say: IP Australia checks that certificate without asking Rospatent
    verify:
      certificate_of: certificate
      at_office: AU

load:
  - id: everyday-filings
    register: {kind: trade-mark}
    rate: 20 / min                 # per office, Poisson arrivals
    at_offices: all

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: cable-cut
    at: 2 min
    for: 2 min
    say: The line between IP Australia and the two other offices is down
    partition: [[EM, RU], [AU]]

# ---- what must hold ---------------------------------------------------------
expect:
  - id: one-owner
    always: one-owner
    workstream: regulation
    why: A right has one owner of record at any moment, at every office

  - id: first-sale-goes-through
    outcome: {step: first-sale, is: final}
    within: 10 s
    workstream: use-cases

  - id: cut-off-office-waits
    limit: {metric: final_entries, at_office: AU, exactly: 0}
    during: cable-cut
    workstream: governance
    why: An office without a majority may receive requests but may not make them final

  - id: second-sale-is-refused
    outcome: {step: second-sale, is: refused, because: not-owner}
    workstream: regulation

  - id: registers-agree-again
    eventually: {converged: all}
    after: cable-cut ends
    within: 30 s
    workstream: technical-standards

  - id: licence-goes-through
    outcome: {step: licence-au, is: final}
    within: 10 s
    workstream: use-cases

  - id: certificate-stands-alone
    outcome: {step: check-certificate, is: valid}
    workstream: technical-standards

  - id: quick-enough
    limit: {metric: time_to_final, of: register, stat: p95, below: 3 s}
    outside_faults: yes
    severity: should
    workstream: use-cases

  - id: the-end-of-the-story
    at_end:
      right: aurora-mark
      owner: borealis
      licensees: [daintree]
      at_offices: all
    workstream: use-cases
