ipchain: 1
title: Does an unrecorded sale of an EU mark bind a later buyer who did not know of it?
description: |
  In law: a sale has effect against others only from its entry, so Umbra keeps the mark.
  Source: EUTMR Art. 27(1)
calendar: 2026-01-13  # Tuesday
offices: [EM]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: second
    assign: {right: nova, at_office: EM, from: lumen, to: umbra}
  - id: first
    assign: {right: nova, at_office: EM, from: lumen, to: borealis, signed: 2026-06-01}
expect:
  - at_end: {right: nova, owner: umbra, owner_in_law: umbra}
  - legal_effect: {of: first, not_in: [EM]}
