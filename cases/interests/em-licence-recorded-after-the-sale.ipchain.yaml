ipchain: 1
title: Does a licence of an EU mark bind a buyer who bought without notice before it was recorded?
description: |
  In law: it does not, even if the licence is recorded before the assignment.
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
  - id: licence
    license: {right: nova, at_office: EM, from: lumen, to: umbra, territory: [EM], signed: 2026-06-01}
  - assign: {right: nova, at_office: EM, from: lumen, to: borealis, signed: 2026-07-01}
expect:
  - legal_effect: {of: licence, not_in: [EM]}
