ipchain: 1
title: What does the late renewal of a German mark in four classes cost?
description: |
  In law: 750 euros and 260 for the fourth class, each with a surcharge of 50.
  Source: PatKostG s. 7(3), nos. 332 100 to 332 301
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9, 25, 35, 42]}
  - jump: 3702 days  # Monday 2036-03-03
  - id: short
    pay: {right: nova, at_office: DE, by: lumen, for: renewal-fee, amount: 1060 EUR}
  - id: in-full
    pay: {right: nova, at_office: DE, by: lumen, for: renewal-fee, amount: 1110 EUR}
expect:
  - outcome: {step: short, is: refused, because: amount-short}
  - outcome: {step: in-full, is: committed}
  - at_end: {right: nova, status: registered}
