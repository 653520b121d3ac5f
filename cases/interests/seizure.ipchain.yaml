ipchain: 1
title: Does a court's restraint stop the sale of a Swiss mark?
description: |
  In law: the restraint is entered in the register. That the register then refuses the sale is the model's choice; the
  ordinance does not say so.
  Source: Swiss MSchV Art. 30(b); MSchG Art. 19(1)
calendar: 2026-01-13  # Tuesday
offices: [CH]
parties:
  lumen: {name: Lumen, home: CH}
  borealis: {name: Borealis, home: CH}
  umbra: {name: Umbra, home: CH}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CH, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: restraint
    freeze: {right: nova, at_office: CH, by: umbra}
  - id: sale
    assign: {right: nova, at_office: CH, from: lumen, to: borealis}
expect:
  - outcome: {step: sale, is: refused, because: frozen}
  - outcome: {step: restraint, is: committed}
