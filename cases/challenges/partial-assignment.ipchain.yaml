ipchain: 1
title: Can a German mark be sold for one of its classes?
description: |
  In law: the registration is divided. The seller keeps class 9, and can no longer license class 25.
  Source: MarkenG s. 27(1), (4)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  umbra: {name: Umbra, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9, 25]}
  - jump: 139 days  # Monday 2026-06-01
  - id: sale
    assign: {right: nova, at_office: DE, from: lumen, to: borealis, part_of: [25]}
  - id: licence
    license: {right: nova, at_office: DE, from: lumen, to: umbra, territory: [DE], part_of: [25]}
expect:
  - outcome: {step: sale, is: committed}
  - outcome: {step: licence, is: refused}
  - at_end: {right: nova, owner: lumen, classes: [9]}
