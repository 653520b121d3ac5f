ipchain: 1
title: Until when can an EU mark be restored that was not renewed?
description: |
  In law: for one year after its expiry, because the grace period is deducted. The request is also due two months
  after the obstacle has gone.
  Source: EUTMR Art. 104(2)
calendar: 2026-01-15  # Thursday
offices: [EM]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: nova, kind: trade-mark, at_office: EM, owner: lumen, words: NOVA, nice_classes: [9]}
  - register: {right: orbit, kind: trade-mark, at_office: EM, owner: lumen, words: ORBIT, nice_classes: [9]}
  - jump: 2037-01-15  # Thursday
  - id: last-day
    restore: {right: nova, at_office: EM}
  - jump: 2037-01-16  # Friday
  - id: day-after
    restore: {right: orbit, at_office: EM}
expect:
  - outcome: {step: last-day, is: committed}
  - outcome: {step: day-after, is: refused, because: restoration-too-late}
  - at_end: {right: nova, status: registered}
  - at_end: {right: orbit, last_day: 2036-01-15}
