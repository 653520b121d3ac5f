ipchain: 1
title: Who owns a Swiss mark if the second buyer records first, and did not know of the first sale?
description: |
  In law: the second buyer. An unrecorded sale does not bind those who are unaware of it.
  Source: Swiss MSchG Art. 17(2)
calendar: 2026-01-13  # Tuesday
offices: [CH]
parties:
  lumen: {name: Lumen, home: CH}
  borealis: {name: Borealis, home: CH}
  umbra: {name: Umbra, home: CH}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CH, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: second
    assign: {right: nova, at_office: CH, from: lumen, to: umbra}
  - jump: 30 days  # Thursday 2026-10-01
  - id: first
    assign: {right: nova, at_office: CH, from: lumen, to: borealis, signed: 2026-08-03}
expect:
  - at_end: {right: nova, owner: umbra, owner_in_law: umbra}
