ipchain: 1
title: Until when can a German patent be restored whose annual fee was not paid?
description: |
  In law: for one year after the last day for paying, with which it ended. The request is also due two months after
  the obstacle has gone.
  Source: PatG ss. 20(1), 123(2)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: lumen, fees: played}
  - register: {right: saw, kind: patent, at_office: DE, owner: lumen, fees: played}
  - jump: 2027-06-01  # Tuesday
  - grant: {right: drill, at_office: DE}
  - grant: {right: saw, at_office: DE}
  - jump: 2029-07-31  # Tuesday
  - id: last-day
    restore: {right: drill, at_office: DE}
  - jump: 2029-08-01  # Wednesday
  - id: day-after
    restore: {right: saw, at_office: DE}
expect:
  - outcome: {step: last-day, is: committed}
  - outcome: {step: day-after, is: refused, because: restoration-too-late}
  - at_end: {right: drill, status: in-force}
  - at_end: {right: saw, last_day: 2028-07-31}
