ipchain: 1
title: How early does the EPO take a renewal fee?
description: |
  In law: six months ahead for the third year, and three months ahead for later years.
  Source: EPC Art. 86(1); Rule 51(1)
calendar: 2026-01-15  # Thursday
offices: [EP]
parties:
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: drill, kind: patent, at_office: EP, owner: lumen}
  - jump: 564 days  # Monday 2027-08-02
  - id: third-year
    pay: {right: drill, at_office: EP, by: lumen, for: annual-fee}
  - jump: 365 days  # Tuesday 2028-08-01
  - id: fourth-early
    pay: {right: drill, at_office: EP, by: lumen, for: annual-fee}
  - jump: 93 days  # Thursday 2028-11-02
  - id: fourth-year
    pay: {right: drill, at_office: EP, by: lumen, for: annual-fee}
expect:
  - outcome: {step: third-year, is: committed}
  - outcome: {step: fourth-early, is: refused, because: too-early}
  - outcome: {step: fourth-year, is: committed}
