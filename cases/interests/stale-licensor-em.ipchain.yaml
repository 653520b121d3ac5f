ipchain: 1
title: Does an unrecorded licence bind the unaware buyer of an EU mark?
description: |
  In law: a licence has effect against others only from its entry.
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
  - assign: {right: nova, at_office: EM, from: lumen, to: borealis}
  - id: licence
    license: {right: nova, at_office: EM, from: lumen, to: umbra, territory: [EM], signed: 2026-06-01}
expect:
  - legal_effect: {of: licence, not_in: [EM]}
  - outcome: {step: licence, is: refused}
