ipchain: 1
title: May two parties oppose one German mark?
description: |
  In law: both oppositions stand.
  Source: MarkenG ss. 42(1), 43(3)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 20 days  # Monday 2026-02-02
  - id: one
    oppose: {right: nova, at_office: DE, by: borealis}
  - id: another
    oppose: {right: nova, at_office: DE, by: umbra}
expect:
  - outcome: {step: one, is: pending}
  - outcome: {step: another, is: pending}
