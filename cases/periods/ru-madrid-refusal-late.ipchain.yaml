ipchain: 1
title: May the Russian office refuse a designation after 13 months?
description: |
  In law: Russia has not declared 18 months, so it has one year. After that the mark is protected.
  Source: Madrid Protocol Art. 4(1)(a), 5(2)(a); WIPO, Madrid declarations of 20 September 2011
calendar: 2026-01-13  # Tuesday
offices: [RU, IB, DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - at: 5 s
    register: {right: old, kind: trade-mark, at_office: RU, owner: borealis, words: NOVA, nice_classes: [9]}
  - register: {right: nova, kind: trade-mark, at_office: IB, owner: lumen, words: NOVA, nice_classes: [9]}
  - id: designation
    at: 30 s
    extend: {right: nova, at_office: IB, to: [RU]}
  - {at: 50 s, jump: 398 days}  # Monday 2027-02-15
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: DE, owner: vesta, words: OTHER, nice_classes: [1]}
faults:
  - {at: 20 s, for: 60 s, crash: RU}  # The office answers only after the jump.
expect:
  - outcome: {step: designation, is: accepted}
  - at_end: {right: nova, status: registered, at_offices: [RU]}
