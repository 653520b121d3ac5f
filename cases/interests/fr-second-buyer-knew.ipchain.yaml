ipchain: 1
title: Who owns a French patent if the second buyer records first, but knew of the first sale?
description: |
  In law: the first buyer. An unrecorded sale binds those who knew of it.
  Source: Code de la propriété intellectuelle Art. L613-9
calendar: 2026-01-13  # Tuesday
offices: [FR]
parties:
  lumen: {name: Lumen, home: FR}
  borealis: {name: Borealis, home: FR}
  umbra: {name: Umbra, home: FR}
steps:
  - register: {right: drill, kind: patent, at_office: FR, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: FR}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: second
    assign: {right: drill, at_office: FR, from: lumen, to: umbra, notice_of: first}
  - jump: 30 days  # Thursday 2026-10-01
  - id: first
    assign: {right: drill, at_office: FR, from: lumen, to: borealis, signed: 2026-08-03}
expect:
  - at_end: {right: drill, owner: umbra, owner_in_law: borealis}
