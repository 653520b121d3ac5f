ipchain: 1
title: Who owns an Indian mark if the second buyer records first, but knew of the first sale?
description: |
  In law: the first buyer. An unrecorded sale binds those who knew of it.
  Source: Trade Marks Act 1999 of India s. 45(4)
calendar: 2026-01-13  # Tuesday
offices: [IN]
parties:
  lumen: {name: Lumen, home: IN}
  borealis: {name: Borealis, home: IN}
  umbra: {name: Umbra, home: IN}
steps:
  - register: {right: nova, kind: trade-mark, at_office: IN, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: second
    assign: {right: nova, at_office: IN, from: lumen, to: umbra, notice_of: first}
  - jump: 30 days  # Thursday 2026-10-01
  - id: first
    assign: {right: nova, at_office: IN, from: lumen, to: borealis, signed: 2026-08-03}
expect:
  - at_end: {right: nova, owner: umbra, owner_in_law: borealis}
