ipchain: 1
title: Who owns a UK mark if the second buyer records first, and did not know of the first sale?
description: |
  In law: the second buyer. An unrecorded sale does not bind those who are unaware of it.
  Source: Trade Marks Act 1994 s. 25(3)(a)
calendar: 2026-01-13  # Tuesday
offices: [GB]
parties:
  lumen: {name: Lumen, home: GB}
  borealis: {name: Borealis, home: GB}
  umbra: {name: Umbra, home: GB}
steps:
  - register: {right: nova, kind: trade-mark, at_office: GB, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: second
    assign: {right: nova, at_office: GB, from: lumen, to: umbra}
  - jump: 30 days  # Thursday 2026-10-01
  - id: first
    assign: {right: nova, at_office: GB, from: lumen, to: borealis, signed: 2026-08-03}
expect:
  - at_end: {right: nova, owner: umbra, owner_in_law: umbra}
