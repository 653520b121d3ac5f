# To change this scenario: ipchain scenarios copy register-six-offices
ipchain: 1
title: How long do filings wait at a small office that is cut off, and are they committed in the end?
description: >
  EUIPO and five national offices share a ledger; each writes only to its own register.
  Malta is cut off while its applicants keep filing, and Estonia's server is down for a
  minute. When Malta reconnects, its backlog arrives in a burst. Nothing may be lost or
  duplicated, the burst must not delay others for long, and at the end all six offices
  must hold the same ledger. Everything here is simulated and has no legal effect.
tags: [trade-mark, registration, partition, crash, backlog]
seed: 1
duration: 12 min

# ---- who takes part ---------------------------------------------------------
offices: [EM, MT, EE, LT, IT, PL]  # EUIPO, Malta, Estonia, Lithuania, Italy, Poland

parties:
  aurora:  {name: Aurora Foods (invented),     home: EM}
  gozo:    {name: Gozo Honey (invented),       home: MT}
  saare:   {name: Saare Juniper (invented),    home: EE}
  neris:   {name: Neris Linen (invented),      home: LT}
  liguria: {name: Liguria Pasta (invented),    home: IT}
  wisla:   {name: Wisla Glass (invented),      home: PL}

# ---- how the offices agree --------------------------------------------------
consensus:
  protocol: raft                   # tolerates 2 crashed offices out of 6; pbft: 1 crashed or Byzantine
  block_interval: 1 s
  first_leader: EM                 # the largest office
governance:
  model: one-office-one-vote       # the small offices count as much as the large one
  quota: 2/3
network:
  profile: geographic

# ---- what happens -----------------------------------------------------------
steps:
  - id: file-at-em
    at: 20 s
    label: Aurora files the word mark AURORA at EUIPO
    register: {right: aurora-mark, kind: trade-mark, at_office: EM, owner: aurora, words: AURORA, nice_classes: [29]}

  - id: file-at-lt
    at: 25 s
    label: Neris files its mark in Lithuania
    register: {right: neris-mark, kind: trade-mark, at_office: LT, owner: neris, words: NERIS, nice_classes: [24]}

  - id: file-at-it
    at: 30 s
    label: Liguria files its mark in Italy
    register: {right: liguria-mark, kind: trade-mark, at_office: IT, owner: liguria, words: LIGURIA, nice_classes: [30]}

  - id: file-at-pl
    at: 35 s
    label: Wisla files its mark in Poland
    register: {right: wisla-mark, kind: trade-mark, at_office: PL, owner: wisla, words: WISLA, nice_classes: [21]}

  - id: file-while-cut-off
    at: 3 min                      # Malta is cut off (see faults)
    label: Gozo files its mark in Malta while Malta is cut off
    register: {right: gozo-mark, kind: trade-mark, at_office: MT, owner: gozo, words: GOZO, nice_classes: [30]}

  - id: file-while-stopped
    at: 6 min 10 s                 # Estonia's server is down (see faults)
    label: Saare files its mark in Estonia while Estonia's server is down
    register: {right: saare-mark, kind: trade-mark, at_office: EE, owner: saare, words: SAARE, nice_classes: [33]}

  - id: sale-in-the-burst
    at: 5 min 1 s                  # one second after Malta is back, with its backlog
    label: Aurora assigns its mark to Wisla through EUIPO, in the middle of Malta's burst
    assign: {right: aurora-mark, at_office: EM, from: aurora, to: wisla}

load:
  - id: large-office
    register: {kind: trade-mark}
    rate: 60 / min
    at_offices: [EM]

  - id: national-offices
    register: {kind: trade-mark}
    rate: 20 / min                 # per office
    at_offices: [MT, EE, LT, IT, PL]

# ---- what goes wrong --------------------------------------------------------
faults:
  - id: malta-cut-off
    at: 2 min
    for: 3 min
    label: Malta is cut off, but still receives filings
    partition: {isolate: MT}

  - id: estonia-stopped
    at: 6 min
    for: 1 min
    label: Estonia's server crashes, and restarts with its disk intact
    crash: EE

# ---- what must hold ---------------------------------------------------------
expect:
  - id: nothing-lost
    always: durability
    workstream: regulation
    why: A filing receipt is a promise; a committed entry stays on the ledger, exactly once

  - id: each-office-its-own
    always: authenticity
    workstream: governance
    why: No office, not even the largest, may make an entry in the name of another

  - id: cut-off-office-waits
    limit: {metric: committed_entries, at_office: MT, exactly: 0}
    during: malta-cut-off
    workstream: governance
    why: An isolated office may receive requests, but may not commit them

  - id: the-others-go-on
    limit: {metric: throughput, stat: mean, at_least: 60 / min}
    during: malta-cut-off
    workstream: use-cases
    why: Five of six offices are enough; their applicants must not notice

  - id: malta-is-heard
    outcome: {step: file-while-cut-off, is: committed}
    within: 3 min
    workstream: use-cases
    why: The filing waits until Malta reconnects, two minutes here, and keeps its place

  - id: estonia-is-heard
    outcome: {step: file-while-stopped, is: committed}
    within: 2 min
    workstream: use-cases

  - id: the-burst-hurts-nobody
    outcome: {step: sale-in-the-burst, is: committed}
    within: 15 s
    workstream: use-cases
    why: A backlog of some sixty filings must not hold up an assignment

  - id: registers-agree-again
    eventually: {converged: all}
    after: malta-cut-off ends
    within: 60 s
    workstream: technical-standards

  - id: one-owner
    always: one-owner
    workstream: regulation

  - id: quick-enough
    limit: {metric: commit_latency, of: register, at_office: IT, stat: p95, below: 3 s}
    outside_faults: yes
    severity: should
    workstream: use-cases

  - id: the-end-of-the-story
    at_end: {right: gozo-mark, owner: gozo, at_offices: all}
    workstream: use-cases

# ---- what is asked ----------------------------------------------------------
ask:
  - metric: {name: commit_latency, stat: max, at_office: MT}
    but_for: [malta-cut-off, central=EM]
  - outcome: file-while-cut-off
