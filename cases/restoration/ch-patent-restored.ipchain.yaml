ipchain: 1
title: Until when can a Swiss patent be restored whose annual fee was not paid?
description: |
  In law: for one year after the last day for paying. It is cancelled as of the due date, the end of the month. The
  request is also due two months after the obstacle has gone.
  Source: PatG Art. 47(2); PatV Arts 18, 18b(2)
calendar: 2026-01-13  # Tuesday
offices: [CH]
parties:
  lumen: {name: Lumen, home: CH}
steps:
  - register: {right: drill, kind: patent, at_office: CH, owner: lumen, fees: played}
  - register: {right: saw, kind: patent, at_office: CH, owner: lumen, fees: played}
  - jump: 2027-06-01  # Tuesday
  - grant: {right: drill, at_office: CH}
  - grant: {right: saw, at_office: CH}
  - jump: 2030-07-31  # Wednesday
  - id: last-day
    restore: {right: drill, at_office: CH}
  - jump: 2030-08-01  # Thursday
  - id: day-after
    restore: {right: saw, at_office: CH}
expect:
  - outcome: {step: last-day, is: committed}
  - outcome: {step: day-after, is: refused, because: restoration-too-late}
  - at_end: {right: drill, status: in-force}
  - at_end: {right: saw, last_day: 2029-01-31}
