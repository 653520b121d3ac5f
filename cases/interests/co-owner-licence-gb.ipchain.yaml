ipchain: 1
title: May one co-owner of a UK mark license it alone?
description: |
  In law: the other co-owner must consent. The statute forbids the act; that the register refuses the entry is the
  model's choice.
  Source: Trade Marks Act 1994 s. 23(4)(a)
calendar: 2026-01-13  # Tuesday
offices: [GB]
parties:
  lumen: {name: Lumen, home: GB}
  borealis: {name: Borealis, home: GB}
  umbra: {name: Umbra, home: GB}
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - assign: {right: nova, at_office: GB, from: lumen, to: borealis, share: 1/2}
  - id: licence
    license: {right: nova, at_office: GB, from: borealis, to: umbra, territory: [GB], exclusive: yes}
expect:
  - outcome: {step: licence, is: refused, because: consent-missing}
