# To change this scenario: ipchain scenarios copy year-of-madrid
# No statement by WIPO or by any member. The 115 members and about 65,000 applications a year follow the sources in
# advice/madrid.needs.yaml. Assumed: about seven designations of each application, ten offices of origin with equal
# shares, an even flow by day and night, answers without a time of examination, the validators and all timers.
ipchain: 1
title: How long do requests wait over a year of the Madrid system, with seven validators among 115 offices?
description: >
  115 invented offices share a ledger, and seven of them order it, with a block every two hours. A year
  brings about 965,000 entries: applications, designations and the decisions on them. On the first day
  one of the seven is down for four hours. Everything here is simulated and has no legal effect.
tags: [consensus]
duration: 8767 h                           # 365 days, and time for the last answers
offices: 115
trace: short                               # offices do not repeat each other's reports of the load
budget: {wall_time: 120 h}                 # for other protocols too, whose default timers make the year take days

consensus:
  protocol: raft
  validators: [QM, QN, QO, QP, QQ, QR, QS]  # the validators
  first_leader: QM
  block_interval: 2 h
  block_size: 1000
  heartbeat_interval: 1 h
  election_timeout: [90 min, 2 h]
  relay_to: members
  relay_window: 30 min
  resend_timeout: 5 h
governance:
  members: all                             # who files and votes

load:
  - id: filings
    register: {kind: trade-mark}
    rate: 60 / h
    share: equal
    until: 365 days
    at_offices: [QM, QN, QO, QP, QQ, QR, QS, QT, QU, QV]
    mix: {register: 1, extend: 7}
    to: [
      QM, QN, QO, QP, QQ, QR, QS, QT, QU, QV, QW, QX, QY, A0, A1, A2, A3, A4, A5, A6, A7, A8, A9, B0, B1, B2,
      B3, B4, B5, B6, B7, B8, B9, C0, C1, C2, C3, C4, C5, C6, C7, C8, C9, D0, D1, D2, D3, D4, D5, D6, D7, D8,
      D9, E0, E1, E2, E3, E4, E5, E6, E7, E8, E9, F0, F1, F2, F3, F4, F5, F6, F7, F8, F9, G0, G1, G2, G3, G4,
      G5, G6, G7, G8, G9, H0, H1, H2, H3, H4, H5, H6, H7, H8, H9, I0, I1, I2, I3, I4, I5, I6, I7, I8, I9, J0,
      J1, J2, J3, J4, J5, J6, J7, J8, J9, K0, K1]

faults:
  - id: one-stops
    at: 3 h
    for: 4 h
    label: One of the seven validators crashes
    crash: [QS]

expect:
  # A request waits at most 30 min to be relayed and 2 h for its block. Only those at the crashed office wait longer,
  # and they are fewer than 5 in 100 once the filings last for more than half a day.
  - id: entered-within-hours
    limit: {metric: commit_latency, stat: p95, at_most: 3 h}
    workstream: use-cases
    why: A request waits for the next block

  - id: nobody-waits-a-day
    limit: {metric: replication_latency, stat: max, at_most: 24 h}
    workstream: technical-standards
    why: The other six are a quorum

  - id: all-agree-after-the-outage
    always: liveness
    within: 8 h
    workstream: technical-standards

  - id: one-ledger
    always: agreement
    workstream: technical-standards

  - id: nothing-is-lost
    always: durability
    workstream: technical-standards

  - id: the-seven-cannot-decide-alone
    power: {min_to_decide: 77}
    workstream: governance

ask:
  metric: {name: commit_latency, stat: p95}
