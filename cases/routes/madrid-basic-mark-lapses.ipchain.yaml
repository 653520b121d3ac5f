ipchain: 1
title: Does a designation fall if the basic mark is not renewed within the five years?
description: |
  In law: a basic mark that lapses takes the designations with it.
  Source: Madrid Protocol Art. 6(3)
calendar: 2026-01-13  # Tuesday
offices: [CH, IB, DE]
parties:
  lumen: {name: Lumen, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 2613 days  # Thursday 2033-03-10
  - extend: {right: nova, at_office: DE, to: [CH]}
  - jump: 1301 days  # Wednesday 2036-10-01
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: CH, owner: vesta, words: OTHER, nice_classes: [1]}
expect:
  - at_end: {right: nova, status: cancelled, at_offices: [CH]}
  - at_end: {right: nova, status: expired, at_offices: [DE]}
