ipchain: 1
title: Until when can a European application have a missed priority restored?
description: |
  In law: for two months after the priority year.
  Source: EPC Implementing Regulations, Rule 136(1)
calendar: 2026-01-15  # Thursday
offices: [EP, GB]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: GB, owner: lumen}
  - register: {right: saw, kind: patent, at_office: GB, owner: lumen}
  - jump: 2027-03-15  # Monday
  - register: {right: drill-ep, kind: patent, at_office: EP, owner: lumen, priority_of: drill}
  - register: {right: saw-ep, kind: patent, at_office: EP, owner: lumen, priority_of: saw}
  - id: last-day
    restore: {right: drill-ep, at_office: EP}
  - jump: 2027-03-16  # Tuesday
  - id: day-after
    restore: {right: saw-ep, at_office: EP}
expect:
  - outcome: {step: last-day, is: committed}
  - outcome: {step: day-after, is: refused, because: restoration-too-late}
  - priority_date: {right: drill-ep, day: 2026-01-15}
  - priority_date: {right: saw-ep, day: 2027-03-15}
