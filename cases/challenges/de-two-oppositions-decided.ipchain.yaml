ipchain: 1
title: What is left of a German mark if one opposition fails and another succeeds for one class?
description: |
  In law: the mark is cancelled for that class only, from the outset.
  Source: MarkenG ss. 43(2), (4), 52(2)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9, 25]}
  - jump: 20 days  # Monday 2026-02-02
  - id: one
    oppose: {right: nova, at_office: DE, by: borealis}
  - id: another
    oppose: {right: nova, at_office: DE, by: umbra, part_of: [9]}
  - jump: 241 days  # Thursday 2026-10-01
  - decide: {challenge: one, at_office: DE, upheld: no}
  - jump: 61 days  # Tuesday 2026-12-01
  - decide: {challenge: another, at_office: DE, upheld: yes}
expect:
  - at_end: {right: nova, status: registered, classes: [25], lost_from: 2026-01-13}
