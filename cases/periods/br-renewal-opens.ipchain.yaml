ipchain: 1
title: From when can a Brazilian mark be renewed?
description: |
  In law: from twelve months before the expiry. The ten years run from the registration in May 2026.
  Source: Lei 9.279/1996 of Brazil Art. 133
calendar: 2026-03-02  # Monday
offices: [BR]
parties:
  lumen: {name: Lumen, home: BR}
steps:
  - register: {right: nova, kind: trade-mark, at_office: BR, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 3340 days  # Tuesday 2035-04-24
  - id: early
    renew: {right: nova, at_office: BR}
  - jump: 14 days  # Tuesday 2035-05-08
  - id: in-time
    renew: {right: nova, at_office: BR}
expect:
  - outcome: {step: early, is: refused}
  - outcome: {step: in-time, is: committed}
