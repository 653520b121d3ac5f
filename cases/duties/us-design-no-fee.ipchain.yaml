ipchain: 1
title: Does a US design patent owe maintenance fees?
description: |
  In law: no fee may be set for it.
  Source: 35 USC 41(b)(3)
calendar: 2026-01-13  # Tuesday
offices: [US]
parties:
  lumen: {name: Lumen, home: US}
steps:
  - register: {right: lamp, kind: design, at_office: US, owner: lumen}
  - jump: 1277 days  # Friday 2029-07-13
  - id: fee
    pay: {right: lamp, at_office: US, by: lumen, for: annual-fee}
  - jump: 1645 days  # Friday 2034-01-13
expect:
  - outcome: {step: fee, is: refused, because: no-such-duty}
  - at_end: {right: lamp, status: registered}
