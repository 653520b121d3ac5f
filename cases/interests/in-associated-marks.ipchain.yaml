ipchain: 1
title: May one of two equal Indian marks for the same goods be sold alone?
description: |
  In law: the registrar enters such marks as associated, and those are assigned only together.
  Source: Trade Marks Act 1999 of India ss. 16(1), 44
calendar: 2026-01-13  # Tuesday
offices: [IN]
parties:
  lumen: {name: Lumen, home: IN}
  borealis: {name: Borealis, home: IN}
steps:
  - register: {right: nova, kind: trade-mark, at_office: IN, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: nova-2, kind: trade-mark, at_office: IN, owner: lumen, words: NOVA, nice_classes: [9, 25]}
  - jump: 139 days  # Monday 2026-06-01
  - id: sale
    assign: {right: nova, at_office: IN, from: lumen, to: borealis}
expect:
  - outcome: {step: sale, is: refused, because: must-move-together}
