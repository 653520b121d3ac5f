ipchain: 1
title: Can a US patent be restored five years after it expired for an unpaid fee?
description: |
  In law: yes, if the whole delay was unintentional. There is no time limit.
  Source: 37 CFR 1.378; 35 USC 41(c)(1)
calendar: 2026-01-13  # Tuesday
offices: [US]
parties:
  lumen: {name: Lumen, home: US}
steps:
  - register: {right: drill, kind: patent, at_office: US, owner: lumen, fees: played}
  - jump: 2028-06-06  # Tuesday
  - grant: {right: drill, at_office: US}
  - jump: 2037-06-09  # Tuesday
  - id: late
    restore: {right: drill, at_office: US}
expect:
  - outcome: {step: late, is: committed}
  - at_end: {right: drill, status: in-force}
