ipchain: 1
title: Can an insolvent owner sell a German mark?
description: |
  In law: the power to dispose passes to the administrator; a sale by the debtor has no effect.
  Source: MarkenG s. 29(3); InsO ss. 80(1), 81(1)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 139 days  # Monday 2026-06-01
  - insolvency: {right: nova, at_office: DE, of: lumen, administrator: vesta}
  - id: alone
    assign: {right: nova, at_office: DE, from: lumen, to: borealis}
  - id: agreed
    assign: {right: nova, at_office: DE, from: lumen, to: umbra, consent: [vesta]}
expect:
  - outcome: {step: alone, is: refused, because: insolvent}
  - at_end: {right: nova, owner: umbra}
