ipchain: 1
title: May the owner give up an EU mark with a recorded pledge?
description: |
  In law: only with the creditor's agreement.
  Source: EUTMR Art. 57(3)
calendar: 2026-01-13  # Tuesday
offices: [EM]
parties:
  lumen: {name: Lumen, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - pledge: {right: nova, at_office: EM, from: lumen, to: vesta}
  - jump: 273 days  # Monday 2027-03-01
  - id: alone
    surrender: {right: nova, at_office: EM}
  - id: agreed
    surrender: {right: nova, at_office: EM, consent: [vesta]}
expect:
  - outcome: {step: alone, is: refused, because: consent-missing}
  - outcome: {step: agreed, is: committed}
