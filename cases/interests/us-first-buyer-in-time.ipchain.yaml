ipchain: 1
title: Who owns a US patent when the first buyer records second, but within three months?
description: |
  In law: Borealis, who bought on 2 March and recorded on 1 May. Umbra is only first on the record.
  Source: 35 USC 261
calendar: 2026-01-13  # Tuesday
offices: [US]
parties:
  lumen: {name: Lumen, home: US}
  borealis: {name: Borealis, home: US}
  umbra: {name: Umbra, home: US}
steps:
  - register: {right: drill, kind: patent, at_office: US, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: US}
  - jump: 78 days  # Wednesday 2026-04-01
  - id: second
    assign: {right: drill, at_office: US, from: lumen, to: umbra}
  - jump: 30 days  # Friday 2026-05-01
  - id: first
    assign: {right: drill, at_office: US, from: lumen, to: borealis, signed: 2026-03-02}
expect:
  - at_end: {right: drill, owner: umbra, owner_in_law: borealis}
  - legal_effect: {of: second, not_in: [US]}
