ipchain: 1
title: Until when can a Japanese patent be opposed?
description: |
  In law: for six months from the gazette, whose day is not counted. They end with 10 September.
  Source: Patent Act of Japan Art. 3(1), 113
calendar: 2026-01-13  # Tuesday
offices: [JP]
parties:
  lumen: {name: Lumen, home: JP}
  borealis: {name: Borealis, home: JP}
  umbra: {name: Umbra, home: JP}
steps:
  - register: {right: drill, kind: patent, at_office: JP, owner: lumen, words: Drill}
  - jump: 56 days  # Tuesday 2026-03-10
  - grant: {right: drill, at_office: JP}
  - jump: 184 days  # Thursday 2026-09-10
  - id: in-time
    oppose: {right: drill, at_office: JP, by: borealis}
  - jump: 1 day  # Friday 2026-09-11
  - id: late
    oppose: {right: drill, at_office: JP, by: umbra}
expect:
  - outcome: {step: in-time, is: pending}
  - outcome: {step: late, is: refused, because: window-closed}
