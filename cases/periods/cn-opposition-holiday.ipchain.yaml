ipchain: 1
title: Until when can a Chinese mark be opposed if the three months end on a holiday?
description: |
  In law: the last day, 1 January, is a holiday, and a weekend follows. The period runs to Monday, 4 January.
  Source: Trademark Law of China (2019) Art. 33; Trademark Regulations of China Art. 12
calendar: 2026-10-01  # Thursday
offices: {CN: {closed: [2027-01-01]}}
parties:
  lumen: {name: Lumen, home: CN}
  borealis: {name: Borealis, home: CN}
  umbra: {name: Umbra, home: CN}
steps:
  - register: {right: nova, kind: trade-mark, at_office: CN, owner: lumen, words: NOVA, nice_classes: [9]}
  - jump: 95 days  # Monday 2027-01-04
  - id: in-time
    oppose: {right: nova, at_office: CN, by: borealis}
  - jump: 1 day  # Tuesday 2027-01-05
  - id: late
    oppose: {right: nova, at_office: CN, by: umbra}
expect:
  - outcome: {step: in-time, is: pending}
  - outcome: {step: late, is: refused, because: window-closed}
