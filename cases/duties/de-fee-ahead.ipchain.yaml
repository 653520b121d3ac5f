ipchain: 1
title: How early can a German annual fee be paid?
description: |
  In law: at the earliest one year before it falls due.
  Source: PatKostG s. 5(2)
calendar: 2026-01-15  # Thursday
offices: [DE]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: DE, owner: lumen}
  - jump: 379 days  # Friday 2027-01-29
  - id: early
    pay: {right: drill, at_office: DE, by: lumen, for: annual-fee}
  - jump: 3 days  # Monday 2027-02-01
  - id: in-time
    pay: {right: drill, at_office: DE, by: lumen, for: annual-fee}
  - id: next-year
    pay: {right: drill, at_office: DE, by: lumen, for: annual-fee}
expect:
  - outcome: {step: early, is: refused, because: too-early}
  - outcome: {step: in-time, is: committed}
  - outcome: {step: next-year, is: refused, because: too-early}
