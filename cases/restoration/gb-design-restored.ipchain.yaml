ipchain: 1
title: Until when can a UK design be restored that was not renewed?
description: |
  In law: for 12 months after it ceased.
  Source: Registered Designs Rules 2006 r. 13(2)
calendar: 2026-01-15  # Thursday
offices: [GB]
parties:
  lumen: {name: Lumen, home: GB}
steps:
  - register: {right: lamp, kind: design, at_office: GB, owner: lumen}
  - register: {right: chair, kind: design, at_office: GB, owner: lumen}
  - jump: 2032-01-15  # Thursday
  - id: last-day
    restore: {right: lamp, at_office: GB}
  - jump: 2032-01-16  # Friday
  - id: day-after
    restore: {right: chair, at_office: GB}
expect:
  - outcome: {step: last-day, is: committed}
  - outcome: {step: day-after, is: refused, because: restoration-too-late}
  - at_end: {right: lamp, status: registered}
  - at_end: {right: chair, last_day: 2031-01-15}
