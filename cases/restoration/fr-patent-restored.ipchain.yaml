ipchain: 1
title: Until when can a French application be restored whose annual fee was not paid?
description: |
  In law: for one year after the grace period, although the lapse counts from the due date. The request is also due
  two months after the obstacle has gone.
  Source: Code de la propriété intellectuelle Arts L612-16, L613-22
calendar: 2026-05-12  # Tuesday
offices: [FR]
parties:
  lumen: {name: Lumen, home: FR}
steps:
  - register: {right: drill, kind: patent, at_office: FR, owner: lumen, fees: played}
  - register: {right: saw, kind: patent, at_office: FR, owner: lumen, fees: played}
  - jump: 2028-11-30  # Thursday
  - id: last-day
    restore: {right: drill, at_office: FR}
  - jump: 2028-12-01  # Friday
  - id: day-after
    restore: {right: saw, at_office: FR}
expect:
  - outcome: {step: last-day, is: committed}
  - outcome: {step: day-after, is: refused, because: restoration-too-late}
  - at_end: {right: drill, status: examination}
  - at_end: {right: saw, last_day: 2027-05-31}
