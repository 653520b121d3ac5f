# To change this scenario: ipchain scenarios copy asia-cut-off
ipchain: 1
title: Does a mark stay in force if it is renewed on the minority side of a network partition?
description: >
  Three European offices are a majority and carry on. JPO and KIPO can commit nothing, but JPO still
  issues receipts. It receives a renewal on the last day of the grace period, and the partition lasts
  past midnight. Here an act counts from its date of entry; with '--set dated_by=receipt' the
  receipt saves the mark. A central database saves it only if it stands on Japan's side of the partition.
  One minute stands for the hours of the outage. Everything here is simulated and has no legal effect.
tags: [trade-mark, renewal, partition, deadline]
calendar: 2026-01-14
duration: 2 min
dated_by: order

offices: [DE, EM, GB, JP, KR]
parties:
  kaze: {name: Kaze Instruments (invented), home: JP}
  lumen: {name: Lumen Works (invented), home: DE}

steps:
  - at: 5 s
    label: Kaze files KAZE at JPO
    register: {right: kaze, kind: trade-mark, at_office: JP, owner: kaze, words: KAZE, nice_classes: [9]}
  - {label: The last day of its grace period comes, jump: 10 years 6 months}
  - {id: renewal, at: 25 s, label: JPO receives the renewal and issues a receipt, renew: {right: kaze, at_office: JP}}
  - {at: 40 s, label: Midnight passes, jump: 1 day}
  - id: in-europe
    label: A filing in Europe advances the ledger's date
    register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}

faults:
  - {id: cut, at: 20 s, for: 1 min, label: Asia is cut off from Europe, partition: [[DE, EM, GB], [JP, KR]]}

expect:
  - {id: europe-goes-on, outcome: {step: in-europe, is: committed}, within: 10 s, workstream: use-cases}
  - id: asia-waits
    limit: {metric: committed_entries, at_office: JP, exactly: 0}
    during: cut
    workstream: governance
    why: Two of five offices may issue receipts, but may commit nothing
  - id: the-receipt-is-worth-nothing
    limit: {metric: lapsed_by_delay, exactly: 1}
    workstream: regulation
    why: The renewal reaches the ledger after its last day
  - {id: the-mark-has-ended, at_end: {right: kaze, status: expired}, workstream: regulation}
  - id: one-register-again
    eventually: {converged: all}
    after: cut ends
    within: 30 s
    workstream: technical-standards
ask:
  status: kaze
  but_for: [cut, dated_by=receipt, central=JP]
