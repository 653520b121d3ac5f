ipchain: 1
title: Does one entry at WIPO change the owner in the designated countries?
description: |
  In law: it does, unless an office declares that it has no effect there.
  Source: Madrid Protocol Art. 9; Regulations Rule 27(1), (4)
calendar: 2026-01-13  # Tuesday
offices: [IB, JP, EM]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: IB, owner: lumen, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: IB, to: [JP, EM]}
  - jump: 778 days  # Wednesday 2028-03-01
  - id: sale
    assign: {right: nova, at_office: IB, from: lumen, to: borealis}
expect:
  - legal_effect: {of: sale, in: [JP, EM]}
  - at_end: {right: nova, at_offices: [JP, EM], owner_in_law: borealis}
