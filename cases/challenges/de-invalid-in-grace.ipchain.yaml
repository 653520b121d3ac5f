ipchain: 1
title: Can a German mark be renewed after it was declared invalid in its grace period?
description: |
  In law: it cannot. It never had effect.
  Source: MarkenG ss. 47(2), 52(2)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 3426 days  # Friday 2035-06-01
  - id: attack
    challenge: {right: nova, at_office: DE, by: umbra, ground: invalidity}
  - jump: 276 days  # Monday 2036-03-03
  - decide: {challenge: attack, at_office: DE, upheld: yes}
  - jump: 29 days  # Tuesday 2036-04-01
  - id: renewal
    renew: {right: nova, at_office: DE}
expect:
  - outcome: {step: renewal, is: refused}
  - at_end: {right: nova, lost_from: 2026-01-13}
