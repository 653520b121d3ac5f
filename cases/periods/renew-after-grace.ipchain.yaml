ipchain: 1
title: Can an EU mark be renewed after the six months of grace?
description: |
  In law: the mark expired on 14 January 2036, and the further period ended on 14 July.
  Source: EUTMR Art. 53(3)
calendar: 2026-01-14  # Wednesday
offices: [EM]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 3836 days  # Wednesday 2036-07-16
  - id: renewal
    renew: {right: nova, at_office: EM}
expect:
  - outcome: {step: renewal, is: refused}
  - at_end: {right: nova, status: expired}
