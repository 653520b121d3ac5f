ipchain: 1
title: May the US office refuse a designation after its 18 months?
description: |
  In law: an office that has sent no notice in 18 months cannot refuse. After 20 months the mark is protected,
  although there is an earlier one.
  Source: Madrid Protocol Art. 4(1)(a), 5(2)(b); 15 USC 1141h(c)(4)
calendar: 2026-01-13  # Tuesday
offices: [US, IB, DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - at: 5 s
    register: {right: old, kind: trade-mark, at_office: US, owner: borealis, words: NOVA, nice_classes: [9]}
  - register: {right: nova, kind: trade-mark, at_office: IB, owner: lumen, words: NOVA, nice_classes: [9]}
  - id: designation
    at: 30 s
    extend: {right: nova, at_office: IB, to: [US]}
  - {at: 50 s, jump: 608 days}  # Monday 2027-09-13
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: DE, owner: vesta, words: OTHER, nice_classes: [1]}
faults:
  - {at: 20 s, for: 60 s, crash: US}  # The office answers only after the jump.
expect:
  - outcome: {step: designation, is: accepted}
  - at_end: {right: nova, status: registered, at_offices: [US]}
