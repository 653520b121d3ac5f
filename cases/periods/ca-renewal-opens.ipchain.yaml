ipchain: 1
title: From when can a Canadian mark be renewed?
description: |
  In law: from six months before the expiry. The ten years run from the registration in May 2026.
  Source: Trademarks Act of Canada s. 46(1); Trademarks Regulations s. 76
calendar: 2026-03-05  # Thursday
offices: [CA]
parties:
  lumen: {name: Lumen, home: CA}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CA, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 3525 days  # Monday 2035-10-29
  - id: early
    renew: {right: nova, at_office: CA}
  - jump: 14 days  # Monday 2035-11-12
  - id: in-time
    renew: {right: nova, at_office: CA}
expect:
  - outcome: {step: early, is: refused}
  - outcome: {step: in-time, is: committed}
