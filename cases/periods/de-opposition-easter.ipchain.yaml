ipchain: 1
title: Until when can a German mark be opposed if the three months end on Good Friday?
description: |
  In law: Good Friday, the weekend and Easter Monday follow each other, so the period runs to Tuesday, 18 April.
  Source: MarkenG s. 42(1); BGB s. 193
calendar: 2028-01-14  # Friday
offices: {DE: {closed: [2028-04-14, 2028-04-17]}}
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 95 days  # Tuesday 2028-04-18
  - id: in-time
    oppose: {right: nova, at_office: DE, by: borealis}
  - jump: 1 day  # Wednesday 2028-04-19
  - id: late
    oppose: {right: nova, at_office: DE, by: umbra}
expect:
  - outcome: {step: in-time, is: pending}
  - outcome: {step: late, is: refused, because: window-closed}
