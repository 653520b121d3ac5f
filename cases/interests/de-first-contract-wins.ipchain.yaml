ipchain: 1
title: Who owns a German mark if the second buyer records first, and did not know of the first sale?
description: |
  In law: the first buyer. The contract transfers the mark, and the entry gives only a presumption.
  Source: BGB ss. 398, 413; MarkenG ss. 27(1), 28(1)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: second
    assign: {right: nova, at_office: DE, from: lumen, to: umbra}
  - jump: 30 days  # Thursday 2026-10-01
  - id: first
    assign: {right: nova, at_office: DE, from: lumen, to: borealis, signed: 2026-08-03}
expect:
  - at_end: {right: nova, owner: umbra, owner_in_law: borealis}
