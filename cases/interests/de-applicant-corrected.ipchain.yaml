ipchain: 1
title: Can the German office correct an applicant that it has entered by an obvious mistake?
description: |
  In law: it can, on request or of its own motion. The wrong party then has nothing to assign.
  Source: MarkenG § 45(1)
calendar: 2026-01-13  # Tuesday
offices: [DE, EM, US]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: umbra, words: NOVA, nice_classes: [9]}
  - correct: {right: nova, at_office: DE, owner: lumen}
  - id: sale
    assign: {right: nova, at_office: DE, from: umbra, to: borealis}
expect:
  - at_end: {right: nova, owner: lumen, owner_in_law: lumen}
  - outcome: {step: sale, is: refused, because: not-owner}
