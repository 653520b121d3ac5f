ipchain: 1
title: Until when can a Swiss mark be opposed if the three months end on a Saturday?
description: |
  In law: a Saturday counts as a holiday, so the period runs from 13 June to Monday, 15 June.
  Source: Swiss MSchG Art. 31(2); MSchV Art. 2; Bundesgesetz über den Fristenlauf an Samstagen Art. 1
calendar: 2026-03-13  # Friday
offices: [CH]
parties:
  lumen: {name: Lumen, home: CH}
  borealis: {name: Borealis, home: CH}
  umbra: {name: Umbra, home: CH}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CH, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 94 days  # Monday 2026-06-15
  - id: in-time
    oppose: {right: nova, at_office: CH, by: borealis}
  - jump: 1 day  # Tuesday 2026-06-16
  - id: late
    oppose: {right: nova, at_office: CH, by: umbra}
expect:
  - outcome: {step: in-time, is: pending}
  - outcome: {step: late, is: refused, because: window-closed}
