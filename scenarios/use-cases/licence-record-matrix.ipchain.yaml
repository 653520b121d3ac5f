# To change this scenario: ipchain scenarios copy licence-record-matrix
ipchain: 1
title: Where does an exclusive licence bind third parties after one recordal at WIPO?
description: >
  A Swiss holder has an international registration that designates eleven countries and
  regions, and records one exclusive licence at the International Bureau of WIPO. The ledger
  shows the licensee everywhere, but only the EU and the United Kingdom give that recordal
  effect. In the United States, Canada and India the licence is valid without recordal. The
  other six have declared under Madrid Rule 20bis(6) that it has no effect: they require their
  own recordal, or have none. The licence is later recorded in Korea too, but a second licensee
  was recorded there first, and prevails. Everything here is simulated and has no legal effect.
tags: [trade-mark, licence, madrid, legal-effect]
seed: 11
calendar: 2026-03-02
duration: 4 min

# ---- who takes part ---------------------------------------------------------
# The International Bureau (IB), the office of origin (CH), and eleven designated offices.
offices: [IB, CH, EM, GB, US, CN, JP, RU, AU, BR, CA, IN, KR]

parties:
  alpenrose: {name: Alpenrose Watches (invented), home: CH}
  borealis:  {name: Borealis Trading (invented),  home: EM}
  carpathia: {name: Carpathia Brands (invented),  home: RU}

# ---- how the offices agree --------------------------------------------------
consensus:
  protocol: raft                   # tolerates 6 crashed offices out of 13; pbft: 4 crashed or Byzantine
  block_interval: 1 s
governance:
  model: one-office-one-vote
  quota: 2/3
network:
  profile: geographic

# ---- what happens -----------------------------------------------------------
steps:
  - id: basic-mark
    at: 10 s
    label: Alpenrose files its mark at home, in Switzerland
    register:
      right: alpenrose-home
      kind: trade-mark
      at_office: CH
      owner: alpenrose
      words: ALPENROSE
      nice_classes: [14]

  - id: international-registration
    label: Alpenrose files the international registration at WIPO, on the basis of the Swiss mark
    register:
      right: alpenrose-mark
      kind: trade-mark
      at_office: IB
      owner: alpenrose
      words: ALPENROSE
      nice_classes: [14]
      priority_of: alpenrose-home

  - id: designations
    label: Alpenrose designates eleven offices, and none refuses
    extend:
      right: alpenrose-mark
      at_office: IB
      to: [EM, GB, US, CN, JP, RU, AU, BR, CA, IN, KR]

  - id: seven-months-later
    label: Seven months pass; every opposition period ends
    jump: 7 months                 # 2 October 2026

  - id: record-licence
    label: The exclusive licence of 3 August is recorded once, at WIPO, for all eleven
    why: Madrid system, one request for all designated members (form MM13)
    license:
      right: alpenrose-mark
      at_office: IB
      from: alpenrose
      to: borealis
      territory: [EM, GB, US, CN, JP, RU, AU, BR, CA, IN, KR]
      exclusive: yes
      term: 5 years
      signed: 2026-08-03

  - id: second-licence
    label: Carpathia, which finds no licence in the Korean register, has a second exclusive licence recorded there
    license:
      right: alpenrose-mark
      at_office: KR
      from: alpenrose
      to: carpathia
      territory: [KR]
      exclusive: yes
      signed: 2026-09-30

  - id: record-in-korea
    label: The first licence is recorded in Korea as well, at the office itself
    license:
      right: alpenrose-mark
      at_office: KR
      from: alpenrose
      to: borealis
      territory: [KR]
      exclusive: yes
      term: 5 years
      signed: 2026-08-03

# ---- what must hold ---------------------------------------------------------
expect:
  - id: eleven-took-the-right
    outcome: {step: designations, is: accepted}
    workstream: use-cases

  - id: the-licence-is-on-record
    outcome: {step: record-licence, is: committed}
    within: 10 s
    workstream: use-cases

  - id: effect-in-five-of-eleven
    legal_effect:
      of: record-licence
      in: [EM, GB, US, CA, IN]
      not_in: [CN, JP, RU, AU, BR, KR]
      coverage: 5/11
    workstream: regulation
    why: One recordal has different effects; at six of the eleven offices it does not bind third parties

  - id: effect-since
    legal_effect:
      of: record-licence
      gap_days: {EM: 60, GB: 60, US: 0}
    workstream: regulation
    why: In the EU and the UK third parties are bound from recordal; where the contract is enough, from its date

  - id: all-eleven-are-protected
    legal_effect: {of: designations, coverage: 100 %}
    workstream: regulation

  - id: first-in-korea-prevails
    legal_effect: {of: second-licence, in: [KR], gap_days: {KR: 2}}
    workstream: regulation
    why: Korea requires recordal at its own office, and the first licence recorded there prevails

  - id: later-in-korea-yields
    legal_effect: {of: record-in-korea, not_in: [KR]}
    workstream: regulation
    why: The older licence was recorded in Korea only after its rival

  - id: korea-takes-both
    outcome: {step: second-licence, is: committed}
    workstream: regulation
    why: No Korean rule is known that bars recordal of a second exclusive licence; the ledger flags the conflict

  - id: the-record-shows-him-everywhere
    at_end:
      right: alpenrose-mark
      owner: alpenrose
      licensees: [borealis, carpathia]
      at_offices: all
    workstream: technical-standards
    why: The ledger is the same at thirteen offices, whatever effect each country's law gives it

  - id: one-owner
    always: one-owner
    workstream: regulation

# ---- what is asked ----------------------------------------------------------
ask:
  legal_effect: record-licence
  but_for: [central=IB]
