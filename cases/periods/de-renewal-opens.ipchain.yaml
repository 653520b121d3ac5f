ipchain: 1
title: From when can a German mark be renewed?
description: |
  In law: from twelve months before the expiry. The fee is due six months before the expiry, and may be paid six
  months before that. The term ends on 6 March 2036.
  Source: MarkenG s. 47(1), (3); PatKostG ss. 3(3), 5(2)
calendar: 2026-03-06  # Friday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 3286 days  # Monday 2035-03-05
  - id: early
    renew: {right: nova, at_office: DE}
  - jump: 2 days  # Wednesday 2035-03-07
  - id: in-time
    renew: {right: nova, at_office: DE}
expect:
  - outcome: {step: early, is: refused}
  - outcome: {step: in-time, is: committed}
