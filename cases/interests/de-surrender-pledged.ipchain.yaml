ipchain: 1
title: May the owner give up a German mark with a recorded pledge?
description: |
  In law: only with the creditor's consent.
  Source: MarkenG ss. 29(1), (2), 48(2)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - pledge: {right: nova, at_office: DE, from: lumen, to: vesta}
  - jump: 273 days  # Monday 2027-03-01
  - id: alone
    surrender: {right: nova, at_office: DE}
  - id: agreed
    surrender: {right: nova, at_office: DE, consent: [vesta]}
expect:
  - outcome: {step: alone, is: refused, because: consent-missing}
  - outcome: {step: agreed, is: committed}
