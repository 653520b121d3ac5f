ipchain: 1
title: May the Canadian office refuse a designation after 17 months?
description: |
  In law: Canada has 18 months, so the refusal for an earlier mark stands.
  Source: Madrid Protocol Art. 5(2)(b); Trademarks Regulations of Canada s. 120
calendar: 2026-01-13  # Tuesday
offices: [CA, IB, DE]
parties:
  lumen: {name: Lumen, home: DE}
  borealis: {name: Borealis, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - at: 5 s
    register: {right: old, kind: trade-mark, at_office: CA, owner: borealis, words: NOVA, nice_classes: [9]}
  - register: {right: nova, kind: trade-mark, at_office: IB, owner: lumen, words: NOVA, nice_classes: [9]}
  - id: designation
    at: 30 s
    extend: {right: nova, at_office: IB, to: [CA]}
  - {at: 50 s, jump: 517 days}  # Monday 2027-06-14
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: DE, owner: vesta, words: OTHER, nice_classes: [1]}
faults:
  - {at: 20 s, for: 60 s, crash: CA}  # The office answers only after the jump.
expect:
  - outcome: {step: designation, is: refused}
