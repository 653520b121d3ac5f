ipchain: 1
title: Do designations fall if the basic mark's term ends within the five years, and its grace period after them?
description: |
  In law: they do. A mark that is not renewed ends with its term, here in January 2036; the five years end in March.
  Source: Madrid Protocol Art. 6(3); MarkenG s. 47(8)
calendar: 2026-01-13  # Tuesday
offices: [CH, DE, IB]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 1875 days  # Monday 2031-03-03
  - extend: {right: nova, at_office: DE, to: [CH]}
  - jump: 2039 days  # Wednesday 2036-10-01
  - id: licence
    license: {right: nova, at_office: CH, from: lumen, to: umbra, territory: [CH]}
expect:
  - at_end: {right: nova, at_offices: [CH], status: cancelled}
  - outcome: {step: licence, is: refused}
