ipchain: 1
title: Does a sale count in Japan once WIPO has recorded it?
description: |
  In law: it does. The Japanese office needs no entry of its own.
  Source: Madrid Regulations Rule 27(1), (4)
calendar: 2026-01-13  # Tuesday
offices: [JP, DE, IB]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: DE, to: [IB, JP]}
  - jump: 778 days  # Wednesday 2028-03-01
  - id: sale
    assign: {right: nova, at_office: DE, from: lumen, to: borealis}
  - jump: 33 days  # Monday 2028-04-03
  - record: {right: nova, at_office: IB}
expect:
  - legal_effect: {of: sale, in: [JP]}
  - at_end: {right: nova, at_offices: [JP], owner_in_law: borealis}
