ipchain: 1
title: From when can a Norwegian mark be renewed?
description: |
  In law: from six months before the expiry. The term ends on 4 March 2036.
  Source: Varemerkeloven ss. 32, 33
calendar: 2026-03-04  # Wednesday
offices: [NO]
parties:
  lumen: {name: Lumen, home: NO}
steps:
  - register: {right: nova, kind: trade-mark, at_office: NO, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 3470 days  # Monday 2035-09-03
  - id: early
    renew: {right: nova, at_office: NO}
  - jump: 2 days  # Wednesday 2035-09-05
  - id: in-time
    renew: {right: nova, at_office: NO}
expect:
  - outcome: {step: early, is: refused}
  - outcome: {step: in-time, is: committed}
