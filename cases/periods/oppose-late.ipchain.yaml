ipchain: 1
title: May a German mark be opposed on the day after the three months?
description: |
  In law: the period ended with Monday, 13 April.
  Source: MarkenG s. 42(1); BGB ss. 187(1), 188(2)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 91 days  # Tuesday 2026-04-14
  - id: opposition
    oppose: {right: nova, at_office: DE, by: borealis}
expect:
  - outcome: {step: opposition, is: refused, because: window-closed}
