ipchain: 1
title: When does a German utility model end?
description: |
  In law: ten years after the end of the month of its filing.
  Source: GebrMG s. 23(1)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
  vesta: {name: Vesta, home: DE}
steps:
  - register: {right: drill, kind: utility-model, at_office: DE, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: DE}
  - jump: 3664 days  # Friday 2036-01-25
  # Any entry, so that the ledger reaches this day.
  - register: {right: other, kind: trade-mark, at_office: DE, owner: vesta, words: OTHER, nice_classes: [1]}
expect:
  - at_end: {right: drill, status: in-force}
