ipchain: 1
title: Can German copyright be pledged?
description: |
  In law: no. What cannot be transferred cannot be pledged.
  Source: UrhG s. 29(1); BGB s. 1274(2)
calendar: 2026-01-13  # Tuesday
offices: [DE]
parties:
  ada: {name: Ada, home: DE}
  lumen: {name: Lumen, home: DE}
steps:
  - register: {right: novel, kind: work, at_office: DE, owner: ada}
  - id: loan
    pledge: {right: novel, at_office: DE, from: ada, to: lumen}
expect:
  - outcome: {step: loan, is: refused, because: not-transferable}
