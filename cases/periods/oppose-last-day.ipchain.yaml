ipchain: 1
title: May a German mark be opposed on the last day of the three months?
description: |
  In law: three months after 13 January end with 13 April.
  Source: MarkenG s. 42(1); BGB ss. 187(1), 188(2)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 90 days  # Monday 2026-04-13
  - id: opposition
    oppose: {right: nova, at_office: DE, by: borealis}
expect:
  - outcome: {step: opposition, is: pending}
