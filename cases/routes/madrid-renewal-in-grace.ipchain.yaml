ipchain: 1
title: Does a renewal at WIPO in the grace period keep a Japanese designation?
description: |
  In law: it does, for ten years from the day on which it was due.
  Source: Madrid Protocol Art. 7(1), (4); Madrid Regulations Rule 31(1), (2)
calendar: 2026-03-10  # Tuesday
offices: [IB, JP]
parties:
  lumen: {name: Lumen, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: IB, owner: lumen, words: NOVA, nice_classes: [9]}
  - extend: {right: nova, at_office: IB, to: [JP]}
  - jump: 3797 days  # Friday 2036-08-01
  - id: renewal
    renew: {right: nova, at_office: IB}
  - jump: 3507 days  # Friday 2046-03-09
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: JP, owner: vesta, words: OTHER, nice_classes: [1]}
expect:
  - outcome: {step: renewal, is: committed}
  - at_end: {right: nova, status: registered, at_offices: [JP]}
