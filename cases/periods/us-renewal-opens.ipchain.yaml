ipchain: 1
title: From when can a US mark be renewed?
description: |
  In law: from twelve months before the expiry. The ten years run from the registration in April 2026.
  Source: 15 USC 1059(a)
calendar: 2026-03-03  # Tuesday
offices: [US]
parties:
  lumen: {name: Lumen, home: US}
steps:
  - register: {right: nova, kind: trade-mark, at_office: US, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 3310 days  # Monday 2035-03-26
  - id: early
    renew: {right: nova, at_office: US}
  - jump: 14 days  # Monday 2035-04-09
  - id: in-time
    renew: {right: nova, at_office: US}
expect:
  - outcome: {step: early, is: refused}
  - outcome: {step: in-time, is: committed}
