ipchain: 1
title: From when can a French mark be renewed?
description: |
  In law: from twelve months before the expiry. The term ends on 6 March 2036.
  Source: Code de la propriété intellectuelle Art. L712-1, R712-24
calendar: 2026-03-06  # Friday
offices: [FR]
parties:
  lumen: {name: Lumen, home: FR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: FR, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 3286 days  # Monday 2035-03-05
  - id: early
    renew: {right: nova, at_office: FR}
  - jump: 2 days  # Wednesday 2035-03-07
  - id: in-time
    renew: {right: nova, at_office: FR}
expect:
  - outcome: {step: early, is: refused}
  - outcome: {step: in-time, is: committed}
