ipchain: 1
title: Who corrects a new owner that WIPO has recorded wrongly?
description: |
  In law: WIPO does, and notifies the designated offices. They need no entry of their own.
  Source: Madrid Regulations Rule 28(1), (2)
calendar: 2026-01-13  # Tuesday
offices: [IB, DE, JP]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: DE, to: [IB, JP]}
  - jump: 778 days  # Wednesday 2028-03-01
  - id: sale
    assign: {right: nova, at_office: IB, from: lumen, to: umbra}
  - id: in-japan
    correct: {right: nova, at_office: JP, owner: borealis}
  - correct: {right: nova, at_office: IB, owner: borealis}
expect:
  - at_end: {right: nova, at_offices: [JP], owner: borealis, owner_in_law: borealis}
  - outcome: {step: in-japan, is: refused, because: entry-of-another-office}
