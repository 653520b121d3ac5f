ipchain: 1
title: From when can a Moroccan mark be renewed?
description: |
  In law: from six months before the expiry. The term ends on 4 March 2036.
  Source: Loi 17-97 of Morocco Art. 152
calendar: 2026-03-04  # Wednesday
offices: [MA]
parties:
  lumen: {name: Lumen, home: MA}
steps:
  - register: {right: nova, kind: trade-mark, at_office: MA, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 3470 days  # Monday 2035-09-03
  - id: early
    renew: {right: nova, at_office: MA}
  - jump: 2 days  # Wednesday 2035-09-05
  - id: in-time
    renew: {right: nova, at_office: MA}
expect:
  - outcome: {step: early, is: refused}
  - outcome: {step: in-time, is: committed}
