ipchain: 1
title: Who owns a Norwegian mark if the second buyer records first, and did not know of the first sale?
description: |
  In law: the second buyer. An unrecorded sale does not bind those who are unaware of it.
  Source: Varemerkeloven s. 56 b
calendar: 2026-01-13  # Tuesday
offices: [NO]
parties:
  lumen: {name: Lumen, home: NO}
  borealis: {name: Borealis, home: NO}
  umbra: {name: Umbra, home: NO}
steps:
  - register: {right: nova, kind: trade-mark, at_office: NO, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: second
    assign: {right: nova, at_office: NO, from: lumen, to: umbra}
  - jump: 30 days  # Thursday 2026-10-01
  - id: first
    assign: {right: nova, at_office: NO, from: lumen, to: borealis, signed: 2026-08-03}
expect:
  - at_end: {right: nova, owner: umbra, owner_in_law: umbra}
