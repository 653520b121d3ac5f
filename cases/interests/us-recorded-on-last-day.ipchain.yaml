ipchain: 1
title: Is a US sale recorded in time on the last day of the three months?
description: |
  In law: it is, and holds from the day of the contract.
  Source: 35 USC 261
calendar: 2026-01-13  # Tuesday
offices: [US]
parties:
  lumen: {name: Lumen, home: US}
  borealis: {name: Borealis, home: US}
steps:
  - register: {right: drill, kind: patent, at_office: US, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: US}
  - jump: 140 days  # Tuesday 2026-06-02
  - id: sale
    assign: {right: drill, at_office: US, from: lumen, to: borealis, signed: 2026-03-02}
expect:
  - legal_effect: {of: sale, in: [US], gap_days: {US: 0}}
