ipchain: 1
title: Until when can a European application be restored whose renewal fee was not paid?
description: |
  In law: for one year after the grace period, with which it ended. The request is also due two months after the
  obstacle has gone.
  Source: EPC Implementing Regulations, Rules 51(2), 136(1)
calendar: 2026-01-13  # Tuesday
offices: [EP]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: EP, owner: lumen, fees: played}
  - register: {right: saw, kind: patent, at_office: EP, owner: lumen, fees: played}
  - jump: 2029-07-31  # Tuesday
  - id: last-day
    restore: {right: drill, at_office: EP}
  - jump: 2029-08-01  # Wednesday
  - id: day-after
    restore: {right: saw, at_office: EP}
expect:
  - outcome: {step: last-day, is: committed}
  - outcome: {step: day-after, is: refused, because: restoration-too-late}
  - at_end: {right: drill, status: examination}
  - at_end: {right: saw, last_day: 2028-07-31}
