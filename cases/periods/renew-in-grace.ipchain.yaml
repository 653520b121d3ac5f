ipchain: 1
title: Can an EU mark be renewed three months after it expired?
description: |
  In law: it can, for an additional fee.
  Source: EUTMR Art. 53(3)
calendar: 2026-01-14  # Wednesday
offices: [EM]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 3743 days  # Monday 2036-04-14
  - id: renewal
    renew: {right: nova, at_office: EM}
expect:
  - outcome: {step: renewal, is: committed}
  - at_end: {right: nova, status: registered}
