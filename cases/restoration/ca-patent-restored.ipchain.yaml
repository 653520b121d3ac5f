ipchain: 1
title: Until when can the expiry of a Canadian patent for an unpaid fee be reversed?
description: |
  In law: for 12 months after the six months for late payment. The expiry counts from the due date.
  Source: Patent Act s. 46(4), (5); Patent Rules s. 116(1)
calendar: 2026-01-12  # Monday
offices: [CA]
parties:
  lumen: {name: Lumen, home: CA}
steps:
  - register: {right: drill, kind: patent, at_office: CA, owner: lumen, fees: played}
  - register: {right: saw, kind: patent, at_office: CA, owner: lumen, fees: played}
  - jump: 2027-06-01  # Tuesday
  - grant: {right: drill, at_office: CA}
  - grant: {right: saw, at_office: CA}
  - jump: 2029-07-12  # Thursday
  - id: last-day
    restore: {right: drill, at_office: CA}
  - jump: 2029-07-13  # Friday
  - id: day-after
    restore: {right: saw, at_office: CA}
expect:
  - outcome: {step: last-day, is: committed}
  - outcome: {step: day-after, is: refused, because: restoration-too-late}
  - at_end: {right: drill, status: in-force}
  - at_end: {right: saw, last_day: 2028-01-12}
