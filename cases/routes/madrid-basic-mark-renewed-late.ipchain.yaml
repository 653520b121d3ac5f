ipchain: 1
title: Do designations fall if the basic mark is renewed only in its grace period?
description: |
  In law: they do not. The renewal counts from the day after the term.
  Source: Madrid Protocol Art. 6(3); MarkenG s. 47(6), (7)
calendar: 2026-01-13  # Tuesday
offices: [CH, DE, IB]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 2239 days  # Monday 2032-03-01
  - extend: {right: nova, at_office: DE, to: [CH]}
  - jump: 1526 days  # Monday 2036-05-05
  - renew: {right: nova, at_office: DE}
  - jump: 149 days  # Wednesday 2036-10-01
  - id: licence
    license: {right: nova, at_office: CH, from: lumen, to: umbra, territory: [CH]}
expect:
  - outcome: {step: licence, is: committed}
