ipchain: 1
title: May an EU mark be renewed nine years early?
description: |
  In law: the request is made in the six months before the expiry.
  Source: EUTMR Art. 53(3)
calendar: 2026-01-14  # Wednesday
offices: [EM]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 365 days  # Thursday 2027-01-14
  - id: renewal
    renew: {right: nova, at_office: EM}
expect:
  - outcome: {step: renewal, is: refused}
