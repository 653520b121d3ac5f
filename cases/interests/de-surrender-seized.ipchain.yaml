ipchain: 1
title: Can the owner give up a German mark that a creditor has seized?
description: |
  In law: only with the creditor's consent.
  Source: MarkenG ss. 29(1), (2), 48(2)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 412 days  # Monday 2027-03-01
  - seize: {right: nova, at_office: DE, by: umbra}
  - id: alone
    surrender: {right: nova, at_office: DE}
  - id: agreed
    surrender: {right: nova, at_office: DE, consent: [umbra]}
expect:
  - outcome: {step: alone, is: refused}
  - outcome: {step: agreed, is: committed}
