ipchain: 1
title: Can Swiss copyright be sold?
description: |
  In law: yes, unlike German copyright.
  Source: URG Art. 16(1)
calendar: 2026-01-13  # Tuesday
offices: [CH]
parties:
  ada: {name: Ada, home: CH}
  lumen: {name: Lumen, home: CH}
steps:
  - register: {right: novel, kind: work, at_office: CH, owner: ada}
  - id: sale
    assign: {right: novel, at_office: CH, from: ada, to: lumen}
expect:
  - outcome: {step: sale, is: committed}
  - at_end: {right: novel, owner: lumen}
