ipchain: 1
title: Does a later designation get ten years of its own?
description: |
  In law: it has effect from its own day, and ends with the international registration.
  Source: Madrid Protocol Art. 3ter(2); Madrid Regulations Rule 31(2)
calendar: 2026-03-10  # Tuesday
offices: [CH, IB]
parties:
  lumen: {name: Lumen, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: IB, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 2557 days  # Thursday 2033-03-10
  - id: designation
    extend: {right: nova, at_office: IB, to: [CH]}
  - jump: 1301 days  # Wednesday 2036-10-01
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: CH, owner: vesta, words: OTHER, nice_classes: [1]}
expect:
  - at_end: {right: nova, status: expired, at_offices: [CH]}
  - outcome: {step: designation, is: accepted}
  - priority_date: {right: nova, at_office: CH, day: 2033-03-10}
