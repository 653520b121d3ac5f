ipchain: 1
title: Is a later Madrid designation still in force eleven years after the filing of its basic mark?
description: |
  In law: it is. The international registration lasts ten years from its own date, whether or not WIPO is on the
  ledger.
  Source: Madrid Protocol Art. 6(1)
calendar: 2026-03-10  # Tuesday
consensus: hub
offices: [DE, CH]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 2029-06-05
  - extend: {right: nova, at_office: DE, to: [CH]}
  - jump: 2037-06-02
expect:
  - at_end: {right: nova, status: registered, last_day: 2039-06-05, at_offices: [CH]}
ask:
  - status: {right: nova, at_office: CH}
