ipchain: 1
title: Who owns a Japanese patent if the second buyer records first, and knew of the first sale?
description: |
  In law: the second buyer. Without an entry the first sale has no effect at all.
  Source: Patent Act of Japan Art. 98(1)(i)
calendar: 2026-01-13  # Tuesday
offices: [JP]
parties:
  lumen: {name: Lumen, home: JP}
  borealis: {name: Borealis, home: JP}
  umbra: {name: Umbra, home: JP}
steps:
  - register: {right: drill, kind: patent, at_office: JP, owner: lumen, words: Drill}
  - grant: {right: drill, at_office: JP}
  - jump: 231 days  # Tuesday 2026-09-01
  - id: second
    assign: {right: drill, at_office: JP, from: lumen, to: umbra, notice_of: first}
  - jump: 30 days  # Thursday 2026-10-01
  - id: first
    assign: {right: drill, at_office: JP, from: lumen, to: borealis, signed: 2026-08-03}
expect:
  - at_end: {right: drill, owner: umbra, owner_in_law: umbra}
